/** Searches the input log for the user action that may have caused a problem. `steps/origins/` tests these suspects. */

import { kubeadmFiles } from '../../../sim/cluster/bootstrap/files.ts';
import { definitionOf, describeFault, type Fault, type FaultKind } from '../../../sim/cluster/faults/faults.ts';
import { objectNamed, partsOfTarget } from '../../../sim/cluster/observe/objects.ts';
import type { Input } from '../../../sim/cluster/world.ts';
import { isChange } from '../../../sim/cluster/world.ts';
import type { ObjectTarget } from '../../../sim/diagnosis/diagnosis.ts';
import { latest } from '../../../sim/diagnosis/finding.ts';
import { machineRef, objectRef, type Ref } from '../../../sim/diagnosis/refs.ts';
import { findKind } from '../../../sim/k8s/api/kinds.ts';
import type { CloudCollection } from '../../../sim/k8s/api/protocols/cloud.ts';
import type { ConfigMap, KubeObject } from '../../../sim/k8s/api/types.ts';
import { text } from '../../../sim/lib/fields.ts';
import type { AppRequest } from '../../../sim/lib/network/http.ts';
import { percentDecoded } from '../../../sim/lib/network/percent-decode.ts';
import {
  type Finding,
  finding,
  type Investigation,
  isKind,
  machinesOf,
  proven,
  type Statement,
} from '../core/finding.ts';
import { refTo } from '../core/object-refs.ts';
import { changedFields, hasChangedNothing, storedVersions } from './changed-fields.ts';
import { changedLines } from './changed-lines.ts';
import { type ApiRequest, apiRequestOf, isCreation, isRealChange, targetsOf } from './changes.ts';
import { inputFinding } from './input-finding.ts';
import type { ChangedField } from './kinds.ts';

/** @returns the newest input for which `describe` returns a description */
function newest(
  context: Investigation,
  describe: (input: Input, index: number) => Statement | undefined,
): Finding | undefined {
  for (let i = context.inputs.length - 1; i >= 0; i--) {
    const { input, refused } = context.inputs[i]!;
    const change = refused === true ? undefined : describe(input, i);
    if (change !== undefined) return inputFinding(context, i, change);
  }
  return undefined;
}

function faultThat(matches: (fault: Fault) => boolean): (input: Input) => Statement | undefined {
  return (input) =>
    input.type === 'fault' && !input.heal && matches(input.fault)
      ? { kind: 'injected', fault: describeFault(input.fault).replace(/\s+/g, ' ') }
      : undefined;
}

/** The last fault of the machine itself: power, disk or clock. */
export function lastMachineFault(context: Investigation, host: string): Finding | undefined {
  return newest(
    context,
    faultThat((fault) => definitionOf(fault.kind).affectsMachine === true && 'host' in fault && fault.host === host),
  );
}

/**
 * The fault that has put a machine into the state that a rule has seen.
 * @param file  for a fault that names one
 */
export function inputOfKind(context: Investigation, kind: FaultKind, host: string, file?: string): Finding | undefined {
  const isSame = (fault: Fault) =>
    fault.kind === kind &&
    'host' in fault &&
    fault.host === host &&
    (file === undefined || Object.values(fault).includes(file));
  const last = context.inputs.findLast(({ input }) => input.type === 'fault' && isSame(input.fault))?.input;
  return proven(newest(context, (input) => (input === last ? faultThat(isSame)(input) : undefined)));
}

/**
 * The last change of a machine's firewall, routes or interfaces.
 * @param word  the program, or one of its arguments
 */
export function lastChangeToNetwork(context: Investigation, host: string, word?: string): Finding | undefined {
  return newest(context, (input) =>
    input.type === 'run' &&
    input.host === host &&
    isChange(input) &&
    (word === undefined || [input.program, ...input.args].includes(word))
      ? { kind: 'ran', host, commandLine: [input.program, ...input.args].join(' ') }
      : undefined,
  );
}

/** The last `etcdutl snapshot restore`. */
export function lastEtcdRestore(context: Investigation): Finding | undefined {
  return newest(context, (input) =>
    input.type === 'restore-etcd'
      ? { kind: 'ran', host: input.host, commandLine: `etcdutl snapshot restore ${input.file}` }
      : undefined,
  );
}

const ETCD_COMMANDS: Readonly<Record<string, string>> = {
  MemberAdd: 'member add',
  MemberRemove: 'member remove',
  MemberUpdate: 'member update',
  AuthEnable: 'auth enable',
};

