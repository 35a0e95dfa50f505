/**
 * `why OBJECT`: traces a symptom back to its root cause across all components. Checks objects, machines and the input log as a good
 * engineer would: who should have acted? Is it running? Can it reach the others? What does it log? Who changed what it reads?
 */

import { accountOf, type Findings } from '../../sim/addons/diagnosis.ts';
import { customObjects, objectNamed, objectsOf } from '../../sim/cluster/observe/objects.ts';
import { hostsOf } from '../../sim/cluster/spec/hosts.ts';
import type { HostSpec } from '../../sim/cluster/spec/spec.ts';
import type { World } from '../../sim/cluster/world.ts';
import { allKinds, findKind } from '../../sim/k8s/api/kinds.ts';
import type {
  KubeObject,
  Namespace,
  NetworkPolicy,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  Service,
} from '../../sim/k8s/api/types.ts';
import { askAddonsAbout, DIAGNOSES } from './addon-rules.ts';
import { whyNoCluster } from './control-plane/bare-machines.ts';
import { whyNoCloud } from './control-plane/cloud.ts';
import { retiredInUse, whyComponent, whyEtcdFull, whyNode, whyNoInstance } from './control-plane/components.ts';
import { whySwitchedOff } from './control-plane/controllers.ts';
import { whyDenied, whyDeniedLately } from './control-plane/denied.ts';
import { whyControlPlanesDiffer } from './control-plane/differences.ts';
import { whyUndecryptable } from './control-plane/encryption.ts';
import { whyEmptyData } from './control-plane/etcd-data.ts';
import { flagsWithoutEffect } from './control-plane/idle-flags.ts';
import { whyKubeconfig } from './control-plane/kubeconfig.ts';
import { whyMachines } from './control-plane/machines.ts';
import { whyNewline, whyOldSettings } from './control-plane/old-settings.ts';
import { whyIgnoredManifest, whyTwoManifests } from './control-plane/static-pods.ts';
import { whyServersDiffer } from './control-plane/unequal-servers.ts';
import { whySkew } from './control-plane/version-skew.ts';
import { whyWebhook, whyWebhooks } from './control-plane/webhooks.ts';
import { errorsOf, examinedIn } from './examined.ts';
import {
  causesOf,
  componentsStartedByHand,
  defined,
  distinct,
  type Finding,
  finding,
  type Investigation,
  machineOfNode,
  machinesOf,
  nameOf,
  nodeOfMachine,
  wasRemoved,
  withRetired,
} from './finding.ts';
import { investigationOf } from './investigation.ts';
import { linesOf, requestLines, type WhyLine } from './lines.ts';
import { whyNoNames } from './network/names.ts';
import { whyOpenPorts, whyPodsFromUrl } from './network/open-ports.ts';
import { whyUnreserved } from './network/pod-addresses.ts';
import { limitsOf, whyNoLookups, whyPolicies, whyPolicy } from './network/policies.ts';
import { GATEWAYS, whyGateway } from './network/route-controllers.ts';
import { whyRoute } from './network/routes.ts';
import { limitsOfService, whyMasqueraded, whyNoAddress } from './network/services.ts';
import { whyKubeletFails, whyRequestsFail } from './network/test-requests.ts';
import { whyOldManifests } from './old-manifests.ts';
import { stemOf } from './origins/other-history.ts';
import { type Inquiry, withOrigins } from './origins/proof.ts';
import { whyApiService, whyAutoscaler, whyCronJob, whyJob, whyNotReady, whyReleases } from './other-objects.ts';
import { whyRepeatedErrors } from './repeated-errors.ts';
import {
  type AskedRequest,
  askAbout,
  isUnexplained,
  lastFailedRequest,
  passes,
  whyCallsFail,
} from './requests/requests.ts';
import type { TestRequest } from './requests/send.ts';
import { type Retired, retiredCalled, retiredIn, storyOf } from './then-and-now.ts';
import type { WhyWords } from './words-en.ts';
import { whyBudget, whyNotDrained } from './workloads/budgets.ts';
import { whyClaim, whyNotGrown, whyNotReclaimed } from './workloads/claims.ts';
import { whyDataNotKept } from './workloads/data-directories.ts';
import { whyAllFinalizers, whyFinalizers, whyTerminating } from './workloads/deletions.ts';
import { lastChangeToOwner, topOwnerOf } from './workloads/owners.ts';
import { whyCrashed, whyNotReloaded, whyOutgrown, whyPod } from './workloads/pods.ts';
import { whyLostFrom, whyLostPackets, whyUnreachable } from './workloads/probes.ts';
import { whyNoPodNames } from './workloads/stateful-sets.ts';
import { whyService, whyWorkload } from './workloads/workloads.ts';

