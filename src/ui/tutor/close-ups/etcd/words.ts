import { count, verb } from '../plural.ts';

export const etcdEnglish = {
  noData: (host: string) => `etcd has no data on ${host}`,
  leads: (name: string, term: number, able: number, all: number) =>
    all === 1
      ? `${name} leads alone in term ${term}`
      : `${name} leads in term ${term}: ${able} of ${all} members can vote`,
  leadsAlone: (name: string, able: number, all: number) =>
    `${name} still leads, but reaches only ${able} of ${all} members`,
  noLeader: (able: number, all: number) => `No leader: ${able} of ${count(all, 'member')} can vote`,
  campaigns: (name: string, votes: number, needed: number) =>
    `Election: ${name} has ${votes} of the ${count(needed, 'vote')} that it needs`,
  waits: 'No leader: the first member whose timer ends will ask for votes',
  cut: (pairs: string) => `Cut: ${pairs}`,
  noWrites: 'Without a majority nothing is committed, so nothing in the cluster can change.',
  canVote: (able: number, all: number) => `${able} of ${all} can vote`,
  needs: (needed: number) => `majority: ${needed}`,
  roles: {
    leader: 'leader',
    follower: 'follower',
    learner: 'learner',
    candidate: 'candidate',
    preCandidate: 'pre-candidate',
    frozen: 'frozen',
    down: 'down',
    unstarted: 'not started',
  },
  term: (term: number) => `term ${term}`,
  votedFor: (name: string) => `voted ${name}`,
  votes: (votes: number, needed: number) => `${votes} of ${count(needed, 'vote')}`,
  log: 'Log',
  routine: '… lease renewals and Events',
  opensTerm: '(empty: a leader opens its term)',
  behind: (entries: number) => `${count(entries, 'entry', 'entries')} behind`,
  conflicts: (entries: number) => `${count(entries, 'entry', 'entries')} must go`,
  legend: {
    committed: 'committed',
    written: 'awaits a majority',
    conflict: 'must go',
    commit: 'commit point',
    routine: 'lease or Event',
    term: 'each entry with its term',
  },
};

export const etcdSpanish: typeof etcdEnglish = {
  noData: (host) => `etcd no tiene datos en ${host}`,
  leads: (name, term, able, all) =>
    all === 1
      ? `${name} lidera en solitario el mandato ${term}`
      : `${name} lidera el mandato ${term}: ${able} de ${all} miembros pueden votar`,
  leadsAlone: (name, able, all) => `${name} aún lidera, pero solo alcanza a ${able} de ${all} miembros`,
  noLeader: (able, all) => `Sin líder: ${able} de ${count(all, 'miembro')} ${verb(able, 'puede')} votar`,
  campaigns: (name, votes, needed) => `Elección: ${name} tiene ${count(votes, 'voto')} y necesita ${needed}`,
  waits: 'Sin líder: pedirá votos el primer miembro cuyo plazo venza',
  cut: (pairs) => `Cortado: ${pairs}`,
  noWrites: 'Sin mayoría no se confirma nada, así que nada puede cambiar en el clúster.',
  canVote: (able, all) => `${verb(able, 'vota')} ${able} de ${all}`,
  needs: (needed) => `mayoría: ${needed}`,
  roles: {
    leader: 'líder',
    follower: 'seguidor',
    learner: 'aprendiz',
    candidate: 'candidato',
    preCandidate: 'precandidato',
    frozen: 'congelado',
    down: 'caído',
    unstarted: 'sin iniciar',
  },
  term: (term) => `mandato ${term}`,
  votedFor: (name) => `votó ${name}`,
  votes: (votes, needed) => `${votes} de ${count(needed, 'voto')}`,
  log: 'Log',
  routine: '… renovaciones de leases y Events',
  opensTerm: '(vacía: un líder abre su mandato)',
  behind: (entries) => `${count(entries, 'entrada')} de retraso`,
  conflicts: (entries) => `${verb(entries, 'sobra')} ${count(entries, 'entrada')}`,
  legend: {
    committed: 'confirmada',
    written: 'espera mayoría',
    conflict: 'sobra',
    commit: 'punto de commit',
    routine: 'lease o Event',
    term: 'cada entrada con su mandato',
  },
};
