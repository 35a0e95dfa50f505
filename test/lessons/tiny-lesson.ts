/** Small lessons whose goals are files on the laptop. Their machines have no Kubernetes, so copies and simulated time cost almost nothing. */
import type { Question, Step, WrittenLesson } from '../../src/lessons/format/lesson/lesson.ts';
import type { Goal, Predicate } from '../../src/lessons/format/task/goal.ts';
import { emptyWorld } from '../../src/lessons/format/task/task.ts';
import type { LessonPlay } from '../../src/lessons/run/lesson-play.ts';
import { createRun } from '../../src/lessons/run/run.ts';
import { AT_START, type RunState } from '../../src/lessons/run/run-state.ts';
import { typeLine } from '../../src/lessons/run/script/type-line.ts';
import { boot, enter } from '../../src/lessons/start/prepare.ts';
import { commandBlock } from '../../src/lessons/texts/commands-in.ts';
import type { World } from '../../src/sim/cluster/world.ts';

export interface TinyStep extends Partial<Step> {
  readonly id: string;
  readonly text?: string;
  readonly commands?: readonly string[];
}

const bare = await boot('bare', 1);

export const bareWorld = () => bare.fork();

export const fileExists = (name: string): Predicate => ({
  kind: 'file',
  host: 'laptop',
  path: `/root/${name}`,
  has: '',
});

export const goalOf = (predicate: Predicate, stableForSeconds = 0): Goal => ({ predicate, stableForSeconds });

/** A prediction whose answer is `yes`. */
export function question(more: Partial<Question> = {}): Question {
  return { options: ['yes', 'no'], answer: 'yes', observeAt: undefined, evidence: [], shownBy: [], also: [], ...more };
}

/**
 * By default, `touch NAME` meets the goal NAME, and the solution does that for all goals.
 * @param words  replace parts of the texts, which are the same in both languages
 */
export function tinyLesson(steps: readonly TinyStep[], more: object = {}, words: object = {}): WrittenLesson {
  const names = steps.flatMap(({ goals = [] }) => goals);
  const markdownOf = ({ id, text = `Step ${id}.`, commands }: TinyStep) =>
    commands ? `${text}\n\n${commandBlock(commands)}` : text;
  const text = {
    ...{ title: 'Title', subject: 'Subject', summary: 'Summary.', success: '', options: {}, hints: {} },
    steps: Object.fromEntries(steps.map((step) => [step.id, markdownOf(step)])),
    goals: Object.fromEntries(names.map((name) => [name, `${name} exists.`])),
    ...words,
  };
  const vocabulary = { commands: [], terms: [] };
  return {
    ...{ id: 'tiny', track: 'tests', level: 1, minutes: 5, mode: 'fix', world: emptyWorld('bare', 1), picture: [] },
    ...{ skills: [], prerequisites: [], concepts: [], certs: [], sources: [], changeLog: [] },
    ...{ teaches: vocabulary, needs: vocabulary, presenter: { notes: false, checkpoints: [] } },
    ...{ hints: [], forbid: [], weak: [], decoys: [], texts: { en: text, es: text } },
    steps: steps.map(({ text: _text, commands: _commands, ...step }) => ({
      show: [],
      goals: [],
      creates: [],
      ...step,
    })),
    goals: Object.fromEntries(names.map((name) => [name, goalOf(fileExists(name))])),
    solutions:
      names.length === 0 || steps.some(({ solution }) => solution) ? [] : [names.map((name) => `touch ${name}`)],
    ...more,
  } as unknown as WrittenLesson;
}

/** A run that is at this state already. It has come no farther than its step, unless the state says so. */
export function runAt(lesson: WrittenLesson, state: Partial<RunState> = {}, world: World = bareWorld()): LessonPlay {
  return createRun(lesson, enter(world), () => 0, {
    state: { ...AT_START, farthest: state.stepIndex ?? 0, ...state },
    stepIds: lesson.steps.map(({ id }) => id),
    typed: [],
    witness: { evidence: {}, outcomes: {}, commands: [] },
  });
}

/** Types each line, lets a second pass, and checks the goals. */
export async function typeIn(run: LessonPlay, ...lines: readonly string[]): Promise<void> {
  for (const line of lines) {
    await typeLine(run.prepared, line, 1);
    await run.observe();
  }
}
