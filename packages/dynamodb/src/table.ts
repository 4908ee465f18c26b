import type { Clock, Finding } from "@holdfast/core";
import type { CheckedOptions } from "./dynamodb-options.ts";
import { KEY_ATTRIBUTE, TTL_ATTRIBUTE } from "./item-format.ts";
import { classifyError, hasReason, NOT_FOUND } from "./request-error.ts";
import type { Requests } from "./requests.ts";
import { parseTableArn } from "./table-arn.ts";

const CREATION_POLL_MS = 250;
const DEFINITION = {
  AttributeDefinitions: [{ AttributeName: KEY_ATTRIBUTE, AttributeType: "S" }],
  KeySchema: [{ AttributeName: KEY_ATTRIBUTE, KeyType: "HASH" }],
  BillingMode: "PAY_PER_REQUEST",
};
const TIME_TO_LIVE = { Enabled: true, AttributeName: TTL_ATTRIBUTE };
const ACTIONS = ["DescribeTable", "DescribeTimeToLive", "GetItem", "Scan", "UpdateItem"];
const CREATION_ACTIONS = ["CreateTable", "UpdateTimeToLive"];

/** The parts of the output of DescribeTable that this package uses. */
export interface TableDescription {
  readonly TableStatus?: string;
  readonly KeySchema?: readonly { readonly AttributeName: string }[];
  readonly AttributeDefinitions?: readonly {
    readonly AttributeName: string;
    readonly AttributeType: string;
  }[];
  readonly Replicas?: readonly unknown[];
  readonly BillingModeSummary?: { readonly BillingMode?: string };
}

/**
 * A shell script that creates the table, with the IAM policy in comments. The name needs no quoting. The commands are
 * chained, so that the script never enables Time to Live on an existing table.
 */
export function schemaOf(options: CheckedOptions): string {
  const { table, createTable: createsTable } = options;
  const Action = [...ACTIONS, ...(createsTable ? CREATION_ACTIONS : [])].map(
    (each) => `dynamodb:${each}`,
  );
  const arn = parseTableArn(table);
  const Resource = arn ? table : `arn:aws:dynamodb:*:*:table/${table}`;
  const target = targetOf(options);
  const Statement = [{ Effect: "Allow", Action, Resource }];
  const policy = JSON.stringify({ Version: "2012-10-17", Statement }, undefined, 2);
  return [
    `aws dynamodb create-table ${target} --billing-mode PAY_PER_REQUEST \\`,
    `  --attribute-definitions AttributeName=${KEY_ATTRIBUTE},AttributeType=S \\`,
    `  --key-schema AttributeName=${KEY_ATTRIBUTE},KeyType=HASH &&`,
    `aws dynamodb wait table-exists ${target} &&`,
    `aws dynamodb update-time-to-live ${target} \\`,
    `  --time-to-live-specification Enabled=true,AttributeName=${TTL_ATTRIBUTE}`,
    "",
    "# The application's IAM policy:",
    policy.replaceAll(/^/gm, "# "),
  ].join("\n");
}

/** Without the region and endpoint, the AWS CLI would create the table wherever its profile points. */
function targetOf({ table, region, endpoint }: CheckedOptions): string {
  const arn = parseTableArn(table);
  const flags = {
    "table-name": arn?.name ?? table,
    region: arn?.region ?? region,
    "endpoint-url": endpoint && `'${new URL(endpoint).origin.replaceAll("'", "%27")}'`,
  };
  return Object.entries(flags)
    .flatMap(([flag, value]) => (value === undefined ? [] : `--${flag}=${value}`))
    .join(" ");
}

/** Returns undefined if the table does not exist or is still being created. */
export async function describeTable(requests: Requests): Promise<TableDescription | undefined> {
  try {
    const { Table } = await requests.send<{ Table: TableDescription }>("DescribeTable");
    return Table.TableStatus === "CREATING" ? undefined : Table;
  } catch (error) {
    if (hasReason(error, NOT_FOUND)) return undefined;
    throw error;
  }
}

/** Waits until the table is active. The caller ends the wait by destroying `requests`. */
export async function createTable(requests: Requests, clock: Clock): Promise<void> {
  await requests.send("CreateTable", DEFINITION).catch((error: unknown) => {
    if (!hasReason(error, "ResourceInUseException")) throw error;
  });
  while ((await describeTable(requests)) === undefined) {
    await new Promise<void>((resolve) => clock.setTimer(CREATION_POLL_MS, resolve));
  }
  // This fails if another process has just enabled it. Locks work without it, and `doctor()` reports its absence.
  await requests
    .send("UpdateTimeToLive", { TimeToLiveSpecification: TIME_TO_LIVE })
    .catch(() => undefined);
}

export function defectOf(table: TableDescription): string | undefined {
  const keys = table.KeySchema?.map(({ AttributeName }) => AttributeName);
  const key = table.AttributeDefinitions?.find(
    ({ AttributeName }) => AttributeName === KEY_ATTRIBUTE,
  );
  if (keys?.join() !== KEY_ATTRIBUTE || key?.AttributeType !== "S") {
    return `the table's only key must be the string "${KEY_ATTRIBUTE}"`;
  }
  if ((table.Replicas?.length ?? 0) > 0) {
    return "the table is a global table, so clients in different regions could hold the same lock";
  }
  return undefined;
}

/** Core adds the table's defect to these findings. */
export async function findingsOf(
  requests: Requests,
  table: TableDescription,
): Promise<readonly Finding[]> {
  // Such a table is probably the application's, whose items Time to Live would delete.
  if (defectOf(table) !== undefined) return [];
  const findings = await timeToLiveFindings(requests);
  if (table.BillingModeSummary?.BillingMode === "PAY_PER_REQUEST") return findings;
  const what = "the table has provisioned capacity, so throttled renewals can lose leases";
  return [
    ...findings,
    {
      severity: "warning",
      what,
      remedy: "switch the table to on-demand billing, which charges for each request",
    },
  ];
}

async function timeToLiveFindings(requests: Requests): Promise<readonly Finding[]> {
  const remedy = `if the table stores only locks, enable Time to Live on the attribute ${TTL_ATTRIBUTE}. It would delete other items too, so otherwise stop all holders and then use a separate table`;
  try {
    const { TimeToLiveDescription: setting } = await requests.send<{
      TimeToLiveDescription?: { TimeToLiveStatus?: string; AttributeName?: string };
    }>("DescribeTimeToLive");
    const isEnabled = setting?.TimeToLiveStatus?.startsWith("ENABL");
    if (isEnabled && setting?.AttributeName === TTL_ATTRIBUTE) return [];
    return [{ severity: "warning", what: "unused items are never deleted", remedy }];
  } catch (error) {
    const { kind, text } = classifyError(error);
    if (kind !== "permanent") throw error;
    return [{ severity: "warning", what: `Time to Live could not be checked: ${text}`, remedy }];
  }
}
