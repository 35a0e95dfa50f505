/** Searches every byte that a room's follower gets of a demo whose notes are dummy secrets. */
import { once } from 'node:events';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { WebSocket } from 'ws';
import { openProgram } from '../../e2e/terminal.ts';
import { folderWith } from '../../support/folders.ts';
import { VARIATION } from '../../support/sweep.ts';
import { inBrowser, serveWith, sharedBrowser } from './browser.ts';

const visit = sharedBrowser();

const TALK = `---
cluster: single # XNOTE
---
## Look <!-- XNOTE headline --> <!-- XNOTE -->
[//]: # (XNOTE)
<!-- offstage -->
\`\`\`sh
export TOKEN=XSETUP # XNOTE
kubectl apply -f secret.yaml
\`\`\`
\`\`\`sh
# kubectl get secret XNOTE
grep -r XN.TE . ; cat app.txt
\`\`\`
<div hidden>XNOTE</div>
<aside class="notes">XNOTE</aside>

Note: XNOTE

---
## Vote
- [ ] No <!-- XNOTE
  XNOTE -->
- [x] Yes
`;
const folder = folderWith({
  'talk.md': TALK.replaceAll('\n', '\r\n'),
  'copy.txt': Buffer.from(`\ufeff${TALK}`, 'utf16le'),
  'other.md': Buffer.from('## Año\n<!-- XNOTE -->\n', 'latin1'),
  'secret.yaml': 'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {pw: XNOTE}\n',
  'app.txt': 'for everybody\n',
});
symlinkSync('talk.md', join(folder, 'link'));
const talk = join(folder, 'talk.md');
const pack = folderWith({
  'lesson.yaml':
    '{id: mine, track: mine, level: 1, minutes: 5, mode: learn, steps: [{id: one}], solutions: [["true"]], world: {cluster: single}}',
  'en.md': '# Mine\nSummary <!-- XNOTE -->\n## one\nText\n## notes one\nXNOTE\n',
});
const SECRET = /X\0?N\0?O\0?T\0?E/;

/** @returns a function that gives all messages so far */
async function follow(address: string): Promise<() => string> {
  const socket = new WebSocket(`${address.replace('http', 'ws')}room?seat=test`);
  onTestFinished(() => socket.terminate());
  let received = '';
  socket.on('message', (data) => (received += data));
  await once(socket, 'open');
  return () => received;
}

/** All that the service worker keeps, the pages of the lessons, and the page to take home. */
async function downloadsFrom(address: string): Promise<string> {
  const get = async (path: string) => (await fetch(address + path)).text();
  await expect.poll(() => get('take-home.html'), { timeout: 60_000 }).toContain('for everybody');
  const { paths } = JSON.parse(/^const site = (.*);/.exec(await get('offline.js'))![1]!);
  const pages = ['en', 'es'].flatMap((lang) =>
    ['index', 'lessons', 'learn/talk-md', 'learn/mine'].map((id) => `${lang}/${id}.html`),
  );
  let all = '';
  for (const path of [...paths, ...pages, '', 'offline.js', 'take-home.html']) {
    const response = await fetch(address + path);
    expect(response.status, path).toBe(200);
    all += await response.text();
  }
  expect(await get('speaker/undefined.json')).toBe('Not found\n');
  expect(all).toContain('XSETUP');
  return all;
}

test('the followers of a terminal get no note', async () => {
  const words = ['learn', talk, '--lessons', pack, '--present', '--room', '--port', '0'];
  const program = openProgram(folderWith(), { width: 120, height: 40 }, ...words);
  const address = `http://${/127\.0\.0\.1:\d+/.exec(await program.sees(/127\.0\.0\.1:\d+/, 60_000))![0]}/`;
  const messages = await follow(address);
  const afterClick = () => {
    program.type(' ');
    return messages();
  };
  await expect.poll(afterClick, { interval: 700, timeout: 60_000 }).toMatch(/"step":2/);
  expect(messages()).toContain('for everybody');
  expect(messages() + (await downloadsFrom(address))).not.toMatch(SECRET);
});

inBrowser('the followers of a browser get no note, and its speaker reads them', VARIATION, async () => {
  const [address = '', link = '', notesLink = ''] = await serveWith(
    'learn',
    talk,
    '--lessons',
    pack,
    '--present',
    '--browser',
    '--room',
  );
  const messages = await follow(address);
  const speaker = await visit(link);
  const notes = await speaker.page.context().newPage();
  await notes.goto(notesLink);
  let read = '';
  const afterClick = async () => {
    read += await notes.innerText('body');
    expect(await speaker.screen()).not.toMatch(SECRET);
    await speaker.press('Space');
    return messages();
  };
  await expect.poll(afterClick, { interval: 700, timeout: 60_000 }).toMatch(/"step":2/);
  expect(read).toMatch(SECRET);
  expect(messages()).toContain('for everybody');
  expect(messages() + (await downloadsFrom(address))).not.toMatch(SECRET);
});
