/**
 * DNS, kube-proxy and metrics-server must really work in a copy. The dump's pods keep their identity and their place, but run the simulated
 * programs where their own would not work. If the dump has no DNS or kube-proxy, kubeadm adds them.
 */

import { corednsObjects } from '../../addons/coredns/manifest.ts';
import { metricsServerObjects } from '../../addons/metrics-server/manifest.ts';
import { decodeObject } from '../../k8s/api/encoding/decode.ts';
import { mustKindOf } from '../../k8s/api/kinds.ts';
import { podQuantities } from '../../k8s/api/pods/pod-resources.ts';
import type { Deployment, KubeObject, PodSpec, Service, StringMap } from '../../k8s/api/types.ts';
import { withTokenVolume } from '../../k8s/apiserver/admit/service-account-admission.ts';
import { at, withField } from '../../lib/fields.ts';
import { configurationOf, dnsOf } from '../bootstrap/configuration.ts';
import { kubeProxyObjects } from '../bootstrap/kube-proxy.ts';
import { registryOf } from '../programs.ts';
import { controlPlaneEndpoint } from '../spec/hosts.ts';
import type { ClusterSpec } from '../spec/spec.ts';
import {
  addMissing,
  asStored,
  type Dump,
  find,
  note,
  type PodSource,
  podSources,
  put,
  TEMPLATE_PATHS,
} from './dump.ts';
import { clusterIpsOf } from './ranges.ts';
import { DNS_INDEX, freeAddresses, withAddress } from './services.ts';
import { retarget, servicesOf } from './system-services.ts';

export type SystemApp = 'kube-dns' | 'kube-proxy' | 'metrics-server';

/** Distributions and charts name their pods with different labels. */
const NAME_LABELS = ['k8s-app', 'component', 'app.kubernetes.io/name', 'app'];
const APPS: ReadonlyMap<string | undefined, SystemApp> = new Map([
  ['coredns', 'kube-dns'],
  ['kube-dns', 'kube-dns'],
  ['kube-proxy', 'kube-proxy'],
  ['metrics-server', 'metrics-server'],
  ['rke2-metrics-server', 'metrics-server'],
]);

type Labelled = Pick<PodSource, 'namespace' | 'metadata'>;

export function systemAppOf(source: Labelled): SystemApp | undefined {
  return APPS.get(Object.values(nameLabelOf(source))[0]);
}

/** The label by which a pod belongs to a system app; empty for other pods. */
function nameLabelOf({ namespace, metadata }: Labelled): StringMap {
  const label = Object.entries(metadata?.labels ?? {}).find(
    ([key, value]) => NAME_LABELS.includes(key) && APPS.has(value),
  );
  return namespace === 'kube-system' && label !== undefined ? Object.fromEntries([label]) : {};
}

/**
 * @param failed  apps whose own programs did not work in a trial
 * @returns       the add-ons that kubeadm has to install, and the address of DNS
 */
export function runSystemPods(
  dump: Dump,
  spec: ClusterSpec,
  failed: ReadonlySet<string>,
): { readonly addons: ClusterSpec['addons']; readonly dnsIp: string } {
  const cluster = configurationOf(spec);
  const coredns = corednsObjects(dnsOf(cluster), 2);
  const dnsIp = dnsAddress(dump, serviceIn(coredns)!, spec.cidrs.services);
  const hasDns = takeOver(dump, 'kube-dns', coredns, failed.has('kube-dns'));
  const proxy = kubeProxyObjects(cluster, controlPlaneEndpoint(spec));
  const hasProxy = takeOver(dump, 'kube-proxy', proxy, failed.has('kube-proxy'));
  if (!hasDns) note(dump, 'systemPods', 'coredns');
  if (!hasProxy) note(dump, 'systemPods', 'kube-proxy');
  // Its own flags may expect certificates that the simulated kubelets lack.
  const metrics = metricsServerObjects(true);
  if (takeOver(dump, 'metrics-server', metrics, true))
    addMissing(dump, selecting(dump, 'metrics-server', serviceIn(metrics)!));
  return { addons: { coredns: hasDns ? false : { replicas: 2 }, kubeProxy: !hasProxy }, dnsIp };
}

