/** What is said about a pod in each situation. */

import { type Bilingual, counted } from '../../../../sim/lib/language.ts';

/** The values that the words can name. Those that do not apply are empty. */
export interface Terms {
  readonly pod: string;
  readonly host: string;
  readonly hasKubelet: boolean;
  readonly ip: string;
  readonly image: string;
  readonly container: string;
  /** How the container ended last, and why, if that is known. */
  readonly exit: string;
  readonly cause: string;
  readonly isOomKilled: boolean;
  readonly isKilled: boolean;
  /** The kubelet's reason, and the end of its message. */
  readonly reason: string;
  readonly gist: string;
  readonly probe: string;
  readonly failures: number;
  readonly threshold: number;
  /** In seconds: the whole back-off, and the rest of it or of a grace period. */
  readonly wait: number;
  readonly left: number;
}

export type Wording = (terms: Terms) => {
  /** Beside the pod's sign. At the last station, 8 cells fit. */
  readonly label: string;
  /** Below its row. */
  readonly why?: readonly string[];
  /** For the headline and the replay. It has no countdown. */
  readonly sentence: string;
};

const englishNextTry = (seconds: number) => (seconds > 0 ? `again in ${seconds} s` : 'again soon');
const spanishNextTry = (seconds: number) => (seconds > 0 ? `otra vez en ${seconds} s` : 'otra vez pronto');

const english = {
  unseen: ({ pod, hasKubelet, host }) => ({
    label: 'not begun',
    why: [`bound to ${host}${hasKubelet ? '; its kubelet has yet to hear of it' : ', but no kubelet works on it'}`],
    sentence: `${pod} is bound to ${host}. Nothing of it runs yet.`,
  }),
  mounting: ({ pod }) => ({ label: 'mounting', sentence: `The kubelet first mounts the volumes of ${pod}.` }),
  sandbox: () => ({
    label: 'creating the sandbox',
    sentence: 'It asks containerd for a sandbox, which the containers will share.',
  }),
  network: ({ ip }) => ({
    label: ip || 'hostNetwork',
    sentence: ip
      ? `The CNI plugin gives the sandbox its address, ${ip}.`
      : "With hostNetwork, the sandbox uses the node's own address.",
  }),
  findingImage: ({ image }) => ({ label: image, sentence: `The kubelet looks for ${image} on the node first.` }),
  pulling: ({ image }) => ({
    label: 'pulling',
    why: [`${image} from its registry`],
    sentence: `containerd pulls ${image} from its registry.`,
  }),
  init: ({ container }) => ({
    label: 'initializing',
    why: [`${container} must finish before the others start`],
    sentence: `The init container ${container} must finish first.`,
  }),
  starting: () => ({ label: 'starting', sentence: 'containerd creates the container in the sandbox, and starts it.' }),
  started: ({ pod }) => ({ label: 'running', sentence: `${pod} runs, but is not Ready yet.` }),
  probing: ({ pod, probe }) => ({
    label: 'probing',
    why: [`running, but not Ready until its ${probe} probe passes`],
    sentence: `${pod} runs, and waits for its ${probe} probe.`,
  }),
  gated: ({ pod }) => ({
    label: 'waiting',
    why: ['running, but not Ready until its readiness gates are true'],
    sentence: `${pod} waits for its readiness gates.`,
  }),
  ready: ({ pod }) => ({ label: 'Ready', sentence: `${pod} has passed every station and is Ready.` }),
  blocked: ({ pod, reason, gist }) => ({
    label: 'stuck',
    why: [reason, gist],
    sentence: `${pod} is stuck: ${reason}.`,
  }),
  pullBackOff: ({ image, reason, gist, wait, left }) => ({
    label: reason,
    why: [`cannot pull ${image}`, `back-off ${wait} s: ${englishNextTry(left)}`, gist],
    sentence: `The pull fails. The kubelet waits ${wait} s before it tries again.`,
  }),
  probeFails: ({ gist, probe, failures, threshold }) => ({
    label: 'failing',
    why: [
      `${probe} probe failed ${failures} of ${threshold} times`,
      probe === 'readiness' ? 'then not Ready' : 'then it is killed',
      gist,
    ],
    sentence: `The ${probe} probe fails. At ${threshold} in a row, ${probe === 'readiness' ? 'the pod is not Ready' : 'the container is killed'}.`,
  }),
  unready: ({ gist }) => ({
    label: 'unready',
    why: ['readiness probe fails: no traffic, but no restart', gist],
    sentence: 'Readiness fails: the pod gets no traffic, but is not restarted.',
  }),
  exited: ({ exit, cause, isOomKilled }) => ({
    label: exit,
    why: [cause],
    sentence: isOomKilled
      ? 'The container uses too much memory, so the kernel kills it.'
      : `The container's process ends (${exit}).`,
  }),
  restarting: ({ exit, cause }) => ({
    label: 'restarting',
    why: [`a new container after ${exit}`, cause],
    sentence: 'The kubelet starts a new container in the same pod.',
  }),
  crashBackOff: ({ exit, cause, wait, left }) => ({
    label: exit,
    why: [cause, `CrashLoopBackOff ${wait} s: ${englishNextTry(left)}`],
    sentence: `It keeps ending, so the kubelet waits ${wait} s: CrashLoopBackOff.`,
  }),
  preStop: ({ cause, left }) => ({
    label: 'preStop',
    why: [cause, 'stopping: first the hook, then SIGTERM', `${left} s of grace left`],
    sentence: 'The grace period begins, and the preStop hook runs first.',
  }),
  stopping: ({ pod, cause }) => ({
    label: 'stopping',
    why: [cause],
    sentence: `The kubelet wants to stop ${pod}, which still runs.`,
  }),
  sigterm: ({ cause, left }) => ({
    label: 'SIGTERM',
    why: [cause, `asked to stop: SIGKILL in ${left} s`],
    sentence: cause
      ? `The ${cause}, so the container gets SIGTERM.`
      : 'The process gets SIGTERM, and may use the rest of its grace period.',
  }),
  stopped: ({ exit, isKilled }) => ({
    label: exit,
    why: [isKilled ? 'ended by SIGKILL' : '', 'the pod is being removed'],
    sentence: isKilled
      ? 'The process has not ended by itself: SIGKILL ends it (exit 137).'
      : 'Nothing runs any more. The kubelet removes sandbox and volumes.',
  }),
  completed: ({ pod }) => ({ label: 'Completed', sentence: `${pod} has completed, and is not restarted.` }),
  failed: ({ pod, exit, cause, reason, gist }) => ({
    label: reason ? 'Failed' : exit,
    why: [reason, cause, 'it is not restarted', gist],
    sentence: `${pod} has failed for good: ${reason || exit}.`,
  }),
  unwatched: ({ pod }) => ({
    label: 'still running',
    why: ['nobody probes it, and nobody would restart it'],
    sentence: `${pod} runs on: a container needs no kubelet.`,
  }),
  dead: ({ exit, cause }) => ({
    label: exit,
    why: ['nobody restarts it', cause],
    sentence: 'The container has ended, and nobody is there to restart it.',
  }),
  halted: ({ pod }) => ({
    label: 'no container',
    why: ['no kubelet takes it further'],
    sentence: `No kubelet starts the containers of ${pod}.`,
  }),
  off: ({ pod }) => ({ label: 'nothing runs', sentence: `${pod} has ended with its machine.` }),
} satisfies Record<string, Wording>;

