/** Works out which values of an exercise the learner has to find, and proves that its screen shows none of them. */

import type { World } from '../../sim/cluster/world.ts';
import { list } from '../../sim/lib/fields.ts';
import { LANGUAGES } from '../../sim/lib/language.ts';
import type { YamlPosition } from '../../sim/lib/schema/yaml-position.ts';
import type { Template } from '../format/load/task-file.ts';
import type { Work } from '../format/task/task.ts';
import { withValues } from '../format/task/values.ts';
import { checkGoalIn } from '../goals/goals.ts';
import { isDistinct, lackWithout, mentions, placeholdersOf, states } from '../goals/unstated.ts';
import { type CheckResult, result } from '../verify/proving.ts';

export interface HiddenValues {
  /** The values in `find`, and the drawn values that the first solution types and the English text lacks. */
  readonly toFind: readonly string[];
  /** The hidden values that the title, the text or a goal's sentence gives, in any language. */
  readonly givenAway: readonly string[];
  /** The values to find, and the other drawn values that the text lacks. No goal's "Now" says them. */
  readonly unstated: readonly string[];
}

export function hiddenValuesOf({ root, values }: Template): HiddenValues {
  // This compares placeholders, not values: a text may list three names, of which the learner has to find the right one.
  const stated = placeholdersOf(statementOf(root, 'en'), values);
  const unstatedIn = (part: unknown) =>
    placeholdersOf(JSON.stringify(part ?? ''), values).filter((placeholder) => !stated.includes(placeholder));
  const valuesOf = (wanted: readonly string[]) => [...new Set(wanted.map((each) => withValues(each, values)))];
  const declared = list(root.at('find').value).map(String);
  const typed = unstatedIn(list(root.at('solutions').value)[0] ?? root.at('cure').value);
  const shown = LANGUAGES.flatMap((language) => [
    root.at('title').at(language).value,
    statementOf(root, language),
  ]).join('\n');
  const toFind = valuesOf([...declared, ...typed]);
  return {
    toFind,
    givenAway: valuesOf([
      ...declared.filter((each) => states(shown, each, values)),
      ...typed.filter((each) => placeholdersOf(shown, values).includes(each)),
    ]),
    unstated: [...new Set([...toFind, ...valuesOf(unstatedIn(root.value)).filter(isDistinct)])],
  };
}

/**
 * A goal has no "Now" before the first command. This checks the most that it may say afterwards about the cluster of the start.
 * @param isSecret  the goals name only symptoms
 */
export async function proveNothingShown(
  task: Work,
  { toFind, givenAway, unstated }: HiddenValues,
  start: World,
  isSecret: boolean,
): Promise<CheckResult> {
  const problems = givenAway.map((value) => `the text gives ${value}`);
  for (const id of toFind.length > 0 ? Object.keys(task.goals) : []) {
    const checked = await checkGoalIn(start, task, id);
    const { en, es } = lackWithout(unstated, checked, isSecret);
    const said = toFind.filter((value) => mentions(`${en}\n${es}`, value));
    problems.push(...said.map((value) => `the goal ${id} says ${value}: ${en}`));
  }
  return result('shows no value that must be found', problems.length === 0, problems.join('; '));
}

/** The text and the sentences of the goals, with their placeholders. */
function statementOf(root: YamlPosition, language: string): string {
  const goals = root.at('goals');
  const parts = [root.at('text'), ...Object.keys(goals.fields).map((id) => goals.at(id))];
  return parts.map((part) => part.at(language).value ?? '').join('\n');
}
