/** Explains why a workload lacks pods, and why a Service is unreachable. */

import { formatSelector, matchesSelector, selectorOf, selectorOfMap } from '../sim/api/selector.ts';
import type { EndpointSlice, KubeObject, LabelSelector, Pod, Service } from '../sim/api/types.ts';
import { objectNamed, objectsOf } from '../sim/observe.ts';
import { whyNobodyAnswers } from './announcements.ts';
import { whyNoBalancer, whyNoRecord } from './cloud.ts';
import { whyNoInstance, whyPart, whySwitchedOff } from './components.ts';
import { type Case, distinct, type Finding, finding, machinesOf, once } from './finding.ts';
import { whyNoTable } from './machines.ts';
import { inputOnOwner } from './owners.ts';
import { inputOnObject, latest } from './past-inputs.ts';
import { whyPod } from './pods.ts';
import { whyShutOut } from './policies.ts';
import { destinationsOf, whyClosed, whyNobodyListens, whyNoServerThere, whyWrongProtocol } from './services.ts';

/** Common fields of Deployments, ReplicaSets, StatefulSets and DaemonSets. */
interface Workload extends KubeObject {
  readonly spec?: { readonly replicas?: number; readonly selector?: LabelSelector; readonly paused?: boolean };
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
    if (wanted === 0) return finding((words) => words.wantsNone(subject), input());
    const refused = refusal(the, workload);
    if (refused !== undefined) {
      return finding((words) => words.podsRefused(subject, refused), inputOnGuard(the, refused, namespace) ?? input());
    }
    const pods = podsOf(the, namespace, selectorOf(spec.selector)).filter((pod) => !isOfOther(the, pod, object));
    // Evicted pods stay in the list, but others have taken their place.
    const current = ready >= wanted ? pods.filter(({ status }) => status?.phase !== 'Failed') : pods;
    const causes = distinct(current.map((pod) => whyPod(the, pod)));
    const isRollingOut = status.updatedReplicas !== undefined && status.updatedReplicas < wanted;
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
  return whyNoInstance(the, 'kube-controller-manager') ?? whySwitchedOff(the, new RegExp(`^(${names})-controller$`));
}

/** The error if a quota or admission plugin rejects the pods, from the ReplicaSet's ReplicaFailure condition. */
function refusal(the: Case, workload: Workload): string | undefined {
  const sets = objectsOf(the.state, 'replicasets', workload.metadata.namespace) as Workload[];
  const own = sets.filter(({ metadata }) => metadata.ownerReferences?.some(({ uid }) => uid === workload.metadata.uid));
  return [workload, ...own]
    .flatMap(({ status }) => status?.conditions ?? [])
    .find(({ type, status }) => type === 'ReplicaFailure' && status === 'True')?.message;
}

/** The newest input on the quota or webhook that rejects pods. */
function inputOnGuard(the: Case, refused: string, namespace: string): Finding | undefined {
  const quota = /exceeded quota: ([^,]+),/.exec(refused)?.[1];
  if (quota !== undefined) return inputOnObject(the, { resource: 'resourcequotas', namespace, name: quota });
  const webhook = /(?:failed calling|admission) webhook "([^"]+)"/.exec(refused)?.[1];
  if (webhook === undefined) return undefined;
  const kinds = ['validatingwebhookconfigurations', 'mutatingwebhookconfigurations'];
  const inputs = kinds.flatMap((resource) =>
    objectsOf(the.state, resource)
      .filter((each) => JSON.stringify(each).includes(`"name":"${webhook}"`))
      .map(({ metadata }) => inputOnObject(the, { resource, namespace: '', name: metadata.name })),
  );
  return latest(...inputs);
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
    const pending = whyNoBalancer(the, service);
    if (pending !== undefined) return pending;
    if (Object.keys(service.spec.selector ?? {}).length === 0) return whyNoEndpoints(the, service);
    const pods = podsOf(the, namespace, selector);
    const input = inputOnObject(the, { resource: 'services', namespace, name });
    if (pods.length === 0)
      return finding(
        (words) => words.selectsNobody(subject, formatSelector(selector)),
        whyNoPods(the, namespace, selector) ??
          latest(input, deletion(the, namespace), inputOnNamespace(the, namespace)),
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
      whyWrongProtocol(the, service) ??
      whyShutOut(the, subject, destinationsOf(the, service)) ??
      whyClosed(the, service, ready) ??
      whyNobodyAnswers(the, service) ??
      whyNoRecord(the, service)
    );
  });
}

/** A Service without a selector needs EndpointSlices that somebody else writes. */
function whyNoEndpoints(the: Case, service: Service): Finding | undefined {
  const { namespace = '', name } = service.metadata;
  if (service.spec.type === 'ExternalName' || slicesOf(the, namespace, name).length > 0) return undefined;
  return finding((words) => words.noSelector(`service/${name}`), inputOnOwner(the, service));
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
  if (ready.every(({ status }) => known.has(status?.podIP ?? ''))) return undefined;
  return finding((words) => words.staleEndpoints(`service/${metadata.name}`), whyNoController(the, 'EndpointSlice'));
}

function slicesOf({ state }: Case, namespace: string, service: string): EndpointSlice[] {
  return objectsOf(state, 'endpointslices', namespace).filter(
    ({ metadata: { labels } }) => labels?.['kubernetes.io/service-name'] === service,
  ) as EndpointSlice[];
}

function whyNoRules(the: Case, subject: string): Finding | undefined {
  const nodes = machinesOf(the)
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
