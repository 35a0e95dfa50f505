// Turns screens of a terminal into an animated SVG that needs no script, no font and no other file.
// Text is placed by column and lines are paths, so that they line up in whatever monospace font the viewer has.

const CELL = { width: 9, height: 18, baseline: 14 };
const MARGIN = 12;
const BAR_HEIGHT = 48;
const COLOURS = { back: '#14181f', bar: '#232a35', text: '#dfe5ec', dim: '#8b96a5', border: '#3b4554' };
/** The terminal's eight colours, in the order of their codes. */
const PALETTE = ['#14181f', '#ff7b72', '#56d364', '#e3b341', '#79b8ff', '#d2a8ff', '#5ed4e0', '#dfe5ec'];

const [halfWidth, halfHeight] = [CELL.width / 2, CELL.height / 2];
const [LIGHT, HEAVY] = [1.2, 3];
/** The arms of a sign that lead up, right, down and left from the middle of its cell: `l` is a light one, and `H` a heavy one. */
const ARMS = {
  '│': 'l.l.',
  '┃': 'H.H.',
  '┏': '.HH.',
  '┓': '..HH',
  '┗': 'HH..',
  '┛': 'H..H',
  '┴': 'll.l',
  '┻': 'HH.H',
  '┷': 'lH.H',
  '┬': '.lll',
  '┳': '.HHH',
  '┯': '.HlH',
  '├': 'lll.',
  '┣': 'HHH.',
  '┠': 'HlH.',
  '┤': 'l.ll',
  '┫': 'H.HH',
  '┨': 'H.Hl',
  '┼': 'llll',
  '╋': 'HHHH',
  '╂': 'HlHl',
  '┿': 'lHlH',
};
const ARM_ENDS = [`v${-halfHeight}`, `h${halfWidth}`, `v${halfHeight}`, `h${-halfWidth}`];
const across = (count) => `m${-halfWidth} 0h${count * CELL.width}`;
/** The other lines, each as a path from the middle of a cell and its width. The horizontal ones take the number of cells. */
const LINES = {
  '─': (count) => [across(count), LIGHT],
  '━': (count) => [across(count), HEAVY],
  '▌': () => [`m${-halfWidth / 2} ${-halfHeight}v${CELL.height}`, halfWidth],
  '╭': () => [cornerOf(1, 1), LIGHT],
  '╮': () => [cornerOf(-1, 1), LIGHT],
  '╰': () => [cornerOf(1, -1), LIGHT],
  '╯': () => [cornerOf(-1, -1), LIGHT],
};

/** @returns the paths that draw `count` cells of a sign, each with its width; none if the sign is no line */
function strokesOf(sign, count, middle) {
  if (sign in LINES) {
    const [path, width] = LINES[sign](count);
    return [[middle + path, width]];
  }
  const armsOf = (weight) =>
    ARM_ENDS.flatMap((end, index) => (ARMS[sign]?.[index] === weight ? middle + end : [])).join('');
  return [
    [armsOf('l'), LIGHT],
    [armsOf('H'), HEAVY],
  ].filter(([path]) => path);
}

/** @param right  1 if the corner opens to the right, otherwise -1. @param down  likewise */
function cornerOf(right, down) {
  const [x, y] = [right * halfWidth, down * halfWidth];
  return `m${x} 0q${-x} 0 ${-x} ${y}v${down * halfHeight - y}`;
}

/** @returns the rows of an xterm's screen, each a list of `{ character, look }` */
export function cellsOf({ buffer: { active }, cols, rows }) {
  return Array.from({ length: rows }, (_, row) =>
    Array.from({ length: cols }, (_, column) => {
      const cell = active.getLine(active.baseY + row).getCell(column);
      const plain = cell.isDim() ? COLOURS.dim : COLOURS.text;
      const look = {
        colour: cell.isFgDefault() ? plain : PALETTE[cell.getFgColor() % PALETTE.length],
        isInverse: Boolean(cell.isInverse()),
        classes: [cell.isBold() && 'b', cell.isItalic() && 'i', cell.isUnderline() && 'u'].filter(Boolean).join(' '),
      };
      return { character: cell.getChars() || ' ', look };
    }),
  );
}

/**
 * @param frames  each `{ cells, caption, seconds, isStill }`. The one with `isStill` is shown to a viewer who wants no motion,
 *   and by a renderer without animation
 */
