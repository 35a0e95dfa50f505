import { expect, test, vi } from 'vitest';
import { Projector } from '../../../../../src/ui/tutor/modes/talk/projector.ts';
import type { TalkEvent } from '../../../../../src/ui/tutor/modes/talk/talk-state.ts';
import { talkWords } from '../../../../../src/ui/tutor/modes/talk/words.ts';
import { question } from '../../../../lessons/tiny-lesson.ts';
import { fakeTimers } from '../../../../support/fake-timers.ts';
import { smallScript } from './small-lesson.ts';

/** Its beats: 0 the title and a text, 1 `ls`, 2 a vote, 3 the text before 4 `pwd`, 5 a long vote, 6 its answer. */
const script = smallScript(
  {
    a: { commands: ['ls'] },
    b: { ask: question({ answer: 'no', observeAt: 'c' }), text: `${'x'.repeat(194)}?` },
    c: { commands: ['pwd'], before: 'Wait.' },
    d: { ask: question({ answer: 'no' }), text: `${'x'.repeat(2_000)}?` },
  },
  { demo: {}, presenter: { checkpoints: ['c'], encore: 'incident' } },
);
const options = [
  { id: 'no', text: 'No', place: 1 },
  { id: 'yes', text: 'Yes', place: 0 },
];

function project(talk: object = {}, savedVotes = {}) {
  const calls: unknown[] = [];
  const note = (name: string) => (value: unknown) => calls.push([name, value]);
  const state = {
    language: 'en',
    lesson: {} as object,
    bigScreen: { votes: {}, pane: 'lesson' },
    reading: { page: 0, pages: [0] },
  };
  let stepIndex = 0;
  const refresh = () => {
    const { ask, id = '' } = script.lesson.steps[stepIndex] ?? {};
    const text = script.lesson.texts.en.steps[id];
    state.lesson = { mode: { policy: {} }, stepIndex, title: 'Small', text, question: ask && { options } };
  };
  const terminal = { isBusy: false, isWaiting: false, scrollback: { offset: 0, lines: [] } };
  const slowly = { isPlaying: false, stop: () => {} };
  const tutor = {
    state,
    refresh,
    model: () => ({ state, lesson: state.lesson }),
    cluster: { slowly },
    onChange: () => {},
    send: ({ page }: { page?: number }) => page !== undefined && note('piece')(page),
  };
  const run = {
    view: () => ({ stepIndex }),
    next: () => stepIndex++,
    back: () => stepIndex--,
    answer: note('answer'),
    showMore: note('more'),
  };
  const parts = {
    workspaces: { open: { run, shell: { terminal, scrollTo: note('scroll') } } },
    overflow: () => ({ above: 7, height: 4 }),
    actor: () => ({ send: ({ page }: { page: object }) => note('page')(page) }),
  };
  const projector = new Projector(tutor as never, parts as never, talk as never, script, savedVotes);
  const show = (beat: number, isAtEnd = false) =>
    projector.show(beat, isAtEnd, 3) as Extract<TalkEvent, { type: 'beat.shown' }>;
  return { calls, projector, show, slowly, state, terminal };
}

test('each beat opens its step, with its pane, its part and its text before the result', () => {
  const { calls, show, state } = project();
  const described = [6, 5, 4, 3, 2, 1, 0].map((beat) => {
    const { answer, before, bringsResult, options, pane, parts, reveal } = show(beat).shown;
    const { stepIndex } = state.lesson as { stepIndex: number };
    return [stepIndex, pane, parts?.current, before, bringsResult, options.join(), answer, reveal?.isWithResult];
  });
  expect(described.toReversed()).toEqual([
    [0, 'lesson', 0, undefined, false, '', undefined, undefined],
    [0, 'shell', 0, undefined, false, '', undefined, undefined],
    [1, 'lesson', 0, undefined, false, 'no,yes', undefined, undefined],
    [2, 'lesson', 1, 'Wait.', false, '', undefined, undefined],
    [2, 'shell', 1, 'Wait.', true, '', undefined, true],
    [3, 'lesson', 1, undefined, false, 'no,yes', undefined, undefined],
    [3, 'lesson', 1, undefined, false, 'no,yes', 'no', false],
  ]);
  expect(calls).toEqual([['answer', 'no']]);
});

test('only a text that is about to be played begins at its first page', () => {
  const { show } = project();
  const last = { index: 1, isAtEnd: true };
  expect([show(0).page, show(0, true).page, show(1).page]).toEqual([{ index: 0, isAtEnd: false }, last, last]);
});

