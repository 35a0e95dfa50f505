/** Puts a pod's situation into words. */
import {
  type ContainerInstance,
  type NodeContainer,
  type NodePod,
  plannedEvictionMs,
} from '../../../../sim/cluster/observe/close-ups/node-pods.ts';
import { isTrue } from '../../../../sim/cluster/observe/objects.ts';
import { summarizePod } from '../../../../sim/k8s/api/pods/pod-row.ts';
import { podHealth } from '../../../cluster/cluster-view.ts';
import { shortPodName } from '../../../words/pod-name.ts';
import { shortened } from '../../../words/shortened.ts';
import type { Statement } from '../frame.ts';
import { actingCopy } from '../pieces.ts';
import { type PodRow, STATIONS } from './data.ts';
import type { NodeReading } from './node.ts';
import { healthOf, isRunning, killingProbe, type Situation } from './situation.ts';
import type { Terms } from './situation-words.ts';
import type { KubeletWords } from './words.ts';

export interface PlacedPod {
  readonly pod: NodePod;
  readonly situation: Situation;
}

const waitsSeconds = [10, 20, 40, 80, 160, 300];
/** A restart is explained for this long. */
const recentMs = 60_000;
const longestName = 20;

export function podRow(node: NodeReading, placed: PlacedPod, words: KubeletWords): Omit<PodRow, 'isLit' | 'order'> {
  const { pod, situation } = placed;
  const terms = termsOf(node, placed, words);
  const { label, why = [] } = wordingOf(node, placed, terms, words);
  const restarts = pod.containers.reduce((sum, { newest }) => sum + (newest?.config.attempt ?? 0), 0);
  const isRestarted =
    why.length === 0 && situation.container && isRunning(situation.container) && hasJustExited(node, pod);
  return {
    uid: pod.uid,
    id: `pod/${pod.namespace}/${pod.name}`,
    name: pod.name,
    stored: storedState(node, pod, words),
    shortName: terms.pod,
    track: STATIONS.slice(0, STATIONS.indexOf(situation.station)).map((station) => {
      if (station === 'sandbox' || station === 'network') return pod.sandbox ? 'passed' : 'lost';
      if (station === 'init') return pod.containers.some(({ kind }) => kind !== 'main') ? 'passed' : 'skipped';
      if (situation.kind === 'off') return 'lost';
      return station === 'volumes' && pod.spec && !pod.spec.volumes?.length ? 'skipped' : 'passed';
    }),
    health: healthOf[situation.kind],
    label,
    briefFact: restarts > 0 ? `↺ ${restarts}` : '',
    facts: [restarts > 0 ? words.restarts(restarts) : '', pod.isStatic ? words.static : ''].filter(Boolean),
    why: [
      inApi(node, placed, words),
      ...why,
      ...(isRestarted ? [words.restartedAfter(terms.exit), terms.cause] : []),
    ].filter(Boolean),
    message: situation.message ?? '',
    backOff: situation.backOffMs ? ladderOf(terms.wait) : undefined,
    containers: pod.containers.map((container) => containerRow(container, pod, words)),
  };
}

/** A pod is not called Ready if the API no longer has it, or if the node controller has overruled a kubelet that cannot report. */
export function wordingOf(node: NodeReading, { pod, situation }: PlacedPod, terms: Terms, words: KubeletWords) {
  const isOverruled = pod.stored ? node.isReady === false && !isTrue(pod.stored, 'Ready') : !pod.isStatic;
  return (situation.kind === 'ready' && isOverruled ? words.onlyRuns : words.situations[situation.kind])(terms);
}

function storedState(node: NodeReading, pod: NodePod, words: KubeletWords): Statement {
  if (!pod.stored) return { health: 'off', text: words.notStored };
  const { ready, status, total } = summarizePod(pod.stored);
  const health = isStale(node, pod) ? 'warning' : podHealth(status, ready === total);
  return { health, text: `${ready}/${total} ${status}` };
}

/** The API has a running container that has ended, and no kubelet reports that. */
function isStale({ hasStandIn, outages }: NodeReading, { containers, stored }: NodePod): boolean {
  const isReported = stored?.status?.containerStatuses?.some(({ state }) => state?.running) === true;
  return isReported && (outages.length > 0 || hasStandIn) && !containers.some(isRunning);
}

export function hasJustExited({ nowMs }: NodeReading, { containers }: NodePod): boolean {
  return containers.some(
    ({ kind, lastExit, newest }) =>
      kind !== 'init' && lastExit && lastExit !== newest && nowMs - lastExit.finishedAtMs < recentMs,
  );
}

