/**
 * Expands the parts of a word: variables, command substitution, arithmetic, field splitting, globs.
 * After a command substitution, the word is expanded again from the start. Earlier results are memoised (`Words.memo`), so that `$((i++))`
 * runs only once.
 */

import { readText } from '../files.ts';
import { substituteProcess } from '../interpreter/process-substitution.ts';
import { checkAllocation, checkItems } from '../memory.ts';
import type { ArithmeticExpressionNode, ScriptNode, WordNode, WordPart } from '../parse/tree.ts';
import { type ExpansionState, ShellError, type ShellRun } from '../task.ts';
import { braces, unexpanded } from './braces.ts';
import { expandGlob } from './glob.ts';
import { expandParameter } from './parameters.ts';
import { literalPattern } from './pattern.ts';
import { separator } from './special-variables.ts';
import { calculate, isAssociativeArray } from './values.ts';

/** Thrown when a command substitution has to run before the expansion can continue. */
export class Substitution {
  readonly script: ScriptNode;
  constructor(script: ScriptNode) {
    this.script = script;
  }
}

/** In a pattern, a regular expression and the replacement of `${x/a/b}`, quoted characters are escaped. */
type Mode = 'fields' | 'text' | 'pattern' | 'regex' | 'replacement';

/** One expansion. It produces fields, or else one text. */
export class Expansion {
  readonly run: ShellRun;
  readonly fields: string[] = [];
  text = '';
  private readonly words: ExpansionState;
  private readonly mode: Mode;
  /** How many memoised results have been used. */
  private used = 0;
  /** The current field as a pattern, once it contains an unquoted special character. */
  private pattern: string | undefined = undefined;
  /** The current field exists, even if it is empty. */
  private isOpen = false;
  private afterSpace = false;
  /** The current double quotes contain `$@` without values, and so make no field by themselves. */
  private hasEmptyList = false;

  constructor(run: ShellRun, words: ExpansionState, mode: Mode) {
    this.run = run;
    this.words = words;
    this.mode = mode;
  }

  /** Adds the fields of a whole word. */
  addWord({ parts }: WordNode): void {
    const hasBraces = this.run.task.isBash && parts.some(({ type }) => type === 'BraceExpansion');
    for (const one of hasBraces ? braces(parts) : [parts]) {
      this.afterSpace = false;
      for (const part of one) this.add(part, false);
      this.endField();
    }
  }

  /** @param splits  the part stands in `${x:-…}`, whose unquoted text is split too */
  add(part: WordPart, isQuoted: boolean, splits = false): void {
    switch (part.type) {
      case 'Literal':
        if (!isQuoted && (splits || this.mode === 'regex' || this.mode === 'replacement')) this.addExpanded(part.value);
        else this.addText(part.value, false);
        return;
      case 'SingleQuoted':
      case 'Escaped':
        this.addText(part.value, true);
        return;
      case 'DoubleQuoted':
        if (!isQuoted) this.hasEmptyList = false;
        for (const inner of part.parts) this.add(inner, true);
        this.isOpen ||= !this.hasEmptyList || (!this.run.task.isBash && part.parts.length > 1);
        return;
      case 'Glob':
        if (isQuoted) this.addText(part.pattern, false);
        else this.addGlob(part.pattern);
        return;
      case 'TildeExpansion': {
        // Only bash expands the tilde in `echo a=~`.
        if (this.mode === 'fields' && this.text !== '' && !this.run.task.isBash) {
          this.addText(`~${part.user ?? ''}`, true);
          return;
        }
        const home = part.user === null || part.user === '' ? this.run.task.vars.get('HOME') : undefined;
        const known = home ?? (part.user ? homeOf(this.run, part.user) : undefined);
        this.addText(known ?? `~${part.user ?? ''}`, true);
        return;
      }
      case 'CommandSubstitution': {
        const output = this.recall('s');
        if (output === undefined && this.words.cannotWait === true)
          throw new ShellError('not simulated: a command substitution in a subscript or an array that is quoted', 64);
        if (output === undefined) throw new Substitution(part.body);
        this.addValue(output, isQuoted);
        return;
      }
      case 'ArithmeticExpansion':
        this.addValue(this.calculated(part.expression, ''), isQuoted);
        return;
      case 'ParameterExpansion':
        expandParameter(this, part, isQuoted);
        return;
      case 'BraceExpansion':
        for (const inner of unexpanded(part)) this.add(inner, isQuoted);
        return;
      case 'ProcessSubstitution':
        this.addText(
          this.once(() => substituteProcess(this.run, part), 'p'),
          true,
        );
        return;
    }
  }

  /** Expands a word inside another expansion, continuing its memo. */
  nested(word: WordNode, mode: Exclude<Mode, 'fields'>): string {
    const expansion = new Expansion(this.run, this.words, mode);
    expansion.used = this.used;
    for (const part of word.parts) expansion.add(part, false);
    this.used = expansion.used;
    return expansion.text;
  }

  /** Adds the result of an expansion. */
  addValue(text: string, isQuoted: boolean): void {
    if (isQuoted) this.addText(text, false);
    else this.addExpanded(text);
  }

