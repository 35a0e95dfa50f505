import { aheadSpanish } from './ahead/words-es.ts';
import { evidenceSpanish } from './evidence/words-es.ts';
import { limitsSpanish } from './limits/words-es.ts';
import { overloadSpanish } from './overload/words-es.ts';
import { requestSpanish } from './requests/words-es.ts';
import { trialsSpanish } from './trials/words-es.ts';
import type { WhyWords } from './words-en.ts';

/** Las frases de `why` en español. Los nombres, los motivos y los mensajes son los de Kubernetes. */
export const whySpanish: WhyWords = {
  ...requestSpanish,
  ...overloadSpanish,
  ...limitsSpanish,
  ...trialsSpanish,
  ...evidenceSpanish,
  ...aheadSpanish,
  language: 'es',
  root: 'aquí empezó todo',
  notProven: (change) => `Quizá tenga que ver, pero no está probado: ${change}`,
  alsoNeeded: (change) => `Solo se nota porque ${change}`,
  well: (subject) => `No se encontró ningún fallo en ${subject}.`,
  goalsUnmet: 'El clúster no tiene fallos, pero no está como pide la tarea.',
  goalUnmet: (goal) => `Sin cumplir: ${goal}`,
  examined: 'No se encontró ningún fallo. Se examinó:',
  examinedStatus: 'componentes, máquinas, certificados; cargas, Services, rutas y volúmenes',
  examinedControlPlanes: 'flags, claves, archivos y versiones de los planos de control, comparados',
  examinedPackets: 'paquetes de prueba entre máquinas, pods y Services',
  examinedRequests: 'peticiones de prueba a la API y errores recientes en los logs',
  tooLarge: 'Este clúster es demasiado grande para enviar peticiones y leer cada log.',
  hasLogged: (pod, line) => `${pod} registró un error hace poco: ${line}`,
  flagDiffers: (program, host, other, own, theirs) => `${program} tiene ${own} en ${host}, pero ${theirs} en ${other}.`,
  noFlag: (flag) => `ningún ${flag}`,
  fileDiffers: (path, host, other) => `${path} de ${host} es distinto del de ${other}.`,
  noOrigin: 'No se encontró ninguna causa más.',
  unknown: (name) => `No hay ningún ${name}: ni componente, ni máquina, ni objeto se llama así.`,

  podUnscheduled: (pod, message) => `${pod} espera un nodo: ${message}`,
  volumesNotReady: (pod) => `${pod} tiene nodo, pero sus volúmenes no están listos.`,
  podUnseen: (pod) => `${pod} espera un nodo y ningún scheduler lo ha mirado todavía.`,
  otherScheduler: (pod, scheduler) =>
    `${pod} espera a un scheduler llamado ${scheduler}; no hay ninguno con ese nombre.`,
  podOnLostNode: (pod, node) => `${pod} está en ${node}, cuyo kubelet no funciona.`,
  isGoing: (subject, finalizers) => `${subject} se está borrando, pero espera a sus finalizers: ${finalizers}`,
  podGoing: (pod, finalizers) => `${pod} se está borrando, pero espera${finalizers && ': '}${finalizers || '.'}`,
  podWaits: (pod, reason, message) => `${pod}: ${reason}. ${message}`.trim(),
  containerEnds: (pod, how, lastLine) =>
    `${pod}: su contenedor acaba una y otra vez (${how})${lastLine === '' ? '' : `; lo último que dijo: ${lastLine}`}`,
  capabilityDropped: (container, capability) =>
    `El contenedor ${container} ha renunciado a la capacidad ${capability}, y eso la necesita.`,
  readOnlyRoot: (container) =>
    `El contenedor ${container} tiene readOnlyRootFilesystem: solo puede escribir en volúmenes, como un emptyDir.`,
  routeToNowhere: (route, target, port) =>
    `${route} nombra ${target}, que no ${port === undefined ? 'existe' : `tiene el puerto ${port}`}.`,
  noWorkers: (pod, line) => `${pod} funciona, pero su servidor no tiene procesos que respondan: ${line}`,
  profileRefuses: (container, profile) =>
    `El contenedor ${container} tiene el perfil de seguridad ${profile}, que lo rechaza.`,
  runtimeMissing: (node, handler) =>
    `containerd en ${node} no tiene el runtime ${handler}, que pide la RuntimeClass del pod.`,
  profileMissing: (node, profile, others) =>
    `${node} no tiene el perfil ${profile}${others === '' ? ', ni lo tiene ninguna otra máquina' : `; está en ${others}`}.`,
  probeKills: (pod, message) =>
    `${pod}: el kubelet para su contenedor una y otra vez, porque falla una sonda: ${message}`,
  podNotReady: (pod, message) => `${pod} funciona, pero no está listo${message === '' ? '.' : `: ${message}`}`,

  usesNodeDns: (pod) =>
    `${pod} pregunta al servidor de nombres de su nodo, que no conoce los Services: mira su dnsPolicy.`,
  noServiceAccountToken: (pod) => `${pod} no tiene el token de ninguna ServiceAccount.`,
  awaitsProbe: (container, probe, seconds) =>
    `El kubelet aún no ha comprobado su contenedor ${container}: la ${probe} probe toca en ${seconds} s.`,
  pulls: (host, image) => `${host} sigue descargando ${image}.`,
  pullWaits: (host, image) =>
    `Su imagen tiene que esperar: ${host} está descargando ${image} y limita las descargas en paralelo (serializeImagePulls).`,
  oldSettings: (pod, source) =>
    `${pod} sigue con los valores antiguos de ${source}: las variables y los archivos con subPath solo se leen al arrancar el contenedor.`,
  outranks: (other, priority) =>
    `${other} tiene más prioridad (${priority}), así que sus pods se quedan antes con los nodos.`,
  requestsMost: (other, pods, percent, resource) =>
    `${other} acapara el ${percent} % de todos los requests de ${resource} (pods: ${pods}).`,
  lastSaid: (line) => `Lo último que dijo: ${line}`,
  containerLogged: (container, line) => `El contenedor ${container} ha escrito en su log: ${line}`,
  schedulerIdle: (pod, scheduler) =>
    `${pod} espera al scheduler ${scheduler}, que está en marcha pero no lo ha mirado.`,
  portTaken: (pod, port, node) => `${pod} ocupa el puerto ${port} de la máquina en ${node}.`,
  waitsForSuccessor: (pod, port) =>
    `${pod} ocupa el puerto ${port} de la máquina, y el rollout solo lo quita cuando su sucesor está listo.`,
  volumeTies: (volume, places) => `Su ${volume} solo se puede usar en ${places}.`,
  volumeWithoutNode: (volume, places) =>
    `Su ${volume} solo se puede usar en ${places}, y no existe tal nodo. Un claim nuevo recibe un volumen nuevo y vacío.`,
  unpublished: (service, pod) =>
    `${pod} no tiene nombre DNS hasta que esté listo: a ${service} le falta publishNotReadyAddresses.`,
  endsInNewline: (pod, variable, secret) =>
    `${variable} de ${pod} termina en un salto de línea, que viene de ${secret}. «echo -n» codifica un valor sin él.`,
  oneMoreFails: (subject) => `${subject} tiene suficientes pods listos, pero otro de sus pods falla.`,
  skipsRuns: (cronJob, job) =>
    `${cronJob} se salta sus ejecuciones: job/${job} sigue activo y su concurrencyPolicy es Forbid.`,
  replacesRuns: (cronJob, job) =>
    `${cronJob} borró job/${job} antes de que terminara: tocaba la siguiente ejecución y su concurrencyPolicy es Replace.`,
  releaseStuck: (release, revision, status) =>
    `La revisión ${revision} de la release de Helm ${release} está en ${status}. «helm rollback» vuelve a una anterior.`,
  gatewayIdle: (gateway, name, controller) =>
    `Ningún controlador atiende ${gateway}: su clase ${name} nombra a ${controller}, que nunca ha respondido.`,
  wrongCertificate: (ingress, secret, problem) =>
    `Los clientes de ${ingress} rechazan el certificado de secret/${secret}: ${problem}`,
  usesRetired: (subject) => `${subject} cuenta con algo que ya no funciona.`,
  says: (subject, message) => `${subject} dice: ${message}`,
  suspended: (subject) => `${subject} está suspendido: no arranca ningún pod.`,
  jobFails: (job, failed) => `${job} no ha terminado${failed === 0 ? '' : `: han fallado ${failed} de sus pods`}.`,
  unbound: (claim, message) => `${claim} no tiene volumen${message === '' ? '.' : `: ${message}`}`,
  volumeUnfit: (volume, problem) => `${volume} está libre, pero no encaja: ${problem}.`,
  bypassesScheduler: (claim) =>
    `${claim} espera a que el scheduler elija un nodo, pero el nodeName del pod se salta el scheduler. Usa un nodeSelector.`,
  volumeReleased: (volume) => `${volume} está Released: ningún claim lo recibe hasta que se quite su spec.claimRef.`,
  notGrown: (claim, wanted, size, message) => `${claim} pide ${wanted}, pero sigue teniendo ${size}: ${message}`,
  stillUses: (pod) => `${pod} todavía lo usa.`,
  nfsRefuses: (server, reason) => `El servidor NFS ${server} no entrega el directorio: ${reason}.`,
  driverMissing: (driver, node) => `El driver de almacenamiento ${driver} no funciona en ${node}.`,
  wantsPods: (subject, wanted, ready) =>
    `${subject} quiere ${wanted} ${wanted === 1 ? 'pod' : 'pods'}; hay ${ready} ${ready === 1 ? 'listo' : 'listos'}.`,
  isRenewed: (subject, wanted, renewed) =>
    `${subject} no avanza con su versión nueva: la tienen ${renewed} de ${wanted} pods.`,
  isPaused: (subject) => `${subject} cambió, pero su rollout está en pausa.`,
  wantsNone: (subject) => `${subject} no quiere ningún pod.`,
  notActedUpon: (subject) => `${subject} cambió, y ningún controlador hizo nada.`,
  podsRefused: (subject, message) => `${subject} no puede crear sus pods: ${message}`,
  selectsNobody: (service, selector) => `${service} busca pods con ${selector}; no hay ninguno.`,
  noReadyPods: (service) => `${service} encuentra pods, pero ninguno está listo.`,
  noRules: (service, nodes) => `Ningún kube-proxy escribe las reglas de ${service} en ${nodes}.`,
  wrongPort: (service, port, target, ports) =>
    `${service} manda el puerto ${port} al ${target} de sus pods, y ahí no escucha nadie${ports === '' ? '' : ` (escuchan en ${ports})`}.`,
  closedOn: (service, nodes) =>
    `${service} no deja entrar a nadie por ${nodes}: su externalTrafficPolicy es Local y ahí no hay ningún pod suyo listo.`,
  proxyMisnamed: (service, host, name) =>
    `${service} no deja entrar a nadie por ${host}: su externalTrafficPolicy es Local y kube-proxy busca allí los pods de ${name}.`,
  noServerThere: (service, addresses) =>
    `${service} lleva a los pods a ${addresses}, donde no escucha ningún API server.`,
  staleEndpoints: (service) => `Los endpoints de ${service} no son los de sus pods.`,
  scalingUndone: (autoscaler, target, replicas) =>
    `Cada «kubectl apply» de ${target} deshace el trabajo de ${autoscaler}: su manifiesto dice replicas: ${replicas}.`,
  oldManifest: (path) => `${path} no se puede aplicar en este clúster.`,
  noMetricsApi: 'Nada en este clúster sirve la API de métricas. metrics-server lo hace.',
  webhookBlocks: (webhook, resources) =>
    `El API server rechaza las peticiones de ${resources}, porque no llega al webhook ${webhook}.`,
  noLocalPod: (service, host) => `${service} no tiene ningún pod en ${host} y su internalTrafficPolicy es Local.`,
  addressAsName: (service) =>
    `El externalName de ${service} es una dirección, pero el DNS la trata como un nombre. Usa un Service sin selector y un EndpointSlice.`,
  stillRuns: (pod, done, running) =>
    `${pod} no termina: su contenedor ${done} ha acabado, pero ${running} sigue en marcha. Un sidecar va en initContainers, con restartPolicy: Always.`,
  noSelector: (service) =>
    `${service} no lleva a ningún lado: no tiene selector y nadie le ha escrito un EndpointSlice.`,
  wrongProtocol: (service, protocol) => `${service} solo deja pasar ${protocol}, pero sus pods escuchan en TCP.`,
  onlyFromRanges: (ranges) => `Su balanceador solo acepta clientes de ${ranges} (loadBalancerSourceRanges).`,
  onlyFromNodes: (nodes) => `Solo llegan a él los pods de ${nodes}: su internalTrafficPolicy es Local.`,
  noIngressClass: (ingress, name, others) =>
    `Ningún controlador sirve ${ingress}: ${name === '' ? 'no nombra ninguna clase' : `no existe la IngressClass ${name}`}. El clúster ${others === '' ? 'no tiene ninguna IngressClass' : `tiene ${others}`}.`,
  classIdle: (ingress, name) => `Ningún controlador sirve ${ingress}: no hay ninguno en marcha para la clase ${name}.`,
  noBinding: (user) => `Ningún RoleBinding ni ClusterRoleBinding nombra a ${user}.`,
  onlyBindings: (bindings) => `Ningún rol de sus bindings lo permite: ${bindings}.`,
  otherSubject: (binding, named, own) => `${binding} lo permitiría, pero nombra a ${named} en vez de a ${own}.`,
  boundElsewhere: (binding, namespace, wanted) =>
    `${binding} solo lo permite en el namespace ${namespace}${wanted === '' ? '. Una petición para todo el clúster necesita un ClusterRoleBinding' : `, no en ${wanted}`}.`,
  roleMissing: (binding, role) => `${binding} se refiere a ${role}, que no existe.`,
  ruleLacks: (role, has, wanted) => `La regla más cercana, en ${role}, tiene ${has}, pero no ${wanted}.`,
  ruleNeedsName: (role, has, verb) =>
    `La regla más cercana, en ${role}, tiene ${has}, pero esta petición ${verb} no nombra ningún objeto.`,
  oldCertificate: (component, path) =>
    `${component} sigue usando un certificado caducado. ${path} tiene uno válido, pero solo se lee al arrancar: reinicia el componente.`,
  otherName: (name, certified) => `El kubelet llama ${name} a su nodo, pero su certificado es para ${certified}.`,
  notMounted: (path, host, program) =>
    `${path} existe en ${host}, pero no en el contenedor: el manifiesto de ${program} no lo monta ahí.`,
  nobodyToAsk: (subject) => `De ${subject} solo hay noticias viejas: ningún API server responde.`,
  denied: (message) => `El API server dice que no: ${message}`,
  containerEnded: (pod, how, lastLine) =>
    `${pod}: su contenedor ha terminado (${how})${lastLine === '' ? '' : `; lo último que dijo: ${lastLine}`}`,
  initRuns: (pod, container, lastLine) =>
    `${pod} espera a su init container ${container}${lastLine === '' ? '.' : `; lo último que dijo: ${lastLine}`}`,
  gated: (pod, condition) =>
    `${pod} no está listo: nadie ha puesto en True la condición ${condition} de sus readinessGates.`,
  jobGaveUp: (job, message) => `${job} ha fallado y no arranca más pods: ${message}`,
  jobsRefused: (cronJob, message) => `${cronJob} no puede crear sus Jobs: ${message}`,
  noJobs: (cronJob) => `Ningún controlador arranca los Jobs de ${cronJob}.`,
  strayPod: (service, pod, port) =>
    `Algunas conexiones a ${service} fallan: también selecciona ${pod}, que no escucha en el puerto ${port}.`,
  lastJobFails: (cronJob) => `La última ejecución de ${cronJob} no ha terminado bien.`,
  fitsNoNode: (daemonSet) =>
    `${daemonSet} no tiene pods: ningún nodo encaja con su nodeSelector, su afinidad y sus tolerancias.`,
  notReplaced: (pod) =>
    `${pod} tiene una plantilla anterior, y un StatefulSet no sustituye un pod que no está listo. Borra el pod.`,
  noPodNames: (set, service) =>
    `Los pods de ${set} no tienen nombres DNS: su serviceName es ${service}, y ese Service no existe.`,
  noEviction: (budget, needed, healthy) =>
    `${budget} no permite ningún desalojo. Pods sanos: ${healthy}; exigidos: ${needed}.`,
  notDrained: (node, pod) => `${node} está cerrado con cordon, pero no vacío: no se puede desalojar ${pod}.`,
  notAvailable: (api, message) => `${api} no está disponible: ${message}`,
  otherDirectory: (host, path, usual) =>
    `El kubelet de ${host} no lee los manifiestos de ${usual}: su staticPodPath es «${path}».`,
  wrongServer: (path, server) => `kubectl no llega a ningún API server: ${path} indica ${server}, donde nadie escucha.`,

  nodeNotReady: (node, message) => `${node} no está Ready: ${message}`,
  nodeGone: (node) => `El API server no conoce ningún Node ${node}, aunque la máquina está en marcha.`,
  noMachine: (host) => `La nube no tiene ninguna máquina ${host}.`,
  uninitialized: (node) => `${node} no está inicializado: eso lo hace un cloud controller manager.`,
  noCloudController: 'En este clúster no funciona ningún cloud controller manager.',
  noBalancer: (service, message) =>
    `${service} no tiene balanceador de carga todavía${message === '' ? '.' : `: ${message}`}`,
  balancerGone: (service, ip) =>
    `${service} tiene la dirección ${ip}, pero la nube no tiene ese balanceador. Su controlador lo nota cuando cambia el Service.`,
  noRoute: (host, nodes) => `${host} no tiene ruta a los pods de ${nodes}.`,
  noPlugin: (node) => `${node} no tiene plugin de red: /etc/cni/net.d está vacío. Instala uno, como flannel o Calico.`,
  notEnforced: (policy, nodes) =>
    `${policy} no tiene efecto en los pods de ${nodes}: nadie la aplica allí. Calico y kube-router lo hacen; flannel y el plugin bridge, no.`,
  forbidden: (pod, service, port, policies) =>
    `${pod} no puede llegar a ${service} (puerto ${port} de sus pods): ninguna regla de ${policies} lo permite.`,
  shutOut: (service, policies) =>
    `Ningún pod puede llegar a ${service}: ninguna regla de ${policies} se lo permite en sus puertos.`,
  limitedBy: (policies) => `Su tráfico está limitado por ${policies}.`,
  noLookups: (pod) => `${pod} no puede resolver nombres.`,
  usesOwnDns: (pod, addresses) =>
    `${pod} pregunta al servidor de nombres ${addresses} de su dnsConfig, no al del clúster.`,
  notReclaimed: (volume, message) =>
    `${volume} se ha quedado sin claim, pero no se ha borrado${message === '' ? '.' : `: ${message}`}`,
  noNameServer: (host, address) =>
    `El kubelet de ${host} da a sus pods el servidor de nombres ${address}, pero ningún Service tiene esa dirección.`,
  strayPods: (host, pods) =>
    `Nadie llega a ${pods} en ${host}: sus direcciones son ahora de otro nodo. Borra estos pods y recibirán otras nuevas.`,
  oldBridge: (host, bridge) =>
    `${bridge} en ${host} conserva la dirección del rango anterior del nodo. Bórralo con “ip link delete ${bridge}”: el próximo pod lo crea de nuevo.`,
  noRange: (node) =>
    `${node} no tiene un rango de direcciones para sus pods: el controller manager los asigna solo con --allocate-node-cidrs.`,
  tunnelTooWide: (host, device, mtu, headers, narrow, room) =>
    `Los paquetes grandes entre pods de nodos distintos se pierden: ${device} en ${host} admite ${mtu} bytes y añade ${headers}, pero eth0 de ${narrow} solo acepta ${room}.`,
  noForwarding: (host, file) =>
    `${host} no reenvía paquetes entre sus pods y otras máquinas (net.ipv4.ip_forward=0${file ? ` en ${file}` : ''}).`,
  noAddress: (ranges) => `No quedan direcciones para nuevos Services en ${ranges}. Otro ServiceCIDR añade direcciones.`,
  noTable: (host) =>
    `En ${host} ya no están las reglas de kube-proxy. En modo nftables solo las vuelve a escribir cuando cambia un Service o cuando se reinicia.`,
  conntrackFull: (host, max) =>
    `La tabla de conntrack de ${host} está llena (nf_conntrack_max=${max}), así que las conexiones nuevas se descartan.`,
  firewall: (host, from, to, port, rule) =>
    `El firewall de ${host} tira los paquetes de ${from} a ${to} (puerto ${port}): ${rule}`,
  unreachable: (from, to, port, host, reason) =>
    `Los paquetes de ${from} a ${to} (puerto ${port}) se pierden en ${host}: ${reason}`,
  requestFails: (command, error) => `«${command}» falla: ${error}`,
  otherPodRange: (range, pod) =>
    `kube-proxy toma a ${pod} por un cliente de fuera del clúster y le cambia la dirección: su clusterCIDR es ${range}.`,
  noCluster: 'Estas máquinas aún no son un clúster: `kubeadm init` convierte una de ellas en su plano de control.',
  noToken: 'Todos los tokens de arranque han caducado: `kubeadm token create --print-join-command` crea uno nuevo.',
  noSharedCertificates:
    'Otro plano de control necesita los certificados del primero, y su copia ha caducado: `kubeadm init phase upload-certs --upload-certs`.',
  noCri: (host) => `containerd en ${host} no atiende al kubelet: su configuración desactiva el plugin cri.`,
  swapAtBoot: (host, device) => `/etc/fstab de ${host} activa el espacio de swap ${device} en cada arranque.`,
  swapOn: (host) => `${host} usa espacio de swap, y así el kubelet no arranca: \`swapoff -a\`.`,
  kubeletTooNew: (node, kubelet, server) =>
    `El kubelet de ${node} (${kubelet}) es más nuevo que el servidor de la API (${server}), y Kubernetes no lo admite: actualiza antes el plano de control.`,
  notJoined: (node) => `${node} no se ha unido al clúster: \`kubeadm join\` lo añade.`,
  nodeCordoned: (node) => `${node} no acepta pods nuevos: alguien lo cerró con cordon.`,
  hostOff: (host) => `${host} está sin corriente.`,
  cutOff: (from, to) => `De ${from} a ${to} no llega ni un paquete.`,
  packetsLost: (from, to, percent) => `El ${percent} % de los paquetes de ${from} a ${to} se pierde.`,
  packetsLate: (from, to, ms) => `Los paquetes de ${from} a ${to} tardan ${ms} ms más de lo normal.`,
  clockWrong: (host, seconds) =>
    `El reloj de ${host} va ${Math.abs(seconds)} s ${seconds > 0 ? 'adelantado' : 'atrasado'}.`,
  diskFull: (host) => `El disco de ${host} está lleno.`,
  mountFull: (host, directory) => `El disco montado en ${directory} de ${host} está lleno.`,
  diskSlow: (host, ms) => `El disco de ${host} tarda ${ms} ms en cada escritura.`,
  nodePressure: (node, message) => `A ${node} le faltan recursos: ${message}`,
  certificateExpired: (host, path) => `El certificado de ${path} en ${host} ha caducado.`,
  wrongKey: (host, certificate, key) =>
    `El certificado de ${certificate} en ${host} no corresponde a la clave de ${key}.`,
  componentGone: (component) => `${component} no está en marcha.`,
  switchedOff: (component, controllers) => `${component} no ejecuta ${controllers}: mira su opción --controllers.`,
  noBinary: (unit, path) => `systemd no puede arrancar ${unit}: su ExecStart nombra ${path}, que no existe.`,
  notExecutable: (unit, path) => `systemd no puede arrancar ${unit}: ${path} no es ejecutable.`,
  notEnabled: (host, unit) => `${unit} no está habilitado en ${host}, así que systemd no lo inició al arrancar.`,
  componentFrozen: (component) => `${component} está congelado: sigue ahí, pero no hace nada.`,
  componentStalled: (component) => `A ${component} no le llegan noticias del API server: sus watches están mudos.`,
  configIgnored: (component, problem) =>
    `${component} sigue con su configuración anterior, porque no puede leer la nueva: ${problem}`,
  openPort: (component, setting) => `${component} no comprueba qué pueden hacer sus clientes (${setting}).`,
  podsFromUrl: (host, url) =>
    `El kubelet de ${host} ejecuta los pods que diga ${url} (staticPodURL). Borrarlos no sirve de nada.`,
  componentSays: (component, line) => `${component} dice: ${line}`,
  keepsSaying: (component, line) => `${component} está en marcha, pero dice una y otra vez: ${line}`,
  wrongAddress: (node, address, own) =>
    `${node} anuncia la dirección ${address}, pero su máquina tiene ${own}: logs y exec no le llegan.`,
  noLocalListener: (service, port) =>
    `${service} no llega a sus pods: solo escuchan en el puerto ${port} de 127.0.0.1.`,
  deadEndpoints: (service, addresses) => `El EndpointSlice de ${service} nombra ${addresses}, donde nadie escucha.`,
  otherBalancer: (service, name) =>
    `${service} espera un balanceador de la clase ${name} (loadBalancerClass) que nadie le ha dado.`,
  dataLost: (component) =>
    `${component} ha arrancado con un directorio de datos vacío: los objetos del clúster han desaparecido.`,
  manifestGone: (component, path) => `El manifiesto de ${component} no está en su sitio: ${path}`,
  manifestWrong: (component, message) => `El kubelet no puede leer el manifiesto de ${component}: ${message}`,
  etcdFull: (component) => `${component} ya no acepta escrituras: su base de datos llegó a su límite (alarma NOSPACE).`,
  emptyData: (component, path) =>
    `${component} ha arrancado con un directorio de datos vacío. Los objetos del clúster están en ${path}.`,
  lostLog: (component) =>
    `${component} ha perdido datos que ya había confirmado, y los demás miembros aún cuentan con esos datos.`,
  otherHistory: (component) =>
    `${component} tiene datos distintos de los del resto del clúster, porque hay miembros que perdieron sus datos o fueron restaurados.`,
  replaceMember: (host) =>
    `Quita el miembro y vuelve a añadirlo: en un miembro sano, ejecuta etcdctl member remove ID y etcdctl member add ${host} --peer-urls=URL. Luego arráncalo con un directorio de datos vacío y --initial-cluster-state=existing.`,
  rebuildEtcd:
    'Sin quorum no se puede reemplazar ningún miembro. Arranca con --force-new-cluster un miembro que conserve sus datos, o restaura un snapshot. Luego vuelve a añadir los demás miembros.',
  noEtcd: (addresses, error) => `No recibe respuesta de etcd en ${addresses}: ${error}`,
  noCertificate: (host, request) =>
    `El kubelet de ${host} espera su certificado: nadie ha aprobado y firmado csr/${request}.`,
  noLease: (component, lease, holder, seconds) =>
    `${component} no es líder: el Lease ${lease} es de ${holder}, que no está en marcha, y dura ${seconds} s.`,
  sharedLease: (waiter, lease, holder) =>
    `${waiter} espera el Lease ${lease}, que ${holder} tiene para otro trabajo. Cada uno necesita su propio Lease.`,
  otherCluster: (component, own, theirs) =>
    `${component} ha fundado su propio clúster. El ID del clúster no coincide: tiene ${own}, y los demás miembros, ${theirs}.`,
  joinAsExisting:
    'Un miembro añadido debe arrancar con un directorio de datos vacío y --initial-cluster-state=existing.',
  noLeader: 'Los miembros de etcd no se ponen de acuerdo en un líder.',
  fromTheFuture: (component, remembered, stored) =>
    `${component} se pierde todos los cambios: recuerda la revisión ${remembered} y etcd va por la ${stored}, como después de restaurar una copia.`,
  deadBackend: (balancer, servers) => `${balancer} sigue mandando peticiones a ${servers}, donde no responde nadie.`,
  undecryptable: (component, key, others, error) =>
    `${component} no puede descifrar ${key}${others === 0 ? '' : ` ni ${others} más`}, así que no puede listar ni observar ese recurso: ${error}`,
  keyMissing: (provider, name, path) =>
    `Se cifró con la clave ${provider} «${name}». Para este recurso, ${path} no tiene esa clave con el mismo secreto.`,
  noEncryptionConfig: (provider, name) =>
    `Se cifró con la clave ${provider} «${name}», pero este API server no tiene --encryption-provider-config.`,
  noIdentity: (path) => `No está cifrado, y ${path} no incluye el proveedor identity para él.`,
  readAtStart: (path) => `${path} ha cambiado desde que el API server lo leyó. Reinicia el API server.`,
  fileCreated: (host, path) => `alguien creó ${path} en ${host}`,
  twoManifests: (host, ignored, used) =>
    `El kubelet de ${host} ignora ${ignored}: ${used} define un pod con el mismo nombre, y gana el último archivo en orden alfabético. Guarda las copias en otro directorio.`,
  noRangeYet: (node) =>
    `${node} no tiene rango de direcciones para sus pods: el controller manager no le ha asignado ninguno.`,
  rangesUsedUp: (node, range, mask, nodes) =>
    `${node} no tiene rango de direcciones para sus pods: --cluster-cidr=${range} está agotado, porque cada nodo ocupa un /${mask} (nodos que ya tienen uno: ${nodes}).`,
  rangeFull: (node, range, pods) =>
    `El rango de pods de ${node}, ${range}, es demasiado pequeño: ${pods} pods ocupan todas sus direcciones.`,
  rangeSize: (mask) => `El controller manager da un /${mask} a cada nodo (--node-cidr-mask-size).`,
  rangeStays: (node) =>
    `Un podCIDR no se puede cambiar: ${node} solo recibe otro si se borra su Node y se registra de nuevo.`,
  leakedAddresses: (node, count, directory) =>
    `${node} no tiene direcciones libres para pods: ${count} archivos de ${directory} reservan direcciones que ningún pod tiene.`,
  unreserved: (host, addresses) =>
    `Dos pods de ${host} pueden recibir la misma dirección: ningún archivo de /var/lib/cni/networks reserva ${addresses} para el pod que la tiene.`,
  otherTokenKeys: (verifier, signer) =>
    `Los API servers tienen claves de ServiceAccount distintas: ${verifier} responde 401 a todos los tokens que ha firmado ${signer}.`,
  newTokenKeys: (host) => `alguien hizo que kubeadm creara otro par de claves de ServiceAccount en ${host}`,
  serversDiffer: (one, other, flag) =>
    `Los API servers de ${one} y ${other} difieren en ${flag}, así que la respuesta a una petición depende de cuál la reciba.`,
  closedDomain: (node, key) =>
    `El pod no tolera un taint de ${node}, pero ese nodo sigue contando como un dominio vacío de ${key}. Con nodeTaintsPolicy: Honor deja de contar.`,
  noApiServer:
    'En estas máquinas no corre ningún API server, así que los componentes que sí corren aún no son un clúster.',
  lostEtcd: (component) => `${component} está en marcha, pero no puede leer ni guardar objetos.`,
  notServing: (component) => `${component} ha arrancado, pero todavía no acepta conexiones.`,
  noQuorum: (alive, members) =>
    `etcd no puede decidir nada: participan ${alive} de ${members} miembros y hace falta más de la mitad.`,

  retired: {
    removed: (name, since, now) => `${name} se eliminó en ${since}: ${now}.`,
    deprecated: (name, since, now) => `${name} está en desuso desde ${since}: ${now}.`,
    ignored: (name, since, now) => `${name} no tiene ningún efecto desde ${since}: ${now}.`,
    replaced: (name, since, now) => `${name} tiene sustituto desde ${since}: ${now}.`,
    retired: (name, since, now) => `${name} se retiró en ${since}: ${now}.`,
    abandoned: (name, _since, now) => `${name} se abandonó: ${now}.`,
    misspelt: (name, _since, now) => `${name} nunca existió: ${now}.`,
  },

  injected: (fault) => `alguien provocó la avería «${fault}»`,
  quoted: (line) => `«${line}»`,
  without: (lines) => `le falta ${lines}`,
  fileWritten: (host, path, lines) => `alguien cambió ${path} en ${host}${lines === '' ? '' : `: ${lines}`}`,
  fileRemoved: (host, path) => `alguien quitó ${path} de ${host}`,
  unitAsked: (host, verb, unit) => `alguien ejecutó «systemctl ${verb} ${unit}» en ${host}`,
  ran: (host, command) => `alguien ejecutó «${command}»${host === 'laptop' ? '' : ` en ${host}`}`,
  whichCreated: (ran, subject) => `${ran}, que creó ${subject}`,
  whichDeleted: (ran, subject) => `${ran}, que borró ${subject}`,
  whichChanged: (ran, subject, what) => `${ran}, que cambió ${subject}${what === '' ? '' : `: ${what}`}`,
  signalled: (signal, process) => `alguien envió ${signal} a ${process}`,
  created: (subject) => `alguien creó ${subject}`,
  deleted: (subject) => `alguien borró ${subject}`,
  changed: (subject, what) => `alguien cambió ${subject}${what === '' ? '' : `: ${what}`}`,
};
