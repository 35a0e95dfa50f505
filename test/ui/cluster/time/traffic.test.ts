/** Which messages the map shows, in a made-up world that only delivers them. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Traffic } from '../../../../src/ui/cluster/time/traffic.ts';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['performance'] });
  vi.advanceTimersByTime(10_000);
});
afterEach(() => void vi.useRealTimers());

interface Sent {
  readonly at: number;
  readonly from: string;
  readonly to: string;
  readonly cause: number;
  readonly event: object;
}

const vote = (at: number, to: string, cause = 1, more: Partial<Sent> = {}): Sent => ({
  ...{ at, from: 'a/etcd', to: `${to}/etcd`, cause, event: { type: 'MsgVote', term: 2 } },
  ...more,
});
const heartbeat = (at: number, to: string) => vote(at, to, at, { event: { type: 'MsgHeartbeat' } });
const watchEvent = (at: number, to: string) =>
  vote(at, to, at, {
    event: { type: 'STREAM', item: { type: 'ADDED', object: { kind: 'Pod', metadata: { name: 'web' } } } },
  });

function worldWith(messages: readonly Sent[]) {
  const heap = messages.map((message, index) => ({ ...message, seq: 100 + index }));
  const rows: object[] = [];
  const processes = new Map(['a', 'b', 'c', 'frozen'].map((host) => [`${host}/etcd`, { paused: host === 'frozen' }]));
  const world = {
    now: 0,
    kernel: { trace: { rows }, state: { queue: { heap }, processes }, nextAt: () => heap[0]?.at },
    step() {
      world.now = heap[0]!.at;
      rows.push({ row: heap.shift() });
    },
    runUntil(untilUs: number) {
      while (heap[0] && heap[0].at <= untilUs) world.step();
      world.now = untilUs;
    },
  };
  return world;
}

function open(...messages: readonly Sent[]) {
  const world = worldWith(messages);
  return { world, traffic: new Traffic(() => world as never) };
}

/** The machines that receive these messages. */
const receivers = (hops: readonly { readonly to: string }[]) => hops.map(({ to }) => to.split('/')[0]).join(' ');

// biome-ignore format: one line for each case
test.each([
  ['messages with one cause land together', [vote(0, 'b'), vote(1_999, 'c')], 'b c', 'b c'],
  ['unless they are 2 ms apart', [vote(0, 'b'), vote(2_000, 'c')], 'b c', 'c'],
  ['the same message to another member is an echo', [vote(1_000, 'b'), vote(20_999, 'c', 2)], 'b', 'b'],
  ['but not after 20 ms', [vote(1_000, 'b'), vote(21_000, 'c', 2)], 'b c', 'c'],
  ['each watcher gets its own event, once', [watchEvent(1, 'b'), watchEvent(2, 'c'), watchEvent(3, 'b')], 'b c', 'c'],
  ['a heartbeat or a timer is no message', [heartbeat(0, 'b'), vote(1, 'b', 1, { from: '' })], '', ''],
])('%s', (_, messages, arrived, landed) => {
  const { traffic, world } = open(...messages);
  world.runUntil(30_000);
  expect([traffic.hasArrived(), traffic.hasArrived()]).toEqual([arrived !== '', false]);
  const view = traffic.view(0);
  expect([receivers(view.arrived), receivers(view.flying), view.progress, view.busy.size]).toEqual([arrived, landed, 1, 0]);
});

test('a landed message is shown for two simulated seconds, in the same view', () => {
  const { traffic, world } = open(vote(1_000, 'b'));
  world.runUntil(1_000);
  const view = traffic.view(0);
  world.runUntil(2_000_999);
  expect(traffic.view(0)).toBe(view);
  world.runUntil(2_001_000);
  expect(traffic.view(0).flying).toEqual([]);
});

test('at full speed a connection glows for 600 ms, and never for a heartbeat', () => {
  const { traffic, world } = open(vote(1, 'b'), heartbeat(2, 'c'), heartbeat(3, 'c'));
  const busyAfter = (ms: number, untilUs: number) => {
    vi.advanceTimersByTime(ms);
    world.runUntil(untilUs);
    expect(traffic.view(1).flying).toEqual([]);
    return [...traffic.view(1).busy].join();
  };
  const seen = [busyAfter(0, 1), busyAfter(600, 1), busyAfter(1, 1), busyAfter(1_898, 2), busyAfter(1, 3)];
  expect(seen).toEqual(['a/etcd>b/etcd', 'a/etcd>b/etcd', '', '', '']);
});

test('the view has the last sixty messages, and begins anew in another world', () => {
  let world = worldWith(Array.from({ length: 130 }, (_, at) => vote(at, 'b')));
  const traffic = new Traffic(() => world as never);
  for (const untilUs of [69, 129]) {
    world.runUntil(untilUs);
    expect(traffic.view(1).arrived.map(({ atUs }) => untilUs - atUs)).toEqual(
      Array.from({ length: 60 }, (_, index) => 59 - index),
    );
  }
  world = worldWith([]);
  expect(traffic.view(1).arrived).toEqual([]);
});

test.each([
  [0.1, 650],
  [0.01, 1_600],
])('at the speed %d, time stands still for the %i ms in which a message flies', (speed, flightMs) => {
  const { traffic, world } = open(vote(1_000, 'b'));
  const after = (elapsedMs: number) => {
    traffic.live(elapsedMs, speed);
    const { arrived, flying, progress } = traffic.view(speed);
    return [world.now, flying.length, progress, arrived.length];
  };
  expect(after(0.5 / speed)).toEqual([500, 0, 1, 0]);
  expect(after(0.5 / speed)).toEqual([500, 1, 0, 0]);
  expect(after(flightMs / 2)).toEqual([500, 1, 0.5, 0]);
  expect(traffic.view(1)).toMatchObject({ flying: [], progress: 1 });
  expect(after(flightMs / 2)).toEqual([500, 0, 1, 0]);
  expect(after(1 / speed)).toEqual([1_500, 1, 1, 1]);
});

// biome-ignore format: one line for each case
test.each([
  ['those with one cause fly together', [vote(1_000, 'b'), vote(3_000, 'c')], ['b c']],
  ['an echo does not fly', [vote(1_000, 'b'), vote(1_001, 'c', 2), vote(3_001, 'c')], ['b']],
  ['a frozen process receives nothing', [vote(0, 'frozen', 2, { event: { type: 'MsgVote', term: 1 } }), vote(1, 'b'), vote(2, 'frozen')], ['b']],
  ['another action or sender flies later', [vote(0, 'b'), vote(1, 'c', 1, { event: { type: 'MsgVoteResp', term: 2 } }), vote(2, 'a', 1, { from: 'b/kubelet' })], ['b', 'c', 'a']],
  ['a heartbeat flies only while nothing else does', [heartbeat(0, 'b'), vote(1, 'c', 7), heartbeat(30_000, 'a')], ['b', 'c']],
])('in slow motion, %s', (_, messages, flights) => {
  const { traffic } = open(...messages);
  const seen: string[] = [];
  for (let round = 0; round < 8; round++) {
    traffic.live(1_000, 0.1);
    const { flying, progress } = traffic.view(0.1);
    if (progress === 0) seen.push(receivers(flying));
  }
  expect(seen).toEqual(flights);
});
