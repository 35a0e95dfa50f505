import { describe, expect, test } from 'vitest';
import { type ProgramName, RETIRED_FLAGS } from '../../../src/shell/why/retired/flags.ts';
import type { Fate } from '../../../src/shell/why/retired/row.ts';
import {
  allRetired,
  describeRetired,
  retiredCalled,
  retiredFlags,
  retiredIn,
} from '../../../src/shell/why/retired/then-and-now.ts';
import { whyEnglish } from '../../../src/shell/why/words/words-en.ts';
import { whySpanish } from '../../../src/shell/why/words/words-es.ts';
import { flagTable } from '../../../src/sim/k8s/apiserver/start/flag-table.ts';
import { controllerManagerFlags } from '../../../src/sim/k8s/controllers/manager/flags.ts';
import { parseEtcdFlags } from '../../../src/sim/k8s/etcd/start/flags.ts';
import { kubeletFlags } from '../../../src/sim/k8s/kubelet/config/flags.ts';
import { proxyFlags } from '../../../src/sim/k8s/proxy/flags.ts';
import { schedulerFlags } from '../../../src/sim/k8s/scheduler/flags.ts';
import type { FlagTable } from '../../../src/sim/lib/flags/flag-table.ts';
import { KUBERNETES_VERSION } from '../../../src/sim/lib/versions/releases.ts';

const tables: Readonly<Record<Exclude<ProgramName, 'etcd'>, FlagTable>> = {
  kubelet: kubeletFlags(KUBERNETES_VERSION),
  'kube-proxy': proxyFlags,
  'kube-apiserver': flagTable,
  'kube-scheduler': schedulerFlags,
  'kube-controller-manager': controllerManagerFlags(KUBERNETES_VERSION),
};

test('every entry is described in both languages', () => {
  for (const each of allRetired) {
    const { fate, name, since } = each;
    const [english, spanish] = [describeRetired(each, whyEnglish), describeRetired(each, whySpanish)];
    expect(english, name).toMatch(/^\S.* (was|has|never) .*: \S.*[^.]\.$/);
    expect(spanish, name).toMatch(/^\S.*: \S.*[^.]\.$/);
    expect(spanish, name).not.toBe(english);
    expect(since === '', `${name} needs the moment`).toBe(fate === 'misspelt' || fate === 'abandoned');
  }
});

describe('a flag is accepted exactly if the table says that it still exists', () => {
  const stillExist: readonly Fate[] = ['deprecated', 'ignored'];
  for (const [program, table] of Object.entries(tables))
    test(program, () => {
      for (const { name: flag, fate } of RETIRED_FLAGS[program as ProgramName]) {
        const [name = '', value] = flag.slice(2).split('=');
        expect(table[name] !== undefined, flag).toBe(value !== undefined || stillExist.includes(fate));
      }
    });
  test('etcd', () => {
    for (const { name: flag } of RETIRED_FLAGS.etcd)
      expect(parseEtcdFlags([flag, 'on'])).toMatchObject({ ok: false, exitCode: 2 });
  });
});

test('finds flags in command lines and in errors', () => {
  const names = (program: string, text: string) => retiredFlags(program, text).map(({ name }) => name);
  expect(names('kubelet', 'KUBELET_KUBEADM_ARGS="--network-plugin=cni --v=2"')).toEqual(['--network-plugin']);
  expect(names('kubelet', 'err="failed to parse kubelet flag: unknown flag: --allow-privileged"')).toEqual([
    '--allow-privileged',
  ]);
  expect(names('kube-apiserver', '    - --allow-privileged=true\n    - --storage-backend=etcd2')).toEqual([
    '--storage-backend=etcd2',
  ]);
  expect(names('kube-apiserver', '--storage-backend=etcd3')).toEqual([]);
  expect(names('kube-proxy', 'KubeProxyConfiguration.Mode.ProxyMode: Invalid value: "userspace": must be')).toEqual([
    '--proxy-mode=userspace',
  ]);
  expect(names('kube-apiserver', '--enable-admission-plugins=NodeRestriction,PodSecurityPolicy')).toEqual([
    'PodSecurityPolicy',
  ]);
  expect(names('etcd', 'flag provided but not defined: -proxy')).toEqual(['--proxy']);
});

test('finds kinds, annotations and fields of objects', () => {
  const names = (object: object) => retiredIn({ metadata: { name: 'x' }, ...object } as never).map(({ name }) => name);
  const template = {
    metadata: { annotations: { 'container.seccomp.security.alpha.kubernetes.io/web': 'runtime/default' } },
    spec: { serviceAccount: 'x', volumes: [{ name: 'code', gitRepo: {} }] },
  };
  expect(names({ kind: 'Deployment', apiVersion: 'apps/v1', spec: { template } })).toEqual([
    'container.seccomp.security.alpha.kubernetes.io/',
    'spec.volumes.gitRepo',
  ]);
  expect(names({ kind: 'StorageClass', provisioner: 'kubernetes.io/aws-ebs' })).toEqual(['kubernetes.io/aws-ebs']);
  expect(names({ kind: 'Pod', spec: { containers: [{ image: 'k8s.gcr.io/heapster:v1.5.4' }] } })).toEqual([
    'Heapster',
    'k8s.gcr.io',
  ]);
  const tolerations = ['master', 'control-plane'].map((role) => ({ key: `node-role.kubernetes.io/${role}` }));
  expect(names({ kind: 'Pod', spec: { tolerations } })).toEqual([]);
  expect(names({ kind: 'Endpoints', apiVersion: 'v1' })).toEqual(['Endpoints']);
  expect(names({ kind: 'Pod', apiVersion: 'v1', spec: { serviceAccountName: 'x', serviceAccount: 'x' } })).toEqual([]);
  const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': '{"spec":{"serviceAccount":"x"}}' };
  expect(names({ kind: 'Pod', metadata: { name: 'x', annotations }, spec: { serviceAccount: 'x' } })).toEqual([
    'spec.serviceAccount',
  ]);
});

test('understands what people type', () => {
  const names = (asked: string) => retiredCalled(asked).map(({ name }) => name);
  expect(names('podsecuritypolicy')).toEqual(['PodSecurityPolicy']);
  expect(names('network-plugin=cni')).toEqual(['--network-plugin']);
  expect(names('--cloud-provider=aws')).toEqual(['--cloud-provider=aws', '--cloud-provider=aws']);
  expect(names('dashboard')).toEqual(['Kubernetes Dashboard']);
  expect(names('kubernetes-dashboard')).toEqual(['Kubernetes Dashboard']);
  expect(names('psp')).toEqual(['PodSecurityPolicy']);
  expect(names('tiller')).toEqual(['Tiller']);
  expect(names('pod')).toEqual([]);
});
