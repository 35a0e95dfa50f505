/** Lessons in folders that are in memory: how they are found, opened and reloaded. */
import { afterEach, expect, test, vi } from 'vitest';
import { lessonAssets } from '../../../../src/lessons/format/load/build-output.ts';
import { loadLibrary } from '../../../../src/lessons/format/load/library.ts';
import { loadLessons } from '../../../../src/lessons/format/load/load.ts';
import { openLessons, projectsIn } from '../../../../src/lessons/format/load/open-lessons.ts';
import { watchLesson } from '../../../../src/lessons/format/load/watch.ts';
import { emptyWorld } from '../../../../src/lessons/format/task/task.ts';
import { addNewFiles } from '../../../../src/lessons/start/new-files.ts';
import { memoryFiles } from '../../../support/memory-platform.ts';
import { plainWorld } from '../../../support/plain-world.ts';
import { fakeLesson } from '../../fake-lesson.ts';

afterEach(() => vi.useRealTimers());

const yamlOf = (id: string, track = 'tour', more = '') =>
  `id: ${id}\ntrack: ${track}\nlevel: 1\nmode: learn\nsteps: [{ id: look }]\nsolutions: [[ls]]\n${more}`;
const markdownOf = (title: string) => `# ${title}\n\nA summary.\n\n## look\nLook.\n`;

/** @param folders  the `lesson.yaml` of each; its title is its folder */
function filesWith(folders: Readonly<Record<string, string>>, others: Readonly<Record<string, string>> = {}) {
  const files = memoryFiles();
  for (const [folder, yaml] of Object.entries(folders)) {
    files.save(`${folder}/lesson.yaml`, yaml);
    files.save(`${folder}/en.md`, markdownOf(folder));
  }
  for (const [path, text] of Object.entries(others)) files.save(path, text);
  return files;
}

test('lessons are found four folders deep, outside hidden ones, and sorted by track and folder', () => {
  const files = filesWith({
    '/p/a': yamlOf('own', 'Mine'),
    '/p/b/2': yamlOf('second'),
    '/p/c/c/c/1': yamlOf('first'),
    '/p/d': yamlOf('basic', 'basics'),
    '/p/e/e/e/e/e': yamlOf('deep'),
    '/p/.git/a': yamlOf('hidden'),
    '/p/node_modules/a': yamlOf('module'),
  });
  const { lessons, complaints } = loadLessons(files, ['/p', '/p/d']);
  expect([lessons.map(({ id }) => id), complaints]).toEqual([['basic', 'first', 'second', 'own'], []]);
});

const NO_NAME = /must be the name of a file in the lesson's own folder/;
const naming = (name: string) => ({ '/p/a': yamlOf('a', 'tour', `world: { files: ['${name}'] }`) });

test.each([
  ['/p.md', {}, /^there is no such file$/],
  ['/p', { '/p/a': yamlOf('a'), '/p/b': yamlOf('a') }, /^'a' is also the id of \/p\/a$/],
  ['/p', naming('web.yaml'), /^is missing; lesson.yaml names it$/],
  ['/p', naming('sub/.env'), NO_NAME],
  ['/p', naming('.env'), /^is missing/],
  ['/p', naming('sub//a'), NO_NAME],
  ['/p', naming('sub\\a'), NO_NAME],
])('%s with %j gets the complaint %s', (root, folders, message) => {
  expect(loadLessons(filesWith(folders), [root]).complaints.map((each) => each.message)).toEqual([
    expect.stringMatching(message),
  ]);
});

test('each language has its own file, or else the only one', () => {
  const files = filesWith(
    { '/p/a': yamlOf('a'), '/p/b': yamlOf('b') },
    { '/p/a/es.md': markdownOf('A'), '/p/b/es.md': markdownOf('B') },
  );
  files.remove('/p/b/en.md');
  const titles = loadLessons(files, ['/p']).lessons.map(({ texts }) => [texts.en.title, texts.es.title]);
  expect(titles).toEqual([
    ['/p/a', 'A'],
    ['B', 'B'],
  ]);
});

test("the build's lessons are opened one by one, and a pack is added to them", async () => {
  const assets = lessonAssets([fakeLesson([], { id: 'a' }), fakeLesson([], { id: 'b' })], [
    { id: 'a' },
    { id: 'c' },
  ] as never);
  const files = { ...filesWith({ '/p/c': yamlOf('c') }), asset: (name: string) => assets[name] };
  const built = await openLessons(files, []);
  expect(built.lessons().map(({ id, isFromPack }) => [id, isFromPack])).toEqual([
    ['a', undefined],
    ['b', true],
  ]);
  expect(built.lessonOf('b')).toBe(built.lessonOf('b'));
  expect([built.lessonOf('c'), projectsIn(built).ids]).toEqual([undefined, []]);

  const extended = await openLessons(files, ['/p', '/none']);
  expect(['a', 'c'].map((id) => extended.lessonOf(id)?.isFromPack)).toEqual([undefined, true]);
  expect(extended.complaint).toContain('there is no such folder');

  const sources = { ...files, lessonSources: '/p' };
  expect((await openLessons(sources, [], true)).heads.map(({ id }) => id)).toEqual(['c']);
  expect(loadLibrary(sources).runOnly).toEqual([]);
});

test.each([
  ['a folder', '/p', '/p/en.md', [[], ['New'], ['New']]],
  ['a demo', '/p/talk.md', '/p/talk.md', [['New'], [], []]],
])('%s is read again after its changes have settled', (_, root, path, reads) => {
  vi.useFakeTimers();
  let notify = () => {};
  const watch = (_folder: string, onChange: () => void) => {
    notify = onChange;
  };
  const files = { ...filesWith({ '/p': yamlOf('a') }, { '/p/talk.md': '# Old\n```sh\nls\n```\n' }), watch };
  const titles: string[] = [];
  const [lesson] = loadLessons(files, [root]).lessons;
  watchLesson(files, lesson!, (read) => titles.push(typeof read === 'string' ? read : read.texts.en.title));
  files.save(path, files.read(path)!.replace(/# .*/, '# New'));
  notify();
  vi.advanceTimersByTime(100);
  const titlesAfter = (ms: number, isChanged: boolean) => {
    if (isChanged) notify();
    vi.advanceTimersByTime(ms);
    return titles.splice(0);
  };
  expect([titlesAfter(100, true), titlesAfter(100, false), titlesAfter(200, true)]).toEqual(reads);
});

test('a saved cluster gets the missing files that a step names, unless the backstory handles them', () => {
  const files = { new: 'a', present: 'a', moved: 'a', unnamed: 'a' };
  const timeline = [{ atSeconds: 0 }, { atSeconds: 0, run: 'rm moved' }];
  const lesson = fakeLesson([{ id: 'a' }, { id: 'b', text: 'new present moved' }], {
    world: { ...emptyWorld('', 1), files, timeline },
  });
  const inject = vi.fn();
  addNewFiles(lesson, { ...plainWorld({ files: { 'laptop:/root/present': '' } }).world, inject });
  expect(inject.mock.calls).toEqual([[{ type: 'write-file', host: 'laptop', path: '/root/new', content: 'a' }]]);
});
