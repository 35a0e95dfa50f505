/** Retired flags of the components. */

import type { RetiredRow } from './row.ts';
import { externalCloud, noDockershim } from './words.ts';

export const PROGRAMS = [
  'kubelet',
  'kube-proxy',
  'kube-apiserver',
  'kube-scheduler',
  'kube-controller-manager',
  'etcd',
] as const;
export type ProgramName = (typeof PROGRAMS)[number];

const runtimeReadsCni = {
  en: 'the container runtime reads the CNI configuration',
  es: 'el runtime de contenedores lee la configuración de CNI',
};
const onlySecure = { en: 'only --secure-port is left, with TLS', es: 'solo queda --secure-port, con TLS' };
const profiles = { en: 'profiles in the file of --config do it', es: 'lo hacen los perfiles del archivo de --config' };
const toStderr = { en: 'components log to stderr only', es: 'los componentes solo escriben su log en stderr' };

const logging: readonly RetiredRow[] = [
  { name: '--logtostderr', fate: 'removed', since: 'v1.26', advice: toStderr },
  { name: '--log-dir', fate: 'removed', since: 'v1.26', advice: toStderr },
  { name: '--log-file', fate: 'removed', since: 'v1.26', advice: toStderr },
];
const inTreeClouds: readonly RetiredRow[] = [
  { name: '--cloud-provider=openstack', fate: 'removed', since: 'v1.26', advice: externalCloud },
  { name: '--cloud-provider=aws', fate: 'removed', since: 'v1.27', advice: externalCloud },
  { name: '--cloud-provider=azure', fate: 'removed', since: 'v1.31', advice: externalCloud },
  { name: '--cloud-provider=gce', fate: 'removed', since: 'v1.31', advice: externalCloud },
  { name: '--cloud-provider=vsphere', fate: 'removed', since: 'v1.31', advice: externalCloud },
];

