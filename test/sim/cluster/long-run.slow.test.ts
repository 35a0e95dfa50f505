/** A cluster that only runs keeps a bounded history and leaves nothing behind. `bench memory-day` measures its memory. */
import { beforeAll, describe, expect, it } from 'vitest';
import { watchRewinds } from '../../../src/lessons/run/rewinds.ts';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { type KeyFolder, sessionWithState } from '../../../src/shell/laptop/sessions/exact-state.ts';
import { sessionFromJson } from '../../../src/shell/laptop/sessions/session-text.ts';
import { tryToOpen } from '../../../src/shell/laptop/sessions/try-session.ts';
import { REPLAYABLE_INPUTS } from '../../../src/sim/cluster/input-log.ts';
import { type Keyframe, thinKeyframes } from '../../../src/sim/cluster/keyframes.ts';
import { createWorld, NAMED_CLUSTERS, type World } from '../../../src/sim/cluster/world.ts';
import { rotateLog } from '../../../src/sim/kernel/files/rotate-log.ts';
import type { LogLine } from '../../../src/sim/kernel/state.ts';
import { createTrace } from '../../../src/sim/kernel/trace.ts';
import { MINUTE, SECOND } from '../../../src/sim/lib/units.ts';
import { VARIATION } from '../../support/sweep.ts';

async function run(world: World, script: string): Promise<string> {
  const { stdout, stderr } = await enter(world).shell.runScript(script);
  return stdout + stderr;
}

function booted(): World {
  const world = createWorld(NAMED_CLUSTERS.single, 1);
  world.advance(60 * SECOND);
  return world;
}

/** Sends inputs that cost no events, 500 in each second. */
function poll(world: World, count: number): void {
  for (let sent = 1; sent <= count; sent++) {
    world.inject({ type: 'cancel', call: 0 });
    if (sent % 500 === 0) world.advance(SECOND);
  }
}

describe('after very many inputs', () => {
  const texts = new Map<string, string>();
  const keyFolder: KeyFolder = {
    directory: '/state',
    files: { read: (path) => texts.get(path), save: (path, text) => void texts.set(path, text) },
  };
  async function reopen(world: World, folder?: KeyFolder) {
    const text = JSON.stringify(sessionWithState(world, keyFolder));
    const opened = await tryToOpen(sessionFromJson(text), folder && { keyFolder: folder });
    if (!opened.ok) throw new Error(opened.problem);
    return opened;
  }

  let long: World;
  let early: number;
  beforeAll(async () => {
    long = booted();
    await run(
      long,
      `kubectl create deployment web --image=nginx; sleep 10; kubectl set image deployment/web nginx=ngimx
       fault inject power node-1; fault heal power node-1; sleep 20; fault inject disk-full laptop`,
    );
    early = long.inputCount;
    poll(long, 4 * REPLAYABLE_INPUTS);
  });

  it('the log stays short, also without keyframes, and inputs keep their numbers', () => {
    const plain = booted();
    plain.stopKeyframes();
    poll(plain, 4 * REPLAYABLE_INPUTS);
    for (const { inputs } of [long, plain]) {
      expect(inputs.length).toBeGreaterThanOrEqual(REPLAYABLE_INPUTS);
      expect(inputs.length).toBeLessThan(2 * REPLAYABLE_INPUTS + early);
    }
    expect(long.inputCount).toBe(early + 4 * REPLAYABLE_INPUTS);
    expect(long.inputsSince(long.inputCount - 3)).toEqual(long.inputs.slice(-3));
    expect(long.inputsSince(early - 1, early)).toMatchObject([{ input: { fault: { kind: 'disk-full' } } }]);
  });

  it('large inputs count by their size', () => {
    const world = booted();
    const content = 'x'.repeat(4_000_000);
    for (let count = 0; count < 100; count++) world.inject({ type: 'write-file', host: 'laptop', path: '/f', content });
    expect(world.inputs.length).toBeLessThanOrEqual(40);
  });

  it('old changes and faults are still known', async () => {
    expect(long.broken().map(({ fault }) => fault.kind)).toEqual(['disk-full']);
    expect(await run(long.fork(), 'why deployment/web')).toContain('kubectl set image');
  });

  it('a rewind is exact within the kept history, and stops at its beginning', () => {
    const world = long.fork();
    const [atUs, count, state] = [world.now, world.inputCount, world.hashChain()];
    const rewound = watchRewinds(world);
    poll(world, REPLAYABLE_INPUTS - 1_000);
    expect(rewound()).toBeUndefined();
    expect(world.forgotten?.count).toBeGreaterThan(long.forgotten?.count ?? Number.NaN);
    expect(world.fork(atUs).hashChain()).toBe(state);
    world.rewind(atUs);
    expect([world.inputCount, world.hashChain(), rewound()?.inputs]).toEqual([count, state, count]);
    world.rewind(0);
    expect([world.now, world.inputCount]).toEqual([world.forgotten?.untilUs, world.forgotten?.count]);
  });

  it('its own user reopens the very same cluster, again and again', async () => {
    const first = await reopen(long, keyFolder);
    const { world, continued } = await reopen(first.world, keyFolder);
    expect([continued, world.hashChain(), world.inputCount]).toEqual([undefined, long.hashChain(), long.inputCount]);
    world.advance(10 * SECOND);
    world.rewind(0);
    expect(world.hashChain()).toBe(long.hashChain());
  });

  it('anybody else continues from the saved state', async () => {
    const { world, continued } = await reopen(long);
    expect(continued?.isTooLong).toBe(true);
    expect(world.broken()).toEqual(long.broken());
    expect(await run(world, 'sleep 30; kubectl get deployment web -o name')).toBe('deployment.apps/web\n');
  });
});

