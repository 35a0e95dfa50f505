/** Gives our controller manager and scheduler the same objects and flags as the real ones, and compares what they report. No kubelet runs. */
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { afterAll, describe, expect, it } from 'vitest';
import { freePort, type RealServer } from '../../../src/host/dev/bench/real-servers.ts';
import { makeCertificates } from '../../../src/host/serve/certificate.ts';
import { at, objects, text } from '../../../src/sim/lib/fields.ts';
import { lessons } from '../../lessons/all-lessons.ts';
import { createCluster } from '../../sim/k8s/controllers/cluster.ts';
import { ControlPlane } from '../../sim/k8s/scheduler/small-api-server.ts';
import { oneIn, sweep } from '../../support/sweep.ts';
import { namespace, type Step } from '../admission/requests.ts';
import { ask } from '../serve/https-client.ts';
import { hasRealControlPlane, startRealControlPlane } from '../serve/real-control-plane.ts';
import { runReal } from '../serve/real-tools.ts';
import { CONTROLLER_CASES } from './controller-cases.ts';
import { type ControlStep, NODE, SETUP } from './objects.ts';
import { SCHEDULER_CASES } from './scheduler-cases.ts';
import { MANAGER_ERRORS, SCHEDULER_ERRORS } from './start-errors.ts';

type Send = (step: Step) => Promise<{ readonly status: number; readonly body: unknown }>;

/** The node has no kubelet, and must still count as healthy. */
const MANAGER_FLAGS = [
  '--controllers=*,-node-lifecycle-controller',
  '--kube-api-qps=500',
  '--pvclaimbinder-sync-period=1s',
  '--horizontal-pod-autoscaler-sync-period=1s',
];
const OUR_KUBECONFIG = '/etc/kubernetes/scheduler.conf';
/** The real programs take most of the file's time for these cases, so the sample leaves them out. */
const LONG = ['a class allows only another zone', 'an autoscaler has no metrics or no target'];
const PATIENCE_MS = 50_000;

