/** The files that hold a cluster: of a lesson, of a talk and of the sandbox. */
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { AT_START } from '../../../../../src/lessons/run/run-state.ts';
import { openCluster } from '../../../../../src/lessons/start/open-cluster.ts';
import type { World } from '../../../../../src/sim/cluster/world.ts';
import { openTalk, recentTalk, type SavedTalk } from '../../../../../src/ui/tutor/modes/talk/player/saved-talk.ts';
import { ClusterSaver } from '../../../../../src/ui/tutor/saving/clusters/cluster-saver.ts';
import { saveDemo, savedMoments } from '../../../../../src/ui/tutor/saving/clusters/sandbox-files.ts';
import {
  openSavedLesson,
  type SavedLesson,
  savedRunOf,
  shareLessonFile,
} from '../../../../../src/ui/tutor/saving/clusters/saved-lesson.ts';
import { shareFile } from '../../../../../src/ui/tutor/saving/clusters/shared-file.ts';
import { diskThatFills } from '../disk.ts';

const PROGRESS = '/state/progress.json';
const run = { state: AT_START, typed: [], witness: { evidence: {}, outcomes: {}, commands: [] } };
const lesson = { seed: 1, describedAs: '', beganAtUs: 0, inputsBefore: 0, run, commands: [] } as unknown as SavedLesson;
const turned = { ...lesson, run: { ...lesson.run, state: { ...AT_START, stepIndex: 1 } } };
let world: World;
let session: object;

beforeAll(async () => {
  const smallest = { cluster: 'single', seed: 1, manifests: [], files: {}, settleSeconds: 0, timeline: [] };
  ({ world } = await openCluster({ id: 'small', world: smallest }, 1, {}));
  const disk = diskThatFills();
  shareLessonFile(disk, PROGRESS, 'a', () => {}).save(world, lesson);
  session = { ...JSON.parse(disk.read('/state/lessons/a.json') ?? ''), lesson: undefined };
});

const aside = (file: string, more: object = {}) => ({ isNewer: file.includes('newer'), file, ...more });

test('a saved lesson opens with its cluster, and begins no later than that', async () => {
  const disk = diskThatFills();
  const open = () => openSavedLesson(disk, PROGRESS, 'a', () => {});
  expect([await open(), savedRunOf(disk, PROGRESS, 'a')]).toEqual([undefined, undefined]);
  shareLessonFile(disk, PROGRESS, 'a', () => {}).save(world, {
    ...turned,
    beganAtUs: world.now + 1,
    inputsBefore: 1e6,
  });
  const opened = await open();
  expect(opened && 'lesson' in opened && opened.lesson).toEqual({
    ...turned,
    beganAtUs: world.now,
    inputsBefore: world.inputCount,
  });
  expect(savedRunOf(disk, PROGRESS, 'a')).toEqual(turned.run);
});

test.each([
  ['a', { lesson, version: 99 }, aside('a.json.newer-1', { moment: 'a' })],
  ['a', {}, aside('a.json.damaged-1', { place: 'lesson', moment: 'a' })],
  ['a', { lesson, seed: 'x' }, aside('a.json.damaged-1', { place: 'seed' })],
  [
    'incident-1-1',
    { lesson },
    aside('incident-1-1.json.damaged-1', { place: 'lesson.run.incident', moment: 'incident-1-1' }),
  ],
])('the file of %s is set aside, with a copy of a whole cluster (%#)', async (id, change, kept) => {
  const disk = diskThatFills();
  disk.save(`/state/lessons/${id}.json`, JSON.stringify({ ...session, ...change }));
  expect(await openSavedLesson(disk, PROGRESS, id, () => {})).toEqual(kept);
});

test("another tutor takes a lesson's file only by adding work to what this one knows", () => {
  const disk = diskThatFills();
  const [one, other] = [1, 2].map(() => shareLessonFile(disk, PROGRESS, 'a', () => {}));
  one?.begin(world, AT_START);
  const isTakenBy = (saved: SavedLesson) => other?.save(world, saved) ?? one?.isTaken();
  expect(isTakenBy(lesson)).toBe(false);
  disk.isFull = true;
  one?.save(world, turned);
  disk.isFull = false;
  expect(isTakenBy(turned)).toBe(true);
});

const talk = {
  version: 1,
  lessons: ['a'],
  lesson: 'a',
  keptAtMs: 0,
  spent: {},
  screen: [],
  progress: { beat: 0, bookmarks: [] },
};

test.each([
  [{}, {}, undefined],
  [{ version: 2 }, {}, aside('talk.json.newer-1', { moment: 'talk' })],
  [{}, { version: 99 }, aside('talk.json.newer-1', { moment: 'talk' })],
  [{ lesson: 1 }, {}, aside('talk.json.damaged-1', { place: 'lesson', moment: 'talk' })],
  [{}, { seed: 'x' }, aside('talk.json.damaged-1', { place: 'seed' })],
])('before a new talk, a saved one with %j and a cluster with %j is kept as %j', async (change, ofSession, kept) => {
  const disk = diskThatFills();
  expect(await openTalk(disk, '/state', undefined)).toBeUndefined();
  disk.save(
    '/state/talk.json',
    JSON.stringify({ ...talk, session: JSON.stringify({ ...session, ...ofSession }), ...change }),
  );
  expect(await openTalk(disk, '/state', undefined, true)).toEqual(kept);
});

