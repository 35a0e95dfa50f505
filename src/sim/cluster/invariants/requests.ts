/**
 * Checks the replies of API servers against etcd.
 * K1: resourceVersions match etcd, and all pages of a list are from one revision.
 * K2: an update based on an old version is rejected (optimistic locking).
 * K11: evictions respect PodDisruptionBudgets.
 * K16: only authorized clients write.
 * K20: the statuses that Kubernetes' own components write are valid.
 */

import type { HttpRequest, HttpResponse } from '../../k8s/api/http.ts';
import type { Kind } from '../../k8s/api/kind.ts';
import { kindOfResource, storageKey } from '../../k8s/api/kinds.ts';
import { parseApiPath, type ResourcePath } from '../../k8s/api/path.ts';
import { isFailure } from '../../k8s/api/status.ts';
import type { KubeList, KubeObject } from '../../k8s/api/types.ts';
import { parseContinue } from '../../k8s/apiserver/read/list-options.ts';
import { type Mvcc, type StoredKeyValue, valueAt } from '../../k8s/etcd/store/mvcc.ts';
import type { RequestEvent } from '../../kernel/events.ts';
import type { CallId } from '../../kernel/io.ts';
import { notAdmitted, type Rights, wrongWriter } from './authorization.ts';
import { wrongEviction } from './eviction.ts';
import type { Violation } from './violation.ts';

/** A request that an API server is processing. */
export interface OpenRequest {
  readonly http: HttpRequest;
  readonly path: ResourcePath;
  readonly kind: Kind;
  readonly certificate: string | undefined;
  /** The process that sent it. */
  readonly from: string;
  /** etcd's current and compacted revisions when the request arrived. */
  readonly revision: number;
  readonly compactRevision: number;
}

export type OpenRequests = Map<CallId, OpenRequest>;

/** Limit for open requests: some never get a reply, and no server has this many. */
const MAX_OPEN = 5_000;

/** Records a request to an API server. */
export function recordRequest(
  open: OpenRequests,
  { call, body: http, clientCertificate: certificate }: RequestEvent<HttpRequest>,
  from: string,
  { revision, compactRevision }: Mvcc,
): OpenRequest | undefined {
  const path = parseApiPath(http.path);
  if (path.type !== 'resource' || http.query?.['watch'] !== undefined) return undefined;
  const kind = kindOfResource(path.group, path.resource);
  if (kind === undefined || !kind.stored || path.version !== kind.version) return undefined;
  const request = { http, path, kind, certificate, from, revision, compactRevision };
  open.set(call, request);
  if (open.size > MAX_OPEN) open.delete(open.keys().next().value!);
  return request;
}

/** Checks the reply of an API server. */
export function checkAnswer(
  open: OpenRequests,
  store: Mvcc,
  rights: Rights,
  call: CallId,
  { status, body }: HttpResponse,
): Violation[] {
  const request = open.get(call);
  if (request === undefined) return [];
  open.delete(call);
  const { http, path } = request;
  const violations: Violation[] = [];
  const find = (invariant: string, wrong: string | undefined) => {
    if (wrong !== undefined) violations.push({ invariant, detail: `${http.method} ${http.path}: ${wrong}` });
  };
  // A create names the collection, but its reply is the object.
  const isList = path.name === '' && http.method !== 'POST';
  if (isList) find('K1', wrongList(store, request, status, body));
  if (http.method === 'GET') {
    if (!isList && status === 200 && WITH_OBJECT_REPLY.has(path.subresource))
      find('K1', wrongVersion(store, request, body as KubeObject));
    return violations;
  }
  if (status === 422) find('K20', invalidStatus(request, body));
  if (status >= 300 || isDryRun(http)) return violations;
  find('K16', wrongWriter(rights, store, request) ?? notAdmitted(request, body));
  if (path.subresource === 'eviction') find('K11', wrongEviction(store, request));
  if (!isList && WITH_OBJECT_REPLY.has(path.subresource)) {
    find('K1', wrongVersion(store, request, body as KubeObject));
    if (http.method !== 'DELETE') find('K2', lostUpdate(store, request, body as KubeObject));
  }
  return violations;
}

/** Subresources whose reply is the object or has its resourceVersion. */
const WITH_OBJECT_REPLY: ReadonlySet<string> = new Set(['', 'status', 'scale', 'finalize']);

