/**
 * Plays lessons as a learner meets them. Setting up a cluster is the expensive part, so one test checks all that needs it: its snapshot, its scene, and a
 * play at 80×24 from the list to the end. `verify` proves the solutions and decoys.
 */
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Lesson } from '../../../../src/lessons/format/lesson/lesson.ts';
import { standaloneTask } from '../../../../src/lessons/format/lesson/tasks.ts';
import { prepare } from '../../../../src/lessons/start/prepare.ts';
import { lessonRecipe } from '../../../../src/lessons/start/recipe.ts';
import { lessons } from '../../../lessons/all-lessons.ts';
import { checkedSnapshot } from '../../../lessons/same-run.ts';
import {
  expectSceneFits,
  expectSceneHidesAnswer,
  expectSceneShowsRepair,
  expectSceneShowsSymptom,
} from '../../pictures/scene/every-lesson.ts';
import { checkGoals } from '../../tutor/modes/lesson/watchers/check-goals.ts';
import { openTutor } from '../open-tutor.ts';
import { playByScreen, playProjectByScreen } from '../screen-player.ts';
import { expectWholeScreen } from '../work/whole-screen.ts';

const speed = 100;

const kindOf = ({ mode, project }: Lesson) => `${mode} ${project && project.programs.length > 0}`;

/** The first lesson of the basics and of each mode; of the projects, one with a program and one without. */
export const sample = lessons.filter(
  (lesson) =>
    lesson === lessons.find(({ track }) => track === 'basics') ||
    lesson === lessons.find((other) => kindOf(other) === kindOf(lesson)),
);

export function testPlayOf(lesson: (typeof lessons)[number]): void {
  test(`${lesson.id}: opens from its snapshot, is drawn right, and can be finished with what the screen shows`, async () => {
    const prepared = await prepare(lesson);
    const snapshot = checkedSnapshot(prepared.world);

    // The tutor measures its own work and rests after it, which would make the play depend on the machine.
    vi.useFakeTimers({ toFake: ['performance'] });
    onTestFinished(() => void vi.useRealTimers());
    const language = lessons.indexOf(lesson) % 2 === 0 ? 'en' : 'es';
    const read = async (recipe: string) => (recipe === lessonRecipe(lesson) ? snapshot : undefined);
    const played = await openTutor(speed, language, {}, {}, { snapshots: { read } });
    played.close();
    played.press(...`:${lesson.texts[language].title}`, 'enter');
    await played.sees(` 1/${lesson.steps.length} · `);
    await played.settled();

    if (lesson.project) {
      await playProjectByScreen(played, lesson, language, (frame, isNew) => expectWholeScreen(played, frame, isNew));
      expectSceneFits(played.tutor.cluster);
      expect(played.bug()).toBeUndefined();
      return;
    }

    await checkGoals(played.tutor.run);
    if (standaloneTask(lesson)) expectSceneShowsSymptom(lesson, played.tutor.cluster);
    expect(played.tutor.cluster.inspect(played.tutor.run?.component() ?? '')).toBeDefined();
    const seen = new Set<number | undefined>();
    await playByScreen(played, language, (frame) => {
      const { cluster, state } = played.tutor;
      const step = state.lesson?.stepIndex;
      if (state.lesson) expectSceneHidesAnswer(lesson, state.lesson, cluster);
      expectWholeScreen(played, frame, !seen.has(step));
      if (!seen.has(step)) expectSceneFits(cluster);
      seen.add(step);
    });
    expect(played.tutor.state.lesson).toMatchObject({ id: lesson.id, isFinished: true });
    expect(seen).toContain(lesson.steps.length - 1);
    const endPage = () => played.tutor.state.lesson?.endPage;
    if (standaloneTask(lesson)) expectSceneShowsRepair(played.tutor.cluster, endPage() === 'ending');
    for (let page = 0; page < 5 && endPage() === 'cause'; page++) await played.run('');
    expect(endPage()).toBe('ending');
    expectWholeScreen(played, played.frame(), false);
    expect(played.bug()).toBeUndefined();
  }, 300_000);
}
