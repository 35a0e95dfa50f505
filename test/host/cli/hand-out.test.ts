/** What a handout, an export and a room get of a demo's folder. */
import { chmodSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { marked } from 'marked';
import { expect, test } from 'vitest';
import type { CommandContext } from '../../../src/host/cli/command.ts';
import { handoutPage } from '../../../src/host/cli/commands/handout.ts';
import { exportLessons } from '../../../src/host/cli/export/export.ts';
import { wayBack } from '../../../src/host/cli/export/way-back.ts';
import { handOutTalk, mayRoomSee } from '../../../src/host/cli/hand-out.ts';
import { runWords } from '../../../src/host/cli/main.ts';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import { loadDemo, readDemo } from '../../../src/lessons/format/demo/load-demo.ts';
import { lessonAssets } from '../../../src/lessons/format/load/build-output.ts';
import { typeLine } from '../../../src/lessons/run/script/type-line.ts';
import { openCluster } from '../../../src/lessons/start/open-cluster.ts';
import { richOf } from '../../../src/ui/web/frame/rich.ts';
import { folderWith } from '../../support/folders.ts';

/** The reader does not take these for tags, so they reach the pages. */
const HTML = '<img onerror=alert(1)> <script>alert(1) [a](javascript:alert(1))';
const ODD_NAME = '`<img src=x onerror=alert(1)>.txt';
const configMap = (name: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`;
const TALK = `# Title ${HTML}

Summary ${HTML}

## Heading ${HTML}

<!-- SECRET note ${HTML} -->
<!-- offstage -->
\`\`\`sh
cat > written.yaml <<EOF
${configMap('written')}EOF
\`\`\`

Text ${HTML}

***

Which one?

- [ ] Option ${HTML}
- [x] The other

<!-- picture: close-up/scheduler -->
\`\`\`sh
kubectl apply -f manifests/ -f written.yaml
cd app
cd ..
kubectl apply -k overlay
helm install x ./chart
./run.sh
mv moved.txt other.txt; cat *\\>.txt
wc -c .env ignored.txt link.txt talk.md
\`\`\`
`;
const READ = {
  'manifests/a.yaml': configMap('a'),
  'overlay/kustomization.yaml': 'resources: [../base]\n',
  'base/kustomization.yaml': 'resources: [b.yaml]\n',
  'base/b.yaml': configMap('b'),
  'chart/Chart.yaml': 'apiVersion: v2\nname: x\nversion: 1.0.0\n',
  'chart/templates/c.yaml': configMap('c'),
  'run.sh': '#!/bin/sh\nname=further; kubectl apply -f $name.yaml\n',
  'further.yaml': configMap('further'),
  'moved.txt': 'moved\n',
  [ODD_NAME]: `\`\`\`\n</code></pre>${HTML}\n`,
};
const UNREAD = [
  'unread.yaml',
  'app/Dockerfile',
  'manifests/README',
  'written.yaml',
  '.env',
  'ignored.txt',
  'chart/.helmignore',
];

const folder = folderWith({
  'talk.md': TALK,
  '.gitignore': 'ignored.txt\n',
  ...READ,
  ...Object.fromEntries(UNREAD.map((path) => [path, 'SECRET\n'])),
});
chmodSync(join(folder, 'run.sh'), 0o755);
symlinkSync(join(folderWith({ key: 'SECRET' }), 'key'), join(folder, 'link.txt'));

function contextWith(output = { stdout: '', stderr: '' }): CommandContext {
  return {
    // Without the built-in lessons, which take seconds to read.
    platform: { ...createNodePlatform({}), files: { ...nodeFiles, lessonSources: undefined } },
    environment: {},
    stdin: { isTTY: false },
    stdout: { isTTY: false, write: (text) => (output.stdout += text) },
    stderr: { write: (text) => (output.stderr += text) },
  };
}

const told = { stdout: '', stderr: '' };
const own = loadDemo(nodeFiles, join(folder, 'talk.md'), [])!;
const handed = await handOutTalk([own], { switches: new Set(), values: new Map() }, 'en', contextWith(told));
const lesson = handed.lessons[0]!;
const exported = (await exportLessons([lesson], 'en', 'md')).text;
const pages = [handoutPage([lesson], 'en'), (await exportLessons([lesson], 'en', 'html')).text, marked.parse(exported)];

test('only the files that the commands read are packed, and the author learns of those that are missing', () => {
  expect(lesson.demo?.files?.map(([path]) => path)).toEqual([...Object.keys(READ).sort(), 'app/.keep']);
  expect(told.stderr.split('\n')).toEqual([
    expect.stringContaining(Object.keys(READ).sort().join(', ')),
    expect.stringMatching(/needs \.env, ignored\.txt, .* private; use a copy/),
    expect.stringMatching(/needs link\.txt, .* copy its files/),
    expect.stringMatching(/needs talk\.md, .* your notes/),
    '',
  ]);
  expect(exported.match(/^configmap\/\w+ created|^STATUS: deployed/gm)).toHaveLength(5);
  expect(JSON.stringify(lessonAssets([lesson]))).not.toContain(basename(folder));
});

test('the pages have those files, but no secret, note or path, and the HTML of the author stays text', () => {
  for (const page of pages) {
    expect(page).toContain(READ['further.yaml']);
    expect(page).toContain('chmod +x ./run.sh; npx k8s-descompuesto learn talk.md --lang en');
    expect(page).not.toMatch(new RegExp(`SECRET|${basename(folder)}|<img|<script|href="javascript`));
  }
  const { notes, options, steps } = lesson.texts.en;
  const onPage = JSON.stringify([notes, options, steps].flatMap(Object.values).map((text) => richOf(text)));
  expect(onPage).toContain('<script>');
  expect(onPage).not.toMatch(/"(img|script)"|"javascript:/);
});

test('the printed demo is read as the same one, without its notes', () => {
  const [printed] = wayBack(lesson, 'en', undefined).files;
  const { presenter, steps, texts, world } = readDemo(printed!.path, printed!.text, [])!;
  expect([steps, texts.en, world]).toEqual([own.steps, { ...own.texts.en, notes: {} }, own.world]);
  expect(presenter.checkpoints).toEqual(own.presenter.checkpoints);
});

test("the speaker of a room has the followers' cluster, and resumes no talk that holds more", async () => {
  const speaker = await openCluster(own, 1, {}, handed.context.platform.files);
  const follower = await openCluster(lesson, 1, {}, nodeFiles);
  expect(speaker.world.inputs).toEqual(follower.world.inputs);
  expect((await typeLine(speaker, 'cat .env unread.yaml', 0)).output).not.toContain('SECRET');
  const alone = await openCluster(own, 1, {}, nodeFiles);
  const answers = [speaker, alone].map(({ world }) => mayRoomSee(JSON.stringify(world.save()), lesson));
  expect(await Promise.all(answers)).toEqual([true, false]);
});

test('two demos with one file name are printed into two folders, and what is offstage is named first', async () => {
  const talk = (day: string) =>
    `---\ncluster: single\n---\n## ${day}\n<!-- Offstage -->\n\`\`\`sh\nwc app.txt\n\`\`\`\n`;
  const root = folderWith({ 'a/talk.md': talk('A'), 'a/app.txt': 'a', 'b/talk.md': talk('B'), 'b/app.txt': 'b' });
  const [first = '', second = ''] = ['a', 'b'].map((day) => join(root, day, 'talk.md'));
  const output = { stdout: '', stderr: '' };
  expect(await runWords(['handout', first, second], contextWith(output))).toBe(0);
  expect(output.stdout.match(/(?<=<h3><code>)[^<]+/g)).toEqual(
    ['talk-md', 'b-talk-md'].flatMap((id) => [`${id}/talk.md`, `${id}/app.txt`]),
  );
  expect(output.stdout).toContain('learn b-talk-md/talk.md');
  expect(output.stderr).toContain(`${second}:5: this comment is taken for <!-- offstage -->`);
  expect(output.stderr).toContain(`The audience of ${second} can read its offstage commands (line 7)`);
});

test('--files takes the place of the folder of a demo', async () => {
  const talk = join(folderWith({ 'talk.md': '```sh\ncat moved.txt\n```\n', 'moved.txt': 'own\n' }), 'talk.md');
  const output = { stdout: '', stderr: '' };
  expect(await runWords(['learn', talk, '--auto', '--files', folder], contextWith(output))).toBe(0);
  expect(output.stdout).toContain('cat moved.txt\nmoved\n');
  expect(await runWords(['learn', talk, '--auto', '--files', join(folder, 'none')], contextWith(output))).toBe(2);
});
