import { load } from 'js-yaml';
import { describe, expect, it } from 'vitest';
import { bootUntilReady } from '../../../src/shell/boot/booted-world.ts';
import { kubeadmFiles } from '../../../src/sim/cluster/bootstrap/files.ts';
import { addonManifests } from '../../../src/sim/cluster/bootstrap/kubeadm-objects.ts';
import { objectsOf } from '../../../src/sim/cluster/observe/objects.ts';
import { allHostsOf, controlPlaneEndpoint, hostsOf } from '../../../src/sim/cluster/spec/hosts.ts';
import { NAMED_CLUSTERS } from '../../../src/sim/cluster/spec/named-clusters.ts';
import { parseClusterSpec } from '../../../src/sim/cluster/spec/parse.ts';
import { createWorld } from '../../../src/sim/cluster/world.ts';
import type { Node } from '../../../src/sim/k8s/api/types.ts';
import { configFromKubeconfig } from '../../../src/sim/k8s/client/api-client.ts';
import { parseCertificates, verify } from '../../../src/sim/lib/certificates/certificate.ts';
import { EPOCH_MS } from '../../../src/sim/lib/units.ts';
import { yamlOf } from '../../../src/sim/lib/yaml/sorted-yaml.ts';
import { networkOf } from '../../../src/sim/linux/network/connection-routing.ts';

const { ha, small, big } = NAMED_CLUSTERS;

describe('a cluster spec', () => {
  it('determines the hosts, their IP addresses and pod CIDRs', () => {
    expect(hostsOf(small).map((host) => `${host.name} ${host.ip} ${host.podCidr}`)).toEqual([
      'laptop 192.168.56.1 ',
      'cp-1 192.168.56.11 10.244.0.0/24',
      'node-1 192.168.56.21 10.244.1.0/24',
      'node-2 192.168.56.22 10.244.2.0/24',
      'node-3 192.168.56.23 10.244.3.0/24',
    ]);
    expect(controlPlaneEndpoint(ha)).toBe('192.168.56.10:6443');
    expect(hostsOf(big).at(-1)).toMatchObject({ name: 'node-100', ip: '192.168.56.120', podCidr: '10.244.102.0/24' });
  });

  it('is parsed from YAML, with clear error messages', () => {
    const good = parseClusterSpec('workers: 2\nflags: {kube-apiserver: {v: 4}}\ncapacity: {hosts: {node-2: {cpu: 8}}}');
    expect(good.ok && hostsOf(good.spec).at(-1)?.capacity.cpu).toBe('8');
    const bad = parseClusterSpec(
      'workers: many\nnodes: 3\ncidrs: {pods: 10.0.0.0/99}\ncapacity: {worker: {cpu: lots}}',
    );
    expect(bad.ok ? [] : bad.errors).toEqual([
      'workers: must be a whole number from 0 to 5000, not "many"',
      'nodes: unknown field; known here: name, controlPlanes, workers, capacity, zones, cidrs, network, machines, kubernetesVersion, domain, latencies, flags, addons, cloud, secondCluster, images',
      'cidrs.pods: "10.0.0.0/99" is not an IPv4 network from /8 to /24 such as "10.244.0.0/16"',
      'capacity.worker.cpu: "lots" is not a positive quantity such as "4" or "8Gi"',
    ]);
    expect(parseClusterSpec('a: [').ok).toBe(false);
  });

  it('may have a second cluster, with machines and a pod network of its own', () => {
    const good = parseClusterSpec('name: east\nsecondCluster: west\nworkers: 1');
    expect(good.ok && allHostsOf(good.spec).map((host) => `${host.name} ${host.ip} ${host.podCidr}`)).toEqual([
      'laptop 192.168.56.1 ',
      'cp-1 192.168.56.11 10.244.0.0/24',
      'node-1 192.168.56.21 10.244.1.0/24',
      'west-cp-1 192.168.56.111 10.245.0.0/24',
      'west-node-1 192.168.56.121 10.245.1.0/24',
    ]);
    const bad = parseClusterSpec('name: west\nsecondCluster: west\nworkers: 80');
    expect(bad.ok ? [] : bad.errors).toEqual([
      'secondCluster: must have another name than the first one',
      'secondCluster: there are addresses for 70 workers in each, not for 80',
    ]);
  });

  it('may have two address families', () => {
    const parse = (pods: string, services = '10.96.0.0/16,fd00:10:96::/112') =>
      parseClusterSpec(`workers: 1\ncidrs: { pods: "${pods}", services: "${services}" }`);
    const good = parse('10.244.0.0/16, fd00:10:244::/56');
    expect(good.ok && hostsOf(good.spec).at(-1)).toMatchObject({
      podCidr: '10.244.1.0/24',
      ipv6: { ip: 'fd00:192:168:56::21', podCidr: 'fd00:10:244:1::/64' },
    });
    const errorsOf = (result: ReturnType<typeof parse>) => (result.ok ? [] : result.errors);
    expect(errorsOf(parse('fd00:10:244::/56'))).toEqual([
      'cidrs.pods: not simulated: a cluster whose first or only address family is IPv6; begin with an IPv4 range',
    ]);
    expect(errorsOf(parse('10.244.0.0/16,fd00:10:244::/64'))).toEqual([
      'cidrs.pods: fd00:10:244::/64 has room for 1 nodes of /64, not for 2',
    ]);
    expect(errorsOf(parse('10.244.0.0/16'))).toEqual([
      'cidrs: pods and services must both have one range, or both an IPv4 and an IPv6 range',
    ]);
  });
});