const workloads = /^(Deployment|ReplicaSet|StatefulSet|DaemonSet)$/;

/** @param name `pod web-x`, `deployment/web`, `shop/robot`, `node-1`, `cp-1/etcd`, `etcd`; pod names may be abbreviated */
export function why(world: World, name: string, words: WhyWords): readonly WhyLine[] {
  const context = investigationOf(world, whyObject);
  const subject = subjectCalled(context, name);
  if (subject === undefined) {
    const stories = retiredCalled(name).map((retired) => storyOf(retired, words));
    const texts = stories.length > 0 ? stories : [words.unknown(name)];
    return texts.map((text) => ({ depth: 0, text, atUs: undefined, isRoot: false }));
  }
  const answers = subject.inquiry(context);
  const { object } = subject;
  const request =
    object && defined(answers).length === 0
      ? lastFailedRequest(context, (way) => passes(context, way, object, podsOf(context, object)))
      : undefined;
  if (request !== undefined) return answerTo(world, context, request, words);
  const [found = subject.healthy()] = withOrigins(
    world,
    context,
    subject.inquiry,
    answers,
    defined(answers).slice(0, 1),
  );
  return linesOf(withRetired(found, subject.retired), words, 0);
}

/**
 * Follows a request in a copy of the world.
 * @param client  a machine, a pod, or a workload whose pod sends it; a machine ignores the namespace, as with kubectl
 * @returns undefined if there is no such client, or it does not run
 */
export function whyRequest(
  world: World,
  { client, namespace }: { readonly client: string; readonly namespace: string | undefined },
  request: Omit<TestRequest, 'from'>,
  words: WhyWords,
): readonly WhyLine[] | undefined {
  const context = investigationOf(world, whyObject);
  const machine = machineOfNode(context, client.replace(/^nodes?[ /]/, ''));
  const query = inNamespace(client, namespace);
  // A name without a kind may also be that of a Service.
  const names = context.state.hosts.has(machine) ? [] : [query, `pod/${query}`];
  const pods = names.flatMap((each) => objectCalled(context, each) ?? []).flatMap((object) => podsOf(context, object));
  const pod = (pods.find(({ status }) => status?.phase === 'Running') ?? pods[0])?.metadata;
  const from = pod === undefined ? machine : { namespace: pod.namespace ?? '', name: pod.name };
  const asked = askAbout(context, { ...request, from });
  if (asked === undefined) return undefined;
  const problems = isUnexplained(asked) ? problemsIn(world, context).filter(({ isRemark }) => isRemark !== true) : [];
  return [...answerTo(world, context, asked, words), ...problems.flatMap((each) => linesOf(each, words, 0))];
}

/** `pod/web` in the namespace `shop` is `pod shop/web`. */
export function inNamespace(name: string, namespace: string | undefined): string {
  if (namespace === undefined) return name;
  const parts = name.split(/[ /]/);
  return [...parts.slice(0, -1), `${namespace}/${parts.at(-1)}`].join(' ');
}

function answerTo(
  world: World,
  context: Investigation,
  { answer, inquiry }: AskedRequest,
  words: WhyWords,
): readonly WhyLine[] {
  const [found = answer] = answer.isRemark === true ? [] : withOrigins(world, context, inquiry, [answer], [answer]);
  return requestLines(context, found, words);
}

/** All current problems, each cause once; empty if there are none. */
export function whyAll(world: World, words: WhyWords): readonly WhyLine[] {
  return problemsIn(world, investigationOf(world, whyObject)).flatMap((each) => linesOf(each, words, 0));
}

/** The last request that the user saw fail, and the other problems; without any, what has been examined. */
export function whyAnything(world: World, words: WhyWords): readonly WhyLine[] {
  const context = investigationOf(world, whyObject);
  const request = lastFailedRequest(context);
  const problems = problemsIn(
    world,
    context,
    request === undefined || isUnexplained(request) ? undefined : request.answer,
  );
  const isBroken = request !== undefined || problems.some(({ isRemark }) => isRemark !== true);
  return [
    ...(request === undefined ? [] : answerTo(world, context, request, words)),
    ...[...(isBroken ? [] : examinedIn(context)), ...problems].flatMap((each) => linesOf(each, words, 0)),
  ];
}

