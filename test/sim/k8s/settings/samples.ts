/** Values other than the default for the entries of a table, as flags and as configuration files. */
import { objects, withField } from '../../../../src/sim/lib/fields.ts';
import { entriesOf, type Support, type SupportEntry, type Verdict } from '../../../../src/sim/lib/flags/support.ts';
import type { JsonObject } from '../../../../src/sim/lib/is-record.ts';

/** For entries that accept only certain values. */
const VALID: Readonly<Record<string, string>> = {
  '--address': '127.0.0.1',
  '--admission-control': 'NodeRestriction',
  '--advertise-address': '192.168.0.9',
  '--authorization-mode': 'AlwaysDeny',
  '--auto-compaction-mode': 'revision',
  '--auto-compaction-retention': '2',
  '--bind-address': '127.0.0.1',
  '--cloud-provider': 'external',
  '--cluster-cidr': '10.1.0.0/16',
  '--detect-local-mode': 'NodeCIDR',
  '--disable-admission-plugins': 'ServiceAccount',
  '--enable-admission-plugins': 'NodeRestriction',
  '--etcd-servers': 'http://127.0.0.1:1',
  '--healthz-bind-address': '127.0.0.2:1',
  '--initial-cluster': 'a=http://a:1',
  '--initial-cluster-state': 'existing',
  '--kubernetes-service-node-port': '31000',
  '--metrics-bind-address': '127.0.0.2:1',
  '--nodeport-addresses': 'primary',
  '--proxy-mode': 'nftables',
  '--register-with-taints': 'a=b:NoSchedule',
  '--reserved-cpus': '0',
  '--runtime-config': 'api/all=true',
  '--service-account-jwks-uri': 'https://example.com/keys',
  '--service-account-max-token-expiration': '2h',
  '--service-cluster-ip-range': '10.1.0.0/16',
  '--service-node-port-range': '20000-20100',
  '--topology-manager-policy': 'restricted',
  clusterCIDR: '10.1.0.0/16',
  'crashLoopBackOff.maxContainerRestartPeriod': '1m',
  detectLocalMode: 'NodeCIDR',
  healthzBindAddress: '127.0.0.2:1',
  metricsBindAddress: '127.0.0.2:1',
  mode: 'nftables',
  nodePortAddresses: 'primary',
};

export function withVerdict(support: Support, verdict: Verdict): SupportEntry[] {
  return entriesOf(support).filter((entry) => entry.verdict === verdict);
}

export function sampleText({ names: [name = ''], type, default: usual }: SupportEntry): string {
  const number = Number(usual ?? 0);
  const byType: Readonly<Record<string, string>> = {
    bool: String(usual !== 'true'),
    int: String(number < 3 ? number + 2 : number - 1),
    uint: String(number < 3 ? number + 2 : number - 1),
    float: '0.25',
    duration: '7s',
    map: 'memory.available=3',
    thresholds: 'memory.available<1Gi',
    urls: 'http://127.0.0.1:7',
  };
  return VALID[name] ?? byType[type ?? ''] ?? 'other';
}

/** A document in which the field has the value that `written` stands for. */
export function withSample(
  document: JsonObject,
  name: string,
  entry: SupportEntry,
  written = sampleText(entry),
): JsonObject {
  const [key = '', value] = written.split(/[=<]/);
  const byType: Readonly<Record<string, unknown>> = {
    bool: written === 'true',
    int: Number(written),
    float: Number(written),
    strings: [written],
    map: { [key]: value },
    thresholds: { [key]: value },
    taints: [{ key, effect: 'NoSchedule' }],
    any: [{ some: 'value' }],
  };
  const byName: Readonly<Record<string, unknown>> = {
    featureGates: { [key]: value !== 'false' },
    tlsCurvePreferences: [23],
  };
  const sample = byName[name] ?? byType[entry.type ?? ''] ?? written;
  const path = name.split('.');
  if (path[0] !== 'profiles') return withField(document, path, sample);
  return { ...document, profiles: [withField(objects(document, 'profiles')[0] ?? {}, path.slice(1), sample)] };
}