test('a talk continues within an hour, and no bookmark lies after its cluster', async () => {
  const disk = diskThatFills();
  const now = { atUs: world.now, inputs: world.inputCount, lines: 1 };
  const early = [
    { ...now, atUs: 1 },
    { ...now, inputs: 0 },
  ];
  const bookmarks = [...early, { ...now, atUs: now.atUs + 1 }, { ...now, inputs: now.inputs + 1 }];
  const saved = { ...talk, progress: { beat: 2, bookmarks }, session: JSON.stringify(session) } as SavedTalk;
  disk.save('/state/talk.json', JSON.stringify(saved));
  expect([3_599_999, 3_600_000].map((nowMs) => recentTalk(disk, '/state', nowMs)?.lesson)).toEqual(['a', undefined]);
  expect(Object.keys((await openTalk(disk, '/state', saved, true)) ?? {})).toEqual(['talk']);
  const opened = await openTalk(disk, '/state', saved);
  expect(opened && 'opened' in opened && opened.talk.progress.bookmarks).toEqual([...early, now, now]);
});

test('a file that cannot be renamed stays, and gets no copy at each start', async () => {
  const disk = { ...diskThatFills(), rename: () => false };
  disk.save('/state/lessons/a.json', JSON.stringify({ ...session, lesson, version: 99 }));
  expect(await openSavedLesson(disk, PROGRESS, 'a', () => {})).toEqual({ isNewer: true, file: 'a.json' });
});

test('the menu lists the sessions, newest first, and a taken name gets a number', () => {
  const disk = diskThatFills();
  for (const name of ['a.k8sd', 'ccc.k8sd', 'dd.k8sd', 'a.md']) disk.save(`/box/${name}`, '');
  const stat = (path: string) => ({ kind: 'file', bytes: 0, changedAtMs: path.length }) as const;
  expect(savedMoments({ ...disk, stat }, '/box').map(({ name }) => name)).toEqual(['ccc', 'dd', 'a']);
  expect(['a', 'b'].map((name) => saveDemo(disk, '/box', name, ''))).toEqual(['/box/a-2.md', '/box/b.md']);
});

test.each([true, false])(
  'a shared file that is taken (%s) returns the problem of a full disk, and names no copy',
  (isTaken) => {
    const disk = diskThatFills();
    const onCopy = vi.fn();
    const file = shareFile({
      files: disk,
      path: '/file',
      copy: { directory: '/box', name: 'copy' },
      onCopy,
    });
    if (isTaken) disk.save('/file', 'theirs');
    disk.isFull = true;
    expect([file.save('mine')?.cause, onCopy.mock.calls]).toEqual(['full', []]);
  },
);

test.each<[string, number, boolean]>([
  ['nothing', 30_001, false],
  ['goal', 1_000, false],
  ['command', 0, true],
  ['step', 0, true],
  ['input', 30_000, false],
  ['input', 30_001, true],
  ['failure', 3_000, false],
  ['failure', 3_001, true],
])('after a save of 10 ms and a new %s, a save is due %i ms later: %s', (change, laterMs, isDue) => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const world = { now: 5, inputCount: 2 };
  const played = {
    lesson: { world: {}, steps: [] },
    state: { stepIndex: 0, goals: {} },
    prepared: { world, shell: { settings: () => '' } },
    timeline: { shown: world },
    keep: () => run,
  };
  const save = () => vi.advanceTimersByTime(10) && (change === 'failure' ? {} : undefined);
  const saver = new ClusterSaver({ begin: () => {}, save } as never, played as never, undefined);
  vi.advanceTimersByTime(1_000);
  saver.save(lesson, []);
  if (change === 'command') saver.noticeCommand();
  if (change === 'step') played.state.stepIndex++;
  if (change === 'goal') played.state.goals = { up: true };
  if (change === 'input') played.prepared.world.inputCount++;
  vi.advanceTimersByTime(laterMs);
  expect(saver.isDue()).toBe(isDue);
});

test('a saver knows in which cluster the learner began', () => {
  const played = {
    lesson: { world: { seed: 1 }, steps: [] },
    state: {},
    prepared: { world: { now: 5, inputCount: 2 }, shell: { settings: () => '' } },
    timeline: { shown: {} },
    keep: () => run,
  };
  const save = vi.fn();
  const saver = new ClusterSaver({ begin() {}, leaveCopy() {}, save } as never, played as never, undefined);
  saver.save(lesson, []);
  expect(save.mock.lastCall?.[1]).toMatchObject({ beganAtUs: 5, inputsBefore: 2 });
  saver.restart(played as never, lesson);
  saver.save(lesson, lesson.commands);
  expect(save.mock.lastCall?.[1]).toEqual({ ...lesson, settings: '', stepsAs: expect.any(String) });
});
