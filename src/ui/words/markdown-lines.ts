/** Renders Markdown as lines of text, for the terminal and for screen readers. */

import { decodeXML } from 'entities/decode';
import type { Token, Tokens } from 'marked';
import { blockTokensOf } from '../../lessons/format/schema/markdown-tokens.ts';
import { entriesOfCode } from '../../lessons/texts/commands-in.ts';
import { isDemoImage } from '../../lessons/texts/images.ts';
import { spokenStrip } from '../../lessons/texts/strip-block.ts';
import { plainText } from '../../sim/lib/schema/plain-text.ts';
import { cells, neutralise, splitAt, toWidth, withLead, wrap } from './line.ts';

type MarkdownStyle = 'accent' | 'bold' | 'border' | 'code' | 'dim' | 'heading' | 'italic';

/** Gives a text its style. The terminal's theme is a painter; plain lines have a painter that changes nothing. */
export interface Painter {
  paint(style: MarkdownStyle, text: string): string;
}

interface Span {
  readonly text: string;
  readonly style: MarkdownStyle | undefined;
}

const narrowestColumn = 4;

/** @returns the lines at `width` cells; none for empty text */
export function composeMarkdown(markdown: string, width: number, painter: Painter): string[] {
  return composeTokens(blockTokensOf(neutralise(markdown)), width, painter);
}

