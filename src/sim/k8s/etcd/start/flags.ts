/** Parses etcd's command line, which uses Go's `flag` package, not pflag. @source etcd:server/embed/config.go, etcd:server/etcdmain/config.go */

import { unsimulatedFlags } from '../../../lib/flags/settings.ts';
import { findEntry, type SupportEntry } from '../../../lib/flags/support.ts';
import { isIpv4 } from '../../../lib/network/resolver.ts';
import { durationMs } from '../../../lib/time/time.ts';
import { ETCD_VERSION } from '../../api/protocols/etcd-version.ts';
import { release } from '../versions.ts';
import { ETCD_FLAGS, SINCE_3_6, UNTIL_3_5, UNTIL_3_6 } from './flag-table.ts';
import { complaintAbout, featuresOf, isTrue, unsimulatedGates } from './flag-values.ts';
import { settingsOfEnvironment, settingsOfFile } from './other-sources.ts';

export interface EtcdConfig {
  /** Version of this binary, such as `3.6.8`. */
  readonly version: string;
  readonly name: string;
  readonly dataDir: string;
  readonly listenPeerUrls: readonly string[];
  readonly listenClientUrls: readonly string[];
  readonly listenMetricsUrls: readonly string[];
  readonly advertisePeerUrls: readonly string[];
  readonly advertiseClientUrls: readonly string[];
  /** `name=peerURL`; a name may appear several times. */
  readonly initialCluster: readonly { readonly name: string; readonly url: string }[];
  readonly initialClusterState: 'new' | 'existing';
  /** With discovery, the discovery token. */
  readonly initialClusterToken: string;
  /** How to find the other initial members; undefined when `initialCluster` lists them. */
  readonly discovery: Discovery | undefined;
  readonly heartbeatUs: number;
  readonly electionTimeoutUs: number;
  readonly preVote: boolean;
  readonly strictReconfigCheck: boolean;
  readonly quotaBytes: number;
  readonly snapshotCount: number;
  readonly snapshotCatchUpEntries: number;
  readonly maxTxnOps: number;
  readonly maxRequestBytes: number;
  readonly maxLearners: number;
  readonly watchProgressIntervalUs: number;
  readonly compaction: { readonly mode: 'periodic' | 'revision'; readonly retention: number } | undefined;
  readonly forceNewCluster: boolean;
  /** Enabled feature gates. */
  readonly features: readonly string[];
  /** 0 = never. */
  readonly corruptCheckUs: number;
  readonly compactHashCheckUs: number;
  readonly authTokenTtlUs: number;
  readonly clientTls: TlsFiles;
  readonly peerTls: TlsFiles;
}

export type Discovery =
  | { readonly kind: 'etcd'; readonly endpoints: readonly string[]; readonly tls: TlsFiles }
  | { readonly kind: 'url'; readonly url: string }
  | { readonly kind: 'srv'; readonly domain: string; readonly serviceName: string };

export interface TlsFiles {
  readonly certFile: string;
  readonly keyFile: string;
  readonly trustedCaFile: string;
  readonly clientCertAuth: boolean;
}

export type FlagOutcome =
  | { readonly ok: true; readonly config: EtcdConfig; readonly unsimulated: readonly string[] }
  | { readonly ok: false; readonly exitCode: number; readonly lines: readonly string[]; readonly failure?: string };

const DEFAULT_QUOTA_BYTES = 2 * 1024 * 1024 * 1024;
const MAX_ELECTION_MS = 50_000;

const USAGE = `Usage:

  etcd [flags]
    Start an etcd server.

  etcd --version
    Show the version of etcd.

  etcd -h | --help
    Show the help information about etcd.

  etcd --config-file
    Path to the server configuration file. Note that if a configuration file is provided, other command line flags and environment variables will be ignored.

  etcd gateway
    Run the stateless pass-through etcd TCP connection forwarding proxy.

  etcd grpc-proxy
    Run the stateless etcd v3 gRPC L7 reverse proxy.
`;

/**
 * Parses the arguments (without the program name) and validates them together.
 * @returns the configuration, or the exit code and output: 2 for a flag that cannot be parsed, 1 (with `failure`, the error of
 *   "failed to verify flags") for invalid values, 0 for --version and --help
 */