/** A fault that one layer finds would also make the tests of the later layers fail. */
const LAYERS: readonly Inquiry[] = [
  (context) => [whyNoCluster(context) ?? whyEmptyData(context)],
  whyVisible,
  whyLostPackets,
  whyHidden,
  whyRepeatedErrors,
];

/** @param told  a finding whose causes need not be told again */
function problemsIn(world: World, context: Investigation, told?: Finding): readonly Finding[] {
  const known = told === undefined ? [] : leavesOf(told);
  for (const [index, layer] of LAYERS.entries()) {
    const answers = layer(context);
    const shown = distinct(answers, MAX_FINDINGS);
    if (shown.length === 0) continue;
    const inquiry: Inquiry = (other) => LAYERS.slice(0, index + 1).flatMap((each) => each(other));
    return [
      ...withOrigins(
        world,
        context,
        inquiry,
        answers,
        shown.filter((each) => leavesOf(each).some((one) => !known.includes(one))),
      ),
      ...flagsWithoutEffect(context),
    ];
  }
  return flagsWithoutEffect(context);
}

/** The changes that a finding suspects; where it has none, its deepest sentence. */
function leavesOf(found: Finding): readonly (number | string)[] {
  const causes = causesOf(found);
  return causes.length === 0 ? [found.input ?? stemOf(found.topic())] : causes.flatMap(leavesOf);
}

/** Faults that a status, a process or a machine shows. */
function whyVisible(context: Investigation): Findings {
  const server = whyNoInstance(context, 'kube-apiserver');
  const objects =
    server === undefined
      ? [
          whyKubeconfig(context),
          ...whyNotDrained(context),
          ...whyObjects(context),
          ...whyAllFinalizers(context),
          ...DIAGNOSES.flatMap(({ problems }) => problems?.(context) ?? []),
          ...whyDeniedLately(context),
          whyNoAddress(context),
          ...whyNoNames(context),
          ...DIAGNOSES.flatMap(({ networkProblems }) => networkProblems?.(context) ?? []),
          ...whyPolicies(context),
          ...whyWebhooks(context),
          ...whyReleases(context),
          whySwitchedOff(context),
        ]
      : [];
  // kube-proxy is examined with the Services.
  const components = componentsOf(context)
    .filter(([, program]) => program !== 'kube-proxy')
    .map(([host, program]) => whyComponent(context, host, program) ?? whyStaticPod(context, host, program));
  return [
    server,
    whyEtcdFull(context),
    whyUndecryptable(context),
    whyServersDiffer(context),
    ...objects,
    whyNoCloud(context),
    ...components,
    ...whyMachines(context),
    ...machinesOf(context).map(({ name }) => whyUnreserved(context, name)),
    ...whyOpenPorts(context),
    ...whySkew(context),
  ];
}

/** Faults that no status shows. */
function whyHidden(context: Investigation): Findings {
  const pods = objectsOf(context.state, 'pods') as Pod[];
  return [
    ...whyRequestsFail(context),
    whyMasqueraded(context),
    ...objectsOf(context.state, 'customresourcedefinitions')
      .flatMap(({ metadata }) => customObjects(context.state, metadata.name))
      .map((object) => whyNotReady(context, object)),
    ...whyOldManifests(context),
    ...whyCallsFail(context),
    ...pods.map((pod) => whyHiddenInPod(context, pod)),
    ...KINDS_BY_VISIBILITY.flatMap((kind) => objectsOf(context.state, kind)).map((object) =>
      isExaminedWithOwner(object) ? undefined : whyIgnored(context, object),
    ),
    ...whyControlPlanesDiffer(context),
  ];
}

/** What may be wrong with a pod that is ready. */
function whyHiddenInPod(context: Investigation, pod: Pod): Finding | undefined {
  if (pod.metadata.annotations?.['kubernetes.io/config.source'] === 'http')
    return whyPodsFromUrl(context, machineOfNode(context, pod.spec.nodeName));
  return (
    whyOutgrown(context, pod) ??
    whyCrashed(context, pod) ??
    whyNotReloaded(context, pod) ??
    whyOldSettings(context, pod) ??
    whyNewline(context, pod) ??
    whyDataNotKept(context, pod)
  );
}

