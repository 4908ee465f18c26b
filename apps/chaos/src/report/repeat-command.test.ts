import { expect, test } from "vitest";
import { repeatCommand } from "./repeat-command.ts";

test("the command includes every flag that determines the faults", () => {
  const result = {
    backend: "redis",
    subject: "verrou",
    seed: 7,
    plannedMinutes: 0.5,
    processCount: 2,
    askedFaults: ["worker-killed", "flushed"],
  } as const;
  expect(repeatCommand(result)).toBe(
    "npm run chaos -- --backend redis --peer verrou --faults worker-killed,flushed --processes 2 --seed 7 --minutes 0.5",
  );
  expect(repeatCommand({ ...result, subject: "holdfast", askedFaults: undefined })).toBe(
    "npm run chaos -- --backend redis --processes 2 --seed 7 --minutes 0.5",
  );
});
