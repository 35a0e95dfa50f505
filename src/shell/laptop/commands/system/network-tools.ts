/** `iptables`, `iptables-save`, `iptables-restore`, the same for IPv6, `nft`, `conntrack`, `ip`, `bridge`: runs the machine's simulated program once. */

import { isChange } from '../../../../sim/cluster/world.ts';
import { type GivenFlags, readFlags } from '../../../../sim/lib/flags/read-flags.ts';
import type { Support } from '../../../../sim/lib/flags/support.ts';
import { parentOf, resolvePath } from '../../../../sim/lib/paths.ts';
import type { NetworkCommand } from '../../../../sim/linux/netfilter/iptables.machine.ts';
import { IPTABLES_RESTORE_FLAGS, IPTABLES_SAVE_FLAGS } from '../../../../sim/linux/netfilter/tool-flags.ts';
import { IP_FLAGS } from '../../../../sim/linux/network/ip-command.ts';
import { type CommandIo, fail, notSimulated, type ShellCommand } from '../../context/command.ts';
import { senderOf } from '../../network/listener.ts';
import { ipNetns, networkNamed } from './network-namespaces.ts';

async function runTool(
  program: NetworkCommand,
  args: readonly string[],
  io: CommandIo,
  stdin = io.stdin,
): Promise<number> {
  const input = { type: 'run', ...senderOf(io), program, args: [...args], stdin } as const;
  if (io.podIp !== undefined && (isChange(input) || changesRules(program, args)))
    return notSimulated(io, `${[program, ...args].join(' ')} in a pod's network`);
  const result = io.gateway.inject(input);
  if (!result.ok) return fail(io, result.error);
  const { stdout, stderr, exitCode } = result.output ?? { stdout: '', stderr: '', exitCode: 0 };
  io.stdout(stdout);
  io.stderr(stderr);
  return exitCode;
}

function changesRules(program: NetworkCommand, args: readonly string[]): boolean {
  if (program !== 'iptables' && program !== 'ip6tables') return program.endsWith('-restore');
  return !args.some((arg) => /^(-[nv]*[LSCV][nv]*|--(list|list-rules|check|version))$/.test(arg));
}

/** `ip netns` and `ip -n NAME` need the node's processes and its shell. The machine's program does the rest. */
const ip: ShellCommand = {
  name: 'ip',
  run(args, io) {
    const read = readFlags(IP_FLAGS, args, { dialect: 'go', stops: true });
    if (read.kind !== 'flags') return runTool('ip', args, io);
    const { operands } = read.flags;
    const name = read.flags.get('-netns');
    const found = name === undefined ? undefined : networkNamed(io, name);
    if (typeof found === 'number') return found;
    const inside = { ...io, podIp: found?.sandbox.ip ?? io.podIp };
    if (/^net(ns?)?$/.test(operands[0] ?? '')) return ipNetns(inside, operands.slice(1));
    const options = args.slice(0, args.length - operands.length);
    const others = options.filter(
      (word, at) => !/^--?n(etns)?(=|$)/.test(word) && !/^--?n(etns)?$/.test(options[at - 1] ?? ''),
    );
    return runTool('ip', [...others, ...operands], inside);
  },
};

const tool = (name: NetworkCommand): ShellCommand => ({ name, run: (args, io) => runTool(name, args, io) });

/** @returns undefined if the flags are invalid; the tool itself then says why */
function flagsIn(support: Support, args: readonly string[]): GivenFlags | undefined {
  const read = readFlags(support, args, { dialect: 'getopt' });
  return read.kind === 'flags' ? read.flags : undefined;
}

const save = (name: 'iptables-save' | 'ip6tables-save'): ShellCommand => ({
  name,
  async run(args, io) {
    const file = flagsIn(IPTABLES_SAVE_FLAGS, args)?.get('--file');
    if (file === undefined) return runTool(name, args, io);
    const path = resolvePath(io.cwd, file);
    if (!(await io.fs.exists(parentOf(path)))) return fail(io, 'Failed to open file, error: No such file or directory');
    const texts: string[] = [];
    const status = await runTool(name, args, { ...io, stdout: (text) => texts.push(text) });
    await io.fs.writeFile(path, texts.join(''));
    return status;
  },
});

const restore = (name: 'iptables-restore' | 'ip6tables-restore'): ShellCommand => ({
  name,
  readsStdin: (args) => flagsIn(IPTABLES_RESTORE_FLAGS, args)?.operands.length === 0,
  async run(args, io) {
    const file = flagsIn(IPTABLES_RESTORE_FLAGS, args)?.operands[0];
    if (file === undefined) return runTool(name, args, io);
    const path = resolvePath(io.cwd, file);
    if (!(await io.fs.exists(path))) return fail(io, `Can't open ${file}: No such file or directory`);
    return runTool(
      name,
      args.filter((word) => word !== file),
      io,
      await io.fs.readFile(path),
    );
  },
});

/** `nft -f FILE` reads a ruleset; `-` is standard input. */
const nft: ShellCommand = {
  name: 'nft',
  readsStdin: (args) => fileOf(args) === '-',
  async run(args, io) {
    const file = fileOf(args);
    if (file === undefined || file === '-' || file === '/dev/stdin') return runTool('nft', args, io);
    const path = resolvePath(io.cwd, file);
    if (await io.fs.exists(path)) return runTool('nft', args, io, await io.fs.readFile(path));
    return fail(io, `internal:0:0-0: Error: Could not open file "${file}": No such file or directory\n\n`);
  },
};

function fileOf(args: readonly string[]): string | undefined {
  const at = args.findIndex((arg) => /^(-[a-z]*f|--file)$/.test(arg));
  return at < 0 ? undefined : args[at + 1];
}

export const networkTools: readonly ShellCommand[] = [
  tool('iptables'),
  save('iptables-save'),
  restore('iptables-restore'),
  tool('ip6tables'),
  save('ip6tables-save'),
  restore('ip6tables-restore'),
  nft,
  tool('conntrack'),
  ip,
  tool('bridge'),
];
