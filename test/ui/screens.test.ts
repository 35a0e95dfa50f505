import { describe, expect, test } from 'vitest';
import { cells, withoutColours } from '../../src/tutor/line.ts';
import type { Scene } from '../../src/ui/scene.ts';
import type { UiState } from '../../src/tutor/state.ts';
import type { Language } from '../../src/tutor/text/language.ts';
import { plainHome } from '../../src/ui/first-frame.ts';
import { mountApp } from '../../src/ui/mount.tsx';
import { asciiLine, createTheme } from '../../src/ui/theme.ts';
import { isInSample } from '../sample.ts';
import { fakeLesson, fakeQuestion, fakeScene } from './fake-cluster.ts';
import { expectGolden, onTerminal } from './golden.ts';
import { frameOf } from './render.tsx';

const sizes = [
  [120, 40],
  [80, 24],
  [60, 16],
] as const;
const languages: readonly Language[] = ['en', 'es'];

const screens: Readonly<Record<string, readonly [Partial<UiState>, Partial<Scene>]>> = {
  home: [{}, {}],
  lesson: [{ screen: 'lesson', focus: 'shell' }, { lesson: fakeLesson }],
  question: [{ screen: 'lesson', focus: 'lesson' }, { lesson: fakeQuestion }],
  sandbox: [{ screen: 'lesson', focus: 'shell' }, {}],
  map: [{ screen: 'map', partId: 'cp-1/kube-scheduler' }, {}],
  timeline: [{ screen: 'timeline' }, {}],
  differences: [{ screen: 'timeline', timeline: { spanUs: undefined, isComparing: true, wasRunning: true } }, {}],
  why: [{ screen: 'why' }, {}],
  faults: [{ screen: 'menu' }, {}],
  sandboxMenu: [{ screen: 'menu', menu: { kind: 'sandbox', path: [], row: 0 } }, {}],
  'map-close-up': [{ screen: 'map', partId: 'node-1/kubelet', closeUp: 'node-1' }, {}],
  'map-large': [{ screen: 'map', partId: 'cp-1/etcd', isLarge: true }, {}],
  'lesson-large': [{ screen: 'lesson', focus: 'shell', isLarge: true }, { lesson: fakeLesson }],
  'text-large': [{ screen: 'lesson', isLarge: true }, { lesson: fakeLesson }],
  xray: [{ screen: 'xray', partId: 'cp-1/etcd' }, {}],
  help: [{ overlay: 'help' }, {}],
  settings: [{ overlay: 'settings' }, {}],
};

/** Ink needs a tenth of a second to draw a frame from scratch, so the screens take turns. */
const sampled = Object.entries(screens).filter((_, index) => isInSample(index));

describe('each screen matches its golden file at each size', () => {
  for (const [name, [state, scene]] of sampled) {
    // The help changes with every new key; docs/KEYS.md already tests its content.
    if (name === 'help') continue;
    for (const [width, height] of sizes) {
      for (const language of languages) {
        test(`${name} ${width}×${height} ${language}`, async () => {
          const lines = frameOf(fakeScene({ ...state, width, height, language }, scene));
          expectGolden(`${name}-${width}x${height}-${language}`, await onTerminal(lines, width, height));
        });
      }
    }
  }
});

test('every frame has as many rows as the terminal, and none is wider', () => {
  for (const [, [state, scene]] of sampled) {
    for (let width = 1; width <= 200; width += 13) {
      const height = 1 + ((width * 7) % 60);
      const lines = frameOf(fakeScene({ ...state, width, height }, scene));
      expect(lines.length).toBe(height);
      for (const line of lines) expect(cells(line), `${width}×${height}: ${line}`).toBeLessThanOrEqual(width);
    }
  }
});

test('the first frame, drawn without Ink, is the same as the first screen', () => {
  const theme = createTheme({ hasColour: true, isAscii: false });
  const bare = (lines: readonly string[]) => lines.map((line) => withoutColours(line).trimEnd());
  for (const [width, height] of sizes) {
    const scene = fakeScene({ width, height }, { theme });
    expect(bare(plainHome(scene))).toEqual(bare(frameOf(scene)));
  }
});

test('a step about the trace shows it at full width until the learner types', () => {
  const lesson = { ...fakeLesson, goals: [], show: ['trace'] };
  const screen = (state: Partial<UiState>) =>
    withoutColours(frameOf(fakeScene({ screen: 'lesson', width: 80, height: 24, ...state }, { lesson })).join('\n'));
  expect(screen({ focus: 'lesson' })).toMatch(/^╭─ Trace: who tells whom what ─+╮$/m);
  expect(screen({ focus: 'shell' })).toMatch(/^╭─ Shell ─+/m);
});

test('a long message is wrapped, not cut', () => {
  const message = 'That was 3.0 MB of pasted text; the shell takes up to 64 KB at once, so none of it was taken.';
  const lines = frameOf(fakeScene({ width: 60, height: 16, message }));
  expect(lines.slice(-2).map((line) => line.trim())).toEqual([
    '▲ That was 3.0 MB of pasted text; the shell takes up to 64',
    'KB at once, so none of it was taken.',
  ]);
});

test('below 40×10 the screen shows the required size', () => {
  const lines = frameOf(fakeScene({ width: 39, height: 9 }));
  expect(lines.join('\n')).toContain('too small');
});

test('no information depends on colours alone', () => {
  const coloured = createTheme({ hasColour: true, isAscii: false });
  for (const [name, [state, scene]] of sampled) {
    if (name === 'settings') continue;
    const strip = (lines: readonly string[]) => lines.map((line) => line.replace(/\x1b\[[0-9;]*m/g, ''));
    const plain = frameOf(fakeScene({ ...state, width: 100, height: 30 }, scene));
    const painted = frameOf(fakeScene({ ...state, width: 100, height: 30 }, { ...scene, theme: coloured }));
    expect(strip(painted)).toEqual(strip(plain));
  }
});

test('a terminal without UTF-8 gets the same layout in ASCII', () => {
  const scene = (isAscii: boolean) =>
    fakeScene({ width: 80, height: 24 }, { theme: createTheme({ hasColour: false, isAscii }) });
  let written = '';
  const write = (text: string) => {
    written += text;
  };
  mountApp({ width: 80, height: 24, write }, scene(true), () => {}).close();
  expect(written).toMatch(/^[\x00-\x7f]+$/);
  expect(withoutColours(written)).toContain(asciiLine(withoutColours(frameOf(scene(false))[1] ?? '')));
});

test('an error in a component is reported as a bug', async () => {
  const scene = fakeScene();
  const wrong = new Error('made up');
  const bug = new Promise((resolve) => {
    const painter = mountApp({ width: 80, height: 24, write: () => {} }, scene, resolve);
    const cluster = () => {
      throw wrong;
    };
    painter.show({ ...scene, cluster: { ...scene.cluster, cluster } });
  });
  expect(await bug).toBe(wrong);
});

test('escape sequences in pod names are made harmless', () => {
  const lines = frameOf(fakeScene({ screen: 'map', width: 120, height: 40 }));
  const text = lines.join('\n');
  expect(text).toContain('evil␛]52;c;aGk=␇name');
  expect(text.replace(/\x1b\[[0-9;]*m/g, '')).not.toMatch(/[\x00-\x09\x0b-\x1f\x7f-\x9f]/);
});

test('at 80×24 no text of the sandbox menu is cut', () => {
  const menu = { kind: 'sandbox', path: [], row: 0 } as const;
  for (const language of languages)
    expect(frameOf(fakeScene({ screen: 'menu', menu, width: 80, height: 24, language })).join('\n')).not.toContain('…');
});
