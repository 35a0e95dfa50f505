/** Explains why a pod does not run or is not Ready. */

import { podStatusText } from '../../cluster/observe/milestones.ts';
import { isTrue, objectNamed, objectsOf } from '../../cluster/observe/objects.ts';
import { matchesRequiredNodeAffinity } from '../../k8s/api/pods/node-selector.ts';
import type { KubeObject, Node, PersistentVolumeClaim, Pod } from '../../k8s/api/types.ts';
import type { KubeletConfig } from '../../k8s/kubelet/config/config.ts';
import type { DecisionRecord } from '../../k8s/scheduler/decision-record.ts';
import type { Scheduler } from '../../k8s/scheduler/memory.ts';
import type { LogLine } from '../../kernel/state.ts';
import { whyNoMachine } from '../control-plane/cloud.ts';
import { whyNode, whyNoInstance, whyPart } from '../control-plane/components.ts';
import { whySwitchedOff } from '../control-plane/controllers.ts';
import { whyDenied } from '../control-plane/denied.ts';
import { whyUndecryptable } from '../control-plane/encryption.ts';
import { whyLostLog } from '../control-plane/etcd-data.ts';
import { kubeletOf } from '../control-plane/static-pods.ts';
import {
  type Case,
  distinct,
  type Finding,
  finding,
  machineOfNode,
  nameOf,
  once,
  processesOf,
  remark,
  remarking,
  shorten,
} from '../finding.ts';
import { errorIn } from '../log-lines.ts';
import { whyNoRange, whyRangeFull, whySharedAddress } from '../network/pod-addresses.ts';
import { agentsOf, inputOnAgents, inputOnPlugins, whyNoSession, whyOldBridge } from '../network/pod-network.ts';
import { inputOnFile, inputOnHost, inputOnObject, isOfKubeletConfig, lastChangeUs, latest } from '../past-inputs.ts';
import { type Retired, retiredFlags } from '../then-and-now.ts';
import { whyClaim } from './claims.ts';
import { whyNoProfile, whyNoWorkers, whyRefused } from './confinement.ts';
import { whoCrowds } from './crowding.ts';
import { whyDependency, whyNoAccess, whyPullWaits } from './dependencies.ts';
import { inputOnDependencies, inputOnOwner, inputsOnData, lastEvent } from './owners.ts';
import { whyFirewallOnWay } from './probes.ts';
import { closedDomain } from './spreading.ts';
import { whyVolume } from './volumes.ts';

const SELECTED_NODE = 'volume.kubernetes.io/selected-node';

/** @returns undefined if the pod is Ready or has succeeded */
export function whyPod(the: Case, pod: Pod): Finding | undefined {
  const { namespace = '', name } = pod.metadata;
  const subject = `pod/${name}`;
  return once(the, `pod ${namespace}/${name}`, () => {
    const node = pod.spec.nodeName ?? '';
    if (node === '') return whyUnscheduled(the, pod, subject);
    if (!the.state.hosts.has(node) && objectNamed(the.state, `node/${node}`) === undefined)
      return finding((words) => words.routeToNowhere(subject, `node/${node}`, undefined), inputOnOwner(the, pod));
    const lost = whyPart(the, machineOfNode(the, node), 'kubelet');
    if (lost !== undefined) return finding((words) => words.podOnLostNode(subject, node), whyNode(the, node) ?? lost);
    const finalizers = pod.metadata.finalizers ?? [];
    if (pod.metadata.deletionTimestamp !== undefined && finalizers.length > 0)
      return finding((words) => words.podGoing(subject, finalizers.join(', ')), inputOnOwner(the, pod));
    return whyContainers(the, pod, subject);
  });
}

