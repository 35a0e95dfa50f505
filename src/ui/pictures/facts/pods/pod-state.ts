/** Where a pod is in its life. Its status may be out of date, so its node decides whether it runs. */

import { runningContainersOf } from '../../../../sim/cluster/observe/close-ups/node-pods.ts';
import { isOver, isTrue } from '../../../../sim/cluster/observe/objects.ts';
import { memoryOf } from '../../../../sim/cluster/observe/processes.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { Pod as ApiPod, Container } from '../../../../sim/k8s/api/types.ts';
import { podView } from '../../../cluster/cluster-view.ts';
import { MomentMemo } from '../../subject/moment-memo.ts';
import type { Subject } from '../../subject/subject.ts';
import { isRecent, isYounger, patienceSeconds } from '../ages.ts';
import { broken, emptyPlace, good, warning, working } from '../thing.ts';
import { isDeleted } from './deleted.ts';
import type { PodState } from './readers.ts';
import { podWords } from './words.ts';

export function stateOfPod(subject: Subject, pod: ApiPod): PodState {
  const { language, world } = subject;
  const [words, node] = [podWords[language], pod.spec.nodeName ?? ''];
  const runs = () => isRunning(world, pod);
  if (isDeleted(world, pod))
    return runs()
      ? { lifecycle: 'leaving', ...warning(words.stillRuns) }
      : { lifecycle: 'gone', ...emptyPlace(words.deleted) };
  // For its last second, a server's pod is printed as Completed or Error, which a picture would show as a finished or a failed one.
  if (isOver(pod) && pod.metadata.deletionTimestamp && pod.spec.restartPolicy === 'Always') return leaving(world, pod);
  const reported = reportedStateOf(subject, pod);
  if (node === '' || isOver(pod) || !world.kernel.state.hosts.has(node)) return reported;
  if (hasNoPower(world, node)) return { lifecycle: 'gone', ...emptyPlace(words.noPower) };
  const isSilent = !isReporting(world, node);
  if (isSilent && runs() && reported.lifecycle !== 'failing')
    return reported.lifecycle === 'leaving'
      ? { lifecycle: 'leaving', ...warning(words.stillRuns) }
      : reported.lifecycle === 'ready' || isAbandoned(pod)
        ? { ...reported, word: words.stillRuns, isUnreported: true }
        : reported;
  // The kubelet reports a restart up to a second after it.
  if (reported.lifecycle === 'done' && runs()) return { lifecycle: 'unready', ...working(words.notReady) };
  const isSaidToRun = reported.lifecycle === 'ready' || reported.lifecycle === 'unready';
  if (!isSaidToRun || runs()) return reported;
  if (!isSilent && pod.spec.containers.some((each) => hasNewImage(pod, each)))
    return { lifecycle: 'starting', ...working(words.restarting) };
  // A container that is meant to end has ended, and the kubelet reports it within a second.
  const mayEnd = pod.spec.restartPolicy !== 'Always' && !isSilent;
  return mayEnd
    ? { lifecycle: 'done', health: 'off', word: '' }
    : { lifecycle: 'failing', ...broken(words.notRunning) };
}

export function isRunning(world: World, pod: ApiPod): boolean {
  return hasFirstProcess(world, pod) || runningContainersOf(world.kernel.state, pod).length > 0;
}

/** Whether the pod names another image than the container last ran, so that the kubelet replaces it. The status has the image's full name. */
export function hasNewImage({ status }: ApiPod, { image = '', name }: Container): boolean {
  const ran = status?.containerStatuses?.find((each) => each.name === name)?.image;
  return ran !== undefined && !image.includes('@') && !ran.includes(image);
}

export function hasNoPower({ kernel }: World, machine: string): boolean {
  return kernel.state.hosts.get(machine)?.powered === false;
}

function leaving(world: World, { metadata: { deletionTimestamp } }: ApiPod): PodState {
  const isStuck = deletionTimestamp !== undefined && !isYounger(world, deletionTimestamp, patienceSeconds);
  return { lifecycle: 'leaving', health: isStuck ? 'warning' : 'off', word: 'Terminating' };
}

/** What `kubectl get pods` prints. A pod that has only just begun to start or to stop is no fault, unless the scheduler has refused it. */
export function reportedStateOf({ language, world }: Subject, pod: ApiPod): PodState {
  const { health, node, state } = podView(pod);
  const { creationTimestamp, deletionTimestamp } = pod.metadata;
  const { notReady } = podWords[language];
  if (state === 'Terminating') return leaving(world, pod);
  if (health === 'good')
    return isAbandoned(pod) ? { lifecycle: 'unready', ...warning(notReady) } : { lifecycle: 'ready', ...good('Ready') };
  if (health === 'off') {
    const isRestarted = pod.spec.restartPolicy === 'Always' && !deletionTimestamp;
    return { lifecycle: 'done', health: isRestarted ? 'warning' : 'off', word: state };
  }
  if (health !== 'working') return { lifecycle: 'failing', health, word: state };
  const isRefused = pod.status?.conditions?.some(({ reason }) => reason === 'Unschedulable') === true;
  const stateOf = isRecent(world, creationTimestamp) && !isRefused ? working : warning;
  if (state === 'Running') return { lifecycle: 'unready', ...stateOf(notReady) };
  return { lifecycle: node === '' ? 'waiting' : 'starting', ...stateOf(state) };
}

/** On a node that does not answer, the containers keep their last status, and only the pod's condition changes. */
function isAbandoned(pod: ApiPod): boolean {
  return podView(pod).health === 'good' && !isTrue(pod, 'Ready');
}

/** Most containers have a process of this name, which costs less to find than the runtime's records. */
function hasFirstProcess({ kernel }: World, { metadata, spec }: ApiPod): boolean {
  const id = `${spec.nodeName}/${metadata.namespace}/${metadata.name}/${spec.containers[0]?.name}`;
  return kernel.state.processes.get(id)?.log.includes(`_${metadata.uid}/`) === true;
}

/** Whether the node's kubelet runs and reaches the API, so that the status of its pods is at most a moment old. */
export function isReporting(world: World, node: string): boolean {
  return presentReporters.read(world, '', () => reportersOf(world)).has(node);
}

const presentReporters = new MomentMemo<'', ReadonlySet<string>>();

function reportersOf({ kernel: { state } }: World): Set<string> {
  const reports = (node: string) => {
    const process = state.processes.get(`${node}/kubelet`);
    return process?.paused === false && memoryOf(process, 'kubelet')?.leaseFailures === 0;
  };
  return new Set([...state.hosts.keys()].filter(reports));
}