/** The API server accepts retired annotations, and nobody reads them. */
function whyIgnored(context: Investigation, object: KubeObject): Finding | undefined {
  const ignored = retiredIn(object).filter(({ row: [, fate] }) => fate === 'ignored');
  const input = ignored.length === 0 ? undefined : lastChangeToOwner(context, object);
  return (
    input &&
    withRetired(
      finding((words) => words.usesRetired(nameOf(object)), input),
      ignored,
    )
  );
}

/** The user's objects come first, then the nodes, then kube-system. */
function whyObjects(context: Investigation): readonly (Finding | undefined)[] {
  const objects = [
    ...KINDS_BY_VISIBILITY.flatMap((kind) => objectsOf(context.state, kind)).filter(
      (object) => !isExaminedWithOwner(object) && !isStoppedOnPurpose(object) && !isLabelledLater(context, object),
    ),
    ...[GATEWAYS, 'httproutes', ...DIAGNOSES.flatMap(({ resources = [] }) => resources)].flatMap((kind) =>
      customObjects(context.state, kind),
    ),
  ];
  const investigateAll = (isWanted: (object: KubeObject) => boolean) =>
    objects
      .filter(isWanted)
      .map((object) => {
        const found = whyObject(context, object);
        return found && withRetired(found, retiredIn(object));
      })
      .filter((found) => found?.isRemark !== true);
  return [
    ...investigateAll((object) => !isSystemObject(object)),
    // Also machines without a Node object.
    ...[
      ...machinesOf(context),
      ...hostsOf(context.spec).filter(
        ({ name }) => context.spec.machines !== 'bare' && wasRemoved(context.state, name),
      ),
    ]
      .filter((host) => isNode(host) && componentsOn(context, host).includes('kubelet'))
      .map(({ name }) => whyNode(context, name)),
    ...investigateAll(isSystemObject),
  ];
}

/** Objects that are examined with their owner; static pods of the control plane are examined as components. */
function isExaminedWithOwner({ metadata }: KubeObject): boolean {
  const hasOwner = metadata.ownerReferences?.some(({ kind }) => workloads.test(kind) || /^(Cron)?Job$/.test(kind));
  return hasOwner === true || metadata.labels?.['tier'] === 'control-plane';
}

/** Users scale their workloads to zero and suspend CronJobs on purpose. A Service that is left without pods is still reported. */
function isStoppedOnPurpose({ kind, metadata: { namespace = '' }, spec }: KubeObject): boolean {
  const { replicas, suspend } = (spec ?? {}) as { readonly replicas?: number; readonly suspend?: boolean };
  return kind === 'CronJob' ? suspend === true : replicas === 0 && !/^kube-|-system$/.test(namespace);
}

/** Some operators have Services that select labels which they give their pods only when needed. */
function isLabelledLater(context: Investigation, object: KubeObject): boolean {
  const { namespace = '' } = object.metadata;
  if (object.kind !== 'Service' || namespace === 'kube-system' || !namespace.endsWith('-system')) return false;
  const written = JSON.stringify(
    ['deployments', 'daemonsets', 'statefulsets'].map((kind) => objectsOf(context.state, kind, namespace)),
  );
  return Object.keys((object as Service).spec.selector ?? {}).some((label) => !written.includes(`"${label}"`));
}