export function parseEtcdFlags(
  args: readonly string[],
  version = ETCD_VERSION,
  around: Surroundings = NOTHING_AROUND,
): FlagOutcome {
  const values = new Map<string, string>();
  for (let i = 0; i < args.length; i++) {
    const argument = args[i]!;
    if (argument.length < 2 || argument[0] !== '-') return invalid(`"${argument}" is not a valid flag`);
    const dashes = argument.startsWith('--') ? 2 : 1;
    if (argument === '--') break;
    const equals = argument.indexOf('=');
    const name = argument.slice(dashes, equals < 0 ? undefined : equals);
    if (name === '' || name[0] === '-' || name[0] === '=') return unreadable(`bad flag syntax: ${argument}`);
    const entry = entryOf(name, version);
    if (entry === undefined) {
      if (name === 'help' || name === 'h') return { ok: false, exitCode: 0, lines: USAGE.split('\n') };
      return unreadable(`flag provided but not defined: -${name}`);
    }
    const kind = entry.type;
    let value = equals >= 0 ? argument.slice(equals + 1) : undefined;
    if (value === undefined && kind === 'bool') value = 'true';
    else if (value === undefined) {
      value = args[++i];
      if (value === undefined) return unreadable(`flag needs an argument: -${name}`);
    }
    const complaint = complaintAbout(kind, value);
    if (complaint !== undefined) {
      const what = kind === 'bool' ? 'invalid boolean value' : 'invalid value';
      const where = kind === 'bool' ? `for -${name}` : `for flag -${name}`;
      return unreadable(`${what} "${value}" ${where}: ${complaint}`);
    }
    values.set(nameOf(entry), value);
  }
  if (isTrue(values.get('version') ?? 'false')) {
    const lines = [
      `etcd Version: ${version}`,
      'Git SHA: Not provided (use ./build instead of go build)',
      'Go Version: go1.26.4',
      'Go OS/Arch: linux/amd64',
    ];
    return { ok: false, exitCode: 0, lines };
  }
  const all = withOtherSources(values, version, around);
  return typeof all === 'string' ? invalid(all) : build(all, version);
}

interface Surroundings {
  readonly env: Readonly<Record<string, string>>;
  readFile(path: string): string | undefined;
}

const NOTHING_AROUND: Surroundings = { env: {}, readFile: () => undefined };

/** @returns undefined if this version has no such flag */
function entryOf(name: string, version: string): SupportEntry | undefined {
  const entry = findEntry(ETCD_FLAGS, `--${name}`);
  const isNew = SINCE_3_6.test(name) || entry?.names.includes(`--experimental-${name}`) === true;
  if (release(version) < release('3.6')) return isNew ? undefined : entry;
  return UNTIL_3_5.test(name) || (release(version) > release('3.6') && UNTIL_3_6.test(name)) ? undefined : entry;
}

function nameOf({ names: [first = ''] }: SupportEntry): string {
  return first.slice(2);
}

/** A configuration file replaces flags and variables. Names that etcd does not know are ignored. @returns an error message for invalid values */
function withOtherSources(
  flags: ReadonlyMap<string, string>,
  version: string,
  { env, readFile }: Surroundings,
): Map<string, string> | string {
  const path = flags.get('config-file') || env['ETCD_CONFIG_FILE'] || '';
  const settings = path === '' ? settingsOfEnvironment(env) : settingsOfFile(path, readFile(path));
  if (typeof settings === 'string') return settings;
  const values = new Map(path === '' ? flags : []);
  for (const [name, written] of settings) {
    const entry = entryOf(name, version);
    if (entry === undefined) continue;
    const source = path === '' ? `ETCD_${name.toUpperCase().replaceAll('-', '_')}` : name;
    if (path === '' && flags.has(nameOf(entry)))
      return `conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag): ${source}`;
    // The file has durations in nanoseconds.
    const value = path !== '' && entry.type === 'duration' && /^\d+$/.test(written) ? `${written}ns` : written;
    const complaint = complaintAbout(entry.type, value);
    if (complaint !== undefined) return `invalid value "${value}" for ${source}: ${complaint}`;
    values.set(nameOf(entry), value);
  }
  // In the file, this need not be set together with the URLs to listen on.
  if (path !== '' && !values.has('advertise-client-urls')) values.set('advertise-client-urls', 'http://localhost:2379');
  return values;
}

