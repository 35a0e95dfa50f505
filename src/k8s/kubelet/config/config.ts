/**
 * The kubelet's configuration: flags override the configuration file, which overrides the defaults.
 * @source cmd/kubelet/app/server.go, pkg/kubelet/apis/config/v1beta1/defaults.go
 */

import type { Io } from '../../../kernel/io.ts';
import { type ParsedFlags, parseFlags } from '../../../lib/flags/flag-table.ts';
import { parentOf, resolvePath } from '../../../lib/paths.ts';
import { durationMs } from '../../../lib/time/time.ts';
import { loadYaml } from '../../../lib/yaml/load.ts';
import type { Taint } from '../../api/types.ts';
import { gateProblem } from '../../client/removed-gates.ts';
import { configReport } from './config-report.ts';
import { configProblem, type Fields, fieldsOf, startProblem } from './config-validation.ts';
import { kubeletFlags } from './flags.ts';
import { idleSettings } from './idle-settings.ts';

export interface KubeletConfig {
  readonly nodeName: string;
  readonly hostname: string;
  readonly nodeIp: string;
  /** All addresses in `--node-ip`: one, or one of each family. */
  readonly nodeIps: readonly string[];
  /** Empty: standalone, without an API server. */
  readonly kubeconfig: string;
  readonly bootstrapKubeconfig: string;
  readonly certDirectory: string;
  /** Socket of the container runtime; empty: that of containerd. */
  readonly runtimeEndpoint: string;
  /** Directory with manifests of static pods; empty: none. */
  readonly staticPodPath: string;
  /** URL with manifests of static pods; empty: none. */
  readonly staticPodUrl: string;
  readonly fileCheckMs: number;
  readonly clusterDns: readonly string[];
  readonly clusterDomain: string;
  readonly resolvConf: string;
  readonly serializeImagePulls: boolean;
  readonly maxParallelImagePulls: number;
  readonly maxPods: number;
  readonly nodeLabels: Readonly<Record<string, string>>;
  readonly taints: readonly Taint[];
  /** `--cloud-provider=external`: a cloud controller manager initializes the node. */
  readonly isInCloud: boolean;
  readonly providerId: string;
  readonly registerNode: boolean;
  readonly failSwapOn: boolean;
  /** The address of its server; empty: all. */
  readonly address: string;
  readonly port: number;
  /** Without them, the server has a self-signed certificate. */
  readonly tlsFiles: { readonly certificate: string; readonly key: string } | undefined;
  readonly healthzAddress: string;
  readonly healthzPort: number;
  readonly clientCaFile: string;
  readonly anonymousAuth: boolean;
  /** Whether bearer tokens are authenticated with a TokenReview. */
  readonly tokenAuth: boolean;
  readonly authorizationMode: 'Webhook' | 'AlwaysAllow';
  readonly statusUpdateMs: number;
  readonly statusReportMs: number;
  readonly leaseSeconds: number;
  readonly maxContainerRestartMs: number;
  /** Signal → threshold: `100Mi` or `10%`. */
  readonly evictionHard: Readonly<Record<string, string>>;
  readonly pressureTransitionMs: number;
  readonly systemReserved: Readonly<Record<string, string>>;
  readonly kubeReserved: Readonly<Record<string, string>>;
  readonly seccompDefault: boolean;
  readonly allowedUnsafeSysctls: readonly string[];
  /** What `/configz` shows. */
  readonly report: object;
  /** Warnings for deprecated flags (`Flag --x has been deprecated, …`) and for options that are not simulated. */
  readonly deprecations: readonly string[];
}

export type ConfigResult =
  | { readonly ok: true; readonly config: KubeletConfig }
  | { readonly ok: false; readonly error: string };

const DEPRECATED =
  "This parameter should be set via the config file specified by the Kubelet's --config flag. See https://kubernetes.io/docs/tasks/administer-cluster/kubelet-config-file/ for more information.";
