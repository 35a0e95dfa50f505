/** Expands the arguments of `p` and `pe` as far as they are known. What comes from the cluster stays as it is written. */
import type { Command, SyntaxNode } from 'unbash';
import type { KnownState } from '../../../../shell/laptop/dry-run/known-state.ts';
import { quote } from '../../../../shell/laptop/text/bash-text.ts';
import { argumentsOf, type Source } from './syntax.ts';

/** Stands for a part that is not known, between two characters for private use. */
const GAP = /\uE000(\d+)\uE001/g;
const QUOTED = /\\.|"(?:\\.|[^"\\])*"|'[^']*'|<<-? *['"\\].*/gs;

export interface ShownWords {
  /** They may have gaps. */
  readonly words: readonly string[];
  /** What is written in each gap. */
  readonly gaps: readonly string[];
}

/** @returns undefined if even the known parts cannot be expanded */
export function shownWordsOf(state: KnownState, source: Source, call: Command): ShownWords | undefined {
  const whole = state.expand(argumentsOf(source, call));
  if (whole) return { words: whole, gaps: [] };
  const gaps: string[] = [];
  const written = (node: SyntaxNode): string => {
    const text = source.text.slice(node.pos, node.end);
    if (node.type === 'Word') return node.parts?.map(written).join('') ?? text;
    if (node.type === 'DoubleQuoted') return `"${node.parts.map(written).join('')}"`;
    if (!node.type.endsWith('Expansion') || state.canExpand(`"${text}"`)) return text;
    return `\uE000${gaps.push(text) - 1}\uE001`;
  };
  const words = state.expand(call.args.map(written).join(' '));
  return words && { words, gaps };
}

export function hasGaps(text: string): boolean {
  return text.includes('\uE000');
}

/** @returns a word in double quotes, of which the shell of the talk makes this text */
export function wordOf(text: string, gaps: readonly string[]): string {
  return `"${filled(text.replace(/["$`\\]/g, '\\$&'), gaps)}"`;
}

/** @returns a command that does what `eval` does with this text, and looks like it if possible */
export function commandOf(text: string, gaps: readonly string[]): string {
  const isHidden = (text.match(QUOTED) ?? []).some((part) => !part.startsWith('"') && hasGaps(part));
  return isHidden || text.startsWith('\uE000') ? `eval ${wordOf(text, gaps)}` : filled(text, gaps);
}

/** @returns the text of a command that has exactly these words */
export function joinedWords(words: readonly string[]): string {
  return words.map((word) => (hasGaps(word) ? `"${word.replace(/["$`\\]/g, '\\$&')}"` : quote(word))).join(' ');
}

function filled(text: string, gaps: readonly string[]): string {
  return text.replace(GAP, (found, index: string, at: number) => {
    const gap = gaps[Number(index)] ?? '';
    return /^\$\w+$/.test(gap) && /\w/.test(text[at + found.length] ?? '') ? `\${${gap.slice(1)}}` : gap;
  });
}
