import { expect, test } from 'vitest';
import type { Language } from '../../../src/sim/lib/language.ts';
import { mountApp } from '../../../src/ui/ink/mount.tsx';
import { welcomeLines } from '../../../src/ui/ink/parts/welcome.ts';
import type { TerminalModel } from '../../../src/ui/ink/terminal-model.ts';
import { asciiLine, createTheme } from '../../../src/ui/ink/theme.ts';
import type { TutorState } from '../../../src/ui/tutor/app/statechart/state.ts';
import { cells, withoutColours } from '../../../src/ui/words/line.ts';
import { fakeLesson, fakeModel, fakeProvider, fakeQuestion } from './fake-cluster.ts';
import { returningLearner } from './fake-skills.ts';
import { expectGolden, onTerminal } from './golden.ts';
import { frameOfModel, openFake, openStep } from './open-fake.ts';

const sizes = [
  [120, 40],
  [80, 24],
  [60, 16],
] as const;
const languages: readonly Language[] = ['en', 'es'];

const inLesson = { screen: 'lesson', step: 'command', lesson: fakeLesson } as const;
const screens: Readonly<Record<string, readonly [Partial<TutorState>, Partial<TerminalModel>]>> = {
  welcome: [{}, {}],
  today: [{}, { overview: returningLearner }],
  list: [
    { arrangement: 'course', unfolded: [2], homeRow: 3 },
    { screen: 'list', overview: returningLearner },
  ],
  skills: [{}, { screen: 'skills', overview: returningLearner }],
  lesson: [{}, inLesson],
  question: [{}, { screen: 'lesson', step: 'question', lesson: fakeQuestion }],
  sandbox: [{}, { screen: 'sandbox' }],
  timeline: [{}, { overlay: 'timeline', cluster: { ...fakeProvider(), scene: fakeProvider().stage } }],
  differences: [{ timeline: { spanUs: undefined, isComparing: true } }, { overlay: 'timeline' }],
  why: [{}, { overlay: 'why' }],
  faults: [{}, { overlay: 'menu' }],
  'sandbox-menu': [{ menu: { kind: 'sandbox', path: [], row: 0 } }, { overlay: 'menu' }],
  'lesson-large': [{ isLarge: true }, inLesson],
  xray: [{ partId: 'cp-1/etcd' }, { overlay: 'xray' }],
  trace: [{}, { overlay: 'trace' }],
  help: [{}, { ...inLesson, window: 'help' }],
};

// The help changes with every new key; docs/KEYS.md already tests its content. The X-ray has its own golden files.
test.each(Object.entries(screens).filter(([name]) => name !== 'help' && name !== 'xray'))(
  '%s matches its golden file: wide in English, and at the usual and the smallest size in Spanish, which is longer',
  async (name, [state, model]) => {
    let all = '';
    for (const [width, height] of sizes) {
      const lines = frameOfModel(fakeModel({ ...state, width, height, language: width > 80 ? 'en' : 'es' }, model));
      all += await onTerminal(lines, width, height);
    }
    expectGolden(`screen-${name}`, all);
  },
);

test('every frame has as many rows as the terminal, and none is wider', () => {
  for (const [state, model] of Object.values(screens)) {
    for (let width = 1; width <= 200; width += 13) {
      const height = 1 + ((width * 7) % 60);
      const lines = frameOfModel(fakeModel({ ...state, width, height }, model));
      expect(lines.length).toBe(height);
      for (const line of lines) expect(cells(line), `${width}×${height}: ${line}`).toBeLessThanOrEqual(width);
    }
  }
});

test('the first frame, drawn without Ink, is the same as the first screen', () => {
  const theme = createTheme({ hasColour: true, isAscii: false });
  const bare = (lines: readonly string[]) => lines.map((line) => withoutColours(line).trimEnd());
  for (const [width, height] of sizes) {
    const model = fakeModel({ width, height }, { theme });
    expect(bare(welcomeLines(model))).toEqual(bare(frameOfModel(model)));
  }
});

test('a step about the trace shows it where there is room to read it, and never instead of the shell', async () => {
  const app = await openStep({ ...fakeLesson, goals: [], show: ['trace'] });
  expect(app.screen()).not.toContain('PUT leases');
  app.resize(120, 40);
  expect(app.screen()).toMatch(/PUT leases\/node-1[\s\S]*laptop:~\$/);
});

test('a long message is wrapped, not cut', () => {
  const message = 'That was 3.0 MB of pasted text; the shell takes up to 64 KB at once, so none of it was taken.';
  const lines = frameOfModel(fakeModel({ width: 60, height: 16, message }));
  expect(lines.slice(-2).map((line) => line.trim())).toEqual([
    '▲ That was 3.0 MB of pasted text; the shell takes up to 64',
    'KB at once, so none of it was taken.',
  ]);
});

test('below 40×10 the screen shows the required size', () => {
  const lines = frameOfModel(fakeModel({ width: 39, height: 9 }));
  expect(lines.join('\n')).toContain('too small');
});

test('no information depends on colours alone', () => {
  const coloured = createTheme({ hasColour: true, isAscii: false });
  for (const [, [state, model]] of Object.entries(screens)) {
    const strip = (lines: readonly string[]) => lines.map((line) => line.replace(/\x1b\[[0-9;]*m/g, ''));
    const plain = frameOfModel(fakeModel({ ...state, width: 100, height: 30 }, model));
    const painted = frameOfModel(fakeModel({ ...state, width: 100, height: 30 }, { ...model, theme: coloured }));
    expect(strip(painted)).toEqual(strip(plain));
  }
});

test('a terminal without UTF-8 gets the same layout in ASCII', () => {
  const open = (isAscii: boolean) => openFake({}, createTheme({ hasColour: false, isAscii }));
  let written = '';
  const write = (text: string) => {
    written += text;
  };
  mountApp({ width: 80, height: 24, write }, open(true).app, () => {}).close();
  expect(written).toMatch(/^[\x00-\x7f]+$/);
  const boxes = open(false)
    .screen()
    .split('\n')
    .find((row) => row.includes('╭'));
  expect(withoutColours(written)).toContain(asciiLine(boxes ?? 'a row with boxes'));
});

test('an error in a component is reported as a bug', async () => {
  const cluster = fakeProvider();
  const { app, tutor } = openFake({ openCluster: () => cluster });
  const wrong = new Error('made up');
  const bug = new Promise((resolve) => mountApp({ width: 80, height: 24, write: () => {} }, app, resolve));
  cluster.stage = () => {
    throw wrong;
  };
  tutor.send({ type: 'frame.requested' });
  expect(await bug).toBe(wrong);
});

test('escape sequences in the scene are made harmless', () => {
  const note = { moment: 'symptom', health: 'broken', at: undefined, text: 'evil\x1b]52;c;aGk=\x07name' } as const;
  const cluster = { ...fakeProvider(), scene: () => ({ kind: 'empty', language: 'en', notes: [note] }) as const };
  const lines = frameOfModel(fakeModel({ width: 120, height: 40 }, { screen: 'sandbox', cluster }));
  const text = lines.join('\n');
  expect(text).toContain('evil␛]52;c;aGk=␇name');
  expect(text.replace(/\x1b\[[0-9;]*m/g, '')).not.toMatch(/[\x00-\x09\x0b-\x1f\x7f-\x9f]/);
});

test('at 80×24 no text of the sandbox menu is cut', () => {
  const menu = { kind: 'sandbox', path: [], row: 0 } as const;
  for (const language of languages)
    expect(frameOfModel(fakeModel({ menu, language }, { overlay: 'menu' })).join('\n')).not.toContain('…');
});
