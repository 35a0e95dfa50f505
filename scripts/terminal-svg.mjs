// Draws the screens of a terminal as an SVG that is animated by CSS alone, so that it also moves in an <img>.

const CELL = { width: 10, height: 21 };
const MARGIN = 12;
const BACKGROUND = '#15181e';
const FOREGROUND = '#e2e5ea';
/** The terminal's colours 0 to 7; the bright ones look the same. */
const PALETTE = ['#8b93a1', '#ff7b72', '#6fdd8b', '#f0c75e', '#79b8ff', '#d2a8ff', '#62d6e8', FOREGROUND];
/** Characters that must join their neighbours in any font are drawn as rectangles: [top, height]. */
const BARS = {
  '█': [0, CELL.height],
  '▀': [0, CELL.height / 2],
  '▄': [CELL.height / 2, CELL.height / 2],
  '─': [10, 1],
};

/** @returns what an xterm.js terminal shows now: its `text`, and the SVG of each of its `rows` */
export function screenOf({ buffer: { active }, cols, rows }) {
  const lines = Array.from({ length: rows }, (_, row) => active.getLine(active.baseY + row));
  return {
    columns: cols,
    text: lines.map((line) => line.translateToString(true)).join('\n'),
    rows: lines.map((line) => runsOf(line).map(drawRun).join('')),
  };
}

/** Each distinct row is defined once. The distinct frames lie side by side, and the animation shifts one after the other into view. */
export function animatedSvg(screens, frameSeconds, title) {
  const width = screens[0].columns * CELL.width + 2 * MARGIN;
  const height = screens[0].rows.length * CELL.height + 2 * MARGIN;
  const rowIds = new Map();
  const useRow = (row, index) => {
    if (row === '') return '';
    if (!rowIds.has(row)) rowIds.set(row, `r${rowIds.size}`);
    return `<use href="#${rowIds.get(row)}" y="${index * CELL.height}"/>`;
  };
  const frames = [];
  const keyframes = [];
  for (const [index, screen] of screens.entries()) {
    const frame = screen.rows.map(useRow).join('');
    if (frame === frames.at(-1)) continue;
    keyframes.push(
      `${((100 * index) / screens.length).toFixed(2)}%{transform:translateX(${-frames.length * width}px)}`,
    );
    frames.push(frame);
  }
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img">
<title>${escaped(title)}</title>
<style>
text{font-family:ui-monospace,Menlo,Consolas,"DejaVu Sans Mono",monospace;font-size:16.6px;white-space:pre}
#film{animation:play ${(screens.length * frameSeconds).toFixed(1)}s step-end infinite}
@media (prefers-reduced-motion:reduce){#film{animation:none}}
@keyframes play{${keyframes.join('')}}
</style>
<defs>
${[...rowIds].map(([row, id]) => `<g id="${id}">${row}</g>`).join('\n')}
</defs>
<rect width="${width}" height="${height}" rx="8" fill="${BACKGROUND}"/>
<svg width="${width}" height="${height}"><g id="film" fill="${FOREGROUND}">
${frames.map((frame, index) => `<g transform="translate(${index * width + MARGIN} ${MARGIN})">${frame}</g>`).join('\n')}
</g></svg>
</svg>
`;
}

/** Groups the cells of a line that have the same style, and are all ASCII or all the same symbol. */
function runsOf(line) {
  const runs = [];
  for (let column = 0; column < line.length; column++) {
    const cell = line.getCell(column);
    const character = cell.getChars() || ' ';
    const style = {
      symbol: character <= '~' ? undefined : character,
      colour: cell.isFgPalette() ? PALETTE[cell.getFgColor() % 8] : undefined,
      isBold: cell.isBold() !== 0,
      isDim: cell.isDim() !== 0,
      isInverse: cell.isInverse() !== 0,
    };
    const last = runs.at(-1);
    if (JSON.stringify(last?.style) === JSON.stringify(style)) last.text += character;
    else runs.push({ column, text: character, style });
  }
  return runs;
}

function drawRun({ column, text, style: { symbol, colour, isBold, isDim, isInverse } }) {
  const paint = (fill) => `${fill ? ` fill="${fill}"` : ''}${isDim ? ' opacity=".65"' : ''}`;
  const bar = ([top, height]) =>
    `<rect x="${column * CELL.width}" y="${top}" width="${text.length * CELL.width}" height="${height}" shape-rendering="crispEdges"${paint(colour)}/>`;
  if (symbol in BARS) return bar(BARS[symbol]);
  const background = isInverse ? bar(BARS['█']) : '';
  const visible = text.trim();
  if (visible === '') return background;
  // `textLength` keeps the columns aligned, whatever the width of the reader's font.
  const place = `x="${(column + text.indexOf(visible)) * CELL.width}" y="16" textLength="${visible.length * CELL.width}"`;
  return `${background}<text ${place}${paint(isInverse ? BACKGROUND : colour)}${isBold ? ' font-weight="bold"' : ''}>${escaped(visible)}</text>`;
}

function escaped(text) {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
}
