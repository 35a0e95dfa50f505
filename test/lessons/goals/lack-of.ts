/** Checks a goal that is written as in a lesson, in a world of plain data. */

import { goal } from '../../../src/lessons/format/schema/predicate-shapes.ts';
import type { Goal, PassivePredicate } from '../../../src/lessons/format/task/goal.ts';
import type { Lack } from '../../../src/lessons/format/task/predicate-result.ts';
import { checkPassive } from '../../../src/lessons/goals/goals.ts';
import { disclosed } from '../../../src/lessons/goals/lack.ts';
import { readYaml, type SchemaError } from '../../../src/sim/lib/schema/yaml-position.ts';
import { type Contents, plainWorld } from '../../support/plain-world.ts';

export function goalOf(yaml: string): Goal {
  const errors: SchemaError[] = [];
  const place = readYaml('goal', yaml, errors);
  const read = place && goal.read(place);
  if (read === undefined || errors.length > 0) throw new Error(JSON.stringify(errors));
  return read;
}

/**
 * @returns the English symptom, actual state, comparison and explanation. `=` stands for the text before it, and is left out at the end.
 *          A goal that is met has no texts.
 */
export function degreesOf(lack: Lack | undefined): string[] {
  if (lack === undefined) return [];
  const texts = (['detail', 'found', 'compared', 'explained'] as const).map((degree) => disclosed(lack, degree).en);
  const marked = texts.map((text, index) => (text === texts[index - 1] ? '=' : text));
  return marked.slice(0, marked.findLastIndex((text) => text !== '=') + 1);
}

/** @returns see `degreesOf` */
export function lacksOf(yaml: string, contents: Contents): string[] {
  const result = checkPassive(plainWorld(contents).world, goalOf(yaml).predicate as PassivePredicate);
  return degreesOf(result.met ? undefined : result);
}
