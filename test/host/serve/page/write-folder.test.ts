import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { generator } from '../../../../src/host/serve/page/document.ts';
import { replaceFiles, writeFolder } from '../../../../src/host/serve/page/folder/write-folder.ts';
import { LIST_NAME } from '../../../../src/host/serve/page/folder/written-list.ts';

type Contents = Record<string, string>;

const appOf = (digit: string) => `app-${digit.repeat(12)}`;
const snapshotOf = (digit: string) => `images/0123456789abcdef-${digit.repeat(32)}.image`;

/** A site with one demo. Everything that is only in this version names the demo. */
const siteOf = (digit: string, demo: string): Contents => ({
  'index.html': `${generator}${demo}`,
  'offline.js': demo,
  [`${appOf(digit)}/worker.js`]: 'code',
  [`${appOf(digit)}/lesson.${demo}.json`]: `notes of ${demo}`,
  [`en/learn/${demo}.html`]: `${generator}${demo}`,
  [`en/learn/${demo}.png`]: `preview of ${demo}`,
  [`docs/fidelity/${demo}.html`]: `${generator}${demo}`,
  [snapshotOf(digit)]: demo,
});
const [first, second] = [siteOf('a', 'secret'), siteOf('b', 'public')];

function put(folder: string, contents: Contents): string {
  for (const [path, text] of Object.entries(contents)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

const newFolder = (contents: Contents = {}) => put(mkdtempSync(join(tmpdir(), 'k8sd-site-')), contents);
const write = (folder: string, site: Contents, snapshots: string[] = []) =>
  writeFolder(new Map(Object.entries(site)), snapshots, folder);
const entriesOf = (folder: string) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort();

/** The files and folders that a first run leaves beside these files of the owner. */
function fresh(site: Contents, own: Contents = {}): string[] {
  const folder = newFolder();
  write(folder, site);
  return entriesOf(put(folder, own));
}

const OWNERS = {
  CNAME: 'example.org',
  'app-mine/worker.js': 'mine',
  [`${appOf('c')}/mine.txt`]: 'mine',
  'en/learn/mine.html': '<title>k8s-descompuesto</title>',
  'en/learn/mine.png': 'mine',
  'images/mine.image': 'mine',
  'images/logo.png': 'mine',
  'other-talk/index.html': generator,
  [`other-talk/${appOf('d')}/worker.js`]: 'code',
};

describe.each([
  ['this release', (folder: string) => write(folder, first)],
  ['a release without a list', (folder: string) => put(folder, first)],
  [
    'this release, with a damaged list',
    (folder: string) => write(folder, first) && put(folder, { [LIST_NAME]: '{"ver' }),
  ],
  ['this release and then an older one', (folder: string) => write(folder, siteOf('e', 'old')) && put(folder, first)],
])('after a run of %s', (_name, writeEarlier) => {
  it("only the new site and the owner's files are left", () => {
    const folder = newFolder(OWNERS);
    writeEarlier(folder);
    expect(write(folder, second)).toMatchObject({
      count: 8,
      removed: expect.arrayContaining(['en/learn/secret.html', 'docs/fidelity/secret.html']),
      replaced: [],
    });
    expect(entriesOf(folder)).toEqual(fresh(second, OWNERS));
    expect(readFileSync(join(folder, LIST_NAME), 'utf8')).not.toContain('secret');
  });
});

it('removes nothing when the same site is written again', () => {
  const folder = newFolder();
  write(folder, first);
  expect(write(folder, first)).toMatchObject({ removed: [], replaced: [] });
});

it("keeps what the owner has put among the program's files, also at a third run", () => {
  const folder = newFolder();
  const own = { [`${appOf('a')}/mine.js`]: 'mine', 'en/learn/copy.html': generator };
  write(folder, first);
  write(put(folder, own), second);
  write(folder, second);
  expect(entriesOf(folder)).toEqual(fresh(second, own));
});

it('keeps and names a file that the owner has replaced, but removes a page whose line endings have changed', () => {
  const folder = newFolder();
  const texts = { 'en/learn/secret.html': `${generator}\n`, [`${appOf('a')}/worker.js`]: 'code\n' };
  write(folder, { ...first, ...texts, 'sitemap.xml': generator });
  const own = { 'en/learn/secret.png': 'my picture', 'sitemap.xml': 'mine' };
  put(folder, { ...own, 'en/learn/secret.html': `${generator}\r\n`, [`${appOf('a')}/worker.js`]: 'code\r\n' });
  expect(write(folder, second)).toMatchObject({ replaced: Object.keys(own) });
  expect(entriesOf(folder)).toEqual(fresh(second, own));
});

it.each([
  ['en/learn/secret.png', { ...first, 'en/learn/secret.png': 'a newer preview' }],
  ['en/learn/secret.html', first],
  ['en/learn/secret.html', second],
  [`${appOf('a')}/worker.js`, first],
  [`${appOf('a')}/worker.js`, second],
])('keeps and names %s at every later run once the owner has changed it (%#)', (path, site) => {
  const folder = newFolder();
  write(folder, first);
  put(folder, { [path]: `${generator}mine` });
  for (const _run of [2, 3]) {
    expect(write(folder, site)).toMatchObject({ replaced: [path] });
    replaceFiles(new Map([[path, Buffer.from('played')]]), folder);
    expect(readFileSync(join(folder, path), 'utf8')).toContain('mine');
  }
});

it.each(['index.html', 'offline.js'])('writes nothing if the site needs another %s than the edited one', (path) => {
  const folder = newFolder();
  write(folder, first);
  const before = entriesOf(put(folder, { [path]: `${generator}mine` }));
  expect(write(folder, second)).toContain(`${path} was changed after an earlier run wrote it`);
  expect([entriesOf(folder), readFileSync(join(folder, path), 'utf8')]).toEqual([before, `${generator}mine`]);
});

it("takes neither a played preview nor the files of a failed run for the owner's", () => {
  const folder = newFolder({ blocked: 'a file' });
  write(folder, first);
  replaceFiles(new Map([['en/learn/secret.png', Buffer.from('played')]]), folder);
  expect(readFileSync(join(folder, 'en/learn/secret.png'), 'utf8')).toBe('played');
  expect(write(folder, { 'offline.js': 'half', 'blocked/x.png': '', 'index.html': 'half' })).toContain('be saved');
  expect(write(folder, first)).toMatchObject({ count: 8, replaced: [] });
});

it('writes nothing if it would replace a file of the owner', () => {
  const folder = newFolder({ 'offline.js': 'mine' });
  expect(write(folder, first)).toContain('offline.js is another file and stays as it is');
  expect(entriesOf(folder)).toEqual(['offline.js']);
});

it('lists the snapshots that are written afterwards', () => {
  const folder = newFolder();
  const later = { [snapshotOf('f')]: 'secret' };
  write(folder, first, Object.keys(later));
  write(put(folder, later), first, Object.keys(later));
  expect(entriesOf(folder)).toEqual(fresh(first, later));
  write(folder, first);
  expect(entriesOf(folder)).toEqual(fresh(first));
});

it('removes nothing if the site cannot be written, and cleans up after both runs at the next one', () => {
  const folder = newFolder();
  write(folder, first);
  put(folder, { blocked: 'a file' });
  expect(write(folder, { ...siteOf('e', 'half'), 'blocked/x.png': '' })).toContain('cannot be saved');
  expect(entriesOf(folder)).toContain('en/learn/secret.html');
  write(folder, second);
  expect(entriesOf(folder)).toEqual(fresh(second, { blocked: '' }));
});

it('removes nothing outside the folder, whatever the list says and wherever a link leads', () => {
  const outside = { 'page.html': generator, 'moved/worker.js': 'code' };
  const parent = newFolder(outside);
  const folder = join(parent, 'site');
  const files = { '../page.html': '', [join(parent, 'page.html')]: '', [`${appOf('a')}/worker.js`]: '' };
  put(folder, { [LIST_NAME]: JSON.stringify({ version: 1, files }) });
  symlinkSync(join(parent, 'moved'), join(folder, appOf('a')));
  expect(write(folder, second)).toMatchObject({ removed: [] });
  rmSync(folder, { recursive: true });
  expect(entriesOf(parent)).toEqual(entriesOf(newFolder(outside)));
});
