/** Runs the tutor on the fake cluster, which opens at once and stands still. It closes when the test ends. */
import { expect, onTestFinished } from 'vitest';
import type { TerminalModel } from '../../../src/ui/ink/terminal-model.ts';
import type { Theme } from '../../../src/ui/ink/theme.ts';
import type { TutorOptions } from '../../../src/ui/tutor/app/options.ts';
import type { LessonRun } from '../../../src/ui/tutor/modes/lesson/open/open-lesson.ts';
import type { LessonView } from '../../../src/ui/tutor/modes/lesson/view/step-view.ts';
import { memoryPlatform } from '../../support/memory-platform.ts';
import { fakeLessonProvider, fakeProvider } from './fake-cluster.ts';
import { drive, type OpenTutor } from './open-tutor.ts';
import { frameOf } from './render.tsx';

const stillCluster = () => ({ ...fakeProvider(), pass: () => {} });

/** Opens the first screen. */
export function openFake(options: Partial<TutorOptions> = {}, theme?: Theme): OpenTutor {
  const app = drive(
    {
      platform: memoryPlatform(),
      language: 'en',
      lessons: fakeLessonProvider(),
      openCluster: stillCluster,
      progressPath: '/state/progress.json',
      message: '',
      ...options,
    },
    theme,
  );
  onTestFinished(() => {
    app.close();
    expect(app.bug()).toBeUndefined();
  });
  return app;
}

/** @returns the frame of a scene that a test has made up */
export function frameOfModel(model: TerminalModel): string[] {
  const { close, tutor } = openFake();
  close();
  return frameOf({ tutor, model: () => model });
}

export interface OpenStep extends OpenTutor {
  /** The calls to the lesson, such as `hint` and `answer dns`. */
  readonly calls: readonly string[];
  /** Changes the step, as the lesson or its cluster would. */
  change(changes: Partial<LessonView>): void;
}

/** Opens a lesson that shows this step, whatever is asked of it. */
export async function openStep(
  step: LessonView,
  options: Partial<TutorOptions> = {},
  theme?: Theme,
): Promise<OpenStep> {
  const lessons = fakeLessonProvider();
  const calls: string[] = [];
  const note = (call: string) => () => void calls.push(call);
  let view = step;
  const start = async (id: string): Promise<LessonRun | undefined> => {
    const run = await lessons.start(id);
    return (
      run && {
        ...run,
        id: step.id,
        get isFinished() {
          return view.isFinished;
        },
        cluster: stillCluster(),
        view: () => view,
        answer: (option) => void calls.push(`answer ${option}`),
        back: note('back'),
        hint: note('hint'),
        next: note('next'),
        peek: note('peek'),
        showMore: note('showMore'),
        goToGoal: async () => note('goToGoal')(),
        restart: async () => note('restart')(),
      }
    );
  };
  const app = openFake({ lessons: { ...lessons, start }, lessonId: 'next', ...options }, theme);
  await app.settled();
  return {
    ...app,
    calls,
    change(changes) {
      view = { ...view, ...changes };
      app.tutor.refresh();
    },
  };
}
