/** What the containers of a pod really hold: the values that they have got from ConfigMaps and Secrets, their files, and their CPU and memory. */

import { claimNameOf } from '../../k8s/api/pods/pod-claims.ts';
import type { Container, KubeObject, Pod, Volume } from '../../k8s/api/types.ts';
import { dataText } from '../../k8s/kubelet/containers/environment.ts';
import { projectedSources } from '../../k8s/kubelet/volumes/volume-payload.ts';
import { filesBelow } from '../../kernel/files/disk-files.ts';
import { throughMounts } from '../../kernel/files/mounts.ts';
import { followLinks, sourceOf, within } from '../../kernel/files/resolve-path.ts';
import type { Host, KernelState, Process } from '../../kernel/state.ts';
import { objects, record, text } from '../../lib/fields.ts';
import { normalPath } from '../../lib/paths.ts';
import { rootfs } from '../../linux/containerd/containerd-state.ts';
import { runningContainersOf } from './close-ups/node-pods.ts';
import { storedObject } from './revisions.ts';

export interface LiveContainer {
  readonly id: string;
  readonly pod: Pod;
  readonly spec: Container;
  readonly host: Host;
  readonly process: Process;
}

/** One key of a ConfigMap or a Secret, as a container has it. */
export interface HeldValue {
  /** `configmap/default/today` */
  readonly source: string;
  /** A variable keeps the value of its container's start, and so does a file that is mounted with `subPath`. Any other file follows its source. */
  readonly form: 'file' | 'subPath' | 'variable';
  /** Of the variable, or the path of the file. */
  readonly name: string;
  /** Undefined if it is, or may be, the value of a Secret. */
  readonly value: string | undefined;
  /** Its source has this value now. */
  readonly isCurrent: boolean;
  /** Its source, or its key there, no longer exists. */
  readonly isOrphan: boolean;
}

/** A directory of a machine. */
export interface Directory {
  readonly host: string;
  readonly path: string;
}

export interface FoundFile {
  /** Below the directory that was searched, with a slash at its beginning. */
  readonly path: string;
  readonly content: string;
  readonly modifiedMs: number;
}

/** The containers that have a process now, whatever the API says. */
export function liveContainersOf(state: KernelState, pod: Pod): LiveContainer[] {
  const host = state.hosts.get(pod.spec.nodeName ?? '');
  const running = runningContainersOf(state, pod);
  return [...pod.spec.containers, ...(pod.spec.initContainers ?? [])].flatMap((spec) => {
    const own = running.find(({ config }) => config.name === spec.name);
    const process = own && state.processes.get(own.process);
    return host && own && process ? { id: own.id, pod, spec, host, process } : [];
  });
}

/** What the containers of these pods use now, in millicores and bytes. The CPU is their steady use, without that of single requests. */
export function usageOf(state: KernelState, pods: readonly Pod[]): Record<'cpu' | 'memory', number> {
  const containers = pods.flatMap((pod) => runningContainersOf(state, pod));
  const processes = containers
    .flatMap(({ process }) => [process, ...(state.processes.get(process)?.cpu.joined ?? [])])
    .flatMap((id) => state.processes.get(id) ?? []);
  return {
    cpu: processes.reduce((sum, { cpu }) => sum + cpu.idleMillis + 1_000 * cpu.gets, 0),
    memory: containers.reduce((sum, { memoryBytes }) => sum + memoryBytes, 0),
  };
}

export function valuesHeldBy(state: KernelState, container: LiveContainer): HeldValue[] {
  return [...variablesOf(state, container), ...mountedValuesOf(state, container)];
}

/** The values of a ConfigMap, or the decoded ones of a Secret. */
export function valuesOfSetting(setting: KubeObject): ReadonlyMap<string, string> {
  const known = decoded.get(setting);
  if (known) return known;
  const kind = setting.kind?.toLowerCase() ?? '';
  const values = new Map(Object.entries({ ...dataText(kind, setting), ...dataText(kind, setting, 'binaryData') }));
  decoded.set(setting, values);
  return values;
}

const decoded = new WeakMap<KubeObject, ReadonlyMap<string, string>>();

/** `keys` also has those of its earlier versions, which a container may still hold. */
function settingAt(state: KernelState, source: string) {
  const stored = storedObject(state, source);
  const now = stored && !stored.isDeleted ? valuesOfSetting(stored.object) : new Map<string, string>();
  const earlier = stored?.revisions.slice(-5).flatMap(({ value }) => Object.keys(record(value, 'data'))) ?? [];
  return { now, keys: [...new Set([...now.keys(), ...earlier])] };
}

/** @param mayBeSecret  a Secret may have put a value under this name */
function held(source: string, value: string, now: string | undefined, mayBeSecret: boolean) {
  const isCurrent = value === now;
  return {
    source,
    isCurrent,
    isOrphan: now === undefined,
    value: source.startsWith('secret/') || (mayBeSecret && !isCurrent) ? undefined : value,
  };
}