const MAX_FINDINGS = 6;
/** User-facing kinds come first, because each cause is reported only with the first object it affects. */
const KINDS_BY_VISIBILITY = [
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

function isSystemObject({ kind, metadata: { namespace = '' } }: KubeObject): boolean {
  return kind === 'APIService' || namespace.startsWith('kube-');
}

/** What the user has asked about. */
interface Subject {
  readonly inquiry: Inquiry;
  /** The answer if the inquiry finds nothing. */
  healthy(): Finding;
  readonly retired: readonly Retired[];
  readonly object?: KubeObject;
}

function subjectCalled(context: Investigation, name: string): Subject | undefined {
  const components = componentsOf(context).filter(
    ([host, program]) => name === program || name === `${host}/${program}`,
  );
  const [first] = components;
  if (first !== undefined) {
    const [, program] = first;
    const isServer = program === 'kube-apiserver';
    return {
      inquiry: (each) => [
        isServer ? (whyUndecryptable(each) ?? whyServersDiffer(each)) : undefined,
        ...components.map(([host]) => whyComponent(each, host, program) ?? whyStaticPod(each, host, program)),
        program === 'etcd' ? whyEmptyData(each) : undefined,
        ...whyControlPlanesDiffer(each, program),
      ],
      healthy: () =>
        finding(
          (words) => words.well(components.length === 1 ? first.join('/') : program),
          ...flagsWithoutEffect(context, program),
        ),
      retired: components.length === 1 ? retiredInUse(context, ...first) : [],
    };
  }
  const host = hostsOf(context.spec).find((each) => isNode(each) && each.name === name.replace(/^nodes?[ /]/, ''));
  const object = objectCalled(context, host === undefined ? name : `node/${nodeOfMachine(context, host.name)}`);
  if (object !== undefined)
    return {
      inquiry: (each) =>
        (each === context ? [object] : counterpartsOf(each, object)).map((one) => whyNamedObject(each, one)),
      healthy: () => healthyFinding(context, object),
      retired: retiredIn(object),
      object,
    };
  return (
    host && {
      inquiry: (each) => [whyNode(each, host.name)],
      healthy: () => finding((words) => words.well(host.name)),
      retired: [],
    }
  );
}

/** The same object in a copy of the world, where generated names differ. */
function counterpartsOf({ state }: Investigation, { kind = '', metadata }: KubeObject): readonly KubeObject[] {
  const all = findKind(kind) === undefined ? customObjects(state, kind) : objectsOf(state, kind, metadata.namespace);
  const stem = metadata.generateName === undefined ? undefined : stemOf(metadata.name);
  return all.filter((each) => each.metadata.name === metadata.name || stemOf(each.metadata.name) === stem);
}

function whyNamedObject(context: Investigation, object: KubeObject): Finding | undefined {
  const server = whyNoInstance(context, 'kube-apiserver');
  if (server !== undefined) return finding((words) => words.nobodyToAsk(nameOf(object)), server);
  return whyObject(context, object) ?? whyHiddenIn(context, object);
}

/** The faults without a status that concern one object. */
function whyHiddenIn(context: Investigation, object: KubeObject): Finding | undefined {
  if (object.kind === 'Service') return whyUnreachable(context, object as Service);
  if (object.kind === 'Node') return whyKubeletFails(context, object);
  const own = podsOf(context, object);
  return (
    whyCallsFail(context, own)[0] ??
    own.map((pod) => whyHiddenInPod(context, pod)).find(Boolean) ??
    own
      .slice(0, MAX_FINDINGS)
      .map((pod) => whyLostFrom(context, pod))
      .find(Boolean) ??
    (object.kind === 'Pod' ? undefined : whyNotReady(context, object))
  );
}

/** The pod itself, or those of a workload. */
function podsOf(context: Investigation, { metadata: { namespace, uid } }: KubeObject): readonly Pod[] {
  const pods = objectsOf(context.state, 'pods', namespace) as Pod[];
  return pods.filter((pod) => pod.metadata.uid === uid || topOwnerOf(context, pod).metadata.uid === uid);
}

/** An object that works has no cause, only remarks: what limits it, recent errors, and its last change. */
function healthyFinding(context: Investigation, object: KubeObject): Finding {
  const input = lastChangeToOwner(context, object);
  return finding(
    (words) => words.well(nameOf(object)),
    ...(object.kind === 'Service' ? limitsOfService(context, object as Service) : []),
    ...(object.kind === 'Pod' ? limitsOf(context, object as Pod) : []),
    ...errorsOf(context, podsOf(context, object)),
    input && { ...input, isRemark: true },
  );
}

const CONTROL_PLANE_COMPONENTS = ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'];
const NODE_COMPONENTS = ['kubelet', 'kube-proxy', 'containerd'];

function isNode({ role }: HostSpec): boolean {
  return role === 'controlPlane' || role === 'worker';
}

function componentsOf(context: Investigation): (readonly [host: string, program: string])[] {
  return machinesOf(context)
    .filter(isNode)
    .flatMap((host) => componentsOn(context, host).map((program) => [host.name, program] as const));
}

function componentsOn(context: Investigation, { name, role }: HostSpec): readonly string[] {
  const startedByHand = componentsStartedByHand(context, name);
  if (startedByHand.length > 0)
    return startedByHand.includes('kubelet') ? [...startedByHand, 'containerd'] : startedByHand;
  return role === 'controlPlane' ? [...CONTROL_PLANE_COMPONENTS, ...NODE_COMPONENTS] : NODE_COMPONENTS;
}

/** A component that works may still fail its probes. */
function whyStaticPod(context: Investigation, host: string, program: string): Finding | undefined {
  if (!CONTROL_PLANE_COMPONENTS.includes(program)) return undefined;
  const pod = objectNamed(context.state, `pod/kube-system/${program}-${nodeOfMachine(context, host)}`);
  const failing = pod && whyPod(context, pod as Pod);
  const unready = failing && program === 'kube-apiserver' ? whyUndecryptable(context) : undefined;
  return whyTwoManifests(context, host, program) ?? unready ?? failing;
}

function whyObject(context: Investigation, object: KubeObject): Finding | undefined {
  const { namespace = '', name } = object.metadata;
  const deletion = whyFinalizers(context, object);
  if (deletion !== undefined) return deletion;
  if (object.kind === 'Node')
    return (
      whyNotDrained(context, name)[0] ??
      whyNode(context, name) ??
      whyIgnoredManifest(context, machineOfNode(context, name))
    );
  if (object.kind === 'Namespace') return whyTerminating(context, object as Namespace);
  if (object.kind === 'Secret') return whyUndecryptable(context, '/registry/secrets');
  if (object.kind === 'APIService') return whyApiService(context, object);
  if (object.kind === 'PodDisruptionBudget') return whyBudget(context, object);
  if (object.kind === 'StatefulSet') return whyWorkload(context, object) ?? whyNoPodNames(context, object);
  if (object.kind === 'Service') return whyService(context, object as Service);
  if (object.kind === 'Job') return whyJob(context, object);
  if (object.kind === 'CronJob') return whyCronJob(context, object);
  if (object.kind === 'HorizontalPodAutoscaler') return whyAutoscaler(context, object);
  if (object.kind === 'PersistentVolumeClaim')
    return whyClaim(context, object) ?? whyNotGrown(context, object as PersistentVolumeClaim);
  if (object.kind === 'PersistentVolume') return whyNotReclaimed(context, object as PersistentVolume);
  if (object.kind === 'NetworkPolicy')
    return askAddonsAbout(context, object) ?? whyPolicy(context, object as NetworkPolicy);
  if (object.apiVersion?.startsWith('gateway.') === true && object.kind === 'Gateway')
    return whyGateway(context, object);
  if (object.kind?.endsWith('WebhookConfiguration') === true) return whyWebhook(context, object);
  if (object.kind === 'ServiceAccount')
    return whyDenied(context, `system:serviceaccount:${namespace}:${name}`, namespace);
  if (object.kind === 'Ingress' || object.kind === 'HTTPRoute') return whyRoute(context, object);
  if (workloads.test(object.kind ?? '')) return whyWorkload(context, object);
  if (object.kind !== 'Pod') return askAddonsAbout(context, object);
  const pod = object as Pod;
  const { component, tier } = pod.metadata.labels ?? {};
  return (
    (tier === 'control-plane' && component
      ? whyTwoManifests(context, machineOfNode(context, pod.spec.nodeName), component)
      : undefined) ??
    whyPod(context, pod) ??
    whyNoLookups(context, pod) ??
    askAddonsAbout(context, pod) ??
    whyDenied(context, accountOf(pod), namespace)
  );
}

/** For a name without a kind: the kinds that users ask about most. */
const KINDS_SEARCHED_FIRST = ['nodes', 'namespaces', 'deployments', 'services', 'statefulsets', 'daemonsets', 'pods'];

function objectCalled(context: Investigation, query: string): KubeObject | undefined {
  const words = query.trim().split(/[\s/]+/);
  const name = words.at(-1) ?? '';
  const kind = words.length > 1 ? findKind(words[0] ?? '') : undefined;
  const namespace = words.length - (kind === undefined ? 0 : 1) > 1 ? words.at(-2) : undefined;
  const kinds = kind === undefined ? [...KINDS_SEARCHED_FIRST, ...allKinds.map(({ plural }) => plural)] : [kind.plural];
  for (const isExactName of [true, false]) {
    for (const each of kinds) {
      const found = objectsOf(context.state, each, namespace).find(({ metadata }) =>
        isExactName ? metadata.name === name : each === 'pods' && metadata.name.startsWith(`${name}-`),
      );
      if (found !== undefined) return found;
    }
  }
  return customObjects(context.state, words.length > 1 ? (words[0] ?? '') : '').find(
    ({ metadata }) => metadata.name === name && (words.length < 3 || metadata.namespace === words.at(-2)),
  );
}
