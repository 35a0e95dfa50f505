/** What is recorded of a lesson or an exercise that is played in a real cluster, and what its end says. */
import { mkdtempSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { nodeFiles } from '../../../../../../src/host/nodejs/files.ts';
import { headOf, type Lesson } from '../../../../../../src/lessons/format/lesson/lesson.ts';
import { createRun } from '../../../../../../src/lessons/run/run.ts';
import { attemptsIn } from '../../../../../../src/lessons/skills/attempt.ts';
import { drawExercise } from '../../../../../../src/lessons/skills/draw.ts';
import { learnerOf, standingsOf } from '../../../../../../src/lessons/skills/learner.ts';
import { enter, prepare } from '../../../../../../src/lessons/start/prepare.ts';
import type { Files } from '../../../../../../src/platform/files.ts';
import { listLessons } from '../../../../../../src/ui/tutor/modes/course/summaries.ts';
import { openLesson } from '../../../../../../src/ui/tutor/modes/lesson/open/open-lesson.ts';
import type { OpenLessonOptions } from '../../../../../../src/ui/tutor/modes/lesson/open/options.ts';
import { type ExerciseFrame, OpenExercise } from '../../../../../../src/ui/tutor/modes/practice/exercise-view.ts';
import { ProgressStore } from '../../../../../../src/ui/tutor/saving/progress/progress-store.ts';
import { lessons } from '../../../../../lessons/all-lessons.ts';
import { skills, timeOf } from '../../../../../lessons/skills/scripted-learner.ts';
import { VARIATION } from '../../../../../support/sweep.ts';
import { checkGoals } from '../watchers/check-goals.ts';

interface Disk {
  readonly folder: string;
  readonly files: Files;
}

const newFolder = () => mkdtempSync(join(tmpdir(), 'k8sd-'));
let nowMs = timeOf(0);

async function play(
  lesson: Lesson,
  own: Pick<OpenLessonOptions, 'begin' | 'extension'>,
  { folder, files }: Disk = { folder: newFolder(), files: nodeFiles },
) {
  const store = new ProgressStore(files, folder, () => nowMs);
  const run = await openLesson(lesson, {
    ...own,
    files,
    store,
    speed: 1,
    progressPath: join(folder, 'progress.json'),
    openShell: (_gateway, { shell }) => shell,
    now: () => new Date(nowMs++).toISOString(),
    onShare() {},
    onCopy() {},
    knownTerms: new Set(),
    list: (language) => listLessons(lessons.map(headOf), store.progress, language),
    standings: () => standingsOf(learnerOf(store.progress, skills, nowMs), nowMs),
  });
  const type = (line: string) => run.cluster.shell().run(line, () => {}, new AbortController().signal);
  return {
    run,
    folder,
    type,
    progress: () => store.progress,
    attempts: () => attemptsIn(store.progress),
    async solve(lines: readonly string[]) {
      for (const line of lines) await type(line);
      await expect
        .poll(
          async () => {
            await type('sleep 2');
            await checkGoals(run);
            return run.view('en').isSolved;
          },
          { timeout: 60_000 },
        )
        .toBe(true);
    },
  };
}

describe('a lesson', () => {
  const lesson = lessons.find(({ id }) => id === 'first-look')!;
  const [offered = [], typed = []] = lesson.solutions;

  async function playLesson(
    [hypothesis = '', prediction = '']: readonly string[],
    fix: readonly string[],
    asksForHint = false,
  ) {
    const played = await play(lesson, { begin: async () => createRun(lesson, await prepare(lesson)) });
    played.run.next();
    played.run.answer(hypothesis);
    played.run.next();
    if (asksForHint) played.run.hint();
    await played.solve(fix);
    played.run.next();
    played.run.answer(prediction);
    played.run.next();
    played.run.next();
    return played;
  }

  test('with a skipped question, a wrong answer and the offered command is not unaided', async () => {
    const { attempts, progress, run } = await playLesson(['', 'visit'], offered);
    expect(attempts()).toMatchObject([
      { kind: 'lesson', outcome: 'wrong', fix: 'offered', answers: { who: { option: 'visit', isRight: false } } },
    ]);
    expect(progress().lessons[lesson.id]).toMatchObject({ done: true, unaided: [], streak: 0 });
    run.next();
    expect(run.view('en').text).toContain('First steps 1 of 21.');
    run.showMore();
    expect(run.view('en').text).toContain(
      'The lesson gave you the commands. “See what runs, and scale it” comes back as a short exercise tomorrow.',
    );
  });

  test('with right answers and a fix of their own is unaided', VARIATION, async () => {
    const { attempts, progress, run } = await playLesson(['wanted', 'cluster'], typed);
    expect(attempts()).toMatchObject([{ outcome: 'unaided', fix: 'typed' }]);
    expect(progress().lessons[lesson.id]?.unaided).toEqual([1]);
    run.showMore();
    expect(run.view('es').text).toContain(
      'Resolviste tú la tarea, sin ayuda. Diagnósticos correctos: 1\u00a0de\u00a01.',
    );
  });

  test('whose fix came from the controls of its picture proves no skill, also after it is opened again', async () => {
    const run = createRun(lesson, await prepare(lesson));
    for (const line of typed) {
      run.noteOffer(line);
      await run.prepared.shell.run(line, () => {}, new AbortController().signal);
    }
    expect([run.hasOwnChange(), run.isFixTyped()]).toEqual([true, false]);
    const again = createRun(lesson, enter(run.prepared.world), undefined, JSON.parse(JSON.stringify(run.keep())));
    expect([again.hasOwnChange(), again.isFixTyped()]).toEqual([true, false]);
  });

  test(
    'that was solved while only its cluster could be saved counts once when it is opened again',
    VARIATION,
    async () => {
      const folder = newFolder();
      const begin: OpenLessonOptions['begin'] = async (_lesson, _seed, left) =>
        createRun(lesson, left ? enter(left.world) : await prepare(lesson), undefined, left?.lesson.run);
      const save: Files['save'] = (path, text) =>
        path.includes('progress.json') ? { path, cause: 'full', detail: '' } : nodeFiles.save(path, text);
      // The lesson was solved before, so `done` does not tell whether this success is counted.
      new ProgressStore(nodeFiles, folder).changeLesson(lesson.id, { done: true, streak: 1 });
      const first = await play(lesson, { begin }, { folder, files: { ...nodeFiles, save } });
      for (const answer of ['wanted', 'pods-start']) {
        first.run.next();
        first.run.answer(answer);
      }
      first.run.next();
      await first.solve(typed);
      first.run.keep();
      for (let count = 0; count < 2; count++) {
        const again = await play(lesson, { begin }, { folder, files: nodeFiles });
        expect(again.attempts()).toEqual(first.attempts());
        expect(again.progress().lessons[lesson.id]).toMatchObject({ unaided: [1], streak: 2 });
      }
    },
  );

  test('remembers a hint after a kill, although its cluster was not saved', VARIATION, async () => {
    const disk = { folder: newFolder(), files: nodeFiles };
    const open = async () => {
      const played = await play(lesson, { begin: async () => createRun(lesson, await prepare(lesson)) }, disk);
      while (played.run.view('en').kind !== 'do') played.run.next();
      return played;
    };
    (await open()).run.hint();
    const again = await open();
    await again.solve(typed);
    expect(again.attempts()).toMatchObject([{ outcome: 'hint' }]);
  });

  test('keeps each hint', VARIATION, async () => {
    const { attempts } = await playLesson(['wanted', 'pods-start'], typed, true);
    expect(attempts()).toMatchObject([{ outcome: 'hint', hints: ['where'] }]);
  });
});

describe('an exercise', () => {
  const frame: ExerciseFrame = {
    place: { series: 'practice', mode: 'exercise', index: 0, count: 1 },
    explainedBy: undefined,
    end: () => ({ counted: '', study: '', following: { id: 'practice', title: '' } }),
  };

  async function playExercise(name: string, folder = newFolder(), skillId = 'services') {
    const skill = skills.find(({ id }) => id === skillId)!;
    const exercise = skill.exercises.find(({ id }) => id === `exercise-${skillId}-${name}`)!;
    const { lesson, begin } = await drawExercise(nodeFiles, skill, exercise.id, 1);
    const own = { extension: new OpenExercise(exercise, frame), begin: async () => begin({}) };
    const played = await play(lesson, own, { folder, files: nodeFiles });
    return { ...played, solution: lesson.solutions[0] ?? [], answer: lesson.steps[0]?.ask?.answer ?? '' };
  }

  test('records one result, and saves neither a cluster nor a lesson', async () => {
    const { attempts, folder, progress, run, solution, solve } = await playExercise('expose');
    expect(run.attempt).toBeUndefined();
    await solve(solution);
    run.peek();
    run.keep();
    expect(attempts()).toEqual([run.giveUp()]);
    expect(attempts()).toMatchObject([{ kind: 'drill', skills: ['services'], outcome: 'unaided', minutes: 1 }]);
    expect([readdirSync(folder), progress().lessons]).toEqual([['progress.json', 'progress.json.bak'], {}]);
  });

  test('remembers a hint after a restart', async () => {
    const { attempts, run, solution, solve } = await playExercise('expose');
    run.hint();
    await run.restart();
    await solve(solution);
    expect(attempts()).toMatchObject([{ outcome: 'hint' }]);
  });

  test.each(['hint', 'peek'] as const)(
    'remembers help after a kill, but not beyond its day: %s',
    VARIATION,
    async (help) => {
      const { folder, run } = await playExercise('expose');
      run[help]();
      const outcomeOfNextPlay = async () => {
        const again = await playExercise('expose', folder);
        await again.solve(again.solution);
        return again.run.attempt?.outcome;
      };
      expect(await outcomeOfNextPlay()).toBe('hint');
      nowMs += 86_400_000;
      expect(await outcomeOfNextPlay()).toBe('unaided');
    },
  );

  test.each([
    ['logs', 'waiting', /touch \/tmp\/(\w+)/],
    ['look-around', 'switched-off', /scale deployment (\w+)/],
  ])('reports nothing before the first command, and never what must be found: %s-%s', async (skill, name, typed) => {
    const { run, solution, type } = await playExercise(name, newFolder(), skill);
    const now = () => run.view('en').goals[0]?.detail;
    await checkGoals(run);
    expect(now()).toBe('');
    await type('kubectl get nodes');
    expect(now()).not.toContain(typed.exec(solution.join())![1]);
  });

  test('says what it finds after the first command', async () => {
    const { run, type } = await playExercise('expose');
    await checkGoals(run);
    expect(run.view('en').goals[0]?.detail).toBe('');
    await type('kubectl get nodes');
    expect(run.view('en').goals[0]?.detail).not.toBe('');
  });

  test('names the field that an object lacks only after the learner has changed something', VARIATION, async () => {
    const { run, type } = await playExercise('mount', newFolder(), 'volumes');
    const nowAfter = async (line: string) => {
      await type(line);
      await checkGoals(run);
      return run.view('en').goals[0]?.detail;
    };
    expect(await nowAfter('kubectl get pods')).not.toContain('volumes');
    expect(await nowAfter('kubectl create configmap other')).toContain('volumes');
  });

  test('is a miss as soon as its solution is shown, or when the learner moves on', async () => {
    const [peeked, left] = [await playExercise('expose'), await playExercise('expose')];
    peeked.run.peek();
    left.run.giveUp();
    expect([...peeked.attempts(), ...left.attempts()].map(({ outcome }) => outcome)).toEqual(['solution', 'skipped']);
  });

  test('that is a prediction is not unaided if the learner tried it out first', async () => {
    const [thought, tried] = [await playExercise('endpoints'), await playExercise('endpoints')];
    thought.run.answer(thought.answer);
    await tried.type('kubectl run extra --image=nginx:1.27');
    tried.run.answer(tried.answer);
    expect([...thought.attempts(), ...tried.attempts()].map(({ outcome }) => outcome)).toEqual(['unaided', 'hint']);
  });
});
