/** The configuration and the log of a component, read from a machine that the test makes up. */
import { expect, test } from 'vitest';
import { configTabOf } from '../../../../src/ui/pictures/xray/config.ts';
import { lastLogOf, podLogOf } from '../../../../src/ui/pictures/xray/log.ts';

const MANIFEST = '/etc/kubernetes/manifests/etcd.yaml';
const UNIT = '/usr/lib/systemd/system/etcd.service';

/** @param args  of the running process, which sees each file as `in the container` */
function configOf(texts: Readonly<Record<string, string>>, args?: readonly string[]) {
  const files = new Map(Object.entries(texts).map(([path, content]) => [path, { content }]));
  const host = { name: 'n1', files, disks: new Map([['/disk', {}]]) };
  const kernel = { state: { startMs: 0, now: 0, hosts: new Map() }, files: { read: () => 'in the container' } };
  return configTabOf(kernel as never, host as never, 'etcd', args && ({ args } as never));
}

test('the source is the manifest, or else the unit', () => {
  const sources = [{ [UNIT]: '', [MANIFEST]: '' }, { [UNIT]: '' }, {}].map((files) => configOf(files).source);
  expect(sources).toEqual([MANIFEST, UNIT, '']);
});

test('the running flags are compared with the manifest, if there is one', () => {
  const args = ['serve', '--loud', '--a=b=c', '--old=1'];
  const flags = [
    { name: 'serve', value: '' },
    { name: '--loud', value: 'true' },
    { name: '--a', value: 'b=c' },
    { name: '--old', value: '1' },
  ];
  expect(configOf({}, args).flags).toEqual(flags);
  expect(configOf({ [MANIFEST]: '  - --loud\n  - "--a=x"\n  - --new=2\n' }, args).flags).toEqual([
    ...flags.slice(0, 2),
    { ...flags[2], written: 'x' },
    { ...flags[3], written: '' },
    { name: '--new', value: '', written: '2' },
  ]);
});

const kubeconfig = `kind: Config
current-context: c
contexts: [{ name: c, context: { cluster: k, user: u } }]
clusters: [{ name: k, cluster: { server: "https://10.0.0.1:6443" } }]
users: [{ name: u, user: { token: t } }]
`;

test('each file that a flag names is shown once, but no folder and no private key', () => {
  const files = {
    '/dir/key': 'BEGIN PRIVATE KEY',
    '/good': kubeconfig,
    '/bad': 'kind: Config\n[',
    '/long': 'x'.repeat(5_000),
  };
  const manifest = '- --files=/dir/key,/good,/bad,/long,/di,relative\n- --folders=/dir,/dir/,/disk,/good\n';
  expect(configOf({ ...files, [MANIFEST]: manifest }).files).toMatchObject([
    { path: '/dir/key', kind: 'key', content: '' },
    { path: '/good', kind: 'kubeconfig', content: '10.0.0.1:6443' },
    { path: '/bad', kind: 'unreadable', content: expect.stringContaining('/bad') },
    { path: '/long', kind: 'text', content: 'x'.repeat(4_000) },
    { path: '/di', kind: 'missing' },
  ]);
  expect(configOf(files, ['--file=/good']).files).toMatchObject([{ content: 'in the container' }]);
});

function hostWith(logs: Readonly<Record<string, readonly string[]>>) {
  const entries = Object.entries(logs).map(
    ([container, lines]) =>
      [`/var/log/pods/shop_web_uid/${container}/0.log`, lines.map((text) => ({ at: 0, text }))] as const,
  );
  return { logs: new Map(entries) } as never;
}

test.each([
  ['{"level":"error"}', 'bad'],
  ['{"level":"warn"}', 'warn'],
  ['{"level":"info"}', 'plain'],
  ['F0101 fatal', 'bad'],
  ['kubelet[7]: W0101 careful', 'warn'],
  ['I0101 an error', 'plain'],
])('the line %s is %s', (text, severity) => {
  expect(podLogOf(hostWith({ app: [text] }), 'shop', 'web').lines).toEqual([{ text, severity }]);
});

test("a pod's log has the last 400 lines of each container, with its name", () => {
  const numbers = Array.from({ length: 401 }, (_, index) => `${index}`);
  const { lines } = podLogOf(hostWith({ app: numbers, proxy: ['up'] }), 'shop', 'web');
  expect([lines.length, lines[0]?.text, lines.at(-1)?.text]).toEqual([401, '[app] 1', '[proxy] up']);
});

test.each([
  [19, 1],
  [20, 0],
])('a retired flag %i lines before the end of a log is explained %i times', (count, explained) => {
  const lines = ['first', 'unknown flag: --policy-config-file', ...Array<string>(count).fill('more')];
  expect(lastLogOf({} as never, hostWith({ 'kube-scheduler': lines }), 'kube-scheduler').retired).toHaveLength(
    explained,
  );
});
