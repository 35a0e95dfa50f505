/** The sentences about a night. */
import { type LocalizedText, localizer } from '../../texts/localized-text.ts';
import { capital } from '../words-en.ts';

const english = {
  serviceFirst: 'It is tried once service is back.',
  trying: 'Trying the night in a copy of the cluster…',
  tried: (percent: number) => `Trying the night in a copy… ${percent} %`,
  after: (time: string, event: LocalizedText, result: LocalizedText) => `At ${time} ${event.en}. ${result.en}`,
  later: (time: string, result: LocalizedText) => `By ${time} it had gone wrong by itself. ${result.en}`,
  wentHome: 'you left, and it went wrong again',
  released: 'the next release began',
  podsReplaced: 'every pod was replaced',
  rebooted: (machine: string) => `${machine} rebooted`,
  dayBegan: 'the team came in',
  releaseRefused: 'It was refused.',
  hangs: (name: string) => `It hangs at ${name}.`,
  lacksPods: (name: string) => `Some pods of ${name} did not come back.`,
  podEnded: (name: string) => `The pod ${name} has stopped or restarted.`,
  lacksOldRows: (page: LocalizedText) => `${capital(page.en)} lacks some of the old entries.`,
  lacksNewRow: (page: LocalizedText) => `${capital(page.en)} lacks an entry that a visitor has saved.`,
  outOfService: (node: string) => `The node ${node} is out of service.`,
  notReady: (name: string) => `${name} is not Ready.`,
  noNewPod: 'A new pod does not start.',
};

const spanish: typeof english = {
  serviceFirst: 'Se prueba cuando vuelva el servicio.',
  trying: 'Probando la noche en una copia del clúster…',
  tried: (percent) => `Probando la noche en una copia… ${percent} %`,
  after: (time, event, result) => `A las ${time} ${event.es}. ${result.es}`,
  later: (time, result) => `A las ${time} ya había fallado por sí solo. ${result.es}`,
  wentHome: 'te fuiste, y volvió a fallar',
  released: 'empezó el siguiente despliegue',
  podsReplaced: 'se reemplazaron todos los pods',
  rebooted: (machine) => `se reinició ${machine}`,
  dayBegan: 'llegó el equipo',
  releaseRefused: 'Fue rechazado.',
  hangs: (name) => `Se atasca en ${name}.`,
  lacksPods: (name) => `Algunos pods de ${name} no volvieron.`,
  podEnded: (name) => `El pod ${name} se ha detenido o reiniciado.`,
  lacksOldRows: (page) => `${capital(page.es)} no tiene algunas de las entradas antiguas.`,
  lacksNewRow: (page) => `${capital(page.es)} no tiene una entrada que guardó un visitante.`,
  outOfService: (node) => `El nodo ${node} está fuera de servicio.`,
  notReady: (name) => `${name} no está listo.`,
  noNewPod: 'Un pod nuevo no arranca.',
};

export const localized = localizer({ en: english, es: spanish });
