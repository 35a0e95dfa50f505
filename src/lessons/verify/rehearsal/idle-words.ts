/** What a rehearsal says about an object that nothing acts on. Each description follows the object's name. */
import { localizer } from '../../texts/localized-text.ts';

const english = {
  chooseLab: 'Use `--cluster lab`, or write `cluster: lab` in the front matter',
  addonOrLab: (addon: string) => `Give your cluster \`addons: { ${addon}: true }\`, or use \`--cluster lab\``,
  writeThere: (field: string, value: string) => `There, write \`${field}: ${value}\``,
  writeField: (field: string, values: readonly string[]) =>
    `Write ${values.map((value) => `\`${field}: ${value}\``).join(' or ')}`,

  podsRefused: (error: string) => `never gets a pod: ${error}`,
  notEnforced: 'blocks nothing: no network plugin in this cluster enforces policies',

  noStorageClass: (name: string) =>
    `stays Pending: this cluster has no ${name === '' ? 'default StorageClass' : `StorageClass ${name}`}`,
  notProvisioned: (provisioner: string, error: string) =>
    `stays Pending: ${error || `no provisioner ${provisioner} creates its volume`}`,
  noFittingVolume:
    'stays Pending: no PersistentVolume fits it. Create one with its class, its access modes and at least its size',
  blockVolumes: 'Remove `volumeMode: Block`, or create a PersistentVolume for it',
  sharedVolumes:
    'For a volume that several nodes share, write `cluster: { addons: { csiNfs: true } }` in the front matter, and `storageClassName: nfs-csi`',

  notServed: (name: string) =>
    `gets no traffic: no controller in this cluster serves ${name === '' ? 'it' : `the class ${name}`}`,
  controllerIsDown: (name: string) =>
    `gets no traffic: the controller of the class ${name} does not run. Install it, and wait until its pod is ready`,
  orIngressNginx: 'Or keep the class, and run `minikube addons enable ingress` first',

  noBalancer: 'stays <pending>: this cluster has no load balancers',
  noBalancerClass: (name: string) =>
    `stays <pending>: nothing provides load balancers of the class ${name}. Remove loadBalancerClass`,
  noAddress:
    'stays <pending>: it is given no address. Remove any fixed address that it asks for; MetalLB also needs an IPAddressPool with a free one',

  noMetrics: 'never scales: this cluster has no metrics',
  noCustomMetrics:
    'never scales: nothing serves custom or external metrics, not even in the cluster lab. Install Prometheus and prometheus-adapter, or scale on CPU',
  notScaling: (reason: string) => `never scales${reason && `: ${reason}`}`,
  setRequests: 'Give each container a request, as with `kubectl set resources … --requests=cpu=100m`',

  noController: (definition: string) =>
    `is only stored: no controller watches ${definition}, and an operator's own image does not run here. Show its effect with commands, if it should have one`,
};

export type IdleWords = typeof english;

const spanish: IdleWords = {
  chooseLab: 'Usa `--cluster lab`, o escribe `cluster: lab` en la cabecera',
  addonOrLab: (addon) => `Añade \`addons: { ${addon}: true }\` a tu clúster, o usa \`--cluster lab\``,
  writeThere: (field, value) => `Allí, escribe \`${field}: ${value}\``,
  writeField: (field, values) => `Escribe ${values.map((value) => `\`${field}: ${value}\``).join(' o ')}`,

  podsRefused: (error) => `nunca obtiene un pod: ${error}`,
  notEnforced: 'no bloquea nada: ningún plugin de red de este clúster aplica las políticas',

  noStorageClass: (name) =>
    `se queda en Pending: este clúster no tiene ${name === '' ? 'una StorageClass predeterminada' : `la StorageClass ${name}`}`,
  notProvisioned: (provisioner, error) =>
    `se queda en Pending: ${error || `ningún aprovisionador ${provisioner} crea su volumen`}`,
  noFittingVolume:
    'se queda en Pending: ningún PersistentVolume le sirve. Crea uno con su clase, sus modos de acceso y al menos su tamaño',
  blockVolumes: 'Quita `volumeMode: Block`, o crea un PersistentVolume a su medida',
  sharedVolumes:
    'Para un volumen que compartan varios nodos, escribe `cluster: { addons: { csiNfs: true } }` en la cabecera, y `storageClassName: nfs-csi`',

  notServed: (name) =>
    `no recibe tráfico: ningún controlador de este clúster ${name === '' ? 'lo atiende' : `atiende la clase ${name}`}`,
  controllerIsDown: (name) =>
    `no recibe tráfico: el controlador de la clase ${name} no está en marcha. Instálalo y espera a que su pod esté listo`,
  orIngressNginx: 'O conserva la clase y ejecuta antes `minikube addons enable ingress`',

  noBalancer: 'se queda en <pending>: este clúster no tiene balanceadores de carga',
  noBalancerClass: (name) =>
    `se queda en <pending>: nada proporciona balanceadores de la clase ${name}. Quita loadBalancerClass`,
  noAddress:
    'se queda en <pending>: no recibe ninguna dirección. Quita la dirección fija que pida; MetalLB necesita además un IPAddressPool con una libre',

  noMetrics: 'nunca escala: este clúster no tiene métricas',
  noCustomMetrics:
    'nunca escala: nada sirve métricas personalizadas o externas, ni siquiera en el clúster lab. Instala Prometheus y prometheus-adapter, o escala por CPU',
  notScaling: (reason) => `nunca escala${reason && `: ${reason}`}`,
  setRequests: 'Indica lo que pide cada contenedor, por ejemplo con `kubectl set resources … --requests=cpu=100m`',

  noController: (definition) =>
    `solo se guarda: ningún controlador observa ${definition}, y la imagen propia de un operador no se ejecuta aquí. Si debe tener un efecto, muéstralo con comandos`,
};

export const inBoth = localizer({ en: english, es: spanish });
