/** JSON with Go's formatting, as bytes. API objects are immutable, so each is encoded once and cached. */

import { builtInType, escaped, inGoOrder, itemInGoOrder, listedType } from '../../../../sim/k8s/api/encoding/encode.ts';

/** Row of a table. */
interface Row {
  readonly cells: unknown;
  readonly object: object | null;
}

/** Encoded list items, each with a leading comma. Items of built-in types have no kind there. */
const inLists = new WeakMap<object, Buffer>();

/** @param end  appended text; adding it here avoids copying long lists again */
export function jsonBytes(value: unknown, end = ''): Buffer {
  if (typeof value !== 'object' || value === null) return Buffer.from(escaped(JSON.stringify(value) ?? 'null') + end);
  if ('items' in value && Array.isArray(value.items) && 'metadata' in value) {
    const { items, ...head } = value;
    const type = listedType(value);
    return listBytes(
      head,
      'items',
      items.map((item: object) => inList(item, type)),
      end,
    );
  }
  if ('rows' in value && Array.isArray(value.rows)) {
    const { rows, ...head } = value;
    return listBytes(head, 'rows', [rowsInList(rows)], end);
  }
  const type = builtInType(value);
  if (type === undefined) {
    const bytes = inList(value, type).subarray(1);
    return end === '' ? bytes : Buffer.concat([bytes, Buffer.from(end)]);
  }
  const { kind, apiVersion } = value as { readonly kind: string; readonly apiVersion: string };
  return Buffer.concat([
    Buffer.from(`{"kind":"${kind}","apiVersion":"${apiVersion}",`),
    inList(value, type).subarray(2),
    Buffer.from(end),
  ]);
}

/** @param members  encoded items, each with a leading comma */
function listBytes(head: object, name: string, members: readonly Buffer[], after: string): Buffer {
  const start = Buffer.from(`${escaped(JSON.stringify(inGoOrder(head))).slice(0, -1)},"${name}":[`);
  const [first = Buffer.alloc(1), ...others] = members;
  return Buffer.concat([start, first.subarray(1), ...others, Buffer.from(`]}${after}`)]);
}

function inList(object: object, type: string | undefined): Buffer {
  let bytes = inLists.get(object);
  if (bytes === undefined) {
    const ordered = type === undefined ? inGoOrder(object) : itemInGoOrder(object, type);
    bytes = Buffer.from(`,${escaped(JSON.stringify(ordered))}`);
    inLists.set(object, bytes);
  }
  return bytes;
}

const wholeLists = new WeakMap<readonly Row[], Buffer>();

function rowsInList(rows: readonly Row[]): Buffer {
  let bytes = wholeLists.get(rows);
  if (bytes === undefined) {
    bytes = rows.length === 0 ? Buffer.alloc(1) : Buffer.concat(rows.map(rowInList));
    if (Object.isFrozen(rows)) wholeLists.set(rows, bytes);
  }
  return bytes;
}

/** Cache: an unchanged table row is the same object. */
const rowBytes = new WeakMap<object, Buffer>();

function rowInList(row: Row): Buffer {
  let bytes = rowBytes.get(row);
  if (bytes === undefined) {
    bytes = Buffer.from(
      `,${escaped(JSON.stringify({ cells: row.cells, object: row.object && inGoOrder(row.object) }))}`,
    );
    rowBytes.set(row, bytes);
  }
  return bytes;
}
