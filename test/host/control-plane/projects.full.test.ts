/**
 * The last solutions of four projects run unchanged in real bash, with real kubectl, jq and etcdctl, against a real API server and etcd.
 * No other component runs, so the tests write the statuses that a kubelet or a controller would.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, type TestContext, test } from 'vitest';
import { type RealServer, startRealApiServer, startRealEtcd } from '../../../src/host/dev/bench/real-servers.ts';
import { findProgram } from '../../../src/host/nodejs/find-program.ts';
import { at, objects, text } from '../../../src/sim/lib/fields.ts';
import { ask } from '../serve/https-client.ts';
import { environmentFor, runReal, unpacked } from '../serve/real-tools.ts';
import { RealScript, writeSolution } from './real-script.ts';

/** A busy machine is slow, not wrong. */
const PATIENCE = { timeout: 120_000, interval: 250 };
const TEST_LIMIT_MS = 600_000;
const hasTools = ['etcd', 'etcdctl', 'kube-apiserver', 'jq'].every((name) => findProgram(name) !== undefined);

let directory: string;
let server: RealServer;
let etcd: RealServer | undefined;

describe.skipIf(!hasTools)('with the real tools', { concurrent: true, timeout: TEST_LIMIT_MS }, () => {
  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'k8sd-projects-'));
    for (const id of ['my-scheduler', 'my-controller', 'my-election', 'my-operator']) writeSolution(id, inside(id));
    // No controller creates the ServiceAccount of a namespace, or takes the taint off a node that is Ready.
    const started = await startRealApiServer({ 'disable-admission-plugins': 'ServiceAccount,TaintNodesByCondition' });
    if (typeof started === 'string') throw new Error(started);
    server = started;
    etcd = await startRealEtcd();
  }, TEST_LIMIT_MS);

  afterAll(() => {
    for (const each of [server, etcd]) each?.end();
    rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
  });

  test('my-scheduler binds pods by filters and room', async (context) => {
    const { expect } = context;
    const [kubeconfig, pods] = await namespaceFor('scheduler');
    await send('POST', '/api/v1/nodes', node('cordoned', '9', { unschedulable: true }));
    await send('POST', '/api/v1/nodes', node('tainted', '9', { taints: [{ key: 'team', effect: 'NoSchedule' }] }));
    await send('POST', '/api/v1/nodes', node('dead', '9', {}, 'Unknown'));
    await send('POST', '/api/v1/nodes', node('large', '4'));
    await send('POST', '/api/v1/nodes', node('small', '2500m'));
    for (const name of ['a', 'b', 'c']) await send('POST', pods, pod(name, '1'));
    await send('POST', pods, pod('picky', '100m', { nodeSelector: { name: 'small' } }));
    await send('POST', pods, pod('wide', '3'));
    start(context, 'my-scheduler/scheduler.sh', environmentWith(kubeconfig));

    const nodeOf = async (name: string) => text(await send('GET', `${pods}/${name}`), 'spec', 'nodeName');
    const placement = () => Promise.all(['a', 'b', 'c', 'picky', 'wide'].map(nodeOf));
    const complaints = async () =>
      (await list('/api/v1/namespaces/scheduler/events?fieldSelector=reason=FailedScheduling')).map((event) =>
        text(event, 'involvedObject', 'name'),
      );
    await expect.poll(complaints, PATIENCE).toContain('wide');
    await expect.poll(placement, PATIENCE).toEqual(['large', 'large', 'small', 'small', '']);
    await send('DELETE', `${pods}/a?gracePeriodSeconds=0`);
    await expect.poll(() => nodeOf('wide'), PATIENCE).toBe('large');
  });

  test('my-controller creates and deletes its own pods, and writes the status', async (context) => {
    const { expect } = context;
    const [kubeconfig, pods] = await namespaceFor('controller');
    const sets = '/apis/apps/v1/namespaces/controller/replicasets';
    const labels = { app: 'web' };
    const template = { metadata: { labels }, spec: pod('', '0').spec };
    const spec = { replicas: 2, selector: { matchLabels: labels }, template };
    const uid = text(await send('POST', sets, { metadata: { name: 'web' }, spec }), 'metadata', 'uid');
    const ownerReferences = [{ apiVersion: 'batch/v1', kind: 'Job', name: 'backup', uid: 'other', controller: true }];
    await send('POST', pods, { ...template, metadata: { name: 'stranger', labels, ownerReferences } });
    start(context, 'my-controller/replicaset.sh', environmentWith(kubeconfig));

    const owned = async () =>
      (await list(pods)).filter((each) => ownerOf(each) === uid).map((each) => text(each, 'metadata', 'name'));
    const status = async () => at(await send('GET', `${sets}/web`), 'status');
    await expect.poll(status, PATIENCE).toEqual({ replicas: 2 });
    const [deleted, ready] = await owned();
    await send('PATCH', `${pods}/${ready}/status`, { status: { conditions: [{ type: 'Ready', status: 'True' }] } });
    await send('DELETE', `${pods}/${deleted}`);
    await expect.poll(owned, PATIENCE).toHaveLength(2);
    await send('PATCH', `${sets}/web`, { spec: { replicas: 1 } });
    await expect.poll(owned, PATIENCE).toEqual([ready]);
    await expect.poll(status, PATIENCE).toEqual({ replicas: 1, readyReplicas: 1, availableReplicas: 1 });
    expect(ownerOf(await send('GET', `${pods}/stranger`))).toBe('other');
  });

  test('my-election has one leader at a time, and replaces a frozen one', async (context) => {
    const { expect } = context;
    const env = etcdEnvironment();
    const names = ['cp-1', 'cp-2', 'cp-3'];
    const copies = new Map(
      names.map((name) => [name, start(context, 'my-election/election.sh', { ...env, HOSTNAME: name })]),
    );
    const valuesAt = async (revision: number) => {
      const { stdout } = await etcdctl(env, 'get', '--prefix', '/', `--rev=${revision}`, '-w', 'json');
      const answer: unknown = JSON.parse(stdout);
      const [leader, work] = ['/leader', '/work'].map((key) =>
        objects(answer, 'kvs').find((pair) => atob(text(pair, 'key')) === key),
      );
      const [writtenAt, writes] = [Number(at(work, 'mod_revision') ?? 0), Number(at(work, 'version') ?? 0)];
      return { leader: atob(text(leader, 'value')), writer: atob(text(work, 'value')), writtenAt, writes };
    };
    const latest = () => valuesAt(0);
    await expect.poll(async () => (await latest()).writes, PATIENCE).toBeGreaterThan(2);
    const { writer: first } = await latest();
    // Repeated, because a leader whose request has timed out is started again.
    const writerWhileFrozen = async () => {
      copies.get(first)?.signal('SIGSTOP');
      return (await latest()).writer;
    };
    await expect.poll(writerWhileFrozen, PATIENCE).not.toBe(first);
    copies.get(first)?.signal('SIGCONT');
    await expect.poll(() => copies.get(first)?.statuses, PATIENCE).toContain(1);

    const writers = new Set<string>();
    for (let write = await latest(); write.writes > 0; write = await valuesAt(write.writtenAt - 1)) {
      expect(write.writer).toBe((await valuesAt(write.writtenAt)).leader);
      writers.add(write.writer);
    }
    expect(writers.size).toBeGreaterThan(1);
  });

  test('my-operator makes, heals and finalizes a Website, with only the rights of its Roles', async (context) => {
    const { expect } = context;
    const admin = writeKubeconfig('admin', 'default');
    const manifests = ['crd', 'dns', 'rights'].flatMap((name) => ['-f', inside(`my-operator/${name}.yaml`)]);
    expect(await runReal('kubectl', ['apply', ...manifests], admin)).toMatchObject({ exitCode: 0 });
    const websites = '/apis/example.com/v1/namespaces/default/websites';
    const deployment = '/apis/apps/v1/namespaces/default/deployments/shop';
    const service = '/api/v1/namespaces/default/services/shop';
    await expect.poll(() => list(websites), PATIENCE).toEqual([]);
    const website = { apiVersion: 'example.com/v1', kind: 'Website', metadata: { name: 'shop' } };
    const created = await send('POST', websites, { ...website, spec: { replicas: 2, text: 'Fresh: bread' } });
    const granted = await send('POST', '/api/v1/namespaces/default/serviceaccounts/operator/token', {});
    const kubeconfig = writeKubeconfig('operator', 'default', { token: text(granted, 'status', 'token') });
    start(context, 'my-operator/operator.sh', environmentWith(kubeconfig));

    const owners = () => Promise.all([deployment, service].map(async (path) => ownerOf(await send('GET', path))));
    const records = async () => at(await send('GET', '/api/v1/namespaces/dns/configmaps/records'), 'data');
    const uid = text(created, 'metadata', 'uid');
    await expect.poll(owners, PATIENCE).toEqual([uid, uid]);
    await expect.poll(records, PATIENCE).toHaveProperty('shop');
    await send('DELETE', service);
    await send('PATCH', deployment, { spec: { replicas: 5 } });
    await send('PATCH', `${deployment}/status`, { status: { replicas: 1, readyReplicas: 1 } });
    await expect.poll(owners, PATIENCE).toEqual([uid, uid]);
    const containers = [{ args: ['-text', 'Fresh: bread'] }];
    await expect
      .poll(() => send('GET', deployment), PATIENCE)
      .toMatchObject({ spec: { replicas: 2, template: { spec: { containers } } } });
    await expect
      .poll(() => list(websites), PATIENCE)
      .toMatchObject([{ status: { readyReplicas: 1, observedGeneration: 1 } }]);
    await send('DELETE', `${websites}/shop`);
    await expect.poll(() => list(websites), PATIENCE).toEqual([]);
    expect(Object.keys((await records()) ?? {})).toEqual(['mail']);
  });
});

