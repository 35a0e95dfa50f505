import { expect, test } from 'vitest';
import { keepRehearsal, readBoard, rehearsalOf } from '../../../../../src/ui/tutor/modes/talk/notes/board.ts';
import { SpeakerNotes } from '../../../../../src/ui/tutor/modes/talk/speaker-notes.ts';
import { question } from '../../../../lessons/tiny-lesson.ts';
import { memoryFiles, memoryPlatform } from '../../../../support/memory-platform.ts';
import { smallScript } from './small-lesson.ts';

/** Its beats: a text, `ls`, a vote, a second vote, and the two answers. */
const script = smallScript({
  a: { commands: ['ls'], notes: 'Say hello.' },
  b: { ask: question({ answer: 'no', observeAt: 'c' }), text: 'Will it?' },
  c: { ask: question({ answer: 'no' }), text: '- a list' },
});
const BOARD = '/state/presentation.json';

function giveTalk(files = memoryFiles()) {
  const state = { language: 'en', lesson: { question: { options: [{ id: 'yes' }, { id: 'no', text: 'No' }] } } };
  let nowMs = 0;
  const talk = {
    directory: '/state',
    now: () => nowMs,
    lessonOf: (id: string) => (id ? { ...script.lesson, id } : undefined),
  };
  const notes = new SpeakerNotes({ state } as never, talk as never, { ...memoryPlatform(), files } as never);
  const board = () => readBoard(files, '/state');
  const show = (beat: number, seconds = 0, program = ['small']) => {
    nowMs = seconds * 1_000;
    notes.showBeat(script, beat, program);
    return board();
  };
  return { board, files, notes, show };
}

test('the board says what the next key shows', () => {
  const { show } = giveTalk();
  expect(script.beats.map((_, beat) => show(beat)?.next)).toEqual([
    '$ ls',
    'Will it?',
    'Small',
    'the answer to the prediction',
    'the answer, when the room has voted',
    'the end',
  ]);
  expect(show(5, 0, ['small', 'other'])?.next).toBe('next lesson: Small');
});

test('the board has the notes or the answer and the text, and a remark until the next beat', () => {
  const { board, notes, show } = giveTalk();
  notes.showAudience({ followers: 2 });
  expect(board()).toBeUndefined();
  show(0);
  notes.remark('Mind.');
  expect([show(0)?.notes, show(1)?.notes, show(2)?.notes]).toEqual([
    '> Mind.\n\nSay hello.',
    'Say hello.',
    '**Answer: 2**, No\n\nWill it?',
  ]);
  expect(board()).toMatchObject({ step: 1, stepCount: 3, beat: 2, beatCount: 6, room: { followers: 2 } });
});

test('a talk that reaches its last beat is the plan of the next talk, but not its own', () => {
  const { files, show } = giveTalk();
  expect(show(0, 5)?.startedAtMs).toBeUndefined();
  show(1, 10);
  show(2, 20);
  show(1, 25);
  expect(show(0, 27)).toMatchObject({ startedAtMs: 10_000, stepAtMs: 25_000, stepSeconds: 10 });
  expect(rehearsalOf(files, '/state', 'small')).toEqual([]);
  show(5, 30);
  expect(show(5, 33)?.plan).toBeUndefined();
  expect(giveTalk(files).show(2)?.plan).toEqual({
    beforeSeconds: 15,
    stepSeconds: 5,
    totalSeconds: 23,
    isStretched: false,
  });
});

test('a talk that is only clicked through is no rehearsal', () => {
  const { files, show } = giveTalk();
  show(5);
  expect(files.list('/state')).toEqual(['presentation.json']);
});

test.each([
  [1, undefined],
  [2, 2],
])('closing a talk leaves of the board of process %i: %s', (pid, left) => {
  const { board, files, notes, show } = giveTalk();
  files.save(BOARD, JSON.stringify({ ...show(0), pid }));
  notes.close();
  expect(board()?.pid).toBe(left);
});

test.each([{ version: 1 }, { next: 1 }, { beat: '1' }, null, 'text'])('a board with %j is not read', (change) => {
  const { board, files, show } = giveTalk();
  files.save(BOARD, JSON.stringify(change instanceof Object ? { ...show(0), ...change } : change));
  expect(board()).toBeUndefined();
});

test.each([
  ['{"a": [1], "b": [1, "2"]}', [1], []],
  ['null', [], []],
  ['{"a": [1', [], ['rehearsals.json.damaged-1']],
])('a rehearsal is added to the file %s', (text, kept, aside) => {
  const files = memoryFiles();
  files.save('/state/rehearsals.json', text);
  keepRehearsal(files, '/state', 'c', [3]);
  expect(['a', 'b', 'c'].map((id) => rehearsalOf(files, '/state', id))).toEqual([kept, [], [3]]);
  expect(files.list('/state')).toEqual(['rehearsals.json', ...aside]);
});
