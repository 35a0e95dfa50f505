/**
 * Composes a command word by word, for a learner without a keyboard. The choices for the next word come from the commands that the lesson has
 * in any step, right or wrong, and from the shell's completion. They are sorted, so their order tells nothing.
 */

import type { Lesson } from '../../../../lessons/format/lesson/lesson.ts';
import { commandsIn, withoutCommands } from '../../../../lessons/texts/commands-in.ts';
import { beforePlaceholder, isCommand, isPlaceholder } from '../../../../lessons/texts/commands-in-prose.ts';
import { isOutermost, laptopPlace, type ShellPlace } from '../../../../shell/laptop/terminals/place.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { commandsOf } from './split-line.ts';

export interface Choices {
  /** They hold only while the prompt has this line. */
  readonly line: string;
  readonly words: readonly string[];
}

export interface Sources {
  /** The commands of the lesson. */
  readonly commands: readonly string[];
  /** The shell's candidates for the word after the line. */
  readonly completions: readonly string[];
  readonly lastOutput: string;
  /** Where the line will run; the laptop unless given. */
  readonly place?: ShellPlace;
}

/** More of the shell's candidates would bury the words of the lesson. */
const mostAlternatives = 10;
const mostChoices = 60;
const digits = [...'0123456789'];
/** Stands for a word that the learner must find out. */
export const computed = '$COMPUTED';

/** The debrief is left out, because its commands are about real clusters. */
export function commandsOfLesson({ steps, texts }: Lesson, language: Language): string[] {
  const { hints, steps: stepTexts } = texts[language];
  const markdown = [...steps.slice(0, -1).map(({ id }) => stepTexts[id] ?? ''), ...Object.values(hints)];
  const fixes = steps.flatMap(({ decoys = [], solution = [] }) => [...solution, ...decoys.flat()]);
  return [...markdown.flatMap(commandsOfText), ...fixes];
}

/** Also those in a sentence, and the examples in a block of plain text. */
export function commandsOfText(markdown: string): string[] {
  const prose = withoutCommands(markdown);
  const spans = [...prose.matchAll(/`([^`\n]+)`/g)].map(([, code = '']) => code);
  const examples = [...prose.matchAll(/^```text\n(.*?)^```/gms)].flatMap(([, block = '']) => block.split('\n'));
  return [...commandsIn(markdown), ...[...spans, ...examples].filter(isCommand)];
}

/** @returns the line at which composing goes on after a tap on this command */
export function startOf(command: string): string {
  return beforePlaceholder(command) ?? (/(^|[ =/])$/.test(command) ? command : `${command} `);
}

export function withWord(line: string, word: string): string {
  return line + (/[=/]$/.test(word) ? word : `${word} `);
}

export function withoutLastWord(line: string): string {
  const last = wordsOf(commandsOf(line).at(-1)?.words ?? []).at(-1) ?? '';
  return line.slice(0, line.lastIndexOf(last));
}

export function choicesAfter(line: string, sources: Sources): string[] {
  const { commands, completions, lastOutput, place = laptopPlace } = sources;
  const typed = wordsOf(commandsOf(line).at(-1)?.words ?? []);
  const all = formsAt(place, commands.flatMap(formsOf));
  const forms = formsLike(typed, all);
  // A flag or a key has the values that it has in any command.
  const values = line.endsWith('=') ? all.flatMap((form) => form.filter((_, at) => form[at - 1] === typed.at(-1))) : [];
  const next = [...forms.flatMap((form) => form[typed.length] ?? []), ...values];
  const literal = next.filter((word) => !isOpen(word));
  const hasOpenWord = literal.length < next.length;
  if (literal.some((word) => digits.includes(word))) return sorted([...digits, ...literal]);
  // The shell completes on the laptop, also after `ssh MACHINE`.
  const local = typed[0] === 'ssh' && typed.length > 1 ? [] : completions;
  if (forms.length === 0) return sorted(local);
  if (literal.length === 0) return sorted(!hasOpenWord ? [] : local.length > 0 ? local : firstColumnOf(lastOutput));
  // Where the shell knows no candidates, it offers files.
  const areAlternatives = local.length <= mostAlternatives && local.some((word) => literal.includes(word));
  return sorted(areAlternatives ? [...literal, ...local] : literal);
}

/** A container knows only what the lesson runs with `exec`, and a node also what it runs with `ssh`. `exit` leaves both. */
function formsAt(place: ShellPlace, forms: readonly string[][]): readonly string[][] {
  if (isOutermost(place)) return forms;
  const inner =
    place.kind === 'container'
      ? forms.flatMap(commandOfExec)
      : forms.map((form) => (form[0] === 'ssh' ? form.slice(2) : form));
  return [...inner, ['exit']];
}

/** @returns no command or one. A further shell would only need a further `exit` */
function commandOfExec(form: readonly string[]): string[][] {
  const command = form[1] === 'exec' && form.includes('--') ? form.slice(form.indexOf('--') + 1) : [];
  return /^(|sh|bash)$/.test(command[0] ?? '') ? [] : [command];
}

function sorted(words: readonly string[]): string[] {
  return [...new Set(words)].sort().slice(0, mostChoices);
}

/** The learner must find this word out. */
export function isOpen(word: string): boolean {
  return word.startsWith('$') || word === 'N' || isPlaceholder(word);
}

/** A flag's value is a word of its own: `--replicas=` and `3`. A placeholder such as `KEY=VALUE` stays whole, so that no part of it is offered. */
function wordsOf(words: readonly string[]): string[] {
  const isWhole = (word: string) =>
    /^['"]/.test(word) || word.slice(beforePlaceholder(word)?.length ?? Infinity).includes('=');
  return words.flatMap((word) => (isWhole(word) ? word : word.split(/(?<==)(?=[^=]+$)/)));
}

/** @returns the words of each command in the line, without those that only filter its output */
export function formsOf(line: string): string[][] {
  const plain = line.replace(/\$\([^)]*\)/g, () => computed).replace(/^(ssh \S+) '([^']*)'$/, '$1 $2');
  return commandsOf(plain)
    .filter(({ before, words }) => isCommand(words.join(' ')) && !before.trimEnd().endsWith('|'))
    .map(({ words }) => wordsOf(withNamespaceLast(words)));
}

function withNamespaceLast(words: readonly string[]): readonly string[] {
  return words[1] === '-n' ? [...words.slice(0, 1), ...words.slice(3), ...words.slice(1, 3)] : words;
}

/** @returns the forms that begin with these words; else those that differ in one operand, such as the machine or the object's name */
function formsLike(typed: readonly string[], forms: readonly string[][]): string[][] {
  const isValue = (form: readonly string[], index: number) =>
    form[index - 1]?.endsWith('=') && form[index - 1] === typed[index - 1];
  const differences = (form: readonly string[]) =>
    typed.flatMap((word, index) =>
      word === form[index] || isOpen(form[index] ?? '') || isValue(form, index) ? [] : index,
    );
  const firstOperand = typed[0] === 'ssh' ? 1 : 2;
  const isNear = (form: readonly string[]) => {
    const [index = 0, ...others] = differences(form);
    return others.length === 0 && index >= firstOperand && index < form.length;
  };
  const same = forms.filter((form) => differences(form).length === 0);
  return same.some((form) => form.length > typed.length) ? same : [...same, ...forms.filter(isNear)];
}

/** A name or an ID that the last command has listed below the head of its table. */
function firstColumnOf(output: string): string[] {
  return output
    .split('\n')
    .slice(1)
    .flatMap((row) => /^\w[\w.-]*(?= {2})/.exec(row) ?? []);
}
