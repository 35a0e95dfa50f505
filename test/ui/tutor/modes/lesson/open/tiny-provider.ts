/** The tutor's provider of lessons, with tiny lessons and files in memory. */

import { onTestFinished, vi } from 'vitest';
import { headOf, type WrittenLesson } from '../../../../../../src/lessons/format/lesson/lesson.ts';
import { createRun } from '../../../../../../src/lessons/run/run.ts';
import { attemptsIn } from '../../../../../../src/lessons/skills/attempt.ts';
import { SKILLS_ASSET } from '../../../../../../src/lessons/skills/load-skills.ts';
import { enter } from '../../../../../../src/lessons/start/prepare.ts';
import { SharedSettings } from '../../../../../../src/shell/laptop/prompt/shared-settings.ts';
import { openLesson } from '../../../../../../src/ui/tutor/modes/lesson/open/open-lesson.ts';
import type { OpenLessonOptions } from '../../../../../../src/ui/tutor/modes/lesson/open/options.ts';
import {
  createLessonProvider,
  type LessonProviderOptions,
} from '../../../../../../src/ui/tutor/modes/workspaces/create-lesson-provider.ts';
import { ProgressStore } from '../../../../../../src/ui/tutor/saving/progress/progress-store.ts';
import { bareWorld } from '../../../../../lessons/tiny-lesson.ts';
import { memoryFiles } from '../../../../../support/memory-platform.ts';
import { checkGoals } from '../watchers/check-goals.ts';

export function tinyTutor(...lessons: WrittenLesson[]) {
  // An open lesson measures its checks, and rests after them.
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const clock = { nowMs: new Date(2027, 0, 4, 9).getTime() };
  const files = { ...memoryFiles(), asset: (name: string) => (name === SKILLS_ASSET ? '[]' : undefined) };
  const store = new ProgressStore(files, '/state', () => clock.nowMs);
  const services: LessonProviderOptions = {
    ...{ files, store, progressPath: '/state/progress.json', speed: 1, heads: lessons.map(headOf) },
    lessonOf: (id) => lessons.find((lesson) => lesson.id === id),
    now: () => new Date(clock.nowMs++).toISOString(),
    openShell: (_gateway, { shell }) => shell,
    begin: async (lesson, _seed, left) =>
      createRun(
        lesson,
        enter(left?.world ?? bareWorld(), { shared: new SharedSettings(left?.lesson.settings) }),
        undefined,
        left?.lesson.run,
      ),
  };
  return {
    clock,
    files,
    store,
    services,
    attempts: () => attemptsIn(store.progress),
    provider: (more: Partial<LessonProviderOptions> = {}) => createLessonProvider({ ...services, ...more }),
    /** Opens the first lesson. */
    async open(more: Partial<OpenLessonOptions> = {}) {
      const run = await openLesson(lessons[0]!, {
        ...services,
        onShare() {},
        onCopy() {},
        knownTerms: new Set(),
        ...more,
      });
      /** @returns the output of the last line */
      async function type(...lines: string[]) {
        let output = '';
        for (const line of lines) {
          output = '';
          run.cluster.history.typed(line);
          await run.cluster.shell().run(line, (text) => (output += text), new AbortController().signal);
          await checkGoals(run);
        }
        return output;
      }
      return { run, type, view: () => run.view('en') };
    },
  };
}
