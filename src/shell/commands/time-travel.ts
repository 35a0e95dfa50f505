/** `rewind`, `fork` and `share`: go back in time, try something in a copy, and export the session. */

import { quote } from '../bash-text.ts';
import { fail, type ShellCommand } from '../command.ts';
import { createGateway } from '../gateway.ts';
import { ownWords } from '../own-messages.ts';
import { sessionToText } from '../session-text.ts';
import { durationMs } from './clock.ts';

const rewind: ShellCommand = {
  name: 'rewind',
  run(args, io) {
    const ms = durationMs(args.join(''));
    if (ms === undefined || ms <= 0) return fail(io, 'rewind: say by how much: rewind 30s', 2);
    const { world } = io.gateway;
    const from = world.now;
    const to = Math.max(0, from - ms * 1_000);
    world.rewind(to);
    io.stdout(
      `${ownWords(io.memory.language()).wentBack((world.now / 1e6).toFixed(3), ((from - world.now) / 1e6).toFixed(3))}\n`,
    );
    return 0;
  },
};

const fork: ShellCommand = {
  name: 'fork',
  async run(args, io) {
    if (args.length === 0)
      return fail(
        io,
        "usage: fork COMMAND…: runs it in a copy of the cluster and throws the copy away: fork 'kubectl delete node node-1; sleep 60; kubectl get pods'",
        2,
      );
    const copy = createGateway(io.gateway.world.fork());
    const machine = io.memory.open(io.host, io.user, copy);
    const line = args.length === 1 ? (args[0] ?? '') : args.map(quote).join(' ');
    const { exitCode } = await machine.run(
      `cd ${quote(io.cwd)}; ${line}`,
      { out: (text) => io.stdout(text), err: (text) => io.stderr(text) },
      io.signal,
      { isScript: true },
    );
    return exitCode;
  },
};

const share: ShellCommand = {
  name: 'share',
  async run(_args, io) {
    io.stdout(`${await sessionToText(io.gateway.world.save(), io.memory.brotli)}\n`);
    return 0;
  },
};

export const timeTravel: readonly ShellCommand[] = [rewind, fork, share];
