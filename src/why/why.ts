/**
 * `why OBJECT`: traces a symptom back to its root cause across all components. Checks objects, machines and the input log as a good
 * engineer would: who should have acted? Is it running? Can it reach the others? What does it log? Who changed what it reads?
 */
import { allKinds, findKind } from '../sim/api/kinds.ts';
import type { KubeObject, Namespace, NetworkPolicy, PersistentVolumeClaim, Pod, Service } from '../sim/api/types.ts';
import { customObjects, objectsOf } from '../sim/observe.ts';
import { hostsOf } from '../sim/spec/hosts.ts';
import type { HostSpec } from '../sim/spec.ts';
import type { World } from '../sim/world.ts';
import { whyNoCluster } from './bare-machines.ts';
import { whyBudget, whyNotDrained } from './budgets.ts';
import { whyClaim, whyNotGrown } from './claims.ts';
import { whyNoCloud } from './cloud.ts';
import { retiredInUse, whyFull, whyNode, whyNoInstance, whyPart, whySwitchedOff } from './components.ts';
import { whyAllFinalizers, whyFinalizers, whyTerminating } from './deletions.ts';
import { whyDenied, whyDeniedToPods } from './denied.ts';
import { whyEmptyData } from './etcd-data.ts';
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
  present,
  remarking,
} from './finding.ts';
import { whyKubeconfig } from './kubeconfig.ts';
import { whyMachines } from './machines.ts';
import { whyMonitoring, whyPrometheus } from './monitoring.ts';
import { whyMonitor } from './monitors.ts';
import { whyNoNames } from './names.ts';
import { whyOpenDashboard, whyOpenDashboards } from './open-dashboards.ts';
import { whyApiService, whyAutoscaler, whyCronJob, whyJob } from './other-objects.ts';
import { inputOnOwner } from './owners.ts';
import { accountOf, whyPod } from './pods.ts';
import { limitsOf, whyNoLookups, whyPolicies, whyPolicy } from './policies.ts';
import { GATEWAYS, whyGateway } from './route-controllers.ts';
import { routes, whyRoute } from './routes.ts';
import { limitsOfService, whyNoAddress } from './services.ts';
import { whyNoPodNames } from './stateful-sets.ts';
import { whyIgnoredManifest } from './static-pods.ts';
import { retiredCalled, retiredIn, storyOf } from './then-and-now.ts';
import { whySkew } from './version-skew.ts';
import { whyWebhook, whyWebhooks } from './webhooks.ts';
import type { WhyWords } from './words-en.ts';
import { whyService, whyWorkload } from './workloads.ts';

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
          ...whyDeniedToPods(the),
          whyNoAddress(the),
          ...whyNoNames(the),
          ...whyPolicies(the),
          ...whyWebhooks(the),
          whySwitchedOff(the),
        ]
      : [];
  // kube-proxy is examined with the Services.
  const parts = partsOf(the)
    .filter(([, program]) => program !== 'kube-proxy')
    .map(([host, program]) => whyPart(the, host, program) ?? whyStaticPod(the, host, program));
  return distinct(
    [server, whyFull(the), ...objects, whyNoCloud(the), ...parts, ...whyMachines(the), ...whySkew(the)],
    MOST_FINDINGS,
  ).flatMap((found) => linesOf(found, words, 0));
}

