/** The lesson screen as a new learner meets it: the words to read before the first repair, and the cost of doing nothing. */
import { welcomeLines } from '../../../ui/ink/parts/welcome.ts';
import type { TerminalApp } from '../../../ui/ink/terminal-app.ts';
import { actionRows } from '../../../ui/ink/work/action.ts';
import { wordsRows } from '../../../ui/ink/work/lesson-words.ts';
import { remarkRows } from '../../../ui/ink/work/remark.ts';
import { noCluster } from '../../../ui/tutor/live-cluster/static-cluster.ts';
import { until } from '../../../ui/tutor/modes/workspaces/remote.ts';
import { withoutColours } from '../../../ui/words/line.ts';
import { atMost, type Benchmark } from './benchmark.ts';
import { idleShare } from './idle.ts';
import { inLesson, withTutor } from './open-tutor.ts';

export const lessonBenchmarks: readonly Benchmark[] = [
  {
    name: 'first-repair-words',
    what: 'Words that the tutor shows from a fresh start until the first repair is typed: text, questions, goals and replies, each line once.',
    run: async () => atMost('first-repair-words', await withTutor(wordsToFirstRepair), 'words', 120),
  },
  {
    name: 'lesson-cpu',
    what: 'CPU use while the learner reads a lesson and time runs at 1×, in percent of one core.',
    run: async () => atMost('lesson-cpu', await inLesson(idleShare), '% of a core', 3),
  },
  {
    name: 'lesson-cpu-mechanism',
    what: 'The same in the lesson `etcd`, with three control plane machines, a visitor and a live close-up.',
    run: async () => atMost('lesson-cpu-mechanism', await inLesson(idleShare, 'etcd'), '% of a core', 3),
  },
];

/** Follows the screen at 80×24: presses Enter, and answers right. */
async function wordsToFirstRepair({ remote, model, tutor }: TerminalApp): Promise<number> {
  tutor.send({ type: 'terminal.resized', width: 80, height: 24 });
  const lines = new Set(welcomeLines({ ...model(), cluster: noCluster }).slice(1, -1));
  tutor.give('start');
  await until(() => model().lesson !== undefined && !model().isLoading);
  for (;;) {
    for (const row of [...wordsRows(model()), ...remarkRows(model(), 78), ...actionRows(model(), 78)])
      lines.add(row.text);
    const { lesson, step } = model();
    if (lesson?.kind === 'do') break;
    const answer = lesson?.question?.options.findIndex(({ id }) => id === tutor.run?.autoplay.answer) ?? 0;
    if (step === 'command') tutor.give('takeCommand');
    await remote.type(step === 'question' ? String(answer + 1) : (tutor.shell?.terminal.editor.line ?? ''));
  }
  // A command stands in the text and above the prompt, and an option with and without its mark.
  const distinct = new Set(
    [...lines].map((line) =>
      withoutColours(line)
        .replace(/^\W*(Enter ▸ |\d {2})?/, '')
        .trim(),
    ),
  );
  return [...distinct].flatMap((line) => line.split(/\s+/)).filter((word) => /\p{L}/u.test(word)).length;
}
