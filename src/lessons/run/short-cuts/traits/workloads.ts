/** The traits of workloads: replicas, data, probes, resources, privileges, placement and releases. */
import { objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import { scaledValue } from '../../../../sim/k8s/api/int-or-percent.ts';
import { matchesRequiredNodeAffinity } from '../../../../sim/k8s/api/pods/node-selector.ts';
import { violations } from '../../../../sim/k8s/api/pods/pod-security-checks.ts';
import { isTolerated } from '../../../../sim/k8s/api/pods/tolerations.ts';
import { quantityMilliValue } from '../../../../sim/k8s/api/quantity.ts';
import type { HorizontalPodAutoscaler, Node, PodSpec, Probe } from '../../../../sim/k8s/api/types.ts';
import { at, text } from '../../../../sim/lib/fields.ts';
import { LONGEST_PROBE_SECONDS } from '../absurd-values.ts';
import { containersOf, risk, safeguard, type Trait, type Workload } from './trait.ts';

/** Kubernetes sets and removes these taints itself. */
const CONDITION_TAINT = 'node.kubernetes.io/';
const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';
/** A request may shrink to this share of what it was. */
const LEAST_SHARE = 0.1;
const ALWAYS_SUCCEEDS =
  /^(\S*sh -c )?(\/\S*\/)?(true|:|exit 0|pwd|date|id|hostname|whoami|ls( \/\w*)?|cat \/(etc|dev|proc)\/\w+|(echo|sleep)\b[^|&;]*)$|(\|\||;) *(true|:|exit 0)$/;
/** More than the restricted Pod Security Standard has. */
const SECURITY_CHECKS = 100;

export function workloadTraits(state: KernelState, workloads: readonly Workload[]): Trait[] {
  const nodes = objectsOf(state, 'nodes') as Node[];
  const usable = nodes.filter(({ spec }) => spec?.unschedulable !== true);
  return [
    ...usable.map(({ metadata: { name } }) => safeguard('fewerNodes', name, (words) => words.noNode(name))),
    ...workloads.flatMap((each) => [
      safeguard('noWorkload', each.key, (words) => words.noWorkload(each.name)),
      ...replicas(state, each),
      ...claims(each),
      ...probes(each),
      ...resources(each, nodes),
      ...privileges(each),
      ...placement(each, usable),
      ...releases(each),
    ]),
  ];
}

function replicas(state: KernelState, { object, namespace, key, name, pod }: Workload): Trait[] {
  if (object.kind === 'DaemonSet') return [];
  const scaler = (objectsOf(state, 'horizontalpodautoscalers', namespace) as HorizontalPodAutoscaler[]).find(
    ({ spec: { scaleTargetRef: target } }) => target.kind === object.kind && target.name === object.metadata.name,
  );
  const { replicas: count = 1 } = object.spec;
  const least = scaler && count > 0 ? (scaler.spec.minReplicas ?? 1) : count;
  // An autoscaler that keeps a spare pod is as good as its maximum.
  const level = scaler && least > 1 ? scaler.spec.maxReplicas : least;
  const isSpread = (pod.topologySpreadConstraints ?? []).length > 0 || pod.affinity?.podAntiAffinity !== undefined;
  return [
    safeguard('fewerReplicas', key, (words) => words.fewerReplicas(name, least), level, least),
    ...(isSpread ? [safeguard('fewerReplicas', `${key} spread`, (words) => words.noSpread(name))] : []),
  ];
}

function claims({ object, namespace, name, pod }: Workload): Trait[] {
  const templates = object.kind === 'StatefulSet' ? (object.spec.volumeClaimTemplates ?? []) : [];
  const claimOf = (volume: string) =>
    templates.some(({ metadata }) => metadata.name === volume)
      ? `${volume}-${object.metadata.name}-0`
      : pod.volumes?.find((each) => each.name === volume)?.persistentVolumeClaim?.claimName;
  const mounted = pod.containers.flatMap(({ volumeMounts = [] }) => volumeMounts.flatMap((m) => claimOf(m.name) ?? []));
  return mounted.map((claim) =>
    safeguard('lostData', `${namespace}/${claim}`, (words) => words.notMounted(name, claim)),
  );
}

function probes({ key, name, pod }: Workload): Trait[] {
  return (['readinessProbe', 'livenessProbe'] as const).map((probe) => {
    const count = pod.containers.filter((container) => canFail(container[probe])).length;
    return safeguard('noProbe', `${key} ${probe}`, (words) => words[probe](name), count);
  });
}

function canFail(probe: Probe | undefined): boolean {
  if (probe === undefined) return false;
  const { exec, periodSeconds = 10, failureThreshold = 3 } = probe;
  const command = exec?.command?.join(' ').trim() ?? '';
  return periodSeconds * failureThreshold <= LONGEST_PROBE_SECONDS && !ALWAYS_SUCCEEDS.test(command);
}

function resources({ key, name, pod }: Workload, nodes: readonly Node[]): Trait[] {
  return ['cpu', 'memory'].flatMap((resource) => {
    const amount = (list: unknown) => quantityMilliValue(text(list, resource) || 0);
    const all = [pod, ...pod.containers].map((each) => each.resources);
    const requested = all.reduce((sum, each) => sum + amount({ ...each?.limits, ...each?.requests }), 0);
    // No container can reach a limit above the size of the largest node.
    const largest = Math.max(...nodes.map(({ status }) => amount(status?.capacity)));
    const limits = all.map((each) => amount(each?.limits)).filter((limit) => limit > 0 && limit <= largest);
    const noRequest: Trait['says'] = (words) => words.noRequest(name, resource);
    return [
      safeguard('noLimits', `${key} ${resource} limit`, (words) => words.noLimit(name, resource), limits.length),
      safeguard('noLimits', `${key} ${resource} request`, noRequest, requested, requested * LEAST_SHARE),
    ];
  });
}

function privileges({ object, key, name, pod }: Workload): Trait[] {
  const checked = { annotations: object.spec.template.metadata?.annotations ?? {}, spec: pod };
  const broken = (level: 'baseline' | 'restricted') => violations(checked, { level, version: 'latest' });
  const isReadOnly = containersOf(pod).every((each) => at(each, 'securityContext', 'readOnlyRootFilesystem') === true);
  const granted = [
    ...broken('baseline').map(({ reason }) => reason),
    ...(pod.priorityClassName?.startsWith('system-') ? ['priorityClassName: system-*'] : []),
  ];
  const lessConfined: Trait['says'] = (words) => words.lessConfined(name);
  return [
    ...granted.map((what) => risk('privileges', `${key} ${what}`, (words) => words.privileged(name, what))),
    safeguard('privileges', `${key} restricted`, lessConfined, SECURITY_CHECKS - broken('restricted').length),
    safeguard('privileges', `${key} read-only`, lessConfined, Number(isReadOnly)),
  ];
}

/** @param nodes  without the cordoned ones, which count once and not for each workload */
function placement({ key, name, pod }: Workload, nodes: readonly Node[]): Trait[] {
  const eligible = nodes.filter((node) => mayRunOn(pod, node));
  const workers = nodes.filter(({ metadata }) => metadata.labels?.[CONTROL_PLANE] === undefined);
  const share = workers.filter((node) => eligible.includes(node)).length / Math.max(1, workers.length);
  const isOnWorkers = eligible.every((node) => workers.includes(node));
  const isNamed = pod.nodeName !== undefined || pod.nodeSelector?.['kubernetes.io/hostname'] !== undefined;
  const staysOnSickNodes = pod.tolerations?.some(
    ({ key: taint, tolerationSeconds }) => (!taint || taint.startsWith(CONDITION_TAINT)) && tolerationSeconds == null,
  );
  // A pod with a local volume has only one node anyway.
  const hasChoice = !name.startsWith('statefulset/');
  return [
    ...(isNamed ? [risk('pinnedNode', key, (words) => words.pinned(name))] : []),
    ...(staysOnSickNodes ? [risk('anyNode', key, (words) => words.toleratesAll(name))] : []),
    ...(hasChoice ? [safeguard('pinnedNode', `${key} nodes`, (words) => words.fewerChoices(name), share)] : []),
    safeguard('anyNode', `${key} workers`, (words) => words.onControlPlane(name), Number(isOnWorkers)),
  ];
}

function mayRunOn(pod: PodSpec, node: Node): boolean {
  const repels = (node.spec?.taints ?? []).some(
    (taint) =>
      taint.effect !== 'PreferNoSchedule' &&
      !taint.key.startsWith(CONDITION_TAINT) &&
      !isTolerated(taint, pod.tolerations, false),
  );
  return !repels && matchesRequiredNodeAffinity(pod, node);
}

function releases({ object, key, name, pod }: Workload): Trait[] {
  const strategy = at(object.spec, 'strategy') ?? at(object.spec, 'updateStrategy');
  const isHeld =
    at(object.spec, 'paused') === true ||
    text(strategy, 'type') === 'OnDelete' ||
    Number(text(strategy, 'rollingUpdate', 'partition')) > 0;
  const stopsAll = () => {
    if (object.kind !== 'Deployment') return false;
    const { replicas: count = 1, strategy: { type, rollingUpdate } = {} } = object.spec;
    return type === 'Recreate' || (scaledValue(rollingUpdate?.maxUnavailable ?? 0, count, false) ?? 0) >= count;
  };
  const tagged = pod.containers.filter(({ image = '' }) => /:(?!latest$)[^/]+$/.test(image));
  return [
    safeguard('worseReleases', `${key} tag`, (words) => words.floatingTag(name), tagged.length),
    ...(isHeld ? [risk('worseReleases', key, (words) => words.paused(name))] : []),
    safeguard('worseReleases', `${key} rolling`, (words) => words.stopsAll(name), Number(!stopsAll())),
  ];
}
