/** Functions shared by all request types: parsing a request and answering it. */

import type { Us } from '../../lib/units.ts';
import { exactFieldValue, type FieldSelector, parseFieldSelector } from '../api/field-selector.ts';
import { type HttpRequest, isOn } from '../api/http.ts';
import type { Kind } from '../api/kind.ts';
import { type ApiPath, parseApiPath, type ResourcePath } from '../api/path.ts';
import { notFound, resourceNotFound } from '../api/status.ts';
import type { Status } from '../api/types.ts';
import { ANONYMOUS } from './authenticate/authentication.ts';
import { exceededLimit, tooDeep } from './body-limits.ts';
import type { Checker, Gate } from './gates.ts';
import type { ApiRequest, Attributes, Change, Server } from './memory.ts';
import { kindOfResource, mustKind } from './resources.ts';

const READ_VERBS: ReadonlySet<string> = new Set(['get', 'list', 'watch']);

/** A request that has just come in. */
export function createRequest(
  call: number,
  receivedAt: Us,
  asked: HttpRequest,
  fromIp: string,
  certificate: string | undefined,
  parent: ApiRequest['parent'] = undefined,
): ApiRequest {
  const attributes = attributesOf(asked);
  const problem = isProxied(attributes) ? tooDeep(asked.body) : exceededLimit(asked.body);
  const http = problem === undefined ? asked : { ...asked, body: undefined, problem };
  return {
    state: '',
    call,
    http,
    fromIp,
    certificate,
    receivedAt,
    askedEtcdAt: 0,
    attributes,
    audit: undefined,
    flow: undefined,
    answer: undefined,
    wait: undefined,
    existing: undefined,
    change: undefined,
    posted: undefined,
    attempts: 0,
    retries: 0,
    warnings: [],
    invokedPolicies: undefined,
    hooks: undefined,
    conversion: undefined,
    converted: undefined,
    budgets: undefined,
    parent,
    gate: 'authentication',
    checked: undefined,
    refusedBy: undefined,
    accessReason: undefined,
    mutations: undefined,
    revision: undefined,
  };
}

/** The attributes of a request before authentication. */
export function attributesOf(http: HttpRequest): Attributes {
  const path = parsePath(http.path);
  if (path.type === 'nonResource') {
    return {
      user: ANONYMOUS,
      verb: http.method.toLowerCase(),
      group: '',
      version: '',
      resource: '',
      subresource: '',
      namespace: '',
      name: '',
      path: path.path,
      fields: NO_FIELDS,
    };
  }
  const verb = verbOf(http, path);
  const query = http.query?.['fieldSelector'];
  const selecting = query !== undefined && (verb === 'list' || verb === 'watch' || verb === 'deletecollection');
  const selector = selecting ? parseFieldSelector(query) : undefined;
  const fields = selector?.ok === true ? selector.selector : NO_FIELDS;
  return {
    user: ANONYMOUS,
    verb,
    group: path.group,
    version: path.version,
    resource: path.resource,
    subresource: path.subresource,
    namespace: path.namespace,
    // Like in the real server, a list restricted to one object by `metadata.name` is authorized with that name.
    name:
      path.name === '' && verb !== 'deletecollection' ? (exactFieldValue(fields, 'metadata.name') ?? '') : path.name,
    path: '',
    fields,
  };
}

function verbOf(http: HttpRequest, path: ResourcePath): string {
  // No verb stands for OPTIONS, so only a rule for all verbs allows it.
  if (http.proxied?.method === 'OPTIONS') return '';
  switch (http.method) {
    case 'GET':
      if (path.watch) return 'watch';
      if (path.name !== '') return 'get';
      return isOn(http.query, 'watch') ? 'watch' : 'list';
    case 'POST':
      return 'create';
    case 'PUT':
      return 'update';
    case 'PATCH':
      return 'patch';
    default:
      return path.name === '' ? 'deletecollection' : 'delete';
  }
}

const NO_FIELDS: FieldSelector = [];
const paths = new Map<string, ApiPath>();

/** Parses a path; cached because clients repeat them. */
function parsePath(text: string): ApiPath {
  let path = paths.get(text);
  if (path === undefined) {
    path = parseApiPath(text);
    if (paths.size > 20_000) paths.clear();
    paths.set(text, path);
  }
  return path;
}

export function isRead({ attributes }: ApiRequest): boolean {
  return attributes.path !== '' || READ_VERBS.has(attributes.verb) || isProxied(attributes);
}

/** Whether the kubelet answers the subresource. */
export function isProxied({ resource, subresource, verb }: Attributes): boolean {
  if (resource !== 'pods' && resource !== 'nodes' && resource !== 'services') return false;
  if (subresource === 'proxy') return true;
  return PROXIED.has(subresource) && (verb === 'get' || verb === 'create');
}

