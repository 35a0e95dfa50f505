/**
 * Completes a saved state of an early release, which has neither field ownership nor the memory of programs. Both come from its twin: the cluster
 * that today's simulator makes of the same inputs. The twin's random names, uids and addresses may differ, so they are replaced.
 */
import type { SandboxConfig } from '../../k8s/api/protocols/cri.ts';
import type { OwnImages } from '../../k8s/api/protocols/own-image.ts';
import type { KubeObject, ManagedFieldsEntry, Service } from '../../k8s/api/types.ts';
import { shimName } from '../../linux/containerd/sandboxes.ts';
import { containerUser } from '../../linux/containerd/task-spec.ts';
import { programs, registryOf } from '../programs.ts';
import { savedProcess } from './checkpoint.ts';
import type {
  SavedContainer,
  SavedEtcd,
  SavedHost,
  SavedKey,
  SavedProcess,
  SavedSandbox,
  SavedState,
} from './saved-state.ts';

export interface Twin {
  readonly image: SavedState;
  /** Generated names of pods in the inputs → the pods of the twin that got these inputs. */
  readonly pods: ReadonlyMap<string, string>;
  /** False if a command could not be run in its pod again; the memory of any program may then differ. */
  readonly isFaithful: boolean;
}

type Pair<Side> = readonly [Side, Side];

interface Running {
  readonly host: string;
  readonly id: string;
  readonly container: SavedContainer;
  readonly sandbox: SavedSandbox;
}

/** If the start times of a container and its twin differ by more, their programs are not in the same state. */
const MAX_DRIFT_MS = 5_000;

/** They hold no data, but a new start would read a configuration that the user has edited and not reloaded yet. */
const WEB_SERVERS: ReadonlySet<string> = new Set(['nginx', 'httpd']);

export function isComplete({ nextCall }: SavedState): boolean {
  return nextCall !== undefined;
}

export function completeSavedState(saved: SavedState, twin: Twin): SavedState {
  const { pairs, names } = pairWithTwin(saved, twin);
  const owners = ownersFrom(saved, twin.image, names);
  const hosts = Object.entries(saved.hosts).map(([name, host]): [string, SavedHost] => {
    const resumed = twin.isFaithful ? pairs.filter(([own]) => own.host === name) : [];
    const processes = Object.fromEntries(resumed.flatMap(([own, other]) => processesOf(own, other, twin.image, names)));
    const etcd = host.etcd && mapValues(host.etcd, (data) => withOwners(data, owners.get(data)));
    const volumes = volumesOf(twin.image, name, pairs, names);
    return [name, { ...host, ...(etcd && { etcd }), ...volumes, processes }];
  });
  const { nextCall = 1, backOffs, hooks, countdowns } = twin.image;
  const waiting = renamed(JSON.stringify({ backOffs, hooks, countdowns }), (word) => names.get(word));
  return { ...saved, hosts: Object.fromEntries(hosts), nextCall, ...(JSON.parse(waiting) as Partial<SavedState>) };
}

/** @returns the running containers with those of the twin, and for names and ids in the twin those in the saved state */
export function pairWithTwin(saved: SavedState, twin: Twin) {
  const pods = pairPods(podsIn(saved), podsIn(twin.image), twin.pods);
  const pairs = pairContainers(saved, twin.image, pods);
  return { pairs, names: new Map([...[...pods.values()].flatMap(podNames), ...pairs.flatMap(containerNames)]) };
}

/**
 * Adds the users of containers, which 91dc6d9f did not save.
 * @param origin  saved state from which its session began; it ran the containers of that one as root
 */
export function withUsers(saved: SavedState, origin: SavedState | undefined, own: OwnImages | undefined): SavedState {
  const hosts = mapValues(saved.hosts, (host, name) => {
    const { runtime } = host;
    if (runtime === undefined) return host;
    const containers = mapValues(runtime.containers, (container, id) => {
      if (origin?.hosts[name]?.runtime?.containers[id] !== undefined) return container;
      const { imageRef, user } = container.config;
      return { ...container, user: containerUser(runtime.images[imageRef]?.name, user, registryOf(own)) };
    });
    return { ...host, runtime: { ...runtime, containers } };
  });
  return { ...saved, hosts };
}

/** `web-5d8c-x7k2p` → `web-5d8c-`; undefined for a name that is not generated. */
export function generatedPrefix(name: string): string | undefined {
  return /-[b-df-hj-np-tv-xz24-9]{5}$/.test(name) ? name.slice(0, -5) : undefined;
}

