/** The tutor's own editor, as commands of the real shell open it. */
import { mkdtempSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { type OpenTutor, openTutor } from './open-tutor.ts';

let app: OpenTutor;
beforeAll(async () => {
  app = await openTutor(100, 'en', { lessonId: 'service-selector' });
  await app.settled();
  while (app.tutor.state.lesson?.kind !== 'do') await app.nextStep();
});
afterAll(() => app.close());

async function edit(command: string): Promise<void> {
  app.type(`${command}\r`);
  await app.sees('Ctrl-X leave');
}

/** Searches as in nano, and types over what it finds. */
function replace(old: string, text: string): void {
  app.type(`\x17${old}\r`);
  app.press(...[...old].map(() => 'delete'), ...text);
}

async function output(line: string): Promise<string | undefined> {
  await app.settled();
  await app.run(line);
  return app.tutor.shell?.terminal.lastOutput;
}

const selector = () => output('kubectl get service web -o jsonpath={.spec.selector.app}');

test('leaving without saving changes nothing, and the question can be taken back', async () => {
  await edit('kubectl edit service web');
  replace('app: wbe', 'app: web');
  app.press('ctrl+x');
  expect(app.screen()).toContain('Save your changes?');
  app.press('esc');
  expect(app.screen()).toContain('app: web');
  app.press('ctrl+x', 'n');
  await app.sees('Edit cancelled, no changes made.');
  expect(await selector()).toBe('wbe');
});

test('kubectl edit keeps the goal in view, shows an error at its line, and applies the corrected text', async () => {
  await edit('kubectl edit service web');
  expect(app.screen()).toMatch(/○ .*http:\/\/web[\s\S]*kind: Service/);
  replace('app: wbe', 'app: web');
  replace('protocol: TCP', 'protocol: TPC');
  app.press('ctrl+x', 'y');
  await app.sees(/protocol: TPC *\n.*Unsupported value: "TPC"/);
  app.press('end', 'backspace', 'backspace', 'C', 'P', 'ctrl+s', 'ctrl+x');
  await app.sees('service/web edited');
  await app.sees('✓ Solved');
  expect(await selector()).toBe('web');
});

test('nano writes a file; pasted text keeps its indentation, and the Enter after Y does not reach the lesson', async () => {
  const yaml = 'spec:\n  ports:\n  - port: 80\nquit: 1\n';
  const step = app.tutor.state.lesson?.stepIndex;
  await edit('nano notes.yaml');
  app.type(`\x1b[200~${yaml.replaceAll('\n', '\r')}\x1b[201~`);
  app.press('ctrl+x', 'y', 'enter');
  expect(await output('cat notes.yaml')).toBe(yaml);
  expect(app.tutor.state.lesson?.stepIndex).toBe(step);
});

test('the text and the cursor outlast a resize, the help and another language', async () => {
  await app.run('seq 100 > numbers');
  await edit('nano numbers');
  app.press('ctrl+end', ...'here');
  for (const [width, height] of [
    [40, 10],
    [200, 60],
    [80, 24],
  ] as const) {
    app.resize(width, height);
    expect([app.frame().length, app.screen()]).toEqual([height, expect.stringMatching(/101 here[\s\S]*Ctrl-X/)]);
  }
  app.press('f1', 'q', 'f2');
  expect(app.screen()).toMatch(/101 here[\s\S]*Ctrl-X salir/);
  app.press('f2');
  app.click(' 99 99');
  app.press('end', '!');
  app.click('Ctrl-S');
  app.click('Ctrl-X');
  expect(await output('tail -n 3 numbers')).toMatch(/^99!\n100\nhere\n?$/);
});

test.each([
  ['vi notes', {}],
  ['kubectl edit service web', { EDITOR: 'vi' }],
])("%s with %j opens the user's own editor", async (command, editor) => {
  const programs = mkdtempSync(join(tmpdir(), 'k8sd-bin-'));
  writeFileSync(join(programs, 'vi'), '#!/bin/sh\necho > "$0.opened"\n', { mode: 0o755 });
  const own = await openTutor(1, 'en', { lessonId: 'service-selector' }, { ...editor, PATH: programs });
  onTestFinished(own.close);
  await own.settled();
  await own.run(command);
  expect(readdirSync(programs)).toContain('vi.opened');
});
