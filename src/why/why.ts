/**
 * `why OBJECT`: traces a symptom back to its root cause across all components. Checks objects, machines and the input log as a good
 * engineer would: who should have acted? Is it running? Can it reach the others? What does it log? Who changed what it reads?
 */

import { customObjects, objectNamed, objectsOf } from '../cluster/observe/objects.ts';
import { hostsOf } from '../cluster/spec/hosts.ts';
import type { HostSpec } from '../cluster/spec/spec.ts';
import type { World } from '../cluster/world.ts';
import { allKinds, findKind } from '../k8s/api/kinds.ts';
import type {
  KubeObject,
  Namespace,
  NetworkPolicy,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  Service,
} from '../k8s/api/types.ts';
import type { Process } from '../kernel/state.ts';
import { whyNoCluster } from './control-plane/bare-machines.ts';
import { whyNoCloud } from './control-plane/cloud.ts';
import { retiredInUse, whyFull, whyNode, whyNoInstance, whyPart } from './control-plane/components.ts';
import { whySwitchedOff } from './control-plane/controllers.ts';
import { whyDenied, whyDeniedLately } from './control-plane/denied.ts';
import { whyUndecryptable } from './control-plane/encryption.ts';
import { whyEmptyData } from './control-plane/etcd-data.ts';
import { flagsWithoutEffect } from './control-plane/idle-flags.ts';
import { whyKubeconfig } from './control-plane/kubeconfig.ts';
import { whyMachines } from './control-plane/machines.ts';
import { whyOldSettings } from './control-plane/old-settings.ts';
import { whyIgnoredManifest, whyTwoManifests } from './control-plane/static-pods.ts';
import { whyServersDiffer } from './control-plane/unequal-servers.ts';
import { whySkew } from './control-plane/version-skew.ts';
import { whyWebhook, whyWebhooks } from './control-plane/webhooks.ts';
import {
  type Case,
  causesOf,
  distinct,
  type Finding,
  finding,
  machineOfNode,
  machinesOf,
  nameOf,
  nodeOfMachine,
  partsByHand,
  present,
  remark,
  remarking,
  wasRemoved,
} from './finding.ts';
import { whyMonitoring, whyPrometheus } from './monitoring.ts';
import { whyMonitor } from './monitors.ts';
import { whyNoNames, whyNoUpstream } from './network/names.ts';
import { whyOpenPorts, whyPodsFromUrl } from './network/open-ports.ts';
import { whyUnreserved } from './network/pod-addresses.ts';
import { limitsOf, whyNoLookups, whyPolicies, whyPolicy } from './network/policies.ts';
import { GATEWAYS, whyGateway } from './network/route-controllers.ts';
import { routes, whyRoute } from './network/routes.ts';
import { limitsOfService, whyMasqueraded, whyNoAddress } from './network/services.ts';
import { whyKubeletFails, whyRequestsFail } from './network/test-requests.ts';
import { whyOldManifests } from './old-manifests.ts';
import { whyOpenDashboard, whyOpenDashboards } from './open-dashboards.ts';
import { whyApiService, whyAutoscaler, whyCronJob, whyJob, whyNotReady, whyReleases } from './other-objects.ts';
import { lastInput } from './past-inputs.ts';
import { whyRepeatedErrors } from './repeated-errors.ts';
import { retiredCalled, retiredIn, storyOf } from './then-and-now.ts';
import type { WhyWords } from './words-en.ts';
import { whyBudget, whyNotDrained } from './workloads/budgets.ts';
import { whyClaim, whyNotGrown, whyNotReclaimed } from './workloads/claims.ts';
import { whyAllFinalizers, whyFinalizers, whyTerminating } from './workloads/deletions.ts';
import { inputOnOwner, topOwnerOf } from './workloads/owners.ts';
import { accountOf, whyCrashed, whyNotReloaded, whyPod } from './workloads/pods.ts';
import { whyLostFrom, whyLostPackets, whyUnreachable } from './workloads/probes.ts';
import { whyNoPodNames } from './workloads/stateful-sets.ts';
import { whyService, whyWorkload } from './workloads/workloads.ts';

export interface WhyLine {
  /** 0 = the symptom. */
  readonly depth: number;
  readonly text: string;
  readonly atUs: number | undefined;
  /** True if no earlier cause is known. */
  readonly isRoot: boolean;
}

