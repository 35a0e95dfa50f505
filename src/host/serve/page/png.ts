/**
 * Fills polygons and encodes them as a PNG. Link previews do not take SVG, and a library that renders it would not fit into the package.
 * @source https://www.w3.org/TR/png-3/
 */
import { crc32, deflateSync } from 'node:zlib';

export type Polygon = readonly (readonly [x: number, y: number])[];
type Colour = readonly [red: number, green: number, blue: number];

interface Size {
  readonly width: number;
  readonly height: number;
}

/** Each pixel is sampled this often in both directions, for smooth edges. */
const samples = 4;
const shades = samples * samples;

export function placed(polygons: readonly Polygon[], left: number, top: number, scale: number): Polygon[] {
  return polygons.map((polygon) => polygon.map(([x, y]) => [left + x * scale, top + y * scale]));
}

/** The palette has, for each layer, the shades between the background and its colour. */
export function pngOf(
  size: Size,
  background: Colour,
  layers: readonly { readonly colour: Colour; readonly polygons: readonly Polygon[] }[],
): Uint8Array {
  // Each row begins with a byte for its filter, which stays 0.
  const rows = new Uint8Array((size.width + 1) * size.height);
  const palette = [...background];
  for (const [layer, { colour, polygons }] of layers.entries()) {
    const crossings = crossingsOf(polygons, size);
    for (let row = 0; row < size.height; row++) {
      const pixels = rows.subarray(row * (size.width + 1) + 1, (row + 1) * (size.width + 1));
      paintRow(pixels, crossings.slice(row * samples, (row + 1) * samples), layer * shades);
    }
    for (let shade = 1; shade <= shades; shade++)
      palette.push(...background.map((from, part) => from + (((colour[part] ?? 0) - from) * shade) / shades));
  }
  const [depth, withPalette] = [8, 3];
  return Buffer.concat([
    Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'),
    chunk('IHDR', Buffer.from([...uint32(size.width), ...uint32(size.height), depth, withPalette, 0, 0, 0])),
    chunk('PLTE', Buffer.from(palette)),
    chunk('IDAT', deflateSync(rows)),
    chunk('IEND', Buffer.alloc(0)),
  ]);
}

/**
 * @returns for each line of samples, where edges cross it: twice the sample's column, plus 1 if the edge goes down. A site has hundreds of
 *          images, and numbers sort much faster than objects
 */
function crossingsOf(polygons: readonly Polygon[], { width, height }: Size): number[][] {
  const crossings: number[][] = [];
  for (let line = 0; line < height * samples; line++) crossings.push([]);
  for (const polygon of polygons) {
    let [fromX, fromY] = polygon.at(-1) ?? [0, 0];
    for (const [x, y] of polygon) {
      for (let line = Math.ceil(Math.min(y, fromY) * samples); line < Math.max(y, fromY) * samples; line++) {
        const at = fromX + ((x - fromX) * (line / samples - fromY)) / (y - fromY);
        crossings[line]?.push(2 * Math.round(Math.max(0, Math.min(width, at)) * samples) + (y > fromY ? 1 : 0));
      }
      fromX = x;
      fromY = y;
    }
  }
  return crossings;
}

/** Gives each pixel that has samples inside, by the nonzero rule, the shade for their number. */
function paintRow(pixels: Uint8Array, lines: readonly number[][], firstShade: number): void {
  if (lines.every((line) => line.length === 0)) return;
  const coverage = new Uint8Array(pixels.length);
  for (const line of lines) {
    let winding = 0;
    let from = 0;
    for (const crossing of new Int32Array(line).sort()) {
      const x = crossing >> 1;
      for (let pixel = Math.floor(from / samples); winding !== 0 && from < x && pixel * samples < x; pixel++) {
        const count = (coverage[pixel] ?? 0) + Math.min(x, (pixel + 1) * samples) - Math.max(from, pixel * samples);
        coverage[pixel] = count;
        pixels[pixel] = firstShade + count;
      }
      winding += crossing % 2 === 1 ? 1 : -1;
      from = x;
    }
  }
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
