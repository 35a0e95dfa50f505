/** The words that the terminal adds to the arrangement by node. */
import type { Bilingual } from '../../../../sim/lib/language.ts';
import { byNodeWords } from '../../../pictures/scene/by-node/words.ts';

const en = {
  ...byNodeWords.en,
  answered: (count: number) => `${count} ok`,
  lost: (count: number) => `${count} lost`,
  byName: 'by name',
  byAddress: 'by IP',
  pods: (count: number) => (count === 1 ? '1 pod' : `${count} pods`),
  withoutNode: 'without a node:',
  each: 'each:',
  you: 'you',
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
  ...byNodeWords.es,
  answered: (count) => `${count} bien`,
  lost: (count) => (count === 1 ? '1 perdida' : `${count} perdidas`),
  byName: 'por nombre',
  byAddress: 'por IP',
  pods: (count) => (count === 1 ? '1 pod' : `${count} pods`),
  withoutNode: 'sin nodo:',
  each: 'cada uno:',
  you: 'tú',
  on: 'en',
  roles: {
    scheduler: 'elige nodos',
    controllers: 'crean pods',
    apiServer: 'todos lo llaman',
    etcd: 'guarda el estado',
  },
};

export const wordsIn: Bilingual<Words> = { en, es };
