/** The small functions that read and cut the texts of a lesson. */
import { describe, expect, test } from 'vitest';
import { bigScreenVersionOf } from '../../../src/lessons/format/lesson/big-screen.ts';
import { splitDebrief } from '../../../src/lessons/format/lesson/debrief.ts';
import { headOf, newTermsByStep } from '../../../src/lessons/format/lesson/lesson.ts';
import { minutesOf } from '../../../src/lessons/format/lesson/minutes.ts';
import { partStepsOf } from '../../../src/lessons/format/lesson/parts.ts';
import { shortVersionOf, versionsFor, withShortVersions } from '../../../src/lessons/format/lesson/short-version.ts';
import { withoutOwnNotes } from '../../../src/lessons/format/lesson/speaker-notes.ts';
import { indexLessons, relevanceIn } from '../../../src/lessons/format/search/search-index.ts';
import { pairsOf, stemOf, wordsIn } from '../../../src/lessons/format/search/search-terms.ts';
import { commandBlock, commandsIn } from '../../../src/lessons/texts/commands-in.ts';
import { beforePlaceholder, isCommand } from '../../../src/lessons/texts/commands-in-prose.ts';
import { code, literal } from '../../../src/lessons/texts/inline-markdown.ts';
import { timeOfChange } from '../../../src/lessons/texts/logged-change.ts';
import { nearest } from '../../../src/lessons/texts/nearest.ts';
import { withRepeatsFolded } from '../../../src/lessons/texts/repeats.ts';
import { matchesCommand } from '../../../src/lessons/texts/same-command.ts';
import { spokenStrip } from '../../../src/lessons/texts/strip-block.ts';
import { termsIn } from '../../../src/lessons/texts/terms.ts';
import { fakeLesson, type StepLine } from '../fake-lesson.ts';

test('commands are read back from their block, also those of several lines, but output is not', () => {
  expect(commandsIn(commandBlock(['ls', 'cat <<END\na\nEND']))).toEqual(['ls', 'cat <<END\na\nEND']);
  expect(commandBlock(['ls'])).toBe('```sh\n$ ls\n```');
  expect(commandsIn('```sh\n$ ls\n> output\n```')).toEqual(['ls']);
});

test('a code span is a command if it is whole, and may end in a placeholder', () => {
  expect(['kubectl get', 'kubectl get …', 'spec.replicas'].map(isCommand)).toEqual([true, false, false]);
  expect(['kubectl logs POD -f', 'NAME', 'ls'].map(beforePlaceholder)).toEqual(['kubectl logs ', '', undefined]);
});

test('Markdown keeps a text as it is', () => {
  expect([code('a'), code('a`b'), literal('a*\n`b*`')]).toEqual(['`a`', '``` a`b ```', 'a\\* `b*`']);
  expect(['strip all fail', 'sh'].map(spokenStrip)).toEqual(['all fail', undefined]);
});

test.each([
  ['delete pod web', 'delete … web', true],
  ['delete pod web', 'web … delete', false],
  ['delete pod', 'pod … pod', false],
  ['kubectl get po', 'get pods', true],
])('"%s" matches "%s": %s', (line, pattern, expected) => {
  expect(matchesCommand(line, pattern)).toBe(expected);
});

test.each([
  ['hin', ['hint'], 'hint'],
  ['hi', ['hit'], undefined],
  ['hint', ['hint'], undefined],
  ['pysto', ['pista'], undefined],
  ['rastor', ['restore', 'raster', 'pastor'], 'raster'],
  ['restrt', ['restarts'], 'restarts'],
  ['ATRÁS', ['atras'], 'atras'],
])('"%s" is a typo among %j of %s', (word, candidates, expected) => {
  expect(nearest(word, candidates)).toBe(expected);
});

const [A, B] = ['a'.repeat(40), 'b'.repeat(40)];

test.each([
  [
    ['x', A, B, A, B, A],
    ['x', A, B, '(2×)', A],
  ],
  [
    [A, A],
    [A, A],
  ],
  [
    [A + B, 'x'],
    [A + B, 'x'],
  ],
  [Array(11).fill('ok'), Array(11).fill('ok')],
  [Array(12).fill('ok'), ['ok', '(12×)']],
])('repeated lines are folded if they are long or many: %#', (lines, folded) => {
  expect(withRepeatsFolded(lines)).toEqual(folded);
});

