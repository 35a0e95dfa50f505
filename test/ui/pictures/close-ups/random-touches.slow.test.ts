/** Presses random controls in the cluster of each opener, and compares the picture's data with that cluster. `-t 'etcd.*seed 2'` selects a case. */
import { expect, test } from 'vitest';
import { OPENERS } from '../../../../src/lessons/format/lesson/course.ts';
import { prepare } from '../../../../src/lessons/start/prepare.ts';
import { clusterStore, entriesBelow } from '../../../../src/sim/cluster/observe/etcd.ts';
import { processOf } from '../../../../src/sim/cluster/observe/processes.ts';
import type { KernelState } from '../../../../src/sim/cluster/world.ts';
import { podRequests } from '../../../../src/sim/k8s/api/pods/pod-resources.ts';
import type { Deployment, Pod } from '../../../../src/sim/k8s/api/types.ts';
import { nextInt, randomStream } from '../../../../src/sim/kernel/random.ts';
import { podsOf } from '../../../../src/sim/linux/network/connection-routing.ts';
import type { CloseUp } from '../../../../src/ui/pictures/close-ups/close-up.ts';
import { buttonsOf, type PictureControl } from '../../../../src/ui/pictures/controls/control.ts';
import { WorldProvider } from '../../../../src/ui/tutor/live-cluster/provider.ts';
import { lessons } from '../../../lessons/all-lessons.ts';
import { sweep } from '../../../support/sweep.ts';
import { expectToFit } from './watched-cluster.ts';

const SECOND = 1_000_000;
const PRESSES = 14;
const PAUSES = [0, 0, 1, 3, 20];
const LONGEST_COMMAND_US = 45 * SECOND;

function stored<Item>(state: KernelState, resource: string): Item[] {
  const store = clusterStore(state);
  return store ? entriesBelow(store, `/registry/${resource}/`).map(({ value }) => value as Item) : [];
}

const idOf = ({ metadata }: Pod) => `pod/${metadata.namespace}/${metadata.name}`;
const hasPower = (state: KernelState, host: string) => state.hosts.get(host)?.powered === true;

function compareControls(controls: readonly PictureControl[], state: KernelState): void {
  const keys = controls.flatMap(buttonsOf).map(({ key }) => key);
  expect(new Set(keys).size).toBe(keys.length);
  for (const control of controls) {
    if (control.kind === 'switch' && state.hosts.has(control.at))
      expect(control.isOn).toBe(hasPower(state, control.at));
    if (control.kind === 'replicas') {
      const workload = stored<Deployment>(state, 'deployments').find(({ metadata }) => metadata.name === control.name);
      expect(control.count).toBe(workload?.spec.replicas);
    }
  }
}