function unreadable(error: string): FlagOutcome {
  return { ok: false, exitCode: 2, lines: [error, ...USAGE.split('\n')] };
}

function invalid(failure: string): FlagOutcome {
  return { ok: false, exitCode: 1, lines: [], failure };
}

function build(values: ReadonlyMap<string, string>, version: string): FlagOutcome {
  const text = (name: string): string => values.get(name) ?? findEntry(ETCD_FLAGS, `--${name}`)?.default ?? '';
  const number = (name: string): number => Number(text(name));
  const duration = (name: string): number => durationMs(text(name)) ?? 0;
  const list = (name: string): string[] =>
    text(name) === ''
      ? []
      : text(name)
          .split(',')
          .map((url) => url.trim());
  const heartbeatMs = number('heartbeat-interval');
  const electionMs = number('election-timeout');
  if (heartbeatMs === 0) return invalid(`--heartbeat-interval must be >0 (set to ${heartbeatMs}ms)`);
  if (electionMs === 0) return invalid(`--election-timeout must be >0 (set to ${electionMs}ms)`);
  if (5 * heartbeatMs > electionMs) {
    return invalid(
      `--election-timeout[${electionMs}ms] should be at least as 5 times as --heartbeat-interval[${heartbeatMs}ms]`,
    );
  }
  if (electionMs > MAX_ELECTION_MS) {
    return invalid(`--election-timeout[${electionMs}ms] is too long, and should be set less than ${MAX_ELECTION_MS}ms`);
  }
  for (const name of ['listen-peer-urls', 'listen-client-urls', 'listen-metrics-urls']) {
    for (const url of list(name)) {
      const host = hostOfUrl(url);
      if (host !== 'localhost' && !isIpv4(host) && !host.startsWith('[')) {
        return invalid(`expected IP in URL for binding (${url})`);
      }
    }
  }
  if (values.has('listen-client-urls') && !values.has('advertise-client-urls')) {
    return invalid('--advertise-client-urls is required when --listen-client-urls is set explicitly');
  }
  const found = discoveryOf(text, values.has('initial-cluster'), version);
  if (typeof found === 'string') return invalid(found);
  const { discovery, token } = found;
  const mode = text('auto-compaction-mode');
  if (mode === '') return invalid('undefined auto-compaction-mode');
  if (mode !== 'periodic' && mode !== 'revision') return invalid(`unknown auto-compaction-mode "${mode}"`);
  const name = text('name');
  const quota = number('quota-backend-bytes');
  const gates = unsimulatedGates(text('feature-gates'));
  if (typeof gates === 'string')
    return unreadable(`invalid value "${text('feature-gates')}" for flag -feature-gates: ${gates}`);
  const initial = text('initial-cluster') || `${name}=${text('initial-advertise-peer-urls')}`;
  const config: EtcdConfig = {
    version,
    name,
    dataDir: text('data-dir') || `${name}.etcd`,
    listenPeerUrls: list('listen-peer-urls'),
    listenClientUrls: list('listen-client-urls'),
    listenMetricsUrls: list('listen-metrics-urls'),
    advertisePeerUrls: list('initial-advertise-peer-urls'),
    advertiseClientUrls: list('advertise-client-urls'),
    initialCluster: parseInitialCluster(initial),
    initialClusterState: text('initial-cluster-state') === 'existing' ? 'existing' : 'new',
    initialClusterToken: token,
    discovery,
    heartbeatUs: heartbeatMs * 1000,
    electionTimeoutUs: electionMs * 1000,
    preVote: isTrue(text('pre-vote')),
    strictReconfigCheck: isTrue(text('strict-reconfig-check')),
    quotaBytes: quota === 0 ? DEFAULT_QUOTA_BYTES : quota < 0 ? Number.MAX_SAFE_INTEGER : quota,
    snapshotCount: number('snapshot-count'),
    snapshotCatchUpEntries: number('snapshot-catchup-entries'),
    maxTxnOps: number('max-txn-ops'),
    maxRequestBytes: number('max-request-bytes'),
    maxLearners: number('max-learners'),
    watchProgressIntervalUs: (duration('watch-progress-notify-interval') || 600_000) * 1000,
    compaction: compactionOf(mode, text('auto-compaction-retention')),
    forceNewCluster: isTrue(text('force-new-cluster')),
    features: featuresOf(text),
    corruptCheckUs: 1000 * duration('corrupt-check-time'),
    compactHashCheckUs: 1000 * duration('compact-hash-check-time'),
    authTokenTtlUs: number('auth-token-ttl') * 1_000_000,
    clientTls: tls('', text),
    peerTls: tls('peer-', text),
  };
  return {
    ok: true,
    config,
    unsimulated: [...unsimulatedFlags(ETCD_FLAGS, { values, set: new Set(values.keys()) }), ...gates],
  };
}

