import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runWords } from '../../../../src/host/cli/main.ts';
import { clusterFor } from '../../../../src/host/library/cluster-for.ts';
import { createCluster } from '../../../../src/host/library/create-cluster.lazy.ts';
import { createNodePlatform } from '../../../../src/host/nodejs/platform.ts';
import { enter } from '../../../../src/lessons/start/prepare.ts';
import { bootedWorld } from '../../../../src/shell/boot/booted-world.ts';
import { openSession } from '../../../../src/shell/laptop/sessions/open-session.ts';
import { copyCluster } from '../../../../src/sim/cluster/copy/copy-cluster.ts';
import { isTrue, objectsOf } from '../../../../src/sim/cluster/observe/objects.ts';
import { NAMED_CLUSTERS, type World } from '../../../../src/sim/cluster/world.ts';
import type { KubeObject, Node, Pod } from '../../../../src/sim/k8s/api/types.ts';
import { CLOUD_OBJECTS, listOf, NODES, PASSWORD } from './cloud-dump.ts';

const directory = mkdtempSync(join(tmpdir(), 'k8sd-copy-'));
afterAll(() => rmSync(directory, { recursive: true }));

async function open(dump: string): Promise<{ world: World; notice: string }> {
  const copy = copyCluster(dump);
  if (!copy.ok) throw new Error(copy.errors.join());
  return { world: await bootedWorld(copy.spec, 1), notice: copy.notice };
}

async function run(world: World, script: string): Promise<string> {
  const { stdout, stderr } = await enter(world).shell.runScript(script);
  expect(world.crashes).toEqual([]);
  return stdout + stderr;
}

/** What must be the same in a cluster and in its copy. */
function identities(objects: readonly KubeObject[]): string[] {
  const pods = objects.filter((object): object is Pod => object.kind === 'Pod');
  return pods
    .map(
      (pod) =>
        `${pod.metadata.name} ${pod.metadata.uid} ${pod.spec.nodeName} ${pod.status?.podIP} ${isTrue(pod, 'Ready')}`,
    )
    .sort();
}

const podsOf = (world: World, namespace?: string) => identities(objectsOf(world.kernel.state, 'pods', namespace));

describe('the copy of a managed cluster', () => {
  let world: World;
  let notice: string;
  beforeAll(async () => {
    ({ world, notice } = await open(listOf(CLOUD_OBJECTS)));
  }, 60_000);

  it('keeps every pod with its uid, node, address and readiness, also minutes later', () => {
    const later = world.fork();
    later.advance(200_000_000);
    expect(podsOf(world)).toEqual(identities(CLOUD_OBJECTS));
    expect(podsOf(later)).toEqual(identities(CLOUD_OBJECTS));
  });

  it('has only the nodes of the dump, with their labels, taints and resources', () => {
    const nodes = objectsOf(world.kernel.state, 'nodes') as Node[];
    expect(nodes).toHaveLength(NODES.length);
    for (const { metadata, spec, status } of CLOUD_OBJECTS.filter((each): each is Node => each.kind === 'Node')) {
      const copy = nodes.find((node) => node.metadata.uid === metadata.uid);
      expect(copy?.spec?.taints).toEqual(spec?.taints);
      expect(copy).toMatchObject({
        metadata: { labels: metadata.labels },
        status: {
          // The kubelet reports the dump's 20959212Ki as a plain number.
          capacity: { ...status?.capacity, 'ephemeral-storage': '21462233088' },
          allocatable: status?.allocatable,
          daemonEndpoints: { kubeletEndpoint: { Port: 10_250 } },
        },
      });
    }
  });

  it('says what stands in and what is left out', () => {
    expect(notice).toMatch(/Unknown images run a stand-in: .*registry.corp.example\/shop\/api/);
    expect(notice).toContain('Programs that fail without their data run a stand-in: python.');
    expect(notice).toMatch(/Webhooks without a program .*: iam-for-pods.amazonaws.com/);
    expect(notice).toContain('ResourceClass (resource.k8s.io/v1alpha1)');
    expect(notice).not.toContain('not in the copy');
  });

  it("has no Secret's value anywhere, not even in a saved session", async () => {
    const saved = JSON.stringify(world.save());
    expect([PASSWORD, btoa(PASSWORD)].filter((value) => saved.includes(value))).toEqual([]);
    const secret = "kubectl get secret db -n shop -o jsonpath='{.metadata.annotations} {.data.password}'";
    expect(await run(world.fork(), secret)).toBe(`{"owner":"payments"} ${btoa('left-out')}`);
  });

  it('serves its Services by name, its custom resources, and knows which addresses and ports are taken', async () => {
    const output = await run(
      world.fork(),
      `kubectl run client -n shop --image=busybox --restart=Never --rm -qi -- sh -c 'wget -qO- api; wget -qO- web'
      kubectl get certificates -A -o name
      kubectl create service clusterip a --tcp=80 --clusterip=172.20.88.7
      kubectl create service nodeport b --tcp=80 --node-port=31080
      kubectl logs -n shop deployment/worker`,
    );
    for (const text of [
      'A stand-in answers for api-',
      'Welcome to nginx',
      'certificate.cert-manager.io/web',
      'exits with status 3',
    ])
      expect(output).toContain(text);
    expect(output).toMatch(/IP is already allocated[\s\S]*port is already allocated/);
  });

  it('drains a node, but a pod stays in the zone of its volume; a rewind brings the pods back', async () => {
    const drained = world.fork();
    const output = await run(
      drained,
      `kubectl drain ${NODES[1]} --ignore-daemonsets; sleep 20; kubectl get pods -n shop`,
    );
    expect(output.match(/^api-\S+ +1\/1/gm)).toHaveLength(2);
    expect(output).toMatch(/^db-0 +0\/1 +Pending/m);
    drained.rewind(world.now);
    expect(podsOf(drained)).toEqual(podsOf(world));
  });

  it('upgrades its control plane', async () => {
    const output = await run(
      world.fork(),
      `ssh cp-1 'sed -i s/1.35/1.36/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-mark unhold kubeadm
        apt-get install -y kubeadm=1.36.2-1.1; kubeadm upgrade apply v1.36.2 -y'; kubectl version`,
    );
    expect(output).toMatch(/SUCCESS[\s\S]*Server Version: v1.36.2/);
  });

  it.each([
    ['the same version', {}],
    ['another version that replays it in the same way', { simulator: 'other' }],
    ['another version, from its image', { simulator: 'other', hash: 'other' }],
  ])('is saved, and opened by %s', async (_, change) => {
    const opened = await openSession({ ...JSON.parse(JSON.stringify(world.save())), ...change });
    expect(opened.continued?.lost).toEqual('hash' in change ? [] : undefined);
    opened.world.advance(20_000_000);
    expect(podsOf(opened.world)).toEqual(podsOf(world));
  });
});