function whyUnscheduled(the: Case, pod: Pod, subject: string): Finding {
  const condition = pod.status?.conditions?.find(({ type }) => type === 'PodScheduled');
  const scheduler = pod.spec.schedulerName ?? 'default-scheduler';
  if (condition?.status !== 'False' && scheduler !== 'default-scheduler') return whyOtherScheduler(the, pod, scheduler);
  const claims = claimsOf(the, pod).flatMap(
    (claim) => (claim.metadata.deletionTimestamp ? the.examine(the, claim) : whyClaim(the, claim)) ?? [],
  );
  const hasNode = claimsOf(the, pod).some(({ metadata }) => metadata.annotations?.[SELECTED_NODE] !== undefined);
  if (condition?.status !== 'False')
    return hasNode && claims.length > 0
      ? finding((words) => words.volumesNotReady(subject), ...claims)
      : finding((words) => words.podUnseen(subject), whyNoInstance(the, 'kube-scheduler'));
  const rejected = decisionAbout(the, `${pod.metadata.namespace}/${pod.metadata.name}`)?.rejected ?? new Map();
  const tainted = [...rejected].filter(([, { plugin }]) => /^(TaintToleration|NodeUnschedulable)$/.test(plugin));
  const nodes = distinct(tainted.map(([name]) => whyNode(the, name)));
  // An unavailable node explains an unscheduled pod only if the pod has no special requirements.
  const others = [...rejected.values()].filter(({ plugin }) => !/^(TaintToleration|NodeUnschedulable)$/.test(plugin));
  const isOwnNodeLost = tainted.some(([name]) => whyNode(the, name) !== undefined && isChosen(the, pod, name));
  const isAsking = others.some(({ plugin }) => plugin !== 'NodeAffinity' || !isOwnNodeLost);
  // Cut off the part of the message about preemption.
  const [message = ''] = (condition.message ?? '').split(/ (?:no new claims|preemption:)/);
  const taints = tainted.flatMap(([name]) => [
    inputOnObject(the, { resource: 'nodes', namespace: '', name }),
    inputOnKubelet(the, name, ({ taints }) => taints.length > 0),
  ]);
  const isSmaller = ({ systemReserved, kubeReserved }: KubeletConfig) =>
    message.includes('Too many pods') ||
    (message.includes('Insufficient') && Object.keys({ ...systemReserved, ...kubeReserved }).length > 0);
  const machine = whyNoMachine(the, pod);
  if (machine !== undefined) return finding((words) => words.podUnscheduled(subject, message), machine);
  const crowd = whoCrowds(the, pod, message);
  const found = [
    ...nodes,
    ...claims,
    crowd,
    latest(...[...rejected.keys()].map((name) => inputOnKubelet(the, name, isSmaller))),
    isAsking && claims.length === 0 && (crowd === undefined || crowd.isRemark === true)
      ? latest(inputOnOwner(the, pod), ...inputsOnChosenNodes(the, pod, rejected))
      : undefined,
  ];
  return finding(
    (words) => words.podUnscheduled(subject, message),
    ...(found.some(Boolean) ? found : [latest(...taints) ?? inputOnOwner(the, pod)]),
    closedDomain(the, pod, message),
  );
}

/** The change of a node's kubelet, if its configuration matters. */
function inputOnKubelet(the: Case, node: string, matters: (config: KubeletConfig) => boolean): Finding | undefined {
  const host = machineOfNode(the, node);
  const config = kubeletOf(the, host)?.config;
  return config !== undefined && matters(config) ? inputOnFile(the, host, isOfKubeletConfig) : undefined;
}

function whyOtherScheduler(the: Case, pod: Pod, name: string): Finding {
  const process = processesOf(the, 'kube-scheduler').find(({ memory }) =>
    (memory as Scheduler).settings?.configuration.profiles.some(({ schedulerName }) => schedulerName === name),
  );
  const own = process && (objectsOf(the.state, 'pods') as Pod[]).find(({ status }) => status?.podIP === process.ip);
  const cause = own && whyDenied(the, accountOf(own), own.metadata.namespace ?? '');
  return cause === undefined
    ? finding((words) => words.otherScheduler(nameOf(pod), name), inputOnOwner(the, pod))
    : finding((words) => words.schedulerIdle(nameOf(pod), name), cause);
}

