/** What is inside a pod: its containers, labels, probes and resources. */

import type { Entry } from '../../../../lessons/run/picture-entry.ts';
import { runningContainersOf } from '../../../../sim/cluster/observe/close-ups/node-pods.ts';
import { usageOf } from '../../../../sim/cluster/observe/pod-contents.ts';
import { podQuantities } from '../../../../sim/k8s/api/pods/pod-resources.ts';
import { memoryBytes } from '../../../../sim/k8s/api/quantity.ts';
import type { Container, ContainerStatus, Pod, PodSpec } from '../../../../sim/k8s/api/types.ts';
import { podView } from '../../../cluster/cluster-view.ts';
import type { Health } from '../../../words/health.ts';
import { neutraliseLine } from '../../../words/line.ts';
import { hasEntry } from '../../subject/entries.ts';
import type { Subject } from '../../subject/subject.ts';
import { watched } from '../../watched.ts';
import { isRecent } from '../ages.ts';
import { loadOfPod } from '../objects/autoscaler.ts';
import { usedDetailsOf } from '../objects/object-of.ts';
import { securityOfPod } from '../pod-security.ts';
import type { Detail, DetailKind } from '../thing.ts';
import { isDeleted } from './deleted.ts';
import { hasNewImage } from './pod-state.ts';
import { probesOf } from './probes.ts';
import { podWords } from './words.ts';

const mostOfKind = 6;
/** A restart counts as a symptom for this long. */
const restartSeconds = 60;
const MEBIBYTE = 2 ** 20;
/** A container that uses this share of its limit is about to be killed. */
const nearlyFull = 0.9;

/** Controllers add these labels. */
const generatedLabel =
  /^(pod-template-(hash|generation)|controller-(revision-hash|uid)|job-name|(batch|statefulset|apps)\.kubernetes\.io\/.*)$/;

export function detailsOfPod(subject: Subject, pod: Pod): Detail[] {
  const { language, world } = subject;
  const { node } = podView(pod);
  const placed = node === '' ? [] : [plain('node', node)];
  const address = pod.status?.podIP;
  const outer = [...labelsOf(subject, pod), ...(address ? [plain('address', address)] : []), ...placed];
  if (isDeleted(world, pod)) return [...outer, ...usedDetailsOf(subject, pod)];
  // A pod that is being deleted gets neither requests nor restarts, whatever its probes say.
  const probes = pod.metadata.deletionTimestamp
    ? []
    : orNone(
        subject,
        'probes',
        'probe',
        watched(world, () => probesOf(subject, pod)),
        podWords[language].noProbes,
      );
  return [
    ...containersOf(subject, pod),
    ...outer,
    ...probes,
    ...securityOfPod(subject, pod),
    ...resourcesOf(subject, pod),
    ...watched(world, () => loadOfPod(subject, pod)),
    ...usedDetailsOf(subject, pod),
  ];
}

/** The containers that a workload asks for. */
export function detailsOfTemplate({ containers }: PodSpec): Detail[] {
  return containers.slice(0, mostOfKind).map(containerOf);
}

export function hasJustRestarted({ world }: Subject, pod: Pod): boolean {
  return statusesOf(pod).some(({ lastState }) => isRecent(world, lastState?.terminated?.finishedAt, restartSeconds));
}

function plain(kind: DetailKind, value: string): Detail {
  return { kind, name: '', value: neutraliseLine(value) };
}

/** Says that there are none, if the entry asks for them. */
function orNone(
  { entries }: Subject,
  entry: Entry['kind'],
  kind: DetailKind,
  details: Detail[],
  word: string,
): Detail[] {
  const isAsked = details.length === 0 && hasEntry(entries, entry);
  return isAsked ? [{ kind, name: '', value: '', word }] : details.slice(0, mostOfKind);
}

function statusesOf({ status }: Pod): ContainerStatus[] {
  return [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])];
}

function containerOf({ image, name }: Container): Detail {
  return { kind: 'container', name, value: neutraliseLine(image ?? '') };
}

