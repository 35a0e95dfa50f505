/** Reads and changes JSON values by path. */
export type Json = string | number | boolean | null | readonly Json[] | Fields;
export type Fields = { readonly [name: string]: Json | undefined };
export type Path = readonly (string | number)[];

export const isList = (value: Json | undefined): value is readonly Json[] => Array.isArray(value);
export const isFields = (value: Json | undefined): value is Fields =>
  typeof value === 'object' && value !== null && !isList(value);

export function at(value: Json | undefined, ...[step, ...rest]: Path): Json | undefined {
  if (step === undefined) return value;
  if (isList(value)) return at(value[Number(step)], ...rest);
  return isFields(value) ? at(value[step], ...rest) : undefined;
}

export const textAt = (value: Json | undefined, ...path: Path): string => String(at(value, ...path) ?? '');

export function listAt(value: Json | undefined, ...path: Path): readonly Json[] {
  const list = at(value, ...path);
  return isList(list) ? list : [];
}

export function fieldsAt(value: Json | undefined, ...path: Path): Fields {
  const fields = at(value, ...path);
  return isFields(fields) ? fields : {};
}

/** A copy with another value at the path; undefined removes the value. */
export function withValue(whole: Json | undefined, [step, ...rest]: Path, value: Json | undefined): Json | undefined {
  if (step === undefined) return value;
  if (value === undefined && at(whole, step) === undefined) return whole;
  const inner = withValue(at(whole, step), rest, value);
  if (isList(whole)) return whole.toSpliced(Number(step), 1, ...(inner === undefined ? [] : [inner]));
  const { [step]: _old, ...others } = fieldsAt(whole);
  return inner === undefined ? others : { ...fieldsAt(whole), [step]: inner };
}

/** One line for each value inside: `spec.ports[0].port = 80`. */
export function linesOf(value: Json | undefined, path = ''): string[] {
  if (isList(value) && value.length > 0) return value.flatMap((item, i) => linesOf(item, `${path}[${i}]`));
  const entries = isFields(value) ? Object.entries(value) : [];
  if (entries.length === 0) return [`${path} = ${JSON.stringify(value)}`];
  return entries.flatMap(([name, inner]) => linesOf(inner, path === '' ? name : `${path}.${name}`));
}