/** Adds the Service of DNS if the dump has none. Its usual address may be taken, as by OpenShift's own DNS. */
function dnsAddress(dump: Dump, ours: Service, range: string): string {
  const isDns = ({ spec }: Service) => spec.clusterIP !== 'None' && spec.ports?.some(({ port }) => port === 53);
  const service =
    find<Service>(dump, 'Service', 'kube-system/kube-dns') ??
    servicesOf(dump, sourcesOf(dump, 'kube-dns')).find(isDns) ??
    withAddress(selecting(dump, 'kube-dns', ours), undefined);
  const [ip = freeAddresses(dump, range, DNS_INDEX).next().value] = clusterIpsOf(service);
  put(dump, asStored(withAddress(service, ip), dump.takenMs));
  return ip;
}

/** Our Service, with a selector for the dump's pods. */
function selecting(dump: Dump, app: SystemApp, ours: Service): Service {
  const [source] = sourcesOf(dump, app);
  return source === undefined ? ours : { ...ours, spec: { ...ours.spec, selector: nameLabelOf(source) } };
}

function serviceIn(manifests: readonly KubeObject[]): Service | undefined {
  return manifests.find((object): object is Service => object.kind === 'Service');
}

/** Without old ReplicaSets. With our container they would equal the current one, and the Deployment would go back to the oldest. */
function sourcesOf(dump: Dump, app: SystemApp): PodSource[] {
  const isOld = ({ object }: PodSource) => object.kind === 'ReplicaSet' && at(object, 'spec', 'replicas') === 0;
  return podSources(dump).filter((source) => systemAppOf(source) === app && !isOld(source));
}

/** @param manifests  the app as kubeadm installs it @returns false if the dump does not have the app */
function takeOver(dump: Dump, app: SystemApp, manifests: readonly KubeObject[], mustReplace: boolean): boolean {
  const sources = sourcesOf(dump, app);
  if (sources.length === 0) return false;
  const workload = manifests.find(({ kind }) => kind in TEMPLATE_PATHS) as Deployment;
  const service = serviceIn(manifests);
  const ours = workload.spec.template.spec;
  const isKubeadms = ({ spec }: PodSource) =>
    spec.containers.every(({ image = '' }) => image.startsWith('registry.k8s.io/') && registryOf().lookUp(image).ok) &&
    spec.serviceAccountName === ours.serviceAccountName;
  const isReplaced = mustReplace || !sources.every(isKubeadms);
  for (const object of manifests) {
    if (isReplaced && object.kind === 'ConfigMap') put(dump, asStored(object, dump.takenMs));
    else if (object !== workload && object !== service) addMissing(dump, object);
  }
  if (!isReplaced) return true;
  note(dump, 'systemPrograms', workload.metadata.name);
  if (service !== undefined) retarget(dump, servicesOf(dump, sources), service);
  for (const source of sources) put(dump, withProgram(source, ours));
  return true;
}

/** The pod or workload with our container, which requests what all of its own containers did. */
function withProgram({ object, spec, pod }: PodSource, ours: PodSpec): KubeObject {
  const { initContainers: _init, securityContext: _security, ...placement } = spec;
  const resources = { requests: podQuantities(spec, 'requests') };
  const own: PodSpec = {
    ...placement,
    containers: ours.containers.map((container) => ({ ...container, resources })),
    volumes: ours.volumes,
    serviceAccount: ours.serviceAccountName,
    serviceAccountName: ours.serviceAccountName,
    automountServiceAccountToken: undefined,
    dnsPolicy: ours.dnsPolicy ?? spec.dnsPolicy,
    hostNetwork: ours.hostNetwork,
  };
  const path = [...(TEMPLATE_PATHS[object.kind] ?? []), 'spec'];
  const changed = withField(object, path, pod === undefined ? own : withTokenVolume(own, 'kube-api-access-copy'));
  return mustDecode(changed as KubeObject);
}

/** Decoding gives templates the form in which the API server stores them, so that the controllers find them equal. */
function mustDecode(object: KubeObject): KubeObject {
  const kind = mustKindOf(object);
  const decoded = decodeObject(kind.schema, object);
  if (!decoded.ok) throw new Error(decoded.error);
  return kind.defaults(decoded.value);
}
