/** Makes the complaints about a `lesson.yaml` say what to do: one for each mistake, with an example or with the field's right place. */
import { isRecord } from '../../../sim/lib/is-record.ts';
import type { Shape } from '../../../sim/lib/schema/shape.ts';
import { type SchemaError, YamlPosition } from '../../../sim/lib/schema/yaml-position.ts';

/** Fields that are valid in few places. Each text follows `unknown field here;`. */
const RIGHT_PLACES: ReadonlyMap<string, string> = new Map([
  ['premises', 'define premises at the top level, and name one in a step with premise: NAME'],
  ['premise', 'define premises at the top level, and name one in a step with premise: NAME'],
  ['holdClock', 'move it into the step that is about a timer'],
  ['experiment', 'move it into a goal or a premise'],
  ['failed', 'move it under when or until of a hint'],
  ['untilRestart', 'move it under shortCuts, at the top level or in a step with goals'],
]);

/** Leaves out each complaint about a field that has one already, or about a part or the whole of that field: it usually follows from the first. */
export function clearComplaints(complaints: readonly SchemaError[]): SchemaError[] {
  const kept: SchemaError[] = [];
  for (const complaint of complaints) {
    const { field, isUnknownField } = complaint;
    if (kept.some((first) => isWithin(field, first.field) || isWithin(first.field, field))) continue;
    const place = isUnknownField && RIGHT_PLACES.get(field.slice(field.lastIndexOf('.') + 1));
    kept.push(place ? { ...complaint, message: `unknown field here; ${place}` } : complaint);
  }
  return kept;
}

function isWithin(part: string, whole: string): boolean {
  return part === whole || part.startsWith(`${whole}.`) || part.startsWith(`${whole}[`);
}

/**
 * For a text or a map: a value of another type gets one complaint, which says what to write.
 * @param wanted  completes "must be …"
 */
export function explained<T>(shape: Shape<T>, wanted: string): Shape<T> {
  const fits = (value: unknown) =>
    shape.schema['type'] === 'object' ? isRecord(value) : typeof value === 'string' || typeof value === 'number';
  return {
    ...shape,
    read(place) {
      if (place.value === undefined || fits(place.value)) return shape.read(place);
      place.complain(`must be ${wanted}`);
      return shape.read(new YamlPosition(undefined, { complaints: [] }));
    },
  };
}
