/** The preview images, drawn from plain scenes. */
import { readFileSync } from 'node:fs';
import { inflateSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { type Layer, pngOf } from '../../../../src/host/serve/page/png.ts';
import { layersOf } from '../../../../src/host/serve/page/preview/layers.ts';
import { writable } from '../../../../src/host/serve/page/preview/letters.ts';
import { roundedBox, stroke } from '../../../../src/host/serve/page/preview/outlines.ts';
import { colours } from '../../../../src/host/serve/page/preview/paint.ts';
import { signs } from '../../../../src/host/serve/page/preview/signs.ts';
import { stillDrawingOf } from '../../../../src/host/serve/page/preview/still-drawing.ts';
import { varietyOf } from '../../../../src/host/serve/page/preview/variety.ts';
import { podSigns } from '../../../../src/ui/pictures/scene/signs.ts';
import { glyphs } from '../../../../src/ui/words/health.ts';
import { samples } from '../../../ui/pictures/scene/samples.ts';

/** @returns the red of each pixel of an image that is one row on black */
function redsOf(width: number, layers: readonly Layer[]): (number | undefined)[] {
  const png = Buffer.from(pngOf({ width, height: 1 }, [0, 0, 0], layers));
  const chunk = (type: string) =>
    png.subarray(png.indexOf(type) + 4).subarray(0, png.readUInt32BE(png.indexOf(type) - 4));
  return Array.from(inflateSync(chunk('IDAT')).subarray(1), (index) => chunk('PLTE')[3 * index]);
}

const bar = (x: number, width: number) => roundedBox({ x, y: -1, width, height: 3 }, 0);

test('a layer covers the earlier ones, and its edge blends with them', () => {
  const layers: Layer[] = [
    { colour: [100, 0, 0], polygons: [bar(0.5, 4.5)] },
    { colour: [200, 0, 0], polygons: [bar(2, 1), bar(2, 1.5), bar(6, 9)] },
  ];
  expect(redsOf(7, layers)).toEqual([50, 100, 200, 150, 100, 0, 200]);
});

test('a colour for which the palette has no room becomes the nearest one', () => {
  const layers = Array.from(
    { length: 300 },
    (_, at): Layer => ({ colour: [at >> 1, at % 2, 1], polygons: [bar(at, 1)] }),
  );
  expect(redsOf(300, layers).slice(-2)).toEqual([127, 126]);
});

test('dashes go on around a corner', () => {
  const pieces = stroke(
    [
      [0, 0],
      [5, 0],
      [5, 10],
    ],
    0,
    [2, 2],
  );
  expect(pieces.map(([from, to]) => [from, to].flat().join())).toEqual([
    '0,0,2,0',
    '4,0,5,0',
    '5,0,5,1',
    '5,3,5,5',
    '5,7,5,9',
  ]);
});

test('the colours are those of the dark theme', () => {
  const sheet = readFileSync(new URL('../../../../src/ui/web/style/base.css', import.meta.url), 'utf8');
  const dark = /data-theme="dark"\] \{[^}]*/.exec(sheet)?.[0];
  for (const [name, colour] of Object.entries(colours))
    expect(dark).toContain(`--${name}: #${Buffer.from(colour).toString('hex')};`);
});

test('every sign of a state has an outline', () => {
  const used = [...Object.values(glyphs), ...Object.values(podSigns)];
  expect(used.filter((sign) => !signs[sign] && !/^[ -ÿ•]$/.test(sign))).toEqual([]);
});

test.each(Object.entries(samples))('%s is painted inside its drawing', (_, scene) => {
  const letters = { '?': { advance: 500, outline: [] } };
  const drawing = stillDrawingOf(scene, { width: 540, height: 410 });
  const points = layersOf(drawing, { bold: letters, plain: letters }).flatMap(({ polygons }) => polygons.flat());
  const isInside = (at: number, length: number) => at >= -8 && at <= length + 8;
  expect(points.length).toBeGreaterThan(20);
  expect(points.filter(([x, y]) => !isInside(x, drawing.width) || !isInside(y, drawing.height))).toEqual([]);
});

test('a wire adds to the variety of a scene, and a second one like it does not', () => {
  const [scene] = Object.values(samples).filter(({ links }) => links.length > 0);
  if (!scene) throw new Error('no sample has a link');
  expect(varietyOf(scene)).toBeGreaterThan(varietyOf({ ...scene, links: [] }));
  expect(varietyOf(scene)).toBe(varietyOf({ ...scene, links: [...scene.links, ...scene.links] }));
});

test.each([
  ['日本語', ''],
  ['a 日本語', ''],
  ['n\u0303a 🚀', 'ña'],
])('the title %j is written as %j', (title, expected) => {
  const font = Object.fromEntries([...'añ ?'].map((letter) => [letter, { advance: 1, outline: [] }]));
  expect(writable(font, title)).toBe(expected);
});
