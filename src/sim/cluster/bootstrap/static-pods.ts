/**
 * The static pod manifests that `kubeadm init` writes to /etc/kubernetes/manifests: the control plane.
 * @source cmd/kubeadm/app/phases/controlplane/manifests.go, app/phases/etcd/local.go, app/util/staticpod/utils.go
 */

import { yamlOf } from '../../lib/yaml/sorted-yaml.ts';
import { API_PORT } from '../spec/hosts.ts';
import type { FlaggedComponent } from '../spec/spec.ts';
import {
  CLUSTER_NAME,
  type ClusterConfiguration,
  type ControlPlaneNode,
  type ExtraArgs,
  etcdDataDir,
  imagesOf,
  listOfArgs,
  localServer,
} from './configuration.ts';
import { PKI } from './pki.ts';

export const MANIFESTS = '/etc/kubernetes/manifests';
/** The static pods other than etcd. */
export const CONTROL_PLANE = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

interface HostPath {
  readonly name: string;
  readonly path: string;
  /** Path in the container, if it differs. */
  readonly mountPath?: string;
  readonly type: string;
  readonly readOnly?: boolean | undefined;
}

interface Component {
  readonly component: Exclude<FlaggedComponent, 'kubelet'>;
  readonly image: string;
  readonly flags: Readonly<Record<string, string>>;
  readonly probe: {
    readonly host: string;
    readonly scheme: 'HTTP' | 'HTTPS';
    readonly port: number;
    readonly liveness: string;
    readonly readiness: string | undefined;
    readonly startup: string;
  };
  readonly requests: Readonly<Record<string, string>>;
  readonly paths: readonly HostPath[];
  readonly annotations?: Readonly<Record<string, string>>;
}

const CERTS: readonly HostPath[] = [
  { name: 'k8s-certs', path: PKI, type: 'DirectoryOrCreate', readOnly: true },
  { name: 'ca-certs', path: '/etc/ssl/certs', type: 'DirectoryOrCreate', readOnly: true },
];

type EtcdPeer = Pick<ControlPlaneNode, 'name' | 'ip'>;

/**
 * Manifest file → text, for one control plane.
 * @param members  of etcd, when this one has joined them; absent for the first control plane
 */
export function staticPodManifests(
  cluster: ClusterConfiguration,
  node: ControlPlaneNode,
  members?: readonly EtcdPeer[],
): Record<string, string> {
  const files: Record<string, string> = {};
  const parts = [
    etcd(cluster, node, members),
    apiServer(cluster, node),
    controllerManager(cluster),
    scheduler(cluster),
  ];
  for (const part of parts) files[`${MANIFESTS}/${part.component}.yaml`] = yamlOf(podOf(part, cluster));
  return files;
}

function apiServer(cluster: ClusterConfiguration, node: ControlPlaneNode): Component {
  const { ip, port = API_PORT } = node;
  return {
    component: 'kube-apiserver',
    image: imagesOf(cluster).apiServer,
    flags: {
      'advertise-address': ip,
      'allow-privileged': 'true',
      'authorization-mode': 'Node,RBAC',
      'client-ca-file': `${PKI}/ca.crt`,
      'enable-admission-plugins': 'NodeRestriction',
      'enable-bootstrap-token-auth': 'true',
      'etcd-cafile': `${PKI}/etcd/ca.crt`,
      'etcd-certfile': `${PKI}/apiserver-etcd-client.crt`,
      'etcd-keyfile': `${PKI}/apiserver-etcd-client.key`,
      'etcd-servers': 'https://127.0.0.1:2379',
      'kubelet-client-certificate': `${PKI}/apiserver-kubelet-client.crt`,
      'kubelet-client-key': `${PKI}/apiserver-kubelet-client.key`,
      'kubelet-preferred-address-types': 'InternalIP,ExternalIP,Hostname',
      'proxy-client-cert-file': `${PKI}/front-proxy-client.crt`,
      'proxy-client-key-file': `${PKI}/front-proxy-client.key`,
      'requestheader-allowed-names': 'front-proxy-client',
      'requestheader-client-ca-file': `${PKI}/front-proxy-ca.crt`,
      'requestheader-extra-headers-prefix': 'X-Remote-Extra-',
      'requestheader-group-headers': 'X-Remote-Group',
      'requestheader-username-headers': 'X-Remote-User',
      'secure-port': String(port),
      'service-account-issuer': `https://kubernetes.default.svc.${cluster.dnsDomain}`,
      'service-account-key-file': `${PKI}/sa.pub`,
      'service-account-signing-key-file': `${PKI}/sa.key`,
      'service-cluster-ip-range': cluster.serviceSubnet,
      'tls-cert-file': `${PKI}/apiserver.crt`,
      'tls-private-key-file': `${PKI}/apiserver.key`,
    },
    probe: {
      host: ip,
      scheme: 'HTTPS',
      port,
      liveness: '/livez',
      readiness: '/readyz',
      startup: '/livez',
    },
    requests: { cpu: '250m' },
    paths: CERTS,
    annotations: { 'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint': localServer(node) },
  };
}

