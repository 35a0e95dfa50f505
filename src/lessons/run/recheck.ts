/** The end of a solved lesson: one sentence to keep, and the command that failed before, now working. */

import type { World } from '../../sim/cluster/world.ts';
import type { Language } from '../../sim/lib/language.ts';
import type { Lesson, LessonText } from '../format/lesson/lesson.ts';
import { enter } from '../start/prepare.ts';
import { commandsIn, withoutCommands } from '../texts/commands-in.ts';

export interface Recheck {
  readonly command: string;
  /** Standard output and standard error, as a terminal shows them. */
  readonly output: string;
}

/** A command that still runs after this virtual time is interrupted and counts as failed. */
const LIMIT_US = 60_000_000;
/** The same in rounds of the shell, because a loop that waits for nothing uses hardly any virtual time. */
const LIMIT_ROUNDS = 2_000;
/** One `kubectl get` or `curl`, without a pipe, a redirection or a second command. */
const READING_COMMAND = /^(kubectl get|curl) [^;&|<>]*$/;

/** The prose of `## success` as Markdown; '' if the lesson has none. */
export function sentenceToKeep({ success = '' }: LessonText): string {
  return withoutCommands(success).trim();
}

/**
 * Runs the command of `## success` in a private copy of the world. Without one, it runs the first reading command of the first step with commands.
 * @returns undefined if there is no such command, or if it fails or prints nothing; never rejects
 */
export async function runRecheck(lesson: Lesson, world: World, language: Language): Promise<Recheck | undefined> {
  const text = lesson.texts[language];
  const firstCommands = lesson.steps.map(({ id }) => commandsIn(text.steps[id] ?? '')).find(({ length }) => length > 0);
  const command = commandsIn(text.success ?? '')[0] ?? firstCommands?.find((line) => READING_COMMAND.test(line));
  if (command === undefined) return undefined;
  const { isOk, output } = await runInCopy(world, command);
  return isOk && output !== '' ? { command, output } : undefined;
}

/**
 * For `verify`: call it after a solution has met the goals. Neither world changes.
 * @param broken    the world at the start of the lesson
 * @param repaired  the world in which the goals are met
 * @returns         why the command of `## success` does not show the repair; undefined if it does, or if the lesson has no such command
 */
export async function recheckProblem(
  lesson: Pick<Lesson, 'texts'>,
  broken: World,
  repaired: World,
): Promise<string | undefined> {
  for (const command of new Set(
    Object.values(lesson.texts).flatMap(({ success = '' }) => commandsIn(success)[0] ?? []),
  )) {
    const after = await runInCopy(repaired, command);
    if (!after.isOk) return `${command}: fails after the repair: ${after.output.split('\n')[0]}`;
    if (after.output === '') return `${command}: prints nothing after the repair`;
    if (after.output === (await runInCopy(broken, command)).output)
      return `${command}: prints the same before and after the repair`;
  }
  return undefined;
}

async function runInCopy(world: World, command: string): Promise<{ isOk: boolean; output: string }> {
  let output = '';
  const write = (text: string) => {
    output += text;
  };
  const interrupt = new AbortController();
  try {
    const { gateway, shell } = enter(world.fork());
    gateway.alarm(gateway.world.now + LIMIT_US, () => interrupt.abort());
    gateway.alarmAfterRounds(LIMIT_ROUNDS, () => interrupt.abort());
    const { exitCode } = await shell.runScript(command, {
      screen: { out: write, err: write },
      signal: interrupt.signal,
    });
    return { isOk: exitCode === 0 && !interrupt.signal.aborted, output: output.trimEnd() };
  } catch (error) {
    return { isOk: false, output: String(error) };
  }
}
