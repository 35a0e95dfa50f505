/**
 * How kubectl and helm are asked about cron, semver and JSONPath. The recorder asks the real programs, and the test asks ours.
 * In TOPIC.txt, a line that begins with `[` is a question in JSON, and the indented line after it is the answer.
 */
import { readFileSync } from 'node:fs';

export interface Output {
  readonly out: string;
  readonly err: string;
  readonly code: number;
}

export interface Programs {
  kubectl(args: string[], stdin?: string): Promise<Output>;
  helm(args: string[], files: Readonly<Record<string, string>>): Promise<Output>;
}

export type Ask = (programs: Programs, question: readonly string[]) => Promise<Output>;

const DOCUMENT = JSON.stringify({
  apiVersion: 'example.com/v1',
  kind: 'Shop',
  metadata: { name: 'shop', labels: { 'a.b/c': 'd' } },
  s: 'añ',
  n: 7,
  big: 12345678,
  f: 1234567.5,
  t: true,
  z: null,
  none: [],
  one: { only: { deep: '<x>' } },
  l: [1, 2, 3, 4],
  mixed: [1, 'a', null, [2], { k: 1.5 }],
  goods: [
    { name: 'a', n: 1, f: 0.5, up: true, tags: ['x', 'y'] },
    { name: 'b', n: 2, f: 2.5, up: false, tags: [] },
    { name: 'c', n: 3, z: null, tags: ['z'] },
  ],
});

const object = (kind: string, name: string, spec: object) => ({
  apiVersion: 'example.com/v1',
  kind,
  metadata: { name },
  spec,
});

export const TOPICS: Readonly<Record<string, Ask>> = {
  cron: ({ kubectl }, [schedule]) =>
    kubectl(['create', 'cronjob', 'a', '--image=a', `--schedule=${schedule}`, '--dry-run=server']),
  jsonpath: ({ kubectl }, [template, ...flags]) =>
    kubectl(['annotate', '--local', '-f', '-', 'a=b', '-o', `jsonpath=${template}`, ...flags], DOCUMENT),
  'jsonpath-uses': ({ kubectl }, args) => kubectl([...args]),
  'semver-cel': ({ kubectl }, [version, other, normalize]) =>
    kubectl(
      ['create', '--dry-run=server', '-f', '-'],
      JSON.stringify(object('Pair', 'a', { version, other, normalize: normalize !== undefined })),
    ),
  'semver-helm': ({ helm }, [action, ...flags]) =>
    helm(['template', 'x', 'c', ...flags], {
      'c/Chart.yaml': 'apiVersion: v2\nname: c\nversion: 0.1.0\nkubeVersion: ">=1.30.0"\n',
      'c/templates/a.yaml': `a: "{{ ${action} }}"`,
    }),
};

function definition(kind: string, spec: object, columns: readonly string[] = []): object {
  const plural = `${kind.toLowerCase()}s`;
  const additionalPrinterColumns = columns.map((column, i) => {
    const [type, jsonPath] = column.split(' ');
    return { name: `c${i}`, type, jsonPath };
  });
  const schema = { openAPIV3Schema: { type: 'object', properties: { spec: { type: 'object', ...spec } } } };
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.example.com` },
    spec: {
      group: 'example.com',
      scope: 'Cluster',
      names: { kind, plural },
      versions: [{ name: 'v1', served: true, storage: true, schema, additionalPrinterColumns }],
    },
  };
}

const TEXT = { type: 'string', maxLength: 60 };
const VERSION = 'semver(self.version, self.normalize)';
const DEFINITIONS = [
  // The messages of the rules that fail tell the order of the two versions.
  definition('Pair', {
    properties: { version: TEXT, other: TEXT, normalize: { type: 'boolean' } },
    'x-kubernetes-validations': [
      { rule: `${VERSION}.major() < 5`, message: 'new' },
      {
        rule: `!isSemver(self.version, self.normalize) || ${VERSION}.compareTo(semver(self.other)) < 0`,
        message: '>=',
      },
      {
        rule: `!isSemver(self.version, self.normalize) || ${VERSION}.compareTo(semver(self.other)) > 0`,
        message: '<=',
      },
    ],
  }),
  definition('Box', { 'x-kubernetes-preserve-unknown-fields': true }, [
    'string .spec.tags',
    'string .spec.tags[*]',
    'string .spec.weight',
    'integer .spec.weight',
    'string .spec.note',
    'string .spec.tags[1]',
    'string .spec.tags[',
    'string .spec.size',
  ]),
];

const BOXES = [
  object('Box', 'a', { size: '1Gi', label: 'web-10', count: 10, weight: 2.5, tags: ['x', '<y>'], open: true }),
  object('Box', 'b', { size: '200Mi', label: 'web-9', count: 9, weight: 1234567.5, tags: ['z'], open: false }),
  object('Box', 'c', { size: '3k', label: 'Web', weight: 1, note: null, tags: [], padded: ' p ' }),
  object('Box', 'd', { size: '500m', label: 'web-9', weight: 0.00001, note: 'n' }),
];

/** Creates what the questions refer to. */
export async function prepare({ kubectl }: Programs): Promise<void> {
  const run = async (line: string, items: readonly object[] = []) => {
    const { err, code } = await kubectl(line.split(' '), JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
    if (code !== 0) throw new Error(err);
  };
  await run('create -f -', DEFINITIONS);
  await run('wait --for=condition=Established crd/pairs.example.com crd/boxs.example.com');
  await run('create -f -', BOXES);
}

/** The output without the prefix of a log line, the header of a manifest, and the dump of the object after an error. */
export function answerOf({ out, err, code }: Output): string {
  const error = err.replace(/^F\d{4} .*?\] /, '').replace(/\. Printing more information.*|\n\nUse --debug.*/s, '');
  return JSON.stringify([out.replace(/^---\n# Source.*\n/, ''), error.trimEnd(), code]);
}

export const fileOf = (topic: string): URL => new URL(`${topic}.txt`, import.meta.url);

export function recorded(topic: string): { question: string[]; answer: string }[] {
  return [...readFileSync(fileOf(topic), 'utf8').matchAll(/^(\[.*)(?:\n {2}(.*))?/gm)].map(
    ([, question = '', answer = '']) => ({ question: JSON.parse(question), answer }),
  );
}
