// Builds dist/: the program, the web page, and data that is computed now to make every start faster.
// `--no-snapshots` leaves out the snapshots and the chapters' pictures, which take most of the time. A missing snapshot only makes the first start of its cluster slower.

import { createHash } from 'node:crypto';
import { copyFileSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { isAbsolute, join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'rolldown';
import { buildPage, writePageFiles } from './build-page.mjs';
import { bundleProgram, constants } from './bundle.mjs';
import { root } from './changes.cjs';
import { FONT_FILE } from './letters.mjs';
import { thirdPartyLicenses } from './licenses.mjs';

const PHASES = {
  lessons: 'the lessons',
  descriptions: 'the descriptions of API fields',
  clusters: 'the first cluster',
  snapshots: 'the snapshots of clusters, which take a minute or two',
  pictures: 'the pictures of the chapters',
};

const began = new Date();
const outdir = join(root, 'dist');
const isForCoverage = process.argv.includes('--coverage');
const isQuick = process.argv.includes('--no-snapshots');
const parts = Object.keys(PHASES).filter((part) => !isQuick || !['snapshots', 'pictures'].includes(part));

say('the program');
const ids = { build: buildId(), simulator: await simulatorId() };

rmSync(outdir, { recursive: true, force: true });
const program = await bundleProgram({ outdir, ids, isForCoverage });
const data = await precomputed();
copyFileSync(join(root, 'src/host/library/require.cjs'), join(outdir, 'library.cjs'));
copyFileSync(join(root, 'src/host/library/import.cjs'), join(outdir, 'import.cjs'));
for (const types of ['library.d.ts', 'library.d.cts'])
  copyFileSync(join(root, 'src/host/library/api.ts'), join(outdir, types));
say('the web page');
const page = await buildPage(root, outdir);
writePageFiles(outdir, [...page.files, ...program.workerFiles, ...data]);
const bundled = [...program.modules(), ...page.modules, FONT_FILE];
writeFileSync(join(root, 'THIRD_PARTY_LICENSES'), thirdPartyLicenses(root, bundled));
utimesSync(join(outdir, 'main.js'), began, began);

/** On stderr, because `npm pack` prints its result on stdout. */
function say(phase) {
  console.error(`Building ${phase}…`);
}

/** Runs scripts/precompute.ts, bundled with the same ids as the program. @returns the names of the files that it has written */
async function precomputed() {
  const place = join(outdir, 'build');
  await build({
    cwd: root,
    input: 'scripts/precompute.ts',
    platform: 'node',
    transform: { define: constants(ids) },
    output: { dir: place },
  });
  const { precompute } = await import(pathToFileURL(join(place, 'precompute.js')).href);
  const names = [];
  try {
    for (const part of parts) {
      say(PHASES[part]);
      names.push(...(await precompute(root, outdir, part)));
    }
  } catch (error) {
    // Node would also print the line that threw, which is very long in a bundle.
    console.error(error.stack);
    process.exit(1);
  }
  rmSync(place, { recursive: true });
  return names;
}

/** Hash of every file that the simulation imports, also from libraries. A simulator with the same hash replays a session exactly. */
async function simulatorId() {
  let paths = [];
  const plugin = {
    name: 'list-modules',
    buildEnd() {
      paths = [...this.getModuleIds()].filter(isAbsolute).map((id) => relative(root, id));
    },
  };
  await build({ cwd: root, input: 'src/sim/cluster/world.ts', platform: 'node', plugins: [plugin], write: false });
  const hash = createHash('sha256');
  for (const path of paths.sort()) hash.update(path).update(readFileSync(join(root, path)));
  return hash.digest('hex').slice(0, 16);
}

/** Hash of all sources and of the versions of all libraries. A snapshot of a cluster is valid only for the build that made it. */
function buildId() {
  const sources = readdirSync(join(root, 'src'), { recursive: true }).filter((path) => /\.(tsx?|json)$/.test(path));
  const hash = createHash('sha256');
  for (const path of ['../package-lock.json', ...sources.sort()])
    hash.update(path).update(readFileSync(join(root, 'src', path)));
  return hash.digest('hex').slice(0, 12);
}