export function filmOf(frames, language) {
  const starts = frames.map((_, index) => frames.slice(0, index).reduce((sum, { seconds }) => sum + seconds, 0));
  const total = Number((starts.at(-1) + frames.at(-1).seconds).toFixed(2));
  const shown = frames.map((frame) => new Set([captionOf(frame), ...frame.cells.flatMap(elementsOf)]));
  const still = shown[frames.findIndex(({ isStill }) => isStill)];
  // Each distinct element is in the film once. Those that come and go together share a group and its keyframes.
  const groups = new Map();
  for (const element of new Set(shown.flatMap((elements) => [...elements]))) {
    const steps = shown
      .flatMap((elements, index) => {
        const percent = Number(((100 * starts[index]) / total).toFixed(2));
        const isShown = elements.has(element);
        return isShown === shown[index - 1]?.has(element) ? [] : `${percent}%{opacity:${Number(isShown)}}`;
      })
      .concat(`to{opacity:${Number(shown.at(-1).has(element))}}`)
      .join('');
    groups.set(steps, [...(groups.get(steps) ?? []), element]);
  }
  const keyframes = [...groups.keys()].map((steps, index) => `@keyframes a${index}{${steps}}`);
  const body = [...groups.values()].map(
    (elements, index) =>
      `<g style="animation-name:a${index}" opacity="${Number(still.has(elements[0]))}">${elements.join('')}</g>`,
  );
  const [{ cells }] = frames;
  const width = cells[0].length * CELL.width + 2 * MARGIN;
  const height = cells.length * CELL.height + 2 * MARGIN + BAR_HEIGHT;
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" lang="${language}">
<style>
text{font-family:ui-monospace,Menlo,Consolas,"DejaVu Sans Mono","Liberation Mono",monospace;font-size:15px;font-variant-ligatures:none}
.caption{font:600 18px system-ui,"Segoe UI",Helvetica,Arial,sans-serif}
.b{font-weight:700}.i{font-style:italic}.u{text-decoration:underline}
@media (prefers-reduced-motion:no-preference){
#screen>g{animation-duration:${total}s;animation-timing-function:step-end;animation-iteration-count:infinite}
#progress{animation:progress ${total}s linear infinite}
@keyframes progress{to{stroke-dashoffset:0}}
${keyframes.join('\n')}
}
</style>
<rect x=".5" y=".5" width="${width - 1}" height="${height - 1}" rx="10" fill="${COLOURS.back}" stroke="${COLOURS.border}"/>
<path d="M1 ${BAR_HEIGHT}V10q0-9 9-9H${width - 10}q9 0 9 9V${BAR_HEIGHT}" fill="${COLOURS.bar}"/>
<path id="progress" d="M1 ${BAR_HEIGHT}H${width - 1}" stroke="${COLOURS.dim}" stroke-width="2" stroke-dasharray="${width}" stroke-dashoffset="${width}"/>
<g id="screen" transform="translate(${MARGIN} ${BAR_HEIGHT + MARGIN})" fill="none">
${body.join('\n')}
</g>
</svg>
`;
}

/** The caption stands in the bar above the screen, so that nobody takes it for the program's output. */
function captionOf({ caption, cells }) {
  const place = `x="${(cells[0].length * CELL.width) / 2}" y="${-MARGIN - BAR_HEIGHT / 2}" dy=".35em"`;
  return `<text ${place} text-anchor="middle" fill="${COLOURS.text}" class="caption">${escaped(caption)}</text>`;
}

function escaped(text) {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
}

/** A horizontal line, words with single spaces between them, or one sign, which may come from another font. */
const PIECE = /─+|━+|[!-~¡-ÿ“”]+(?: [!-~¡-ÿ“”]+)*|\S/g;

function elementsOf(cells, row) {
  const top = row * CELL.height;
  return runsOf(cells).flatMap(({ column, look, text }) => {
    const pieces = [...text.matchAll(PIECE)].map(({ 0: piece, index }) =>
      pieceOf(piece, (column + index) * CELL.width, top, look),
    );
    if (!look.isInverse) return pieces;
    // One element, so that the background is never painted over its text.
    const box = `x="${column * CELL.width}" y="${top}" width="${text.length * CELL.width}" height="${CELL.height}"`;
    return `<rect ${box} fill="${look.colour}"/>${pieces.join('')}`;
  });
}

/** @returns the parts of a row in which all cells look the same */
function runsOf(cells) {
  const runs = [];
  for (const [column, { character, look }] of cells.entries()) {
    if (JSON.stringify(runs.at(-1)?.look) === JSON.stringify(look)) runs.at(-1).text += character;
    else runs.push({ column, look, text: character });
  }
  return runs;
}

function pieceOf(text, left, top, { classes, colour, isInverse }) {
  const ink = isInverse ? COLOURS.back : colour;
  const [first] = text;
  const strokes = strokesOf(first, text.length, `M${left + halfWidth} ${top + halfHeight}`);
  if (strokes.length > 0)
    return strokes.map(([path, width]) => `<path d="${path}" stroke="${ink}" stroke-width="${width}"/>`).join('');
  if (/[\u2500-\u259f]/.test(first)) throw new Error(`The film cannot draw ${first}: add it to ARMS or LINES.`);
  const place =
    text.length === 1
      ? `x="${left + halfWidth}" text-anchor="middle"`
      : `x="${left}" textLength="${text.length * CELL.width}"`;
  return `<text ${place} y="${top + CELL.baseline}" fill="${ink}"${classes && ` class="${classes}"`}>${escaped(text)}</text>`;
}
