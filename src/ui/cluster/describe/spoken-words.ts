/** The sentences that describe the cluster and its changes to a screen reader. */

import { type Bilingual, counted } from '../../../sim/lib/language.ts';

const english = {
  size: (nodes: number, pods: number, services: number) =>
    `${nodes} nodes, ${counted(pods, 'pod')}, ${counted(services, 'service')}.`,
  allWell: 'All is well.',
  node: (name: string, state: string) => `Node ${name} is ${state}.`,
  part: (id: string, state: string) => `${id} is ${state}.`,
  pod: (name: string, node: string, state: string, ready: string) =>
    `Pod ${name} ${node === '' ? 'waits for a node' : `on ${node}`}: ${state}${ready === '' ? '' : `, ${ready} ready`}.`,
  came: (name: string, state: string) => `New: ${name}${state === '' ? '' : `, ${state}`}.`,
  changed: (name: string, before: string, now: string) =>
    `${name}: ${now === '' ? 'back at work' : `${before === '' ? '' : `no longer ${before}, `}now ${now}`}.`,
  went: (name: string) => `Gone: ${name}.`,
  moreChanges: (count: number) => `And ${count} more changes.`,
  noChange: 'Nothing has changed.',
  quiet: 'Changes are listed only when you ask with :changes.',
  aloud: 'Changes are listed as they happen.',
};

const spanish: typeof english = {
  size: (nodes, pods, services) => `${nodes} nodos, ${counted(pods, 'pod')}, ${counted(services, 'Service')}.`,
  allWell: 'Todo va bien.',
  node: (name, state) => `El nodo ${name} está ${state}.`,
  part: (id, state) => `${id} está ${state}.`,
  pod: (name, node, state, ready) =>
    `Pod ${name}, ${node === '' ? 'esperando un nodo' : `en ${node}`}: ${state}${ready === '' ? '' : `, ${ready} listo`}.`,
  came: (name, state) => `Nuevo: ${name}${state === '' ? '' : `, ${state}`}.`,
  changed: (name, before, now) =>
    `${name}: ${now === '' ? 'vuelve a funcionar' : `${before === '' ? '' : `ya no ${before}, `}ahora ${now}`}.`,
  went: (name) => `Ya no está: ${name}.`,
  moreChanges: (count) => `Y ${count} cambios más.`,
  noChange: 'Nada ha cambiado.',
  quiet: 'Los cambios solo se dicen cuando los pides con :changes.',
  aloud: 'Los cambios se dicen a medida que ocurren.',
};

export const spokenWords: Bilingual<typeof english> = { en: english, es: spanish };