/** Flags that are not deprecated: no field of the configuration file replaces them. */
const OWN_FLAGS: ReadonlySet<string> = new Set(
  'bootstrap-kubeconfig cert-dir cloud-provider config config-dir exit-on-lock-contention help hostname-override image-credential-provider-bin-dir image-credential-provider-config kubeconfig lock-file node-ip node-labels root-dir runtime-cgroups seccomp-default v version vmodule log-flush-frequency'.split(
    ' ',
  ),
);
const HARD_EVICTION = {
  'memory.available': '100Mi',
  'nodefs.available': '10%',
  'nodefs.inodesFree': '5%',
  'imagefs.available': '15%',
  'imagefs.inodesFree': '5%',
};

/** Without a configuration file, the kubelet's server is open to everybody. @source cmd/kubelet/app/options (applyLegacyDefaults) */
const WITHOUT_FILE: Fields = {
  authentication: { anonymous: { enabled: true }, webhook: { enabled: false } },
  authorization: { mode: 'AlwaysAllow' },
};

type Machine = Pick<Io, 'hostname' | 'ip' | 'readFile' | 'sourceOf'>;

/** @returns the configuration, or the error message with which the process exits */
export function readConfig(args: readonly string[], io: Machine): ConfigResult {
  const parsed = parseFlags(kubeletFlags, args);
  if (!parsed.ok) {
    const unknown = /^unknown command "(.*)"$/.exec(parsed.error);
    return {
      ok: false,
      error: unknown === null ? `failed to parse kubelet flag: ${parsed.error}` : `unknown command ${unknown[1]}`,
    };
  }
  const { flags } = parsed;
  let file = WITHOUT_FILE;
  const path = flags.values.get('config') ?? '';
  if (path !== '') {
    const result = readFileConfig(path, io.readFile(path));
    if (typeof result === 'string')
      return { ok: false, error: `failed to load kubelet config file, path: ${path}, error: ${result}` };
    file = result;
  }
  const gate = gateProblem([
    ...(flags.values.get('feature-gates')?.split(',') ?? []),
    ...Object.keys(fieldsOf(file['featureGates'])),
  ]);
  if (gate !== undefined)
    return { ok: false, error: `failed to set feature gates from initial flags-based config: ${gate}` };
  const problem = configProblem(file, flags);
  if (problem !== undefined)
    return { ok: false, error: `failed to validate kubelet configuration, error: ${problem}, path: ${path}` };
  const refusal = startProblem(file, flags);
  if (refusal !== undefined) return { ok: false, error: `failed to run Kubelet: ${refusal}` };
  return { ok: true, config: merged(flags, file, io) };
}

const parsedFiles = new Map<string, Fields | string>();

/** Cached, because all nodes of a cluster have the same file. */
function readFileConfig(path: string, text: string | undefined): Fields | string {
  const key = `${path}\n${text}`;
  let result = parsedFiles.get(key);
  if (result === undefined) {
    result = parseFileConfig(path, text);
    if (parsedFiles.size > 200) parsedFiles.clear();
    parsedFiles.set(key, result);
  }
  return result;
}

function parseFileConfig(path: string, text: string | undefined): Fields | string {
  const failed = `failed to load Kubelet config file ${path}, error failed to`;
  if (text === undefined)
    return `${failed} read kubelet config file "${path}", error: open ${path}: no such file or directory`;
  const loaded = loadYaml(text, { maxDepth: 30 });
  if (!loaded.ok) return `${failed} decode: yaml: ${loaded.error}`;
  const fields = fieldsOf(loaded.value);
  if (fields['kind'] === undefined)
    return `${failed} decode: Object 'Kind' is missing in '${text.slice(0, 60).trim()}'`;
  if (fields['kind'] !== 'KubeletConfiguration')
    return `${failed} decode: no kind "${String(fields['kind'])}" is registered for version "${String(fields['apiVersion'])}" in scheme "pkg/kubelet/apis/config/scheme/scheme.go:33"`;
  return fields;
}

