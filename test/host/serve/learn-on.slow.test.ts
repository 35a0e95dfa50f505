import { spawn } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { load } from 'js-yaml';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createCluster } from '../../../src/host/library/create-cluster.lazy.ts';
import { objectsOf } from '../../../src/sim/cluster/observe/objects.ts';
import type { Pod } from '../../../src/sim/k8s/api/types.ts';
import { bin } from '../../support/built-program.ts';
import { VARIATION } from '../../support/sweep.ts';
import { hasRealControlPlane, startRealControlPlane } from './real-control-plane.ts';
import { environmentFor, runReal, unpacked } from './real-tools.ts';
import { type ServedCluster, serveCluster, wordsOf } from './served-cluster.ts';

const CONTEXT = 'k8s-descompuesto';
const BIND = 'kubectl create rolebinding fix --serviceaccount=$(kubectl config current-context):robot';
const directory = mkdtempSync(join(tmpdir(), 'k8sd-on-'));
afterAll(() => rmSync(directory, { recursive: true }));

/** @param signal  sent at the first prompt; until then the input stays open */
function learn(
  kubeconfig: string,
  args: string,
  lines: readonly string[],
  { signal, path = '/usr/bin:/bin' }: { signal?: NodeJS.Signals; path?: string } = {},
) {
  const env = {
    ...environmentFor(kubeconfig),
    PATH: `${dirname(unpacked('kubectl'))}:${path}`,
    XDG_STATE_HOME: directory,
  };
  const child = spawn(process.execPath, [bin, 'learn', ...wordsOf(args)], { env });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (data) => {
      output += data;
      if (signal !== undefined && output.endsWith(' $ ')) child.kill(signal);
    });
  child.stdin.on('error', () => undefined).write(lines.map((line) => `${line}\n`).join(''));
  if (signal === undefined) child.stdin.end();
  return new Promise<{ output: string; status: number | null }>((done) =>
    child.on('close', (status) => done({ output, status })),
  );
}

describe('learn --on, against serve', () => {
  let cluster: ServedCluster;
  const kubeconfig = join(directory, 'two-contexts');
  const names = (kind: string) => objectsOf(cluster.world.kernel.state, kind).map(({ metadata }) => metadata.name);
  let before: string[];
  beforeAll(async () => {
    cluster = await serveCluster('single', { speed: 5 });
    await cluster.kubectl('create namespace shop');
    // The current context has no server, so a command that falls back to it fails.
    const config = load(readFileSync(cluster.kubeconfig, 'utf8')) as { clusters: object[]; contexts: object[] };
    config.clusters.push({ name: 'other', cluster: { server: 'https://127.0.0.1:0' } });
    config.contexts.push({ name: 'other', context: { cluster: 'other' } });
    writeFileSync(kubeconfig, JSON.stringify({ ...config, 'current-context': 'other' }));
    before = names('namespaces');
  });
  afterAll(() => cluster.end());

  it('asks, runs the lesson with its goals in a namespace of its own, and leaves nothing', async () => {
    const config = readFileSync(kubeconfig, 'utf8');
    const lines = [
      'y',
      ':hint',
      'ssh node-1 true',
      'kubectl run root --image=nginx --privileged',
      `${BIND} --clusterrole=admin`,
      ':goals',
      'kubectl delete rolebinding fix',
      `${BIND} --role=pod-reader`,
      ':wait',
    ];
    const { output, status } = await learn(kubeconfig, `rbac-forbidden --on ${CONTEXT}`, lines);
    expect(output).toMatch(
      /Context: +k8s-descompuesto\n +Server: +https:\/\/127.0.0.1:\d+\n +Creates: +the namespace k8sd-\w+, and in it ServiceAccount\/robot/,
    );
    expect(output).toMatch(
      /ssh belongs to the simulated cluster[\s\S]*✗ The ServiceAccount robot.* secrets[\s\S]*Solved[\s\S]*is deleted/,
    );
    expect(output).toContain('violates PodSecurity "baseline:latest"');
    expect(output).not.toMatch(/-n shop|:shop:/);
    expect(status).toBe(0);
    expect(names('namespaces')).toEqual(before);
    expect(readFileSync(kubeconfig, 'utf8')).toBe(config);
  });

  it('cleans up after Ctrl-C, and speaks Spanish', VARIATION, async () => {
    const { output, status } = await learn(kubeconfig, `service-selector --on ${CONTEXT} --lang es`, ['s'], {
      signal: 'SIGINT',
    });
    expect(output).toMatch(/¿Continuar\?[\s\S]*paso 1 de[\s\S]*está borrado/);
    expect(status).toBe(130);
    expect(names('namespaces')).toEqual(before);
  });

  it.each([
    [`first-look --on ${CONTEXT}`, [''], 1, 'Nothing was created.'],
    ['first-look --on ""', ['y'], 2, 'has no context ""; it has k8s-descompuesto, other.'],
    [`press-enter --on ${CONTEXT}`, ['y'], 2, 'reaches beyond its own namespace. These can: first-look,'],
  ])('creates nothing for: learn %s', async (args, lines, wanted, sentence) => {
    const { output, status } = await learn(kubeconfig, args, lines);
    expect(output).toContain(sentence);
    expect(output).not.toContain('Preparing');
    expect(status).toBe(wanted);
  });

  it.each([
    ['drops KUBECONFIG', 'unset KUBECONFIG', 'kubectl uses the context "k8s-descompuesto" instead of the lesson'],
    ['has no kubectl', 'PATH=/nowhere', "kubectl does not find the lesson's context"],
    ['changes the namespace', 'kubectl config set-context --current --namespace=shop', 'instead of the lesson'],
    ['is missing', undefined, 'in bash, and there is none in PATH'],
  ])('creates nothing and runs no line if bash %s', VARIATION, async (_what, start, sentence) => {
    const home = mkdtempSync(join(directory, 'home-'));
    mkdirSync(join(home, '.kube'));
    copyFileSync(cluster.kubeconfig, join(home, '.kube/config'));
    if (start !== undefined)
      writeFileSync(join(home, 'bash'), `#!/bin/sh\nexport HOME=${home}\n${start}\nexec /bin/sh "$@"`, { mode: 0o755 });
    const lines = ['y', 'kubectl create namespace mistake'];
    const { output, status } = await learn(kubeconfig, `first-look --on ${CONTEXT}`, lines, { path: home });
    expect(output).toContain(sentence);
    expect(output).not.toContain('Preparing');
    expect([status, names('namespaces')]).toEqual([2, before]);
  });

  it('cleans up when the cluster refuses an object of the lesson', VARIATION, async () => {
    const rule = { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['secrets'] };
    const head = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: 'no-secrets' } };
    const items = [
      {
        ...head,
        kind: 'ValidatingAdmissionPolicy',
        spec: { matchConstraints: { resourceRules: [rule] }, validations: [{ expression: 'false' }] },
      },
      {
        ...head,
        kind: 'ValidatingAdmissionPolicyBinding',
        spec: { policyName: 'no-secrets', validationActions: ['Deny'] },
      },
    ];
    await cluster.kubectl('create -f -', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
    const { output, status } = await learn(kubeconfig, `rbac-forbidden --on ${CONTEXT}`, ['y']);
    expect(output).toMatch(/could not be prepared: .*no-secrets/);
    expect(status).toBe(1);
    expect(names('namespaces')).toEqual(before);
  });
});

