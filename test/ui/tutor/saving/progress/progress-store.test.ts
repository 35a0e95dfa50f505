/** The owner of the progress file: failed writes, damage, unknown entries, wrong clocks and a second tutor. */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Attempt, attemptsIn, isMiss, keyOf, type Outcome } from '../../../../../src/lessons/skills/attempt.ts';
import { planDay } from '../../../../../src/lessons/skills/day.ts';
import { learnerOf, type SkillStanding, standingsOf } from '../../../../../src/lessons/skills/learner.ts';
import type { Files } from '../../../../../src/platform/files.ts';
import { packProgress, unpackProgress } from '../../../../../src/ui/tutor/saving/progress/portable-progress.ts';
import type { Progress } from '../../../../../src/ui/tutor/saving/progress/progress-file.ts';
import { closeProgress } from '../../../../../src/ui/tutor/saving/progress/progress-notices.ts';
import { ProgressStore, readProgress } from '../../../../../src/ui/tutor/saving/progress/progress-store.ts';
import { skills, timeOf } from '../../../../lessons/skills/scripted-learner.ts';
import { diskThatFills } from '../disk.ts';

const PATH = '/state/progress.json';
const DAY_MS = 86_400_000;

function createDisk(): Files {
  const texts = new Map<string, string>();
  return {
    read: (path) => texts.get(path),
    save: (path, text) => void texts.set(path, text),
    rename: (from, to) => texts.set(to, texts.get(from) ?? '').delete(from),
    remove: (path) => void texts.delete(path),
    stat: (path) => (texts.has(path) ? { kind: 'file', bytes: 0, changedAtMs: 0 } : undefined),
    list: (folder) => [...texts.keys()].map((path) => path.slice(folder.length + 1)).sort(),
    asset: () => undefined,
    lessonSources: undefined,
  };
}

interface Machine {
  readonly disk: Files;
  readonly files: { isFull: boolean };
  nowMs: number;
  open(): ProgressStore;
  read(): Progress;
  json(): unknown;
  attempt(outcome: Outcome, id?: string, skill?: string): Attempt;
  /** Records one attempt on this day, in a tutor of its own. */
  play(day: number, outcome: Outcome): void;
  standing(nowMs: number, skill?: string): SkillStanding;
}

function createMachine(content?: object): Machine {
  const disk = createDisk();
  if (content) disk.save(PATH, JSON.stringify(content));
  const files = diskThatFills(disk);
  const machine: Machine = {
    disk,
    files,
    nowMs: timeOf(0),
    open: () => new ProgressStore(files, '/state', () => machine.nowMs),
    read: () => readProgress(files, '/state').progress,
    json: () => JSON.parse(disk.read(PATH) ?? ''),
    attempt: (outcome, id = `drill-${machine.nowMs}`, skill = 'services') => ({
      ...{ id, kind: 'drill', skills: [skill], minutes: 1, outcome },
      at: new Date(++machine.nowMs).toISOString(),
    }),
    play(day, outcome) {
      machine.nowMs = timeOf(day);
      machine.open().record([machine.attempt(outcome)]);
    },
    standing: (nowMs, id = 'services') =>
      standingsOf(learnerOf(machine.read(), skills, nowMs), nowMs).find(({ skill }) => skill.id === id)!,
  };
  return machine;
}

function unpacked(text: string): Progress {
  const progress = unpackProgress(text);
  if (typeof progress === 'string') throw new Error(`the progress is ${progress}`);
  return progress;
}

const exported = (progress: Progress) => unpacked(packProgress(progress));
const solved = { step: 0, done: true, unaided: [1] };

