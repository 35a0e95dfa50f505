/** One line of the built-in editor: colours, the cursor, and sideways scrolling. */

import { splitYamlLine } from '../../tutor/prompt/text-editor/yaml-lines.ts';
import { cells, neutralise } from '../../words/line.ts';
import type { Style, Theme } from '../theme.ts';

/** A character with its combining marks, as it is shown. */
interface Glyph {
  /** Its range in the line. */
  readonly from: number;
  readonly to: number;
  readonly shown: string;
  readonly width: number;
}

/** Colours are found in this many characters of a line; the rest continues the last colour. */
const colouredLength = 2_000;

/**
 * As in nano, only the cursor's line scrolls sideways, half a screen at a time.
 * @returns the glyphs that fit in `width` cells, with a space for the end of the line and `…` where the line is cut
 */
export function visibleGlyphs(line: string, width: number, cursor = 0): Glyph[] {
  const step = Math.max(1, Math.floor(width / 2));
  for (let start = Math.max(0, Math.floor(cursor / step) - 2) * step; ; start += step) {
    const glyphs = glyphsFrom(line, Math.min(start, cursor), width);
    if (start >= cursor || glyphs.some(({ to }) => to > cursor)) return glyphs;
  }
}

function glyphsFrom(line: string, start: number, width: number): Glyph[] {
  const cut = (at: number): Glyph => ({ from: at, to: at, shown: '…', width: 1 });
  const glyphs = start > 0 ? [cut(start)] : [];
  const first = (line.codePointAt(start - 1) ?? 0) > 0xffff ? start - 1 : start;
  let filled = glyphs.length;
  for (const { 0: character, index } of `${line.slice(first, first + 8 * width)} `.matchAll(/.\p{M}{0,3}/gsu)) {
    const from = first + index;
    const shown = character === '\t' ? '→'.padEnd(8 - (filled % 8)) : visible(character);
    const glyph = { from, to: from + character.length, shown, width: cells(shown) };
    filled += glyph.width;
    if (from < line.length && filled >= width) return [...glyphs, cut(from)];
    glyphs.push(glyph);
  }
  return glyphs;
}

/** Control characters get their symbol; characters that are invisible or reorder the line get a placeholder. */
export function visible(text: string): string {
  return neutralise(text.replace(/[\p{Cf}\p{Cs}\p{Zl}\p{Zp}]|^\p{M}/gu, '\ufffd'));
}

export function drawLine(line: string, width: number, cursor: number | undefined, isYaml: boolean, theme: Theme) {
  const { lead, key, comment, value } = splitYamlLine(isYaml ? line.slice(0, colouredLength) : '');
  const styleOf = ({ from, to }: Glyph): Style | undefined => {
    if (cursor !== undefined && from <= cursor && cursor < to) return 'selected';
    if (from === to || line[from] === '\t') return 'dim';
    if (!isYaml || from < lead.length || from >= line.length) return undefined;
    if (from < lead.length + key.length) return 'accent';
    return comment !== '' && from >= lead.length + key.length + value.length ? 'dim' : 'good';
  };
  const runs: { readonly style: Style | undefined; text: string }[] = [];
  for (const glyph of visibleGlyphs(line, width, cursor)) {
    const [style, last] = [styleOf(glyph), runs.at(-1)];
    if (last && last.style === style) last.text += glyph.shown;
    else runs.push({ style, text: glyph.shown });
  }
  return runs.map(({ style, text }) => (style ? theme.paint(style, text) : text)).join('');
}
