/**
 * get, list and watch. They are answered from the watch cache; when the client wants the newest state, etcd is asked for the current revision.
 * @source staging/src/k8s.io/apiserver/pkg/endpoints/handlers/get.go, pkg/storage/cacher, pkg/storage/etcd3/store.go
 */

import { exactFieldValue } from '../../api/field-selector.ts';
import { isOn } from '../../api/http.ts';
import type { Kind } from '../../api/kind.ts';
import { scales } from '../../api/kinds/workloads/scales.ts';
import { etcdErrors, prefixRangeEnd, type RangeResponse } from '../../api/protocols/etcd.ts';
import { EVERYTHING } from '../../api/selector.ts';
import {
  badRequest,
  continueExpired,
  expired,
  internalError,
  methodNotAllowed,
  notFound,
  resourceNotFound,
  tooLargeResourceVersion,
} from '../../api/status.ts';
import type { KubeObject, ListMeta } from '../../api/types.ts';
import { convertTo } from '../convert/conversion.ts';
import { selectConverted, splitFields } from '../convert/custom-fields.ts';
import { warnOfLackingObjects } from '../lacking-objects.ts';
import type { ApiRequest, Server } from '../memory.ts';
import { answer, kindOf, noSubresource, refuse, refuseAt, storageKey, warn } from '../request.ts';
import { askEtcd, type EtcdAnswer, etcdFailure } from '../store/etcd-connection.ts';
import { cacheFailure, listFailure } from '../store/unreadable.ts';
import { cached, decodeStored } from '../watch/watch-cache.ts';
import { isSelected, openWatch, selectObjects } from '../watch/watchers.ts';
import { probeComponents } from './component-status.ts';
import {
  continueProblem,
  formatContinue,
  type ListOptions,
  listOptions,
  parseContinue,
  parseRevision,
} from './list-options.ts';
import { includedBy, tableOf, tableOfList } from './tables.ts';

/** How long a list waits for the watch cache to reach the revision it needs. */
export const FRESH_TIMEOUT_US = 3_000_000;

/** Entry of `reading` for stored kinds. */
export function read(server: Server, request: ApiRequest): undefined {
  const kind = kindOf(server, request);
  const { attributes } = request;
  const { namespace, verb } = attributes;
  const misplaced = kind?.namespaced ? verb === 'get' && namespace === '' : namespace !== '';
  if (kind === undefined || (misplaced && (kind.plural !== 'namespaces' || attributes.name === ''))) {
    refuse(request, resourceNotFound());
    return;
  }
  warn(request, kind.deprecation);
  warnOfLackingObjects(server.me, request, kind);
  if (kind.plural === 'componentstatuses' && attributes.verb !== 'watch') probeComponents(server, request);
  else if (!kind.stored || !kind.verbs.includes(attributes.verb)) refuse(request, methodNotAllowed());
  else if (attributes.verb === 'get') get(server, request, kind);
  else if (attributes.verb === 'list') list(server, request, kind);
  else watch(server, request, kind);
}

/** Handles etcd's answer to a get. */
export function objectRead(server: Server, request: ApiRequest, reply: EtcdAnswer): undefined {
  const kind = kindOf(server, request);
  if (!reply.ok) request.answer = etcdFailure(reply);
  else if (kind !== undefined) {
    const [kv] = (reply.body as RangeResponse).kvs;
    showObject(server, request, kind, kv === undefined ? undefined : decodeStored(kv));
  }
}

/** Handles etcd's answer with the current revision. */
export function revisionRead(server: Server, request: ApiRequest, reply: EtcdAnswer): undefined {
  if (reply.ok) waitForRevision(server, request, (reply.body as RangeResponse).header.revision);
  else request.answer = etcdFailure(reply);
}

/** Handles etcd's answer to a list at one revision. */
export function listRead(server: Server, request: ApiRequest, reply: EtcdAnswer): undefined {
  const { wait } = request;
  const kind = kindOf(server, request);
  if (kind === undefined || wait?.state !== 'readingList') return;
  if (reply.ok) showRange(server, request, kind, reply.body as RangeResponse);
  else if (reply.message === etcdErrors.futureRevision.message)
    refuse(request, tooLargeResourceVersion(Number(request.http.query?.['resourceVersion']), server.me.cache.revision));
  else if (reply.message !== etcdErrors.compacted.message) request.answer = etcdFailure(reply);
  else if (wait.start !== undefined) refusePage(request, wait.start);
  else refuse(request, expired('The resourceVersion for the provided list is too old.'));
}

