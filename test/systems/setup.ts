/** Runs once before the tests of this folder: prints the version of each system, and packs and unpacks the package. */
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { root } from '../../scripts/changes.cjs';
import { bun, newestNode, windowsNode } from './systems.ts';

const run = (program: string, ...words: string[]) =>
  execFileSync(program, words, { cwd: root, encoding: 'utf8', stdio: 'pipe' }).trim();

export async function setup(): Promise<void> {
  if (!existsSync(newestNode) || realpathSync(newestNode) !== process.execPath)
    throw new Error(
      'These tests need the programs and the Node of .ci/install-systems. Run them with: .ci/run full systems',
    );
  console.log(versions().join('\n'));
  await import('../support/built-program.ts');
  const tarball = run('npm', 'pack', '--silent', '--ignore-scripts', '--pack-destination', tmpdir());
  run('tar', '-xzf', join(tmpdir(), tarball), '-C', tmpdir());
}

/** Throws if a program is missing. */
function versions(): string[] {
  const ofDebian = (name: string) => run('dpkg-query', '--show', name).replace('\t', ' ');
  const records = readdirSync(join(dirname(windowsNode), 'conda-meta'));
  return [
    `Node ${process.versions.node}`,
    `Node for Windows ${records.find((name) => name.startsWith('nodejs-'))?.split('-')[1]}`,
    `Bun ${run(bun, '--version')}`,
    ...['wine', 'firefox-esr', 'webkit2gtk-driver', 'xvfb'].map(ofDebian),
  ];
}
