/** Gives each component all its settings that are not simulated, and expects the terminal to name every one. */

import { expect, test } from 'vitest';
import { parseEtcdFlags } from '../../../../src/sim/k8s/etcd/start/flags.ts';
import type { Support } from '../../../../src/sim/lib/flags/support.ts';
import type { JsonObject } from '../../../../src/sim/lib/is-record.ts';
import { isKnownTo, KUBERNETES_VERSION } from '../../../../src/sim/lib/versions/releases.ts';
import { COMPONENT_TABLES } from '../../../rules/support/component-tables.ts';
import { openLaptop, say } from '../../../shell/laptop/transcript.ts';
import { sampleText, withSample, withVerdict } from './samples.ts';

const table = (title: string): Support => COMPONENT_TABLES[title]!;
const KUBELET = table('kubelet and KubeletConfiguration');
const ETCD = table('etcd, its configuration file and its variables');

function spellings(support: Support, isFlag: boolean) {
  return withVerdict(support, 'notSimulated').flatMap((entry) =>
    entry.names.filter((name) => name.startsWith('--') === isFlag).map((name) => ({ name, entry })),
  );
}

/** @returns what the notices name after a script has run on a machine of its own */
async function noticed(script: string): Promise<string[]> {
  const { shell, end } = openLaptop({ cluster: 'bare', seed: 1, bootSeconds: 1 });
  const output = await say(shell, `ssh cp-1 <<'END' >/dev/null 2>&1\n${script}\nEND`);
  end();
  return [...output.matchAll(/^not simulated: (.*) of \S+, /gm)].flatMap(([, names = '']) => names.split(', ')).sort();
}

const APISERVER =
  'kube-apiserver --etcd-servers=http://127.0.0.1:1 --service-account-issuer=a --service-account-key-file=a --service-account-signing-key-file=a --authorization-mode=Webhook';

test.each([
  [APISERVER, table('kube-apiserver')],
  ['kube-controller-manager', table('kube-controller-manager')],
  ['kube-scheduler', table('kube-scheduler')],
  ['kubelet', KUBELET],
  ['kube-proxy', table('kube-proxy')],
  ['etcd', ETCD],
])('flags of %s', async (command, support) => {
  // etcd reports a flag by its first name, and has lost those of the old API and the experimental ones.
  const flags = spellings(support, true).filter(
    ({ name, entry }) => name === entry.names[0] && !(support === ETCD && /v2|proxy|experimental/.test(name)),
  );
  const words = flags.map(({ name, entry }) => `'${name}=${sampleText(entry)}'`);
  expect(await noticed(`timeout 1 ${command} ${words.join(' ')}`)).toEqual(flags.map(({ name }) => name).sort());
});

test.each([
  ['kubelet', KUBELET, 'kubelet.config.k8s.io/v1beta1', 'KubeletConfiguration'],
  ['kube-proxy', table('KubeProxyConfiguration'), 'kubeproxy.config.k8s.io/v1alpha1', 'KubeProxyConfiguration'],
  [
    'kube-scheduler',
    table('KubeSchedulerConfiguration'),
    'kubescheduler.config.k8s.io/v1',
    'KubeSchedulerConfiguration',
  ],
])('fields of %s', async (program, support, apiVersion, kind) => {
  const fields = spellings(support, false);
  const file = fields.reduce<JsonObject>((all, { name, entry }) => withSample(all, name, entry), { apiVersion, kind });
  const script = `echo '${JSON.stringify(file)}' > /root/file; timeout 1 ${program} --config=/root/file`;
  expect(await noticed(script)).toEqual(fields.map(({ name }) => name).sort());
});

test('feature gates', async () => {
  const gates = withVerdict(table('Feature gates'), 'notSimulated').filter(({ names }) =>
    isKnownTo(KUBERNETES_VERSION, names[0]!),
  );
  const words = gates.map(({ names, default: usual }) => `${names[0]}=${usual !== 'true'}`);
  const wanted = gates.map(({ names }) => `feature gate ${names[0]}`).sort();
  expect(await noticed(`timeout 1 kubelet --feature-gates=${words.join()}`)).toEqual(wanted);
});

test("containerd's config.toml", async () => {
  const names = spellings(table("containerd's config.toml"), false).map(({ name }) => name);
  const lines = names.map((name) => `${name.replace('*', 'runc')} = "other"`);
  const script = `echo '${lines.join('\n')}' > /etc/containerd/config.toml; systemctl restart containerd; sleep 1`;
  expect(await noticed(script)).toEqual(names.map((name) => name.replace(/^cri\./, '')).sort());
});

test.each([
  ['ClusterConfiguration', 'init'],
  ['InitConfiguration', 'init'],
  ['JoinConfiguration', 'join'],
])("kubeadm's %s", async (kind, command) => {
  const { shell, end } = openLaptop({ cluster: 'bare', seed: 1, bootSeconds: 1 });
  for (const { name, entry } of spellings(table(`kubeadm's ${kind}`), false)) {
    const file = JSON.stringify(withSample({ apiVersion: 'kubeadm.k8s.io/v1beta4', kind }, name, entry));
    // The unknown version or the missing server ends kubeadm once it has read the file.
    const more = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: x';
    const content =
      kind === 'ClusterConfiguration' ? file.replace('{', '{"kubernetesVersion":"x",') : `${file}\n---\n${more}`;
    const output = await say(
      shell,
      `ssh cp-1 <<'END'\necho '${content}' > file; kubeadm ${command} --config file\nEND`,
    );
    expect(output).toContain(`not simulated: ${name} of kubeadm's ${kind}`);
  }
  end();
});

test('default values, and a cluster as kubeadm makes it, cause no notice', async () => {
  const flags = spellings(KUBELET, true).flatMap(({ name, entry }) =>
    entry.default === undefined ? [] : `${name}=${entry.default}`,
  );
  expect(await noticed(`timeout 1 kubelet ${flags.join(' ')}`)).toEqual([]);
  const { shell, end } = openLaptop({ cluster: 'small', seed: 1, bootSeconds: 60 });
  expect(await say(shell, ':')).toBe('');
  end();
});

test('etcd 3.5 still has the flags of the old API', () => {
  expect(parseEtcdFlags(['--enable-v2=false'], '3.5.21')).toMatchObject({ ok: true, unsimulated: [] });
  expect(parseEtcdFlags(['--enable-v2'], '3.5.21')).toMatchObject({ ok: true, unsimulated: ['--enable-v2'] });
  expect(parseEtcdFlags(['--max-learners=2'], '3.5.21')).toMatchObject({ ok: false, exitCode: 2 });
});
