/** Finds what a command has changed. Its inputs say where to look, so that the work of controllers and programs is left out. */
import { type ApiRequest, apiRequestOf } from '../../shell/why/origins/changes.ts';
import { revisionOf } from '../../sim/cluster/observe/etcd.ts';
import { fileOn } from '../../sim/cluster/observe/machines.ts';
import { objectSince } from '../../sim/cluster/observe/objects.ts';
import { describeFault, type Host, isChange, type KernelState, type LoggedInput } from '../../sim/cluster/world.ts';
import type { KubeObject } from '../../sim/k8s/api/types.ts';
import { isRecord } from '../../sim/lib/is-record.ts';
import { type Change, hidden } from './edit.ts';
import { LONGEST_REPAIR } from './repair-text.ts';
import { shortName, spelledOut, targetOnHost } from './target.ts';

/** The cluster before a command. etcd keeps the earlier objects itself. */
export interface Before {
  readonly revision: number;
  readonly files: ReadonlyMap<string, Host['files']>;
  /** `HOST/NAME` of each process. */
  readonly running: ReadonlySet<string>;
}

export function remember(state: KernelState): Before {
  const running = [...state.processes.values()].filter(({ exitCode }) => exitCode === undefined);
  return {
    revision: revisionOf(state),
    files: new Map([...state.hosts].map(([name, { files }]) => [name, new Map(files)])),
    running: new Set(running.map(({ host, name }) => `${host}/${name}`)),
  };
}

export function readChanges(before: Before, state: KernelState, inputs: readonly LoggedInput[]): Change[] {
  const changes = inputs
    .filter(({ input, refused }) => refused !== true && isChange(input))
    .flatMap((logged) => changesOfInput(before, state, logged));
  return [...new Map(changes.map((change) => [change.id, change])).values()];
}

function changesOfInput(before: Before, state: KernelState, { input, command }: LoggedInput): Change[] {
  const line = command?.line ?? '';
  const request = apiRequestOf(input);
  if (request) return changesOfRequest(before, state, request, line);
  switch (input.type) {
    case 'write-file':
    case 'remove-file':
      if (input.by !== undefined) return [action(targetOnHost(input.host, input.path), verbsOf(line))];
      return changeOfFile(before, state, input.host, input.path);
    case 'append-file':
    case 'hard-link':
    case 'link-file':
      return changeOfFile(before, state, input.host, input.path);
    case 'rename-file':
      return joinedToRename([input.path, input.to].flatMap((path) => changeOfFile(before, state, input.host, path)));
    case 'set-file-status':
    case 'remove-disk':
    case 'move-disk':
    case 'restore-etcd':
      return isScratch(input.host, input.path)
        ? []
        : [action(targetOnHost(input.host, input.path), wholeOrStart(line))];
    case 'run':
      return [action(targetOnHost(input.host, line), wholeOrStart([input.program, ...input.args].join(' ')))];
    case 'unit':
      return changeOfUnit(before, input.host, input.verb, input.unit.replace(/\.service$/, ''));
    case 'fault': {
      const host = 'host' in input.fault ? input.fault.host : (command?.host ?? 'laptop');
      return [action(targetOnHost(host, describeFault(input.fault)), wholeOrStart(line))];
    }
    case 'request':
    case 'signal': {
      const change = action(targetOnHost(command?.host ?? 'laptop', line), verbsOf(line));
      return [/^(etcdctl|cloud) /.test(change.name) ? change : { ...change, kind: 'restart' }];
    }
    default:
      return [];
  }
}

function action(at: string, name: string): Change {
  return { kind: 'action', id: `${at} ${name}`, at, name };
}

/** `etcdctl --cacert ca.crt alarm disarm` → `etcdctl alarm disarm`. The arguments are left out, because they may be secret. */
function verbsOf(line: string): string {
  const [program = '', ...words] = line.split(' ');
  const verbs = words.filter((word, index) => /^[a-z][a-z-]*$/.test(word) && !words[index - 1]?.startsWith('-'));
  return [program, ...verbs.slice(0, verbs[0] === 'put' ? 1 : 2)].join(' ');
}

function wholeOrStart(line: string): string {
  const start = line.split(' ').slice(0, 3).join(' ');
  return [line, start].find(({ length }) => length <= LONGEST_REPAIR) ?? verbsOf(line);
}

function changeOfUnit({ running }: Before, host: string, verb: string, unit: string): Change[] {
  const at = targetOnHost(host, unit);
  if (verb === 'stop' || verb === 'disable') return [action(at, `systemctl ${verb} ${unit}`)];
  if (!/^(start|restart|reload)$/.test(verb)) return [];
  if (!running.has(`${host}/${unit}`)) return [{ kind: 'start', id: `${host}/${unit}`, at, name: unit }];
  return verb === 'start' ? [] : [{ ...action(at, `systemctl ${verb} ${unit}`), kind: 'restart' }];
}

