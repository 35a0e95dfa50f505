import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { BeliefsKinds } from './kinds.ts';

export const beliefsSpanish: Sentences<BeliefsKinds> = {
  oldCache: ({ subject, difference }) => `${subject} tiene la caché desactualizada: ${difference}.`,
  runsUnknown: ({ object }) => `sigue ejecutando ${object}, que no está en etcd`,
  stillSees: ({ object }) => `sigue viendo ${object}, que no está en etcd`,
  doesNotSee: ({ object }) => `no ve ${object}`,
  seesOtherVersion: ({ object }) => `su ${object} es distinto del de etcd`,
  awaitsRevision: ({ remembered, stored }) => `va por la revisión ${remembered}, y etcd solo por la ${stored}`,
  oldSettings: ({ subject, source }) =>
    `${subject} sigue con los valores antiguos de ${source}. Las variables y los archivos con subPath solo se leen al arrancar el contenedor.`,
  oldFile: ({ subject, path, source }) =>
    `${subject} no se reinició después de que cambiara ${path}${source ? ` (${source})` : ''}.`,
  oldAddress: ({ used, written }) => `Sigue usando ${used}; el archivo ahora indica ${written}.`,
  usesExpired: 'Sigue usando un certificado caducado; el archivo ya tiene uno válido.',
  restartCures: ({ subject, others, seconds }) =>
    `Probado en una copia: reiniciar ${subject}${others > 0 ? ` y ${others} más` : ''} lo arregla en ${seconds} s o menos.`,
  restartFails: ({ subject, seconds }) =>
    `Probado en una copia: ${seconds} s después de reiniciar ${subject}, sigue habiendo un fallo.`,
  alsoStale: ({ others }) => `También tienen la caché desactualizada: ${others.join(', ')}.`,
  toRestart: ({ subject }) => `Para reiniciar ${subject}:`,
};