/** Whether a node has the labels that the pod asks for. */
function isChosen(the: Case, { spec }: Pod, name: string): boolean {
  const node = objectNamed(the.state, `node/${name}`) as Node | undefined;
  return node !== undefined && matchesRequiredNodeAffinity(spec, node);
}

/** Changes that took the pod's nodes away: of a label that it asks for, or of the taints of a node that has these labels. */
function inputsOnChosenNodes(
  the: Case,
  pod: Pod,
  rejected: DecisionRecord['rejected'],
): readonly (Finding | undefined)[] {
  const { spec } = pod;
  const terms = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  const keys = [
    ...Object.keys(spec.nodeSelector ?? {}),
    ...terms.flatMap(({ matchExpressions = [] }) => matchExpressions.map(({ key }) => key)),
  ];
  return [...rejected].flatMap(([name, { plugin }]) => {
    const isTainted = plugin === 'TaintToleration' && keys.length > 0 && isChosen(the, pod, name);
    const fields = plugin === 'NodeAffinity' ? keys : isTainted ? ['taints'] : [];
    return fields.map((field) => inputOnObject(the, { resource: 'nodes', namespace: '', name, field }));
  });
}

/** A pod that names its node starts before its claim is bound. If the claim waits for the scheduler's choice, it waits forever. */
function whyNotBound(the: Case, pod: Pod): Finding | undefined {
  const claim = claimsOf(the, pod).find((each) => (each as PersistentVolumeClaim).status?.phase !== 'Bound');
  if (claim === undefined) return undefined;
  const name = `persistentvolumeclaim/${claim.metadata.name}`;
  return whyClaim(the, claim) ?? finding((words) => words.bypassesScheduler(name), inputOnOwner(the, pod));
}

function claimsOf(the: Case, { metadata, spec }: Pod): KubeObject[] {
  const names = (spec.volumes ?? []).map(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName);
  const claims = objectsOf(the.state, 'persistentvolumeclaims', metadata.namespace);
  return claims.filter((claim) => names.includes(claim.metadata.name));
}

/** User name of the pod's service account. */
export function accountOf({ metadata, spec }: Pod): string {
  return `system:serviceaccount:${metadata.namespace}:${spec.serviceAccountName ?? 'default'}`;
}

function decisionAbout({ state }: Case, pod: string): DecisionRecord | undefined {
  for (const { program, memory } of state.processes.values()) {
    if (program !== 'kube-scheduler') continue;
    const { decisions } = memory as { readonly decisions: readonly DecisionRecord[] };
    const found = decisions.findLast((decision) => decision.pod === pod);
    if (found !== undefined) return found;
  }
  return undefined;
}

