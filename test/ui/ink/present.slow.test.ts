import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { observedAt } from '../../../src/lessons/run/verdicts.ts';
import { composeNotes } from '../../../src/ui/ink/parts/notes-screen.ts';
import { createTheme } from '../../../src/ui/ink/theme.ts';
import type { TutorOpening } from '../../../src/ui/tutor/app/set-up.ts';
import { textFor } from '../../../src/ui/tutor/app/text/text.ts';
import { bigScreenViewOf } from '../../../src/ui/tutor/modes/talk/big-screen/big-screen-view.ts';
import type { Presentation } from '../../../src/ui/tutor/modes/talk/notes/board.ts';
import { readBoard } from '../../../src/ui/tutor/modes/talk/notes/board.ts';
import type { Room } from '../../../src/ui/tutor/modes/talk/room/room.ts';
import { beatsOf, scriptOf } from '../../../src/ui/tutor/modes/talk/script/beats.ts';
import { composeMarkdown } from '../../../src/ui/words/markdown-lines.ts';
import { lessons } from '../../lessons/all-lessons.ts';
import { oneIn, sweep, VARIATION } from '../../support/sweep.ts';
import { activityOf } from '../tutor/modes/talk/talk-activity.ts';
import { openTutor } from './open-tutor.ts';

const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });

describe('the beats of a lesson', () => {
  const lesson = lessons.find(({ id }) => id === 'service-selector')!;

  test('are texts, commands, answers and the first solution', () => {
    const beats = beatsOf(lesson, 'en');
    expect(beats[0]).toEqual({ kind: 'text', step: 0 });
    expect(beats).toContainEqual({ kind: 'command', step: 0, line: 'kubectl get pods -o wide' });
    const repair = lesson.steps.findIndex(({ goals }) => goals.length > 0);
    const lines = beats.flatMap((beat) => (beat.kind === 'command' && beat.step === repair ? [beat.line] : []));
    // The solution's first command is skipped: it only reads, and the audience has just seen its output.
    expect(lines).toEqual(lesson.solutions[0]?.slice(1));
    expect(beats.filter(({ step }) => step === repair).at(-1)).toMatchObject({ kind: 'command', awaits: true });
    for (const [step, { ask }] of lesson.steps.entries())
      if (ask)
        expect(beats.filter(({ question }) => question === step)).toMatchObject([{ step: observedAt(lesson, step) }]);
  });

  test('are the same in both languages', () => {
    expect(beatsOf(lesson, 'es')).toEqual(beatsOf(lesson, 'en'));
  });

  test('include checkpoints at the start of the named steps', () => {
    const { beats, checkpoints } = scriptOf(lesson, 'en');
    const names = checkpoints.map((index) => lesson.steps[beats[index]!.step]!.id);
    expect(names).toEqual([...new Set([lesson.steps[0]?.id, ...lesson.presenter.checkpoints])]);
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
    expect(compose(75, 'es')).toContain('0:10 de retraso');
    expect(screen).not.toContain('\x1b');
    expect(screen.split('\n')).toHaveLength(16);
  });

  test('show that the speaker is ahead after a faster first step', () => {
    const quick = { ...board, stepAtMs: 40_000 };
    const room = { width: 60, height: 16, theme, text: textFor('en') };
    expect(composeNotes(quick, 45_000, room).join('\n')).toContain('0:10 ahead');
  });
});