/** Continues after a conversion webhook has converted the objects to return. */
export function readConverted(server: Server, request: ApiRequest): undefined {
  const { wait } = request;
  const kind = kindOf(server, request);
  if (kind === undefined || request.answer !== undefined) return;
  if (wait?.state === 'convertingObject') return showObject(server, request, kind, wait.object);
  const options = listOptions(request, kind);
  if (options !== undefined && wait?.state === 'convertingList')
    showList(server, request, kind, options, wait.objects, wait.revision, wait.limit);
}

/** The watch cache has reached the revision the request was waiting for, or the wait timed out. */
export function readFresh(server: Server, request: ApiRequest, revision: number): undefined {
  const kind = kindOf(server, request);
  if (kind === undefined) return;
  if (server.me.cache.revision < revision) {
    const status = tooLargeResourceVersion(revision, server.me.cache.revision);
    if (request.attributes.verb !== 'watch') return refuse(request, status);
    server.io.push(request.call, [{ type: 'ERROR', object: status }]);
    answer(request, 200, '');
  } else if (request.attributes.verb === 'watch') watchNow(server, request, kind);
  else if (request.attributes.verb === 'get') getCached(server, request, kind);
  else listCached(server, request, kind);
}

const READABLE: ReadonlySet<string> = new Set(['status', 'scale', 'approval', 'ephemeralcontainers', 'resize']);

function get(server: Server, request: ApiRequest, kind: Kind): undefined {
  const wanted = request.http.query?.['resourceVersion'] ?? '';
  const { attributes } = request;
  const subresource = attributes.subresource;
  if (subresource !== '' && (!kind.subresources.includes(subresource) || !READABLE.has(subresource))) {
    refuse(request, kind.subresources.includes(subresource) ? methodNotAllowed() : noSubresource(request, kind));
    return;
  }
  if (wanted === '') {
    request.wait = { state: 'readingObject' };
    const key = `${kind.storagePrefix}/${storageKey(kind, attributes.namespace, attributes.name)}`;
    const call = { method: 'Range', key } as const;
    askEtcd(server, call, { kind: 'request', request: request.call, call, tries: 0 });
  } else {
    const revision = parseRevision(request, wanted);
    if (revision === undefined) return;
    if (revision > server.me.cache.revision) waitForRevision(server, request, revision);
    else getCached(server, request, kind);
  }
}

function getCached(server: Server, request: ApiRequest, kind: Kind): undefined {
  const key = storageKey(kind, request.attributes.namespace, request.attributes.name);
  showObject(server, request, kind, cached(server.me, kind.storagePrefix, key));
}

function showObject(server: Server, request: ApiRequest, kind: Kind, found: KubeObject | undefined): undefined {
  const { attributes, http } = request;
  if (found === undefined) {
    refuseAt(request, 'storage', notFound({ group: kind.group, resource: kind.plural }, attributes.name));
    return;
  }
  const [object] = convertTo(server, request, kind, [found], true) ?? [];
  if (object === undefined) {
    request.wait = { state: 'convertingObject', object: found };
    return;
  }
  const isScale = attributes.subresource === 'scale';
  const problem = isScale ? kind.scale?.unreadable?.(object) : undefined;
  if (problem !== undefined) return refuse(request, internalError(problem));
  const shown = isScale ? scaleOf(kind, object) : object;
  if (http.accept !== 'table') answer(request, 200, shown);
  else {
    answer(
      request,
      200,
      tableOf(
        isScale ? scales : kind,
        [shown],
        { resourceVersion: object.metadata.resourceVersion },
        server.io.wallMs(),
        includedBy(http),
      ),
    );
  }
}

/** The autoscaling/v1 Scale of an object. */
export function scaleOf(kind: Kind, object: KubeObject): KubeObject {
  const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata;
  const selector = kind.scale?.selector(object) ?? '';
  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: { name, namespace, uid, resourceVersion, creationTimestamp },
    spec: { replicas: kind.scale?.replicas(object) || undefined },
    status: { replicas: kind.scale?.statusReplicas(object) ?? 0, ...(selector !== '' && { selector }) },
  };
}