/** Parses `infra1=http://10.0.1.11:2380,infra2=…`. The URLs are checked only when a member has no data yet. */
export function parseInitialCluster(text: string): EtcdConfig['initialCluster'] {
  return text.split(',').flatMap((pair) => {
    const [name = '', url = ''] = pair.split(/=(.*)/s);
    return pair === '' ? [] : { name: name.trim(), url: url.trim() };
  });
}

/** The discovery method of a new cluster and the cluster token; or an error text. */
function discoveryOf(
  text: (name: string) => string,
  isStatic: boolean,
  version: string,
): { readonly discovery: Discovery | undefined; readonly token: string } | string {
  const [url, domain, token] = [text('discovery'), text('discovery-srv'), text('discovery-token')];
  const endpoints = text('discovery-endpoints') === '' ? [] : text('discovery-endpoints').split(',');
  if ([isStatic, url !== '', domain !== '', endpoints.length > 0].filter(Boolean).length > 1) {
    const byUrl = entryOf('discovery', version) === undefined ? '' : '"discovery", ';
    return `multiple discovery or bootstrap flags are set. Choose one of "initial-cluster", ${byUrl}"discovery-endpoints" or "discovery-srv"`;
  }
  if ((token !== '') !== endpoints.length > 0) return 'both --discovery-token and --discovery-endpoints must be set';
  if (endpoints.some((endpoint) => endpoint.trim() === ''))
    return '--discovery-endpoints must not contain empty endpoints';
  if (url !== '') return { discovery: { kind: 'url', url }, token: url };
  if (endpoints.length > 0) {
    const [certFile, keyFile] = [text('discovery-cert'), text('discovery-key')];
    const files = { certFile, keyFile, trustedCaFile: text('discovery-cacert'), clientCertAuth: false };
    return { discovery: { kind: 'etcd', endpoints, tls: files }, token };
  }
  const discovery: Discovery | undefined =
    domain === '' ? undefined : { kind: 'srv', domain, serviceName: text('discovery-srv-name') };
  return { discovery, token: text('initial-cluster-token') };
}

function compactionOf(mode: 'periodic' | 'revision', retention: string): EtcdConfig['compaction'] {
  if (mode === 'revision') return Number(retention) > 0 ? { mode, retention: Number(retention) } : undefined;
  // A number without a unit means hours.
  const ms = /^\d+$/.test(retention) ? Number(retention) * 3_600_000 : (durationMs(retention) ?? 0);
  return ms > 0 ? { mode, retention: ms * 1000 } : undefined;
}

function tls(prefix: '' | 'peer-', text: (name: string) => string): TlsFiles {
  return {
    certFile: text(`${prefix}cert-file`),
    keyFile: text(`${prefix}key-file`),
    trustedCaFile: text(`${prefix}trusted-ca-file`),
    clientCertAuth: isTrue(text(`${prefix}client-cert-auth`)),
  };
}

/** `https://10.0.0.1:2379` → `10.0.0.1` */
export function hostOfUrl(url: string): string {
  return addressOfUrl(url).replace(/:\d+$/, '');
}

/** `https://10.0.0.1:2379` → `10.0.0.1:2379` */
export function addressOfUrl(url: string): string {
  return url.replace(/^[a-z]+:\/\//, '');
}

export function portOfUrl(url: string): number {
  return Number(/:(\d+)$/.exec(url)?.[1] ?? 0);
}