export function termsOf(node: NodeReading, { pod, situation }: PlacedPod, words: KubeletWords): Terms {
  const {
    kind,
    container,
    reason = '',
    probe = '',
    failures = 0,
    threshold = 0,
    backOffMs = 0,
    leftMs = 0,
  } = situation;
  const instance = ['preStop', 'stopping', 'sigterm'].includes(kind) ? container?.newest : container?.lastExit;
  const killer = container && instance && killingProbe(node, pod, container, instance);
  const limit = instance?.isKilledForNode ? '' : container?.spec?.resources?.limits?.['memory'];
  return {
    pod: shortPodName(pod.name, longestName),
    host: node.host,
    hasKubelet: node.isKubeletActive,
    ip: pod.sandbox?.ip ?? '',
    image: shortened(container?.spec?.image?.split('/').at(-1) ?? '', longestName),
    container: shortened(container?.name ?? '', longestName),
    exit: exitOf(container?.lastExit, words),
    cause: instance?.isOomKilled ? words.overLimit(String(limit ?? '')) : killer ? words.failedProbe(killer) : '',
    isOomKilled: instance?.isOomKilled === true,
    isKilled: instance?.exitCode === 137,
    reason,
    gist: gistOf(situation.message ?? ''),
    probe,
    failures,
    threshold,
    wait: Math.round(backOffMs / 1_000),
    left: Math.max(0, Math.ceil(leftMs / 1_000)),
  };
}

/** Go wraps errors from left to right, so the cause comes last. */
function gistOf(message: string): string {
  // A registry's answer to a mistyped name ends in `authorization failed`, which would mislead.
  if (message.includes('repository does not exist')) return '';
  const parts = message.split(': ').filter((part) => part !== 'unknown');
  const last = parts.at(-1)?.trim() ?? '';
  if (!/^\d+$/.test(last)) return last;
  return message.includes('statuscode') ? `HTTP ${last}` : '';
}

function exitOf(instance: ContainerInstance | undefined, words: KubeletWords): string {
  if (instance?.exitCode === undefined) return words.ended;
  return instance.isOomKilled ? 'OOMKilled' : `exit ${instance.exitCode}`;
}

/** What the control plane has decided or believes, where that differs from the machine. */
function inApi(node: NodeReading, { pod, situation }: PlacedPod, words: KubeletWords): string {
  const { stored, worker, isStatic } = pod;
  const runs = pod.containers.some(isRunning);
  if (isStatic) return situation.kind === 'ready' && node.outages.includes('api') ? words.needsNoApi : '';
  const isKnown = node.isKubeletActive && (worker?.removed || worker?.pod.metadata.deletionTimestamp !== undefined);
  if (isKnown) return '';
  if (!stored) return words.inApi('absent', runs);
  if (stored.metadata.deletionTimestamp !== undefined)
    return words.inApi(isTrue(stored, 'DisruptionTarget') ? 'evicted' : 'deleted', runs);
  const manager = node.isTainted ? actingCopy(node.state, 'kube-controller-manager') : undefined;
  const dueMs = manager?.paused === false ? plannedEvictionMs(manager.memory, pod) : undefined;
  if (dueMs !== undefined) return words.evictedIn(Math.max(0, Math.ceil((dueMs - node.state.now / 1_000) / 1_000)));
  return isStale(node, pod) ? words.staleStatus : '';
}

function ladderOf(seconds: number): PodRow['backOff'] {
  const steps = [...new Set([...waitsSeconds, seconds])].sort((a, b) => a - b);
  return { steps: steps.map((each) => `${each} s`), at: steps.indexOf(seconds) };
}

/** The states have the names that `crictl ps` gives them. */
function containerRow(
  { name, kind, spec, newest, lastExit }: NodeContainer,
  { sandbox }: NodePod,
  words: KubeletWords,
): PodRow['containers'][number] {
  const states = {
    created: { health: 'working', text: 'Created' },
    running: { health: 'good', text: 'Running' },
    exited: { health: newest?.exitCode === 0 ? 'off' : 'broken', text: 'Exited' },
  } as const;
  const limit = spec?.resources?.limits?.['memory'];
  const facts = [
    kind !== 'main' && kind,
    newest?.config.attempt && words.restarts(newest.config.attempt),
    lastExit && (lastExit === newest ? exitOf(lastExit, words) : words.before(exitOf(lastExit, words))),
    limit && words.limit(String(limit)),
    spec?.image?.split('/').at(-1),
    newest?.state === 'running' && sandbox?.ip,
  ];
  return {
    name,
    state: newest ? states[newest.state] : { health: 'off', text: words.notCreated },
    facts: facts.flatMap((fact) => fact || []),
  };
}
