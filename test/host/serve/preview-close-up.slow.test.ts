import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { takeFirstPictures } from '../../../src/host/serve/page/first-pictures.ts';
import { closeUpPolygons } from '../../../src/host/serve/page/preview-close-up.ts';
import type { Font } from '../../../src/host/serve/page/preview-letters.ts';
import { OPENERS } from '../../../src/lessons/format/lesson/course.ts';
import { loadLibrary } from '../../../src/lessons/format/load/library.ts';
import { dist } from '../../support/built-program.ts';

test("the preview of each chapter's first picture stays in its box, and has a shape for every letter and sign", async () => {
  const letters: Font = JSON.parse(readFileSync(join(dist, 'letters.json'), 'utf8'));
  const missing = new Set<string>();
  const font = new Proxy(letters, {
    get(known, letter: string) {
      if (!known[letter]) missing.add(letter);
      return known[letter];
    },
  });
  const box = { left: 10, top: 10, width: 1_072, height: 390 };
  const pictures = await takeFirstPictures(loadLibrary(nodeFiles).lessons, nodeFiles);
  for (const id of OPENERS)
    for (const language of ['en', 'es'] as const) {
      const picture = pictures.get(id)?.[language];
      const points = picture ? Object.values(closeUpPolygons(picture.scene, font, box)).flat(2) : [];
      const outside = points.filter(([x, y]) => x < 0 || y < 0 || x > box.width + 20 || y > box.height + 20);
      expect(points.length, id).toBeGreaterThan(1_000);
      expect(outside, id).toEqual([]);
    }
  expect([...missing]).toEqual([]);
});