function controllerManager(cluster: ClusterConfiguration): Component {
  const { podSubnet, serviceSubnet, nodeMask } = cluster;
  const kubeconfig = '/etc/kubernetes/controller-manager.conf';
  return {
    component: 'kube-controller-manager',
    image: imagesOf(cluster).controllerManager,
    flags: {
      'authentication-kubeconfig': kubeconfig,
      'authorization-kubeconfig': kubeconfig,
      'bind-address': '127.0.0.1',
      'client-ca-file': `${PKI}/ca.crt`,
      'cluster-name': cluster.clusterName ?? CLUSTER_NAME,
      'cluster-signing-cert-file': cluster.hasExternalCa ? '' : `${PKI}/ca.crt`,
      'cluster-signing-key-file': cluster.hasExternalCa ? '' : `${PKI}/ca.key`,
      controllers: '*,bootstrapsigner,tokencleaner',
      kubeconfig,
      'leader-elect': 'true',
      ...(podSubnet !== '' && {
        'allocate-node-cidrs': 'true',
        'cluster-cidr': podSubnet,
        'service-cluster-ip-range': serviceSubnet,
      }),
      // kubeadm omits default values, and the default is 24.
      ...(nodeMask !== 24 && { [`node-cidr-mask-size${podSubnet.includes(',') ? '-ipv4' : ''}`]: String(nodeMask) }),
      'requestheader-client-ca-file': `${PKI}/front-proxy-ca.crt`,
      'root-ca-file': `${PKI}/ca.crt`,
      'service-account-private-key-file': `${PKI}/sa.key`,
      'use-service-account-credentials': 'true',
    },
    probe: {
      host: '127.0.0.1',
      scheme: 'HTTPS',
      port: 10257,
      liveness: '/healthz',
      readiness: undefined,
      startup: '/healthz',
    },
    requests: { cpu: '200m' },
    paths: [...CERTS, { name: 'kubeconfig', path: kubeconfig, type: 'FileOrCreate', readOnly: true }],
  };
}

function scheduler(cluster: ClusterConfiguration): Component {
  const kubeconfig = '/etc/kubernetes/scheduler.conf';
  return {
    component: 'kube-scheduler',
    image: imagesOf(cluster).scheduler,
    flags: {
      'authentication-kubeconfig': kubeconfig,
      'authorization-kubeconfig': kubeconfig,
      'bind-address': '127.0.0.1',
      kubeconfig,
      'leader-elect': 'true',
    },
    probe: {
      host: '127.0.0.1',
      scheme: 'HTTPS',
      port: 10259,
      liveness: '/livez',
      readiness: '/readyz',
      startup: '/livez',
    },
    requests: { cpu: '100m' },
    paths: [{ name: 'kubeconfig', path: kubeconfig, type: 'FileOrCreate', readOnly: true }],
  };
}

export function peerUrl(ip: string): string {
  return `https://${ip}:2380`;
}