test('the last slide explains its code unless the talk has a link of its own', () => {
  const { encore, packagePage } = talkWords.en;
  expect([{}, { link: 'a' }].map((talk) => project(talk).show(0).shown.encore)).toEqual([
    `${packagePage} ${encore}`,
    encore,
  ]);
});

test('the votes are kept until their answer, and guesses also when the question is passed again', () => {
  const { projector, show, state } = project({}, { d: { yes: 9 } });
  show(2);
  Object.assign(state.bigScreen, { votes: { no: 1 }, guesses: [5, 2] });
  show(3);
  Object.assign(state.bigScreen, { guesses: [0, 0] });
  expect(show(2).hands).toEqual({ no: 1 });
  expect(show(4).shown.reveal?.options).toEqual([
    { id: 'no', text: 'No', votes: 3, isRight: true },
    { id: 'yes', text: 'Yes', votes: 5, isRight: false },
  ]);
  show(5);
  Object.assign(state.bigScreen, { votes: {} });
  show(6);
  Object.assign(state.bigScreen, { votes: { no: 4 }, answer: 'no' });
  show(5);
  expect(projector.voteCounts()).toEqual({ b: { no: 3, yes: 5 }, d: { yes: 9 } });
});

const page = (index: number, isAtEnd: boolean) => ['page', { index, isAtEnd }];

test.each<[number, Partial<Record<'bigScreen' | 'reading' | 'lesson' | 'scrollback', object>>, unknown[], unknown[]]>([
  [0, {}, [page(1, false)], []],
  [0, { bigScreen: { page: 9 } }, [], [page(0, true)]],
  [0, { reading: { page: 1, pages: [0, 1, 2] } }, [['piece', 2]], [['piece', 0]]],
  [0, { bigScreen: { page: 1 }, lesson: { hasMore: true } }, [['more', true], page(0, false)], [page(0, true)]],
  [0, { lesson: { showsMore: true } }, [page(1, false)], [['more', false], page(1, true)]],
  [0, { scrollback: { offset: 6 } }, [page(1, false)], []],
  [1, { bigScreen: { pane: 'shell' }, reading: { page: 1, pages: [0, 1, 2] } }, [], []],
  [1, { bigScreen: { pane: 'shell' }, scrollback: { offset: 6 } }, [['scroll', 2]], []],
  [1, { bigScreen: { pane: 'shell' }, scrollback: { offset: 1 } }, [['scroll', 0]], []],
])('beat %i with %j turns on by %j and back by %j', (beat, given, on, back) => {
  const { calls, projector, show, state, terminal } = project();
  show(beat);
  for (const part of ['bigScreen', 'reading', 'lesson'] as const) Object.assign(state[part], given[part]);
  Object.assign(terminal.scrollback, given.scrollback);
  expect([projector.hasNextPage(), projector.hasPreviousPage()]).toEqual([on.length > 0, back.length > 0]);
  projector.turnOn();
  projector.turnBack();
  expect(calls).toEqual([...on, ...back]);
});

test('an output is shown from its start, unless its command still runs', () => {
  const { calls, projector, terminal } = project();
  projector.scrollToStart();
  terminal.isWaiting = true;
  projector.scrollToStart();
  expect(calls).toEqual([
    ['scroll', 7],
    ['scroll', 0],
  ]);
});

test.each([
  ['a short text', 0, {}, 30],
  ['an output', 1, {}, 50],
  ['a command that runs', 1, { isBusy: true }, 120],
  ['a question with its options', 2, {}, 60],
  ['a result', 4, {}, 30],
  ['a long text', 5, {}, 400],
  ['a film that plays', 0, { isPlaying: true }, undefined],
  ['a talk that the speaker leads', 0, { isAuto: false }, undefined],
])('the time to read %s (beat %i, %j) is %s ticks', (_, beat, given, ticks) => {
  fakeTimers();
  const { projector, show, slowly, terminal } = project({ isAuto: true, ...given });
  show(beat);
  for (const part of [slowly, terminal]) Object.assign(part, given);
  const startMs = Date.now();
  const times: number[] = [];
  const stop = projector.watchReading(() => times.push((Date.now() - startMs) / 50));
  vi.advanceTimersByTime(900 * 50);
  stop();
  expect(times.slice(0, 2)).toEqual(ticks ? [ticks + 1, 2 * (ticks + 1)] : []);
});

test('another language is reported once, with the beat in that language', () => {
  fakeTimers();
  const { projector, show, state } = project();
  const report = vi.fn();
  const stop = projector.watchLanguage(report);
  show(2);
  vi.advanceTimersByTime(200);
  state.language = 'es';
  vi.advanceTimersByTime(200);
  stop();
  expect(report.mock.calls).toMatchObject([[{ type: 'language.changed', shown: { beat: 2, firstLine: 3 } }]]);
});
