// Chooses the slow tests that a change can reach. It goes by folder, because nearly every test imports nearly all of the source.
import { posix } from 'node:path';

const SLOW = /\.slow\.test\.tsx?$/;
const SLOW_OR_FULL = /\.(slow|full)\.test\.tsx?$/;
const SAVED_FILES = ['released/'];
const BUILD = ['host/library/package', 'host/cli/loaded-code', 'e2e/tutor'];

/**
 * The tests that lie outside their subject's folder: the beginnings of their paths in `test`, by the beginning of a changed path.
 * A folder stands for its slow tests, and the beginning of a file's name for `full` ones too.
 */
export const ELSEWHERE = {
  'src/sim/': ['shell/laptop/transcripts', 'sim/cluster/determinism', 'released/sessions/', 'rules/engine'],
  'src/sim/cluster/invariants/': ['host/dev/fuzz/'],
  'src/sim/cluster/save/': SAVED_FILES,
  'src/sim/k8s/api/': ['host/refusals/', 'host/serve/api-parity/', 'host/serve/parity'],
  'src/sim/k8s/apiserver/': ['host/admission/', 'host/admission/webhook', 'host/refusals/', 'host/serve/'],
  'src/sim/k8s/controllers/': ['host/control-plane/'],
  'src/sim/k8s/etcd/': ['host/serve/etcd', 'host/dev/fuzz/etcd', 'shell/laptop/etcdctl/'],
  'src/sim/k8s/kubectl/': ['host/serve/kubectl', 'host/serve/parity', 'host/serve/real-flags', 'shell/laptop/golden/'],
  'src/sim/k8s/kubelet/': ['host/serve/streams', 'host/serve/exact-bytes'],
  'src/sim/k8s/scheduler/': ['host/control-plane/'],
  'src/sim/sh/': ['sim/apps/busybox', 'shell/laptop/golden/', 'shell/laptop/shell', 'shell/laptop/deep-recursion'],
  'src/platform/': [...SAVED_FILES, 'host/nodejs/'],
  'src/shell/boot/': ['host/cli/cached-clusters', 'sim/cluster/boot-snapshot'],
  'src/shell/laptop/': ['host/serve/helm', 'host/serve/etcdctl', 'documented/everyday/', 'rules/tool-flags'],
  'src/shell/laptop/sessions/': SAVED_FILES,
  'src/shell/released/': SAVED_FILES,
  'src/lessons/': ['ui/ink/lessons/'],
  'src/lessons/projects/': [
    'host/outside/',
    'host/outside/own-operator',
    'host/control-plane/projects',
    'host/cli/own-program',
  ],
  'src/lessons/format/schema/': SAVED_FILES,
  'src/ui/cluster/': ['ui/ink/', 'ui/tutor/'],
  'src/ui/pictures/': ['ui/ink/', 'ui/tutor/', 'rules/generated'],
  'src/ui/tutor/': ['ui/ink/', 'rules/generated'],
  'src/ui/tutor/modes/talk/': ['e2e/present', 'e2e/talk', 'ui/web/private-notes'],
  'src/ui/tutor/saving/': [...SAVED_FILES, 'e2e/progress'],
  'src/ui/words/': ['ui/ink/'],
  'src/ui/ink/': ['e2e/', 'rules/generated'],
  'src/ui/plain/': ['host/cli/screen-reader', 'e2e/tutor'],
  'src/host/check/': ['host/cli/'],
  'src/host/cli/': ['e2e/', 'documented/'],
  'src/host/serve/page/': ['ui/web/'],
  'bin/': ['documented/commands'],
  'examples/': ['host/cli/example-programs'],
  'frozen/': SAVED_FILES,
  'lessons-content/': ['lessons/content', 'rules/generated'],
  'lessons-content/projects/': ['host/control-plane/projects', 'host/cli/own-program'],
  'scripts/': BUILD,
  package: BUILD,
  README: ['rules/readme-demo'],
};

/**
 * @param changed  paths from the project's root
 * @param files    the paths of all files in `test`, also from the root
 */
export function reachedTests(changed, files) {
  const tests = files.filter((path) => SLOW_OR_FULL.test(path));
  const reached = changed
    .filter((path) => !path.endsWith('/README.md'))
    .flatMap((path) => [...inOwnFolder(path, tests), ...elsewhere(path, tests)]);
  return [...new Set(reached)].sort();
}

/** `test` mirrors `src`. If a folder has no such tests, those of the nearest folder above it count. */
function inOwnFolder(path, tests) {
  if (/\.test\.tsx?$/.test(path)) return tests.filter((test) => test === path);
  const folders = tests.map(posix.dirname);
  let folder = posix.dirname(path.replace(/^src\//, 'test/'));
  while (folder !== '.' && !folders.includes(folder)) folder = posix.dirname(folder);
  return tests.filter((test) => test.startsWith(`${folder}/`));
}

function elsewhere(path, tests) {
  return Object.entries(ELSEWHERE)
    .flatMap(([subject, starts]) => (path.startsWith(subject) ? starts : []))
    .flatMap((start) => testsAt(start, tests));
}

export function testsAt(start, tests) {
  return tests.filter((test) => test.startsWith(`test/${start}`) && (SLOW.test(test) || !start.endsWith('/')));
}
