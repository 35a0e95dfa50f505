/** Arranges the chosen things by their nodes. A pod is wanted at the controllers, waits at the scheduler, and runs on a node. */

import { isOver } from '../../../../sim/cluster/observe/objects.ts';
import { apiServerOf, watcherOf } from '../../facts/machines/components.ts';
import type { Machines } from '../../facts/machines/context.ts';
import { networkLinksOf } from '../../facts/machines/network.ts';
import { hasOwnScheduler } from '../../facts/machines/nodes.ts';
import { otherProgramsOf } from '../../facts/machines/parts.ts';
import { linksOfUse } from '../../facts/objects/use-links.ts';
import { lackingPodsOf } from '../../facts/pods/owner-of.ts';
import { podsOf, podThingsOf } from '../../facts/pods/pod-of.ts';
import { type ControlPlane, type DetailKind, isFault, type NodeBox, type Pod, working } from '../../facts/thing.ts';
import { entranceThingOf } from '../../facts/traffic/entrances.ts';
import type { View } from '../../facts/view.ts';
import { effectsOf, hasEntry } from '../../subject/entries.ts';
import { serviceNamed } from '../../subject/services.ts';
import type { Subject } from '../../subject/subject.ts';
import { isOfSystem } from '../../subject/workloads.ts';
import { chosenDetailsOf, showsAllMade } from '../chosen.ts';
import { type ByNodeScene, noAttention, thingsOf } from '../cluster-scene.ts';
import { senderKey, sentFromVisitors } from '../drawn-twice.ts';
import { withoutSecrets } from '../secrecy/without-secrets.ts';
import { boxesOf } from './boxes.ts';
import { contentsOf } from './contents.ts';
import { componentsOf } from './signs.ts';

const mostVisitors = 2;

/** @param unplaced  the keys of pods that are drawn without their node, because a replay has yet to tell of the scheduler's choice */
export function byNodeOf(subject: Subject, unplaced: readonly string[] = []): ByNodeScene {
  return withoutSecrets(subject, (view) => arranged(view, unplaced));
}

function arranged(subject: View, unplaced: readonly string[]): ByNodeScene {
  const { entries, facts, language, world } = subject;
  const { error, etcd, machines, you } = facts.machinesOf(subject);
  const callers = facts
    .callersOf(subject)
    .filter(({ visitor }, index) => index === 0 || !visitor.isMissing)
    .slice(0, mostVisitors);
  const contents = contentsOf(subject, callers);
  const traffic = facts.trafficOf(subject, callers, contents.entrances.flat());
  const alive = contents.pods.filter((pod) => !isOver(pod));
  // Finished pods matter only on the stage, or while no others exist.
  const listed = alive.length > 0 && !hasEntry(entries, 'stage') ? alive : contents.pods;
  const own = podThingsOf(subject, listed, 3).map((pod) => (unplaced.includes(pod.key) ? asWaiting(pod) : pod));
  // A component's pod that is deleted or outlives its object is no pod of the user's.
  const unlisted = facts
    .unlistedPodsOf(subject)
    .filter(
      ({ group, key }) => !isOfSystem(key.split('/')[1]) || (group !== '' && own.some((pod) => pod.group === group)),
    );
  const every = [...own, ...unlisted, ...traffic.gone.map(({ pod }) => pod)];
  // A visitor stands above the nodes. If it is a part of the user's application, it also keeps its place on its node.
  const isReplica = (key: string) => own.some((pod) => pod.key === key && pod.group !== '');
  const twice = showsAllMade(subject) ? callers.map(({ visitor }) => visitor.key).filter(isReplica) : [];
  const visitors = callers.map(({ visitor }) => ({ ...visitor, key: senderKey(visitor.key, twice) }));
  const pods = [...new Map(every.map((pod) => [pod.key, pod])).values()].filter(
    ({ key }) => !visitors.some((visitor) => visitor.key === key),
  );
  const sent = sentFromVisitors(traffic, twice);
  const { nodes, planes } = boxesOf(machines, pods);
  const plane: ControlPlane = {
    machines: planes,
    you,
    apiServer: apiServerOf(machines),
    etcd,
    scheduler: watcherOf(machines, 'kube-scheduler', 'scheduler'),
    controllers: watcherOf(machines, 'kube-controller-manager', 'controllers'),
    waiting: podsOf(pods.filter(({ lifecycle, node }) => node === '' && lifecycle !== 'gone')),
    missingCount: contents.workloads.reduce((sum, workload) => sum + lackingPodsOf(subject, workload), 0),
  };
  const hasDns = hasEntry(entries, 'stage', 'dns') && serviceNamed(world, 'service/kube-system/kube-dns');
  const network = networkLinksOf(machines, nodes);
  const { askedDetails, furtherDetails } = chosenDetailsOf(subject);
  const asked = new Set<DetailKind>([
    'remark',
    ...askedDetails,
    ...(hasOwnScheduler(subject) ? (['resource'] as const) : []),
  ]);
  const scene: ByNodeScene = {
    kind: 'byNode',
    language,
    visitors,
    entrances: contents.entrances.map((way) => way.map((target) => entranceThingOf(subject, target, callers))),
    isWayPassing: contents.isWayPassing,
    proxy: hasEntry(entries, 'rules') ? traffic.proxy : undefined,
    dns: hasDns ? entranceThingOf(subject, 'dns', callers) : undefined,
    nodes,
    plane,
    isClosed: network.length === 0 && !showsComponents(machines, plane, nodes),
    objects: [...otherProgramsOf(machines), ...contents.objects],
    furtherCount: contents.furtherCount,
    links: [],
    trips: sent.trips,
    // The box of a pod says its node.
    askedDetails: [...asked].filter((kind) => kind !== 'node'),
    furtherDetails: furtherDetails.filter((kind) => kind !== 'node' && !asked.has(kind)),
    attention: noAttention,
    notes: error ? [{ moment: 'symptom', health: 'broken', at: undefined, text: `kubectl: ${error}` }] : [],
  };
  const things = thingsOf(scene);
  const keys = new Set(things.map(({ key }) => key));
  const links = [...network, ...sent.links, ...linksOfUse(subject, things)];
  return { ...scene, links: links.filter(({ from, to }) => keys.has(from) && keys.has(to)) };
}

function asWaiting(pod: Pod): Pod {
  return { ...pod, ...working('Pending'), lifecycle: 'waiting', node: '', details: [] };
}

/** A lesson about the learner's own objects has the control plane as one box, until a component fails. */
function showsComponents({ entries, focus }: Machines, plane: ControlPlane, nodes: readonly NodeBox[]): boolean {
  return (
    !focus ||
    (focus.programs?.length ?? 0) > 0 ||
    effectsOf(entries).some((effect) => 'opensPlane' in effect) ||
    [...componentsOf(plane), ...nodes.flatMap(({ parts }) => parts)].some(isFault)
  );
}
