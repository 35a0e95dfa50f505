/** The operators of parameter expansion that make a text from one value: `${x:1:2}`, `${x#a}`, `${x/a/b}`, `${x^^}`, `${x@Q}`. */

import { byteLength, joinedBytes, sliceBytes, splitBytes } from '../../lib/bytes.ts';
import { decodedPrompt } from '../interactive/prompt.ts';
import { promptWord } from '../parse/parsed-word.ts';
import type { ParameterOperation, WordNode } from '../parse/tree.ts';
import { ShellError, type Task } from '../task.ts';
import { unescaped } from '../tools/text/escapes.ts';
import type { Expansion } from './expansion.ts';
import { matches, patternFlags } from './pattern.ts';
import { quoted } from './quoting.ts';
import { removePattern, replacePattern } from './remove-pattern.ts';
import { attributesOf, hasCharacters } from './variables.ts';

type Change = (value: string) => string;
type Operation<Type> = Extract<ParameterOperation, { type: Type }>;

/** Expands the operands once, for any number of values. */
export function transformation(expansion: Expansion, operation: ParameterOperation, name: string): Change {
  const { task } = expansion.run;
  switch (operation.type) {
    case 'Length':
      return (value) => String(lengthOf(task, value));
    case 'Substring':
      return substring(expansion, operation, name);
    case 'PatternRemoval': {
      const { side, greedy } = operation;
      // busybox matches bytes here.
      return withPattern(
        expansion.nested(operation.pattern, 'pattern'),
        task.isBash && hasCharacters(task),
        (value, pattern) => removePattern(value, pattern, patternFlags(task), side === 'prefix', greedy),
      );
    }
    case 'PatternReplacement':
      return replacement(expansion, operation);
    case 'CaseModification':
      return caseChange(expansion, operation);
    case 'Transform':
      return rewriting(expansion, operation.operator, name);
  }
  throw badSubstitution(task, name);
}

export function badSubstitution({ isBash }: Task, text: string): ShellError {
  return new ShellError(isBash ? `\${${text}}: bad substitution` : 'syntax error: bad substitution');
}

const SURROGATE = /[\ud800-\udfff]/;

function lengthOf(task: Task, text: string): number {
  if (!hasCharacters(task)) return byteLength(text);
  return SURROGATE.test(text) ? [...text].length : text.length;
}

function substring(expansion: Expansion, operation: Operation<'Substring'>, name: string): Change {
  const { task } = expansion.run;
  const offset = expansion.arithmetic(operation.offset, `${name}: `);
  const length = operation.length === null ? undefined : expansion.arithmetic(operation.length, `${name}: `);
  return (value) => {
    const size = lengthOf(task, value);
    const from = offset < 0 ? size + offset : offset;
    if (from < 0 || from > size) return '';
    const to = length === undefined ? size : length < 0 ? size + length : from + length;
    if (to < from && task.isBash) throw new ShellError(`${operation.length?.text}: substring expression < 0`);
    if (to < from) return value.slice(from);
    if (size === value.length) return value.slice(from, to);
    return hasCharacters(task) ? [...value].slice(from, to).join('') : sliceBytes(value, from, to);
  };
}

/** @param inCharacters  otherwise `?` matches a byte */
function withPattern(
  pattern: string,
  inCharacters: boolean,
  change: (value: string, pattern: string) => string,
): Change {
  return (value) =>
    inCharacters || byteLength(value) === value.length
      ? change(value, pattern)
      : joinedBytes(change(splitBytes(value), splitBytes(pattern)));
}

function replacement(expansion: Expansion, operation: Operation<'PatternReplacement'>): Change {
  const { task } = expansion.run;
  const given = expansion.nested(operation.pattern, 'pattern');
  const texts = operation.replacement === null ? [''] : replacementTexts(expansion, operation.replacement);
  const where = operation.anchor ?? (operation.all ? 'all' : 'first');
  return withPattern(given, hasCharacters(task), (value, pattern) =>
    replacePattern(value, pattern, patternFlags(task, 'nocasematch'), where, texts),
  );
}

/** In bash, an unquoted `&` in the replacement stands for the match. @returns the texts between them */
function replacementTexts(expansion: Expansion, word: WordNode): string[] {
  if (!expansion.run.task.isBash) return [expansion.nested(word, 'text')];
  const texts = [''];
  for (const piece of expansion.nested(word, 'replacement').split(/(\\[\\&]|&)/)) {
    if (piece === '&') texts.push('');
    else texts[texts.length - 1] += piece === '\\&' || piece === '\\\\' ? piece.slice(1) : piece;
  }
  return texts;
}

function caseChange(expansion: Expansion, { pattern, direction, all }: Operation<'CaseModification'>): Change {
  const only = pattern === null ? '' : expansion.nested(pattern, 'pattern');
  const letters = hasCharacters(expansion.run.task) ? /\p{L}/gu : /[A-Za-z]/g;
  return (value) =>
    value.replace(letters, (char, at: number) => {
      const changed = direction === 'upper' ? char.toUpperCase() : char.toLowerCase();
      const isChosen = (all || at === 0) && (only === '' || matches(char, only));
      return isChosen && changed.length === char.length ? changed : char;
    });
}

/** The operators of `${x@Q}`, `${x@U}` and so on. */
function rewriting(expansion: Expansion, operator: string, name: string): Change {
  const { run } = expansion;
  switch (operator) {
    case 'Q':
    case 'K':
    case 'k':
      return quoted;
    case 'E':
      return (value) =>
        unescaped(value, {
          unicode: 'characters',
          other: (letter) => (`'"?`.includes(letter) ? letter : `\\${letter}`),
        });
    case 'P':
      return (value) => expansion.nested(promptWord(decodedPrompt(run, value, true)), 'text');
    case 'U':
    case 'u':
    case 'L': {
      const direction = operator === 'L' ? 'lower' : 'upper';
      return caseChange(expansion, { type: 'CaseModification', direction, all: operator !== 'u', pattern: null });
    }
    case 'a':
      return () => attributesOf(run.task, name);
    default:
      throw badSubstitution(run.task, `${name}@${operator}`);
  }
}
