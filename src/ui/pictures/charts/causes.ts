/** The main cycle of the most important statecharts, and the causes of their transitions in words. */

import type { Bilingual } from '../../../sim/lib/language.ts';

interface Account {
  /** States separated by spaces. One that is named again closes a cycle. */
  readonly main: string;
  /** By the names of the two states. */
  readonly causes: Readonly<Record<string, Bilingual<string>>>;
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
// biome-ignore format: one line for each transition
export const accounts: Readonly<Record<string, Account>> = {
  etcd: {
    main: 'follower preCandidate candidate leader follower',
    resting: ['follower', 'preCandidate', 'leader'],
    showsOnlyMain: true,
    tellsEach: true,
    brief: {
      'follower preCandidate': { en: 'random timeout', es: 'timeout al azar' },
      'preCandidate candidate': { en: 'could win', es: 'puede ganar' },
      'candidate leader': { en: 'majority votes', es: 'logra mayoría' },
    },
    causes: {
      'starting follower': { en: 'has read its data', es: 'leyó sus datos' },
      'follower preCandidate': { en: 'no heartbeat for a random time', es: 'un tiempo al azar sin latidos' },
      'preCandidate candidate': { en: 'a majority would vote', es: 'la mayoría lo votaría' },
      'candidate leader': { en: 'a majority votes for it', es: 'la mayoría lo vota' },
      'leader follower': { en: 'sees a newer term, or no majority', es: 've un mandato más nuevo, o no hay mayoría' },
      'preCandidate follower': { en: 'hears a leader', es: 'oye a un líder' },
      'candidate follower': { en: 'another one wins', es: 'gana otro' },
      'candidate preCandidate': { en: 'nobody wins', es: 'no gana nadie' },
      'follower candidate': { en: 'is told to take over', es: 'le ceden el puesto' },
      'follower leader': { en: 'is the only member', es: 'es el único miembro' },
    },
  },
  kubelet: {
    main: 'starting validating adopting initializing registering running',
    resting: ['running', 'standalone'],
    causes: {
      'starting validating': { en: 'its flags are valid', es: 'flags válidos' },
      'validating adopting': { en: 'finds old pods', es: 've pods de antes' },
      'validating initializing': { en: 'finds no pods', es: 'no ve pods' },
      'adopting initializing': { en: 'knows its containers', es: 'ya los conoce' },
      'initializing registering': { en: 'has credentials', es: 'tiene su clave' },
      'initializing bootstrapping': { en: 'has only a token', es: 'solo tiene un token' },
      'initializing standalone': { en: 'has no kubeconfig', es: 'no tiene kubeconfig' },
      'bootstrapping registering': { en: 'gets its certificate', es: 'recibe su certificado' },
      'registering running': { en: 'its Node is accepted', es: 'aceptan su Node' },
    },
  },
  'kube-proxy': {
    main: 'waitingForNode waitingForCaches syncingRules idle throttled syncingRules',
    resting: ['idle', 'retrying'],
    causes: {
      'starting waitingForNode': { en: 'its flags are valid', es: 'flags válidos' },
      'waitingForNode waitingForCaches': { en: 'finds its Node', es: 'encuentra su Node' },
      'waitingForCaches syncingRules': { en: 'knows all Services', es: 'conoce todos los Services' },
      'syncingRules idle': { en: 'rules are written', es: 'reglas escritas' },
      'idle throttled': { en: 'a Service changes', es: 'cambia un Service' },
      'throttled syncingRules': { en: '1 s since the last write', es: '1 s desde la última vez' },
      'syncingRules throttled': { en: 'more has changed', es: 'cambió algo más' },
      'syncingRules retrying': { en: 'the write fails', es: 'falla la escritura' },
      'retrying syncingRules': { en: 'tries again', es: 'lo reintenta' },
      'idle syncingRules': { en: 'its rules were flushed', es: 'borraron sus reglas' },
    },
  },
  'kube-apiserver': {
    main: 'starting waitingForEtcd bootstrapping ready storageUnavailable ready',
    resting: ['ready', 'storageUnavailable'],
    causes: {
      'starting waitingForEtcd': { en: 'its flags are valid', es: 'flags válidos' },
      'waitingForEtcd bootstrapping': { en: 'has read etcd', es: 'ya leyó etcd' },
      'bootstrapping ready': { en: 'defaults exist', es: 'creó lo básico' },
      'ready storageUnavailable': { en: 'etcd does not answer', es: 'etcd no responde' },
      'storageUnavailable ready': { en: 'etcd is back', es: 'etcd vuelve' },
      'ready shuttingDown': { en: 'gets SIGTERM', es: 'recibe SIGTERM' },
    },
  },
  'kube-scheduler': {
    main: 'standby idle filtering scoring binding idle',
    resting: ['standby', 'idle'],
    causes: {
      'starting syncing': { en: 'its flags are valid', es: 'flags válidos' },
      'syncing standby': { en: 'knows pods and nodes', es: 'conoce pods y nodos' },
      'syncing idle': { en: 'needs no election', es: 'no necesita elección' },
      'standby idle': { en: 'wins the Lease', es: 'gana el Lease' },
      'idle filtering': { en: 'a pod has no node', es: 'hay un pod sin nodo' },
      'filtering scoring': { en: 'some nodes fit', es: 'cabe en algún nodo' },
      'scoring binding': { en: 'the best node wins', es: 'gana el mejor nodo' },
      'binding idle': { en: 'the node is written into the pod', es: 'escribe el nodo en el pod' },
      'filtering unschedulable': { en: 'no node fits', es: 'no cabe en ninguno' },
      'filtering idle': { en: 'the pod is gone', es: 'el pod ya no está' },
      'unschedulable idle': { en: 'the pod must wait', es: 'el pod debe esperar' },
      'unschedulable preempting': { en: 'others can give way', es: 'otros pueden ceder' },
      'preempting idle': { en: 'deletes those pods', es: 'borra esos pods' },
    },
  },
  'kube-controller-manager': {
    main: 'starting standby syncing running',
    resting: ['standby', 'running'],
    causes: {
      'starting standby': { en: 'its flags are valid', es: 'flags válidos' },
      'starting syncing': { en: 'needs no election', es: 'no necesita elección' },
      'standby syncing': { en: 'wins the Lease', es: 'gana el Lease' },
      'syncing running': { en: 'has read all objects', es: 'leyó todos los objetos' },
    },
  },
  coredns: {
    main: 'starting waitingForKubernetes serving',
    resting: ['serving'],
    causes: {
      'starting waitingForKubernetes': { en: 'has read its Corefile', es: 'leyó su Corefile' },
      'waitingForKubernetes serving': { en: 'knows all Services, or 5 s pass', es: 'conoce los Services, o pasan 5 s' },
    },
  },
  reconcile: {
    main: 'dequeued reconciling writing done',
    resting: ['done', 'backingOff'],
    tellsEach: true,
    causes: {
      'dequeued reconciling': { en: 'cache is fresh', es: 'caché al día' },
      'dequeued waitingForCache': { en: 'the cache is behind', es: 'la caché va atrasada' },
      'reconciling writing': { en: 'must act', es: 'debe actuar' },
      'reconciling done': { en: 'nothing to do', es: 'nada que hacer' },
      'reconciling reading': { en: 'needs more data', es: 'necesita más datos' },
      'reading reconciling': { en: 'has the answer', es: 'tiene la respuesta' },
      'writing done': { en: 'API accepts', es: 'la API acepta' },
      'writing backingOff': { en: 'a write fails', es: 'falla una escritura' },
    },
  },
  pod: {
    main: 'Pending ContainerCreating PodInitializing Running Terminating Terminated',
    resting: ['Running', 'Terminated', 'FailedMount', 'FailedCreatePodSandBox', 'NetworkNotReady'],
    causes: {
      'Pending ContainerCreating': { en: 'volumes are mounted', es: 'volúmenes montados' },
      'Pending FailedMount': { en: 'a volume is missing', es: 'falta un volumen' },
      'FailedMount Pending': { en: 'tries again', es: 'lo reintenta' },
      'ContainerCreating PodInitializing': { en: 'has a sandbox and an IP', es: 'tiene sandbox e IP' },
      'ContainerCreating FailedCreatePodSandBox': { en: 'the sandbox fails', es: 'falla el sandbox' },
      'FailedCreatePodSandBox ContainerCreating': { en: 'tries again', es: 'lo reintenta' },
      'ContainerCreating NetworkNotReady': { en: 'no network plugin', es: 'no hay plugin de red' },
      'NetworkNotReady ContainerCreating': { en: 'tries again', es: 'lo reintenta' },
      'PodInitializing Running': { en: 'init containers are done', es: 'acaban los init containers' },
      'Running Terminating': { en: 'is deleted, or done', es: 'lo borran, o acaba' },
      'Terminating Terminated': { en: 'containers have stopped', es: 'pararon los contenedores' },
    },
  },
  container: {
    main: 'Pulling Creating Starting Running Exited CrashLoopBackOff Pulling',
    resting: ['Running', 'Completed', 'Error', 'CrashLoopBackOff', 'ImagePullBackOff', 'CreateContainerConfigError'],
    boxless: ['Stopping'],
    causes: {
      'ContainerCreating Pulling': { en: 'its turn comes', es: 'le toca' },
      'ContainerCreating Adopted': { en: 'it exists already', es: 'ya existía' },
      'Adopted Running': { en: 'it still runs', es: 'sigue corriendo' },
      'Pulling Creating': { en: 'has the image', es: 'tiene la imagen' },
      'Pulling ErrImagePull': { en: 'the pull fails', es: 'falla la descarga' },
      'ErrImagePull Pulling': { en: 'tries again', es: 'lo reintenta' },
      'Pulling ImagePullBackOff': { en: 'failed just now', es: 'acaba de fallar' },
      'ImagePullBackOff Pulling': { en: 'has waited', es: 'ya esperó' },
      'Creating Starting': { en: 'is created', es: 'está creado' },
      'Creating CreateContainerConfigError': { en: 'a ConfigMap or Secret is missing', es: 'falta un ConfigMap o Secret' },
      'CreateContainerConfigError Pulling': { en: 'tries again', es: 'lo reintenta' },
      'Starting Running': { en: 'its process runs', es: 'su proceso corre' },
      'Starting RunContainerError': { en: 'cannot start', es: 'no puede arrancar' },
      'Running Exited': { en: 'its process ends', es: 'su proceso acaba' },
      'Running Stopping': { en: 'is told to stop', es: 'le piden parar' },
      'Stopping Exited': { en: 'its process ends', es: 'su proceso acaba' },
      'Exited CrashLoopBackOff': { en: 'has ended again', es: 'acabó otra vez' },
      'Exited Completed': { en: 'exit status 0', es: 'código de salida 0' },
      'Exited Error': { en: 'has failed for good', es: 'falló sin remedio' },
      'Exited Pulling': { en: 'restarts at once', es: 'se reinicia ya' },
      'CrashLoopBackOff Pulling': { en: 'has waited 10 s to 5 min', es: 'esperó de 10 s a 5 min' },
    },
  },
};
