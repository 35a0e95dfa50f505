/**
 * DNS and kube-proxy must really work in a copy. The dump's pods keep their identity and their place, but run the simulated CoreDNS and
 * kube-proxy where their own programs would not work. If the dump has none, kubeadm adds them.
 */
import { decodeObject } from '../api/decode.ts';
import { mustKindOf } from '../api/kinds.ts';
import { amountTexts, podRequests } from '../api/pod-resources.ts';
import type { Deployment, KubeObject, PodSpec } from '../api/types.ts';
import { withTokenVolume } from '../apiserver/admit/service-account-admission.ts';
import { configurationOf } from '../kubeadm/configuration.ts';
import { corednsObjects } from '../kubeadm/coredns.ts';
import { kubeProxyObjects } from '../kubeadm/kube-proxy.ts';
import { withField } from '../kubectl/fields.ts';
import { lookUpImage } from '../runtime/images.ts';
import { controlPlaneEndpoint } from '../spec/hosts.ts';
import type { ClusterSpec } from '../spec.ts';
import { addMissing, asStored, type Dump, note, type PodSource, podSources, put, TEMPLATE_PATHS } from './dump.ts';

export type SystemApp = 'kube-dns' | 'kube-proxy';

export function systemAppOf({ namespace, metadata }: Pick<PodSource, 'namespace' | 'metadata'>): SystemApp | undefined {
  const app = metadata?.labels?.['k8s-app'];
  return namespace === 'kube-system' && (app === 'kube-dns' || app === 'kube-proxy') ? app : undefined;
}

/**
 * @param failed  apps whose own programs did not work in a trial
 * @returns       the add-ons that kubeadm has to install
 */
export function runSystemPods(dump: Dump, spec: ClusterSpec, failed: ReadonlySet<string>): ClusterSpec['addons'] {
  const cluster = configurationOf(spec);
  const hasDns = takeOver(dump, 'kube-dns', corednsObjects(cluster, 2), failed);
  const hasProxy = takeOver(dump, 'kube-proxy', kubeProxyObjects(cluster, controlPlaneEndpoint(spec)), failed);
  return { coredns: hasDns ? false : { replicas: 2 }, kubeProxy: !hasProxy };
}

/** @param manifests  the app as kubeadm installs it @returns false if the dump does not have the app */
function takeOver(dump: Dump, app: SystemApp, manifests: readonly KubeObject[], failed: ReadonlySet<string>): boolean {
  const sources = podSources(dump).filter((source) => systemAppOf(source) === app);
  const workload = manifests.find(({ kind }) => kind in TEMPLATE_PATHS) as Deployment;
  if (sources.length === 0) {
    note(dump, 'systemPods', workload.metadata.name);
    return false;
  }
  const ours = workload.spec.template.spec;
  const isKubeadms = ({ spec }: PodSource) =>
    spec.containers.every(({ image = '' }) => image.startsWith('registry.k8s.io/') && lookUpImage(image).ok) &&
    spec.serviceAccountName === ours.serviceAccountName;
  const isReplaced = failed.has(app) || !sources.every(isKubeadms);
  for (const object of manifests) {
    if (isReplaced && object.kind === 'ConfigMap') put(dump, asStored(object, dump.takenMs));
    else if (object !== workload) addMissing(dump, object);
  }
  if (isReplaced) note(dump, 'systemPrograms', workload.metadata.name);
  if (isReplaced) for (const source of sources) put(dump, withProgram(source, ours));
  return true;
}

/** The pod or workload with our container, which requests what all of its own containers did. */
function withProgram({ object, spec, pod }: PodSource, ours: PodSpec): KubeObject {
  const { initContainers: _init, securityContext: _security, ...placement } = spec;
  const resources = { requests: amountTexts(podRequests(spec)) };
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
