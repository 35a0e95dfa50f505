/** The states of nodes and components. */

import type { Bilingual } from '../../sim/lib/language.ts';

const english = {
  pods: (count: number) => (count === 1 ? '1 pod' : `${count} pods`),
  nodes: (count: number) => (count === 1 ? '1 node' : `${count} nodes`),
  services: (count: number) => (count === 1 ? '1 service' : `${count} services`),
  more: (count: number) => `… ${count} more`,
  allWell: 'all well',
  unwell: (count: number) => `${count} not well`,
  notReady: (count: number) => (count === 1 ? '1 pod not ready' : `${count} pods not ready`),
  refuses: 'the API server refuses',
};

export type StateWords = typeof english;

const spanish: StateWords = {
  pods: (count) => (count === 1 ? '1 pod' : `${count} pods`),
  nodes: (count) => (count === 1 ? '1 nodo' : `${count} nodos`),
  services: (count) => (count === 1 ? '1 Service' : `${count} Services`),
  more: (count) => `… ${count} más`,
  allWell: 'todo bien',
  unwell: (count) => `${count} con problemas`,
  notReady: (count) => (count === 1 ? '1 pod no está Ready' : `${count} pods no están Ready`),
  refuses: 'el API server rechaza todo',
};

export const stateWords: Bilingual<StateWords> = { en: english, es: spanish };
