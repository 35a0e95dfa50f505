/** Renders objects as a server-side Table, which `kubectl get` prints. */

import { isRecord } from '../../../lib/is-record.ts';
import { fieldErrorText, invalid } from '../../api/field-error.ts';
import type { HttpRequest, HttpResponse } from '../../api/http.ts';
import type { Kind } from '../../api/kind.ts';
import { withManagedFields } from '../../api/managed-fields/ledger.ts';
import { badRequest } from '../../api/status.ts';
import type { Cell } from '../../api/table.ts';
import type { KubeObject, ListMeta, ObjectMeta, Status } from '../../api/types.ts';
import type { ApiRequest, Server } from '../memory.ts';
import { kindOf } from '../request.ts';
import { describedColumns } from './column-descriptions.ts';

/** How much of its object a row contains. */
export type Included = 'Metadata' | 'Object' | 'None';

export function includedBy({ query }: HttpRequest): Included {
  const given = query?.['includeObject'];
  return given === 'Object' || given === 'None' ? given : 'Metadata';
}

/** The refusal of a table with an unknown `includeObject`. */
export function wrongTableOptions(http: HttpRequest): Status | undefined {
  const given = http.query?.['includeObject'];
  if (http.accept !== 'table' || !given || given === includedBy(http)) return undefined;
  const error = invalid('includeObject', given, "must be 'Metadata', 'Object', 'None', or empty");
  return badRequest(`Unable to convert to Table as requested: ${fieldErrorText(error)}`);
}

/** The answer to a write, as a table if the client asked for one. */
export function writtenAsTable(server: Server, request: ApiRequest, answer: HttpResponse): HttpResponse {
  const { http } = request;
  const kind = http.accept === 'table' && http.method !== 'GET' ? kindOf(server, request) : undefined;
  if (kind?.stored !== true || !isRecord(answer.body)) return answer;
  const object = answer.body as KubeObject;
  if (object.kind !== kind.kind && object.kind !== kind.listKind) return answer;
  const { items, metadata } = object;
  const body = Array.isArray(items)
    ? tableOfList(kind, items, metadata, server.io.wallMs(), includedBy(http))
    : tableOf(kind, [object], metadata, server.io.wallMs(), includedBy(http));
  return { ...answer, body };
}

/** The table of a list, which marks the default among its objects if the kind has one. */
export function tableOfList(
  kind: Kind,
  objects: readonly KubeObject[],
  metadata: ListMeta,
  nowMs: number,
  included: Included,
): KubeObject {
  const table = tableOf(kind, objects, metadata, nowMs, included);
  const name = kind.defaultOfList?.(objects);
  if (name === undefined) return table;
  const rows = table.rows.map((row) =>
    row.cells[0] === name ? { ...row, cells: [`${name} (default)`, ...row.cells.slice(1)] } : row,
  );
  return { ...table, rows };
}

/**
 * A meta.k8s.io/v1 Table.
 * @param withColumns  false for later events of a watch, because the client already has the columns
 */
export function tableOf(
  kind: Kind,
  objects: readonly KubeObject[],
  metadata: ListMeta,
  nowMs: number,
  included: Included,
  withColumns = true,
): KubeObject & { readonly rows: readonly Row[] } {
  const { resourceVersion, continue: next, remainingItemCount } = metadata;
  const { compareRows } = kind;
  const inOrder = compareRows === undefined ? objects : [...objects].sort(compareRows);
  const listMetadata = {
    ...(resourceVersion !== undefined && { resourceVersion }),
    ...(next !== undefined && { continue: next }),
    ...(remainingItemCount !== undefined && { remainingItemCount }),
  };
  return {
    kind: 'Table',
    apiVersion: 'meta.k8s.io/v1',
    metadata: listMetadata as Partial<ObjectMeta> as ObjectMeta,
    columnDefinitions: withColumns ? describedColumns(kind) : null,
    rows: rowsOf(kind, inOrder, nowMs, included),
  };
}

/** A bookmark in a watch of tables: one row with empty cells. Its object marks the end of the initial events, so that one is never left out. */
export function bookmarkTable(kind: Kind, bookmark: KubeObject, included: Included, withColumns: boolean): KubeObject {
  const { metadata } = bookmark;
  const partial = { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata };
  const isLeftOut = included === 'None' && metadata.annotations === undefined;
  const object = included === 'Object' ? bookmark : isLeftOut ? null : partial;
  const cells = kind.columns.map(({ type }) => (type === 'string' ? '' : 0));
  return { ...tableOf(kind, [], metadata, 0, included, withColumns), rows: [{ cells, object }] };
}

interface Row {
  readonly cells: readonly Cell[];
  readonly object: unknown;
}

/** Cache of each kind's last table rows, valid for one second because ages are shown in whole seconds. */
const lastLists = new WeakMap<
  Kind,
  {
    readonly second: number;
    readonly included: Included;
    readonly objects: readonly KubeObject[];
    rows: readonly Row[];
  }
>();

function rowsOf(kind: Kind, objects: readonly KubeObject[], nowMs: number, included: Included): readonly Row[] {
  const second = Math.floor(nowMs / 1_000);
  const last = lastLists.get(kind);
  const isSame = last?.second === second && last.included === included && last.objects.length === objects.length;
  if (isSame && last.objects.every((object, i) => object === objects[i])) return last.rows;
  const rows = Object.freeze(objects.map((object) => rowOf(kind, object, nowMs, included)));
  // Not for events: their times have microseconds.
  if (kind.plural !== 'events') lastLists.set(kind, { second, included, objects, rows });
  return rows;
}

interface LastRow {
  readonly kind: Kind;
  readonly second: number;
  readonly included: Included;
  readonly row: Row;
}

/** Cache of table rows by object, valid for one second like `lastLists`; shared by all clients. */
const lastRows = new WeakMap<KubeObject, LastRow>();

function rowOf(kind: Kind, object: KubeObject, nowMs: number, included: Included): Row {
  if (kind.plural === 'events') return newRow(kind, object, nowMs, included);
  const second = Math.floor(nowMs / 1_000);
  const last = lastRows.get(object);
  if (last !== undefined && last.kind === kind && last.second === second && last.included === included) return last.row;
  const row = newRow(kind, object, nowMs, included);
  lastRows.set(object, { kind, second, included, row });
  return row;
}

function newRow(kind: Kind, object: KubeObject, nowMs: number, included: Included): Row {
  const cells = kind.row(object, nowMs);
  if (included === 'None') return Object.freeze({ cells, object: null });
  const shown = withManagedFields(object);
  const partial = { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata: shown.metadata };
  return Object.freeze({ cells, object: included === 'Object' ? shown : partial });
}