/** Flags by program. `--flag=value` retires only that value. */
export const RETIRED_FLAGS: Readonly<Record<ProgramName, readonly RetiredRow[]>> = {
  kubelet: [
    {
      name: '--api-servers',
      fate: 'removed',
      since: 'v1.8',
      advice: { en: '--kubeconfig names the API server', es: '--kubeconfig dice cuál es el API server' },
    },
    {
      name: '--cadvisor-port',
      fate: 'removed',
      since: 'v1.12',
      advice: { en: 'the kubelet serves /metrics/cadvisor', es: 'el kubelet sirve /metrics/cadvisor' },
    },
    {
      name: '--allow-privileged',
      fate: 'removed',
      since: 'v1.15',
      advice: {
        en: 'admission decides which pods may be privileged (Pod Security)',
        es: 'la admisión decide qué pods pueden ser privilegiados (Pod Security)',
      },
    },
    {
      name: '--containerized',
      fate: 'removed',
      since: 'v1.16',
      advice: {
        en: 'the kubelet runs as a service of the machine',
        es: 'el kubelet funciona como servicio de la máquina',
      },
    },
    {
      name: '--seccomp-profile-root',
      fate: 'removed',
      since: 'v1.23',
      advice: {
        en: 'the profiles are in /var/lib/kubelet/seccomp',
        es: 'los perfiles están en /var/lib/kubelet/seccomp',
      },
    },
    {
      name: '--experimental-bootstrap-kubeconfig',
      fate: 'removed',
      since: 'v1.23',
      advice: { en: 'use --bootstrap-kubeconfig', es: 'usa --bootstrap-kubeconfig' },
    },
    { name: '--network-plugin', fate: 'removed', since: 'v1.24', advice: runtimeReadsCni },
    { name: '--network-plugin-mtu', fate: 'removed', since: 'v1.24', advice: runtimeReadsCni },
    { name: '--cni-conf-dir', fate: 'removed', since: 'v1.24', advice: runtimeReadsCni },
    { name: '--cni-bin-dir', fate: 'removed', since: 'v1.24', advice: runtimeReadsCni },
    { name: '--cni-cache-dir', fate: 'removed', since: 'v1.24', advice: runtimeReadsCni },
    { name: '--docker-endpoint', fate: 'removed', since: 'v1.24', advice: noDockershim },
    { name: '--image-pull-progress-deadline', fate: 'removed', since: 'v1.24', advice: noDockershim },
    {
      name: '--non-masquerade-cidr',
      fate: 'removed',
      since: 'v1.24',
      advice: {
        en: 'the network plugin decides which addresses are masqueraded',
        es: 'el plugin de red decide qué direcciones se enmascaran',
      },
    },
    {
      name: '--dynamic-config-dir',
      fate: 'removed',
      since: 'v1.24',
      advice: { en: 'each node reads the file of --config', es: 'cada nodo lee el archivo de --config' },
    },
    {
      name: '--hairpin-mode',
      fate: 'ignored',
      since: 'v1.24',
      advice: { en: 'the CNI plugin decides (hairpinMode)', es: 'lo decide el plugin de CNI (hairpinMode)' },
    },
    {
      name: '--container-runtime',
      fate: 'removed',
      since: 'v1.27',
      advice: {
        en: '--container-runtime-endpoint is enough for every runtime; Docker needs cri-dockerd',
        es: '--container-runtime-endpoint basta para cualquier runtime; Docker necesita cri-dockerd',
      },
    },
    {
      name: '--keep-terminated-pod-volumes',
      fate: 'removed',
      since: 'v1.31',
      advice: {
        en: 'the volumes of terminated pods are always unmounted',
        es: 'los volúmenes de los pods terminados siempre se desmontan',
      },
    },
    {
      name: '--register-schedulable',
      fate: 'removed',
      since: 'v1.34',
      advice: { en: 'use --register-with-taints', es: 'usa --register-with-taints' },
    },
    { name: '--cloud-config', fate: 'removed', since: 'v1.34', advice: externalCloud },
    {
      name: '--containerd',
      fate: 'removed',
      since: 'v1.37',
      advice: {
        en: 'delete it; --container-runtime-endpoint names the socket',
        es: 'bórralo; --container-runtime-endpoint indica el socket',
      },
    },
    {
      name: '--pod-infra-container-image',
      fate: 'removed',
      since: 'v1.35',
      advice: {
        en: "the container runtime's configuration names the pause image",
        es: 'la configuración del runtime de contenedores dice cuál es la imagen pause',
      },
    },
    {
      name: '--cluster-dns-ip',
      fate: 'misspelt',
      since: '',
      advice: { en: 'the flag is --cluster-dns', es: 'el flag es --cluster-dns' },
    },
    ...inTreeClouds,
    ...logging,
  ],
  'kube-proxy': [
    {
      name: '--conntrack-max',
      fate: 'removed',
      since: 'v1.15',
      advice: {
        en: 'use --conntrack-min and --conntrack-max-per-core',
        es: 'usa --conntrack-min y --conntrack-max-per-core',
      },
    },
    {
      name: '--cleanup-iptables',
      fate: 'removed',
      since: 'v1.15',
      advice: { en: 'use --cleanup', es: 'usa --cleanup' },
    },
    {
      name: '--resource-container',
      fate: 'removed',
      since: 'v1.16',
      advice: {
        en: 'the cgroup of its pod or service limits kube-proxy',
        es: 'a kube-proxy lo limita el cgroup de su pod o servicio',
      },
    },
    {
      name: '--cleanup-ipvs',
      fate: 'removed',
      since: 'v1.21',
      advice: {
        en: '--cleanup also removes the rules of the IPVS mode',
        es: '--cleanup también borra las reglas del modo IPVS',
      },
    },
    {
      name: '--udp-timeout',
      fate: 'removed',
      since: 'v1.26',
      advice: { en: 'use --conntrack-udp-timeout', es: 'usa --conntrack-udp-timeout' },
    },
    {
      name: '--proxy-port-range',
      fate: 'removed',
      since: 'v1.29',
      advice: { en: 'only the userspace mode needed it', es: 'solo lo necesitaba el modo userspace' },
    },
    {
      name: '--proxy-mode=userspace',
      fate: 'removed',
      since: 'v1.26',
      advice: { en: 'use iptables or nftables', es: 'usa iptables o nftables' },
    },
    {
      name: '--proxy-mode=ipvs',
      fate: 'deprecated',
      since: 'v1.35',
      advice: { en: 'use nftables', es: 'usa nftables' },
    },
    {
      name: '--healthz-port',
      fate: 'deprecated',
      since: 'v1.18',
      advice: { en: 'use --healthz-bind-address', es: 'usa --healthz-bind-address' },
    },
    {
      name: '--metrics-port',
      fate: 'deprecated',
      since: 'v1.18',
      advice: { en: 'use --metrics-bind-address', es: 'usa --metrics-bind-address' },
    },
  ],
  'kube-apiserver': [
    {
      name: '--authorization-rbac-super-user',
      fate: 'removed',
      since: 'v1.6',
      advice: { en: 'the group system:masters may do everything', es: 'el grupo system:masters puede hacerlo todo' },
    },
    {
      name: '--admission-control',
      fate: 'deprecated',
      since: 'v1.10',
      advice: {
        en: 'use --enable-admission-plugins and --disable-admission-plugins',
        es: 'usa --enable-admission-plugins y --disable-admission-plugins',
      },
    },
    {
      name: '--storage-backend=etcd2',
      fate: 'removed',
      since: 'v1.13',
      advice: { en: 'only etcd3 is left', es: 'solo queda etcd3' },
    },
    {
      name: '--etcd-quorum-read',
      fate: 'removed',
      since: 'v1.13',
      advice: { en: 'reads from etcd always ask the quorum', es: 'las lecturas de etcd siempre pasan por el quorum' },
    },
    {
      name: '--basic-auth-file',
      fate: 'removed',
      since: 'v1.19',
      advice: {
        en: 'people log in with certificates or OpenID Connect',
        es: 'las personas se identifican con certificados u OpenID Connect',
      },
    },
    { name: '--insecure-port', fate: 'removed', since: 'v1.24', advice: onlySecure },
    { name: '--insecure-bind-address', fate: 'removed', since: 'v1.24', advice: onlySecure },
    { name: '--port', fate: 'removed', since: 'v1.24', advice: onlySecure },
    { name: '--address', fate: 'removed', since: 'v1.24', advice: onlySecure },
    {
      name: '--experimental-encryption-provider-config',
      fate: 'removed',
      since: 'v1.24',
      advice: { en: 'use --encryption-provider-config', es: 'usa --encryption-provider-config' },
    },
    {
      name: '--apiserver-count',
      fate: 'deprecated',
      since: 'v1.24',
      advice: {
        en: 'each API server renews a lease, so nobody has to count them',
        es: 'cada API server renueva un lease y no hace falta contarlos',
      },
    },
    {
      name: '--endpoint-reconciler-type=master-count',
      fate: 'deprecated',
      since: 'v1.24',
      advice: { en: 'use lease, the default', es: 'usa lease, el valor por defecto' },
    },
    {
      name: '--master-count',
      fate: 'misspelt',
      since: '',
      advice: { en: 'the flag is --apiserver-count', es: 'el flag es --apiserver-count' },
    },
    {
      name: '--service-account-api-audiences',
      fate: 'removed',
      since: 'v1.25',
      advice: { en: 'use --api-audiences', es: 'usa --api-audiences' },
    },
    {
      name: '--master-service-namespace',
      fate: 'removed',
      since: 'v1.27',
      advice: {
        en: 'the Service kubernetes is always in the namespace default',
        es: 'el Service kubernetes siempre está en el namespace default',
      },
    },
    { name: '--cloud-provider', fate: 'removed', since: 'v1.33', advice: externalCloud },
    { name: '--cloud-config', fate: 'removed', since: 'v1.33', advice: externalCloud },
    {
      name: '--etcd-ca-file',
      fate: 'misspelt',
      since: '',
      advice: { en: 'the flag is --etcd-cafile', es: 'el flag es --etcd-cafile' },
    },
    {
      name: '--etcd-cert-file',
      fate: 'misspelt',
      since: '',
      advice: { en: 'the flag is --etcd-certfile', es: 'el flag es --etcd-certfile' },
    },
    {
      name: '--etcd-key-file',
      fate: 'misspelt',
      since: '',
      advice: { en: 'the flag is --etcd-keyfile', es: 'el flag es --etcd-keyfile' },
    },
    ...logging,
  ],
  'kube-scheduler': [
    { name: '--algorithm-provider', fate: 'removed', since: 'v1.22', advice: profiles },
    { name: '--scheduler-name', fate: 'removed', since: 'v1.22', advice: profiles },
    { name: '--hard-pod-affinity-symmetric-weight', fate: 'removed', since: 'v1.22', advice: profiles },
    { name: '--policy-config-file', fate: 'removed', since: 'v1.23', advice: profiles },
    { name: '--policy-configmap', fate: 'removed', since: 'v1.23', advice: profiles },
    { name: '--policy-configmap-namespace', fate: 'removed', since: 'v1.23', advice: profiles },
    { name: '--use-legacy-policy-config', fate: 'removed', since: 'v1.23', advice: profiles },
    { name: '--port', fate: 'removed', since: 'v1.24', advice: onlySecure },
    { name: '--address', fate: 'removed', since: 'v1.24', advice: onlySecure },
    {
      name: '--lock-object-name',
      fate: 'removed',
      since: 'v1.28',
      advice: { en: 'use --leader-elect-resource-name', es: 'usa --leader-elect-resource-name' },
    },
    {
      name: '--lock-object-namespace',
      fate: 'removed',
      since: 'v1.28',
      advice: { en: 'use --leader-elect-resource-namespace', es: 'usa --leader-elect-resource-namespace' },
    },
    ...logging,
  ],
  'kube-controller-manager': [
    {
      name: '--insecure-experimental-approve-all-kubelet-csrs-for-group',
      fate: 'removed',
      since: 'v1.13',
      advice: {
        en: 'a ClusterRoleBinding says whose requests the csrapproving controller approves',
        es: 'un ClusterRoleBinding dice de quién aprueba las peticiones el controlador csrapproving',
      },
    },
    {
      name: '--horizontal-pod-autoscaler-use-rest-clients',
      fate: 'removed',
      since: 'v1.22',
      advice: {
        en: 'the autoscaler always asks the metrics API',
        es: 'el autoscaler siempre pregunta a la API de métricas',
      },
    },
    { name: '--port', fate: 'removed', since: 'v1.24', advice: onlySecure },
    { name: '--address', fate: 'removed', since: 'v1.24', advice: onlySecure },
    {
      name: '--concurrent-service-syncs',
      fate: 'removed',
      since: 'v1.37',
      advice: { en: 'delete it, because it had no effect', es: 'bórralo, porque no tenía efecto' },
    },
    {
      name: '--experimental-cluster-signing-duration',
      fate: 'removed',
      since: 'v1.25',
      advice: { en: 'use --cluster-signing-duration', es: 'usa --cluster-signing-duration' },
    },
    {
      name: '--pod-eviction-timeout',
      fate: 'removed',
      since: 'v1.27',
      advice: {
        en: 'tolerationSeconds of each pod says how long it stays on a lost node',
        es: 'tolerationSeconds dice en cada pod cuánto aguanta en un nodo perdido',
      },
    },
    {
      name: '--enable-taint-manager',
      fate: 'removed',
      since: 'v1.27',
      advice: { en: 'taints always evict', es: 'los taints siempre desalojan' },
    },
    {
      name: '--configure-cloud-routes',
      fate: 'ignored',
      since: 'v1.31',
      advice: {
        en: "a separate cloud controller manager sets the cloud's routes",
        es: 'las rutas de la nube las pone un cloud controller manager aparte',
      },
    },
    {
      name: '--allocate-node-cidr',
      fate: 'misspelt',
      since: '',
      advice: { en: 'the flag is --allocate-node-cidrs', es: 'el flag es --allocate-node-cidrs' },
    },
    {
      name: '--service-account-private-key',
      fate: 'misspelt',
      since: '',
      advice: {
        en: 'the flag is --service-account-private-key-file',
        es: 'el flag es --service-account-private-key-file',
      },
    },
    ...inTreeClouds,
    ...logging,
  ],
  etcd: [
    {
      name: '--debug',
      fate: 'removed',
      since: 'etcd 3.5',
      advice: { en: 'use --log-level=debug', es: 'usa --log-level=debug' },
    },
    {
      name: '--proxy',
      fate: 'removed',
      since: 'etcd 3.6',
      advice: { en: 'use etcd gateway or etcd grpc-proxy', es: 'usa etcd gateway o etcd grpc-proxy' },
    },
    {
      name: '--discovery',
      fate: 'removed',
      since: 'etcd 3.7',
      advice: {
        en: 'use --discovery-endpoints and --discovery-token',
        es: 'usa --discovery-endpoints y --discovery-token',
      },
    },
    {
      name: '--experimental-initial-corrupt-check',
      fate: 'removed',
      since: 'etcd 3.7',
      advice: {
        en: 'use --feature-gates=InitialCorruptCheck=true',
        es: 'usa --feature-gates=InitialCorruptCheck=true',
      },
    },
    {
      name: '--enable-v2',
      fate: 'removed',
      since: 'etcd 3.6',
      advice: { en: 'only the API of version 3 is left', es: 'solo queda la API de la versión 3' },
    },
  ],
};
