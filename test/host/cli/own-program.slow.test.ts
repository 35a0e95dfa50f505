/** `--run` and `--starter`, with the projects and the starters as the package holds them. */
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runWords } from '../../../src/host/cli/main.ts';
import { folderToRunIn } from '../../../src/host/cli/try/program-folder.ts';
import { readStarters, STARTERS_ASSET } from '../../../src/host/cli/try/starter-files.ts';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import { outsideCommand } from '../../../src/host/outside/outside-command.ts';
import { lessonAssets } from '../../../src/lessons/format/load/build-output.ts';
import { loadLibrary } from '../../../src/lessons/format/load/library.ts';
import { Programs } from '../../../src/lessons/projects/programs.ts';
import { tryStages } from '../../../src/lessons/projects/try-stages.ts';
import { MAX_ENTRIES } from '../../../src/platform/shared-folder.ts';
import { findPython } from '../../support/tools.ts';
import { ownEnvironment } from '../outside/children.ts';

const root = join(import.meta.dirname, '../../..');
const python = findPython();
const { lessons } = loadLibrary(nodeFiles);
const lessonOf = (id: string) => lessons.find((lesson) => lesson.id === id)!;
const operator = lessonOf('my-operator');
const { stages } = operator.project!;
/** Its first trial asks for nothing, and its second stage is the one in a pod. */
const easy = {
  ...operator,
  id: 'easy',
  project: {
    ...operator.project!,
    invariant: [],
    stages: [{ ...stages[0]!, trial: [{ start: true, keep: [], waitSeconds: 1, withinSeconds: 5 }] }, stages.at(-1)!],
  },
};
const assets: Record<string, string> = {
  ...lessonAssets([...lessons, easy]),
  [STARTERS_ASSET]: JSON.stringify(readStarters(nodeFiles, join(root, 'lessons-content'))),
};

async function run(words: readonly string[], isTTY = false, environment = {}) {
  const result = { out: '', errors: '' };
  const files = { ...nodeFiles, lessonSources: undefined, asset: (name: string) => assets[name] };
  const status = await runWords(words, {
    platform: { ...createNodePlatform({}), files },
    environment: { PATH: process.env['PATH'], XDG_STATE_HOME: folderWith(), ...environment },
    stdin: { isTTY: false },
    stdout: { isTTY, write: (text) => (result.out += text) },
    stderr: { write: (text) => (result.errors += text) },
  });
  return { ...result, status };
}

