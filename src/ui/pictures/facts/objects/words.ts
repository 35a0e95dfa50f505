/** The words about settings, volumes, roles and other objects. Kubernetes' own terms (kinds, fields, statuses) are not translated. */
import type { Bilingual } from '../../../../sim/lib/language.ts';

const en = {
  missing: 'does not exist',
  notYet: 'not there yet',
  deleted: 'deleted',
  not: (condition: string) => `not ${condition}`,
  without: (field: string) => `no ${field}`,
  overdue: 'renewal overdue',
  noDisruptions: '0 allowed disruptions',
  pods: (count: number) => (count === 0 ? 'no pods' : count === 1 ? '1 pod' : `${count} pods`),
  more: (count: number) => `and ${count} more`,
  notUsed: 'no pod uses it',
  outdated: 'a pod has an old value',
  old: 'old',
  current: 'current',
  copied: 'copied at its start',
  oldCopy: 'old, copied at its start',
  notUpdated: 'not updated yet',
  gone: 'gone',
  revision: (number: string) => `revision ${number}`,
  allowed: 'allowed',
  noRule: (request: string) => `no rule allows ${request}`,
  noManifest: 'is no valid manifest',
  notApplied: 'not applied',
  applied: 'applied',
  differs: 'differs from the cluster',
  inCluster: (value: string | undefined) => (value === undefined ? 'not in the cluster' : `cluster: ${value}`),
};

export type ObjectWords = typeof en;

const es: ObjectWords = {
  missing: 'no existe',
  notYet: 'aún no existe',
  deleted: 'ya no existe',
  not: (condition) => `sin ${condition}`,
  without: (field) => `sin ${field}`,
  overdue: 'renovación atrasada',
  noDisruptions: '0 interrupciones permitidas',
  pods: (count) => (count === 0 ? 'sin pods' : count === 1 ? '1 pod' : `${count} pods`),
  more: (count) => `y ${count} más`,
  notUsed: 'ningún pod lo usa',
  outdated: 'un pod tiene un valor viejo',
  old: 'viejo',
  current: 'al día',
  copied: 'copiado al arrancar',
  oldCopy: 'viejo, copiado al arrancar',
  notUpdated: 'aún sin actualizar',
  gone: 'perdido',
  revision: (number) => `revisión ${number}`,
  allowed: 'permitido',
  noRule: (request) => `ninguna regla permite ${request}`,
  noManifest: 'no es un manifiesto válido',
  notApplied: 'sin aplicar',
  applied: 'aplicado',
  differs: 'distinto del clúster',
  inCluster: (value) => (value === undefined ? 'no está en el clúster' : `clúster: ${value}`),
};

export const objectWordsIn: Bilingual<ObjectWords> = { en, es };
