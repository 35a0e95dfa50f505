/** The words that the terminal adds to the arrangement by node. */
import type { Bilingual } from '../../../../sim/lib/language.ts';

const en = {
  answered: (count: number) => `${count} ok`,
  lost: (count: number) => `${count} lost`,
  silent: 'silence',
  byName: 'by name',
  byAddress: 'by IP',
  pods: (count: number) => (count === 1 ? '1 pod' : `${count} pods`),
  lacksPods: (count: number) => (count === 1 ? '1 pod missing' : `${count} pods missing`),
  withoutNode: 'without a node:',
  without: (name: string) => `no ${name}`,
  you: 'you',
  controlPlane: 'control plane',
  on: 'on',
  roles: {
    scheduler: 'picks nodes',
    controllers: 'create pods',
    apiServer: 'everything calls it',
    etcd: 'stores the state',
  },
};

export type Words = typeof en;

const es: Words = {
  answered: (count) => `${count} bien`,
  lost: (count) => (count === 1 ? '1 perdida' : `${count} perdidas`),
  silent: 'silencio',
  byName: 'por nombre',
  byAddress: 'por IP',
  pods: (count) => (count === 1 ? '1 pod' : `${count} pods`),
  lacksPods: (count) => (count === 1 ? 'falta 1 pod' : `faltan ${count} pods`),
  withoutNode: 'sin nodo:',
  without: (name) => `sin ${name}`,
  you: 'tú',
  controlPlane: 'control plane',
  on: 'en',
  roles: {
    scheduler: 'elige nodos',
    controllers: 'crean pods',
    apiServer: 'todos lo llaman',
    etcd: 'guarda el estado',
  },
};

export const wordsIn: Bilingual<Words> = { en, es };
