/** The cluster of an open lesson, with a shell that reports to the lesson. */

import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import { offerBlockFiles } from '../../../../../lessons/run/script/block-files.ts';
import { shellMovesUpTo } from '../../../../../lessons/run/script/demonstration.ts';
import type { Shell } from '../../../../../shell/laptop/prompt/shell.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import { memoizeLast } from '../../../../../sim/lib/memoize-last.ts';
import type { Focus } from '../../../../pictures/subject/focus.ts';
import type { Policy } from '../../../core/policy.ts';
import { WorldProvider } from '../../../live-cluster/provider.ts';
import type { OpenedLesson } from '../../../saving/clusters/saved-lesson.ts';
import type { EndPage } from '../view/ending.ts';
import { focusOf, hasSeenCause } from '../view/lesson-frame.ts';
import { taskOf } from '../view/lesson-view.ts';
import type { OpenLessonOptions } from './options.ts';
import { guardWhy, type WhyGuard } from './why-guard.ts';

export function clusterOf(
  run: LessonPlay,
  policy: Policy,
  options: OpenLessonOptions,
  left: OpenedLesson | undefined,
  { endPage, ...hooks }: Omit<WhyGuard, 'isOpen'> & { readonly endPage: () => EndPage | undefined },
): WorldProvider {
  const { lesson, prepared, state, watchers } = run;
  const { gateway } = prepared;
  const { world } = gateway;
  const beganAtUs = left?.lesson.beganAtUs ?? world.now;
  const whyGuard = { ...hooks, isOpen: () => policy.guardsWhy && !run.isSolved() };
  const lastFocus = memoizeLast<Focus>();
  let step = { index: run.state.stepIndex, beganAtUs };
  const noteStep = () => {
    // A rewind may go back to before the step.
    if (step.index !== run.state.stepIndex || step.beganAtUs > world.now)
      step = { index: run.state.stepIndex, beganAtUs: world.now };
  };
  const focus = (language: Language) => {
    noteStep();
    const own = lastFocus(
      [step, run.state, run.lesson, run.timeline.turn, run.moments(), hasSeenCause(run), endPage(), language],
      () => ({
        ...focusOf(run, language, endPage()),
        isWithheld: policy.withholdsScene && !run.isSolved() && !run.isFinished(),
        beganAtUs,
        stepBeganAtUs: step.beganAtUs,
        isAtEnd: endPage() !== undefined,
      }),
    );
    return options.extension?.focusOf?.(own) ?? own;
  };
  const cluster = new WorldProvider({
    attach: options.attach,
    world,
    gateway,
    openShell() {
      const shell = guardWhy(options.openShell(gateway, prepared), whyGuard);
      return {
        ...shell,
        lost: left?.lost,
        offerFilesOf: (index) => offerBlockFiles(prepared.shell, run.lesson, index),
        returning: left && typeQuietly(shell, shellMovesUpTo(lesson, state.farthest)),
        run(line, write, signal) {
          // No frame may have been drawn since the step began, and this command belongs to it.
          noteStep();
          watchers.commandBegan(line);
          const inputsBefore = world.inputCount;
          // Each piece of output, and the end of a command, may be the evidence for a question.
          const print: typeof write = (output, paged) => {
            watchers.noteChange();
            write(output, paged);
          };
          return shell.run(line, print, signal).finally(() => {
            // Only the big screen has a pane for the second terminal.
            const news = policy.isScripted ? '' : shell.second?.()?.takeNews();
            if (news) write(`\n${news}`);
            watchers.noteChange();
            watchers.commandEnded({ line, inputsBefore });
          });
        },
      };
    },
    speed: options.speed,
    earliestUs: beganAtUs,
    commands: left?.lesson.commands,
    task: () => taskOf(run, run.state.farthest),
    focus: policy.guessesPicture || lesson.picture.length > 0 ? focus : undefined,
  });
  if (policy.startsPaused) cluster.setPaused(true);
  return cluster;
}

async function typeQuietly(shell: Pick<Shell, 'run'>, lines: readonly string[]): Promise<void> {
  for (const line of lines) await shell.run(line, () => {}, new AbortController().signal);
}