function whyContainers(the: Case, pod: Pod, subject: string): Finding | undefined {
  const statuses = [...(pod.status?.initContainerStatuses ?? []), ...(pod.status?.containerStatuses ?? [])];
  const word = podStatusText(pod);
  const isKeptRunning = pod.spec.restartPolicy === 'Always' && pod.metadata.deletionTimestamp === undefined;
  if (pod.status?.phase === 'Succeeded' || (word === 'Completed' && !isKeptRunning)) return undefined;
  if (pod.status?.reason === 'Evicted')
    return finding(
      (words) => words.podWaits(subject, 'Evicted', pod.status?.message ?? ''),
      whyNode(the, pod.spec.nodeName ?? '') ?? inputOnHost(the, pod.spec.nodeName ?? '') ?? inputOnOwner(the, pod),
    );
  if (pod.status?.reason === 'DeadlineExceeded')
    return finding(
      (words) => words.podWaits(subject, 'DeadlineExceeded', pod.status?.message ?? ''),
      inputOnOwner(the, pod),
    );
  const waiting = statuses.map(({ state }) => state?.waiting).find((state) => state !== undefined);
  // Init containers that have done their work are not to blame.
  const atWork = statuses.filter(
    (status) =>
      status.state?.terminated?.exitCode !== 0 || pod.status?.initContainerStatuses?.includes(status) !== true,
  );
  // A container that runs again after its machine's reboot has not crashed.
  const ended = atWork
    .filter(({ lastState, state }) => state?.running === undefined || lastState?.terminated?.reason !== 'Unknown')
    .find(({ lastState, state }) => (lastState?.terminated ?? state?.terminated) !== undefined);
  const isReady = statuses.length > 0 && statuses.every(({ ready }) => ready === true);
  if (isReady) return whyGated(the, pod) ?? whyNoWorkers(the, pod, subject, logOf(the, pod));
  const warning = lastWarning(the, pod);
  const [running] = statuses.filter(({ state }) => state?.running !== undefined);
  if (running !== undefined && ended?.state?.terminated?.exitCode === 0 && pod.spec.restartPolicy !== 'Always')
    return finding((words) => words.stillRuns(subject, ended.name, running.name), inputOnOwner(the, pod));
  if (
    ended !== undefined &&
    (waiting === undefined || /^(CrashLoopBackOff|PodInitializing)$/.test(waiting.reason ?? ''))
  )
    return whyEnded(the, pod, ended);
  const init = pod.status?.initContainerStatuses?.find(({ state, ready }) => state?.running !== undefined && !ready);
  if (init !== undefined && waiting?.reason === 'PodInitializing')
    return finding(
      (words) => words.initRuns(subject, init.name, lastLog(the, pod, init.name)),
      whyDependency(the, pod, lastLog(the, pod, init.name)) ?? inputOnDependencies(the, pod),
    );
  if (waiting === undefined && statuses.length > 0)
    return finding(
      (words) => words.podNotReady(subject, shorten(warning)),
      whyNoSession(the, machineOfNode(the, pod.spec.nodeName), warning) ??
        whyDenied(the, accountOf(pod), pod.metadata.namespace ?? '') ??
        whyDependency(the, pod, `${warning} ${logOf(the, pod).slice(-3).join(' ')}`) ??
        whyComplains(the, pod) ??
        inputOnDependencies(the, pod),
      /failed:\s*$/.test(warning) ? lastSaid(the, pod) : undefined,
    );
  const reason = waiting?.reason ?? word;
  const message = (waiting?.message ?? '') || warning;
  if (message.includes('failed to setup network'))
    return finding((words) => words.podWaits(subject, reason, shorten(message)), whyNoAddress(the, pod, message));
  const volumes = lastWarning(the, pod, (text) => /Multi-Attach|Attach(Volume)?\.|Mount(Volume|Device)/.test(text));
  const missing = /(configmap|secret|persistentvolumeclaim) "([^"]+)" not found/.exec(message);
  return finding(
    (words) => words.podWaits(subject, reason, shorten(message)),
    whyNoProfile(the, pod, message) ??
      (message === '' ? whyPullWaits(the, pod) : undefined) ??
      (message.includes('kube-root-ca.crt') ? whySwitchedOff(the, /^root-ca/) : undefined) ??
      (/secret/i.test(message) ? whyUndecryptable(the, '/registry/secrets') : undefined) ??
      whyVolume(the, pod, volumes) ??
      (message.includes('PVC is not bound') ? whyNotBound(the, pod) : undefined) ??
      (missing === null
        ? undefined
        : inputOnObject(the, {
            resource: `${missing[1]}s`,
            namespace: pod.metadata.namespace ?? '',
            name: missing[2] ?? '',
          })) ??
      (/find key|non-existent (config|secret) key/.test(message)
        ? latest(inputOnOwner(the, pod), ...inputsOnData(the, pod))
        : undefined) ??
      inputOnOwner(the, pod),
  );
}

