/**
 * The command lines that today's docs show, with their exit statuses and the shapes of their JSON. A program that follows the docs must keep
 * working, so a row changes only together with the docs, and with an upgrade step in the changelog.
 */
import { oneOf, type Shape } from './shape.ts';

export interface DocumentedLine {
  /** Run by bash in a folder with the files of `support/run-line.ts`. */
  readonly line: string;
  readonly status: number;
  /** Expected stdout. Default: some text if the status is 0, otherwise nothing. */
  readonly prints?: 'text' | 'nothing' | Shape;
}

const lessons: Shape = [
  {
    id: 'string',
    track: 'string',
    level: 'number',
    minutes: 'number',
    title: { en: 'string', es: 'string' },
    certs: ['string'],
    done: 'boolean',
  },
];
const proofs: Shape = {
  lessons: [
    {
      id: 'string',
      ok: 'boolean',
      checks: [{ name: 'string', seed: 'number', lang: 'string', ok: 'boolean', detail: 'string' }],
    },
  ],
  ok: 'boolean',
};
const decision: Shape = {
  pod: 'string',
  node: 'string',
  filters: { '*': { '*': oneOf('boolean', ['string']) } },
  scores: { '*': { '*': 'number' } },
  totals: { '*': 'number' },
  best: ['string'],
  message: 'string',
  nominatedNode: 'string',
  victims: ['string'],
};
const replay: Shape = {
  seed: 'number',
  cluster: 'string',
  steps: 'number',
  atUs: 'number',
  hash: 'string',
  ok: 'boolean',
  trace: [{ atUs: 'number', from: 'string', to: 'string', what: 'string', kind: 'string' }],
};
const storm: Shape = {
  seeds: 'number',
  events: 'number',
  simulatedSeconds: 'number',
  violations: [{ seed: 'number', law: 'string', at: 'number', repro: 'string' }],
  notConverged: [{ seed: 'number', detail: 'string' }],
  reached: ['string'],
  ok: 'boolean',
};
const figures: Shape = {
  node: 'string',
  cpu: 'string',
  results: [
    {
      name: 'string',
      value: 'number',
      unit: 'string',
      goal: 'string',
      ok: 'boolean',
      'peer?': { name: 'string', value: 'number' },
      'ratio?': 'number',
    },
  ],
};
const health: Shape = { ok: 'boolean', checks: [{ name: 'string', ok: 'boolean', detail: 'string' }] };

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
const drill: Shape = { certificate: 'string', domain: 'string', percent: 'number' };

const chart: Shape = { id: 'string', description: 'string', initial: 'string', states: {} };
const skills: Shape = [
  {
    id: 'string',
    area: 'string',
    title: { en: 'string', es: 'string' },
    state: 'string',
    lessons: ['string'],
    exercises: ['string'],
  },
];
const trials: Shape = {
  project: 'string',
  ok: 'boolean',
  stages: [{ id: 'string', ok: 'boolean', tried: 'boolean', detail: 'string', task: 'string' }],
};
const incident: Shape = {
  seed: 'number',
  level: 'number',
  system: 'string',
  ticket: 'string',
  symptom: 'string',
  solution: ['string'],
  causes: [{ id: 'string', area: 'string', skills: ['string'] }],
};
const answer: Shape = { lines: [{ text: 'string', kind: 'string', depth: 'number' }] };

const custom = `echo '{apiVersion: a.io/v1, kind: Thing, metadata: {name: a}}' > thing.yaml`;

