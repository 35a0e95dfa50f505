/** The words of the close-up of a controller. */

import type { Bilingual } from '../../../../sim/lib/language.ts';
import { counted, plural } from '../../../../sim/lib/language.ts';
import { loopWords } from './loop-words.ts';
import { narrationWords } from './narration-words.ts';

const english = {
  loop: loopWords.en,
  narration: narrationWords.en,
  absent: (kind: string, name: string) => `There is no ${kind} ${name}`,
  noWorkload: 'There is no workload to look after',
  halts: {
    stopped: 'no controller manager is at work',
    standby: 'the controller waits for the Lease',
    frozen: 'the controller manager is frozen',
    starting: 'the controller fills its cache',
    disconnected: 'the controller has lost its watch',
  },
  writeFails: 'the write fails',
  switchedOff: (controller: string) => `${controller} is switched off`,
  wants: (name: string, wanted: number, found: number) => `${name} wants ${counted(wanted, 'pod')} and has ${found}`,
  differs: (difference: number) => (difference > 0 ? `${difference} to create` : `${-difference} to delete`),
  unready: (pods: number) => `${pods} not Ready`,
  content: 'nothing to do',
  corrected: (name: string, wanted: number, found: number) =>
    `${name} wanted ${counted(wanted, 'pod')} and had ${found}: ${Math.abs(wanted - found)} ${wanted > found ? 'created' : 'deleted'}`,
  rollsOut: (name: string, fresh: number, old: number) =>
    `${name} is rolling out: ${counted(fresh, 'new pod')}, ${old} old`,
  ended: {
    Complete: (name: string) => `${name} is complete, and wants no more pods`,
    Failed: (name: string) => `${name} has failed, and wants no more pods`,
  },
  wanted: 'wanted',
  found: 'found',
  noDifference: 'difference',
  tooFew: 'too few',
  tooMany: 'too many',
  surge: 'extra for the rollout',
  created: (_pods: number): string => 'created',
  deleted: (_pods: number): string => 'deleted',
  missing: 'missing',
  new: 'new',
  old: 'old',
  notCreated: '(not created yet)',
  count: (wanted: number, found: number) => `wants ${wanted}, has ${found}`,
  lastActions: 'What it last did',
  ago: (seconds: number) => (seconds < 120 ? `${seconds} s ago` : `${Math.floor(seconds / 60)} min ago`),
  stale: (wanted: number, found: number) =>
    `Its cache is out of date: in etcd, ${wanted} are wanted and ${found} exist.`,
  fromCache: (host: string) => `As the controller’s cache on ${host} has it.`,
  fromEtcd: 'As etcd has it: no controller has seen this.',
};

export type ControllerWords = typeof english;

const spanish: ControllerWords = {
  loop: loopWords.es,
  narration: narrationWords.es,
  absent: (kind, name) => `No existe el ${kind} ${name}`,
  noWorkload: 'No hay ninguna carga de trabajo que cuidar',
  halts: {
    stopped: 'ningún controller manager trabaja',
    standby: 'el controlador espera el Lease',
    frozen: 'el controller manager está congelado',
    starting: 'el controlador llena su caché',
    disconnected: 'el controlador perdió su watch',
  },
  writeFails: 'la escritura falla',
  switchedOff: (controller) => `${controller} está desactivado`,
  wants: (name, wanted, found) => `${name} pide ${counted(wanted, 'pod')} y tiene ${found}`,
  differs: (difference) => (difference > 0 ? `${difference} por crear` : `${-difference} por borrar`),
  unready: (pods) => `${pods} no ${plural(pods, 'está listo', 'están listos')}`,
  content: 'nada que hacer',
  corrected: (name, wanted, found) =>
    `${name} pedía ${counted(wanted, 'pod')} y tenía ${found}: ${wanted > found ? 'creó' : 'borró'} ${Math.abs(wanted - found)}`,
  rollsOut: (name, fresh, old) =>
    `${name} se está actualizando: ${counted(fresh, 'pod nuevo', 'pods nuevos')}, ${counted(old, 'antiguo')}`,
  ended: {
    Complete: (name) => `${name} se completó y no pide más pods`,
    Failed: (name) => `${name} falló y no pide más pods`,
  },
  wanted: 'pedidos',
  found: 'encontrados',
  noDifference: 'diferencia',
  tooFew: 'de menos',
  tooMany: 'de más',
  surge: 'extra por el rollout',
  created: (pods) => plural(pods, 'creado'),
  deleted: (pods) => plural(pods, 'borrado'),
  missing: 'falta',
  new: 'nuevo',
  old: 'antiguo',
  notCreated: '(aún sin crear)',
  count: (wanted, found) => `pide ${wanted}, tiene ${found}`,
  lastActions: 'Lo último que hizo',
  ago: (seconds) => (seconds < 120 ? `hace ${seconds} s` : `hace ${Math.floor(seconds / 60)} min`),
  stale: (wanted, found) => `Su caché está desactualizada. Según etcd, pide ${wanted} y tiene ${found}.`,
  fromCache: (host) => `Según la caché del controlador en ${host}.`,
  fromEtcd: 'Según etcd: ningún controlador ha visto esto.',
};

export const controllerWords: Bilingual<ControllerWords> = { en: english, es: spanish };
