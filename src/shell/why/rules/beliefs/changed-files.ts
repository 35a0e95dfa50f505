/** Finds the files of a program that somebody has changed since it read them: on its machine, or in a ConfigMap or Secret. */

import { memoryOf } from '../../../../sim/cluster/observe/processes.ts';
import type { Input } from '../../../../sim/cluster/world.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { decodeBase64 } from '../../../../sim/lib/base64.ts';
import { text } from '../../../../sim/lib/fields.ts';
import { isWithin, normalPath } from '../../../../sim/lib/paths.ts';
import { unitStatus } from '../../../../sim/linux/systemd/systemd-units.ts';
import { storedVersions } from '../../changes/changed-fields.ts';
import { apiRequestOf, isRealChange, targetsOf } from '../../changes/changes.ts';
import { contentAt } from '../../changes/past-inputs.ts';
import type { Investigation } from '../../core/finding.ts';
import { type DataKey, dataOf } from '../../readers/variables.ts';
import type { Holder } from './holders.ts';

export interface ChangedFile {
  /** As the program sees it. */
  readonly path: string;
  /** Undefined if the history does not tell. */
  readonly before: string | undefined;
  readonly now: string | undefined;
  /** The index of the last input that has changed it. */
  readonly input: number;
  /** Whether the program is known to read it only when it starts or reloads. */
  readonly isReadOnce: boolean;
  readonly source?: KubeObject;
  readonly isSubPath?: boolean;
}

/** Programs that do not watch their configuration, and where they look for it unless an argument names a file. */
const USUAL_FILES = new Map([
  ['kubelet', /^\/etc\/hostname$/],
  ['containerd', /^\/etc\/containerd\/config\.toml$/],
  ['haproxy', /\/haproxy\.cfg$/],
  ['nginx', /^\/etc\/nginx\/(nginx\.conf|conf\.d\/.*\.conf|templates\/.*\.template)$/],
  ['httpd', /\/conf\/httpd\.conf$/],
  ['mysqld', /^\/etc\/(my\.cnf|mysql\/.*\.cnf)$/],
  ['postgres', /\/postgresql\.conf$/],
  ['redis-server', /\/redis\.conf$/],
  ['mongod', /\/mongod\.conf$/],
]);
const RELOAD = /reconfiguring|resuming normal operations|reloading configuration/;

export function changedFilesOf(context: Investigation, holder: Holder): readonly ChangedFile[] {
  const { process, place } = holder;
  const isWatched = (path: string) =>
    context.state.hosts
      .get(process.host)
      ?.fileWatches.some(
        (watch) => watch.process === process.id && isWithin(context.kernel.files.hostPath(process, path), watch.path),
      );
  const files = place === undefined ? changedOnMachine(context, holder) : changedInVolumes(context, holder);
  return files
    .filter(({ before, now }) => before !== now)
    .map((file) => (isWatched(file.path) ? { ...file, isReadOnce: false } : file));
}

/** The indexes of the changes after this time that match. */
function changesAfter({ inputs }: Investigation, us: number, matches: (input: Input) => boolean): readonly number[] {
  const first = inputs.findLastIndex(({ at }) => at <= us) + 1;
  return inputs.slice(first).flatMap((each, index) => (matches(each.input) && isRealChange(each) ? first + index : []));
}

export function changesOfObject(context: Investigation, { kind, metadata }: KubeObject, afterUs: number) {
  const target = `${kind.toLowerCase()}s/${metadata.namespace}/${metadata.name}`;
  return changesAfter(context, afterUs, (input) => targetsOf(input).includes(target));
}

/** When it has started, or was last told to reload. */
function readAtUs({ state, inputs }: Investigation, { process }: Holder): number {
  const { id, host, program, log, startedAt } = process;
  const isReload = (input: Input) =>
    (input.type === 'signal' && input.signal === 'SIGHUP' && input.process === id) ||
    (input.type === 'unit' && input.verb === 'reload' && input.host === host && input.unit.startsWith(program));
  const logged = state.hosts
    .get(host)
    ?.logs.get(log)
    ?.findLast((line) => RELOAD.test(line.text));
  return Math.max(startedAt, logged?.at ?? 0, inputs.findLast(({ input }) => isReload(input))?.at ?? 0);
}