/** As in the kubelet, a later `envFrom` wins over an earlier one, and `env` over both. */
function variablesOf(state: KernelState, { pod, process: { env }, spec }: LiveContainer): HeldValue[] {
  const sourceNamed = (isSecret: boolean, name = '') =>
    `${isSecret ? 'secret' : 'configmap'}/${pod.metadata.namespace}/${name}`;
  const hasWholeSecret = spec.envFrom?.some(({ secretRef }) => secretRef) === true;
  const variables = new Map<string, HeldValue>();
  const add = (name: string, source: string, now: string | undefined) => {
    const value = Object.hasOwn(env, name) ? env[name] : undefined;
    if (value !== undefined)
      variables.set(name, { ...held(source, value, now, hasWholeSecret), form: 'variable', name });
  };
  for (const { configMapRef, prefix = '', secretRef } of spec.envFrom ?? []) {
    const source = sourceNamed(!configMapRef, (configMapRef ?? secretRef)?.name);
    const { keys, now } = settingAt(state, source);
    for (const key of keys) if (now.has(key) || !variables.has(prefix + key)) add(prefix + key, source, now.get(key));
  }
  for (const { name, valueFrom } of spec.env ?? []) {
    variables.delete(name);
    const reference = valueFrom?.configMapKeyRef ?? valueFrom?.secretKeyRef;
    const source = sourceNamed(!valueFrom?.configMapKeyRef, reference?.name);
    if (reference) add(name, source, settingAt(state, source).now.get(reference.key));
  }
  return [...variables.values()];
}

function mountedValuesOf(state: KernelState, container: LiveContainer): HeldValue[] {
  const { host, pod, process } = container;
  return mountsIn(container).flatMap(({ path: mountPath, subPath, volume }) => {
    // Every pod gets this volume with its token.
    const sources = volume.name.startsWith('kube-api-access-') ? [] : (projectedSources(volume) ?? []);
    const hasSecret = sources.some((each) => each['secret'] !== undefined);
    return sources.flatMap((each) => {
      const isSecret = each['secret'] !== undefined;
      const reference = isSecret ? each['secret'] : each['configMap'];
      if (reference === undefined) return [];
      const source = `${isSecret ? 'secret' : 'configmap'}/${pod.metadata.namespace}/${text(reference, 'name')}`;
      const { keys, now } = settingAt(state, source);
      const items = objects(reference, 'items').map((item) => ({ key: text(item, 'key'), path: text(item, 'path') }));
      return (items.length > 0 ? items : keys.map((key) => ({ key, path: key }))).flatMap(
        ({ key, path }): HeldValue[] => {
          if (subPath !== '' && subPath !== path) return [];
          const name = subPath === '' ? within(mountPath, path) : mountPath;
          const value = host.files.get(followLinks(host, sourceOf(process.mounts, name), true))?.content;
          if (value === undefined) return [];
          return [{ ...held(source, value, now.get(key), hasSecret), form: subPath === '' ? 'file' : 'subPath', name }];
        },
      );
    });
  });
}

interface VolumeMount {
  readonly path: string;
  readonly subPath: string;
  readonly volume: Volume;
}

function mountsIn({ pod, spec }: Pick<LiveContainer, 'pod' | 'spec'>): VolumeMount[] {
  return (spec.volumeMounts ?? []).flatMap(({ mountPath, name, subPath = '' }) => {
    const volume = pod.spec.volumes?.find((each) => each.name === name);
    return volume ? { path: normalPath(`/${mountPath}`), subPath, volume } : [];
  });
}

/** The claims that a pod's containers mount, each with its path in them. */
export function claimMountsOf(pod: Pod): { readonly claim: string; readonly path: string }[] {
  return [...pod.spec.containers, ...(pod.spec.initContainers ?? [])]
    .flatMap((spec) => mountsIn({ pod, spec }))
    .flatMap(({ path, volume }) => {
      const claim = claimNameOf(pod, volume);
      return claim === undefined ? [] : { claim, path };
    });
}

/** Where the files of a claim are, which may be on another machine. @returns undefined if the container does not mount it */
export function directoryOfClaim(state: KernelState, container: LiveContainer, claim: string): Directory | undefined {
  const mount = mountsIn(container).find(({ volume }) => claimNameOf(container.pod, volume) === claim);
  if (!mount) return undefined;
  const source = sourceOf(container.process.mounts, mount.path);
  const root =
    mount.subPath !== '' && source.endsWith(`/${mount.subPath}`) ? source.slice(0, -mount.subPath.length - 1) : source;
  const { host, path } = throughMounts(state, container.host, root);
  return { host: host.name, path };
}

export function filesIn(state: KernelState, { host, path: directory }: Directory): FoundFile[] {
  const files = state.hosts.get(host)?.files;
  if (!files) return [];
  return filesBelow(files, directory).flatMap((path) => {
    const file = files.get(path);
    return file ? { path: path.slice(directory.length), content: file.content, modifiedMs: file.modifiedMs } : [];
  });
}

/** The files that were written into a container, or into an `emptyDir` of its pod, by their paths in it. `holder` is the id of what they end with. */
export function writtenFilesOf(
  state: KernelState,
  container: LiveContainer,
): (FoundFile & { readonly holder: string })[] {
  const { host, id, pod, process } = container;
  const below = (path: string, prefix: string, holder: string) =>
    filesIn(state, { host: host.name, path }).map((file) => ({ ...file, path: prefix + file.path, holder }));
  const emptyDirs = mountsIn(container).filter(({ volume }) => volume.emptyDir !== undefined);
  return [
    ...below(rootfs(id), '', id),
    ...emptyDirs.flatMap(({ path }) => below(sourceOf(process.mounts, path), path, pod.metadata.uid ?? '')),
  ];
}
