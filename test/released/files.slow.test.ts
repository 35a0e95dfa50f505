/** The files that users had with the first release (commit dc3c59b), and in `files/second` with the second (91dc6d9f). */

import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { nodeFiles } from '../../src/host/nodejs/files.ts';
import { parseClusterSpec } from '../../src/sim/cluster/world.ts';
import { rehearsalOf } from '../../src/ui/tutor/modes/talk/notes/board.ts';
import { openTerminal } from '../e2e/terminal.ts';
import { bin } from '../support/built-program.ts';
import { removeTemporaryFolder, run } from '../support/run-line.ts';

const files = join(import.meta.dirname, 'files');
const { version: _, ...learnt } = JSON.parse(readFileSync(join(files, 'progress.json'), 'utf8'));
afterAll(removeTemporaryFolder);

// The lessons and the cluster files use every field that their release had.
test.concurrent.each([
  'k8s-descompuesto verify every-field --lessons lessons --seeds 1',
  'k8s-descompuesto verify every-fault --lessons lessons --seeds 1',
  'k8s-descompuesto verify new-fields --lessons second/pack --seeds 2..2 --jobs 1',
  "k8s-descompuesto shell --cluster cluster.yaml -c 'kubectl get nodes -o name' | grep node/",
  'cd second; k8s-descompuesto shell --cluster cluster.yaml cluster.sh | diff cluster.expected - >&2',
  "k8s-descompuesto shell --cluster second/dual-stack.yaml -c 'kubectl get node node-1 -o yaml' | grep fd00:10:244",
])('%s succeeds', async (line) => {
  expect(await run(line)).toMatchObject({ status: 0 });
});

test('the names of clusters and add-ons in cluster files are read', () => {
  const addons = readFileSync(join(files, 'second/addons.yaml'), 'utf8');
  const enabled = Object.fromEntries([...addons.matchAll(/(\w+): true/g)].map(([, name]) => [name, true]));
  expect(parseClusterSpec(addons)).toMatchObject({ spec: { network: 'none', addons: enabled } });
  expect(parseClusterSpec('machines: bare')).toMatchObject({ spec: { machines: 'bare' } });
  for (const name of ['single', 'small', 'ha', 'big', 'lab', 'bare', 'cloud', 'pair'])
    expect(parseClusterSpec(name), name).toMatchObject({ ok: true });
});

test('saved progress is read, and can be moved to another machine', async () => {
  const { out, errors } = await run(`
    mkdir -p state/k8s-descompuesto && cp progress.json state/k8s-descompuesto
    k8s-descompuesto progress export >exported && k8s-descompuesto lessons --json >lessons.json
    XDG_STATE_HOME=$PWD/other k8s-descompuesto progress import exported >&2
    echo "[$(cat other/k8s-descompuesto/progress.json), $(cat lessons.json)]"`);
  expect(errors).toBe('Joined with what was here: 1 lesson is solved now.\n');
  const [progress, lessons] = JSON.parse(out);
  expect(progress).toMatchObject(learnt);
  expect(lessons.filter((lesson: { done: boolean }) => lesson.done)).toMatchObject([{ id: 'first-look' }]);
});

test('exported progress can be imported', async () => {
  const { out } = await run(
    'k8s-descompuesto progress import exported-progress.txt >&2; cat state/k8s-descompuesto/progress.json',
  );
  expect(JSON.parse(out)).toMatchObject(learnt);
});

test('saved rehearsal times are read', () => {
  expect(rehearsalOf(nodeFiles, files, 'press-enter')).toEqual([10, 4, 17, 20, 19]);
});

test('a recording can be played', async () => {
  const person = openTerminal(process.execPath, [bin, 'play', join(files, 'recording.cast')]);
  try {
    await person.sees('Nobody home', 30_000);
    person.press('q');
    expect(await person.ended()).toMatchObject({ status: 0, restored: true });
  } finally {
    await person.stop();
  }
});

test('new recordings have the same asciicast format as released ones', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'k8sd-'));
  mkdirSync(join(folder, 'cache'));
  const recording = join(folder, 'new.cast');
  const person = openTerminal(process.execPath, [bin, 'learn', 'press-enter', '--record', recording], {
    env: { XDG_STATE_HOME: folder, XDG_CACHE_HOME: join(folder, 'cache') },
  });
  try {
    await person.sees(/ 1\/\d+ · /, 60_000);
    person.press('ctrl+q');
    expect((await person.ended()).status).toBe(0);
    for (const path of [join(files, 'recording.cast'), recording]) {
      const [header, ...events] = readFileSync(path, 'utf8')
        .trimEnd()
        .split('\n')
        .map((line) => JSON.parse(line));
      expect(header).toMatchObject({ version: 2, width: expect.any(Number), height: expect.any(Number) });
      expect(events.length).toBeGreaterThan(0);
      for (const event of events)
        expect(event).toEqual([expect.any(Number), expect.stringMatching(/^[or]$/), expect.any(String)]);
    }
  } finally {
    await person.stop();
    rmSync(folder, { recursive: true, force: true });
  }
});
