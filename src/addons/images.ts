/** The images of all add-ons. */
import type { Images } from '../apps/catalogue/image-data.ts';
import { alertmanagerImages } from './alertmanager/images.ts';
import { argoCdImages } from './argo-cd/images.ts';
import { calicoImages } from './calico/images.ts';
import { certManagerImages } from './cert-manager/images.ts';
import { cloudControllerManagerImages } from './cloud-controller-manager/images.ts';
import { cloudDisksImages } from './cloud-disks/images.ts';
import { clusterAutoscalerImages } from './cluster-autoscaler/images.ts';
import { corednsImages } from './coredns/images.ts';
import { csiImages } from './csi/images.ts';
import { csiDriverNfsImages } from './csi-driver-nfs/images.ts';
import { csiHostPathImages } from './csi-host-path/images.ts';
import { dashboardsImages } from './dashboards/images.ts';
import { etcdOperatorImages } from './etcd-operator/images.ts';
import { externalDnsImages } from './external-dns/images.ts';
import { flannelImages } from './flannel/images.ts';
import { gatewayApiImages } from './gateway-api/images.ts';
import { ingressNginxImages } from './ingress-nginx/images.ts';
import { kubeRbacProxyImages } from './kube-rbac-proxy/images.ts';
import { kubeRouterImages } from './kube-router/images.ts';
import { kubeStateMetricsImages } from './kube-state-metrics/images.ts';
import { localPathProvisionerImages } from './local-path-provisioner/images.ts';
import { longhornImages } from './longhorn/images.ts';
import { metallbImages } from './metallb/images.ts';
import { metricsServerImages } from './metrics-server/images.ts';
import { nfsServerImages } from './nfs-server/images.ts';
import { nfsSubdirProvisionerImages } from './nfs-subdir-provisioner/images.ts';
import { prometheusImages } from './prometheus/images.ts';
import { prometheusAdapterImages } from './prometheus-adapter/images.ts';
import { prometheusOperatorImages } from './prometheus-operator/images.ts';
import { proportionalAutoscalerImages } from './proportional-autoscaler/images.ts';
import { traefikImages } from './traefik/images.ts';

export const addonImages: readonly (() => Images)[] = [
  alertmanagerImages,
  argoCdImages,
  calicoImages,
  certManagerImages,
  cloudControllerManagerImages,
  cloudDisksImages,
  clusterAutoscalerImages,
  corednsImages,
  csiImages,
  csiDriverNfsImages,
  csiHostPathImages,
  dashboardsImages,
  etcdOperatorImages,
  externalDnsImages,
  flannelImages,
  gatewayApiImages,
  ingressNginxImages,
  kubeRbacProxyImages,
  kubeRouterImages,
  kubeStateMetricsImages,
  localPathProvisionerImages,
  longhornImages,
  metallbImages,
  metricsServerImages,
  nfsServerImages,
  nfsSubdirProvisionerImages,
  prometheusImages,
  prometheusAdapterImages,
  prometheusOperatorImages,
  proportionalAutoscalerImages,
  traefikImages,
];