it('nodes of a cluster without a pod network stay NotReady, and have no bridge, pod routes or CNI configuration', async () => {
  const parsed = parseClusterSpec('workers: 1\nnetwork: none');
  if (!parsed.ok) throw new Error(parsed.errors.join());
  const world = createWorld(parsed.spec, 1);
  await bootUntilReady(world);
  const messages = (objectsOf(world.kernel.state, 'nodes') as Node[]).map(
    ({ status }) => status?.conditions?.find(({ type }) => type === 'Ready')?.message,
  );
  const notReady =
    'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized';
  expect(messages).toEqual([notReady, notReady]);
  expect([...networkOf(world.kernel.state, 'node-1').interfaces.keys()]).toEqual(['lo', 'eth0']);
  expect(networkOf(world.kernel.state, 'node-1').routes).toHaveLength(2);
  expect([...world.kernel.state.hosts.get('node-1')!.files.keys()].filter((path) => path.includes('net.d'))).toEqual(
    [],
  );
  expect(parseClusterSpec('network: mesh')).toMatchObject({
    ok: false,
    errors: ['network: must be one of bridge, none'],
  });
});

it('nodes get pod CIDRs of the size set in the cluster file', async () => {
  const parsed = parseClusterSpec('workers: 1\ncidrs: { nodeMask: 25 }');
  if (!parsed.ok) throw new Error(parsed.errors.join());
  const world = createWorld(parsed.spec, 1);
  await bootUntilReady(world);
  const slices = (objectsOf(world.kernel.state, 'nodes') as Node[]).map(({ metadata, spec }) => [
    metadata.name,
    spec?.podCIDR,
  ]);
  expect(slices).toEqual([
    ['cp-1', '10.244.0.0/25'],
    ['node-1', '10.244.0.128/25'],
  ]);
});

describe('the files written by kubeadm', () => {
  const files = kubeadmFiles(ha);

  it('contain the static pod manifests in the format of kubeadm', async () => {
    await expect(files.get('cp-2')?.['/etc/kubernetes/manifests/kube-apiserver.yaml']).toMatchFileSnapshot(
      'kube-apiserver.txt',
    );
    await expect(files.get('cp-2')?.['/etc/kubernetes/manifests/etcd.yaml']).toMatchFileSnapshot('etcd.txt');
    expect(files.get('node-1')?.['/etc/kubernetes/manifests/etcd.yaml']).toBeUndefined();
  });

  it('are YAML that parses back to the same value', () => {
    const value = {
      strings: [
        'true',
        'no',
        '',
        '12',
        '1.5',
        '0x1f',
        '1e3',
        'a: b',
        'a b',
        '# x',
        "it's",
        '"q"',
        '-',
        '--flag=a:b',
        '--x=y:',
        '$(NAME)',
        '*',
        '&a',
        '100m',
        'x:',
        'a\nb',
        '2026-01-01',
        '~',
        '@x',
        '192.168.1.1',
        '10.0.0.0/8',
        '::1',
        'https://1.2.3.4:6443',
        'user@host',
        '!x',
        '%x',
        '{}',
        '[a]',
        'null',
      ],
      nested: [{ b: 1, a: [[1, 2], { c: {} }] }, [], {}],
      'odd key: x': { true: null },
      number: 1.5,
      flag: false,
    };
    expect(load(yamlOf(value))).toEqual(value);
  });

  it('contain certificates signed by the cluster CAs', () => {
    const cp = files.get('cp-1') ?? {};
    const pki = (name: string) => cp[`/etc/kubernetes/pki/${name}`] ?? '';
    const check = (name: string, ca: string, host: string) =>
      verify(pki(name), { roots: pki(ca), nowMs: EPOCH_MS, name: host, usage: 'server auth' });
    expect(check('apiserver.crt', 'ca.crt', '10.96.0.1')).toBeUndefined();
    expect(check('apiserver.crt', 'ca.crt', '192.168.56.10')).toBeUndefined();
    expect(check('etcd/server.crt', 'etcd/ca.crt', '127.0.0.1')).toBeUndefined();
    expect(check('apiserver.crt', 'ca.crt', '192.168.56.12')).toContain('x509: certificate is valid for');
    const kubelet = parseCertificates(cp['/var/lib/kubelet/pki/kubelet-client-current.pem'] ?? '')[0];
    expect(kubelet?.subject).toEqual({ cn: 'system:node:cp-1', o: ['system:nodes'] });
  });

  it('contain kubeconfigs that clients can read', () => {
    const config = configFromKubeconfig(files.get('laptop')?.['/root/.kube/config'], 'config', 'kubectl');
    expect(config.ok && config.config.server).toBe('192.168.56.10:6443');
    expect(config.ok && parseCertificates(config.config.tls.certificate ?? '')[0]?.subject.o).toEqual([
      'kubeadm:cluster-admins',
    ]);
    expect(load(files.get('node-1')?.['/var/lib/kubelet/config.yaml'] ?? '')).toMatchObject({
      clusterDNS: ['10.96.0.10'],
    });
  });

  it('come with the add-ons and their RBAC objects', () => {
    const names = addonManifests(small).map((object) => `${object.kind} ${object.metadata.name}`);
    expect(names).toContain('DaemonSet kube-proxy');
    expect(names).toContain('Service kube-dns');
    expect(names).toContain('ClusterRoleBinding kubeadm:cluster-admins');
    expect(new Set(names.map((name, i) => name + (addonManifests(small)[i]?.metadata.namespace ?? ''))).size).toBe(
      names.length,
    );
  });
});