function inside(path: string): string {
  return join(directory, path);
}

function fileWith(name: string, content: string): string {
  writeFileSync(inside(name), content);
  return inside(name);
}

/** The script ends with the test, and a failed test shows its output. */
function start(context: TestContext, path: string, env: Readonly<Record<string, string>>): RealScript {
  const script = new RealScript(inside(path), env);
  context.onTestFinished(() => script.end());
  context.onTestFailed(() => console.error(`${path} printed:\n${script.output}`));
  return script;
}

function environmentWith(kubeconfig: string): Record<string, string> {
  const folders = [dirname(unpacked('kubectl')), process.env['PATH']];
  return { ...environmentFor(kubeconfig), HOME: directory, PATH: folders.join(delimiter) };
}

function etcdEnvironment(): Record<string, string> {
  if (etcd === undefined) throw new Error('etcd has not started');
  return {
    PATH: process.env['PATH'] ?? '',
    ETCDCTL_ENDPOINTS: etcd.url,
    ETCDCTL_CACERT: fileWith('etcd-ca.crt', etcd.tls.ca),
    ETCDCTL_CERT: fileWith('etcd.crt', etcd.tls.cert),
    ETCDCTL_KEY: fileWith('etcd.key', etcd.tls.key),
  };
}

function etcdctl(env: Readonly<Record<string, string>>, ...words: string[]) {
  const patient = ['--dial-timeout=50s', '--command-timeout=50s'];
  return runReal('/usr/bin/env', ['etcdctl', ...patient, ...words], '', { env, directory });
}

