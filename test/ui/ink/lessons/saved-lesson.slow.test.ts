/** An unfinished lesson is restored with its cluster and progress, however it was left. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { setUp } from '../../../../src/host/cli/commands/tutor.ts';
import { createOutsideEditor } from '../../../../src/host/nodejs/outside-editor.ts';
import type { LessonRun } from '../../../../src/ui/tutor/modes/lesson/open/open-lesson.ts';
import { VARIATION } from '../../../support/sweep.ts';
import { builtPlatform } from '../../tutor/built-platform.ts';
import { checkGoals } from '../../tutor/modes/lesson/watchers/check-goals.ts';

const settled = {
  ok: true,
  language: 'en',
  lessonFolders: [],
  hasTerminal: true,
  hasAlternateScreen: true,
  isPlain: false,
  speed: 1,
} as const;

/** Loads the lessons as a newly started program does. */
async function startProgram(home: string) {
  const environment = { XDG_STATE_HOME: home };
  return (
    await setUp(
      settled,
      { environment, platform: builtPlatform(environment) },
      {},
      createOutsideEditor(home, environment),
    )
  ).lessons;
}

async function open(home: string, id = 'first-look') {
  const lessons = await startProgram(home);
  const run = await lessons.start(id);
  if (!run) throw new Error(`there is no ${id}`);
  return { lessons, run };
}

const newHome = () => mkdtempSync(join(tmpdir(), 'k8sd-kept-'));
const progressOf = (home: string) =>
  JSON.parse(readFileSync(join(home, 'k8s-descompuesto/progress.json'), 'utf8')).lessons['first-look'];

async function type({ cluster }: LessonRun, line: string): Promise<string> {
  let output = '';
  await cluster.shell().run(line, (text) => (output += text), new AbortController().signal);
  return output;
}

async function live(run: LessonRun, seconds: number): Promise<void> {
  for (let passed = 0; passed < seconds; passed++) {
    await type(run, 'sleep 1');
    const startMs = performance.now();
    await checkGoals(run);
    // After a check, the tutor rests four times as long as it took.
    await new Promise((resolve) => setTimeout(resolve, 50 + 5 * (performance.now() - startMs)));
  }
}

function goTo(run: LessonRun, kind: string): void {
  while (run.view('en').kind !== kind) run.next();
}

test('a lesson is restored with its cluster, goals, answers, hints and shell history', async () => {
  const home = newHome();
  const { lessons, run } = await open(home);
  expect(run.arrival).toBe('new');
  await type(run, 'kubectl get deployment web');
  run.next();
  run.answer('wanted');
  goTo(run, 'do');
  run.hint();
  await type(run, 'kubectl create namespace mine');
  await type(run, 'kubectl scale deployment web --replicas=3');
  await live(run, 2);
  const before = run.view('en');
  const atUs = run.cluster.clock().atUs;
  lessons.keep();

  const { run: back } = await open(home);
  expect([back.arrival, back.cluster.clock().atUs]).toEqual(['back', atUs]);
  expect(back.view('en')).toEqual({ ...before, progress: [{ kind: 'ran' }], canHint: true, hintInSeconds: 0 });
  expect(await type(back, 'kubectl get namespace mine')).toContain('Active');
  back.back();
  expect(back.view('en').question).toMatchObject({ chosen: 'wanted', seen: expect.stringContaining('0/0') });
  back.next();
  expect(back.cluster.undo()?.line).toBe('kubectl scale deployment web --replicas=3');
});

test('killing the program loses no recent changes', VARIATION, async () => {
  const home = newHome();
  const { run } = await open(home);
  await type(run, 'kubectl create namespace mine');
  await new Promise((resolve) => setTimeout(resolve, 3_000));
  await live(run, 1);
  // The program is killed without saving.
  const { run: back } = await open(home);
  expect(await type(back, 'kubectl get namespace mine')).toContain('Active');
});

test('a lesson counts as solved when its task is, even if it was not read to the end', VARIATION, async () => {
  const home = newHome();
  const { lessons, run } = await open(home);
  goTo(run, 'do');
  await type(run, 'kubectl scale deployment web --replicas=3');
  await live(run, 20);
  expect([run.view('en').isSolved, run.view('en').isFinished]).toEqual([true, false]);
  expect(progressOf(home)).toMatchObject({ done: true, unaided: [] });
  lessons.keep();
  const { lessons: again, run: back } = await open(home);
  goTo(back, 'debrief');
  expect(back.view('en').isFinished).toBe(true);
  expect(progressOf(home)).toMatchObject({ done: true, unaided: [], step: 0 });
  again.keep();
  // Next time, it starts from the beginning.
  expect((await open(home)).run.arrival).toBe('again');
});

test('if the cluster cannot be restored, the tutor says so and keeps the page', async () => {
  const home = newHome();
  const { lessons, run } = await open(home);
  run.next();
  run.next();
  lessons.keep();
  writeFileSync(join(home, 'k8s-descompuesto/lessons/first-look.json'), '{"format":');
  const { run: fresh } = await open(home);
  expect([fresh.arrival, fresh.view('en').stepIndex]).toEqual(['lost', 2]);
});

test('two running tutors do not overwrite each other’s progress', async () => {
  const home = newHome();
  const [one, other] = [await startProgram(home), await startProgram(home)];
  await one.start('first-look');
  await other.start('press-enter');
  const standing = (await startProgram(home)).list('en').filter((lesson) => lesson.standing === 'started');
  expect(standing.map(({ id }) => id).sort()).toEqual(['first-look', 'press-enter']);
});

test('after a check that took a minute, the next change is noticed within seconds', async () => {
  const { run } = await open(newHome());
  goTo(run, 'do');
  const realNow = performance.now.bind(performance);
  let aheadMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => realNow() + aheadMs);
  onTestFinished(() => clock.mockRestore());
  const longCheck = checkGoals(run);
  aheadMs += 60_000;
  await longCheck;
  await type(run, 'kubectl scale deployment web --replicas=3; sleep 10');
  aheadMs += 3_000;
  const { goals } = run.view('en');
  await checkGoals(run);
  expect(run.view('en').goals).not.toEqual(goals);
});
