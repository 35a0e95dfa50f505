/** The counts and remarks that sum up a cluster. */

import { type Bilingual, counted } from '../../../sim/lib/language.ts';

const english = {
  pods: (count: number) => counted(count, 'pod'),
  nodes: (count: number) => counted(count, 'node'),
  services: (count: number) => counted(count, 'service'),
  more: (count: number) => `… ${count} more`,
  allWell: 'all well',
  unwell: (count: number) => `${count} not well`,
  notReady: (count: number) => `${counted(count, 'pod')} not ready`,
  refuses: 'the API server refuses',
};

export type StateWords = typeof english;

const spanish: StateWords = {
  pods: (count) => counted(count, 'pod'),
  nodes: (count) => counted(count, 'nodo'),
  services: (count) => counted(count, 'Service'),
  more: (count) => `… ${count} más`,
  allWell: 'todo bien',
  unwell: (count) => `${count} con problemas`,
  notReady: (count) => counted(count, 'pod no está listo', 'pods no están listos'),
  refuses: 'el API server rechaza todo',
};

export const stateWords: Bilingual<StateWords> = { en: english, es: spanish };