function list(server: Server, request: ApiRequest, kind: Kind): undefined {
  const options = listOptions(request, kind);
  if (options === undefined) return;
  const { resourceVersion, match } = options;
  if (options.continue !== '') {
    nextPage(server, request, kind, options);
    return;
  }
  // A first page at a given revision is exact too, for clients that are older than resourceVersionMatch.
  const isExact = match === 'Exact' || (match === '' && options.limit > 0 && Number(resourceVersion) > 0);
  if (isExact) {
    request.wait = { state: 'readingList', start: undefined };
    askRange(server, request, kind.storagePrefix, '', Number(resourceVersion));
  } else if (resourceVersion === '') {
    // The client wants the newest state: get the current revision from etcd, then answer from the cache once it has reached that revision.
    request.wait = { state: 'readingRevision' };
    const call = { method: 'Range', key: 'compact_rev_key' } as const;
    askEtcd(server, call, { kind: 'request', request: request.call, call, tries: 0 });
  } else {
    const revision = Number(resourceVersion);
    if (revision > server.me.cache.revision) waitForRevision(server, request, revision);
    else listCached(server, request, kind);
  }
}

function listCached(server: Server, request: ApiRequest, kind: Kind): undefined {
  const options = listOptions(request, kind);
  if (options === undefined) return;
  const { namespace } = request.attributes;
  // Without a watch cache, only a page of a list without selectors is passed on to etcd.
  const isPassedOn = options.limit > 0 && options.labels === EVERYTHING && options.fields.length === 0;
  const failure = isPassedOn ? listFailure(server.me, kind, namespace) : cacheFailure(server.me, kind);
  if (failure !== undefined) return refuse(request, failure);
  const { fields } = splitFields(kind, options.fields);
  const objects = selectObjects(server, { prefix: kind.storagePrefix, namespace, labels: options.labels, fields });
  const limit = options.resourceVersion === '0' ? 0 : options.limit;
  showList(server, request, kind, options, objects, server.me.cache.revision, limit);
}

function nextPage(server: Server, request: ApiRequest, kind: Kind, options: ListOptions): undefined {
  const token = parseContinue(options.continue);
  if (token === undefined) {
    refuse(
      request,
      badRequest(`invalid continue token: continue key is not valid: ${continueProblem(options.continue)}`),
    );
    return;
  }
  request.wait = { state: 'readingList', start: token.start };
  askRange(server, request, kind.storagePrefix, token.start, Math.max(token.revision, 0));
}

function askRange(server: Server, request: ApiRequest, prefix: string, start: string, revision: number): undefined {
  const base = basePrefix(request, prefix);
  const call = { method: 'Range', key: base + start, rangeEnd: prefixRangeEnd(base), revision } as const;
  askEtcd(server, call, { kind: 'request', request: request.call, call, tries: 0 });
}

function basePrefix({ attributes }: ApiRequest, prefix: string): string {
  return attributes.namespace === '' || attributes.resource === 'namespaces'
    ? `${prefix}/`
    : `${prefix}/${attributes.namespace}/`;
}

function showRange(server: Server, request: ApiRequest, kind: Kind, body: RangeResponse): undefined {
  const options = listOptions(request, kind);
  if (options === undefined) return;
  const { labels, limit, resourceVersion } = options;
  const { fields } = splitFields(kind, options.fields);
  const objects = body.kvs
    .map(decodeStored)
    .filter((object) => isSelected(server.me, kind.storagePrefix, labels, fields, object));
  const token = parseContinue(options.continue);
  const revision =
    token !== undefined && token.revision > 0 ? token.revision : Number(resourceVersion) || body.header.revision;
  showList(server, request, kind, options, objects, revision, limit);
}

