import { expect, test } from 'vitest';
import {
  type Beat,
  freshBeatOf,
  openingHeadlineOf,
  partOf,
  partTitles,
  scriptOf,
} from '../../../../../../src/ui/tutor/modes/talk/script/beats.ts';
import { learnCommandOf } from '../../../../../../src/ui/tutor/modes/talk/script/learn-command.ts';
import { question } from '../../../../../lessons/tiny-lesson.ts';
import { freshParts, type SmallStep, smallLesson, smallScript } from '../small-lesson.ts';

/** `1 ls arrives answers 0`: the step, what it does, and its marks. */
function describeBeat(beat: Beat): string {
  const action = beat.kind === 'command' ? beat.line : beat.kind;
  const unseen = 'unseen' in beat && `(${beat.unseen})`;
  const answers = beat.question !== undefined && `answers ${beat.question}`;
  return [String(beat.step), action, unseen, 'awaits' in beat && 'awaits', beat.result, answers]
    .filter(Boolean)
    .join(' ');
}

const commands = ['ls', 'pwd'];
const prediction = { ask: question({ observeAt: 'b' }) };
const printed = { ask: question({ observeAt: 'b', shownBy: ['x'] }) };
const repair = { commands: ['ls'], goals: ['up'], solution: ['fix'], before: 'Wait.' };
const mechanism = { picture: ['path', 'close-up/etcd'] };
const explained = 'This explains it.\n\nWill it?';

test.each<[string, Record<string, SmallStep>, string[], object?]>([
  ['a text and its commands, without clear', { a: { commands: ['ls', 'clear', 'pwd'] } }, ['0 text', '0 ls', '0 pwd']],
  ['a wait after the last command', { a: { commands, waitFor: {} as never } }, ['0 text', '0 ls', '0 pwd awaits']],
  ['a wait without a command', { a: { goals: ['up'] } }, ['0 text awaits']],
  [
    'a wait after the commands of a demo',
    { a: {}, b: { commands: ['ls'] } },
    ['0 text', '1 text', '1 ls awaits'],
    { demo: {} },
  ],
  ['hidden commands', { a: { commands, offstage: true } }, ['0 text (ls,pwd)']],
  [
    'a text before hidden commands',
    { a: { commands, offstage: true, before: 'Wait.' } },
    ['0 text ahead', '0 text (ls,pwd) arrives'],
  ],
  ['a text before a step without commands', { a: { before: 'Wait.' } }, ['0 text ahead', '0 text arrives']],
  [
    'a result that comes with the last command',
    { a: { commands, before: 'Wait.' } },
    ['0 text ahead', '0 ls ahead', '0 pwd arrives'],
  ],
  ...['# Title', 'Look.\n\n- a list'].map((text): [string, Record<string, SmallStep>, string[]] => [
    `a screen after the command for ${JSON.stringify(text)}`,
    { a: { commands: ['ls'], before: 'Wait.', text } },
    ['0 text ahead', '0 ls arrives', '0 text'],
  ]),
  [
    'no text before a command that is typed at once, except for the title',
    { a: { commands: ['ls'], typesAtOnce: true }, b: { commands: ['pwd'], typesAtOnce: true } },
    ['0 text', '0 ls', '1 pwd'],
  ],
  [
    'a vote after a command that is typed at once',
    { a: {}, b: { commands: ['ls'], typesAtOnce: true, ask: question() } },
    ['0 text', '1 ls', '1 text', '1 answer answers 1'],
  ],
  [
    'a verdict with the last command',
    { a: prediction, b: { commands } },
    ['0 text', '1 text ahead', '1 ls ahead', '1 pwd arrives answers 0'],
  ],
  [
    'a screen for each answer in a step that asks too',
    { a: prediction, b: { ask: question() } },
    ['0 text', '1 text', '1 answer answers 0', '1 answer answers 1'],
  ],
  [
    'a verdict with the command before a repair',
    { a: printed, b: repair },
    ['0 text', '1 text ahead', '1 ls ahead answers 0', '1 fix awaits arrives'],
  ],
  [
    'a verdict with the repair if nothing is printed',
    { a: prediction, b: repair },
    ['0 text', '1 text ahead', '1 ls ahead', '1 fix awaits arrives answers 0'],
  ],
  [
    'a verdict with the repair if no text stands before it',
    { a: printed, b: { commands: ['ls'], goals: ['up'], solution: ['fix'] } },
    ['0 text', '1 text ahead', '1 ls ahead', '1 fix awaits arrives answers 0'],
  ],
  [
    'an explanation with the earlier answer before the next vote',
    { a: { ...prediction, text: 'Will it?' }, b: { ask: question(), text: explained, commands: ['ls'] } },
    ['0 text', '1 text ahead', '1 ls ahead', '1 answer answers 0', '1 text arrives', '1 answer answers 1'],
    mechanism,
  ],
  ['no explanation without a mechanism', { a: { ask: question(), text: explained } }, ['0 text', '0 answer answers 0']],
  ['no explanation without a question', { a: { text: explained } }, ['0 text'], mechanism],
  [
    'its own text instead of an explanation',
    { a: { ask: question(), text: explained, before: 'Wait.', commands: ['ls'] } },
    ['0 text ahead', '0 ls arrives', '0 text', '0 answer answers 0'],
    mechanism,
  ],
])('the beats have %s', (_, steps, beats, more = {}) => {
  expect(smallScript(steps, more).beats.map(describeBeat)).toEqual(beats);
});

const steps = { a: { commands }, b: {}, c: { commands: ['ls'], text: 'The `last` *one*. More.' } };

test('parts begin at the checkpoints, or without any at each step', () => {
  const script = smallScript(steps, { presenter: { checkpoints: ['c'] } });
  expect([script.checkpoints, smallScript(steps).checkpoints]).toEqual([
    [0, 4],
    [0, 3, 4],
  ]);
  expect([0, 3, 4, 5].map((beat) => partOf(script, beat))).toEqual([0, 0, 1, 1]);
});

test.each([
  [freshParts('c'), 4],
  [freshParts(), 0],
  [{ presenter: { checkpoints: ['c'] } }, 0],
])('with %j, the last beat builds on beat %i', (more, first) => {
  expect(freshBeatOf(smallScript(steps, more), 5)).toBe(first);
});

test("a part has its own name, its first headline, or the lesson's title", () => {
  const lesson = smallLesson({ ...steps, b: { text: '- a list' } });
  const texts = { ...lesson.texts, en: { ...lesson.texts.en, parts: { a: 'Named' } } };
  expect(partTitles(scriptOf({ ...lesson, texts }, 'en'), 'en')).toEqual(['Named', 'Small', 'The last one.']);
});

test('a beat begins with the text before its result, and a vote with its question', () => {
  const lesson = smallLesson({ a: { before: 'Wait.', ask: question(), text: 'Look. Will it?' } });
  const beat = { kind: 'text', step: 0 } as const;
  expect([{ ...beat, result: 'ahead' } as const, beat].map((each) => openingHeadlineOf(lesson, each, 'en'))).toEqual([
    'Wait.',
    'Will it?',
  ]);
});

test.each([
  [{}, 'small'],
  [{ isFromPack: true }, 'small --lessons /lessons/small'],
  [{ demo: { file: '/home/ana/--talk.MD' } }, 'talk.MD'],
  [{ demo: { file: 'run.sh', subfolder: 'two' } }, 'two/run.sh.md'],
])('the audience opens a lesson with %j as %s', (more, words) => {
  expect(learnCommandOf(smallLesson({}, more))).toBe(`npx k8s-descompuesto learn ${words}`);
});
