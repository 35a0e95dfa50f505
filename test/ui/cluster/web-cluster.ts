/** The cluster `small` with the Deployment and the Service `web`, which has two pods. It boots once for all files of a worker. */
import { enter } from '../../../src/lessons/start/prepare.ts';
import { objectsOf } from '../../../src/sim/cluster/observe/objects.ts';
import { createWorld, type Fault, NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';
import type { Pod } from '../../../src/sim/k8s/api/types.ts';
import { SECOND } from '../../../src/sim/lib/units.ts';
import { WorldProvider, type WorldProviderOptions } from '../../../src/ui/tutor/live-cluster/provider.ts';

const booted = createWorld(NAMED_CLUSTERS.small, 1);
booted.advance(30 * SECOND);
await enter(booted).shell.run(
  'kubectl create deployment web --image=nginx --replicas=2; kubectl expose deployment web --port=80',
  () => {},
  new AbortController().signal,
);
booted.runUntil(45 * SECOND);
booted.keyframe();
booted.advance(SECOND);

/** A copy at `startUs`, as the tutor has it. */
export function webCluster(options: Partial<WorldProviderOptions> = {}) {
  const { gateway, shell, world } = enter(booted.fork());
  const startUs = world.now;
  const cluster = new WorldProvider({
    world,
    gateway,
    openShell: () => shell,
    speed: 1,
    earliestUs: startUs,
    ...options,
  });
  return {
    cluster,
    world,
    startUs,
    /** Runs a line, and lets some seconds pass. */
    async type(line: string, seconds = 0): Promise<void> {
      await cluster.shell().run(line, () => {}, new AbortController().signal);
      world.advance(seconds * SECOND);
    },
    inject(fault: Fault, heal = false): void {
      world.inject({ type: 'fault', fault, heal });
    },
    pods: () => objectsOf(world.kernel.state, 'pods', 'default') as Pod[],
  };
}
