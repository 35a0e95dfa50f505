/** The Go starters and solutions in the trials, as a learner runs them, and Go's own checks of all our Go code. */
import { execFile, execFileSync } from 'node:child_process';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { root } from '../../../scripts/changes.cjs';
import { goSolution } from '../../../src/host/cli/try/go-module.ts';
import { readStarters } from '../../../src/host/cli/try/starter-files.ts';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { bin } from '../../support/built-program.ts';
import { folderWith } from '../../support/folders.ts';
import { hasGo } from '../../support/tools.ts';

/** With an empty build cache, the first test of each library compiles it. */
const timeout = 1_800_000;
const PROJECTS = [
  { number: '02', id: 'my-scheduler', stages: 7, verdict: /^Pod \S+ still has no node/, seen: / has no node$/ },
  { number: '03', id: 'my-controller', stages: 5, verdict: /^ReplicaSet \S+ wants \d pods/, seen: / wants \d$/ },
  {
    number: '07',
    id: 'my-operator',
    stages: 4,
    verdict: /^Website \S+ is stored, and there is no/,
    seen: / should say /,
  },
];

const tracked = (pattern: string) =>
  execFileSync('git', ['ls-files', pattern], { cwd: root, encoding: 'utf8' }).trim().split('\n');

function run(cwd: string, program: string, ...words: string[]) {
  const env = { ...process.env, XDG_STATE_HOME: folderWith(), K8SD_LANG: 'en' };
  return new Promise<{ ok: boolean; stdout: string; stderr: string }>((resolve) => {
    execFile(program, words, { cwd, env, timeout }, (error, stdout, stderr) => resolve({ ok: !error, stdout, stderr }));
  });
}

async function triedStages(folder: string, id: string, line: string) {
  const { stdout } = await run(folder, process.execPath, bin, 'try', id, '--run', line, '--json');
  const stages: { tried: boolean; ok: boolean; detail: string; log: string[] }[] = JSON.parse(stdout).stages;
  return stages.filter(({ tried }) => tried);
}

const CLEAN = { ok: true, stdout: '', stderr: expect.stringMatching(/^(go: downloading .*\n)*$/) };

describe.skipIf(!hasGo())('Go', { timeout }, () => {
  test.each(PROJECTS)('the starter of $id connects, and fails the first stage', async ({ id, seen, verdict }) => {
    const folder = folderWith();
    const { stdout } = await run(folder, process.execPath, bin, 'try', id, '--starter', 'go');
    const [, line = ''] = /--run "(.*?)"/.exec(stdout) ?? [];
    expect(await triedStages(folder, id, line)).toMatchObject([
      { ok: false, detail: expect.stringMatching(verdict), log: expect.arrayContaining([expect.stringMatching(seen)]) },
    ]);
  });

  test('gofmt would change no file', async () => {
    expect(await run(root, 'gofmt', '-l', ...tracked('*.go'))).toEqual(CLEAN);
  });

  test.each(tracked('*go.mod').map((path) => dirname(path)))('go vet accepts %s', async (folder) => {
    expect(await run(join(root, folder), 'go', 'vet', './...')).toEqual(CLEAN);
  });

  test.concurrent.each(PROJECTS)('the solution of $id passes go vet and all stages', async ({ id, number, stages }) => {
    const folder = folderWith();
    const starter = readStarters(nodeFiles, join(root, 'lessons-content'))[`${number}-${id}/go`]!;
    const { subfolder } = goSolution(nodeFiles, folder, starter).write();
    expect(await run(join(folder, subfolder), 'go', 'vet', '.')).toEqual(CLEAN);
    const tried = await triedStages(folder, id, `go -C ${subfolder} run .`);
    expect(tried.filter(({ ok }) => !ok)).toEqual([]);
    expect(tried).toHaveLength(stages);
  });
});
