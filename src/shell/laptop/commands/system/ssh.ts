/** `ssh`: opens a shell on another machine or runs one command there, over the simulated network. */

import { readFlags } from '../../../../sim/lib/flags/read-flags.ts';
import type { FlagError } from '../../../../sim/lib/flags/scan.ts';
import type { Support } from '../../../../sim/lib/flags/support.ts';
import { fail, notSimulated, type ShellCommand } from '../../context/command.ts';
import type { Screen } from '../../context/machine-shell.ts';
import { INTERRUPTED } from '../../terminals/ctrl-c.ts';
import { quote } from '../../text/bash-text.ts';
import { commandFlags } from '../shared/command-flags.ts';
import { connect, routeOf, tellOfOtherUser } from './ssh-connection.ts';

const USAGE = 'usage: ssh [options] destination [command [argument ...]]';

/** Commands that only open a shell for root, which every login is already. */
const ROOT_SHELL = /^(sudo -[is]|(sudo )?(su( -)?|bash( -l)?))$/;

export const SSH_FLAGS: Support = {
  works: '-f -G -J: -l: -N -n -o: -p: -q -t -V',
  harmless: {
    'a login needs no key': '-i: -A -a -K -k',
    'nothing is encrypted or compressed, and there is no display': '-4 -c: -m: -C -X -x -Y',
    'a command gets no terminal unless it asks for one': '-T',
  },
  ignored: '-6 -B: -b: -D: -E: -e: -F: -g -I: -L: -M -P: -R: -S: -v -y',
  notSimulated: '-O -Q -s -W -w',
};

/** Options may also stand between the destination and the command: this moves them to the front. */
function inOrder(args: readonly string[]): readonly string[] {
  const read = readFlags(SSH_FLAGS, args, { dialect: 'getopt', stops: true });
  if (read.kind !== 'flags') return args;
  const [target, ...rest] = read.flags.operands;
  const after = readFlags(SSH_FLAGS, rest, { dialect: 'getopt', stops: true });
  const command = after.kind === 'flags' ? after.flags.operands : [];
  const options = [...args.slice(0, -1 - rest.length), ...rest.slice(0, rest.length - command.length)];
  return target === undefined ? args : [...options, target, ...command];
}

/** In the words of BSD's getopt, which OpenSSH brings along. */
export function optionProblem({ problem, name, isShort }: FlagError): string {
  return `${problem === 'no-value' ? 'option requires an argument' : 'unknown option'} -- ${isShort ? name : '-'}`;
}

export const ssh: ShellCommand = {
  name: 'ssh',
  readsStdin(args) {
    const read = readFlags(SSH_FLAGS, inOrder(args), { dialect: 'getopt', stops: true });
    return read.kind === 'flags' && !['-n', '-f', '-N', '-G', '-V'].some(read.flags.has);
  },
  async run(args, io) {
    // A connection that is only for forwarding would do nothing at all.
    const read = readFlags(SSH_FLAGS, inOrder(args), { dialect: 'getopt', stops: true });
    const forward = read.kind === 'flags' && read.flags.has('-N') ? ['-L', '-R', '-D'].find(read.flags.has) : undefined;
    if (forward !== undefined) return notSimulated(io, `ssh -N ${forward}; use kubectl port-forward`);
    const refusal = (error: FlagError) => `${optionProblem(error)}\n${USAGE}`;
    const flags = commandFlags(io, 'ssh', SSH_FLAGS, inOrder(args), { stops: true, status: 255, refusal });
    if (typeof flags === 'number') return flags;
    if (flags.has('-V')) return fail(io, 'OpenSSH_10.0p2 Debian-7, OpenSSL 3.5.1 1 Jul 2025', 0);
    const [login, ...command] = flags.operands;
    if (login === undefined) return fail(io, USAGE, 255);
    const target = login.replace(/^[^@]*@/, '');
    const route = routeOf(io, 'ssh', flags, flags.get('-p'));
    const wantedUser = /^([^@]*)@/.exec(login)?.[1] ?? flags.get('-l') ?? route.user;
    if (flags.has('-G')) {
      io.stdout(
        `host ${target}\nuser ${wantedUser ?? io.user}\nhostname ${route.hostName ?? target}\nport ${route.port}\n`,
      );
      return 0;
    }
    if (flags.has('-f') && !flags.has('-N') && command.length === 0)
      return fail(io, 'Cannot fork into background without a command to execute.', 255);
    const report = (message: string, status: number) => (flags.has('-q') ? status : fail(io, message, status));
    const reached = await connect(io, target, route);
    if (typeof reached === 'string') return report(reached, io.signal.aborted ? INTERRUPTED : 255);
    const { host } = reached;
    if (host !== 'laptop') tellOfOtherUser(io, wantedUser);
    if (flags.has('-N')) {
      io.expect(() => 'endless');
      if (!flags.has('-f')) await io.gateway.wait(() => false, io.signal);
      return io.signal.aborted ? INTERRUPTED : 0;
    }
    if (flags.has('-f')) {
      const { hostName = target, jumps } = route;
      const words = ['-n', '-J', jumps.join() || 'none', hostName, '--', ...command];
      return io.runInPlace(`(ssh ${words.map(quote).join(' ')} &)`);
    }
    const user = host === 'laptop' ? 'kubernetes-admin' : 'root';
    const isLogin = command.length === 0 || (flags.has('-t') && ROOT_SHELL.test(command.join(' ')));
    if (isLogin && io.stdin === '') {
      const { enter } = io.memory;
      if (!io.isInteractive || !io.isTerminal || enter === undefined) {
        return report('Pseudo-terminal will not be allocated because stdin is not a terminal.', 0);
      }
      return io.gateway.waitOutside(enter({ kind: 'host', host, user }));
    }
    const machine = io.memory.open(host, user, io.gateway);
    io.expect(machine.outlook);
    const canPage = flags.has('-t') && io.isTerminal;
    const screen: Screen = { out: io.stdout, err: io.stderr, isFull: io.isOutputFull, follow: io.follow, canPage };
    const [script, stdin] = command.length === 0 ? [io.stdin, undefined] : [command.join(' '), io.stdin || undefined];
    return (await machine.runScript(script, screen, io.signal, stdin)).exitCode;
  },
  complete(words, io) {
    const word = words.at(-1) ?? '';
    if (words.length > 2) return [];
    return [...io.gateway.world.kernel.state.hosts.keys()].filter((name) => name !== io.host && name.startsWith(word));
  },
};
