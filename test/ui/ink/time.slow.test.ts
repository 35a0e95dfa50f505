import { beforeAll, describe, expect, test } from 'vitest';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { oneSlice } from '../../../src/shell/laptop/gateway/run-in-slices.ts';
import { objectNamed } from '../../../src/sim/cluster/observe/objects.ts';
import { createWorld, NAMED_CLUSTERS, type World } from '../../../src/sim/cluster/world.ts';
import { WorldProvider } from '../../../src/ui/tutor/live-cluster/provider.ts';
import { VARIATION } from '../../support/sweep.ts';

const SECOND = 1_000_000;

/** A cluster as in the tutor, with its clock paused; commands run to their end. */
function open(world: World): WorldProvider & { type(line: string): Promise<string> } {
  const { gateway, shell } = enter(world);
  const cluster = new WorldProvider({ world, gateway, openShell: () => shell, speed: 1, earliestUs: world.now });
  cluster.setPaused(true);
  const type = async (line: string) => {
    let output = '';
    await cluster.shell().run(line, (text) => (output += text), new AbortController().signal);
    return output;
  };
  return Object.assign(cluster, { type });
}

let booted: World;
beforeAll(() => {
  booted = createWorld(NAMED_CLUSTERS.single, 1);
  booted.advance(90 * SECOND);
}, 120_000);

describe('undoing a command', () => {
  test('rewinds to before the last one that changed something, and names it', async () => {
    const cluster = open(booted.fork());
    await cluster.type('kubectl create deployment web --image=nginx:1.27');
    await cluster.type('kubectl delete deployment web');
    await cluster.type('kubectl get deployments');
    expect(objectNamed(cluster.world.kernel.state, 'deployment/web')).toBeUndefined();
    const undone = cluster.undo();
    expect(undone?.line).toBe('kubectl delete deployment web');
    expect(undone?.changes[0]).toMatchObject({ change: 'added', subject: 'deployment default/web' });
    expect(objectNamed(cluster.world.kernel.state, 'deployment/web')).toBeDefined();
    expect(cluster.clock().isPaused).toBe(true);
    expect(cluster.undo()?.line).toBe('kubectl create deployment web --image=nginx:1.27');
    expect(cluster.undo()).toBeUndefined();
  });

  test('reverts only the last of two at the same moment', async () => {
    const cluster = open(booted.fork());
    await cluster.type('fault inject clock-skew node-1 60');
    await cluster.type('fault inject disk-full node-1');
    cluster.undo();
    const host = cluster.world.kernel.state.hosts.get('node-1');
    expect([host?.clockSkewMs, host?.diskFull]).toEqual([60_000, false]);
  });
});

test('a lesson that begins with a node down runs at normal speed', () => {
  const world = booted.fork();
  world.inject({ type: 'fault', fault: { kind: 'power', host: 'node-1' }, heal: false });
  world.advance(90 * SECOND);
  const cluster = open(world);
  cluster.setPaused(false);
  const begun = world.now;
  for (let frame = 0; frame < 20; frame++) cluster.pass(50, 50);
  expect(world.now - begun).toBeLessThanOrEqual(SECOND);
});

describe('a command that waits', () => {
  /** Real time in which the clock ticks. */
  const live = async (cluster: WorldProvider, ticks: number) => {
    for (let tick = 0; tick < ticks; tick++) {
      cluster.pass(50, 50);
      await new Promise((resolve) => setTimeout(resolve, 16));
    }
  };

  test('also runs in slow motion, unless the user skips the time', async () => {
    const cluster = open(booted.fork());
    cluster.setPaused(false);
    cluster.setSpeed(0.1);
    const begun = cluster.world.now;
    const sleeping = cluster.type('sleep 1');
    await live(cluster, 10);
    expect(cluster.world.now - begun).toBeLessThan(SECOND / 10);
    cluster.setSpeed(10);
    await sleeping;
    expect(cluster.world.now - begun).toBeGreaterThanOrEqual(SECOND);
    cluster.setSpeed(0.1);
    await cluster.type('advance 30s');
    expect(cluster.world.now - begun).toBeGreaterThanOrEqual(31 * SECOND);
  });

  test('runs on a paused clock, but stops if the clock is paused while it runs', VARIATION, async () => {
    const cluster = open(booted.fork());
    const watching = cluster.type('kubectl get pods -w --request-timeout=20s');
    await live(cluster, 3);
    expect(cluster.clock()).toMatchObject({ isPaused: true, isLent: true });
    cluster.setPaused(false);
    cluster.setPaused(true);
    const stopped = cluster.world.now;
    await live(cluster, 5);
    expect([cluster.world.now, cluster.clock().isLent]).toEqual([stopped, false]);
    cluster.setPaused(false);
    cluster.setSpeed(1_000);
    await Promise.all([live(cluster, 40), watching]);
    expect(cluster.world.now - stopped).toBeGreaterThan(10 * SECOND);
  });
});

