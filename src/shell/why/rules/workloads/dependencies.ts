/** Explains a pod that fails because of something it needs: a Service, the API server's token, its first probe, or an image that is still being pulled. */

import { objectNamed, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { workerOfPod } from '../../../../sim/cluster/observe/processes.ts';
import { machineRef } from '../../../../sim/diagnosis/refs.ts';
import { matchesSelector, selectorOfMap } from '../../../../sim/k8s/api/selector.ts';
import type { Pod, Service } from '../../../../sim/k8s/api/types.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { lastChangeToControlPlaneFile } from '../../changes/past-inputs.ts';
import { deepest } from '../../core/deepest.ts';
import { type Finding, finding, type Investigation, machineOfNode } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';
import { destinationsOf } from '../../readers/ports.ts';
import { dataOf, variablesOf } from '../../readers/variables.ts';
import { kubeletOf } from '../control-plane/static-pods.ts';
import { whyNoDns } from '../network/names.ts';
import { whyForbidden, whyNoApi, whyNoLookups } from '../network/policies.ts';
import { whyUnreachableFrom } from '../network/test-packets.ts';
import { whyCallFails } from '../requests/causes.ts';
import { whyNslookupFails } from '../requests/service-names.ts';

/** @param message  the pod's last log lines, and the output of its probes */
export function whyDependency(context: Investigation, pod: Pod, message: string): Finding | undefined {
  const isLookup = /bad address|resolve host|no such host|NXDOMAIN|host not found/i.test(message);
  const isConnection = /connect|timed? ?out|refused|unreachable|no route|answer|waiting/i.test(message);
  const ofCall = () => whyCallFails(context, pod) ?? whyNslookupFails(context, pod);
  if (!isLookup && !isConnection) return whyNoToken(context, pod, message) ?? ofCall();
  const services = servicesNamedBy(context, pod, message);
  const ofName = isLookup
    ? deepest(whyNoLookups(context, pod), whyNoDns(context, pod, services.length > 0))
    : undefined;
  // A cluster that was opened from a file, or copied, has no record of earlier calls.
  const ofService = (service: Service) =>
    context.examine(context, service) ??
    whyForbidden(context, pod, refTo(context, service), destinationsOf(context, service)) ??
    (isLookup ? undefined : whyUnreachableFrom(context, pod, service));
  // A recorded call is better evidence than a name in the settings, however deep the fault behind that name is.
  return ofName ?? ofCall() ?? deepest(...services.map(ofService)) ?? whyWaiting(context, pod);
}

/** A client waits for a Service that its settings name, and whose pods are not ready. It may hang without a word. */
export function whyWaiting(context: Investigation, pod: Pod): Finding | undefined {
  const named = servicesNamedBy(context, pod, valuesOf(context, pod));
  const unserved = named.filter((service) => destinationsOf(context, service).length === 0);
  return deepest(...unserved.map((service) => context.examine(context, service)));
}

/** The values of a pod's variables and mounted files. */
function valuesOf(context: Investigation, pod: Pod): string {
  const { initContainers = [], containers, volumes = [] } = pod.spec;
  return [
    ...volumes.flatMap(({ configMap, secret }) => dataOf(context, pod, configMap?.name, secret?.secretName)),
    ...[...initContainers, ...containers].flatMap((container) => variablesOf(context, pod, container)),
  ]
    .map(({ value }) => value)
    .join(' ');
}

/** These fixed words name no Service, although one may be called `port` or `http`. */
const JSON_WORDS = /"\w+":|\bnull\b|\b\w+:\/\//g;
const ERROR_WORDS = /\b\w+:\/\/|probe failed|dial (tcp|udp)|connect: |[Cc]onnection refused|i\/o timeout/g;

/** The pod's messages, commands and variables. */
function textOf({ spec }: Pod, message: string): string {
  const settings = [...(spec.initContainers ?? []), ...spec.containers].map(
    ({ command, args, env, readinessProbe, livenessProbe }) => [command, args, env, readinessProbe, livenessProbe],
  );
  return `${message.replace(ERROR_WORDS, ' ')} ${JSON.stringify(settings).replace(JSON_WORDS, ' ')}`;
}

/** The Services whose address or name is in that text, except the pod's own. */
function servicesNamedBy(context: Investigation, pod: Pod, message: string): readonly Service[] {
  const { metadata } = pod;
  const words = new Set(
    textOf(pod, message)
      .split(/[^\w.-]+/)
      .map((word) => word.replace(/\.svc\b.*/, '')),
  );
  return (objectsOf(context.state, 'services') as Service[]).filter(({ metadata: { name, namespace }, spec: own }) => {
    const isNear = namespace === metadata.namespace;
    if (isNear && own.selector && matchesSelector(selectorOfMap(own.selector), metadata.labels)) return false;
    return words.has(own.clusterIP ?? 'None') || words.has(`${name}.${namespace}`) || (isNear && words.has(name));
  });
}

/** The controller manager gives pods the CA, and the API server checks their tokens. @param error  that the pod has logged */
export function whyNoAccess(context: Investigation, pod: Pod, error: string): Finding | undefined {
  if (error.includes('unknown authority'))
    return lastChangeToControlPlaneFile(context, /\/(kube-controller-manager\.yaml|pki\/(ca|apiserver)\.crt)$/);
  if (error.includes('Unauthorized'))
    return lastChangeToControlPlaneFile(context, /\/(kube-apiserver\.yaml|pki\/sa\.\w+)$/);
  return whyNoApi(context, pod, error);
}

/** The admission plugin ServiceAccount gives a pod its token, unless the pod or its account declines. */
function whyNoToken(context: Investigation, pod: Pod, message: string): Finding | undefined {
  const { metadata, spec } = pod;
  if (!/serviceaccount|system:anonymous|token/i.test(message)) return undefined;
  if (spec.volumes?.some(({ name }) => name.startsWith('kube-api-access-')) === true) return undefined;
  const account = objectNamed(
    context.state,
    `serviceaccount/${metadata.namespace}/${spec.serviceAccountName ?? 'default'}`,
  );
  const decliningAccount = account?.['automountServiceAccountToken'] === false ? account : undefined;
  const optedOut = spec.automountServiceAccountToken === false ? pod : decliningAccount;
  return finding(
    { kind: 'noServiceAccountToken', subject: refTo(context, pod) },
    optedOut === undefined
      ? lastChangeToControlPlaneFile(context, /\/kube-apiserver\.(yaml|service)$/)
      : lastChangeToOwner(context, optedOut),
  );
}

/** A probe waits for its initial delay, and then for the next tick of its period. */
export function whyNotProbed(context: Investigation, pod: Pod): Finding | undefined {
  const worker = workerOfPod(kubeletOf(context, machineOfNode(context, pod.spec.nodeName)), pod);
  for (const { name, started, probes } of worker?.containers ?? []) {
    const kind = started ? 'readiness' : 'startup';
    const state = probes.get(kind);
    if (state?.isActive !== true || state.passing !== undefined || state.busy) continue;
    const seconds = Math.max(0, Math.ceil((state.nextTick - context.state.now) / SECOND));
    return finding({ kind: 'awaitsProbe', container: name, probe: kind, seconds });
  }
  return undefined;
}

/** By default a kubelet pulls one image at a time. */
export function whyPullWaits(context: Investigation, pod: Pod): Finding | undefined {
  const host = machineOfNode(context, pod.spec.nodeName);
  const pulls = kubeletOf(context, host)?.pulls ?? [];
  const own = pulls.find(({ waiting }) => waiting.some(({ uid }) => uid === pod.metadata.uid));
  const current = own?.startedAtUs === -1 ? pulls.find(({ startedAtUs }) => startedAtUs >= 0) : own;
  if (own === undefined || current === undefined) return undefined;
  const first = objectsOf(context.state, 'pods').find(({ metadata }) => metadata.uid === current.waiting[0]?.uid);
  return finding(
    own === current
      ? { kind: 'pulls', subject: machineRef(host), image: own.image }
      : { kind: 'pullWaits', subject: machineRef(host), image: current.image },
    lastChangeToOwner(context, first ?? pod),
  );
}