/** @param user  by default, the administrator */
function writeKubeconfig(name: string, namespace: string, user?: object): string {
  const { ca, cert, key } = server.tls;
  const config = {
    clusters: [{ name, cluster: { server: server.url, 'certificate-authority-data': btoa(ca) } }],
    users: [{ name, user: user ?? { 'client-certificate-data': btoa(cert), 'client-key-data': btoa(key) } }],
    contexts: [{ name, context: { cluster: name, user: name, namespace } }],
    'current-context': name,
  };
  return fileWith(`${name}.conf`, JSON.stringify(config));
}

async function namespaceFor(name: string): Promise<[kubeconfig: string, pods: string]> {
  await send('POST', '/api/v1/namespaces', { metadata: { name } });
  return [writeKubeconfig(name, name), `/api/v1/namespaces/${name}/pods`];
}

/** @throws if the API server refuses the request */
async function send(method: string, path: string, object?: object): Promise<unknown> {
  const headers = { 'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json' };
  const answer = await ask(server.url, path, { method, headers, body: JSON.stringify(object), client: server.tls });
  if (answer.status >= 300) throw new Error(`${method} ${path}: ${answer.text}`);
  return JSON.parse(answer.text);
}

async function list(path: string) {
  return objects(await send('GET', path), 'items');
}

function ownerOf(object: unknown): string {
  return text(objects(object, 'metadata', 'ownerReferences')[0], 'uid');
}

function node(name: string, cpu: string, spec: object = {}, ready = 'True') {
  const status = { allocatable: { cpu }, conditions: [{ type: 'Ready', status: ready }] };
  return { metadata: { name, labels: { name } }, spec, status };
}

function pod(name: string, cpu: string, spec: object = {}) {
  const containers = [{ name: 'web', image: 'nginx', resources: { requests: { cpu } } }];
  return { metadata: { name }, spec: { containers, ...spec } };
}
