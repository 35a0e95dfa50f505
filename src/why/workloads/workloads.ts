/** Explains why a workload lacks pods, and why a Service is unreachable. */

import { objectNamed, objectsOf } from '../../cluster/observe/objects.ts';
import { formatSelector, matchesSelector, selectorOf, selectorOfMap } from '../../k8s/api/selector.ts';
import type { EndpointSlice, KubeObject, LabelSelector, Pod, Service } from '../../k8s/api/types.ts';
import { isIpv4 } from '../../kernel/network/resolver.ts';
import { steadyRegex } from '../../lib/regex/steady-regex.ts';
import { whyNoBalancer, whyNoRecord } from '../control-plane/cloud.ts';
import { whyNoInstance, whyPart } from '../control-plane/components.ts';
import { whySwitchedOff, whyWriteFails } from '../control-plane/controllers.ts';
import { whyNoTable } from '../control-plane/machines.ts';
import { failedCreation, inputsOnRefusal } from '../control-plane/refusals.ts';
import { type Case, distinct, type Finding, finding, machinesOf, nameOf, once, partsByHand } from '../finding.ts';
import { whyNobodyAnswers } from '../network/announcements.ts';
import { whyShutOut } from '../network/policies.ts';
import {
  addressesIn,
  destinationsOf,
  whyClosed,
  whyNobodyListens,
  whyNoServerThere,
  whyStrayPod,
  whyWrongProtocol,
} from '../network/services.ts';
import { inputOnObject, latest } from '../past-inputs.ts';
import { inputOnOwner } from './owners.ts';
import { whyPod } from './pods.ts';
import { whyNotReplaced } from './stateful-sets.ts';

/** Common fields of Deployments, ReplicaSets, StatefulSets and DaemonSets. */
interface Workload extends KubeObject {
  readonly spec?: {
    readonly replicas?: number;
    readonly selector?: LabelSelector;
    readonly paused?: boolean;
    readonly updateStrategy?: { readonly type?: string; readonly rollingUpdate?: { readonly partition?: number } };
  };
  readonly status?: {
    readonly observedGeneration?: number;
    readonly replicas?: number;
    readonly readyReplicas?: number;
    readonly updatedReplicas?: number;
    readonly desiredNumberScheduled?: number;
    readonly numberReady?: number;
    readonly conditions?: readonly { readonly type: string; readonly status: string; readonly message?: string }[];
  };
}

/** @returns undefined if it has all its pods */
export function whyWorkload(the: Case, object: KubeObject): Finding | undefined {
  const workload: Workload = object;
  const { namespace = '', name, generation = 0 } = workload.metadata;
  const subject = `${(object.kind ?? '').toLowerCase()}/${name}`;
  return once(the, `${subject} ${namespace}`, () => {
    const { spec = {}, status = {} } = workload;
    const isDaemon = object.kind === 'DaemonSet';
    const wanted = isDaemon ? (status.desiredNumberScheduled ?? 0) : (spec.replicas ?? 1);
    const ready = (isDaemon ? status.numberReady : status.readyReplicas) ?? 0;
    const input = () => inputOnOwner(the, object);
    if ((status.observedGeneration ?? 0) < Number(generation)) {
      const manager = whyNoController(the, object.kind ?? '');
      if (manager !== undefined) return finding((words) => words.notActedUpon(subject), manager);
    }
    if (spec.paused === true && (status.updatedReplicas ?? 0) < wanted)
      return finding((words) => words.isPaused(subject), input());
    if (wanted === 0)
      return finding((words) => (isDaemon ? words.fitsNoNode(subject) : words.wantsNone(subject)), input());
    const pods = podsOf(the, namespace, selectorOf(spec.selector)).filter((pod) => !isOfOther(the, pod, object));
    const refused = refusal(the, workload) ?? (pods.length < wanted ? failedCreation(the, object) : undefined);
    if (refused !== undefined)
      return finding((words) => words.podsRefused(subject, refused), ...inputsOnRefusal(the, object, refused));
    // Evicted pods stay in the list, but others have taken their place.
    const current = ready >= wanted ? pods.filter(({ status }) => status?.phase !== 'Failed') : pods;
    const causes = distinct(current.map((pod) => whyNotReplaced(the, object, pod) ?? whyPod(the, pod)));
    const isRollingOut = status.updatedReplicas !== undefined && status.updatedReplicas < toUpdate(workload, wanted);
    if (ready >= wanted && causes.length === 0 && !isRollingOut) return undefined;
    return finding(
      (words) =>
        isRollingOut && ready >= wanted
          ? words.isRenewed(subject, wanted, status.updatedReplicas ?? 0)
          : words.wantsPods(subject, wanted, ready),
      ...(causes.length > 0 ? causes : [whyNoController(the, object.kind ?? '') ?? input()]),
    );
  });
}

