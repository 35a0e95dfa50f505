/**
 * Semantic equality of API data: absent, null and empty lists or maps are the same; keys are unordered, lists ordered.
 * @source staging/src/k8s.io/apimachinery/third_party/forked/golang/reflect/deep_equal.go (equality.Semantic.DeepEqual)
 */
export function semanticEqual(left: unknown, right: unknown): boolean {
  return equalBut(isEmpty, left, right);
}

/** `semanticEqual` for decoded objects. Decoding drops empty maps, so `{}` is a struct that is set, such as `affinity: {}`. */
export function decodedEqual(left: unknown, right: unknown): boolean {
  return equalBut(isEmptyList, left, right);
}

function equalBut(isAbsent: (value: unknown) => boolean, left: unknown, right: unknown): boolean {
  if (left === right) return true;
  if (isAbsent(left) && isAbsent(right)) return true;
  if (typeof left !== 'object' || typeof right !== 'object' || left === null || right === null) return false;
  if (Array.isArray(left)) {
    if (!Array.isArray(right) || left.length !== right.length) return false;
    for (let i = 0; i < left.length; i++) if (!equalBut(isAbsent, left[i], right[i])) return false;
    return true;
  }
  if (Array.isArray(right)) return false;
  const a = left as Readonly<Record<string, unknown>>;
  const b = right as Readonly<Record<string, unknown>>;
  for (const key of Object.keys(a)) if (!equalBut(isAbsent, a[key], b[key])) return false;
  for (const key of Object.keys(b)) if (!(key in a) && !isAbsent(b[key])) return false;
  return true;
}

/** Exact equality of JSON data, except that an undefined value equals an absent key. */
export function deepEqual(left: unknown, right: unknown): boolean {
  if (left === right) return true;
  if (typeof left !== 'object' || typeof right !== 'object' || left === null || right === null) return false;
  if (Array.isArray(left) !== Array.isArray(right)) return false;
  if (Array.isArray(left) && Array.isArray(right)) {
    if (left.length !== right.length) return false;
    for (let i = 0; i < left.length; i++) if (!deepEqual(left[i], right[i])) return false;
    return true;
  }
  const a = left as Readonly<Record<string, unknown>>;
  const b = right as Readonly<Record<string, unknown>>;
  for (const key of Object.keys(a)) if (!deepEqual(a[key], b[key])) return false;
  for (const key of Object.keys(b)) if (a[key] === undefined && b[key] !== undefined) return false;
  return true;
}

function isEmpty(value: unknown): boolean {
  if (value === undefined || value === null) return true;
  if (typeof value !== 'object') return false;
  if (Array.isArray(value)) return value.length === 0;
  for (const _key in value) return false;
  return true;
}

function isEmptyList(value: unknown): boolean {
  return value === undefined || value === null || (Array.isArray(value) && value.length === 0);
}
