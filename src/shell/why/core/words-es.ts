import type { Sentences } from '../../../sim/diagnosis/finding.ts';
import { describeRetired } from '../retired/then-and-now.ts';
import { whySpanish } from '../words/words-es.ts';
import type { GeneralKinds } from './kinds.ts';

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
  usesRetired: ({ subject }) => `${subject} cuenta con algo que ya no funciona.`,
  says: ({ subject, error }) => `${subject} dice: ${error}`,
  oldManifest: ({ path }) => `${path} no se puede aplicar en este clúster.`,
  nobodyToAsk: ({ subject }) => `De ${subject} solo hay noticias viejas: ningún API server responde.`,
  containerEnded: ({ subject, how, error, hasRun }) =>
    `${subject}: su contenedor ha terminado (${how})${lastWords(error, hasRun)}`,
  noBinary: ({ subject, path }) => `systemd no puede arrancar ${subject}: su ExecStart nombra ${path}, que no existe.`,
  notExecutable: ({ subject, path }) => `systemd no puede arrancar ${subject}: ${path} no es ejecutable.`,
  keepsSaying: ({ subject, error }) => `${subject} está en marcha, pero dice una y otra vez: ${error}`,
};
