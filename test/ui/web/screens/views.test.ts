/** The views of the cluster as blocks, without a browser. */
import { expect, test } from 'vitest';
import type { MarkView } from '../../../../src/ui/cluster/time/history-view.ts';
import { timelineSheet } from '../../../../src/ui/web/screens/pane/timeline.ts';
import { xraySheet } from '../../../../src/ui/web/screens/pane/xray.ts';
import { disclosure, line, table, tree } from '../../../../src/ui/words/data-blocks.ts';
import { matching } from '../../../../src/ui/words/filter-blocks.ts';
import { fakeModel } from '../../ink/fake-cluster.ts';
import { fakeTabs } from '../../ink/xray/fake-tabs.ts';

test.each(fakeTabs.map((view) => [view.kind, view] as const))(
  "the X-ray's tab %s has content, without control characters",
  (kind, view) => {
    const model = fakeModel();
    const inspect = () => ({ id: 'cp-1/etcd', health: 'good', state: 'leader', tabs: [kind], view }) as const;
    const { blocks } = xraySheet({ ...model, pixels: 1_440, cluster: { ...model.cluster, inspect } });
    const shown = JSON.stringify(blocks, (name, value) => (name === 'action' ? undefined : value));
    expect(shown).not.toMatch(/\\u001b|Nothing matches/);
  },
);

test('a filter keeps the matching rows with their head and their parents, and opens their disclosure', () => {
  const blocks = [
    line('other'),
    table(['name'], [['web'], ['db']]),
    disclosure('owners', [
      tree([
        [0, 'deployment'],
        [1, 'web'],
        [1, 'db'],
        [0, 'job'],
      ]),
    ]),
  ];
  expect(matching(blocks, 'web')).toEqual([
    table(['name'], [['web']]),
    disclosure(
      'owners',
      [
        tree([
          [0, 'deployment'],
          [1, 'web'],
        ]),
      ],
      { isOpen: true },
    ),
  ]);
});

test.each([3, 500])("on a phone, the pins of %i marks stay on the track, a finger's width apart", (count) => {
  const model = fakeModel();
  const nowUs = 1_000_000_000;
  const kinds = ['command', 'fault', 'goal'] as const;
  const marks = Array.from(
    { length: count },
    (_, index): MarkView => ({
      atUs: nowUs - (count - index) * 1_000_000,
      kind: kinds[index % 3]!,
      subject: '',
      what: 'x',
    }),
  );
  const history = { ...model.cluster.history, nowUs, lookingAtUs: undefined, marks: () => marks };
  const { blocks } = timelineSheet({ ...model, pixels: 390, cluster: { ...model.cluster, history } });
  const pins = blocks.flatMap((block) => (block.kind === 'track' ? block.pins : []));
  expect(new Set(pins.map(({ kind }) => kind))).toEqual(new Set(kinds));
  expect(pins.reduce((sum, pin) => sum + pin.count, 0)).toBe(count);
  for (const [index, { place }] of pins.entries()) {
    expect(place >= 0 && place <= 1).toBe(true);
    expect((place - (pins[index - 1]?.place ?? -1)) * 322).toBeGreaterThanOrEqual(44);
  }
});
