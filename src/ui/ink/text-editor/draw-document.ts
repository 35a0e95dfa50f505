/** Draws the built-in editor: a title row, the text with kubectl's errors below their lines, and the keys at the foot. */
import type { Language } from '../../../sim/lib/language.ts';
import { isModified, lineOf, lineStart, type TextDocument, topFor } from '../../tutor/prompt/text-editor/document.ts';
import { aboutSaving, editorWords } from '../../tutor/prompt/text-editor/words.ts';
import { block, cells, clip, ends, splitAt, withLead, wrap } from '../../words/line.ts';
import type { Theme } from '../theme.ts';
import { drawLine, visible, visibleGlyphs } from './draw-line.ts';

/** A line of the text, or one row of an error message about that line. */
interface Row {
  readonly line: number;
  readonly text: string;
  /** Set for a message, and for its example, whose columns are those of the text. */
  readonly tone?: 'bad' | 'good';
  readonly cursor?: number | undefined;
}

interface Button {
  /** Name of the key that a click presses. */
  readonly key: string;
  readonly label: string;
  readonly word: string;
}

/** @returns the number of text rows in an editor of this height */
export function documentRows(height: number): number {
  return Math.max(1, height - 2);
}

/** @returns exactly `height` lines of `width` cells */
export function drawDocument(
  document: TextDocument,
  width: number,
  height: number,
  theme: Theme,
  language: Language,
): string[] {
  const { rows, gutter } = layOut(document, width, height);
  const body = rows.map(({ line, text, tone, cursor }) => {
    if (tone) return theme.paint(tone, (tone === 'good' ? '✓ ' : '').padStart(gutter) + text);
    const number = theme.paint(cursor === undefined ? 'dim' : 'bold', `${line + 1} `.padStart(gutter));
    return number + drawLine(text, width - gutter, cursor, document.isYaml, theme);
  });
  const { question, buttons } = footOf(document, width, language);
  const cursor = document.prompt && document.prompt.kind !== 'leave' ? theme.paint('selected', ' ') : ' ';
  const keys = buttons.map(({ label, word }) => `${theme.paint('heading', label)} ${word}`).join('  ');
  const foot = ` ${question === '' ? '' : `${theme.paint('bold', question)}${cursor} `}${keys}`;
  return block([titleOf(document, width, theme, language), ...block(body, width, height - 2), foot], width, height);
}

/** @returns the position or the key that a click on this cell of `drawDocument` means; everything counts from 0 */
export function documentClick(
  document: TextDocument,
  width: number,
  height: number,
  row: number,
  column: number,
  language: Language = 'en',
): { line: number; column: number } | { key: string } | undefined {
  if (row === height - 1) {
    const { question, buttons } = footOf(document, width, language);
    const start = question === '' ? 1 : cells(question) + 3;
    const button = column < start ? undefined : itemAt(buttons, buttonWidth, column - start);
    return button && { key: button.key };
  }
  const { rows, gutter } = layOut(document, width, height);
  const clicked = rows[row - 1];
  if (clicked === undefined || clicked.tone || document.prompt) return undefined;
  const glyphs = visibleGlyphs(clicked.text, width - gutter, clicked.cursor);
  const glyph = itemAt(glyphs, (each) => each.width, column - gutter) ?? glyphs.at(-1);
  return { line: clicked.line, column: glyph?.from ?? 0 };
}

function itemAt<Item>(items: readonly Item[], widthOf: (item: Item) => number, cell: number): Item | undefined {
  let end = 0;
  return items.find((item) => {
    end += widthOf(item);
    return cell < end;
  });
}

