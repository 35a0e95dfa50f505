/** All add-ons besides kubeadm's own. A cluster file installs them when the cluster is created, and the shell finds them by URL. */

import { cloudObjects } from '../cluster/bootstrap/cloud-objects.ts';
import type { ClusterSpec } from '../cluster/spec/spec.ts';
import type { KubeObject } from '../k8s/api/types.ts';
import { argoCdAddon } from './argo-cd/manifest.ts';
import { calicoAddon } from './calico/manifest.ts';
import { tigeraOperatorAddon } from './calico/operator-manifest.ts';
import { cloudControllerAddon } from './cloud-controller-manager/manifest.ts';
import { cloudDisksAddon } from './cloud-disks/manifest.ts';
import { clusterAutoscalerAddon } from './cluster-autoscaler/manifest.ts';
import { csiNfsAddon } from './csi-driver-nfs/manifest.ts';
import { csiHostPathAddon } from './csi-host-path/manifest.ts';
import { dashboardsAddon } from './dashboards/manifest.ts';
import { externalDnsAddon } from './external-dns/manifest.ts';
import { flannelAddon } from './flannel/manifest.ts';
import { gatewayApiAddon } from './gateway-api/manifest.ts';
import { ingressNginxAddon } from './ingress-nginx/manifest.ts';
import { kubeRouterAddon } from './kube-router/manifest.ts';
import { stateMetricsAddon } from './kube-state-metrics/manifest.ts';
import { localPathAddon } from './local-path-provisioner/manifest.ts';
import { longhornAddon } from './longhorn/manifest.ts';
import { metallbAddon } from './metallb/manifest.ts';
import { metricsServerAddon } from './metrics-server/manifest.ts';
import { nfsSubdirAddon } from './nfs-subdir-provisioner/manifest.ts';
import { prometheusAddon } from './prometheus/manifest.ts';
import { prometheusOperatorAddon } from './prometheus-operator/manifest.ts';
import { snapshotsAddon } from './snapshot-controller/manifest.ts';
import { traefikAddon } from './traefik/manifest.ts';
import { traefikResourcesAddon } from './traefik/resources.ts';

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
