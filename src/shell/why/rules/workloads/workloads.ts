/** Explains why a workload lacks pods, and why a Service is unreachable. */

import { isTrue, objectNamed, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { objectRef } from '../../../../sim/diagnosis/refs.ts';
import { formatSelector, matchesSelector, selectorOf, selectorOfMap } from '../../../../sim/k8s/api/selector.ts';
import type { EndpointSlice, KubeObject, LabelSelector, Pod, Service } from '../../../../sim/k8s/api/types.ts';
import { integer } from '../../../../sim/lib/fields.ts';
import { isIpv4 } from '../../../../sim/lib/network/resolver.ts';
import { steadyRegex } from '../../../../sim/lib/regex/steady-regex.ts';
import { lastChangeToObject } from '../../changes/past-inputs.ts';
import { askAddonsAbout } from '../../core/addon-rules.ts';
import { deepest } from '../../core/deepest.ts';
import {
  defined,
  distinct,
  type Finding,
  finding,
  type Investigation,
  once,
  type Statement,
} from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { examineEach } from '../../readers/floods.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';
import { destinationsOf } from '../../readers/ports.ts';
import { whyAddressUnanswered, whyNoBalancer } from '../control-plane/cloud.ts';
import { whyNoInstance } from '../control-plane/components.ts';
import { whySwitchedOff, whyWriteFails } from '../control-plane/controllers.ts';
import { whyNoRules } from '../control-plane/proxy-rules.ts';
import { failedCreation, inputsOnRefusal } from '../control-plane/refusals.ts';
import { whyShutOut } from '../network/policies.ts';
import {
  addressesIn,
  whyNobodyListens,
  whyNoLocalEndpoints,
  whyNoServerThere,
  whyPortUnmatched,
  whyStrayPod,
  whyWrongProtocol,
} from '../network/services.ts';
import { whyPod, whyStillThere } from './pods.ts';

/** Common fields of Deployments, ReplicaSets, StatefulSets and DaemonSets. */
interface Workload extends KubeObject {
  readonly spec?: {
    readonly replicas?: number;
    readonly selector?: LabelSelector;
    readonly paused?: boolean;
    readonly minReadySeconds?: number;
    readonly updateStrategy?: { readonly type?: string; readonly rollingUpdate?: { readonly partition?: number } };
  };
  readonly status?: {
    readonly observedGeneration?: number;
    readonly replicas?: number;
    readonly readyReplicas?: number;
    readonly updatedReplicas?: number;
    readonly desiredNumberScheduled?: number;
    readonly numberReady?: number;
    readonly updatedNumberScheduled?: number;
    readonly availableReplicas?: number;
    readonly numberAvailable?: number;
    readonly conditions?: readonly { readonly type: string; readonly status: string; readonly message?: string }[];
  };
}

/** @returns undefined if it has all its pods */
export function whyWorkload(context: Investigation, object: KubeObject): Finding | undefined {
  const workload: Workload = object;
  const { namespace = '', name, generation = 0 } = workload.metadata;
  const subject = refTo(context, object);
  return once(context, `${object.kind} ${namespace}/${name}`, () => {
    const { spec = {}, status = {} } = workload;
    const isDaemon = object.kind === 'DaemonSet';
    const wanted = isDaemon ? (status.desiredNumberScheduled ?? 0) : (spec.replicas ?? 1);
    const ready = (isDaemon ? status.numberReady : status.readyReplicas) ?? 0;
    const input = () => lastChangeToOwner(context, object);
    const isNew = (status.observedGeneration ?? 0) < Number(generation);
    const manager = isNew ? whyNoController(context, object.kind ?? '') : undefined;
    if (manager !== undefined) return finding({ kind: 'notActedUpon', subject }, manager);
    if (spec.paused === true && (status.updatedReplicas ?? 0) < wanted)
      return finding({ kind: 'isPaused', subject }, pausing(context, object));
    if (wanted === 0)
      return finding(isDaemon ? { kind: 'fitsNoNode', subject } : { kind: 'wantsNone', subject }, input());
    const pods = podsOf(context, namespace, selectorOf(spec.selector)).filter(
      (pod) => !belongsToOtherWorkload(context, pod, object),
    );
    const refused = refusal(context, workload) ?? (pods.length < wanted ? failedCreation(context, object) : undefined);
    if (refused !== undefined)
      return finding({ kind: 'podsRefused', subject, error: refused }, ...inputsOnRefusal(context, object, refused));
    // Failed pods stay in the list after others have taken their place.
    const matters = (pod: Pod) => !isSuperseded(context, pod, object) && (ready < wanted || isMissed(context, pod));
    const current = pods.filter((pod) => pod.status?.phase !== 'Failed' || matters(pod));
    // Of pods with the same cause only the first is named, and that should be one that is meant to stay.
    const isLeaving = (pod: Pod) => pod.metadata.deletionTimestamp !== undefined || isSuperseded(context, pod, object);
    const older = new Set(current.filter(isLeaving));
    const newestFirst = [...current.filter((pod) => !older.has(pod)), ...older];
    const causes = distinct(evictedFirst(defined(examineEach(newestFirst, (pod) => whyPod(context, pod)))));
    const updated = status.updatedReplicas ?? status.updatedNumberScheduled ?? 0;
    const isRollingOut = object.kind !== 'ReplicaSet' && updated < toUpdate(workload, wanted);
    const [stopping] = pods.flatMap((pod) => whyStillThere(context, pod) ?? []);
    const tooNew = whyNotAvailable(context, workload, ready);
    if (ready >= wanted && causes.length === 0 && !isRollingOut)
      return isNew ? finding({ kind: 'notActedUpon', subject }) : tooNew;
    const withEnough: Statement = isRollingOut
      ? { kind: 'isRenewed', subject, wanted, renewed: updated }
      : { kind: 'oneMoreFails', subject };
    return finding(
      ready < wanted ? { kind: 'wantsPods', subject, wanted, ready } : withEnough,
      ...(causes.length > 0 ? causes : [whyNoController(context, object.kind ?? '') ?? tooNew ?? stopping ?? input()]),
    );
  });
}

/** While a node's pressure lasts, the pod that it has evicted tells more than the successor that waits. */
function evictedFirst(findings: readonly Finding[]): readonly Finding[] {
  const isEvicted = ({ kind, because }: Finding) => kind === 'podWaits' && because[0]?.kind === 'nodePressure';
  return [...findings.filter(isEvicted), ...findings.filter((each) => !isEvicted(each))];
}

/** Whether a pod is of an earlier revision of a Deployment. Its error may be one that the user has already fixed. */
function isSuperseded({ state }: Investigation, { metadata }: Pod, workload: KubeObject): boolean {
  const set = objectNamed(state, `replicaset/${metadata.namespace}/${metadata.ownerReferences?.[0]?.name}`);
  const revisionOf = (object: KubeObject) => object.metadata.annotations?.['deployment.kubernetes.io/revision'];
  return workload.kind === 'Deployment' && set !== undefined && revisionOf(set) !== revisionOf(workload);
}

/** Whether its ReplicaSet lacks ready pods. During a rollout, the Deployment may still have enough old ones. */
function isMissed({ state }: Investigation, { metadata }: Pod): boolean {
  const set = objectNamed(state, `replicaset/${metadata.namespace}/${metadata.ownerReferences?.[0]?.name}`);
  return integer(set, 'status', 'readyReplicas') < integer(set, 'spec', 'replicas');
}

function pausing(context: Investigation, { metadata: { namespace = '', name } }: KubeObject): Finding | undefined {
  return lastChangeToObject(context, { resource: 'deployments', namespace, name, field: 'paused' });
}

function whyNotAvailable(context: Investigation, workload: Workload, ready: number): Finding | undefined {
  const { spec: { minReadySeconds = 0 } = {}, status = {} } = workload;
  if (minReadySeconds === 0 || (status.availableReplicas ?? status.numberAvailable ?? 0) >= ready) return undefined;
  return finding({ kind: 'provesItself', subject: refTo(context, workload), seconds: minReadySeconds });
}

/** How many pods a rollout replaces by itself. */
function toUpdate({ spec }: Workload, wanted: number): number {
  const { type, rollingUpdate } = spec?.updateStrategy ?? {};
  return type === 'OnDelete' ? 0 : wanted - (rollingUpdate?.partition ?? 0);
}

/** Selectors may overlap, so a pod with the right labels can belong to another workload. */
function belongsToOtherWorkload(context: Investigation, { metadata }: KubeObject, workload: KubeObject): boolean {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller === true);
  if (owner === undefined || owner.uid === workload.metadata.uid) return false;
  const set =
    owner.kind === 'ReplicaSet'
      ? objectNamed(context.state, `replicaset/${metadata.namespace}/${owner.name}`)
      : undefined;
  return set === undefined || belongsToOtherWorkload(context, set, workload);
}