describe('the copy of a kubeadm cluster', () => {
  let original: World;
  beforeAll(async () => {
    original = await bootedWorld(NAMED_CLUSTERS.single, 1);
    await run(
      original,
      'kubectl create deployment web --image=nginx --replicas=2; kubectl create deployment bad --image=nginx:nope; sleep 20',
    );
  }, 60_000);

  it.each([
    'kubectl get all,nodes,configmaps,controllerrevisions -A -o yaml',
    'kubectl get deployments -n default -o json; kubectl get pods -A -o json',
  ])('keeps all pods of: %s', async (command) => {
    const { world } = await open(await run(original, command));
    world.advance(60_000_000);
    expect(podsOf(world)).toEqual(podsOf(original));
    await run(world, 'kubectl delete pods -l app=web; sleep 10');
    expect(podsOf(world, 'default').filter((line) => /^web.*true$/.test(line))).toHaveLength(2);
  });
});

describe('a dump', () => {
  const fileWith = (content: string | Uint8Array) => {
    writeFileSync(join(directory, 'dump.yaml'), content);
    return join(directory, 'dump.yaml');
  };

  it('keeps a node down that was not ready, and `schedule` explains one of its pods', async () => {
    const node = (name: string, status: string) => ({
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name },
      status: { conditions: [{ type: 'Ready', status }] },
    });
    const spec = { nodeName: 'down', containers: [{ name: 'web', image: 'nginx' }] };
    const file = fileWith(
      listOf([
        node('down', 'Unknown'),
        node('up', 'True'),
        { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec },
      ]),
    );
    const printed = { stdout: '', stderr: '' };
    const to = (stream: keyof typeof printed) => ({
      isTTY: false,
      write(text: string) {
        printed[stream] += text;
      },
    });
    const context = {
      platform: createNodePlatform({}),
      environment: {},
      stdin: { isTTY: false },
      stdout: to('stdout'),
      stderr: to('stderr'),
    };
    expect(await runWords(['schedule', '--cluster', file, 'default/web'], context)).toBe(0);
    expect(printed.stdout).toMatch(/^default\/web: to up\n[\s\S]*^down +✗ TaintToleration/m);
    expect(printed.stderr).toContain('Nodes that were not ready are switched off: down.');
  });

  it('opens in the library, also as UTF-16, with Secrets if they are asked for', async () => {
    const dump = `\ufeffapiVersion: v1\nkind: Secret\nmetadata: {name: s}\ndata: {key: ${btoa(PASSWORD)}}\n---\napiVersion: v1\nkind: Pod\nmetadata: {name: p}\n`;
    const cluster = await createCluster({ cluster: fileWith(Buffer.from(dump, 'utf16le')), withSecrets: true });
    expect(cluster.get('secret/s')).toMatchObject({ data: { key: btoa(PASSWORD) } });
    expect(cluster.notice).toContain('Invalid objects are left out: Pod p (spec.containers: Required value)');
    await cluster.close();
  });

  it.each([
    ['apiVersion: v1\nitems: []\nkind: List\n', 'the list has no objects'],
    [
      'apiVersion: v1\nitems:\n- apiVersion: v1\n  kind: Pod\nkind: List\n',
      'object 1 has no apiVersion, kind or metadata.name',
    ],
    [`apiVersion: v1\ndata: {key: "${PASSWORD}\n`, 'not YAML or JSON'],
    [`{"apiVersion": "v1", "data": ${PASSWORD}}`, 'not YAML or JSON'],
    ['apiVersion: v1\nkind: Node\nmetadata: {name: laptop}\n', 'rename that node'],
  ])('is refused in one sentence that quotes no value: %j', (content, words) => {
    const problem = clusterFor(fileWith(content));
    expect(problem).toContain(words);
    expect(problem).not.toMatch(/\n|correct/);
  });
});
