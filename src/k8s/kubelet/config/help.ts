/** `kubelet --help` */
import { type FlagHelp, helpText } from '../../client/flag-help.ts';

const PURPOSE = 'Runs the pods of this machine: those in a folder, and those that the API server\nassigns to its Node.';

export const KUBELET_HELP: FlagHelp = {
  config: 'KubeletConfiguration file; flags override it',
  kubeconfig: 'how to reach the API server; without: alone',
  'bootstrap-kubeconfig': 'kubeconfig to request a certificate with',
  'pod-manifest-path': 'folder with the manifests of static pods',
  'manifest-url': "URL of a static pod's manifest",
  'file-check-frequency': 'how often to read the manifests (20s)',
  'container-runtime-endpoint': 'socket of the container runtime',
  'hostname-override': 'name of the Node (the host name)',
  'node-ip': 'address of the Node',
  'node-labels': 'labels of a new Node: key=value,...',
  'register-node': 'create the Node object (true)',
  'register-with-taints': 'taints of a new Node: key=value:effect,...',
  'node-status-update-frequency': "how often to check the Node's status (10s)",
  'cloud-provider': '"external": a cloud initializes the Node',
  'provider-id': "the machine's id in its cloud",
  'cluster-dns': "name servers for the pods' resolv.conf",
  'cluster-domain': 'DNS domain of the cluster: cluster.local',
  'resolv-conf': 'resolv.conf of the machine (/etc/resolv.conf)',
  address: 'address of the HTTPS server (0.0.0.0)',
  port: 'port of the HTTPS server (10250)',
  'tls-cert-file': 'certificate of that server (self-signed)',
  'tls-private-key-file': 'its private key',
  'cert-dir': "folder for the kubelet's own certificates",
  'client-ca-file': 'CA that signs the certificates of clients',
  'anonymous-auth': 'accept clients without credentials',
  'authentication-token-webhook': 'let the API server check bearer tokens',
  'authorization-mode': 'AlwaysAllow, or Webhook: ask the API server',
  'healthz-bind-address': 'address of /healthz (127.0.0.1)',
  'healthz-port': 'port of /healthz (10248)',
  'max-pods': 'most pods on this node (110)',
  'system-reserved': 'resources kept for the system: cpu=1,...',
  'kube-reserved': 'resources kept for Kubernetes itself',
  'eviction-hard': 'when to evict pods: memory.available<100Mi',
  'eviction-pressure-transition-period': 'how long a pressure lasts (5m)',
  'fail-swap-on': 'do not start while swap is on (true)',
  'serialize-image-pulls': 'pull one image at a time (true)',
  'seccomp-default': "give every pod the runtime's seccomp profile",
  'allowed-unsafe-sysctls': 'further kernel parameters that pods may set',
};

export const kubeletHelp = () => helpText('kubelet', PURPOSE, KUBELET_HELP);