/** How many pods a rollout replaces by itself. */
function toUpdate({ spec }: Workload, wanted: number): number {
  const { type, rollingUpdate } = spec?.updateStrategy ?? {};
  return type === 'OnDelete' ? 0 : wanted - (rollingUpdate?.partition ?? 0);
}

/** Selectors may overlap, so a pod with the right labels can belong to another workload. */
function isOfOther(the: Case, { metadata }: KubeObject, workload: KubeObject): boolean {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller === true);
  if (owner === undefined || owner.uid === workload.metadata.uid) return false;
  const set =
    owner.kind === 'ReplicaSet' ? objectNamed(the.state, `replicaset/${metadata.namespace}/${owner.name}`) : undefined;
  return set === undefined || isOfOther(the, set, workload);
}

/** The controller manager does not work, or the controller of this kind is switched off. */
function whyNoController(the: Case, kind: string): Finding | undefined {
  const names = kind === 'Deployment' ? 'deployment|replicaset' : kind.toLowerCase();
  const among = steadyRegex(`^(${names})-controller$`);
  return whyNoInstance(the, 'kube-controller-manager') ?? whySwitchedOff(the, among) ?? whyWriteFails(the, among);
}

/** The error if a quota or admission plugin rejects the pods, from the ReplicaSet's ReplicaFailure condition. */
function refusal(the: Case, workload: Workload): string | undefined {
  const sets = objectsOf(the.state, 'replicasets', workload.metadata.namespace) as Workload[];
  const own = sets.filter(({ metadata }) => metadata.ownerReferences?.some(({ uid }) => uid === workload.metadata.uid));
  return [workload, ...own]
    .flatMap(({ status }) => status?.conditions ?? [])
    .find(({ type, status }) => type === 'ReplicaFailure' && status === 'True')?.message;
}

function podsOf({ state }: Case, namespace: string, selector: ReturnType<typeof selectorOf>): Pod[] {
  return (objectsOf(state, 'pods', namespace) as Pod[]).filter(({ metadata }) =>
    matchesSelector(selector, metadata.labels),
  );
}

/** @returns undefined if it has ready pods and every node has rules for them */
export function whyService(the: Case, service: Service): Finding | undefined {
  const { namespace = '', name } = service.metadata;
  const subject = `service/${name}`;
  return once(the, `service ${namespace}/${name}`, () => {
    const selector = selectorOfMap(service.spec.selector);
    if (namespace === 'default' && name === 'kubernetes') return whyNoServerThere(the, service);
    if (service.spec.type === 'ExternalName') return whyNoTarget(the, service);
    const pending = whyNoBalancer(the, service);
    if (pending !== undefined) return pending;
    if (Object.keys(service.spec.selector ?? {}).length === 0) return whyNoEndpoints(the, service);
    const pods = podsOf(the, namespace, selector);
    const input = inputOnObject(the, { resource: 'services', namespace, name });
    if (pods.length === 0)
      return finding(
        (words) => words.selectsNobody(subject, formatSelector(selector)),
        whyNoPods(the, namespace, selector) ??
          latest(input, deletion(the, namespace), relabelling(the, service), inputOnNamespace(the, namespace)),
      );
    const isReady = (pod: Pod) =>
      pod.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True');
    if (!pods.some(isReady))
      return finding((words) => words.noReadyPods(subject), ...distinct(pods.map((pod) => whyPod(the, pod))));
    const ready = pods.filter(isReady);
    return (
      whyNoRules(the, subject) ??
      whyStale(the, service, ready) ??
      whyNobodyListens(the, service, ready) ??
      whyStrayPod(the, service) ??
      whyWrongProtocol(the, service) ??
      whyShutOut(the, subject, destinationsOf(the, service)) ??
      whyClosed(the, service, ready) ??
      whyNobodyAnswers(the, service) ??
      whyNoRecord(the, service)
    );
  });
}

/** An ExternalName Service ignores its selector. Only names inside the cluster can be checked. */
function whyNoTarget(the: Case, service: Service): Finding | undefined {
  if (isIpv4(service.spec.externalName ?? ''))
    return finding((words) => words.addressAsName(nameOf(service)), inputOnOwner(the, service));
  const [, name, namespace] = /^([^.]+)\.([^.]+)\.svc\.cluster\.local\.?$/.exec(service.spec.externalName ?? '') ?? [];
  if (name === undefined || namespace === undefined) return undefined;
  return whyBackend(the, service, { namespace, name });
}