/** UIDs, and the hashes of templates, which change with the version. */
const RANDOM_NAMES = /\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b|(?<="web-)\w+/g;
const PREEMPTING =
  /( no new claims to deallocate,)? preemption: (found a potential placement|not eligible due to a terminating pod).*/;

const contentTypeOf = ({ method }: Step) => (method === 'PATCH' ? 'application/merge-patch+json' : 'application/json');

const directory = mkdtempSync(join(tmpdir(), 'k8sd-control-'));
const kubeconfig = join(directory, 'kubeconfig');
const real = hasRealControlPlane ? await startReal() : undefined;
afterAll(() => {
  real?.end();
  rmSync(directory, { recursive: true });
});

function fileWith(name: string, content: string): string {
  writeFileSync(join(directory, name), content);
  return join(directory, name);
}

async function startReal(): Promise<RealServer> {
  const { server: pair } = makeCertificates('ca', { server: 'signer', client: { cn: 'unused', o: [] } });
  const server = await startRealControlPlane(kubeconfig, [
    ...MANAGER_FLAGS,
    `--cluster-signing-cert-file=${fileWith('signer.crt', pair.certificate)}`,
    `--cluster-signing-key-file=${fileWith('signer.key', pair.key)}`,
  ]);
  for (const step of SETUP) await perform(sendTo(server), step);
  return server;
}

function sendTo({ url, tls }: RealServer): Send {
  return async (step) => {
    const body = JSON.stringify(step.body) ?? '';
    // Without a length, Node does not send the body of a DELETE.
    const headers = { 'content-type': contentTypeOf(step), 'content-length': String(Buffer.byteLength(body)) };
    const answer = await ask(url, step.path, { method: step.method, headers, body, client: tls });
    return { status: answer.status, body: JSON.parse(answer.text) };
  };
}

/** Sends a step with the UIDs of this cluster. @returns the summary of the answer */
async function perform(send: Send, step: ControlStep): Promise<string> {
  let json = JSON.stringify(step.body ?? null);
  for (const [placeholder, path = ''] of json.matchAll(/UID\((.*?)\)/g))
    json = json.replace(placeholder, text((await send({ method: 'GET', path })).body, 'metadata', 'uid'));
  const { status, body } = await send({ ...step, body: JSON.parse(json) ?? undefined });
  if (status < 300) return summaryOf(body, step.about).replace(RANDOM_NAMES, 'ID');
  // The real controller may have created the ServiceAccount first.
  if (step.method === 'GET' || step.path.endsWith('/serviceaccounts')) return text(body, 'reason');
  throw new Error(`${step.path}: ${text(body, 'message')}`);
}

/** The warnings of a list of events; of any other object its node, its phase and its conditions. */
function summaryOf(body: unknown, about: string | undefined): string {
  const line = (object: unknown, ...fields: string[]) => fields.flatMap((name) => at(object, name) || []).join(' ');
  const warnings = objects(body, 'items')
    .filter((event) => text(event, 'involvedObject', 'name') === about)
    .filter(({ type, reason }) => type === 'Warning' && reason !== 'FailedScheduling')
    .map((event) => line(event, 'reason', 'message'));
  // The real programs are older than a claim's condition `Unused`, and than the message that names the node of a preemption.
  const conditions = objects(body, 'status', 'conditions')
    .filter(({ type }) => type !== 'Unused')
    .map((one) => line(one, 'type', 'status', 'reason', 'message').replace(PREEMPTING, ''));
  const state = [line(at(body, 'spec'), 'nodeName'), line(at(body, 'status'), 'phase', 'nominatedNodeName', 'message')];
  return [...state, ...new Set([...warnings, ...conditions].sort())].filter(Boolean).join('\n');
}

/** The real programs take their time, so a read is repeated until it gives our answer. */
async function realAnswer(send: Send, step: ControlStep, ours: string): Promise<string> {
  const deadline = performance.now() + PATIENCE_MS;
  for (;;) {
    const answer = await perform(send, step);
    if (step.says === undefined || answer === ours || performance.now() > deadline) return answer;
    await wait(100);
  }
}

describe.each([
  ['scheduler', SCHEDULER_CASES],
  ['controllers', CONTROLLER_CASES],
])('%s', (_part, cases) => {
  it.each(sweep(Object.entries(cases), ([name], index) => !LONG.includes(name) && oneIn(2)(name, index)))(
    '%s',
    { timeout: 120_000 },
    async (name, stepsIn) => {
      const cluster = createCluster({ nodes: 0, flags: MANAGER_FLAGS });
      cluster.silence(NODE);
      const ours: Send = async (step) => {
        if (step.says !== undefined) cluster.run(3);
        return cluster.ask(step.method, step.path, step.body, contentTypeOf(step));
      };
      for (const step of SETUP) await perform(ours, step);
      const inside = name.toLowerCase().replace(/\W+/g, '-').slice(0, 40).replace(/-$/, '');
      // The cases share the real node.
      const freeNode: Step = { method: 'DELETE', path: `/api/v1/namespaces/${inside}/pods?gracePeriodSeconds=0` };
      try {
        for (const step of [...namespace(inside), ...stepsIn(inside)]) {
          const answer = await perform(ours, step);
          const theirs = real ? await realAnswer(sendTo(real), step, answer) : answer;
          if (step.says === undefined) continue;
          expect(answer).toBe(theirs);
          expect(answer).toContain(step.says);
        }
      } finally {
        if (real) await sendTo(real)(freeNode);
      }
    },
  );
});

/** The error in the log of a program that has refused to start. */
function errorIn(log: string): string {
  const quoted = /"(?:command failed|Error (?:building|starting) controllers)" err=(".*")/.exec(log)?.[1];
  return quoted === undefined ? log : String(JSON.parse(quoted));
}

function realError(program: string, flags: readonly string[]): Promise<string> {
  return new Promise((resolve) =>
    execFile(program, ['--secure-port=0', ...flags], { timeout: PATIENCE_MS }, (_error, _stdout, log) =>
      resolve(errorIn(log)),
    ),
  );
}

it.each(SCHEDULER_ERRORS)('kube-scheduler refuses to start: %s', async (expected, fields) => {
  const header = { apiVersion: 'kubescheduler.config.k8s.io/v1', kind: 'KubeSchedulerConfiguration' };
  const config = JSON.stringify({ ...header, clientConnection: { kubeconfig }, ...fields });
  const ourConfig = config.replace(kubeconfig, OUR_KUBECONFIG);
  const plane = new ControlPlane(['--config=/config'], { '/config': ourConfig });
  plane.advance(1);
  const ours = errorIn(plane.log('scheduler').join('\n')).replace(OUR_KUBECONFIG, kubeconfig);
  expect(ours).toContain(expected);
  if (real === undefined) return;
  const theirs = await realError('kube-scheduler', [
    `--config=${fileWith('config', config)}`,
    '--feature-gates=StorageCapacityScoring=true',
  ]);
  // The real scheduler is older than the fix of this path.
  expect(ours).toBe(theirs.replaceAll('scoringStrategy.shape', 'scoringStrategy.requestedToCapacityRatio.shape'));
});

it.each(MANAGER_ERRORS)('kube-controller-manager refuses to start: %s', async (expected, line) => {
  const flags = line.replace('PORT', String(await freePort())).split(' ');
  const ours = errorIn(createCluster({ nodes: 0, flags }).managerLog().join('\n'));
  expect(ours).toContain(expected);
  if (real === undefined) return;
  const usual = [`--kubeconfig=${kubeconfig}`, '--controllers=node-ipam-controller', '--allocate-node-cidrs'];
  expect(await realError('kube-controller-manager', [...usual, ...flags])).toContain(ours);
});

it.runIf(real)('the real API server accepts the finished folder of my-cafe', { timeout: 60_000 }, async () => {
  const files = lessons.find(({ id }) => id === 'my-cafe')?.project?.stages.at(-1)?.solution ?? {};
  mkdirSync(join(directory, 'cafe'));
  for (const [name, content] of Object.entries(files)) fileWith(join('cafe', name), content);
  // A dry run passes validation and admission, and leaves no pods on the node that the other cases share.
  const apply = ['apply', '-R', '-f', '.', '--dry-run=server', '-o', 'name'];
  const { stdout, stderr } = await runReal('kubectl', apply, kubeconfig, { directory: join(directory, 'cafe') });
  expect(stderr).toBe('');
  expect(stdout.trim().split('\n').sort()).toEqual([
    'configmap/cafe',
    'deployment.apps/cafe',
    'deployment.apps/db',
    'ingress.networking.k8s.io/cafe',
    'networkpolicy.networking.k8s.io/db',
    'persistentvolumeclaim/db',
    'poddisruptionbudget.policy/cafe',
    'secret/cafe',
    'service/cafe',
    'service/db',
  ]);
});
