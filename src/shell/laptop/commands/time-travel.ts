/** `rewind`, `fork` and `share`: go back in time, try something in a copy, and export the session. */

import { type CommandIo, fail, type ShellCommand } from '../context/command.ts';
import { createGateway } from '../gateway/gateway.ts';
import { sessionToText } from '../sessions/session-text.ts';
import { describeRevealed, needsConsent, sharedSession } from '../sessions/shared-session.ts';
import { INTERRUPTED } from '../terminals/ctrl-c.ts';
import { quote } from '../text/bash-text.ts';
import { isYes, ownWords } from '../text/own-words.ts';
import { durationMs } from './clock.ts';
import { helpText } from './shared/own-help.ts';

const rewind: ShellCommand = {
  name: 'rewind',
  async run(args, io) {
    const ms = durationMs(args.join(''));
    if (ms === undefined || ms <= 0) return fail(io, 'rewind: expected a duration, for example: rewind 30s', 2);
    const { world } = io.gateway;
    const from = world.now;
    const to = Math.max(0, from - ms * 1_000);
    // The nearest keyframe may be hours earlier, so a copy runs from there in pieces.
    const pieces = world.forkInPieces(to);
    let piece = pieces.next();
    for (; piece.done !== true; piece = pieces.next()) {
      await io.gateway.takeTurn();
      if (io.signal.aborted) return INTERRUPTED;
    }
    io.memory.home.sync();
    world.become(piece.value);
    io.memory.home.sync();
    const seconds = Math.round((from - world.now) / 1_000) / 1_000;
    io.stdout(`${ownWords(io.memory.language()).wentBack(seconds, elapsed(world.now))}\n`);
    return 0;
  },
};

/** @returns `2:45`, or `1:02:45` from one hour on */
function elapsed(us: number): string {
  const seconds = Math.floor(us / 1e6);
  const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  return parts
    .slice(seconds < 3600 ? 1 : 0)
    .map((part, index) => String(part).padStart(index === 0 ? 1 : 2, '0'))
    .join(':');
}

const fork: ShellCommand = {
  name: 'fork',
  async run(args, io) {
    if (args.length === 0) return fail(io, helpText('fork', io.memory.language()), 2);
    const copy = createGateway(io.gateway.world.fork());
    const machine = io.memory.open(io.host, io.user, copy);
    const line = args.length === 1 ? (args[0] ?? '') : args.map(quote).join(' ');
    const { unattended } = io.memory;
    const before = unattended.length;
    const screen = { out: io.stdout, err: io.stderr };
    const { exitCode } = await machine.runScript(`cd ${quote(io.cwd)}; ${line}`, screen, io.signal);
    for (const each of unattended.splice(before)) each.hangUp();
    return exitCode;
  },
};

const share: ShellCommand = {
  name: 'share',
  async run(args, io) {
    const language = io.memory.language();
    if (args.some((word) => word !== '--with-secrets')) return fail(io, helpText('share', language), 2);
    const words = ownWords(language).share;
    const { revealed, session } = sharedSession(io.gateway.world, io.memory.home.used);
    const names = describeRevealed(revealed, language);
    const asks = needsConsent(revealed) && args.length === 0;
    // The long text would push the names off the screen.
    const namesLast = io.isInteractive && io.isTerminal && !asks;
    if (!namesLast) io.stderr(names);
    if (asks && !(io.isInteractive && io.memory.enter)) return fail(io, words.refused);
    if (asks && !(await agrees(io, words.question))) return fail(io, words.declined);
    io.stdout(`${await sessionToText(session, io.memory.brotli)}\n`);
    if (namesLast) io.stderr(names);
    return 0;
  },
};

async function agrees({ gateway, memory }: CommandIo, question: string): Promise<boolean> {
  const { enter } = memory;
  if (enter === undefined) return false;
  const answer = new Promise<string | undefined>((answered) => void enter({ kind: 'question', question, answered }));
  return isYes((await gateway.waitOutside(answer)) ?? '');
}

export const timeTravel: readonly ShellCommand[] = [rewind, fork, share];
