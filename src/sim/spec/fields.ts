/** Reads values of the cluster file. A wrong value adds a sentence to `errors`, so that all mistakes are reported at once. */

export type Fields = Record<string, unknown>;

export function wholeNumber(
  value: unknown,
  where: string,
  low: number,
  high: number,
  fallback: number,
  errors: string[],
): number {
  if (value === undefined) return fallback;
  if (typeof value === 'number' && Number.isInteger(value) && value >= low && value <= high) return value;
  errors.push(`${where}: must be a whole number from ${low} to ${high}, not ${JSON.stringify(value)}`);
  return fallback;
}

export function fields(value: unknown, where: string, errors: string[], known?: readonly string[]): Fields {
  if (value === undefined || value === null) return {};
  if (typeof value !== 'object' || Array.isArray(value)) {
    errors.push(`${where}: must be a mapping of names to values`);
    return {};
  }
  const prefix = where === 'the file' ? '' : `${where}.`;
  for (const name of Object.keys(value))
    if (known !== undefined && !known.includes(name))
      errors.push(`${prefix}${name}: unknown; known are ${known.join(', ')}`);
  return value as Fields;
}