function changedOnMachine(context: Investigation, holder: Holder): readonly ChangedFile[] {
  const { inputs, kernel } = context;
  const { process } = holder;
  const { host, program, args } = process;
  const changes = changesAfter(context, readAtUs(context, holder), (input) => pathsOf(input, host).length > 0);
  const [first] = changes;
  if (first === undefined) return [];
  const pathsAt = (index: number) => pathsOf(inputs[index]!.input, host);
  const unit = unitStatus(kernel, host, program)?.definition;
  const isUsual = (path: string) =>
    USUAL_FILES.get(program)?.test(path) === true ||
    (unit !== undefined && path.includes(`/${unit.name}.d/`) && path.endsWith('.conf'));
  const direct = [
    ...pathsIn([...args, unit?.path, ...(unit?.environmentFiles ?? [])].join(' ')),
    ...changes.flatMap(pathsAt).filter(isUsual),
  ];
  // A configuration names further files, such as certificates.
  const indirect = direct.flatMap((path) => pathsIn(kernel.files.read(process, path) ?? ''));
  const encryption = memoryOf(process, 'kube-apiserver')?.encryption;
  return [...new Set([...direct, ...indirect])].flatMap((path) => {
    const onHost = kernel.files.hostPath(process, path);
    const input = changes.findLast((index) => pathsAt(index).includes(onHost));
    if (input === undefined) return [];
    // The log does not hold what a fault has written.
    const isLogged = !inputs.some((each) => each.input.type === 'fault' && pathsOf(each.input, host).includes(onHost));
    const logged = isLogged ? contentAt(context, host, onHost, first) : undefined;
    const before = encryption?.path === path ? encryption.text : logged;
    return { path, before, now: kernel.files.read(process, path), input, isReadOnce: direct.includes(path) };
  });
}

function pathsIn(words: string): readonly string[] {
  return words.match(/(?<=^|[\s="',-])\/[\w./-]+/g) ?? [];
}

function pathsOf(input: Input, host: string): readonly string[] {
  if (input.type === 'fault')
    return 'host' in input.fault && input.fault.host === host ? pathsIn(Object.values(input.fault).join(' ')) : [];
  if (!('path' in input) || input.host !== host || ['touch-file', 'set-file-status'].includes(input.type)) return [];
  return 'to' in input ? [input.path, input.to] : [input.path];
}

/** The object counts, even if the kubelet has not updated the volume yet, because a new pod gets that. */
function changedInVolumes(context: Investigation, holder: Holder): readonly ChangedFile[] {
  const { process } = holder;
  const usual = USUAL_FILES.get(process.program);
  return mountedKeysOf(context, holder).flatMap(({ path, isSubPath, data }) => {
    if (changesOfObject(context, data.object, process.startedAt).length === 0) return [];
    const changes = changesOfObject(context, data.object, isSubPath ? process.startedAt : readAtUs(context, holder));
    const [first] = changes;
    const input = changes.findLast((index) => valueBefore(context, index, data) !== data.value);
    if (first === undefined || input === undefined) return [];
    const before = isSubPath ? context.kernel.files.read(process, path) : valueBefore(context, first, data);
    const isNamed = usual !== undefined && (usual.test(path) || process.args.some((word) => word.endsWith(path)));
    return { path, before, now: data.value, input, isReadOnce: isSubPath || isNamed, source: data.object, isSubPath };
  });
}

function mountedKeysOf(context: Investigation, { place }: Holder) {
  if (place === undefined) return [];
  const { pod, container } = place;
  return (container.volumeMounts ?? []).flatMap(({ name, mountPath, subPath = '' }) => {
    const { configMap, secret } = pod.spec.volumes?.find((volume) => volume.name === name) ?? {};
    const items = (configMap ?? secret)?.items ?? [];
    return dataOf(context, pod, configMap?.name, secret?.secretName).flatMap((data) => {
      const file = items.length === 0 ? data.key : items.find(({ key }) => key === data.key)?.path;
      if (file === undefined || (subPath !== '' && !isWithin(file, subPath))) return [];
      return { path: normalPath(`/${mountPath}/${file.slice(subPath.length)}`), isSubPath: subPath !== '', data };
    });
  });
}

/** The value of a key before an input: from etcd's history or, after a compaction, from the last request that has written it. */
function valueBefore(context: Investigation, index: number, { object, key }: DataKey): string | undefined {
  const requestAt = (each: number) => apiRequestOf(context.inputs[each]!.input);
  const valueIn = (version: unknown) => {
    const value = text(version, 'data', key);
    return text(version, 'stringData', key) || (object.kind === 'Secret' ? decodeBase64(value) : value);
  };
  const api = requestAt(index);
  const versions = api && storedVersions(context, index, api);
  if (versions !== undefined) return valueIn(versions[0]);
  return changesOfObject(context, object, 0)
    .filter((each) => each < index)
    .map((each) => valueIn(requestAt(each)?.request.body))
    .findLast(Boolean);
}