function layOut(document: TextDocument, width: number, height: number): { rows: Row[]; gutter: number } {
  const { text, cursor } = document;
  const [lines, room, current] = [text.split('\n'), documentRows(height), lineOf(text, cursor)];
  const gutter = Math.max(2, String(lines.length).length) + 2;
  const problems = document.problems.map(({ at, example = [], message }) => ({
    example,
    line: at === undefined ? -1 : lineOf(text, at),
    message,
  }));
  const problemRows = (line: number): Row[] =>
    problems
      .filter((problem) => problem.line === line)
      .flatMap(({ example, message }) => [
        ...messageRows(message, width - gutter, Math.min(6, room - 2)).map((text) => ({ text, tone: 'bad' as const })),
        ...example.map((row) => ({ text: clip(visible(row), width - gutter), tone: 'good' as const })),
      ])
      .slice(0, room - 1)
      .map((row) => ({ ...row, line }));
  const top = topFor(document, room);
  const rows = lines.slice(top, top + room).flatMap((content, index): Row[] => {
    const line = top + index;
    const own = line === current ? cursor - lineStart(text, cursor) : undefined;
    return [...(line === 0 ? problemRows(-1) : []), { line, text: content, cursor: own }, ...problemRows(line)];
  });
  // Messages take rows too, and must not push the cursor's line or its own message out of view.
  const first = Math.max(0, rows.findLastIndex(({ line }) => line === current) + 1 - room);
  return { rows: rows.slice(first, first + room), gutter };
}

function messageRows(message: string, width: number, limit: number): string[] {
  const rows = wrap(visible(message.slice(0, 2_000).replace(/\s+/g, ' ')), width - 2);
  const kept =
    rows.length > limit ? [...rows.slice(0, limit - 1), clip(rows.slice(limit - 1).join(' '), width - 2)] : rows;
  return withLead('✗ ', kept);
}

function titleOf(document: TextDocument, width: number, theme: Theme, language: Language): string {
  const { path, notice } = document;
  const words = editorWords[language];
  const refused = typeof notice === 'object' ? notice.refused : undefined;
  const noticeText = notice === 'notFound' ? words.notFound : notice && aboutSaving(path, refused, language);
  const unchanged = document.text === '' ? words.empty : '';
  const state = ` ${noticeText ?? (isModified(document) ? words.modified : unchanged)} `;
  const name = cells(path) + cells(state) < width ? path : path.slice(path.lastIndexOf('/') + 1);
  return theme.paint('selected', ends(` ${visible(name.replaceAll('\n', ' '))}`, state, width));
}

/** @returns the open question or prompt, and as many keys as fit beside it */
function footOf({ prompt, searched }: TextDocument, width: number, language: Language) {
  const words = editorWords[language];
  const control = (letter: string, word: string) => ({
    key: `ctrl+${letter}`,
    label: `Ctrl-${letter.toUpperCase()}`,
    word,
  });
  const back = { key: 'esc', label: 'Esc', word: words.back };
  const fitting = (question: string, all: readonly Button[]) => {
    let end = question === '' ? -1 : cells(question) + 1;
    const buttons = all.filter((button) => {
      end += buttonWidth(button);
      return end <= width;
    });
    return { question, buttons };
  };
  if (prompt === undefined)
    return fitting('', [
      control('s', words.save),
      control('x', words.leave),
      control('w', words.search),
      control('z', words.undo),
      control('k', words.cut),
      control('u', words.paste),
    ]);
  if (prompt.kind === 'leave')
    return fitting(words.saveFirst, [
      { key: 'y', label: words.yesKey, word: words.yes },
      { key: 'n', label: 'N', word: words.no },
      back,
    ]);
  const last = searched === '' ? '' : ` [${clip(visible(searched), 10)}]`;
  const label = prompt.kind === 'vi' ? ':' : `${words.searchFor}${last}: `;
  const typed = visible(prompt.typed.slice(-width));
  const tail = splitAt(typed, cells(label + typed) + 3 - width)[1];
  return fitting(label + tail, [{ key: 'enter', label: 'Enter', word: words.ok }, back]);
}

function buttonWidth({ label, word }: Button): number {
  return cells(`${label} ${word}  `);
}
