/**
 * The configuration of kube-proxy: its flags, or the KubeProxyConfiguration file named by `--config`, which replaces all flags except
 * --hostname-override, --master and --feature-gates. With defaults and validation.
 * @source cmd/kube-proxy/app/options.go, pkg/proxy/apis/config/{v1alpha1/defaults.go,validation/validation.go}
 */

import { parseCidr, parseIp, splitHostPort } from '../../lib/address.ts';
import { flagBool, flagInt, flagList, flagMs, flagText, type ParsedFlags } from '../../lib/flags/flag-table.ts';
import { unsimulatedFlags } from '../../lib/flags/settings.ts';
import { isRecord } from '../../lib/is-record.ts';
import { memoByText } from '../../lib/memo.ts';
import { durationMs, formatGoDuration } from '../../lib/time/time.ts';
import { MILLISECOND } from '../../lib/units.ts';
import { decodeDocument, type Scheme } from '../api/encoding/document.ts';
import {
  aggregateText,
  duplicate,
  type FieldError,
  fieldErrorText,
  invalid,
  notSupported,
} from '../api/field-error.ts';
import { checkGates, gatesOfFile } from '../client/settings/feature-gates.ts';
import { PROXY_FIELDS, PROXY_FLAGS } from './flags.ts';

export interface ProxyConfiguration {
  readonly kubeconfig: string;
  /** `host:port` of the API server; '' = the kubeconfig's. */
  readonly master: string;
  readonly qps: number;
  readonly burst: number;
  /** '' = the host name. */
  readonly hostnameOverride: string;
  /** '' = iptables. */
  readonly mode: string;
  readonly detectLocalMode: string;
  readonly clusterCIDR: string;
  readonly bridgeInterface: string;
  readonly interfaceNamePrefix: string;
  readonly masqueradeAll: boolean;
  readonly masqueradeBit: number;
  readonly localhostNodePorts: boolean;
  readonly syncPeriodMs: number;
  readonly minSyncPeriodMs: number;
  readonly nodePortAddresses: readonly string[];
  /** '' = none */
  readonly healthzBindAddress: string;
  readonly metricsBindAddress: string;
  readonly conntrackMaxPerCore: number;
  readonly conntrackMin: number;
  readonly conntrackTCPBeLiberal: boolean;
  readonly conntrackTCPEstablishedSeconds: number;
}

export type ConfigurationResult =
  | {
      readonly ok: true;
      readonly configuration: ProxyConfiguration;
      readonly unsimulated: readonly string[];
      /** Errors of strict decoding, in spite of which it starts. */
      readonly complaints: readonly string[];
    }
  | { readonly ok: false; readonly error: string };

