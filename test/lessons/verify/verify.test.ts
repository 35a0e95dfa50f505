/** What `verify` finds in small lessons. */
import { describe, expect, test } from 'vitest';
import type { WrittenLesson } from '../../../src/lessons/format/lesson/lesson.ts';
import { prepare } from '../../../src/lessons/start/prepare.ts';
import { proveReading } from '../../../src/lessons/verify/prove-reading.ts';
import type { CheckResult } from '../../../src/lessons/verify/proving.ts';
import { proofOf, runTrial, trialsOf } from '../../../src/lessons/verify/verify.ts';
import { bareLesson, block, exists } from './bare-lesson.ts';

const lineOf = ({ detail, lang, name, ok, warning }: CheckResult) =>
  `${ok ? '' : 'FAILS '}${name}${lang && ` (${lang})`}${detail && `: ${detail}`}${warning ? ` WARNS ${warning}` : ''}`;

async function checksOf({ lesson }: { lesson: WrittenLesson }, withTexts = true) {
  return (await runTrial({ lesson, seed: 1, withTexts })).map(lineOf);
}

const failures = (checks: string[]) => checks.filter((line) => line.startsWith('FAILS'));
const goal = (name: string) => ({ ...exists(name), stableFor: '0s' });
const task = { steps: [{ id: 'fix', goals: ['done'] }], goals: { done: goal('done') }, solutions: [['touch done']] };
const talk = { solutions: [['true']] };
const OPEN = ['broken at the start', 'doing nothing does not pass'];
const question = (fields: object) => ({ options: ['yes', 'no'], answer: 'yes', ...fields });
const OPTIONS = '- **yes**: Yes\n- **no**: No\nWell?';

test('only the first seed checks the texts and the laws', () => {
  const { lesson } = bareLesson({ ...task, world: { seed: 7 } });
  const trials = (...given: [number | number[], boolean?]) =>
    trialsOf(lesson, ...given).map(({ seed, withLaws, withTexts }) => [seed, withTexts, withLaws]);
  expect(trials(2, true)).toEqual([
    [7, true, true],
    [8, false, false],
  ]);
  expect(trials([3])).toEqual([[3, true, false]]);
});

test('one failed check fails the proof', () => {
  const checks = [true, false].map((ok) => ({ name: '', lang: '' as const, detail: '', seed: 1, ok }));
  expect([proofOf({ id: 'a' }, checks).ok, proofOf({ id: 'a' }, checks.slice(0, 1)).ok]).toEqual([false, true]);
});

test('a cluster that does not start is the only check', async () => {
  expect(await checksOf(bareLesson({ ...task, world: { cluster: 'tiny' } }))).toEqual([
    "FAILS starts: mine: world.cluster: there is no cluster 'tiny'",
  ]);
});

