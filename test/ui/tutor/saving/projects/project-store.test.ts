/** The stored files of a project last, and nothing overwrites one unasked. */
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../../../src/host/nodejs/files.ts';
import { filesOfTexts, textsOf } from '../../../../../src/lessons/projects/files.ts';
import type { Files } from '../../../../../src/platform/files.ts';
import { joinProgress } from '../../../../../src/ui/tutor/saving/progress/join-progress.ts';
import { emptyProgress, passedIn } from '../../../../../src/ui/tutor/saving/progress/progress-file.ts';
import { changesBetween } from '../../../../../src/ui/tutor/saving/projects/changes.ts';
import { importProjects } from '../../../../../src/ui/tutor/saving/projects/portable-projects.ts';
import { ProjectStore } from '../../../../../src/ui/tutor/saving/projects/project-store.ts';
import { folderWith } from '../../../../support/folders.ts';
import { diskThatFills } from '../disk.ts';

const open = (state: string, disk: Files = nodeFiles) => new ProjectStore(disk, state, 'my-cafe');
const kinds = (store: ProjectStore) => store.takeNotices().map(({ kind }) => kind);

function save(store: ProjectStore, texts = textsOf(store.files)) {
  store.sync(changesBetween(store.files, filesOfTexts(texts)));
  return textsOf(store.files);
}

test('version 1 of the format opens whole', () => {
  const state = folderWith();
  mkdirSync(join(state, 'projects'));
  copyFileSync(
    new URL('../../../../released/projects/my-cafe.json', import.meta.url),
    join(state, 'projects/my-cafe.json'),
  );
  const store = open(state);
  expect(textsOf(store.files)).toEqual({
    'cafe.yaml': '# Mi café\r\nkind: Service\r\n',
    'db/my claim.yaml': 'kind: PersistentVolumeClaim\n',
  });
  expect(kinds(store)).toEqual([]);
});

test('two tutors get each other’s edits and removals, and both versions of a file that both have changed', () => {
  const state = folderWith();
  save(open(state), { a: '1', b: '1', c: '1' });
  const [one, two] = [open(state), open(state)];
  save(one, { a: 'one', b: 'one' });
  expect(save(two, { a: 'two', b: '1', c: '1', d: '2' })).toEqual({ a: 'two', 'a.other-1': 'one', b: 'one', d: '2' });
  expect(kinds(two)).toEqual(['conflict']);
  expect(save(one)).toEqual(textsOf(two.files));
});

test.each([
  ['damaged', '{"version": 1, "fil', { a: '1' }],
  ['newer', '{"version": 2}', {}],
])('a %s file is set aside', (kind, text, files) => {
  const state = folderWith();
  save(open(state), { a: '1' });
  writeFileSync(join(state, 'projects/my-cafe.json'), text);
  const store = open(state);
  expect([textsOf(store.files), kinds(store)]).toEqual([files, [kind]]);
  expect(readFileSync(join(state, `projects/my-cafe.json.${kind}-1`), 'utf8')).toBe(text);
});

test('what cannot be saved is reported once, and saved later', () => {
  const state = folderWith();
  const disk = diskThatFills(nodeFiles);
  const store = open(state, disk);
  save(store, { a: '1' });
  disk.isFull = true;
  save(store, { a: '2' });
  expect([save(store), kinds(store)]).toEqual([{ a: '2' }, ['unsaved']]);
  disk.isFull = false;
  save(store);
  expect([textsOf(open(state).files), store.problem]).toEqual([{ a: '2' }, undefined]);
});

test.each([
  [{ '../x': { version: 1, files: {} } }, 'damaged'],
  [{ x: { version: 1, files: { '../../.bashrc': '' } } }, 'damaged'],
  [{ good: { version: 1, files: { a: '' } }, x: { version: 2 } }, 'newer'],
])('an import with the projects %j is refused whole', (projects, reason) => {
  const state = folderWith();
  expect(importProjects({ ...emptyProgress, projects }, nodeFiles, state, { ids: [], get: () => undefined })).toBe(
    reason,
  );
  expect(readdirSync(state)).toEqual([]);
});

test('the passed stages of two machines are joined', () => {
  const having = (passed: string[]) => ({
    ...emptyProgress,
    lessons: { p: { step: 0, done: false, unaided: [], passed } },
  });
  expect(passedIn(joinProgress(having(['a']), having(['b'])).lessons['p'])).toEqual(['a', 'b']);
});
