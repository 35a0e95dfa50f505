import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { rememberLanguage } from '../../../src/host/cli/chosen-language.ts';
import { settle } from '../../../src/host/cli/commands/tutor.ts';
import { commands, tutorCommand } from '../../../src/host/cli/commands.ts';
import { parseFlags } from '../../../src/host/cli/flags.ts';
import { givenClusterWords, lastingWords, returnCommand, sandboxWords } from '../../../src/host/cli/return-command.ts';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import { progressDirectory } from '../../../src/host/nodejs/state-folder.ts';
import { quotePath } from '../../../src/platform/path.ts';

function contextWith(more: Record<string, string> = {}, isTTY = true) {
  const environment = { XDG_STATE_HOME: mkdtempSync(join(tmpdir(), 'k8sd-back-')), LANG: 'en_US.UTF-8', ...more };
  const stream = { isTTY, write: () => {} };
  return { environment, platform: createNodePlatform(environment), stdin: stream, stdout: stream, stderr: stream };
}

function parsed(name: string, ...words: string[]) {
  const result = parseFlags((commands.find((command) => command.name === name) ?? tutorCommand).flags, words, 1);
  if (!result.ok) throw new Error(result.message);
  return result.parsed;
}

function afterChoosingSpanish(context: ReturnType<typeof contextWith>, line = parsed('learn')) {
  rememberLanguage(context, 'es');
  const settled = settle(line, context);
  return settled.ok && settled.language;
}

test('the chosen language ranks below --lang and K8SD_LANG, and above the locale', () => {
  expect(afterChoosingSpanish(contextWith())).toBe('es');
  expect(afterChoosingSpanish(contextWith({ K8SD_LANG: 'en' }))).toBe('en');
  expect(afterChoosingSpanish(contextWith(), parsed('learn', '--lang', 'en'))).toBe('en');
});

test('the chosen language does not change what a script reads', () => {
  expect(afterChoosingSpanish(contextWith({}, false))).toBe('en');
  expect(afterChoosingSpanish(contextWith(), parsed('incident', '--json'))).toBe('en');
  expect(afterChoosingSpanish(contextWith(), parsed('learn', '--export', 'md'))).toBe('en');
});

test('with a damaged file or an unusable state folder, the locale decides', () => {
  const context = contextWith();
  const file = join(progressDirectory(context.environment), 'language');
  rememberLanguage(context, 'es');
  writeFileSync(file, 'fr\0');
  expect(settle(parsed('learn'), context)).toMatchObject({ language: 'en' });
  expect(afterChoosingSpanish(contextWith({ XDG_STATE_HOME: file }))).toBe('en');
});

test.each([
  ['/cache/_npx/1/node_modules/.bin/k8s-descompuesto', 'npx k8s-descompuesto'],
  ['/usr/bin/k8s-descompuesto', 'k8s-descompuesto'],
  ['/npm/node_modules/k8s-descompuesto/bin/k8s-descompuesto.cjs', 'k8s-descompuesto'],
  ['/my code/bin/k8s-descompuesto.cjs', 'node "/my code/bin/k8s-descompuesto.cjs"'],
  ['/code/scripts/dev-main.mjs', 'node /code/scripts/dev.mjs'],
])('after %s, the command to come back with is %s', (script, command) => {
  const PATH = ['/cache/_npx/1/node_modules/.bin', '/usr/bin', '/npm'].join(delimiter);
  expect(returnCommand(script, [], 'en', contextWith({ PATH }))).toBe(command);
});

test.each([
  [{ path: '/state/app.k8sd', folder: '/app' }, '--state /state/app.k8sd --files /app --screen-reader'],
  [{ folder: '/app' }, '--cluster lab --files /app --screen-reader'],
  [{ newCluster: 'ha' }, '--cluster ha --screen-reader'],
  [{ newCluster: 'website' }, '--screen-reader'],
])('the sandbox at %j opens again with %s', (place, words) => {
  const flags = parsed('', '--files', '/other', '--cluster', 'lab', '--screen-reader');
  expect(sandboxWords(place, lastingWords(flags), givenClusterWords(flags)).join(' ')).toBe(words);
});

test('that command keeps the folders, the screen reader, and a language that is not remembered', () => {
  const context = contextWith({ PATH: '/bin' });
  const words = lastingWords(parsed('learn', 'my-cafe', '--files', 'my cafe', '--lessons', '/a', '--screen-reader'));
  const command = `k8sd learn my-cafe --files "${resolve('my cafe')}" --lessons /a --screen-reader`;
  expect(returnCommand('/bin/k8sd', words, 'es', context)).toBe(`${command} --lang es`);
  rememberLanguage(context, 'es');
  expect(returnCommand('/bin/k8sd', words, 'es', context)).toBe(command);
  expect(lastingWords(parsed('learn', 'first-pod', '--speed', '5'))).toEqual([]);
});

test('that command opens the file of a demo again, from any folder', () => {
  const words = lastingWords(parsed('learn', 'talk-md', '--lessons', 'talk.md', '--lessons', '/a'), 'talk.md');
  expect(words).toEqual(['learn', quotePath(resolve('talk.md')), '--lessons /a']);
});

test('that command keeps the cluster of a demo', () => {
  expect(lastingWords(parsed('learn', 'talk-md', '--cluster', 'lab'), 'talk.md').at(-1)).toBe('--cluster lab');
});

test('that command keeps the command of --run, and names the folder in which it ran', () => {
  const words = lastingWords(parsed('learn', 'my-scheduler', '--run', './mine "$KUBECONFIG"', '--speed', '5'));
  expect(words.join(' ')).toBe(
    `learn my-scheduler --run './mine "$KUBECONFIG"' --speed 5 --files ${quotePath(resolve())}`,
  );
});
