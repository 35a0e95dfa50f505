/** Single components, rendered by ink-testing-library. Its terminal has 100 columns, so no scene here is wider. */
import { Box } from 'ink';
import { cleanup, render } from 'ink-testing-library';
import type { ReactNode } from 'react';
import { afterEach, expect, test, vi } from 'vitest';
import { withoutColours } from '../../src/tutor/line.ts';
import type { Scene } from '../../src/ui/scene.ts';
import { App } from '../../src/ui/components/app.tsx';
import { Footer } from '../../src/ui/components/footer.tsx';
import { Header } from '../../src/ui/components/header.tsx';
import { Pane } from '../../src/ui/components/pane.tsx';
import { SceneContext } from '../../src/ui/hooks/use-scene.ts';
import { MenuScreen } from '../../src/ui/screens/menu-screen.tsx';
import { fakeScene } from './fake-cluster.ts';

afterEach(cleanup);

const rowsIn = (frame: string | undefined): string[] => (frame ?? '').split('\n').map(withoutColours);

function rowsOf(component: ReactNode, scene: Scene): string[] {
  const { lastFrame } = render(
    <SceneContext value={scene}>
      <Box flexDirection="column" width={scene.state.width}>
        {component}
      </Box>
    </SceneContext>,
  );
  return rowsIn(lastFrame());
}

test('Pane draws a box with title and remark, and cuts what does not fit', () => {
  const lines = ['日本語日本語日本語日本語', 'two', 'three', 'four'];
  const pane = <Pane title="Trace" remark="↓ 12" width={24} height={5} lines={lines} />;
  expect(rowsOf(pane, fakeScene({ width: 100 }))).toEqual([
    '╭─ Trace ────── ↓ 12 ──╮',
    '│ 日本語日本語日本語…  │',
    '│ two                  │',
    '│ three                │',
    '╰──────────────────────╯',
  ]);
});

test('Header shows the clock at the right end unless told otherwise', () => {
  expect(rowsOf(<Header title="Map" />, fakeScene({ width: 60 }))).toEqual([
    ' k8s · Map                                    ▸ 0:00:42 10×',
  ]);
  expect(rowsOf(<Header title="Map" right="EN" />, fakeScene({ width: 20 }))).toEqual([' k8s · Map       EN']);
});

test('Footer shows an open filter, else a message, else the keys of the place', () => {
  const footer = (changes: Parameters<typeof fakeScene>[0]) =>
    rowsOf(<Footer />, fakeScene({ width: 100, ...changes })).join('\n');
  expect(footer({})).toMatch(/^ \? help {2}⏎ open/);
  expect(footer({ message: 'Saved.' })).toBe(' ▲ Saved.');
  const { find } = fakeScene().state;
  const asking = { kind: 'filter', editor: { ...fakeScene().state.terminal.editor, line: 'etcd' }, row: 0 } as const;
  expect(footer({ message: 'Saved.', find: { ...find, asking } })).toMatch(/^ \/ \w+: etcd/);
});

test('MenuScreen marks the selected row and keeps it in sight', () => {
  const menu = (row: number) =>
    rowsOf(
      <MenuScreen />,
      fakeScene({ screen: 'menu', width: 80, height: 10, menu: { kind: 'sandbox', path: [], row } }),
    );
  expect(menu(0).filter((line) => line.includes('▸'))).toHaveLength(2);
  expect(menu(6).find((line) => line.startsWith('│ ▸'))).toContain('big');
  expect(menu(6).join('\n')).not.toBe(menu(0).join('\n'));
});

test('App draws each new scene of its store, and unsubscribes when it is unmounted', async () => {
  let scene = fakeScene({ screen: 'map', width: 100, height: 30 });
  const listeners = new Set<() => void>();
  const store = {
    scene: () => scene,
    subscribe(listener: () => void) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
  const { lastFrame, unmount } = render(<App store={store} />);
  expect(rowsIn(lastFrame())).toHaveLength(30);
  expect(rowsIn(lastFrame()).at(-1)).toContain('? help');
  await vi.waitFor(() => expect(listeners.size).toBe(1));

  scene = fakeScene({ screen: 'map', width: 100, height: 30, message: 'Saved.' });
  for (const listener of listeners) listener();
  await vi.waitFor(() => expect(rowsIn(lastFrame()).at(-1)).toBe(' ▲ Saved.'));

  unmount();
  await vi.waitFor(() => expect(listeners.size).toBe(0));
});