/** The controller manager does not work, or the controller of this kind is switched off. */
function whyNoController(context: Investigation, kind: string): Finding | undefined {
  const names = kind === 'Deployment' ? 'deployment|replicaset' : kind.toLowerCase();
  const among = steadyRegex(`^(${names})-controller$`);
  return (
    whyNoInstance(context, 'kube-controller-manager') ?? whySwitchedOff(context, among) ?? whyWriteFails(context, among)
  );
}

/** The error if a quota or admission plugin rejects the pods, from the ReplicaSet's ReplicaFailure condition. */
function refusal(context: Investigation, workload: Workload): string | undefined {
  const sets = objectsOf(context.state, 'replicasets', workload.metadata.namespace) as Workload[];
  const own = sets.filter(({ metadata }) => metadata.ownerReferences?.some(({ uid }) => uid === workload.metadata.uid));
  return [...own, workload].flatMap((each) =>
    (each.status?.conditions ?? [])
      .filter(({ type, status }) => type === 'ReplicaFailure' && status === 'True')
      // The condition keeps the first error.
      .map(({ message }) => failedCreation(context, each) ?? message),
  )[0];
}

function podsOf({ state }: Investigation, namespace: string, selector: ReturnType<typeof selectorOf>): Pod[] {
  return (objectsOf(state, 'pods', namespace) as Pod[]).filter(({ metadata }) =>
    matchesSelector(selector, metadata.labels),
  );
}

