/** `npm run release -- VERSION [--dry-run]` prepares a release. It never commits, tags, pushes or publishes; see docs/RELEASING.md. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../changes.cjs';
import { readAddress } from './address.ts';
import { OUTPUT, type Prepared, prepare, type Request, requestOf, UNDO } from './prepare.ts';
import { Refusal, runScript } from './refusal.ts';

// Ctrl-C then ends only the running step, so that the temporary copy is still removed.
process.on('SIGINT', () => {});

runScript(() => {
  // npm keeps the flag for itself if `--` is missing.
  const dryRun = process.env['npm_config_dry_run'] === 'true' ? ['--dry-run'] : [];
  const request = requestOf([...process.argv.slice(2), ...dryRun]);
  if (!existsSync(join(root, 'node_modules'))) throw new Refusal('The clone has no node_modules: run npm ci first.');
  console.log(reportOf(request, prepare(root, request, new Date().toISOString().slice(0, 10), produce)));
});

function produce(copy: string): string {
  // `web --out` prepares the lessons only if it has a cache. The user's own lessons must not get into the site.
  const env = { ...process.env, XDG_CACHE_HOME: join(copy, '.git/cache'), K8SD_NO_CACHE: '', K8SD_LESSONS: '' };
  const announce = (what: string) => console.log(`[${Math.round(process.uptime())} s] ${what}`);
  const step = (what: string, command: string, ...args: string[]) => {
    announce(what);
    const { status, error } = spawnSync(command, args, { cwd: copy, env, stdio: ['ignore', 'ignore', 'inherit'] });
    if (status !== 0)
      throw new Refusal(`${what} ${error ? `failed (${error.message})` : 'did not succeed'}. The clone is unchanged.`);
  };
  const node = process.execPath;
  const site = readAddress(copy)?.site;

  // With a link instead of a copy, the libraries would have other paths, and the build other ids than the published one.
  announce('Copying node_modules');
  cpSync(realpathSync(join(root, 'node_modules')), join(copy, 'node_modules'), {
    recursive: true,
    verbatimSymlinks: true,
  });
  mkdirSync(join(copy, OUTPUT));
  step('Building', node, 'scripts/build.mjs');
  step('Packing the tarball', 'npm', 'pack', '-s', '--ignore-scripts', '--dry-run=false', '--pack-destination', OUTPUT);
  const [tarball] = readdirSync(join(copy, OUTPUT));
  step('Writing the fixtures', node, 'test/released/fixtures/write.ts');
  const link = site === undefined ? [] : ['--link', site];
  step('Writing the site', node, 'bin/k8s-descompuesto.cjs', 'web', '--out', `${OUTPUT}/site`, ...link);
  announce('Cleaning up');
  return `${OUTPUT}/${tarball}`;
}

function reportOf({ version, isDryRun }: Request, { changed, tarball, tarballBytes }: Prepared): string {
  const files = [...changed, `${tarball} (${tarballBytes} bytes)`, `${OUTPUT}/site/`].map((path) => `  ${path}`);
  if (isDryRun)
    return [
      '',
      `The dry run succeeded, and changed nothing. Release ${version} would write:`,
      ...files,
      '',
      aboutCi(),
    ].join('\n');
  const noAddress = [
    'The project has no public address, and cannot be published without one. Before you commit:',
    '  npm run set-address -- https://github.com/OWNER/NAME',
    `The tarball and the site in ${OUTPUT}/ lack that address; the workflow builds both again.`,
    '',
  ];
  return [
    '',
    `Release ${version} is prepared. These files were written:`,
    ...files,
    '',
    ...(readAddress(root) ? [] : noAddress),
    aboutCi(),
    'These steps are left to you. Pushing the tag publishes the package and the site.',
    'The first publication needs a few more steps: see docs/RELEASING.md.',
    '  .ci/run full',
    `  git add -A && git commit -m 'Release ${version}'`,
    `  git tag v${version}`,
    `  git push origin HEAD v${version}`,
    '',
    `To go back instead: ${UNDO}`,
  ].join('\n');
}

function aboutCi(): string {
  const [, parts = ''] = /^PARTS=\((.+)\)$/m.exec(readFileSync(join(root, '.ci/run'), 'utf8')) ?? [];
  return [
    'A green .ci/run is not enough for a release, because it tests only a sample. Before you push the tag,',
    `all parts of .ci/run full must have passed on the prepared files: ${parts.replaceAll(' ', ', ')}.`,
  ].join('\n');
}
