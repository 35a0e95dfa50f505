import { expect, test } from 'vitest';
import type { Language } from '../../../../src/sim/lib/language.ts';
import type { TabView } from '../../../../src/ui/pictures/xray/inspection.ts';
import { cells } from '../../../../src/ui/words/line.ts';
import { fakeModel, fakeProvider } from '../fake-cluster.ts';
import { expectGolden, onTerminal } from '../golden.ts';
import { frameOfModel } from '../open-fake.ts';
import { fakeTabs } from './fake-tabs.ts';

const tabs = fakeTabs.slice(0, 9).map(({ kind }) => kind);

function frame(view: TabView, width: number, height: number, language: Language): string[] {
  const id = 'pod/default/web-7d4b9c6f5-abcde';
  const inspection = {
    id,
    health: 'good' as const,
    state: 'Running',
    tabs: tabs.includes(view.kind) ? tabs : [view.kind],
    view,
  };
  const cluster = { ...fakeProvider(), inspect: () => inspection };
  return frameOfModel(
    fakeModel({ partId: id, width, height, language }, { screen: 'sandbox', overlay: 'xray', cluster }),
  );
}

for (const language of ['en', 'es'] as const) {
  for (const [width, height] of [
    [100, 24],
    [60, 16],
  ] as const) {
    test(`every tab matches its golden file, ${width}×${height} ${language}`, async () => {
      let all = '';
      for (const view of fakeTabs) all += await onTerminal(frame(view, width, height, language), width, height);
      expectGolden(`xray-tabs-${width}x${height}-${language}`, all);
    });
  }
}

test('escape sequences from the cluster are made harmless, and every frame fits', () => {
  for (const view of fakeTabs) {
    for (const [width, height] of [
      [40, 10],
      [60, 16],
      [80, 24],
      [133, 37],
      [200, 60],
    ] as const) {
      const lines = frame(view, width, height, 'es');
      expect([view.kind, lines.length]).toEqual([view.kind, height]);
      for (const line of lines) expect(cells(line), `${view.kind} ${width}: ${line}`).toBeLessThanOrEqual(width);
      expect(lines.join('\n').replace(/\x1b\[[0-9;]*m/g, '')).not.toMatch(/[\x00-\x09\x0b-\x1f\x7f-\x9f]/);
    }
  }
});
