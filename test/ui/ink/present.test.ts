import { encode } from 'uqr';
import { describe, expect, onTestFinished, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { loadLibrary } from '../../../src/lessons/library.ts';
import { composeLastSlide } from '../../../src/ui/ink/parts/last-slide.ts';
import { composeMarkdown } from '../../../src/ui/ink/parts/markdown.ts';
import { composeNotes } from '../../../src/ui/ink/parts/notes-screen.ts';
import { createTheme } from '../../../src/ui/ink/theme.ts';
import { cells } from '../../../src/ui/tutor/line.ts';
import { beatsOf, checkpointsOf } from '../../../src/ui/tutor/present/beats.ts';
import type { Presentation } from '../../../src/ui/tutor/present/board.ts';
import { readBoard } from '../../../src/ui/tutor/present/board.ts';
import type { Room } from '../../../src/ui/tutor/present/room.ts';
import type { TutorOpening } from '../../../src/ui/tutor/set-up.ts';
import { textFor } from '../../../src/ui/tutor/text/language.ts';
import { openTutor } from './open-tutor.ts';

const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });

describe('the beats of a lesson', () => {
  const lesson = loadLibrary(nodeFiles).lessons.find(({ id }) => id === 'service-selector')!;

  test('are texts, commands, answers and the first solution', () => {
    const beats = beatsOf(lesson, 'en');
    expect(beats[0]).toEqual({ kind: 'text', step: 0 });
    expect(beats).toContainEqual({ kind: 'command', step: 0, line: 'kubectl get pods -o wide' });
    const repair = lesson.steps.findIndex(({ goals }) => goals.length > 0);
    const lines = beats.flatMap((beat) => (beat.kind === 'command' && beat.step === repair ? [beat.line] : []));
    // The solution's first command is skipped: it only reads, and the audience has just seen its output.
    expect(lines).toEqual(lesson.solutions[0]?.slice(1));
    expect(beats.filter(({ step }) => step === repair).at(-1)).toEqual({ kind: 'goals', step: repair });
    for (const [step, { ask }] of lesson.steps.entries())
      if (ask) expect(beats).toContainEqual({ kind: 'answer', step, option: ask.answer });
  });

  test('are the same in both languages', () => {
    expect(beatsOf(lesson, 'es')).toEqual(beatsOf(lesson, 'en'));
  });

  test('include checkpoints at the start of the named steps', () => {
    const beats = beatsOf(lesson, 'en');
    const names = checkpointsOf(lesson, beats).map((index) => lesson.steps[beats[index]!.step]!.id);
    expect(names).toEqual(lesson.presenter.checkpoints);
  });
});

describe('the notes in the second terminal', () => {
  const board: Presentation = {
    version: 2,
    pid: 1,
    language: 'en',
    title: 'A Service\x1b]52;c;eA==\x07 that finds nobody',
    step: 1,
    stepCount: 5,
    beat: 3,
    beatCount: 14,
    notes: 'Ask what the **difference** is.',
    next: '$ kubectl get pods',
    startedAtMs: 0,
    stepAtMs: 60_000,
    stepSeconds: 0,
    plan: { beforeSeconds: 50, stepSeconds: 30, totalSeconds: 120, isStretched: false },
  };
  const compose = (seconds: number, language: 'en' | 'es' = 'en') =>
    composeNotes(board, seconds * 1_000, { width: 60, height: 16, theme, text: textFor(language) }).join('\n');

  test('show the speaker notes, the next beat and the time', () => {
    const screen = compose(75);
    expect(screen).toContain('Ask what the difference is.');
    expect(screen).toContain('$ kubectl get pods');
    expect(screen).toContain('0:15 this step  rehearsed: 0:30');
    expect(screen).toContain('1:15 all  rehearsed: 2:00');
    expect(screen).toContain('0:10 behind');
    expect(compose(75, 'es')).toContain('0:10 por detrás');
    expect(screen).not.toContain('\x1b');
    expect(screen.split('\n')).toHaveLength(16);
  });

  test('show that the speaker is ahead after a faster first step', () => {
    const quick = { ...board, stepAtMs: 40_000 };
    const room = { width: 60, height: 16, theme, text: textFor('en') };
    expect(composeNotes(quick, 45_000, room).join('\n')).toContain('0:10 ahead');
  });
});

