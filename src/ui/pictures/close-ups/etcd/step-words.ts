/** The sentences of etcd's replays. */
import type { Bilingual } from '../../../../sim/lib/language.ts';
import { counted, plural } from '../../../../sim/lib/language.ts';

export const seconds = (us: number, point = '.') => `${(us / 1_000_000).toFixed(2).replace('.', point)} s`;

const english = {
  forwards: (name: string) => `${name} gets the write, but only the leader may add to the log.`,
  holds: (name: string) => `${name} gets the write, but knows no leader. The write waits.`,
  takes: (name: string, index: number) => `The leader, ${name}, adds the write to its log as entry ${index}.`,
  appends: (sender: string, name: string, index: number) =>
    `${sender} forwards it. ${name} adds entry ${index}, which does not count yet.`,
  copies: (name: string) => `${name} copies the entry, and will confirm it once it is on disk.`,
  commits: (needed: number, all: number) =>
    `The leader knows that ${needed} of ${all} have it, a majority, and commits it.`,
  commitsAlone: (name: string) => `${name} alone is the majority: once on disk, the entry is committed.`,
  answers: (name: string) => `${name} applies the entry, and only now answers the client.`,
  changesNothing: (name: string) => `${name} answers that the write's condition does not hold.`,
  fails: (name: string, error: string) => `${name} answers with an error: ${error}.`,
  givesUp: 'The client gives up: no leader has put its write into the log.',
  givesUpOnEntry: 'The client gives up, and cannot know whether its write will count.',
  known: (members: number, all: number) =>
    `The leader has passed the commit on: ${members} of ${all} know that it counts.`,
  unanswered: 'The client still has no answer.',
  failsEarly: 'The write reaches no member, and no majority could commit it.',
  neverArrives: 'The write reaches no running member, so no log has it.',
  members: (all: number, needed: number) =>
    `The member list has ${counted(all, 'voter')} now, so a majority is ${needed}.`,
  leaderSilent: (name: string) => `The heartbeats of ${name} stop. Each follower waits a random time.`,
  timesOut: (name: string, us: number) =>
    `After ${seconds(us)}, ${name} asks as a pre-candidate: would you vote for me?`,
  asks: (name: string) => `${name} knows no leader, and asks: would you vote for me?`,
  asksInVain: (name: string) => `${name} asks who would vote for it, but reaches no majority.`,
  refusesVote: (name: string, other: string) => `${name} says no: it has entries that ${other} lacks.`,
  campaigns: (name: string, term: number) =>
    `A majority would elect ${name}, so it starts term ${term} and calls a vote.`,
  campaignsAtOnce: (name: string, term: number) =>
    `${name} hears no leader, so it starts term ${term} and calls a vote.`,
  votes: (name: string, other: string) => `${name} gives its one vote to ${other}, whose log is up to date.`,
  wins: (name: string, needed: number, all: number, term: number) =>
    `${name} wins with ${needed} of ${counted(all, 'vote')}, and opens term ${term} in the log.`,
  handsOver: (name: string, other: string) => `${name} is stopped cleanly, so it first hands the lead to ${other}.`,
  moves: (name: string, other: string) => `${name} is told to hand the lead to ${other}.`,
  takesOver: (name: string, term: number) => `${name} waits for no timeout: it calls a vote for term ${term} at once.`,
  stepsDown: (name: string) => `${name} no longer hears from a majority, so it steps down.`,
  deposed: (name: string, term: number) => `${name} hears of term ${term}, which is newer, and steps down.`,
  stops: (name: string) => `${name} stops. Its log stays on its disk, and it is still a member.`,
  stopsWithoutData: (name: string) => `${name} stops, and its log is gone. It is still a member.`,
  freezes: (name: string) => `${name} is frozen: it answers nobody, but is still a member.`,
  starts: (name: string, behind: number) =>
    `${name} starts with the log on its disk${behind > 0 ? `, ${counted(behind, 'entry', 'entries')} behind` : ''}.`,
  startsAnew: (name: string) => `${name} starts with a new log.`,
  newCluster: (revision: number) => `This is another etcd cluster, with its own ID, at revision ${revision}.`,
  wakes: (name: string) => `${name} runs again from where it was frozen.`,
  wakesAsLeader: (name: string) => `${name} runs again, and still believes that it leads.`,
  catchesUp: (name: string) => `The leader sends ${name} the entries that it has missed.`,
  getsSnapshot: (name: string) => `The entries that ${name} lacks are gone, so it gets a snapshot.`,
  replaces: (name: string, entries: number) =>
    `${name} drops ${counted(entries, 'uncommitted entry', 'uncommitted entries')}, and copies the leader's log.`,
  separated: (name: string, other: string) => `Messages between ${name} and ${other} are lost.`,
  isolated: {
    both: (name: string) => `${name} still runs, but is cut off from the other members.`,
    incoming: (name: string) => `${name} can still send, but no member's message reaches it.`,
    outgoing: (name: string) => `${name} still hears the others, but its own messages are lost.`,
  },
  reconnects: (name: string) => `${name} is connected again.`,
  works: (able: number, all: number, spare: number) =>
    `${able} of ${all} is a majority: etcd takes writes, with ${spare > 0 ? counted(spare, 'member') : 'no member'} to spare.`,
  stuck: (able: number, all: number) => `${able} of ${all} is no majority: nobody can lead, and nothing is written.`,
  nobodyLeft: 'No member runs, so nothing can be read or written.',
};

