import { expect, onTestFinished, test, vi } from 'vitest';
import { SECOND } from '../../../../../../src/sim/lib/units.ts';
import type { Progress } from '../../../../../../src/ui/tutor/modes/talk/player/bookmarks.ts';
import { Player } from '../../../../../../src/ui/tutor/modes/talk/player/player.ts';
import { TalkPace } from '../../../../../../src/ui/tutor/modes/talk/player/talk-pace.ts';
import type { TalkEvent } from '../../../../../../src/ui/tutor/modes/talk/talk-state.ts';
import { freshParts, type SmallStep, smallScript } from '../small-lesson.ts';
import { ticksUntil, toyCluster } from '../toy-cluster.ts';

function play(steps: Record<string, SmallStep>, more: object = {}, saved: Progress['bookmarks'] = [], screen = ['']) {
  const toy = toyCluster();
  const script = smallScript(steps, more);
  const { lines } = toy.shell.terminal.scrollback;
  lines.splice(0, 1, ...screen);
  const events: string[] = [];
  const report = ({ type }: TalkEvent) => void events.push(type);
  const show = vi.fn(() => ({ type: 'beat.shown' }) as TalkEvent);
  const [onRest, onBug] = [vi.fn(), vi.fn()];
  onTestFinished(() => expect(onBug).not.toHaveBeenCalled());
  const player = new Player({ ...toy, script, lesson: script.lesson, saved, show, onRest, onBug, onChange: () => {} });
  /** @returns the events up to this one */
  const until = async (type: string) => {
    await ticksUntil(() => events.includes(type));
    return events.splice(0);
  };
  const travel = (beat: number, isAtEnd = false) => player.travel(beat, isAtEnd, report) && until('beat.shown');
  /** Plays the beats as a speaker does. */
  const perform = async (...beats: number[]) => {
    for (const beat of beats) {
      await travel(beat);
      player.perform(false, report);
      await until('beat.played');
      player.rest();
    }
  };
  const state = () => [toy.world.now / SECOND, toy.world.inputCount, lines.join('|')];
  return { ...toy, events, onRest, perform, player, report, show, state, travel, until };
}

/** The beats: 0 a text, 1 `ls`, 2 `pwd`, 3 a text, 4 `date`, 5 a text. */
const steps = { a: { commands: ['ls', 'pwd'] }, b: { commands: ['date'] }, c: {} };
const afterLs = [3, 1, 'laptop:~$ ls|ls ran|'];
const afterPwd = [6, 2, 'laptop:~$ ls|ls ran|laptop:~$ pwd|pwd ran|'];

test('a command is typed letter by letter, runs, and gets three seconds', async () => {
  const { events, player, report, shell, state, travel } = play(steps);
  await travel(1);
  player.perform(false, report);
  expect(shell.terminal.editor.line).toBe('l');
  expect(await ticksUntil(() => events.includes('command.submitted'))).toBe(1);
  await ticksUntil(() => events.includes('goals.met'));
  player.hurry();
  expect(await ticksUntil(() => events.includes('beat.played'))).toBeLessThan(10);
  expect([events, state()]).toEqual([['typing.began', 'command.submitted', 'goals.met', 'beat.played'], afterLs]);
});

/** Real time moves the clock of a real cluster. */
function playInTime(...options: Parameters<typeof play>) {
  const played = play(...options);
  const { clock, world } = played;
  const pass = () => !clock.isPaused && clock.stopUs - world.now <= 3 * SECOND && played.cluster.arrive();
  setInterval(pass, 50);
  return played;
}

test('a jump plays the skipped beats unseen, and a step back runs nothing', async () => {
  const { clock, ran, show, state, travel } = play(steps);
  expect(await travel(1)).toEqual(['beat.shown']);
  expect(await travel(3)).toEqual(['beats.skipped', 'beat.shown']);
  expect([state(), show.mock.lastCall]).toEqual([afterPwd, [3, false, 4]]);
  clock.speed = 10;
  expect(await travel(1, true)).toEqual(['beat.shown']);
  expect([state(), show.mock.lastCall, ran, clock.speed]).toEqual([afterLs, [1, true, 0], ['ls', 'pwd'], 10]);
  await travel(3);
  expect([ran, clock.speed]).toEqual([['ls', 'pwd', 'pwd'], 1]);
});

