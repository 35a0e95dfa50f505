/** The words of Services, routes and visitors. Kubernetes' own terms are not translated. */
import type { Bilingual } from '../../../../sim/lib/language.ts';

const english = {
  // The results of requests
  answered: 'answered',
  fails: 'fails',
  slow: 'slow',
  refused: 'refused',
  noAnswer: 'no answer',
  unknownName: 'unknown name',
  wrongPage: 'wrong page',
  blocked: 'blocked',
  getsThrough: 'gets through',
  // Services and their rules
  endpoints: (count: number) => (count === 0 ? 'no endpoints' : count === 1 ? '1 endpoint' : `${count} endpoints`),
  noRule: 'no rule',
  oldRules: 'old rules',
  upToDate: 'rules up to date',
  on: (what: string, node: string) => `${what} on ${node}`,
  otherAddress: 'has another IP',
  // Routes
  not: (condition: string) => `not ${condition}`,
  without: (name: string) => `no ${name}`,
  noService: 'no such Service',
  noPort: (port: string) => `no port ${port}`,
  // Policies
  anyone: 'anyone',
  allPods: 'all pods',
  inNamespace: (pods: string, namespace: string) => `${pods} in ${namespace}`,
  allNamespaces: 'all namespaces',
  incoming: 'may enter',
  outgoing: 'outgoing',
  nothingIn: 'lets nothing in',
  nothingOut: 'lets nothing out',
  notEnforced: 'not enforced',
  // Programs and pods
  up: 'running',
  upOf: (up: number, all: number) => `${up} of ${all} running`,
  down: 'down',
  frozen: 'frozen',
  removed: 'removed',
  gone: 'gone',
  noPower: 'no power',
};

export type TrafficWords = typeof english;

const spanish: TrafficWords = {
  answered: 'responde',
  fails: 'falla',
  slow: 'lenta',
  refused: 'rechazada',
  noAnswer: 'no responde',
  unknownName: 'no resuelve',
  wrongPage: 'página errónea',
  blocked: 'bloqueada',
  getsThrough: 'logra pasar',
  endpoints: (count) => (count === 0 ? 'sin endpoints' : count === 1 ? '1 endpoint' : `${count} endpoints`),
  noRule: 'sin regla',
  oldRules: 'reglas viejas',
  upToDate: 'reglas al día',
  on: (what, node) => `${what} en ${node}`,
  otherAddress: 'tiene otra IP',
  not: (condition) => `sin ${condition}`,
  without: (name) => `sin ${name}`,
  noService: 'no existe el Service',
  noPort: (port) => `sin puerto ${port}`,
  anyone: 'cualquiera',
  allPods: 'todos los pods',
  inNamespace: (pods, namespace) => `${pods} en ${namespace}`,
  allNamespaces: 'todos los namespaces',
  incoming: 'puede entrar',
  outgoing: 'de salida',
  nothingIn: 'no deja entrar nada',
  nothingOut: 'no deja salir nada',
  notEnforced: 'no se aplica',
  up: 'en marcha',
  upOf: (up, all) => `${up} de ${all} en marcha`,
  down: 'caído',
  frozen: 'congelado',
  removed: 'fuera',
  gone: 'borrado',
  noPower: 'apagado',
};

export const trafficWords: Bilingual<TrafficWords> = { en: english, es: spanish };
