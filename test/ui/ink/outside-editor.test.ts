/** The user's own editor: the text is never lost, and the tutor says why nothing changed. */
import { mkdtempSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createOutsideEditor } from '../../../src/host/nodejs/outside-editor.ts';

/** An editor that adds a word to the file's only line. */
const adding = (word: string) => `sh -c 'read -r line < "$0"; echo "$line ${word}" > "$0"'`;

test.each([
  [adding('more'), 'replicas: 1 more\n', []],
  ['sh -c true', 'replicas: 1\n', ['instant']],
  ['sh -c false', undefined, ['failed']],
  ['no-such-editor 2>&-', undefined, ['missing']],
])('EDITOR=%s', async (command, saved, told) => {
  const directory = mkdtempSync(join(tmpdir(), 'k8sd-edit-'));
  const problems: string[] = [];
  let handovers = 0;
  const outside = createOutsideEditor(directory, { ...process.env, KUBE_EDITOR: command });
  outside.tell = (problem) => problems.push(problem);
  outside.handOver = (action) => {
    handovers++;
    return action();
  };
  expect(await outside.edit('replicas: 1\n', '/tmp/web.yaml')).toBe(saved);
  expect(problems).toEqual(told);
  expect(handovers).toBe(1);
  expect(readdirSync(directory)).toEqual(['homes']);
});

test('as in kubectl, KUBE_EDITOR overrides EDITOR, and VISUAL is ignored', async () => {
  const saved = (editors: Record<string, string>) => {
    const { KUBE_EDITOR: _, ...environment } = process.env;
    const directory = mkdtempSync(join(tmpdir(), 'k8sd-edit-'));
    return createOutsideEditor(directory, { ...environment, ...editors }).edit('1\n', 'web.yaml');
  };
  expect(await saved({ VISUAL: adding('visual'), EDITOR: adding('editor') })).toBe('1 editor\n');
  expect(await saved({ KUBE_EDITOR: adding('kube'), EDITOR: adding('editor') })).toBe('1 kube\n');
});

test('the EDITOR=vi that npx sets is not the choice of the user', () => {
  const opensOwn = (environment: Record<string, string>) => createOutsideEditor(tmpdir(), environment).wants('editor');
  expect(opensOwn({ EDITOR: 'vi', npm_execpath: 'npm-cli.js' })).toBe(false);
  expect(opensOwn({ EDITOR: 'vi' })).toBe(true);
  expect(opensOwn({ EDITOR: 'vi', KUBE_EDITOR: 'vi', npm_execpath: 'npm-cli.js' })).toBe(true);
});

test('without a configured editor, the tutor explains how to leave vi before opening it; `nano` opens nano', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'k8sd-edit-'));
  const programs = mkdtempSync(join(tmpdir(), 'k8sd-bin-'));
  const install = (name: string, script: string) =>
    writeFileSync(join(programs, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  const { KUBE_EDITOR: _, EDITOR: __, ...environment } = process.env;
  const outside = createOutsideEditor(directory, { ...environment, PATH: `${programs}:${process.env['PATH']}` });
  outside.aboutVi = () => 'Leave with :wq';
  install('vi', 'echo "$K8SD_ABOUT" > "$1"');
  expect(await outside.edit('1\n', 'web.yaml', 'vi')).toBe('Leave with :wq\n');
  install('nano', 'echo "nano$K8SD_ABOUT" > "$1"');
  expect(await outside.edit('1\n', 'web.yaml', 'nano')).toBe('nano\n');
});

test('without nano, vi opens and the tutor says why; how to leave vi is explained once', async () => {
  const programs = mkdtempSync(join(tmpdir(), 'k8sd-bin-'));
  writeFileSync(join(programs, 'vi'), '#!/bin/sh\necho "vi $K8SD_ABOUT" > "$1"\n', { mode: 0o755 });
  const outside = createOutsideEditor(mkdtempSync(join(tmpdir(), 'k8sd-edit-')), { PATH: programs });
  const told: string[] = [];
  outside.tell = (problem) => told.push(problem);
  outside.aboutVi = () => 'Leave with :wq';
  expect(await outside.edit('1\n', 'web.yaml', 'nano')).toBe('vi Leave with :wq\n');
  expect(await outside.edit('1\n', 'web.yaml', 'vi')).toBe('vi \n');
  expect(told).toEqual(['noNano']);
});

test.each([
  [{}, ['vi', 'vim']],
  [{ EDITOR: '' }, ['vi', 'vim']],
  [{ EDITOR: 'emacs' }, ['vi', 'vim', 'editor']],
  [{ KUBE_EDITOR: 'emacs' }, ['vi', 'vim', 'editor']],
])("with %j, the user's own editor opens for %j", (environment, wanted) => {
  const outside = createOutsideEditor(tmpdir(), environment);
  expect(['vi', 'vim', 'nano', 'edit', 'editor'].filter(outside.wants)).toEqual(wanted);
});

test('the copy goes to the temporary folder if the home cannot be written', async () => {
  const file = join(mkdtempSync(join(tmpdir(), 'k8sd-edit-')), 'file');
  writeFileSync(file, '');
  const outside = createOutsideEditor(join(file, 'state'), { EDITOR: 'echo 2 >>' });
  expect(await outside.edit('1\n', 'web.yaml')).toBe('1\n2\n');
});

test('if the temporary file cannot be written, nothing is edited and the folder is named', async () => {
  const file = join(mkdtempSync(join(tmpdir(), 'k8sd-edit-')), 'file');
  writeFileSync(file, '');
  vi.stubEnv('TMPDIR', file);
  onTestFinished(() => void vi.unstubAllEnvs());
  const told: string[][] = [];
  const outside = createOutsideEditor(join(file, 'state'), { EDITOR: 'true' });
  outside.tell = (...problem) => told.push(problem);
  expect(await outside.edit('1\n', 'web.yaml')).toBeUndefined();
  expect(told).toEqual([['noCopy', join(file, 'state')]]);
});