test.each([
  [{ en: 'Tue 09:13 a release' }, 'Tue 09:13'],
  [{ en: 'Mon a release' }, 'Mon'],
  [{ en: 'a release' }, ''],
  [{ en: '09:13 10:00', time: '09:13' }, '09:13'],
])('the change %j has the time "%s"', (change, time) => {
  expect(timeOfChange({ es: '', ...change }, 'en')).toBe(time);
});

test.each([
  ['Open a watch on it.', ['watch']],
  ['Now watch it.', []],
  ['It has a network namespace.', ['network namespace']],
  ['Two namespaces.', ['namespace']],
  ['It does its job.', []],
  ['A Job, and `get secrets`.', ['Job', 'Secret']],
  ['Each request fails.', []],
  ['A request for memory.', ['request']],
  ['A tripod, a my-pod, a podium and a pod.', ['pod']],
  ['A tripod, a my-pod and a podium.', []],
])('"%s" has the terms %j', (text, terms) => {
  expect(termsIn(text).sort()).toEqual(terms);
});

test('a term is new at its first step, unless it is known or only in a code span', () => {
  const steps = ['A pod in `namespace`.', 'A namespace and a Job.', 'A namespace.'].map((text) => ({ id: text, text }));
  expect(newTermsByStep(fakeLesson(steps), new Set(['Job']))).toEqual([['pod'], ['namespace'], []]);
});

test('a debrief shows its first part, and how it works except in the first steps', () => {
  const [first, why, how] = ['Done.\n\n**Bold** words.', '**Why.** So.', '**How it works.** So.'];
  const splitIn = (id: string) => splitDebrief([first, why, how].join('\n\n'), { id, track: 'basics' });
  expect([splitIn('other'), splitIn('first-pod')]).toEqual([
    [[first, how], [why]],
    [[first], [why, how]],
  ]);
});

test.each<[Omit<StepLine, 'id'>, number]>([
  [{}, 1],
  [{ text: 'word '.repeat(149) }, 20],
  [{ commands: ['ls'] }, 5],
  [{ slowly: true }, 5],
  [{ ask: {} }, 4],
  [{ goals: ['a'] }, 120],
  [{ goals: ['a'], symptomOnly: true }, 60],
  [{ text: `\n\n**Why.** ${'word '.repeat(148)}` }, 19],
])('twenty steps like number %# take their minutes', (step, minutes) => {
  const steps = Array.from({ length: 20 }, (_, index) => ({ id: String(index), ...step }));
  expect(minutesOf(fakeLesson(steps, { mode: 'symptom' }))).toBe(minutes);
});