function folderWith(files: Record<string, string> = {}): string {
  const folder = mkdtempSync(join(tmpdir(), 'k8sd-own-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

/** Writes a starter, and gives it the client. @returns the command that was printed for it */
async function start(id: string, language: string, folder: string): Promise<string> {
  const { out } = await run(['try', id, '--starter', language, '--files', folder]);
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  return /--run "(.*?)"/.exec(out)![1]!.replace('python3', python ?? '');
}

for (const language of ['python', 'javascript'])
  test.skipIf(language === 'python' && !python).each([
    ['my-scheduler', /^\S+ has no node$/],
    ['my-controller', /^\S+ wants \d$/],
    ['my-operator', /^\S+ should say Fresh/],
  ])(`the ${language} starter of %s connects, and sees the trial's object`, async (id, seen) => {
    const [folder, lesson, stop] = [folderWith(), lessonOf(id), new AbortController()];
    const command = outsideCommand({
      line: await start(id, language, folder),
      folder,
      speed: 1,
      environment: ownEnvironment(),
    });
    const options = {
      stages: [lesson.project!.stages[0]!.id],
      seed: 1,
      command,
      signal: stop.signal,
      platformFiles: nodeFiles,
    };
    let programs: Programs | undefined;
    const printed = () => programs?.log.entries.flatMap((entry) => (entry.kind === 'line' ? entry.text : [])) ?? [];
    const timer = setInterval(() => printed().some((line) => seen.test(line)) && stop.abort(), 50);
    onTestFinished(() => clearInterval(timer));
    for await (const news of tryStages(lesson, {}, options))
      if (news.kind === 'cluster' && news.programs instanceof Programs) programs = news.programs;
    expect(printed()).toContainEqual(expect.stringMatching(seen));
  });

test('--starter adds the manifests, overwrites nothing, and prints the next command', async () => {
  const folder = folderWith({ 'operator.mjs': 'mine' });
  const { out, status } = await run(['learn', 'my-operator', '--starter', 'javascript', '--files', folder]);
  expect(status).toBe(0);
  expect(readdirSync(folder)).toEqual(['crd.yaml', 'dns.yaml', 'hello.yaml', 'operator.mjs']);
  expect(readFileSync(join(folder, 'operator.mjs'), 'utf8')).toBe('mine');
  expect(out).toMatch(/exists already.*npm install.* learn my-operator --run "node operator.mjs" --files /s);
});

const goStarter = (id: string, folder: string) => run(['try', id, '--starter', 'go', '--files', folder]);

test('the Go starter is a whole module, and a second one keeps the work and an older go.mod', async () => {
  const folder = folderWith();
  const { out } = await goStarter('my-scheduler', folder);
  expect(readdirSync(folder)).toEqual(['go.mod', 'go.sum', 'main.go', 'scheduler.go']);
  expect(out).toMatch(/goes into scheduler\.go.*time:\n +go -C \S+ build .*--run "go run \." --files /s);
  for (const name of ['go.mod', 'main.go']) writeFileSync(join(folder, name), 'mine');
  expect((await goStarter('my-scheduler', folder)).out).toContain(`go -C ${folder} mod tidy`);
  expect(readFileSync(join(folder, 'main.go'), 'utf8')).toBe('mine');
});

test('the Go starter stays out of the folder of another Go program', async () => {
  const scheduler = folderWith();
  await goStarter('my-scheduler', scheduler);
  const others = ['main.go', 'go.mod', 'controller.go'].map((name) => folderWith({ [name]: '' }));
  for (const folder of [scheduler, ...others]) {
    const before = readdirSync(folder);
    const { errors, status } = await goStarter('my-controller', folder);
    expect([status, readdirSync(folder)]).toEqual([2, before]);
    expect(errors).toContain(`--files ${join(folder, 'my-controller')}`);
  }
});

test('below a go.work, the Go starter gets a workspace of its own', async () => {
  const folder = join(folderWith({ 'go.work': 'use ./other' }), 'new');
  await goStarter('my-operator', folder);
  expect(readFileSync(join(folder, 'go.work'), 'utf8')).toMatch(/^go 1\.\d+.*\n\nuse \.\n$/);
});

test('in the folder of a series, a starter and its command get the subfolder of their project', async () => {
  const folder = folderWith({ 'scheduler.sh': '', 'above.py': '' });
  const subfolder = join(folder, 'my-controller');
  await run(['try', 'my-controller', '--starter', 'python', '--files', folder]);
  expect(existsSync(join(subfolder, 'controller.py'))).toBe(true);
  expect(folderToRunIn(folder, 'my-controller', 'python3 controller.py')).toBe(subfolder);
  writeFileSync(join(subfolder, 'above.py'), '');
  expect(folderToRunIn(folder, 'my-controller', 'python3 above.py')).toBe(folder);
  expect(folderToRunIn(folder, 'my-controller', 'go run ./my-controller')).toBe(folder);
  expect(folderToRunIn(undefined, 'src', 'go run .')).toBe(process.cwd());
});

test('--run ignores the other files of its folder, shows its progress, and leaves out the stage in a pod', async () => {
  const many = Array.from({ length: MAX_ENTRIES + 1 }, (_, index) => [`lib/${index}`, '']);
  const folder = folderWith({ ...Object.fromEntries(many), 'other.yaml': 'apiVersion: v1\nkind: Nothing\n' });
  const words = ['try', 'easy', '--run', await start('easy', 'javascript', folder), '--files', folder];
  const { out, status } = await run(words, true);
  expect(out).toMatch(/… 1 .* \(0 s\).*\r\x1b\[K✓ 1 .* request.*\n- 2 .*simulated pod/s);
  expect(status).toBe(0);
  expect(await run([...words, '--stage', '2'])).toMatchObject({ status: 1, out: expect.stringMatching(/^- 2 /) });
});

test("--run takes the project's manifests from its folder, and stops at the first failure", async () => {
  const folder = folderWith({ 'hello.yaml': 'kind: [' });
  const { out, status } = await run(['try', 'my-operator', '--run', 'true', '--files', folder, '--json']);
  const [first, ...others] = JSON.parse(out).stages;
  expect(status).toBe(1);
  expect(first).toMatchObject({ ok: false, tried: true, detail: expect.stringContaining('hello.yaml:') });
  expect(first.task).not.toContain('operator.sh');
  expect(first.hints).toEqual([
    expect.stringContaining('creates both objects'),
    expect.stringContaining('garbage collector'),
  ]);
  expect(others).toMatchObject(stages.slice(1).map(({ id }) => ({ id, ok: false, tried: false })));
});

test.each([
  ['try my-scheduler', '--starter python'],
  ['try my-scheduler --run=', '--run takes the command'],
  ['try my-scheduler --run --json', '--run takes the command'],
  ['try my-scheduler --speed 5', '--speed works only with --run'],
  ['try my-scheduler --run true --speed 0', 'from 1 to 1000'],
  ['try my-scheduler --run true --stage 8', 'from 1 to 7'],
  ['try my-scheduler --run true --files nowhere', 'nowhere does not exist'],
  ['try my-scheduler --starter python --files package.json', 'is not a folder'],
  ['try my-scheduler --starter python --run true', 'together with --run'],
  ['try my-proxy --run true', 'simulated machines; --run works with my-scheduler, my-controller, my-operator'],
  ['try my-cafe --starter python --lang es', 'escribes manifiestos'],
  ['learn --run true', 'name one project'],
  ['learn first-pod --run true', 'is a lesson'],
  ['learn my-kubernetes --run true', 'several programs'],
  ['learn my-scheduler --run true --browser', 'together with --browser'],
])('%s is refused in one sentence', async (line, sentence) => {
  expect(await run(line.split(' '))).toEqual({ status: 2, out: '', errors: expect.stringContaining(sentence) });
});

test.each([
  ['--kubeconfig /srv/real cluster', { KUBECONFIG: '/other:/srv/real cluster' }, 2],
  ['--kubeconfig=config', { KUBECONFIG: 'config' }, 2],
  ['/home/ana/.kube/config', { HOME: '/home/ana' }, 2],
  ['--kubeconfig "$KUBECONFIG"', { KUBECONFIG: 'config:' }, 1],
])("a command with %s runs only if that is not the user's kubeconfig", async (words, environment, expected) => {
  const { errors, status } = await run(['try', 'my-scheduler', '--run', `echo ${words}`], false, environment);
  expect([status, errors.includes('single quotes')]).toEqual([expected, expected === 2]);
});

test("the verdict does not name Go's counters, and those in the real home stay", async () => {
  const line = 'mkdir -p ~/.config/go/telemetry/local; echo 1 > ~/.config/go/telemetry/local/count';
  const counted = folderWith({ '.config/go/telemetry/mode': 'local' });
  for (const HOME of [folderWith(), counted])
    expect((await run(['try', 'my-scheduler', '--run', line], false, { HOME })).out).not.toContain('has left');
  expect(readdirSync(join(counted, '.config/go/telemetry'))).toEqual(['local', 'mode']);
});

test('the verdict names what the program has left in its home', async () => {
  const environment = { HOME: folderWith(), XDG_STATE_HOME: folderWith() };
  const tried = (...words: string[]) => run(['try', 'my-scheduler', '--run', ...words], false, environment);
  const { out } = await tried('echo hello > ~/sched.log');
  const [, home = ''] = /has left sched\.log in its home, (.*)\. What/.exec(out) ?? [];
  const [first] = JSON.parse((await tried('cat ~/sched.log', '--json')).out).stages;
  expect(first).toMatchObject({
    leftFiles: [join(home, 'sched.log')],
    log: expect.arrayContaining([expect.stringContaining('hello')]),
  });
});
