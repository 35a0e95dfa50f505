/**
 * Checks whether a goal is met, by reading the cluster's state or by sending requests as a learner could. Requests go to a copy of the
 * world, so that they never appear in the learner's history, logs or etcd.
 */

import { createGateway, type Gateway } from '../../shell/laptop/gateway.ts';
import { createShell } from '../../shell/laptop/shell.lazy.ts';
import {
  clusterStore,
  encryptionPrefixOf,
  entryAt,
  etcdDiskOf,
  etcdServersOf,
} from '../../sim/cluster/observe/etcd.ts';
import {
  fileOfPod,
  fileOn,
  hasRoom,
  parseKubeconfig,
  wrongReservationsOn,
} from '../../sim/cluster/observe/machines.ts';
import { objectNamed, objectsOf } from '../../sim/cluster/observe/objects.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { HttpRequest, HttpResponse } from '../../sim/k8s/api/http.ts';
import { matchesSelector, parseSelector } from '../../sim/k8s/api/selector.ts';
import type { KubeObject, Node, Pod } from '../../sim/k8s/api/types.ts';
import { type Forbidden, isPassive, type PassivePredicate, type Predicate } from '../lesson.ts';
import { withinLimit } from '../time-limit.ts';
import { type FetchResult, fetchUrl, type RequestOrigin } from './fetch-url.ts';
import { type LocalizedText, localized, type Words } from './findings.ts';
import { unmetField } from './object-field.ts';
import { isLike, isRolledOut } from './object-pattern.ts';

export interface PredicateResult {
  readonly met: boolean;
  /** What was found instead; empty if the goal is met, or if that would give the cause away. */
  readonly detail: LocalizedText;
}

const ADMIN = '/root/.kube/config';
const PROBE_TIMEOUT_MS = 3_000;
const SCRIPT_TIMEOUT_SECONDS = 30;
/** Requests that measure a share, and how far it may be off, because load balancers choose at random. */
const SHARE_REQUESTS = 40;
const SHARE_TOLERANCE = 10;

const noDetail = localized((words) => words.nothing);
const found: PredicateResult = { met: true, detail: noDetail };
const missing = (detail: LocalizedText): PredicateResult => ({ met: false, detail });

export async function check(world: World, predicate: Predicate): Promise<PredicateResult> {
  if (predicate.kind === 'judged') return predicate.judge(world);
  return isPassive(predicate) ? checkPassive(world, predicate) : checkByRequest(createGateway(world.fork()), predicate);
}

/** @param trial  connected to a private copy of the world */
export async function checkByRequest(trial: Gateway, predicate: Predicate): Promise<PredicateResult> {
  if (isPassive(predicate)) return checkPassive(trial.world, predicate);
  switch (predicate.kind) {
    case 'reach':
      return reach(trial, predicate);
    case 'share':
      return share(trial, predicate);
    case 'canI': {
      const allowed = await canI(trial, predicate);
      if (allowed === undefined) return missing(localized((words) => words.serverSilent));
      const detail = unmetAccess(allowed, predicate);
      return detail === undefined ? found : missing(detail);
    }
    case 'succeeds':
      return (await succeeds(trial, predicate.script)) ? found : missing(noDetail);
    case 'apiWritable':
      return apiWritable(trial);
    case 'answers':
      return answers(trial, predicate.path);
    case 'judged':
      return predicate.judge(trial.world);
  }
}

/** Checks a predicate that only reads the state. */
export function checkPassive(world: World, predicate: PassivePredicate): PredicateResult {
  const detail = findMissing(world, predicate);
  return detail === undefined ? found : missing(detail);
}

