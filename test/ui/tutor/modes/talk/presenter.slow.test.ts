/** What the speaker's keys do, read from the big screen's view and the cluster, whatever draws them. */
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { nodeFiles } from '../../../../../src/host/nodejs/files.ts';
import { shuffle } from '../../../../../src/lessons/format/task/shuffle.ts';
import { awaitedAt, missingOf } from '../../../../../src/lessons/run/script/awaited.ts';
import { randomStream } from '../../../../../src/sim/kernel/random.ts';
import type { TutorOpening } from '../../../../../src/ui/tutor/app/set-up.ts';
import type { WorldProvider } from '../../../../../src/ui/tutor/live-cluster/provider.ts';
import { bigScreenViewOf } from '../../../../../src/ui/tutor/modes/talk/big-screen/big-screen-view.ts';
import { sceneryOf } from '../../../../../src/ui/tutor/modes/talk/big-screen/scenery.ts';
import { readBoard } from '../../../../../src/ui/tutor/modes/talk/notes/board.ts';
import { progressIn, stepsOfBeats } from '../../../../../src/ui/tutor/modes/talk/player/resume.ts';
import { readTalk, type SavedTalk } from '../../../../../src/ui/tutor/modes/talk/player/saved-talk.ts';
import { acts, scriptOf } from '../../../../../src/ui/tutor/modes/talk/script/beats.ts';
import { lessons } from '../../../../lessons/all-lessons.ts';
import { VARIATION } from '../../../../support/sweep.ts';
import { openTutor } from '../../../ink/open-tutor.ts';
import { activityOf } from './talk-activity.ts';

const talkId = 'descomponiendo';
const scriptFor = (id: string) => scriptOf(lessons.find((lesson) => lesson.id === id)!, 'en');
const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

async function give(id: string, talk: Partial<TutorOpening['talk']> = {}) {
  const app = await openTutor(1, 'en', { lessonId: id, talk: { lessons: [id], ...talk } });
  onTestFinished(app.close);
  const { tutor } = app;
  const directory = tutor.options.talk?.directory ?? '';
  const activity = () => activityOf(tutor);
  const board = () => readBoard(nodeFiles, directory);
  /** Hurries the beat as a speaker does, but never goes on to the next. */
  const rested = async () => {
    while (activity() !== 'resting') {
      if (activity() === 'typing' || activity() === 'waiting') app.press(' ');
      if (activity() === 'holding') tutor.cluster.arrive();
      if (app.bug()) throw app.bug();
      await pause(5);
    }
  };
  const step = async (...keys: readonly string[]) => {
    app.press(...keys);
    await rested();
  };
  const view = () => bigScreenViewOf(tutor.model());
  await rested();
  return {
    ...app,
    activity,
    board,
    rested,
    step,
    view,
    saved: () => readTalk(nodeFiles, directory, [id], Date.now()),
    world: () => (tutor.cluster as WorldProvider).world,
    output: () => tutor.shell?.terminal.scrollback.lines.join('\n'),
    async stepTo(isThere: () => boolean) {
      for (let presses = 0; !isThere(); presses++) {
        expect(presses).toBeLessThan(200);
        await step(' ');
        // A replay is worked out between the keys.
        if (tutor.state.isSlowly) await pause(20);
      }
    },
  };
}

describe('any lesson', () => {
  test('gets a title with the speaker, tells a split vote as it is, and stays on its last slide', async () => {
    const speaker = 'Ana *Gil* <ana@example.org>';
    const talk = await give('first-look', { speaker });
    expect(talk.view().body).toMatchObject({ layout: 'title', speaker });
    await talk.stepTo(() => talk.view().body.layout === 'vote');
    const { headline } = talk.view();
    const options = talk.tutor.state.lesson?.question?.options ?? [];
    const right = options.findIndex(({ id }) => id === 'wanted');
    talk.press(String(right + 1), right === 0 ? '2' : '1');
    await talk.stepTo(() => talk.view().body.layout === 'answer');
    const answer = talk.view();
    const shown = options.map(({ id }, index) => ({ id, isRight: index === right }));
    expect(answer).toMatchObject({ headline, body: { verdict: '1 of 2 was right.', options: shown } });
    await talk.step(' ');
    await talk.step('left');
    expect(talk.view()).toEqual(answer);

    await talk.stepTo(() => talk.view().body.layout === 'link');
    await talk.step(' ', ' ');
    expect(talk.view().body).toMatchObject({ layout: 'link', speaker, encore: expect.stringContaining('package') });
    await talk.step('left');
    expect(talk.view().body.layout).not.toBe('link');
  });

  test('returns to its own output and machine after `clear` and `ssh`', async () => {
    const talk = await give('first-look');
    await talk.stepTo(() => talk.view().body.layout === 'command');
    const before = [talk.output(), talk.tutor.shell?.terminal.prompt];
    talk.press('i');
    await talk.run('clear; kubectl describe node node-1');
    await talk.run('ssh node-1');
    await talk.step('esc', ' ');
    expect([talk.output(), talk.tutor.shell?.terminal.prompt]).toEqual(before);
    expect(talk.board()?.notes).toContain('Back in the script');
    expect(talk.tutor.state.message).toBe('');
  });

  test('jumps forward behind a black screen', async () => {
    const talk = await give('first-look');
    talk.press('p', '2');
    expect(talk.view().body.layout).toBe('black');
    await talk.rested();
    expect(talk.view().part?.index).toBe(1);
    expect(talk.output()).toContain('kubectl get');
  });
});