  /** `"$@"` produces one field per value; in a text, the values are joined. */
  addList(values: readonly string[], sign: '@' | '*', isQuoted: boolean): void {
    const { task } = this.run;
    const between = separator(task);
    if (this.mode !== 'fields' || (isQuoted && sign === '*')) {
      this.addValue(values.join(sign === '*' ? between : ' '), isQuoted);
      return;
    }
    this.hasEmptyList ||= values.length === 0;
    for (const [index, value] of values.entries()) {
      if (index > 0 && !isQuoted && between !== '' && task.isBash) this.addExpanded(between);
      else if (index > 0) this.endField();
      if (isQuoted) this.addText(value, true);
      else this.addExpanded(value);
    }
  }

  /** Adds literal text. @param opens  it makes a field even if it is empty */
  private addText(text: string, opens: boolean): void {
    this.text = checkAllocation(this.text + this.escaped(text));
    if (this.pattern !== undefined) this.pattern += literalPattern(text);
    this.isOpen ||= opens || text !== '';
    if (text !== '') this.afterSpace = false;
  }

  private escaped(text: string): string {
    switch (this.mode) {
      case 'pattern':
        return literalPattern(text);
      case 'regex':
        return isInBrackets(this.text) ? text : text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
      case 'replacement':
        return text.replace(/[\\&]/g, '\\$&');
      default:
        return text;
    }
  }

  /** Adds the result of an unquoted expansion: split at the characters of IFS, with `*`, `?` and `[` as globs. */
  private addExpanded(text: string): void {
    if (text === '') return;
    if (this.mode !== 'fields') {
      this.text = checkAllocation(this.text + text);
      return;
    }
    const ifs = this.run.task.vars.get('IFS') ?? ' \t\n';
    const piece = (value: string) => {
      if (value !== '' && (this.pattern !== undefined || /[*?[(\\]/.test(value))) this.addGlob(value);
      else this.addText(value, false);
    };
    let from = 0;
    for (let at = 0; at < text.length; at++) {
      const char = text[at]!;
      if (!ifs.includes(char)) continue;
      piece(text.slice(from, at));
      from = at + 1;
      if (char === ' ' || char === '\t' || char === '\n') {
        if (this.isOpen) {
          this.endField();
          this.afterSpace = true;
        }
      } else if (this.afterSpace) this.afterSpace = false;
      else {
        this.isOpen = true;
        this.endField();
      }
    }
    piece(from === 0 ? text : text.slice(from));
  }

  private addGlob(text: string): void {
    if (this.mode === 'fields') this.pattern = (this.pattern ?? literalPattern(this.text)) + text;
    this.text = checkAllocation(this.text + text);
    this.isOpen = true;
    this.afterSpace = false;
  }

  private endField(): void {
    const { run, fields, text, pattern } = this;
    if (pattern !== undefined) for (const name of expandGlob(run, pattern, text)) fields.push(name);
    else if (this.isOpen) fields.push(text);
    checkItems(fields.length);
    this.text = '';
    this.pattern = undefined;
    this.isOpen = false;
  }

  /** @param purpose  prefix of bash's error message */
  arithmetic(node: ArithmeticExpressionNode, purpose = ''): number {
    return Number(this.calculated(node, purpose));
  }

  private calculated(node: ArithmeticExpressionNode, purpose: string): string {
    const text = this.expressionText(node);
    return this.once(() => String(calculate(this.run, text, this.run.task.isBash ? purpose : '')));
  }

  /** The text of an expression after its expansions. A value in the key of an associative array is quoted, because keys are expanded again. */
  expressionText({ text, word }: ArithmeticExpressionNode): string {
    if (word === null) return text;
    let result = '';
    for (const part of word.parts) {
      if (part.type === 'Literal') {
        result += part.value;
        continue;
      }
      const value = this.nested({ type: 'Word', parts: [part] }, 'text');
      const array = /\W/.test(value) ? /\b(\w+)\[[^[\]]*$/.exec(result)?.[1] : undefined;
      result +=
        array !== undefined && isAssociativeArray(this.run, array) ? `'${value.replaceAll("'", `'\\''`)}'` : value;
    }
    return result;
  }

  /** Computes a result only the first time that the word is expanded. @param kind  marks it in the memo */
  once(compute: () => string, kind = 'n'): string {
    const known = this.recall(kind);
    if (known !== undefined) return known;
    const result = compute();
    if (this.used === this.words.memo.length) this.used = this.words.memo.push(kind + result);
    return result;
  }

  private recall(kind: string): string | undefined {
    const known = this.words.memo[this.used];
    if (known === undefined || known[0] !== kind) return undefined;
    this.used++;
    return known.slice(1);
  }
}

/** Whether a regular expression ends inside a bracket expression, where a backslash would be a member. */
function isInBrackets(regex: string): boolean {
  return regex
    .replace(/\[:\w+:\]/g, 'c')
    .replace(/\\.|\[\^?[^^][^\]]*\]/gs, '')
    .includes('[');
}

function homeOf(run: ShellRun, user: string): string | undefined {
  if (run.task.isBash && (user === '+' || user === '-')) return run.task.vars.get(user === '+' ? 'PWD' : 'OLDPWD');
  const rows = (readText(run, '/etc/passwd') ?? 'root:x:0:0::/root').split('\n').map((row) => row.split(':'));
  return rows.find(([name]) => name === user)?.[5];
}