test('hidden commands print nothing, have time between them, and leave the words of the tutor out', async () => {
  const { ran, state, travel } = play({ a: { commands: ['ls', 'slowly', 'pwd'], offstage: true } });
  await travel(0, true);
  expect([ran, state()]).toEqual([
    ['ls', 'pwd'],
    [9, 2, ''],
  ]);
});

test('the next beat begins where the last one ended, whatever the speaker has done since', async () => {
  const { clock, onRest, perform, player, shell, state, travel, world } = playInTime(steps);
  await perform(0, 1);
  const start = { atUs: 0, inputs: 0, lines: 1 };
  expect(onRest.mock.lastCall).toEqual([
    { beat: 1, bookmarks: [start, start, { atUs: 3 * SECOND, inputs: 1, lines: 3 }] },
  ]);
  expect(clock.isPaused).toBe(true);
  player.leave();
  world.now += SECOND;
  shell.submit('wait endless');
  await travel(2);
  expect([state(), shell.terminal.isBusy]).toEqual([afterLs, false]);
});

test('a saved talk goes back to its bookmarks, with the output of that time', async () => {
  const saved = [0, 0, 1].map((count) => ({ atUs: count * SECOND, inputs: count, lines: 1 + count }));
  const { ran, state, travel } = play(steps, {}, saved, ['one', 'two', '']);
  await travel(1, true);
  expect([state(), ran]).toEqual([[1, 1, 'one|'], []]);
});

test('a fresh part begins in a copy of the first cluster, and only two parts keep their bookmarks', async () => {
  const { onRest, player, ran, state, travel } = play(steps, freshParts('b', 'c'));
  await travel(2, true);
  await travel(4, true);
  player.rest();
  expect([ran.splice(0), state()]).toEqual([
    ['ls', 'pwd', '(copy)', 'date'],
    [3, 1, 'laptop:~$ date|date ran|'],
  ]);
  expect(onRest.mock.lastCall?.[0].bookmarks.map(({ inputs }: { inputs: number }) => inputs)).toEqual([
    0, 0, 0, 0, 0, 1,
  ]);
  await travel(4, true);
  expect(ran).toEqual([]);
  await travel(2, true);
  expect([ran.splice(0), state()]).toEqual([['(copy)'], afterPwd]);
  await travel(5, true);
  expect(await travel(2, true)).toContain('beats.skipped');
});

test("the shell returns to the script's machine and directory, but only if it has left them", async () => {
  const { player, ran, shell, travel } = play({ a: { commands: ['ssh node-1', 'ls', 'pwd'] } });
  const ranTo = async (beat: number) => ran.splice(0) && (await travel(beat, true)) && ran;
  await travel(3, true);
  expect(await ranTo(2)).toEqual([]);
  player.leave();
  shell.submit('cd /etc');
  await ticksUntil(() => !shell.terminal.isBusy);
  expect(await ranTo(2)).toEqual(['exit', 'cd', 'ssh node-1']);
  expect(await ranTo(0)).toEqual(['exit']);
  player.leave();
  expect(await ranTo(0)).toEqual([]);
});

test("a beat in a pod's shell goes on there, but a step back opens that shell again", async () => {
  const { ran, travel } = play({ a: { commands: ['exec', 'ls', 'kubectl get pods'] } });
  await travel(1, true);
  await travel(2, true);
  expect(ran.splice(0)).toEqual(['exec', 'ls']);
  await travel(1, true);
  expect(ran.splice(0)).toEqual(['exit', 'exec']);
  await travel(3, true);
  expect(ran).toEqual(['ls', 'exit', 'kubectl get pods']);
});

