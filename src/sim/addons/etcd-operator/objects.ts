/**
 * Objects of etcd-operator: its custom resources, a pod per member, two Services per cluster.
 * @source etcd-operator:pkg/apis/etcd/v1beta2, pkg/util/k8sutil, pkg/util/etcdutil/member.go
 */
import type { Condition, Container, KubeObject, OwnerReference, Pod, PodSpec } from '../../k8s/api/types.ts';

export const API_VERSION = 'etcd.database.coreos.com/v1beta2';
const REPOSITORY = 'quay.io/coreos/etcd';
const VERSION = '3.6.8';
const VERSION_ANNOTATION = 'etcd.version';
const DATA_MOUNT = '/var/etcd';
const BACKUP_FILE = `${DATA_MOUNT}/latest.backup`;
const PORTS = { client: 2379, peer: 2380 } as const;

export interface EtcdCluster extends KubeObject {
  readonly kind: 'EtcdCluster';
  readonly spec: {
    readonly size: number;
    readonly version?: string;
    readonly repository?: string;
    readonly paused?: boolean;
    readonly TLS?: object;
    /** Settings for new member pods; existing pods are not changed. */
    readonly pod?: Pick<PodSpec, 'nodeSelector' | 'tolerations' | 'affinity'> & {
      readonly labels?: Readonly<Record<string, string>>;
      readonly annotations?: Readonly<Record<string, string>>;
      readonly antiAffinity?: boolean;
      readonly resources?: Container['resources'];
    };
  };
  readonly status?: ClusterStatus;
}

export interface ClusterStatus {
  readonly phase: '' | 'Creating' | 'Running' | 'Failed';
  readonly reason?: string;
  readonly controlPaused?: boolean;
  readonly conditions?: readonly Condition[];
  readonly size: number;
  readonly serviceName?: string;
  readonly clientPort?: number;
  readonly members: { readonly ready?: readonly string[]; readonly unready?: readonly string[] };
  readonly currentVersion: string;
  readonly targetVersion: string;
}

const POD_FIELDS = ['nodeSelector', 'tolerations', 'affinity', 'labels', 'annotations', 'antiAffinity', 'resources'];

export function unsimulatedPodFields({ spec }: EtcdCluster): string[] {
  return Object.keys(spec.pod ?? {}).flatMap((field) => (POD_FIELDS.includes(field) ? [] : `spec.pod.${field}`));
}

export function versionOf({ spec }: EtcdCluster): string {
  return (spec.version ?? VERSION).replace(/^v/, '');
}

export function podVersion({ metadata }: Pod): string {
  return metadata.annotations?.[VERSION_ANNOTATION] ?? '';
}

export function podLabels(cluster: string): Readonly<Record<string, string>> {
  return { app: 'etcd', etcd_cluster: cluster };
}

/** DNS name of a member in the headless Service: `db-x2k4.db.default.svc`. The cluster name ends at the last dash. */
export function memberHost(member: string, namespace: string): string {
  return `${member}.${member.slice(0, member.lastIndexOf('-'))}.${namespace}.svc`;
}

export function clientAddress(member: string, namespace: string): string {
  return `${memberHost(member, namespace)}:${PORTS.client}`;
}

export function peerUrl(member: string, namespace: string): string {
  return `http://${memberHost(member, namespace)}:${PORTS.peer}`;
}

export function ownerOf({ apiVersion, kind, metadata }: KubeObject): OwnerReference {
  return { apiVersion, kind, name: metadata.name, uid: metadata.uid ?? '', controller: true };
}

/**
 * @param members  all members, including the new one
 * @param token    token of a new cluster; undefined: the member joins an existing one
 */