/** The last change of etcd's members or authentication. */
export function lastChangeToEtcd(context: Investigation): Finding | undefined {
  return newest(context, (input) => {
    if (input.type !== 'request') return undefined;
    const command = ETCD_COMMANDS[(input.body as { readonly method?: string } | undefined)?.method ?? ''];
    return command === undefined ? undefined : { kind: 'ran', host: input.host, commandLine: `etcdctl ${command}` };
  });
}

/** The request that has removed this member of etcd. */
export function lastMemberRemoval(context: Investigation, id: string | undefined): Finding | undefined {
  return newest(context, (input) =>
    input.type === 'request' && text(input.body, 'method') === 'MemberRemove' && text(input.body, 'id') === id
      ? { kind: 'ran', host: input.host, commandLine: `etcdctl member remove ${id}` }
      : undefined,
  );
}

/** The last `etcdctl del` that covers this key. */
export function lastKeyDeletion(context: Investigation, key: string): Finding | undefined {
  return newest(context, (input) => {
    if (input.type !== 'request' || text(input.body, 'method') !== 'DeleteRange') return undefined;
    const [from, end] = [text(input.body, 'key'), text(input.body, 'rangeEnd')];
    const covers = end === '' ? key === from : key >= from && (end === '\0' || key < end);
    return covers ? { kind: 'ran', host: input.host, commandLine: `etcdctl del ${from}` } : undefined;
  });
}

/** The last time that somebody removed or moved a data directory. */
export function lastDataDirectoryRemoval(context: Investigation, host: string): Finding | undefined {
  return newest(context, (input) =>
    (input.type === 'remove-disk' || input.type === 'move-disk') &&
    input.host === host &&
    !input.path.startsWith('/var/lib/cni/')
      ? { kind: 'fileRemoved', host, path: input.path }
      : undefined,
  );
}

/**
 * One input, with what it alone has changed.
 * @param effect  the fields that its evidence mentions come first
 * @returns undefined if no kind of finding describes it
 */
export function inputAt(context: Investigation, index: number, effect?: Finding): Finding | undefined {
  const { input } = context.inputs[index]!;
  const change = describe(context, index, effect);
  if (change !== undefined) return inputFinding(context, index, change);
  const until = { ...context, inputs: context.inputs.slice(0, index + 1) };
  const collection = /^\/v1\/([a-z-]+)/.exec(input.type === 'request' ? pathIn(input.body) : '')?.[1];
  return [
    lastChangeToEtcd(until),
    lastEtcdRestore(until),
    collection === undefined ? undefined : lastChangeToCloud(until, collection as CloudCollection),
  ].find((found) => found?.input === index);
}

function pathIn(body: unknown): string {
  return typeof body === 'object' && body !== null && 'path' in body ? String(body.path) : '';
}

function describe(context: Investigation, index: number, effect?: Finding): Statement | undefined {
  const { input } = context.inputs[index]!;
  switch (input.type) {
    case 'fault':
      return faultThat(() => true)(input);
    case 'run':
      return { kind: 'ran', host: input.host, commandLine: [input.program, ...input.args].join(' ') };
    case 'unit':
      return { kind: 'unitAsked', host: input.host, verb: input.verb, unit: input.unit.replace(/\.service$/, '') };
    case 'remove-file':
    case 'remove-disk':
    case 'remove-directory':
      return { kind: 'fileRemoved', host: input.host, path: input.path };
    case 'rename-file':
    case 'move-disk':
      return { kind: 'ran', host: input.host, commandLine: `mv ${input.path} ${input.to}` };
    case 'write-file':
    case 'append-file': {
      // The shell empties a file before it writes to it.
      const first = context.inputs.findIndex(({ at }) => at === context.inputs[index]!.at);
      const [before, after] = [first, index + 1].map((end) => contentAt(context, input.host, input.path, end));
      return describeWrite(input.host, input.path, before, after);
    }
    case 'link-file':
    case 'hard-link':
    case 'set-file-status':
      return { kind: 'fileWritten', host: input.host, path: input.path, lines: undefined };
    default: {
      const api = apiRequestOf(input);
      return api && describeRequest(context, index, api, effect);
    }
  }
}

