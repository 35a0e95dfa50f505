/** Explains a pod that fails because of something it needs: a Service, the API server's token, or an image that is still being pulled. */

import { objectNamed, objectsOf } from '../../cluster/observe/objects.ts';
import { matchesSelector, selectorOfMap } from '../../k8s/api/selector.ts';
import type { Pod, Service } from '../../k8s/api/types.ts';
import { kubeletOf } from '../control-plane/static-pods.ts';
import { type Case, type Finding, finding, machineOfNode, nameOf } from '../finding.ts';
import { whyForbidden, whyNoApi, whyNoLookups } from '../network/policies.ts';
import { destinationsOf } from '../network/services.ts';
import { inputOnServers } from '../past-inputs.ts';
import { inputOnOwner } from './owners.ts';
import { whyUnreachableFrom } from './probes.ts';

/** @param said  the pod's last log lines, and the output of its probes */
export function whyDependency(the: Case, pod: Pod, said: string): Finding | undefined {
  const isLookup = /bad address|resolve host|no such host|NXDOMAIN|host not found/i.test(said);
  const isConnection = /connect|timed? ?out|refused|unreachable|no route|answer|waiting/i.test(said);
  if (!isLookup && !isConnection) return whyNoToken(the, pod, said);
  const cause = servicesNamedBy(the, pod, said)
    .map(
      (service) =>
        the.examine(the, service) ??
        whyForbidden(the, pod, nameOf(service), destinationsOf(the, service)) ??
        (isLookup ? undefined : whyUnreachableFrom(the, pod, service)),
    )
    .find(Boolean);
  return (
    (isLookup ? (whyNoLookups(the, pod) ?? whyNoDns(the, pod) ?? whyOtherNamespace(the, pod, said)) : undefined) ??
    cause
  );
}

/** The Services whose address or name is in the pod's messages, commands or variables, except its own. */
function servicesNamedBy(the: Case, { metadata, spec }: Pod, said: string): readonly Service[] {
  const settings = [...(spec.initContainers ?? []), ...spec.containers].map(
    ({ command, args, env, readinessProbe, livenessProbe }) => [command, args, env, readinessProbe, livenessProbe],
  );
  const words = new Set(
    `${said} ${JSON.stringify(settings)}`.split(/[^\w.-]+/).map((word) => word.replace(/\.svc\b.*/, '')),
  );
  return (objectsOf(the.state, 'services') as Service[]).filter(({ metadata: { name, namespace }, spec: own }) => {
    const isNear = namespace === metadata.namespace;
    if (isNear && own.selector && matchesSelector(selectorOfMap(own.selector), metadata.labels)) return false;
    return words.has(own.clusterIP ?? 'None') || words.has(`${name}.${namespace}`) || (isNear && words.has(name));
  });
}

function whyNoDns(the: Case, pod: Pod): Finding | undefined {
  if (pod.spec.dnsPolicy === 'Default' || (pod.spec.hostNetwork && pod.spec.dnsPolicy === 'ClusterFirst'))
    return finding((words) => words.usesNodeDns(nameOf(pod)), inputOnOwner(the, pod));
  const service = objectNamed(the.state, 'service/kube-system/kube-dns') as Service | undefined;
  const own = pod.spec.dnsPolicy === 'None' ? (pod.spec.dnsConfig?.nameservers ?? []) : [];
  if (own.length > 0 && !own.includes(service?.spec.clusterIP ?? ''))
    return finding((words) => words.usesOwnDns(nameOf(pod), own.join(', ')), inputOnOwner(the, pod));
  return service && the.examine(the, service);
}

/** A short name finds only the Services of the pod's own namespace. */
function whyOtherNamespace(the: Case, pod: Pod, said: string): Finding | undefined {
  const words = said.split(/[^\w.-]+/);
  const services = objectsOf(the.state, 'services').filter(({ metadata }) => words.includes(metadata.name));
  const { name, namespace = '' } = services[0]?.metadata ?? {};
  if (name === undefined || services.some(({ metadata }) => metadata.namespace === pod.metadata.namespace))
    return undefined;
  return finding((words) => words.otherNamespace(name, namespace), inputOnOwner(the, pod));
}

/** The controller manager gives pods the CA, and the API server checks their tokens. @param error  that the pod has logged */
export function whyNoAccess(the: Case, pod: Pod, error: string): Finding | undefined {
  if (error.includes('unknown authority'))
    return inputOnServers(the, /\/(kube-controller-manager\.yaml|pki\/(ca|apiserver)\.crt)$/);
  if (error.includes('Unauthorized')) return inputOnServers(the, /\/(kube-apiserver\.yaml|pki\/sa\.\w+)$/);
  return whyNoApi(the, pod, error);
}

/** The admission plugin ServiceAccount gives a pod its token, unless the pod or its account declines. */
function whyNoToken(the: Case, pod: Pod, said: string): Finding | undefined {
  const { metadata, spec } = pod;
  if (!/serviceaccount|system:anonymous|token/i.test(said)) return undefined;
  if (spec.volumes?.some(({ name }) => name.startsWith('kube-api-access-')) === true) return undefined;
  const account = objectNamed(
    the.state,
    `serviceaccount/${metadata.namespace}/${spec.serviceAccountName ?? 'default'}`,
  );
  const declines =
    spec.automountServiceAccountToken === false
      ? pod
      : account?.['automountServiceAccountToken'] === false
        ? account
        : undefined;
  return finding(
    (words) => words.noServiceAccountToken(nameOf(pod)),
    declines === undefined ? inputOnServers(the, /\/kube-apiserver\.(yaml|service)$/) : inputOnOwner(the, declines),
  );
}

/** By default a kubelet pulls one image at a time. */
export function whyPullWaits(the: Case, pod: Pod): Finding | undefined {
  const host = machineOfNode(the, pod.spec.nodeName);
  const pulls = kubeletOf(the, host)?.pulls ?? [];
  const own = pulls.find(({ waiting }) => waiting.some(({ uid }) => uid === pod.metadata.uid));
  const current = own?.startedAtUs === -1 ? pulls.find(({ startedAtUs }) => startedAtUs >= 0) : own;
  if (own === undefined || current === undefined) return undefined;
  const first = objectsOf(the.state, 'pods').find(({ metadata }) => metadata.uid === current.waiting[0]?.uid);
  return finding(
    (words) => (own === current ? words.pulls(host, own.image) : words.pullWaits(host, current.image)),
    inputOnOwner(the, first ?? pod),
  );
}
