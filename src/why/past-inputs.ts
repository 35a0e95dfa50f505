/** Searches the input log for the user action that caused a problem; every chain of causes ends in one. */

import { latest, type ObjectTarget } from '../addons/diagnosis.ts';
import { kubeadmFiles } from '../cluster/bootstrap/files.ts';
import { definitionOf, describeFault, type Fault } from '../cluster/faults/faults.ts';
import { clusterStore } from '../cluster/observe/etcd.ts';
import type { Input, LoggedInput } from '../cluster/world.ts';
import { isChange } from '../cluster/world.ts';
import { findKind, storageKey } from '../k8s/api/kinds.ts';
import { parseApiPath } from '../k8s/api/path.ts';
import type { CloudCollection } from '../k8s/api/protocols/cloud.ts';
import type { ConfigMap, KubeObject } from '../k8s/api/types.ts';
import type { AppRequest } from '../lib/network/http.ts';
import { lastPatchOf } from './changed-fields.ts';
import { changedLines } from './changed-lines.ts';
import { type Finding, finding, type Investigation, machinesOf, type Says } from './finding.ts';

/** @returns the newest input for which `describe` returns a description */
function newest({ inputs }: Investigation, describe: (input: Input) => Says | undefined): Finding | undefined {
  for (let i = inputs.length - 1; i >= 0; i--) {
    const { input, at, refused } = inputs[i]!;
    const says = refused === true ? undefined : describe(input);
    if (says !== undefined) return { ...finding(says), atUs: at };
  }
  return undefined;
}

function faultThat(matches: (fault: Fault) => boolean): (input: Input) => Says | undefined {
  return (input) =>
    input.type === 'fault' && !input.heal && matches(input.fault)
      ? (words) => words.injected(describeFault(input.fault).replace(/\s+/g, ' '))
      : undefined;
}

/** The last fault of the machine itself: power, disk or clock. */
export function inputOnHost(context: Investigation, host: string): Finding | undefined {
  return newest(
    context,
    faultThat((fault) => definitionOf(fault.kind).affectsMachine === true && 'host' in fault && fault.host === host),
  );
}

/**
 * The last change of a machine's firewall, routes or interfaces.
 * @param word  the program, or one of its arguments
 */
export function inputOnNetwork(context: Investigation, host: string, word?: string): Finding | undefined {
  return newest(context, (input) =>
    input.type === 'run' &&
    input.host === host &&
    isChange(input) &&
    (word === undefined || [input.program, ...input.args].includes(word))
      ? (words) => words.ran(host, [input.program, ...input.args].join(' '))
      : undefined,
  );
}

