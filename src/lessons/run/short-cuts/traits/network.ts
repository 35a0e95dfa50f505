/** The traits of the network: which connections the policies refuse, and which workloads can be reached from outside. */
import { compare } from '../../../../shell/why/rules/network/nearest-rule.ts';
import { customObjects, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import { type Direction, directionsOf } from '../../../../sim/k8s/api/kinds/network/networkpolicies.ts';
import { matchesSelector, selectorOf, selectorOfMap } from '../../../../sim/k8s/api/selector.ts';
import type { NetworkPolicy, Pod, Service } from '../../../../sim/k8s/api/types.ts';
import { objects, text } from '../../../../sim/lib/fields.ts';
import { risk, safeguard, type Trait, type Workload } from './trait.ts';

/** No system has a workload there. */
const OTHER_NAMESPACE = 'kube-public';
const INTERNET_ADDRESS = '203.0.113.1';
const ANY_PORT = 443;
const POD_NAME = 'statefulset.kubernetes.io/pod-name';
const REVISION_LABELS = ['pod-template-hash', 'controller-revision-hash'];
const ADDED_LABELS = [...REVISION_LABELS, POD_NAME, 'apps.kubernetes.io/pod-index', 'pod-template-generation'];

/** One end of a connection. Policies are held against pod templates, so it does not matter which pods run at the moment. */
interface End {
  readonly key: string;
  /** Undefined for any other pod. */
  readonly name: string | undefined;
  readonly pod: Pod;
}

export function networkTraits(state: KernelState, workloads: readonly Workload[]): Trait[] {
  return [...refusals(state, workloads), ...exposure(state, workloads)];
}

function refusals(state: KernelState, workloads: readonly Workload[]): Trait[] {
  const policies = objectsOf(state, 'networkpolicies') as NetworkPolicy[];
  const podIP = text(objectsOf(state, 'nodes').at(-1), 'spec', 'podCIDR').replace(/\/.*/, '');
  const stranger = (namespace: string): End => ({
    key: namespace,
    name: undefined,
    pod: {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: '', namespace },
      spec: { containers: [] },
      status: { podIP },
    },
  });
  const ends = workloads.map(({ object, namespace, key, name, pod: spec }): End => {
    const { pod } = stranger(namespace);
    const metadata = { ...pod.metadata, labels: object.spec.template.metadata?.labels ?? {} };
    return { key, name, pod: { ...pod, metadata, spec } };
  });
  const namespaces = new Set(policies.map(({ metadata }) => metadata.namespace ?? ''));
  const far = stranger(OTHER_NAMESPACE);
  const all = [...ends, ...[...namespaces].map(stranger), far];
  const internet = { ...far.pod, status: { podIP: INTERNET_ADDRESS } };
  return all.flatMap((own) => {
    const refuses = refuser(state, policies, own.pod);
    const declared = own.pod.spec.containers.flatMap(({ ports = [] }) => ports.map((port) => port.containerPort));
    const incoming = (declared.length > 0 ? declared : [ANY_PORT]).flatMap((port) =>
      all
        .filter((from) => from !== own && refuses('ingress', from.pod, port))
        .map((from) =>
          safeguard('openNetwork', `${from.key} ${own.key} ${port}`, (words) => words.connects(from.name, own.name)),
        ),
    );
    const staysIn = refuses('egress', far.pod, ANY_PORT) && refuses('egress', internet, ANY_PORT);
    const outgoing = safeguard('openNetwork', `${own.key} out`, (words) => words.connectsOut(own.name));
    return staysIn ? [...incoming, outgoing] : incoming;
  });
}

/** Whether the policies of a pod refuse a connection from or to another one. */
function refuser(state: KernelState, policies: readonly NetworkPolicy[], own: Pod) {
  const selecting = policies.filter(
    ({ metadata, spec }) =>
      metadata.namespace === own.metadata.namespace &&
      matchesSelector(selectorOf(spec.podSelector ?? {}), own.metadata.labels),
  );
  return (direction: Direction, other: Pod, port: number) => {
    const limiting = selecting.filter((policy) => directionsOf(policy).includes(direction));
    const to = { pod: direction === 'ingress' ? own : other, port, protocol: 'TCP' };
    const comparisons = limiting.flatMap((policy) => compare({ state }, policy, direction, other, to));
    return limiting.length > 0 && comparisons.every(({ mismatches }) => mismatches.length > 0);
  };
}

/** `kubectl expose pod` also copies the labels that the controller has added to the template's. */
function leadsTo(selector: Readonly<Record<string, string>>, { metadata, spec }: Workload['object']): boolean {
  const own = Object.entries(selector).filter(([label]) => !ADDED_LABELS.includes(label));
  // A StatefulSet names each pod after itself and an ordinal, and the pod need not exist now.
  const statefulSet = selector[POD_NAME]?.replace(/-\d+$/, '');
  const isMeant = statefulSet === undefined ? own.length > 0 : statefulSet === metadata.name;
  return isMeant && matchesSelector(selectorOfMap(Object.fromEntries(own)), spec.template.metadata?.labels);
}

function exposure(state: KernelState, workloads: readonly Workload[]): Trait[] {
  const routed = routedServices(state);
  return workloads.flatMap(({ object, namespace, key, name }) => {
    const services = (objectsOf(state, 'services', namespace) as Service[]).filter(
      ({ spec }) => spec.selector && leadsTo(spec.selector, object),
    );
    const ofOneRevision = services.find(({ spec }) => REVISION_LABELS.some((label) => spec.selector?.[label]));
    const isOpen = services.some(
      ({ spec }) => spec.type === 'NodePort' || spec.type === 'LoadBalancer' || (spec.externalIPs ?? []).length > 0,
    );
    const isRouted = services.some(({ metadata }) => routed.has(`${namespace}/${metadata.name}`));
    const ignoresProbe = services.some(({ spec }) => spec.publishNotReadyAddresses);
    return [
      safeguard('openNetwork', `${key} service`, (words) => words.exposed(name), Number(!isOpen)),
      safeguard('openNetwork', `${key} route`, (words) => words.routed(name), Number(!isRouted)),
      ...(ofOneRevision
        ? [risk('pinnedAddress', `${key} revision`, (words) => words.oneRevision(ofOneRevision.metadata.name, name))]
        : []),
      ...(ignoresProbe ? [risk('noProbe', key, (words) => words.ignoresProbe(name))] : []),
    ];
  });
}

/** `shop/web`: the backends of Ingresses and HTTPRoutes. */
function routedServices(state: KernelState): Set<string> {
  const routes = [...objectsOf(state, 'ingresses'), ...customObjects(state, 'httproutes')];
  return new Set(
    routes.flatMap((route) => {
      const ofRules = objects(route, 'spec', 'rules').flatMap((rule) => [
        ...objects(rule, 'http', 'paths').map((path) => text(path, 'backend', 'service', 'name')),
        ...objects(rule, 'backendRefs').map((backend) => text(backend, 'name')),
      ]);
      const names = [text(route, 'spec', 'defaultBackend', 'service', 'name'), ...ofRules];
      return names.map((name) => `${route.metadata.namespace}/${name}`);
    }),
  );
}
