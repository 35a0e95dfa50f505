/** How real time becomes simulated time, in a made-up world that has an event every 100 ms. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { ClusterClock } from '../../../../src/ui/cluster/time/cluster-clock.ts';
import { type PauseHolder, PauseHolders } from '../../../../src/ui/cluster/time/pause-holders.ts';

const TICK = SECOND / 10;

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }));
afterEach(() => void vi.useRealTimers());

/** `costMs` is the real time of an event; a keyframe takes 5 ms. A mark and a message arrive at `newsUs`. A boot never ends. */
function open({
  speed = 1,
  hasBooted = true,
  hasBackground = false,
  costMs = 0,
  newsUs = Number.POSITIVE_INFINITY,
} = {}) {
  const calls: string[] = [];
  const nextAt = () => (Math.floor(world.now / TICK) + 1) * TICK;
  const world = {
    now: 0,
    spec: { controlPlanes: 1, workers: 0, addons: {} },
    kernel: { nextAt, trace: { rows: [] }, state: { hosts: new Map(), processes: new Map() } },
    step() {
      world.now = nextAt();
      if (costMs > 0) vi.advanceTimersByTime(costMs);
      return true;
    },
    runUntil(untilUs: number, isEnough = () => false) {
      while (nextAt() <= untilUs) if (world.step() && isEnough()) return;
      world.now = Math.max(world.now, untilUs);
    },
    advance: (us: number) => world.runUntil(world.now + us),
    keyframe() {
      calls.push(`keyframe ${world.now / SECOND}`);
      vi.advanceTimersByTime(5);
    },
  };
  const gateway = {
    pace: { limit: (_fromUs: number, _untilUs: number) => 0 },
    wakeBackground: () => hasBackground,
    async skip(ms: number, signal: AbortSignal) {
      calls.push(`skip ${ms}`);
      await Promise.resolve();
      if (!signal.aborted) world.advance(ms * 1_000);
    },
  };
  const history = { catchUp: () => (world.now === newsUs ? 'mark' : undefined) };
  const traffic = {
    hasArrived: () => world.now === newsUs,
    live: (ms: number, rate: number) => world.advance(ms * 1_000 * rate),
  };
  const clock = new ClusterClock({ world, gateway, history, traffic } as never, speed, hasBooted);
  return {
    calls,
    clock,
    world,
    /** The time up to which a command may run the world, in seconds. */
    limit: (untilUs = Number.MAX_SAFE_INTEGER) => gateway.pace.limit(world.now, untilUs) / SECOND,
    /** Has a budget of 10 ms. @returns the world's time in seconds */
    pass(elapsedMs: number) {
      clock.pass(elapsedMs, performance.now(), 10);
      return world.now / SECOND;
    },
    /** @returns the function that ends the command */
    command() {
      let end = (_status: number) => {};
      const running = clock.lendTo(() => new Promise((resolve) => (end = resolve)));
      return () => {
        end(0);
        return running;
      };
    },
  };
}

const settled = () => vi.advanceTimersByTimeAsync(0);

test.each([
  [1, 500, 0.5],
  [10, 500, 5],
  [0.1, 50_000, 5],
  [1, 5_000, 1],
  [10, 5_000, 10],
])(
  'at the speed %d, %i ms are %d s, because the clock drops a backlog of more than a second',
  (speed, elapsedMs, seconds) => {
    const { pass } = open({ speed });
    expect([pass(elapsedMs), pass(0)]).toEqual([seconds, seconds]);
  },
);

test('a busy world stops at the end of its budget, and catches up later unless the speed changes', () => {
  const { clock, pass } = open({ costMs: 5 });
  expect([pass(1_000), pass(0)]).toEqual([0.3, 0.6]);
  clock.setSpeed(2);
  expect([pass(0), pass(100), clock.speed]).toEqual([0.6, 0.8, 2]);
});

test('after a skipped wait, the clock counts from there', () => {
  const { pass, world } = open();
  world.advance(5 * SECOND);
  expect(pass(500)).toBe(5.5);
});

test.each([1, 0.1])('a paused clock at the speed %d stands still, and only the pause changes its revision', (speed) => {
  const { clock, pass } = open({ speed });
  clock.setPaused(true);
  expect([pass(500), clock.isPaused, clock.isLent, clock.hasCommand, clock.revision]).toEqual([
    0,
    true,
    false,
    false,
    1,
  ]);
});