describe('a write that fails', () => {
  test('is said, and repeated without another change', () => {
    const machine = createMachine();
    const store = machine.open();
    machine.files.isFull = true;
    store.record([machine.attempt('unaided')]);
    store.save();
    expect(store.takeNotices()).toMatchObject([{ kind: 'unsaved', problem: { cause: 'full' } }]);
    machine.files.isFull = false;
    store.save();
    expect(store.takeNotices()).toEqual([{ kind: 'saved' }]);
    expect(attemptsIn(machine.read())).toHaveLength(1);
  });

  test.each(['en', 'es'] as const)('leaves a command at the exit that saves the results later: %s', (language) => {
    const machine = createMachine();
    machine.play(0, 'hint');
    const store = machine.open();
    machine.files.isFull = true;
    store.record([machine.attempt('unaided')]);
    store.changeLesson('first-look', solved);
    const [problem, , command = ''] = closeProgress(store, language);
    expect(problem).toMatch(language === 'en' ? /cannot be saved: the disk is full/ : /^No se puede guardar/);
    machine.files.isFull = false;
    machine.open().join(unpacked(command.replace('k8s-descompuesto progress import ', '')));
    expect(machine.read()).toEqual(store.progress);
  });

  test('keeps its step, and the step that a second tutor saved for another lesson', () => {
    const machine = createMachine({ version: 1, lessons: { a: { ...solved, step: 5 }, b: { ...solved, step: 5 } } });
    const [first, second] = [machine.open(), machine.open()];
    machine.files.isFull = true;
    first.changeLesson('a', { step: 1 });
    machine.files.isFull = false;
    second.changeLesson('b', { step: 2 });
    first.save();
    expect(Object.entries(machine.read().lessons).map(([id, { step }]) => `${id} ${step}`)).toEqual(['b 2', 'a 1']);
  });
});

test('results that a tutor without a lock has overwritten are written again', () => {
  const machine = createMachine();
  const store = machine.open();
  store.record([machine.attempt('unaided')]);
  machine.disk.save(PATH, JSON.stringify({ version: 1, lessons: { other: solved } }));
  store.save();
  expect([attemptsIn(machine.read()).length, machine.read().lessons]).toEqual([1, { other: solved }]);
});

describe('a damaged file', () => {
  function practised() {
    const machine = createMachine({ version: 1, lessons: { 'first-look': solved }, placed: ['a'] });
    const answers = { 'a"{': { option: ']}' } };
    for (const id of ['one', 'two', 'three']) machine.open().record([{ ...machine.attempt('hint', id), answers }]);
    return { machine, whole: machine.read(), text: machine.disk.read(PATH) ?? '' };
  }

  test.each(['', '[]', '{"version":', '\0\0\0'])('is set aside and restored from its copy: %j', (damaged) => {
    const { machine, whole } = practised();
    machine.disk.save(PATH, damaged);
    expect(machine.open().takeNotices()).toEqual([{ kind: 'damaged', keptAs: 'progress.json.damaged-1' }]);
    expect([machine.json(), machine.disk.read(`${PATH}.damaged-1`)]).toEqual([whole, damaged]);
  });

  test('without a copy gives every attempt that ends before the cut', () => {
    const { machine, text, whole } = practised();
    machine.disk.remove(`${PATH}.bak`);
    for (let length = 0; length < text.length; length++) {
      const cut = text.slice(0, length);
      machine.disk.save(PATH, cut);
      expect(attemptsIn(machine.read())).toEqual(attemptsIn(whole).slice(0, cut.split('\n      }').length - 1));
    }
  });

  test('without a copy gives the entries on both sides of a hole', () => {
    const { machine, text } = practised();
    machine.disk.remove(`${PATH}.bak`);
    machine.disk.save(PATH, text.replace('"two"', '\0\0"'));
    expect(machine.read()).toMatchObject({ lessons: { 'first-look': solved }, placed: ['a'] });
    expect(attemptsIn(machine.read()).map(({ id }) => id)).toEqual(['one', 'three']);
  });

  test('stays in its place while the disk is full', () => {
    const { machine, text, whole } = practised();
    machine.disk.save(PATH, text.slice(0, 50));
    machine.files.isFull = true;
    expect(machine.open().problem?.cause).toBe('full');
    machine.files.isFull = false;
    expect(machine.open().progress).toEqual(whole);
  });

  test('and a newer one each get a new name', () => {
    const machine = createMachine();
    for (const text of ['{', '[]', '{"version":99,"lessons":{}}']) {
      machine.disk.save(PATH, text);
      machine.open();
    }
    const endings = ['', '.bak', '.damaged-1', '.damaged-2', '.newer-1'];
    expect(machine.disk.list('/state')).toEqual(endings.map((ending) => `progress.json${ending}`));
    expect(machine.disk.read(`${PATH}.newer-1`)).toContain('99');
  });
});

