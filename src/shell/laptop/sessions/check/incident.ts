/** The incident in the file of an unfinished one. It is saved as a text: a hash, a space and JSON. */
import { hashText } from '../../../../sim/kernel/hash.ts';
import { isRecord } from '../../../../sim/lib/is-record.ts';
import {
  count,
  fields,
  flag,
  listOf,
  mapOf,
  number,
  oneOf,
  optional,
  or,
  type Shape,
  text,
  texts,
} from '../json-shape.ts';
import { time } from './saved-state.ts';

/** Release 1.1.0 wrote version 1 without its number. It also has `hops`, `touched` and `needless`, which are ignored. */
const INCIDENT_VERSION = 2;

export function packIncident(saved: object): string {
  const json = JSON.stringify({ version: INCIDENT_VERSION, ...saved });
  return `${hashText(json)} ${json}`;
}

/** @returns the JSON of a saved incident, unchecked */
export function jsonOfIncident(packed: string): string {
  return packed.slice(packed.indexOf(' ') + 1);
}

/** Only the version is read, because a later one may have other fields and another hash. */
export function hasNewerIncident(session: unknown): boolean {
  const field = (value: unknown, name: string) => (isRecord(value) ? value[name] : undefined);
  const version = field(parsed(field(field(field(session, 'lesson'), 'run'), 'incident')), 'version');
  return typeof version === 'number' && version > INCIDENT_VERSION;
}

function parsed(packed: unknown): unknown {
  try {
    return typeof packed === 'string' ? JSON.parse(jsonOfIncident(packed)) : undefined;
  } catch {
    return undefined;
  }
}

const languages = { en: text, es: text };
const localized = fields(languages);

const origin = optional(oneOf('built-in', 'pack'));

const system = fields({
  id: text,
  origin,
  title: localized,
  about: localized,
  namespace: text,
  host: text,
  cluster: text,
  roles: mapOf(texts),
  released: texts,
  picture: texts,
  manifests: text,
  before: text,
  after: text,
  journeys: listOf(
    fields({ ...languages, path: text, send: text, says: text, isOldData: flag, oldRows: optional(texts) }),
  ),
  fences: listOf(fields({ ...languages, path: text, pods: text, port: number })),
});

const alert = { ...languages, name: text, measure: text, above: number };

const cause = fields({
  ...languages,
  id: text,
  origin,
  log: optional(localized),
  develops: optional(
    fields({ run: text, waitSeconds: number, crowd: optional(fields({ rate: number, riseSeconds: number })) }),
  ),
  alert: optional(fields(alert)),
  source: optional(fields({ title: text, url: text })),
  staysBroken: optional(texts),
  area: text,
  lesson: text,
  skills: texts,
  subject: text,
  marks: optional(listOf(fields({ ...languages, at: text }))),
  breaks: text,
  waitSeconds: number,
  stopsApi: flag,
  look: text,
  shows: text,
  keeps: optional(texts),
  shortCuts: optional(mapOf(oneOf('right', 'refuse'))),
  cure: texts,
});

const symptom = fields({
  kind: oneOf(
    ...['no-answer', 'refused', 'not-found', 'gateway', 'timeout', 'error', 'wrong-page', 'data'],
    ...['slow', 'sometimes', 'write', 'open', 'kubectl', 'release', 'alert'],
  ),
  alert: optional(fields({ ...alert, value: number, prometheus: optional(text) })),
  of: optional(localized),
  works: optional(localized),
  status: optional(number),
});

/** A period of the strip is drawn as this many signs. */
const cells: Shape = (value) => (typeof value === 'number' && value > 100 ? [] : count(value));

const course = fields({
  untilUs: time,
  periods: listOf(fields({ visit: optional(oneOf('ok', 'slow', 'failed')), cells })),
  requestsSlow: count,
  changesAtUs: listOf(time),
  fixes: listOf(fields({ ...languages, id: text })),
});

const content = fields({
  version: optional(oneOf(1, INCIDENT_VERSION)),
  incident: fields({
    system,
    causes: listOf(cause),
    innocent: listOf(fields({ id: text, origin, log: localized, run: text, stays: fields({ target: text }) })),
    changes: listOf(
      fields({ script: text, log: optional(localized), minutesBefore: optional(number), waitSeconds: number }),
    ),
    plan: fields({ seed: count, level: count, area: optional(text) }),
    symptom,
    changeLog: listOf(fields({ ...languages, time: optional(text) })),
    catalogueMark: optional(text),
  }),
  trail: fields({
    beganAtUs: time,
    commands: count,
    seen: mapOf(time),
    gone: texts,
    workedAround: optional(texts),
    hints: optional(listOf(fields({ key: text, text: localized, inputs: count }))),
    morning: optional(localized),
    backAtUs: optional(time),
    end: optional(
      fields({ atUs: time, requestsLost: count, help: or(oneOf('none', 'solution'), count), course: optional(course) }),
    ),
  }),
});

export const incident: Shape = (packed) => {
  if (typeof packed !== 'string') return [];
  return content(parsed(packed)) ?? (packed.startsWith(`${hashText(jsonOfIncident(packed))} `) ? undefined : []);
};
