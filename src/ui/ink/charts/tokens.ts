/** Writes the tokens of a state, and chooses the style of an arrow. */
import { type Arrow, type Chart, healthOf, isLit, type Token, tokensIn } from '../../pictures/charts/chart.ts';
import { glyphs } from '../../words/health.ts';
import type { Canvas, Point } from '../canvas.ts';
import { type Area, fill, writeCentred } from '../shapes.ts';
import { healthStyle, type Style, solidStyle } from '../theme.ts';

interface Piece {
  readonly text: string;
  readonly style: Style | undefined;
}

/** Writes the fullest form that fits. The token that acts is solid. */
export function writeTokens(
  canvas: Canvas,
  chart: Chart,
  state: string,
  { x, y }: Point,
  width: number,
  height = 1,
): void {
  for (const form of formsOf(chart, tokensIn(chart, state))) {
    const rows = flowed(form, width);
    const widest = Math.max(0, ...rows.map(widthOf));
    if (rows.length > height || widest > width) continue;
    for (const [index, row] of rows.entries()) {
      let column = widest < width ? x + 1 : x;
      for (const { style, text } of row) column += canvas.write(column, y + index, text, style) + 1;
    }
    return;
  }
}

/** Gives each token a solid band of the area. If they are too many for that, it leaves the area as it is. */
export function fillWithTokens(canvas: Canvas, chart: Chart, state: string, area: Area): void {
  const tokens = tokensIn(chart, state).toSorted((a, b) => (a.name < b.name ? -1 : 1));
  if (tokens.length > area.height) return;
  const edge = (index: number) => area.y + Math.round((index * area.height) / tokens.length);
  for (const [index, token] of tokens.entries()) {
    const band = { ...area, y: edge(index), height: edge(index + 1) - edge(index) };
    const style = solidStyle[healthOf(token)] ?? 'bold';
    const forms = [`${glyphs[healthOf(token)]} ${token.name}`, token.name, token.short ?? token.name];
    fill(canvas, band, style);
    writeCentred(canvas, { ...band, y: band.y + ((band.height - 1) >> 1) }, style, ...forms);
  }
}

/** `● cp-1 ● cp-2`, `cp-1 cp-2`, `cp-1,2`, `cp-1 ▲`, `cp-1 +1`, `● ●`, `●×2`. */
function* formsOf({ actor }: Chart, here: readonly Token[]): Generator<Piece[]> {
  const first = here.find(({ id }) => id === actor?.id) ?? here[0];
  if (!first) return;
  const tokens = here.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const piece = (token: Token, text: string): Piece => ({
    text,
    style: (token.id === actor?.id ? solidStyle : healthStyle)[healthOf(token)],
  });
  const sign = (token: Token) => glyphs[healthOf(token)];
  const short = (token: Token) => `${token.condition === 'frozen' ? sign(token) : ''}${token.short ?? token.name}`;
  yield tokens.map((token) => piece(token, `${sign(token)} ${token.name}`));
  yield tokens.map((token) => piece(token, token.condition === 'frozen' ? short(token) : token.name));
  yield tokens.map((token) => piece(token, short(token)));
  const stem = first.name.replace(/\d+$/, '');
  const numbers = tokens.map((token) => short(token).replace(stem, '')).join();
  if (/^[\d,]+$/.test(numbers)) yield [piece(first, stem + numbers)];
  if (here.some((token) => sign(token) !== sign(first)))
    yield tokens.map((token) => piece(token, token === first ? short(token) : sign(token)));
  if (here.length > 1) yield [piece(first, short(first)), { text: `+${here.length - 1}`, style: undefined }];
  yield tokens.map((token) => piece(token, sign(token)));
  yield [piece(first, `${sign(first)}×${here.length}`)];
}

function flowed(pieces: readonly Piece[], width: number): Piece[][] {
  const rows: Piece[][] = [];
  for (const piece of pieces) {
    const row = rows.at(-1);
    if (row && widthOf([...row, piece]) <= width) row.push(piece);
    else rows.push([piece]);
  }
  return rows;
}

function widthOf(row: readonly Piece[]): number {
  return row.reduce((sum, { text }) => sum + text.length + 1, -1);
}

export function arrowStyle(chart: Chart, arrow: Arrow): Style {
  return isLit(chart, arrow) ? 'accent' : 'dim';
}