type SituationWords = Readonly<Record<keyof typeof english, Wording>>;

const spanish: SituationWords = {
  unseen: ({ pod, hasKubelet, host }) => ({
    label: 'sin empezar',
    why: [`asignado a ${host}${hasKubelet ? '; su kubelet aún no lo sabe' : ', pero ningún kubelet lo atiende'}`],
    sentence: `${pod} está asignado a ${host}. Aún no corre nada.`,
  }),
  mounting: ({ pod }) => ({ label: 'montando', sentence: `El kubelet monta primero los volúmenes de ${pod}.` }),
  sandbox: () => ({
    label: 'creando el sandbox',
    sentence: 'Pide a containerd un sandbox, que los contenedores compartirán.',
  }),
  network: ({ ip }) => ({
    label: ip || 'hostNetwork',
    sentence: ip
      ? `El plugin CNI da al sandbox su dirección, ${ip}.`
      : 'Con hostNetwork, el sandbox usa la dirección del nodo.',
  }),
  findingImage: ({ image }) => ({ label: image, sentence: `El kubelet busca ${image} primero en el nodo.` }),
  pulling: ({ image }) => ({
    label: 'descargando',
    why: [`${image} desde su registro`],
    sentence: `containerd descarga ${image} de su registro.`,
  }),
  init: ({ container }) => ({
    label: 'inicializando',
    why: [`${container} debe terminar antes de seguir`],
    sentence: `El init container ${container} debe terminar primero.`,
  }),
  starting: () => ({ label: 'arrancando', sentence: 'containerd crea el contenedor en el sandbox y lo arranca.' }),
  started: ({ pod }) => ({ label: 'en marcha', sentence: `${pod} corre, pero aún no está listo.` }),
  probing: ({ pod, probe }) => ({
    label: 'a prueba',
    why: [`corre, pero no está listo hasta pasar su sonda de ${probe}`],
    sentence: `${pod} corre y espera su sonda de ${probe}.`,
  }),
  gated: ({ pod }) => ({
    label: 'espera',
    why: ['corre, pero no está listo hasta cumplir sus readiness gates'],
    sentence: `${pod} espera sus readiness gates.`,
  }),
  ready: ({ pod }) => ({ label: 'listo', sentence: `${pod} pasó todas las estaciones y está listo.` }),
  blocked: ({ pod, reason, gist }) => ({
    label: 'atascado',
    why: [reason, gist],
    sentence: `${pod} está atascado: ${reason}.`,
  }),
  pullBackOff: ({ image, reason, gist, wait, left }) => ({
    label: reason,
    why: [`no se descarga ${image}`, `back-off ${wait} s: ${spanishNextTry(left)}`, gist],
    sentence: `La descarga falla. El kubelet espera ${wait} s antes de reintentar.`,
  }),
  probeFails: ({ gist, probe, failures, threshold }) => ({
    label: 'falla',
    why: [
      `la sonda de ${probe} falló ${failures} de ${threshold} veces`,
      probe === 'readiness' ? 'luego no estará listo' : 'luego se reinicia',
      gist,
    ],
    sentence: `Falla la sonda de ${probe}. Con ${counted(threshold, 'fallo')}, ${probe === 'readiness' ? 'deja de estar listo' : 'se mata el contenedor'}.`,
  }),
  unready: ({ gist }) => ({
    label: 'no listo',
    why: ['falla la sonda de readiness: ni tráfico ni reinicio', gist],
    sentence: 'Falla la sonda de readiness: no recibe tráfico, ni se reinicia.',
  }),
  exited: ({ exit, cause, isOomKilled }) => ({
    label: exit,
    why: [cause],
    sentence: isOomKilled
      ? 'El contenedor usa demasiada memoria, así que el kernel lo mata.'
      : `El proceso del contenedor termina (${exit}).`,
  }),
  restarting: ({ exit, cause }) => ({
    label: 'reiniciando',
    why: [`un contenedor nuevo tras ${exit}`, cause],
    sentence: 'El kubelet arranca un contenedor nuevo en el mismo pod.',
  }),
  crashBackOff: ({ exit, cause, wait, left }) => ({
    label: exit,
    why: [cause, `CrashLoopBackOff ${wait} s: ${spanishNextTry(left)}`],
    sentence: `Termina una y otra vez; el kubelet espera ${wait} s: CrashLoopBackOff.`,
  }),
  preStop: ({ cause, left }) => ({
    label: 'preStop',
    why: [cause, 'primero el hook, luego SIGTERM', `quedan ${left} s de gracia`],
    sentence: 'Empieza el periodo de gracia, y primero corre el hook preStop.',
  }),
  stopping: ({ pod, cause }) => ({
    label: 'deteniendo',
    why: [cause],
    sentence: `El kubelet quiere detener ${pod}, que aún corre.`,
  }),
  sigterm: ({ cause, left }) => ({
    label: 'SIGTERM',
    why: [cause, `debe terminar: SIGKILL en ${left} s`],
    sentence: cause
      ? `Como ${cause}, el contenedor recibe SIGTERM.`
      : 'El proceso recibe SIGTERM y tiene el resto del periodo de gracia.',
  }),
  stopped: ({ exit, isKilled }) => ({
    label: exit,
    why: [isKilled ? 'terminado con SIGKILL' : '', 'el pod se está quitando'],
    sentence: isKilled
      ? 'El proceso no terminó por sí solo: SIGKILL lo mata (exit 137).'
      : 'Ya no corre nada. El kubelet quita el sandbox y los volúmenes.',
  }),
  completed: ({ pod }) => ({ label: 'Completed', sentence: `${pod} terminó y no se reinicia.` }),
  failed: ({ pod, exit, cause, reason, gist }) => ({
    label: reason ? 'Failed' : exit,
    why: [reason, cause, 'no se reinicia', gist],
    sentence: `${pod} falló definitivamente: ${reason || exit}.`,
  }),
  unwatched: ({ pod }) => ({
    label: 'aún corre',
    why: ['nadie lo sondea y nadie lo reiniciaría'],
    sentence: `${pod} sigue: un contenedor no necesita al kubelet.`,
  }),
  dead: ({ exit, cause }) => ({
    label: exit,
    why: ['nadie lo reinicia', cause],
    sentence: 'El contenedor terminó y no hay nadie que lo reinicie.',
  }),
  halted: ({ pod }) => ({
    label: 'sin contenedor',
    why: ['ningún kubelet lo hace avanzar'],
    sentence: `Ningún kubelet arranca los contenedores de ${pod}.`,
  }),
  off: ({ pod }) => ({ label: 'no corre nada', sentence: `${pod} terminó junto con su máquina.` }),
};

export const situationWords: Bilingual<SituationWords> = { en: english, es: spanish };
