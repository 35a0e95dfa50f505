/**
 * Writes a lesson's Markdown again from its tokens, with HTML, images and non-http links as plain text. The file goes to renderers that
 * allow all three.
 */

import type { MarkedToken, Token, Tokens } from 'marked';
import { blockTokensOf, inlineTokensOf } from '../../../lessons/format/schema/markdown-tokens.ts';
import { entriesOfCode } from '../../../lessons/texts/commands-in.ts';
import { plainText } from '../../../sim/lib/schema/plain-text.ts';
import { isWebLink } from './html.ts';

export function safeMarkdown(source: string): string {
  return blocks(blockTokensOf(plainText(source)));
}

export function safeLine(source: string): string {
  return spans(inlineTokensOf(plainText(source).trim().replace(/\s+/g, ' ')));
}

/** The fence is longer than any run of backticks in the code. */
export function fenced(code: string, language: string): string {
  const text = plainText(code);
  const fence = backticksAround(text, 3);
  return `${fence}${language}\n${text}\n${fence}`;
}

/** For a name that may have any character. */
export function codeSpan(name: string): string {
  const text = plainText(name).replace(/\s/g, ' ');
  const ticks = backticksAround(text, 1);
  return text.includes('`') ? `${ticks} ${text} ${ticks}` : ticks + text + ticks;
}

function backticksAround(code: string, least: number): string {
  return '`'.repeat((code.match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length + 1), least));
}

function blocks(tokens: readonly Token[], gap = '\n\n'): string {
  const shown = tokens.filter(({ type }) => !['space', 'def', 'checkbox'].includes(type));
  return shown.map((token) => block(token as MarkedToken)).join(gap);
}

function block(token: MarkedToken): string {
  switch (token.type) {
    case 'heading':
      return `${'#'.repeat(token.depth)} ${spans(token.tokens).replaceAll('\n', ' ')}`;
    case 'paragraph':
    case 'text':
      return spans(token.tokens ?? [token]);
    case 'code':
      return fenced(entriesOfCode(token.text, token.lang).join('\n'), /^[\w-]*/.exec(token.lang ?? '')?.[0] ?? '');
    case 'blockquote':
      return blocks(token.tokens).replace(/(?<![^\n])/g, '> ');
    case 'list':
      return token.items.map((each, index) => item(token, each, index)).join(token.loose ? '\n\n' : '\n');
    case 'table':
      return table(token);
    case 'hr':
      return '***';
    default:
      return text(token.raw.trim());
  }
}

function item(
  { ordered, start, loose }: Tokens.List,
  { tokens, task, checked }: Tokens.ListItem,
  index: number,
): string {
  const mark = ordered ? `${Number(start) + index}. ` : '- ';
  const box = task && !loose ? `[${checked ? 'x' : ' '}] ` : '';
  return mark + box + blocks(tokens, loose ? '\n\n' : '\n').replace(/\n(?!\n)/g, `\n${' '.repeat(mark.length)}`);
}

function table({ header, align, rows }: Tokens.Table): string {
  const row = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  const filled = (cells: readonly Tokens.TableCell[]) => row(cells.map(({ tokens }) => spans(tokens, true)));
  const rules = align.map((side) => ({ left: ':--', center: ':-:', right: '--:', none: '---' })[side ?? 'none']);
  return [filled(header), row(rules), ...rows.map(filled)].join('\n');
}

function spans(tokens: readonly Token[], isCell = false): string {
  let line = '';
  let isInAddress = false;
  for (const token of tokens) {
    const piece = span(token as MarkedToken, isCell);
    // A bare address runs up to the next space: it would swallow the backtick that makes a tag harmless.
    line += isInAddress && /^[^\s`]*`/.test(piece) ? ` ${piece}` : piece;
    const words = piece.split(/\s/);
    isInAddress = (isInAddress && words.length === 1) || /(:\/\/|www\.)[^`]*$/i.test(words.at(-1) ?? '');
  }
  return line;
}

function span(token: MarkedToken, isCell: boolean): string {
  switch (token.type) {
    case 'strong':
      return `**${spans(token.tokens, isCell)}**`;
    case 'em':
      return `*${spans(token.tokens, isCell)}*`;
    case 'del':
      return `~~${spans(token.tokens, isCell)}~~`;
    case 'codespan': {
      const ticks = backticksAround(token.text, 1);
      const space = token.text.includes('`') ? ' ' : '';
      return `${ticks}${space}${isCell ? token.text.replaceAll('|', '\\|') : token.text}${space}${ticks}`;
    }
    case 'link': {
      if (!isWebLink(token.href) || !/^[[<]/.test(token.raw)) return text(token.raw);
      const address = token.href.replace(/[\s<>()`\\|"]/g, (found) =>
        encodeURI(found).replace('(', '%28').replace(')', '%29'),
      );
      return `[${spans(token.tokens, isCell)}](${address})`;
    }
    case 'br':
      return '  \n';
    case 'escape':
      return token.text === '<' ? '&lt;' : token.text === '`' ? '&#96;' : token.raw;
    default:
      return text(token.raw);
  }
}

/** Escapes what could begin a tag, a link, code or a cell, and the references to control characters. */
function text(raw: string): string {
  return raw
    .replace(/&#(x[\da-f]+|\d+);?/gi, (reference, code) => (isHarmless(Number(`0${code}`)) ? reference : '\uFFFD'))
    .replace(/[\\[\]|~]/g, '\\$&')
    .replaceAll('`', '&#96;')
    .replaceAll('<', '&lt;');
}

function isHarmless(code: number): boolean {
  return code <= 0x10ffff && plainText(String.fromCodePoint(code)) !== '';
}
