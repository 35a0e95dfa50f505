import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { FileSystem } from '../../../../src/sim/k8s/kubectl/client.ts';
import { KubectlError } from '../../../../src/sim/k8s/kubectl/errors.ts';
import { buildKustomization } from '../../../../src/sim/k8s/kubectl/kustomize/build.ts';
import { done } from '../../../../src/sim/k8s/kubectl/task.ts';

function recorded(file: string) {
  const [shared, ...cases] = readFileSync(new URL(file, import.meta.url), 'utf8')
    .split(/^=== /m)
    .slice(1)
    .map((block) => {
      const [input = '', output] = block.split(/^<<<\n/m);
      const [name = '', ...files] = input.split(/^>>> /m);
      const entries = files.map((file): [string, string] => {
        const [path, ...lines] = file.replace(/\\\n$/, '').split('\n');
        return [`/k/${path}`, lines.join('\n')];
      });
      return { name: name.trim(), files: entries, output };
    });
  return cases.map((each) => ({ ...each, files: new Map([...(shared?.files ?? []), ...each.files]) }));
}

const cases = ['recorded-components.txt', 'recorded-overlays.txt'].flatMap(recorded);

function printed(files: ReadonlyMap<string, string>): string {
  const namesIn = (directory: string) =>
    [...files.keys()].flatMap((path) => (path.startsWith(`${directory}/`) ? path.slice(directory.length + 1) : []));
  const fs: FileSystem = {
    exists: (path) => done(files.has(path) || namesIn(path).length > 0),
    isDirectory: (path) => done(namesIn(path).length > 0),
    list: (path) => done(namesIn(path)),
    readFile: (path) => done(files.get(path) ?? ''),
    writeFile: () => done(undefined),
  };
  const warnings: string[] = [];
  try {
    const { value } = buildKustomization(
      { fs, cwd: '/k', env: {}, stderr: (text) => warnings.push(text) },
      'top',
    ).next();
    return `${warnings.join('')}${value}`;
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    return `${warnings.join('')}error: ${error.message}\n`;
  }
}

test.each(cases)('$name', ({ files, output }) => {
  expect(printed(files)).toBe(output);
});

test.each([
  ['{ name: nope, behavior: merge }', 'Name:"nope", Namespace:""} does not exist; cannot merge or replace'],
  ['{ name: settings }', 'Name:"settings", Namespace:""} exists; behavior must be merge or replace'],
])('the generator %s is refused', (generator, message) => {
  const top = `{ resources: [../base], configMapGenerator: [${generator}] }`;
  expect(printed(new Map([...(cases[0]?.files ?? []), ['/k/top/kustomization.yaml', top]]))).toContain(message);
});

const times = <T>(count: number, make: (index: number) => T) =>
  Array.from({ length: count }, (_, index) => make(index));
const configMap = (name: string) => `{ apiVersion: v1, kind: ConfigMap, metadata: { name: ${name} } }\n`;
const folder = (name: string, spec: string): [string, string] => [`/k/${name}/kustomization.yaml`, `{ ${spec} }`];

/** Each component uses the next one twice. */
const components = (levels: number, objects = 1, last = 'commonAnnotations: { a: b }') =>
  new Map([
    folder('top', 'resources: [all.yaml], components: [../c0]'),
    ['/k/top/all.yaml', times(objects, (index) => configMap(`m${index}`)).join('---\n')],
    ...times(levels, (at) => folder(`c${at}`, `kind: Component, components: [../c${at + 1}, ../c${at + 1}]`)),
    folder(`c${levels}`, `kind: Component, ${last}`),
  ]);

/** Each level has two overlays of the next one. */
const overlays = (levels: number) =>
  new Map([
    folder('top', 'resources: [../l0]'),
    ...times(levels, (at) => [
      folder(`l${at}`, `resources: [../a${at}, ../b${at}]`),
      ...['a', 'b'].map((side) => folder(side + at, `namePrefix: ${side}, resources: [../l${at + 1}]`)),
    ]).flat(),
    folder(`l${levels}`, 'resources: [one.yaml]'),
    [`/k/l${levels}/one.yaml`, configMap('m')],
  ]);

test('components and bases may be used many times', () => {
  expect(printed(components(5, 100)).match(/a: b/g)).toHaveLength(100);
  expect(printed(overlays(6)).match(/name: [ab]{6}m/g)).toHaveLength(64);
});

const doubling = (index: number) =>
  index === 0 ? '{ op: add, path: /x, value: [] }' : '{ op: copy, from: /x, path: /x/- }';

test.each([
  ['components that double at each of 30 levels', components(30)],
  ['overlays that double at each of 24 levels', overlays(24)],
  ['few components on many objects', components(9, 500)],
  [
    'patches that double an object',
    components(0, 1, `patches: [${times(40, (index) => `{ target: { name: m0 }, patch: '[${doubling(index)}]' }`)}]`),
  ],
])('a build with %s is refused', (_name, files) => {
  expect(printed(files)).toContain('not simulated: more than 1,000,000 steps in a build of kustomize');
});
