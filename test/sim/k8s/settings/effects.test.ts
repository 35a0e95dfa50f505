/** An entry that claims an effect must change what its component has read, and the component must use all that it has read. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { APISERVER_FLAGS } from '../../../../src/sim/k8s/apiserver/start/flag-table.ts';
import { parseOptions } from '../../../../src/sim/k8s/apiserver/start/options.ts';
import { ETCD_FLAGS } from '../../../../src/sim/k8s/etcd/start/flag-table.ts';
import { parseEtcdFlags } from '../../../../src/sim/k8s/etcd/start/flags.ts';
import { readConfig } from '../../../../src/sim/k8s/kubelet/config/config.ts';
import { KUBELET_SETTINGS } from '../../../../src/sim/k8s/kubelet/config/flags.ts';
import { readConfiguration } from '../../../../src/sim/k8s/proxy/configuration.ts';
import { PROXY_FIELDS, PROXY_FLAGS, proxyFlags } from '../../../../src/sim/k8s/proxy/flags.ts';
import { parseFlags } from '../../../../src/sim/lib/flags/flag-table.ts';
import type { Support, SupportEntry } from '../../../../src/sim/lib/flags/support.ts';
import type { JsonObject } from '../../../../src/sim/lib/is-record.ts';
import { KUBERNETES_VERSION } from '../../../../src/sim/lib/versions/releases.ts';
import { COMPONENT_TABLES } from '../../../rules/support/component-tables.ts';
import { sampleText, withSample, withVerdict } from './samples.ts';

const root = join(import.meta.dirname, '../../../../src');

/** The code below some folders, without comments, tables and help texts. */
function codeOf(folders: string, leftOut?: string): string {
  const paths = folders
    .split(' ')
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) => join(root, folder, name)),
    );
  return paths
    .filter(
      (path) =>
        path.endsWith('.ts') && !/(help|common-flags|fields)\.ts$/.test(path) && !path.endsWith(leftOut ?? '\0'),
    )
    .map((path) => readFileSync(path, 'utf8'))
    .join('\n')
    .replace(/^(export )?const \w+: Support = \{.*?^\};/gms, '')
    .replace(/\/\*.*?\*\/|^\s*\/\/.*?$/gms, '');
}

interface Reader {
  readonly table: Support;
  /** Where the settings are used, and the file that reads them. */
  readonly folder: string;
  readonly file: string;
  /** @returns what the component keeps, or an error message */
  read(flags: readonly string[], file: JsonObject): object | string;
  /** Entry → flags without which it means nothing. They are given on both sides. */
  readonly needs?: Readonly<Record<string, string>>;
  /** Entries that only decide whether the component starts, or that other code reads. */
  readonly others: string;
}

function readProxy(args: readonly string[], file?: JsonObject): object | string {
  const parsed = parseFlags(proxyFlags, args);
  const read = parsed.ok ? readConfiguration(parsed.flags, () => JSON.stringify(file), KUBERNETES_VERSION) : parsed;
  return read.ok ? read.configuration : read.error;
}

const DISCOVERY = '--discovery-token=t --discovery-endpoints=http://a:1';

const READERS: Readonly<Record<string, Reader>> = {
  'kube-apiserver': {
    table: APISERVER_FLAGS,
    folder: 'sim/k8s/apiserver',
    file: 'options.ts',
    read(flags) {
      const required = [
        '--etcd-servers=http://a',
        '--service-account-issuer=a',
        '--service-account-key-file=a',
        '--service-account-signing-key-file=a',
      ];
      const read = parseOptions([...required, ...flags], '192.168.0.1', KUBERNETES_VERSION);
      return read.ok ? read.options : read.error;
    },
    needs: {
      '--authorization-policy-file': '--authorization-mode=ABAC --authorization-policy-file=a',
      '--encryption-provider-config-automatic-reload': '--encryption-provider-config=a',
    },
    others: '--feature-gates --storage-backend',
  },
  kubelet: {
    table: KUBELET_SETTINGS,
    folder: 'sim/k8s/kubelet',
    file: 'config/config.ts',
    read(flags, file) {
      const kind = { apiVersion: 'kubelet.config.k8s.io/v1beta1', kind: 'KubeletConfiguration' };
      const read = readConfig(['--config=/usual', ...flags], {
        hostname: 'node',
        ip: '192.168.0.1',
        readFile: (path) => JSON.stringify(path === '/usual' ? { ...kind, ...file } : { ...kind, maxPods: 1 }),
        sourceOf: (path) => path,
        listFiles: (directory) => [`${directory}/a.conf`],
        isDirectory: () => true,
      });
      return read.ok ? { ...read.config, report: undefined } : read.error;
    },
    needs: {
      '--eviction-soft': '--eviction-soft-grace-period=memory.available=1m',
      '--eviction-soft-grace-period':
        '--eviction-soft=memory.available<1Gi --eviction-soft-grace-period=memory.available=1m',
      '--eviction-minimum-reclaim': '--eviction-hard=memory.available<1Gi',
      mergeDefaultEvictionSettings: '--eviction-hard=memory.available<1Gi',
    },
    others: '--feature-gates',
  },
  'kube-proxy': {
    table: PROXY_FLAGS,
    folder: 'sim/k8s/proxy',
    file: 'configuration.ts',
    read: (flags) => readProxy(flags),
    others: '--feature-gates --config --cleanup',
  },
  KubeProxyConfiguration: {
    table: PROXY_FIELDS,
    folder: 'sim/k8s/proxy',
    file: 'configuration.ts',
    read(flags, file) {
      const kind = { apiVersion: 'kubeproxy.config.k8s.io/v1alpha1', kind: 'KubeProxyConfiguration' };
      const mode = flags.includes('--proxy-mode=nftables') ? 'nftables' : '';
      return readProxy(['--config=a', ...flags], { ...kind, mode, ...file });
    },
    needs: Object.fromEntries(
      ['masqueradeBit', 'masqueradeAll', 'syncPeriod', 'minSyncPeriod'].map((name) => [
        `nftables.${name}`,
        '--proxy-mode=nftables',
      ]),
    ),
    others: 'featureGates',
  },
  etcd: {
    table: ETCD_FLAGS,
    folder: 'sim/k8s/etcd',
    file: 'start/flags.ts',
    read(flags) {
      // 3.6 knows both spellings of a flag.
      const read = parseEtcdFlags(flags, '3.6.8', { env: {}, readFile: () => 'name: from-file' });
      return read.ok ? read.config : (read.failure ?? read.lines[0] ?? '');
    },
    needs: {
      ...Object.fromEntries(
        ['token', 'endpoints', 'cert', 'key', 'cacert'].map((name) => [`--discovery-${name}`, DISCOVERY]),
      ),
      '--discovery-srv-name': '--discovery-srv=a',
      '--listen-client-urls': '--advertise-client-urls=http://a:1',
      '--auto-compaction-mode': '--auto-compaction-retention=1',
    },
    others: '--feature-gates',
  },
};

