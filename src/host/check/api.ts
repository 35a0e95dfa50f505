/** Sends objects to the API server of a simulated cluster, as its administrator, and returns what it answers. */

import { createGateway } from '../../shell/laptop/gateway/gateway.ts';
import { asTask, perform } from '../../shell/laptop/gateway/perform.ts';
import { connectToApi } from '../../shell/laptop/network/api-connection.ts';
import { RETIRED_APIS } from '../../shell/why/retired/objects.ts';
import type { World } from '../../sim/cluster/world.ts';
import { withoutResourceVersion } from '../../sim/k8s/kubectl/change/changes.ts';
import { type CommandContext, type HttpRequest, type HttpResponse, isFailure } from '../../sim/k8s/kubectl/client.ts';
import { pathOf, type Resource } from '../../sim/k8s/kubectl/discovery.ts';
import { Flags } from '../../sim/k8s/kubectl/flags.ts';
import { Session, statusErrorOf } from '../../sim/k8s/kubectl/session.ts';
import { nameOf, namespaceOf, record, text } from '../../sim/lib/fields.ts';
import { isRecord, type JsonObject } from '../../sim/lib/is-record.ts';
import type { Answer, Refusal } from './verdict.ts';

export interface Api {
  readonly world: World;
  resourceOf(object: JsonObject): Promise<Resource | undefined>;
  /** The stored object of the same kind and name. */
  get(object: JsonObject): Promise<JsonObject | undefined>;
  /** Creates the object, or applies it to the one that exists. */
  apply(object: JsonObject): Promise<Applied>;
  create(object: JsonObject, options?: CreateOptions): Promise<Applied>;
  /** Sends the object as a merge patch, which needs no resourceVersion and replaces whole lists. */
  patch(object: JsonObject): Promise<Applied>;
  /** Lets time pass, so that caches and controllers catch up. */
  wait(seconds: number): void;
}

interface CreateOptions {
  /** Runs admission and validation, and stores nothing. */
  readonly isDryRun?: boolean;
  /** The user to impersonate. */
  readonly user?: string;
}

export interface Applied extends Answer {
  /** As the server stored it; undefined if it is refused. */
  readonly stored?: JsonObject;
  /** The object of that name which existed before. */
  readonly old?: JsonObject;
}

/** How admission says that a pod names an object that does not exist. */
const MISSING_KINDS = [
  ['ServiceAccount', 'error looking up service account'],
  ['PriorityClass', 'no PriorityClass with name'],
  ['RuntimeClass', 'pod rejected: RuntimeClass'],
] as const;

/** As kubectl does, refuse unknown fields. */
const STRICT = { fieldValidation: 'Strict', fieldManager: 'kubectl' };

/** JSON can spell half of a UTF-16 pair, which no URL can hold. Go reads it as U+FFFD, and the API server refuses the name. */
function inUrl(name: string): string {
  return encodeURIComponent(name.replace(/\p{Cs}/gu, '\uFFFD'));
}

export async function connect(world: World): Promise<Api> {
  const session = await perform(Session.open(laptopOf(world), new Flags([]), 'check'));
  const resourceOf = (object: JsonObject) =>
    perform(session.mappingForKind(text(object, 'apiVersion'), text(object, 'kind')));

  /** @param request  made of the paths of the object's collection and of the object */
  async function send(object: JsonObject, request: (collection: string, own: string) => HttpRequest): Promise<Applied> {
    const resource = await resourceOf(object);
    if (resource === undefined) return { refusal: unknownKind(object), warnings: [] };
    const [namespace, name] = [inUrl(namespaceOf(object)), inUrl(nameOf(object))];
    const answer = await perform(
      session.connection.request(request(pathOf(resource, namespace), pathOf(resource, namespace, name))),
    );
    return isFailure(answer)
      ? { refusal: { code: 0, reason: 'Unreachable', message: answer.error }, warnings: [] }
      : appliedOf(answer);
  }

  const api: Api = {
    world,
    resourceOf,
    get: async (object) =>
      nameOf(object) === '' ? undefined : (await send(object, (_, path) => ({ method: 'GET', path }))).stored,
    async apply(object) {
      const old = await api.get(object);
      if (old === undefined) return api.create(object);
      // A manifest that was exported from another cluster has that one's bookkeeping.
      const { uid, resourceVersion, managedFields, creationTimestamp, ...metadata } = record(object, 'metadata');
      const patch = {
        query: { ...STRICT, force: 'true' },
        body: { ...object, metadata },
        contentType: 'application/apply-patch+yaml',
      };
      return { ...(await send(object, (_, path) => ({ method: 'PATCH', path, ...patch }))), old };
    },
    create(object, { isDryRun, user } = {}) {
      const query = { ...STRICT, ...(isDryRun && { dryRun: 'All' }) };
      const headers = user === undefined ? {} : { 'Impersonate-User': user };
      return send(object, (path) => ({ method: 'POST', path, query, headers, body: withoutResourceVersion(object) }));
    },
    patch: (object) =>
      send(object, (_, path) => ({ method: 'PATCH', path, body: object, contentType: 'application/merge-patch+json' })),
    wait: (seconds) => world.advance(seconds * 1_000_000),
  };
  return api;
}

function appliedOf(answer: HttpResponse): Applied {
  const { status: code, body, warnings } = answer;
  if (code < 400) return { stored: isRecord(body) ? body : {}, warnings };
  const { reason, message, status } = statusErrorOf(answer);
  const lacksNamespace = reason === 'NotFound' && text(status, 'details', 'kind') === 'namespaces';
  const [missing] = MISSING_KINDS.find(([, words]) => message.includes(words)) ?? [];
  const hint = lacksNamespace
    ? 'add a Namespace that the API server accepts to the files, or name it with --namespace'
    : missing && `add the ${missing} to the files, or if it exists only in your cluster: --skip ${missing}`;
  return { refusal: { code, reason, message, ...(hint && { hint }) }, warnings };
}

function unknownKind(object: JsonObject): Refusal {
  const [apiVersion, kind] = [text(object, 'apiVersion'), text(object, 'kind')];
  const { fate, since, advice } = RETIRED_APIS.find(({ name }) => name === apiVersion) ?? {};
  const usual =
    'check kind and apiVersion; for a custom resource, add its CustomResourceDefinition to the files, or use --ignore-unknown-kinds';
  const hint =
    advice === undefined ? usual : `${apiVersion} is ${fate}${since === '' ? '' : ` (${since})`}: ${advice.en}`;
  return { code: 404, reason: 'NotFound', message: `no matches for kind "${kind}" in version "${apiVersion}"`, hint };
}

/** What kubectl needs to read the laptop's kubeconfig and connect. It writes nothing. */
function laptopOf(world: World): CommandContext {
  const contentOf = (path: string) => world.kernel.state.hosts.get('laptop')?.files.get(path)?.content;
  const options = { gateway: createGateway(world), host: 'laptop', signal: new AbortController().signal };
  return {
    fs: {
      readFile: asTask(async (path) => contentOf(path) ?? ''),
      exists: asTask(async (path) => contentOf(path) !== undefined),
      writeFile: asTask(async () => {}),
      isDirectory: asTask(async () => false),
      list: asTask(async () => []),
    },
    env: { HOME: '/root' },
    cwd: '/root',
    readStdin: asTask(async () => ''),
    stdout: () => {},
    stderr: () => {},
    connect: (target) => connectToApi(target, options),
  };
}
