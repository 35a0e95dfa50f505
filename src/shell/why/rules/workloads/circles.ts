/** Finds pods that wait for each other, or for themselves: each needs an address that works only once the next one is ready. */

import { isOver, isTrue } from '../../../../sim/cluster/observe/objects.ts';
import type { Way } from '../../../../sim/cluster/observe/requests/ways.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { objectRef, type Ref } from '../../../../sim/diagnosis/refs.ts';
import { matchesSelector, selectorOfMap } from '../../../../sim/k8s/api/selector.ts';
import type { Pod, Service, StatefulSet } from '../../../../sim/k8s/api/types.ts';
import { type Finding, finding, type Investigation, remark, type Statement } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { allStatuses } from '../../readers/containers.ts';
import { logOf } from '../../readers/logs.ts';
import { lastChangeToOwner, lastWarning } from '../../readers/owners.ts';
import { serviceNamed } from '../../readers/places.ts';
import { portsOf } from '../../readers/ports.ts';
import { failingCalls } from '../requests/causes.ts';
import { mentions } from '../requests/settings.ts';
import { orderedSetOf } from './stateful-sets.ts';

/** One step of a circle. */
interface Wait {
  readonly service: Service;
  /** The Service or the missing pod that stands between the two pods. */
  readonly through?: Ref;
  readonly awaited: Pod;
  /** Why the address depends on the readiness of that pod. */
  readonly reasons: readonly Statement[];
}

const MAX_PODS = 12;

/** @param said  what the pod and its probes have written */
export function whyCircle(context: Investigation, pod: Pod, said: string): Finding | undefined {
  const calls = failingCalls(context);
  const seen = new Set([pod.metadata.uid]);
  const wayBack = (from: Pod): readonly Wait[] => {
    const waits = hostsNeededBy(context, from, calls, from === pod ? said : '').flatMap((host) =>
      waitsAt(context, from, host),
    );
    const last = waits.find(({ awaited }) => awaited.metadata.uid === pod.metadata.uid);
    if (last !== undefined) return [last];
    for (const wait of waits) {
      if (seen.has(wait.awaited.metadata.uid) || seen.size >= MAX_PODS) continue;
      seen.add(wait.awaited.metadata.uid);
      const rest = wayBack(wait.awaited);
      if (rest.length > 0) return [wait, ...rest];
    }
    return [];
  };
  const circle = wayBack(pod);
  const [first] = circle;
  if (first === undefined) return undefined;
  const steps = circle.flatMap(({ through, awaited }) => [through ?? [], refTo(context, awaited)].flat());
  const change = latest(
    ...circle.flatMap(({ service, awaited }) => [service, awaited]).map((each) => lastChangeToOwner(context, each)),
  );
  return finding(
    { kind: 'waitsInCircle', subject: refTo(context, pod), steps },
    ...first.reasons.map((reason, i) => (i === 0 ? finding(reason, change) : remark(reason))),
  );
}

/** Any pod that is not ready fails to reach its own Service, so a call counts only if the pod's failure can come from it. */
function hostsNeededBy(context: Investigation, pod: Pod, calls: readonly Way[], said: string): readonly string[] {
  const { namespace, name } = pod.metadata;
  const probes = pod.spec.containers.flatMap(({ readinessProbe, startupProbe }) => [readinessProbe, startupProbe]);
  const commands = probes.flatMap((probe) => probe?.exec?.command ?? []).join(' ');
  const warning = lastWarning(context, pod);
  if (PROBE_IS_WRONG.test(warning)) return [];
  const ended = allStatuses(pod).find(({ ready, lastState }) => ready !== true && lastState?.terminated);
  const lastWords = ended && logOf(context, pod, ended.name).slice(-LAST_LINES).join(' ');
  // A server that listens has got past its start, so a refused probe calls the wrong port.
  if (/dial tcp/.test(warning) && portsOf(context, pod).length > 0) return [];
  const called = calls
    .filter(({ from }) => from.pod?.namespace === namespace && from.pod?.name === name)
    .filter(
      (way) => !lastWords || [way.ip, way.name?.name.split('.')[0] ?? ''].some((host) => mentions(lastWords, host)),
    )
    .map((way) => way.name?.name ?? way.ip);
  // A probe that times out leaves no failed call. A word without a dot may be the name of a Service by chance.
  const written = `${commands} ${said}`.split(/[^\w.-]+/).filter((word) => /^[a-z][\w-]*-\d+\.\w/.test(word));
  // The pod's /etc/hosts has its own full name.
  const ownName = `${pod.spec.hostname}.${pod.spec.subdomain}.${namespace}.svc.cluster.local`;
  return [...new Set([...called, ...(ended ? [] : written)])].filter((host) => host !== ownName);
}

const PROBE_IS_WRONG = /statuscode: 4\d\d|executable file not found|: not found/;
const LAST_LINES = 3;

/** The pods that must become ready before this name or address works. */
function waitsAt(context: Investigation, { metadata }: Pod, host: string): readonly Wait[] {
  const name = host.replace(/\.(svc|cluster\.local)(\..*)?$/, '');
  const services = context.objects<Service>('services');
  const service =
    services.find(({ spec }) => spec.clusterIP === host) ?? serviceNamed(services, name, metadata.namespace ?? '');
  if (service?.spec.selector === undefined) return [];
  const subject = refTo(context, service);
  const selector = selectorOfMap(service.spec.selector);
  const pods = context
    .objects<Pod>('pods')
    .filter((pod) => pod.metadata.namespace === subject.namespace && !isOver(pod))
    .filter((pod) => matchesSelector(selector, pod.metadata.labels));
  const unready = pods.filter((pod) => !isTrue(pod, 'Ready'));
  const isHeadless = service.spec.clusterIP === 'None';
  const hides = (pod: Ref): readonly Statement[] => {
    if (service.spec.publishNotReadyAddresses === true) return [];
    return [isHeadless ? { kind: 'unpublished', subject, pod } : { kind: 'onlyReadyPods', subject }];
  };
  const [label = ''] = name.split('.');
  const waitFor = (awaited: Pod): Wait | undefined => {
    const wait = { service, awaited, reasons: hides(refTo(context, awaited)) };
    if (!isHeadless || label === subject.name)
      return unready.length < pods.length ? undefined : { ...wait, through: subject };
    if (awaited.spec.subdomain !== subject.name) return undefined;
    if (awaited.spec.hostname === label) return wait;
    const set = orderedSetOf(context, awaited);
    if (set === undefined || !comesLater(set, label, awaited) || pods.some(({ spec }) => spec.hostname === label))
      return undefined;
    const pod = objectRef('Pod', subject.namespace, label);
    return {
      ...wait,
      through: pod,
      reasons: [{ kind: 'createsInOrder', subject: refTo(context, set), pod }, ...hides(pod)],
    };
  };
  return unready.flatMap((pod) => waitFor(pod) ?? []).filter(({ reasons }) => reasons.length > 0);
}

/** Whether the StatefulSet will create a pod of this name after that pod. */
function comesLater({ metadata, spec }: StatefulSet, name: string, pod: Pod): boolean {
  const ordinalOf = (each: string) => Number(each.split('-').at(-1));
  const ordinal = ordinalOf(name);
  const end = (spec.ordinals?.start ?? 0) + (spec.replicas ?? 1);
  return name === `${metadata.name}-${ordinal}` && ordinal > ordinalOf(pod.metadata.name) && ordinal < end;
}