/** A file's text before the input with this index, as far as the log tells. */
export function contentAt(context: Investigation, host: string, path: string, end: number): string | undefined {
  for (let index = end - 1; index >= 0; index--) {
    const { input } = context.inputs[index]!;
    if (!('path' in input) || input.host !== host) continue;
    if (input.type === 'rename-file' && input.to === path) return contentAt(context, host, input.path, index);
    if (input.path !== path) continue;
    if (input.type === 'append-file') return (contentAt(context, host, path, index) ?? '') + input.content;
    if (input.type === 'write-file') return input.content;
  }
  return firstContent({ ...context, inputs: [] }, host, path);
}

function describeWrite(host: string, path: string, before: string | undefined, after: string | undefined): Statement {
  if (before === undefined && MADE_BY_USERS.test(path)) return { kind: 'fileCreated', host, path };
  const isText = before !== undefined && after !== undefined && /^\/(etc|usr|run|var\/lib\/kubelet)\//.test(path);
  return { kind: 'fileWritten', host, path, lines: isText ? changedLines(before, after) : undefined };
}

/** A wrong clock makes certificates and tokens invalid. */
export function lastClockFault(context: Investigation, host: string): Finding | undefined {
  return newest(
    context,
    faultThat((fault) => fault.kind === 'clock-skew' && fault.host === host),
  );
}

/** The last fault that cuts, slows or disturbs the link. */
export function lastLinkFault(context: Investigation, from: string, to: string): Finding | undefined {
  return newest(
    context,
    faultThat((fault) => {
      if ('from' in fault && 'to' in fault) return [fault.from, fault.to].sort().join() === [from, to].sort().join();
      return definitionOf(fault.kind).separates?.(fault as never, from, to) === true;
    }),
  );
}

/** @param component  `cp-1/etcd`; the process of a static pod has a longer id, `cp-1/kube-system/etcd-cp-1/etcd` */
export function lastChangeToProcess(context: Investigation, component: string): Finding | undefined {
  const [host = '', program = ''] = component.split('/');
  const matches = (process: string) =>
    process === component || (process.startsWith(`${host}/kube-system/`) && process.endsWith(`/${program}`));
  const byFault = faultThat((fault) => 'process' in fault && matches(fault.process));
  return newest(context, (input) =>
    input.type === 'signal' && matches(input.process) && input.signal !== 'SIGCONT'
      ? { kind: 'signalled', signal: input.signal, process: component }
      : byFault(input),
  );
}

/** The last `systemctl stop`, unless the unit was started again. A restart is no cause, because the unit keeps running. */
export function lastUnitStop(context: Investigation, host: string, unit: string): Finding | undefined {
  const isOnUnit = (input: Input) =>
    input.type === 'unit' && input.host === host && input.unit.replace(/\.service$/, '') === unit;
  const last = context.inputs.findLast(
    ({ input }) => isOnUnit(input) && 'verb' in input && ['stop', 'start', 'restart'].includes(input.verb),
  )?.input;
  return proven(
    newest(context, (input) =>
      input === last && last.type === 'unit' && last.verb === 'stop'
        ? { kind: 'unitAsked', host, verb: 'stop', unit }
        : undefined,
    ),
  );
}

/** The last `systemctl disable`. */
export function lastUnitDisable(context: Investigation, host: string, unit: string): Finding | undefined {
  return newest(context, (input) =>
    input.type === 'unit' &&
    input.host === host &&
    input.verb === 'disable' &&
    input.unit.replace(/\.service$/, '') === unit
      ? { kind: 'unitAsked', host, verb: 'disable', unit }
      : undefined,
  );
}

/** The last change that the cloud's API was asked for: `cloud machines delete general-1`. */
export function lastChangeToCloud(
  context: Investigation,
  collection: CloudCollection,
  name?: string,
): Finding | undefined {
  return newest(context, (input) => {
    const {
      method = 'GET',
      path = '',
      body = '',
    } = (input.type === 'request' ? input.body : {}) as Partial<AppRequest>;
    const [, version, requested = '', about = ''] = String(path).split('/');
    if (method === 'GET' || version !== 'v1' || requested !== collection) return undefined;
    const object = percentDecoded(about);
    if (name !== undefined && object !== name) return undefined;
    const { host } = input as { readonly host: string };
    return { kind: 'ran', host, commandLine: cloudCommand(method, collection, object, body) };
  });
}

function cloudCommand(method: string, collection: CloudCollection, name: string, body: string): string {
  const fields = (body === '' ? {} : JSON.parse(body)) as Readonly<Record<string, unknown>>;
  const change = fields['state'] === 'stopped' ? 'stop' : fields['state'] === 'running' ? 'start' : 'set';
  const isNew = method === 'POST' || collection === 'tokens';
  const verb = method === 'DELETE' ? 'delete' : isNew ? 'create' : change;
  const area = collection === 'records' ? 'dns' : collection;
  return ['cloud', area, verb, name, fields['group'], fields['limit']]
    .filter((word) => word !== undefined && word !== '')
    .join(' ');
}

