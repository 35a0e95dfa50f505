/**
 * Expands the parts of a word: variables, command substitution, arithmetic, field splitting, globs.
 * After a command substitution, the word is expanded again from the start. Earlier results are memoised (`Words.memo`), so that `$((i++))`
 * runs only once.
 */

import { itemsOf } from './arrays.ts';
import { unexpanded } from './braces.ts';
import { readText } from './files.ts';
import { glob } from './glob.ts';
import { allocated, MOST_ITEMS, OutOfMemory } from './memory.ts';
import { expandParameter } from './parameters.ts';
import { literalPattern } from './pattern.ts';
import { substituteProcess } from './process-substitution.ts';
import type { ArithmeticExpressionNode, ScriptNode, WordNode, WordPart } from './syntax/tree.ts';
import type { Run, Words } from './task.ts';
import { calculate } from './values.ts';

/** Thrown when a command substitution has to run before the expansion can continue. */
export class Substitution {
  readonly script: ScriptNode;
  constructor(script: ScriptNode) {
    this.script = script;
  }
}

/** One expansion. It produces fields, one text, or a pattern in which quoted characters are escaped. */
export class Expansion {
  readonly run: Run;
  readonly words: Words;
  readonly mode: 'fields' | 'text' | 'pattern';
  readonly fields: string[];
  /** How many memoised results have been used. */
  used: number;
  text = '';
  /** The current field as a pattern, once it contains an unquoted `*`, `?` or `[`. */
  private pattern: string | undefined = undefined;
  private isOpen = false;
  private afterSpace = false;

  constructor(run: Run, words: Words, mode: Expansion['mode'], fields: string[], used = 0) {
    this.run = run;
    this.words = words;
    this.mode = mode;
    this.fields = fields;
    this.used = used;
  }

  add(part: WordPart, isQuoted: boolean, splits = false): void {
    switch (part.type) {
      case 'Literal':
        if (splits && !isQuoted) this.addExpanded(part.value);
        else this.addText(part.value, isQuoted || part.value !== '');
        return;
      case 'SingleQuoted':
      case 'Escaped':
        this.addText(part.value, true);
        return;
      case 'DoubleQuoted': {
        const [only, more] = part.parts;
        const isNothing =
          more === undefined &&
          only?.type === 'ParameterExpansion' &&
          only.operation === null &&
          isEmptyList(this.run, only.parameter);
        if (!isNothing) this.isOpen = true;
        for (const inner of part.parts) this.add(inner, true);
        return;
      }
      case 'Glob':
        if (isQuoted) this.addText(part.pattern, true);
        else this.addGlob(part.pattern, part.pattern);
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
        if (output === undefined) throw new Substitution(part.body);
        if (isQuoted) this.addText(output, true);
        else this.addExpanded(output);
        return;
      }
      case 'ArithmeticExpansion':
        this.addText(String(this.arithmetic(part.expression)), true);
        return;
      case 'ParameterExpansion':
        expandParameter(this, part, isQuoted);
        return;
      case 'BraceExpansion':
        for (const inner of unexpanded(part)) this.add(inner, isQuoted);
        return;
      case 'ProcessSubstitution':
        this.addText(this.recall('p') ?? this.begunProcess(part), true);
        return;
    }
  }

  /** Expands a word inside another expansion, continuing its memo. */
  nested(word: WordNode, mode: 'text' | 'pattern'): string {
    const expansion = new Expansion(this.run, this.words, mode, [], this.used);
    for (const part of word.parts) expansion.add(part, false);
    this.used = expansion.used;
    return expansion.text;
  }

  addText(text: string, opens: boolean): void {
    if (this.mode === 'pattern') {
      this.text += literalPattern(text);
      return;
    }
    this.text = allocated(this.text + text);
    if (this.pattern !== undefined) this.pattern += literalPattern(text);
    this.isOpen ||= opens;
    if (text !== '') this.afterSpace = false;
  }

  /** Adds the result of an unquoted expansion: split at the characters of IFS, with `*`, `?` and `[` as globs. */
  addExpanded(text: string): void {
    if (text === '') return;
    if (this.mode !== 'fields') {
      this.text = allocated(this.text + text);
      return;
    }
    const ifs = this.run.task.vars.get('IFS') ?? ' \t\n';
    const piece = (value: string) => {
      if (/[*?[]/.test(value)) this.addGlob(value, value.replaceAll('\\', '\\\\'));
      else this.addText(value, value !== '');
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

  private addGlob(text: string, pattern: string): void {
    if (this.mode === 'fields') {
      this.pattern ??= literalPattern(this.text);
      this.pattern += pattern;
      this.isOpen = true;
    }
    this.text += this.mode === 'pattern' ? pattern : text;
    this.afterSpace = false;
  }

  endField(): void {
    const { run, fields, text, pattern } = this;
    if (this.isOpen) {
      const names = pattern === undefined || run.task.options.includes('f') ? [] : glob(run, pattern);
      if (names.length > 0) for (const name of names) fields.push(name);
      else fields.push(text);
      if (fields.length > MOST_ITEMS) throw new OutOfMemory();
    }
    this.text = '';
    this.pattern = undefined;
    this.isOpen = false;
  }

  /** @param purpose  prefix of bash's error message */
  arithmetic(node: ArithmeticExpressionNode, purpose = ''): bigint {
    const known = this.recall('n');
    if (known !== undefined) return BigInt(known);
    const value = this.computed(node, purpose);
    if (this.recall('n') === undefined && this.used === this.words.memo.length) {
      this.words.memo.push(`n${value}`);
      this.used++;
    }
    return value;
  }

  private computed({ text, word }: ArithmeticExpressionNode, purpose: string): bigint {
    const { run } = this;
    const expanded = word === null ? text : this.nested(word, 'text');
    if (!run.task.isBash) return calculate(run, expanded);
    return calculate(run, expanded.replaceAll('"', ''), purpose);
  }

  private recall(kind: 's' | 'n' | 'p'): string | undefined {
    const known = this.words.memo[this.used];
    if (known === undefined || known[0] !== kind) return undefined;
    this.used++;
    return known.slice(1);
  }

  private begunProcess(part: Extract<WordPart, { type: 'ProcessSubstitution' }>): string {
    const path = substituteProcess(this.run, part);
    this.words.memo.push(`p${path}`);
    this.used++;
    return path;
  }
}

function homeOf(run: Run, user: string): string | undefined {
  const rows = (readText(run, '/etc/passwd') ?? '').split('\n').map((row) => row.split(':'));
  return rows.find(([name]) => name === user)?.[5];
}

/** `"$@"` and `"${a[@]}"` without values produce no field. */
function isEmptyList({ task }: Run, name: string): boolean {
  if (name === '@') return task.args.length === 0;
  return name.endsWith('[@]') && itemsOf(task, name.slice(0, -3)).values.size === 0;
}