/** Values that are valid for one component only. */
const OWN_SAMPLES: Readonly<Record<string, string>> = {
  'kubelet --authorization-mode': 'AlwaysAllow',
  'kubelet --eviction-soft-grace-period': 'memory.available=2m',
  'etcd --discovery-token': 'u',
};

describe.each(Object.entries(READERS))('%s', (program, { table, folder, file, read, needs = {}, others }) => {
  const problemOf = (entry: SupportEntry, name: string): string[] => {
    const [first = ''] = entry.names;
    const written = OWN_SAMPLES[`${program} ${first}`] ?? sampleText(entry);
    const base = needs[first]?.split(' ') ?? [];
    // A flag would override the field that is tried.
    const rest = base.filter((flag) => !flag.startsWith(`${first}=`));
    const changed = name.startsWith('--')
      ? read([...rest, `${name}=${written}`], {})
      : read(rest, withSample({}, name, entry, written));
    if (typeof changed === 'string') return [`${name}: ${changed}`];
    const json = (value: unknown) => JSON.stringify(value, (_key, each) => (each instanceof Map ? [...each] : each));
    return json(changed) === json(read(base, {})) ? [`${name} changes nothing`] : [];
  };

  test('each spelling of an entry that works changes its settings', () => {
    const entries = withVerdict(table, 'works').filter(({ names }) => !others.split(' ').includes(names[0] ?? ''));
    expect(entries.flatMap((entry) => entry.names.flatMap((name) => problemOf(entry, name)))).toEqual([]);
  });

  test('its code uses each of these settings', () => {
    const words = new Set(codeOf(folder, file).match(/\w+/g));
    const keys = Object.keys(read([], {}));
    expect(keys.length).toBeGreaterThan(15);
    expect(keys.filter((key) => !words.has(key))).toEqual([]);
  });
});

/** These read their flags and fields where they need them. */
const READ_IN_PLACE: Readonly<Record<string, string>> = {
  'kube-controller-manager': 'sim/k8s/controllers sim/k8s/client/settings',
  'kube-scheduler': 'sim/k8s/scheduler sim/k8s/client/settings',
  KubeSchedulerConfiguration: 'sim/k8s/scheduler',
  "Arguments of the scheduler's plugins": 'sim/k8s/scheduler/plugins',
  'Feature gates': 'sim/k8s/scheduler/plugins',
  "etcd's feature gates": 'sim/k8s/etcd',
  AuthenticationConfiguration: 'sim/k8s/apiserver/authenticate',
  AuthorizationConfiguration: 'sim/k8s/apiserver/start',
  "containerd's config.toml": 'sim/linux/containerd',
  "kubeadm's ClusterConfiguration": 'shell/laptop/commands/kubeadm',
  "kubeadm's InitConfiguration": 'shell/laptop/commands/kubeadm',
  "kubeadm's JoinConfiguration": 'shell/laptop/commands/kubeadm',
};

test.each(Object.entries(READ_IN_PLACE))('the code of %s names each entry that works', (title, folders) => {
  const code = codeOf(folders);
  const words = new Set([...(code.match(/\w+/g) ?? []), ...(code.match(/(?<=')[a-z\d-]+(?=')/g) ?? [])]);
  // Such as `cluster-signing-${signer}-${what}-file`.
  const patterns = (code.match(/(?<=`)[a-z-]+-\$\{[\w${}-]+(?=`)/g) ?? []).map(
    (template) => new RegExp(`^${template.replace(/\$\{\w+\}/g, '[a-z-]+')}$`),
  );
  const names = withVerdict(COMPONENT_TABLES[title]!, 'works').map(({ names: [name = ''] }) =>
    name.replace(/\.\*$/, '').replace(/^--|.*\./, ''),
  );
  expect(names.filter((name) => !words.has(name) && !patterns.some((pattern) => pattern.test(name)))).toEqual([]);
});