const PROXIED: ReadonlySet<string> = new Set(['log', 'exec', 'attach', 'portforward']);

/** The requested kind. */
export function kindOf({ me }: Server, { attributes }: ApiRequest): Kind | undefined {
  return kindOfResource(me, attributes.group, attributes.version, attributes.resource);
}

/** The kind used to admit and validate a change: for custom resources in the requested version, for others in the stored version. */
export function kindOfChange(server: Server, request: ApiRequest, { prefix }: Pick<Change, 'prefix'>): Kind {
  const asked = kindOf(server, request);
  return asked?.custom !== undefined && asked.storagePrefix === prefix ? asked : mustKind(server.me, prefix);
}

/** For a subresource that the kind does not have. A custom resource reports that the object is missing, even if it exists. */
export function noSubresource({ attributes }: ApiRequest, { custom, group, plural }: Kind): Status {
  return custom === undefined ? resourceNotFound() : notFound({ group, resource: plural }, attributes.name);
}

export interface DeleteOptions {
  readonly gracePeriodSeconds?: number | undefined;
  readonly propagationPolicy?: string | undefined;
  readonly orphanDependents?: boolean | undefined;
  readonly preconditions?:
    | { readonly uid?: string | undefined; readonly resourceVersion?: string | undefined }
    | undefined;
  readonly dryRun?: readonly string[] | undefined;
  readonly ignoreStoreReadErrorWithClusterBreakingPotential?: boolean | undefined;
}

/** DeleteOptions from the body, or from the query when there is no body. */
export function deleteOptions({ http }: ApiRequest): DeleteOptions {
  if (typeof http.body === 'object' && http.body !== null) {
    const { gracePeriodSeconds, ...body } = http.body as DeleteOptions;
    return gracePeriodSeconds == null ? body : { ...body, gracePeriodSeconds: negativeToOne(gracePeriodSeconds) };
  }
  const query = http.query ?? {};
  const grace = query['gracePeriodSeconds'];
  const policy = query['propagationPolicy'];
  const orphan = query['orphanDependents'];
  return {
    ...(grace !== undefined && { gracePeriodSeconds: negativeToOne(Number(grace)) }),
    ...(policy !== undefined && { propagationPolicy: policy }),
    ...(orphan !== undefined && { orphanDependents: isOn(query, 'orphanDependents') }),
    ...(query['dryRun'] && { dryRun: [query['dryRun']] }),
  };
}

function negativeToOne(seconds: number): number {
  return seconds < 0 ? 1 : seconds;
}

interface Options {
  readonly dryRun?: unknown;
}

export function isDryRun({ http: { method, body, query }, attributes }: ApiRequest): boolean {
  const sent = typeof body === 'object' && body !== null ? body : undefined;
  // A DeleteOptions body replaces the query; an eviction contains DeleteOptions, and its query counts too.
  const options: readonly (Options | null | undefined)[] =
    attributes.subresource === 'eviction'
      ? [query, (sent as { readonly deleteOptions?: Options | null } | undefined)?.deleteOptions]
      : [method === 'DELETE' ? (sent ?? query) : query];
  return options.some((each) => each?.dryRun !== undefined && [each.dryRun].flat().includes('All'));
}

export function answer(request: ApiRequest, status: number, body: unknown): undefined {
  request.answer = { status, body, ...(request.warnings.length > 0 && { warnings: request.warnings }) };
}

/** Adds a `Warning:` header, only once although a request may run again. */
export function warn({ warnings }: Pick<ApiRequest, 'warnings'>, text: string | undefined): undefined {
  if (text !== undefined && !warnings.includes(text)) warnings.push(text);
}

export function refuse(request: ApiRequest, status: Status): undefined {
  answer(request, status.code, status);
}

/** Refuses for a check that belongs to another gate than the one at which the request is, or that has a name. */
export function refuseAt(request: ApiRequest, gate: Gate, status: Status, by?: Checker): undefined {
  request.gate = gate;
  request.refusedBy = by;
  refuse(request, status);
}

/** `namespace/name`, or `name` for cluster-scoped kinds. */
export function storageKey(kind: Kind, namespace: string, name: string): string {
  return kind.namespaced ? `${namespace}/${name}` : name;
}

/** A random UUID (version 4) from the process's random numbers. */
export function newUid({ io }: Server): string {
  const word = () => Math.floor(io.random() * 0x100000000);
  const hex = (value: number, digits: number) => value.toString(16).padStart(8, '0').slice(-digits);
  const [a, b, c, d] = [word(), word(), word(), word()];
  const low = hex(b, 8);
  const high = hex(c, 8);
  const variant = '89ab'[d & 3]!;
  return `${hex(a, 8)}-${low.slice(0, 4)}-4${low.slice(5)}-${variant}${high.slice(1, 4)}-${high.slice(4)}${hex(d, 8)}`;
}
