/** The users' pods as tiles. Where their status is out of date, the processes of their node decide. */
import { podsThatRun } from '../../../sim/cluster/observe/machines.ts';
import { isTrue, objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { KubeObject, Pod } from '../../../sim/k8s/api/types.ts';
import { parseTime } from '../../../sim/lib/time/time.ts';
import { podView } from '../../cluster/cluster-view.ts';
import type { ClusterView, NodeView } from '../../cluster/parts-view.ts';
import { all } from '../subject/objects.ts';
import type { Subject } from '../subject/subject.ts';
import { isOfSystem, podsOfWorkload, workloadsIn } from '../subject/workloads.ts';
import { apiReachOf } from './links.ts';
import { broken, good, type PodTile, warning } from './panorama.ts';
import { tileOf } from './tile.ts';
import { type Words, wordsIn } from './words.ts';

/** @param hasApi  an API server runs and can store what kubelets report */
export function podTilesOf(subject: Subject, view: ClusterView, hasApi: boolean): PodTile[] {
  const { focus, language, world } = subject;
  const ofDemo = createdByDemo(subject);
  const isHidden = (namespace = '') => isOfSystem(namespace) && !ofDemo.namespaces.has(namespace);
  const words = wordsIn[language];
  const listed = all(world, 'Pod').flatMap((pod) =>
    isHidden(pod.metadata.namespace) && !ofDemo.pods.has(pod.metadata.uid)
      ? []
      : { ...reportedTile(pod, words), ...(focus?.lesson.demo && { showsGroup: true }) },
  );
  if (focus?.isSecret) return listed;
  const running = podsThatRun(world.kernel.state);
  const nodes = new Map(view.nodes.map((node) => [node.name, node]));
  const reachesApi = apiReachOf(view);
  const reports = ({ health, name, parts }: NodeView) =>
    hasApi &&
    health !== 'broken' &&
    parts.some((part) => part.name === 'kubelet' && part.health === 'good') &&
    reachesApi(name);
  const silent = new Set(view.nodes.flatMap((node) => (reports(node) ? [] : node.name)));
  const asItIs = (pod: PodTile): PodTile => {
    if (nodes.get(pod.node)?.health === 'off') return { ...pod, health: 'off', word: words.noPower, lifecycle: 'gone' };
    if (!silent.has(pod.node)) return pod;
    if (running.has(`${pod.node} ${pod.key}`))
      return { ...pod, ...good(words.stillRuns), detail: words.stillRuns, lifecycle: 'ready' };
    return pod.lifecycle === 'ready' ? { ...pod, ...broken(words.down), lifecycle: 'running' } : pod;
  };
  const keys = new Set(listed.map(({ key, node }) => `${node} ${key}`));
  const strays = [...running].flatMap(([key, own]): PodTile[] => {
    if (keys.has(key) || isHidden(own.namespace)) return [];
    // A static pod needs no API server.
    const state = own.name.endsWith(`-${own.node}`) ? good(words.staticPod) : warning(words.stillRuns);
    const tile = tileOf({ ...own, health: 'good', state: 'Running', ready: '', restarts: 0 });
    return [{ ...tile, ...state, key, id: undefined }];
  });
  return [...listed.map(asItIs), ...strays];
}

/**
 * What a demo has created is its subject, even in `kube-system` or in a namespace such as `shop-system`. A new pod of an older workload is not.
 * @returns the names of the namespaces, and the UIDs of the pods
 */
function createdByDemo({ focus, world }: Subject): Record<'namespaces' | 'pods', ReadonlySet<string | undefined>> {
  if (!focus?.lesson.demo) return { namespaces: new Set(), pods: new Set() };
  // Timestamps have whole seconds.
  const beganAtMs = world.kernel.state.startMs + (focus.beganAtUs ?? 0) / 1_000 - 1_000;
  const isNew = ({ metadata }: Pick<KubeObject, 'metadata'>) =>
    (parseTime(metadata.creationTimestamp) ?? 0) > beganAtMs;
  const namespaces = objectsOf(world.kernel.state, 'namespaces').filter(isNew);
  const alone = all(world, 'Pod').filter((pod) => !pod.metadata.ownerReferences?.length && isNew(pod));
  const owned = workloadsIn(world)
    .filter(isNew)
    .flatMap((workload) => podsOfWorkload(world, workload));
  return {
    namespaces: new Set(namespaces.map(({ metadata }) => metadata.name)),
    pods: new Set([...alone, ...owned].map(({ metadata }) => metadata.uid)),
  };
}

export function reportedTile(pod: Pod, words: Words): PodTile {
  const tile = tileOf(podView(pod));
  const isRefused = pod.status?.conditions?.some(({ reason }) => reason === 'Unschedulable') === true;
  if (tile.lifecycle === 'waiting' && isRefused) return { ...tile, health: 'warning' };
  if (tile.word !== 'Running') return tile;
  if (tile.health !== 'good') return { ...tile, word: words.notReady };
  // On a node that does not answer, the containers keep their last status, and only the pod's condition changes.
  return isTrue(pod, 'Ready')
    ? { ...tile, word: 'Ready' }
    : { ...tile, ...warning(words.notReady), lifecycle: 'running' };
}