const workloads = /^(Deployment|ReplicaSet|StatefulSet|DaemonSet)$/;

/** @param name `pod web-x`, `deployment/web`, `shop/robot`, `node-1`, `cp-1/etcd`, `etcd`; pod names may be abbreviated */
export function why(world: World, name: string, words: WhyWords): readonly WhyLine[] {
  const found = investigate(caseOf(world), name);
  if (found === undefined) {
    const stories = retiredCalled(name).map((retired) => storyOf(retired, words));
    const texts = stories.length > 0 ? stories : [words.unknown(name)];
    return texts.map((text) => ({ depth: 0, text, atUs: undefined, isRoot: false }));
  }
  return linesOf(found, words, 0);
}

/** All current problems, each cause once; empty if there are none. */
export function whyAll(world: World, words: WhyWords): readonly WhyLine[] {
  const the = caseOf(world);
  const missing = whyNoCluster(the) ?? whyEmptyData(the);
  if (missing !== undefined) return linesOf(missing, words, 0);
  const server = whyNoInstance(the, 'kube-apiserver');
  const objects =
    server === undefined
      ? [
          whyKubeconfig(the),
          ...whyNotDrained(the),
          ...whyObjects(the),
          ...whyAllFinalizers(the),
          ...whyMonitoring(the),
          ...whyOpenDashboards(the),
          ...whyDeniedLately(the),
          whyNoAddress(the),
          ...whyNoNames(the),
          whyNoUpstream(the),
          ...whyPolicies(the),
          ...whyWebhooks(the),
          ...whyReleases(the),
          whySwitchedOff(the),
        ]
      : [];
  // kube-proxy is examined with the Services.
  const parts = partsOf(the)
    .filter(([, program]) => program !== 'kube-proxy')
    .map(([host, program]) => whyPart(the, host, program) ?? whyStaticPod(the, host, program));
  const found = distinct(
    [
      server,
      whyFull(the),
      whyUndecryptable(the),
      whyServersDiffer(the),
      ...objects,
      whyNoCloud(the),
      ...parts,
      ...whyMachines(the),
      ...machinesOf(the).map(({ name }) => whyUnreserved(the, name)),
      ...whyOpenPorts(the),
      ...whySkew(the),
    ],
    MOST_FINDINGS,
  );
  const findings = withLastChange(the, found.length > 0 ? found : whyHidden(the));
  return [...findings, ...flagsWithoutEffect(the)].flatMap((each) => linesOf(each, words, 0));
}

/** Where a single symptom has no known cause, the last change is the best clue. */
function withLastChange(the: Case, findings: readonly Finding[]): readonly Finding[] {
  const [only] = findings;
  const change = findings.length === 1 && only?.because.length === 0 ? lastInput(the) : undefined;
  if (only === undefined || change === undefined) return findings;
  return [{ ...only, because: [remark((words) => words.lastChange(change.says(words)))] }];
}

/** Faults that no status shows. They are looked for last, because any other fault would make these tests fail too. */
function whyHidden(the: Case): readonly Finding[] {
  const pods = objectsOf(the.state, 'pods') as Pod[];
  const lost = distinct(whyLostPackets(the));
  if (lost.length > 0) return lost;
  const found = distinct(
    [
      ...whyRequestsFail(the),
      whyMasqueraded(the),
      ...objectsOf(the.state, 'customresourcedefinitions')
        .flatMap(({ metadata }) => customObjects(the.state, metadata.name))
        .map((object) => whyNotReady(the, object)),
      ...whyOldManifests(the),
      ...pods.map((pod) => whyUnnoticed(the, pod)),
      ...symptomsFirst
        .flatMap((kind) => objectsOf(the.state, kind))
        .map((object) => (isMade(object) ? undefined : whyIgnored(the, object))),
    ],
    MOST_FINDINGS,
  );
  return found.length > 0 ? found : distinct(whyRepeatedErrors(the));
}

/** What may be wrong with a pod that is ready. */
function whyUnnoticed(the: Case, pod: Pod): Finding | undefined {
  if (pod.metadata.annotations?.['kubernetes.io/config.source'] === 'http')
    return whyPodsFromUrl(the, machineOfNode(the, pod.spec.nodeName));
  return whyCrashed(the, pod) ?? whyNotReloaded(the, pod) ?? whyOldSettings(the, pod);
}

