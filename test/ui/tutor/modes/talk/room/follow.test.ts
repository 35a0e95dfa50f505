import { expect, test } from 'vitest';
import type { Leader } from '../../../../../../src/ui/cluster/time/leader.ts';
import { Follower } from '../../../../../../src/ui/tutor/modes/talk/room/follow.ts';
import {
  changeBetween,
  inputsAfter,
  nameOfSeat,
  type SpeakerMessage,
} from '../../../../../../src/ui/tutor/modes/talk/room/room.ts';
import type { Remote } from '../../../../../../src/ui/tutor/modes/workspaces/remote.ts';
import { question } from '../../../../../lessons/tiny-lesson.ts';
import { smallLesson } from '../small-lesson.ts';

const commands = ['ssh node-1', 'ls', 'cd /etc'];
const lesson = smallLesson({
  look: { commands, text: 'Head. Text.' },
  guess: { ask: question({ answer: 'no' }), text: 'Look. Will it?' },
  fix: { goals: ['up'], before: 'Wait.' },
  end: {},
});
const incident = 'incident-12-1';
const moment = { atUs: 5 };
const beat = (more: object = {}) => ({ beat: { layout: 'scene', page: 0, options: [], isPaused: false, ...more } });

/** A follower whose tutor only keeps its place. */
function join(isWatching = false) {
  const calls: string[] = [];
  const own = { stepIndex: 0, isStepDone: false, chosen: undefined as string | undefined, typed: [] as string[] };
  const notes = new Map<string, readonly string[] | undefined>();
  const led: { leader?: Leader } = {};
  let run: object | undefined;
  const open = async (id: string) => {
    calls.push(`open ${id}`);
    own.stepIndex = 0;
    const view = () => {
      const { goals = [] } = lesson.steps[own.stepIndex] ?? {};
      return {
        ...own,
        id,
        goals,
        commands,
        kind: goals.length > 0 ? 'do' : 'read',
        question: own,
        isSolved: own.isStepDone,
      };
    };
    run = {
      id,
      view,
      peek: () => calls.push('peek'),
      follow: (leader: Leader) => Object.assign(led, { leader }),
      linksFound: () => [1],
    };
  };
  const remote = {
    language: () => 'en',
    run: () => run,
    shell: () => undefined,
    typed: () => own.typed,
    open,
    turn(direction: string) {
      own.stepIndex += direction === 'next' ? 1 : -1;
      calls.push(direction);
    },
    type: async (line: string) => calls.push(line),
    markAsRun: (line: string) => calls.push(`ran ${line}`),
    redraw: () => {},
    replaceNote: (key: string, note?: { output: string[] }) => notes.set(key, note?.output),
  } as unknown as Remote;
  const follower = new Follower(remote, (id) => (id === lesson.id ? lesson : undefined), isWatching);
  /** @returns what the follower's tutor was asked to do */
  const hear = async (step: number, more: object = {}) => {
    await follower.hear({ lesson: lesson.id, step, stepCount: 4, isOver: false, ...more } as SpeakerMessage);
    return calls.splice(0);
  };
  return { follower, hear, led, notes, open, own };
}

test("a late follower goes to the speaker's step, with the moves of the shell and the solution as help, each only once", async () => {
  const { hear } = join();
  expect(await hear(3)).toEqual(['open small', 'ssh node-1', 'cd /etc', 'next', 'next', 'peek', 'next']);
  expect(await hear(0)).toEqual(['back', 'back', 'back']);
  expect(await hear(3)).toEqual(['next', 'next', 'next']);
});

test('the moves that the follower has typed are not repeated', async () => {
  const { hear, own } = join();
  await hear(0);
  own.typed.push('ssh node-1');
  expect(await hear(1)).toEqual(['cd /etc', 'next']);
});