/** Replaces whole names, uids and addresses. */
export function renamed(text: string, rename: (word: string) => string | undefined): string {
  return text.replace(/[a-z0-9.-]+/g, (word) => rename(word) ?? word);
}

function runningIn({ hosts }: SavedState): readonly Running[] {
  return Object.entries(hosts).flatMap(([host, { runtime, isOff }]) =>
    Object.entries(runtime?.containers ?? {}).flatMap(([id, container]) => {
      const sandbox = runtime?.sandboxes[container.sandbox];
      const isRunning = isOff !== true && container.state === 'CONTAINER_RUNNING';
      return isRunning && sandbox !== undefined ? [{ host, id, container, sandbox }] : [];
    }),
  );
}

/** The pods that have a sandbox, oldest first, by `NAMESPACE/NAME`. */
function podsIn({ hosts }: SavedState): ReadonlyMap<string, SandboxConfig> {
  const sandboxes = Object.values(hosts).flatMap(({ runtime }) => Object.values(runtime?.sandboxes ?? {}));
  sandboxes.sort((a, b) => a.createdAtMs - b.createdAtMs);
  return new Map(sandboxes.map(({ config }) => [`${config.namespace}/${config.name}`, config]));
}

/** Pods are paired as the inputs were, else by name, else by generated prefix in the order of their start. @returns pairs by the original's uid */
function pairPods(
  originals: ReadonlyMap<string, SandboxConfig>,
  others: ReadonlyMap<string, SandboxConfig>,
  given: Twin['pods'],
): ReadonlyMap<string, Pair<SandboxConfig>> {
  const free = new Map(others);
  const pairs = new Map<string, Pair<SandboxConfig>>();
  const pair = (own: SandboxConfig, key = '') => {
    const other = free.get(key);
    if (other !== undefined && free.delete(key)) pairs.set(own.uid, [own, other]);
  };
  for (const own of originals.values()) pair(own, `${own.namespace}/${given.get(own.name) ?? own.name}`);
  for (const [key, own] of originals) {
    const prefix = pairs.has(own.uid) || given.has(own.name) ? undefined : generatedPrefix(key);
    if (prefix !== undefined)
      pair(
        own,
        [...free.keys()].find((other) => other.slice(0, -5) === prefix),
      );
  }
  return pairs;
}

/** Finds for each running container the one in the twin that has run the same command for the same time. */
function pairContainers(
  saved: SavedState,
  twin: SavedState,
  pods: ReadonlyMap<string, Pair<SandboxConfig>>,
): readonly Pair<Running>[] {
  const keyOf = ({ container: { config } }: Running, pod: SandboxConfig | undefined) =>
    JSON.stringify([pod?.uid, config.name, config.attempt, config.command, config.args]);
  const others = new Map(runningIn(twin).map((other) => [keyOf(other, other.sandbox.config), other]));
  return runningIn(saved).flatMap((own) => {
    const other = others.get(keyOf(own, pods.get(own.sandbox.config.uid)?.[1]));
    const driftMs = Math.abs(own.container.startedAtMs - (other?.container.startedAtMs ?? 0));
    return other !== undefined && driftMs <= MAX_DRIFT_MS ? [[own, other] as const] : [];
  });
}

function podNames([own, other]: Pair<SandboxConfig>): readonly Pair<string>[] {
  return [
    [other.name, own.name],
    [other.uid, own.uid],
  ];
}

function containerNames([own, other]: Pair<Running>): readonly Pair<string>[] {
  return [
    [other.id, own.id],
    [other.container.sandbox, own.container.sandbox],
    [shimName(other.container.sandbox), shimName(own.container.sandbox)],
  ];
}

/** The main process of the twin's container and its children. Programs without data start again, because their caches describe the twin. */
function processesOf(
  own: Running,
  other: Running,
  twin: SavedState,
  names: ReadonlyMap<string, string>,
): readonly (readonly [string, SavedProcess])[] {
  const main = other.container.process;
  const mainProgram = twin.hosts[other.host]?.processes?.[main]?.program ?? '';
  const holdsData = programs.get(mainProgram)?.saving?.holdsData === true;
  if (!holdsData && !WEB_SERVERS.has(mainProgram) && other.container.config.expected?.ends === undefined) return [];
  // The early releases ended all that a command had started together with it.
  return movedProcesses([own, other], main, twin, names).filter(
    ([name]) => !name.startsWith(`${own.container.process}/exec-`),
  );
}