/** The user's objects come first, then the nodes, then kube-system. */
function whyObjects(the: Case): readonly (Finding | undefined)[] {
  const objects = [
    ...symptomsFirst
      .flatMap((kind) => objectsOf(the.state, kind))
      .filter((object) => !isMade(object) && !isResting(object)),
    ...[GATEWAYS, 'httproutes', 'ingressroutes'].flatMap((kind) => customObjects(the.state, kind)),
  ];
  const investigateAll = (isWanted: (object: KubeObject) => boolean) =>
    objects
      .filter(isWanted)
      .map((object) => whyObject(the, object))
      .filter((found) => found?.isRemark !== true);
  return [
    ...investigateAll((object) => !isOfSystem(object)),
    // Also machines without a Node object.
    ...machinesOf(the)
      .filter(isNode)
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
  'horizontalpodautoscalers',
  'namespaces',
  'ingresses',
  'apiservices',
];

function isOfSystem({ kind, metadata: { namespace = '' } }: KubeObject): boolean {
  return kind === 'APIService' || namespace.startsWith('kube-');
}

function caseOf({ kernel, inputs, spec }: World): Case {
  return { spec, kernel, state: kernel.state, inputs, known: new Map() };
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
      findings[0] ??
      (first[1] === 'etcd' ? whyEmptyData(the) : undefined) ??
      finding((words) => words.well(first.join('/')));
    return remarking(found, parts.length === 1 ? retiredInUse(the, ...first) : []);
  }
  const host = hostsOf(the.spec).find((each) => isNode(each) && each.name === name.replace(/^nodes?[ /]/, ''));
  const object = objectCalled(the, host === undefined ? name : `node/${nodeOfMachine(the, host.name)}`);
  if (object === undefined && host !== undefined) return whyNode(the, host.name);
  if (object === undefined) return undefined;
  const server = whyNoInstance(the, 'kube-apiserver');
  if (server !== undefined) return finding((words) => words.nobodyToAsk(nameOf(object)), server);
  const found = whyObject(the, object) ?? whyWell(the, object);
  return remarking(found, retiredIn(object));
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
    .flatMap(({ name, role }) =>
      (role === 'controlPlane' ? [...ofControlPlanes, ...ofNodes] : ofNodes).map((program) => [name, program] as const),
    );
}

/** A component that works may still fail its probes. */
function whyStaticPod(the: Case, host: string, program: string): Finding | undefined {
  const pod = objectsOf(the.state, 'pods', 'kube-system').find(
    ({ metadata }) => metadata.name === `${program}-${nodeOfMachine(the, host)}`,
  );
  return pod && whyPod(the, pod as Pod);
}

function whyObject(the: Case, object: KubeObject): Finding | undefined {
  const { namespace = '', name } = object.metadata;
  const going = whyFinalizers(the, object);
  if (going !== undefined) return going;
  if (object.kind === 'Node')
    return whyNotDrained(the, name)[0] ?? whyNode(the, name) ?? whyIgnoredManifest(the, machineOfNode(the, name));
  if (object.kind === 'Namespace') return whyTerminating(the, object as Namespace);
  if (object.kind === 'APIService') return whyApiService(the, object);
  if (object.kind === 'PodDisruptionBudget') return whyBudget(the, object);
  if (object.kind === 'StatefulSet') return whyWorkload(the, object) ?? whyNoPodNames(the, object);
  if (object.kind === 'Service') return whyService(the, object as Service);
  if (object.kind === 'Job') return whyJob(the, object);
  if (object.kind === 'CronJob') return whyCronJob(the, object);
  if (object.kind === 'HorizontalPodAutoscaler') return whyAutoscaler(the, object);
  if (object.kind === 'PersistentVolumeClaim')
    return whyClaim(the, object) ?? whyNotGrown(the, object as PersistentVolumeClaim);
  if (/^(Global)?NetworkPolicy$/.test(object.kind ?? '')) return whyPolicy(the, object as NetworkPolicy);
  if (object.apiVersion?.startsWith('gateway.') === true && object.kind === 'Gateway') return whyGateway(the, object);
  if (object.kind?.endsWith('WebhookConfiguration') === true) return whyWebhook(the, object);
  if (object.kind === 'ServiceAccount') return whyDenied(the, `system:serviceaccount:${namespace}:${name}`, namespace);
  if (/^(Pod|Service)Monitor$/.test(object.kind ?? '')) return whyMonitor(the, object);
  if (routes.test(object.kind ?? '')) return whyRoute(the, object);
  if (workloads.test(object.kind ?? '')) return whyWorkload(the, object);
  if (object.kind !== 'Pod') return undefined;
  const pod = object as Pod;
  return (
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