export function memberPod(cluster: EtcdCluster, name: string, members: readonly string[], token?: string): Pod {
  const { namespace = 'default' } = cluster.metadata;
  const { pod = {} } = cluster.spec;
  const { labels, annotations, antiAffinity, resources, affinity, nodeSelector, tolerations } = pod;
  const spread = antiAffinity === true ? { podAntiAffinity: antiAffinityOf(cluster.metadata.name) } : undefined;
  const where = affinity ?? spread;
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      namespace,
      labels: { ...labels, ...podLabels(cluster.metadata.name), etcd_node: name },
      annotations: { ...annotations, [VERSION_ANNOTATION]: versionOf(cluster) },
      ownerReferences: [ownerOf(cluster)],
    },
    spec: {
      ...(nodeSelector && { nodeSelector }),
      ...(tolerations && { tolerations }),
      ...(where === undefined ? {} : { affinity: where }),
      containers: [
        {
          ...etcdContainer('etcd', imageOf(cluster), [
            '/usr/local/bin/etcd',
            `--data-dir=${DATA_MOUNT}/data`,
            `--name=${name}`,
            `--initial-advertise-peer-urls=${peerUrl(name, namespace)}`,
            `--listen-peer-urls=http://0.0.0.0:${PORTS.peer}`,
            `--listen-client-urls=http://0.0.0.0:${PORTS.client}`,
            `--advertise-client-urls=http://${clientAddress(name, namespace)}`,
            `--initial-cluster=${members.map((member) => `${member}=${peerUrl(member, namespace)}`).join(',')}`,
            `--initial-cluster-state=${token === undefined ? 'existing' : 'new'}`,
            ...(token === undefined ? [] : [`--initial-cluster-token=${token}`]),
          ]),
          ...(resources === undefined ? {} : { resources }),
          ports: Object.entries(PORTS).map(([port, containerPort]) => ({ name: port, containerPort })),
          livenessProbe: { ...probe('/livez'), initialDelaySeconds: 10, timeoutSeconds: 10, periodSeconds: 60 },
          readinessProbe: { ...probe('/readyz'), initialDelaySeconds: 1, timeoutSeconds: 5, periodSeconds: 5 },
        },
      ],
      // A failed member is replaced by a new one, not restarted.
      restartPolicy: 'Never',
      hostname: name,
      subdomain: cluster.metadata.name,
      automountServiceAccountToken: false,
      volumes: [{ name: 'etcd-data', emptyDir: {} }],
    },
  };
}

/** The first member of a restored cluster: init containers download the backup and restore the data directory from it. */
export function restoredPod(cluster: EtcdCluster, name: string, token: string, backupUrl: string): Pod {
  const pod = memberPod(cluster, name, [name], token);
  const fetch = ['curl', '-sSf', '-o', BACKUP_FILE, backupUrl];
  const restore = ['/usr/local/bin/etcdutl', 'snapshot', 'restore', BACKUP_FILE, `--data-dir=${DATA_MOUNT}/data`];
  const initContainers = [
    etcdContainer('fetch-backup', 'curlimages/curl:8.17.0', fetch),
    etcdContainer('restore-datadir', imageOf(cluster), restore),
  ];
  return { ...pod, spec: { ...pod.spec, initContainers } };
}

function etcdContainer(name: string, image: string, command: readonly string[]): Container {
  return { name, image, command, volumeMounts: [{ name: 'etcd-data', mountPath: DATA_MOUNT }] };
}

function probe(path: string) {
  return { httpGet: { path, port: PORTS.client }, failureThreshold: 3 };
}

function antiAffinityOf(cluster: string) {
  const labelSelector = { matchLabels: podLabels(cluster) };
  return { requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector, topologyKey: 'kubernetes.io/hostname' }] };
}

export function imageOf(cluster: EtcdCluster): string {
  return `${cluster.spec.repository ?? REPOSITORY}:v${versionOf(cluster)}`;
}

/** Patch that upgrades a member's pod; only the container restarts. */
export function upgradePatch(cluster: EtcdCluster): object {
  return {
    metadata: { annotations: { [VERSION_ANNOTATION]: versionOf(cluster) } },
    spec: { containers: [{ name: 'etcd', image: imageOf(cluster) }] },
  };
}

/** A Service for clients, and a headless one that gives every member a DNS name even before it is ready. */
export function servicesOf(cluster: EtcdCluster): readonly KubeObject[] {
  const { name, namespace } = cluster.metadata;
  const service = (own: string, ports: readonly (keyof typeof PORTS)[], more: object): KubeObject => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: own, namespace, labels: podLabels(name), ownerReferences: [ownerOf(cluster)] },
    spec: { selector: podLabels(name), ports: ports.map((port) => ({ name: port, port: PORTS[port] })), ...more },
  });
  return [
    service(`${name}-client`, ['client'], {}),
    service(name, ['client', 'peer'], { clusterIP: 'None', publishNotReadyAddresses: true }),
  ];
}
