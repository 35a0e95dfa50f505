/** The structure of a JSON document: its keys and types, without values. */
export type Shape =
  | 'string'
  | 'number'
  | 'boolean'
  /** An array whose items have this structure. */
  | readonly [Shape]
  /** `name?` is optional, `*` stands for any key. Other keys are allowed too. */
  | { readonly [name: string]: Shape }
  | OneOf;

export class OneOf {
  readonly shapes: readonly Shape[];

  constructor(shapes: readonly Shape[]) {
    this.shapes = shapes;
  }
}

export const oneOf = (...shapes: readonly Shape[]) => new OneOf(shapes);

/** @returns the paths that are missing or have another type; empty if the value matches */
export function misfits(shape: Shape, value: unknown, path = '$'): string[] {
  if (typeof shape === 'string') return typeof value === shape ? [] : [`${path} is no ${shape}`];
  if (shape instanceof OneOf)
    return shape.shapes.some((each) => misfits(each, value).length === 0) ? [] : [`${path} has none of its shapes`];
  if (isList(shape)) {
    if (!Array.isArray(value)) return [`${path} is no list`];
    return value.flatMap((item, index) => misfits(shape[0], item, `${path}[${index}]`));
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return [`${path} is no object`];
  const fields = new Map(Object.entries(value));
  return Object.entries(shape).flatMap(([key, field]) => {
    if (key === '*') return [...fields].flatMap(([name, each]) => misfits(field, each, `${path}.${name}`));
    const name = key.replace(/\?$/, '');
    if (fields.has(name)) return misfits(field, fields.get(name), `${path}.${name}`);
    return name === key ? [`${path}.${name} is missing`] : [];
  });
}

/** `Array.isArray` does not narrow read-only arrays in TypeScript. */
function isList(shape: Shape): shape is readonly [Shape] {
  return Array.isArray(shape);
}
