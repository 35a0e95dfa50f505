/** Finds command lines that are written for a shell, but run without one. It serves containers, probes and hooks, and their trials. */

import type { Statement } from '../../core/finding.ts';
import { baseName } from './volumes.ts';

export interface CommandMistake {
  readonly says: Statement;
  /** The words as they were probably meant. */
  readonly meant: readonly string[];
}

/** A word that only a shell understands: `&`, `&&`, `|`, `||`, `;` or a redirection. */
const OPERATOR = /^(&&?|\|\|?|;|[12]?>>?|<|2>&1)$/;
const SHELL = /^(ba|a|da)?sh$/;
/** Kubernetes' `$(NAME)`, or the shell's `${NAME}` and `$NAME`. The name must begin in upper case. */
export const VARIABLE = /\$(?:\([A-Z]\w*\)|\{[A-Z]\w*\}|[A-Z][A-Z\d_]+\b)/;
/** A program and its arguments in one word: `sleep 3600`. */
const JOINED_PROGRAM = /^\S+ \S/;
/** A flag and its value in one word: `--port 80`. */
const JOINED_FLAG = /^--?[\w-]+ \S/;
/** Quotes, variables, operators, globs and line breaks: splitting at spaces would lose their meaning. */
const SHELL_SYNTAX = /["'$&|;<>*\n]/;
/** An entrypoint that runs its arguments: none at all, a script, or an init process. */
const WRAPPER = /^$|entrypoint|\.sh$|tini|init$/;
/** The shell's `-c`, alone or among other letters: `-ec`. */
const SCRIPT_FLAG = /^-[a-z]*c[a-z]*$/;
/** A script that reads its parameters: `$1`, `${1}`, `$@`, `$*`, `$#`. */
const PARAMETER = /\$\{?[\d@*#]/;
/** A word that needs no quotes in a shell. */
const PLAIN_WORD = /^[\w./:=,@%+-]+$/;
const KUBERNETES_VARIABLE = /\$\((\w+)\)/g;
/** What needs a backslash between double quotes. A `$` that begins an upper-case variable stays. */
const SPECIAL_IN_QUOTES = /["\\`]|\$(?!\{?[A-Z])/g;

/** @param error  of the program; a word with spaces is a mistake only if the error quotes it */
export function commandMistakeIn(words: readonly string[], error: string): CommandMistake | undefined {
  const script = scriptIndex(words);
  if (script !== undefined) return afterScript(words, script);
  // `find -exec` ends with a semicolon of its own.
  const sign = words.includes('-exec') ? undefined : words.find((word) => OPERATOR.test(word));
  if (sign !== undefined) return { says: { kind: 'onlyArgument', sign }, meant: throughShell(words) };
  const isJoined = (word: string, index: number) => (index === 0 ? JOINED_PROGRAM : JOINED_FLAG).test(word);
  // An error about a flag may quote it without its dashes.
  const word = words.find((each, index) => isJoined(each, index) && error.includes(each.replace(/^-+/, '').trim()));
  if (word === undefined) return undefined;
  const needsShell = words.length === 1 && SHELL_SYNTAX.test(word);
  const meant = needsShell ? ['sh', '-c', word] : words.flatMap((each) => (each === word ? word.split(/ +/) : each));
  return { says: { kind: 'oneWord', word }, meant };
}

/** Whether the arguments begin with a program, although the entrypoint is one already. A wrapper script runs its arguments. */
export function repeatsProgram([program = '']: readonly string[], [first = '']: readonly string[]): boolean {
  return !WRAPPER.test(program) && (baseName(first) === baseName(program) || SHELL.test(baseName(first)));
}

/** The place of SCRIPT in `sh -c SCRIPT`. */
export function scriptIndex(words: readonly string[]): number | undefined {
  const shell = words.findIndex((word) => SHELL.test(baseName(word)));
  const flag = words.findIndex((word, index) => index > shell && SCRIPT_FLAG.test(word));
  if (shell < 0 || flag < 0 || !words[shell + 1]?.startsWith('-')) return undefined;
  // In `sh -ceo pipefail SCRIPT`, `pipefail` is the value of `-o`.
  const script = words.findIndex((word, index) => index > flag && !word.startsWith('-') && word !== 'pipefail');
  return script < 0 ? undefined : script;
}

/** The words after a script are only its parameters. */
function afterScript(words: readonly string[], index: number): CommandMistake | undefined {
  const [script = '', ...rest] = words.slice(index);
  if (rest.length === 0 || PARAMETER.test(script)) return undefined;
  const areCommands = [script, ...rest].every((word) => word.includes(' '));
  const whole = areCommands ? [script, ...rest].join('\n') : [script, ...rest.map(quoted)].join(' ');
  return { says: { kind: 'onlyFirstWord', script }, meant: [...words.slice(0, index), whole] };
}

export function throughShell(words: readonly string[]): readonly string[] {
  return ['sh', '-c', words.map(quoted).join(' ')];
}

/** Operators and variables keep their meaning for the shell. */
function quoted(word: string): string {
  if (OPERATOR.test(word) || PLAIN_WORD.test(word)) return word;
  const forShell = word.replace(KUBERNETES_VARIABLE, (_, name) => `\${${name}}`);
  return `"${forShell.replace(SPECIAL_IN_QUOTES, '\\$&')}"`;
}