/** The API server accepts retired annotations, and nobody reads them. */
function whyIgnored(the: Case, object: KubeObject): Finding | undefined {
  const ignored = retiredIn(object).filter(({ row: [, fate] }) => fate === 'ignored');
  const input = ignored.length === 0 ? undefined : inputOnOwner(the, object);
  return (
    input &&
    remarking(
      finding((words) => words.usesRetired(nameOf(object)), input),
      ignored,
    )
  );
}

/** The user's objects come first, then the nodes, then kube-system. */
function whyObjects(the: Case): readonly (Finding | undefined)[] {
  const objects = [
    ...symptomsFirst
      .flatMap((kind) => objectsOf(the.state, kind))
      .filter((object) => !isMade(object) && !isResting(object) && !isLabelledLater(the, object)),
    ...[GATEWAYS, 'httproutes', 'ingressroutes'].flatMap((kind) => customObjects(the.state, kind)),
  ];
  const investigateAll = (isWanted: (object: KubeObject) => boolean) =>
    objects
      .filter(isWanted)
      .map((object) => {
        const found = whyObject(the, object);
        return found && remarking(found, retiredIn(object));
      })
      .filter((found) => found?.isRemark !== true);
  return [
    ...investigateAll((object) => !isOfSystem(object)),
    // Also machines without a Node object.
    ...[
      ...machinesOf(the),
      ...hostsOf(the.spec).filter(({ name }) => the.spec.machines !== 'bare' && wasRemoved(the.state, name)),
    ]
      .filter((host) => isNode(host) && partsOn(the, host).includes('kubelet'))
      .map(({ name }) => whyNode(the, name)),
    ...investigateAll(isOfSystem),
  ];
}

/** Objects that are examined with their owner; static pods of the control plane are examined as parts. */
function isMade({ metadata }: KubeObject): boolean {
  const hasOwner = metadata.ownerReferences?.some(({ kind }) => workloads.test(kind) || /^(Cron)?Job$/.test(kind));
  return hasOwner === true || metadata.labels?.['tier'] === 'control-plane';
}

/** Users scale their workloads to zero and suspend CronJobs on purpose. A Service that is left without pods is still reported. */
function isResting({ kind, metadata: { namespace = '' }, spec }: KubeObject): boolean {
  const { replicas, suspend } = (spec ?? {}) as { readonly replicas?: number; readonly suspend?: boolean };
  return kind === 'CronJob' ? suspend === true : replicas === 0 && !/^kube-|-system$/.test(namespace);
}

/** Operators such as Longhorn's have Services that select labels which they give their pods only when needed. */
function isLabelledLater(the: Case, object: KubeObject): boolean {
  const { namespace = '' } = object.metadata;
  if (object.kind !== 'Service' || namespace === 'kube-system' || !namespace.endsWith('-system')) return false;
  const written = JSON.stringify(
    ['deployments', 'daemonsets', 'statefulsets'].map((kind) => objectsOf(the.state, kind, namespace)),
  );
  return Object.keys((object as Service).spec.selector ?? {}).some((label) => !written.includes(`"${label}"`));
}

const MOST_FINDINGS = 6;
/** User-facing kinds come first, because each cause is reported only with the first object it affects. */
const symptomsFirst = [
  'deployments',
  'statefulsets',
  'daemonsets',
  'replicasets',
  'cronjobs',
  'jobs',
  'services',
  'pods',
  'persistentvolumeclaims',
  'persistentvolumes',
  'horizontalpodautoscalers',
  'namespaces',
  'ingresses',
  'apiservices',
];

function isOfSystem({ kind, metadata: { namespace = '' } }: KubeObject): boolean {
  return kind === 'APIService' || namespace.startsWith('kube-');
}

function caseOf(world: World): Case {
  const { kernel, inputs, spec } = world;
  const running = new Map<string, Process[]>();
  for (const process of kernel.state.processes.values()) {
    if (process.exitCode !== undefined) continue;
    if (!running.has(process.program)) running.set(process.program, []);
    running.get(process.program)?.push(process);
  }
  return {
    spec,
    kernel,
    state: kernel.state,
    running,
    inputs,
    known: new Map(),
    examine: whyObject,
    fork: () => world.fork(),
  };
}

