const TABLE_ARN = /^arn:aws[a-z-]*:dynamodb:([a-z\d-]+):\d{12}:table\/([\w.-]{3,255})$/;

/** Returns undefined if `table` is not the ARN of a table. */
export function parseTableArn(
  table: string,
): { readonly region: string; readonly name: string } | undefined {
  const [, region, name] = TABLE_ARN.exec(table) ?? [];
  return region === undefined || name === undefined ? undefined : { region, name };
}
