/** The rules for a project's files on plain data. `../../modes/project/files/own-folder.test.ts` plays them in real folders. */
import { expect, test } from 'vitest';
import { fileOfText } from '../../../../../src/platform/shared-folder.ts';
import { type FileChange, planOf } from '../../../../../src/ui/tutor/saving/projects/changes.ts';
import { joinWork, withAncestors } from '../../../../../src/ui/tutor/saving/projects/join-work.ts';
import { recordOwner } from '../../../../../src/ui/tutor/saving/projects/owners.ts';
import {
  type ProjectWork,
  projectFrom,
  projectToJson,
} from '../../../../../src/ui/tutor/saving/projects/project-file.ts';
import {
  describeProjectNotice,
  type ProjectNotice,
} from '../../../../../src/ui/tutor/saving/projects/project-notices.ts';
import { RecordFile } from '../../../../../src/ui/tutor/saving/projects/record-file.ts';
import { diskThatFills } from '../disk.ts';

const [a, b, c, empty] = ['a', 'b', 'c', ''].map(fileOfText);
const executable = { text: 'a', mode: 0o755 };

test.each([
  [a, b, undefined, b, undefined],
  [a, b, undefined, a, { file: b }],
  [a, b, undefined, undefined, { file: b }],
  [a, b, undefined, c, { file: b, copy: 'other' }],
  [a, undefined, undefined, a, { file: undefined }],
  [a, undefined, undefined, c, undefined],
  [a, executable, 'solution', a, { file: executable }],
  [a, executable, undefined, c, { file: { text: 'c', mode: 0o755 } }],
  [undefined, b, 'starter', a, undefined],
  [a, b, 'solution', a, { file: b, copy: 'mine' }],
  [empty, b, 'solution', empty, { file: b }],
] as const)('a change from %j to %j by %s, where %j is now, gives %j', (before, after, cause, present, plan) => {
  expect(planOf({ path: 'x', before, after, cause }, present)).toEqual(plan);
});

/** @param versions  of the file `x`, such as `a1`: its text and its time. The first is the present one, unless it is `-` */
function work(versions: string): ProjectWork {
  const [present, ...earlier] = versions.split(' ').map(([text = '', time]) => ({
    files: new Map(text === '-' ? [] : [['x', { text, mode: 0, changedAtMs: Number(time) }]]),
    ancestors: new Map(),
  }));
  return { files: present!.files, ancestors: earlier.reduce(withAncestors, new Map()) };
}

test.each([
  ['a2', 'b3', { x: 'b', 'x.other-1': 'a' }],
  ['a3', 'b2', { x: 'a', 'x.other-1': 'b' }],
  ['a2', 'a3', { x: 'a' }],
  ['a0', 'b2', { x: 'b' }],
  ['a3', 'b2 a3', { x: 'b' }],
  ['a2 b3', 'b3 a2', { x: 'b', 'x.other-1': 'a' }],
  ['a2', '- a2', {}],
  ['a3', '- a2', { x: 'a' }],
])('our %s and their %s give %j', (ours, theirs, texts) => {
  const { copies, files, removed } = joinWork(work(ours), work(theirs));
  expect(Object.fromEntries([...files].map(([path, { text }]) => [path, text]))).toEqual(texts);
  expect([copies.length, removed.length]).toEqual([Number('x.other-1' in texts), Number(!('x' in texts))]);
});

test.each<unknown[]>([
  [[], 'damaged'],
  [{ files: {} }, 'damaged'],
  [{ version: 2 }, 'newer'],
  ...['../a', '/a', '.git/a'].map((path) => [{ version: 1, files: { b: '', [path]: '' } }, 'damaged']),
  [{ version: 1, files: { a: 1 } }, 'damaged'],
])('the record %j is %s', (record, fault) => {
  expect(projectFrom(record)).toBe(fault);
});

const written = (record: object) => projectToJson(projectFrom({ version: 1, ...record }, 9) as ProjectWork);
const change = { folder: '/f', path: 'a', after: a };
const folder = { path: '/f', given: '/', toldUntilMs: 5, names: ['a'], ancestors: { a: ['1'] } };

test('a record is written as it was read, without what is invalid', () => {
  const record = {
    files: { a: '' },
    details: { a: { mode: 0o600, changedAtMs: 5, isPrivate: true } },
    ancestors: { a: ['2'] },
    folder,
    unsaved: [change],
  };
  const invalid = [
    { folder: 1 },
    { path: 1 },
    { path: 'b/../a' },
    { before: { text: '' } },
    { after: { mode: 0 } },
  ].map((more) => ({ ...change, ...more }));
  expect(written({ ...record, unsaved: [change, ...invalid], ancestors: { a: ['2', 3] } })).toEqual({
    version: 1,
    ...record,
  });
  expect(written({ files: {}, folder: {} })).toEqual({ version: 1, files: {}, details: {} });
});

test('a record of 1.2.0 marks what it has taken from its folder, and dates what the folder lacks', () => {
  expect(
    written({ files: { a: '1', b: '2', c: '3' }, folder: { path: '/f', files: { a: '1', b: '0' } } }),
  ).toMatchObject({
    details: {
      a: { mode: 0o644, changedAtMs: 1, isPrivate: true },
      b: { changedAtMs: 9, isPrivate: true },
      c: { changedAtMs: 9 },
    },
    folder: { given: '/f', toldUntilMs: 1, names: [] },
  });
});

test.each<[Partial<FileChange>, boolean, unknown]>([
  [{}, false, undefined],
  [{ path: '.env' }, false, 'hidden'],
  [{ path: '.env' }, true, 'hidden'],
  [{ after: fileOfText('\0'.repeat(32_768)) }, false, undefined],
  [{ after: fileOfText('\0'.repeat(32_769)) }, false, 'binary'],
  [{ after: fileOfText('a'.repeat(32_769)) }, false, undefined],
  [{}, true, expect.objectContaining({ cause: 'full' })],
])('the record refuses hidden and large binary files, and reports a full disk (%#)', (given, isFull, problem) => {
  const disk = Object.assign(diskThatFills(), { isFull });
  const [outcome] = recordOwner(new RecordFile(disk, '/state', 'mine')).apply([{ path: 'a', after: a, ...given }]);
  expect([outcome?.problem, disk.list('/state/projects')]).toEqual([
    problem,
    problem ? undefined : ['mine.json', 'mine.json.bak'],
  ]);
});

const paths = [...'abcdefghi'];

test.each<[ProjectNotice, RegExp]>([
  [{ kind: 'exported', paths }, /h, i\.$/],
  [{ kind: 'copied', paths }, /copied into it: a, .*h.* 1 /],
  [{ kind: 'older', path: 'a', keptAs: 'b' }, /^a has the newer of two versions, and b/],
  [{ kind: 'newer', keptAs: 'b' }, /newer version .* kept as b\./],
  [{ kind: 'lostFolder', problem: { cause: 'missing', path: '/f' } }, /\/f no longer exists/],
  [{ kind: 'lostFolder', problem: { cause: 'unreadable', path: '/f' } }, /\/f cannot be read/],
])('the notice %j is put into words', (notice, words) => {
  expect(describeProjectNotice(notice, 'en')).toMatch(words);
});
