import type { Sentences } from '../../sim/diagnosis/finding.ts';
import type { GeneralKinds } from './kinds.ts';
import { whySpanish } from './print/words-es.ts';
import { describeRetired } from './then-and-now.ts';

function lastWords(error: string, hasRun: boolean): string {
  if (error === '') return '';
  return hasRun ? `; lo último que dijo: ${error}` : `: ${error}`;
}

export const generalSpanish: Sentences<GeneralKinds> = {
  well: ({ subject }) => `No se encontró ningún fallo en ${subject}.`,
  examined: 'No se encontró ningún fallo. Se examinó:',
  examinedStatus: 'componentes, máquinas, certificados; cargas, Services, rutas y volúmenes',
  examinedControlPlanes: 'flags, claves, archivos y versiones de los control planes, comparados',
  examinedPackets: 'paquetes de prueba entre máquinas, pods y Services',
  examinedRequests: 'peticiones de prueba a la API y errores recientes en los logs',
  tooLarge: 'Este clúster es demasiado grande para enviar peticiones y leer cada log.',
  hasLogged: ({ subject, error }) => `${subject} registró un error hace poco: ${error}`,
  goalsUnmet: 'El clúster no tiene fallos, pero no está como pide la tarea.',
  goalUnmet: ({ goal }) => `Sin cumplir: ${goal}`,
  goalFound: ({ found }) => found,
  retired: ({ entry }) => describeRetired(entry, whySpanish),
  noOrigin: 'No se encontró ninguna causa más.',
  unknown: ({ name }) => `No hay ningún ${name}: ni componente, ni máquina, ni objeto se llama así.`,
  containerEnds: ({ subject, how, error, hasRun }) =>
    `${subject}: su contenedor acaba una y otra vez (${how})${lastWords(error, hasRun)}`,
  skipsRuns: ({ subject, job }) =>
    `${subject} se salta sus ejecuciones: job/${job} sigue activo y su concurrencyPolicy es Forbid.`,
  replacesRuns: ({ subject, job }) =>
    `${subject} borró job/${job} antes de que terminara. Tocaba la siguiente ejecución y su concurrencyPolicy es Replace.`,
  releaseStuck: ({ subject, revision, status }) =>
    `La revisión ${revision} de la release de Helm ${subject} está en ${status}. «helm rollback» vuelve a una anterior.`,
  usesRetired: ({ subject }) => `${subject} cuenta con algo que ya no funciona.`,
  says: ({ subject, error }) => `${subject} dice: ${error}`,
  suspended: ({ subject }) => `${subject} está suspendido: no arranca ningún pod.`,
  jobFails: ({ subject, failed }) =>
    `${subject} no ha terminado${failed === 0 ? '' : `: han fallado ${failed} de sus pods`}.`,
  scalingUndone: ({ subject, target, replicas }) =>
    `Cada «kubectl apply» de ${target} deshace el trabajo de ${subject}: su manifiesto dice replicas: ${replicas}.`,
  oldManifest: ({ path }) => `${path} no se puede aplicar en este clúster.`,
  noMetricsApi: 'Nada en este clúster sirve la API de métricas. metrics-server lo hace.',
  nobodyToAsk: ({ subject }) => `De ${subject} solo hay noticias viejas: ningún API server responde.`,
  containerEnded: ({ subject, how, error, hasRun }) =>
    `${subject}: su contenedor ha terminado (${how})${lastWords(error, hasRun)}`,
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
  noBinary: ({ subject, path }) => `systemd no puede arrancar ${subject}: su ExecStart nombra ${path}, que no existe.`,
  notExecutable: ({ subject, path }) => `systemd no puede arrancar ${subject}: ${path} no es ejecutable.`,
  keepsSaying: ({ subject, error }) => `${subject} está en marcha, pero dice una y otra vez: ${error}`,
};
