import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, describe, expect, expectTypeOf, it } from 'vitest';
import type * as api from '../../../src/host/library/api.ts';
import { createCluster } from '../../../src/host/library/index.ts';
import type { ClusterSpec, Fault, NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';
import type { OwnImage } from '../../../src/sim/k8s/api/protocols/own-image.ts';

const cluster = await createCluster({ images: { 'registry.example/job': { exits: { code: 3 } } } });
const clean = cluster.snapshot();
beforeEach(() => cluster.restore(clean));
afterAll(() => cluster.close());

const configMap = (name: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { a: 'b' } });
const podOf = (image: string, namespace?: string) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', namespace, labels: { app: 'web' } },
  spec: { restartPolicy: 'Never', containers: [{ name: 'web', image }] },
});
const WIDGETS = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets, shortNames: [wg]}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
---
{apiVersion: example.com/v1, kind: Widget, metadata: {name: one}}
`;
const passedMs = (of = cluster) => of.now.getTime() - clean.takenAt.getTime();
const isReady = (node: string) =>
  cluster
    .get(`node/${node}`)
    ?.status.conditions.some(({ type, status }: Record<string, string>) => type === 'Ready' && status === 'True');

it('the public types name all faults, clusters and fields', () => {
  type Inner = 'exactCapacity' | 'startMs' | 'hostPrefix' | 'copy';
  expectTypeOf<api.Fault>().toExtend<Fault>();
  expectTypeOf<Fault>().toExtend<api.Fault>();
  expectTypeOf<api.ClusterName>().toEqualTypeOf<keyof typeof NAMED_CLUSTERS>();
  expectTypeOf<keyof api.Image>().toEqualTypeOf<keyof OwnImage>();
  expectTypeOf<keyof api.ClusterFields>().toEqualTypeOf<Exclude<keyof ClusterSpec, Inner>>();
});

describe('createCluster', () => {
  it('takes the fields of a cluster, or a file with them', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'k8sd-library-'));
    writeFileSync(join(folder, 'cluster.yaml'), 'workers: 1');
    for (const given of [{ workers: 1 }, join(folder, 'cluster.yaml')]) {
      const own = await createCluster({ cluster: given, seed: 2 });
      expect(own.list('nodes').map(({ metadata }) => metadata.name)).toEqual(['cp-1', 'node-1']);
      expect(() => own.restore(clean)).toThrow('the snapshot is of a cluster with other options');
    }
    rmSync(folder, { recursive: true });
  });

  it('runs the images that the test describes', async () => {
    await cluster.apply(podOf('registry.example/job:1'));
    const ended = await cluster.until(() => cluster.get('pod/web')?.status.containerStatuses?.[0].state.terminated);
    expect(ended.exitCode).toBe(3);
  });

  it.each([
    ['small', "createCluster takes options such as { cluster: 'small' }, not 'small'."],
    [{ sead: 1 }, "createCluster has no option 'sead', did you mean seed?"],
    [{ seed: 1.5 }, 'createCluster: seed must be a whole number, not 1.5.'],
    [{ cluster: 'smal' }, 'there is no cluster and no file "smal", did you mean small?'],
    [{ cluster: 3 }, 'cluster must be a name, the path of a file or an object, not 3.'],
    [{ cluster: { workers: -1 } }, /^createCluster: workers/],
    [{ images: { shop: { readyAfter: 'soon' } } }, /^createCluster: images.*readyAfter/],
    [{ cluster: new URL('file:///c.yaml') }, 'the path of a file or an object, not the URL file:///c.yaml.'],
    [{ images: new Map() }, "images must be an object such as { 'shop:1.2': {} }, not Map(0) {}."],
    [{ withSecrets: 'yes' }, "withSecrets must be true or false, not 'yes'."],
    [{ timers: {} }, 'timers must be vi, jest'],
  ])('explains what is wrong with %j', async (options, message) => {
    await expect(createCluster(options as api.ClusterOptions)).rejects.toThrow(message);
  });
});

it.each([
  ['get', ['pod/web', { namespace: 'shop' }], "get: { namespace: 'shop' } is not the name of a namespace"],
  ['list', ['pods', 'app=web'], "list: 'app=web' is not the name of a namespace"],
  ['list', ['pods', null], 'list: null is not the name of a namespace'],
  ['list', ['pods', 'default', { app: 'web' }], "list takes a label selector as text, such as 'app=web', not {"],
  ['list', ['pod/web'], "list takes a kind, as in list('pods', 'default', 'app=web'), not 'pod/web'."],
  ['apply', [configMap('a'), 'shop'], "apply takes options such as { namespace: 'shop' }, not 'shop'."],
  ['apply', [configMap('a'), { ns: 'shop' }], "apply has no option 'ns'; it has namespace, serverSide."],
  ['apply', [configMap('a'), { namespace: 3 }], 'apply: 3 is not the name of a namespace'],
  ['apply', ['./manifests/'], 'apply takes YAML text or objects, not a path'],
  ['apply', [Promise.resolve('')], 'apply takes YAML text or objects, not Promise'],
  ['run', ['true', '5s'], "run takes options such as { timeout: '5m' }, not '5s'."],
  ['run', ['cat', { input: 'a' }], "run has no option 'input'; it has stdin, timeout."],
  ['run', ['cat', { stdin: Buffer.from('a') }], 'run: stdin must be text, not <Buffer 61>.'],
] as const)('%s refuses %j instead of ignoring a part', async (method, given, message) => {
  await expect(async () => Reflect.apply(cluster[method], cluster, given)).rejects.toThrow(message);
});

describe('apply', () => {
  it('takes a namespace with its first pod, and a definition with its first object', async () => {
    await cluster.apply([{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } }, podOf('nginx', 'shop')]);
    await cluster.apply(WIDGETS, { namespace: 'shop' });
    expect(cluster.get('pod/web', 'shop')?.metadata.namespace).toBe('shop');
    for (const kind of ['Widget', 'wg', 'widgets.example.com', 'widgets.v1.example.com'])
      expect(cluster.list(kind, 'shop')).toHaveLength(1);
    expect(cluster.get('widget/one')).toBeUndefined();
  });

  it('rejects with the message of the API server, and applies the other objects', async () => {
    await expect(cluster.apply([configMap('Bad'), configMap('good')])).rejects.toThrow(
      'apply: The ConfigMap "Bad" is invalid: metadata.name: Invalid value: "Bad"',
    );
    expect(cluster.get('cm/good')).toBeDefined();
  });

  it.each([
    [configMap('Bad'), 422, 'Invalid'],
    [podOf('nginx', 'nowhere'), 404, 'NotFound'],
    [{ ...configMap('typo'), date: {} }, 400, 'BadRequest'],
  ])('gives the code and the reason of a refusal', async (object, code, reason) => {
    await expect(cluster.apply(object)).rejects.toMatchObject({ code, reason });
  });

  it('gives the Status of the first of several refusals, and none for an error of kubectl itself', async () => {
    await cluster.run('kubectl create configmap owned --from-literal=a=1');
    const conflicting = { ...configMap('owned'), data: { a: '2' } };
    const applying = cluster.apply([conflicting, configMap('Bad')], { serverSide: true });
    await expect(applying).rejects.toMatchObject({ code: 409, reason: 'Conflict' });
    await expect(cluster.apply({ ...configMap('a'), kind: 'Unknown' })).rejects.not.toHaveProperty('code');
  });

  it("explains a field that a client's model has renamed", async () => {
    const spec = { limits: [{ type: 'Container', _default: { cpu: '1' } }] };
    const model = { apiVersion: 'v1', kind: 'LimitRange', metadata: { name: 'limits' }, spec };
    await expect(cluster.apply(model)).rejects.toThrow("apply takes the API's JSON");
  });

  it('rejects a definition whose kind is taken, and get still finds the older one', async () => {
    await cluster.apply(WIDGETS);
    await expect(cluster.apply(WIDGETS.replaceAll('widgets', 'gadgets'))).rejects.toThrow(
      /^apply: the CustomResourceDefinition gadgets.example.com is not served: ".*" is already in use.$/,
    );
    expect(cluster.get('widget/one')).toBeDefined();
  });

  it('takes on the server what is too large for an annotation', async () => {
    const large = WIDGETS.replace('{type: object}', `{type: object, description: ${'x'.repeat(270_000)}}`);
    await expect(cluster.apply(large)).rejects.toThrow('Too long');
    await cluster.apply(large, { serverSide: true });
    expect(cluster.get('widget/one')).toBeDefined();
  });

  it('returns warnings', async () => {
    await cluster.run('kubectl label namespace default pod-security.kubernetes.io/warn=restricted');
    const { warnings } = await cluster.apply(podOf('nginx'));
    expect(warnings).toEqual([expect.stringMatching(/^would violate PodSecurity "restricted:latest"/)]);
  });

  it('refuses what is no manifest', async () => {
    await expect(cluster.apply('deploy/app.yaml')).rejects.toThrow('not a path');
    await expect(cluster.apply([configMap('a'), undefined as never])).rejects.toThrow('objects, not undefined.');
    await expect(cluster.apply('')).rejects.toThrow('no objects passed to apply');
  });
});

describe('get and list', () => {
  it('return what kubectl prints, frozen', async () => {
    await cluster.apply(WIDGETS);
    await cluster.run('kubectl create secret generic key --from-literal=a=b');
    for (const target of ['node/cp-1', 'service/kubernetes', 'secret/key', 'widget/one']) {
      const { stdout } = await cluster.run(`kubectl get ${target} -o json`);
      expect(cluster.get(target)).toStrictEqual(JSON.parse(stdout));
    }
    expect(() => cluster.get('node/cp-1')?.status.conditions.pop()).toThrow(TypeError);
  });

  it('select by namespace and labels', () => {
    expect(cluster.get('service/kubernetes', '')).toBeDefined();
    expect(cluster.list('pods', 'default')).toEqual([]);
    expect(cluster.list('pods', undefined, 'k8s-app in (kube-dns)')).toHaveLength(2);
  });

  it('explain wrong arguments', () => {
    expect(() => cluster.get('web')).toThrow("as in get('deployment/web', 'default'), not 'web'.");
    expect(() => cluster.list('deploymnts')).toThrow("no kind 'deploymnts', did you mean deployments?");
    expect(() => cluster.list('pods', 'default', 'a in')).toThrow("'a in' is not a label selector");
  });
});

describe('time', () => {
  it('passes exactly as far as advance says, also for calls at the same time', async () => {
    await cluster.advance(1_500);
    await Promise.all([cluster.advance('2s'), cluster.run('sleep 3'), cluster.advance('1s')]);
    expect(passedMs()).toBe(4_500);
    await expect(cluster.advance('5')).rejects.toThrow("advance: '5' is not a duration");
    await expect(cluster.advance(-1)).rejects.toThrow('advance: -1 is not a duration');
  });

  it('does not pass for a condition that holds', async () => {
    expect(await cluster.until(() => 'yes')).toBe('yes');
    expect(passedMs()).toBe(0);
  });

  it('until says what it waited for and how long', async () => {
    await expect(cluster.until(() => cluster.list('jobs').length, '2s')).rejects.toThrow(
      /^until: waited 2s of the cluster's time for \(\) => cluster.list\(.jobs.\).length; the condition still returns 0.$/,
    );
    expect(passedMs()).toBe(2_000);
    await expect(cluster.until(() => false, 0, 'a miracle')).rejects.toThrow('for a miracle;');
  });

  it('until takes a condition that uses the cluster, and passes on its errors', async () => {
    await cluster.apply(podOf('nginx'));
    await cluster.until(async () => (await cluster.run('kubectl get pods')).stdout.includes('Running'));
    await expect(cluster.until(() => JSON.parse('{'))).rejects.toThrow(SyntaxError);
  });

  it('until lets time pass for a promise that needs it, up to its timeout', async () => {
    await expect(cluster.until(() => new Promise(() => {}), '2s')).rejects.toThrow('its promise is still pending.');
    expect(passedMs()).toBe(2_000);
  });

  it('run returns the result of a failed script, and interrupts one that does not end', async () => {
    const result = await cluster.run('cat; echo no >&2; exit 3', { stdin: 'in' });
    expect(result).toEqual({ stdout: 'in', stderr: 'no\n', exitCode: 3 });
    await expect(cluster.run('kubectl get nodes -w', { timeout: '3s' })).rejects.toThrow(
      /has not ended after 3s of the cluster's time.*Its last output:\nNAME/,
    );
  });
});

describe('faults', () => {
  it('act until they are healed', async () => {
    const outage = cluster.fault({ kind: 'power', host: 'node-1' });
    cluster.fault({ kind: 'cut', from: 'node-2', to: 'cp-1' });
    await cluster.until(() => !isReady('node-1') && !isReady('node-2'), '2m');
    cluster.heal(outage);
    await cluster.until(() => isReady('node-1'));
    expect(isReady('node-2')).toBe(false);
    cluster.heal();
    await cluster.until(() => isReady('node-2'));
  });

  it.each([
    [{ kind: 'powr' }, /^fault: kind: must be one of .*, did you mean power\?$/],
    [{ kind: 'power' }, 'fault: host: is missing.'],
    [{ kind: 'power', host: 'node-9' }, 'fault: cannot inject power node-9: no machine is called node-9.'],
    [{ kind: 'loss', from: 'cp-1', to: 'node-1', share: 2 }, 'fault: share: must be a number from 0 to 1.'],
  ])('%j is refused', (fault, message) => {
    expect(() => cluster.fault(fault as api.Fault)).toThrow(message);
  });

  it('cannot be healed before they happen', () => {
    expect(() => cluster.heal({ kind: 'power', host: 'node-1' })).toThrow('power node-1 is not an active fault');
  });
});

describe('copies', () => {
  it('restore undoes objects, files and faults, and the same steps give the same result again', async () => {
    const play = async () => {
      expect((await cluster.run('test ! -e notes && echo a >notes')).exitCode).toBe(0);
      cluster.fault({ kind: 'power', host: 'node-1' });
      await cluster.apply(podOf('nginx'));
      await cluster.advance('5s');
      return cluster.list('pods');
    };
    const first = await play();
    cluster.restore(clean);
    expect([cluster.get('pod/web'), passedMs()]).toEqual([undefined, 0]);
    expect(await play()).toEqual(first);
  });

  it('the shell can still rewind', async () => {
    await cluster.run('sleep 2; kubectl create configmap late; sleep 1; rewind 2s');
    expect([cluster.get('cm/late'), Math.floor(passedMs() / 1_000)]).toEqual([undefined, 1]);
  });

  it('restore refuses while time passes', async () => {
    const advancing = cluster.advance('1s');
    expect(() => cluster.restore(clean)).toThrow('await it first');
    await advancing;
    expect(() => cluster.restore({ takenAt: new Date() })).toThrow('restore takes the result of snapshot()');
  });

  it('a fork is independent, and closing it ends its calls', async () => {
    const other = cluster.fork();
    await other.apply(configMap('mine'));
    expect([cluster.get('cm/mine'), passedMs()]).toEqual([undefined, 0]);
    const calls = [other.advance('1d'), other.run('sleep 500'), other.until(() => false, '1d')];
    const ended = Promise.all(calls.map((call) => expect(call).rejects.toThrow('the cluster is closed.')));
    await other.close();
    await ended;
    expect(() => other.kubeconfig).toThrow('kubeconfig: the cluster is closed.');
  });
});

it('is closed by `await using`', async () => {
  const fork = cluster.fork();
  {
    await using _closed = fork;
  }
  await expect(fork.advance('1s')).rejects.toThrow('the cluster is closed');
});

it('has types that accept the fields of a cluster file, and no others', () => {
  expectTypeOf({ machines: 'ready' as const, addons: { metricsServer: true } }).toExtend<api.ClusterFields>();
  expectTypeOf({ addons: { metricServer: true } }).not.toExtend<api.ClusterFields>();
});

it("a new cluster's add-ons answer at once", async () => {
  const addons = { calico: true, ingressNginx: true, metallb: true, localPath: true };
  const own = await createCluster({ cluster: { workers: 3, network: 'none', addons } });
  const created = await own.run("kubectl create ingress web --class=nginx --rule='shop.example/=web:80'");
  expect(created).toMatchObject({ stderr: '', exitCode: 0 });
  await own.close();
});