describe('a task', () => {
  test('has solutions that pass and decoys that do not', async () => {
    const lesson = bareLesson({
      ...task,
      solutions: [['touch done'], ['cat nope']],
      decoys: [['true'], ['touch done']],
    });
    expect(await checksOf(lesson)).toEqual([
      ...OPEN,
      'solution 1 passes',
      expect.stringMatching(/^FAILS solution 2 passes: done: .*; cat nope: cat: nope: No such file.* \(exit 1\)$/),
      'decoy 1 does not pass',
      'FAILS decoy 2 does not pass: touch done',
      'solution 1 takes no short cut',
      'solution 1 holds after a restart',
    ]);
    expect(await checksOf(bareLesson(task), false)).toEqual([...OPEN, 'solution 1 passes']);
  });

  test('is not solved at its start', async () => {
    expect(failures(await checksOf(bareLesson({ ...task, world: { breaks: [{ run: 'touch done' }] } })))).toEqual([
      expect.stringContaining('broken at the start: every goal is met although nobody repaired anything'),
      'FAILS doing nothing does not pass: after 120 s every goal is met, and nobody has done anything',
    ]);
  });

  test('refuses a forbidden short cut in a solution and in a weak fix, and such a decoy does not pass', async () => {
    const weak = [{ say: 'crude', when: [{ run: 'echo' }], run: ['echo > done'] }];
    const lesson = bareLesson({ ...task, weak, forbid: [{ deleted: 'pod/web' }], decoys: task.solutions });
    expect(failures(await checksOf(lesson))).toEqual([
      expect.stringMatching(/^FAILS solution 1 passes: The pod web is gone/),
      expect.stringMatching(/^FAILS weak fix crude passes: The pod web is gone/),
    ]);
  });

  test('gives a weak fix its remark, and a solution none', async () => {
    const weak = [
      { say: 'crude', when: [{ run: 'echo' }], run: ['echo > done'] },
      { say: 'lost', when: [{ run: 'never' }], run: ['false'] },
    ];
    const lesson = bareLesson({ ...task, weak, solutions: [['touch done'], ['echo > done'], ['true']] });
    expect((await checksOf(lesson, false)).slice(2)).toEqual([
      'solution 1 passes',
      'solution 1 needs no remark',
      'solution 2 passes',
      'FAILS solution 2 needs no remark: crude',
      expect.stringMatching(/^FAILS solution 3 passes/),
      'weak fix crude passes',
      'weak fix crude brings its remark',
      expect.stringMatching(/^FAILS weak fix lost passes: done: .*; false: {2}\(exit 1\)$/),
      'FAILS weak fix lost brings its remark: brings none',
    ]);
  });

  test('keeps its goal open after a weak fix that says so', async () => {
    const keeping = (say: string, run: string) => ({ say, when: [exists(say)], keepsOpen: 'done', run: [run] });
    const weak = [keeping('a', 'touch done a'), keeping('b', 'touch done'), keeping('c', 'touch done a c')];
    expect((await checksOf(bareLesson({ ...task, weak }), false)).slice(4)).toEqual([
      'weak fix a brings its remark',
      'weak fix a does not pass',
      'FAILS weak fix b brings its remark: every goal is met; ',
      'FAILS weak fix b does not pass: touch done',
      'FAILS weak fix c brings its remark: done: kept open by weak fix a; ',
      'weak fix c does not pass',
    ]);
  });

  test.each([
    ['ls done', 'the command of success shows the repair'],
    ['echo a', 'FAILS the command of success shows the repair: echo a: prints the same before and after the repair'],
  ])('has the command of success %s checked after its first solution', async (command, check) => {
    const lesson = bareLesson({ ...task, solutions: [['touch done'], ['touch done']] }, { success: block(command) });
    expect((await checksOf(lesson, false)).slice(2)).toEqual(['solution 1 passes', check, 'solution 2 passes']);
  });

  test('may need the commands of the steps before it', async () => {
    const fields = { ...task, steps: [{ id: 'first' }, ...task.steps], solutions: [['cp draft done']] };
    expect(failures(await checksOf(bareLesson(fields, { first: block('touch draft') }), false))).toEqual([]);
    expect(failures(await checksOf(bareLesson(fields, { first: block('touch other') }), false))).toEqual([
      expect.stringMatching(/^FAILS solution 1 passes: .*cp draft done/),
    ]);
  });
});

describe('steps with solutions', () => {
  const steps = [
    { id: 'one', goals: ['a'], solution: ['touch ~/a'] },
    { id: 'move' },
    { id: 'two', goals: ['b'], solution: ['cp ../a ../$NAME'], decoys: [['touch b'], ['touch ../$NAME']] },
    { id: 'end' },
  ];
  const goals = { a: goal('a'), b: goal('b') };

  test('build on each other in one shell, whose directory and variables a copy has too', async () => {
    const texts = { move: block('mkdir sub', 'cd sub', 'NAME=b'), end: block('cat ../b'), success: block('ls ~/b') };
    expect(await checksOf(bareLesson({ steps, goals }, texts), false)).toEqual([
      ...[...OPEN, 'solution 1 passes'].map((name) => `step one: ${name}`),
      ...[...OPEN, 'solution 1 passes', 'the command of success shows the repair'].map((name) => `step two: ${name}`),
      'step two: decoy 1 does not pass',
      'FAILS step two: decoy 2 does not pass: touch ../$NAME',
    ]);
  });

  test.each([
    [
      ['mkdir d', 'touch a'],
      ['step one: solution 1 passes', 'step one: solution 2 passes'],
    ],
    [['mkdir d'], [expect.stringMatching(/^FAILS step one: solution 1 passes/)]],
    [['touch a'], ['step one: solution 1 passes']],
  ])('try the solution %j again after the whole text only if it repeats a part of it', async (solution, checks) => {
    const fields = { steps: [{ id: 'one', goals: ['a'], solution }], goals: { a: goal('a') } };
    expect((await checksOf(bareLesson(fields, { one: block('mkdir d') }), false)).slice(2)).toEqual(checks);
  });

  test('run the commands of hints, steps and notes in their places, also repeated ones', async () => {
    const fields = { steps: steps.slice(0, 2), goals: { a: goals.a }, hints: [{ say: 'look' }] };
    const texts = { one: block('ls'), 'hint look': block('pwd'), move: block('ls'), 'notes move': block('id') };
    const checks = await checksOf(bareLesson(fields, texts));
    expect(checks.flatMap((line) => /^command in the text runs \(en\): (.*)/.exec(line)?.[1] ?? [])).toEqual([
      ...['pwd', 'ls', 'touch ~/a', 'ls', 'id'],
    ]);
  });
});