function etcd(
  cluster: ClusterConfiguration,
  { name, ip }: ControlPlaneNode,
  members: readonly EtcdPeer[] | undefined,
): Component {
  const dataDir = etcdDataDir(cluster);
  return {
    component: 'etcd',
    image: imagesOf(cluster).etcd,
    flags: {
      'advertise-client-urls': `https://${ip}:2379`,
      'cert-file': `${PKI}/etcd/server.crt`,
      'client-cert-auth': 'true',
      'data-dir': dataDir,
      'feature-gates': 'InitialCorruptCheck=true',
      'initial-advertise-peer-urls': peerUrl(ip),
      'initial-cluster': (members ?? [{ name, ip }]).map((member) => `${member.name}=${peerUrl(member.ip)}`).join(','),
      ...(members !== undefined && { 'initial-cluster-state': 'existing' }),
      'key-file': `${PKI}/etcd/server.key`,
      'listen-client-urls': `https://127.0.0.1:2379,https://${ip}:2379`,
      'listen-metrics-urls': 'http://127.0.0.1:2381',
      'listen-peer-urls': peerUrl(ip),
      name,
      'peer-cert-file': `${PKI}/etcd/peer.crt`,
      'peer-client-cert-auth': 'true',
      'peer-key-file': `${PKI}/etcd/peer.key`,
      'peer-trusted-ca-file': `${PKI}/etcd/ca.crt`,
      'snapshot-count': '10000',
      'trusted-ca-file': `${PKI}/etcd/ca.crt`,
      'watch-progress-notify-interval': '5s',
    },
    probe: {
      host: '127.0.0.1',
      scheme: 'HTTP',
      port: 2381,
      liveness: '/livez',
      readiness: '/readyz',
      startup: '/readyz',
    },
    requests: { cpu: '100m', memory: '100Mi' },
    paths: [
      { name: 'etcd-data', path: dataDir, type: 'DirectoryOrCreate' },
      { name: 'etcd-certs', path: `${PKI}/etcd`, type: 'DirectoryOrCreate' },
    ],
    annotations: { 'kubeadm.kubernetes.io/etcd.advertise-client-urls': `https://${ip}:2379` },
  };
}

function podOf(part: Component, { extraArgs, extraEnvs, extraVolumes }: ClusterConfiguration): object {
  const { component, probe } = part;
  const added = (extraVolumes?.[component] ?? []).map(
    ({ hostPath, pathType = '', ...rest }): HostPath => ({ ...rest, path: hostPath, type: pathType }),
  );
  const kept = part.paths.filter(({ name }) => !added.some((other) => other.name === name));
  const inOrder = [...kept, ...added].sort((a, b) => (a.name < b.name ? -1 : 1));
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      annotations: part.annotations,
      labels: { component, tier: 'control-plane' },
      name: component,
      namespace: 'kube-system',
    },
    spec: {
      containers: [
        {
          command: [component, ...argumentsOf(part.flags, extraArgs[component] ?? {})],
          env: extraEnvs?.[component],
          image: part.image,
          imagePullPolicy: 'IfNotPresent',
          livenessProbe: httpProbe(part, probe.liveness, 10, 8, 10),
          name: component,
          ports: [{ containerPort: probe.port, name: 'probe-port', protocol: 'TCP' }],
          readinessProbe: probe.readiness === undefined ? undefined : httpProbe(part, probe.readiness, undefined, 3, 1),
          resources: { requests: part.requests },
          startupProbe: httpProbe(part, probe.startup, 10, 24, 10),
          volumeMounts: (component === 'etcd' ? part.paths : inOrder).map(
            ({ name, path, mountPath = path, readOnly }) => ({
              mountPath,
              name,
              readOnly,
            }),
          ),
        },
      ],
      hostNetwork: true,
      priority: 2_000_001_000,
      priorityClassName: 'system-node-critical',
      securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
      volumes: inOrder.map(({ name, path, type }) => ({ hostPath: { path, type }, name })),
    },
    status: {},
  };
}

function httpProbe(
  { probe }: Component,
  path: string,
  initialDelaySeconds: number | undefined,
  failureThreshold: number,
  periodSeconds: number,
): object {
  return {
    failureThreshold,
    httpGet: { host: probe.host, path, port: 'probe-port', scheme: probe.scheme },
    initialDelaySeconds,
    periodSeconds,
    timeoutSeconds: 15,
  };
}

/** kubeadm's flags sorted by name, then those of the spec, which override kubeadm's. */
function argumentsOf(flags: Readonly<Record<string, string>>, overrides: ExtraArgs): string[] {
  const own = Object.keys(flags)
    .filter((name) => !Object.hasOwn(overrides, name))
    .sort()
    .map((name) => `--${name}=${flags[name]}`);
  return [...own, ...listOfArgs(overrides).map(({ name, value }) => `--${name}=${value}`)];
}