type ContainerStatus = NonNullable<NonNullable<Pod['status']>['containerStatuses']>[number];

function whyEnded(the: Case, pod: Pod, { name, state, lastState }: ContainerStatus, run = name): Finding {
  const subject = nameOf(pod);
  const probe = lastProbe(the, pod);
  if (probe !== '')
    return finding(
      (words) => words.probeKills(subject, shorten(probe)),
      whyDependency(the, pod, probe) ?? whyProbeDropped(the, pod, probe) ?? inputOnDependencies(the, pod),
    );
  const how = lastState?.terminated ?? state?.terminated;
  // A container that could not start has no log.
  const detail = how?.message?.includes('exec: ') === true ? `: ${shorten(how.message)}` : '';
  const reason = `${how?.reason ?? ''}, exit code ${how?.exitCode ?? ''}${detail}`;
  const log = lastLog(the, pod, run);
  const cause = /pod cidr/i.test(log) ? whyNoRange(the, pod.spec.nodeName ?? '') : whySharedAddress(the, pod);
  const says = pod.spec.restartPolicy === 'Never' ? 'containerEnded' : 'containerEnds';
  const isMember = name === 'etcd' && pod.spec.hostNetwork === true;
  const lostLog = isMember ? whyLostLog(the, machineOfNode(the, pod.spec.nodeName), log) : undefined;
  if (lostLog !== undefined) return finding((words) => words[says](subject, reason, log), ...lostLog);
  return remarking(
    finding(
      (words) => words[says](subject, reason, log),
      cause ??
        whyRefused(the, pod, `${log} ${how?.message ?? ''}`) ??
        whyDependency(the, pod, log) ??
        inputOnDependencies(the, pod),
    ),
    retiredFlagsOf(pod, log),
  );
}

/** @param message  of the failed probe */
function whyProbeDropped(the: Case, { spec, status }: Pod, message: string): Finding | undefined {
  const [, port] = /Get "https?:\/\/[^/]*:(\d+)/.exec(message) ?? [];
  return port === undefined
    ? undefined
    : whyFirewallOnWay(the, machineOfNode(the, spec.nodeName), `${status?.podIP}:${port}`);
}

/** A shorter run that failed is usually a start before the program's dependencies. */
const STEADY_RUN_MS = 20_000;
const RECENT_US = 600_000_000;

/** A pod that is ready now, but whose container has crashed although nobody had changed anything. */
export function whyCrashed(the: Case, pod: Pod): Finding | undefined {
  const crashed = pod.status?.containerStatuses?.find(({ name, restartCount = 0, lastState }) => {
    const { exitCode = 0, startedAt, finishedAt } = lastState?.terminated ?? {};
    if (exitCode === 0 || !(Date.parse(finishedAt ?? '') - Date.parse(startedAt ?? '') >= STEADY_RUN_MS)) return false;
    const lines = linesOf(the, pod, `${name}/${restartCount - 1}`);
    return (lines[0]?.at ?? 0) > lastChangeUs(the) && (lines.at(-1)?.at ?? 0) > the.state.now - RECENT_US;
  });
  if (crashed === undefined) return undefined;
  return whyEnded(the, pod, crashed, `${crashed.name}/${(crashed.restartCount ?? 0) - 1}`);
}

/** A server that cannot read its changed configuration keeps the old one, until its pod restarts. */
export function whyNotReloaded(the: Case, pod: Pod): Finding | undefined {
  const input = latest(...inputsOnData(the, pod));
  const lines = input === undefined ? [] : linesOf(the, pod).filter(({ at }) => at > (input.atUs ?? 0));
  const line = lines.findLast(({ text }) => /reload|Restart failed/i.test(text))?.text ?? '';
  if (!/error|fail/i.test(line)) return undefined;
  return finding((words) => words.configIgnored(nameOf(pod), shorten(line)), input);
}