test('what this version does not understand survives a new attempt, an export and two imports', () => {
  const known = { ...createMachine().attempt('unaided'), mood: 'good' };
  const attempts = [7, known, { ...known, kind: 'review' }, { ...known, outcome: 'partly' }];
  const later = {
    ...{ version: 1, theme: 'dark', placed: ['a', { id: 'b' }], explained: ['a', 3] },
    lessons: { a: { ...solved, stars: 3 }, b: { state: 'half' } },
    learner: { goal: 'cka', attempts },
  };
  const [here, there] = [createMachine(later), createMachine({ version: 1, lessons: {}, placed: [], explained: [] })];
  here.play(1, 'hint');
  there.play(2, 'wrong');
  for (let count = 0; count < 2; count++) there.open().join(exported(here.read()));
  const added = [{ outcome: 'hint' }, { outcome: 'wrong' }];
  expect(there.json()).toMatchObject({ ...later, learner: { goal: 'cka', attempts: [...attempts, ...added] } });
  expect(attemptsIn(there.read())).toHaveLength(3);
});

describe('a success from a clock that was ahead', () => {
  test('counts before the misses that were recorded after it, also when its day has come', () => {
    const machine = createMachine();
    machine.play(365, 'unaided');
    for (const day of [1, 2, 3]) machine.play(day, 'solution');
    expect(machine.standing(timeOf(3, 1))).toMatchObject({ state: 'learning', dueInDays: 1, misses: 3 });
    expect(machine.standing(timeOf(366))).toMatchObject({ state: 'due', misses: 3 });
  });

  test('does not hide the misses of the machine that imports it, however often', () => {
    const [here, there] = [createMachine(), createMachine()];
    there.play(365, 'unaided');
    there.open().changeLesson('first-service', { ...solved, finishedAt: new Date(there.nowMs).toISOString() });
    here.play(1, 'solution');
    for (const minute of [1, 2]) {
      here.nowMs = timeOf(1, minute);
      here.open().join(exported(there.read()));
    }
    expect(attemptsIn(here.read()).map(({ at }) => Date.parse(at) <= here.nowMs)).toEqual([true, true]);
    expect(Date.parse(here.read().lessons['first-service']?.finishedAt ?? '')).toBe(here.nowMs);
    expect(here.standing(here.nowMs)).toMatchObject({ dueInDays: 1, misses: 1 });
  });

  test('is due while nothing else is recorded, and takes none of the minutes of the day', () => {
    const machine = createMachine();
    for (let count = 0; count < 12; count++) machine.play(365, 'unaided');
    machine.open().record([{ ...machine.attempt('unaided'), minutes: 10 }]);
    expect(planDay(learnerOf(machine.read(), skills, timeOf(9)), timeOf(9))).toMatchObject([{ skill: 'services' }]);
  });
});

test('a miss with a clock that is years behind counts last, and the earlier proofs stay', () => {
  const machine = createMachine();
  for (const day of [1, 4]) machine.play(day, 'unaided');
  machine.play(-3_000, 'wrong');
  expect(machine.standing(timeOf(5))).toMatchObject({ state: 'due', misses: 1 });
  machine.play(5, 'unaided');
  expect(machine.standing(timeOf(5, 1)).state).toBe('solid');
});

