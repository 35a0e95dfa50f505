/**
 * Managed fields: updates record which fields a manager wrote; server-side apply merges the applied configuration.
 * @source staging/src/k8s.io/apimachinery/pkg/util/managedfields, staging/src/k8s.io/apiserver/pkg/endpoints/handlers/patch.go
 */

import { formatTime } from '../../../lib/time/time.ts';
import { emptyObject } from '../../api/encoding/decode.ts';
import { groupVersionKindText } from '../../api/encoding/wrong-type.ts';
import { deepEqual } from '../../api/equal.ts';
import { isOn } from '../../api/http.ts';
import type { Kind } from '../../api/kind.ts';
import { type Applied, applyConfig } from '../../api/managed-fields/apply.ts';
import {
  hasExplicitManagers,
  LEDGER,
  type Ledger,
  ledgerOf,
  ledgerWith,
  managedFieldsOf,
  managersOf,
  recordWrite,
} from '../../api/managed-fields/ledger.ts';
import {
  type Managers,
  managersAfterUpdate,
  readManagers,
  type Writer,
  writeManagers,
} from '../../api/managed-fields/managers.ts';
import { type Written, writingOf, writtenOf } from '../../api/managed-fields/reset-fields.ts';
import { schemaErrors } from '../../api/managed-fields/validate.ts';
import { toServedFields, toStoredFields } from '../../api/managed-fields/versions.ts';
import { badRequest, unknownError } from '../../api/status.ts';
import type { KubeObject, ManagedFieldsEntry, Status } from '../../api/types.ts';
import { shown } from '../convert/served-version.ts';
import type { ApiRequest, Change, Server } from '../memory.ts';
import { mustKind } from '../resources.ts';

const NOBODY: Managers = new Map();

/**
 * The managed fields after a create, update or patch.
 * @param wanted  the object sent by the client, with defaults
 * @param given   managedFields sent by the client, if any: it may correct them, or clear them with `[{}]`
 */
export function ledgerAfterWrite(
  server: Server,
  request: ApiRequest,
  kind: Kind,
  old: KubeObject | undefined,
  wanted: KubeObject,
  given?: readonly ManagedFieldsEntry[] | undefined,
): Ledger | undefined {
  const { io } = server;
  const writer = writerOf(request, kind);
  const stored = storedKind(server, kind);
  if (given !== undefined && writer.subresource === '' && !isAsBefore(given, old)) {
    const isReset = given.length === 0 || (given.length === 1 && Object.keys(given[0]!).length === 0);
    if (isReset && old !== undefined) return undefined;
    const managers = isReset ? NOBODY : readManagers(given);
    if (managers !== undefined && managers.size > 0) {
      const before = old ?? emptyObject(stored.schema);
      const time = formatTime(io.wallMs());
      const after = managersAfterUpdate(writingOf(stored, ''), managers, before, wanted, writer, time);
      return ledgerWith(writtenOf(stored), after);
    }
  }
  return recordWrite(stored, old, wanted, writer, io.wallMs());
}

/** The kind in its storage version, in which fields are tracked. */
function storedKind({ me }: Server, kind: Kind): Kind {
  return kind.conversion === undefined ? kind : mustKind(me, kind.storagePrefix);
}

function isAsBefore(given: readonly ManagedFieldsEntry[], old: KubeObject | undefined): boolean {
  return old !== undefined && deepEqual(given, managedFieldsOf(old));
}

function writerOf({ http, attributes }: ApiRequest, { apiVersion }: Kind): Writer {
  const manager = http.query?.['fieldManager'] || managerOf(http.userAgent);
  return { manager, operation: 'Update', apiVersion, subresource: attributes.subresource };
}

/**
 * Whether a change leaves the object and explicitly set managedFields as they are. Their times do not count: an apply gets a new time
 * when it removes a default, although defaulting then restores it.
 * @source staging/src/k8s.io/apiserver/pkg/endpoints/handlers/fieldmanager/equality.go
 */
export function isSameAsBefore(change: Change, old: KubeObject): boolean {
  if (!deepEqual(change.object, old)) return false;
  if (!('ledger' in change) || change.ledger === ledgerOf(old) || !hasExplicitManagers(change.ledger)) return true;
  return deepEqual(withoutTimes(change.ledger?.managers ?? NOBODY), withoutTimes(managersOf(old)));
}

function withoutTimes(managers: Managers): readonly object[] {
  return writeManagers(managers).map(({ time: _time, ...entry }) => entry);
}

