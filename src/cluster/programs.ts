/** All programs that a simulated process can run. */

import { alertmanagerProgram } from '../addons/alertmanager/alertmanager.machine.ts';
import { birdProgram } from '../addons/calico/bird.machine.ts';
import { birdclProgram } from '../addons/calico/birdcl.ts';
import { calicoNodeProgram } from '../addons/calico/calico-node.ts';
import { calicoInstallProgram } from '../addons/calico/install.ts';
import { defineTigeraOperator } from '../addons/calico/operator.machine.ts';
import { calicoSystemObjects, operatorDefinitions } from '../addons/calico/operator-manifest.ts';
import { cloudControllerManagerProgram } from '../addons/cloud-controller-manager/manager.machine.ts';
import { cloudDiskDriverProgram } from '../addons/cloud-disks/driver.ts';
import { clusterAutoscalerProgram } from '../addons/cluster-autoscaler/autoscaler.machine.ts';
import { corednsProgram } from '../addons/coredns/coredns.machine.ts';
import { csiAttacherProgram } from '../addons/csi/attacher.ts';
import { livenessProbeProgram } from '../addons/csi/liveness-probe.machine.ts';
import { csiProvisionerProgram } from '../addons/csi/provisioner.ts';
import { driverRegistrarProgram } from '../addons/csi/registrar.machine.ts';
import { csiResizerProgram } from '../addons/csi/resizer.ts';
import { csiSnapshotterProgram } from '../addons/csi/snapshotter.ts';
import { nfsDriverProgram } from '../addons/csi-driver-nfs/driver.ts';
import { hostPathDriverProgram } from '../addons/csi-host-path/driver.ts';
import { dashboardPrograms } from '../addons/dashboards/dashboard.machine.ts';
import { etcdOperatorPrograms } from '../addons/etcd-operator/operator.machine.ts';
import { externalDnsProgram } from '../addons/external-dns/external-dns.machine.ts';
import { externalDnsWebhookProgram } from '../addons/external-dns/webhook.machine.ts';
import { flanneldProgram } from '../addons/flannel/flanneld.machine.ts';
import { installConfProgram } from '../addons/flannel/install-conf.ts';
import { addonImages } from '../addons/images.ts';
import { ingressNginxProgram } from '../addons/ingress-nginx/controller.machine.ts';
import { waitShutdownProgram } from '../addons/ingress-nginx/wait-shutdown.machine.ts';
import { kubeRbacProxyProgram } from '../addons/kube-rbac-proxy/kube-rbac-proxy.machine.ts';
import { kubeRouterProgram } from '../addons/kube-router/kube-router.ts';
import { routerProgram } from '../addons/kube-router/router.machine.ts';
import { kubeStateMetricsProgram } from '../addons/kube-state-metrics/kube-state-metrics.machine.ts';
import { localPathProgram } from '../addons/local-path-provisioner/provisioner.machine.ts';
import { longhornManagerProgram } from '../addons/longhorn/manager.machine.ts';
import { metallbControllerProgram } from '../addons/metallb/controller.machine.ts';
import { metallbSpeakerProgram } from '../addons/metallb/speaker.machine.ts';
import { metricsServerProgram } from '../addons/metrics-server/metrics-server.machine.ts';
import { machineNfsProgram, nfsServerProgram } from '../addons/nfs-server/nfs-server.machine.ts';
import { nfsSubdirProgram } from '../addons/nfs-subdir-provisioner/provisioner.ts';
import { prometheusProgram } from '../addons/prometheus/prometheus.machine.ts';
import { promtoolProgram } from '../addons/prometheus/promtool.machine.ts';
import { prometheusAdapterProgram } from '../addons/prometheus-adapter/adapter.machine.ts';
import { prometheusOperatorProgram } from '../addons/prometheus-operator/operator.machine.ts';
import { proportionalAutoscalerProgram } from '../addons/proportional-autoscaler/autoscaler.machine.ts';
import { snapshotControllerProgram } from '../addons/snapshot-controller/controller.ts';
import { traefikProgram } from '../addons/traefik/traefik.machine.ts';
import { createCatalogue } from '../apps/catalogue/catalogue.ts';
import { createRegistries } from '../apps/catalogue/registry.ts';
import { runtimePrograms } from '../apps/programs.ts';
import { apiserverProgram } from '../k8s/apiserver/program.ts';
import { controllerManagerProgram } from '../k8s/controllers/controller-manager.machine.ts';
import { etcdProgram } from '../k8s/etcd/etcd.machine.ts';
import { etcdutlProgram } from '../k8s/etcd/tools/etcdutl.machine.ts';
import { gatewayProgram } from '../k8s/etcd/tools/gateway.machine.ts';
import { grpcProxyProgram } from '../k8s/etcd/tools/grpc-proxy.machine.ts';
import { kubeletProgram } from '../k8s/kubelet/kubelet.machine.ts';
import { proxyProgram } from '../k8s/proxy/proxy.machine.ts';
import { schedulerProgram } from '../k8s/scheduler/scheduler.machine.ts';
import type { Program } from '../kernel/kernel.ts';
import { cloudApiProgram } from '../linux/cloud/api.machine.ts';
import { cloudBalancerProgram } from '../linux/cloud/balancer.machine.ts';
import { cloudDnsProgram } from '../linux/cloud/dns.machine.ts';
import { apiProxyProgram } from '../linux/forwarding/api-proxy.machine.ts';
import { portForwardProgram } from '../linux/forwarding/port-forward.machine.ts';
import { haproxyProgram } from '../linux/haproxy/haproxy.machine.ts';
import { networkPrograms } from '../linux/netfilter/iptables.machine.ts';
import { dnsmasqProgram } from '../linux/network/dnsmasq.machine.ts';
import { systemdProgram } from '../linux/systemd/systemd.machine.ts';
import { kubeadmProgram } from './bootstrap/kubeadm.machine.ts';

