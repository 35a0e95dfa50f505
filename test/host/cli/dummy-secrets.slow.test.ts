/** Puts a dummy secret into every hidden place of a demo and its folder, and searches every byte of what leaves the computer. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { attempt } from '../../../src/host/nodejs/attempt.ts';
import { bin } from '../../support/built-program.ts';
import { folderWith } from '../../support/folders.ts';
import { VARIATION } from '../../support/sweep.ts';

/** ´ is a backtick. */
const TALK = `---
cluster: single # DUMMY_MATTER
---
# The shop

## Look <!-- DUMMY_NOTE -->
<!-- speaker_note: DUMMY_PRESENTERM -->
DUMMY_SHOWN <span style="display:none">DUMMY_SPAN</span> [DUMMY_QUARTO_SPAN]{.content-hidden}
<div hidden>DUMMY_DIV ![](hidden.svg)</div>
<template>DUMMY_TEMPLATE</template>
<?php echo "DUMMY_PHP"; ?>

::: {.content-hidden}
DUMMY_QUARTO
:::

[^unused]: DUMMY_FOOTNOTE

<!-- offstage -->
´´´sh
# DUMMY_OFFSTAGE_LINE
kubectl create secret generic api --from-file=token.txt # DUMMY_OFFSTAGE_REMARK
kubectl create secret generic mail --from-env-file=mail.env
´´´
´´´sh
# kubectl create secret generic old \\
#   --from-literal=pw=DUMMY_COMMENTED
kubectl apply -f k8s/
sh setup.sh
kubectl get secrets -o yaml
kubectl create deployment shop --image=nginx --replicas="$(cat token.txt)"
cat talk.md other.md
´´´

## Private files
´´´sh
source .env
kubectl create deployment web --image=nginx --replicas=$PASSWORD
kubectl create deployment web --image=nginx --replicas=$(base64 < ignored.txt)
kubectl run $NAME --image=busybox -- sh -c "echo cannot connect to app:$PASSWORD@db; exit 1"
´´´

## DUMMY_BACKUP {visibility="hidden"}
´´´sh
cat backup.txt
´´´

## The end
<section data-visibility="hidden">
<h2>DUMMY_SECTION</h2>
</section>

Note: DUMMY_REVEAL

---
<!-- .slide: data-visibility="hidden" -->
DUMMY_SLIDE
`;
const folder = folderWith({
  'talk.md': TALK.replaceAll('´', '`'),
  'other.md': '## DUMMY_OTHER_TALK {visibility="hidden"}\n',
  'k8s/app.yaml': `apiVersion: v1
kind: Secret
metadata: {name: db}
data: {pw: ${btoa('DUMMY_MANIFEST')}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: app}
data: {url: "postgres://app:DUMMY_MANIFEST@db"}
`,
  'token.txt': 'DUMMY_FROM_FILE\n',
  'mail.env': 'LOGIN=DUMMY_ENV_FILE\n',
  'setup.sh': '# curl -u ana:DUMMY_HELPER https://example.org\nkubectl get configmap app -o yaml\n',
  '.env': 'PASSWORD=DUMMY_PRIVATE\nNAME=dummy-name\n',
  '.gitignore': 'ignored.txt\n',
  'ignored.txt': 'DUMMY_IGNORED\n',
  'backup.txt': 'DUMMY_UNREAD\n',
  'hidden.svg': '<svg><text>DUMMY_IMAGE</text></svg>',
});
const talk = join(folder, 'talk.md');
const NOTES = ['DUMMY_NOTE', 'DUMMY_PRESENTERM', 'DUMMY_REVEAL'];
const SECRETS = ['DUMMY_ENV_FILE', 'DUMMY_FROM_FILE', 'DUMMY_MANIFEST'];

const env = { ...process.env, K8SD_NO_CACHE: '', XDG_CACHE_HOME: folderWith() };
const run = (...words: string[]) => promisify(execFile)(process.execPath, [bin, ...words], { env, maxBuffer: 2 ** 26 });

