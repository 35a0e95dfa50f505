/** The commands, with files as Windows saves them, with mistakes, and with lessons of strangers. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { marked } from 'marked';
import { afterAll, expect, it } from 'vitest';
import { runWords } from '../../../src/host/cli/main.ts';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';

const home = mkdtempSync(join(tmpdir(), 'k8sd-files-'));
afterAll(() => rmSync(home, { recursive: true }));

async function run(...words: string[]) {
  const result = { out: '', errors: '' };
  const status = await runWords(words, {
    // Without the built-in lessons, which take a while to load.
    platform: { ...createNodePlatform({}), files: { ...nodeFiles, lessonSources: undefined } },
    environment: { XDG_STATE_HOME: home },
    stdin: { isTTY: true },
    stdout: { isTTY: false, write: (text) => (result.out += text) },
    stderr: { write: (text) => (result.errors += text) },
  });
  return { ...result, status };
}

function file(name: string, content: string | Uint8Array): string {
  writeFileSync(join(home, name), content);
  return join(home, name);
}

const asPowerShell = (text: string) => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le');

/** @returns the arguments that name a new lesson, whose files are changed */
async function lesson(change: (text: string, name: string) => string | Uint8Array): Promise<string[]> {
  const folder = mkdtempSync(join(home, 'lessons-'));
  await run('new-lesson', 'mine', '--folder', folder);
  for (const name of ['lesson.yaml', 'en.md', 'es.md', 'web.yaml']) {
    const path = join(folder, 'mine', name);
    writeFileSync(path, change(readFileSync(path, 'utf8'), name));
  }
  return ['mine', '--lessons', folder];
}

it('manifests, scripts, sessions and progress may be in UTF-16 with CRLF', async () => {
  const pod = 'apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: [{name: a, image: nginx}]}\n';
  const config = 'apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n---\n';
  const scheduled = await run(
    'schedule',
    '-f',
    file('p.yaml', asPowerShell(pod)),
    '--config',
    file('c.yaml', asPowerShell(config)),
  );
  expect(scheduled.out).toMatch(/^default\/a: to node-/);
  const state = join(home, 's.json');
  await run('shell', '--state', state, file('a.sh', asPowerShell('kubectl create cm mine -o name\n')));
  file('s.json', asPowerShell(readFileSync(state, 'utf8')));
  expect((await run('shell', '--state', state, '-c', 'kubectl get cm mine -o name')).out).toBe('configmap/mine\n');
  const progress = file('progress.txt', asPowerShell((await run('progress', 'export')).out));
  expect(await run('progress', 'import', progress)).toMatchObject({ status: 0, errors: '' });
});

it('a lesson is the same in UTF-16 and with spaces at the ends of its lines', async () => {
  const exported = async (change: Parameters<typeof lesson>[0]) => {
    const result = await run('learn', ...(await lesson(change)), '--export', 'md');
    return { ...result, out: result.out.replace(/--lessons \S+/, '') };
  };
  const plain = await exported((text) => text);
  expect(plain.out).toContain('$ kubectl get pods,services\nNAME');
  expect(await exported((text) => asPowerShell(text.replaceAll('\n', ' \n')))).toEqual(plain);
});

it('a lesson plays the commands of every kind of code fence', async () => {
  const words = await lesson((text) => text.replace(/```sh\n([^`]*)```/, '~~~ sh\n## no heading\n$1~~~'));
  expect((await run('learn', ...words, '--export', 'md')).out).toContain('$ kubectl get pods,services\nNAME');
});

it('handout says why a lesson cannot be read', async () => {
  const words = await lesson((text) => text.replace('## fix\n', `## fix\n${'> '.repeat(20_000)}`));
  expect(await run('handout', ...words)).toEqual({
    status: 1,
    out: '',
    errors: expect.stringMatching(/en.md:23: nests/),
  });
});

it.each([
  ['## hint where', '## __proto__ x', 1, /en.md:\d+: __proto__ x: is no step/],
  ['replicas:', 'replica:', 1, /^k8s-descompuesto: mine: web.yaml cannot be applied: .*spec.replica.*\n$/],
  ['cluster: small', 'cluster: smal', 1, /^k8s-descompuesto: mine: world.cluster: there is no cluster 'smal'\n$/],
  [
    'cluster: small',
    'cluster: "flags: {kubelet: {x: 1}}"',
    2,
    /^k8s-descompuesto: mine: the cluster does not come up.*--x"\n$/,
  ],
  [
    '## fix\n',
    `## fix\n${'> '.repeat(20_000)}`,
    1,
    /en.md:23: nests quotes, lists or emphasis more than 50 levels deep/,
  ],
])('a mistake near %j is one line', async (right, wrong, status, message) => {
  const words = await lesson((text) => text.replace(right, wrong));
  expect(await run('learn', ...words, '--auto')).toEqual({ status, out: '', errors: expect.stringMatching(message) });
});

const HOSTILE = `&#27;]0;TITLE&#7; &#x9b;2J &#8238; [a](http://a/&#27;)

a <code> <img/src=x onerror=alert(1)// b

<script>alert(1)</script>

[b](javascript:alert(1)) <javascript:alert(1)> ![c](http://a/c.png) [d]

[d]: javascript:alert(1)
`;

it('no output of a lesson has an escape sequence or live HTML', async () => {
  const words = await lesson((text) =>
    text
      .replace('## fix\n', `## fix\n${HOSTILE}\n\`\`\`sh\n$ printf '\\e]0;x\\a<img>'\n\`\`\`\n`)
      .replace('11:30 service', '\\e]0;x\\a <img src=x>')
      .replace('A title', '&#27;[2J <img src=x>'),
  );
  const outputs = [
    await run('learn', ...words, '--auto'),
    await run('learn', ...words, '--export', 'md'),
    await run('learn', ...words, '--export', 'html'),
    await run('handout', ...words),
  ].map(({ out }) => out);
  for (const output of outputs) expect(output).toContain(']0;TITLE');
  expect(outputs.join('')).not.toMatch(/[\x00-\x08\x0b-\x1f\x7f-\x9f\u202e]/);
  const [, markdown = '', ...pages] = outputs;
  for (const page of [marked.parse(markdown), ...pages]) expect(page).not.toMatch(/<img|<script|href="javascript|\x1b/);
});

it('an export does not call a cluster calm while its scheduler is down', async () => {
  const words = ['learn', 'static-pod-typo', '--lang', 'es', '--export', 'md'];
  let out = '';
  await runWords(words, {
    platform: createNodePlatform({}),
    environment: { XDG_STATE_HOME: home },
    stdin: { isTTY: true },
    stdout: { isTTY: false, write: (text) => (out += text) },
    stderr: { write: (text) => (out += text) },
  });
  expect(out).toContain('### Clúster');
  expect(out).not.toContain('en calma');
});
