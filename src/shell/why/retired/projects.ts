/** Retired commands, programs, projects and ideas. */
import { REMOVED_GATES } from '../../../sim/k8s/client/settings/feature-gates.ts';
import type { RetiredRow } from './row.ts';
import { externalCloud, noDockershim } from './words.ts';

function renamedLabel(label: string, since: string, now: string): RetiredRow {
  return {
    name: label,
    fate: 'deprecated',
    since,
    advice: { en: `use the label ${now}`, es: `usa la etiqueta ${now}` },
    successor: now,
  };
}

function inTreeDriver(name: string, since: string, driver: string): RetiredRow {
  return {
    name: `kubernetes.io/${name}`,
    fate: 'removed',
    since,
    advice: { en: `install the CSI driver ${driver}`, es: `instala el driver de CSI ${driver}` },
    successor: driver,
  };
}

/** A gate is removed when its feature has become stable, or was given up. */
export const RETIRED_GATES: readonly RetiredRow[] = Object.entries(REMOVED_GATES).map(([name, since]) =>
  name === 'DynamicKubeletConfig'
    ? {
        name,
        fate: 'removed',
        since,
        advice: {
          en: 'delete this feature gate; each node reads the file of --config',
          es: 'borra este feature gate; cada nodo lee el archivo de --config',
        },
      }
    : {
        name,
        fate: 'removed',
        since,
        advice: {
          en: 'delete this feature gate; it is always on',
          es: 'borra este feature gate; siempre está activado',
        },
      },
);

