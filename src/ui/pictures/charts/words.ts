/** The words around a statechart, in both languages. */

import type { Ballot } from '../../../sim/cluster/observe/instances.ts';
import { type Bilingual, plural } from '../../../sim/lib/language.ts';
import { SECOND } from '../../../sim/lib/units.ts';

const seconds = (us: number) => (us / SECOND).toFixed(2);
const range = (leastUs: number) => `${leastUs / SECOND}–${(2 * leastUs) / SECOND}`;
const comma = (number: string) => number.replaceAll('.', ',');
/** A table in which any name may be looked up. */
const byName = <Value>(table: Readonly<Record<string, Value>>) => table;

const english = {
  after: (delay: string) => `after ${delay}`,
  atOnce: 'at once',
  anyEvent: 'any event',
  title: (program: string) => `States of ${program}:`,
  arrow: (from: string, to: string, cause: string) => `From ${from} to ${to}: ${cause}.`,
  titles: byName<string>({
    pod: 'kubelet · pods',
    container: 'kubelet · containers',
    reconcile: 'controllers · reconcile',
  }),
  term: 'term',
  atLast: 'At the end:',
  none: 'Nothing is in these states now.',
  instances: (count: number) => `Instances: ${count}.`,
  inState: (names: string, state: string) => `${names} in ${state}`,
  last: (name: string, from: string, to: string) => `Last transition: ${name}, from ${from} to ${to}.`,
  copy: (program: string, host: string) => `${program} on ${host}`,
  conditions: {
    off: (_count: number) => 'powered off',
    stopped: (_count: number) => 'stopped',
    frozen: (_count: number) => 'frozen',
  },
  changes: {
    off: 'loses power',
    stopped: 'stops',
    frozen: 'freezes',
    running: 'starts',
    thawed: 'goes on where it was frozen',
    on: 'has power again, and boots',
  },
  move: (name: string, to: string, cause: string) => `${name} goes to ${to}: ${cause}.`,
  moves: byName<(name: string) => string>({
    'pod Pending ContainerCreating': (name) => `${name} has its volumes. The kubelet asks for a sandbox.`,
    'pod ContainerCreating PodInitializing': (name) => `${name} has a sandbox and an IP. Init containers go first.`,
    'pod PodInitializing Running': (name) => `${name} has no init container left: the main ones may run.`,
    'pod Running Terminating': (name) => `${name} is ending. The kubelet stops whatever still runs.`,
    'pod Terminating Terminated': (name) => `Nothing of ${name} runs now. Its volumes are unmounted.`,
    'container ContainerCreating Pulling': (name) => `${name} needs its image. The kubelet asks the runtime.`,
    'container Pulling Creating': (name) => `${name} has its image. The runtime creates a container.`,
    'container Creating Starting': (name) => `The container of ${name} exists. The runtime starts it.`,
    'container Starting Running': (name) => `The process of ${name} runs, and the kubelet watches it.`,
    'container Running Exited': (name) => `The kubelet notices that the process of ${name} has ended.`,
    'container Exited Pulling': (name) => `${name} need not wait: the kubelet restarts it at once.`,
    'container Exited CrashLoopBackOff': (name) => `${name} has ended again, so its next restart must wait.`,
    'reconcile dequeued reconciling': (name) => `A worker takes ${name}, and compares wanted with found.`,
    'reconcile reconciling writing': (name) => `${name} needs a change, so the worker writes to the API.`,
    'reconcile writing done': (name) => `The writes are done. ${name} rests until the next change.`,
    'reconcile writing backingOff': (name) => `A write fails. ${name} is retried, later each time.`,
  }),
  election: {
    leads: (name: string, count: number, { term, voters }: Ballot) =>
      `${name} leads term ${term}, with ${count} of ${voters} members.`,
    leaderless: ({ quorum, voters }: Ballot) => `No leader: electing one takes ${quorum} of ${voters} votes.`,
    leaderGone: (name: string, change: string) => `The leader ${name} ${change}. It sends no more heartbeats.`,
    followerGone: (name: string, change: string) => `${name} ${change}. The others can go on if they are a majority.`,
    timesOutFirst: (name: string, { leastTimeoutUs, timeoutUs }: Ballot) =>
      `Each waits a random ${range(leastTimeoutUs)} s. ${name} drew ${seconds(timeoutUs)} s, and asks first.`,
    timesOut: (name: string, { timeoutUs }: Ballot) =>
      `${name} hears no leader, and its random timeout of ${seconds(timeoutUs)} s runs out.`,
    needsNoWait: (name: string) => `${name} has no other member to wait for, and starts an election.`,
    wouldVote: (voter: string, name: string) =>
      `Pre-vote: ${voter} hears no leader either, and would vote for ${name}.`,
    campaigns: (name: string, { term }: Ballot) =>
      `${name} could win, so it starts term ${term} and asks for real votes.`,
    skipsPreVote: (name: string, { term }: Ballot) => `${name} hears no leader, and asks for votes in term ${term}.`,
    votes: (voter: string, name: string) => `${voter} votes for ${name}. Each member has only one vote per term.`,
    wins: (name: string, { quorum, term, voters }: Ballot) =>
      `With its own, ${name} has ${quorum} of ${voters} votes, a majority. It leads term ${term}.`,
    alone: (name: string) => `${name} is the only member, so its own vote makes it the leader.`,
    handsOver: (leader: string, name: string) =>
      `${leader} hands over: ${name} asks for votes at once, with no timeout.`,
    undecided: (name: string, { term }: Ballot) => `${name} got no majority in term ${term}, and tries again.`,
    joins: (name: string) => `${name} has read its log. Every member starts as a follower.`,
    stepsDown: (name: string) => `${name} no longer hears from a majority, so it steps down.`,
    deposed: (name: string, { term }: Ballot) => `${name} learns of the newer term ${term}, so it steps down.`,
    follows: (name: string, leader: string) => `${name} hears from the leader ${leader}, and follows it.`,
    givesUp: (name: string) => `${name} cannot win this election, and is a follower again.`,
    keepsAsking: (name: string, { quorum, voters }: Ballot) =>
      `${name} asks again and again, but cannot get ${quorum} of ${voters} votes.`,
  },
};

