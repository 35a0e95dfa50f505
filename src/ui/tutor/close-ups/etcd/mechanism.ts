import { type EtcdCluster, etcdClusterOf } from '../../../../sim/cluster/observe/close-ups/etcd-members.ts';
import { userWritesIn } from '../../../../sim/cluster/observe/close-ups/etcd-writes.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import { hostsOf } from '../../scene/hosts.ts';
import type { Subject } from '../../scene/subject.ts';
import type { Mechanism } from '../../slowly/narrator.ts';
import { textFor } from '../../text/language.ts';
import type { EtcdCloseUp } from './data.ts';
import { pictureOfCluster, pictureWithoutData, type Step } from './etcd.ts';
import { createNarrator, type Viewer } from './narrator.ts';

const writesShown = 6;

/** An entry `machine/HOST` chooses the etcd cluster of that machine. Without one, it is that of the control plane. */
export const etcdMechanism: Mechanism<EtcdCloseUp> = {
  pictureOf(subject) {
    const { read, draw } = viewerOf(subject);
    return draw(read());
  },
  narrate: (subject, change) => createNarrator(viewerOf(subject), change),
};

const lastControlPlane = memoizeLast<string[]>();

function viewerOf({ world, language, entries, focus }: Subject): Viewer {
  const { state } = world.kernel;
  const words = textFor(language).xray.closeUps.etcd;
  const named = entries.flatMap((entry) => /^machine\/(.+)/.exec(entry)?.[1] ?? []);
  const hosts = named.length > 0 ? named : lastControlPlane([world.spec], () => hostsOf(world, 'controlPlane'));
  const writes = () => userWritesIn(world.inputs, writesShown).filter(({ atUs }) => atUs >= (focus?.beganAtUs ?? 0));
  return {
    state,
    words,
    read: () => etcdClusterOf(state, hosts),
    draw: (cluster: EtcdCluster | undefined, step?: Step) =>
      cluster ? pictureOfCluster(cluster, writes(), words, step) : pictureWithoutData(hosts[0] ?? '', words),
  };
}
