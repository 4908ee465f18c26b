/** Returns the operand at an index. A missing operand is a defect of the caller, not an error reply. */
export function operand(operands: readonly string[], index: number): string {
  const text = operands[index];
  if (text === undefined) throw new Error(`operand ${index} is missing in: ${operands.join(" ")}`);
  return text;
}
