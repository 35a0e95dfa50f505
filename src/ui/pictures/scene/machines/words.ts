/** The words of the machines. Kubernetes' own terms and kubectl's errors are not translated. */
import type { Bilingual } from '../../../../sim/lib/language.ts';

const english = {
  you: 'you',
  more: (count: number) => `${count} more`,
  nodes: (count: number) => `${count} nodes`,
  // Pods
  notCreated: (count: number) => `${count} not created`,
  notReady: 'not Ready',
  readyOf: (ready: number, wanted: number) => `${ready} of ${wanted} Ready`,
  stillRuns: 'still running',
  withoutPod: (name: string) => `${name} runs without a pod`,
  // Programs
  notStarted: 'not started',
  notRunning: 'not running',
  starting: 'starting',
  frozen: 'frozen',
  running: 'running',
  refuses: 'only errors',
  noWatch: 'no watch on the API server',
  noLeader: 'no leader',
  on: (state: string, hosts: string) => `${state} on ${hosts}`,
  newMember: 'a new member',
  votes: (up: number, all: number, leader: string) => `${up} of ${all} vote, ${leader} leads`,
  fails: 'fails',
  changesFail: 'changes fail',
  // The learner's programs
  real: (names: string) => `The real ${names}, in a cluster that has it`,
  // Nodes
  cpuLegend: 'CPU: requested/size',
  cpu: (requested: number, size: number) => `${requested} of ${size} CPUs requested`,
  noPower: 'no power',
  notRegistered: 'not registered',
  nodesReady: (ready: number, all: number) => `${ready} of ${all} nodes Ready`,
  sameRange: (range: string) => `${range} is used twice`,
  noRouteTo: (nodes: string) => `no route to ${nodes}`,
};

export type MachineWords = typeof english;

const spanish: MachineWords = {
  you: 'tú',
  more: (count) => `${count} más`,
  nodes: (count) => `${count} nodos`,
  notCreated: (count) => `${count} sin crear`,
  notReady: 'sin Ready',
  readyOf: (ready, wanted) => `${ready} de ${wanted} Ready`,
  stillRuns: 'aún en marcha',
  withoutPod: (name) => `${name} sigue en marcha sin pod`,
  notStarted: 'sin arrancar',
  notRunning: 'caído',
  starting: 'arrancando',
  frozen: 'congelado',
  running: 'en marcha',
  refuses: 'solo errores',
  noWatch: 'sin watch en el API server',
  noLeader: 'sin líder',
  on: (state, hosts) => `${state} en ${hosts}`,
  newMember: 'un miembro nuevo',
  votes: (up, all, leader) => `votan ${up} de ${all}, lidera ${leader}`,
  fails: 'falla',
  changesFail: 'los cambios fallan',
  real: (names) => `El ${names} real, en un clúster que lo tiene`,
  cpuLegend: 'CPU: pedida/total',
  cpu: (requested, size) => `${requested} de ${size} CPU pedidas`,
  noPower: 'apagado',
  notRegistered: 'sin registrar',
  nodesReady: (ready, all) => `${ready} de ${all} nodos Ready`,
  sameRange: (range) => `${range} está repetido`,
  noRouteTo: (nodes) => `sin ruta a ${nodes}`,
};

export const machineWordsIn: Bilingual<MachineWords> = { en: english, es: spanish };