/** Also looks inside gzip, Brotli and base64. */
function dummiesIn(...contents: readonly (Buffer | string)[]): string[] {
  const search = (bytes: Buffer, depth: number): string[] => {
    const text =
      (attempt(() => gunzipSync(bytes)) ?? attempt(() => brotliDecompressSync(bytes)) ?? '').toString('latin1') +
      bytes.toString('latin1');
    const encoded = depth === 0 ? [] : [...new Set(text.match(/[A-Za-z\d+/]{12,}/g))];
    const decoded = Buffer.concat(encoded.flatMap((word) => [Buffer.from(word, 'base64'), Buffer.from(' ')]));
    return [...(text.match(/DUMMY_[A-Z_]+|dummy-name/g) ?? []), ...(depth === 0 ? [] : search(decoded, depth - 1))];
  };
  return [...new Set(contents.flatMap((content) => search(Buffer.from(content), 2)))].sort();
}

async function siteWith(...flags: string[]): Promise<Buffer[]> {
  const out = folderWith();
  await run('web', '--lessons', talk, '--out', out, ...flags);
  const files = readdirSync(out, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  return files.map(({ name, parentPath }) => readFileSync(join(parentPath, name)));
}

test.each([['handout'], ['learn', '--export', 'md'], ['learn', '--export', 'html']])(
  '%s %s %s has only what the audience is meant to get',
  async (...words) => {
    const { stderr, stdout } = await run(...words, talk);
    expect(dummiesIn(stdout, stderr)).toEqual(['DUMMY_SHOWN']);
    expect(stdout).toContain('postgres://app:left-out@db');
    expect(stderr).toContain('gets k8s/app.yaml, mail.env, token.txt without the values of Secrets');
    expect(stderr).toMatch(/needs talk\.md, other\.md.* your notes/);
  },
);

test('a site has only what the audience is meant to get', async () => {
  expect(dummiesIn(...(await siteWith('--link', 'https://example.org/')))).toEqual(['DUMMY_SHOWN']);
});

test('the flags add the notes and the values of Secrets, and nothing else', VARIATION, async () => {
  const site = await siteWith('--with-notes', '--with-secrets');
  expect(dummiesIn(...site)).toEqual([...NOTES, ...SECRETS, 'DUMMY_SHOWN'].sort());
  expect(dummiesIn((await run('handout', talk, '--with-secrets')).stdout)).toEqual([...SECRETS, 'DUMMY_SHOWN']);
  expect(dummiesIn((await run('verify', talk, '--with-secrets')).stdout)).toEqual([
    'DUMMY_FROM_FILE',
    'DUMMY_IGNORED',
    'DUMMY_PRIVATE',
    'dummy-name',
  ]);
});

test('`web` serves no note', VARIATION, async () => {
  const server = spawn(process.execPath, [bin, 'web', '--lessons', talk, '--port', '0']);
  onTestFinished(() => void server.kill());
  const [address] = /http:\S+/.exec(String(await once(server.stdout, 'data')))!;
  const get = async (path: string) => (await fetch(address + path)).text();
  const { folder: app } = JSON.parse(/^const site = (.*);/.exec(await get('offline.js'))![1]!);
  expect(dummiesIn(await get(`${app}/lesson.talk-md.json`))).toEqual(['DUMMY_SHOWN']);
});

test.each([[[]], [['--json', '--lang', 'es']]])('a rehearsal %j names what fails, and no secret', async (flags) => {
  const { stderr, stdout } = await run('verify', talk, ...flags);
  expect(dummiesIn(stdout, stderr)).toEqual([]);
  expect(stdout).toMatch(/invalid argument \\?"••••/);
  expect(stdout).toMatch(/replicas=\$PAS.*` (fails|falla)/);
  expect(stdout).toMatch(/pod\/•••• (does not start|no arranca)/);
});
