/** What `npm run test:changed` chooses. */
import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { changedContent } from '../../scripts/changed/changed-content.mjs';
import { ELSEWHERE, reachedTests, testsAt } from '../../scripts/changed/reached-tests.mjs';
import { root } from '../../scripts/changes.cjs';

const TESTS = {
  why: 'test/shell/why/why.slow.test.ts',
  whyFull: 'test/shell/why/everyday.full.test.ts',
  quick: 'test/shell/why/sentence.test.ts',
  transcripts: 'test/shell/laptop/transcripts.slow.test.ts',
  golden: 'test/shell/laptop/golden/golden.slow.test.ts',
  parity: 'test/host/serve/parity.full.test.ts',
  keys: 'test/e2e/keys.slow.test.ts',
  talk: 'test/e2e/talk.full.test.ts',
};

test.each<[string, string, (keyof typeof TESTS)[]]>([
  ['the slow and full tests of its folder', 'src/shell/why/answer/why.ts', ['why', 'whyFull']],
  ['those of the nearest folder above', 'src/shell/why/steps/deep/new.ts', ['why', 'whyFull']],
  ['those of the subfolders too', 'test/shell/laptop/transcripts/etcd.txt', ['transcripts', 'golden']],
  ['what each folder above it names', 'src/sim/k8s/kubectl/get.ts', ['transcripts', 'golden', 'parity']],
  ['only the slow tests of a folder that is named', 'src/ui/ink/theme.ts', ['keys']],
  ['only itself, if it is a slow test', TESTS.why, ['why']],
  ['nothing, if it is a quick test', TESTS.quick, []],
  ['nothing, if it is a deleted test', 'test/shell/why/gone.slow.test.ts', []],
  ['nothing, if it describes a folder', 'src/shell/why/README.md', []],
  ['nothing, if it is a page of the manual', 'docs/CI.md', []],
])('a file reaches %s', (_what, path, names) => {
  expect(reachedTests([path, path], Object.values(TESTS))).toEqual(names.map((name) => TESTS[name]).sort());
});

test('each entry of the table names a source and tests that exist', () => {
  const files = readdirSync(join(root, 'test'), { recursive: true, encoding: 'utf8' }).map((path) => `test/${path}`);
  const tests = files.filter((path) => /\.(slow|full)\.test\.tsx?$/.test(path));
  const isSource = (start: string) =>
    readdirSync(join(root, dirname(start))).some((name) => `${join(dirname(start), name)}/`.startsWith(start));
  expect(Object.keys(ELSEWHERE).filter((start) => !isSource(start))).toEqual([]);
  const starts = Object.values(ELSEWHERE).flat();
  expect(starts.filter((start) => testsAt(start, tests).length === 0)).toEqual([]);
});

const CONTENT: Record<string, string> = {
  'etcd/03-quorum/lesson.yaml': '# Three members.\nid: etcd-quorum\ntrack: etcd\n',
  'exam/role.yaml': 'title: A role',
  'exercises/pods-run.yaml': 'skill: pods',
  'causes/nodes.yaml': 'area: nodes\ncauses:\n  disk-full: {}\n  no-kubelet: {}\n',
  'causes/innocent.yaml': 'innocent: {}',
  'causes/broken.yaml': 'causes: [',
  'systems/shop.yaml': 'title: A shop',
};

test.each([
  [['etcd/03-quorum/es.md', 'etcd/03-quorum/stages/1/a.yaml'], ['etcd-quorum'], ['etcd-quorum']],
  [['exam/role.yaml', 'exercises/pods-run.yaml'], [], ['exam-role exercise-pods-run']],
  [['causes/nodes.yaml'], [], ['--causes --seeds 1 disk-full no-kubelet']],
  [['causes/innocent.yaml'], [], ['--incidents 1..3']],
  [['causes/broken.yaml'], [], ['--incidents 1..3']],
  [['systems/shop.yaml', 'exam/role.yaml'], [], ['exam-role', '--incidents 1..3']],
  [['etcd/04-deleted/en.md', 'exam/deleted.yaml', 'exam/README.md', 'skills.yaml'], [], []],
])('a change of %j plays %j and verifies %j', (paths, lessons, proofs) => {
  const changed = ['src/lessons/run/run.ts', ...paths.map((path) => `lessons-content/${path}`)];
  const found = changedContent(changed, (path) => CONTENT[path.replace('lessons-content/', '')]);
  expect(found).toEqual({ lessons, proofs: proofs.map((line) => line.split(' ')) });
});
