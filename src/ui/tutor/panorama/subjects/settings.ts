/** Notes about the inside of a pod: its containers, labels, probes and resources, and why it does not run. */

import { isOver, objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { summarizePod } from '../../../../sim/k8s/api/pods/pod-row.ts';
import type { Container, ContainerStatus, Pod } from '../../../../sim/k8s/api/types.ts';
import { type Card, isTrouble, type State } from '../panorama.ts';
import { light, podKey } from '../subject.ts';
import { endOf, lastErrorOf, lastWarningOf } from './complaints.ts';
import {
  broken,
  card,
  good,
  idOf,
  listAt,
  off,
  type PictureContext,
  pairsAt,
  textAt,
  valueAt,
  warning,
} from './context.ts';
import { lightPods, type PodGroup, podState, wiresTo } from './workloads.ts';

/** Writes its labels below each pod of a namespace. */
export function lightLabels(context: PictureContext, namespace: string): void {
  const pods = context.all('Pod', namespace);
  lightPods(context, pods);
  for (const pod of pods)
    light(context.subject.pods, podKey(pod.metadata), {
      detail: pairsAt(pod, 'metadata.labels') || context.words.noLabels,
    });
}

/** The value that a Deployment's template gives a variable of its first container. */
export function variableOf({ world }: PictureContext, deployment: string, name: string): string {
  const template = valueAt(objectNamed(world.kernel.state, deployment), 'spec.template');
  const variable = listAt(template, 'spec.containers.0.env').find((each) => textAt(each, 'name') === name);
  return textAt(variable, 'value');
}

/** The pod that shows the latest change. */
function newestOf({ pods }: PodGroup): Pod | undefined {
  const born = ({ metadata }: Pod) => metadata.creationTimestamp ?? '';
  return pods
    .filter((pod) => !isOver(pod) && pod.metadata.deletionTimestamp === undefined)
    .sort((a, b) => born(a).localeCompare(born(b)))
    .at(-1);
}

function noteOn(pod: Pod, kind: string, name: string, rest: Partial<Card>): Card {
  return card('note', kind, name, { id: idOf(pod), wires: wiresTo([pod]), ...rest });
}

/** The readiness probe of the newest pod, and its liveness probe if it has one. */
export function probeNotes({ words, isSecret }: PictureContext, group: PodGroup): Card[] {
  const pod = newestOf(group);
  if (!pod || isSecret) return [];
  const { readinessProbe, livenessProbe } = pod.spec.containers[0] ?? {};
  const { ready, total, restarts } = summarizePod(pod);
  const readiness = ready === total ? good(words.passes) : warning(words.fails);
  const liveness = (restarts > 0 && ready < total ? warning : good)(words.restarts(restarts));
  return [
    noteOn(pod, '', 'readiness', {
      ...(readinessProbe ? readiness : off(words.noProbe)),
      detail: textAt(readinessProbe, 'httpGet.path'),
    }),
    ...(livenessProbe ? [noteOn(pod, '', 'liveness', liveness)] : []),
  ];
}

/** The requests and limits of the newest pod's first container. */
export function resourceNotes({ words, isSecret }: PictureContext, group: PodGroup): Card[] {
  const pod = newestOf(group);
  if (!pod || isSecret) return [];
  return ['requests', 'limits'].map((field) => {
    const detail = pairsAt(pod.spec.containers[0], `resources.${field}`);
    return noteOn(pod, '', field, { ...(detail === '' && off(words.none)), detail });
  });
}

/** The containers of the group's worst pod, in the order in which they start. */
export function containerNotes(context: PictureContext, { pods }: Pick<PodGroup, 'pods'>): Card[] {
  const pod = pods.find((each) => isTrouble(podState(context, each))) ?? pods.find((each) => !isOver(each)) ?? pods[0];
  if (!pod || context.isSecret) return [];
  const { containerStatuses = [], initContainerStatuses = [] } = pod.status ?? {};
  const { containers, initContainers = [] } = pod.spec;
  return [...initContainers, ...containers].map((container, index) => {
    const isInit = index < initContainers.length;
    const status = [...initContainerStatuses, ...containerStatuses].find(({ name }) => name === container.name);
    const isDone = pod.status?.phase === 'Succeeded' || (isInit && status?.state?.terminated?.exitCode === 0);
    return noteOn(pod, isInit ? 'init' : context.words.container, container.name, {
      ...(status && containerState(context, pod, container, status, isDone)),
      link: isInit ? 'unrevealed' : undefined,
    });
  });
}

/** A program that the kubelet stops ends in good order, by SIGKILL, or by SIGTERM. */
const killedCodes = [0, 137, 143];

function containerState(
  { isBuilding, words, world }: PictureContext,
  pod: Pod,
  container: Container,
  { ready, state, lastState }: ContainerStatus,
  isDone: boolean,
): State & Partial<Card> {
  const { image = '', livenessProbe, readinessProbe } = container;
  const end = state?.terminated ?? (state?.running && ready ? undefined : lastState?.terminated);
  const { reason = '', message = '' } = state?.waiting ?? {};
  // A learner who builds is about to read the log.
  const error = () => (isBuilding ? '' : lastErrorOf(world, pod, container.name));
  if (end && isDone) return off(words.exitCode(end.exitCode));
  if (/Image/.test(reason)) return { ...broken(words.noImage), detail: image };
  if (end?.reason === 'OOMKilled')
    return { ...broken(end.reason), detail: `limit ${textAt(container, 'resources.limits.memory') || '?'}` };
  if (end)
    return {
      ...broken(words.exitCode(end.exitCode)),
      detail: livenessProbe && killedCodes.includes(end.exitCode) ? 'livenessProbe' : error(),
    };
  if (/Error/.test(reason)) return { ...broken(words.cannotStart), detail: endOf(message) };
  const warned = state?.running ? undefined : lastWarningOf(world, pod);
  if (warned) return { ...warning(warned.reason), detail: warned.message };
  if (!state?.running) return { health: 'working', word: words.waits, detail: image };
  if (ready) return { ...good('Ready'), detail: image };
  return {
    ...warning(words.notReady),
    detail: error() || (readinessProbe ? `readinessProbe ${textAt(readinessProbe, 'httpGet.path')}`.trim() : image),
  };
}