/** Travels to a past moment as the tutor does, in time slices. */
function lookAt(cluster: WorldProvider, atUs: number): void {
  cluster.history.look(atUs);
  while (cluster.history.travelled !== undefined) cluster.pass(50, 50);
}

describe('the past', () => {
  test('is replayed exactly, in time slices between which keys are handled', VARIATION, () => {
    const journey = booted.forkInPieces(booted.now - SECOND);
    const first = oneSlice(journey, 0);
    expect(first.done).toBe(false);
    expect(first.value).toBeLessThan(1);
    const last = oneSlice(journey, Number.POSITIVE_INFINITY);
    expect(last.done === true && last.value.hashState()).toBe(booted.fork(booted.now - SECOND).hashState());
  });

  test('has marks for events, can be viewed and compared with now', async () => {
    const cluster = open(booted.fork());
    const bootedAt = cluster.world.now;
    await cluster.type('kubectl create deployment web --image=nginx:1.27');
    await cluster.type('sleep 20');
    await cluster.type('kubectl get pods');
    await cluster.type('fault inject power node-1');
    await cluster.type('sleep 60');
    cluster.pass(0, 0);
    const { history } = cluster;
    const marks = history.marks().map(({ kind, what }) => `${kind} ${what}`);
    const story = [
      'command kubectl create deployment web --image=nginx:1.27',
      'pod ∅ → Pending',
      'pod ContainerCreating → Running',
      'fault power node-1',
      'node Ready → NotReady',
    ];
    expect(marks.filter((mark) => story.includes(mark))).toEqual(story);

    const faultAt = history.marks().find(({ kind }) => kind === 'fault')?.atUs ?? 0;
    const readiness = () => cluster.cluster().nodes.find(({ name }) => name === 'node-1')?.state;
    expect(readiness()).toBe('off');
    lookAt(cluster, faultAt - SECOND);
    expect(readiness()).toBe('Ready');
    expect(cluster.clock().atUs).toBe(faultAt - SECOND);
    expect(history.differences()[0]).toMatchObject({ kind: 'host', subject: 'node-1' });
    lookAt(cluster, bootedAt);
    expect(history.differences().map(({ change, subject }) => `${change} ${subject}`)).toContain(
      'added deployment default/web',
    );
    history.look(undefined);
    expect(readiness()).toBe('off');
  });

  test('includes earlier trace rows', async () => {
    const cluster = open(booted.fork());
    cluster.world.keyframe();
    await cluster.type('sleep 1');
    lookAt(cluster, cluster.world.now - SECOND / 2);
    expect(cluster.trace(5)).toHaveLength(5);
  });

  test('can be continued as a fork, and the other branch is kept', async () => {
    const cluster = open(booted.fork());
    const { history, world } = cluster;
    await cluster.type('sleep 5');
    const before = world.now;
    await cluster.type('sleep 5; kubectl create namespace here');
    const later = world.hashState();
    history.look(before);
    history.fork();
    expect([world.now, objectNamed(world.kernel.state, 'namespace/here')]).toEqual([before, undefined]);
    await cluster.type('kubectl create namespace there');
    expect(objectNamed(world.kernel.state, 'namespace/there')).toBeDefined();
    history.takeOther(0);
    expect(world.hashState()).toBe(later);
    history.takeOther(0);
    expect(objectNamed(world.kernel.state, 'namespace/there')).toBeDefined();
  });

  test('seek runs to the next mark and pauses there', async () => {
    const cluster = open(booted.fork());
    await cluster.type('fault inject power node-1');
    let arrived: string | undefined;
    cluster.seek((mark) => {
      arrived = `${mark?.subject} ${mark?.what}`;
    });
    while (arrived === undefined) cluster.pass(50, 50);
    expect(arrived).toBe('node-1 Ready → NotReady');
    expect(cluster.clock().isPaused).toBe(true);
  });
});
