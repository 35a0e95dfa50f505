/** The clusters that `--cluster NAME` and lessons choose by name. */
import { KUBERNETES_VERSION } from '../../lib/versions/releases.ts';
import type { ClusterSpec, HostCapacity } from './spec.ts';

export const CONTROL_PLANE: HostCapacity = { cpu: '2', memory: '4Gi', disk: '40Gi', pods: 110 };
export const WORKER: HostCapacity = { cpu: '4', memory: '8Gi', disk: '60Gi', pods: 110 };
export const SMALL: ClusterSpec = {
  name: 'small',
  controlPlanes: 1,
  workers: 3,
  capacity: { controlPlane: CONTROL_PLANE, worker: WORKER, hosts: {} },
  zones: [],
  cidrs: { pods: '10.244.0.0/16', services: '10.96.0.0/12', nodeMask: 24 },
  kubernetesVersion: KUBERNETES_VERSION,
  domain: 'cluster.local',
  latencies: { networkUs: 300, jitterUs: 200, fsyncUs: 800, registryMegabytesPerSecond: 50 },
  flags: {},
  addons: { coredns: { replicas: 2 }, kubeProxy: true },
};

const LAB_ADDONS = { calico: true, localPath: true, metallb: true, metricsServer: true, traefik: true };

export const NAMED_CLUSTERS: Readonly<
  Record<'single' | 'small' | 'ha' | 'big' | 'lab' | 'bare' | 'cloud' | 'pair', ClusterSpec>
> = {
  single: { ...SMALL, name: 'single', workers: 1 },
  small: SMALL,
  ha: { ...SMALL, name: 'ha', controlPlanes: 3, zones: ['a', 'b', 'c'] },
  big: { ...SMALL, name: 'big', controlPlanes: 3, workers: 100, zones: ['a', 'b', 'c'] },
  lab: { ...SMALL, name: 'lab', addons: { ...SMALL.addons, ...LAB_ADDONS } },
  bare: { ...SMALL, name: 'bare', machines: 'bare', network: 'none', workers: 2 },
  cloud: {
    ...SMALL,
    name: 'cloud',
    workers: 1,
    cloud: { groups: [{ name: 'general', minimum: 0, maximum: 3, capacity: WORKER }], dnsZone: 'example.org' },
    addons: { ...SMALL.addons, cloudController: true, cloudDisks: true, clusterAutoscaler: true, externalDns: true },
  },
  pair: {
    ...SMALL,
    name: 'east',
    secondCluster: 'west',
    workers: 1,
    cloud: { groups: [], dnsZone: 'example.org' },
    addons: { ...SMALL.addons, cloudController: true, externalDns: true },
  },
};