function isDryRun({ query, body }: HttpRequest): boolean {
  const options = body as
    | { readonly dryRun?: unknown; readonly deleteOptions?: { readonly dryRun?: unknown } }
    | undefined;
  return [query?.['dryRun'], options?.dryRun, options?.deleteOptions?.dryRun].some((value) => value !== undefined);
}

const STATUS_WRITERS = /kubelet$|kube-controller-manager|kube-scheduler/;

/** K20: a component repeats an invalid status forever, so the object silently keeps its old one. */
function invalidStatus({ path, from }: OpenRequest, body: unknown): string | undefined {
  if (path.subresource !== 'status' || !STATUS_WRITERS.test(from) || !isFailure(body)) return undefined;
  // A patch names the uid, so that it fails for a new object of the same name.
  if (body.details?.causes?.some(({ field }) => field === 'metadata.uid') === true) return undefined;
  // The clock went back while a Job ran. As in a real cluster, the write passes once the clock has caught up.
  if (body.message?.endsWith('must be equal to or after `startTime`') === true) return undefined;
  return `${from} wrote an invalid status: ${body.message}`;
}

/** K1: an object's resourceVersion is the revision of its last change. */
function wrongVersion(store: Mvcc, { kind }: OpenRequest, { metadata }: KubeObject): string | undefined {
  const version = Number(metadata?.resourceVersion ?? 0);
  // The reply to a delete may be a Status or the deleted object.
  if (version === 0 || version < store.compactRevision) return undefined;
  const key = storageKey(kind, metadata.namespace, metadata.name);
  const revisions = store.keys.get(key)?.revisions ?? [];
  if (revisions.some(({ modRevision }) => modRevision === version)) return undefined;
  return `${key} has version ${version}, but the store did not change it at that revision`;
}

/** K1: no object in a list is newer than the list, all pages show the same revision, and a page of a compacted revision gets 410 Gone. */
function wrongList(store: Mvcc, request: OpenRequest, status: number, body: unknown): string | undefined {
  const { query = {}, accept } = request.http;
  const continued = parseContinue(query['continue'] ?? '')?.revision ?? 0;
  if (status === 410 && continued >= store.compactRevision)
    return `version ${continued} is not compacted, but was rejected`;
  if (status !== 200 || accept === 'table') return undefined;
  if (continued > 0 && continued < request.compactRevision) return `version ${continued} is compacted, but was served`;
  const { metadata, items } = body as KubeList;
  const version = Number(metadata.resourceVersion);
  if (continued > 0 && version !== continued) return `a page of version ${version} follows one of ${continued}`;
  const isPaged = query['limit'] !== undefined && version >= store.compactRevision;
  for (const item of items) {
    const own = Number(item.metadata.resourceVersion);
    if (own > version)
      return `${item.metadata.name} has version ${own}, which is newer than that of its list, ${version}`;
    const then = isPaged ? storedAt(store, request.kind, item, version) : undefined;
    if (isPaged && then?.modRevision !== own)
      return `${item.metadata.name} has version ${own} in the list of version ${version}, expected ${then?.modRevision}`;
  }
  return undefined;
}

function storedAt(store: Mvcc, kind: Kind, { metadata }: KubeObject, version: number): StoredKeyValue | undefined {
  const history = store.keys.get(storageKey(kind, metadata.namespace, metadata.name));
  return history === undefined ? undefined : valueAt(history, version);
}

/** K2: an update with a resourceVersion has replaced exactly that version. */
function lostUpdate(store: Mvcc, { http, kind }: OpenRequest, { metadata }: KubeObject): string | undefined {
  const seen = Number((http.body as Partial<KubeObject> | undefined)?.metadata?.resourceVersion ?? 0);
  const version = Number(metadata?.resourceVersion ?? 0);
  if (!(seen > 0) || version === seen || version === 0) return undefined;
  const revisions = store.keys.get(storageKey(kind, metadata.namespace, metadata.name))?.revisions ?? [];
  const at = revisions.findIndex(({ modRevision }) => modRevision === version);
  const before = revisions[at - 1]?.modRevision;
  if (before === undefined || before === seen) return undefined;
  return `an update based on version ${seen} replaced version ${before}`;
}