function merged(flags: ParsedFlags, file: Fields, io: Machine): KubeletConfig {
  const { hostname: host, ip: hostIp } = io;
  const flag = (name: string) => flags.values.get(name);
  // A path in the configuration file is relative to that file.
  const path = (name: string, field: unknown) => {
    const given = flag(name) ?? textOr(field, '');
    if (given === '') return '';
    return flags.set.has(name) ? io.sourceOf(given) : resolvePath(parentOf(io.sourceOf(flag('config') ?? '')), given);
  };
  const [certificate, key] = [
    path('tls-cert-file', file['tlsCertFile']),
    path('tls-private-key-file', file['tlsPrivateKeyFile']),
  ];
  const text = (name: string, key: string, fallback: string) => flag(name) ?? textOr(file[key], fallback);
  const whole = (name: string, key: string, fallback: number) =>
    Number(flag(name) ?? file[key] ?? fallback) || fallback;
  const isOn = (name: string, value: unknown, fallback: boolean) => {
    const set = flag(name);
    return set !== undefined ? set === 'true' || set === '1' : typeof value === 'boolean' ? value : fallback;
  };
  const authentication = fieldsOf(file['authentication']);
  const mode = flag('authorization-mode') ?? fieldsOf(file['authorization'])['mode'];
  const dns =
    flag('cluster-dns')?.split(',') ?? (Array.isArray(file['clusterDNS']) ? file['clusterDNS'].map(String) : []);
  const nodeIps = (flag('node-ip') ?? hostIp).split(',').map((ip) => ip.trim());
  const hostname = (flag('hostname-override') ?? host).trim().toLowerCase();
  return Object.freeze({
    nodeName: hostname,
    hostname,
    nodeIp: nodeIps[0] ?? hostIp,
    nodeIps,
    kubeconfig: flag('kubeconfig') ?? '',
    bootstrapKubeconfig: flag('bootstrap-kubeconfig') ?? '',
    certDirectory: path('cert-dir', '/var/lib/kubelet/pki'),
    runtimeEndpoint: text('container-runtime-endpoint', 'containerRuntimeEndpoint', ''),
    staticPodPath: path('pod-manifest-path', file['staticPodPath']),
    staticPodUrl: text('manifest-url', 'staticPodURL', ''),
    fileCheckMs: durationOr(flag('file-check-frequency') ?? file['fileCheckFrequency'], 20_000),
    clusterDns: dns.filter((ip) => ip !== ''),
    clusterDomain: text('cluster-domain', 'clusterDomain', ''),
    resolvConf: text('resolv-conf', 'resolvConf', '/etc/resolv.conf'),
    // Several parallel pulls switch serial pulls off by default.
    serializeImagePulls: isOn(
      'serialize-image-pulls',
      file['serializeImagePulls'],
      Number(file['maxParallelImagePulls'] ?? 0) < 2,
    ),
    maxParallelImagePulls: Number(file['maxParallelImagePulls'] ?? 0),
    maxPods: whole('max-pods', 'maxPods', 110),
    nodeLabels: pairsOf(flag('node-labels')),
    taints: taintsOf(flag('register-with-taints') ?? taintsText(file['registerWithTaints'])),
    isInCloud: flag('cloud-provider') === 'external',
    providerId: text('provider-id', 'providerID', ''),
    registerNode: isOn('register-node', file['registerNode'], true),
    failSwapOn: isOn('fail-swap-on', file['failSwapOn'], true),
    address: text('address', 'address', '').replace(/^(0\.0\.0\.0|::)$/, ''),
    tlsFiles: certificate + key === '' ? undefined : { certificate, key },
    healthzAddress: text('healthz-bind-address', 'healthzBindAddress', '127.0.0.1'),
    port: whole('port', 'port', 10_250),
    healthzPort: whole('healthz-port', 'healthzPort', 10_248),
    clientCaFile: path('client-ca-file', fieldsOf(authentication['x509'])['clientCAFile']),
    tokenAuth: isOn('authentication-token-webhook', fieldsOf(authentication['webhook'])['enabled'], true),
    anonymousAuth: isOn('anonymous-auth', fieldsOf(authentication['anonymous'])['enabled'], false),
    authorizationMode: mode === 'AlwaysAllow' ? 'AlwaysAllow' : 'Webhook',
    statusUpdateMs: durationOr(flag('node-status-update-frequency') ?? file['nodeStatusUpdateFrequency'], 10_000),
    statusReportMs: durationOr(file['nodeStatusReportFrequency'], 300_000),
    leaseSeconds: whole('', 'nodeLeaseDurationSeconds', 40),
    maxContainerRestartMs: durationOr(fieldsOf(file['crashLoopBackOff'])['maxContainerRestartPeriod'], 300_000),
    evictionHard: evictionOf(flag('eviction-hard'), file['evictionHard']),
    pressureTransitionMs: durationOr(
      flag('eviction-pressure-transition-period') ?? file['evictionPressureTransitionPeriod'],
      300_000,
    ),
    systemReserved: { ...textsOf(file['systemReserved']), ...pairsOf(flag('system-reserved')) },
    kubeReserved: { ...textsOf(file['kubeReserved']), ...pairsOf(flag('kube-reserved')) },
    seccompDefault: isOn('seccomp-default', file['seccompDefault'], false),
    allowedUnsafeSysctls:
      flag('allowed-unsafe-sysctls')?.split(',') ?? [file['allowedUnsafeSysctls'] ?? []].flat().map(String),
    report: configReport(file, flags),
    deprecations: [...flags.set]
      .filter((name) => !OWN_FLAGS.has(name))
      .map((name) => `Flag --${name} has been deprecated, ${DEPRECATED}`)
      .concat(idleSettings(file, flags).map((name) => `not simulated: ${name}`)),
  });
}

