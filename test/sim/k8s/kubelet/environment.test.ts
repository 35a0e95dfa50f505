import { describe, expect, it } from 'vitest';
import type { Service } from '../../../../src/sim/k8s/api/types.ts';
import { readEnvFile } from '../../../../src/sim/k8s/kubelet/containers/env-file.ts';
import {
  type EnvironmentView,
  environmentObjects,
  environmentOf,
} from '../../../../src/sim/k8s/kubelet/containers/environment.ts';
import { containerOf, objectOf, podOf } from './lone-kubelet.ts';

const VIEW: EnvironmentView = {
  nodeName: 'node',
  hostIps: ['10.0.0.2', 'fd00::2'],
  podIps: ['10.244.1.2', 'fd01::2'],
  objects: new Map<string, ReturnType<typeof objectOf> | string>([
    ['configmap/app', objectOf('ConfigMap', 'app', { data: { A: 'YQ==', B: '$(A)' } })],
    ['secret/app', objectOf('Secret', 'app', { data: { A: btoa('hidden') } })],
    ['secret/gone', 'secret "gone" not found'],
    ['secret/denied', 'forbidden'],
  ]),
  services: [],
  allocatable: { cpu: '2', memory: '4Gi' },
  nodeMemoryBytes: 0,
  images: [],
  seccompDefault: false,
};

/** The variables of a pod in the namespace `shop`, or the error. */
function environment(container: object, spec: object = {}, services: readonly Service[] = []) {
  const metadata = { namespace: 'shop', uid: 'u1', labels: { app: 'x' }, annotations: { note: 'y' } };
  const pod = podOf('web', container, { serviceAccountName: 'robot', ...spec }, metadata);
  const result = environmentOf(pod, pod.spec.containers[0]!, { ...VIEW, services }, (volume, path) =>
    volume === 'v' ? { path: `/v/${path}`, text: path === 'env' ? "A='1'\n" : undefined } : undefined,
  );
  return result.ok ? Object.fromEntries(result.env.map(({ name, value }) => [name, value])) : result.error;
}

describe('the value of a variable', () => {
  const field = (fieldPath: string) => ({ fieldRef: { fieldPath } });
  const resource = (name: string, divisor?: string, containerName?: string) => ({
    resourceFieldRef: { resource: name, divisor, containerName },
  });
  const file = (volumeName: string, path: string, key: string, optional?: true) => ({
    fileKeyRef: { volumeName, path, key, optional },
  });
  const resources = { requests: { cpu: '250m' }, limits: { memory: '100Mi' } };
  const initContainers = [containerOf('init', { resources: { limits: { cpu: '1500m' } } })];

  // biome-ignore format: one line for each case
  it.each<[object, object | string]>([
    [field('metadata.name'), { V: 'web' }], [field('metadata.namespace'), { V: 'shop' }], [field('metadata.uid'), { V: 'u1' }],
    [field("metadata.labels['app']"), { V: 'x' }], [field("metadata.annotations['note']"), { V: 'y' }], [field("metadata.labels['no']"), { V: '' }],
    [field('spec.nodeName'), { V: 'node' }], [field('spec.serviceAccountName'), { V: 'robot' }],
    [field('status.hostIP'), { V: '10.0.0.2' }], [field('status.podIPs'), { V: '10.244.1.2,fd01::2' }],
    [resource('requests.cpu'), { V: '1' }], [resource('requests.cpu', '1m'), { V: '250' }], [resource('requests.memory'), { V: '0' }],
    [resource('limits.memory', '0'), { V: '104857600' }], [resource('limits.memory', '1M'), { V: '105' }],
    [resource('limits.cpu', '1m'), { V: '2000' }], [resource('limits.cpu', '1m', 'init'), { V: '1500' }],
    [resource('limits.cpu', '1', 'other'), 'container other not found'],
    [{ configMapKeyRef: { name: 'app', key: 'A' } }, { V: 'YQ==' }],
    [{ configMapKeyRef: { name: 'app', key: 'constructor' } }, "couldn't find key constructor in ConfigMap shop/app"],
    [{ configMapKeyRef: { name: 'app', key: 'C', optional: true } }, {}],
    [{ configMapKeyRef: { name: 'none', key: 'A' } }, 'configmap "none" not found'],
    [{ configMapKeyRef: { name: 'none', key: 'A', optional: true } }, {}],
    [{ secretKeyRef: { name: 'app', key: 'A' } }, { V: 'hidden' }],
    [{ secretKeyRef: { name: 'app', key: 'B' } }, "couldn't find key B in Secret shop/app"],
    [{ secretKeyRef: { name: 'gone', key: 'A', optional: true } }, {}],
    [{ secretKeyRef: { name: 'denied', key: 'A', optional: true } }, 'forbidden'],
    [file('v', 'env', 'A'), { V: '1' }], [file('v', 'env', 'B', true), {}], [file('v', 'none', 'A', true), "couldn't parse env file"],
    [file('v', 'env', 'B'), 'environment variable key "B" not found in file "/v/env"'],
    [file('w', 'env', 'A'), 'cannot find the volume "w" referenced by FileKeyRef'],
    [{}, { V: '' }],
  ])('from %j is %j', (valueFrom, expected) => {
    expect(environment({ resources, env: [{ name: 'V', valueFrom }] }, { initContainers })).toEqual(expected);
  });

  it("takes a missing limit from the pod's own resources before the node's", () => {
    const env = [{ name: 'V', valueFrom: resource('limits.cpu') }];
    expect(environment({ env }, { resources: { limits: { cpu: '1' } } })).toEqual({ V: '1' });
  });

  it('may refer only to variables before it', () => {
    const env = Object.entries({ A: '1', B: '$(A) $$(A) $(C) $A', C: undefined }).map(([name, value]) => ({
      name,
      value,
    }));
    expect(environment({ env })).toEqual({ A: '1', B: '1 $(A) $(C) $A', C: '' });
  });
});

