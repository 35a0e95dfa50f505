/** A lesson of a few lines, and a run of it in a world of plain data. */
import type { Question, Step, WrittenLesson, WrittenText } from '../../src/lessons/lesson.ts';
import { Run } from '../../src/lessons/run.ts';
import type { SavedRun } from '../../src/lessons/run-state.ts';
import { emptyWorld } from '../../src/lessons/task/task.ts';
import { commandBlock } from '../../src/lessons/texts/commands-in.ts';
import { SECOND } from '../../src/sim/lib/units.ts';
import { fakeWorld } from './fake-world.ts';

export interface StepLine extends Partial<Omit<Step, 'ask'>> {
  readonly id: string;
  readonly text?: string;
  readonly commands?: readonly string[];
  /** Its options are yes and no, and the answer is yes. */
  readonly ask?: Partial<Question>;
}

/** The goal `a` is that the ConfigMap `a` exists. */
export function fakeLesson(
  lines: readonly StepLine[],
  more: Partial<WrittenLesson> = {},
  moreText: Partial<WrittenText> = {},
): WrittenLesson {
  const question = { options: ['yes', 'no'], answer: 'yes', observeAt: undefined, evidence: [], shownBy: [], also: [] };
  const steps = lines.map(({ text: _text, commands: _commands, ask, ...step }) => ({
    ...{ show: [], goals: [], creates: [], ...step },
    ...(ask && { ask: { ...question, ...ask } }),
  }));
  const goals = steps
    .flatMap((step): readonly string[] => step.goals)
    .map((id) => [id, { predicate: { kind: 'exists', target: `configmap/${id}` }, stableForSeconds: 0 }]);
  const markdown = lines.map(({ id, text = '', commands }) => [
    id,
    commands ? `${text}\n${commandBlock(commands)}` : text,
  ]);
  const text = {
    ...{ title: '', subject: '', summary: '', success: '', options: {}, hints: {}, goals: {}, weak: {}, notes: {} },
    steps: Object.fromEntries(markdown),
    ...moreText,
  };
  const vocabulary = { commands: [], terms: [] };
  return {
    ...{ id: 'fake', track: 'tour', folder: 'fake', level: 1, minutes: 5, mode: 'fix', world: emptyWorld('small', 1) },
    ...{ picture: [], skills: [], prerequisites: [], concepts: [], certs: [], sources: [], changeLog: [] },
    ...{ teaches: vocabulary, needs: vocabulary, presenter: { notes: false, checkpoints: [] } },
    ...{ solutions: [], hints: [], forbid: [], weak: [], decoys: [] },
    steps,
    goals: Object.fromEntries(goals),
    texts: { en: text, es: text },
    ...more,
  };
}

interface Effect {
  /** The object that the line stores, see `objectOf`. */
  readonly puts?: string;
  readonly deletes?: string;
  readonly prints?: string;
  readonly exitCode?: number;
}

/** Its shell runs nothing: the test says what each line does. */
export function fakeRun(lesson: WrittenLesson, fake = fakeWorld(), kept?: SavedRun) {
  const history: string[] = [];
  const clock = { ms: 0 };
  let effect: Effect = {};
  const shell = {
    history: () => history,
    prompt: () => '$ ',
    endedCommands: () => [],
    async run(line: string, write: (text: string) => void) {
      history.push(line);
      if (effect.puts) fake.request('PUT', effect.puts, line);
      if (effect.deletes) fake.request('DELETE', effect.deletes, line);
      if (effect.prints) write(`${effect.prints}\n`);
      return effect.exitCode ?? 0;
    },
  };
  const run = new Run(lesson, { world: fake.world, shell } as never, () => clock.ms, kept);

  /** @returns whether the run's state has changed */
  function wait(seconds = 1): Promise<boolean> {
    fake.world.advance(seconds * SECOND);
    return run.observe();
  }
  async function type(line: string, does: Effect = {}): Promise<void> {
    effect = does;
    await run.prepared.shell.run(line, () => {}, new AbortController().signal);
    await wait();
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
