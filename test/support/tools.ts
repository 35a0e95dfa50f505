/** The programs that some tests need. Without one, those tests are skipped; with K8SD_REQUIRE_TOOLS=1, as in CI, the run fails. */
import { spawnSync } from 'node:child_process';
import { findChromium } from '../../src/host/dev/bench/chromium.ts';
import { findProgram } from '../../src/host/nodejs/find-program.ts';

const IN_PATH = [
  'openssl',
  'jq',
  'zsh',
  'fish',
  'tcsh',
  'etcd',
  'etcdctl',
  'old-kubectl',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
];

const works = (program: string, ...words: string[]) => spawnSync(program, words).status === 0;

/** Debian's packages are for its own Python, which may not be the first in PATH. */
export function findPython(): string | undefined {
  return ['/usr/bin/python3', 'python3'].find((program) => works(program, '-c', 'import kubernetes, pytest'));
}

export function hasJava(): boolean {
  const { stdout } = spawnSync('javac', ['--version'], { encoding: 'utf8' });
  return Number(/^javac (\d+)/.exec(stdout ?? '')?.[1]) >= 17;
}

/** `.ci/run full go` runs the files `*.full.test.ts` that call this. Kubernetes 1.36 needs Go 1.26. */
export function hasGo(): boolean {
  return Number(/^go1\.(\d+)/.exec(goSetting('GOVERSION'))?.[1]) >= 26;
}

/** @returns nothing without Go */
export function goSetting(name: string): string {
  return spawnSync('go', ['env', name], { encoding: 'utf8' }).stdout?.trim() ?? '';
}

/** Options of `unshare` for a private set of mounts. */
export const unshare = ['--user', '--map-root-user', '--mount'];

export function canMount(): boolean {
  return works('unshare', ...unshare, 'mount', '-t', 'tmpfs', 'tmpfs', '/mnt');
}

export function missingTools(): string[] {
  const found = {
    ...Object.fromEntries(IN_PATH.map((name) => [name, findProgram(name)])),
    Chromium: findChromium(),
    'Python with pytest and kubernetes': findPython(),
    'Java 17 or newer': hasJava(),
    'user namespaces': canMount(),
    ...(process.env['K8SD_REQUIRE_TOOLS'] === 'go' && { 'Go 1.26 or newer': hasGo() }),
  };
  return Object.entries(found).flatMap(([name, value]) => (value ? [] : name));
}