test('of old incidents only the attempts stay', () => {
  const machine = createMachine();
  const store = machine.open();
  for (let seed = 0; seed < 105; seed++) {
    store.record([{ ...machine.attempt('unaided', `incident-${seed}-1`), kind: 'incident' }]);
    store.changeLesson(`incident-${seed}-1`, solved);
  }
  expect([Object.keys(machine.read().lessons).length, attemptsIn(machine.read()).length]).toEqual([100, 105]);
});

test('attempts, failed writes, clock jumps, imports, damage and a second tutor lose nothing, and what needed help is due within a week', () => {
  const skillIds = ['services', 'deployments'];
  const zeroOrOne = fc.constantFrom(0, 1);
  const step = fc.record({
    action: fc.constantFrom('play', 'play', 'play', 'solve', 'disk', 'wait', 'jump', 'import', 'cut', 'reopen'),
    place: zeroOrOne,
    tutor: zeroOrOne,
    skill: fc.constantFrom(...skillIds),
    outcome: fc.constantFrom<Outcome>('unaided', 'unaided', 'unaided', 'hint', 'solution', 'wrong', 'skipped'),
    amount: fc.integer({ min: -400, max: 400 }),
  });
  const property = fc.property(fc.array(step, { maxLength: 60, size: 'max' }), (steps) => {
    const places = [createMachine(), createMachine()].map((machine) => ({
      machine,
      tutors: [machine.open(), machine.open()],
      /** What this machine must have in the end: keys of attempts, and ids of solved lessons. */
      earned: new Set<string>(),
    }));
    const earnedIn = (progress: Progress) => [...attemptsIn(progress).map(keyOf), ...Object.keys(progress.lessons)];
    for (const [index, { action, amount, outcome, place, skill, tutor }] of steps.entries()) {
      const { earned, machine, tutors } = places[place]!;
      const store = tutors[tutor]!;
      if (action === 'disk') machine.files.isFull = !machine.files.isFull;
      if (action === 'wait') machine.nowMs += Math.abs(amount) * 0.25 * DAY_MS;
      if (action === 'jump') machine.nowMs += amount * DAY_MS;
      if (action === 'cut') machine.disk.save(PATH, machine.disk.read(PATH)?.slice(0, Math.abs(amount)) ?? '');
      if (action === 'reopen') store.save();
      if (action === 'reopen' && !store.problem) tutors[tutor] = machine.open();
      if (action === 'solve') {
        store.changeLesson(`lesson-${index}`, { ...solved, finishedAt: new Date(machine.nowMs).toISOString() });
        earned.add(`lesson-${index}`);
      }
      if (action === 'import') {
        const other = places[1 - place]!.machine.read();
        store.join(exported(other));
        for (const each of earnedIn(other)) earned.add(each);
      }
      if (action !== 'play') continue;
      const attempt = machine.attempt(outcome, `drill-${index}`, skill);
      store.record([attempt]);
      earned.add(keyOf(attempt));
      expect(attemptsIn(store.progress).at(-1)).toEqual(attempt);
      const standings = standingsOf(learnerOf(store.progress, skills, machine.nowMs), machine.nowMs);
      const { dueInDays, state } = standings.find((each) => each.skill.id === skill)!;
      if (outcome === 'hint' || isMiss(attempt)) expect([state === 'solid', dueInDays! <= 2]).toEqual([false, true]);
    }
    for (const { earned, machine, tutors } of places) {
      machine.files.isFull = false;
      for (const store of tutors) store.save();
      expect(earnedIn(machine.read()).sort()).toEqual([...earned].sort());
      const { attempts } = learnerOf(machine.read(), skills, machine.nowMs);
      expect(attempts.filter(({ at }) => Date.parse(at) > machine.nowMs)).toEqual([]);
      for (const skill of skillIds) {
        const { outcome = 'unaided' } = attempts.findLast((attempt) => attempt.skills.includes(skill)) ?? {};
        if (outcome !== 'unaided') expect(machine.standing(machine.nowMs, skill).dueInDays).toBeLessThanOrEqual(7);
      }
    }
  });
  fc.assert(property, { seed: 1, numRuns: 300 });
}, 60_000);
