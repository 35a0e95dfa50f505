/** Trials, their lacks, `verify` and the command `try`, with the project that AUTHORING.md shows. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { runWords } from '../../../src/host/cli/main.ts';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import type { ProjectFiles, Stage, StageResult } from '../../../src/lessons/format/lesson/project.ts';
import { loadLessons } from '../../../src/lessons/format/load/load.ts';
import { filesOf } from '../../../src/lessons/projects/files.ts';
import { tryStages } from '../../../src/lessons/projects/try-stages.ts';
import { textOf } from '../../../src/sim/lib/bytes.ts';
import { verifyLesson } from '../verify/verify-lesson.ts';

const pathOf = (path: string) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));
const pack = pathOf('examples/lessons/my-page');
const lesson = loadLessons(nodeFiles, [pack]).lessons[0]!;
const [first, serve] = [lesson.project!.stages[0]!, lesson.project!.stages[1]!];
const { solution } = serve;
const withStages = (...stages: Stage[]) => ({
  ...lesson,
  project: { ...lesson.project!, draw: { word: ['latte'] }, stages },
});
const IMAGE = 'image: nginx:1.27';

async function tried(files: ProjectFiles, stage = serve): Promise<StageResult> {
  for await (const news of tryStages(withStages(stage), files, { stages: [stage.id], seed: 1 }))
    if (news.kind === 'result') return news.result;
  throw new Error('no result');
}

async function run(...words: string[]) {
  const result = { out: '', errors: '' };
  const status = await runWords([...words, '--lessons', pack], {
    platform: { ...createNodePlatform({}), files: { ...nodeFiles, lessonSources: undefined } },
    environment: {},
    stdin: { isTTY: false },
    stdout: { isTTY: false, write: (text) => (result.out += text) },
    stderr: { write: (text) => (result.errors += text) },
  });
  return { ...result, status };
}

test.each(['AUTHORING.md', 'AUTHORING.es.md'])('%s shows the last stage of the example as it is', (name) => {
  const example = readFileSync(`${pack}/lesson.yaml`, 'utf8');
  const stage = example.slice(example.lastIndexOf('  - id: '));
  expect(readFileSync(pathOf(`docs/${name}`), 'utf8')).toContain(`\`\`\`yml\n${stage}\`\`\``);
});

test('verify proves the example, and finds a stage that asks nothing new and a wrong answer that passes', async () => {
  expect(await verifyLesson(lesson)).toMatchObject({ ok: true, checks: { length: 6 } });
  const again = { ...first, id: 'again', wrong: ['echo notes > README.md', 'true'] };
  const { checks } = await verifyLesson(withStages(first, again));
  expect(checks.filter(({ ok }) => !ok).map(({ name }) => name)).toEqual([
    'stage again: the files from before fail',
    'stage again: wrong answer 1 fails',
    'stage again: wrong answer 2 edits the solution',
  ]);
});

test('manifests pass in any order and folder, with Windows line ends, beside other files', async () => {
  const page = solution['page.yaml']!.replace(IMAGE, `${IMAGE}\n          envFrom: [{configMapRef: {name: late}}]`);
  const { detail } = await tried({
    'a b/page.yml': `\uFEFF${page.replaceAll('\n', '\r\n')}`,
    'a.yaml': '{apiVersion: v1, kind: ConfigMap, metadata: {name: late, namespace: other}}',
    'service.yaml': textOf(Buffer.from(`\uFEFF${solution['service.yaml']}`, 'utf16le')),
    'z.yaml': `{apiVersion: v1, kind: ConfigMap, metadata: {name: late}}\n---\n{apiVersion: v1, kind: Namespace, metadata: {name: other}}`,
    'README.md': 'kind: nonsense',
    'kind.yaml': 'kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\n',
    'kustomization.yaml': 'resources: [z.yaml]',
    'package.json': '{"name": "page"}',
  });
  expect(detail.en).toBe('');
});

test.each([
  ['page.yaml', '  replicas', '\treplicas', /^page.yaml:6: →replicas: 2\n.*tab/],
  ['page.yaml', '  replicas', '   replicas', /^page.yaml:6: .*\nreplicas belongs inside spec/],
  ['page.yaml', 'replicas: 2', 'replicas:2', /^page.yaml:6: .*\n.*colon needs a space/],
  ['page.yaml', IMAGE, 'image: "nginx', /^page.yaml:17: .*\n.*not closed/],
  ['page.yaml', IMAGE, 'imag: nginx', /^page.yaml:17: .*\n.*is image, not imag/],
  ['page.yaml', 'Deployment', 'deployment', /^page.yaml:2: kind: deployment\n/],
  [
    'page.yaml',
    IMAGE,
    `${IMAGE}\n          env:\n          - {name: A, value: a}\n          - {name: B, value: 5}`,
    /^page.yaml:20: /,
  ],
  ['service.yaml', 'port: 80', 'port: 80000', /^service.yaml:10: .*\n.*between 1 and 65535/],
  ['service.yaml', 'port: 80', 'port: 80\n      targetPort: 81', /service.yaml:11: .*\n.*port 81, .* listen on 80/],
  ['page.yaml', /$/, 'kind: Service\n', /^page.yaml:\d+: kind: Service\nA second object/],
  ['page.yaml', IMAGE, `${IMAGE}\n          args:\n          - a\n          - 5`, /^page.yaml:20: .*\n.*needs quotes/],
  [
    'page.yaml',
    IMAGE,
    `${IMAGE}\n          envFrom:\n          - secretRef: {name: a}\n---\n{apiVersion: v1, kind: Secret, metadata: {name: b}}`,
    /page.yaml:19: .*\n.*ConfigError/,
  ],
  [
    'page.yaml',
    IMAGE,
    `${IMAGE}\n          resources: {limits: {memory: 6Mi}}\n          command: [tail, /dev/zero]`,
    /page.yaml:18: .*\n.*\n.*OOMKilled/,
  ],
  ['page.yaml', IMAGE, `${IMAGE}\n          image: ngimx`, /page.yaml:18: .*\nimage is on line 17 too/],
  ['page.yaml', 'replicas: 2', 'replicas: 100000', /^page.yaml:6: .*\n.*100000 pods. A few are enough.$/],
  ['service.yaml', 'app: page', 'app: web', /service.yaml:8: .*\n.*matches no pod/],
  ['page.yaml', 'nginx:', 'ngimx:', /page.yaml:17: .*\n.*STATUS (ErrImagePull|ImagePullBackOff).\nLast event: .*ngimx/],
  ['page.yaml', IMAGE, `${IMAGE}\n          command: [sh, -c, "echo no db; exit 1"]`, /Last line of its log: no db$/],
])('in %s, %j as %j is told on its line', async (file, before, after, detail) => {
  expect((await tried({ ...solution, [file]: solution[file]!.replace(before, after) })).detail.en).toMatch(detail);
});

test('a failure blames neither a pod that is starting nor a Service that works', async () => {
  const goal = { predicate: { kind: 'exists', target: 'service/web' }, stableForSeconds: 0 } as const;
  const part = { start: false, keep: [], waitSeconds: 0, withinSeconds: 1 };
  const early = { ...serve, trial: [{ ...part, expect: goal }] };
  expect((await tried({ 'page.yaml': solution['page.yaml']! }, early)).detail.en).toBe('There is no Service web.');
  expect((await tried(solution, early)).detail.en).toMatch(/name: page\nThis is service\/page, .* service\/web.$/);
  const client = { from: 'pod/visitor', to: 'http://page/', says: 'tea', everySeconds: 1 };
  const wrongPage = { ...serve, trial: [serve.trial[0]!, { ...part, client, waitSeconds: 2, lost: 0 }] };
  expect((await tried(solution, wrongPage)).detail.en).toMatch(/^\d+ of \d+ requests were lost.*$/);
});

test('an object that the files lack is named, and the line that refers to it is not blamed', async () => {
  expect((await tried({ ...solution, 'page.yaml': '' })).detail.en).toMatch(
    /^(?!.*yaml:).*Your files have no Deployment/s,
  );
  const page = solution['page.yaml']!.replace(IMAGE, `${IMAGE}\n          envFrom: [{secretRef: {name: a}}]`);
  expect((await tried({ ...solution, 'page.yaml': page })).detail.en).toMatch(
    /^(?!.*yaml:).*Your files have no Secret/s,
  );
});

test('of two equal files, a failure names the one that is applied last', async () => {
  const service = solution['service.yaml']!.replace('app: page', 'app: web');
  const { detail } = await tried({ ...solution, 'service.yaml': service, 'service - Copy.yaml': service });
  expect(detail.en).toMatch(/^service.yaml:8: /m);
});

test('a try without files or without manifests says so', async () => {
  expect((await tried({})).detail.en).toMatch(/^There are no files yet/);
  expect((await tried({ 'page.txt': 'kind: Pod' })).detail.es).toMatch(/^No hay ningún manifiesto en page.txt/);
});

test('a trial counts lost requests, fills in drawn and kept values, and hands over its cluster', async () => {
  const [served, , counted] = serve.trial;
  const run = "kubectl get pods -l app=page -o jsonpath='{.items[0].spec.nodeName}'";
  const failure = { en: '<word> on <node>: <found>', es: '' };
  const cut = { ...counted!, run, keep: ['node'], fault: { kind: 'power', host: '<node>' } as const, lost: 0, failure };
  const { detail, world } = await tried(solution, { ...serve, trial: [served!, cut] });
  expect(detail.en).toMatch(/^latte on node-\d: \d+ of \d+ requests were lost/);
  expect(filesOf(world!)).toEqual(solution);
  expect(world!.broken()).toHaveLength(1);
});

test('an abort ends a try without a result', async () => {
  const stop = new AbortController();
  const endless = { ...first, trial: [{ ...first.trial[0]!, waitSeconds: 3_000 }] };
  const kinds: string[] = [];
  for await (const { kind } of tryStages(withStages(endless), solution, {
    stages: ['run'],
    seed: 1,
    signal: stop.signal,
  }))
    if (kinds.push(kind) === 3) setTimeout(() => stop.abort(), 50);
  expect(kinds).toEqual(['progress', 'cluster', 'progress']);
});

test('a trial that fails at a script with Windows line ends names them first', async () => {
  const stage = { ...first, trial: [{ start: false, keep: [], run: 'bash run.sh', waitSeconds: 0, withinSeconds: 5 }] };
  const { detail } = await tried({ ...solution, 'other.sh': 'true\r\n', 'run.sh': 'true\r\n' }, stage);
  expect(detail.en.split('\n', 2)).toEqual([
    'run.sh has Windows line ends, which bash takes for a part of each line. Save it with LF line ends.',
    "run.sh: line 1: $'true\\r': command not found",
  ]);
});

test('try --json lists the stages in order, and ends with status 1 if one fails', async () => {
  const { out, status } = await run('try', 'my-page', '--files', `${pack}/run/solution`, '--json', '--lang', 'es');
  expect(status).toBe(1);
  expect(JSON.parse(out)).toEqual({
    project: 'my-page',
    ok: false,
    stages: [
      { id: 'run', ok: true, tried: true, detail: '', task: lesson.texts.es.steps['run'], log: [] },
      {
        id: 'serve',
        ok: false,
        detail: expect.stringContaining('El visitante no recibe la página.'),
        tried: true,
        hints: serve.hints.map(({ say }) => lesson.texts.es.hints[say]),
        task: lesson.texts.es.steps['serve'],
        log: [],
      },
    ],
  });
});

test('try --stage runs one stage, and a failure prints its task and where its hints are', async () => {
  const stage = (number: string) => run('try', 'my-page', '--files', `${pack}/run/solution`, '--stage', number);
  expect(await stage('1')).toMatchObject({ status: 0, out: expect.stringMatching(/^✓ 1 .*\nGo on with --stage 2/) });
  const { out, status } = await stage('2');
  expect(status).toBe(1);
  expect(out).toMatch(/^✗ 2 .*The task of stage 2:\n {4}\S.*type hint.*learn my-page --files/s);
});

test.each([
  [['try', 'my-page'], 'try PROJECT --files DIR'],
  [['try', 'my-pag', '--files', pack], 'there is no project "my-pag"'],
  [['try', 'my-page', '--files', `${pack}/nowhere`], 'does not exist'],
  [['try', 'my-page', '--files', `${pack}/en.md`], 'is not a folder'],
  [['learn', 'my-page', '--export', 'md'], 'my-page is a project'],
])('%j is refused in one sentence', async (words, sentence) => {
  expect(await run(...words)).toEqual({ status: 2, out: '', errors: expect.stringContaining(sentence) });
});
