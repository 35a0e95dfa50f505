import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { ControlPlaneKinds } from './kinds.ts';

export const controlPlaneSpanish: Sentences<ControlPlaneKinds> = {
  flagDiffers: ({ subject, host, other, flag, own = `ningún ${flag}`, theirs = `ningún ${flag}` }) =>
    `${subject} tiene ${own} en ${host}, pero ${theirs} en ${other}.`,
  bindingTitle: ({ subject, namespace }) => (namespace === undefined ? subject : `${subject} (${namespace})`),
  fileDiffers: ({ path, host, other }) => `${path} de ${host} es distinto del de ${other}.`,
  endsInNewline: ({ subject, variable, secret }) =>
    `${variable} de ${subject} termina en un salto de línea, que viene de ${secret}. «echo -n» codifica un valor sin él.`,
  webhookBlocks: ({ subject, resources }) =>
    `El API server rechaza las peticiones de ${resources}, porque no llega al webhook ${subject}.`,
  noBinding: ({ subject }) => `Ningún RoleBinding ni ClusterRoleBinding nombra a ${subject}.`,
  onlyBindings: ({ bindings }) => `Ningún rol de sus bindings lo permite: ${bindings.join(', ')}.`,
  otherSubject: ({ binding, named, own }) => `${binding} lo permitiría, pero nombra a ${named} en vez de a ${own}.`,
  boundElsewhere: ({ subject, namespace, wanted }) =>
    `${subject} solo lo permite en el namespace ${namespace}${wanted === '' ? '. Una petición para todo el clúster necesita un ClusterRoleBinding' : `, no en ${wanted}`}.`,
  roleMissing: ({ binding, role }) => `${binding} se refiere a ${role}, que no existe.`,
  ruleLacks: ({ subject, has, wanted }) => `La regla más cercana, en ${subject}, tiene ${has}, pero no ${wanted}.`,
  ruleNeedsName: ({ subject, has, verb }) =>
    `La regla más cercana, en ${subject}, tiene ${has}, pero esta petición ${verb} no nombra ningún objeto.`,
  otherName: ({ name, certified }) => `El kubelet llama ${name} a su nodo, pero su certificado es para ${certified}.`,
  notMounted: ({ path, host, program }) =>
    `${path} existe en ${host}, pero no en el contenedor. El manifiesto de ${program} no lo monta ahí.`,
  denied: ({ error }) => `El API server dice que no: ${error}`,
  otherDirectory: ({ subject, path, usual }) =>
    `El kubelet de ${subject} no lee los manifiestos de ${usual}: su staticPodPath es «${path}».`,
  wrongServer: ({ path, server }) =>
    `kubectl no llega a ningún API server: ${path} indica ${server}, donde nadie escucha.`,
  nodeNotReady: ({ subject, error }) => `${subject} no está listo: ${error}`,
  nodeGone: ({ subject }) => `El API server no conoce ningún Node ${subject}, aunque la máquina está en marcha.`,
  noMachine: ({ subject }) => `La nube no tiene ninguna máquina ${subject}.`,
  uninitialized: ({ subject }) => `${subject} no está inicializado: eso lo hace un cloud controller manager.`,
  noCloudController: 'En este clúster no funciona ningún cloud controller manager.',
  noBalancer: ({ subject, error }) =>
    `${subject} no tiene balanceador de carga todavía${error === '' ? '.' : `: ${error}`}`,
  balancerGone: ({ subject, ip }) =>
    `${subject} tiene la dirección ${ip}, pero la nube no tiene ese balanceador. Su controlador lo nota cuando cambia el Service.`,
  noTable: ({ subject }) =>
    `En ${subject} ya no están las reglas de kube-proxy. En modo nftables solo las vuelve a escribir cuando cambia un Service o cuando se reinicia.`,
  conntrackFull: ({ subject, max }) =>
    `La tabla de conntrack de ${subject} está llena (nf_conntrack_max=${max}), así que las conexiones nuevas se descartan.`,
  noCluster: 'Estas máquinas aún no son un clúster: `kubeadm init` convierte una de ellas en su control plane.',
  noToken: 'Todos los tokens de arranque han caducado: `kubeadm token create --print-join-command` crea uno nuevo.',
  noSharedCertificates:
    'Otro control plane necesita los certificados del primero, y su copia ha caducado: `kubeadm init phase upload-certs --upload-certs`.',
  noCri: ({ subject }) => `containerd en ${subject} no atiende al kubelet: su configuración desactiva el plugin cri.`,
  swapAtBoot: ({ subject, device }) => `/etc/fstab de ${subject} activa el espacio de swap ${device} en cada arranque.`,
  swapOn: ({ subject }) => `${subject} usa espacio de swap, y así el kubelet no arranca: \`swapoff -a\`.`,
  kubeletTooNew: ({ subject, kubelet, server }) =>
    `El kubelet de ${subject} (${kubelet}) es más nuevo que el API server (${server}). Kubernetes no lo admite: actualiza antes el control plane.`,
  notJoined: ({ subject }) => `${subject} no se ha unido al clúster: \`kubeadm join\` lo añade.`,
  nodeCordoned: ({ subject }) => `${subject} no acepta pods nuevos: alguien lo cerró con cordon.`,
  hostOff: ({ subject }) => `${subject} está sin corriente.`,
  cutOff: ({ subject, to }) => `De ${subject} a ${to} no llega ni un paquete.`,
  packetsLost: ({ subject, to, percent }) => `El ${percent} % de los paquetes de ${subject} a ${to} se pierde.`,
  packetsLate: ({ subject, to, ms }) => `Los paquetes de ${subject} a ${to} tardan ${ms} ms más de lo normal.`,
  earlyTokens: ({ subject, seconds }) =>
    `El reloj de ${subject} iba adelantado. Los tokens de entonces serán válidos en ${seconds} s como máximo.`,
  clockWrong: ({ subject, seconds }) =>
    `El reloj de ${subject} va ${Math.abs(seconds)} s ${seconds > 0 ? 'adelantado' : 'atrasado'}.`,
  diskFull: ({ subject }) => `El disco de ${subject} está lleno.`,
  mountFull: ({ subject, directory }) => `El disco montado en ${directory} de ${subject} está lleno.`,
  diskSlow: ({ subject, ms }) => `El disco de ${subject} tarda ${ms} ms en cada escritura.`,
  nodePressure: ({ subject, error, condition, lingerSeconds }) =>
    lingerSeconds === undefined
      ? `A ${subject} le faltan recursos: ${error}`
      : `${subject} todavía indica ${condition}. La escasez terminó, pero la condición y su taint duran ${lingerSeconds} s más (evictionPressureTransitionPeriod).`,
  certificateExpired: ({ subject, path }) => `El certificado de ${path} en ${subject} ha caducado.`,
  wrongKey: ({ subject, certificate, key }) =>
    `El certificado de ${certificate} en ${subject} no corresponde a la clave de ${key}.`,
  componentGone: ({ subject }) => `${subject} no está en marcha.`,
  switchedOff: ({ subject, controllers }) =>
    `${subject} no ejecuta ${controllers.slice(0, 5).join(', ')}${controllers.length > 5 ? ', …' : ''}: mira su opción --controllers.`,
  notEnabled: ({ subject, unit }) =>
    `${unit} no está habilitado en ${subject}, así que systemd no lo inició al arrancar.`,
  componentFrozen: ({ subject }) => `${subject} está congelado: sigue ahí, pero no hace nada.`,
  componentStalled: ({ subject }) => `A ${subject} no le llegan noticias del API server: sus watches están mudos.`,
  componentSays: ({ subject, error }) => `${subject} dice: ${error}`,
  wrongAddress: ({ subject, address, own }) =>
    `${subject} anuncia la dirección ${address}, pero su máquina tiene ${own}: logs y exec no le llegan.`,
  otherBalancer: ({ subject, name }) =>
    `${subject} espera un balanceador de la clase ${name} (loadBalancerClass) que nadie le ha dado.`,
  dataLost: ({ subject }) =>
    `${subject} ha arrancado con un directorio de datos vacío: los objetos del clúster han desaparecido.`,
  manifestGone: ({ subject, path }) => `El manifiesto de ${subject} no está en su sitio: ${path}`,
  manifestWrong: ({ subject, path, error }) =>
    `El kubelet no puede leer el manifiesto de ${subject}${path ? `:${path}` : ''}: ${error}`,
  etcdFull: ({ subject }) => `${subject} ya no acepta escrituras: su base de datos llegó a su límite (alarma NOSPACE).`,
  emptyData: ({ subject, path }) =>
    `${subject} ha arrancado con un directorio de datos vacío. Los objetos del clúster están en ${path}.`,
  lostLog: ({ subject }) =>
    `${subject} ha perdido datos que ya había confirmado, y los demás miembros aún cuentan con esos datos.`,
  otherHistory: ({ subject }) =>
    `${subject} tiene datos distintos de los del resto del clúster. Hay miembros que perdieron sus datos o fueron restaurados.`,
  replaceMember: ({ subject }) =>
    `Quita el miembro y vuelve a añadirlo. En un miembro sano, ejecuta etcdctl member remove ID y etcdctl member add ${subject} --peer-urls=URL. Luego arráncalo con un directorio de datos vacío, --initial-cluster-state=existing y el --initial-cluster que imprime member add.`,
  rebuildEtcd:
    'Sin quórum no se puede reemplazar ningún miembro. Arranca con --force-new-cluster un miembro que conserve sus datos, o restaura un snapshot. Luego vuelve a añadir los demás miembros.',
  noEtcd: ({ addresses, error }) => `No recibe respuesta de etcd en ${addresses}: ${error}`,
  otherCluster: ({ subject, own, theirs }) =>
    `${subject} ha fundado su propio clúster. El ID del clúster no coincide: tiene ${own}, y los demás miembros, ${theirs}.`,
  joinAsExisting:
    'Un miembro añadido debe arrancar con un directorio de datos vacío, --initial-cluster-state=existing y el --initial-cluster que imprime member add.',
  noLeader: 'Los miembros de etcd no se ponen de acuerdo en un líder.',
  deadBackend: ({ subject, servers }) => `${subject} sigue mandando peticiones a ${servers}, donde no responde nadie.`,
  undecryptable: ({ subject, key, others, error }) =>
    `${subject} no puede descifrar ${key}${others === 0 ? '' : ` ni ${others} más`}, así que no puede listar ni observar ese recurso: ${error}`,
  keyMissing: ({ provider, name, path }) =>
    `Se cifró con la clave ${provider} «${name}». Para este recurso, ${path} no tiene esa clave con el mismo secreto.`,
  noEncryptionConfig: ({ provider, name }) =>
    `Se cifró con la clave ${provider} «${name}», pero este API server no tiene --encryption-provider-config.`,
  noIdentity: ({ path }) => `No está cifrado, y ${path} no incluye el proveedor identity para él.`,
  twoManifests: ({ subject, ignored, used }) =>
    `El kubelet de ${subject} ignora ${ignored}: ${used} define un pod con el mismo nombre. Gana el último archivo en orden alfabético. Guarda las copias en otro directorio.`,
  otherTokenKeys: ({ subject, signer }) =>
    `Los API servers tienen claves de ServiceAccount distintas. ${subject} responde 401 a todos los tokens que ha firmado ${signer}.`,
  newTokenKeys: ({ host }) => `alguien hizo que kubeadm creara otro par de claves de ServiceAccount en ${host}`,
  serversDiffer: ({ subject, other, flag }) =>
    `Los API servers de ${subject} y ${other} difieren en ${flag}. La respuesta a una petición depende de cuál la reciba.`,
  noApiServer:
    'En estas máquinas no corre ningún API server, así que los componentes que sí corren aún no son un clúster.',
  lostEtcd: ({ subject }) => `${subject} está en marcha, pero no puede leer ni guardar objetos.`,
  notServing: ({ subject }) => `${subject} ha arrancado, pero todavía no acepta conexiones.`,
  machineLeft: ({ subject, isOff }) =>
    `${subject} no forma parte del clúster: no tiene Node ${isOff ? 'ni corriente' : 'y su kubelet está detenido'}.`,
  lastLogged: ({ subject, error }) => `La última línea del log de ${subject}: ${error}`,
  memberRemoved: ({ subject }) => `${subject} arranca como un miembro que fue retirado. Su ID no puede volver.`,
  addMemberAgain: ({ subject }) =>
    `En un miembro sano, ejecuta etcdctl member add ${subject} --peer-urls=URL. Luego arráncalo con un directorio de datos vacío, --initial-cluster-state=existing y el --initial-cluster que imprime member add.`,
  noQuorum: ({ alive, members }) =>
    `etcd no puede decidir nada: participan ${alive} de ${members} miembros y hace falta más de la mitad.`,
  noRange: 'Los nodos no reciben rangos de pods: el controller manager tiene --allocate-node-cidrs desactivado.',
  requestFails: ({ subject, error }) => `«${subject}» falla: ${error}`,
  openPort: ({ subject, setting }) => `${subject} no comprueba qué pueden hacer sus clientes (${setting}).`,
  podsFromUrl: ({ subject, url }) =>
    `El kubelet de ${subject} ejecuta los pods que diga ${url} (staticPodURL). Borrarlos no sirve de nada.`,
  noRangeYet: ({ subject }) =>
    `${subject} no tiene rango de direcciones para sus pods: el controller manager no le ha asignado ninguno.`,
  rangesUsedUp: ({ subject, range, mask, nodes }) =>
    `${subject} no tiene rango de direcciones para sus pods: --cluster-cidr=${range} está agotado. Cada nodo ocupa un /${mask} (nodos que ya tienen uno: ${nodes}).`,
  rangeFull: ({ subject, range, pods }) =>
    `El rango de pods de ${subject}, ${range}, es demasiado pequeño: ${pods} pods ocupan todas sus direcciones.`,
  rangeSize: ({ mask }) => `El controller manager da un /${mask} a cada nodo (--node-cidr-mask-size).`,
  rangeStays: ({ subject }) =>
    `Un podCIDR no se puede cambiar: ${subject} solo recibe otro si se borra su Node y se registra de nuevo.`,
  leakedAddresses: ({ subject, count, directory }) =>
    `${subject} no tiene direcciones libres para pods: ${count} archivos de ${directory} reservan direcciones que ningún pod tiene.`,
  unreserved: ({ subject, addresses }) =>
    `Dos pods de ${subject} pueden recibir la misma dirección. Ningún archivo de /var/lib/cni/networks reserva ${addresses} para el pod que la tiene.`,
  noRules: ({ subject, nodes }) => `Ningún kube-proxy escribe las reglas de ${subject} en ${nodes}.`,
  noCertificate: ({ subject, request }) =>
    `El kubelet de ${subject} espera su certificado: nadie ha aprobado y firmado csr/${request}.`,
  noLease: ({ subject, lease, holder, seconds }) =>
    `${subject} no es líder: el Lease ${lease} es de ${holder}, que no está en marcha, y dura ${seconds} s.`,
  sharedLease: ({ subject, lease, holder }) =>
    `${subject} espera el Lease ${lease}, que ${holder} tiene para otro trabajo. Cada uno necesita su propio Lease.`,
};
