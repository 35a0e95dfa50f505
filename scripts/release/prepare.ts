/** Prepares a release in a temporary copy of the clone. The clone gets the results only after every step has succeeded. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readAddress } from './address.ts';
import { Refusal } from './refusal.ts';

/** Holds the tarball and the site. Git ignores it. */
export const OUTPUT = 'release';
/** The stage `package` of .ci/run has the same limit. */
const MAX_TARBALL_BYTES = 15_000_000;
const UNRELEASED = /^## Unreleased$/m;
const USAGE = 'npm run release -- VERSION [--dry-run]';

export interface Request {
  readonly version: string;
  readonly isDryRun: boolean;
}

export interface Prepared {
  /** The files that the release changes or adds. */
  readonly changed: readonly string[];
  readonly tarball: string;
  readonly tarballBytes: number;
}

/** Builds the program in the copy, and writes the fixtures, the tarball and the site. @returns the tarball's path in the copy */
export type Produce = (copy: string) => string;

export function requestOf(args: readonly string[]): Request {
  const words = args.filter((word) => word !== '--dry-run');
  const flag = words.find((word) => word.startsWith('-'));
  if (flag !== undefined) throw new Refusal(`There is no flag ${flag}: the command is ${USAGE}.`);
  const [version] = words;
  if (version === undefined || words.length > 1) throw new Refusal(`Give one version: ${USAGE}.`);
  if (!/^(0|[1-9]\d*)(\.(0|[1-9]\d*)){2}$/.test(version))
    throw new Refusal(`A version is three numbers with dots between them, such as 2.0.1, not "${version}".`);
  return { version, isDryRun: args.includes('--dry-run') };
}

/** @param date  as YYYY-MM-DD */
export function prepare(root: string, { version, isDryRun }: Request, date: string, produce: Produce): Prepared {
  check(root, version);
  const commit = git(root, 'rev-parse', 'HEAD');
  const copy = mkdtempSync(join(tmpdir(), 'k8sd-release-'));
  try {
    git(root, 'clone', '--quiet', '--shared', '--no-checkout', '.', copy);
    git(copy, 'checkout', '--quiet', '--detach', commit);
    setVersion(copy, version, date);
    const tarball = produce(copy);
    const tarballBytes = statSync(join(copy, tarball)).size;
    if (tarballBytes > MAX_TARBALL_BYTES)
      throw new Refusal(
        `The tarball has ${tarballBytes} bytes, more than ${MAX_TARBALL_BYTES}. The clone is unchanged.`,
      );
    const changed = changedFiles(copy);
    if (!isDryRun) {
      if (git(root, 'rev-parse', 'HEAD') !== commit || changedFiles(root).length > 0)
        throw new Refusal('The clone was changed while this script ran, so nothing was written: run it again.');
      copyBack(copy, root, changed);
    }
    return { changed, tarball, tarballBytes };
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}

function check(root: string, version: string): void {
  if (!existsSync(join(root, '.git'))) throw new Refusal('A release is prepared in a git clone, and this is none.');
  const [dirty] = changedFiles(root);
  if (dirty !== undefined)
    throw new Refusal(`The clone has uncommitted changes, such as ${dirty}: commit or remove them first.`);
  const current: string = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version;
  if (version.localeCompare(current, 'en', { numeric: true }) <= 0)
    throw new Refusal(`The version must be higher than ${current}, the one in package.json.`);
  const fixtures = `test/released/version-${version}`;
  if (existsSync(join(root, fixtures)))
    throw new Refusal(
      `${fixtures} exists, and the files of a release are never written again: choose another version.`,
    );
  const [, unreleased = ''] = readFileSync(join(root, 'CHANGELOG.md'), 'utf8').split(UNRELEASED);
  if (!/^- /m.test(unreleased.split(/^## /m)[0]!))
    throw new Refusal('CHANGELOG.md lists no change under the heading "## Unreleased": write there what is new.');
  const [, open] = /^open: *(.*)/m.exec(readFileSync(join(root, '.ci/seeds'), 'utf8')) ?? [];
  if (open !== undefined)
    throw new Refusal(
      `.ci/seeds marks "${open}" as open, so CI skips it: fix that failure and change the mark to "seeds:".`,
    );
  readAddress(root);
}

function setVersion(folder: string, version: string, date: string): void {
  const edit = (name: string, change: (text: string) => string) =>
    writeFileSync(join(folder, name), change(readFileSync(join(folder, name), 'utf8')));
  for (const name of ['package.json', 'package-lock.json'])
    edit(name, (text) => {
      const json = { ...JSON.parse(text), version };
      if (json.packages) json.packages[''].version = version;
      return `${JSON.stringify(json, null, 2)}\n`;
    });
  edit('CHANGELOG.md', (text) => text.replace(UNRELEASED, `## ${version} (${date})`));
}

export const UNDO = 'git restore . && git clean -fd test/released';

function copyBack(copy: string, root: string, changed: readonly string[]): void {
  try {
    rmSync(join(root, OUTPUT), { recursive: true, force: true });
    mkdirSync(join(root, OUTPUT));
    for (const path of [OUTPUT, ...changed]) cpSync(join(copy, path), join(root, path), { recursive: true });
  } catch (error) {
    throw new Refusal(`Not all files could be written (${error}). To go back, run: ${UNDO}`);
  }
}

function changedFiles(folder: string): string[] {
  const changed = git(folder, 'diff', '--name-only', '-z', 'HEAD');
  const added = git(folder, 'ls-files', '--others', '--exclude-standard', '-z');
  return `${changed}${added}`.split('\0').filter(Boolean);
}

function git(folder: string, ...args: string[]): string {
  return execFileSync('git', args, { cwd: folder, encoding: 'utf8' }).trimEnd();
}
