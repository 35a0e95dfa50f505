/**
 * `--sort-by`: numbers and quantities by their value, other texts by their bytes.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/get/sorter.go
 */

import { compareText } from '../../../lib/fields.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import { goType } from '../../../lib/go-template/format.ts';
import { relaxedPath } from '../../api/json-path/json-path.ts';
import { findResults } from '../../api/json-path/json-path-eval.ts';
import { compareQuantities, parseQuantity } from '../../api/quantity.ts';
import { KubectlError, RawExit } from '../errors.ts';
import { withPathErrors } from '../output/printers.ts';
import { logPrefix } from '../request-log.ts';
import type { Session } from '../session.ts';

/** Go sorts up to this many items by insertion, which decides the order of equal ones. */
const FEW = 12;

/** What kubectl's log says about each of its two sorters: its line, and Go's type of what it sorts. */
const SORTERS = { objects: [329, '*unstructured.Unstructured'], rows: [375, '[][][]reflect.Value'] };

export function sortByPath<T>(
  session: Session,
  items: readonly T[],
  sortBy: string,
  objectOf: (item: T) => unknown,
  sorter: keyof typeof SORTERS = 'objects',
): T[] {
  if (items.length === 0) return [];
  const path = withPathErrors(() => relaxedPath(sortBy));
  const keyOf = (item: T) => withPathErrors(() => findResults(path, objectOf(item), true)[0]?.[0]);
  const keyed = items.map((item) => ({ item, key: keyOf(item) }));
  if (keyed.every(({ key }) => key === undefined))
    throw new KubectlError(`couldn't find any field with path ${goQuote(path)} in the list of objects`);
  const isBefore = (a: unknown, b: unknown): boolean => {
    const verdict = isLess(a, b);
    if (typeof verdict === 'boolean') return verdict;
    const [line, holder] = SORTERS[sorter];
    const prefix = `${logPrefix('F', session.connection.now())} sorter.go:${line}]`;
    throw new RawExit(`${prefix} Field ${path} in ${holder} is an unsortable type: interface, err: ${verdict}`, 1);
  };
  if (keyed.length > FEW)
    return keyed.sort((a, b) => (isBefore(a.key, b.key) ? -1 : Number(isBefore(b.key, a.key)))).map(({ item }) => item);
  const sorted: typeof keyed = [];
  for (const entry of keyed) sorted.splice(sorted.findLastIndex(({ key }) => !isBefore(entry.key, key)) + 1, 0, entry);
  return sorted.map(({ item }) => item);
}

/** Items without the field come first, then those with a null. @returns Go's error if the two cannot be compared */
function isLess(a: unknown, b: unknown): boolean | string {
  if (a === undefined || b === undefined) return a === undefined;
  if (a === null || b === null) return b !== null;
  if (typeof a === 'string' && typeof b === 'string')
    return (parseQuantity(a).ok && parseQuantity(b).ok ? compareQuantities(a, b) : compareText(a, b)) < 0;
  if (typeof a === 'number' && typeof b === 'number' && goType(a) === goType(b)) return a < b;
  const isSortable = typeof a === 'string' || typeof a === 'number';
  return isSortable ? 'unsortable interface: interface' : `unsortable type: ${goType(a)}`;
}