/** Explains the Service to which an object refers: it is missing, or does not work. */
export function whyBackend(
  the: Case,
  object: KubeObject,
  { namespace, name }: { readonly namespace: string; readonly name: string },
): Finding | undefined {
  const service = objectNamed(the.state, `service/${namespace}/${name}`) as Service | undefined;
  if (service !== undefined) return whyService(the, service);
  return finding(
    (words) =>
      words.routeToNowhere(
        nameOf(object),
        `service/${namespace === (object.metadata.namespace ?? namespace) ? '' : `${namespace}/`}${name}`,
        undefined,
      ),
    latest(
      inputOnObject(the, { resource: 'services', namespace, name }),
      inputOnNamespace(the, namespace),
      inputOnOwner(the, object),
    ),
  );
}

/** A Service without a selector needs EndpointSlices that somebody else writes. */
function whyNoEndpoints(the: Case, service: Service): Finding | undefined {
  const { namespace = '', name } = service.metadata;
  const slices = slicesOf(the, namespace, name);
  if (slices.length === 0) return finding((words) => words.noSelector(`service/${name}`), inputOnOwner(the, service));
  const addresses = slices.flatMap(addressesIn);
  const isServed = (address: string) =>
    [...the.state.listeners.keys()].some((key) => key === address || key.endsWith(`/${address}`));
  const input = latest(...slices.map((slice) => inputOnOwner(the, slice)));
  if (input === undefined || addresses.length === 0 || addresses.some(isServed)) return undefined;
  return finding((words) => words.deadEndpoints(`service/${name}`, addresses.join(', ')), input);
}

/** Deleting a namespace deletes everything in it. */
export function inputOnNamespace(the: Case, name: string): Finding | undefined {
  return inputOnObject(the, { resource: 'namespaces', namespace: name, name, isDeletion: true });
}

/** The newest deletion of a workload that could have created such pods. */
function deletion(the: Case, namespace: string): Finding | undefined {
  const makers = ['deployments', 'statefulsets', 'daemonsets', 'replicasets', 'pods'];
  return latest(...makers.map((resource) => inputOnObject(the, { resource, namespace, isDeletion: true })));
}

/** The newest change of a pod's label that the Service selects by. */
function relabelling(the: Case, { metadata: { namespace = '' }, spec }: Service): Finding | undefined {
  const keys = Object.keys(spec.selector ?? {});
  return latest(...keys.map((field) => inputOnObject(the, { resource: 'pods', namespace, field })));
}

/** Explains missing pods by the workload whose template matches the selector. */
function whyNoPods(the: Case, namespace: string, selector: ReturnType<typeof selectorOf>): Finding | undefined {
  for (const kind of ['deployments', 'statefulsets', 'daemonsets'] as const) {
    for (const workload of objectsOf(the.state, kind, namespace)) {
      const { spec } = workload as KubeObject & {
        spec?: { template?: { metadata?: { labels?: Record<string, string> } } };
      };
      if (matchesSelector(selector, spec?.template?.metadata?.labels)) return whyWorkload(the, workload);
    }
  }
  return undefined;
}

/** The endpoints do not match the Ready pods. */
function whyStale(the: Case, { metadata }: Service, ready: readonly Pod[]): Finding | undefined {
  const slices = slicesOf(the, metadata.namespace ?? '', metadata.name);
  const known = new Set(slices.flatMap(({ endpoints }) => (endpoints ?? []).flatMap(({ addresses }) => addresses)));
  if (ready.every(({ status }) => status?.podIPs?.some(({ ip }) => known.has(ip)))) return undefined;
  return finding((words) => words.staleEndpoints(`service/${metadata.name}`), whyNoController(the, 'EndpointSlice'));
}

function slicesOf({ state }: Case, namespace: string, service: string): EndpointSlice[] {
  return objectsOf(state, 'endpointslices', namespace).filter(
    ({ metadata: { labels } }) => labels?.['kubernetes.io/service-name'] === service,
  ) as EndpointSlice[];
}

function whyNoRules(the: Case, subject: string): Finding | undefined {
  // A control plane that was built by hand need not be a node.
  const lacksKubelet = (parts: readonly string[]) => parts.length > 0 && !parts.includes('kubelet');
  const nodes = machinesOf(the)
    .filter(({ name }) => !lacksKubelet(partsByHand(the, name)))
    .filter(({ role, name }) => (role === 'worker' || role === 'controlPlane') && the.state.hosts.get(name)?.powered)
    .map(({ name }) => name);
  const broken = nodes.flatMap((name) => {
    const cause = whyPart(the, name, 'kube-proxy');
    return cause === undefined ? [] : [{ name, cause }];
  });
  if (broken.length === 0) return nodes.map((name) => whyNoTable(the, name)).find((each) => each !== undefined);
  const proxies = objectsOf(the.state, 'daemonsets', 'kube-system').find(
    ({ metadata }) => metadata.name === 'kube-proxy',
  );
  const names = broken.map(({ name }) => name).join(', ');
  const pods = proxies && whyWorkload(the, proxies);
  return finding(
    (words) => words.noRules(subject, names),
    ...(pods ? [pods] : distinct(broken.map(({ cause }) => cause))),
  );
}