/** The last change of a file. What kubeadm writes is right, and replaces earlier mistakes; so does whoever restores a file. */
export function lastChangeToFile(
  context: Investigation,
  host: string,
  matches: (path: string) => boolean,
): Finding | undefined {
  const isWrite = (input: Input) =>
    WRITES.has(input.type) && 'path' in input && input.host === host && matches(input.path);
  const byKubeadm = context.inputs.findLast(({ input }) => isWrite(input) && 'by' in input);
  const contentOf = (path: string) => context.state.hosts.get(host)?.files.get(path)?.content;
  const isChanged = (path: string) => matches(path) && (contentOf(path) ?? null) !== firstContent(context, host, path);
  const byFault = faultThat((fault) => {
    if (!('host' in fault) || fault.host !== host) return false;
    if ('path' in fault) return isChanged(fault.path);
    // A fault that names no file is suspected of the files that the machine came with.
    const files = () => Object.keys(kubeadmFiles(context.spec).get(host) ?? {});
    return definitionOf(fault.kind).affectsMachine !== true && files().some(isChanged);
  });
  const found = newest(context, (given) => {
    const input = given.type === 'rename-file' ? renameAs(given, isChanged) : given;
    if (!('path' in input) || input.host !== host || 'by' in input || !isChanged(input.path)) return byFault(input);
    if (input.type === 'remove-file') return { kind: 'fileRemoved', host, path: input.path };
    if (!isWrite(input)) return undefined;
    return describeWrite(host, input.path, firstContent(context, host, input.path), contentOf(input.path));
  });
  return byKubeadm !== undefined && byKubeadm.at > (found?.atUs ?? 0) ? undefined : found;
}

/** Copies of manifests, and reservations of addresses: a machine comes without them. */
const MADE_BY_USERS = /\/manifests\/.*\.ya?ml.+|^\/var\/lib\/cni\//;

const WRITES: ReadonlySet<Input['type']> = new Set(['write-file', 'append-file', 'link-file', 'hard-link']);

/** A rename writes one path and removes another. */
function renameAs(
  { host, path, to }: Extract<Input, { type: 'rename-file' }>,
  matches: (path: string) => boolean,
): Input {
  return matches(to) && !matches(path)
    ? { type: 'write-file', host, path: to, content: '' }
    : { type: 'remove-file', host, path };
}

/** What kubeadm has written to a file, or what the machine came with. */
function firstContent({ inputs, spec }: Investigation, host: string, path: string): string | undefined {
  const written = inputs.findLast(
    ({ input }) => input.type === 'write-file' && 'by' in input && input.host === host && input.path === path,
  )?.input;
  if (written?.type === 'write-file') return written.content;
  return kubeadmFiles(spec).get(host)?.[path] ?? (path === '/etc/default/kubelet' ? '' : undefined);
}

/** The removal of the cluster's CA, after which kubeadm has made another one. */
export function lastCaRemoval(context: Investigation): Finding | undefined {
  return newest(context, (input) =>
    (input.type === 'remove-file' || input.type === 'rename-file') &&
    !('by' in input) &&
    input.path === '/etc/kubernetes/pki/ca.crt'
      ? { kind: 'fileRemoved', host: input.host, path: input.path }
      : undefined,
  );
}

/** The last input that may have changed anything. */
export function lastChangeUs({ inputs }: Investigation): number {
  return inputs.findLast(isRealChange)?.at ?? 0;
}

/** The newest change of kube-proxy's DaemonSet or ConfigMap. */
export function lastChangeToKubeProxy(context: Investigation): Finding | undefined {
  const kinds = ['daemonsets', 'configmaps'];
  return latest(
    ...kinds.map((resource) => lastChangeToObject(context, { resource, namespace: 'kube-system', name: 'kube-proxy' })),
  );
}

/** The last change of such a file on any control plane. */
export function lastChangeToControlPlaneFile(context: Investigation, file: RegExp): Finding | undefined {
  const servers = machinesOf(context).filter(({ role }) => role === 'controlPlane');
  return latest(...servers.map(({ name }) => lastChangeToFile(context, name, (path) => file.test(path))));
}

export function isKubeletConfigFile(path: string): boolean {
  return /^\/(var\/lib\/kubelet\/(config|kubeadm-flags)|etc\/default\/kubelet)/.test(path);
}