describe('a talk', () => {
  const marked = ['a', 'b', undefined].map((goal) => ({
    ...{ say: String(goal), at: '', en: '', es: '', when: [], run: [], unasked: false },
    ...{ goal, keepsOpen: goal, goals: goal === undefined ? undefined : [goal, 'kept'] },
  }));
  const steps = [
    { id: 'intro' },
    { id: 'one', goals: ['a'], commands: ['ls'] },
    { id: 'two', goals: ['b'] },
    { id: 'end' },
  ];
  const talkWith = (...short: string[]) =>
    fakeLesson(steps, {
      ...{
        minutes: 30,
        short: { minutes: 10, steps: short },
        presenter: { notes: true, checkpoints: ['intro', 'two'] },
      },
      ...{ hints: marked, weak: marked, marks: marked, solutions: [['fix']] },
    });

  test.each([
    [['one', 'end'], ['a'], [marked[0]], [], ['one', 'end']],
    [['two', 'end'], ['b'], marked.slice(1), [['fix']], ['two']],
  ])('in the short version %j keeps only what belongs to those steps', (ids, goals, kept, solutions, checkpoints) => {
    const short = shortVersionOf(talkWith(...ids))!;
    expect(short).toMatchObject({
      id: 'fake-short',
      hints: kept,
      weak: kept,
      marks: kept,
      solutions,
      presenter: { checkpoints },
    });
    expect([Object.keys(short.goals), Object.keys(short.texts.es.steps)]).toEqual([goals, ids]);
  });

  test('is found in both versions, and chosen by the time there is', () => {
    const talk = talkWith('one');
    const lessonOf = withShortVersions((id) => (id === 'fake' ? talk : undefined));
    expect(['fake', 'fake-short', 'fake-other'].map((id) => lessonOf(id)?.minutes)).toEqual([30, 10, undefined]);
    expect([20, 21].map((minutes) => versionsFor([talk], minutes)[0]?.minutes)).toEqual([10, 30]);
  });

  test('begins a part at its first step and at each checkpoint, or without any at every step', () => {
    const { steps: all } = talkWith();
    expect([partStepsOf(all, ['two']), partStepsOf(all, [])]).toEqual([
      ['intro', 'two'],
      ['intro', 'one', 'two', 'end'],
    ]);
  });

  test('shows its opening and its slides on the big screen, after the commands of their steps', () => {
    const staged = (text: object) => bigScreenVersionOf(fakeLesson(steps, {}, text)).texts.en;
    expect(staged({ opening: 'Hello' }).summary).toBe('Hello');
    expect(staged({ slides: { intro: 'A', one: 'B' } }).steps).toMatchObject({
      intro: 'A',
      one: `${commandBlock(['ls'])}\n\nB`,
    });
    const plain = talkWith();
    expect(bigScreenVersionOf(plain)).toBe(plain);
  });

  test("of a pack loses its notes but for their commands, while a built-in talk's are public", () => {
    const notes = { intro: 'Smile.', one: `Say it.\n${commandBlock(['ls'])}` };
    const notesOf = (isFromPack: boolean) =>
      withoutOwnNotes(fakeLesson(steps, { isFromPack }, { notes })).texts.es.notes;
    expect([notesOf(true), notesOf(false)]).toEqual([{ one: commandBlock(['ls']) }, notes]);
  });

  test('is listed with its commands, without their arguments', () => {
    const lesson = fakeLesson(steps, { solutions: [['kubectl get pods -o wide']], isFromPack: true, savedName: 'a' });
    expect(headOf(lesson)).toMatchObject({ commands: ['ls', 'kubectl get pods'], isFromPack: true, savedName: 'a' });
  });
});

describe('the search', () => {
  test('compares stems of the words that say something', () => {
    expect(wordsIn('Él: the x Nodos 10.244.100.1 at 6443, 42').map(stemOf)).toEqual(['nod', '6443']);
    expect([stemOf('planificador'), pairsOf(['a', 'b', 'c'])]).toEqual(['scheduler', ['ab', 'bc']]);
  });

  test('weighs a subject most, then messages and frequent words, and leaves out what is only mentioned', () => {
    const text = `${'often '.repeat(9)} once \`disk full\` \`ssh box\` \`lone\``;
    const lesson = fakeLesson([{ id: 'a', text }], { id: 'x' }, { subject: 'quorum' });
    const others = Array.from({ length: 16 }, () => fakeLesson([], { id: 'y' }));
    // A term of one lesson in 17 has the rarity ln(2 + 17 / 3), which is 2.04. Both languages have the text.
    expect(indexLessons([lesson, ...others]).terms).toEqual({
      disk: [[0, 5]],
      diskfull: [[0, 3]],
      full: [[0, 5]],
      often: [[0, 5]],
      quorum: [[0, 5]],
    });
  });

  test.each([
    ['disk', 4],
    ['disk disk', 4],
    ['disk "full"', 4],
    ['dis', 10],
    ['dis full', 3],
    ['disk full', (4 + 3 + 0.6 * 10) * Math.sqrt(3)],
    ['other', 0],
  ])('scores "%s" with %d', (query, score) => {
    const terms = { disk: [[0, 4]], diskfull: [[0, 10]], dismal: [[0, 5]], full: [[0, 3]] } as const;
    const relevance = relevanceIn(() => ({ ids: ['a'], terms }));
    relevance('a', 'full');
    expect(relevance('a', query)).toBeCloseTo(score);
  });
});