/** @returns undefined if it has ready pods and every node has rules for them */
export function whyService(context: Investigation, service: Service): Finding | undefined {
  const { namespace = '', name } = service.metadata;
  const subject = refTo(context, service);
  const key = `service ${namespace}/${name}`;
  const found = once(context, key, () => {
    const selector = selectorOfMap(service.spec.selector);
    if (namespace === 'default' && name === 'kubernetes') return whyNoServerThere(context, service);
    if (service.spec.type === 'ExternalName') return whyNoTarget(context, service);
    const pending = whyNoBalancer(context, service);
    if (pending !== undefined) return pending;
    if (Object.keys(service.spec.selector ?? {}).length === 0) return whyNoEndpoints(context, service);
    const pods = podsOf(context, namespace, selector);
    const input = lastChangeToObject(context, { resource: 'services', namespace, name });
    if (pods.length === 0)
      return finding(
        { kind: 'selectsNobody', subject, selector: formatSelector(selector) },
        whyNoPods(context, namespace, selector) ??
          latest(
            input,
            deletion(context, namespace),
            relabelling(context, service),
            lastNamespaceDeletion(context, namespace),
          ),
      );
    const ready = pods.filter((pod) => isTrue(pod, 'Ready'));
    if (ready.length === 0)
      return finding({ kind: 'noReadyPods', subject }, ...distinct(examineEach(pods, (pod) => whyPod(context, pod))));
    return deepest(
      whyNoRules(context, subject),
      whyStale(context, service, ready),
      whyNobodyListens(context, service, ready),
      whyStrayPod(context, service),
      whyWrongProtocol(context, service),
      whyShutOut(context, subject, destinationsOf(context, service)),
      whyNoLocalEndpoints(context, service, ready),
      whyAddressUnanswered(context, service),
      askAddonsAbout(context, service),
    );
  });
  // The question has come from its own pod, whose answer is not known yet.
  if (found?.kind === 'noReadyPods' && found.because.length === 0) context.known.delete(key);
  return found;
}

/** An ExternalName Service ignores its selector. Only names inside the cluster can be checked. */
function whyNoTarget(context: Investigation, service: Service): Finding | undefined {
  if (isIpv4(service.spec.externalName ?? ''))
    return finding({ kind: 'addressAsName', subject: refTo(context, service) }, lastChangeToOwner(context, service));
  const [, name, namespace] = /^([^.]+)\.([^.]+)\.svc\.cluster\.local\.?$/.exec(service.spec.externalName ?? '') ?? [];
  if (name === undefined || namespace === undefined) return undefined;
  return whyBackend(context, service, { namespace, name });
}