test.each([
  ['interrupt', 'ends', true, false],
  ['click', 'blocked', true, true],
  ['click', 'polls', false, false],
  ['auto', 'endless', true, false],
  ['auto', 'blocked', false, false],
] as const)('%s stops a command that %s at once: %s', async (ending, outlook, isStopped, isSkipped) => {
  const { cluster, events, gateway, player, report, shell, travel, until } = play({
    a: { commands: [`wait ${outlook}`] },
  });
  await travel(1);
  const cancel = player.perform(true, report);
  await until('command.submitted');
  await vi.advanceTimersByTimeAsync(200);
  expect(shell.terminal.isBusy).toBe(true);
  player.endCommand(ending);
  await vi.advanceTimersByTimeAsync(200);
  expect([shell.terminal.scrollback.lines.includes('^C'), events.includes('command.skipped')]).toEqual([
    isStopped,
    isSkipped,
  ]);
  expect(gateway.alarm).toHaveBeenCalledTimes(ending === 'auto' && !isStopped ? 1 : 0);
  // After a click, the command is stopped when it still has to wait.
  await cluster.gateway.pace?.turn();
  await vi.advanceTimersByTimeAsync(200);
  expect(shell.terminal.isBusy).toBe(ending === 'auto' && !isStopped);
  cancel();
});

test('a cancelled beat reports nothing more, and is played again', async () => {
  const { player, report, state, travel, until } = play(steps);
  await travel(1);
  const cancel = player.perform(false, report);
  await until('goals.met');
  cancel();
  expect(await travel(1, true)).toEqual(['beats.skipped', 'beat.shown']);
  expect(state()).toEqual(afterLs);
});

test('the requests go on for ninety seconds through beats that only show text', async () => {
  const { clock, perform, player, travel, world } = playInTime(
    { a: {}, b: {}, c: { commands: ['ls'] } },
    { requests: 'visitor' },
  );
  const secondsAfter = async (seconds: number, action: () => unknown) => {
    world.now = seconds * SECOND;
    await action();
    return world.now / SECOND;
  };
  await perform(0);
  expect(clock).toMatchObject({ isPaused: false, stopUs: 90 * SECOND });
  expect([await secondsAfter(80, () => player.stream()), clock.stopUs]).toEqual([80, 170 * SECOND]);
  expect(await secondsAfter(90, () => player.stream())).toBe(0);
  expect(await secondsAfter(80, () => perform(1))).toBe(80);
  expect(await secondsAfter(80, () => perform(0))).toBe(0);
  expect(await secondsAfter(90, () => perform(1))).toBe(0);
  await perform(2);
  expect(await secondsAfter(80, () => travel(3))).toBe(0);
  player.stream();
  expect(clock.isPaused).toBe(true);
});

test.each([
  [{ requests: 'visitor' }, [true, false]],
  [{}, []],
])('a lesson with %j reports the pauses of its requests as %j', (more, pauses) => {
  const { clock, player } = play(steps, more);
  const report = vi.fn();
  const stop = player.watchStream(report);
  for (const isPaused of [false, true, true, false]) Object.assign(clock, { isPaused }) && vi.advanceTimersByTime(50);
  stop();
  expect(report.mock.calls.map(([{ isPaused }]) => isPaused)).toEqual(pauses);
});

test.each([
  ['ends', 50, undefined, 50],
  ['blocked', 50, undefined, 12],
  ['blocked', Number.MAX_SAFE_INTEGER, undefined, 20],
  ['blocked', 50, 30, 40],
  ['blocked', 50, 45, 50],
] as const)(
  'a command that %s and waits until %i, with a rush of %s, may run until %i',
  (outlook, until, rush, limit) => {
    const usual = (from: number, end: number) => (end < Number.MAX_SAFE_INTEGER ? end : Math.max(from + 10, 12));
    const pace = new TalkPace({ world: { now: 10 }, pace: { limit: usual } } as never, () => outlook);
    pace.rush()();
    const endEarlier = rush === undefined ? undefined : pace.rush(1);
    if (rush) pace.rush(rush);
    endEarlier?.();
    expect(pace.limit(10, until)).toBe(limit);
  },
);
