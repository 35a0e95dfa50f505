/** How long a key waits for its frame: while the learner types, and while the tutor loads or judges. */

import type { TerminalApp } from '../../../ui/ink/terminal-app.ts';
import { HARDENING } from '../../../ui/tutor/modes/practice/ids.ts';
import { until } from '../../../ui/tutor/modes/workspaces/remote.ts';
import { atMost, type Benchmark, cpuMs, pause, withoutGoal } from './benchmark.ts';
import { longestTaskMs, mainThreadCpuMs } from './main-thread.ts';
import { inLesson, withTutor } from './open-tutor.ts';

const keys = 160;
/** Long enough for a frame to be written before the next key. */
const keyEveryMs = 30;
/** What the tutor does in the background after the prompt has appeared counts too. */
const afterOpeningMs = 3_000;
const incident = 'incident-7-1';

export const tutorBenchmarks: readonly Benchmark[] = [
  {
    name: 'key-to-screen',
    what: 'CPU time of the main thread from a typed letter to its frame, in a lesson at 120×40; 95th percentile. If it is longer, typing feels slow.',
    run: async () => atMost('key-to-screen', await slowKeyMs(mainThreadCpuMs), 'ms CPU', 16),
  },
  {
    name: 'lesson-key',
    what: 'The same for all threads.',
    run: async () => atMost('lesson-key', await slowKeyMs(cpuMs), 'ms CPU', 25),
  },
  {
    name: 'key-to-screen-mechanism',
    what: '`key-to-screen` in the lesson `etcd`, beside its live close-up.',
    run: async () => atMost('key-to-screen-mechanism', await slowKeyMs(mainThreadCpuMs, 'etcd'), 'ms CPU', 16),
  },
  longestTask(
    'lesson',
    'CPU time of the longest task of the main thread while a lesson opens; a key waits that long.',
    (app) => whileOpening(app, 'service-selector'),
  ),
  longestTask('practice', 'The same while the hardening drills open.', (app) => whileOpening(app, HARDENING)),
  longestTask('incident', 'The same while an incident is proved and opens.', (app) => whileOpening(app, incident)),
  {
    name: 'longest-task-cure',
    what: "The same while an incident's cure runs and is judged.",
    run: async () => withoutGoal('longest-task-cure', await withTutor(whileCuring), 'ms CPU'),
  },
];

function longestTask(during: string, what: string, measure: (app: TerminalApp) => Promise<number>): Benchmark {
  const name = `longest-task-${during}`;
  return { name, what, run: async () => atMost(name, await withTutor(measure), 'ms CPU', 100) };
}

function whileOpening({ remote }: TerminalApp, id: string): Promise<number> {
  return longestTaskMs(async () => {
    await remote.open(id);
    await pause(afterOpeningMs);
  });
}

async function whileCuring({ remote, tutor }: TerminalApp): Promise<number> {
  await remote.open(incident);
  tutor.give('nextStep');
  tutor.run?.peek();
  tutor.refresh();
  return longestTaskMs(async () => {
    for (const line of tutor.state.lesson?.solution ?? []) await remote.type(line);
    await until(() => tutor.state.lesson?.isSolved === true);
  });
}

function slowKeyMs(measure: typeof cpuMs, lesson?: string): Promise<number> {
  return inLesson(async (app, written) => {
    const waits: number[] = [];
    for (let key = 0; key < keys; key++) {
      const press = () => app.input([{ kind: 'key', name: 'k', text: 'k' }]);
      waits.push(await measure(() => Promise.all([written(), press()])));
      await pause(keyEveryMs);
    }
    // The first keys are slow because V8 has not yet compiled the code.
    const sorted = waits.slice(keys / 4).sort((a, b) => a - b);
    return sorted[Math.floor(sorted.length * 0.95)] ?? Number.NaN;
  }, lesson);
}
