/** Draws a slide with a link as text and QR code: the last one of a talk, or the one that invites the audience to its room. */

import type { Text } from '../../tutor/app/text/text.ts';
import type { LinkSlide } from '../../tutor/modes/talk/big-screen/big-screen-state.ts';
import { beside, cells, neutralise, toWidth, wrap } from '../../words/line.ts';
import { composeMarkdown } from '../../words/markdown-lines.ts';
import type { Style, Theme } from '../theme.ts';
import { titleLetters } from './big-letters.ts';

/** Light border that scanners need to find the code. */
const margin = 3;

interface LastSlide extends LinkSlide {
  readonly headline?: string;
  readonly speaker?: string | undefined;
  /** Markdown. */
  readonly encore?: string | undefined;
}

/** A link that does not fit beside the code stands below it. */
export function composeLastSlide(slide: LastSlide, width: number, height: number, theme: Theme, text: Text): string[] {
  const { link, otherLinks = [], code, command = 'npx k8s-descompuesto', encore, followers, speaker, title } = slide;
  const { present } = text;
  const { headline = followers === undefined ? present.tryIt : present.join } = slide;
  const side = code.length + 2 * margin;
  const hasCode = !theme.isAscii && side / 2 <= height && side + 28 <= width;
  const wordWidth = hasCode ? width - side - 6 : width - 4;
  const painted = (style: Style, lines: readonly string[]) => lines.map((line) => theme.paint(style, line));
  const wide = linkLines(link, width - 4);
  const isBelow = hasCode && cells(link) > wordWidth && Math.ceil(side / 2) + 1 + wide.length <= height;
  const below = isBelow ? ['', ...painted('accent', wide).map((line) => `  ${line}`)] : [];
  const others = [present.otherAddresses, ...otherLinks].flatMap((line) => wrap(line, wordWidth));
  const paragraphs = [
    title ? composeMarkdown(title, wordWidth, theme) : [],
    followers === undefined ? painted('key', wrap(neutralise(command), wordWidth)) : [present.followers(followers)],
    isBelow ? [] : painted('accent', linkLines(link, wordWidth)),
    otherLinks.length === 0 ? [] : painted('dim', others),
    speaker ? painted('bold', wrap(neutralise(speaker), wordWidth)) : [],
    encore ? composeMarkdown(encore, wordWidth, theme) : [],
  ].flatMap((lines) => (lines.length > 0 ? ['', ...lines] : []));
  const letters = titleLetters(headline, wordWidth, height - below.length - paragraphs.length, theme.isAscii);
  const head = letters ? painted('accent', letters) : painted('heading', wrap(headline, wordWidth));
  const spaced = [...head, ...paragraphs];
  const words = spaced.filter((line) => line !== '' || spaced.length <= height).map((line) => `  ${line}`);
  const picture = hasCode ? codeLines(code, theme).map((line) => `  ${line}`) : [];
  const rows = Math.max(words.length, picture.length);
  const left = centred(picture, rows).map((line) => toWidth(line, hasCode ? side + 2 : 0));
  return centred([...beside(left, centred(words, rows)), ...below], height);
}

/** Breaks a link after a slash, or else after a dot or hyphen. */
function linkLines(link: string, width: number): string[] {
  const pieces = neutralise(link)
    .split(/(?<=\/)(?!\/)/)
    .flatMap((piece) => (cells(piece) > width ? piece.split(/(?<=[.?&=-])/) : piece))
    .flatMap((piece) => wrap(piece, width));
  const lines: string[] = [];
  for (const piece of pieces)
    lines.push(lines.length > 0 && cells(lines.at(-1) + piece) <= width ? lines.pop() + piece : piece);
  return lines;
}

function centred(lines: readonly string[], height: number): string[] {
  const above = Math.max(0, Math.floor((height - lines.length) / 2));
  return Array.from({ length: height }, (_, row) => lines[row - above] ?? '');
}

/** Draws two rows of the code per screen row. Without colours, a dark background is assumed, so the light modules are drawn. */
function codeLines(code: LinkSlide['code'], theme: Theme): string[] {
  const isDrawn = (x: number, y: number) => (code[y - margin]?.[x - margin] ?? false) === theme.hasColour;
  const side = code.length + 2 * margin;
  return Array.from({ length: Math.ceil(side / 2) }, (_, row) => {
    const cells = Array.from({ length: side }, (_cell, x) => {
      const [upper, lower] = [isDrawn(x, 2 * row), isDrawn(x, 2 * row + 1)];
      return upper ? (lower ? '█' : '▀') : lower ? '▄' : ' ';
    });
    return theme.paint('paper', cells.join(''));
  });
}