it('the output of a script need not stay in memory', async () => {
  const shown: string[] = [];
  const screen = { out: (text: string) => void shown.push(text), err: () => {} };
  const { stdout } = await enter(booted()).shell.runScript('echo hola', { screen, keepsOutput: false });
  expect([stdout, shown]).toEqual(['', ['hola\n']]);
});

it('a week of keyframes is as many as a day', () => {
  const { state } = createWorld(NAMED_CLUSTERS.single, 1).kernel;
  const [keyframes, counts]: [Keyframe[], number[]] = [[], []];
  for (let minutes = 0; minutes <= 7 * 24 * 60; minutes += 20) {
    keyframes.push({ state: { ...state, now: minutes * MINUTE }, size: 10_000, inputs: 0, trace: createTrace(0) });
    thinKeyframes(keyframes);
    if (minutes > 0 && minutes % (24 * 60) === 0) counts.push(keyframes.length);
  }
  expect(counts).toEqual([8, 8, 8, 8, 8, 8, 8]);
  expect(keyframes[0]?.state.now).toBe(0);
});

it('a log keeps a burst until its followers have read it', () => {
  const lines: LogLine[] = [];
  const log = (at: number) => {
    lines.push({ at, wallMs: 0, text: '' });
    rotateLog(lines, at);
  };
  for (let count = 0; count < 10_000; count++) log(0);
  expect(lines.length).toBe(10_000);
  log(SECOND);
  expect(lines.length).toBe(2_000);
});

/** Number of entries in all maps and sets that are reachable from a value, by the path of their field. */
function countEntries(value: unknown, path: string, counts: Map<string, number>, seen: Set<unknown>): void {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value) || seen.has(value)) return;
  seen.add(value);
  const isCollection = value instanceof Map || value instanceof Set;
  if (isCollection) counts.set(path, (counts.get(path) ?? 0) + value.size);
  if (isCollection || Array.isArray(value)) for (const item of value.values()) countEntries(item, path, counts, seen);
  else for (const [name, item] of Object.entries(value)) countEntries(item, `${path}.${name}`, counts, seen);
}

it('Jobs and restarts leave nothing behind in any component or on any machine', {
  ...VARIATION,
  timeout: 300_000,
}, async () => {
  const world = booted();
  world.stopKeyframes();
  await run(
    world,
    `kubectl create cronjob tick --image=busybox:1.36 --schedule='*/3 * * * *' -- date
     kubectl run crashing --image=busybox:1.36 -- false`,
  );
  const entriesAt = (minutes: number) => {
    world.runUntil(minutes * MINUTE);
    const { hosts, processes, calls } = world.kernel.state;
    const [counts, seen] = [new Map<string, number>(), new Set<unknown>(processes.values())];
    for (const process of processes.values()) countEntries({ ...process }, process.program, counts, seen);
    countEntries({ hosts, processes, calls }, 'world', counts, seen);
    return counts;
  };
  const [before, after] = [entriesAt(136), entriesAt(196)];
  // That hour has 20 Jobs and 12 restarts. The garbage collector remembers the last 500 deleted owners.
  const grown = [...after].filter(([path, count]) => count > (before.get(path) ?? 0) + 8).map(([path]) => path);
  expect(grown).toEqual(['kube-controller-manager.memory.own']);
});
