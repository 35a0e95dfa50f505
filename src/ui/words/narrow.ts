/**
 * Characters that always fill exactly one terminal cell: printable ASCII, Latin letters, box drawing, blocks, plain arrows and the glyphs of our theme.
 * Measuring text with only these needs neither `Intl.Segmenter` nor Unicode tables, which otherwise take most of the drawing time.
 */
const narrow = new Uint8Array(0x2900);

mark(0x20, 0x7e);
mark(0xa1, 0x17f);
mark(0x2010, 0x2027);
mark(0x2030, 0x203a);
mark(0x2190, 0x2193);
mark(0x21b0, 0x21ff);
mark(0x2200, 0x2212);
mark(0x2260, 0x2265);
mark(0x2298, 0x2298);
mark(0x23ce, 0x23ce);
mark(0x2400, 0x2426);
mark(0x2500, 0x25fc);
mark(0x2605, 0x2605);
mark(0x2713, 0x2713);
mark(0x2717, 0x2717);
mark(0x276f, 0x276f);
mark(0x2800, 0x28ff);
// Except the soft hyphen, and characters that an emoji selector or a font may widen.
for (const code of [0xad, 0xa9, 0xae, 0x203c, 0x25aa, 0x25ab, 0x25b6, 0x25c0, 0x25fb, 0x25fc]) narrow[code] = 0;

const ESCAPE = 0x1b;

/**
 * @returns the width of `text` in cells without SGR sequences; undefined if it contains a character that may not be one cell wide (then use
 *          `string-width`)
 */
export function narrowWidth(text: string): number | undefined {
  let cells = 0;
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code === ESCAPE) {
      const end = sgrEnd(text, index);
      if (end === -1) return undefined;
      index = end;
    } else if (narrow[code] === 1) {
      cells++;
    } else {
      return undefined;
    }
  }
  return cells;
}

export function isNarrowCode(code: number): boolean {
  return narrow[code] === 1;
}

/** @returns the index of the `m` that ends the SGR sequence at `start`; -1 for any other sequence */
export function sgrEnd(text: string, start: number): number {
  if (text.charCodeAt(start + 1) !== 0x5b) return -1;
  for (let index = start + 2; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code === 0x6d) return index;
    if (code !== 0x3b && (code < 0x30 || code > 0x39)) return -1;
  }
  return -1;
}

function mark(first: number, last: number): void {
  narrow.fill(1, first, last + 1);
}
