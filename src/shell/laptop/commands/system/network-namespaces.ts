/**
 * `ip netns` and `nsenter --net`: run the node's programs in a pod's network, with the node's files.
 * @source iproute2 ip/ipnetns.c
 * @source util-linux sys-utils/nsenter.c
 */

import type { Support } from '../../../../sim/lib/flags/support.ts';
import { baseName, resolvePath } from '../../../../sim/lib/paths.ts';
import {
  HOST_NAMESPACES,
  type SandboxRecord,
  sandboxRecords,
} from '../../../../sim/linux/containerd/sandbox-record.ts';
import { type CommandIo, fail, notSimulated, type ShellCommand } from '../../context/command.ts';
import { pidOf, processesOf, stateOf } from '../../context/machine-state.ts';
import { netnsNameAt } from '../../machine/pod-network.ts';
import { asksForPrompt, quote } from '../../text/bash-text.ts';
import { commandFlags } from '../shared/command-flags.ts';
import { openShell } from './root-shells.ts';

const NO_FILE = 'No such file or directory';
/** These leave standard input to a loop around them. */
const READS_NO_INPUT = /^(ip|ss|netstat|ping|ip6?tables(-save)?|conntrack|hostname|wget|dig|nslookup|curl)$/;

export const NSENTER_FLAGS: Support = {
  works: '-t|--target: -n|--net:? -h|--help',
  harmless: { 'the PID namespace stays the same': '-F|--no-fork' },
  notSimulated: `-a|--all -m|--mount -u|--uts -i|--ipc -p|--pid -C|--cgroup -U|--user -T|--time -S|--setuid -G|--setgid --preserve-credentials
    -r|--root -w|--wd -W|--wdns -Z|--follow-context -V|--version`,
};

/** The sandboxes that have a network of their own. */
function namedNetworks(io: CommandIo): SandboxRecord[] {
  return sandboxRecords(stateOf(io), io.host).filter(({ netns }) => netns !== undefined);
}

/** @returns the exit status if there is none of this name */
export function networkNamed(io: CommandIo, name: string): SandboxRecord | number {
  const found = namedNetworks(io).find(({ netns }) => netns === name);
  return found ?? fail(io, `Cannot open network namespace "${name}": ${NO_FILE}`, 255);
}

/** The network namespace that a file such as /proc/1/ns/net or /run/netns/NAME stands for. */
async function networkAt(io: CommandIo, file: string): Promise<SandboxRecord | 'host' | undefined> {
  const path = resolvePath(io.cwd, file);
  const named = namedNetworks(io);
  const name = netnsNameAt(path);
  if (name !== undefined) return named.find(({ netns }) => netns === name);
  const link = await io.run(`readlink ${quote(path)}`);
  const inode = Number(/^net:\[(\d+)\]/.exec(link.stdout)?.[1]);
  return inode === HOST_NAMESPACES.net ? 'host' : named.find(({ namespaces }) => namespaces.net === inode);
}

/**
 * Runs a command in a new shell of this machine; without one, or for `bash` at a terminal, that shell gets the prompt.
 * @param podIp  undefined: the node's network
 * @returns      undefined if there is no such program
 */
async function runIn(io: CommandIo, podIp: string | undefined, words: readonly string[]): Promise<number | undefined> {
  const [program = 'bash', ...args] = words;
  const name = baseName(program);
  if (/^(ba)?sh$/.test(name) && asksForPrompt(args) && !io.isPiped) {
    const kind = { user: io.user, isLogin: words.length === 0, keepsDirectory: true, keepsEnvironment: true };
    return openShell({ ...io, podIp }, kind);
  }
  if ((await io.run(`type -P ${quote(program)}`)).exitCode !== 0) return undefined;
  const readsInput = !READS_NO_INPUT.test(name) || args.some((arg) => /(^|@|^-[KT])(-|\/dev\/stdin)$/.test(arg));
  const stdin = readsInput && io.isPiped ? await io.readStdin() : undefined;
  const machine = io.memory.open(io.host, io.user, io.gateway, [], podIp);
  machine.inherit(io.cwd, io.env);
  io.expect(machine.outlook);
  const screen = { out: io.stdout, err: io.stderr, isFull: io.isOutputFull, follow: io.follow };
  return (await machine.runScript([program, ...args].map(quote).join(' '), screen, io.signal, stdin)).exitCode;
}

/** `ip netns VERB …` */
export async function ipNetns(io: CommandIo, [verb = 'list', ...rest]: readonly string[]): Promise<number> {
  const [name, ...command] = rest;
  const is = (word: string) => verb !== '' && word.startsWith(verb);
  if (is('list') || is('show') || is('lst')) {
    // The ids are the node's, and the directory lists the newest first.
    for (const { netns, veth } of namedNetworks(io).reverse())
      io.stdout(`${netns}${veth === undefined || io.podIp !== undefined ? '' : ` (id: ${veth.netnsId})`}\n`);
    return 0;
  }
  if (is('identify')) {
    const found = await networkAt(io, `/proc/${name ?? 'self'}/ns/net`);
    if (found === undefined) return fail(io, `Cannot open network namespace: ${NO_FILE}`);
    io.stdout(`${found === 'host' ? '' : found.netns}\n`);
    return 0;
  }
  if (!is('pids') && !is('exec'))
    return ['add', 'attach', 'delete', 'help', 'list-id', 'monitor', 'set'].some(is)
      ? notSimulated(io, `ip netns ${verb}`)
      : fail(io, `Command "${verb}" is unknown, try "ip netns help".`, 255);
  if (name === undefined) return fail(io, 'No netns name specified');
  if (is('pids')) return printPids(io, name);
  if (command.length === 0) return fail(io, 'No command specified');
  const found = networkNamed(io, name);
  if (typeof found === 'number') return found;
  return (await runIn(io, found.sandbox.ip, command)) ?? fail(io, `exec of "${command[0]}" failed: ${NO_FILE}`);
}

function printPids(io: CommandIo, name: string): number {
  const found = namedNetworks(io).find(({ netns }) => netns === name);
  if (found === undefined) return fail(io, `Cannot open network namespace: ${NO_FILE}`);
  const inside = processesOf(io).filter(({ id, ip }) => ip === found.sandbox.ip && id !== found.sandbox.shim);
  for (const pid of [found.pausePid, ...inside.map((process) => pidOf(io, process))]) io.stdout(`${pid}\n`);
  return 0;
}

export const nsenter: ShellCommand = {
  name: 'nsenter',
  on: 'nodes',
  async run(args, io) {
    const flags = commandFlags(io, 'nsenter', NSENTER_FLAGS, args, { stops: true });
    if (typeof flags === 'number') return flags;
    const target = flags.get('--target');
    if (target !== undefined && !/^\d+$/.test(target)) return fail(io, `nsenter: failed to parse pid: '${target}'`);
    let { podIp } = io;
    if (flags.has('--net')) {
      const file = flags.get('--net') || (target && `/proc/${target}/ns/net`);
      if (!file) return fail(io, 'nsenter: neither filename nor target pid supplied for ns/net');
      const found = await networkAt(io, file);
      if (found === undefined)
        return (await io.fs.exists(resolvePath(io.cwd, file)))
          ? fail(io, "nsenter: reassociate to namespace 'ns/net' failed: Invalid argument")
          : fail(io, `nsenter: cannot open ${file}: ${NO_FILE}`);
      podIp = found === 'host' ? undefined : found.sandbox.ip;
    }
    const status = await runIn(io, podIp, flags.operands);
    return status ?? fail(io, `nsenter: failed to execute ${flags.operands[0]}: ${NO_FILE}`, 127);
  },
};