test('the last slide has the link, and its QR code if it fits', () => {
  const link = 'https://example.org/talk';
  const slide = { link, code: encode(link, { border: 0 }).data };
  const compose = (width: number, height: number, isAscii = false) =>
    composeLastSlide(slide, width, height, createTheme({ hasColour: true, isAscii }), textFor('es'));
  for (const [width, height] of [
    [120, 40],
    [80, 23],
    [60, 15],
  ] as const) {
    const lines = compose(width, height);
    expect(lines).toHaveLength(height);
    for (const line of lines) expect(cells(line)).toBeLessThanOrEqual(width);
    expect(lines.join('\n')).toContain(link);
    expect(lines.join('\n').includes('▀')).toBe(height > 15);
  }
  expect(compose(120, 40, true).join('\n')).not.toContain('▀');
});

describe('a talk', () => {
  const lesson = loadLibrary(nodeFiles).lessons.find(({ id }) => id === 'first-look')!;
  const lettersOf = (text: string) => text.replace(/\s/g, '');

  async function give(language: 'en' | 'es', opening: TutorOpening = {}, room?: Room) {
    const tutor = await openTutor(100, language, {
      lessonId: lesson.id,
      talk: { lessons: [lesson.id], room },
      ...opening,
    });
    onTestFinished(tutor.close);
    const board = () => readBoard(nodeFiles, tutor.session.options.talk?.directory ?? '');
    await expect.poll(board, { timeout: 120_000 }).toBeDefined();
    /** Presses the forward key until the screen has this text. @returns all screens on the way */
    const goTo = async (text: string) => {
      const screens = [tutor.screen()];
      while (!tutor.screen().includes(text)) {
        expect(screens.length).toBeLessThan(2_000);
        tutor.press(' ');
        await tutor.settled();
        await new Promise((resolve) => setTimeout(resolve, 20));
        screens.push(tutor.screen());
      }
      return screens;
    };
    return { ...tutor, board, goTo };
  }

  test.each([
    ['en', 60, 16, false],
    ['es', 80, 24, true],
  ] as const)(
    'in %s at %i×%i, the forward key shows every sentence of every step',
    async (language, width, height, isLarge) => {
      const talk = await give(language);
      talk.resize(width, height);
      talk.session.set({ isLarge });
      const screens = await talk.goTo(textFor(language).present.tryIt);
      const shown = lettersOf(screens.join(''));
      const markdown = Object.values(lesson.texts[language].steps).join('\n\n');
      const sentences = composeMarkdown(markdown, 10_000, theme).flatMap((line) => line.split(/(?<=[.?]) /));
      expect(sentences.filter((sentence) => !shown.includes(lettersOf(sentence)))).toEqual([]);
      expect(talk.bug()).toBeUndefined();
    },
  );

  test('the back key turns back page by page, also into the step before', async () => {
    const talk = await give('en');
    talk.resize(60, 16);
    await talk.goTo('Then and now');
    talk.press('left');
    expect(talk.screen()).toContain('How it works');
    talk.press('left');
    expect(talk.screen()).toContain('Cause.');
    talk.press('left');
    expect(talk.screen()).toMatch(/step 5 of 6[\s\S]*normal\s+time/);
    talk.press('left');
    expect(talk.screen()).toMatch(/step 5 of 6(?![\s\S]*normal\s+time)/);
  });

  test('guesses of the room stand below their option in any order, and the notes have the number on the wall', async () => {
    const { options = [] } = lesson.steps[1]?.ask ?? {};
    const guesses = options.map((id) => ({ nodes: 5, wanted: 2 })[id] ?? 0);
    const tally = () => ({ followers: 7, solved: 0, guesses });
    const talk = await give('en', {}, { address: 'http://127.0.0.1:1/', isPublic: false, moveTo: () => {}, tally });
    await talk.sees('7 in the room');
    await talk.goTo('step 2 of 6');
    await talk.sees(/machines are down *\n.*█ 5/);
    expect(talk.session.state.lesson?.question?.options.map(({ id }) => id)).not.toEqual(options);
    const right = /(\d) {2}nobody asked/.exec(talk.screen())?.[1] ?? '';
    expect(talk.board()?.notes).toContain(`**Answer: ${right}**, nobody asked`);
    talk.press(right);
    expect(talk.screen()).toMatch(/nobody asked for pods *\n.*░ 3/);
  });

  test('after improvising, the forward key brings back the cluster and the page', async () => {
    const talk = await give('en');
    await talk.goTo('step 2 of 6');
    const withoutFooter = () => talk.screen().split('\n').slice(0, -1);
    const before = withoutFooter();
    talk.press('i');
    await talk.run('kubectl delete deployment web');
    await talk.run('map');
    talk.press('q', 'f9');
    await talk.sees('Back in the script');
    expect(withoutFooter()).toEqual(before);
  });

  test('v shows the cluster, the trace and the lesson in turn', async () => {
    const talk = await give('en');
    const paneAfter = (key: string) => {
      talk.press(key);
      return talk.session.state.stage.pane;
    };
    expect(['v', 'v', 'v', 'alt+3', 'v'].map(paneAfter)).toEqual(['cluster', 'trace', 'lesson', 'trace', 'lesson']);
  });

  test('it begins with the summary', async () => {
    const talk = await give('en');
    expect(lettersOf(talk.screen())).toContain(
      lettersOf(composeMarkdown(lesson.texts.en.summary, 1_000, theme).join('')),
    );
  });

  test('in large print, the title is a slide above the stream of requests, and the members of etcd have their names', async () => {
    const talk = await give('en', { lessonId: 'descomponiendo', talk: { lessons: ['descomponiendo'] } });
    talk.resize(80, 24);
    talk.session.set({ isLarge: true });
    expect(talk.screen()).toMatch(/■{9}.* ✗ 0[\s\S]*█ █ ██ {2}███[\s\S]*We remove the components/);
    const [screen] = (await talk.goTo('key-value database')).slice(-1);
    expect(screen?.match(/[◆●] cp-\d (leader|follower)/g)?.join(' ')).toMatch(/^. cp-1 \w+ . cp-2 \w+ . cp-3 \w+$/);
    expect(screen?.match(/◆ cp-\d leader/g)).toHaveLength(1);
  });

  test('in large print, a long output is shown from its start, page by page', async () => {
    const talk = await give('en', { lessonId: 'inside-a-pod', talk: { lessons: ['inside-a-pod'] } });
    talk.resize(80, 24);
    talk.session.set({ isLarge: true });
    await talk.goTo('the output goes on');
    const { lastOutput = '' } = talk.session.shell?.terminal ?? {};
    const screens = [talk.screen()];
    while (talk.screen().includes('the output goes on')) {
      talk.press(' ');
      screens.push(talk.screen());
    }
    const starts = lastOutput.split('\n').map((line) => line.slice(0, 18).trim());
    expect(starts.length).toBeGreaterThan(24);
    expect(starts.filter((start) => !screens.join('').includes(start))).toEqual([]);
  });

  test('the forward key goes through the hops of `slowly`, and then on', async () => {
    const talk = await give('en', { lessonId: 'press-enter', talk: { lessons: ['press-enter'] } });
    expect((await talk.goTo('step 4 of 6')).join()).toMatch(/1\/4 You ask[\s\S]*4\/4 The ReplicaSet controller/);
    expect(talk.session.state.isSlowly).toBe(false);
  });

  test('with --auto, it types and goes on by itself', async () => {
    const talk = await give('en', { isAuto: true });
    await talk.sees(/step 2 of 6[\s\S]*0\/0/);
  });
});
