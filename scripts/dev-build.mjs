// Keeps a folder like dist/ up to date for `npm run dev`: with source maps, not minified, and made only as far as its sources have changed.
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { buildPage, writePageFiles } from './build-page.mjs';
import { bundleProgram } from './bundle.mjs';
import { lastChange, root } from './changes.cjs';
import { FONT_FILE } from './letters.mjs';
import { thirdPartyLicenses } from './licenses.mjs';

const TOOLS = ['scripts', 'package.json', 'package-lock.json'];
const SIMULATION = ['src/sim', ...TOOLS];
/** What the snapshot of a cluster depends on. A change anywhere else keeps the cached snapshots, so that a lesson opens at once. */
const SNAPSHOTS = [...SIMULATION, 'src/platform', 'src/shell', 'src/lessons'];

/** The parts of scripts/precompute.ts, and their sources. */
const DATA = {
  lessons: ['lessons-content', 'src/lessons', 'src/sim/cluster/faults', 'src/sim/cluster/spec', ...TOOLS],
  descriptions: ['src/sim/k8s/api', ...TOOLS],
  clusters: [...SNAPSHOTS, 'src/ui/cluster', 'src/ui/tutor/live-cluster', 'src/ui/tutor/modes/website'],
};

/**
 * @param outdir    a folder directly below the project, because the program looks for the docs beside it
 * @param withPage  also make what only the web page needs
 * @throws          if the sources or a lesson have an error
 */
export async function updateDevBuild({ outdir, withPage = false }) {
  mkdirSync(outdir, { recursive: true });
  const made = (name, sources, make) => updatePart(outdir, name, sources, make);

  const program = await made('program', ['src', ...TOOLS], async () => {
    const idOf = (sources) => Math.round(lastChange(sources)).toString(16).padStart(12, '0');
    const ids = { build: idOf(SNAPSHOTS), simulator: idOf(SIMULATION) };
    const entries = { precompute: 'scripts/precompute.ts' };
    const { files, modules, workerFiles } = await bundleProgram({ outdir, ids, isDev: true, entries });
    return { files, modules: modules(), workerFiles };
  });

  const data = await Promise.all(
    Object.entries(DATA).map(([part, sources]) =>
      // On Node the program boots its clusters itself, which is faster than to compute them first.
      made(part, sources, part === 'clusters' && !withPage ? undefined : () => computeData(outdir, part)),
    ),
  );
  if (!withPage) return;

  const page = await made('page', ['src', ...TOOLS], () => buildPage(root, outdir, true));
  writePageFiles(outdir, [...page.files, ...program.workerFiles, ...data.flatMap(({ files }) => files)]);
  // The site serves this file. That of a full build stays, because the package is made with it.
  const licences = join(root, 'THIRD_PARTY_LICENSES');
  if (!existsSync(licences))
    writeFileSync(licences, thirdPartyLicenses(root, [...program.modules, ...page.modules, FONT_FILE]));
}

/**
 * If the sources have changed, deletes the files of this part and makes them again.
 * @param make  resolves to `{ files }` and anything else to remember; without it, outdated files are only deleted
 */
async function updatePart(outdir, name, sources, make) {
  const record = join(outdir, `.${name}.json`);
  const changedAtMs = lastChange(sources);
  const before = existsSync(record) ? JSON.parse(readFileSync(record, 'utf8')) : { files: [] };
  if (before.changedAtMs === changedAtMs) return before;
  for (const file of [`.${name}.json`, ...before.files]) rmSync(join(outdir, file), { force: true });
  const result = await make?.();
  if (result) writeFileSync(record, JSON.stringify({ ...result, changedAtMs }));
  return result;
}

/** In a thread, because a module that this process has imported would never be loaded again. */
async function computeData(outdir, part) {
  const worker = new Worker(new URL('dev-data.mjs', import.meta.url), { workerData: { root, outdir, part } });
  const [files] = await once(worker, 'message');
  return { files };
}
