/**
 * Static types of CEL expressions, and when one fits another.
 * @source github.com/google/cel-go/checker/types.go
 */

export interface CelType {
  /** `int`, `list`, `object`. One capital letter is a type parameter. */
  readonly name: string;
  readonly params: readonly CelType[];
  /** Of an object. Two objects have the same type only if they come from the same place of a schema. */
  readonly object?: { readonly path: string; readonly fields: ReadonlyMap<string, CelType> };
  /** Of a type from a schema: the greatest possible length of a string, list or map. */
  readonly maxSize?: number;
  /** Of a map: the cost estimate knows the size of `map.key` too, not only that of `map['key']`. */
  readonly hasSizedFields?: boolean;
}

export type Bindings = Map<string, CelType>;

export function celType(name: string, ...params: CelType[]): CelType {
  return { name, params };
}

export const DYN = celType('dyn');
export const BOOL = celType('bool');
export const STRING = celType('string');
/** The items of `[]` and the value of `optional.none()`: their use decides the type. */
export const OPEN = celType('open');
/** The type of an expression with an error. It fits everything, so that one mistake gives one message. */
export const WRONG = celType('!error!');

/** Parses a list of types: `string, map(K, list(V))`. */
export function parseTypes(text: string): CelType[] {
  const open: CelType[][] = [[]];
  for (const [token] of text.matchAll(/\w+\(?|\)/g)) {
    const params: CelType[] = [];
    if (token === ')') open.pop();
    else open.at(-1)?.push({ name: token.replace('(', ''), params });
    if (token.endsWith('(')) open.push(params);
  }
  return open[0] ?? [];
}

const FULL_NAMES: Readonly<Record<string, string>> = {
  open: 'dyn',
  quantity: 'kubernetes.Quantity',
  url: 'kubernetes.URL',
  semver: 'kubernetes.Semver',
  format: 'kubernetes.NamedFormat',
  ip: 'net.IP',
  cidr: 'net.CIDR',
  optional: 'optional_type',
  authorizer: 'kubernetes.authorization.Authorizer',
  pathCheck: 'kubernetes.authorization.PathCheck',
  groupCheck: 'kubernetes.authorization.GroupCheck',
  resourceCheck: 'kubernetes.authorization.ResourceCheck',
  decision: 'kubernetes.authorization.Decision',
};

/** As in error messages: `map(string, int)`. */
export function typeText({ name, params, object }: CelType): string {
  const head = object?.path ?? FULL_NAMES[name] ?? name;
  return params.length === 0 ? head : `${head}(${params.map(typeText).join(', ')})`;
}

const RUNTIME_NAMES: Readonly<Record<string, string>> = {
  null: 'null_type',
  timestamp: 'google.protobuf.Timestamp',
  duration: 'google.protobuf.Duration',
};

/** What a running expression calls a type. */
export function runtimeName(name: string): string {
  return RUNTIME_NAMES[name] ?? FULL_NAMES[name] ?? name;
}

export function isParameter({ name }: CelType): boolean {
  return name.length === 1;
}

/** Whether the type is known only when the expression runs. */
export function isDynamic({ name }: CelType): boolean {
  return name === DYN.name || name === OPEN.name || name === WRONG.name;
}

const NEVER_NULL: ReadonlySet<string> = new Set('bool int uint double string bytes list map type'.split(' '));

/** The type that values of both types have; undefined if there is none. */
export function commonType(left: CelType, right: CelType): CelType | undefined {
  if (left.name === OPEN.name) return right;
  if (right.name === OPEN.name || isDynamic(left)) return left;
  if (isDynamic(right)) return right;
  if (left.name !== right.name) {
    const other = left.name === 'null' ? right : right.name === 'null' ? left : undefined;
    return other === undefined || NEVER_NULL.has(other.name) ? undefined : other;
  }
  if (left.name === 'type') return left;
  if (left.object?.path !== right.object?.path) return undefined;
  const params = left.params.flatMap((param, i) => commonType(param, right.params[i] ?? DYN) ?? []);
  return params.length === left.params.length ? { ...left, params } : undefined;
}

/** Whether an argument fits a parameter of a function. Records what its type parameters stand for. */
export function fits(wanted: CelType, given: CelType, bindings: Bindings): boolean {
  if (isParameter(wanted)) {
    const common = commonType(bindings.get(wanted.name) ?? OPEN, given);
    if (common !== undefined) bindings.set(wanted.name, common);
    return common !== undefined;
  }
  if (wanted.params.length === 0) return commonType(wanted, given) !== undefined;
  if (isDynamic(given)) return wanted.params.every((param) => fits(param, given, bindings));
  return wanted.name === given.name && wanted.params.every((param, i) => fits(param, given.params[i] ?? DYN, bindings));
}

export function substituted(type: CelType, bindings: Bindings): CelType {
  if (isParameter(type)) return bindings.get(type.name) ?? OPEN;
  return { ...type, params: type.params.map((param) => substituted(param, bindings)) };
}