describe('the texts', () => {
  test.each([
    [{ steps: [{ id: 'fix', goals: ['done'], solution: ['touch done'] }], solutions: [] }, true],
    [{ steps: task.steps }, false],
  ])('go on after a solution has taken effect only if they build on it (%#)', async (fields, hasWaited) => {
    const steps = [...fields.steps, { id: 'look', ask: question({ evidence: ['waited'] }) }];
    const world = { breaks: [{ run: 'date +%s > began' }] };
    const look = `${OPTIONS}\n${block('[ $(($(date +%s) - $(cat began))) -ge 30 ] && echo waited')}`;
    const goals = { done: { ...exists('done'), stableFor: '30s' } };
    const checks = await checksOf(bareLesson({ ...task, ...fields, goals, steps, world }, { look }), false);
    expect(checks.includes('evidence for look can be seen (en)')).toBe(hasWaited);
  });

  test('have commands that exist and are well-formed, although they may fail', async () => {
    const one = block('false', 'nosuch', 'echo unknown flag', 'echo unknown flag; false', 'false');
    const lesson = bareLesson({ ...talk, steps: [{ id: 'one' }] }, { one });
    expect(await checksOf(lesson)).toEqual([
      'solution 1 passes',
      'command in the text runs (en): false',
      expect.stringMatching(/^FAILS command in the text runs \(en\): nosuch: .*command not found$/),
      'command in the text runs (en): echo unknown flag',
      'FAILS command in the text runs (en): echo unknown flag; false: unknown flag',
    ]);
    expect(await checksOf(lesson, false)).toEqual(['solution 1 passes']);
  });

  test('run in Spanish too if its commands differ', async () => {
    const spanish = { 'es.md': `# Mía\n## one\n${block('echo hola')}` };
    expect(
      (await checksOf(bareLesson({ ...talk, steps: [{ id: 'one' }] }, { one: block('echo hi') }, spanish))).slice(1),
    ).toEqual(['command in the text runs (en): echo hi', 'command in the text runs (es): echo hola']);
  });

  test('print the evidence before its question, or in a solution', async () => {
    const asking = (id: string, word: string) => ({ id, ask: question({ evidence: [word] }) });
    const steps = [asking('a', 'early'), asking('b', 'late'), asking('c', 'solved'), { id: 'end' }];
    const texts = { a: `${OPTIONS}\n${block('echo early')}`, b: OPTIONS, c: OPTIONS, end: block('echo late') };
    expect((await checksOf(bareLesson({ steps, solutions: [['echo solved']] }, texts), false)).slice(1)).toEqual([
      'evidence for a can be seen (en)',
      'FAILS evidence for b can be seen (en): no command of the texts up to this step, nor of a solution, prints late',
      'evidence for c can be seen (en)',
    ]);
  });

  test.each([
    ['before', false],
    ['between', true],
    ['then', true],
    ['after', false],
  ])('show the outcome of a prediction with the word %s: %s', async (word, isShown) => {
    const ask = question({ shownBy: [word], observeAt: 'then' });
    const steps = [{ id: 'before' }, { id: 'guess', ask }, { id: 'between' }, { id: 'then' }, { id: 'after' }];
    const texts = { ...Object.fromEntries(steps.map(({ id }) => [id, block(`echo ${id}`)])), guess: OPTIONS };
    const { lesson } = bareLesson({ ...talk, steps }, texts);
    const [name, reading] = ['how guess went can be seen (en)', 'step then: it shows how guess went'];
    expect((await checksOf({ lesson }, false)).slice(1)).toEqual([
      isShown ? name : `FAILS ${name}: no command after it, up to then, prints ${word}`,
    ]);
    expect((await proveReading(lesson, await prepare(lesson), 0)).map(lineOf)).toEqual([
      isShown ? reading : `FAILS ${reading}: no command prints ${word}`,
    ]);
  });

  test('create what they declare', async () => {
    const steps = [{ id: 'one' }, { id: 'two', creates: ['pod/web'] }];
    expect((await checksOf(bareLesson({ ...talk, steps }), false)).slice(1)).toEqual([
      'FAILS pod/web is created by its step: it exists from the start, or not even afterwards',
    ]);
  });

  test('name pictures that exist, and a pack gets only a warning', async () => {
    const steps = [
      { id: 'one', slowly: true },
      { id: 'two', slowly: true, picture: ['close-up/etcd', 'chart/nope'] },
    ];
    const { lesson } = bareLesson({ ...talk, steps });
    expect((await checksOf({ lesson })).slice(1)).toEqual([
      expect.stringMatching(/^FAILS picture chart\/nope: there is no such picture/),
      'FAILS step one: slowly: it has no effect; add a close-up or a chart to the picture',
    ]);
    expect((await checksOf({ lesson: { ...lesson, isFromPack: true } })).slice(1)).toEqual([
      expect.stringMatching(/^picture chart\/nope WARNS there is no such picture/),
      expect.stringMatching(/^step one: slowly WARNS it has no effect/),
    ]);
    expect(await checksOf({ lesson }, false)).toEqual(['solution 1 passes']);
  });
});

