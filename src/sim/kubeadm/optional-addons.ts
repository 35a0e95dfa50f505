/** All add-ons besides kubeadm's own. A cluster file installs them when the cluster is created, and the shell finds them by URL. */
import type { KubeObject } from '../api/types.ts';
import type { ClusterSpec } from '../spec.ts';
import { argoCdAddon } from './argo-cd.ts';
import { calicoAddon } from './calico.ts';
import { cloudControllerAddon } from './cloud-controller-manager.ts';
import { cloudDisksAddon } from './cloud-disks.ts';
import { cloudObjects } from './cloud-objects.ts';
import { clusterAutoscalerAddon } from './cluster-autoscaler.ts';
import { csiHostPathAddon } from './csi-host-path.ts';
import { csiNfsAddon } from './csi-nfs.ts';
import { externalDnsAddon } from './external-dns.ts';
import { flannelAddon } from './flannel.ts';
import { gatewayApiAddon } from './gateway-api.ts';
import { ingressNginxAddon } from './ingress-nginx.ts';
import { kubeRouterAddon } from './kube-router.ts';
import { localPathAddon } from './local-path-storage.ts';
import { longhornAddon } from './longhorn.ts';
import { metallbAddon } from './metallb.ts';
import { metricsServerAddon } from './metrics-server.ts';
import { dashboardsAddon } from './monitoring/dashboards.ts';
import { stateMetricsAddon } from './monitoring/exporters.ts';
import { prometheusAddon } from './monitoring/prometheus.ts';
import { prometheusOperatorAddon } from './monitoring/prometheus-operator.ts';
import { nfsSubdirAddon } from './nfs-subdir-provisioner.ts';
import { snapshotsAddon } from './snapshots.ts';
import { tigeraOperatorAddon } from './tigera-operator.ts';
import { traefikAddon } from './traefik.ts';
import { traefikResourcesAddon } from './traefik-resources.ts';

/** In the order of installation. */
export const ADDONS = [
  cloudControllerAddon,
  cloudDisksAddon,
  clusterAutoscalerAddon,
  externalDnsAddon,
  metricsServerAddon,
  calicoAddon,
  flannelAddon,
  kubeRouterAddon,
  localPathAddon,
  snapshotsAddon,
  longhornAddon,
  csiNfsAddon,
  nfsSubdirAddon,
  csiHostPathAddon,
  traefikAddon,
  ingressNginxAddon,
  prometheusAddon,
  tigeraOperatorAddon,
  gatewayApiAddon,
  traefikResourcesAddon,
  prometheusOperatorAddon,
  stateMetricsAddon,
  dashboardsAddon,
  argoCdAddon,
  // The last one, because its settings are accepted only once its webhook runs.
  metallbAddon,
] as const;

/** A key below `addons` in a cluster file. */
export type OptionalAddon = NonNullable<(typeof ADDONS)[number]['option']>['name'];

const options = ADDONS.map(({ option }) => option).filter((option) => option !== undefined);

export const OPTIONAL_ADDONS: readonly OptionalAddon[] = options.map(({ name }) => name).sort();

export function optionalAddons(spec: ClusterSpec): KubeObject[] {
  const asked: readonly string[] = OPTIONAL_ADDONS.filter((name) => spec.addons[name] === true);
  const chosen = options.filter(({ name, neededBy = '' }) => asked.includes(name) || asked.includes(neededBy));
  return [...cloudObjects(spec), ...chosen.flatMap(({ objects }) => objects(spec))];
}