describe.skipIf(!hasRealControlPlane)('with the real control plane in PATH', VARIATION, () => {
  const kubeconfig = join(directory, 'real');
  const kubectl = async (line: string, stdin = '') =>
    (await runReal('kubectl', wordsOf(line), kubeconfig, { stdin })).stdout;
  beforeAll(async () => (await startRealControlPlane(kubeconfig)).end);

  it('learn --on runs a lesson and cleans up', async () => {
    const { output, status } = await learn(kubeconfig, `rbac-forbidden --on ${CONTEXT}`, [
      'y',
      ':goals',
      `${BIND} --role=pod-reader`,
      ':wait',
    ]);
    expect(output).toMatch(/✗ The robot[\s\S]*Solved[\s\S]*is deleted/);
    expect(status).toBe(0);
    expect(await kubectl('get namespaces')).not.toContain('k8sd-');
  });

  it('the cluster enforces Pod Security, and a made-up user gets the rights of the lesson', async () => {
    const user = '$(kubectl config current-context):ines';
    const { output, status } = await learn(kubeconfig, `logs-forbidden --on ${CONTEXT}`, [
      'y',
      `kubectl run root --image=nginx --overrides='{"spec":{"hostPID":true}}'`,
      `kubectl create rolebinding fix --role=press-room --user=${user}`,
      'kubectl create role press-room --verb=get,create --resource=pods/log,pods/exec',
      ':wait',
    ]);
    expect(output).toMatch(/violates PodSecurity "baseline:latest"[\s\S]*Solved/);
    expect(status).toBe(0);
  });

  it('the pods that its controllers have created stay in the copy of its dump', async () => {
    const labels = (app: string) => ({
      selector: { matchLabels: { app } },
      template: {
        metadata: { labels: { app } },
        spec: { nodeName: 'real-1', containers: [{ name: app, image: `corp.example/${app}:1` }] },
      },
    });
    const items = [
      {
        apiVersion: 'v1',
        kind: 'Node',
        metadata: { name: 'real-1' },
        status: { conditions: [{ type: 'Ready', status: 'True' }] },
      },
      ...['Deployment', 'StatefulSet', 'DaemonSet'].map((kind) => ({
        apiVersion: 'apps/v1',
        kind,
        metadata: { name: kind.toLowerCase() },
        spec: labels(kind.toLowerCase()),
      })),
    ];
    await kubectl('create -f -', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
    const uids = async () => (await kubectl("get pods -o jsonpath='{.items[*].metadata.uid}'")).split(' ');
    await expect.poll(uids, { timeout: 60_000, interval: 500 }).toHaveLength(3);
    const kinds = (await kubectl('api-resources --verbs=list -o name')).trim().replaceAll('\n', ',');
    writeFileSync(join(directory, 'dump.yaml'), await kubectl(`get ${kinds} -A -o yaml`));
    const copy = await createCluster({ cluster: join(directory, 'dump.yaml') });
    await copy.advance('1m');
    const pods = copy.list<Pod>('pods', 'default').map(({ metadata, status }) => `${metadata.uid} ${status?.phase}`);
    expect(pods).toEqual((await uids()).map((uid) => `${uid} Running`));
    expect(copy.notice).not.toMatch(/Invalid|not simulated/);
    await copy.close();
  });
});