function linesOf(found: Finding, words: WhyWords, depth: number): WhyLine[] {
  const { says, atUs, because, isRemark } = found;
  const isRoot = depth > 0 && isRemark !== true && causesOf(found).length === 0;
  return [{ depth, text: says(words), atUs, isRoot }, ...because.flatMap((cause) => linesOf(cause, words, depth + 1))];
}

function investigate(the: Case, name: string): Finding | undefined {
  const parts = partsOf(the).filter(([host, program]) => name === program || name === `${host}/${program}`);
  const [first] = parts;
  if (first !== undefined) {
    const findings = present(
      parts.map(([host, program]) => whyPart(the, host, program) ?? whyStaticPod(the, host, program)),
    );
    const found =
      (first[1] === 'kube-apiserver' ? (whyUndecryptable(the) ?? whyServersDiffer(the)) : undefined) ??
      findings[0] ??
      (first[1] === 'etcd' ? whyEmptyData(the) : undefined) ??
      finding(
        (words) => words.well(first.join('/')),
        ...(first[1] === 'kube-apiserver' ? flagsWithoutEffect(the) : []),
      );
    return remarking(found, parts.length === 1 ? retiredInUse(the, ...first) : []);
  }
  const host = hostsOf(the.spec).find((each) => isNode(each) && each.name === name.replace(/^nodes?[ /]/, ''));
  const object = objectCalled(the, host === undefined ? name : `node/${nodeOfMachine(the, host.name)}`);
  if (object === undefined && host !== undefined) return whyNode(the, host.name);
  if (object === undefined) return undefined;
  const server = whyNoInstance(the, 'kube-apiserver');
  if (server !== undefined) return finding((words) => words.nobodyToAsk(nameOf(object)), server);
  const found = whyObject(the, object) ?? whyHiddenIn(the, object) ?? whyWell(the, object);
  return remarking(found, retiredIn(object));
}

/** The faults without a status that concern one object. */
function whyHiddenIn(the: Case, object: KubeObject): Finding | undefined {
  if (object.kind === 'Service') return whyUnreachable(the, object as Service);
  if (object.kind === 'Node') return whyKubeletFails(the, object);
  const pods = objectsOf(the.state, 'pods', object.metadata.namespace) as Pod[];
  const { uid } = object.metadata;
  const own = pods.filter((pod) => pod.metadata.uid === uid || topOwnerOf(the, pod).metadata.uid === uid);
  return (
    own.map((pod) => whyUnnoticed(the, pod)).find(Boolean) ??
    own
      .slice(0, MOST_FINDINGS)
      .map((pod) => whyLostFrom(the, pod))
      .find(Boolean) ??
    (object.kind === 'Pod' ? undefined : whyNotReady(the, object))
  );
}

/** An object that works has no cause, only remarks: what limits it, and its last change. */
function whyWell(the: Case, object: KubeObject): Finding {
  const input = inputOnOwner(the, object);
  return finding(
    (words) => words.well(nameOf(object)),
    ...(object.kind === 'Service' ? limitsOfService(the, object as Service) : []),
    ...(object.kind === 'Pod' ? limitsOf(the, object as Pod) : []),
    input && { ...input, isRemark: true },
  );
}

const ofControlPlanes = ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'];
const ofNodes = ['kubelet', 'kube-proxy', 'containerd'];

function isNode({ role }: HostSpec): boolean {
  return role === 'controlPlane' || role === 'worker';
}

function partsOf(the: Case): (readonly [host: string, program: string])[] {
  return machinesOf(the)
    .filter(isNode)
    .flatMap((host) => partsOn(the, host).map((program) => [host.name, program] as const));
}

function partsOn(the: Case, { name, role }: HostSpec): readonly string[] {
  const byHand = partsByHand(the, name);
  if (byHand.length > 0) return byHand.includes('kubelet') ? [...byHand, 'containerd'] : byHand;
  return role === 'controlPlane' ? [...ofControlPlanes, ...ofNodes] : ofNodes;
}