export const COMMANDS: readonly DocumentedLine[] = [
  // Without a terminal, the tutor prints its usage.
  { line: 'k8s-descompuesto', status: 0 },
  { line: 'k8s-descompuesto | head -n 1', status: 0 },
  { line: 'k8s-descompuesto --version | grep -E "^[0-9]+\\.[0-9]+\\.[0-9]+"', status: 0 },
  { line: 'k8s-descompuesto -V', status: 0 },
  { line: 'k8s-descompuesto --help', status: 0 },
  { line: 'k8s-descompuesto -h', status: 0 },
  { line: 'k8s-descompuesto help', status: 0 },
  { line: 'k8s-descompuesto help learn | grep -e --auto', status: 0 },
  { line: 'k8s-descompuesto --lang es | grep "En una terminal"', status: 0 },
  { line: 'K8SD_LANG=es k8s-descompuesto | grep "En una terminal"', status: 0 },
  { line: 'LANG=es_ES.UTF-8 k8s-descompuesto | grep "En una terminal"', status: 0 },
  { line: 'K8SD_LANG=es k8s-descompuesto --lang=en | grep "In a terminal"', status: 0 },
  {
    line: 'k8s-descompuesto --lessons lessons --cluster cluster.yaml --state x --no-alt-screen --large --screen-reader',
    status: 0,
  },
  { line: 'k8s-descompuesto --lang fr', status: 2 },
  { line: 'K8SD_LANG=fr k8s-descompuesto', status: 2 },
  { line: 'k8s-descompuesto --state', status: 2 },
  { line: 'k8s-descompuesto --large=yes', status: 2 },
  { line: 'k8s-descompuesto --nosuch', status: 2 },
  { line: 'k8s-descompuesto nosuch', status: 2 },

  { line: 'k8s-descompuesto learn', status: 0 },
  { line: 'k8s-descompuesto learn press-enter --auto --lang es | grep "kubectl apply -f web.yaml"', status: 0 },
  {
    line: 'k8s-descompuesto learn every-fault --lessons lessons --present --record x --speed 5 --watch --large --no-alt-screen --screen-reader',
    status: 0,
  },
  { line: 'k8s-descompuesto learn nosuch', status: 2 },
  { line: 'k8s-descompuesto learn --present', status: 2 },
  { line: 'k8s-descompuesto learn press-enter --speed 0', status: 2 },

  { line: 'k8s-descompuesto notes', status: 0 },
  { line: 'k8s-descompuesto notes --lang es', status: 0 },
  { line: 'k8s-descompuesto notes --lang fr', status: 2 },

  { line: 'k8s-descompuesto lessons --json', status: 0, prints: lessons },
  { line: 'k8s-descompuesto lessons --json --lessons lessons | grep every-field', status: 0 },
  { line: 'K8SD_LESSONS=/none:lessons/every-fault k8s-descompuesto lessons --json', status: 1, prints: lessons },
  { line: 'k8s-descompuesto lessons --lang es | grep "No hay nadie en casa"', status: 0 },
  { line: 'k8s-descompuesto lessons --lessons nosuch', status: 1, prints: 'text' },
  { line: 'k8s-descompuesto lessons extra', status: 2 },

  { line: 'k8s-descompuesto verify every-fault --lessons lessons --seeds=1 --json', status: 0, prints: proofs },
  {
    line: 'rm lessons/every-fault/e[ns].md; k8s-descompuesto verify every-fault --lessons lessons --json',
    status: 1,
    prints: proofs,
  },
  { line: 'k8s-descompuesto verify nosuch', status: 2 },
  { line: 'k8s-descompuesto verify press-enter --seeds 0', status: 2 },

  { line: "k8s-descompuesto shell --cluster single -c 'kubectl get nodes; exit 3'", status: 3, prints: 'text' },
  { line: 'echo kubectl kuberc view | k8s-descompuesto shell --cluster=single -', status: 64 },
  { line: 'k8s-descompuesto shell --cluster single --seed 7 script.sh', status: 4, prints: 'text' },
  {
    line: 'echo "kubectl get nodes -o name" | k8s-descompuesto shell --cluster cluster.yaml | grep -c node/',
    status: 0,
    prints: 'number',
  },
  {
    line: `k8s-descompuesto shell --cluster single --state s -c 'kubectl create namespace kept' &&
      k8s-descompuesto shell --state s -c 'kubectl get namespace kept' && k8s-descompuesto replay s --until 1s`,
    status: 0,
  },
  {
    line: "timeout --preserve-status -s INT 3 k8s-descompuesto shell --cluster single -c 'kubectl get pods --watch'",
    status: 130,
  },
  { line: 'k8s-descompuesto shell nosuch.sh', status: 1 },
  { line: 'k8s-descompuesto shell --cluster nosuch -c true', status: 2 },
  { line: 'k8s-descompuesto shell --seed x -c true', status: 2 },
  { line: 'k8s-descompuesto shell -c true script.sh', status: 2 },
  { line: 'k8s-descompuesto shell --state progress.json -c true', status: 2 },

  // Runs until it is killed.
  {
    line: `k8s-descompuesto serve --cluster single --port 0 --speed 5 --seed 2 --etcd --kubeconfig config >out &
      until grep -q Ctrl-C out; do sleep 0.1; done
      node get.mjs config /api/v1/nodes; kill $!; wait $!`,
    status: 0,
    prints: { kind: 'string', apiVersion: 'string', metadata: { resourceVersion: 'string' }, items: [{}] },
  },
  { line: 'k8s-descompuesto serve --port x', status: 2 },
  { line: 'k8s-descompuesto serve --speed 0', status: 2 },
  { line: 'k8s-descompuesto serve --seed -1', status: 2 },
  { line: 'k8s-descompuesto serve --cluster nosuch', status: 2 },

  { line: 'k8s-descompuesto schedule -f pod.yaml --cluster single -o json', status: 0, prints: decision },
  {
    line: 'k8s-descompuesto schedule --file nodes.yaml --file=pod.yaml large --config scheduler.yaml --output json',
    status: 0,
    prints: decision,
  },
  { line: 'k8s-descompuesto schedule -f nodes.yaml -f - --no-validate <pod.yaml', status: 0 },
  { line: 'k8s-descompuesto schedule -f nodes.yaml -f pod.yaml nosuch', status: 1 },
  { line: 'k8s-descompuesto schedule -f nosuch.yaml', status: 1 },
  { line: 'k8s-descompuesto schedule -f pod.yaml -o yaml', status: 2 },
  { line: 'k8s-descompuesto schedule', status: 2 },

  {
    line: 'k8s-descompuesto shell --state s --cluster single -c true && k8s-descompuesto replay s --json',
    status: 0,
    prints: replay,
  },
  { line: 'k8s-descompuesto replay nosuch', status: 1 },
  { line: 'k8s-descompuesto replay progress.json --json', status: 1 },
  { line: 'k8s-descompuesto replay progress.json --until soon', status: 2 },
  { line: 'k8s-descompuesto replay', status: 2 },

  { line: 'k8s-descompuesto fuzz --etcd --seeds 1..9 --minutes 0.001 --json', status: 0, prints: storm },
  { line: 'k8s-descompuesto fuzz --seeds 3..1', status: 2 },
  { line: 'k8s-descompuesto fuzz --minutes 0', status: 2 },

  { line: 'k8s-descompuesto bench frame-bytes --json', status: 0, prints: figures },
  { line: 'k8s-descompuesto bench --help | grep first-frame-warm', status: 0 },
  { line: 'k8s-descompuesto bench nosuch', status: 2 },

  { line: 'k8s-descompuesto progress export | grep -E "^k8sd-progress-[0-9]+\\.[A-Za-z0-9_-]+$"', status: 0 },
  { line: 'k8s-descompuesto progress import exported-progress.txt', status: 0 },
  { line: 'k8s-descompuesto progress import "$(cat exported-progress.txt)"', status: 0 },
  { line: 'k8s-descompuesto progress import <exported-progress.txt', status: 0 },
  { line: 'k8s-descompuesto progress import - <progress.json', status: 0 },
  { line: 'head -c 200 exported-progress.txt | k8s-descompuesto progress import', status: 1 },
  { line: 'k8s-descompuesto progress import nosuch', status: 2 },
  { line: 'k8s-descompuesto progress', status: 2 },

  { line: 'k8s-descompuesto new-lesson mine && k8s-descompuesto learn mine --lessons mine', status: 0 },
  { line: 'k8s-descompuesto new-lesson mine --folder a/b && ls a/b/mine/lesson.yaml a/b/mine/e[ns].md', status: 0 },
  { line: 'k8s-descompuesto new-lesson every-field --folder lessons', status: 1 },
  { line: 'k8s-descompuesto new-lesson "Not an id"', status: 2 },
  { line: 'k8s-descompuesto new-lesson', status: 2 },

  { line: 'k8s-descompuesto doctor', status: 0 },
  { line: 'k8s-descompuesto doctor --json --lang es', status: 0, prints: health },
  {
    line: 'mkdir -p state/k8s-descompuesto; echo x >state/k8s-descompuesto/progress.json; k8s-descompuesto doctor --json',
    status: 1,
    prints: health,
  },

  { line: 'k8s-descompuesto check -f manifests -o json', status: 1, prints: report },
  {
    line: `echo '{apiVersion: v1, kind: Secret, metadata: {name: a}}' |
      k8s-descompuesto check --file - -n team --cluster second/dump.yaml --with-secrets --output json`,
    status: 0,
    prints: report,
  },
  { line: 'k8s-descompuesto check -f nosuch', status: 2 },
  { line: 'k8s-descompuesto check -f - </dev/null', status: 2 },
  { line: 'k8s-descompuesto check', status: 2 },

  { line: 'k8s-descompuesto exam ckad --tasks 1 --minutes 1 --seed 1 --lang es --json', status: 0, prints: exam },
  { line: 'k8s-descompuesto exam cka --domain troubleshooting --tasks 1 --seed 1 --json', status: 0, prints: drill },
  { line: 'k8s-descompuesto exam nosuch', status: 2 },
  { line: 'k8s-descompuesto exam cka --domain nosuch', status: 2 },

  { line: 'k8s-descompuesto images nginx | grep docker.io/library/nginx', status: 0 },
  { line: 'k8s-descompuesto images nosuch', status: 1 },

  { line: 'k8s-descompuesto handout new-fields --lessons second/pack --lang es | grep "Campos nuevos"', status: 0 },
  { line: 'k8s-descompuesto handout', status: 2 },

  { line: 'k8s-descompuesto learn new-fields --lessons second/pack --export md | grep "^# New fields"', status: 0 },
  {
    line: 'k8s-descompuesto learn press-enter first-look --present --minutes 5 --link https://example.org --room --host 127.0.0.1 --port 0',
    status: 0,
  },
  { line: 'k8s-descompuesto learn --export html', status: 2 },
  { line: 'k8s-descompuesto learn press-enter --room', status: 2 },
  { line: 'echo no | PATH=$PWD:$PATH k8s-descompuesto learn service-selector --on mine', status: 1, prints: 'text' },
  { line: 'PATH=$PWD:$PATH k8s-descompuesto learn service-selector --on nosuch', status: 2 },

  {
    line: "k8s-descompuesto shell --cluster second/dump.yaml -c 'kubectl get secret,pod -n shop -o yaml' >out && ! grep b3Blbg out && grep 8000-000000000002 out",
    status: 0,
  },
  {
    line: 'k8s-descompuesto schedule --cluster second/dump.yaml shop/web -o json',
    status: 0,
    prints: { pod: 'string', node: 'string' },
  },

  {
    line: 'k8s-descompuesto web --out site --lesson new-fields --lessons second/pack --lang es && ls site/index.html',
    status: 0,
  },
  { line: 'k8s-descompuesto web --out site --port 1', status: 2 },

  { line: 'k8s-descompuesto machines', status: 0 },
  { line: 'k8s-descompuesto machines --json', status: 0, prints: [chart] },
  { line: 'k8s-descompuesto machines kube-scheduler --json', status: 0, prints: chart },
  { line: 'k8s-descompuesto machines kube-scheduler --mermaid', status: 0 },
  { line: 'k8s-descompuesto machines nosuch', status: 2 },
  {
    line: `${custom}; k8s-descompuesto check -f pod.yaml -f thing.yaml --skip Thing -o json`,
    status: 0,
    prints: report,
  },
  { line: `${custom}; k8s-descompuesto check -f pod.yaml -f thing.yaml --ignore-unknown-kinds`, status: 0 },

  { line: 'k8s-descompuesto skills --json', status: 0, prints: skills },
  { line: 'k8s-descompuesto practice', status: 0 },
  { line: 'k8s-descompuesto practice nosuch', status: 2 },
  { line: 'k8s-descompuesto incident --seed 1 --level 1 --json', status: 0, prints: incident },
  { line: 'k8s-descompuesto incident --level 4', status: 2 },
  { line: 'mkdir mine; k8s-descompuesto try my-cafe --files mine --stage 1 --json', status: 1, prints: trials },
  { line: 'k8s-descompuesto try nosuch', status: 2 },
  { line: 'k8s-descompuesto play', status: 2 },
  {
    line: "k8s-descompuesto shell --cluster single -c 'kubectl run a --image=nosuch >/dev/null; sleep 30; why pod/a --json; true'",
    status: 0,
    prints: answer,
  },
];
