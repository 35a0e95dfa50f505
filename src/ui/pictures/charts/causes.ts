/** The main cycle of the most important statecharts, and the causes of their transitions in words. */

interface Account {
  /** States separated by spaces. One that is named again closes a cycle. */
  readonly main: string;
  /** English and Spanish, by the names of the two states. */
  readonly causes: Readonly<Record<string, readonly [en: string, es: string]>>;
  /** The same in two short words. */
  readonly brief?: Account['causes'];
  /** The states in which an instance may stay. In any other, a replay waits for its next move. */
  readonly resting: readonly string[];
  /** Other states get no box, so that the whole cycle always fits. */
  readonly showsOnlyMain?: true;
  /** Detours that get no box, because an instance takes them in each round and the boxes would keep changing. A line below names it. */
  readonly boxless?: readonly string[];
  /** A replay tells a transition for each instance, and not only for the first that takes it. */
  readonly tellsEach?: true;
}

/** By the machine's id. */
export const accounts: Readonly<Record<string, Account>> = {
  etcd: {
    main: 'follower preCandidate candidate leader follower',
    resting: ['follower', 'preCandidate', 'leader'],
    showsOnlyMain: true,
    tellsEach: true,
    brief: {
      'follower preCandidate': ['random timeout', 'timeout al azar'],
      'preCandidate candidate': ['could win', 'puede ganar'],
      'candidate leader': ['majority votes', 'logra mayoría'],
    },
    causes: {
      'starting follower': ['has read its data', 'leyó sus datos'],
      'follower preCandidate': ['no heartbeat for a random time', 'un tiempo al azar sin latidos'],
      'preCandidate candidate': ['a majority would vote', 'la mayoría lo votaría'],
      'candidate leader': ['a majority votes for it', 'la mayoría lo vota'],
      'leader follower': ['sees a newer term, or no majority', 've un mandato más nuevo, o no hay mayoría'],
      'preCandidate follower': ['hears a leader', 'oye a un líder'],
      'candidate follower': ['another one wins', 'gana otro'],
      'candidate preCandidate': ['nobody wins', 'no gana nadie'],
      'follower candidate': ['is told to take over', 'le ceden el puesto'],
      'follower leader': ['is the only member', 'es el único miembro'],
    },
  },
  kubelet: {
    main: 'starting validating adopting initializing registering running',
    resting: ['running', 'standalone'],
    causes: {
      'starting validating': ['its flags are valid', 'flags válidos'],
      'validating adopting': ['finds old pods', 'halla pods de antes'],
      'validating initializing': ['finds no pods', 'no halla pods'],
      'adopting initializing': ['knows its containers', 'ya los conoce'],
      'initializing registering': ['has credentials', 'tiene su clave'],
      'initializing bootstrapping': ['has only a token', 'solo tiene un token'],
      'initializing standalone': ['has no kubeconfig', 'no tiene kubeconfig'],
      'bootstrapping registering': ['gets its certificate', 'recibe su certificado'],
      'registering running': ['its Node is accepted', 'aceptan su Node'],
    },
  },
  'kube-proxy': {
    main: 'waitingForNode waitingForCaches syncingRules idle throttled syncingRules',
    resting: ['idle', 'retrying'],
    causes: {
      'starting waitingForNode': ['its flags are valid', 'flags válidos'],
      'waitingForNode waitingForCaches': ['finds its Node', 'encuentra su Node'],
      'waitingForCaches syncingRules': ['knows all Services', 'conoce todos los Services'],
      'syncingRules idle': ['rules are written', 'reglas escritas'],
      'idle throttled': ['a Service changes', 'cambia un Service'],
      'throttled syncingRules': ['1 s since the last write', '1 s desde la última vez'],
      'syncingRules throttled': ['more has changed', 'cambió algo más'],
      'syncingRules retrying': ['the write fails', 'falla la escritura'],
      'retrying syncingRules': ['tries again', 'lo reintenta'],
      'idle syncingRules': ['its rules were flushed', 'borraron sus reglas'],
    },
  },
  'kube-apiserver': {
    main: 'starting waitingForEtcd bootstrapping ready storageUnavailable ready',
    resting: ['ready', 'storageUnavailable'],
    causes: {
      'starting waitingForEtcd': ['its flags are valid', 'flags válidos'],
      'waitingForEtcd bootstrapping': ['has read etcd', 'ya leyó etcd'],
      'bootstrapping ready': ['defaults exist', 'creó lo básico'],
      'ready storageUnavailable': ['etcd does not answer', 'etcd no responde'],
      'storageUnavailable ready': ['etcd is back', 'etcd vuelve'],
      'ready shuttingDown': ['gets SIGTERM', 'recibe SIGTERM'],
    },
  },
  'kube-scheduler': {
    main: 'standby idle filtering scoring binding idle',
    resting: ['standby', 'idle'],
    causes: {
      'starting syncing': ['its flags are valid', 'flags válidos'],
      'syncing standby': ['knows pods and nodes', 'conoce pods y nodos'],
      'syncing idle': ['needs no election', 'no necesita elección'],
      'standby idle': ['wins the Lease', 'gana el Lease'],
      'idle filtering': ['a pod has no node', 'hay un pod sin nodo'],
      'filtering scoring': ['some nodes fit', 'cabe en algún nodo'],
      'scoring binding': ['the best node wins', 'gana el mejor nodo'],
      'binding idle': ['the node is written into the pod', 'escribe el nodo en el pod'],
      'filtering unschedulable': ['no node fits', 'no cabe en ninguno'],
      'filtering idle': ['the pod is gone', 'el pod ya no está'],
      'unschedulable idle': ['the pod must wait', 'el pod debe esperar'],
      'unschedulable preempting': ['others can give way', 'otros pueden ceder'],
      'preempting idle': ['deletes those pods', 'borra esos pods'],
    },
  },
  'kube-controller-manager': {
    main: 'starting standby syncing running',
    resting: ['standby', 'running'],
    causes: {
      'starting standby': ['its flags are valid', 'flags válidos'],
      'starting syncing': ['needs no election', 'no necesita elección'],
      'standby syncing': ['wins the Lease', 'gana el Lease'],
      'syncing running': ['has read all objects', 'leyó todos los objetos'],
    },
  },
  coredns: {
    main: 'starting waitingForKubernetes serving',
    resting: ['serving'],
    causes: {
      'starting waitingForKubernetes': ['has read its Corefile', 'leyó su Corefile'],
      'waitingForKubernetes serving': ['knows all Services, or 5 s pass', 'conoce los Services, o pasan 5 s'],
    },
  },
  reconcile: {
    main: 'dequeued reconciling writing done',
    resting: ['done', 'backingOff'],
    tellsEach: true,
    causes: {
      'dequeued reconciling': ['cache is fresh', 'caché al día'],
      'dequeued waitingForCache': ['the cache is behind', 'la caché va atrasada'],
      'reconciling writing': ['must act', 'debe actuar'],
      'reconciling done': ['nothing to do', 'nada que hacer'],
      'reconciling reading': ['needs more data', 'necesita más datos'],
      'reading reconciling': ['has the answer', 'tiene la respuesta'],
      'writing done': ['API accepts', 'la API acepta'],
      'writing backingOff': ['a write fails', 'falla una escritura'],
    },
  },
  pod: {
    main: 'Pending ContainerCreating PodInitializing Running Terminating Terminated',
    resting: ['Running', 'Terminated', 'FailedMount', 'FailedCreatePodSandBox', 'NetworkNotReady'],
    causes: {
      'Pending ContainerCreating': ['volumes are mounted', 'volúmenes montados'],
      'Pending FailedMount': ['a volume is missing', 'falta un volumen'],
      'FailedMount Pending': ['tries again', 'lo reintenta'],
      'ContainerCreating PodInitializing': ['has a sandbox and an IP', 'tiene sandbox e IP'],
      'ContainerCreating FailedCreatePodSandBox': ['the sandbox fails', 'falla el sandbox'],
      'FailedCreatePodSandBox ContainerCreating': ['tries again', 'lo reintenta'],
      'ContainerCreating NetworkNotReady': ['no network plugin', 'no hay plugin de red'],
      'NetworkNotReady ContainerCreating': ['tries again', 'lo reintenta'],
      'PodInitializing Running': ['init containers are done', 'acaban los init containers'],
      'Running Terminating': ['is deleted, or done', 'lo borran, o acaba'],
      'Terminating Terminated': ['containers have stopped', 'pararon los contenedores'],
    },
  },
  container: {
    main: 'Pulling Creating Starting Running Exited CrashLoopBackOff Pulling',
    resting: ['Running', 'Completed', 'Error', 'CrashLoopBackOff', 'ImagePullBackOff', 'CreateContainerConfigError'],
    boxless: ['Stopping'],
    causes: {
      'ContainerCreating Pulling': ['its turn comes', 'le toca'],
      'ContainerCreating Adopted': ['it exists already', 'ya existía'],
      'Adopted Running': ['it still runs', 'sigue corriendo'],
      'Pulling Creating': ['has the image', 'tiene la imagen'],
      'Pulling ErrImagePull': ['the pull fails', 'falla la descarga'],
      'ErrImagePull Pulling': ['tries again', 'lo reintenta'],
      'Pulling ImagePullBackOff': ['failed just now', 'acaba de fallar'],
      'ImagePullBackOff Pulling': ['has waited', 'ya esperó'],
      'Creating Starting': ['is created', 'está creado'],
      'Creating CreateContainerConfigError': ['a ConfigMap or Secret is missing', 'falta un ConfigMap o Secret'],
      'CreateContainerConfigError Pulling': ['tries again', 'lo reintenta'],
      'Starting Running': ['its process runs', 'su proceso corre'],
      'Starting RunContainerError': ['cannot start', 'no puede arrancar'],
      'Running Exited': ['its process ends', 'su proceso acaba'],
      'Running Stopping': ['is told to stop', 'le piden parar'],
      'Stopping Exited': ['its process ends', 'su proceso acaba'],
      'Exited CrashLoopBackOff': ['has ended again', 'acabó otra vez'],
      'Exited Completed': ['exit status 0', 'código de salida 0'],
      'Exited Error': ['has failed for good', 'falló sin remedio'],
      'Exited Pulling': ['restarts at once', 'se reinicia ya'],
      'CrashLoopBackOff Pulling': ['has waited 10 s to 5 min', 'esperó de 10 s a 5 min'],
    },
  },
};