/** A component that works may still fail its probes. */
function whyStaticPod(the: Case, host: string, program: string): Finding | undefined {
  if (!ofControlPlanes.includes(program)) return undefined;
  const pod = objectNamed(the.state, `pod/kube-system/${program}-${nodeOfMachine(the, host)}`);
  const failing = pod && whyPod(the, pod as Pod);
  const unready = failing && program === 'kube-apiserver' ? whyUndecryptable(the) : undefined;
  return whyTwoManifests(the, host, program) ?? unready ?? failing;
}

function whyObject(the: Case, object: KubeObject): Finding | undefined {
  const { namespace = '', name } = object.metadata;
  const going = whyFinalizers(the, object);
  if (going !== undefined) return going;
  if (object.kind === 'Node')
    return whyNotDrained(the, name)[0] ?? whyNode(the, name) ?? whyIgnoredManifest(the, machineOfNode(the, name));
  if (object.kind === 'Namespace') return whyTerminating(the, object as Namespace);
  if (object.kind === 'Secret') return whyUndecryptable(the, '/registry/secrets');
  if (object.kind === 'APIService') return whyApiService(the, object);
  if (object.kind === 'PodDisruptionBudget') return whyBudget(the, object);
  if (object.kind === 'StatefulSet') return whyWorkload(the, object) ?? whyNoPodNames(the, object);
  if (object.kind === 'Service') return whyService(the, object as Service);
  if (object.kind === 'Job') return whyJob(the, object);
  if (object.kind === 'CronJob') return whyCronJob(the, object);
  if (object.kind === 'HorizontalPodAutoscaler') return whyAutoscaler(the, object);
  if (object.kind === 'PersistentVolumeClaim')
    return whyClaim(the, object) ?? whyNotGrown(the, object as PersistentVolumeClaim);
  if (object.kind === 'PersistentVolume') return whyNotReclaimed(the, object as PersistentVolume);
  if (/^(Global)?NetworkPolicy$/.test(object.kind ?? '')) return whyPolicy(the, object as NetworkPolicy);
  if (object.apiVersion?.startsWith('gateway.') === true && object.kind === 'Gateway') return whyGateway(the, object);
  if (object.kind?.endsWith('WebhookConfiguration') === true) return whyWebhook(the, object);
  if (object.kind === 'ServiceAccount') return whyDenied(the, `system:serviceaccount:${namespace}:${name}`, namespace);
  if (/^(Pod|Service)Monitor$/.test(object.kind ?? '')) return whyMonitor(the, object);
  if (routes.test(object.kind ?? '')) return whyRoute(the, object);
  if (workloads.test(object.kind ?? '')) return whyWorkload(the, object);
  if (object.kind !== 'Pod') return undefined;
  const pod = object as Pod;
  const { component, tier } = pod.metadata.labels ?? {};
  return (
    (tier === 'control-plane' && component
      ? whyTwoManifests(the, machineOfNode(the, pod.spec.nodeName), component)
      : undefined) ??
    whyPod(the, pod) ??
    whyNoLookups(the, pod) ??
    whyPrometheus(the, pod) ??
    whyOpenDashboard(the, pod) ??
    whyDenied(the, accountOf(pod), namespace)
  );
}

/** Kinds that users ask about most come first, and within a kind unhealthy objects. */
const kindsFirst = ['nodes', 'namespaces', 'deployments', 'services', 'statefulsets', 'daemonsets', 'pods'];

function objectCalled(the: Case, asked: string): KubeObject | undefined {
  const words = asked.trim().split(/[\s/]+/);
  const name = words.at(-1) ?? '';
  const kind = words.length > 1 ? findKind(words[0] ?? '') : undefined;
  const namespace = words.length - (kind === undefined ? 0 : 1) > 1 ? words.at(-2) : undefined;
  const kinds = kind === undefined ? [...kindsFirst, ...allKinds.map(({ plural }) => plural)] : [kind.plural];
  for (const isWhole of [true, false]) {
    for (const each of kinds) {
      const found = objectsOf(the.state, each, namespace).find(({ metadata }) =>
        isWhole ? metadata.name === name : each === 'pods' && metadata.name.startsWith(`${name}-`),
      );
      if (found !== undefined) return found;
    }
  }
  return customObjects(the.state, words.length > 1 ? (words[0] ?? '') : '').find(
    ({ metadata }) => metadata.name === name && (words.length < 3 || metadata.namespace === words.at(-2)),
  );
}