test("the lesson waits at the step before until the room has seen the step's result", async () => {
  const { follower, hear, led, own } = join();
  await hear(0, beat({ isBefore: true }));
  expect([own.stepIndex, led.leader?.step()]).toEqual([0, 0]);
  await hear(2, beat({ isBefore: true }));
  expect([own.stepIndex, led.leader?.step(), follower.report()]).toEqual([1, 1, undefined]);
});

test('a lesson that the follower does not have is not opened', async () => {
  expect(await join().hear(0, { lesson: 'other' })).toEqual([]);
});

test('a follower who has turned a page stays there until they watch again', async () => {
  const { follower, hear, led, own } = join();
  await hear(1);
  own.stepIndex = 0;
  expect(await hear(2, { moment, scenery: {} })).toEqual([]);
  expect([follower.isFollowing(), follower.report(), follower.scenery(), led.leader?.cluster()]).toEqual([
    false,
    undefined,
    undefined,
    undefined,
  ]);
  follower.watch(false);
  expect(follower.isFollowing()).toBe(false);
  follower.watch(true);
  expect(follower.isFollowing()).toBe(true);
  await follower.catchUp();
  expect(own.stepIndex).toBe(2);
  own.stepIndex = 1;
  await hear(2);
  expect(own.stepIndex).toBe(2);
});

test("the cluster follows the speaker's until the follower changes it, and again at the next step", async () => {
  const { hear, led } = join();
  await hear(0, { moment, inputs: { kept: 0, added: ['a'] } });
  expect(led.leader?.cluster()).toEqual({ moment, inputs: ['a'] });
  led.leader?.onOwnChange();
  expect(led.leader?.cluster()).toBeUndefined();
  await hear(1, { moment, inputs: { kept: 1, added: ['b'] } });
  expect(led.leader?.cluster()).toEqual({ moment, inputs: ['a', 'b'] });
  await hear(1, { moment, isOver: true });
  expect([led.leader?.cluster(), led.leader?.step()]).toEqual([undefined, undefined]);
});

test('a follower who has begun a repair keeps their step and their cluster', async () => {
  const { follower, hear, led, own } = join();
  own.typed.push('earlier');
  await hear(2, { moment, scenery: { scene: 1 } });
  expect([follower.scenery(), led.leader?.cluster()]).toEqual([{ scene: 1 }, { moment, inputs: [] }]);
  own.typed.push('kubectl get pods');
  expect([follower.scenery(), led.leader?.cluster()]).toEqual([undefined, undefined]);
  expect(await hear(3)).toEqual([]);
});

test.each([
  [true, true, true, ['next']],
  [true, false, false, ['peek', 'next']],
  [false, true, false, ['peek', 'next']],
])(
  'a task that is done (%s) with an own change (%s) counts as solved alone: %s',
  async (isStepDone, hasChange, isSolved, calls) => {
    const { follower, hear, led, own } = join();
    await hear(2);
    own.isStepDone = isStepDone;
    if (hasChange) led.leader?.onOwnChange();
    expect(follower.report()).toEqual({ lesson: 'small', step: 2, isSolved });
    expect(await hear(3)).toEqual(calls);
  },
);

test.each([
  ['no', 1, true],
  ['yes', 0, false],
  [undefined, undefined, undefined],
])('the answer %s is reported as %s, and judged only with the outcome', async (chosen, guess, isRight) => {
  const { follower, hear, own } = join();
  await hear(1);
  own.chosen = chosen;
  expect([follower.report()?.guess, follower.voteResult()]).toEqual([guess, undefined]);
  await hear(1, { revealed: 1, ...beat({ isBeforeOutcome: true }) });
  expect(follower.voteResult()).toBeUndefined();
  await hear(1, { revealed: 1 });
  own.chosen = 'no';
  expect([follower.report()?.guess, follower.voteResult()]).toEqual([guess, { answer: 'No', isRight }]);
});

test('a watcher votes only while the vote is on the big screen', async () => {
  const { follower, hear, own } = join(true);
  await hear(1, beat({ layout: 'vote' }));
  follower.vote('yes');
  await hear(1, beat());
  follower.vote('no');
  own.chosen = 'no';
  expect([follower.report()?.guess, follower.watched()?.vote]).toEqual([0, 'yes']);
});

