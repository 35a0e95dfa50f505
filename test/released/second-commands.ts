/**
 * Command lines that the second release (commit 91dc6d9f) added; their files are in `files/second`. Each gave this result there and must give it in
 * all later versions. Only add lines, never change or remove them.
 */
import type { ReleasedLine } from './commands.ts';
import type { Shape } from './shape.ts';

const report: Shape = {
  ok: 'boolean',
  counts: { accepted: 'number', refused: 'number', skipped: 'number', warnings: 'number' },
  notes: ['string'],
  results: [
    {
      file: 'string',
      line: 'number',
      apiVersion: 'string',
      kind: 'string',
      namespace: 'string',
      name: 'string',
      verdict: 'string',
      warnings: ['string'],
      'refusal?': { code: 'number', reason: 'string', message: 'string', 'dependent?': 'string', 'hint?': 'string' },
    },
  ],
};
const exam: Shape = {
  certificate: 'string',
  seed: 'number',
  minutes: 'number',
  percent: 'number',
  needed: 'number',
  domains: [{ name: 'string', percent: 'number' }],
  competences: [{ id: 'string', name: 'string', percent: 'number' }],
  tasks: [
    {
      task: 'number',
      lesson: 'string',
      title: 'string',
      domain: 'string',
      competences: ['string'],
      isBegun: 'boolean',
      isShortCut: 'boolean',
      credit: 'number',
      unmet: ['string'],
      debrief: 'string',
    },
  ],
};

const LINES: readonly ReleasedLine[] = [
  { line: 'k8s-descompuesto check -f manifests -o json', status: 1, prints: report },
  {
    line: `echo '{apiVersion: v1, kind: Secret, metadata: {name: a}}' |
      k8s-descompuesto check --file - -n team --cluster dump.yaml --with-secrets --output json`,
    status: 0,
    prints: report,
  },
  { line: 'k8s-descompuesto check -f nosuch', status: 2 },
  { line: 'k8s-descompuesto check -f - </dev/null', status: 2 },
  { line: 'k8s-descompuesto check', status: 2 },

  { line: 'k8s-descompuesto exam ckad --tasks 1 --minutes 1 --seed 1 --lang es --json', status: 0, prints: exam },
  { line: 'k8s-descompuesto exam nosuch', status: 2 },

  { line: 'k8s-descompuesto images nginx | grep docker.io/library/nginx', status: 0 },
  { line: 'k8s-descompuesto images nosuch', status: 1 },

  { line: 'k8s-descompuesto handout new-fields --lessons pack --lang es | grep "Campos nuevos"', status: 0 },
  { line: 'k8s-descompuesto handout', status: 2 },

  { line: 'k8s-descompuesto learn new-fields --lessons pack --export md | grep "^# New fields"', status: 0 },
  {
    line: 'k8s-descompuesto learn press-enter first-look --present --minutes 5 --link https://example.org --room --host 127.0.0.1 --port 0',
    status: 0,
  },
  { line: 'k8s-descompuesto learn --export html', status: 2 },
  { line: 'k8s-descompuesto learn press-enter --room', status: 2 },
  { line: 'echo no | PATH=$PWD:$PATH k8s-descompuesto learn service-selector --on mine', status: 1, prints: 'text' },
  { line: 'PATH=$PWD:$PATH k8s-descompuesto learn service-selector --on nosuch', status: 2 },

  // This lesson uses every field that the release added.
  { line: 'k8s-descompuesto verify new-fields --lessons pack --seeds 2..2 --jobs 1', status: 0 },

  {
    line: 'k8s-descompuesto shell --cluster cluster.yaml cluster.sh | diff cluster.expected - >&2',
    status: 0,
    prints: 'nothing',
  },
  {
    line: "k8s-descompuesto shell --cluster dual-stack.yaml -c 'kubectl get node node-1 -o yaml' | grep fd00:10:244",
    status: 0,
  },
  {
    line: "k8s-descompuesto shell --cluster dump.yaml -c 'kubectl get secret,pod -n shop -o yaml' >out && ! grep b3Blbg out && grep 8000-000000000002 out",
    status: 0,
  },
  {
    line: 'k8s-descompuesto schedule --cluster dump.yaml shop/web -o json',
    status: 0,
    prints: { pod: 'string', node: 'string' },
  },

  {
    line: 'k8s-descompuesto web --out site --lesson new-fields --lessons pack --lang es && ls site/index.html',
    status: 0,
  },
  { line: 'k8s-descompuesto web --out site --port 1', status: 2 },
];

export const SECOND_RELEASE = LINES.map((each) => ({ ...each, line: `cd second; ${each.line}` }));
