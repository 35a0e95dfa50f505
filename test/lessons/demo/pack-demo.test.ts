/** Which files of its folder a demo takes to other people. */
import { expect, test } from 'vitest';
import { packDemo } from '../../../src/lessons/demo/pack-demo.ts';
import { folderOfDemo } from '../../../src/lessons/format/demo/demo-folder.ts';
import { readDemo } from '../../../src/lessons/format/demo/load-demo.ts';
import { filesOfTexts } from '../../../src/lessons/projects/files.ts';
import type { Files } from '../../../src/platform/files.ts';
import { fileOfText } from '../../../src/platform/shared-folder.ts';
import { BARE, bareLesson, block, filesWith } from '../verify/bare-lesson.ts';

function demoIn(commands: string[], texts: Record<string, string>, privateNames: string[] = []) {
  const text = `---\ncluster: ${JSON.stringify(BARE)}\n---\n<!-- a note -->\n${block(...commands)}`;
  const hidden = privateNames.map((name) => [name, { ...fileOfText('secret'), isPrivate: true }] as const);
  const content = {
    files: new Map([...filesOfTexts({ 'talk.md': text, ...texts }), ...hidden]),
    large: [],
    unreadable: [],
  };
  const refused = () => ('link' in texts ? [{ path: 'link', cause: 'link' }] : []);
  const files = {
    ...filesWith({ '/own/talk.md': text }),
    openDemoFolder: async () => ({ read: () => content, refused }),
  };
  return { lesson: readDemo('/own/talk.md', text, [])!, files: files as Files };
}

async function packed(...given: Parameters<typeof demoIn>) {
  const { files, lesson } = demoIn(...given);
  const result = await packDemo(lesson, files);
  expect([result.lesson.folder, result.lesson.demo?.file]).toEqual(['.', 'talk.md']);
  return {
    files: result.lesson.demo?.files?.map(([path]) => path),
    withheld: result.withheld.map(({ cause, path }) => `${path} ${cause}`).sort(),
  };
}

test('it takes the files that its commands read, and names those that it withholds', async () => {
  const texts = { b: '', a: '', unread: '', link: '' };
  expect(await packed(['cat b a link .env .helmignore talk.md'], texts, ['.env', '.helmignore', '.unread'])).toEqual({
    files: ['a', 'b'],
    withheld: ['.env private', 'link link', 'talk.md notes'],
  });
});

test('it keeps a folder that a command enters, unless that has only private files', async () => {
  const commands = ['cd empty', 'cd ../used', 'cat a', 'cd ../private', 'mkdir ../new', 'cd ../new'];
  const texts = { 'empty/a': '', 'used/a': '', top: '' };
  expect((await packed([...commands, 'cat ../top'], texts, ['private/a'])).files).toEqual([
    'top',
    'used/a',
    'empty/.keep',
  ]);
});

test('a demo that is alone in its folder needs no cluster, and a pack stays as it is', async () => {
  const { files, lesson } = demoIn(['ls'], {});
  const withoutCluster = { ...lesson, world: { ...lesson.world, cluster: 'none' } };
  expect((await packDemo(withoutCluster, files)).lesson.demo?.files).toEqual([]);
  const pack = bareLesson({ steps: [{ id: 'a' }], solutions: [['true']] }).lesson;
  expect((await packDemo(pack, files)).lesson).toBe(pack);
});

test('a packed demo uses its own files, and never the folder in which it is opened', async () => {
  const { files, lesson } = demoIn(['ls'], { local: '' });
  const own = [['packed', fileOfText('')]] as const;
  const folder = await folderOfDemo({ ...lesson, demo: { ...lesson.demo!, files: own } }, files);
  expect(folder.read()).toMatchObject({ files: new Map(own) });
});