test.each<[number, object, object | undefined]>([
  [0, { ...beat({ page: 9 }), output: ['a'] }, { headline: 'Head.', text: 'Text.', output: [] }],
  [0, { ...beat({ layout: 'command' }), output: ['a'] }, { headline: 'Head.', text: '', output: ['a'] }],
  [0, { ...beat({ layout: 'improvise' }), output: ['a'] }, { text: '', output: ['a'] }],
  [
    1,
    beat({ layout: 'vote', options: [{ id: 'no' }] }),
    { headline: 'Will it?', text: 'Look.', options: [{ id: 'no', text: 'No' }] },
  ],
  [2, { ...beat({ layout: 'answer' }), revealed: 1 }, { headline: 'Will it?', text: '' }],
  [2, { ...beat(), revealed: 1 }, { headline: 'About fix.' }],
  [2, beat({ isBefore: true }), { headline: 'Wait.' }],
  [2, beat({ isBeforeOutcome: true }), { headline: 'Wait.' }],
  [0, {}, undefined],
  [0, { ...beat(), isOver: true }, undefined],
  [0, { ...beat(), revealed: 9 }, undefined],
])('at step %i with %j, a watcher sees %j', async (step, position, watched) => {
  const { follower, hear } = join(true);
  await hear(step, position);
  expect(follower.watched()).toEqual(watched && expect.objectContaining(watched));
});

test('a follower sees no beat beside their own cluster or another lesson', async () => {
  const { follower, hear, open } = join();
  await hear(0, beat());
  expect(follower.watched()).toBeUndefined();
  follower.watch(true);
  await follower.catchUp();
  await open('other');
  expect(follower.watched()).toBeUndefined();
});

test("the speaker's output stays by step, and marks the commands that have acted on the follower's cluster", async () => {
  const { hear, led, notes } = join();
  const output = ['$ ssh node-1', '$ ls'];
  await hear(0);
  expect(notes.size).toBe(0);
  expect(new Set(await hear(0, { output }))).toEqual(new Set(['ran ls']));
  led.leader?.onOwnChange();
  expect(await hear(0, { output })).toEqual([]);
  await hear(1, { output: ['hidden'], ...beat({ layout: 'vote' }) });
  await hear(2, { output: ['later'] });
  expect(Object.fromEntries(notes)).toEqual({ 'speaker 0': output, 'speaker 2': ['later'] });
  await hear(0, { output });
  expect(Object.fromEntries(notes)).toEqual({ 'speaker 0': output });
});

test('everybody joins a new incident once, and then goes their own way', async () => {
  const { follower, hear, notes, open, own } = join();
  await hear(1);
  own.stepIndex = 0;
  expect(await hear(0, { lesson: incident, output: ['a'] })).toEqual([`open ${incident}`]);
  expect([follower.report(), notes.size]).toEqual([{ lesson: incident, step: 0, isSolved: false, found: [1] }, 0]);
  await open('other');
  expect(await hear(0, { lesson: incident })).toEqual(['open other']);
  expect(follower.report()).toBeUndefined();
});

test.each([
  ['ab', 'ab', undefined],
  ['ab', 'abc', { kept: 2, added: ['c'] }],
  ['ab', 'a', { kept: 1, added: [] }],
  ['ab', 'xb', { kept: 0, added: ['x', 'b'] }],
  ['ab', '', { kept: 0, added: [] }],
])('the inputs %j become %j by the change %j', (before, now, change) => {
  expect(changeBetween([...before], [...now])).toEqual(change);
  expect(inputsAfter([...before], change)).toEqual([...now]);
});

test('a seat is named by a word and two digits', () => {
  for (const seat of 'abcdefghijklmnopqrst') expect(nameOfSeat(seat)).toMatch(/^[a-z]+-[1-9]\d$/);
});
