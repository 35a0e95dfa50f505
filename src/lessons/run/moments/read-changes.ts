/** Finds what a command has changed. Its inputs say where to look, so that the work of controllers and programs is left out. */
import { apiRequestOf } from '../../../shell/why/changes/changes.ts';
import { revisionOf } from '../../../sim/cluster/observe/etcd.ts';
import { fileOn } from '../../../sim/cluster/observe/machines.ts';
import { describeFault, type Host, isChange, type KernelState, type LoggedInput } from '../../../sim/cluster/world.ts';
import { action, type Change, hidden, restart } from './edit.ts';
import { changesOfRequest } from './object-changes.ts';
import { shortName, targetOnHost } from './target.ts';

/** Of a longer line, only the first words are compared with the cure of an incident. */
const LONGEST_COMMAND = 44;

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

/** A program that is started by hand on a machine may change something too. */
export function mayChange({ input, refused }: LoggedInput): boolean {
  return refused !== true && (isChange(input) || (input.type === 'start' && input.host !== 'laptop'));
}

export function readChanges(before: Before, state: KernelState, inputs: readonly LoggedInput[]): Change[] {
  const changes = inputs.filter(mayChange).flatMap((logged) => {
    const [found, command] = [changesOfInput(before, state, logged), verbsOf(logged.command?.line ?? '')];
    // kubeadm writes many files and objects for one purpose, which its command names.
    return command.startsWith('kubeadm ') ? found.map(({ at }) => action(at, command)) : found;
  });
  return withFolders([...new Map(changes.map((change) => [change.id, change])).values()]);
}

function changesOfInput(before: Before, state: KernelState, { input, command }: LoggedInput): Change[] {
  const { line = '', host = 'laptop' } = command ?? {};
  const request = apiRequestOf(input);
  if (request) return changesOfRequest(state, before.revision, request, verbsOf(line));
  switch (input.type) {
    case 'write-file':
    case 'remove-file':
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
      return isScratch(input.host, input.path) ? [] : [action(targetOnHost(input.host, input.path), shortened(line))];
    case 'run':
      return [action(targetOnHost(input.host, line), shortened([input.program, ...input.args].join(' ')))];
    case 'start':
      return [restart(targetOnHost(input.host, input.program), shortened([input.program, ...input.args].join(' ')))];
    case 'unit':
      return changeOfUnit(before, input.host, input.verb, input.unit.replace(/\.service$/, ''));
    case 'fault':
      return [
        action(
          targetOnHost('host' in input.fault ? input.fault.host : host, describeFault(input.fault)),
          shortened(line),
        ),
      ];
    case 'request':
    case 'signal':
      return [(/^(etcdctl|cloud) /.test(line) ? action : restart)(targetOnHost(host, line), verbsOf(line))];
    default:
      return [];
  }
}

/** `etcdctl --cacert ca.crt alarm disarm` → `etcdctl alarm disarm`. The arguments are left out, because they may be secret. */
function verbsOf(line: string): string {
  const [program = '', ...words] = (line.split(' -- ')[0] ?? '').split(' ');
  const verbs = words.filter((word, index) => /^[a-z][a-z-]*$/.test(word) && !/^-[\w-]+$/.test(words[index - 1] ?? ''));
  return [program.replace(/^k$/, 'kubectl'), ...verbs.slice(0, verbs[0] === 'put' ? 1 : 2)].join(' ');
}

function shortened(line: string): string {
  const start = line.split(' ').slice(0, 3).join(' ');
  return [line, start].find(({ length }) => length <= LONGEST_COMMAND) ?? verbsOf(line);
}

function changeOfUnit({ running }: Before, host: string, verb: string, unit: string): Change[] {
  const [at, command] = [targetOnHost(host, unit), `systemctl ${verb} ${unit}`];
  if (verb === 'stop' || verb === 'disable') return [action(at, command)];
  if (!/^(start|restart|reload)$/.test(verb)) return [];
  if (!running.has(`${host}/${unit}`)) return [{ kind: 'start', id: `${host}/${unit}`, at, name: unit }];
  return verb === 'start' ? [] : [restart(at, command)];
}

function isScratch(host: string, path: string): boolean {
  return !path.endsWith('/.kube/config') && (host === 'laptop' || /^\/(root|home|tmp|var\/tmp)\/|\.log$/.test(path));
}

function changeOfFile({ files }: Before, state: KernelState, host: string, path: string): Change[] {
  const contents = [files.get(host)?.get(path)?.content, fileOn(state, host, path)];
  if (contents[0] === contents[1]) return [];
  const isSecret = /token|secret|passw|\.key$/.test(path) || contents.some((each) => each?.includes('-----BEGIN'));
  const [before, after] = contents.map((content) => (content !== undefined && isSecret ? hidden(content) : content));
  const [id, at] = [`${host}:${path}`, targetOnHost(host, path)];
  const name = path.endsWith('/.kube/config') ? 'kubeconfig' : path.slice(path.lastIndexOf('/') + 1);
  // A program that was started by hand may read a file in a home folder.
  const isEdited = host !== 'laptop' && before !== undefined && after !== undefined && !path.endsWith('.log');
  return [{ kind: 'file', id, at, name, before, after, isScratch: !isEdited && isScratch(host, path) }];
}

/** A renamed file counts as a single change. */
function joinedToRename(changes: Change[]): Change[] {
  const [from, to] = changes;
  // A file that is put aside has been removed from the place where it matters.
  if (from && to?.isScratch && !from.isScratch) return [from];
  if (!from || !to || from.name === to.name || to.before !== undefined || from.isScratch || to.isScratch)
    return changes;
  return [{ ...to, kind: 'rename', id: `${from.id} ${to.id}`, before: from.name, after: to.name }];
}

/** Three or more files that leave one folder are named after it. */
function withFolders(changes: readonly Change[]): Change[] {
  const folderOf = ({ kind, id, after }: Change) =>
    kind === 'file' && after === undefined ? id.slice(0, id.lastIndexOf('/')) : '';
  const counts = new Map<string, number>();
  for (const folder of changes.map(folderOf)) counts.set(folder, (counts.get(folder) ?? 0) + 1);
  return changes.map((change) => {
    const folder = folderOf(change);
    return folder !== '' && (counts.get(folder) ?? 0) > 2 ? { ...change, name: `${shortName(folder)}/*` } : change;
  });
}
