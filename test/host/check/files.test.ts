/** How `check` reads files and prints its report. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { objectsIn } from '../../../src/host/check/documents.ts';
import { runWords } from '../../../src/host/cli/main.ts';
import { readManifestFiles } from '../../../src/host/cli/manifest-files.ts';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import { nameOf } from '../../../src/sim/lib/fields.ts';

const root = mkdtempSync(join(tmpdir(), 'k8sd-check-'));
afterAll(() => rmSync(root, { recursive: true }));

function write(name: string, content: string | Buffer): string {
  const path = join(root, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
  return path;
}

async function run(...words: string[]) {
  let [out, errors] = ['', ''];
  const status = await runWords(['check', ...words], {
    platform: createNodePlatform({}),
    environment: { XDG_STATE_HOME: root },
    stdin: { isTTY: true },
    stdout: { isTTY: false, write: (text) => (out += text) },
    stderr: { write: (text) => (errors += text) },
  });
  return { status, out: out.replaceAll(`${root}/`, ''), errors };
}

const map = (name: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`;
const json = (name: string) => `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"${name}"}}`;
const found = (text: string, file = 'a.yaml', isFound = false) =>
  objectsIn({ file, text, isFound }).map(
    (each) => `${each.line} ${'object' in each ? nameOf(each.object) : (each.refusal?.message ?? each.verdict)}`,
  );

describe('the objects of a file', () => {
  it('have the line where they start, also in Lists and JSON', () => {
    expect(found(`# first\n\n${map('a')}--- # second\n---\n${map('b')}...\n`)).toEqual(['3 a', '9 b']);
    expect(found(`apiVersion: v1\nitems:\n- ${json('a')}\n\n- ${json('b')}\nkind: List\n`)).toEqual(['3 a', '5 b']);
    expect(found(`${json('a')}\n\n${json('b')}\n`)).toEqual(['1 a', '3 b']);
    expect(found(`{\n\t"apiVersion": "v1",\n\t"kind": "List",\n\t"items": [\n${json('a')},\n${json('b')}\n]}`)).toEqual(
      ['5 a', '6 b'],
    );
  });

  it('are still read after a broken document', () => {
    expect(found(`${map('a')}---\n${map('b')}   x: y\n---\nkind: Pod\n---\n${map('c')}`)).toEqual([
      '1 a',
      '10 error converting YAML to JSON: mapping values are not allowed in this context',
      '12 apiVersion not set',
      '14 c',
    ]);
  });

  it('are still read beside a broken item of a List', () => {
    expect(found(`apiVersion: v1\nkind: List\nitems:\n- ${json('a')}\n- {kind: Pod}\n- ${json('b')}`)).toEqual([
      '4 a',
      '5 apiVersion not set',
      '6 b',
    ]);
  });

  it('may not be nested or multiplied without limit', () => {
    const aliases = Array.from({ length: 30 }, (_, i) => `a${i + 1}: &a${i + 1} [*a${i}, *a${i}]`);
    expect(found(`a0: &a0 x\n${aliases.join('\n')}`)).toEqual([expect.stringContaining('excessive aliasing')]);
    for (const start of ['a: ', '{"a":'])
      expect(found(`${start}${'['.repeat(20_000)}${']'.repeat(20_000)}}`)).toEqual([
        expect.stringContaining('not simulated: more than 200 levels'),
      ]);
  });

  it('are told from other YAML files only in a folder', () => {
    expect(found('replicas: 3', 'values.yaml', true)).toEqual(['1 skipped']);
    expect(found('apiVersion: v2\nname: shop', 'shop/Chart.yaml', true)).toEqual(['1 skipped']);
    expect(found('resources: [a.yaml]', 'base/kustomization.yaml')).toEqual(['1 skipped']);
    expect(found('apiVersion: v1\nknd: Pod', 'a.yaml', true)).toEqual(['1 kind not set']);
    expect(found('replicas: 3')).toEqual(['1 [apiVersion not set, kind not set]']);
  });
});

describe('the files', () => {
  it('may have a byte order mark, UTF-16 and any line ends', async () => {
    const text = `${map('niño')}---\n${map('b')}`;
    const utf16 = Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le');
    const forms = [
      `\uFEFF${text.replace('---\n', '---\n\uFEFF')}`,
      utf16,
      Buffer.from(utf16).swap16(),
      text.replaceAll('\n', '\r'),
    ];
    const files = await readManifestFiles(forms.map((form, i) => write(`forms/${i}.yaml`, form)));
    expect([files].flat().map((file) => typeof file !== 'string' && found(file.text))).toEqual(
      forms.map(() => ['1 niño', '6 b']),
    );
  });

  it('are found in subfolders, each once, except the hidden ones', async () => {
    const paths = ['a.YML', 'deep/er/b.json', 'notes.txt', '.git/c.yaml'].map((name) => write(`tree/${name}`, ''));
    symlinkSync(join(root, 'tree'), join(root, 'tree/loop'));
    expect(await readManifestFiles([join(root, 'tree'), ...paths.slice(0, 1)])).toMatchObject(
      paths.slice(0, 2).map((file) => ({ file })),
    );
  });
});

describe('the command', () => {
  const bad = () => write('bad.yaml', `${map('good')}---\n${map('"<b>&\\e"')}`);

  it('exits with 0 if all is accepted', async () => {
    expect(await run('-f', write('good.yaml', map('a')))).toEqual({
      status: 0,
      out: '1 accepted, 0 refused\n',
      errors: '',
    });
  });

  it('prints JSON', async () => {
    const { status, out } = await run('-f', bad(), '-o', 'json');
    const place = { file: 'bad.yaml', apiVersion: 'v1', kind: 'ConfigMap', namespace: 'default', warnings: [] };
    const refusal = { code: 422, reason: 'Invalid', message: expect.stringContaining('RFC 1123') };
    expect(status).toBe(1);
    expect(JSON.parse(out)).toEqual({
      ok: false,
      counts: { accepted: 1, refused: 1, skipped: 0, warnings: 0 },
      notes: [],
      results: [
        { ...place, line: 1, name: 'good', verdict: 'accepted' },
        { ...place, line: 6, name: '<b>&\u001b', verdict: 'refused', refusal },
      ],
    });
  });

  it('prints JUnit XML, in which names stay text', async () => {
    const { out } = await run('-f', bad(), '-o', 'junit');
    expect(out).toContain('<testsuite name="bad.yaml" tests="2" failures="1" errors="0" skipped="0">');
    expect(out).toMatch(
      /<testcase name="ConfigMap default\/&#60;b&#62;&#38;\^\[" [^>]* line="6">\n +<failure type="Invalid" /,
    );
  });

  it.each([
    [[], 'check needs manifests'],
    [['-f', 'no-such-folder/'], 'no-such-folder/ does not exist.'],
    [['-f', 'https://example.org/a.yaml'], 'check reads no URLs'],
    [['-f', '-'], 'standard input is a terminal'],
    [['-f', write('empty.yaml', '# nothing\n')], 'there is no Kubernetes object in'],
    [['-f', 'a.yaml', '--skip', ''], '--skip takes a path or a kind'],
    [['-f', write('only.yaml', map('a')), '--skip', 'only.yaml'], 'left out by --skip only.yaml'],
    [['-f', 'a.yaml', '-n', 'My Shop'], '--namespace takes'],
    [['-f', 'a.yaml', '--cluster', 'bare'], 'no API server'],
    [['-f', 'a.yaml', '-o', 'yaml'], '--output takes json or junit'],
  ])('%j is bad usage', async (words, sentence) => {
    expect(await run(...words)).toEqual({ status: 2, out: '', errors: expect.stringContaining(sentence) });
  });
});

describe('an ordinary repository', () => {
  const custom = (apiVersion: string, kind: string) =>
    `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: a}}`;
  const pod = 'serviceAccountName: a, priorityClassName: b, runtimeClassName: c, containers: [{name: a, image: a}]';
  const files = {
    'charts/shop/templates/a.yaml': '{{- if .Values.a }}\na: {{ b }}',
    'grafana/sources.yaml': 'apiVersion: 1',
    'k8s/job.yaml': `{apiVersion: batch/v1, kind: Job, metadata: {name: a, namespace: shop}, spec: {template: {spec: {restartPolicy: Never, ${pod}}}}}`,
    'k8s/monitor.yaml': custom('monitoring.coreos.com/v1', 'ServiceMonitor'),
    'skaffold.yaml': 'apiVersion: skaffold/v4beta6\nkind: Config',
    'tsconfig.json': '{\n// a comment\n"compilerOptions": {}}',
  };
  for (const [name, content] of Object.entries(files)) write(`repo/${name}`, content);
  const repo = join(root, 'repo');

  it.each([
    ['charts', ['charts/shop/templates/a.yaml']],
    ['templates/', ['charts/shop/templates/a.yaml']],
    ['charts/**/a.yaml', ['charts/shop/templates/a.yaml']],
    ['*.json', ['tsconfig.json']],
    ['k8s/m*', ['k8s/monitor.yaml']],
    [join(repo, 'grafana'), ['grafana/sources.yaml']],
    ['./grafana', []],
    ['chart', []],
    ['repo', []],
  ])('has files that --skip %s matches', async (skip, skipped) => {
    const read = [await readManifestFiles([repo], [skip])].flat();
    expect(read.flatMap((each) => (typeof each !== 'string' && each.skip ? relative(repo, each.file) : []))).toEqual(
      skipped,
    );
  });

  it('passes with --skip and --ignore-unknown-kinds, which count what they leave out', async () => {
    const skips = 'charts,grafana,*.json,skaffold/v4beta6/Config,Namespace,ServiceAccount,PriorityClass,RuntimeClass';
    const { status, out } = await run('-f', repo, '--skip', skips, '--skip', 'nope', '--ignore-unknown-kinds');
    expect([status, ...out.trimEnd().split('\n')]).toEqual([
      0,
      'repo/charts/shop/templates/a.yaml:1: skipped: left out by --skip charts',
      'repo/grafana/sources.yaml:1: skipped: left out by --skip grafana',
      'repo/k8s/monitor.yaml:1: skipped: ServiceMonitor a: the cluster has no such kind in monitoring.coreos.com/v1 (--ignore-unknown-kinds)',
      'repo/skaffold.yaml:1: skipped: Config: left out by --skip skaffold/v4beta6/Config',
      'repo/tsconfig.json:1: skipped: left out by --skip *.json',
      'assumed to exist, because of --skip: Namespace shop, ServiceAccount shop/a, PriorityClass b, RuntimeClass c',
      '--skip nope left nothing out',
      '1 accepted, 0 refused, 5 skipped',
    ]);
  });

  it('still fails for a misspelled or removed kind, and every JUnit suite has its counts', async () => {
    const wrong = [
      custom('apps/v1', 'Deploymnet'),
      custom('app/v1', 'Deployment'),
      custom('extensions/v1beta1', 'Ingress'),
    ];
    const file = write('kinds.yaml', [...wrong, custom('example.com/v1', 'Deployment')].join('\n---\n'));
    const { status, out } = await run('-f', file, '--ignore-unknown-kinds', '--skip', 'nope', '-o', 'junit');
    expect([status, out.match(/<testsuite .*/g)]).toEqual([
      1,
      [
        '<testsuite name="kinds.yaml" tests="4" failures="3" errors="0" skipped="1">',
        '<testsuite name="notes" tests="0" failures="0" errors="0" skipped="0">',
      ],
    ]);
  });
});

it('refuses an object whose name or namespace has half of a character, and checks the others', async () => {
  const inNamespace = json('b').replace('"name"', '"namespace":"\\udc00","name"');
  const file = write('halves.json', [json('n\\ud800'), inNamespace, json('c')].join('\n'));
  const { out, status } = await run('-f', file, '--cluster', 'single');
  expect(out).toMatch(
    /halves.json:1: refused: .*metadata.name: Invalid value[\s\S]*:2: refused[\s\S]*1 accepted, 2 refused/,
  );
  expect(status).toBe(1);
});
