import { expect, test } from 'vitest';
import { Folding, type FoldingHost, latestOutputOf } from '../../../../../src/ui/tutor/prompt/shell/folding.ts';
import { addNote, createScrollback, type Note, print } from '../../../../../src/ui/tutor/prompt/shell/scrollback.ts';

const note: Note = { tone: 'info', markdown: 'Look.' };
const output = ['$ ls', 'a', ''];

function open(host: Partial<FoldingHost> = {}) {
  const scrollback = { ...createScrollback(), lines: ['earlier', ...output], enteredAt: 1 };
  const terminal = { isBusy: false, isWaiting: false, scrollback };
  const folding = new Folding({
    shell: () => ({ terminal, tell: (told) => addNote(scrollback, told) }),
    textTurn: () => 1,
    stepIndex: () => 0,
    hasRoomFor: () => true,
    isBriefing: () => false,
    endBriefing: () => {},
    redraw: () => {},
    ...host,
  });
  return { folding, terminal, scrollback, latest: () => latestOutputOf(scrollback, 1) };
}

test('the latest output is that of the last command, until the learner turns to the text', () => {
  const { folding, latest, scrollback } = open();
  folding.makeRoomForLastCommand();
  expect([latest(), latestOutputOf(scrollback, 2), latestOutputOf(undefined, undefined)]).toEqual([output, [], []]);
});

test('notes stand alone, join the output that is being read, and wait while a command runs', () => {
  const { folding, latest, terminal } = open();
  terminal.isBusy = true;
  folding.makeRoomFor([note]);
  expect(latest()).toEqual([]);
  terminal.isBusy = false;
  folding.makeRoomFor([note]);
  expect(latest()).toEqual([note]);
  folding.makeRoomFor([note]);
  expect(latest()).toEqual(output);
});

test('a reply is printed, but takes no room while a lesson opens', () => {
  const { folding, scrollback } = open({ textTurn: () => undefined });
  folding.reply(note);
  expect([scrollback.lines.at(-2), scrollback.latest]).toEqual([note, undefined]);
});

test.each([
  [true, true, false],
  [true, false, true],
  [false, false, false],
])('in a briefing: %s, with room: %s, the output ends the briefing: %s', (isBriefing, hasRoom, ends) => {
  let hasEnded = false;
  const endBriefing = () => {
    hasEnded = true;
  };
  const { folding } = open({ isBriefing: () => isBriefing, hasRoomFor: () => hasRoom, endBriefing });
  folding.makeRoomForLastCommand();
  expect([hasEnded, folding.hidesText()]).toEqual([ends, !hasRoom]);
});

test('only a slow command gets room while it runs, and that room only grows', () => {
  const { folding, latest, scrollback, terminal } = open();
  const follow = (isWaiting: boolean, lines: string[]) => {
    Object.assign(terminal, { isBusy: true, isWaiting });
    scrollback.lines = ['earlier', ...lines];
    folding.followOutput();
    return latest().join('');
  };
  const seen = [follow(false, ['a']), follow(true, ['a', 'b']), follow(true, ['c', 'd']), follow(true, ['e'])];
  expect(seen).toEqual(['', 'ab', 'ab', 'ab']);
  expect([follow(false, ['f']), follow(true, ['f'])]).toEqual(['ab', 'f']);
});

test('a long output is cut to 300 lines, and a cleared one frees its room when the command has ended', () => {
  const { folding, latest, scrollback, terminal } = open();
  print(scrollback, 'line\n'.repeat(400));
  folding.makeRoomForLastCommand();
  const lengthAfter = (isBusy: boolean, printed: string) => {
    terminal.isBusy = isBusy;
    print(scrollback, printed);
    folding.followOutput();
    return latest().length;
  };
  expect([lengthAfter(false, ''), lengthAfter(true, '\x1bc'), lengthAfter(false, '')]).toEqual([300, 300, 0]);
});
