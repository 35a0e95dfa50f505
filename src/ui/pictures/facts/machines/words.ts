/** The words of machines and components. Kubernetes' own terms and kubectl's errors are not translated. */
import type { Bilingual } from '../../../../sim/lib/language.ts';

const english = {
  // Components
  running: 'running',
  starting: 'starting',
  down: 'not running',
  frozen: 'frozen',
  refuses: 'only errors',
  removed: 'removed',
  notStarted: 'not started',
  notReady: 'not Ready',
  noWatch: 'no watch',
  noLeader: 'no leader',
  noMajority: 'no majority',
  newMember: 'a new member',
  runningOf: (up: number, all: number) => `${up} of ${all} running`,
  votesOf: (up: number, all: number) => `${up} of ${all} vote`,
  on: (state: string, hosts: string) => `${state} on ${hosts}`,
  real: (names: string) => `The real ${names}, in a cluster that has it`,
  // kubectl
  works: 'works',
  fails: 'fails',
  mayFail: 'sometimes fails',
  changesFail: 'changes fail',
  // Nodes
  noPower: 'no power',
  cordoned: 'cordoned',
  notRegistered: 'not registered',
  more: (count: number) => `${count} more`,
  nodes: (count: number) => `${count} nodes`,
  shareOf: (part: string, whole: string) => `${part} of ${whole}`,
  reserved: 'reserved',
  reservedAndUsed: (used: string) => `reserved, ${used} used`,
  sameRange: (range: string) => `${range} is used twice`,
  noRouteTo: (nodes: string) => `no route to ${nodes}`,
  // Links
  cut: 'cut',
  slow: 'slow',
  lossy: 'loses packets',
  all: 'all',
};

export type MachineWords = typeof english;

const spanish: MachineWords = {
  running: 'en marcha',
  starting: 'arrancando',
  down: 'caído',
  frozen: 'congelado',
  refuses: 'solo errores',
  removed: 'fuera',
  notStarted: 'sin arrancar',
  notReady: 'sin Ready',
  noWatch: 'sin watch',
  noLeader: 'sin líder',
  noMajority: 'sin mayoría',
  newMember: 'un miembro nuevo',
  runningOf: (up, all) => `${up} de ${all} en marcha`,
  votesOf: (up, all) => `votan ${up} de ${all}`,
  on: (state, hosts) => `${state} en ${hosts}`,
  real: (names) => `El ${names} real, en un clúster que lo tiene`,
  works: 'funciona',
  fails: 'falla',
  mayFail: 'a veces falla',
  changesFail: 'los cambios fallan',
  noPower: 'apagado',
  cordoned: 'acordonado',
  notRegistered: 'sin registrar',
  more: (count) => `${count} más`,
  nodes: (count) => `${count} nodos`,
  shareOf: (part, whole) => `${part} de ${whole}`,
  reserved: 'reservado',
  reservedAndUsed: (used) => `reservado, ${used} en uso`,
  sameRange: (range) => `${range} está repetido`,
  noRouteTo: (nodes) => `sin ruta a ${nodes}`,
  cut: 'cortado',
  slow: 'lento',
  lossy: 'pierde paquetes',
  all: 'todos',
};

export const machineWordsIn: Bilingual<MachineWords> = { en: english, es: spanish };
