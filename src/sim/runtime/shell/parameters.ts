/** Parameter expansion: `$name`, `${name:-word}`, `${name[@]}` and all other forms. */

import { byteLength, bytesOf, joinedBytes, textOfByte } from '../../api/bytes.ts';
import { steadyRegex } from '../../api/regex/steady-regex.ts';
import { itemsOf, keysOf, valuesOf } from './arrays.ts';
import type { Expansion } from './expansion.ts';
import { patternRegex, sourceOf } from './pattern.ts';
import { quoted } from './quoting.ts';
import { removed } from './remove-pattern.ts';
import type { ArithmeticExpressionNode, ParameterExpansionPart, WordNode } from './syntax/tree.ts';
import { type Items, type Run, ShellError } from './task.ts';
import { type Place, placeOf, refuseUnset, setVariable } from './values.ts';
import { getVariable, separator } from './variables.ts';

export function expandParameter(expansion: Expansion, part: ParameterExpansionPart, isQuoted: boolean): void {
  const { run } = expansion;
  const { parameter: name, operation } = part;
  const { task } = run;
  if (operation?.type === 'ArrayKeys') {
    addValues(expansion, keysOf(itemsOf(task, operation.array)), operation.star ? '*' : '@', isQuoted);
    return;
  }
  if (operation?.type === 'VarNamePrefix') {
    const names = [...task.vars.keys(), ...task.arrays.keys()].filter((one) => one.startsWith(operation.prefix)).sort();
    addValues(expansion, names, operation.star ? '*' : '@', isQuoted);
    return;
  }
  if (operation?.type === 'Indirection') {
    const target = valueAt(expansion, name) ?? '';
    if (!/^(?:[A-Za-z_]\w*(?:\[.*\])?|\d+|[@*#?$!-])$/s.test(target))
      throw new ShellError(`${target}: invalid variable name`);
    expandParameter(expansion, { ...part, parameter: target, operation: operation.innerOp ?? null }, isQuoted);
    return;
  }
  const place = name.endsWith(']') ? placeIn(expansion, name) : undefined;
  const all = place === undefined ? (name === '@' || name === '*' ? name : undefined) : place.all;
  if (all !== undefined) {
    const items = place === undefined ? undefined : itemsOf(task, place.name);
    const values = items === undefined ? task.args : valuesOf(items);
    if (operation?.type === 'Length') {
      expansion.addText(String(values.length), true);
      return;
    }
    if (operation === null || values.length > 0) {
      addValues(expansion, changedValues(expansion, values, items, operation), all, isQuoted);
      return;
    }
  }
  const value = place === undefined ? getVariable(run, name) : itemsOf(task, place.name).values.get(place.key);
  const give = (text: string) => {
    if (isQuoted) expansion.addText(text, true);
    else expansion.addExpanded(text);
  };
  const giveWord = (word: WordNode | null) => {
    for (const inner of word?.parts ?? []) expansion.add(inner, isQuoted, true);
  };
  switch (operation?.type) {
    case 'DefaultValue':
      if (value === undefined || (operation.checkEmpty && value === '')) giveWord(operation.word);
      else give(value);
      return;
    case 'UseAlternative':
      if (value !== undefined && !(operation.checkEmpty && value === '')) giveWord(operation.word);
      return;
    case 'AssignDefault': {
      if (value !== undefined && !(operation.checkEmpty && value === '')) {
        give(value);
        return;
      }
      const assigned = expansion.nested(operation.word, 'text');
      setVariable(run, name, assigned);
      give(assigned);
      return;
    }
    case 'ErrorIfUnset': {
      if (value !== undefined && !(operation.checkEmpty && value === '')) {
        give(value);
        return;
      }
      const why = operation.word === null ? '' : expansion.nested(operation.word, 'text');
      throw new ShellError(
        `${name}: ${why === '' ? `parameter not set${operation.checkEmpty ? ' or null' : ''}` : why}`,
        task.isBash ? 127 : 2,
      );
    }
  }
  if (value === undefined && task.options.includes('u') && name !== '@' && name !== '*') refuseUnset(task, name);
  if (operation?.type === 'Transform' && value === undefined) return;
  give(operation === null ? (value ?? '') : transformed(expansion, value ?? '', operation, name));
}

function placeIn(expansion: Expansion, name: string): Place {
  return placeOf(expansion.run, name, (word) => expansion.nested(word, 'text'));
}

function valueAt(expansion: Expansion, name: string): string | undefined {
  if (!name.endsWith(']')) return getVariable(expansion.run, name);
  const { name: array, key } = placeIn(expansion, name);
  return itemsOf(expansion.run.task, array).values.get(key);
}

type Operation = NonNullable<ParameterExpansionPart['operation']>;

/** @param items  undefined if the values are the positional parameters */
function changedValues(
  expansion: Expansion,
  values: readonly string[],
  items: Items | undefined,
  operation: Operation | null,
): readonly string[] {
  if (operation === null || ['DefaultValue', 'ErrorIfUnset', 'AssignDefault'].includes(operation.type)) return values;
  if (operation.type !== 'Substring') return values.map((value) => transformed(expansion, value, operation));
  // `${@:2}` counts from 1, because `$0` comes first.
  const all = items === undefined ? [expansion.run.task.name, ...values] : values;
  const keys = items === undefined || items.isNamed ? all.map((_value, index) => index) : keysOf(items).map(Number);
  const end = (keys.at(-1) ?? -1) + 1;
  const offset = Number(expansion.arithmetic(operation.offset));
  const from = offset < 0 ? end + offset : offset;
  const length = operation.length === null ? all.length : Number(expansion.arithmetic(operation.length));
  if (from < 0) return [];
  const first = keys.findIndex((key) => key >= from);
  return first < 0 ? [] : all.slice(first, first + length);
}

/** `"$@"` produces one field per value; in a text, the values are joined. */
function addValues(expansion: Expansion, values: readonly string[], sign: '@' | '*', isQuoted: boolean): void {
  if (expansion.mode !== 'fields' || (isQuoted && sign === '*')) {
    expansion.addText(values.join(sign === '*' ? separator(expansion.run.task) : ' '), isQuoted);
    return;
  }
  for (const [index, value] of values.entries()) {
    if (index > 0) expansion.endField();
    if (isQuoted) expansion.addText(value, true);
    else expansion.addExpanded(value);
  }
}

function transformed(expansion: Expansion, value: string, operation: Operation, name = ''): string {
  switch (operation.type) {
    case 'Length':
      return String(lengthOf(expansion.run.task, value));
    case 'Substring': {
      const chars = hasCharacters(expansion.run.task) ? [...value] : Array.from(bytesOf(value), textOfByte);
      const place = (expression: ArithmeticExpressionNode) => Number(expansion.arithmetic(expression, `${name}: `));
      const offset = place(operation.offset);
      const from = offset < 0 ? Math.max(0, chars.length + offset) : offset;
      if (operation.length === null) return joinedBytes(chars.slice(from).join(''));
      const length = place(operation.length);
      return joinedBytes(chars.slice(from, length < 0 ? length : from + length).join(''));
    }
    case 'PatternRemoval':
      return removed(
        value,
        expansion.nested(operation.pattern, 'pattern'),
        operation.side === 'prefix',
        operation.greedy,
      );
    case 'PatternReplacement': {
      const pattern = expansion.nested(operation.pattern, 'pattern');
      const replacement = operation.replacement === null ? '' : replacementOf(expansion, operation.replacement);
      const source = sourceOf(pattern);
      // An empty pattern matches only at an anchor: the beginning or the end.
      if (source === '' && operation.anchor === null) return value;
      const anchored =
        operation.anchor === 'start' ? `^(?:${source})` : operation.anchor === 'end' ? `(?:${source})$` : source;
      return value.replace(steadyRegex(anchored, operation.all ? 'gsu' : 'su'), (all) =>
        replacement.replaceAll(MATCH, all),
      );
    }
    case 'CaseModification': {
      if (!expansion.run.task.isBash) throw new ShellError('syntax error: bad substitution');
      const only = operation.pattern === null ? undefined : patternRegex(patternText(expansion, operation.pattern));
      const change = (char: string) =>
        only?.test(char) === false ? char : operation.direction === 'upper' ? char.toUpperCase() : char.toLowerCase();
      return [...value].map((char, index) => (operation.all || index === 0 ? change(char) : char)).join('');
    }
    case 'Transform':
      if (!expansion.run.task.isBash) throw new ShellError('syntax error: bad substitution');
      return rewritten(expansion.run, value, operation.operator, name);
    case 'BadSubstitution':
      throw new ShellError(
        expansion.run.task.isBash ? `\${${operation.text}}: bad substitution` : 'syntax error: bad substitution',
      );
    default:
      throw new ShellError('syntax error: bad substitution');
  }
}

/** busybox always counts characters; bash counts bytes unless the locale is UTF-8. */
export function hasCharacters({ isBash, vars }: Run['task']): boolean {
  return !isBash || /utf-?8/i.test(vars.get('LC_ALL') || vars.get('LC_CTYPE') || vars.get('LANG') || '');
}

function lengthOf(task: Run['task'], text: string): number {
  if (!hasCharacters(task)) return byteLength(text);
  return /[\ud800-\udfff]/.test(text) ? [...text].length : text.length;
}

/** The parser reads the pattern of `${x^^[ab]}` as plain text. */
function patternText(expansion: Expansion, word: WordNode): string {
  const [only] = word.parts;
  return only?.type === 'Literal' ? only.value : expansion.nested(word, 'pattern');
}

/** In bash, an unquoted `&` in the replacement stands for the match; this character marks its place. */
const MATCH = '\ue026';

function replacementOf(expansion: Expansion, word: WordNode): string {
  if (!expansion.run.task.isBash) return expansion.nested(word, 'text');
  return word.parts
    .map((part) => {
      const text = expansion.nested({ type: 'Word', parts: [part] }, 'text');
      const isPlain = part.type === 'Literal' || part.type === 'ParameterExpansion';
      return isPlain ? text.replace(/(?<!\\)&/g, MATCH).replaceAll('\\&', '&') : text;
    })
    .join('');
}

/** The operators of `${x@Q}`, `${x@U}` and so on. */
function rewritten({ task }: Run, value: string, operator: string, name: string): string {
  switch (operator) {
    case 'Q':
      return quoted(value);
    case 'U':
      return value.toUpperCase();
    case 'L':
      return value.toLowerCase();
    case 'u':
      return value.slice(0, 1).toUpperCase() + value.slice(1);
    case 'A':
      return `${name}=${quoted(value)}`;
    case 'a':
      return `${task.arrays.has(name) ? 'a' : ''}${task.kinds.get(name) ?? ''}${task.readonlys.has(name) ? 'r' : ''}${task.exported.has(name) ? 'x' : ''}`;
    default:
      throw new ShellError(`not simulated: \${…@${operator}}`, 64);
  }
}