const spanish: typeof english = {
  after: (delay) => `tras ${delay}`,
  atOnce: 'enseguida',
  anyEvent: 'cualquier evento',
  title: (program) => `Estados de ${program}:`,
  arrow: (from, to, cause) => `De ${from} a ${to}: ${cause}.`,
  titles: { pod: 'kubelet · pods', container: 'kubelet · contenedores', reconcile: 'controladores · reconcile' },
  term: 'mandato',
  atLast: 'Al final:',
  none: 'Ahora no hay nada en estos estados.',
  instances: (count) => `Instancias: ${count}.`,
  inState: (names, state) => `${names} en ${state}`,
  last: (name, from, to) => `Última transición: ${name}, de ${from} a ${to}.`,
  copy: (program, host) => `${program} en ${host}`,
  conditions: {
    off: (count) => plural(count, 'apagado'),
    stopped: (count) => plural(count, 'detenido'),
    frozen: (count) => plural(count, 'congelado'),
  },
  changes: {
    off: 'se apaga',
    stopped: 'se detiene',
    frozen: 'se congela',
    running: 'arranca',
    thawed: 'sigue donde se congeló',
    on: 'se enciende de nuevo',
  },
  move: (name, to, cause) => `${name} pasa a ${to}: ${cause}.`,
  moves: byName<(name: string) => string>({
    'pod Pending ContainerCreating': (name) => `${name} ya tiene volúmenes. El kubelet pide un sandbox.`,
    'pod ContainerCreating PodInitializing': (name) => `${name} tiene sandbox e IP. Siguen los init containers.`,
    'pod PodInitializing Running': (name) => `${name} ya se inicializó: siguen sus contenedores.`,
    'pod Running Terminating': (name) => `${name} termina. El kubelet detiene lo que aún corre.`,
    'pod Terminating Terminated': (name) => `Ya no corre nada de ${name}. Se desmontan sus volúmenes.`,
    'container ContainerCreating Pulling': (name) => `${name} necesita su imagen. El kubelet la pide al runtime.`,
    'container Pulling Creating': (name) => `${name} tiene su imagen. El runtime crea un contenedor.`,
    'container Creating Starting': (name) => `El contenedor de ${name} ya existe. El runtime lo arranca.`,
    'container Starting Running': (name) => `El proceso de ${name} corre, y el kubelet lo vigila.`,
    'container Running Exited': (name) => `El kubelet nota que el proceso de ${name} acabó.`,
    'container Exited Pulling': (name) => `${name} no debe esperar: el kubelet lo reinicia ya.`,
    'container Exited CrashLoopBackOff': (name) => `${name} acabó otra vez: su próximo reinicio debe esperar.`,
    'reconcile dequeued reconciling': (name) => `Un worker toma ${name} y compara lo pedido con lo que hay.`,
    'reconcile reconciling writing': (name) => `${name} necesita un cambio: el worker escribe en la API.`,
    'reconcile writing done': (name) => `Ya está escrito. ${name} descansa hasta el próximo cambio.`,
    'reconcile writing backingOff': (name) => `Falla una escritura. ${name} se reintenta, cada vez más tarde.`,
  }),
  election: {
    leads: (name, count, { term, voters }) => `${name} lidera el mandato ${term}, con ${count} de ${voters} miembros.`,
    leaderless: ({ quorum, voters }) => `Sin líder: elegir uno exige ${quorum} de ${voters} votos.`,
    leaderGone: (name, change) => `El líder ${name} ${change}. Ya no envía latidos.`,
    followerGone: (name, change) => `${name} ${change}. Los demás pueden seguir si son mayoría.`,
    timesOutFirst: (name, { leastTimeoutUs, timeoutUs }) =>
      `Cada uno espera ${comma(range(leastTimeoutUs))} s al azar. ${name}, con ${comma(seconds(timeoutUs))} s, se adelanta.`,
    timesOut: (name, { timeoutUs }) =>
      `${name} no oye a un líder, y vence su timeout al azar de ${comma(seconds(timeoutUs))} s.`,
    needsNoWait: (name) => `${name} no tiene a quién esperar, y empieza una elección.`,
    wouldVote: (voter, name) => `Prevoto: ${voter} tampoco oye a un líder, y votaría por ${name}.`,
    campaigns: (name, { term }) => `${name} puede ganar: abre el mandato ${term} y pide los votos de verdad.`,
    skipsPreVote: (name, { term }) => `${name} no oye a un líder, y pide votos en el mandato ${term}.`,
    votes: (voter, name) => `${voter} vota por ${name}. Cada miembro tiene un solo voto por mandato.`,
    wins: (name, { quorum, term, voters }) =>
      `Con el suyo, ${name} tiene ${quorum} de ${voters} votos y lidera el mandato ${term}.`,
    alone: (name) => `${name} es el único miembro: su propio voto lo hace líder.`,
    handsOver: (leader, name) => `${leader} cede el puesto: ${name} pide votos ya, sin esperar su timeout.`,
    undecided: (name, { term }) => `${name} no logró mayoría en el mandato ${term}, y lo reintenta.`,
    joins: (name) => `${name} leyó su log. Todo miembro empieza como seguidor.`,
    stepsDown: (name) => `${name} ya no oye a una mayoría, así que deja de ser líder.`,
    deposed: (name, { term }) => `${name} se entera del nuevo mandato ${term}, así que deja de ser líder.`,
    follows: (name, leader) => `${name} oye al líder ${leader}, y lo sigue.`,
    givesUp: (name) => `${name} no puede ganar esta elección, y vuelve a ser seguidor.`,
    keepsAsking: (name, { quorum, voters }) =>
      `${name} pregunta una y otra vez, pero no consigue ${quorum} de ${voters} votos.`,
  },
};

export const chartWords: Bilingual<typeof english> = { en: english, es: spanish };
