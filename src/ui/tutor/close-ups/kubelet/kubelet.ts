/** The close-up of the kubelet: the stations from a pod's admission to Ready, and where one pod is. */
import { memoryOf, processOf, workerOfPod } from '../../../../sim/cluster/observe/processes.ts';
import { type KernelState, wallMs } from '../../../../sim/cluster/world.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import { podHealth } from '../../cluster/cluster-view.ts';
import type { Health } from '../../health.ts';
import type { Statement } from '../frame.ts';
import { byAge, endOfName, eventsAbout, keyOf, podLink, storedPods } from '../pieces.ts';
import type { CloseUpWords } from '../words.ts';
import type { BackOff, KubeletCloseUp, Station } from './data.ts';
import { type ContainerProgress, type PodProgress, progressIn, reportedProgress } from './pod-progress.ts';

type Words = CloseUpWords['kubelet'];

const STATIONS = [
  'admitted',
  'volumes',
  'sandbox',
  'network',
  'image',
  'init',
  'containers',
  'probes',
  'ready',
] as const;
type StationName = (typeof STATIONS)[number];

interface Position {
  readonly station: StationName;
  readonly mood: 'completed' | 'failed' | 'moving' | 'ready' | 'stopping' | 'stuck';
  readonly obstacle?: KubeletCloseUp['obstacle'];
  readonly container?: ContainerProgress;
}

const moods: Readonly<Record<Position['mood'], Health>> = {
  completed: 'off',
  failed: 'broken',
  moving: 'working',
  ready: 'good',
  stopping: 'warning',
  stuck: 'broken',
};

/** Finds the message of the pod's newest warning with such a reason. */
type Warnings = (reason: RegExp) => KubeletCloseUp['obstacle'];

const lastPods = memoizeLast<readonly Pod[]>();

/** @param own  the pod to show; without one, the newest pod in trouble on this node, else the newest */
export function kubeletCloseUp(
  state: KernelState,
  host: string,
  own: Pod | undefined,
  all: CloseUpWords,
): KubeletCloseUp {
  const words = all.kubelet;
  const process = processOf(state, `${host}/kubelet`);
  const progress = subjectOn(state, host, own);
  const stopped = !process ? words.down(host) : process.paused ? words.frozen(host) : undefined;
  if (!progress) {
    return {
      of: 'kubelet',
      headline: { health: stopped ? 'broken' : 'off', text: stopped ?? words.noPods(host) },
      notes: [],
      links: [],
      pod: undefined,
      stations: STATIONS.map((name) => ({ name: words.stations[name], detail: '', state: 'ahead' })),
      at: 0,
      obstacle: undefined,
      backOff: undefined,
      containers: [],
    };
  }
  const { pod } = progress;
  const { name, namespace = '', uid = '' } = pod.metadata;
  const position = positionOf(progress, (reason) => {
    const found = eventsAbout(state, namespace, [uid]).find((event) => reason.test(event.reason ?? ''));
    return found && { reason: found.reason ?? '', message: found.message ?? '' };
  });
  const { station, mood, obstacle, container } = position;
  const isUntaken = progress.state === '';
  const health = isUntaken && stopped ? 'broken' : moods[mood];
  const text = isUntaken
    ? words.untaken(name, host)
    : words.moods[mood](name, words.doing[station], obstacle?.reason ?? '');
  const lastKnown: Statement = { health: 'off', text: isUntaken ? text : words.lastKnown(text) };
  return {
    of: 'kubelet',
    headline: stopped ? { health: 'broken', text: stopped } : { health, text },
    notes: stopped ? [lastKnown] : [],
    links: own ? [{ id: `${host}/kubelet`, label: words.of(host) }] : [podLink(pod)],
    pod: { id: own ? '' : podLink(pod).id, label: endOfName(name), health, state: '', isMissing: false },
    stations: stationsOf(progress, position, host, words),
    at: STATIONS.indexOf(station),
    obstacle,
    backOff: container?.backOff && backOffOf(container.backOff, wallMs(state, host), words),
    containers: progress.containers.map((each) => containerOf(each, words)),
  };
}

