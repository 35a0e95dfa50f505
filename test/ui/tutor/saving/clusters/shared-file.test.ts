/** Two tutors that save the same file never replace each other's work. */
import { expect, test } from 'vitest';
import { readTalk, type SavedTalk, shareTalkFile } from '../../../../../src/ui/tutor/modes/talk/player/saved-talk.ts';
import { savedMoments } from '../../../../../src/ui/tutor/saving/clusters/sandbox-files.ts';
import { shareFile } from '../../../../../src/ui/tutor/saving/clusters/shared-file.ts';
import { memoryFiles } from '../../../../support/memory-platform.ts';

function computer() {
  const files = memoryFiles();
  const told: string[] = [];
  const onCopy = (name: string) => void told.push(name);
  const copy = { directory: '/kept/sandbox', name: 'copy' };
  return {
    files,
    told,
    open: () => shareFile({ files, path: '/kept/file', copy, onCopy }),
    present: () => shareTalkFile(files, '/kept', onCopy),
    menu: () =>
      Object.fromEntries(savedMoments(files, copy.directory).map(({ name, path }) => [name, files.read(path)?.trim()])),
  };
}

test('a tutor replaces what it has read or written', () => {
  const { files, menu, open, told } = computer();
  open().save('yesterday');
  const today = open();
  today.save('one');
  today.save('two');
  expect([files.read('/kept/file'), menu(), told]).toEqual(['two', {}, []]);
});

test('each later tutor saves in one copy of its own, and is told once', () => {
  const { files, menu, open, told } = computer();
  const tutors = { a: open(), b: open(), c: open() };
  for (const round of [1, 2, 3]) for (const [name, file] of Object.entries(tutors)) file.save(`${name}${round}`);
  tutors.b.remove();
  expect([files.read('/kept/file'), menu(), told]).toEqual(['a3', { copy: 'b3', 'copy-2': 'c3' }, ['copy', 'copy-2']]);
});

test('a copy is replaced neither by another cluster nor after another tutor has saved it', () => {
  const { files, menu, open } = computer();
  const [a, b] = [open(), open()];
  a.save('a');
  b.save('first cluster');
  b.leaveCopy();
  b.save('second cluster');
  files.save('/kept/sandbox/copy-2.k8sd', 'continued in a third tab');
  b.save('second cluster, later');
  expect(Object.values(menu()).sort()).toEqual(['continued in a third tab', 'first cluster', 'second cluster, later']);
});

const talkWith = (session: string): SavedTalk => ({
  version: 1,
  lessons: ['first-look'],
  keptAtMs: 0,
  spent: {},
  lesson: 'first-look',
  progress: { beat: 1, bookmarks: [] },
  screen: [],
  session,
});

test("the talk that went on last can continue, and the other's cluster is in the sandbox", () => {
  const { files, menu, present, told } = computer();
  const [speaker, rehearsal] = [present(), present()];
  rehearsal.save(talkWith('rehearsal'));
  speaker.save(talkWith('beat 1'));
  speaker.save(talkWith('beat 2'));
  rehearsal.forget();
  expect(speaker.keepIfReplaced()).toBeUndefined();
  expect(readTalk(files, '/kept', ['first-look'], 0)?.session).toBe('beat 2');
  expect([menu(), told]).toEqual([{ talk: 'rehearsal' }, ['talk']]);
});

test('a talk that a later one has replaced keeps its cluster when it is quit', () => {
  const { menu, present } = computer();
  const first = present();
  first.save(talkWith('first'));
  present().save(talkWith('second'));
  expect([first.keepIfReplaced(), menu()]).toEqual(['talk', { talk: 'first' }]);
});