/** @param readFile  reads a file as the process sees it */
export function readConfiguration(
  flags: ParsedFlags,
  readFile: (path: string) => string | undefined,
  version: string,
): ConfigurationResult {
  const path = flagText(flags, 'config');
  const read = path === '' ? fromFlags(flags) : fromFile(path, readFile(path), version);
  if (!read.ok) return { ok: false, error: `failed complete: ${read.error}` };
  const gates = checkGates(flagList(flags, 'feature-gates'), version);
  if (typeof gates === 'string') return { ok: false, error: `failed complete: ${gates}` };
  let configuration = {
    ...read.configuration,
    hostnameOverride: flagText(flags, 'hostname-override').trim().toLowerCase() || read.configuration.hostnameOverride,
    master: flagText(flags, 'master').replace(/^https?:\/\//, ''),
  };
  // In nftables mode NodePorts are open only on the node's own address, unless configured otherwise.
  if (configuration.mode === 'nftables' && configuration.nodePortAddresses.length === 0)
    configuration = { ...configuration, nodePortAddresses: ['primary'] };
  const errors = validate(configuration);
  if (errors.length === 0) return { ...read, configuration, unsimulated: [...read.unsimulated, ...gates] };
  const texts = errors.map((error) => `KubeProxyConfiguration.${fieldErrorText(error)}`);
  return { ok: false, error: `failed validate: ${aggregateText(texts)}` };
}

function fromFlags(flags: ParsedFlags): ConfigurationResult {
  const configuration = {
    master: '',
    kubeconfig: flagText(flags, 'kubeconfig'),
    qps: Number(flagText(flags, 'kube-api-qps')),
    burst: flagInt(flags, 'kube-api-burst'),
    hostnameOverride: '',
    mode: flagText(flags, 'proxy-mode'),
    detectLocalMode: flagText(flags, 'detect-local-mode') || 'ClusterCIDR',
    clusterCIDR: flagText(flags, 'cluster-cidr'),
    bridgeInterface: flagText(flags, 'pod-bridge-interface'),
    interfaceNamePrefix: flagText(flags, 'pod-interface-name-prefix'),
    masqueradeAll: flagBool(flags, 'masquerade-all'),
    masqueradeBit: flagInt(flags, 'iptables-masquerade-bit'),
    localhostNodePorts: flagBool(flags, 'iptables-localhost-nodeports'),
    syncPeriodMs: flagMs(flags, 'iptables-sync-period'),
    minSyncPeriodMs: flagMs(flags, 'iptables-min-sync-period'),
    nodePortAddresses: flagList(flags, 'nodeport-addresses'),
    healthzBindAddress: flagText(flags, 'healthz-bind-address'),
    metricsBindAddress: flagText(flags, 'metrics-bind-address'),
    conntrackMaxPerCore: flagInt(flags, 'conntrack-max-per-core'),
    conntrackMin: flagInt(flags, 'conntrack-min'),
    conntrackTCPBeLiberal: flagBool(flags, 'conntrack-tcp-be-liberal'),
    conntrackTCPEstablishedSeconds: flagMs(flags, 'conntrack-tcp-timeout-established') / 1_000,
  };
  return { ok: true, configuration, unsimulated: unsimulatedFlags(PROXY_FLAGS, flags), complaints: [] };
}

type Fields = Readonly<Record<string, unknown>>;

const SCHEME: Scheme = {
  source: 'pkg/proxy/apis/config/scheme/scheme.go:30',
  has: (apiVersion, kind) => apiVersion === 'kubeproxy.config.k8s.io/v1alpha1' && kind === 'KubeProxyConfiguration',
};

/** Cached, because all nodes of a cluster have the same file. */
const decoded = memoByText(20, (text) => ({ file: decodeDocument(text, SCHEME, PROXY_FIELDS) }));

function fromFile(path: string, text: string | undefined, version: string): ConfigurationResult {
  if (text === undefined) return { ok: false, error: `open ${path}: no such file or directory` };
  const { file } = decoded(text);
  if (typeof file === 'string') return { ok: false, error: `failed to decode: ${file}` };
  const { fields: root, complaints, unsimulated } = file;
  const gates = checkGates(gatesOfFile(fields(root['featureGates'])), version);
  if (typeof gates === 'string') return { ok: false, error: gates };
  const connection = fields(root['clientConnection']);
  const iptables = fields(root['iptables']);
  const own = root['mode'] === 'nftables' ? fields(root['nftables']) : iptables;
  const conntrack = fields(root['conntrack']);
  const detectLocal = fields(root['detectLocal']);
  const addresses = root['nodePortAddresses'];
  return {
    ok: true,
    unsimulated: [...unsimulated, ...gates],
    complaints,
    configuration: {
      master: '',
      kubeconfig: textOf(connection['kubeconfig']),
      qps: numberOf(connection['qps'], 0) || 5,
      burst: numberOf(connection['burst'], 0) || 10,
      hostnameOverride: textOf(root['hostnameOverride']),
      mode: textOf(root['mode']),
      detectLocalMode: textOf(root['detectLocalMode']) || 'ClusterCIDR',
      clusterCIDR: textOf(root['clusterCIDR']),
      bridgeInterface: textOf(detectLocal['bridgeInterface']),
      interfaceNamePrefix: textOf(detectLocal['interfaceNamePrefix']),
      masqueradeAll: own['masqueradeAll'] === true,
      masqueradeBit: numberOf(own['masqueradeBit'], 14),
      localhostNodePorts: iptables['localhostNodePorts'] !== false,
      syncPeriodMs: msOf(own['syncPeriod']) || 30_000,
      minSyncPeriodMs: msOf(own['minSyncPeriod']) || 1_000,
      nodePortAddresses: Array.isArray(addresses) ? addresses.map(String) : [],
      healthzBindAddress: withPort(textOf(root['healthzBindAddress']), '0.0.0.0', 10256),
      metricsBindAddress: withPort(textOf(root['metricsBindAddress']), '127.0.0.1', 10249),
      conntrackMaxPerCore: numberOf(conntrack['maxPerCore'], 32_768),
      conntrackMin: numberOf(conntrack['min'], 131_072),
      conntrackTCPBeLiberal: conntrack['tcpBeLiberal'] === true,
      conntrackTCPEstablishedSeconds:
        conntrack['tcpEstablishedTimeout'] == null ? 86_400 : msOf(conntrack['tcpEstablishedTimeout']) / 1_000,
    },
  };
}

const MODES = ['iptables', 'ipvs', 'nftables'];
const LOCAL_MODES = ['ClusterCIDR', 'NodeCIDR', 'BridgeInterface', 'InterfaceNamePrefix', ''];
const NOT_NEGATIVE = 'must be greater than or equal to 0';

/** Field paths are relative to KubeProxyConfiguration. */
function validate(configuration: ProxyConfiguration): FieldError[] {
  const errors: FieldError[] = [];
  const check = (isValid: boolean, field: string, value: unknown, why: string) => {
    if (!isValid) errors.push(invalid(field, value, why));
  };
  const duration = (ms: number) => formatGoDuration(ms * MILLISECOND);
  const { mode, masqueradeBit: bit, burst, syncPeriodMs, minSyncPeriodMs, healthzBindAddress } = configuration;
  const { conntrackMaxPerCore, conntrackMin, conntrackTCPEstablishedSeconds: established } = configuration;
  const tables = `KubeProxy${mode === 'nftables' ? 'NF' : 'IP'}TablesConfiguration`;
  check(bit >= 0 && bit <= 31, `${tables}.MasqueradeBit`, bit, 'must be within the range [0, 31]');
  const conntrack = 'KubeProxyLinuxConfiguration.KubeProxyConntrackConfiguration';
  check(conntrackMaxPerCore >= 0, `${conntrack}.MaxPerCore`, conntrackMaxPerCore, NOT_NEGATIVE);
  check(conntrackMin >= 0, `${conntrack}.Min`, conntrackMin, NOT_NEGATIVE);
  check(established >= 0, `${conntrack}.TCPEstablishedTimeout`, duration(established * 1_000), NOT_NEGATIVE);
  const modes = `must be ${MODES.join(', ')} or blank (blank means the best-available proxy [currently iptables])`;
  check(mode === '' || MODES.includes(mode), 'Mode.ProxyMode', mode, modes);
  check(burst >= 0, 'ClientConnection.Burst', burst, NOT_NEGATIVE);
  check(syncPeriodMs > 0, 'SyncPeriod', duration(syncPeriodMs), 'must be greater than 0');
  check(minSyncPeriodMs >= 0, 'MinSyncPeriod', duration(minSyncPeriodMs), NOT_NEGATIVE);
  const notShorter = 'must be greater than or equal to KubeProxyConfiguration.MinSyncPeriod';
  check(minSyncPeriodMs <= syncPeriodMs, 'SyncPeriod', duration(minSyncPeriodMs), notShorter);
  return [
    ...errors,
    ...(healthzBindAddress === '' ? [] : addressErrors('HealthzBindAddress', healthzBindAddress)),
    ...addressErrors('MetricsBindAddress', configuration.metricsBindAddress),
    ...nodePortErrors(configuration.nodePortAddresses),
    ...detectorErrors(configuration),
  ];
}

function addressErrors(field: string, address: string): FieldError[] {
  const { host, port } = splitHostPort(address);
  if (port === undefined) return [invalid(field, address, 'must be IP:port')];
  const written = address.slice(address.lastIndexOf(':') + 1);
  return [
    ...(parseIp(host) === undefined ? [invalid(field, host, 'must be a valid IP')] : []),
    ...(port >= 1 && port <= 65_535 ? [] : [invalid(field, written, 'must be a valid port')]),
  ];
}

const NODE_PORT_KEYWORDS = ['primary', 'localhost', 'all'];

function nodePortErrors(addresses: readonly string[]): FieldError[] {
  return addresses.flatMap((address, i) => {
    const field = `NodePortAddresses[${i}]`;
    if (NODE_PORT_KEYWORDS.includes(address)) return addresses.indexOf(address) < i ? duplicate(field, address) : [];
    const why = "must be a valid CIDR or one of the keywords 'primary', 'localhost', 'all'";
    return parseCidr(address) === undefined ? invalid(field, address, why) : [];
  });
}

function detectorErrors(configuration: ProxyConfiguration): FieldError[] {
  const { detectLocalMode: mode, bridgeInterface, interfaceNamePrefix, clusterCIDR } = configuration;
  const isEmpty = (field: string) => [invalid(`DetectLocalConfiguration.${field}`, '', 'must not be empty')];
  if (!LOCAL_MODES.includes(mode)) return [notSupported('DetectLocalMode', mode, LOCAL_MODES)];
  if (mode === 'BridgeInterface' && bridgeInterface === '') return isEmpty('InterfaceName');
  if (mode === 'InterfaceNamePrefix' && interfaceNamePrefix === '') return isEmpty('InterfacePrefix');
  return mode === 'ClusterCIDR' && clusterCIDR !== '' ? rangeErrors(clusterCIDR.split(',')) : [];
}

function rangeErrors(ranges: readonly string[]): FieldError[] {
  const field = 'DetectLocalConfiguration.ClusterCIDRs';
  const families = ranges.map((range) => parseCidr(range)?.family);
  if (ranges.length > 2 || (families[0] !== undefined && families[0] === families[1])) {
    const why = 'must be a either a single CIDR or dual-stack pair of CIDRs (e.g. [10.100.0.0/16, fde4:8dba:82e1::/48]';
    return [invalid(field, ranges, why)];
  }
  const why = 'must be a valid CIDR block (e.g. 10.100.0.0/16 or fde4:8dba:82e1::/48)';
  return ranges.flatMap((range, i) => (families[i] === undefined ? invalid(`${field}[${i}]`, range, why) : []));
}

function withPort(address: string, host: string, port: number): string {
  if (address === '') return `${host}:${port}`;
  if (parseIp(address) === undefined) return address;
  return address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`;
}

function fields(value: unknown): Fields {
  return isRecord(value) ? value : {};
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : '';
}

function numberOf(value: unknown, fallback: number): number {
  return typeof value === 'number' ? value : fallback;
}

function msOf(value: unknown): number {
  return typeof value === 'string' ? (durationMs(value) ?? 0) : 0;
}
