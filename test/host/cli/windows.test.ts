/** Windows' paths, shells and language. These tests run on any system. */
import { win32 } from 'node:path';
import { expect, test } from 'vitest';
import { objectsIn } from '../../../src/host/check/documents.ts';
import { isSkipped } from '../../../src/host/cli/manifest-files.ts';
import { setPathVariable, setVariables, withSystemLocale } from '../../../src/host/cli/user-system.ts';
import { renameWhenFree } from '../../../src/host/nodejs/save-file.ts';
import { fileNameOf, folderOf } from '../../../src/platform/path.ts';
import { decideLanguage } from '../../../src/ui/words/decide-language.ts';

test.each([
  ['Chart.yaml', 'apiVersion: v2\nname: shop\nversion: 1.0.0\n'],
  ['kustomization.yaml', 'resources: [web.yaml]\n'],
])('check skips %s in a folder', (name, text) => {
  const found = objectsIn({ file: win32.join('deploy', 'shop', name), text, isFound: true });
  expect(found).toMatchObject([{ verdict: 'skipped' }]);
});

test.each([
  ['tests', true],
  ['deploy\\tests\\*.yaml', true],
  ['deploy/tests', true],
  ['.\\deploy\\tests', true],
  ['.\\tests', false],
  ['C:\\tests', false],
  ['other', false],
])('--skip %s', (skip, expected) => {
  expect(isSkipped(skip, win32.join('deploy', 'tests', 'pod.yaml'), 'deploy', win32)).toBe(expected);
});

test('a path is split into its folder and its name', () => {
  const path = win32.join('C:\\Users', 'ana', 'progress.json');
  expect([folderOf(path), fileNameOf(path)]).toEqual([win32.dirname(path), win32.basename(path)]);
});

test("the language is the system's, unless a variable names one", () => {
  const languageOn = (system: NodeJS.Platform, environment: Record<string, string>) =>
    decideLanguage(
      undefined,
      withSystemLocale(environment, system, () => 'es-419'),
    );
  expect(languageOn('win32', {})).toBe('es');
  expect(languageOn('win32', { LANG: 'en_GB.UTF-8' })).toBe('en');
  expect(languageOn('win32', { K8SD_LANG: 'en' })).toBe('en');
  expect(languageOn('linux', {})).toBe('en');
});

test.each([{}, { PROMPT: '$P$G' }])('a variable is set for PowerShell and cmd.exe, in the environment %o', (env) => {
  const path = win32.join('C:\\Users', "Ana O'Hara’s", 'kubeconfig');
  expect(setPathVariable('KUBECONFIG', path, env, 'win32')).toEqual([
    { shell: 'PowerShell', commands: ["$env:KUBECONFIG = 'C:\\Users\\Ana O''Hara’’s\\kubeconfig'"] },
    { shell: 'cmd.exe', commands: [`set "KUBECONFIG=${path}"`] },
  ]);
});

test('a variable is also set for Git Bash if that started us, and without a label on other systems', () => {
  const commands = ["export A='b c'"];
  expect(setVariables({ A: 'b c' }, { SHELL: '/usr/bin/bash' }, 'win32').slice(2)).toEqual([
    { shell: 'Git Bash', commands },
  ]);
  expect(setVariables({ A: 'b c' }, {}, 'darwin')).toEqual([{ commands }]);
});

test('a save waits for a virus scanner to close the file', () => {
  const attemptsOn = (system: NodeJS.Platform, refusals: number) => {
    let attempts = 0;
    renameWhenFree(() => {
      if (++attempts <= refusals) throw Object.assign(new Error('in use'), { code: 'EPERM' });
    }, system);
    return attempts;
  };
  expect(attemptsOn('win32', 2)).toBe(3);
  expect(() => attemptsOn('win32', 100)).toThrow('in use');
  expect(() => attemptsOn('linux', 1)).toThrow('in use');
});
