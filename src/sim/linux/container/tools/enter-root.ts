/** `chroot` and `nsenter`: start a command with another root directory, such as that of the node. */

import { hasCapability } from '../../../lib/linux/capabilities.ts';
import { absolute, readText, stat } from '../../../sh/files.ts';
import { processes } from '../../../sh/interpreter/process-list.ts';
import { fail, notSimulated, type OptionTable, readOptions } from '../../../sh/tools/options.ts';
import { containerConfigOf } from '../container-process.ts';
import { HOST_PIDS } from '../container-processes.ts';
import type { ContainerRun, ContainerTool } from '../container-run.ts';
import { containerOf, imageNameAt } from './container-image.ts';
import { type Launch, ownProcess } from './image-programs.ts';
import { readsInput } from './node-programs.ts';

/** The programs of a node, as far as containers can run them. Unlike Debian's image, this one has `ps`. */
const NODE_IMAGE = 'docker.io/library/ubuntu:24.04';

export function isOnNode({ me, io }: ContainerRun): boolean {
  return me.config?.image === NODE_IMAGE && io.sourceOf('/') === '/';
}

function enter(run: ContainerRun, root: string, command: readonly string[], tool: string): Launch | number {
  const source = run.io.sourceOf(root);
  const image = imageNameAt(run, source);
  const isNode = source === '/' && readText(run, `${root}/etc/os-release`) !== undefined;
  const [program = '/bin/sh'] = command;
  if (image === undefined && !isNode)
    return fail(run, `${tool}: can't execute '${program}': No such file or directory`, 127);
  const args = command.length > 0 ? command : ['sh'];
  const staysOpen = run.task.files[0]?.k === 'terminal';
  const input = { readsInput: readsInput(args) && !staysOpen, sharesInput: readsInput(args) && staysOpen };
  return { program: 'busybox', args, ...input, root, image: image ?? NODE_IMAGE };
}

const chroot = ownProcess('chroot', (run, [directory, ...command]) => {
  if (directory === undefined) return fail(run, 'chroot: missing operand');
  const problem = stat(run, directory)?.kind !== 'directory' ? 'No such file or directory' : 'Operation not permitted';
  if (!hasCapability(run.me.config, 'SYS_CHROOT') || problem.startsWith('No'))
    return fail(run, `chroot: can't change root directory to '${directory}': ${problem}`);
  return enter(run, directory, command, 'chroot');
});

/** The options of nsenter that choose a namespace, each with its name in /proc/PID/ns, in the order in which they are opened. */
const NAMESPACES = { i: 'ipc', u: 'uts', n: 'net', p: 'pid', m: 'mnt', C: 'cgroup' } as const;
const NSENTER: OptionTable = {
  letters: 't:i::u::n::p::m::C::aF',
  long: { target: 't', ipc: 'i', uts: 'u', net: 'n', pid: 'p', mount: 'm', cgroup: 'C', all: 'a', 'no-fork': 'F' },
  stops: true,
};

const nsenter = ownProcess('nsenter', (run, args) => {
  const options = readOptions(run, 'nsenter', args, NSENTER);
  if (typeof options === 'number') return options;
  let root = '/';
  const entered = [...(run.me.config?.entered ?? [])];
  let changes: Pick<Launch, 'hostname' | 'hasHostNetwork'> = {};
  for (const [letter, kind] of Object.entries(NAMESPACES)) {
    if (!options.has(letter) && !options.has('a')) continue;
    const target = options.get('t');
    const file = options.get(letter) || (target && `/proc/${target}/ns/${kind}`);
    if (!file) return fail(run, `nsenter: neither filename nor target pid supplied for ns/${kind}`);
    const owner = namespaceOwner(run, absolute(run, file), kind);
    if (owner === undefined) return fail(run, `nsenter: can't open '${file}': No such file or directory`);
    if (owner === 'invalid' || !hasCapability(run.me.config, 'SYS_ADMIN')) {
      const problem = owner === 'invalid' ? 'Invalid argument' : 'Operation not permitted';
      return fail(run, `nsenter: setns(): can't reassociate to namespace '${kind}': ${problem}`);
    }
    if (owner === 'own') continue;
    const hasHostPids = run.me.config?.pidNamespace === HOST_PIDS;
    const nodeRoot = [file.replace(/\/proc\/\d+\/ns\/\w+$/, '') || '/', '/proc/1/root'].find(
      (path) => run.io.sourceOf(path) === '/',
    );
    if (owner === 'other' || (kind === 'pid' && !hasHostPids) || (kind === 'mnt' && nodeRoot === undefined))
      return notSimulated(run, `nsenter into ${file} from this pod`);
    entered.push(kind);
    if (kind === 'mnt') root = nodeRoot ?? root;
    else if (kind === 'uts') changes = { ...changes, hostname: run.io.host };
    else if (kind === 'net') changes = { ...changes, hasHostNetwork: true };
  }
  const launch = enter(run, root, options.rest, 'nsenter');
  return typeof launch === 'number' ? launch : { ...launch, ...changes, entered };
});

/**
 * Whose namespace a file such as /proc/1/ns/mnt is: the node's, the caller's own, or that of another container.
 * @returns `invalid` for a file that is no namespace of this kind; undefined if there is no such file
 */
function namespaceOwner(
  run: ContainerRun,
  file: string,
  kind: string,
): 'node' | 'own' | 'other' | 'invalid' | undefined {
  const { io, me } = run;
  const pattern = /^\/proc\/(\d+|self)\/ns\/(\w+)$/;
  const [, pid, named] = pattern.exec(file) ?? pattern.exec(io.sourceOf(file)) ?? [];
  if (pid === undefined) return stat(run, file) === undefined ? undefined : 'invalid';
  if (named !== kind) return 'invalid';
  if (pid === 'self') return 'own';
  const row = file.startsWith('/proc/') ? processes(run).find((each) => each.pid === Number(pid)) : undefined;
  if (row !== undefined && row.process === undefined) return 'own';
  if (row?.pauseOf !== undefined)
    return kind !== 'mnt' && row.pauseOf === containerOf(run)?.sandboxId ? 'own' : 'other';
  // The node's /proc, mounted elsewhere, has the node's pids.
  const info = io
    .processes()
    .find((each) => (file.startsWith('/proc/') ? each.id === row?.process : each.pid === Number(pid)));
  if (info === undefined) return undefined;
  const config = containerConfigOf(info.config);
  if (config === undefined) return 'node';
  const isShared = kind === 'mnt' ? config.container === me.config?.container : config.shim === me.config?.shim;
  return isShared ? 'own' : 'other';
}

export const ROOT_TOOLS: Readonly<Record<string, ContainerTool>> = { chroot, nsenter };
