/** A plain world with what only the close-ups read, and steps that arrange it. */

import { parseEntry } from '../../../../src/lessons/run/picture-entry.ts';
import type { KubeObject, Pod } from '../../../../src/sim/k8s/api/types.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { CONTAINERD_DISK } from '../../../../src/sim/linux/containerd/containerd-state.ts';
import type { Change } from '../../../../src/ui/pictures/mechanism/change.ts';
import type { TracedEvent } from '../../../../src/ui/pictures/mechanism/mechanism.ts';
import type { Subject } from '../../../../src/ui/pictures/subject/subject.ts';
import { timeAt } from '../../../support/plain-objects.ts';
import { plainWorld } from '../../../support/plain-world.ts';

export type PlainCluster = ReturnType<typeof plainCluster>;
type Arrange<Cluster = PlainCluster> = (cluster: Cluster) => unknown;

export function plainCluster() {
  const plain = plainWorld();
  const { host, state, world } = plain;
  return {
    ...plain,
    /** Gives a pod a live sandbox on its node. */
    addSandbox({ metadata, spec }: Pod, ip: string) {
      const { disks } = host(spec.nodeName!);
      if (!disks.has(CONTAINERD_DISK))
        disks.set(CONTAINERD_DISK, {
          byPod: new Map(),
          sandboxes: new Map(),
          bySandbox: new Map(),
          containers: new Map(),
        });
      const disk = disks.get(CONTAINERD_DISK) as Record<
        'byPod' | 'bySandbox' | 'containers' | 'sandboxes',
        Map<unknown, unknown>
      >;
      const sandbox = {
        id: `sandbox-of-${metadata.name}`,
        shim: `shim ${metadata.name}`,
        ready: true,
        ip,
        config: metadata,
      };
      disk.byPod.set(metadata.uid, [sandbox.id]);
      disk.sandboxes.set(sandbox.id, sandbox);
      state.processes.set(sandbox.shim, { program: 'containerd-shim', memory: { tasks: new Map() } } as never);
      state.steps++;
      return { disk, sandbox };
    },
    /** Logs an input of the user. */
    input: (input: object, seconds = state.now / SECOND) => plain.log(input, '', { at: seconds * SECOND }),
    subject: (...entries: string[]): Subject => ({
      world,
      language: 'en',
      focus: undefined,
      entries: entries.map(parseEntry),
    }),
  };
}

export function together<Cluster extends PlainCluster>(...steps: readonly Arrange<Cluster>[]): Arrange<Cluster> {
  return (cluster) => {
    for (const step of steps) step(cluster);
    cluster.state.steps++;
  };
}

export const has =
  (...objects: KubeObject[]): Arrange =>
  (cluster) =>
    cluster.put(...objects);
export const sends =
  (input: object, seconds?: number): Arrange =>
  (cluster) =>
    cluster.input(input, seconds);

export const bornAt = (seconds: number, metadata: object = {}) => ({
  metadata: { creationTimestamp: timeAt(seconds), ...metadata },
});

export function changeOf(fields: object = {}): Change {
  return { line: '', atUs: 100 * SECOND, endUs: 100 * SECOND, inputs: [], direct: undefined, hosts: [], ...fields };
}

export function eventFor(to: string, event: object = { type: 'TIMER' }, from = ''): TracedEvent {
  return { row: { to, from, event, at: 100 * SECOND }, before: 'idle', after: 'idle', notes: [] } as never;
}
