/** How long the proofs watch a goal, with a clock and a goal that holds at given times. */
import { expect, test } from 'vitest';
import type { Work } from '../../../src/lessons/format/task/task.ts';
import type { Prepared } from '../../../src/lessons/start/prepare.ts';
import type { Arrival } from '../../../src/lessons/verify/grader.ts';
import { tutorGrader } from '../../../src/lessons/verify/tutor-grader.ts';
import { isBroken, metWithin, passingCluster, showsReason } from '../../../src/lessons/verify/watch-goals.ts';
import { SECOND } from '../../../src/sim/lib/units.ts';
import { objectOf } from '../../support/plain-objects.ts';
import { worldWith } from '../plain-pods.ts';

type Times = (seconds: number) => boolean;

const between = (from: number, to: number) => (seconds: number) => seconds >= from && seconds <= to;
const always = () => true;
const never = () => false;
const file = (path: string) => ({ kind: 'file', host: 'laptop', path, has: '' }) as const;

function taskOf(stableForSeconds: number, more: object = {}): Work {
  const weak = [
    { say: 'crude', run: [], keepsOpen: 'done', when: [{ kind: 'world', predicate: file('/crude'), met: true }] },
  ];
  return { goals: { done: { predicate: file('/done'), stableForSeconds, ...more } }, solutions: [], weak } as Work;
}

/** Its goal is met at some times, and has a weak fix at others. */
function cluster(isMet: Times, isCrude: Times = never): Prepared {
  const world = {
    now: 0,
    advance: (us: number) => (world.now += us),
    stopKeyframes() {},
    get kernel() {
      const seconds = world.now / SECOND;
      const files = { ...(isMet(seconds) && { '/done': '' }), ...(isCrude(seconds) && { '/crude': '' }) };
      return worldWith([], { files }).kernel;
    },
  };
  return { world, gateway: { world } } as unknown as Prepared;
}

test.each<[string, Times, number, boolean, number]>([
  ['at once', always, 0, true, 0],
  ['just long enough', between(4, 10), 6, true, 10],
  ['too briefly', between(4, 8), 6, false, 14],
  ['again after a gap', (seconds) => seconds !== 4, 6, true, 12],
  ['at the last look', between(18, 18), 0, true, 18],
  ['after the time', between(20, 30), 0, false, 20],
  ['with just enough time left', between(12, 30), 6, true, 18],
  ['with too little time left', between(14, 30), 6, false, 20],
])('a goal that holds %s is watched for at most 20 s', async (_, times, stable, isMet, endSeconds) => {
  const prepared = cluster(times);
  expect([await metWithin(prepared, taskOf(stable), 20), prepared.world.now / SECOND]).toEqual([isMet, endSeconds]);
});

test('the cheap check stands in only until the goal would have held long enough', async () => {
  expect(await metWithin(cluster(between(6, 6)), taskOf(6), 20, async () => true)).toBe(true);
  expect(await metWithin(cluster(never), taskOf(6), 20, async () => true)).toBe(false);
});

test.each<[string, Times, boolean]>([
  ['never', never, true],
  ['only later', between(2, 99), true],
  ['only for a moment', between(0, 4), true],
  ['long enough', between(0, 6), false],
])('whether a task is broken if its goal holds %s', async (_, times, expected) => {
  expect(await isBroken(cluster(times), taskOf(6))).toBe(expected);
});

test('a fix that seems to pass is watched again only if a goal sends requests', async () => {
  const [first, second] = [cluster(always), cluster(always)];
  const withRequest = taskOf(0, { diagnosis: 'true' });
  expect(await passingCluster(first, taskOf(0), async () => second)).toBe(first);
  expect(await passingCluster(first, withRequest, async () => second)).toBe(second);
  expect(await passingCluster(cluster(never), taskOf(0), async () => second)).toBeUndefined();
});

test.each<[string, Times, Times, boolean]>([
  ['before the goal counts', always, between(6, 99), true],
  ['after the goal has counted', always, between(8, 99), false],
  ['after a gap in the goal', (seconds) => seconds !== 4, between(10, 99), true],
  ['never, as the goal', never, never, false],
])('whether a remark is the reason if its weak fix shows %s', async (_, isMet, isCrude, expected) => {
  expect(await showsReason(cluster(isMet, isCrude), taskOf(6), 'done', 'crude')).toBe(expected);
});

test('a fault that heals by itself is open at the start, but not when idle', async () => {
  const grader = tutorGrader(taskOf(0), { copy: async () => cluster(between(100, 999)) } as Arrival);
  expect(await grader.problemAtStart()).toBeUndefined();
  expect(await grader.problemWhenIdle()).toBe('after 120 s every goal is met, and nobody has done anything');
});

test.each([
  ['right', 'undefined'],
  ['remark', 'function'],
  ['refuse', 'function'],
] as const)('with the ruling %s, the check after a restart is %s', (ruling, type) => {
  expect(typeof tutorGrader(taskOf(0), {} as Arrival, ruling).problemAfterRestart).toBe(type);
});

test.each([
  ['refuse', false],
  ['remark', true],
])('a decoy that deletes the policies, with the ruling %s, passes: %s', async (noPolicies, isAccepted) => {
  const start = worldWith([objectOf('ResourceQuota', 'a')]);
  const arrival = { start, copy: async () => cluster(always), type: async () => '' };
  expect(await tutorGrader({ ...taskOf(0), shortCuts: { noPolicies } } as Work, arrival).acceptsDecoy([])).toBe(
    isAccepted,
  );
});
