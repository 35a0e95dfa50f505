/** `verify` and `exam` in the built program: worker threads and a piped stdin exist only there. */

import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { inHome } from '../released/fixtures/folder.ts';
import { use } from '../released/fixtures/user.ts';
import { bin } from '../support/built-program.ts';
import { VARIATION } from '../support/sweep.ts';

function run(line: string, input = '') {
  const env = { XDG_STATE_HOME: mkdtempSync(join(tmpdir(), 'k8sd-')), K8SD_NO_CACHE: '1' };
  const result = spawnSync(process.execPath, [bin, ...line.split(' ')], { env, input, encoding: 'utf8' });
  return { ...result, state: join(env.XDG_STATE_HOME, 'k8s-descompuesto') };
}

test('verify prints the same with one thread and with two', { ...VARIATION, timeout: 600_000 }, () => {
  const [one, two] = [1, 2].map((jobs) => run(`verify first-look --seeds 2 --json --jobs ${jobs}`));
  expect(JSON.parse(one!.stdout)).toMatchObject({ ok: true, lessons: [{ id: 'first-look' }] });
  expect([two!.status, two!.stdout]).toEqual([0, one!.stdout]);
});

test('exam reads commands from a pipe, and prints only the result to stdout', () => {
  const { state, status, stderr, stdout } = run(
    'exam ckad --tasks 3 --seed 1 --json',
    'why\nexam flag\nnext\nback\nexam end\nexam end\n',
  );
  expect(stderr).toContain('not available in an exam');
  expect(stderr).toContain('Not begun: 1. Flagged: 1.');
  expect(stderr.match(/Task \d/g)).toEqual(['Task 1', 'Task 2', 'Task 1']);
  expect(JSON.parse(stdout)).toMatchObject({
    certificate: 'CKAD',
    minutes: 23,
    percent: 0,
    competences: expect.arrayContaining([expect.objectContaining({ percent: 0 })]),
    tasks: [{ isBegun: true }, { isBegun: true }, { isBegun: false }],
  });
  expect(status).toBe(0);
  expect(['progress.json', 'exam'].map((name) => existsSync(join(state, name)))).toEqual([true, false]);
}, 600_000);

test(
  'the plain exam continues after its terminal was closed, and its review opens the cluster again',
  { ...VARIATION, timeout: 600_000 },
  () =>
    inHome(undefined, async (home) => {
      const tutor = 'exam ckad --tasks 1 --seed 1 --screen-reader';
      await use(bin, home, { tutor, dialogue: [['laptop:~$ ', 'kubectl create cm mine\r'], ['mine created']] });
      await use(bin, home, {
        tutor: 'exam --screen-reader',
        dialogue: [['[y/N]', '\r'], ['laptop:~$ ', 'kubectl get cm mine -o name\r'], ['configmap/mine']],
      });
      await use(bin, home, {
        tutor,
        dialogue: [
          ['laptop:~$ ', 'kubectl get cm mine -o name\r'],
          ['configmap/mine', 'exam end\rexam end\r'],
          ['number of a task', '1\r'],
          ['as you left it', 'kubectl get cm mine -o yaml\r'],
          ['name: mine'],
        ],
      });
    }),
);