/** An init container that has not finished holds up the others, and so comes first. */
function containersOf({ language, world }: Subject, pod: Pod): Detail[] {
  const running = runningContainersOf(world.kernel.state, pod).map(({ config }) => config.name);
  const detailOf = (container: Container, role: string): Detail => {
    const status = statusesOf(pod).find(({ name }) => name === container.name);
    const restarts = status?.restartCount ? podWords[language].restarts(status.restartCount) : '';
    const word = [role, restarts].filter(Boolean).join(', ') || undefined;
    const mayEnd = role === 'init' || hasNewImage(pod, container) || (pod.spec.restartPolicy ?? 'Always') !== 'Always';
    const health = healthOfContainer(status, running.includes(container.name), mayEnd);
    return { ...containerOf(container), word, health };
  };
  const first = (pod.spec.initContainers ?? []).map((each) => detailOf(each, each.restartPolicy ? 'sidecar' : 'init'));
  const main = pod.spec.containers.map((each) => detailOf(each, ''));
  const isHeldUp = podView(pod).state.startsWith('Init:');
  return (isHeldUp ? [...first, ...main] : [...main, ...first]).slice(0, mostOfKind);
}

/** @param mayEnd  its end is no fault, unless the kubelet then reports an error */
function healthOfContainer(status: ContainerStatus | undefined, isRunning: boolean, mayEnd: boolean): Health {
  const { running, terminated, waiting } = status?.state ?? {};
  if (isRunning) return status?.ready ? 'good' : 'working';
  if (terminated) return terminated.exitCode === 0 ? 'off' : 'broken';
  return (running && !mayEnd) || /BackOff|Err|Invalid/.test(waiting?.reason ?? '') ? 'broken' : 'working';
}

function labelsOf(subject: Subject, { metadata }: Pod): Detail[] {
  const labels = Object.entries(metadata.labels ?? {})
    .filter(([name]) => !generatedLabel.test(name))
    .map(([name, value]): Detail => ({ kind: 'label', name, value }))
    .sort((a, b) => Number(a.name.includes('/')) - Number(b.name.includes('/')) || (a.name < b.name ? -1 : 1));
  return orNone(subject, 'labels', 'label', labels, podWords[subject.language].noLabels);
}

/** Its requests, and its memory in use against its limit. A pod without a node reserves nothing, so the words are those of the manifest. */
function resourcesOf(subject: Subject, pod: Pod): Detail[] {
  const words = podWords[subject.language];
  const [requests, limits] = [podQuantities(pod.spec, 'requests'), podQuantities(pod.spec, 'limits')];
  const row = (name: string, cpu: string | undefined, memory?: string): Detail[] => {
    const value = [cpu && `${cpu} CPU`, memory].filter(Boolean).join(', ');
    return value === '' ? [] : [{ kind: 'resource', name, value }];
  };
  const requested = row('requests', requests['cpu'], requests['memory']);
  if (requested.length === 0 && !hasEntry(subject.entries, 'resources')) return [];
  const use = watched(subject.world, () => memoryUseOf(subject, pod, limits['memory']));
  return [
    ...orNone(subject, 'resources', 'resource', requested, words.noRequests),
    ...use,
    ...row(words.limit, limits['cpu'], use.length > 0 ? undefined : limits['memory']),
  ];
}

/** @returns nothing if no container runs */
function memoryUseOf({ language, world }: Subject, pod: Pod, limit: string | undefined): Detail[] {
  const words = podWords[language];
  const bytes = usageOf(world.kernel.state, [pod]).memory;
  if (bytes === 0) return [];
  const used: Detail = { kind: 'resource', name: words.uses, value: `${Math.floor(bytes / MEBIBYTE)}Mi` };
  if (limit === undefined || memoryBytes(limit) === 0) return [used];
  const share = Math.min(1, Math.round((100 * bytes) / memoryBytes(limit)) / 100);
  const value = `${used.value}, ${words.limit} ${limit}`;
  return [{ ...used, value, share, health: share < nearlyFull ? undefined : 'warning' }];
}
