/** Sends changed objects to both servers, and collects the answers that differ. */
import { readFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { loadAll } from 'js-yaml';
import { randomStream } from '../../../../src/sim/kernel/random.ts';
import { type Change, changeAtRandom } from './changes.ts';
import { type Difference, unexplained } from './explanation.ts';
import { at, type Fields, fieldsAt, type Json, linesOf, listAt, type Path, textAt, withValue } from './json.ts';
import type { Answer, ApiServer, Servers } from './servers.ts';
import { SIMPLIFICATIONS } from './simplifications.ts';
import { VERSION_DIFFERENCES } from './version-differences.ts';

const EXPLANATIONS = [...VERSION_DIFFERENCES, ...SIMPLIFICATIONS];
const NAMESPACE = 'parity';
/** Stands for the UID of the stored object, which differs between the servers. */
const OWN_UID = '00000000-0000-4000-8000-000000000000';
const OWN_VERSION = '999999999';
const UID = /\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g;

export const BASE_OBJECTS = listAt(
  JSON.parse(JSON.stringify(loadAll(readFileSync('test/host/serve/api-parity/objects.yaml', 'utf8')))),
  0,
);

export const kindName = (object: Json) => `${textAt(object, 'apiVersion')} ${textAt(object, 'kind')}`;

interface Resource {
  readonly root: string;
  readonly plural: string;
  readonly isNamespaced: boolean;
  readonly isStored: boolean;
  readonly subresources: readonly string[];
}

/** The kinds that a server can create, by `kindName`. */
export async function writableKinds(server: ApiServer): Promise<Map<string, Resource>> {
  const groups = listAt((await server.send('GET', '/apis')).body, 'groups');
  const versions = groups.flatMap((group) => listAt(group, 'versions').map((each) => textAt(each, 'groupVersion')));
  const kinds = new Map<string, Resource>();
  for (const apiVersion of ['v1', ...versions]) {
    const root = apiVersion === 'v1' ? '/api/v1' : `/apis/${apiVersion}`;
    const resources = listAt((await server.send('GET', root)).body, 'resources');
    const names = resources.map((resource) => textAt(resource, 'name'));
    for (const resource of resources) {
      const [plural, verbs] = [textAt(resource, 'name'), listAt(resource, 'verbs')];
      if (plural.includes('/') || !verbs.includes('create')) continue;
      kinds.set(`${apiVersion} ${textAt(resource, 'kind')}`, {
        root,
        plural,
        isNamespaced: at(resource, 'namespaced') === true,
        isStored: verbs.includes('get'),
        subresources: names
          .filter((name) => name.startsWith(`${plural}/`))
          .map((name) => name.slice(plural.length + 1)),
      });
    }
  }
  return kinds;
}

/** A valid request, from which the changed ones are made. */
interface Request {
  readonly method: 'POST' | 'PUT';
  readonly path: string;
  readonly body: Json;
  /** The part of the body that matters to this path; empty: everything but the status. */
  readonly focus: Path;
}

/** The request to each subresource. Those that are not here, such as `exec`, take no object. */
function toSubresource(name: string, stored: Json): Omit<Request, 'path'> | undefined {
  const metadata = { name: textAt(stored, 'metadata', 'name'), namespace: NAMESPACE };
  const put = (...focus: Path) => ({ method: 'PUT', body: stored, focus }) as const;
  const post = (body: Fields) => ({ method: 'POST', body: { ...body, metadata }, focus: [] }) as const;
  const boundObjectRef = { apiVersion: 'v1', kind: 'Secret', name: 'key' };
  return {
    status: put('status'),
    approval: put('status'),
    finalize: put('spec'),
    resize: put('spec', 'containers', 0, 'resources'),
    ephemeralcontainers: put('spec', 'ephemeralContainers'),
    scale: { ...put(), body: { apiVersion: 'autoscaling/v1', kind: 'Scale', metadata, spec: { replicas: 3 } } },
    binding: post({ apiVersion: 'v1', kind: 'Binding', target: { kind: 'Node', name: 'base' } }),
    eviction: post({ apiVersion: 'policy/v1', kind: 'Eviction', deleteOptions: { gracePeriodSeconds: 5 } }),
    token: post({
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenRequest',
      spec: { audiences: ['vault'], expirationSeconds: 600, boundObjectRef },
    }),
  }[name];
}

export interface Disagreement extends Difference {
  readonly seed: number;
  readonly answers: Readonly<Record<keyof Servers, Answer>>;
}

export interface Plan {
  readonly seeds: readonly number[];
  /** Changed requests for each seed, object and path. */
  readonly count: number;
}

/** Prepares both servers. @returns the function that compares one base object, and leaves it stored */
export async function prepareComparison(servers: Servers, { seeds, count }: Plan) {
  const kinds = await writableKinds(servers.real);
  const documents = new Map<string, Fields>();
  for (const { send } of Object.values(servers)) {
    await send('POST', '/api/v1/namespaces', JSON.stringify({ metadata: { name: NAMESPACE } }));
    const inside = `/api/v1/namespaces/${NAMESPACE}`;
    await send('POST', `${inside}/serviceaccounts`, JSON.stringify({ metadata: { name: 'default' } }));
    await send('POST', `${inside}/secrets`, JSON.stringify({ metadata: { name: 'key' } }));
  }

  async function schemasOf(root: string): Promise<Fields> {
    const schemas =
      documents.get(root) ??
      fieldsAt((await servers.real.send('GET', `/openapi/v3${root}`)).body, 'components', 'schemas');
    documents.set(root, schemas);
    return schemas;
  }

  return async (given: Json) => {
    const resource = kinds.get(kindName(given));
    if (resource === undefined) throw new Error(`the real server cannot create ${kindName(given)}`);
    const schemas = await schemasOf(resource.root);
    const metadata = {
      name: 'base',
      ...(resource.isNamespaced && { namespace: NAMESPACE }),
      ...fieldsAt(given, 'metadata'),
    };
    const base = { ...fieldsAt(given), metadata };
    const collection = `${resource.root}${resource.isNamespaced ? `/namespaces/${NAMESPACE}` : ''}/${resource.plural}`;
    const own = `${collection}/${metadata.name}`;
    const senders = { real: senderFor(servers.real, own), ours: senderFor(servers.ours, own) };
    const disagreements: Disagreement[] = [];
    let sent = 0;

    async function compare(request: Request, seed: number, changes: readonly Change[], query: string) {
      const [real, ours] = await Promise.all([senders.real(request, query), senders.ours(request, query)]);
      const [realLines, ourLines] = [comparable(real), comparable(ours)];
      const difference = unexplained(
        { ...request, kind: textAt(base, 'kind'), changes, real: realLines, ours: ourLines },
        EXPLANATIONS,
      );
      if (difference !== undefined) disagreements.push({ ...difference, seed, answers: { real, ours } });
      sent++;
      return real;
    }

    async function store(request: Request): Promise<Json> {
      const { status, body } = await compare(request, 0, [], '');
      if (status === 0 || status >= 300)
        throw new Error(`the real server refuses ${request.path}: ${textAt(body, 'message')}`);
      const kept = {
        ...fieldsAt(body, 'metadata'),
        resourceVersion: OWN_VERSION,
        managedFields: undefined,
        creationTimestamp: undefined,
      };
      return JSON.parse(JSON.stringify({ ...fieldsAt(body), metadata: kept }).replace(UID, OWN_UID));
    }

    async function tryChanges(request: Request): Promise<void> {
      const schema = schemaOf(schemas, request.body);
      await compare(request, 0, [], '?dryRun=All');
      // An object with more fields gets more changes, but not its subresources.
      const isWhole = request.path === collection || request.path === own;
      const times = count * (isWhole ? Math.ceil(linesOf(given).length / 16) : 1);
      for (const seed of seeds) {
        const chance = { schemas, random: randomStream(seed, `${request.path} ${metadata.name}`) };
        for (let i = 0; i < times; i++) {
          const { changed, changes } = changeAtRandom(chance, request.body, schema, request.focus);
          await compare({ ...request, body: changed }, seed, changes, '?dryRun=All');
        }
      }
    }

    const creatable = withValue(base, ['spec', 'ephemeralContainers'], undefined) ?? {};
    const creation: Request = { method: 'POST', path: collection, body: creatable, focus: [] };
    await tryChanges(creation);
    if (!resource.isStored) return { sent, disagreements };
    let stored = await store(creation);
    if (kindName(base).endsWith('CustomResourceDefinition')) await untilEstablished(servers, own);
    for (const [name, path] of LATER_PARTS) {
      const part = at(base, ...path);
      if (part === undefined || !resource.subresources.includes(name)) continue;
      stored = await store({
        method: 'PUT',
        path: `${own}/${name}`,
        body: withValue(stored, path, part) ?? {},
        focus: [],
      });
    }
    await tryChanges({ method: 'PUT', path: own, body: stored, focus: [] });
    for (const name of resource.subresources) {
      const request = toSubresource(name, stored);
      if (request !== undefined) await tryChanges({ ...request, path: `${own}/${name}` });
    }
    return { sent, disagreements };
  };
}

/** The parts of a base object that only a subresource can write. */
const LATER_PARTS: readonly (readonly [subresource: string, Path])[] = [
  ['ephemeralcontainers', ['spec', 'ephemeralContainers']],
  ['approval', ['status']],
  ['status', ['status']],
];

/** Some fields of a definition become immutable only when it is established. */
async function untilEstablished(servers: Servers, path: string): Promise<void> {
  const isEstablished = (condition: Json) =>
    at(condition, 'type') === 'Established' && at(condition, 'status') === 'True';
  for (const { send } of Object.values(servers))
    while (!listAt((await send('GET', path)).body, 'status', 'conditions').some(isEstablished)) await wait(20);
}

function schemaOf(schemas: Fields, object: Json): Fields {
  const isOwn = (type: Json) =>
    `${textAt(type, 'group')}/${textAt(type, 'version')} ${textAt(type, 'kind')}`.replace(/^\//, '') ===
    kindName(object);
  return fieldsAt(
    Object.values(schemas).find((schema) => listAt(schema, 'x-kubernetes-group-version-kind').some(isOwn)),
  );
}

/** Sends requests with the UID and the resource version that the stored object has in this server. */
function senderFor({ send }: ApiServer, own: string) {
  let known: Fields = {};
  return async function sendOwn(request: Request, query: string): Promise<Answer> {
    const version = textAt(known, 'resourceVersion');
    const body = JSON.stringify(request.body)
      .replaceAll(OWN_UID, textAt(known, 'uid'))
      .replace(`"${OWN_VERSION}"`, `"${version}"`);
    const answer = await send(request.method, request.path + query, body);
    if (query === '' && answer.status < 300) known = fieldsAt(answer.body, 'metadata');
    if (answer.status !== 409 || version === '') return answer;
    // The API server itself writes the status of some kinds.
    known = fieldsAt((await send('GET', own)).body, 'metadata');
    return textAt(known, 'resourceVersion') === version ? answer : sendOwn(request, query);
  };
}

/** What each server chooses by itself: versions, tokens, and everything about the client's own user. */
const OWN_VALUES =
  /^\w+: (metadata\.(resourceVersion|managedFields)|status\.token\b)|^CertificateSigningRequest: spec\.(username|groups|extra)|^SelfSubject\w+: status/;

/** An answer as lines, in no order: Go reports the errors of a map in a random one. */
function comparable({ status, body, warnings }: Answer): readonly string[] {
  const kind = textAt(body, 'kind');
  const causes = listAt(body, 'details', 'causes').map(
    (cause) => `${textAt(cause, 'reason')} ${textAt(cause, 'field')}: ${textAt(cause, 'message')}`,
  );
  const rest =
    causes.length === 0 ? body : withValue(withValue(body, ['details', 'causes'], undefined), ['message'], undefined);
  const values = linesOf(rest).filter((line) => line !== 'metadata = {}' && !OWN_VALUES.test(`${kind}: ${line}`));
  return [`status ${status}`, ...causes, ...values, ...warnings.map((warning) => `warning ${warning}`)].map((line) =>
    line
      .replace(UID, 'UID')
      .replace(/(?<=ResourceVersion in record \()\d+/, 'VERSION')
      .replace(/\b(?!2019|2020)\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'NOW')
      .replace(/(?<=kube-api-access-)\w{5}/g, 'RANDOM'),
  );
}
