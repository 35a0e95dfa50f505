/** The cluster of an open lesson, with a shell that reports to the lesson. */

import type { LessonPlay } from '../../../../lessons/run/lesson-play.ts';
import { shellMovesUpTo } from '../../../../lessons/run/script/demonstration.ts';
import type { Prepared } from '../../../../lessons/start/prepare.ts';
import type { Gateway } from '../../../../shell/laptop/gateway.ts';
import type { Shell } from '../../../../shell/laptop/shell.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import type { TaskView } from '../../../cluster/task-view.ts';
import type { TutorShell } from '../../../cluster/tutor-shell.ts';
import type { Focus } from '../../../pictures/subject/focus.ts';
import { type Attach, WorldProvider } from '../../live-cluster/provider.ts';
import type { OpenedLesson } from '../../saving/clusters/saved-lesson.ts';
import { guardWhy, type WhyGuard } from './why-guard.ts';

interface ClusterOptions {
  readonly attach?: Attach | undefined;
  readonly openShell: (gateway: Gateway, prepared: Prepared) => TutorShell;
  readonly speed: number;
  readonly isPaused: boolean;
}

/** Callbacks from the cluster to its lesson. */
interface LessonHooks {
  readonly task: () => TaskView;
  readonly focus: ((language: Language) => Focus) | undefined;
  readonly whyGuard: WhyGuard;
  readonly onOutput: () => void;
}

export function clusterOf(
  { lesson, prepared, state, watchers }: LessonPlay,
  options: ClusterOptions,
  left: OpenedLesson | undefined,
  { task, focus, whyGuard, onOutput }: LessonHooks,
): WorldProvider {
  const { world, gateway } = prepared;
  const beganAtUs = left?.lesson.beganAtUs ?? world.now;
  const lastFocus = memoizeLast<Focus>();
  const cluster = new WorldProvider({
    attach: options.attach,
    world,
    gateway,
    openShell() {
      const shell = guardWhy(options.openShell(gateway, prepared), whyGuard);
      return {
        ...shell,
        lost: left?.lost,
        returning: left && typeQuietly(shell, shellMovesUpTo(lesson, state.farthest)),
        run(line, write, signal) {
          watchers.commandBegan(line);
          const inputsBefore = world.inputCount;
          const print: typeof write = (output, paged) => {
            onOutput();
            write(output, paged);
          };
          return shell.run(line, print, signal).finally(() => watchers.commandEnded({ line, inputsBefore }));
        },
      };
    },
    speed: options.speed,
    earliestUs: beganAtUs,
    commands: left?.lesson.commands,
    task,
    focus:
      focus &&
      ((language) => {
        const ofStep = focus(language);
        return lastFocus([ofStep], () => ({ ...ofStep, beganAtUs }));
      }),
  });
  if (options.isPaused) cluster.setPaused(true);
  return cluster;
}

async function typeQuietly(shell: Pick<Shell, 'run'>, lines: readonly string[]): Promise<void> {
  for (const line of lines) await shell.run(line, () => {}, new AbortController().signal);
}
