/** Which images of a demo other people get, and what each medium shows of them. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { handoutPage } from '../../../../src/host/cli/commands/handout.ts';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import { loadImages } from '../../../../src/lessons/format/demo/images/load-images.ts';
import { loadDemo, readDemo } from '../../../../src/lessons/format/demo/load-demo.ts';
import { slideOf } from '../../../../src/ui/tutor/modes/talk/script/slide.ts';
import { richOf } from '../../../../src/ui/web/frame/rich.ts';
import { withSlideImages } from '../../../../src/ui/web/screens/images.ts';
import { composeMarkdown } from '../../../../src/ui/words/markdown-lines.ts';

const top = mkdtempSync(join(tmpdir(), 'k8sd-images-'));
afterAll(() => rmSync(top, { recursive: true }));

const png = (bytes: number) => Buffer.concat([Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'), Buffer.alloc(bytes - 8)]);
const SMALL = `data:image/png;base64,${png(12).toString('base64')}`;
const FILES = {
  'outside.png': png(12),
  'talk/a.png': png(12),
  'talk/my dir/photo.png': png(2 ** 20),
  'talk/public/logo.svg': '<?xml version="1.0"?>\n<svg xmlns="http://www.w3.org/2000/svg"/>',
  'talk/large.png': png(2 ** 20 + 1),
  'talk/secret.png': 'password: 1234',
  'talk/.hidden/a.png': png(12),
  'talk/drafts/.gitignore': '*.png',
  'talk/drafts/a.png': png(12),
  'talk/node_modules/a.png': png(12),
};
for (const [path, content] of Object.entries(FILES)) {
  mkdirSync(dirname(join(top, path)), { recursive: true });
  writeFileSync(join(top, path), content);
}
symlinkSync('../outside.png', join(top, 'talk/out.png'));
symlinkSync('drafts/a.png', join(top, 'talk/draft.png'));
symlinkSync('..', join(top, 'talk/up'));

async function load(markdown: string) {
  const lesson = readDemo(join(top, 'talk/talk.md'), `## A\n${markdown}`, [])!;
  return { lesson, ...loadImages(lesson.demo!, nodeFiles) };
}

test.each([
  ['./a.png?raw=true', 'png'],
  ['my%20dir/photo.png', 'png'],
  ['/logo.svg', 'svg+xml'],
  [SMALL, 'png'],
])('%s is read, with a note about the terminal', async (address, type) => {
  const { images, notes, problems } = await load(`![](${address})`);
  expect(images[0]?.address.split(';')[0]).toBe(`data:image/${type}`);
  expect([problems, notes]).toMatchObject([[], [{ line: 2, isNote: true }]]);
});

test.each([
  ['none.png', 'no such file'],
  ['drafts', 'no such file'],
  [join(top, 'outside.png'), 'no such file'],
  ['../outside.png', 'outside'],
  ['%2E%2E/outside.png', 'outside'],
  ['out.png', 'a link'],
  ['up/outside.png', 'a link'],
  ['.hidden/a.png', 'private'],
  ['drafts/a.png', 'private'],
  ['draft.png', 'private'],
  ['node_modules/a.png', 'never read'],
  ['large.png', 'the limit'],
  ['secret.png', 'no PNG'],
  ['data:text/html;base64,PGI+', 'no PNG'],
  ['https://example.org/a.png', 'nothing is fetched'],
])('%s is not read, and is named: %s', async (address, why) => {
  const { images, problems } = await load(`![](${address})`);
  expect(images).toEqual([{ line: 2, address: '' }]);
  expect(problems).toMatchObject([{ line: 2, message: { en: expect.stringContaining(why) } }]);
  expect(problems[0]?.isNote ?? false).toBe(address.startsWith('https:'));
});

test('a terminal says that it cannot show an image', async () => {
  const { en, es } = (await load('![Two pods](a.png)')).lesson.texts;
  const lastLine = (markdown = '') => composeMarkdown(markdown, 80, { paint: (_, text) => text }).at(-1);
  expect([lastLine(en.steps['a']), lastLine(es.steps['a'])]).toEqual([
    '[A terminal cannot show this image: Two pods]',
    '[Una terminal no puede mostrar esta imagen: Two pods]',
  ]);
});

test('a slide and a handout show the image, and only describe one that was not read', async () => {
  const { images, lesson } = await load('![Two pods](a.png)\n\n![Gone](none.png)');
  const [page] = slideOf(lesson.texts.en.steps['a'] ?? '', false).pages;
  expect(page?.needsRoom).toBe(true);
  expect(
    withSlideImages({ talk: { layout: 'table', headline: [], text: richOf(page?.text ?? '') } }, images),
  ).toMatchObject({
    images: [{ tag: 'img', attributes: { src: SMALL, alt: 'Two pods' } }],
    talk: { text: [{ tag: 'p', children: [{ tag: 'span', children: ['Gone'] }] }] },
  });
  const handout = handoutPage([{ ...lesson, demo: { ...lesson.demo!, images } }], 'en');
  expect(handout.match(/<img src="[^"]*"|img-src data:|image:\d|none\.png/g)).toEqual([
    'img-src data:',
    `<img src="${SMALL}"`,
  ]);
});

test('an embedded image that is larger than all images may be is named with its line', () => {
  const file = join(top, 'talk/huge.md');
  writeFileSync(file, `## A\n\n![a](data:image/png;base64,${'A'.repeat(17 * 2 ** 20)})`);
  expect(loadImages(loadDemo(nodeFiles, file, [])!.demo!, nodeFiles).problems).toMatchObject([
    { line: 3, message: { en: expect.stringContaining('the limit is 1 MiB for one image') } },
  ]);
});
