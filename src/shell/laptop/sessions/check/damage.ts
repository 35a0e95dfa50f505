/** Finds what is damaged in a saved session: a wrong shape, a value beyond its limits, or parts that contradict each other. */
import type { SavedState, Session } from '../../../../sim/cluster/world.ts';
import { between, count, fields, invalidPath, listOf, oneOf, optional, printable, text, texts } from '../json-shape.ts';
import { loggedInput } from './inputs.ts';
import { lesson } from './lesson.ts';
import { image, time } from './saved-state.ts';
import { brokenLimit, spec } from './spec.ts';

export interface Damage {
  /** `spec.workers`, `inputs[3].at` */
  readonly place: string;
  /** In English; absent for a wrong shape. */
  readonly reason?: string;
}

/** Damage that shows only while a session is opened. */
export class DamagedSession extends Error {
  readonly damage: Damage;

  constructor(damage: Damage) {
    super(`${damage.place} is damaged`);
    this.damage = damage;
  }
}

/** More events than a day of simulating makes. */
const MAX_STEPS = 10_000_000_000;
const MAX_REASON_LENGTH = 200;

const history = fields({
  version: oneOf(1, 2),
  seed: count,
  spec,
  inputs: listOf(loggedInput),
  forgotten: optional(fields({ untilUs: time, count, kept: listOf(count) })),
  step: between(0, MAX_STEPS, Number.isInteger),
  at: time,
  hash: text,
  jobs: optional(texts),
});
const images = fields({ simulator: text, origin: optional(image), image });
/** The saved states of a shared text of version 2 or 3 are differences, which can be checked only after they were applied. */
const differences = fields({ simulator: text, base: oneOf('fresh-0.1.0'), image: fields({}) });

/** @param saved  parsed JSON that claims to be a session. Its `lesson` is checked last, so damage there means that the cluster is whole */
export function damageIn(saved: object): Damage | undefined {
  const isFirst = 'version' in saved && saved.version === 1;
  const hasStates = !isFirst && !('base' in saved);
  const place =
    invalidPath(history, saved) ?? (isFirst ? undefined : invalidPath(hasStates ? images : differences, saved));
  if (place !== undefined) return { place };
  const session = saved as Session;
  return (
    damageInSpec(session) ??
    damageInOrder(session) ??
    (hasStates ? damageInStates(session) : undefined) ??
    damageInLesson(session)
  );
}

function damageInSpec(session: Session): Damage | undefined {
  const error = brokenLimit(session.spec);
  if (error === undefined) return undefined;
  const [, field = '', reason = ''] = /^([\w.]*).*?: (.*)/s.exec(error) ?? [];
  return { place: `spec.${field}`, reason: printable(reason, MAX_REASON_LENGTH) };
}

function damageInOrder({ inputs, step, at }: Session): Damage | undefined {
  for (const [index, logged] of inputs.entries()) {
    const before = inputs[index - 1] ?? { step: 0, at: 0 };
    for (const name of ['step', 'at'] as const) {
      const place = `inputs[${index}].${name}`;
      if (logged[name] < before[name]) return { place, reason: 'is earlier than the input before it' };
      if (logged[name] > { step, at }[name]) return { place, reason: `is later than "${name}" of the session` };
    }
  }
  return undefined;
}

function damageInStates({ spec: { controlPlanes, workers }, at, origin, image: last }: Session): Damage | undefined {
  if (last.atUs !== at) return { place: 'at', reason: 'differs from image.atUs' };
  if (origin !== undefined && origin.atUs > at) return { place: 'origin.atUs', reason: 'is later than "at"' };
  const lacksHosts = ({ hosts }: SavedState) =>
    hosts['laptop'] === undefined || Object.keys(hosts).length <= controlPlanes + workers;
  const reason = 'lacks machines that "spec" has';
  if (origin !== undefined && lacksHosts(origin)) return { place: 'origin.hosts', reason };
  return lacksHosts(last) ? { place: 'image.hosts', reason } : undefined;
}

function damageInLesson(session: Session): Damage | undefined {
  const place = invalidPath(fields({ lesson: optional(lesson) }), session);
  return place === undefined ? undefined : { place };
}