/** @returns what is missing; undefined if the predicate holds */
function findMissing(world: World, predicate: PassivePredicate): LocalizedText | undefined {
  const { state } = world.kernel;
  switch (predicate.kind) {
    case 'podsReady':
      return unmetPods(objectsOf(state, 'pods', predicate.namespace) as Pod[], predicate);
    case 'nodesReady': {
      const ready = (objectsOf(state, 'nodes') as Node[]).filter(isReady).length;
      return ready >= predicate.count ? undefined : localized((words) => words.nodesReady(ready, predicate.count));
    }
    case 'exists':
      return objectNamed(state, predicate.target) ? undefined : localized((words) => words.absent(predicate.target));
    case 'object':
      return unmetField(objectNamed(state, predicate.target), predicate);
    case 'like':
      return unmetPattern(objectNamed(state, predicate.target), predicate);
    case 'answer':
      return isAnswer(fileOn(state, predicate.host, predicate.path) ?? '', predicate) ? undefined : noDetail;
    case 'release':
      return unmetRelease(world, predicate);
    case 'process': {
      const process = state.processes.get(predicate.process);
      const isRunning = process !== undefined && !process.paused;
      return isRunning && (predicate.state ?? process.state) === process.state ? undefined : noDetail;
    }
    case 'containers': {
      const { pods, host, count } = predicate;
      const directory = logDirectory(pods);
      const running = [...state.processes.values()].filter(
        (process) => process.log.startsWith(directory) && (host === undefined || process.host === host),
      ).length;
      if (running === count) return undefined;
      if (count === 0) return localized((words) => words.stillRunning(running));
      return running < count ? localized((words) => words.containers(running, count)) : noDetail;
    }
    case 'file': {
      const { host, path, has } = predicate;
      const isThere = fileOn(state, host, path)?.includes(has) === true;
      return isThere ? undefined : noDetail;
    }
    case 'log':
      return isLogged(world, predicate) ? undefined : localized((words) => words.logLacks);
    case 'room': {
      const { host, path, kilobytes } = predicate;
      return hasRoom(state, host, path, kilobytes * 1_024) ? undefined : localized((words) => words.full);
    }
    case 'encrypted':
      return unmetEncryption(world, predicate);
    case 'reservations': {
      const wrong = wrongReservationsOn(state, predicate.host);
      if (wrong === undefined) return noDetail;
      if (wrong.unreserved > 0) return localized((words) => words.unreserved(wrong.unreserved));
      return wrong.leaked > 0 ? noDetail : undefined;
    }
    case 'etcdHealthy':
      return unmetEtcd(world, predicate.members);
    case 'etcdLeader': {
      const { machine, leads } = predicate;
      const leaders = [...state.processes.values()].filter((one) => one.program === 'etcd' && one.state === 'leader');
      if (leaders.length === 0) return localized((words) => words.noLeader);
      if (leaders.some(({ host }) => host === machine) === leads) return undefined;
      return localized((words) => words.leads(leaders.map(({ host }) => host).join(', ')));
    }
    case 'etcdUnit':
      return unmetEtcdUnit(world, predicate);
    case 'etcdKey': {
      const { machine, key, equals } = predicate;
      const host = state.hosts.get(machine);
      const store = host === undefined ? undefined : etcdDiskOf(state, host)?.store.mvcc;
      const value = store === undefined ? undefined : entryAt(store, key)?.value;
      const seen = value === undefined ? '' : typeof value === 'string' ? value : JSON.stringify(value);
      if (seen === equals) return undefined;
      if (equals === '') return localized((words) => words.keyPresent);
      return localized((words) => (seen === '' ? words.keyMissing : words.otherValue));
    }
  }
}

function unmetEncryption({ kernel: { state } }: World, { keys, prefix }: Extract<Predicate, { kind: 'encrypted' }>) {
  const store = clusterStore(state);
  if (store === undefined) return noDetail;
  const values = [...store.keys.keys()].flatMap((key) => (key.startsWith(keys) ? (entryAt(store, key) ?? []) : []));
  const done = values.filter((entry) => encryptionPrefixOf(entry)?.startsWith(prefix)).length;
  return done > 0 && done === values.length ? undefined : localized((words) => words.encrypted(done, values.length));
}

function isLogged({ kernel: { state } }: World, { pods, has, withinSeconds }: Extract<Predicate, { kind: 'log' }>) {
  const directory = logDirectory(pods);
  if (withinSeconds === undefined)
    return [...state.hosts.values()].some(({ logs }) =>
      [...logs].some(([name, lines]) => name.startsWith(directory) && lines.some(({ text }) => text.includes(has))),
    );
  const from = state.now - withinSeconds * 1_000_000;
  return [...state.processes.values()].some(({ host, log, startedAt }) => {
    if (!log.startsWith(directory)) return false;
    const lines = state.hosts.get(host)?.logs.get(log) ?? [];
    return startedAt > from || lines.some(({ at, text }) => at > from && text.includes(has));
  });
}

