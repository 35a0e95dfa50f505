import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import { counted } from '../../../../sim/lib/language.ts';
import type { WorkloadsKinds } from './kinds.ts';

export const workloadsSpanish: Sentences<WorkloadsKinds> = {
  podUnscheduled: ({ subject, error }) => `${subject} espera un nodo: ${error}`,
  volumesNotReady: ({ subject }) => `${subject} no recibe un nodo hasta que sus volúmenes estén listos.`,
  podUnseen: ({ subject }) => `${subject} espera un nodo y ningún scheduler lo ha mirado todavía.`,
  otherScheduler: ({ subject, scheduler }) =>
    `${subject} espera a un scheduler llamado ${scheduler}; no hay ninguno con ese nombre.`,
  podOnLostNode: ({ subject, node }) => `${subject} está en ${node}, cuyo kubelet no funciona.`,
  waitsForEnd: ({ subject, node }) =>
    `${subject} solo reemplaza este pod cuando haya terminado, y solo el kubelet de ${node} puede confirmarlo. Esperar no sirve.`,
  outOfService: ({ node }) =>
    `Recupera ${node}. O, cuando sepas con certeza que está apagado, márcalo como fuera de servicio.`,
  needsItsNode: ({ node }) => `Recupera ${node}: ningún nodo que funcione puede usar el volumen del pod.`,
  nobodyReplaces: 'El pod no tiene controlador, así que nada lo reemplaza.',
  staysTerminating: ({ node }) =>
    `El pod ya no cuenta como réplica. Sigue en Terminating hasta que ${node} vuelva o se elimine.`,
  toleratesLoss: ({ taint, seconds }) =>
    seconds === undefined
      ? `El pod tolera ${taint} sin tolerationSeconds, así que nunca se desaloja ni se reemplaza.`
      : `El pod tolera ${taint} durante ${seconds} s. Después se desaloja y se reemplaza.`,
  alsoLackPods: ({ workloads, more }) =>
    `Por la misma razón, también faltan pods listos en ${workloads.join(', ')}${more > 0 ? ` y ${more} más` : ''}.`,
  isGoing: ({ subject, finalizers }) => `${subject} se está borrando, pero espera a sus finalizers: ${finalizers}`,
  podGoing: ({ subject, finalizers }) =>
    `${subject} se está borrando, pero espera${finalizers && ': '}${finalizers || '.'}`,
  podWaits: ({ subject, reason, error }) => `${subject}: ${reason}. ${error}`.trim(),
  capabilityDropped: ({ container, capability }) =>
    `El contenedor ${container} descarta la capability ${capability}, que hace falta para eso.`,
  readOnlyRoot: ({ container }) =>
    `El contenedor ${container} tiene readOnlyRootFilesystem: solo puede escribir en volúmenes, como un emptyDir.`,
  noWorkers: ({ subject, error }) => `${subject} funciona, pero su servidor no tiene procesos que respondan: ${error}`,
  profileRefuses: ({ container, profile }) =>
    `El contenedor ${container} tiene el perfil de seguridad ${profile}, que lo rechaza.`,
  runtimeMissing: ({ subject, handler }) =>
    `containerd en ${subject} no tiene el runtime ${handler}, que pide la RuntimeClass del pod.`,
  profileMissing: ({ subject, profile, others }) =>
    `${subject} no tiene el perfil ${profile}${others === '' ? ', ni lo tiene ninguna otra máquina' : `; está en ${others}`}.`,
  probeKills: ({ subject, error }) =>
    `${subject}: el kubelet para su contenedor una y otra vez, porque falla una sonda: ${error}`,
  podNotReady: ({ subject, error }) => `${subject} funciona, pero no está listo${error === '' ? '.' : `: ${error}`}`,
  noServiceAccountToken: ({ subject }) => `${subject} no tiene el token de ninguna ServiceAccount.`,
  awaitsProbe: ({ container, probe, seconds }) =>
    `El kubelet aún no ha comprobado su contenedor ${container}: la sonda de ${probe} toca en ${seconds} s.`,
  pulls: ({ subject, image }) => `${subject} sigue descargando ${image}.`,
  pullWaits: ({ subject, image }) =>
    `Su imagen tiene que esperar: ${subject} está descargando ${image} y limita las descargas en paralelo (serializeImagePulls).`,
  outranks: ({ subject, priority }) =>
    `${subject} tiene más prioridad (${priority}), así que sus pods se quedan antes con los nodos.`,
  requestsMost: ({ subject, pods, percent, resource }) =>
    `${subject} acapara el ${percent} % de todos los requests de ${resource} (pods: ${pods}).`,
  containerLogged: ({ container, error }) => `El contenedor ${container} ha escrito en su log: ${error}`,
  schedulerIdle: ({ subject, scheduler }) =>
    `${subject} espera al scheduler ${scheduler}, que está en marcha pero no lo ha mirado.`,
  portTaken: ({ subject, port, node }) => `${subject} ocupa el puerto ${port} de la máquina en ${node}.`,
  waitsForSuccessor: ({ subject, port }) =>
    `${subject} ocupa el puerto ${port} de la máquina, y el rollout solo lo quita cuando su sucesor está listo.`,
  volumeTies: ({ subject, places }) => `Su ${subject} solo se puede usar en ${places}.`,
  volumeWithoutNode: ({ subject, places }) =>
    `Su ${subject} solo se puede usar en ${places}, y no existe tal nodo. Un claim nuevo recibe un volumen nuevo y vacío.`,
  alsoFound: ({ oddity }) => `Además, quizá sin relación: ${oddity}`,
  waitsInCircle: ({ subject, steps }) =>
    `${subject} se espera a sí mismo${steps.length > 1 ? `, a través de ${steps.slice(0, -1).join(' → ')}` : ': llama a su propio nombre DNS'}.`,
  onlyReadyPods: ({ subject }) => `${subject} solo envía peticiones a los pods que están listos.`,
  createsInOrder: ({ subject, pod }) =>
    `${subject} solo crea ${pod} cuando los pods anteriores están listos. Con podManagementPolicy: Parallel no espera.`,
  alsoSelects: ({ subject, selector, other }) =>
    `El selector de ${subject} (${selector}) también coincide con las etiquetas de los pods de ${other}.`,
  repels: ({ subject, selector, node }) =>
    `La podAntiAffinity de ${subject} aleja de ${node} a los pods con ${selector}.`,
  severalBudgets: ({ subject, budgets }) =>
    `Un pod con más de un presupuesto no se puede desalojar, y ${subject} tiene ${budgets.join(' y ')}.`,
  unpublished: ({ subject, pod }) =>
    `${pod} no tiene nombre DNS hasta que esté listo: a ${subject} le falta publishNotReadyAddresses.`,
  oneMoreFails: ({ subject }) => `${subject} tiene suficientes pods listos, pero otro de sus pods no lo está.`,
  flood: ({ count, status, areReplaced }) =>
    `Hay ${count} pods en estado ${status}${areReplaced ? '; su ReplicaSet reemplaza cada uno' : ''}.`,
  floodLeft: ({ subject, count, status }) =>
    `${subject} tiene ${count} pods fallidos antiguos (${status}). Puedes borrarlos.`,
  namesNode: ({ subject, node }) => `${subject} se salta el scheduler con nodeName: ${node}, donde el pod no encaja.`,
  bypassesScheduler: ({ subject }) =>
    `${subject} espera a que el scheduler elija un nodo, pero el nodeName del pod se salta el scheduler. Usa un nodeSelector.`,
  wantsPods: ({ subject, wanted, ready }) =>
    `${subject} pide ${counted(wanted, 'pod')}; hay ${counted(ready, 'listo')}.`,
  isRenewed: ({ subject, wanted, renewed }) =>
    `${subject} tiene una versión nueva: la usan ${renewed} de ${wanted} pods.`,
  isPaused: ({ subject }) => `${subject} cambió, pero su rollout está en pausa.`,
  wantsNone: ({ subject }) => `${subject} no pide ningún pod.`,
  notActedUpon: ({ subject }) => `${subject} cambió, y ningún controlador hizo nada.`,
  podsRefused: ({ subject, error }) => `${subject} no puede crear sus pods: ${error}`,
  selectsNobody: ({ subject, selector }) => `${subject} busca pods con ${selector}; no hay ninguno.`,
  noReadyPods: ({ subject }) => `${subject} encuentra pods, pero ninguno está listo.`,
  staleEndpoints: ({ subject }) => `Los endpoints de ${subject} no son los de sus pods.`,
  addressAsName: ({ subject }) =>
    `El externalName de ${subject} es una dirección, pero el DNS la trata como un nombre. Usa un Service sin selector y un EndpointSlice.`,
  stillRuns: ({ subject, done, running }) =>
    `${subject} no termina: su contenedor ${done} ha acabado, pero ${running} sigue en marcha. Un sidecar va en initContainers, con restartPolicy: Always.`,
  noSelector: ({ subject }) =>
    `${subject} no lleva a ningún lado: no tiene selector y nadie le ha escrito un EndpointSlice.`,
  initRuns: ({ subject, container, error }) =>
    `${subject} espera a su init container ${container}${error === '' ? '.' : `; lo último que dijo: ${error}`}`,
  gated: ({ subject, condition }) =>
    `${subject} no está listo: nadie ha puesto en True la condición ${condition} de sus readinessGates.`,
  fitsNoNode: ({ subject }) =>
    `${subject} no tiene pods: ningún nodo encaja con su nodeSelector, su afinidad y sus tolerancias.`,
  notReplaced: ({ subject }) =>
    `${subject} tiene una plantilla anterior, y un StatefulSet no sustituye un pod que no está listo. Borra el pod.`,
  noPodNames: ({ subject, service }) =>
    `Los pods de ${subject} no tienen nombres DNS: su serviceName es ${service}, y ese Service no existe.`,
  noEviction: ({ subject, needed, healthy }) =>
    `${subject} no permite ningún desalojo. Pods sanos: ${healthy}; exigidos: ${needed}.`,
  notDrained: ({ subject, pod }) => `${subject} está cerrado con cordon, pero no vacío: no se puede desalojar ${pod}.`,
  configIgnored: ({ subject, error }) =>
    `${subject} sigue con su configuración anterior, porque no puede leer la nueva: ${error}`,
  deadEndpoints: ({ subject, addresses }) => `El EndpointSlice de ${subject} nombra ${addresses}, donde nadie escucha.`,
  closedDomain: ({ subject, key }) =>
    `El pod no tolera un taint de ${subject}. Ese nodo sigue contando como un dominio vacío de ${key}. Con nodeTaintsPolicy: Honor deja de contar.`,
  skipsRuns: ({ subject, job }) =>
    `${subject} se salta sus ejecuciones: job/${job} sigue activo y su concurrencyPolicy es Forbid.`,
  replacesRuns: ({ subject, job }) =>
    `${subject} borró job/${job} antes de que terminara. Tocaba la siguiente ejecución y su concurrencyPolicy es Replace.`,
  releaseStuck: ({ subject, revision, status }) =>
    `La revisión ${revision} de la release de Helm ${subject} está en ${status}. «helm rollback» vuelve a una anterior.`,
  suspended: ({ subject }) => `${subject} está suspendido: no arranca ningún pod.`,
  jobFails: ({ subject, failed }) =>
    `${subject} no ha terminado${failed === 0 ? '' : `: han fallado ${failed} de sus pods`}.`,
  scalingUndone: ({ subject, target, replicas }) =>
    `Cada «kubectl apply» de ${target} deshace el trabajo de ${subject}: su manifiesto dice replicas: ${replicas}.`,
  noMetricsApi: 'Nada en este clúster sirve la API de métricas. metrics-server lo hace.',
  jobGaveUp: ({ subject, error }) => `${subject} ha fallado y no arranca más pods: ${error}`,
  jobsRefused: ({ subject, error }) => `${subject} no puede crear sus Jobs: ${error}`,
  noJobs: ({ subject }) => `Ningún controlador arranca los Jobs de ${subject}.`,
  lastJobFails: ({ subject }) => `La última ejecución de ${subject} no ha terminado bien.`,
  failedBeforeChange: ({ subject, job }) =>
    `${subject} tiene una plantilla nueva desde que ${job} falló. Espera a la próxima ejecución o lanza una ahora.`,
  oldJob: ({ subject }) => `${subject} tiene una plantilla anterior, y un Job nunca recibe la nueva. Borra el Job.`,
  blocksRuns: ({ subject }) =>
    `Mientras ${subject} siga activo, bloquea las próximas ejecuciones (concurrencyPolicy: Forbid).`,
  notAvailable: ({ subject, error }) => `${subject} no está disponible: ${error}`,
};
