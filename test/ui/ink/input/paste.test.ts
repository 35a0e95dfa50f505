/** Pasted text arrives as it was copied, with or without markers, and typing is not mistaken for it. */
import { afterEach, expect, test, vi } from 'vitest';
import { openDocument } from '../../../../src/ui/tutor/prompt/text-editor/document.ts';
import { fakeLesson, fakeQuestion } from '../fake-cluster.ts';
import { type OpenStep, openStep } from '../open-fake.ts';

afterEach(() => vi.useRealTimers());

const pod = 'metadata:\n  name: p\n\nspec:\n  containers:\n  - name: a\n    args: ["\tx"]\n';
const marked = (text: string) => `\x1b[200~${text}\x1b[201~`;
const edited = ({ tutor }: OpenStep) => tutor.state.document?.text;

async function openEditor(): Promise<OpenStep> {
  const app = await openStep(fakeLesson);
  app.tutor.send({ type: 'document.changed', document: openDocument('', '/p.yaml') });
  app.tutor.send({ type: 'overlay.opened', overlay: 'editor' });
  return app;
}

async function send(app: OpenStep, reads: readonly string[], pauseMs: number): Promise<void> {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  for (const read of reads) {
    app.read(read);
    await vi.advanceTimersByTimeAsync(pauseMs);
  }
  await vi.advanceTimersByTimeAsync(200);
  vi.useRealTimers();
}

test.each<[string, (text: string) => string[], number]>([
  ['in one read', (text) => [text], 0],
  ['a line in each read', (text) => text.split(/(?<=\r|\n)/), 50],
  ['five characters in each read', (text) => text.match(/.{1,5}/gs) ?? [], 50],
  ['a character in each read', (text) => [...text], 1],
])('the editor takes a paste without markers %s', async (_name, split, pauseMs) => {
  for (const newline of ['\r', '\n', '\r\n']) {
    const app = await openEditor();
    await send(app, split(pod.replaceAll('\n', newline)), pauseMs);
    expect([newline, edited(app)]).toEqual([newline, pod]);
  }
});

test.each([
  ['key by key', [...'spec:\ra:\r\tb'], 20],
  ['with two keys in one read', ['spec', ':\r', 'a', ':\r', '\t', 'b'], 60],
  ['a line at a time', ['spec:\r', 'a:\r', '\tb'], 300],
])('the editor keeps the indentation that is typed %s', async (_name, reads, pauseMs) => {
  const app = await openEditor();
  await send(app, reads, pauseMs);
  expect(edited(app)).toBe('spec:\na:\n  b');
});

test('keys right after a paste act after it, and a search is not pasted', async () => {
  const app = await openEditor();
  await send(app, ['a:\rb:\r\x17b\rx'], 0);
  expect(edited(app)).toBe('a:\nxb:\n');
});

test.each([
  ['with', marked],
  ['without', (text: string) => text],
])('the editor takes 5,000 lines %s markers; the prompt refuses them', async (_name, wrap) => {
  const large = '  - name: one-of-many-items\n'.repeat(5_000);
  const reads = wrap(large).match(/.{1,4096}/gs) ?? [];
  const editor = await openEditor();
  await send(editor, reads, 1);
  expect(edited(editor)).toBe(large);
  const prompt = await openStep(fakeLesson);
  await send(prompt, reads, 1);
  expect(prompt.screen()).toContain('the shell takes up to 64 KB');
  expect(prompt.screen()).not.toContain('one-of-many');
});

test('the editor has its own advice for a paste that is too long', async () => {
  const app = await openEditor();
  app.type(marked('x'.repeat(3_000_000)));
  expect([edited(app), app.screen()]).toEqual(['', expect.stringContaining('Paste it in parts.')]);
});

test('at the prompt the lines run in order with their tabs, and an empty one does not move the lesson on', async () => {
  const app = await openStep({ ...fakeLesson, kind: 'read', goals: [], commands: [] });
  await send(app, ['a\tb\r', '\r\tc\rd'], 10);
  await app.settled();
  expect(app.tutor.shell?.terminal.editor).toMatchObject({ history: ['a\tb', '\n\tc'], line: 'd' });
  expect(app.calls).toEqual([]);
});

test('a line and Enter in one read run, and so do several words of the tutor', async () => {
  const app = await openStep(fakeQuestion);
  await send(app, ['ls\r'], 0);
  await app.sees('you said ls');
  await send(app, ['2\rtrace\rq'], 0);
  expect([app.calls, app.tutor.model().overlay]).toEqual([['answer selector'], undefined]);
  expect(app.tutor.shell?.terminal.editor.line).toBe('');
});
