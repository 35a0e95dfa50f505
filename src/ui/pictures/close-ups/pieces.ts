/** Code that several close-ups share. */

import { lastChangeIn } from '../../../sim/cluster/observe/changes.ts';
import { clusterStore, entriesBelow } from '../../../sim/cluster/observe/etcd.ts';
import { processesRunning, processOf } from '../../../sim/cluster/observe/processes.ts';
import type { KernelState, Process } from '../../../sim/cluster/world.ts';
import { summarizePod } from '../../../sim/k8s/api/pods/pod-row.ts';
import type { KubeEvent, Pod } from '../../../sim/k8s/api/types.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { podHealth } from '../../cluster/cluster-view.ts';
import { endOfName, keyOf } from '../subject/pods.ts';
import type { Link, PodTile, Some, Statement } from './frame.ts';
import { closeUpWords } from './words.ts';

export function some<Item>(all: readonly Item[], most: number): Some<Item> {
  return { items: all.slice(0, most), more: Math.max(0, all.length - most) };
}

export function tileOf(pod: Pod): PodTile {
  const { status, ready, total } = summarizePod(pod);
  const health = podHealth(status, ready === total);
  return {
    id: `pod/${keyOf(pod)}`,
    label: endOfName(pod.metadata.name, pod.spec.nodeName),
    health,
    state: status,
    isMissing: false,
  };
}

export function missingTile(label: string, health: PodTile['health']): PodTile {
  return { id: '', label, health, state: '', isMissing: true };
}

export function podLink({ metadata }: Pod): Link {
  return { id: `pod/${metadata.namespace}/${metadata.name}`, label: `Pod ${metadata.name}` };
}

const lastEvents = memoizeLast<readonly KubeEvent[]>();

/** The Events about these objects, newest first. Their times have only seconds, so the order is that of etcd's revisions. */
export function eventsAbout(state: KernelState, namespace: string, uids: readonly string[]): readonly KubeEvent[] {
  return lastEvents([state, lastChangeIn(state, '/registry/events'), ...uids], () => {
    const store = clusterStore(state);
    return (store ? entriesBelow(store, `/registry/events/${namespace}/`) : [])
      .filter(({ value }) => uids.includes((value as KubeEvent).involvedObject?.uid ?? ''))
      .sort((a, b) => b.modRevision - a.modRevision)
      .map(({ value }) => value as KubeEvent);
  });
}

/** The copy of a program that holds its lease, or that needs none. One that runs comes before a frozen one. */
export function actingCopy<Program extends 'kube-controller-manager' | 'kube-scheduler'>(
  state: KernelState,
  program: Program,
) {
  const copies = processesRunning(state, program).filter(
    ({ exitCode, host, memory, ownNetwork }) =>
      exitCode === undefined &&
      !ownNetwork &&
      state.hosts.get(host)?.cluster === undefined &&
      memory.client !== undefined &&
      memory.election?.leading !== false,
  );
  return copies.find(({ paused }) => !paused) ?? copies[0];
}

/** Adds a note if the close-up shows the work of another copy than that on `host`. */
export function standbyNotes(
  state: KernelState,
  host: string | undefined,
  acting: Process | undefined,
  language: Language,
): Statement[] {
  if (host === undefined || acting === undefined || acting.host === host) return [];
  const words = closeUpWords[language];
  return processOf(state, `${host}/${acting.program}`)?.paused === false
    ? [{ health: 'off', text: words.standsBy(host, acting.host) }]
    : [{ health: 'warning', text: words.replaced(host, acting.host) }];
}
