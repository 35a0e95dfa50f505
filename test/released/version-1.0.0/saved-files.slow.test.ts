/**
 * Files that version 1.0.0 (commit 0e99552f) wrote; never make them again. In the session and both shared texts, the Redis in the pod `cache` has
 * the key `basket`. The learner has solved `service-selector`, and is at the second task of `first-deployment`.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { damageInObjects } from '../../../src/shell/laptop/sessions/check/objects.ts';
import { type OpenOptions, openSession } from '../../../src/shell/laptop/sessions/open-session.ts';
import { sessionFromText } from '../../../src/shell/laptop/sessions/session-text.ts';
import { unpackProgress } from '../../../src/ui/tutor/saving/progress/portable-progress.ts';
import { parseProgress } from '../../../src/ui/tutor/saving/progress/progress-file.ts';
import { openTutor } from '../../ui/ink/open-tutor.ts';

const { brotli, files } = createNodePlatform({});

function saved(name: string): string {
  const bytes = readFileSync(join(import.meta.dirname, name));
  return String(name.endsWith('.br') ? brotliDecompressSync(bytes) : bytes);
}

test.each<[string, string, OpenOptions]>([
  [
    'session.k8sd.br',
    'although its exact state is of another simulator',
    { keyFolder: { files, directory: import.meta.dirname } },
  ],
  ['session.k8sd.br', 'from its image', { maxRows: 0 }],
  ['k8sd4.txt', 'with its history', {}],
  ['k8sd5.txt', 'from its image', { maxRows: 0 }],
])(
  '%s opens %s',
  async (name, _, options) => {
    const read = await sessionFromText(saved(name), brotli);
    if (!read.ok) throw new Error(read.problem);
    expect('exactState' in read.session).toBe(name.startsWith('session'));
    expect(damageInObjects(read.session)).toBeUndefined();
    const { world, continued } = await openSession(read.session, options);
    expect(continued?.lost ?? []).toEqual([]);
    expect((await enter(world).shell.runScript('kubectl exec cache -- redis-cli get basket')).stdout).toBe('3\n');
    expect(world.crashes).toEqual([]);
  },
  60_000,
);

test('saved and exported progress are read', () => {
  const { lessons } = JSON.parse(saved('progress.json'));
  expect(parseProgress(saved('progress.json'))).toMatchObject({ lessons });
  expect(unpackProgress(saved('exported-progress.txt'))).toMatchObject({ lessons });
});

test('an unfinished sequence continues at its task, with its cluster', async () => {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-1.0.0-'));
  const folder = join(home, 'k8s-descompuesto');
  mkdirSync(join(folder, 'lessons'), { recursive: true });
  writeFileSync(join(folder, 'progress.json'), saved('progress.json'));
  writeFileSync(join(folder, 'lessons/first-deployment.json'), saved('first-deployment.json.br'));
  const app = await openTutor(1, 'en', { lessonId: 'first-deployment' }, { XDG_STATE_HOME: home });
  onTestFinished(() => {
    app.close();
    rmSync(home, { recursive: true });
  });
  await app.settled();
  await app.sees('At lunchtime');
  expect(app.tutor.run?.arrival).toBe('back');
  await app.run('kubectl get configmap mine -o name');
  await app.sees('configmap/mine');
}, 60_000);