describe('a reader', () => {
  const premises = { there: exists('there'), gone: { not: [exists('there')] } };

  test('finds the premise of each step, also after each command if the next step shares it', async () => {
    const steps = [{ id: 'a', premise: 'gone' }, ...['b', 'c', 'd'].map((id) => ({ id, premise: 'there' }))];
    const texts = { a: block('touch there'), b: block('ls'), c: block('rm there') };
    expect((await checksOf(bareLesson({ ...talk, steps, premises }, texts), false)).slice(1)).toEqual([
      ...['a', 'b', 'c'].map((id) => `step ${id}: its premise holds`),
      'FAILS step c: a premise that the next step shares lasts: there is false after rm there',
      'FAILS step d: its premise holds: there is false when the step opens',
    ]);
  });

  test.each([
    [false, 'FAILS step a: its premise holds: young is false after 60 s of reading'],
    [true, 'step a: its premise holds'],
  ])('lets time pass unless the step holds the clock: %s', async (holdClock, check) => {
    const young = { succeeds: '[ $(date +%s) -lt $(cat limit) ]' };
    const world = { breaks: [{ run: 'echo $(($(date +%s) + 30)) > limit' }] };
    const { lesson } = bareLesson({
      ...talk,
      world,
      premises: { young },
      steps: [{ id: 'a', premise: 'young', holdClock }],
    });
    expect((await proveReading(lesson, await prepare(lesson), 60)).map(lineOf)).toEqual([check]);
  });

  test('finds each task open, unless waiting solves it, and stops at one that fails', async () => {
    const solutions = { a: 'touch a b c', b: 'true', c: 'sleep 1', d: 'true', e: 'touch e' };
    const steps = Object.entries(solutions).map(([id, line]) => ({ id, goals: [id], solution: [line] }));
    const goals = Object.fromEntries(steps.map(({ id }) => [id, { ...exists(id), stableFor: '2s' }]));
    const { lesson } = bareLesson({ steps, goals });
    const [waits, works] = ['its task waits for the learner', 'its solution works after the earlier steps'];
    expect((await proveReading(lesson, await prepare(lesson), 0)).map(lineOf)).toEqual([
      `step a: ${waits}`,
      `step a: ${works}`,
      `FAILS step b: ${waits}: its goals are met already`,
      `step b: ${works}`,
      `step c: ${works}`,
      `step d: ${waits}`,
      `FAILS step d: ${works}: its goals are not met`,
    ]);
  });
});

test('a goal that is met only for a moment leaves its task open, and a premise may recover after a command', async () => {
  const goals = { done: { succeeds: '[ -f done ] || [ $(date +%s) -lt $(cat limit) ]', stableFor: '5s' } };
  const premises = { calm: { succeeds: '[ $(date +%s) -ge $(cat busy || echo 0) ]' } };
  const steps = [
    { id: 'fix', goals: ['done'] },
    { id: 'a', premise: 'calm' },
    { id: 'b', premise: 'calm' },
  ];
  const fields = { ...task, goals, premises, steps, world: { breaks: [{ run: 'echo $(($(date +%s) + 3)) > limit' }] } };
  const lesson = bareLesson(fields, { a: block('echo $(($(date +%s) + 2)) > busy') });
  expect((await checksOf(lesson, false)).filter((line) => line.includes('step '))).toEqual([
    'step fix: its task waits for the learner',
    'step fix: its solution works after the earlier steps',
    'step a: its premise holds',
    'step b: its premise holds',
  ]);
});

