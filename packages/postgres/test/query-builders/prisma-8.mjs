// A client of Prisma 8, which needs no generated code.
import { defineContract, postgres15, postgresDriver } from "@prisma/orm-postgres/contract-builder";
import postgres from "@prisma/orm-postgres/runtime";

const contract = defineContract(
  { requiredCapabilities: [...postgres15, ...postgresDriver] },
  ({ field, model, type }) => ({
    models: { Booking: model("Booking", { fields: { seat: field.column(type.Int()).id() } }) },
  }),
);

/** @param {{ url: string, cursor?: {} }} options */
export function prisma8(options) {
  return postgres({ contract, ...options });
}
