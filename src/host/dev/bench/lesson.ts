/** The lesson screen as a new learner meets it: the words to read before the first repair, the cost of a key, and of doing nothing. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { welcomeLines } from '../../../ui/ink/parts/home.ts';
import { createTerminalApp, type TerminalApp } from '../../../ui/ink/terminal-app.ts';
import { markedPage } from '../../../ui/ink/work/marked-page.ts';
import { outputPaneRows } from '../../../ui/ink/work/output-pane.ts';
import { toDoRows } from '../../../ui/ink/work/to-do.ts';
import { workLayout } from '../../../ui/ink/work/work-layout.ts';
import { noCluster } from '../../../ui/tutor/cluster/static-cluster.ts';
import { withoutColours } from '../../../ui/tutor/line.ts';
import { until } from '../../../ui/tutor/medium/remote.ts';
import { setUpTutor } from '../../../ui/tutor/set-up.ts';
import { createNodePlatform } from '../../nodejs/platform.ts';
import { atMost, type Benchmark } from './benchmark.ts';
import { idleShare } from './idle.ts';
import { connect, fail, theme } from './open-tutor.ts';
import { slowKeyMs } from './tutor.ts';

export const lessonBenchmarks: readonly Benchmark[] = [
  {
    name: 'first-repair-words',
    what: 'Words that the tutor shows from a fresh start until the first repair is typed: text, questions, goals and replies, each line once.',
    run: async () => atMost('first-repair-words', await withTutor(wordsToFirstRepair), 'words', 120),
  },
  {
    name: 'lesson-cpu',
    what: 'CPU use while the learner reads a lesson and time runs at 1×, in percent of one core.',
    run: async () => atMost('lesson-cpu', await inLesson(idleShare), '% of a core', 5),
  },
  {
    name: 'lesson-key',
    what: 'CPU time from a typed letter to its frame in a lesson at 120×40; 95th percentile.',
    async run() {
      const ms = await inLesson((app, written) =>
        slowKeyMs(() => app.input([{ kind: 'key', name: 'k', text: 'k' }]), written),
      );
      return atMost('lesson-key', ms, 'ms CPU', 25);
    },
  },
];

type Measure = (app: TerminalApp, written: () => Promise<void>) => Promise<number>;

/** Starts the tutor without any saved progress. */
async function withTutor(measure: Measure): Promise<number> {
  const directory = mkdtempSync(join(tmpdir(), 'k8sd-bench-'));
  const options = await setUpTutor(
    { platform: createNodePlatform({}), directory, language: 'en', lessonFolders: [] },
    {},
  );
  const app = createTerminalApp({ ...options, onQuit: () => {}, onBug: fail }, theme);
  const { written, close } = connect(app);
  try {
    return await measure(app, written);
  } finally {
    close();
    rmSync(directory, { recursive: true, force: true });
  }
}

function inLesson(measure: Measure): Promise<number> {
  return withTutor(async (app, written) => {
    await app.remote.open('service-selector');
    return measure(app, written);
  });
}

/** Follows the screen at 80×24: presses Enter, and answers right. */
async function wordsToFirstRepair({ remote, model, tutor }: TerminalApp): Promise<number> {
  tutor.send({ type: 'terminal.resized', width: 80, height: 24 });
  const lines = new Set(welcomeLines({ ...model(), cluster: noCluster }).slice(1, -1));
  tutor.give('start');
  await until(() => model().lesson !== undefined && !model().isLoading);
  for (;;) {
    const { output, shape } = workLayout(model());
    const notes = outputPaneRows(model(), output).filter((row) => row.text.includes('▌'));
    for (const row of [...markedPage(model()), ...notes, ...toDoRows(model(), shape)]) lines.add(row.text);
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
