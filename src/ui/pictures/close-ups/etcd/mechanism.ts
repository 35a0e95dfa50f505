import { type EtcdCluster, etcdClusterOf } from '../../../../sim/cluster/observe/close-ups/etcd-members.ts';
import { lastWatchedRevision, userWritesIn } from '../../../../sim/cluster/observe/close-ups/etcd-writes.ts';
import type { PictureControl } from '../../controls/control.ts';
import type { Mechanism } from '../../mechanism/mechanism.ts';
import { hasEntry, namesOfEntries } from '../../subject/entries.ts';
import { hostsOf } from '../../subject/hosts.ts';
import { laterPartsOf, type Subject } from '../../subject/subject.ts';
import { etcdControls } from './controls.ts';
import type { EtcdCloseUp } from './data.ts';
import { pictureOfCluster, pictureWithoutData, type Step, withoutTerms } from './etcd.ts';
import { createNarrator, type Viewer } from './narrator.ts';
import { aboutRevisions } from './revisions.ts';
import { etcdWords } from './words.ts';

const writesShown = 6;

/**
 * An entry `machine/HOST` chooses the etcd cluster of that machine. Without one, it is that of the control plane.
 * The entry `revisions` asks for the history of the keys in place of the members.
 */
export const etcdMechanism: Mechanism<EtcdCloseUp> = {
  pictureOf(subject) {
    const { read, draw, words } = viewerOf(subject);
    const cluster = read();
    const picture = draw(cluster);
    if (!cluster || !hasEntry(subject.entries, 'revisions')) return picture;
    const watched = lastWatchedRevision(subject.world.inputs, subject.focus?.beganAtUs ?? 0);
    return aboutRevisions(picture, cluster, watched, words);
  },
  narrate: (subject, change) => createNarrator(viewerOf(subject), change),
  controlsOf: (subject) => (hasEntry(subject.entries, 'revisions') ? [] : controlsOfEtcd(subject)),
};

/** The statechart of etcd has the same controls. */
export function controlsOfEtcd(subject: Subject): PictureControl[] {
  const { read, words } = viewerOf(subject);
  const cluster = read();
  return cluster ? etcdControls(cluster, subject, words) : [];
}

function viewerOf(subject: Subject): Viewer {
  const { world, language, entries, focus } = subject;
  const { state } = world.kernel;
  const words = etcdWords[language];
  const named = namesOfEntries(entries, 'machine');
  const hosts = named.length > 0 ? named : hostsOf(world, 'controlPlane');
  const writes = () => userWritesIn(world.inputs, writesShown).filter(({ atUs }) => atUs >= (focus?.beganAtUs ?? 0));
  return {
    state,
    words,
    read: () => etcdClusterOf(state, hosts),
    draw: (cluster: EtcdCluster | undefined, step?: Step) => {
      if (!cluster) return pictureWithoutData(hosts[0] ?? '', words);
      const picture = pictureOfCluster(cluster, writes(), words, step);
      return laterPartsOf(subject).includes('terms') ? withoutTerms(picture, words) : picture;
    },
  };
}