test.each([
  ['pause seek', 'seeking'],
  ['seek pause', 'paused'],
  ['seek resume', 'running'],
  ['seek step', 'paused seeking'],
  ['seek step pass', 'paused'],
  ['seek letPass', 'running'],
  ['letPass pass', 'paused'],
  ['letPass resume pass', 'running'],
  ['pause command', 'paused lent'],
  ['command pause', 'paused'],
  ['command seek pass', 'paused lent'],
  ['command pause seek pass', 'paused'],
  ['+overlay', 'paused overlay'],
  ['+overlay -overlay', 'running'],
  ['pause +overlay -overlay', 'paused'],
  ['+overlay jump -overlay', 'running'],
  ['+overlay seek -overlay', 'running'],
  ['+step', 'paused step'],
  ['+step -step', 'running'],
  ['pause +step', 'paused'],
  ['pause +step -step', 'paused'],
  ['+step resume', 'running'],
  ['+step resume +step', 'running'],
  ['+step resume pause', 'paused step'],
  ['+step -step pause', 'paused'],
  ['+step seek -step', 'seeking'],
  ['+step +overlay -overlay', 'paused step'],
  ['+step resume +overlay', 'paused overlay step'],
  ['+overlay +step -overlay', 'running'],
])('after "%s" the clock is "%s"; + is a hold and - its release', (line, expected) => {
  const { clock, command, pass } = open();
  const pauses = new PauseHolders({ clock: () => clock, setPaused: (isPaused) => clock.setPaused(isPaused) });
  const actions: Record<string, () => void> = {
    pause: () => clock.setPaused(true),
    resume: () => clock.setPaused(false),
    seek: () => clock.seek(() => {}),
    step: () => clock.step(),
    letPass: () => clock.letPass(TICK),
    jump: () => clock.pauseAfterJump(),
    pass: () => pass(500),
    command,
  };
  for (const action of line.split(' ')) {
    if (/^[+-]/.test(action)) pauses[action.startsWith('+') ? 'hold' : 'release'](action.slice(1) as PauseHolder);
    else actions[action]!();
  }
  const { isLent: lent, isPaused: paused, isSeeking: seeking } = clock;
  const facts = { paused, seeking, lent, overlay: pauses.isPausedBy('overlay'), step: pauses.isPausedBy('step') };
  const shown = Object.entries(facts).flatMap(([name, isTrue]) => (isTrue ? name : []));
  expect(shown.join(' ') || 'running').toBe(expected);
});

test('a command moves the world itself: two seconds at once, or as far as the clock has come', async () => {
  const { clock, command, limit, pass } = open({ speed: 10 });
  const end = command();
  expect([limit(), limit(60 * SECOND), clock.hasCommand, clock.isLent]).toEqual([2, 60, true, false]);
  expect([pass(500), limit()]).toEqual([0, 5]);
  await end();
  expect([pass(0), clock.hasCommand]).toEqual([5, false]);
  clock.setSpeed(0.1);
  expect(limit(60 * SECOND)).toBe(0);
});

test('a paused clock lends its time to a later command, and stops where that ends', async () => {
  const { clock, command, limit, pass } = open();
  clock.setPaused(true);
  const end = command();
  clock.setPaused(true);
  expect([pass(500), limit(SECOND), clock.isLent]).toEqual([0, 1, true]);
  await end();
  expect([pass(500), clock.isLent]).toEqual([0, false]);
});

test('a pause holds the commands that are running, until the last has ended or the clock goes on', async () => {
  const { clock, command, limit } = open();
  const [endFirst, endSecond] = [command(), command()];
  const limits = [true, true, false, true].map((isPaused) => {
    clock.setPaused(isPaused);
    return limit();
  });
  await endFirst();
  expect([...limits, limit(), clock.isLent]).toEqual([0, 0, 2, 0, 0, false]);
  await endSecond();
  expect(limit()).toBe(2);
});

test.each([1, 0.5])('at the speed %d, the clock pauses by itself after the time that it should let pass', (speed) => {
  const { clock, pass } = open({ speed });
  clock.setPaused(true);
  clock.letPass(SECOND / 2);
  expect([pass(400 / speed), clock.isPaused]).toEqual([0.4, false]);
  const before = clock.revision;
  expect([pass(speed === 1 ? 400 : 200), clock.isPaused, clock.revision - before]).toEqual([0.5, true, 1]);
});

