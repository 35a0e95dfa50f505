import type { Term } from './glossary-words-en.ts';

export const glossarySpanish: Readonly<Record<Term, string>> = {
  'add-on':
    'Un programa que el clúster necesita pero que no es parte de Kubernetes: el DNS, la red de pods, un controlador de Ingress.',
  admission:
    'La última revisión de una petición antes de guardarla. Un plugin o un webhook de admisión puede cambiar el objeto o rechazarlo.',
  affinity:
    'Una preferencia o una regla del pod sobre dónde correr: cerca de ciertos nodos o pods, o lejos de ellos (anti-affinity).',
  annotation:
    'Una nota en un objeto, para programas y personas. A diferencia de una etiqueta, no sirve para seleccionar objetos.',
  'API server': 'La única puerta del clúster: revisa cada petición, y es el único programa que habla con etcd.',
  bridge: 'Un switch de red dentro de un nodo. Los pods de ese nodo se conectan a él, y por él se hablan.',
  certificate:
    'Un documento firmado que demuestra quién es un programa. En un clúster casi todas las conexiones piden uno, y todos caducan.',
  CNI: 'Container Network Interface: así le pide el runtime a un plugin de red que dé una dirección a un pod.',
  ConfigMap: 'Ajustes que los pods leen como archivos o como variables de entorno.',
  container: 'Un proceso con su propio sistema de archivos y su propia red, creado a partir de una imagen.',
  containerd:
    'El runtime de contenedores de casi todos los nodos: descarga imágenes y arranca contenedores cuando se lo pide el kubelet.',
  'control plane':
    'Las máquinas y los programas que dirigen el clúster: etcd, API server, scheduler y controller manager.',
  controller: 'Un bucle que compara lo pedido con lo que hay, y da un paso en esa dirección. Después vuelve a mirar.',
  CoreDNS: 'El servidor DNS del clúster. Convierte los nombres de los Services en direcciones.',
  CRD: 'CustomResourceDefinition: le enseña al API server un nuevo tipo de objeto.',
  CronJob: 'Lanza un Job a horas fijas.',
  CSI: 'Container Storage Interface: así le pide Kubernetes a un driver de almacenamiento que cree, conecte y monte un volumen.',
  DaemonSet: 'Mantiene un pod en cada nodo, para programas que hacen falta en todas las máquinas.',
  Deployment: 'Mantiene cierto número de pods iguales, y los reemplaza poco a poco cuando cambia su plantilla.',
  drain: 'Sacar todos los pods de un nodo, por ejemplo antes de su mantenimiento.',
  EndpointSlice: 'La lista de direcciones de los pods que hay detrás de un Service. La lee kube-proxy.',
  etcd: 'La base de datos del clúster. Varios miembros guardan lo mismo y acuerdan cada cambio por mayoría.',
  event: 'Un mensaje corto sobre algo que le pasó a un objeto. Los eventos desaparecen al cabo de una hora.',
  eviction: 'Se detiene un pod porque a su nodo le falta memoria o disco, o porque se está vaciando.',
  finalizer: 'Un nombre en un objeto que impide borrarlo hasta que alguien haya hecho limpieza y quite ese nombre.',
  'Gateway API':
    'La sucesora de Ingress: los Gateways abren puertos, y los HTTPRoutes dicen qué peticiones van a qué Service.',
  'headless Service': 'Un Service sin dirección propia. El DNS responde con las direcciones de sus pods.',
  HorizontalPodAutoscaler: 'Ajusta las réplicas de un Deployment según la carga de sus pods. Se abrevia HPA.',
  image: 'Un sistema de archivos empaquetado, con un programa, a partir del cual se crean contenedores.',
  Ingress:
    'Reglas que llevan las peticiones de fuera a los Services, según el nombre del host y la ruta. Las aplica un controlador de Ingress.',
  'init container': 'Un contenedor que tiene que terminar antes de que arranquen los principales del pod.',
  Job: 'Ejecuta pods hasta terminar una tarea, y repite los que fallan.',
  'kube-proxy': 'Escribe en cada nodo las reglas que convierten la dirección de un Service en la de uno de sus pods.',
  kubeadm:
    'La herramienta que convierte máquinas en un clúster: crea certificados, arranca el control plane y deja que se unan los nodos.',
  kubeconfig: 'Un archivo que dice dónde está un clúster y cómo entrar.',
  kubectl: 'La línea de comandos de Kubernetes. Solo envía peticiones al API server.',
  kubelet: 'El programa que, en cada nodo, arranca los contenedores de sus pods e informa de cómo están.',
  Kustomize:
    'Una parte de kubectl que genera manifiestos a partir de una base común y un overlay, que dice qué cambia.',
  label: 'Un nombre con un valor en un objeto, como app=web. Los selectores encuentran objetos por sus etiquetas.',
  leader:
    'El miembro que decide mientras los demás lo siguen, tanto en etcd como entre varios schedulers o controller managers. Si muere, otro ocupa su lugar.',
  lease:
    'Un derecho que termina si no se renueva a tiempo. Los líderes tienen uno, y cada kubelet renueva el suyo como señal de vida.',
  limit:
    'Lo máximo que puede usar un contenedor. Si pasa del límite de memoria, muere; si pasa del de CPU, va más lento.',
  manifest: 'Un archivo que describe objetos, normalmente en YAML.',
  MTU: 'Maximum transmission unit: el tamaño del paquete más grande que admite una interfaz de red.',
  namespace: 'Una parte del clúster con sus propios nombres y permisos.',
  'network namespace':
    'Una red aparte dentro de una máquina Linux, con sus direcciones, puertos y rutas. Los contenedores de un pod comparten una.',
  NetworkPolicy: 'Dice qué conexiones se permiten desde y hacia ciertos pods. Si no hay ninguna, se permite todo.',
  node: 'Una máquina del clúster.',
  operator: 'Un controlador que se ocupa de un tipo de software, por ejemplo de una base de datos.',
  'overlay network': 'Una red de pods que encapsula cada paquete en un paquete entre dos nodos, por ejemplo con VXLAN.',
  'pause container':
    'El primer contenedor de cada pod. Solo duerme, y conserva la red del pod mientras los demás se reinician.',
  PersistentVolume: 'Almacenamiento del clúster que sobrevive a los pods que lo usan.',
  PersistentVolumeClaim: 'Una solicitud de almacenamiento. Se une a un PersistentVolume que cumpla lo pedido.',
  pod: 'Uno o varios contenedores que siempre corren juntos en un nodo y comparten una dirección. Es lo más pequeño que arranca Kubernetes.',
  'Pod Security':
    'Compara cada pod nuevo con el nivel que indica una etiqueta de su namespace: privileged, baseline o restricted.',
  probe:
    'Una pregunta que el kubelet repite a un contenedor: ¿estás vivo (liveness)?, ¿puedes atender peticiones (readiness)?',
  quorum: 'Más de la mitad de los miembros. Sin quórum, etcd no acepta cambios.',
  raft: 'El protocolo con el que los miembros de etcd eligen un líder y acuerdan el orden de los cambios.',
  RBAC: 'Control de acceso basado en roles: los Roles dicen qué se permite, y los RoleBindings, a quién.',
  replica: 'Uno de varios pods iguales.',
  ReplicaSet: 'Mantiene cierto número de pods iguales. Un Deployment tiene uno por cada versión de su plantilla.',
  request:
    'Lo que se le promete a un contenedor, en CPU y memoria. El scheduler suma los requests, no lo que se usa de verdad.',
  rollout: 'El cambio de un Deployment a una versión nueva, paso a paso.',
  scheduler: 'Elige un nodo para cada pod nuevo.',
  Secret:
    'Como un ConfigMap, para contraseñas y claves. Solo está codificado, no cifrado, salvo que el clúster esté configurado para cifrarlo.',
  selector: 'Una condición sobre las etiquetas. Decide, por ejemplo, qué pods pertenecen a un Service.',
  Service: 'Un nombre y una dirección fijos para un grupo de pods que van y vienen.',
  ServiceAccount: 'La identidad con la que los programas de un pod hablan con el API server.',
  sidecar: 'Un contenedor que ayuda al principal de su pod, por ejemplo enviando sus logs a otro sitio.',
  StatefulSet: 'Mantiene pods que no son intercambiables: cada uno conserva su nombre y su volumen.',
  'static pod':
    'Un pod que el kubelet arranca desde un archivo de su máquina, sin preguntar al API server. Así suele correr el control plane.',
  StorageClass: 'Dice cómo se crean los volúmenes nuevos: con qué driver, y qué pasa después con ellos.',
  taint: 'Una marca en un nodo que aleja a los pods, menos a los que la toleran.',
  toleration: 'Deja que un pod corra en un nodo a pesar de un taint.',
  veth: 'Un cable de red virtual con dos extremos: eth0 en un pod, y una interfaz en su nodo.',
  volume: 'Un directorio que el pod recibe de fuera: un disco, un ConfigMap, una carpeta del nodo.',
  watch: 'Una conexión abierta por la que el API server avisa de cada cambio. Así se enteran los controladores.',
  webhook: 'Un programa al que el API server consulta antes de guardar ciertos objetos.',
};

/** Terms that have a Spanish word of their own. */
export const spanishNames: Readonly<Partial<Record<string, string>>> = {
  'add-on': 'complemento',
  admission: 'admisión',
  affinity: 'afinidad',
  annotation: 'anotación',
  certificate: 'certificado',
  container: 'contenedor',
  controller: 'controlador',
  event: 'evento',
  'headless Service': 'Service headless',
  image: 'imagen',
  label: 'etiqueta',
  leader: 'líder',
  limit: 'límite',
  manifest: 'manifiesto',
  'network namespace': 'namespace de red',
  node: 'nodo',
  operator: 'operador',
  'overlay network': 'red overlay',
  'pause container': 'contenedor pause',
  probe: 'sonda',
  replica: 'réplica',
  volume: 'volumen',
};