function subjectOn(state: KernelState, host: string, own: Pod | undefined): PodProgress | undefined {
  const kubelet = memoryOf(processOf(state, `${host}/kubelet`), 'kubelet');
  const workerOf = (pod: Pod) => workerOfPod(kubelet, pod);
  if (own) {
    const worker = workerOf(own);
    return worker ? progressIn(worker) : reportedProgress(own);
  }
  const pods = storedPods(state);
  const assigned = lastPods([pods, host], () => pods.filter(({ spec }) => spec.nodeName === host).sort(byAge));
  const known = [...(kubelet?.pods.values() ?? [])].filter(({ cleaned, removed }) => !(cleaned && removed));
  const names = new Set(known.map(({ key }) => key));
  const all = [
    ...known.sort((a, b) => a.startedAtMs - b.startedAtMs).map(progressIn),
    ...assigned.filter((pod) => !names.has(keyOf(pod))).map(reportedProgress),
  ];
  const isTroubled = ({ isReady, state: now }: PodProgress) =>
    !isReady && now !== 'Terminated' && now !== 'Terminating';
  return all.findLast(isTroubled) ?? all.at(-1);
}

function positionOf(progress: PodProgress, warning: Warnings): Position {
  const { state, failure, containers, pod } = progress;
  if (progress.isRejected) return { station: 'admitted', mood: 'failed', obstacle: failure };
  if (state === '') return { station: 'admitted', mood: 'moving' };
  if (/^(Terminat|FailedKillPod)/.test(state)) {
    const failed = containers.find((each) => each.state === 'Error');
    const station = failed?.isInit ? 'init' : 'containers';
    if (failure) return { station, mood: 'failed', obstacle: failure };
    if (pod.metadata.deletionTimestamp !== undefined || containers.some((each) => each.state === 'Stopping'))
      return { station, mood: 'stopping', obstacle: state === 'FailedKillPod' ? warning(/^FailedKillPod/) : undefined };
    return failed ? { station, mood: 'failed', obstacle: exitOf(failed) } : { station, mood: 'completed' };
  }
  const stuck = (station: StationName, obstacle: Position['obstacle']): Position => ({
    station,
    mood: 'stuck',
    obstacle: obstacle ?? { reason: state, message: '' },
  });
  if (progress.hasMountFailed)
    return stuck('volumes', warning(/^Failed(Mount|MapVolume)/) ?? { reason: 'FailedMount', message: '' });
  if (state === 'Pending') {
    const obstacle = warning(/^Failed(Mount|AttachVolume)/);
    return obstacle ? stuck('volumes', obstacle) : { station: 'volumes', mood: 'moving' };
  }
  if (state === 'NetworkNotReady') return stuck('network', warning(/^NetworkNotReady/));
  if (state === 'FailedCreatePodSandBox') {
    const obstacle = warning(/^FailedCreatePodSandBox/);
    return stuck(obstacle?.message.includes('network') ? 'network' : 'sandbox', obstacle);
  }
  if (state === 'ContainerCreating') return { station: 'sandbox', mood: 'moving' };
  const isInit = state === 'PodInitializing';
  const unfinished = containers.filter((each) =>
    isInit ? each.isInit && !isInitialized(each) : isLasting(each) && !isRunningOrDone(each),
  );
  const container = unfinished.find(({ waiting }) => waiting) ?? unfinished[0];
  if (container) {
    const obstacle = container.waiting ?? (container.state === 'Error' ? exitOf(container) : undefined);
    const station = /Pull|Image/.test(container.state) ? 'image' : isInit ? 'init' : 'containers';
    return { station, mood: obstacle ? 'stuck' : 'moving', obstacle, container };
  }
  if (progress.isReady) return { station: 'ready', mood: 'ready' };
  const unready = containers.filter((each) => each.state === 'Running' && !each.isReady);
  if (unready.some(({ failsProbe }) => failsProbe))
    return stuck('probes', warning(/^Unhealthy/) ?? { reason: 'Unhealthy', message: '' });
  if (unready.some(({ spec }) => spec.startupProbe ?? spec.readinessProbe))
    return { station: 'probes', mood: 'moving' };
  return { station: unready.length === 0 && pod.spec.readinessGates?.length ? 'ready' : 'containers', mood: 'moving' };
}

