import { createCommands } from '../../../../../src/ui/tutor/app/create-tutor.ts';
import type { Tutor } from '../../../../../src/ui/tutor/app/tutor.ts';
import type { Commands } from '../../../../../src/ui/tutor/core/channel.ts';
import { type Parts, type Spy, settle, stubTutor } from '../../stub-tutor.ts';

/** A command with its word or key and its argument, the parts of the tutor that it reads, and the calls that it makes. */
export type Row = [command: string, parts: Parts, calls: unknown[]];

/**
 * Carries out a command on a stub of the tutor.
 * @param line  such as `xray xray etcd`; `-` stands for no word
 * @param base  gives the usual parts; each of `changes` is merged into the part with its name, or removes it
 */
export async function callsOf(
  line: string,
  base: (spy: Spy) => Parts,
  changes: Parts,
  commandsOf: (tutor: Tutor) => Partial<Commands> = createCommands,
) {
  const { calls, tutor } = stubTutor((spy) => {
    const parts: Record<string, unknown> = { ...base(spy) };
    for (const [name, change] of Object.entries(changes))
      parts[name] = change && typeof change === 'object' ? { ...(parts[name] as object), ...change } : change;
    return parts;
  });
  const [name, how = '', ...argument] = line.split(' ');
  commandsOf(tutor)[name as keyof Commands]!(how === '-' ? '' : how, argument.join(' '));
  await settle();
  return calls;
}

/** @returns an object with a spy for each of these names */
export function spies(spy: Spy, names: string): object {
  return Object.fromEntries(names.split(' ').map((name) => [name, spy(name)]));
}
