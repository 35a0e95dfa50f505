/** The fields that the files of lessons, exercises, exam tasks and causes share, with the names that earlier releases gave them. */

import {
  aliased,
  type Field,
  list,
  mapped,
  named,
  type Shape,
  seconds,
  text,
  textOr,
} from '../../../sim/lib/schema/shape.ts';
import type { YamlPosition } from '../../../sim/lib/schema/yaml-position.ts';
import type { Fix, TimelineEntry } from '../task/task.ts';
import { timelineEntry } from './fault-shapes.ts';

const RANGE = /^(\d{1,5})\.\.(\d{1,5})$/;

export const choicesShape = textOr(
  list('A value, a list of values, or a range of whole numbers: 2..5', text('A value'), 1),
  (value, place) => {
    const [, low, high] = RANGE.exec(value)?.map(Number) ?? [];
    if (low === undefined || high === undefined) return [value];
    if (low > high) place.complain('must begin with the lower number');
    return Array.from({ length: high - low + 1 }, (_, index) => String(low + index));
  },
);

export const drawField = mapped(named('The values of placeholders', choicesShape), (choices, place) => {
  for (const [key, { length }] of Object.entries(choices))
    if (length > 0 && length < key.split(' ').length) place.at(key).complain('needs a value for each placeholder');
  return choices;
});

/** In a lesson. Elsewhere `breaks` is always a script. */
export const breaksField = aliased(
  textOr<TimelineEntry[]>(
    list('The backstory: a script, or the faults and commands that run before the learner arrives', timelineEntry),
    (run) => [{ atSeconds: 0, run }],
  ),
  'timeline',
);

export function settleField(description: string, fallbackSeconds: number): Field<number> {
  return aliased(seconds(description, fallbackSeconds), 'wait');
}

export const fixShape = textOr<Fix>(
  list('Commands, as a learner types them: a list, or one script', text('A command'), 1),
  commandsOf,
);

/** A here-document, a quoted block or a continued line stays one command, so that Enter offers it whole. */
export function commandsOf(script: string): Fix {
  return script.match(/^.*<<-? *['"]?(\w+)[\s\S]*?^\s*\1$|^[^'#\n]* '\n[^']*'.*$|^(?:.*\\\n)*.+$/gm) ?? [];
}

/** `cure` is a single solution. @param why  a reason to allow only one solution */
export function solutionsField(description: string, least: number, why?: string): Field<Fix[]> {
  const cure = mapped(fixShape, (fix) => [fix]);
  return aliased(onlyOne(list(description, fixShape, least), why), 'cure', cure);
}

/** @param why  a reason to allow only one lesson */
export function studyField(description: string, why?: string): Field<string[]> {
  const ids = textOr(list(description, text('The id of a lesson'), 1), (id) => [id]);
  return aliased(onlyOne(ids, why), 'lesson');
}

/** The place of `study` in this map, under either name. */
export function placeOfStudy(map: YamlPosition): YamlPosition {
  return map.at(map.at('lesson').value === undefined ? 'study' : 'lesson');
}

/** Without a reason, the list may have any length. */
export function onlyOne<T>(shape: Shape<T[]>, why: string | undefined): Shape<T[]> {
  return mapped(shape, (items, place) => {
    if (why !== undefined && items.length > 1) place.complain(`takes only one, because ${why}`);
    return items;
  });
}