/** A main container or a sidecar. */
function isLasting({ isInit, spec }: ContainerProgress): boolean {
  return !isInit || spec.restartPolicy === 'Always';
}

function isRunningOrDone({ state }: ContainerProgress): boolean {
  return state === 'Running' || state === 'Completed';
}

function isInitialized({ spec, state, isStarted }: ContainerProgress): boolean {
  return spec.restartPolicy === 'Always' ? isStarted : state === 'Completed';
}

function exitOf({ lastExit, spec }: ContainerProgress): Position['obstacle'] {
  return { reason: lastExit?.reason || 'Error', message: `${spec.name}: exit code ${lastExit?.exitCode ?? '?'}` };
}

function stationsOf({ pod, containers, ip }: PodProgress, position: Position, host: string, words: Words): Station[] {
  const count = (done: readonly unknown[], of: readonly unknown[]) => `${done.length}/${of.length}`;
  const inits = containers.filter(({ isInit }) => isInit);
  const mains = containers.filter(({ isInit }) => !isInit);
  const probes = (['startup', 'readiness', 'liveness'] as const).filter((kind) =>
    containers.some(({ spec }) => spec[`${kind}Probe`]),
  );
  const details: Readonly<Record<StationName, string | undefined>> = {
    admitted: host,
    volumes: pod.spec.volumes?.length ? String(pod.spec.volumes.length) : undefined,
    sandbox: '',
    network: pod.spec.hostNetwork === true ? 'hostNetwork' : ip,
    image: (position.container ?? mains[0])?.spec.image?.split('/').at(-1) ?? '',
    init: inits.length > 0 ? count(inits.filter(isInitialized), inits) : undefined,
    containers: count(mains.filter(isRunningOrDone), mains),
    probes: probes.length > 0 ? probes.join(' ') : undefined,
    ready: '',
  };
  const here = STATIONS.indexOf(position.station);
  return STATIONS.map((name, at) => {
    const detail = details[name];
    // The images of the main containers are pulled after the init containers have run.
    const isPassed = at < here || (name === 'init' && position.container?.isInit === false);
    const state = at === here ? 'here' : detail === undefined ? 'skipped' : isPassed ? 'passed' : 'ahead';
    return { name: words.stations[name], detail: detail ?? words.none, state };
  });
}

const waitsSeconds = [10, 20, 40, 80, 160, 300];

function backOffOf({ ms, untilMs }: NonNullable<ContainerProgress['backOff']>, nowMs: number, words: Words): BackOff {
  const seconds = Math.round(ms / 1_000);
  const steps = [
    ...waitsSeconds.filter((each) => each < seconds),
    seconds,
    ...waitsSeconds.filter((each) => each > seconds),
  ];
  return {
    title: words.backOff,
    steps: steps.map((each) => `${each} s`),
    at: steps.indexOf(seconds),
    next: words.nextTry(Math.ceil((untilMs - nowMs) / 1_000)),
  };
}

function containerOf(container: ContainerProgress, words: Words): KubeletCloseUp['containers'][number] {
  const { spec, isInit, state, waiting, restarts, lastExit, isReady } = container;
  const text = waiting?.reason ?? (state === 'ContainerCreating' ? 'Waiting' : state);
  const health =
    text === 'Waiting'
      ? 'off'
      : /^(Pulling|Creating|Starting|PostStartHook)$/.test(text)
        ? 'working'
        : podHealth(text, isReady);
  const facts = [
    isInit && (spec.restartPolicy === 'Always' ? 'sidecar' : 'init'),
    restarts > 0 && words.restarts(restarts),
    lastExit && (restarts > 0 || lastExit.exitCode !== 0) && words.exited(lastExit.exitCode, lastExit.reason),
    spec.image,
  ];
  return { name: spec.name, state: { health, text }, facts: facts.filter(Boolean).join(' · ') };
}