function showList(
  server: Server,
  request: ApiRequest,
  kind: Kind,
  { labels, fields }: ListOptions,
  candidates: readonly KubeObject[],
  revision: number,
  limit: number,
): undefined {
  const objects = selectConverted(server, request, kind, candidates, fields);
  const page = objects !== undefined && limit > 0 && objects.length > limit ? objects.slice(0, limit) : objects;
  const items = page && convertTo(server, request, kind, page);
  if (objects === undefined || items === undefined) {
    request.wait = { state: 'convertingList', objects: candidates, revision, limit };
    return;
  }
  const metadata: ListMeta = { resourceVersion: String(revision) };
  let meta = metadata;
  if (items.length < objects.length) {
    const last = items[items.length - 1]!.metadata;
    const inOneNamespace = !kind.namespaced || request.attributes.namespace !== '';
    const start = inOneNamespace ? last.name : `${last.namespace}/${last.name}`;
    meta = { ...metadata, continue: formatContinue(revision, `/${start}\0`) };
    if (labels === EVERYTHING && fields.length === 0)
      meta = { ...meta, remainingItemCount: objects.length - items.length };
  }
  if (request.http.accept === 'table') {
    answer(request, 200, tableOfList(kind, items, meta, server.io.wallMs(), includedBy(request.http)));
  } else answer(request, 200, { kind: kind.listKind, apiVersion: kind.apiVersion, metadata: meta, items });
}

function watch(server: Server, request: ApiRequest, kind: Kind): undefined {
  const options = listOptions(request, kind);
  if (options === undefined) return;
  const { name } = request.attributes;
  if (name !== '' && options.fields.length > 0 && exactFieldValue(options.fields, 'metadata.name') !== name)
    return refuse(request, badRequest("fieldSelector metadata.name doesn't match requested name"));
  // Only a watch that wants initial events waits for a lagging cache; a plain watch opens at once and stays silent until something newer comes.
  if (!isOn(request.http.query, 'sendInitialEvents')) watchNow(server, request, kind);
  else if (options.resourceVersion === '') {
    request.wait = { state: 'readingRevision' };
    const call = { method: 'Range', key: 'compact_rev_key' } as const;
    askEtcd(server, call, { kind: 'request', request: request.call, call, tries: 0 });
  } else waitForRevision(server, request, Number(options.resourceVersion));
}

function watchNow(server: Server, request: ApiRequest, kind: Kind): undefined {
  const options = listOptions(request, kind);
  if (options === undefined) return;
  const failure = cacheFailure(server.me, kind);
  if (failure !== undefined) return refuse(request, failure);
  const { http, attributes } = request;
  const query = http.query ?? {};
  const initialEvents = isOn(query, 'sendInitialEvents');
  const fromNow = options.resourceVersion === '' || options.resourceVersion === '0';
  const from = initialEvents || fromNow ? undefined : Number(options.resourceVersion);
  const { minRequestTimeoutSeconds } = server.me.options;
  const seconds = Number(query['timeoutSeconds'] ?? 0) || minRequestTimeoutSeconds * (1 + server.io.random());
  const fields =
    attributes.name === '' || options.fields.length > 0
      ? options.fields
      : [{ field: 'metadata.name', equal: true, value: attributes.name }];
  request.wait = { state: 'streaming' };
  openWatch(server, request.call, {
    prefix: kind.storagePrefix,
    namespace: kind.namespaced ? attributes.namespace : '',
    labels: options.labels,
    ...splitFields(kind, fields),
    from: fromNow && query['sendInitialEvents'] !== undefined && !initialEvents ? server.me.cache.revision : from,
    initialEvents: initialEvents && isOn(query, 'allowWatchBookmarks'),
    bookmarks: isOn(query, 'allowWatchBookmarks'),
    timeoutMs: Math.round(seconds * 1_000),
    table: http.accept === 'table',
    included: includedBy(http),
    shownAs: kind.conversion === undefined && kind.custom === undefined ? undefined : attributes,
    trimmed: http.trimmed === true,
  });
}

/** Continues at once if the cache has reached the revision; otherwise waits for it, for at most three seconds. */
export function waitForRevision(server: Server, request: ApiRequest, revision: number): undefined {
  const { me, io } = server;
  if (me.cache.revision >= revision) {
    readFresh(server, request, revision);
    return;
  }
  request.wait = { state: 'waitingForCache' };
  me.waiting.push({ revision, request: request.call, since: io.now });
  if (me.waiting.length === 1) io.raise({ type: 'ASK_PROGRESS' });
}

function refusePage(request: ApiRequest, start: string): undefined {
  const status = continueExpired();
  refuse(request, { ...status, metadata: { ...status.metadata, continue: formatContinue(-1, start) } });
}
