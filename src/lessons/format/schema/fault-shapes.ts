/** Timeline entries of a lesson: a command, or a fault with its own fields. */
import { type FaultDefinition, type FaultField, host } from '../../../sim/cluster/faults/define.ts';
import { definitionOf } from '../../../sim/cluster/faults/faults.ts';
import { FAULTS, type Fault } from '../../../sim/cluster/world.ts';
import {
  choice,
  fields,
  flag,
  list,
  mapped,
  number,
  onlyKnown,
  optional,
  readAll,
  type Shape,
  type Shapes,
  seconds,
  text,
  variants,
} from '../../../sim/lib/schema/shape.ts';
import type { YamlPosition } from '../../../sim/lib/schema/yaml-position.ts';
import { CLOCK } from '../../texts/backstory-clock.ts';
import type { TimelineEntry } from '../task/task.ts';

const at = seconds('The time after the manifests have settled: 5s, 2m', 0);
/** A time of day in the lesson's backstory. */
export function clock(description: string): Shape<string> {
  const { schema, read, ...shape } = text(`${description}: 09:15, Tue 10:00 or 2026-12-30 09:00 (UTC)`);
  return {
    ...shape,
    schema: { ...schema, pattern: CLOCK.source.replaceAll(/\?<\w+>/g, '') },
    read(place) {
      const value = read(place);
      if (!CLOCK.test(value)) place.complain('must be an hour such as 09:15, Tue 10:00 or 2026-12-30 09:00');
      return value;
    },
  };
}

const hour = optional(clock('The machines are suspended until this time of day'));
/** Schema for a fault's parameter in a lesson. */
function shapeOf({ kind, about, from = 0, to = 1 }: FaultField): Shape<unknown> {
  switch (kind) {
    case 'number':
    case 'share':
      return number(about, from, to);
    case 'hosts':
      return list(about, text(host.about), 1);
    case 'flag':
      return flag(about, false);
    default:
      return text(about);
  }
}

function shapesOf({ fields: args }: FaultDefinition): Shapes {
  return Object.fromEntries(Object.entries(args).map(([name, field]) => [name, shapeOf(field)]));
}

/** Reads a fault outside a lesson: `{ kind: 'power', host: 'node-1' }`. @returns undefined if there is no such kind */
export function readFault(place: YamlPosition): Fault | undefined {
  const kinds = FAULTS.map(({ kind }) => kind);
  const kind = choice('The kind of fault', kinds).read(place.at('kind'));
  if (kind !== place.fields['kind']) return undefined;
  const shapes = shapesOf(definitionOf(kind));
  onlyKnown(place, ['kind', ...Object.keys(shapes)]);
  return { kind, ...readAll(shapes, place) } as unknown as Fault;
}

/** A fault as a field of its own. */
export function faultShape(description: string): Shape<Fault | undefined> {
  const kind = choice(
    'The kind of fault; its further fields are those that it has in world.breaks',
    FAULTS.map((each) => each.kind),
  );
  const schema = { type: 'object', description, properties: { kind: kind.schema }, required: ['kind'] };
  return { schema, isOptional: false, read: readFault };
}

function entryOf(definition: FaultDefinition): Shape<TimelineEntry> {
  const { kind } = definition;
  const shapes = shapesOf(definition);
  const { schema } = fields('A fault', { at, clock: hour, fault: choice('The kind of fault', [kind]), ...shapes });
  return {
    schema,
    isOptional: false,
    read(place) {
      onlyKnown(place, ['at', 'clock', 'fault', ...Object.keys(shapes)]);
      return {
        atSeconds: at.read(place.at('at')),
        clock: hour.read(place.at('clock')),
        fault: { kind, ...readAll(shapes, place) } as unknown as Fault,
      };
    },
  };
}

const faults = Object.fromEntries(FAULTS.map((definition) => [definition.kind, entryOf(definition)]));

const command = fields('A command, or only a jump in time', {
  at,
  clock: hour,
  run: optional(text('A command that runs on the laptop')),
});

export const timelineEntry = variants<TimelineEntry>(
  'fault',
  faults,
  mapped(command, ({ at: atSeconds, clock: hourThen, run }, place) => {
    if (hourThen === undefined && run === undefined) place.at('run').complain('is missing');
    return { atSeconds, clock: hourThen, run };
  }),
  { atSeconds: 0 },
);