function evictionOf(flag: string | undefined, value: unknown): Readonly<Record<string, string>> {
  if (flag !== undefined) {
    const result: Record<string, string> = {};
    for (const pair of flag.split(',')) {
      const [signal = '', threshold = ''] = pair.split('<');
      result[signal] = threshold;
    }
    return result;
  }
  const set = textsOf(value);
  return Object.keys(set).length > 0 ? set : HARD_EVICTION;
}

/** The taints of the configuration file, written as in the flag. */
function taintsText(value: unknown): string {
  const taints = Array.isArray(value) ? value.map(fieldsOf) : [];
  return taints.map((each) => `${each['key']}=${each['value'] ?? ''}:${each['effect']}`).join();
}

function taintsOf(text: string | undefined): Taint[] {
  if (text === undefined || text === '') return [];
  return text.split(',').map((taint) => {
    const [keyed = '', effect = ''] = taint.split(':');
    const [key = '', value] = keyed.split('=');
    return { key, effect, ...(value === undefined || value === '' ? {} : { value }) };
  });
}

function pairsOf(text: string | undefined): Record<string, string> {
  const result: Record<string, string> = {};
  for (const pair of (text ?? '').split(',')) {
    const at = pair.indexOf('=');
    if (at > 0) result[pair.slice(0, at)] = pair.slice(at + 1);
  }
  return result;
}

function textsOf(value: unknown): Record<string, string> {
  return Object.fromEntries(Object.entries(fieldsOf(value)).map(([key, item]) => [key, String(item)]));
}

function textOr(value: unknown, fallback: string): string {
  return typeof value === 'string' && value !== '' ? value : fallback;
}

/** In the configuration file, a duration of zero selects the default. */
function durationOr(value: unknown, fallbackMs: number): number {
  const ms = typeof value === 'string' ? durationMs(value) : undefined;
  return ms === undefined || ms <= 0 ? fallbackMs : ms;
}