/** Explains the Service to which an object refers: it is missing, or does not work. */
export function whyBackend(
  context: Investigation,
  object: KubeObject,
  { namespace, name, port }: { readonly namespace: string; readonly name: string; readonly port?: number },
): Finding | undefined {
  const service = objectNamed(context.state, `service/${namespace}/${name}`) as Service | undefined;
  const takesAnyPort = port === undefined || service?.spec.type === 'ExternalName';
  if (service !== undefined && (takesAnyPort || service.spec.ports?.some((each) => each.port === port)))
    return whyService(context, service);
  return finding(
    {
      kind: 'routeToNowhere',
      subject: refTo(context, object),
      target: `service/${namespace === (object.metadata.namespace ?? namespace) ? '' : `${namespace}/`}${name}`,
      port: service && String(port),
    },
    latest(
      lastChangeToObject(context, { resource: 'services', namespace, name }),
      lastNamespaceDeletion(context, namespace),
      lastChangeToOwner(context, object),
    ),
  );
}

/** A Service without a selector needs EndpointSlices that somebody else writes. */
function whyNoEndpoints(context: Investigation, service: Service): Finding | undefined {
  const { namespace = '', name } = service.metadata;
  const slices = slicesOf(context, namespace, name);
  if (slices.length === 0)
    return finding({ kind: 'noSelector', subject: refTo(context, service) }, lastChangeToOwner(context, service));
  const unmatched = whyPortUnmatched(context, service, slices);
  if (unmatched !== undefined) return unmatched;
  const addresses = slices.flatMap(addressesIn);
  const isServed = (address: string) =>
    [...context.state.listeners.keys()].some((key) => key === address || key.endsWith(`/${address}`));
  const input = latest(...slices.map((slice) => lastChangeToOwner(context, slice)));
  if (input === undefined || addresses.length === 0 || addresses.some(isServed)) return undefined;
  return finding({ kind: 'deadEndpoints', subject: refTo(context, service), addresses: addresses.join(', ') }, input);
}

/** Deleting a namespace deletes everything in it. */
export function lastNamespaceDeletion(context: Investigation, name: string): Finding | undefined {
  return lastChangeToObject(context, { resource: 'namespaces', namespace: name, name, isDeletion: true });
}

/** The newest deletion of a workload that could have created such pods. */
function deletion(context: Investigation, namespace: string): Finding | undefined {
  const podOwners = ['deployments', 'statefulsets', 'daemonsets', 'replicasets', 'pods'];
  return latest(...podOwners.map((resource) => lastChangeToObject(context, { resource, namespace, isDeletion: true })));
}

/** The newest change of a pod's label that the Service selects by. */
function relabelling(context: Investigation, { metadata: { namespace = '' }, spec }: Service): Finding | undefined {
  const keys = Object.keys(spec.selector ?? {});
  return latest(...keys.map((field) => lastChangeToObject(context, { resource: 'pods', namespace, field })));
}

/** Explains missing pods by the workload whose template matches the selector. */
function whyNoPods(
  context: Investigation,
  namespace: string,
  selector: ReturnType<typeof selectorOf>,
): Finding | undefined {
  for (const kind of ['deployments', 'statefulsets', 'daemonsets'] as const) {
    for (const workload of objectsOf(context.state, kind, namespace)) {
      const { spec } = workload as KubeObject & {
        spec?: { template?: { metadata?: { labels?: Record<string, string> } } };
      };
      if (matchesSelector(selector, spec?.template?.metadata?.labels)) return whyWorkload(context, workload);
    }
  }
  return undefined;
}

/** The endpoints do not match the Ready pods. */
function whyStale(context: Investigation, { metadata }: Service, ready: readonly Pod[]): Finding | undefined {
  const slices = slicesOf(context, metadata.namespace ?? '', metadata.name);
  const known = new Set(slices.flatMap(({ endpoints }) => (endpoints ?? []).flatMap(({ addresses }) => addresses)));
  if (ready.every(({ status }) => status?.podIPs?.some(({ ip }) => known.has(ip)))) return undefined;
  return finding(
    { kind: 'staleEndpoints', subject: objectRef('Service', metadata.namespace, metadata.name) },
    whyNoController(context, 'EndpointSlice'),
  );
}

function slicesOf({ state }: Investigation, namespace: string, service: string): EndpointSlice[] {
  return objectsOf(state, 'endpointslices', namespace).filter(
    ({ metadata: { labels } }) => labels?.['kubernetes.io/service-name'] === service,
  ) as EndpointSlice[];
}
