/** The words that turn a scene into sentences. */
import { type Bilingual, counted } from '../../../../sim/lib/language.ts';
import type { Lifecycle, Shape } from '../../facts/thing.ts';

/** For pods that have no word of their own. */
const lifecycles: Readonly<Record<Lifecycle, string>> = {
  done: 'finished',
  failing: 'failing',
  gone: 'gone',
  leaving: 'Terminating',
  ready: 'Ready',
  starting: 'starting',
  unready: 'not Ready',
  waiting: 'Pending',
  wanted: 'not created',
};

/** The verb of a link of kind `use`, by the shape at its beginning. */
const uses: Readonly<Partial<Record<Shape, string>>> = {
  binding: 'grants',
  claim: 'leads to',
  file: 'describes',
  pod: 'uses',
  setting: 'is used by',
  user: 'is named in',
};

const en = {
  and: 'and',
  more: (count: number) => `${count} more`,
  missing: 'missing',
  pods: (count: number) => (count === 1 ? '1 pod' : `${count} pods`),
  lifecycles,
  version: (tag: string) => `version ${tag}`,
  on: (what: string, where: string) => `${what} on ${where}`,
  withoutNode: 'Without a node',
  controlPlane: 'The control plane',
  leader: (component: string, machine: string) => `The leader of ${component} is on ${machine}`,
  holds: (frame: string, things: string) => `${frame} holds ${things}`,
  guards: (wall: string, things: string) => `${wall} guards ${things}`,
  stops: (wall: string, senders: string) => `${wall} stops ${senders}`,
  // Details
  address: (address: string) => `address ${address}`,
  container: (name: string) => `container ${name}`,
  file: (path: string) => `file ${path}`,
  mount: (claim: string, path: string) => `${claim} mounted at ${path}`,
  picks: (label: string) => `picks ${label}`,
  probe: (name: string) => `${name} probe`,
  quoted: (text: string) => `“${text}”`,
  // Links
  leadsTo: (from: string, to: string) => `${from} leads to ${to}`,
  willLeadTo: (from: string, to: string) => `In the plan, ${from} leads to ${to}`,
  doesNotReach: (from: string, to: string) => `requests from ${from} do not reach ${to}`,
  between: (one: string, other: string) => `between ${one} and ${other}`,
  refersTo: 'refers to',
  isBaseOf: 'is the base of',
  deploysTo: 'deploys to',
  eachOf: (things: string) => `each of the ${things}`,
  uses,
  lacks: (from: string, to: string) => `the link from ${from} to ${to} is broken`,
  // Visitors
  calls: (visitor: string, request: string) => `${visitor} calls ${request}`,
  requestsFail: 'some requests fail',
  requestsSlow: 'some answers are slow',
  requestsAnswered: 'Requests are answered',
  hasLost: (visitor: string, count: number) => `${visitor} has lost ${counted(count, 'request')} in all`,
  sendsNothing: 'No requests are sent',
  answersFrom: (revisions: string) => `Answers come from ${revisions}`,
  // Attention
  lit: (things: string) => `Highlighted: ${things}`,
};

export type DescriptionWords = typeof en;

const es: DescriptionWords = {
  and: 'y',
  more: (count) => `${count} más`,
  missing: 'falta',
  pods: (count) => (count === 1 ? '1 pod' : `${count} pods`),
  lifecycles: {
    done: 'fin',
    failing: 'con fallos',
    gone: 'fuera',
    leaving: 'Terminating',
    ready: 'Ready',
    starting: 'arrancando',
    unready: 'no está listo',
    waiting: 'Pending',
    wanted: 'sin crear',
  },
  version: (tag) => `versión ${tag}`,
  on: (what, where) => `${what} en ${where}`,
  withoutNode: 'Sin nodo',
  controlPlane: 'El control plane',
  leader: (component, machine) => `El líder de ${component} está en ${machine}`,
  holds: (frame, things) => `${frame} contiene ${things}`,
  guards: (wall, things) => `${wall} protege ${things}`,
  stops: (wall, senders) => `${wall} no deja pasar a ${senders}`,
  address: (address) => `dirección ${address}`,
  container: (name) => `contenedor ${name}`,
  file: (path) => `archivo ${path}`,
  mount: (claim, path) => `${claim} montado en ${path}`,
  picks: (label) => `elige ${label}`,
  probe: (name) => `sonda ${name}`,
  quoted: (text) => `«${text}»`,
  leadsTo: (from, to) => `${from} lleva a ${to}`,
  willLeadTo: (from, to) => `En el plano, ${from} lleva a ${to}`,
  doesNotReach: (from, to) => `las peticiones de ${from} no llegan a ${to}`,
  between: (one, other) => `entre ${one} y ${other}`,
  refersTo: 'hace referencia a',
  isBaseOf: 'es la base de',
  deploysTo: 'se despliega en',
  eachOf: (things) => `cada uno de los ${things}`,
  uses: {
    binding: 'concede',
    claim: 'lleva a',
    file: 'describe',
    pod: 'usa',
    setting: 'se usa en',
    user: 'figura en',
  },
  lacks: (from, to) => `el enlace de ${from} a ${to} está roto`,
  calls: (visitor, request) => `${visitor} llama a ${request}`,
  requestsFail: 'algunas peticiones fallan',
  requestsSlow: 'algunas respuestas son lentas',
  requestsAnswered: 'Las peticiones reciben respuesta',
  hasLost: (visitor, count) => `${visitor} ha perdido ${count} ${count === 1 ? 'petición' : 'peticiones'} en total`,
  sendsNothing: 'No se envían peticiones',
  answersFrom: (revisions) => `Las respuestas vienen de ${revisions}`,
  lit: (things) => `Se resalta: ${things}`,
};

export const descriptionWordsIn: Bilingual<DescriptionWords> = { en, es };