/** The value to store: the object with its managed fields, without resourceVersion, which etcd assigns when storing. */
export function valueToStore(change: Change): KubeObject {
  const { resourceVersion: _revision, ...metadata } = change.object.metadata;
  return Object.freeze({ ...change.object, metadata, [LEDGER]: ledgerOfChange(change) });
}

export function ledgerOfChange(change: Change): Ledger | undefined {
  return 'ledger' in change ? change.ledger : ledgerOf(change.old);
}

/** `kubectl/vX.Y.Z (linux/amd64)` → `kubectl` */
export function managerOf(userAgent: string | undefined): string {
  if (userAgent === undefined) return 'unknown';
  const slash = userAgent.indexOf('/');
  return (slash < 0 ? userAgent : userAgent.slice(0, slash)) || 'unknown';
}

export type Application =
  | { readonly ok: true; readonly object: KubeObject; readonly ledger: Ledger | undefined }
  | { readonly ok: false; readonly status: Status };

/** Server-side apply to an existing object, or to none. */
export function applied(server: Server, request: ApiRequest, kind: Kind, live: KubeObject | undefined): Application {
  const managers = live === undefined ? NOBODY : managersBefore(server, request, kind, live);
  const object = live === undefined ? (emptyObject(kind.schema) as KubeObject) : shown(kind, live);
  const result = applyTo(server, request, kind, object, converted(managers, kind, toServedFields));
  if (!result.ok) return result;
  const after = converted(result.managers, kind, toStoredFields);
  const same = live !== undefined && deepEqual(writeManagers(after), managedFieldsOf(live) ?? []);
  const ledger = same ? ledgerOf(live) : ledgerWith(writtenOf(storedKind(server, kind)), after);
  return { ok: true, object: result.object as KubeObject, ledger };
}

function converted(managers: Managers, kind: Kind, convert: typeof toStoredFields): Managers {
  if (kind.conversion === undefined) return managers;
  return new Map(
    [...managers].map(([id, managed]) => [id, { ...managed, set: convert(managed.set, kind.apiVersion) }]),
  );
}

/**
 * Merges the request's body into an object as an apply configuration.
 * @param kind  for a subresource with its own type, such as Scale, that type
 */
export function applyTo(
  { io }: Server,
  request: ApiRequest,
  kind: Written & Pick<Kind, 'kind' | 'apiVersion'>,
  live: KubeObject,
  managers: Managers,
): Applied {
  const { http, attributes } = request;
  const config = http.body as KubeObject;
  if (typeof config !== 'object' || config === null || Array.isArray(config)) {
    const what = Array.isArray(config) ? 'array' : config === null ? 'null' : typeof config;
    const text = `error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${what} into Go value of type map[string]interface {}`;
    return { ok: false, status: badRequest(`error decoding patch: ${text}`) };
  }
  if (config.apiVersion !== kind.apiVersion || config.kind !== kind.kind)
    return { ok: false, status: badRequest(`invalid object type: ${groupVersionKindText(config)}`) };
  if (Array.isArray(config.metadata?.managedFields))
    return { ok: false, status: badRequest('metadata.managedFields must be nil') };
  const writing = writingOf(kind, attributes.subresource);
  const wrong = schemaErrors(writing.shape, config);
  if (wrong !== undefined) {
    const { namespace = '', name = '' } = config.metadata ?? {};
    const text = `failed to create typed patch object (${namespace}/${name}; ${groupVersionKindText(config)}): ${wrong}`;
    return { ok: false, status: unknownError(text) };
  }
  const { apiVersion } = kind;
  const manager = http.query?.['fieldManager'] ?? '';
  const writer: Writer = { manager, operation: 'Apply', apiVersion, subresource: attributes.subresource };
  const force = isOn(http.query, 'force');
  return applyConfig(writing, live, managers, { writer, config, force, time: formatTime(io.wallMs()) });
}

/** Fields of an object without managers get the manager `before-first-apply`. */
export function managersBefore({ io }: Server, { attributes }: ApiRequest, kind: Kind, live: KubeObject): Managers {
  const managers = managersOf(live);
  if (managers.size > 0) return managers;
  const { subresource } = attributes;
  const { apiVersion } = kind;
  const writer: Writer = { manager: 'before-first-apply', operation: 'Update', apiVersion, subresource };
  const time = formatTime(io.wallMs());
  return managersAfterUpdate(writingOf(kind, subresource), managers, emptyObject(kind.schema), live, writer, time);
}