const spanish: typeof english = {
  forwards: (name) => `${name} recibe la escritura, pero solo el líder añade al log.`,
  holds: (name) => `${name} recibe la escritura, pero no conoce a ningún líder: espera.`,
  takes: (name, index) => `El líder, ${name}, añade la escritura a su log: entrada ${index}.`,
  appends: (sender, name, index) => `${sender} la reenvía. ${name} añade la entrada ${index}, que aún no cuenta.`,
  copies: (name) => `${name} copia la entrada, y avisará cuando la tenga en disco.`,
  commits: (needed, all) => `El líder sabe que ${needed} de ${all} la tienen, una mayoría, y la confirma.`,
  commitsAlone: (name) => `${name} es la mayoría por sí solo: ya en disco, queda confirmada.`,
  answers: (name) => `${name} aplica la entrada, y solo ahora responde al cliente.`,
  changesNothing: (name) => `${name} responde que la condición de la escritura no se cumple.`,
  fails: (name, error) => `${name} responde con un error: ${error}.`,
  givesUp: 'El cliente desiste: ningún líder puso su escritura en el log.',
  givesUpOnEntry: 'El cliente desiste, sin saber si su escritura llegará a contar.',
  known: (members, all) => `El líder ha avisado: ${members} de ${all} saben que la entrada ya cuenta.`,
  unanswered: 'El cliente sigue sin respuesta.',
  failsEarly: 'La escritura no llega a etcd, ni hay mayoría para confirmarla.',
  neverArrives: 'La escritura no llega a un miembro activo: ningún log la tiene.',
  members: (all, needed) => `La lista tiene ahora ${counted(all, 'votante')}, así que la mayoría es ${needed}.`,
  leaderSilent: (name) => `Cesan los latidos de ${name}. Cada seguidor espera un plazo al azar.`,
  timesOut: (name, us) => `Tras ${seconds(us, ',')}, ${name} pregunta como precandidato: ¿votarías por mí?`,
  asks: (name) => `${name} no conoce a ningún líder y pregunta: ¿votarías por mí?`,
  asksInVain: (name) => `${name} pregunta quién le daría su voto, pero no alcanza una mayoría.`,
  refusesVote: (name, other) => `${name} dice que no: tiene entradas que le faltan a ${other}.`,
  campaigns: (name, term) => `Una mayoría elegiría a ${name}: abre el mandato ${term} y pide votos.`,
  campaignsAtOnce: (name, term) => `${name} no oye a ningún líder: abre el mandato ${term} y pide votos.`,
  votes: (name, other) => `${name} da su único voto a ${other}, cuyo log está al día.`,
  wins: (name, needed, all, term) =>
    `${name} gana con ${needed} de ${counted(all, 'voto')}, y anota el mandato ${term} en el log.`,
  handsOver: (name, other) => `${name} se detiene en orden: antes cede el liderazgo a ${other}.`,
  moves: (name, other) => `${name} recibe la orden de ceder el liderazgo a ${other}.`,
  takesOver: (name, term) => `${name} no espera ningún plazo: pide ya votos para el mandato ${term}.`,
  stepsDown: (name) => `${name} ya no oye a una mayoría, así que deja de ser líder.`,
  deposed: (name, term) => `${name} se entera del mandato ${term}, más nuevo, y deja de ser líder.`,
  stops: (name) => `${name} se detiene. Su log queda en disco, y sigue siendo miembro.`,
  stopsWithoutData: (name) => `${name} se detiene, y su log se perdió. Sigue siendo miembro.`,
  freezes: (name) => `${name} está congelado: no responde, pero sigue siendo miembro.`,
  starts: (name, behind) =>
    `${name} arranca con el log de su disco${behind > 0 ? `: le ${plural(behind, 'falta', 'faltan')} ${counted(behind, 'entrada')}` : ''}.`,
  startsAnew: (name) => `${name} arranca con un log nuevo.`,
  newCluster: (revision) => `Este es otro clúster de etcd, con otro ID, en la revisión ${revision}.`,
  wakes: (name) => `${name} continúa desde donde quedó congelado.`,
  wakesAsLeader: (name) => `${name} continúa, y todavía cree que es el líder.`,
  catchesUp: (name) => `El líder envía a ${name} las entradas que le faltaban.`,
  getsSnapshot: (name) => `Las entradas que faltan a ${name} ya no existen: recibe un snapshot.`,
  replaces: (name, entries) =>
    `${name} descarta ${counted(entries, 'entrada')} sin confirmar y copia el log del líder.`,
  separated: (name, other) => `Se pierden mensajes entre ${name} y ${other}.`,
  isolated: {
    both: (name) => `${name} sigue en marcha, pero queda aislado de los demás miembros.`,
    incoming: (name) => `${name} aún puede enviar, pero no le llega ningún mensaje.`,
    outgoing: (name) => `${name} aún oye a los demás, pero sus propios mensajes se pierden.`,
  },
  reconnects: (name) => `${name} vuelve a estar conectado.`,
  works: (able, all, spare) =>
    `${able} de ${all} es mayoría: se puede escribir, ${spare > 0 ? `con ${counted(spare, 'miembro')} de` : 'ya sin'} margen.`,
  stuck: (able, all) => `${able} de ${all} no es mayoría: nadie puede liderar y nada se escribe.`,
  nobodyLeft: 'Ningún miembro está en marcha: no se puede leer ni escribir.',
};

export const stepWords: Bilingual<typeof english> = { en: english, es: spanish };