/** Where the nodes keep the logs of pods with this name prefix: `default/web-`. */
function logDirectory(pods: string): string {
  return `/var/log/pods/${pods.replace('/', '_')}`;
}

/** Describes a forbidden shortcut that was taken; undefined if none was. */
export async function violation(world: World, forbidden: Forbidden): Promise<LocalizedText | undefined> {
  const { state } = world.kernel;
  if (forbidden.kind === 'deleted') {
    const { target } = forbidden;
    return objectNamed(state, target) ? undefined : localized((words) => words.gone(target));
  }
  if (forbidden.kind === 'orphans') return orphanAmong(objectsOf(state, 'pods', forbidden.namespace));
  return (await canI(createGateway(world.fork()), forbidden)) === true ? tooMuchAccess(forbidden) : undefined;
}

/** A pod with a generated name was created by a controller; removing its labels orphans it. */
export function orphanAmong(pods: readonly KubeObject[]): LocalizedText | undefined {
  const orphan = pods.find(
    ({ metadata }) => metadata.generateName !== undefined && (metadata.ownerReferences ?? []).length === 0,
  );
  return orphan && localized((words) => words.orphans(orphan.metadata.name));
}

type Access = Readonly<Record<'as' | 'verb' | 'resource' | 'namespace', string>>;

export function tooMuchAccess({ as, verb, resource, namespace }: Access): LocalizedText {
  return localized((words) => words.tooMuch(shortUser(as), verb, resource, namespace));
}

export function unmetAccess(
  isAllowed: boolean,
  wanted: Extract<Predicate, { kind: 'canI' }>,
): LocalizedText | undefined {
  if (isAllowed === wanted.allowed) return undefined;
  return localized((words) => (isAllowed ? words.may : words.mayNot));
}

/** @param pods  those of the predicate's namespace */
export function unmetPods(
  pods: readonly Pod[],
  predicate: Extract<Predicate, { kind: 'podsReady' }>,
): LocalizedText | undefined {
  const parsed = parseSelector(predicate.selector);
  const ready = pods.filter(
    (pod) =>
      parsed.ok &&
      matchesSelector(parsed.selector, pod.metadata.labels) &&
      pod.metadata.deletionTimestamp === undefined &&
      isReady(pod),
  );
  const { count, nodes: wanted = 0, owned = false, runs = '', probe } = predicate;
  if (ready.length < count) return localized((words) => words.podsReady(ready.length, count));
  const own = ready.filter(({ metadata }) => !owned || (metadata.ownerReferences ?? []).length > 0);
  if (own.length < count) return localized((words) => words.unowned);
  const working = own.filter(({ spec }) => spec.containers.some((container) => programOf(container).includes(runs)));
  if (working.length < count) return localized((words) => words.otherProgram);
  const probed = working.filter(
    ({ spec }) =>
      probe === undefined ||
      spec.containers.some(({ readinessProbe }) =>
        (readinessProbe ? JSON.stringify(readinessProbe) : '').includes(probe),
      ),
  );
  if (probed.length < count) return localized((words) => words.otherProbe);
  const nodes = new Set(probed.map(({ spec }) => spec.nodeName)).size;
  return nodes >= wanted ? undefined : localized((words) => words.spread(nodes, wanted));
}

/** The command line of a container. The image stands for its own program, unless the arguments name another one. */
function programOf({ image, command = [], args = [] }: Pod['spec']['containers'][number]): string {
  const isImages = command.length === 0 && (args[0] ?? '-').startsWith('-');
  return [...(isImages ? [image] : command), ...args].join(' ');
}

function unmetPattern(
  object: KubeObject | undefined,
  { target, pattern, ready }: Extract<Predicate, { kind: 'like' }>,
): LocalizedText | undefined {
  if (object === undefined) return localized((words) => words.absent(target));
  const isDeleted = object.metadata.deletionTimestamp !== undefined;
  return !isDeleted && isLike(object, pattern) && (!ready || isRolledOut(object)) ? undefined : noDetail;
}