describe('a presenter', () => {
  const waits = (id: string, file: string) => ({ id, waitFor: exists(file) });
  const presented = async (fields: Parameters<typeof bareLesson>[0], texts: Record<string, string>) =>
    (await checksOf(bareLesson({ ...talk, ...fields }, texts))).filter((line) => line.includes('presented'));
  const [before, after] = ['waitFor is false before it', 'what it waits for comes true'];

  test('waits only for what its step brings, and stops where that does not come', async () => {
    const steps = [waits('a', 'x'), { id: 'plain' }, waits('b', 'x'), waits('c', 'y'), waits('d', 'x')];
    expect(await presented({ steps }, { a: block('touch x') })).toEqual([
      `presented, step a: ${before}`,
      `presented, step a: ${after}`,
      `FAILS presented, step b: ${before}: it holds already`,
      `presented, step b: ${after}`,
      `presented, step c: ${before}`,
      expect.stringMatching(/^FAILS presented, step c: what it waits for comes true: .*\/root\/y/),
    ]);
  });

  test.each([false, true])('begins each part afresh only if the lesson says so: %s', async (freshParts) => {
    const fields = { steps: [waits('a', 'x'), waits('b', 'x')], presenter: { checkpoints: ['b'], freshParts } };
    const checks = await presented(fields, { a: block('touch x'), b: block('echo > x') });
    expect(checks.slice(2)).toEqual([
      freshParts ? `presented, step b: ${before}` : `FAILS presented, step b: ${before}: it holds already`,
      `presented, step b: ${after}`,
    ]);
  });

  test.each([
    [['a', 'b'], []],
    [['b'], [`presented in short, step b: ${before}`, `presented in short, step b: ${after}`]],
  ])('plays the short version %j only if it does something else', async (kept, checks) => {
    const fields = { steps: [{ id: 'a' }, { id: 'words' }, waits('b', 'x')], short: { minutes: 1, steps: kept } };
    expect((await presented(fields, { a: block('ls'), b: block('touch x') })).slice(2)).toEqual(checks);
  });
});

describe('a project', () => {
  const stage = (id: string, more = {}) => ({ id, stage: { trial: [{ run: `grep -q ${id} a.txt` }], ...more } });
  const project = (second: string, more = {}) =>
    bareLesson(
      { project: { start: 'true' }, steps: [stage('one'), stage('two', more)] },
      {},
      { 'one/solution/a.txt': 'one', 'two/solution/a.txt': second },
    );
  const FAILED = 'A command of the trial ended with status 1.';

  test('has its right and wrong answers tried, and a wrong one may fail an earlier trial', async () => {
    const answers = {
      right: ['echo two > a.txt', 'echo > a.txt', 'cat nope'],
      wrong: ['echo two > a.txt', 'echo >> a.txt'],
    };
    expect((await checksOf(project('one two', answers))).slice(2)).toEqual([
      'stage two: its solution passes all trials so far',
      'stage two: the files from before fail',
      'stage two: right answer 1 passes',
      `FAILS stage two: right answer 2 passes: trial two: ${FAILED}`,
      'FAILS stage two: right answer 3 edits the solution: cat: nope: No such file or directory (exit 1)',
      'stage two: wrong answer 1 fails',
      'FAILS stage two: wrong answer 2 fails: it passes',
    ]);
  });

  test('meets the earlier trials only in the whole proof', async () => {
    expect(await checksOf(project('two'), false)).toEqual([
      'stage one: its solution passes',
      'stage two: its solution passes',
    ]);
    expect(failures(await checksOf(project('two')))).toEqual([
      `FAILS stage two: its solution passes all trials so far: trial one: ${FAILED}`,
    ]);
  });

  test('fails to start if a trial has a fault that cannot be injected', async () => {
    const trial = [{ fault: { kind: 'power', host: 'nowhere' } }];
    expect((await checksOf(project('two', { trial }), false)).slice(1)).toEqual([
      expect.stringMatching(/^FAILS starts: the fault power cannot be injected/),
    ]);
  });
});