test('`arrive` goes to the end of that time at once, and does nothing without one', () => {
  const { clock, world } = open();
  clock.arrive();
  expect([world.now, clock.revision]).toEqual([0, 0]);
  clock.letPass(5 * SECOND);
  clock.arrive();
  expect([world.now, clock.isPaused]).toEqual([5 * SECOND, true]);
});

test.each([
  [3 * TICK, 3 * TICK],
  [5 * SECOND, SECOND],
])('a step towards news at %i µs pauses at %i µs', (newsUs, atUs) => {
  const { clock, world } = open({ newsUs });
  clock.step();
  expect([world.now, clock.isPaused]).toEqual([atUs, true]);
});

test('a step in a world without events is one second', () => {
  const { clock, world } = open();
  world.kernel.nextAt = () => 2 * SECOND;
  clock.step();
  expect(world.now).toBe(SECOND);
});

test.each([
  [0, 0, 'mark'],
  [5 * SECOND, 5, 'mark'],
  [700 * SECOND, 600, undefined],
])('a seek for a mark at %i µs pauses after %i s', (newsUs, seconds, mark) => {
  const { clock, pass } = open({ newsUs });
  const onArrival = vi.fn();
  clock.setPaused(true);
  clock.seek(onArrival);
  expect([clock.isSeeking, clock.isPaused]).toEqual([true, false]);
  expect([pass(0), clock.isSeeking, clock.isPaused, onArrival.mock.calls]).toEqual([seconds, false, true, [[mark]]]);
});

test('a seek has twice the budget, and ends with a jump in time', () => {
  const { clock, pass } = open({ costMs: 5 });
  clock.seek(() => {});
  expect([pass(0), clock.isSeeking, clock.revision]).toEqual([0.5, true, 1]);
  clock.pauseAfterJump();
  expect([pass(500), clock.isSeeking]).toEqual([0.5, false]);
});

test('time is skipped once, and not on a paused clock or after a command has begun', () => {
  const { clock, command, world } = open();
  clock.skipTo(5 * SECOND);
  expect([clock.skipOn(10), world.now, clock.skipOn(10)]).toEqual([true, 5 * SECOND, false]);
  for (const interrupt of [command, () => clock.setPaused(true)]) {
    clock.skipTo(9 * SECOND);
    interrupt();
    expect([clock.skipOn(10), world.now]).toEqual([false, 5 * SECOND]);
  }
});

test('with a program in the background, the gateway moves the world, in one run at a time', async () => {
  const { calls, clock, pass, world } = open({ hasBackground: true });
  for (const move of [
    () => pass(500) + pass(0),
    () => clock.skipTo(2 * SECOND),
    () => clock.skipOn(10),
    () => clock.seek(() => {}),
    () => pass(0),
  ]) {
    move();
    await settled();
  }
  expect([calls, world.now]).toEqual([['skip 500', 'skip 1500', 'skip 1000'], 3 * SECOND]);
  pass(0);
  clock.setPaused(true);
  await settled();
  expect(world.now).toBe(3 * SECOND);
});

test('a keyframe is taken every ten seconds, but takes at most a thirtieth of the real time', () => {
  const { calls, pass } = open({ speed: 100 });
  for (let round = 0; round < 9; round++) pass(50);
  expect(calls).toEqual(['keyframe 10', 'keyframe 25', 'keyframe 40']);
  const slow = open();
  for (let second = 0; second < 25; second++) slow.pass(1_000);
  expect(slow.calls).toEqual(['keyframe 10', 'keyframe 20']);
});

test('a boot runs at full speed unless it is paused, and counts as failed after five minutes', async () => {
  const { clock, pass, world } = open({ hasBooted: false });
  expect([pass(0), pass(0), clock.mustWaitForBoot]).toEqual([1.1, 2.2, true]);
  clock.setPaused(true);
  expect([pass(500), clock.mustWaitForBoot]).toEqual([2.2, false]);
  clock.setPaused(false);
  world.now = 299 * SECOND;
  await clock.finishBoot(AbortSignal.abort());
  expect(world.now).toBe(299 * SECOND);
  await clock.finishBoot(new AbortController().signal);
  expect([world.now, clock.mustWaitForBoot]).toEqual([300 * SECOND, false]);
});