/** For text without blocks, in which `1.` or `#` at the start is no mark. @returns at least one line */
export function inlineLines(markdown: string, width: number, painter: Painter): string[] {
  const escaped = neutralise(markdown).replace(/^(\d*)([#>+.)-])(?= |$)/, '$1\\$2');
  const spans = blockTokensOf(escaped).flatMap((token) => spansOf([token]));
  return wrapSpans(spans, width, painter);
}

export function composeTokens(tokens: readonly Token[], width: number, painter: Painter): string[] {
  return withoutLastBlank(blockLines(tokens, width, painter));
}

function blockLines(tokens: readonly Token[], width: number, painter: Painter): string[] {
  return tokens.flatMap((token) => oneBlock(token, Math.max(8, width), painter));
}

function oneBlock(token: Token, width: number, painter: Painter): string[] {
  switch (token.type) {
    case 'heading':
      return [...wrapSpans(spansOf(token.tokens, 'heading'), width, painter), ''];
    case 'paragraph':
      return [...wrapSpans(spansOf(token.tokens), width, painter), ''];
    case 'text':
      return wrapSpans(spansOf(token.tokens ?? [token]), width, painter);
    case 'code': {
      const { lang, text } = token as Tokens.Code;
      const spoken = spokenStrip(lang);
      const lines = entriesOfCode(text, lang).flatMap((entry) => entry.split('\n'));
      return [...(spoken ? wrap(spoken, width) : lines.flatMap((line) => codeLines(line, width, painter))), ''];
    }
    case 'html':
      return token.raw.startsWith('<!--')
        ? []
        : [...wrapSpans([{ text: token.raw.trim(), style: undefined }], width, painter), ''];
    case 'blockquote':
      return [
        ...withoutLastBlank(blockLines(trimmed(token.tokens), width - 2, painter)).map((line) =>
          line === '' ? line : `${painter.paint('border', '▌')} ${line}`,
        ),
        '',
      ];
    case 'list':
      return [...listLines(token as Tokens.List, width, painter), ''];
    case 'table':
      return [...tableLines(token as Tokens.Table, width, painter), ''];
    case 'hr':
      return [painter.paint('border', '─'.repeat(width)), ''];
    default:
      return [];
  }
}

/** Long commands are wrapped and indented, never cut, because the learner has to type them. A line of YAML keeps its indentation. */
export function codeLines(code: string, width: number, painter: Painter): string[] {
  const whole = neutralise(code);
  const indent = ' '.repeat(Math.min(whole.length - whole.trimStart().length, width / 3));
  const [comment, line] = splitLongComment(whole, width - 2, width - 2 - indent.length);
  const isLong = cells(line) > width - 2;
  const rows = isLong ? wrap(line, width - 4 - indent.length).map((row) => indent + row) : [line];
  return [
    ...comment.map((row) => `  ${painter.paint('code', indent + row)}`),
    ...(comment.length > 0 && line === '' ? [] : rows).map(
      (row, index) => `${index === 0 ? '  ' : '    '}${painter.paint('code', row)}`,
    ),
  ];
}

/**
 * The wrapped end of a comment would look like code, so the comment of a line that is too long gets rows of its own, each with `#`.
 * @returns these rows, which belong above the code, and the line without them
 */
export function splitLongComment(line: string, width: number, commentWidth = width): [string[], string] {
  if (cells(line) <= width) return [[], line];
  const at = line.replace(/'[^']*'|"(?:[^"\\]|\\.)*"/g, (quoted) => '_'.repeat(quoted.length)).search(/(?<!\S)# /);
  if (at < 0) return [[], line];
  return [wrap(line.slice(at + 2), commentWidth - 2).map((row) => `# ${row}`), line.slice(0, at).trimEnd()];
}

function listLines(list: Tokens.List, width: number, painter: Painter): string[] {
  const start = Number(list.start) || 1;
  return list.items.flatMap((item, index) => {
    const mark = list.ordered ? `${start + index}. ` : '• ';
    const lines = blockLines(trimmed(item.tokens), width - cells(mark), painter).filter(
      (line, row, all) => line !== '' || row < all.length - 1,
    );
    return withLead(painter.paint('accent', mark), lines);
  });
}

function tableLines(table: Tokens.Table, width: number, painter: Painter): string[] {
  const plain = (cell: Tokens.TableCell) =>
    spansOf(cell.tokens)
      .map((span) => span.text)
      .join('');
  const rows = [table.header.map(plain), ...table.rows.map((row) => row.map(plain))];
  const widths = table.header.map((_, column) => Math.max(...rows.map((row) => cells(row[column] ?? ''))));
  const shown = narrowed(widths, width - 2 * (widths.length - 1));
  return rows.flatMap((row, index) => {
    const wrapped = shown.map((columnWidth, column) => wrap(row[column] ?? '', columnWidth));
    return Array.from({ length: Math.max(...wrapped.map(({ length }) => length)) }, (_, at) => {
      const line = shown
        .map((columnWidth, column) => {
          const text = toWidth(wrapped[column]?.[at] ?? '', columnWidth);
          return isCode(table.rows[index - 1]?.[column]) ? painter.paint('code', text) : text;
        })
        .join('  ');
      return index === 0 ? painter.paint('bold', line) : line;
    });
  });
}

function isCode(cell: Tokens.TableCell | undefined): boolean {
  return cell?.tokens.length === 1 && cell.tokens[0]?.type === 'codespan';
}

/** Takes cells from the widest columns until all fit. */
function narrowed(widths: readonly number[], room: number): number[] {
  const upTo = (limit: number) => widths.map((width) => Math.min(width, limit));
  let limit = Math.min(room, Math.max(...widths));
  while (limit > narrowestColumn && upTo(limit).reduce((sum, width) => sum + width, 0) > room) limit--;
  return upTo(Math.max(narrowestColumn, limit));
}

function withoutLastBlank(lines: string[]): string[] {
  return lines.at(-1) === '' ? lines.slice(0, -1) : lines;
}

function trimmed(tokens: readonly Token[] | undefined): readonly Token[] {
  return (tokens ?? []).filter((token) => token.type !== 'space');
}

function spansOf(tokens: readonly Token[] | undefined, style?: MarkdownStyle): Span[] {
  return (tokens ?? []).flatMap((token): Span[] => {
    switch (token.type) {
      case 'strong':
        return spansOf(token.tokens, 'bold');
      case 'em':
        return spansOf(token.tokens, 'italic');
      case 'codespan':
        return [{ text: cleaned(token.text), style: 'code' }];
      case 'link':
        if (token.raw === token.text) return spansOf(token.tokens, style);
        return [...spansOf(token.tokens, style), { text: ` (${decoded(token.href)})`, style: 'dim' }];
      case 'image': {
        if (!isDemoImage(token.href)) return spansOf(token.tokens, style);
        return [{ text: `[${decoded([token.title, token.text].filter(Boolean).join(': '))}]`, style: 'italic' }];
      }
      case 'br':
        return [{ text: '\n', style: undefined }];
      default:
        if ('tokens' in token && token.tokens) return spansOf(token.tokens, style);
        return [{ text: decoded('text' in token ? String(token.text) : token.raw), style }];
    }
  });
}

/** Decodes references such as `&lt;`. One such as `&#27;` gives a control character, so the text is cleaned afterwards. */
export function decoded(text: string): string {
  return cleaned(decodeXML(text));
}

function cleaned(text: string): string {
  return plainText(text).replaceAll('\t', ' ');
}

/** Wraps styled text between words; words longer than a line are split. */
export function wrapSpans(spans: readonly Span[], width: number, painter: Painter): string[] {
  const lines: string[] = [];
  let line = '';
  let filled = 0;
  let gap = false;
  const endLine = () => {
    lines.push(line);
    line = '';
    filled = 0;
    gap = false;
  };
  for (const word of wordsOf(spans)) {
    if (word.isBreak) {
      endLine();
      continue;
    }
    if (word.isSpace) {
      gap = filled > 0;
      continue;
    }
    const size = word.pieces.reduce((sum, piece) => sum + cells(piece.text), 0);
    if (filled > 0 && filled + (gap ? 1 : 0) + size > width) endLine();
    if (gap) {
      line += ' ';
      filled++;
      gap = false;
    }
    for (const piece of word.pieces) {
      let rest = piece.text;
      while (filled + cells(rest) > width) {
        const [head, tail] = splitAt(rest, width - filled);
        if (head === '' && filled === 0) break;
        line += painted(head, piece.style, painter);
        endLine();
        rest = tail;
      }
      line += painted(rest, piece.style, painter);
      filled += cells(rest);
    }
  }
  if (line !== '' || lines.length === 0) lines.push(line);
  return lines;
}

interface Word {
  readonly pieces: Span[];
  readonly isSpace: boolean;
  readonly isBreak: boolean;
}

/** Splits spans into words; a word may have several styles, such as `**kube**let.`. */
function wordsOf(spans: readonly Span[]): Word[] {
  const words: Word[] = [];
  let isOpen = false;
  for (const span of spans) {
    if (span.text === '\n' && span.style === undefined) {
      words.push({ pieces: [], isSpace: false, isBreak: true });
      isOpen = false;
      continue;
    }
    for (const part of span.text.split(/([ \n]+)/)) {
      if (part === '') continue;
      if (/^[ \n]/.test(part)) {
        words.push({ pieces: [], isSpace: true, isBreak: false });
        isOpen = false;
      } else if (isOpen) {
        words.at(-1)?.pieces.push({ text: part, style: span.style });
      } else {
        words.push({ pieces: [{ text: part, style: span.style }], isSpace: false, isBreak: false });
        isOpen = true;
      }
    }
  }
  return words;
}

function painted(text: string, style: MarkdownStyle | undefined, painter: Painter): string {
  return style ? painter.paint(style, text) : text;
}