function isScratch(host: string, path: string): boolean {
  return !path.endsWith('/.kube/config') && (host === 'laptop' || /^\/(root|home|tmp|var\/tmp)\//.test(path));
}

function changeOfFile({ files }: Before, state: KernelState, host: string, path: string): Change[] {
  const contents = [files.get(host)?.get(path)?.content, fileOn(state, host, path)];
  if (contents[0] === contents[1]) return [];
  const isSecret = /token|secret|passw|\.key$/.test(path) || contents.some((each) => each?.includes('-----BEGIN'));
  const [before, after] = contents.map((content) => (content !== undefined && isSecret ? hidden(content) : content));
  const [id, at] = [`${host}:${path}`, targetOnHost(host, path)];
  const name = path.endsWith('/.kube/config') ? 'kubeconfig' : shortName(path);
  return [{ kind: 'file', id, at, name, before, after, isScratch: isScratch(host, path) }];
}

/** A file that has only got another name is one change. */
function joinedToRename(changes: Change[]): Change[] {
  const [from, to] = changes;
  if (!from || !to || from.name === to.name || to.before !== undefined || from.isScratch || to.isScratch)
    return changes;
  return [{ ...to, kind: 'rename', id: `${from.id} ${to.id}`, before: from.name, after: to.name }];
}

function changesOfRequest({ revision }: Before, state: KernelState, api: ApiRequest, line: string): Change[] {
  const { resource, subresource, request } = api;
  if (resource === 'events' || request.query?.['dryRun'] !== undefined) return [];
  const { before, after, isBeforeLost } = objectSince(state, api, revision);
  const object = after ?? before;
  if (object === undefined) return [];
  const { name, namespace = 'default', ownerReferences = [] } = object.metadata;
  const at = spelledOut(`${object.kind}/${namespace}/${name}`);
  const restart = (target: string, words = verbsOf(line)): Change[] => [{ ...action(target, words), kind: 'restart' }];
  const release = /^sh\.helm\.release\.v1\.(.+)\.v\d+$/.exec(name)?.[1];
  if (release !== undefined) return restart(`release/${namespace}/${release}`);
  if (resource === 'pods' && /^(exec|attach|portforward|proxy|ephemeralcontainers)$/.test(subresource)) return [];
  const isGone = after === undefined || after.metadata.deletionTimestamp !== undefined;
  const isReplaced = isGone || after.metadata.uid !== before?.metadata.uid;
  if (resource === 'pods' && ownerReferences.length > 0 && isReplaced) return restart(at);
  if (JSON.stringify(request.body ?? '').includes('/restartedAt') && line.includes('restart'))
    return restart(at, `rollout restart ${name}`);
  if (isBeforeLost || subresource === 'approval') return [action(at, verbsOf(line))];
  // An object that waits for its finalizers counts as deleted by the command that began the wait.
  const isDeleted = after === undefined || (isGone && before?.metadata.deletionTimestamp === undefined);
  const [was, is] = [before && writtenPartOf(before), isDeleted ? undefined : writtenPartOf(after)];
  const isScratch = resource === 'pods' && before === undefined;
  return was === is
    ? []
    : [{ kind: 'object', id: at, at, name: `${object.kind} ${name}`, before: was, after: is, isScratch }];
}

/** Annotations and taints that kubectl, Helm and the controllers keep for themselves. */
const bookkeeping =
  /^(kubectl|deployment|pv|volume(\.beta)?|node(\.alpha)?|deprecated\.daemonset\.template)\.(kubernetes\.io\/|generation)|^(meta\.)?helm\.sh\//;

/** @returns as JSON, the fields that users write, with the values of a Secret hidden */
function writtenPartOf({ apiVersion: _version, status: _status, metadata, ...fields }: KubeObject): string {
  const { labels = {}, annotations = {}, finalizers = [] } = metadata;
  const { data } = fields;
  const secrets = fields.kind === 'Secret' && isRecord(data) && Object.entries(data);
  const written = {
    ...fields,
    labels,
    annotations,
    finalizers,
    ...(secrets && { data: Object.fromEntries(secrets.map(([key, value]) => [key, hidden(String(value))])) }),
  };
  return JSON.stringify(written, (key, value: unknown) => {
    if (key === 'taints' && Array.isArray(value)) return value.filter((taint) => !bookkeeping.test(taint?.key));
    return bookkeeping.test(key) ? undefined : value;
  });
}