export const RETIRED_PARTS: readonly RetiredRow[] = [
  {
    name: 'kubectl rolling-update',
    fate: 'removed',
    since: 'v1.18',
    advice: { en: 'a Deployment does it inside the cluster', es: 'lo hace un Deployment dentro del clúster' },
  },
  {
    name: 'kubectl get --export',
    fate: 'removed',
    since: 'v1.18',
    advice: { en: 'keep your manifests in files', es: 'guarda tus manifiestos en archivos' },
  },
  {
    name: 'kubectl run --generator',
    fate: 'removed',
    since: 'v1.21',
    advice: {
      en: 'kubectl run creates pods, kubectl create everything else',
      es: 'kubectl run crea pods y kubectl create, todo lo demás',
    },
  },
  {
    name: 'kubectl convert',
    fate: 'removed',
    since: 'v1.20',
    advice: { en: 'it is a separate plugin, kubectl-convert', es: 'es un plugin aparte, kubectl-convert' },
  },
  {
    name: 'self-hosting',
    fate: 'removed',
    since: 'v1.21',
    advice: {
      en: "the control plane consists of static pods, which the kubelet starts without an API server; kubeadm's command for it is gone",
      es: 'el control plane son static pods, que el kubelet arranca sin API server; la orden de kubeadm ya no existe',
    },
  },
  {
    name: 'self-hosted kubelet',
    fate: 'abandoned',
    since: '',
    advice: {
      en: 'the kubelet is a service of the machine, because somebody has to start the first pod',
      es: 'el kubelet es un servicio de la máquina, porque alguien tiene que arrancar el primer pod',
    },
  },
  { name: 'dockershim', fate: 'removed', since: 'v1.24', advice: noDockershim },
  {
    name: 'hyperkube',
    fate: 'removed',
    since: 'v1.19',
    advice: { en: 'each component has its own image', es: 'cada componente tiene su propia imagen' },
  },
  { name: 'in-tree cloud code', fate: 'removed', since: 'v1.31', advice: externalCloud },
  {
    name: 'Policy (predicates, priorities)',
    fate: 'replaced',
    since: 'v1.23',
    advice: {
      en: "they are called filters and scores, and are plugins of the scheduler's profiles",
      es: 'se llaman filtros y puntuaciones, y son plugins de los perfiles del scheduler',
    },
  },
  {
    name: 'userspace',
    fate: 'removed',
    since: 'v1.26',
    advice: {
      en: 'kube-proxy writes rules for iptables or nftables',
      es: 'kube-proxy escribe reglas de iptables o nftables',
    },
  },
  {
    name: 'IPVS',
    fate: 'deprecated',
    since: 'v1.35',
    advice: { en: 'use nftables, stable since v1.33', es: 'usa nftables, estable desde la v1.33' },
  },
  {
    name: 'SPDY',
    fate: 'replaced',
    since: 'v1.30',
    advice: { en: 'exec, attach and port-forward use WebSocket', es: 'exec, attach y port-forward usan WebSocket' },
  },
  {
    name: 'node-role.kubernetes.io/master',
    successor: 'node-role.kubernetes.io/control-plane',
    fate: 'removed',
    since: 'v1.24',
    advice: {
      en: 'the label and the taint are called node-role.kubernetes.io/control-plane',
      es: 'la etiqueta y el taint se llaman node-role.kubernetes.io/control-plane',
    },
  },
  renamedLabel('beta.kubernetes.io/os', 'v1.14', 'kubernetes.io/os'),
  renamedLabel('failure-domain.beta.kubernetes.io/zone', 'v1.17', 'topology.kubernetes.io/zone'),
  inTreeDriver('cinder', 'v1.26', 'cinder.csi.openstack.org'),
  inTreeDriver('aws-ebs', 'v1.27', 'ebs.csi.aws.com'),
  inTreeDriver('azure-disk', 'v1.27', 'disk.csi.azure.com'),
  inTreeDriver('gce-pd', 'v1.28', 'pd.csi.storage.gke.io'),
  {
    name: 'kube-dns',
    fate: 'replaced',
    since: 'v1.13',
    advice: {
      en: 'CoreDNS is the default, behind a Service that is still called kube-dns',
      es: 'CoreDNS es lo habitual, detrás de un Service que se sigue llamando kube-dns',
    },
  },
  {
    name: 'Heapster',
    fate: 'retired',
    since: 'v1.13',
    advice: {
      en: 'metrics-server serves kubectl top and the autoscaler, Prometheus does the rest',
      es: 'metrics-server sirve a kubectl top y al autoscaler; del resto se ocupa Prometheus',
    },
  },
  {
    name: 'Tiller',
    fate: 'removed',
    since: 'Helm 3',
    advice: {
      en: 'helm talks to the API server with your own rights',
      es: 'helm habla con el API server con tus propios permisos',
    },
  },
  {
    name: 'discovery.etcd.io',
    fate: 'replaced',
    since: 'etcd 3.6',
    advice: {
      en: 'new members meet at another etcd cluster (--discovery-endpoints)',
      es: 'los miembros nuevos se encuentran en otro clúster de etcd (--discovery-endpoints)',
    },
  },
  {
    name: 'CoreOS etcd operator',
    fate: 'retired',
    since: '2020',
    advice: { en: 'use etcd-io/etcd-operator', es: 'usa etcd-io/etcd-operator' },
  },
  {
    name: 'federation',
    fate: 'retired',
    since: '2023',
    advice: {
      en: 'kubefed was its last attempt; today several clusters are managed with GitOps, DNS or fleet managers',
      es: 'kubefed fue el último intento; hoy se llevan varios clústeres con GitOps, DNS o gestores de flotas',
    },
  },
  {
    name: 'k8s.gcr.io',
    fate: 'replaced',
    since: '2023-04',
    advice: { en: 'images come from registry.k8s.io', es: 'las imágenes vienen de registry.k8s.io' },
  },
  {
    name: 'apt.kubernetes.io',
    fate: 'retired',
    since: '2024-03',
    advice: { en: 'packages come from pkgs.k8s.io', es: 'los paquetes vienen de pkgs.k8s.io' },
  },
  {
    name: 'Recycle (reclaim policy)',
    fate: 'deprecated',
    since: '2018',
    advice: {
      en: 'use dynamic provisioning, with the policy Delete or Retain',
      es: 'usa el aprovisionamiento dinámico, con la política Delete o Retain',
    },
  },
  {
    name: 'Weave Net',
    fate: 'retired',
    since: '2024',
    advice: { en: 'use Calico, Cilium or flannel', es: 'usa Calico, Cilium o flannel' },
  },
  {
    name: 'kubectl --record',
    fate: 'deprecated',
    since: 'v1.22',
    advice: { en: 'set the annotation kubernetes.io/change-cause', es: 'pon la anotación kubernetes.io/change-cause' },
  },
  {
    name: 'Kubernetes Dashboard',
    fate: 'retired',
    since: '2026-01',
    advice: { en: 'use Headlamp', es: 'usa Headlamp' },
  },
  {
    name: 'ingress-nginx',
    fate: 'retired',
    since: '2026-03',
    advice: {
      en: 'use the Gateway API or another Ingress controller',
      es: 'usa la Gateway API u otro controlador de Ingress',
    },
  },
];
