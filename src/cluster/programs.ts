/** All programs that a simulated process can run. */

import { ADDONS } from '../addons/addons.ts';
import { APPS } from '../apps/apps.ts';
import { createCatalogue } from '../apps/catalogue/catalogue.ts';
import { createRegistries } from '../apps/catalogue/registry.ts';
import { programsOf } from '../apps/programs.ts';
import { apiserverProgram } from '../k8s/apiserver/program.ts';
import { controllerManagerProgram } from '../k8s/controllers/manager/controller-manager.machine.ts';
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
import { containerdProgram } from '../linux/containerd/containerd.machine.ts';
import { shimProgram } from '../linux/containerd/shim.machine.ts';
import { apiProxyProgram } from '../linux/forwarding/api-proxy.machine.ts';
import { portForwardProgram } from '../linux/forwarding/port-forward.machine.ts';
import { haproxyProgram } from '../linux/haproxy/haproxy.machine.ts';
import { networkPrograms } from '../linux/netfilter/iptables.machine.ts';
import { dnsmasqProgram } from '../linux/network/dnsmasq.machine.ts';
import { systemdProgram } from '../linux/systemd/systemd.machine.ts';
import { kubeadmProgram } from './bootstrap/kubeadm.machine.ts';

const all: readonly Program[] = [
  apiProxyProgram,
  apiserverProgram,
  cloudApiProgram,
  cloudBalancerProgram,
  cloudDnsProgram,
  controllerManagerProgram,
  dnsmasqProgram,
  etcdProgram,
  gatewayProgram,
  grpcProxyProgram,
  etcdutlProgram,
  haproxyProgram,
  kubeadmProgram,
  kubeletProgram,
  portForwardProgram,
  proxyProgram,
  schedulerProgram,
  systemdProgram,
  ...networkPrograms,
  containerdProgram,
  shimProgram,
  ...programsOf(APPS),
  ...ADDONS.flatMap(({ programs = [] }) => programs),
];

export const programs: ReadonlyMap<string, Program> = new Map(all.map((program) => [program.name, program]));

export const catalogue = createCatalogue([...ADDONS, ...APPS]);
/** The image registries as a cluster sees them, given the images that its cluster file describes. */
export const registryOf = createRegistries(catalogue);