describe('envFrom', () => {
  const [configMap, secret] = [{ configMapRef: { name: 'app' } }, { secretRef: { name: 'app' } }];

  // biome-ignore format: one line for each case
  it.each<[string, object, object | string]>([
    ['lets the last source win, and expands nothing', { envFrom: [configMap, secret] }, { A: 'hidden', B: '$(A)' }],
    ['adds the prefix', { envFrom: [{ ...secret, prefix: 'S_' }] }, { S_A: 'hidden' }],
    ['yields to env, which may refer to it', { envFrom: [secret], env: [{ name: 'A', value: '$(A)!' }] }, { A: 'hidden!' }],
    ['needs its source', { envFrom: [{ secretRef: { name: 'gone' } }] }, 'secret "gone" not found'],
    ['skips a missing source that is optional', { envFrom: [{ secretRef: { name: 'gone', optional: true } }] }, {}],
  ])('%s', (_, container, expected) => {
    expect(environment(container)).toEqual(expected);
  });

  it('and env name the objects that the kubelet must read', () => {
    const sources = [{ configMapKeyRef: { name: 'a' } }, { secretKeyRef: { name: 'b' } }, undefined];
    const pod = podOf('web', { envFrom: [configMap, secret], env: sources.map((valueFrom) => ({ valueFrom })) });
    expect(environmentObjects(pod.spec.containers[0]!)).toEqual([
      'configmap/app',
      'secret/app',
      'configmap/a',
      'secret/b',
    ]);
  });
});

describe('the variables of Services', () => {
  const service = (key: string, clusterIP?: string, ports: readonly object[] = [{ port: 80 }]) => {
    const [namespace, name = ''] = key.split('/');
    return objectOf('Service', name, { spec: { clusterIP, ports } }, { namespace }) as Service;
  };
  const hosts = (spec: object, ...services: Service[]) =>
    Object.entries(environment({}, spec, services)).flatMap(([name, value]) =>
      name.endsWith('HOST') ? `${name}=${value}` : [],
    );
  const api = service('default/kubernetes', '10.96.0.1');

  it('have the form of Docker links, and can be referred to', () => {
    const ports = [{ port: 53, protocol: 'UDP', name: 'dns-udp' }, { port: 80 }];
    const env = [{ name: 'URL', value: '$(MY_DNS_PORT)' }];
    expect(environment({ env }, {}, [service('shop/my-dns', '10.96.0.9', ports)])).toEqual({
      MY_DNS_SERVICE_HOST: '10.96.0.9',
      MY_DNS_SERVICE_PORT: '53',
      MY_DNS_SERVICE_PORT_DNS_UDP: '53',
      MY_DNS_PORT: 'udp://10.96.0.9:53',
      MY_DNS_PORT_53_UDP: 'udp://10.96.0.9:53',
      MY_DNS_PORT_53_UDP_PROTO: 'udp',
      MY_DNS_PORT_53_UDP_PORT: '53',
      MY_DNS_PORT_53_UDP_ADDR: '10.96.0.9',
      MY_DNS_PORT_80_TCP: 'tcp://10.96.0.9:80',
      MY_DNS_PORT_80_TCP_PROTO: 'tcp',
      MY_DNS_PORT_80_TCP_PORT: '80',
      MY_DNS_PORT_80_TCP_ADDR: '10.96.0.9',
      URL: 'udp://10.96.0.9:53',
    });
  });

  it("exist for the API server and for those of the pod's namespace that have a cluster IP", () => {
    const others = [service('default/a', '1'), service('lab/kubernetes', '2'), service('shop/db', '3')];
    const all = [api, ...others, service('shop/b', 'None'), service('shop/c', ''), service('shop/d')];
    expect(hosts({}, ...all)).toEqual(['KUBERNETES_SERVICE_HOST=10.96.0.1', 'DB_SERVICE_HOST=3']);
    expect(hosts({ enableServiceLinks: false }, ...all)).toEqual(['KUBERNETES_SERVICE_HOST=10.96.0.1']);
  });

  it.each([
    ['10.96.0.7', '10.96.0.7'],
    ['None', '10.96.0.1'],
  ])("prefer the namespace's own Service `kubernetes` with the cluster IP %s", (ip, host) => {
    expect(hosts({}, service('shop/kubernetes', ip), api)).toEqual([`KUBERNETES_SERVICE_HOST=${host}`]);
  });
});

// biome-ignore format: a table
it.each([
  ["# note\n\nB='2'\nA='1' # one", '1'], ["A='two\nlines'\n", 'two\nlines'], ["B='2'\n", ''], ['A= 1', ''],
  ['A=1', undefined], ["oops\nA='1'", undefined], ["A='1'\noops", '1'],
])('the env file %j gives A the value %j', (text, value) => {
  expect(readEnvFile(text, 'A')).toBe(value);
});
