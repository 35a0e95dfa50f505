/** The release script's own logic, in a tiny repository. A function that writes two files takes the place of the build. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { transformSync } from 'esbuild';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { root } from '../../scripts/changes.cjs';
import { readAddress, SETTING_FILE, setAddress } from '../../scripts/release/address.ts';
import { type Produce, prepare, requestOf } from '../../scripts/release/prepare.ts';
import { has } from '../support/tools.ts';

const CHANGELOG = '# Changelog\n\n## Unreleased\n\n- New.\n\n## 1.9.0 (2026-01-01)\n\n- Old.\n';
const FIXTURE = 'test/released/version-1.10.0/checks.json';

let clone = '';
const read = (path: string) => readFileSync(join(clone, path), 'utf8');
const git = (...args: string[]) =>
  execFileSync('git', ['-c', 'user.name=Test', '-c', 'user.email=test@example.com', ...args], {
    cwd: clone,
  }).toString();

function write(folder: string, path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), content);
}

function commit(path: string, text: string): void {
  write(clone, path, text);
  git('add', '-A');
  git('commit', '-q', '--no-gpg-sign', '-m', path);
}

beforeEach(() => {
  clone = mkdtempSync(join(tmpdir(), 'k8sd-clone-'));
  git('init', '-q');
  for (const path of [SETTING_FILE, '.gitignore']) cpSync(join(root, path), join(clone, path));
  write(clone, 'package.json', '{ "version": "1.9.0" }');
  write(clone, 'package-lock.json', JSON.stringify(lockOf('1.9.0')));
  write(clone, '.ci/seeds', '# No line is marked open: here.\nfuzz --seeds 1\n');
  setAddress(clone, '');
  commit('CHANGELOG.md', CHANGELOG);
});
afterEach(() => rmSync(clone, { recursive: true, force: true }));

const lockOf = (version: string) => ({
  version,
  packages: { '': { version }, 'node_modules/a': { version: '1.9.0' } },
});

describe.skipIf(!has('git'))('a release', () => {
  const produce = (copy: string, bytes = 3) => {
    write(copy, FIXTURE, JSON.parse(readFileSync(join(copy, 'package.json'), 'utf8')).version);
    write(copy, 'release/a.tgz', new Uint8Array(bytes));
    return 'release/a.tgz';
  };
  const release = (line: string, by: Produce = produce) => prepare(clone, requestOf(line.split(' ')), '2026-12-31', by);
  const changed = ['CHANGELOG.md', 'package-lock.json', 'package.json', FIXTURE];
  const status = () => git('status', '--porcelain', '--ignored');

  test('gets its version before the build, and is neither committed nor tagged', () => {
    const history = git('log', '--all', '--decorate');
    expect(release('1.10.0')).toEqual({ changed, tarball: 'release/a.tgz', tarballBytes: 3 });
    expect([JSON.parse(read('package.json')).version, read(FIXTURE)]).toEqual(['1.10.0', '1.10.0']);
    expect(JSON.parse(read('package-lock.json'))).toEqual(lockOf('1.10.0'));
    expect(read('CHANGELOG.md')).toBe(CHANGELOG.replace('Unreleased', '1.10.0 (2026-12-31)'));
    expect(status()).toContain('!! release/');
    expect(git('log', '--all', '--decorate')).toBe(history);
  });

  test('in a dry run names the same files, and leaves nothing behind', () => {
    let used = '';
    const remember: Produce = (copy) => {
      used = copy;
      return produce(copy);
    };
    expect(release('--dry-run 1.10.0', remember).changed).toEqual(changed);
    expect([status(), existsSync(used)]).toEqual(['', false]);
  });

  test('that fails after the build leaves the clone unchanged', () => {
    expect(() => release('1.10.0', (copy) => produce(copy, 15_000_001))).toThrow('has 15000001 bytes');
    expect(status()).toBe('');
  });

  test('does not overwrite what was edited while it ran', () => {
    const edit: Produce = (copy) => {
      write(clone, 'CHANGELOG.md', 'mine');
      return produce(copy);
    };
    expect(() => release('1.10.0', edit)).toThrow('was changed while');
    expect([status(), read('CHANGELOG.md')]).toEqual([' M CHANGELOG.md\n', 'mine']);
  });

  test.each<[string, string, (() => void)?]>([
    ['--dry-run', 'Give one version'],
    ['2.0.0 3.0.0', 'Give one version'],
    ['2.0.0 --dry', 'no flag --dry'],
    ['v2.0.0', 'three numbers'],
    ['2.00.0', 'three numbers'],
    ['1.9.0', 'higher than 1.9.0'],
    ['1.8.10', 'higher than 1.9.0'],
    ['2.0.0', 'uncommitted changes, such as notes.txt', () => write(clone, 'notes.txt', '')],
    ['2.0.0', 'lists no change', () => commit('CHANGELOG.md', CHANGELOG.replace('- New.', ''))],
    ['2.0.0', 'lists no change', () => commit('CHANGELOG.md', CHANGELOG.replace('## Unreleased', ''))],
    ['2.0.0', '"fuzz --seeds 2" as open', () => commit('.ci/seeds', 'fuzz --seeds 1\nopen: fuzz --seeds 2\n')],
    ['1.10.0', 'never written again', () => commit(FIXTURE, '')],
    ['2.0.0', 'other addresses', () => commit('package.json', '{ "version": "1.9.0", "homepage": "example.com" }')],
  ])('%s is refused before the build: %s', (line, sentence, arrange) => {
    arrange?.();
    expect(() => release(line, () => expect.unreachable())).toThrow(sentence);
  });
});

describe.skipIf(!has('git'))('the public address', () => {
  /** What the program would say with the setting in the tiny repository. */
  function texts() {
    const module = { exports: {} as typeof import('../../src/sim/lib/project-address.ts') };
    new Function('module', transformSync(read(SETTING_FILE), { loader: 'ts', format: 'cjs' }).code)(module);
    const { WHERE_TO_REPORT, atBugTracker, addressInSource } = module.exports;
    return [WHERE_TO_REPORT, atBugTracker('en'), addressInSource('examples/README.md')];
  }

  test("is the same in this project's package.json and in its setting", () => {
    expect(() => readAddress(root)).not.toThrow();
  });

  test('fills package.json and the messages, and leaves no trace when it is removed', () => {
    const source = 'https://github.com/Example/tutor.example';
    setAddress(clone, `${source}.git`);
    expect(JSON.parse(read('package.json'))).toEqual({
      version: '1.9.0',
      repository: { type: 'git', url: `git+${source}.git` },
      homepage: 'https://example.github.io/tutor.example/',
      bugs: { url: `${source}/issues` },
    });
    expect(texts()).toEqual([`at ${source}/issues`, ` en ${source}/issues`, `${source}/blob/HEAD/examples/README.md`]);
    setAddress(clone, '');
    expect(git('status', '--porcelain')).toBe('');
    expect(texts()).toEqual([expect.stringMatching(/^to whoever gave you this program/), '', undefined]);
  });

  test("of an owner's own site has no path", () => {
    expect(setAddress(clone, 'https://github.com/Example/example.github.io/')?.site).toBe('https://example.github.io/');
  });

  test.each(['https://example.com/a/b', 'https://github.com/example', 'https://github.com/example/a/issues', '/'])(
    'cannot be %s',
    (address) => {
      expect(() => setAddress(clone, address)).toThrow('must have the form https://github.com/OWNER/NAME');
      expect(git('status', '--porcelain')).toBe('');
    },
  );
});