/** All containers are ready, but a controller has yet to set the condition of a readiness gate. */
function whyGated(the: Case, pod: Pod): Finding | undefined {
  const gate = pod.spec.readinessGates?.find(({ conditionType }) => !isTrue(pod, conditionType));
  return gate && finding((words) => words.gated(nameOf(pod), gate.conditionType), inputOnOwner(the, pod));
}

/** A CNI plugin failed: because its DaemonSet does not work on this node, or because of what somebody changed there. */
function whyNoAddress(the: Case, { spec: { nodeName = '' } }: Pod, message: string): Finding | undefined {
  const known = whyOldBridge(the, nodeName, message) ?? whyRangeFull(the, nodeName, message);
  if (known !== undefined) return known;
  for (const agent of agentsOf(the, nodeName)) {
    const found = whyPod(the, agent);
    if (found !== undefined) return found;
  }
  if (message.includes('Calico pools')) return inputOnObject(the, { resource: 'ippools', namespace: '' });
  return inputOnPlugins(the, machineOfNode(the, nodeName)) ?? inputOnAgents(the);
}

/** The flags that the Kubernetes components in a pod no longer accept. */
function retiredFlagsOf({ spec }: Pod, log: string): readonly Retired[] {
  return spec.containers.flatMap(({ command = [], args = [] }) => {
    const program = command[0]?.split('/').at(-1) ?? '';
    return retiredFlags(program, [log, ...command, ...args].join(' '));
  });
}

/** The newest Warning event about a pod since it has a node. */
function lastWarning(the: Case, pod: Pod, isMeant = (_message: string) => true): string {
  return lastEvent(
    the,
    pod,
    ({ type, reason, message = '' }) => type === 'Warning' && reason !== 'FailedScheduling' && isMeant(message),
  );
}

/** The failed probe for which the kubelet restarted a container; readiness probes never do. */
function lastProbe(the: Case, pod: Pod): string {
  return lastWarning(the, pod, (message) => /^(Liveness|Startup) probe failed/.test(message));
}

/** Enough for a server's messages at its start. */
const LAST_LINES = 20;

function lastLog(the: Case, pod: Pod, container: string): string {
  return shorten((logOf(the, pod, container).at(-1) ?? '').replace(KLOG_HEADER, ''));
}

const KLOG_HEADER = /^[EF]\d{4} [\d:.]+ +\d+ \S+\] /;

/** A probe that fails without a word leaves only the log. */
function lastSaid(the: Case, pod: Pod): Finding | undefined {
  const line = logOf(the, pod).at(-1);
  return line === undefined ? undefined : remark((words) => words.lastSaid(shorten(line)));
}

/** The newest error that a running container has logged. */
function whyComplains(the: Case, pod: Pod): Finding | undefined {
  const line = logOf(the, pod).findLast((text) => KLOG_HEADER.test(text) || text.includes('[ERROR]'));
  if (line === undefined) return undefined;
  return finding(
    (words) => words.partSays(`pod/${pod.metadata.name}`, errorIn(line)),
    whyNoAccess(the, pod, line) ?? inputOnDependencies(the, pod),
  );
}

/** The last lines of a container; by default, of the pod's newest one. */
function logOf(the: Case, pod: Pod, container?: string): readonly string[] {
  return linesOf(the, pod, container)
    .slice(-LAST_LINES)
    .map(({ text }) => text);
}

/** @param container  its name, or `NAME/RESTARTS` for an earlier run */
function linesOf(the: Case, { metadata, spec }: Pod, container?: string): readonly LogLine[] {
  const logs = the.state.hosts.get(machineOfNode(the, spec.nodeName))?.logs;
  const isMeant = (path: string) =>
    container === undefined || path.includes(`/${container}/`) || path.endsWith(`/${container}.log`);
  const name = [...(logs?.keys() ?? [])].findLast((each) => each.includes(`_${metadata.name}_`) && isMeant(each));
  return logs?.get(name ?? '') ?? [];
}
