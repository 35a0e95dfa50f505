/** Prints commands as `set -x` does. */
import { expandText } from './expand.ts';
import { promptWord } from './parsed-word.ts';
import { traced } from './quoting.ts';
import { write } from './streams.ts';
import { type CommandFrame, newWords, type Run } from './task.ts';
import { getVariable } from './variables.ts';

export function trace(run: Run, { node, words }: CommandFrame): void {
  const { task } = run;
  const assigned = (node?.assignments ?? []).map(({ name }) => `${name}=${traced(task, getVariable(run, name) ?? '')}`);
  const all = words.fields.map((field) => traced(task, field));
  if (!task.isBash) {
    showTrace(run, [...assigned, ...all].join(' '));
    return;
  }
  for (const one of assigned) showTrace(run, one);
  if (all.length > 0) showTrace(run, all.join(' '));
}

/** Prints a line of `set -x`. The first character of `$PS4` is repeated for each level of command substitution. */
export function showTrace(run: Run, text: string): void {
  const { task } = run;
  const sign = task.vars.get('PS4') ?? '+ ';
  const depth = task.isBash ? task.depth : 0;
  write(run, `${sign.slice(0, 1).repeat(depth)}${expandText(run, newWords(), promptWord(sign))}${text}\n`, 2);
}
