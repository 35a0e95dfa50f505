/** A lesson whose goals are ConfigMaps, and a run of it in a world of plain data. */

import type { Question, WrittenLesson, WrittenText } from '../../src/lessons/format/lesson/lesson.ts';
import { emptyWorld } from '../../src/lessons/format/task/task.ts';
import { Run } from '../../src/lessons/run/run.ts';
import type { SavedRun } from '../../src/lessons/run/run-state.ts';
import { laptopPlace } from '../../src/shell/laptop/terminals/place.ts';
import { SECOND } from '../../src/sim/lib/units.ts';
import { plainWorld } from '../support/plain-world.ts';
import { goalOf, question, type TinyStep, tinyLesson } from './tiny-lesson.ts';

export interface StepLine extends Omit<TinyStep, 'ask'> {
  /** The fields for `question`. */
  readonly ask?: Partial<Question>;
}

/** A tiny lesson without words or solutions of its own. The goal `a` is that the ConfigMap `a` exists. */
export function fakeLesson(
  lines: readonly StepLine[],
  more: Partial<WrittenLesson> = {},
  words: Partial<WrittenText> = {},
): WrittenLesson {
  const steps = lines.map(({ ask, ...step }) => ({ text: '', ...step, ...(ask && { ask: question(ask) }) }));
  const names = lines.flatMap(({ goals = [] }) => goals);
  const goals = Object.fromEntries(names.map((id) => [id, goalOf({ kind: 'exists', target: `configmap/${id}` })]));
  return tinyLesson(
    steps,
    { id: 'fake', track: 'tour', folder: 'fake', world: emptyWorld('small', 1), goals, solutions: [], ...more },
    { title: '', subject: '', summary: '', goals: {}, weak: {}, notes: {}, ...words },
  );
}

interface Effect {
  /** The object that the line stores, see `parseObject`. */
  readonly puts?: string;
  readonly deletes?: string;
  readonly prints?: string;
  readonly exitCode?: number;
}

class RunWithoutCopies extends Run {
  protected override canTryCommands(): boolean {
    return false;
  }
}

/** Its shell runs nothing: the test says what each line does. */
export function fakeRun(lesson: WrittenLesson, fake = plainWorld(), kept?: SavedRun) {
  const history: string[] = [];
  const clock = { ms: 0 };
  let effect: Effect = {};
  const shell = {
    history: () => history,
    prompt: () => '$ ',
    place: () => laptopPlace,
    endedCommands: () => [],
    async run(line: string, write: (text: string) => void) {
      history.push(line);
      if (effect.puts) fake.request('PUT', effect.puts, line);
      if (effect.deletes) fake.request('DELETE', effect.deletes, line);
      if (effect.prints) write(`${effect.prints}\n`);
      return effect.exitCode ?? 0;
    },
  };
  const run: Run = new RunWithoutCopies(lesson, { world: fake.world, shell } as never, () => clock.ms, kept);

  /** @returns whether the run's state has changed */
  function wait(seconds = 1): Promise<boolean> {
    fake.world.advance(seconds * SECOND);
    return run.observe();
  }
  async function type(line: string, does: Effect = {}, seconds = 1): Promise<void> {
    effect = does;
    await run.prepared.shell.run(line, () => {}, new AbortController().signal);
    await wait(seconds);
  }
  return {
    run,
    fake,
    clock,
    wait,
    type,
    /** Meets the goal of this name. */
    create: (name: string) => type(`kubectl create configmap ${name}`, { puts: `configmap/${name}` }),
    goTo(id: string): void {
      for (const _ of lesson.steps) if (lesson.steps[run.state.stepIndex]?.id !== id) run.next();
    },
  };
}