/** A process in the twin's container and its children, under the names that they have in the saved state. */
export function movedProcesses(
  [own, other]: Pair<Running>,
  root: string,
  { hosts }: SavedState,
  names: ReadonlyMap<string, string>,
): readonly (readonly [string, SavedProcess])[] {
  const main = other.container.process;
  const rename = (word: string) => (word === other.sandbox.ip ? own.sandbox.ip : names.get(word));
  return Object.entries(hosts[other.host]?.processes ?? {})
    .filter(([name]) => name === root || name.startsWith(`${root}/`))
    .map(([name, { program, version, data }]) => {
      // Ids of processes and keys of ports begin with the name of the host.
      const moved = ['/', '@'].reduce(
        (text, next) => text.replaceAll(`"${other.host}${next}`, `"${own.host}${next}`),
        data,
      );
      return [own.container.process + name.slice(main.length), savedProcess(program, version, renamed(moved, rename))];
    });
}

/** The tmpfs directories of the paired pods on this host. The kubelet mounts other volumes again by itself. */
function volumesOf(
  twin: SavedState,
  host: string,
  pairs: readonly Pair<Running>[],
  names: ReadonlyMap<string, string>,
): Pick<SavedHost, 'tmpfs'> {
  const tmpfs = pairs.flatMap(([own, other]) =>
    own.host !== host
      ? []
      : (twin.hosts[other.host]?.tmpfs ?? []).filter((path) => path.includes(other.sandbox.config.uid)),
  );
  return { tmpfs: [...new Set(tmpfs)].map((path) => renamed(path, (word) => names.get(word))) };
}

type Owners = (key: string) => readonly ManagedFieldsEntry[] | undefined;

/** Also adds the uids of objects and the addresses of Services to `names`. */
function ownersFrom(saved: SavedState, twin: SavedState, names: Map<string, string>): ReadonlyMap<SavedEtcd, Owners> {
  const rename = (text: string) => renamed(text, (word) => names.get(word));
  const owners = new Map<SavedEtcd, Owners>();
  for (const [host, { etcd = {} }] of Object.entries(saved.hosts))
    for (const [path, data] of Object.entries(etcd)) {
      const keys = Object.entries(twin.hosts[host]?.etcd?.[path]?.keys ?? {});
      const others = new Map(keys.map(([key, other]) => [rename(key), other]));
      for (const [key, other] of others) learnNames(data.keys[key], other, names);
      owners.set(data, (key) => {
        const entries = others.get(key)?.managedFields;
        return entries && (JSON.parse(rename(JSON.stringify(entries))) as ManagedFieldsEntry[]);
      });
    }
  return owners;
}

function learnNames(own: SavedKey | undefined, other: SavedKey, names: Map<string, string>): void {
  for (const idOf of [
    (each: Partial<Service>) => each.metadata?.uid,
    (each: Partial<Service>) => each.spec?.clusterIP,
  ]) {
    const [from, to] = [other, own].map((key) => (typeof key?.value === 'object' ? idOf(key.value) : undefined));
    if (from !== undefined && to !== undefined) names.set(from, to);
  }
}

function withOwners(data: SavedEtcd, owners: Owners | undefined): SavedEtcd {
  const keys = mapValues(data.keys, (saved, key) => {
    const managedFields = owners?.(key) ?? helmAsOwner(saved);
    return managedFields === undefined ? saved : { ...saved, managedFields };
  });
  return { ...data, keys };
}

const RELEASE = 'meta.helm.sh/release-name';

/** Without any manager, the next apply would give all fields to `before-first-apply`, and conflict with it. */
function helmAsOwner({ value }: SavedKey): readonly ManagedFieldsEntry[] | undefined {
  const { apiVersion = '', metadata } = value as Partial<KubeObject>;
  if (metadata?.annotations?.[RELEASE] === undefined || metadata.managedFields !== undefined) return undefined;
  const fieldsV1 = { 'f:metadata': { 'f:annotations': { [`f:${RELEASE}`]: {} } } };
  return [{ manager: 'helm', operation: 'Apply', apiVersion, fieldsType: 'FieldsV1', fieldsV1 }];
}

function mapValues<Value>(
  record: Readonly<Record<string, Value>>,
  change: (value: Value, key: string) => Value,
): Record<string, Value> {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, change(value, key)]));
}