function comparePicture(picture: CloseUp, state: KernelState): void {
  const pods = stored<Pod>(state, 'pods');
  expect(picture.move).toBeUndefined();
  switch (picture.of) {
    case 'etcd':
      for (const { health, host, isLeader, timer } of picture.members)
        if (!hasPower(state, host)) expect([health, isLeader, timer]).toEqual(['broken', false, undefined]);
      expect(picture.majority.count).toBeLessThanOrEqual(
        picture.members.filter(({ host }) => hasPower(state, host)).length,
      );
      return;
    case 'apiServer':
      for (const { health, host } of picture.servers)
        expect(health === 'broken').toBe(processOf(state, `${host}/kube-apiserver`) === undefined);
      return;
    case 'scheduler':
      for (const { blocks, load, mark, name } of picture.groups.flatMap(({ nodes }) => nodes.items)) {
        const requests = pods
          .filter(({ spec }) => spec.nodeName === name)
          .map(({ spec }) => podRequests(spec).cpu ?? 0);
        expect(load.requested).toBe(requests.reduce((sum, cpu) => sum + cpu, 0));
        expect(blocks.reduce((sum, { amount }) => sum + amount, 0)).toBe(load.requested);
        if (!hasPower(state, name)) expect(mark?.health).toBe('broken');
      }
      expect(picture.queue.items.length + picture.queue.more).toBe(pods.filter(({ spec }) => !spec.nodeName).length);
      return;
    case 'controller': {
      const drawn = picture.loop.pods.items.filter(({ isMissing }) => !isMissing).map(({ id }) => id);
      const own = pods.filter(({ metadata }) => metadata.labels?.app === 'web');
      const staying = own.filter(({ metadata }) => metadata.deletionTimestamp === undefined).map(idOf);
      if (picture.loop.pods.more === 0) expect(drawn).toEqual(expect.arrayContaining(staying));
      expect(own.map(idOf)).toEqual(expect.arrayContaining(drawn));
      return;
    }
    case 'kubelet':
      if (!processOf(state, `${picture.host}/kubelet`)) expect(picture.outages).not.toEqual([]);
      if (!hasPower(state, picture.host))
        expect(picture.pods.items.filter(({ health }) => health === 'good')).toEqual([]);
      return;
    case 'podNetwork':
      for (const { name, parts, state: power } of picture.way?.machines ?? []) {
        if (power !== 'unknown') expect(power === 'on').toBe(hasPower(state, name));
        if (power !== 'on' || parts.some(({ isMissing }) => isMissing)) expect(picture.headline.health).toBe('broken');
        for (const { detail, isMissing, kind } of parts)
          if (kind === 'veth' && !isMissing)
            expect([...(podsOf(state, name)?.values() ?? [])].map(({ device }) => device)).toContain(detail);
      }
      return;
    case 'packet':
      for (const { node, pod, state: rule, target } of picture.way?.branches.items ?? []) {
        const owner = pods.find(({ status }) => `${status?.podIP}:80` === target);
        if (rule === 'current' && owner) expect(pod.id).toBe(idOf(owner));
        if (owner && !hasPower(state, node)) expect(pod.health).not.toBe('good');
      }
  }
}

const cases = [1, 2, 3, 4].flatMap((seed) => OPENERS.map((id) => ({ id, seed })));

for (const { id, seed } of sweep(cases, ({ id, seed }) => id === 'controllers' && seed === 1))
  test(`the picture of ${id} follows random touches with seed ${seed}, and undo takes them back`, async () => {
    const lesson = lessons.find((each) => each.id === id)!;
    const { gateway, shell, world } = await prepare(lesson);
    const focus = { lesson, isSecret: false, goals: {}, beganAtUs: world.now };
    const options = { world, gateway, speed: 1, earliestUs: world.now };
    const cluster = new WorldProvider({ ...options, openShell: () => shell, focus: () => focus });
    // No clock runs here, so the commands must not wait for one.
    gateway.pace = undefined;
    const chance = randomStream(seed, 'touches');
    const pick = <Item>(items: readonly Item[]) => items[nextInt(chance, 0, items.length)]!;
    const typed: string[] = [];
    const look = () => {
      const scene = cluster.scene('en');
      if (scene.kind !== 'closeUp') throw new Error(`the scene is ${scene.kind}`);
      compareControls(cluster.controls('en'), world.kernel.state);
      comparePicture(scene.closeUp, world.kernel.state);
      expectToFit(scene.closeUp);
    };
    const press = async (line: string) => {
      const [startUs, output] = [world.now, [] as string[]];
      typed.push(line);
      await cluster.shell().run(line, (text) => void output.push(text), new AbortController().signal);
      expect(output.join('')).not.toMatch(/not simulated|command not found|usage:|unknown flag/i);
      expect(world.now - startUs).toBeLessThan(LONGEST_COMMAND_US);
    };
    try {
      const atStart = cluster.controls('en');
      const [first] = atStart.filter(({ kind }) => kind === 'switch').flatMap(buttonsOf);
      await press(first!.line);
      expect(cluster.controls('en')).not.toEqual(atStart);
      cluster.undo();
      expect(cluster.controls('en')).toEqual(atStart);
      for (let count = 0; count < PRESSES; count++) {
        await press(pick(cluster.controls('en').flatMap(buttonsOf)).line);
        const pause = pick(PAUSES);
        typed.push(`sleep ${pause}`);
        world.advance(pause * SECOND);
        look();
      }
    } catch (error) {
      throw new Error(`after these commands:\n${typed.join('\n')}`, { cause: error });
    }
    expect(world.crashes).toEqual([]);
  });
