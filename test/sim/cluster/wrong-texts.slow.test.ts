/** Invalid text from users must not crash the simulation, nor a simulated program through a bug of ours. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ask } from '../../../src/host/dev/fuzz/random-requests.ts';
import type { World } from '../../../src/sim/cluster/world.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';

const SECOND = 1_000_000;

const cluster = createWorld(NAMED_CLUSTERS.single, 1);
cluster.advance(60 * SECOND);

const wrong = fc.oneof(
  fc.constantFrom(
    '', ' ', '10.96.0.999', '8080', '256.1.1.1', '1.2.3', '::1', '[::1]', '[', 'localhost:web', '1.2.3.4:99999', ':80', 'a:b:c', '1.2.3.4/99', 'fd00::/64',
    'https://', 'https://10.96.0.999/', '%zz', '-1', '0', 'NaN', '1e999', '9'.repeat(40),
    '9'.repeat(400), '99999999999h', '-5s', '9Ei', '1.5.2', '(', '[a-', '*', '\\', '{', '}', '"', "'",
    '$(', '`', '%999999999s', '%.200f', '\0', '💥', '\ud800', '__proto__', 'constructor', 'null', 'true', '- x', 'a: b: c', '\t', '(('.repeat(2_000),
  ), // biome-ignore format: a list of texts reads best as running text
  fc.string({ maxLength: 12 }),
);

const MANIFESTS = '/etc/kubernetes/manifests';

/** Files that users edit, with the values they might mistype. */
const FILES: readonly (readonly [host: string, path: string, written: RegExp, restarts: string])[] = [
  ['node-1', '/etc/kubernetes/kubelet.conf', /192\.168\.56\.\d+|6443/, 'kubelet'],
  ['node-1', '/var/lib/kubelet/config.yaml', /10\.96\.0\.10|cluster\.local|\b\d+[sm]\b|\btrue\b/, 'kubelet'],
  ['node-1', '/etc/resolv.conf', /192\.168\.56\.1|trust-ad/, 'kubelet'],
  ['node-1', '/etc/cni/net.d/10-bridge.conflist', /.+/, 'containerd'],
  ['laptop', '/etc/hosts', /\d+\.\d+\.\d+\.\d+/, 'dnsmasq'],
  ['cp-1', `${MANIFESTS}/kube-apiserver.yaml`, /https:\/\/127\.0\.0\.1:2379|10\.96\.0\.0\/\d+|=6443/, 'kubelet'],
  ['cp-1', `${MANIFESTS}/etcd.yaml`, /https:\/\/192\.168\.56\.\d+:2380|=cp-1\b/, 'kubelet'],
  ['cp-1', `${MANIFESTS}/kube-controller-manager.yaml`, /10\.\d+\.0\.0\/\d+|cpu: \d+m/, 'kubelet'],
];

const COMMANDS: readonly ((text: string) => readonly string[])[] = [
  (text) => ['wget', '-O-', '-T', '1', `http://${text}`],
  (text) => ['wget', '-O-', '-T', text, 'http://10.96.0.1'],
  (text) => ['nc', '-w', '1', text, '80'],
  (text) => ['nc', '-w', '1', '10.96.0.1', text],
  (text) => ['nslookup', text],
  (text) => ['ping', '-c', '1', text],
  (text) => ['sh', '-c', text],
  (text) => ['sh', '-c', `x=1; echo \${x%${text}} $((${text})) | grep "${text}"`],
  (text) => ['printf', text, text],
  (text) => ['seq', text, text],
  (text) => ['sleep', text],
  (text) => ['head', '-n', text, '/etc/hosts'],
];

describe('invalid text', () => {
  it('in a file: the program that reads it reports the error or ignores it', () => {
    fc.assert(
      fc.property(fc.constantFrom(...FILES), wrong, ([host, path, written, restarts], text) => {
        const world = cluster.fork();
        const content = world.kernel.state.hosts.get(host)?.files.get(path)?.content ?? '';
        world.inject({ type: 'write-file', host, path, content: content.replace(written, () => text) });
        world.inject({ type: 'signal', process: `${host}/${restarts}`, signal: 'SIGKILL' });
        world.advance(15 * SECOND);
        expect(world.crashes).toEqual([]);
      }),
      { numRuns: 20, seed: 1 },
    );
  });

  it('in a container command: only that container fails', () => {
    fc.assert(
      fc.property(fc.constantFrom(...COMMANDS), wrong, (command, text) => {
        const world = cluster.fork();
        const containers = [{ name: 'c', image: 'busybox:1.36', command: command(text) }];
        const body = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'p' }, spec: { containers } };
        ask(world, { method: 'POST', path: '/api/v1/namespaces/default/pods', body });
        world.advance(8 * SECOND);
        expect(world.crashes).toEqual([]);
      }),
      { numRuns: 30, seed: 1 },
    );
  });

  it('in an address: requests and traces return an error', () => {
    fc.assert(
      fc.property(wrong, fc.integer({ min: -1, max: 70_000 }), (text, port) => {
        const world = cluster;
        world.inject({ type: 'packet', host: 'laptop', to: text, port, protocol: 'tcp' });
        world.inject({ type: 'request', host: 'cp-1', address: `${text}:${port}`, body: undefined, timeoutMs: 100 });
        world.inject({ type: 'request', host: 'cp-1', address: text, body: undefined, timeoutMs: 100 });
        world.advance(SECOND / 5);
        expect(world.crashes).toEqual([]);
      }),
      { numRuns: 100, seed: 1 },
    );
  });
});

describe('a component that throws an exception', () => {
  /** Makes the scheduler's clock throw after a while. */
  const breakScheduler = (world: World) => {
    const { io } = world.kernel;
    const { wallMs } = io;
    io.wallMs = () => {
      if (io.self === 'cp-1/kube-scheduler' && io.now > 62 * SECOND && io.now < 64 * SECOND) throw new Error('planted');
      return wallMs();
    };
  };

  it('is restarted by its kubelet while the cluster keeps running, reproducibly', () => {
    const [one, two] = [cluster.fork(60 * SECOND), cluster.fork(60 * SECOND)];
    for (const world of [one, two]) {
      breakScheduler(world);
      world.advance(40 * SECOND);
    }
    expect(one.crashes[0]).toMatchObject({ process: expect.stringContaining('kube-scheduler') });
    expect(one.crashes[0]?.error).toContain('planted');
    expect([...one.kernel.state.processes.keys()].filter((id) => id.includes('kube-scheduler'))).not.toEqual([]);
    expect(one.hashState()).toBe(two.hashState());
  });
});