/** The last `etcdutl snapshot restore`. */
export function inputOnRestore(context: Investigation): Finding | undefined {
  return newest(context, (input) =>
    input.type === 'restore-etcd'
      ? (words) => words.ran(input.host, `etcdutl snapshot restore ${input.file}`)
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
export function inputOnEtcd(context: Investigation): Finding | undefined {
  return newest(context, (input) => {
    if (input.type !== 'request') return undefined;
    const command = ETCD_COMMANDS[(input.body as { readonly method?: string } | undefined)?.method ?? ''];
    return command === undefined ? undefined : (words) => words.ran(input.host, `etcdctl ${command}`);
  });
}

/** The last time that somebody removed or moved a data directory. */
export function inputOnDisk(context: Investigation, host: string): Finding | undefined {
  return newest(context, (input) =>
    (input.type === 'remove-disk' || input.type === 'move-disk') &&
    input.host === host &&
    !input.path.startsWith('/var/lib/cni/')
      ? (words) => words.fileRemoved(host, input.path)
      : undefined,
  );
}

/** The last change of an object, of etcd, or of a machine of the cluster. */
export function lastInput(context: Investigation): Finding | undefined {
  const { input } = context.inputs.findLast(isRealChange) ?? {};
  if (input?.type === 'fault')
    return newest(context, (each) => (each === input ? faultThat(() => true)(each) : undefined));
  if (input?.type === 'run') return inputOnNetwork(context, input.host);
  if (input?.type === 'unit') return inputOnUnit(context, input.host, input.unit);
  if (input !== undefined && 'path' in input) return inputOnFile(context, input.host, (path) => path === input.path);
  if (input?.type !== 'request') return undefined;
  const parsed = isRequest(input.body) ? parseApiPath(input.body.path) : undefined;
  return parsed?.type === 'resource'
    ? inputOnObject(context, { resource: parsed.resource, namespace: parsed.namespace })
    : undefined;
}

/** Events are only records, and the laptop's files belong to no cluster. */
function isRealChange({ input, refused }: LoggedInput): boolean {
  if (refused === true || !isChange(input) || ('path' in input && input.host === 'laptop')) return false;
  return input.type !== 'request' || !isRequest(input.body) || !input.body.path.includes('/events');
}

/** A wrong clock makes certificates and tokens invalid. */
export function inputOnClock(context: Investigation, host: string): Finding | undefined {
  return newest(
    context,
    faultThat((fault) => fault.kind === 'clock-skew' && fault.host === host),
  );
}

/** The last fault that cuts, slows or disturbs the link. */
export function inputOnLink(context: Investigation, from: string, to: string): Finding | undefined {
  return newest(
    context,
    faultThat((fault) => {
      if ('from' in fault && 'to' in fault) return [fault.from, fault.to].sort().join() === [from, to].sort().join();
      return definitionOf(fault.kind).separates?.(fault as never, from, to) === true;
    }),
  );
}

/** @param part  `cp-1/etcd`; the process of a static pod has a longer id, `cp-1/kube-system/etcd-cp-1/etcd` */
export function inputOnProcess(context: Investigation, part: string): Finding | undefined {
  const [host = '', program = ''] = part.split('/');
  const matches = (process: string) =>
    process === part || (process.startsWith(`${host}/`) && process.endsWith(`/${program}`));
  const byFault = faultThat((fault) => 'process' in fault && matches(fault.process));
  return newest(context, (input) =>
    input.type === 'signal' && matches(input.process) && input.signal !== 'SIGCONT'
      ? (words) => words.signalled(input.signal, part)
      : byFault(input),
  );
}

/** The last `systemctl stop`, unless the unit was started again. A restart is no cause, because the unit keeps running. */
export function inputOnUnit(context: Investigation, host: string, unit: string): Finding | undefined {
  const isOnUnit = (input: Input) =>
    input.type === 'unit' && input.host === host && input.unit.replace(/\.service$/, '') === unit;
  const last = context.inputs.findLast(
    ({ input }) => isOnUnit(input) && 'verb' in input && ['stop', 'start', 'restart'].includes(input.verb),
  )?.input;
  return newest(context, (input) =>
    input === last && last.type === 'unit' && last.verb === 'stop'
      ? (words) => words.unitAsked(host, 'stop', unit)
      : undefined,
  );
}

/** The last `systemctl disable`. */
export function inputOnDisabled(context: Investigation, host: string, unit: string): Finding | undefined {
  return newest(context, (input) =>
    input.type === 'unit' &&
    input.host === host &&
    input.verb === 'disable' &&
    input.unit.replace(/\.service$/, '') === unit
      ? (words) => words.unitAsked(host, 'disable', unit)
      : undefined,
  );
}

/** The last change that the cloud's API was asked for: `cloud machines delete general-1`. */
export function inputOnCloud(context: Investigation, collection: CloudCollection, name?: string): Finding | undefined {
  return newest(context, (input) => {
    const {
      method = 'GET',
      path = '',
      body = '',
    } = (input.type === 'request' ? input.body : {}) as Partial<AppRequest>;
    const [, version, requested = '', about = ''] = String(path).split('/');
    if (method === 'GET' || version !== 'v1' || requested !== collection) return undefined;
    const object = decodeURIComponent(about);
    if (name !== undefined && object !== name) return undefined;
    const { host } = input as { readonly host: string };
    return (words) => words.ran(host, cloudCommand(method, collection, object, body));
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
export function inputOnFile(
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
    if (input.type === 'remove-file') return (words) => words.fileRemoved(host, input.path);
    if (!isWrite(input)) return undefined;
    const [before, after] = [firstContent(context, host, input.path), contentOf(input.path)];
    const isText =
      before !== undefined && after !== undefined && /^\/(etc|usr|run|var\/lib\/kubelet)\//.test(input.path);
    if (before === undefined && MADE_BY_USERS.test(input.path)) return (words) => words.fileCreated(host, input.path);
    return (words) => words.fileWritten(host, input.path, isText ? changedLines(before, after, words) : '');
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
export function inputOnAuthority(context: Investigation): Finding | undefined {
  return newest(context, (input) =>
    (input.type === 'remove-file' || input.type === 'rename-file') &&
    !('by' in input) &&
    input.path === '/etc/kubernetes/pki/ca.crt'
      ? (words) => words.fileRemoved(input.host, input.path)
      : undefined,
  );
}

/** The last input that may have changed anything. */
export function lastChangeUs({ inputs }: Investigation): number {
  return inputs.findLast(isRealChange)?.at ?? 0;
}

/** The newest change of kube-proxy's DaemonSet or ConfigMap. */
export function inputOnProxy(context: Investigation): Finding | undefined {
  const kinds = ['daemonsets', 'configmaps'];
  return latest(
    ...kinds.map((resource) => inputOnObject(context, { resource, namespace: 'kube-system', name: 'kube-proxy' })),
  );
}

/** The last change of such a file on any control plane. */
export function inputOnServers(context: Investigation, file: RegExp): Finding | undefined {
  const servers = machinesOf(context).filter(({ role }) => role === 'controlPlane');
  return latest(...servers.map(({ name }) => inputOnFile(context, name, (path) => file.test(path))));
}

export function isOfKubeletConfig(path: string): boolean {
  return /^\/(var\/lib\/kubelet\/(config|kubeadm-flags)|etc\/default\/kubelet)/.test(path);
}

/** Whether somebody has tried to evict a pod, as `kubectl drain` does. */
export function wasEvictionRequested({ inputs }: Investigation, { namespace, name }: KubeObject['metadata']): boolean {
  const eviction = `/namespaces/${namespace}/pods/${name}/eviction`;
  return inputs.some(
    ({ input }) => input.type === 'request' && isRequest(input.body) && input.body.path.includes(eviction),
  );
}

/** The newest request or fault that created, changed or deleted an object. */
export function inputOnObject(
  context: Investigation,
  { resource, namespace, name, isDeletion = false, field }: ObjectTarget,
): Finding | undefined {
  return newest(context, (input) => {
    if (input.type === 'fault' && input.fault.kind === 'edit-object' && !input.heal && !isDeletion) {
      const [kind = '', ...rest] = input.fault.target.split('/');
      const matches = findKind(kind)?.plural === resource && (name === undefined || rest.at(-1) === name);
      return matches ? (words) => words.injected(describeFault((input as { fault: Fault }).fault)) : undefined;
    }
    if (input.type !== 'request' || !isRequest(input.body)) return undefined;
    const { method, path, body } = input.body;
    const matches = isDeletion ? method === 'DELETE' : method !== 'GET';
    const parsed = matches ? parseApiPath(path) : undefined;
    if (parsed?.type !== 'resource' || parsed.resource !== resource || parsed.namespace !== namespace) return undefined;
    const about = parsed.name || nameIn(body);
    if (name !== undefined && about !== name) return undefined;
    if (field !== undefined && (method !== 'PATCH' || !JSON.stringify(body ?? '').includes(`"${field}"`)))
      return undefined;
    const subject = `${resource}/${about}`;
    if (method === 'POST') return (words) => words.created(subject);
    if (method === 'DELETE') return (words) => words.deleted(subject);
    const edit = resource === 'configmaps' ? lastEditOf(context, namespace, about) : undefined;
    const kind = method === 'PUT' && parsed.subresource === '' ? findKind(resource) : undefined;
    const changes = leaves(
      kind === undefined ? body : (lastPatchOf(context, storageKey(kind, namespace, about)) ?? {}),
    );
    // A rollout restart changes nothing that could have broken the object.
    if (changes.length === 1 && changes[0]?.includes('kubectl.kubernetes.io/restartedAt')) return undefined;
    return (words) => words.changed(subject, (edit && changedLines(...edit, words)) || changes.join(', '));
  });
}

/** The text of several lines that has last changed in a ConfigMap, before and after, unless etcd has compacted it. */
function lastEditOf({ state }: Investigation, namespace: string, name: string): readonly [string, string] | undefined {
  const revisions = clusterStore(state)?.keys.get(`/registry/configmaps/${namespace}/${name}`)?.revisions ?? [];
  const [before, after] = revisions.slice(-2).map(({ value }) => (value as Pick<ConfigMap, 'data'> | undefined)?.data);
  for (const [key, text] of Object.entries(after ?? {})) {
    const old = before?.[key];
    if (old !== undefined && old !== text && text.includes('\n')) return [old, text];
  }
  return undefined;
}

interface Request {
  readonly method: string;
  readonly path: string;
  readonly body?: unknown;
}

function isRequest(body: unknown): body is Request {
  return (
    typeof body === 'object' &&
    body !== null &&
    'method' in body &&
    'path' in body &&
    typeof body.path === 'string' &&
    /^\/apis?\//.test(body.path)
  );
}

function nameIn(body: unknown): string {
  if (typeof body !== 'object' || body === null || !('metadata' in body)) return '';
  const { metadata } = body;
  return typeof metadata === 'object' && metadata !== null && 'name' in metadata ? String(metadata.name) : '';
}

/** Longer values are omitted. */
const MAX_VALUE_LENGTH = 80;

/** The changes in a patch, such as `spec.replicas=0`; at most the first few. */
function leaves(patch: unknown, path = ''): readonly string[] {
  if (
    /^(apiVersion|kind|status|metadata\.(name|annotations|managedFields|uid|resourceVersion|creationTimestamp|generation))|\$|\d\.name$/.test(
      path,
    )
  )
    return [];
  if (path === '' && Array.isArray(patch)) return patch.slice(0, 3).map(operation);
  if (typeof patch !== 'object' || patch === null) {
    const value = JSON.stringify(patch);
    return [`${path.replace(/^spec\.(template\.spec\.)?/, '')}${value.length > MAX_VALUE_LENGTH ? '' : `=${value}`}`];
  }
  const names = Array.isArray(patch) ? patch.map((_, index) => String(index)) : Object.keys(patch);
  return names
    .flatMap((name) => leaves((patch as Record<string, unknown>)[name], path === '' ? name : `${path}.${name}`))
    .slice(0, 3);
}

/** One operation of a JSON patch: `remove /rules/1`. */
function operation({
  op,
  path,
  value,
}: {
  readonly op?: string;
  readonly path?: string;
  readonly value?: unknown;
}): string {
  const set = value === undefined ? '' : JSON.stringify(value);
  return `${op} ${path}${set === '' || set.length > MAX_VALUE_LENGTH ? '' : ` ${set}`}`;
}
