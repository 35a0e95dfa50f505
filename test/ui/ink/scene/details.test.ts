import { expect, test } from 'vitest';
import { detailRows } from '../../../../src/ui/ink/scene/parts/details.ts';
import type { Brush } from '../../../../src/ui/ink/scene/parts/look.ts';
import type { Detail, Thing } from '../../../../src/ui/pictures/facts/thing.ts';
import { plainLevel } from '../../../../src/ui/pictures/scene/levels.ts';
import { byOwner } from '../../pictures/scene/samples.ts';

const replicas: Detail = { kind: 'field', name: 'replicas', value: '2' };
const image: Detail = { kind: 'field', name: 'image', value: 'menu:1.0' };

function firstRowOf(...details: readonly Detail[]) {
  const level: Brush['level'] = { ...plainLevel, details: ['field'], mostOfKind: 1 };
  const [row = []] = detailRows({ details } as Thing, { level, scene: byOwner([]) });
  return row.map(({ text }) => text).join('');
}

test('the fields that are left out are counted in words', () => {
  expect(firstRowOf(image, replicas)).toBe('image: menu:1.0 +1 more');
  expect(firstRowOf(replicas, image)).toBe('replicas: 2 +1 more');
});