/** Whether somebody has tried to evict a pod, as `kubectl drain` does. */
export function wasEvictionRequested({ inputs }: Investigation, { namespace, name }: KubeObject['metadata']): boolean {
  const eviction = `/namespaces/${namespace}/pods/${name}/eviction`;
  return inputs.some(({ input }) => apiRequestOf(input)?.request.path.includes(eviction));
}

/** The newest request or fault that created, changed or deleted an object. */
export function lastChangeToObject(
  context: Investigation,
  { resource, namespace, name, isDeletion = false, field }: ObjectTarget,
): Finding | undefined {
  return newest(context, (input, index) => {
    if (input.type === 'fault' && input.fault.kind === 'edit-object' && !input.heal && !isDeletion) {
      const edited = partsOfTarget(input.fault.target);
      const kind = findKind(edited.kind);
      const isHere = kind?.namespaced === false || edited.namespace === namespace;
      const matches = kind?.plural === resource && isHere && (name ?? edited.name) === edited.name;
      return matches ? { kind: 'injected', fault: describeFault((input as { fault: Fault }).fault) } : undefined;
    }
    const api = apiRequestOf(input);
    if (api?.resource !== resource || api.namespace !== namespace || (name ?? api.name) !== api.name) return undefined;
    const { method, body, query } = api.request;
    if ((isDeletion ? method !== 'DELETE' : method === 'GET') || query?.['dryRun'] !== undefined) return undefined;
    if (field !== undefined && (method !== 'PATCH' || !JSON.stringify(body ?? '').includes(`"${field}"`)))
      return undefined;
    return describeRequest(context, index, api);
  });
}

/** The request that has given a workload this image. @returns undefined if the workload was created with it */
export function lastChangeToImage(context: Investigation, workload: KubeObject, image: string): Finding | undefined {
  const { kind = '', metadata } = workload;
  const target = `${findKind(kind)?.plural}/${metadata.namespace}/${metadata.name}`;
  const isImage = ({ path, value }: ChangedField) => path.endsWith('image') && value === image;
  const found = newest(context, (input, index) => {
    const api = targetsOf(input).includes(target) ? apiRequestOf(input) : undefined;
    const isIt = api && (isCreation(context.inputs, index) || changedFields(context, index, api).some(isImage));
    return isIt ? describeRequest(context, index, api) : undefined;
  });
  if (found?.input === undefined || isCreation(context.inputs, found.input)) return undefined;
  if (!isKind(found, 'changed')) return found;
  return finding({ ...found, fields: found.fields.filter(isImage) });
}

/** @returns undefined if it changes nothing that could break the object: `exec`, or `rollout restart` */
function describeRequest(
  context: Investigation,
  index: number,
  api: ApiRequest,
  effect?: Finding,
): Statement | undefined {
  const { resource, name, subresource, request } = api;
  const object = { subject: refOfRequest(context, api), resource, name };
  if (request.method === 'POST' && subresource !== '') return undefined;
  if (hasChangedNothing(context, index, api)) return undefined;
  if (isCreation(context.inputs, index)) return { kind: 'created', ...object };
  if (request.method === 'DELETE') return { kind: 'deleted', ...object };
  const edit = resource === 'configmaps' ? editOf(context, index, api) : undefined;
  const fields = changedFields(context, index, api, effect);
  if (fields.length === 1 && fields[0]?.path.includes('kubectl.kubernetes.io/restartedAt')) return undefined;
  return { kind: 'changed', ...object, fields, lines: edit && changedLines(...edit) };
}

function refOfRequest(context: Investigation, { resource, namespace, name }: ApiRequest): Ref {
  if (resource === 'nodes') return machineRef(name);
  const object = objectNamed(context.state, `${resource}/${namespace}/${name}`);
  return object ? refTo(context, object) : objectRef(findKind(resource)?.kind ?? resource, namespace, name);
}

/** The text of several lines that a request has changed in a ConfigMap, before and after, unless etcd has compacted it. */
function editOf(context: Investigation, index: number, api: ApiRequest): readonly [string, string] | undefined {
  const versions = storedVersions(context, index, api) ?? [];
  const [before, after] = versions.map((value) => (value as Pick<ConfigMap, 'data'>).data);
  for (const [key, text] of Object.entries(after ?? {})) {
    const old = before?.[key];
    if (old !== undefined && old !== text && text.includes('\n')) return [old, text];
  }
  return undefined;
}