describe('a talk', () => {
  const lesson = lessons.find(({ id }) => id === 'first-look')!;
  const lettersOf = (text: string) => text.replace(/\s/g, '');

  async function give(language: 'en' | 'es', opening: TutorOpening = {}, room?: Room) {
    const app = await openTutor(100, language, {
      lessonId: lesson.id,
      talk: { lessons: [lesson.id], room },
      ...opening,
    });
    onTestFinished(app.close);
    const board = () => readBoard(nodeFiles, app.tutor.options.talk?.directory ?? '');
    await expect.poll(board, { timeout: 120_000 }).toBeDefined();
    /** Presses the forward key until the screen has this text. @returns all screens on the way */
    const goTo = async (text: string | (() => boolean)) => {
      const screens = [app.screen()];
      while (!(typeof text === 'string' ? app.screen().includes(text) : text())) {
        expect(screens.length).toBeLessThan(2_000);
        app.press(' ');
        await app.settled();
        await new Promise((resolve) => setTimeout(resolve, 20));
        screens.push(app.screen());
      }
      return screens;
    };
    const layout = () => bigScreenViewOf(app.app.model()).body.layout;
    return { ...app, board, goTo, layout };
  }

  test.each(
    sweep(
      [
        ['es', 80, 24, true],
        ['en', 60, 16, false],
      ] as const,
      oneIn(2),
    ),
  )('in %s at %i×%i, the forward key shows every sentence of every step', async (language, width, height, isLarge) => {
    const talk = await give(language);
    talk.resize(width, height);
    talk.tutor.send({ type: 'printSize.chosen', isLarge });
    const screens = await talk.goTo(() => talk.layout() === 'link');
    const shown = lettersOf(screens.join(''));
    // A talk plays a replay without typing its command.
    const markdown = Object.values(lesson.texts[language].steps)
      .join('\n\n')
      .replace(/^\$ (slowly|despacio)\n/m, '');
    const sentences = composeMarkdown(markdown, 10_000, theme).flatMap((line) => line.split(/(?<=[.?]) /));
    for (const screen of screens) expect(screen.split('\n')).toHaveLength(height);
    expect(sentences.filter((sentence) => !shown.includes(lettersOf(sentence)))).toEqual([]);
    expect(talk.bug()).toBeUndefined();
  });

  test('the back key turns back page by page, also into the step before', VARIATION, async () => {
    const talk = await give('en');
    talk.resize(40, 10);
    await talk.goTo('Cause.');
    const pages = (await talk.goTo('difference')).slice(0, -1).map((screen) => screen.split('\n').slice(0, -1));
    expect(pages.length).toBeGreaterThan(0);
    for (const page of pages.toReversed()) {
      talk.press('left');
      await talk.sees(page.findLast((line) => line.trim() !== '') ?? '');
    }
    talk.press('left');
    await expect
      .poll(() => lesson.steps[talk.tutor.state.lesson?.stepIndex ?? 0]?.id, { timeout: 120_000 })
      .toBe('chain');
  });

  test('guesses of the room stand below their option in any order, and the notes have the number on the wall', async () => {
    const { options = [] } = lesson.steps[1]?.ask ?? {};
    const guesses = options.map((id) => ({ nodes: 5, wanted: 2 })[id] ?? 0);
    const tally = () => ({ followers: 7, solved: 0, guesses });
    const talk = await give('en', {}, { address: 'http://127.0.0.1:1/', isPublic: false, moveTo: () => {}, tally });
    await talk.sees('7 in the room');
    await talk.goTo('have no pods?');
    await talk.sees(/machines are down *\n.*█ +5/);
    expect(talk.tutor.state.lesson?.question?.options.map(({ id }) => id)).not.toEqual(options);
    const right = String(1 + (talk.tutor.state.lesson?.question?.options.findIndex(({ id }) => id === 'wanted') ?? 0));
    expect(talk.board()?.notes).toContain(`**Answer: ${right}**, nobody asked`);
    talk.press(right);
    expect(talk.screen()).toMatch(/nobody asked for pods *\n.*░ +3/);
    talk.press(' ');
    await talk.sees(
      /have no pods\?[\s\S]*Deployment web.*wants 0[\s\S]*✓ nobody asked for pods[\s\S]*3 of 8 were right/,
    );
  });

  test('after improvising, the forward key brings back the cluster and the page', async () => {
    const talk = await give('en');
    await talk.goTo('have no pods?');
    const withoutFooter = () => talk.screen().split('\n').slice(0, -1);
    const before = withoutFooter();
    talk.press('i');
    await talk.run('kubectl delete deployment web');
    await talk.run('map');
    talk.press('f9');
    await expect.poll(withoutFooter).toEqual(before);
  });

  test('a command keeps its text, and improvised output takes the rows that it needs', VARIATION, async () => {
    const talk = await give('en');
    await talk.goTo(() => talk.layout() === 'command');
    await talk.sees('UP-TO-DATE');
    expect(talk.screen()).toMatch(
      /Kubernetes runs your programs[\s\S]*Deployment web[\s\S]*broken on purpose[\s\S]*\$ kubectl get deployment web/,
    );
    talk.press('i');
    await talk.run('kubectl get pods -n kube-system');
    const names = talk.tutor.shell?.terminal.lastOutput?.match(/^\S+/gm) ?? [];
    expect(names.length).toBeGreaterThan(8);
    expect(names.filter((name) => !talk.screen().includes(name))).toEqual([]);
  });

  test('a line that is typed while a command of the script runs follows that command', VARIATION, async () => {
    const talk = await give('en');
    await talk.goTo(() => talk.layout() === 'command');
    const terminal = talk.tutor.shell?.terminal;
    const submit = talk.tutor.shell!.submit.bind(talk.tutor.shell);
    await new Promise<void>((resolve) => {
      vi.spyOn(talk.tutor.shell!, 'submit').mockImplementationOnce((line) => {
        submit(line);
        queueMicrotask(resolve);
      });
    });
    expect(terminal?.isBusy).toBe(true);
    talk.press('i', ...'echo typed-$((1 + 1))', 'enter');
    await talk.sees(/web +0\/0 +0[\s\S]*typed-2/);
    talk.press('f9');
    await expect.poll(() => activityOf(talk.tutor), { timeout: 60_000 }).toBe('resting');
    expect(talk.screen()).toContain('UP-TO-DATE');
    expect(talk.screen()).not.toContain('typed-2');
  });

  test('the list of parts marks one, and the last row says when the requests have stopped', VARIATION, async () => {
    const talk = await give('en');
    talk.press('p', 'down');
    expect(talk.screen()).toMatch(/● {2}1 {2}This website is broken.*\n ▸ {4}2 {2}The Deployment sets/);
    const stream = await give('en', { lessonId: 'descomponiendo', talk: { lessons: ['descomponiendo'] } });
    await stream.sees(/─ +■ paused *$/);
  });

  test('v shows the cluster, the trace and the lesson in turn', async () => {
    const talk = await give('en');
    const paneAfter = (key: string) => {
      talk.press(key);
      return talk.tutor.state.bigScreen.pane;
    };
    expect(['v', 'v', 'v', 'alt+3', 'v'].map(paneAfter)).toEqual(['cluster', 'trace', 'lesson', 'trace', 'lesson']);
  });

  test('it begins with the summary', async () => {
    const talk = await give('en');
    expect(lettersOf(talk.screen())).toContain(
      lettersOf(composeMarkdown(lesson.texts.en.summary, 1_000, theme).join('')),
    );
  });

  test('in large print, a long output is shown from its start, page by page', async () => {
    const talk = await give('en', { lessonId: 'inside-a-pod', talk: { lessons: ['inside-a-pod'] } });
    talk.resize(80, 24);
    talk.tutor.send({ type: 'printSize.chosen', isLarge: true });
    await talk.goTo('the output goes on');
    const { lastOutput = '' } = talk.tutor.shell?.terminal ?? {};
    const screens = [talk.screen()];
    while (talk.screen().includes('the output goes on')) {
      await expect.poll(() => activityOf(talk.tutor), { timeout: 60_000 }).toBe('resting');
      expect(talk.screen()).not.toContain('still running');
      screens.push(talk.screen());
      if (talk.screen().includes('the output goes on')) talk.press(' ');
      screens.push(talk.screen());
    }
    const starts = lastOutput.split('\n').map((line) => line.slice(0, 18).trim());
    expect(starts.length).toBeGreaterThan(24);
    expect(starts.filter((start) => !screens.join('').includes(start))).toEqual([]);
  });

  test('the forward key goes through the hops of `slowly`, and then on', async () => {
    const talk = await give('en', { lessonId: 'press-enter', talk: { lessons: ['press-enter'] } });
    const layouts = new Set<string>();
    const screens = await talk.goTo(() => {
      if (talk.tutor.state.isSlowly) layouts.add(bigScreenViewOf(talk.tutor.model()).body.layout);
      return talk.tutor.state.lesson?.stepIndex === 3;
    });
    expect(screens.join()).toMatch(/1\/4 You ask[\s\S]*4\/4 The ReplicaSet controller/);
    expect([...layouts]).toEqual(['scene']);
    expect(talk.tutor.state.isSlowly).toBe(false);
  });

  test('with --auto, it types and goes on by itself', VARIATION, async () => {
    const talk = await give('en', { isAuto: true });
    await talk.sees('have no pods?');
  });
});
