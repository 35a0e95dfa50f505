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

const REGISTER = 'r.setRecord(ctx, site, address)';
/** Changes to a solution. The program must pass the stage, or fail it, with this verdict or remark. */
const VARIANTS = [
  {
    name: 'does not retry a failed Binding',
    project: '02-my-scheduler',
    stage: 7,
    edits: { 'queue.AddRateLimited(name)': '' },
    ok: false,
    says: /^The API server answered one write with error 503: POST \S+binding/,
  },
  {
    name: 'does not expect a tombstone',
    project: '02-my-scheduler',
    stage: 7,
    edits: { 'DeleteFunc: wake': 'DeleteFunc: func(gone any) { wake(gone.(*v1.Pod)) }' },
    ok: true,
    says: /ended by itself.* status \d\. Its error: panic: interface conversion.*DeletedFinalStateUnknown/,
  },
  {
    name: 'changes an annotation in each reconcile',
    project: '07-my-operator',
    stage: 2,
    edits: {
      'if controllerutil.AddFinalizer(site, finalizer) {': `site.Annotations = map[string]string{"seen": site.ResourceVersion}
        if controllerutil.AddFinalizer(site, finalizer) || true {`,
    },
    ok: false,
    says: /^Nothing was wrong with \S+, and your program changes Website/,
  },
  {
    name: 'writes the record only when it adds the finalizer',
    project: '07-my-operator',
    stage: 4,
    edits: {
      'if controllerutil.AddFinalizer(site, finalizer) {': `isNew := controllerutil.AddFinalizer(site, finalizer)
        if isNew {`,
      [REGISTER]: `func() error { if isNew { return ${REGISTER} }; return nil }()`,
    },
    ok: false,
    says: /was killed after its write number 1 .*\nWebsite \S+ is new. Its DNS record: -\./,
  },
  {
    name: 'removes a record only if its cache shows it',
    project: '07-my-operator',
    stage: 4,
    edits: {
      'patch := fmt.Appendf(': `if err := r.Get(ctx, client.ObjectKeyFromObject(records), records); err != nil { return err }
        if value == "null" && records.Data[site.Name] == "" { return nil }
        patch := fmt.Appendf(`,
    },
    ok: false,
    says: /^The watch of configmaps was 5 s late.\nWebsite \S+ was deleted. Still there: data/,
  },
  {
    name: 'elects a leader',
    project: '07-my-operator',
    stage: 4,
    edits: {
      'ctrl.Options{':
        'ctrl.Options{LeaderElection: true, LeaderElectionID: "op", LeaderElectionNamespace: "default", ',
    },
    ok: true,
    says: /^$/,
  },
];

function run(cwd: string, program: string, ...words: string[]) {
  const env = { ...process.env, XDG_STATE_HOME: folderWith(), K8SD_LANG: 'en' };
  return new Promise<{ ok: boolean; stdout: string; stderr: string }>((resolve) => {
    execFile(program, words, { cwd, env, timeout }, (error, stdout, stderr) => resolve({ ok: !error, stdout, stderr }));
  });
}

async function triedStages(folder: string, id: string, line: string, ...flags: string[]) {
  const { stdout } = await run(folder, process.execPath, bin, 'try', id, '--run', line, '--json', ...flags);
  const stages: { tried: boolean; ok: boolean; detail: string; log: string[]; remarks?: string[] }[] =
    JSON.parse(stdout).stages;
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

  test.concurrent.each(VARIANTS)('a program that $name', async ({ edits, ok, project, says, stage }) => {
    const { file, files, solution } = readStarters(nodeFiles, join(root, 'lessons-content'))[`${project}/go`]!;
    const module = { ...files, [file]: solution };
    for (const [old, text] of Object.entries(edits)) {
      const name = Object.keys(module).find((each) => module[each]!.includes(old))!;
      module[name] = module[name]!.replace(old, () => text);
    }
    const folder = folderWith(module);
    expect(await run(folder, 'go', 'build', '-o', 'program')).toEqual(CLEAN);
    const [tried] = await triedStages(folder, project.slice('02-'.length), './program', '--stage', String(stage));
    expect([tried?.ok, tried?.detail || (tried?.remarks ?? []).join()]).toEqual([ok, expect.stringMatching(says)]);
  });
});