describe('the talk', () => {
  const script = scriptFor(talkId);
  const { beats, checkpoints, lesson } = script;

  test('jumps to any part at once, shows a pause, and ends with an incident', async () => {
    const talk = await give(talkId);
    const startUs = talk.world().now;
    talk.press('p', 'down', 'down');
    expect(talk.view().body).toMatchObject({ layout: 'parts', marked: 2, current: 0 });
    for (const [key, index] of [
      ['enter', 2],
      ['end', 3],
      ['home', 2],
      ['home', 1],
    ] as const) {
      talk.press(key);
      expect(talk.view().part?.index).toBe(index);
      expect(talk.world().now - startUs).toBeLessThan(1_000_000);
      await talk.rested();
    }
    talk.tutor.cluster.arrive();
    await expect.poll(() => talk.view().isPaused).toBe(true);
    await talk.step(...checkpoints.map(() => 'end'));
    expect(talk.view().isPaused).toBe(false);
    await talk.stepTo(() => talk.view().body.layout === 'link');
    // Making an incident takes many seconds.
    const start = vi.spyOn(talk.tutor.options.lessons, 'start').mockResolvedValue(undefined);
    talk.press('e');
    expect(start.mock.calls[0]?.[0]).toMatch(/^incident/);
  });

  test(
    'shows the question, the command, and then the result with its verdict and its close-up',
    VARIATION,
    async () => {
      const talk = await give(talkId);
      const shown = () => [talk.view().headline, talk.view().body.layout, talk.view().verdict?.count];
      const sum = () => {
        const { closeUp } = sceneryOf(talk.tutor.model()).stage ?? {};
        return closeUp?.of === 'controller' ? closeUp.sum.map(({ count }) => count) : [];
      };
      await talk.step('p', '7');
      await talk.step(' ');
      const question = 'We want three pods. What if we delete one?';
      expect([...shown(), sum()]).toEqual([question, 'scene', undefined, []]);
      talk.press(' ');
      expect([talk.activity(), ...shown(), sum()]).toEqual(['typing', question, 'command', undefined, [3, 3, 0]]);
      await talk.rested();
      expect([talk.view().headline, sum()]).toEqual([
        'A controller compares what is wanted with what exists',
        [3, 2, 1],
      ]);

      await talk.stepTo(() => talk.view().body.layout === 'vote');
      talk.press('1', '2', '3');
      await talk.step(' ');
      expect(talk.board()?.next).toBe('$ kubectl scale deployment web --replicas=5');
      const before = shown();
      talk.press(' ');
      expect(shown()).toEqual(['The same command, another missing part', 'command', undefined]);
      await talk.rested();
      const result = ['This time, the new pods do not even exist', 'command', '1 of 3 was right.'];
      expect(shown()).toEqual(result);
      expect(talk.screen()).toMatch(/✓ kubectl succeeds, but no new pod appears +1 of 3[\s\S]*--replicas=5/);
      await talk.step('left');
      expect(shown()).toEqual(before);
      await talk.step(' ');
      await talk.step(' ');
      await talk.step('left');
      expect(shown()).toEqual(result);

      await talk.stepTo(() => talk.view().headline.includes('creates the missing two'));
      expect(sum()).toEqual([5, 3, 2]);
    },
  );

  test(
    'gives a title, a table, a vote and a close-up the screen, and plays `slowly` on the big screen',
    VARIATION,
    async () => {
      const talk = await give(talkId);
      const isAlone = () => /visitor .*■/.test(talk.screen()) && !talk.screen().includes('kubelet]');
      const seen = new Map<string, boolean>();
      await talk.step('p', '2');
      await talk.stepTo(() => {
        const { layout } = talk.view().body;
        const kind = layout !== 'vote' && sceneryOf(talk.tutor.model()).stage?.closeUp ? 'close-up' : layout;
        seen.set(kind, (seen.get(kind) ?? true) && isAlone());
        return layout === 'table';
      });
      expect(Object.fromEntries(seen)).toEqual({
        title: true,
        command: false,
        'close-up': true,
        vote: true,
        scene: false,
        answer: true,
        table: true,
      });

      await talk.step('p', '5');
      await talk.stepTo(() => talk.output()?.includes('web scaled') === true);
      talk.press(' ');
      await talk.sees(/visitor .*■[\s\S]*node-1[\s\S]*control plane[\s\S]*1\/4 +You ask the control plane/);
    },
  );

  test('of an earlier release opens at its part, in a fresh cluster and with its clock', async () => {
    const steps = [
      'title',
      'site',
      'machines',
      'etcd',
      'etcd-gone',
      'kubelet',
      'kubelet-gone',
      'kubelet-gone',
      'proxy',
    ];
    const progress = { beat: 7, bookmarks: [{ atUs: 1, inputs: 0, lines: 1 }] };
    const startedAtMs = Date.now() - 600_000;
    const resumed: SavedTalk = {
      version: 1,
      lessons: [talkId],
      lesson: talkId,
      keptAtMs: Date.now(),
      startedAtMs,
      spent: {},
      progress,
      steps,
      screen: ['old output', ''],
      session: '',
    };
    const talk = await give(talkId, { resumed });
    expect(talk.board()).toMatchObject({ beat: stepsOfBeats(script).indexOf('kubelet'), startedAtMs });
    expect(talk.output()).toBe('');
    expect(checkpoints).toContain(progressIn(script, { progress: { ...progress, beat: 40 } }).beat);
    expect(progressIn(script, { progress, steps: stepsOfBeats(script) }).beat).toBe(7);
  });

  const improvised = [
    'kubectl delete deployment web --wait=false',
    'clear',
    'ssh cp-1',
    'ssh node-1 systemctl stop kubelet',
    'rm -f *',
  ];
  const seeds = (process.env['TALK_FUZZ_SEEDS'] ?? '1').split(',').map(Number);

  test.each(seeds)(
    'reaches the same state at each beat, whatever the keys and the pace (seed %i)',
    VARIATION,
    async (seed) => {
      const talk = await give(talkId);
      const random = randomStream(seed, 'keys');
      const oneOf = <T>(items: readonly T[]) => shuffle(items, random)[0]!;
      const improvise = async () => {
        talk.press('i');
        if (!talk.tutor.model().isImprovising) return;
        await talk.run(oneOf(improvised));
        talk.press('f9');
      };
      const forward = () => talk.press(' ');
      const actions = [
        ...[forward, forward, forward, forward, forward, forward],
        () => talk.press('left'),
        () => talk.press('left', 'left'),
        () => talk.press(oneOf(['1', '2', '3'])),
        () => talk.activity() === 'resting' && talk.tutor.cluster.arrive(),
        improvise,
      ];
      const ends = new Map<number, string>();
      let [checked, revisited] = [0, 0];
      for (const part of shuffle([...checkpoints.keys()].slice(1), random).slice(0, 3)) {
        talk.tutor.give('goToPart', '', String(part + 1));
        for (let turn = 0; turn < 22; turn++) {
          await oneOf(actions)();
          // Some keys come before the beat has ended.
          if (oneOf([true, false, false, false])) await oneOf(actions)();
          await talk.rested();
          const { beat = 0, notes } = talk.board() ?? {};
          const now = beats[beat]!;
          expect(notes).not.toContain('are not met');
          if (!acts(now) || beat === beats.length - 1) continue;
          // The end of the beat, without the time that has passed since.
          await expect.poll(() => talk.saved()?.progress.beat, { interval: 5, timeout: 60_000 }).toBe(beat);
          const { atUs = 0 } = talk.saved()?.progress.bookmarks[beat + 1] ?? {};
          const end = `${atUs} ${talk.output()}`;
          revisited += Number(ends.has(beat));
          expect(end, `beat ${beat}`).toBe(ends.get(beat) ?? end);
          ends.set(beat, end);
          if (!('awaits' in now) || talk.world().now - atUs > 2_000_000) continue;
          expect(await missingOf(talk.world(), awaitedAt(lesson, now.step)), `beat ${beat}`).toBeUndefined();
          checked++;
        }
      }
      expect(Math.min(checked, revisited)).toBeGreaterThan(0);
      expect(talk.bug()).toBeUndefined();
    },
  );
});
