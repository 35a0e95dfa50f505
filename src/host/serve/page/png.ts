/**
 * Fills polygons and encodes them as a PNG. Link previews do not take SVG, and the libraries that render it lack the CSS that the page's drawings use.
 * @source https://www.w3.org/TR/png-3/
 */
import { crc32, deflateSync } from 'node:zlib';

export type Polygon = readonly (readonly [x: number, y: number])[];
export type Colour = readonly [red: number, green: number, blue: number];

export interface Layer {
  readonly colour: Colour;
  readonly polygons: readonly Polygon[];
}

interface Size {
  readonly width: number;
  readonly height: number;
}

/** Each pixel is sampled this often in both directions, for smooth edges. */
const samples = 4;
/** A pixel at an edge has one of this many shades, so that the colours of a drawing fit into a palette. */
const shades = 8;
const mostColours = 256;

export function placed(polygons: readonly Polygon[], left: number, top: number, scale: number): Polygon[] {
  return polygons.map((polygon) => polygon.map(([x, y]) => [left + x * scale, top + y * scale]));
}

/** @param share  of the first colour, 0…1 */
export function mixed(one: Colour, share: number, other: Colour): Colour {
  const part = (index: 0 | 1 | 2) => Math.round(one[index] * share + other[index] * (1 - share));
  return [part(0), part(1), part(2)];
}

/** Each layer covers the earlier ones. The image has a palette, which makes it a third as large and quicker to compress. */
export function pngOf(size: Size, background: Colour, layers: readonly Layer[]): Uint8Array {
  // Each row begins with a byte for its filter, which stays 0.
  const rows = new Uint8Array((size.width + 1) * size.height);
  const palette = [background];
  const indexes = layers.map(({ colour }) => indexIn(palette, colour, 0));
  const blends = new Map<number, number>();
  for (const [layer, { colour, polygons }] of layers.entries()) {
    const own = indexes[layer] ?? 0;
    cover(polygons, size, (row, from, to, shade) => {
      const start = row * (size.width + 1) + 1;
      if (shade === shades) return void rows.fill(own, start + from, start + to);
      for (let at = start + from; at < start + to; at++) {
        const below = rows[at] ?? 0;
        const key = (own * mostColours + below) * shades + shade;
        const blend = blends.get(key) ?? indexIn(palette, mixed(colour, shade / shades, palette[below] ?? colour), 12);
        blends.set(key, blend);
        rows[at] = blend;
      }
    });
  }
  const [depth, withPalette] = [8, 3];
  return Buffer.concat([
    Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'),
    chunk('IHDR', Buffer.from([...uint32(size.width), ...uint32(size.height), depth, withPalette, 0, 0, 0])),
    chunk('PLTE', Buffer.from(palette.flat())),
    chunk('IDAT', deflateSync(rows, { level: 4 })),
    chunk('IEND', Buffer.alloc(0)),
  ]);
}

/** Adds the colour, unless the palette is full or has one within the tolerance. @returns the index of the nearest colour */
function indexIn(palette: Colour[], [red, green, blue]: Colour, tolerance: number): number {
  const distances = palette.map(
    (each) => Math.abs(each[0] - red) + Math.abs(each[1] - green) + Math.abs(each[2] - blue),
  );
  const least = Math.min(...distances);
  const isTaken = least <= tolerance || palette.length === mostColours;
  return isTaken ? distances.indexOf(least) : palette.push([red, green, blue]) - 1;
}

/** Calls `paint` for each run of pixels that the polygons cover equally, by the nonzero rule. */
function cover(
  polygons: readonly Polygon[],
  size: Size,
  paint: (row: number, from: number, to: number, shade: number) => void,
): void {
  const crossings = crossingsOf(polygons, size);
  for (const [row, crossed] of crossings) {
    const windings = new Int32Array(samples);
    // The samples that are inside in the present column, and those of the present pixel so far.
    let [inside, count, x] = [0, 0, 0];
    const paintRun = (from: number, to: number, covered: number) => {
      const shade = Math.round((covered * shades) / samples ** 2);
      if (shade > 0 && from < to) paint(row, from, to, shade);
    };
    for (const crossing of new Int32Array(crossed).sort()) {
      const [next, line] = [Math.floor(crossing / (2 * samples)), (crossing >> 1) % samples];
      const [pixel, nextPixel] = [Math.floor(x / samples), Math.floor(next / samples)];
      if (nextPixel > pixel) {
        paintRun(pixel, pixel + 1, count + inside * ((pixel + 1) * samples - x));
        paintRun(pixel + 1, nextPixel, inside * samples);
        [count, x] = [0, nextPixel * samples];
      }
      count += inside * (next - x);
      x = next;
      const before = windings[line] ?? 0;
      const after = before + (crossing % 2 === 1 ? 1 : -1);
      windings[line] = after;
      inside += Number(after !== 0) - Number(before !== 0);
    }
    paintRun(Math.floor(x / samples), Math.floor(x / samples) + 1, count);
  }
}

/**
 * @returns for each row of pixels, where edges cross its lines of samples. A crossing is one number, of the sample's column, its line, and 1 if the
 *          edge goes down. A site has hundreds of images, and numbers sort much faster than objects
 */
function crossingsOf(polygons: readonly Polygon[], { width, height }: Size): Map<number, number[]> {
  const crossings = new Map<number, number[]>();
  for (const polygon of polygons)
    for (const [index, to] of polygon.entries()) {
      const from = polygon.at(index - 1) ?? to;
      const end = Math.min(height, Math.max(to[1], from[1])) * samples;
      for (let line = Math.ceil(Math.max(0, Math.min(to[1], from[1])) * samples); line < end; line++) {
        const at = from[0] + ((to[0] - from[0]) * (line / samples - from[1])) / (to[1] - from[1]);
        const column = Math.round(Math.max(0, Math.min(width, at)) * samples);
        const row = Math.floor(line / samples);
        const crossing = 2 * (column * samples + (line % samples)) + Number(to[1] > from[1]);
        if (!crossings.get(row)?.push(crossing)) crossings.set(row, [crossing]);
      }
    }
  return crossings;
}

function chunk(type: string, data: Uint8Array): Uint8Array {
  const body = Buffer.concat([Buffer.from(type), data]);
  return Buffer.concat([uint32(data.length), body, uint32(crc32(body))]);
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}
