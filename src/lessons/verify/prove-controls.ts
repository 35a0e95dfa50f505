/** Checks the controls that a lesson lists: each is offered at some step, and the command of a button is well-formed. */
import type { World } from '../../sim/cluster/world.ts';
import { controlsOfStep, type ListedControl } from '../format/lesson/controls.ts';
import type { Lesson } from '../format/lesson/lesson.ts';
import { isSymptomAlone } from '../format/lesson/tasks.ts';
import { followedCommandsAt } from '../run/script/demonstration.ts';
import { typeLine } from '../run/script/type-line.ts';
import { isMalformed } from './prove-texts.ts';
import { type CheckResult, result } from './proving.ts';
import type { Copier } from './trial.ts';

/** The scene belongs to the tutor, so the caller of `verify` gives this function. @returns the commands of this control in the step's scene */
export type OfferedLines = (lesson: Lesson, stepIndex: number, control: ListedControl, world: World) => string[];

/** The time in which the pods of a step's commands start. */
const SETTLE_US = 10_000_000;

export async function proveControls(
  lesson: Lesson,
  start: World,
  copyOf: Copier,
  offered: OfferedLines,
): Promise<CheckResult[]> {
  const open = new Set([lesson, ...lesson.steps].flatMap(({ controls = [] }) => controls));
  if (open.size === 0) return [];
  const results: CheckResult[] = [];
  const played = copyOf(start);
  const look = async (index: number) => {
    for (const control of isSymptomAlone(lesson, index) ? [] : (controlsOfStep(lesson, index) ?? [])) {
      const [line] = open.has(control) ? offered(lesson, index, control, played.world) : [];
      if (line === undefined) continue;
      open.delete(control);
      const typed = control.button && (await typeLine(copyOf(played.world), line));
      results.push(
        result(nameOf(control), !typed || !isMalformed(typed), `${line}: ${typed?.output.trim().split('\n')[0]}`),
      );
    }
  };
  for (let index = 0; index < lesson.steps.length && open.size > 0; index++) {
    await look(index);
    for (const line of followedCommandsAt(lesson, index)) await typeLine(played, line);
    played.world.advance(SETTLE_US);
    await look(index);
  }
  const problem = ({ at, button }: ListedControl) =>
    `it is never offered: its steps do not draw ${at}${button ? '' : ' with controls of its own'}, or they hide a cause`;
  return [...results, ...[...open].map((control) => result(nameOf(control), false, problem(control)))];
}

function nameOf({ at, button }: ListedControl): string {
  return button ? `control ${button.label.en} at ${at}` : `controls of ${at}`;
}