const tigeraOperatorProgram = defineTigeraOperator({ definitions: operatorDefinitions, calico: calicoSystemObjects });

const all: readonly Program[] = [
  alertmanagerProgram,
  tigeraOperatorProgram,
  apiProxyProgram,
  apiserverProgram,
  birdProgram,
  birdclProgram,
  calicoInstallProgram,
  calicoNodeProgram,
  cloudApiProgram,
  cloudControllerManagerProgram,
  cloudBalancerProgram,
  cloudDnsProgram,
  cloudDiskDriverProgram,
  clusterAutoscalerProgram,
  controllerManagerProgram,
  corednsProgram,
  csiAttacherProgram,
  csiProvisionerProgram,
  csiResizerProgram,
  csiSnapshotterProgram,
  dnsmasqProgram,
  externalDnsProgram,
  externalDnsWebhookProgram,
  driverRegistrarProgram,
  etcdProgram,
  gatewayProgram,
  grpcProxyProgram,
  etcdutlProgram,
  flanneldProgram,
  haproxyProgram,
  installConfProgram,
  hostPathDriverProgram,
  kubeadmProgram,
  kubeletProgram,
  ingressNginxProgram,
  kubeRbacProxyProgram,
  kubeRouterProgram,
  kubeStateMetricsProgram,
  routerProgram,
  livenessProbeProgram,
  localPathProgram,
  longhornManagerProgram,
  metallbControllerProgram,
  metallbSpeakerProgram,
  metricsServerProgram,
  nfsDriverProgram,
  nfsServerProgram,
  nfsSubdirProgram,
  machineNfsProgram,
  portForwardProgram,
  prometheusAdapterProgram,
  prometheusOperatorProgram,
  prometheusProgram,
  promtoolProgram,
  proportionalAutoscalerProgram,
  proxyProgram,
  schedulerProgram,
  snapshotControllerProgram,
  systemdProgram,
  traefikProgram,
  waitShutdownProgram,
  ...dashboardPrograms,
  ...etcdOperatorPrograms,
  ...networkPrograms,
  ...runtimePrograms,
];

export const programs: ReadonlyMap<string, Program> = new Map(all.map((program) => [program.name, program]));

export const catalogue = createCatalogue(addonImages.map((images) => ({ images })));
/** The image registries as a cluster sees them, given the images that its cluster file describes. */
export const registryOf = createRegistries(catalogue);