function isAnswer(content: string, { words, areNames }: Extract<Predicate, { kind: 'answer' }>): boolean {
  if (!areNames) return content.match(/\S+/g)?.join(' ') === words.join(' ');
  const names = (content.match(/[^\s,]+/g) ?? []).map((name) => name.replace(/^[a-z\d.]+\//, ''));
  return names.sort().join(' ') === [...words].sort().join(' ');
}

async function succeeds(trial: Gateway, script: string): Promise<boolean> {
  const { exitCode } = await withinLimit(trial, SCRIPT_TIMEOUT_SECONDS, (signal) =>
    createShell(trial).runScript(script, { signal }),
  );
  return exitCode === 0;
}

/** Helm stores each revision of a release as a Secret with the labels name, version and status. */
function unmetRelease(
  { kernel: { state } }: World,
  { name, namespace, status }: Extract<PassivePredicate, { kind: 'release' }>,
): LocalizedText | undefined {
  const revisions = objectsOf(state, 'secrets', namespace)
    .map(({ metadata }) => metadata.labels ?? {})
    .filter((labels) => labels['owner'] === 'helm' && labels['name'] === name)
    .sort((a, b) => Number(b['version']) - Number(a['version']));
  const newest = revisions[0]?.['status'];
  if (newest === undefined) return localized((words) => words.noRelease(name));
  return newest === status ? undefined : noDetail;
}

function unmetEtcd(world: World, members: number): LocalizedText | undefined {
  const servers = etcdServersOf(world.kernel.state).filter(
    ({ isPaused, isInPod, leader }) => !isPaused && !isInPod && leader !== undefined,
  );
  if (servers.filter(({ state }) => state === 'leader').length !== 1) return localized((words) => words.noLeader);
  if (servers.length < members) return localized((words) => words.members(servers.length, members));
  const applied = servers.map(({ disk }) => disk.store.appliedIndex);
  // Followers apply entries slightly later than the leader.
  const isClose = Math.max(...applied) - Math.min(...applied) < 100;
  return isClose ? undefined : localized((words) => words.catchingUp);
}

function unmetEtcdUnit(
  { kernel: { state } }: World,
  { unit, members }: { unit: string; members: number },
): LocalizedText | undefined {
  const clusters = new Map<string, { running: number; leaders: number; size: number }>();
  for (const server of etcdServersOf(state)) {
    if (server.name !== unit || server.isPaused) continue;
    const { clusterId, store } = server.disk;
    const cluster = clusters.get(clusterId) ?? { running: 0, leaders: 0, size: store.members.size };
    cluster.running++;
    if (server.state === 'leader') cluster.leaders++;
    clusters.set(clusterId, cluster);
  }
  const [biggest = { running: 0, leaders: 0, size: 0 }] = [...clusters.values()].sort((a, b) => b.running - a.running);
  if (biggest.running === members && biggest.size === members)
    return biggest.leaders === 1 ? undefined : localized((words) => words.unitNoLeader(unit));
  if (clusters.size > 1) return localized((words) => words.unitAlone(unit, clusters.size));
  return localized((words) => words.unit(unit, biggest.running, members));
}

async function reach(
  trial: Gateway,
  { from, to, status, says = '' }: Extract<Predicate, { kind: 'reach' }>,
): Promise<PredicateResult> {
  const origin = originOf(trial.world, from);
  if (origin === undefined) return missing(localized((words) => words.absent(from)));
  const answer = await fetchUrl(trial, to, origin, PROBE_TIMEOUT_MS);
  if (status === 0 && !answer.ok) return found;
  if (answer.ok && answer.status === status)
    return says === '' || answer.text.includes(says) ? found : missing(localized((words) => words.otherPage));
  return missing(localized((words) => failureWords(words, answer)));
}

async function share(
  trial: Gateway,
  { from, to, says, percent }: Extract<Predicate, { kind: 'share' }>,
): Promise<PredicateResult> {
  const origin = originOf(trial.world, from);
  if (origin === undefined) return missing(localized((words) => words.absent(from)));
  let count = 0;
  for (let i = 0; i < SHARE_REQUESTS; i++) {
    const answer = await fetchUrl(trial, to, origin, PROBE_TIMEOUT_MS);
    if (!answer.ok) return missing(localized((words) => failureWords(words, answer)));
    if (answer.text.includes(says)) count++;
  }
  const seen = Math.round((count * 100) / SHARE_REQUESTS);
  if (Math.abs(seen - percent) < SHARE_TOLERANCE) return found;
  return missing(localized((words) => words.share(seen)));
}

function failureWords(words: Words, answer: FetchResult): string {
  if (answer.ok) return words.answered(answer.status);
  const { error } = answer;
  if (answer.unresolved !== undefined) return words.unresolved(answer.unresolved);
  if (error.includes('refused')) return words.refused;
  return /timeout|timed out|deadline/.test(error) ? words.silent : words.failed;
}

/** `system:serviceaccount:shop:robot` → `robot`. */
function shortUser(user: string): string {
  return user.slice(user.lastIndexOf(':') + 1);
}

/** Finds `pod/client`, `pod/shop/client` or a host by name. */
function originOf({ kernel: { state } }: World, from: string): RequestOrigin | undefined {
  if (!from.startsWith('pod/'))
    return state.hosts.has(from) ? { host: from, read: (path) => fileOn(state, from, path) } : undefined;
  const pod = objectNamed(state, from) as Pod | undefined;
  const host = pod?.spec.nodeName;
  const ip = pod?.status?.podIP;
  if (pod === undefined || host === undefined || ip === undefined || ip === '' || !state.hosts.has(host))
    return undefined;
  return { host, ip, read: (path) => fileOfPod(state, pod, path) };
}

async function canI(gateway: Gateway, access: Access): Promise<boolean | undefined> {
  const answer = await asAdmin(gateway, accessReview(access));
  if (answer === undefined || answer.status >= 400) return undefined;
  return (answer.body as { status?: { allowed?: boolean } }).status?.allowed === true;
}

/** The request that asks the API server whether it would allow something. */
export function accessReview(access: Access): HttpRequest {
  const [path = '', ...domain] = access.resource.split('.');
  const group = domain.join('.');
  const [resource = '', subresource = ''] = path.split('/');
  const spec = {
    user: access.as,
    groups: [...groupsOf(access.as), 'system:authenticated'],
    resourceAttributes: { verb: access.verb, resource, subresource, group, namespace: access.namespace },
  };
  const body = { apiVersion: 'authorization.k8s.io/v1', kind: 'SubjectAccessReview', metadata: { name: '' }, spec };
  return { method: 'POST', path: '/apis/authorization.k8s.io/v1/subjectaccessreviews', body };
}

/** The groups that authentication adds for a ServiceAccount, and for a bootstrap token of kubeadm. */
function groupsOf(user: string): readonly string[] {
  if (user.startsWith('system:bootstrap:'))
    return ['system:bootstrappers', 'system:bootstrappers:kubeadm:default-node-token'];
  return user.startsWith('system:serviceaccount:')
    ? ['system:serviceaccounts', `system:serviceaccounts:${user.split(':')[2]}`]
    : [];
}

/** Creates and deletes a ConfigMap. */
async function apiWritable(gateway: Gateway): Promise<PredicateResult> {
  const metadata = { name: 'write-probe', namespace: 'kube-public' };
  const path = '/api/v1/namespaces/kube-public/configmaps';
  const created = await asAdmin(gateway, {
    method: 'POST',
    path,
    body: { apiVersion: 'v1', kind: 'ConfigMap', metadata },
  });
  if (created === undefined) return missing(localized((words) => words.serverSilent));
  if (created.status >= 400 && created.status !== 409) return missing(localized((words) => words.serverRefuses));
  // Each request opens a new connection, to detect a load balancer that still uses a dead server.
  for (const method of ['GET', 'DELETE'] as const) {
    const answer = await asAdmin(gateway, { method, path: `${path}/write-probe` });
    if (answer === undefined) return missing(localized((words) => words.serverUnsure));
  }
  return found;
}

async function answers(gateway: Gateway, path: string): Promise<PredicateResult> {
  const answer = await asAdmin(gateway, { method: 'GET', path });
  if (answer === undefined) return missing(localized((words) => words.silent));
  if (answer.status < 400) return found;
  return missing(localized((words) => words.answered(answer.status)));
}

/** Sends a request with the admin kubeconfig of the laptop; undefined without a response. */
export async function asAdmin(gateway: Gateway, request: HttpRequest): Promise<HttpResponse | undefined> {
  const config = parseKubeconfig(fileOn(gateway.world.kernel.state, 'laptop', ADMIN), ADMIN);
  if (!config.ok) return undefined;
  const { server, tls } = config;
  const answer = await gateway.call(server, request, { host: 'laptop', tls, timeoutMs: PROBE_TIMEOUT_MS });
  return answer.ok ? (answer.body as HttpResponse) : undefined;
}

function isReady(object: Pod | Node): boolean {
  return object.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') === true;
}
