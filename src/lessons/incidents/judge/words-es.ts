import { capital } from '../words-en.ts';
import type { NightWords } from './words-en.ts';

export const spanish: NightWords = {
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
  notReady: (name) => `${name} no está Ready.`,
  noNewPod: 'Un pod nuevo no arranca.',
};
