/**
 * The kubelet's configuration, as its code uses it.
 * @source cmd/kubelet/app/server.go, pkg/kubelet/apis/config/v1beta1/defaults.go
 */

import { deepFreeze } from '../../../kernel/clone.ts';
import { at, integer, objects, record, text, texts } from '../../../lib/fields.ts';
import { flagList, flagText, type ParsedFlags, parseFlags } from '../../../lib/flags/flag-table.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { installedVersion } from '../../../lib/linux/packages.ts';
import { durationMs } from '../../../lib/time/time.ts';
import type { Taint } from '../../api/types.ts';
import { checkGates, gatesOfFile } from '../../client/settings/feature-gates.ts';
import { hasField, type Machine, readLayers } from './config-layers.ts';
import { configProblem, startProblem } from './config-validation.ts';
import { kubeletFlags } from './flags.ts';
import { readThresholds, type Threshold } from './thresholds.ts';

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
  readonly rotatesCertificates: boolean;
  readonly asksForServingCertificate: boolean;
  /** Socket of the container runtime. */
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
  /** 0: no such limit. */
  readonly podsPerCore: number;
  readonly apiQps: number;
  readonly apiBurst: number;
  /** 0: no limit. */
  readonly eventQps: number;
  readonly eventBurst: number;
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
  /** Serves pods and metrics to everybody; 0: closed. */
  readonly readOnlyPort: number;
  /** Whether the server offers logs, exec and the like. */
  readonly hasDebugHandlers: boolean;
  readonly hasSystemLogs: boolean;
  /** Without them, the server has a self-signed certificate. */
  readonly tlsFiles: { readonly certificate: string; readonly key: string } | undefined;
  readonly healthzAddress: string;
  /** 0: closed. */
  readonly healthzPort: number;
  readonly clientCaFile: string;
  readonly anonymousAuth: boolean;
  /** Whether bearer tokens are authenticated with a TokenReview. */
  readonly tokenAuth: boolean;
  readonly authorizationMode: 'Webhook' | 'AlwaysAllow';
  /** How long the server remembers the API server's answers. */
  readonly reviewCacheMs: { readonly token: number; readonly allowed: number; readonly denied: number };
  /** -1: all. */
  readonly statusMaxImages: number;
  readonly statusUpdateMs: number;
  readonly statusReportMs: number;
  readonly leaseSeconds: number;
  readonly maxContainerRestartMs: number;
  /** Signal → threshold: `100Mi` or `10%`. */
  readonly evictionHard: Readonly<Record<string, string>>;
  readonly thresholds: readonly Threshold[];
  /** Longest grace period of a pod that a soft threshold evicts. */
  readonly softEvictionGraceSeconds: number;
  /** When unused images are removed. `maxAgeMs` 0: at no age. */
  readonly imageCollection: {
    readonly highPercent: number;
    readonly lowPercent: number;
    readonly minAgeMs: number;
    readonly maxAgeMs: number;
  };
  readonly pressureTransitionMs: number;
  readonly systemReserved: Readonly<Record<string, string>>;
  readonly kubeReserved: Readonly<Record<string, string>>;
  readonly seccompDefault: boolean;
  readonly allowedUnsafeSysctls: readonly string[];
  /** What `/configz` shows. */
  readonly report: object;
}

export type ConfigResult =
  | {
      readonly ok: true;
      readonly config: KubeletConfig;
      /** The fields, with their defaults. */
      readonly effective: JsonObject;
      /** `Flag --x has been deprecated, …` */
      readonly deprecations: readonly string[];
      readonly complaints: readonly string[];
      readonly unsimulated: readonly string[];
    }
  | {
      readonly ok: false;
      readonly error: string;
      /** Set if the fields could be read, but are invalid. */
      readonly effective?: JsonObject;
    };

const DEPRECATED =
  "This parameter should be set via the config file specified by the Kubelet's --config flag. See https://kubernetes.io/docs/tasks/administer-cluster/kubelet-config-file/ for more information.";

/** @returns the configuration, or the error message with which the process exits */
export function readConfig(args: readonly string[], io: Machine): ConfigResult {
  const version = installedVersion(io.readFile, 'kubelet');
  const parsed = parseFlags(kubeletFlags(version), args);
  if (!parsed.ok) {
    const unknown = /^unknown command "(.*)"$/.exec(parsed.error);
    return {
      ok: false,
      error: unknown === null ? `failed to parse kubelet flag: ${parsed.error}` : `unknown command ${unknown[1]}`,
    };
  }
  const { flags } = parsed;
  const layers = readLayers(flags, io);
  if (typeof layers === 'string') return { ok: false, error: layers };
  const { given, effective, complaints } = layers;
  const gates = checkGates(gatesOfFile(record(given, 'featureGates')), version);
  if (typeof gates === 'string')
    return { ok: false, error: `failed to set feature gates from initial flags-based config: ${gates}` };
  const problem = configProblem(effective);
  if (problem !== undefined) {
    const path = flagText(flags, 'config');
    return {
      ok: false,
      error: `failed to validate kubelet configuration, error: ${problem}, path: ${path}`,
      effective,
    };
  }
  const eviction = startProblem(effective, flagText(flags, 'cloud-provider')) ?? readThresholds(effective);
  if (typeof eviction === 'string') return { ok: false, error: `failed to run Kubelet: ${eviction}`, effective };
  const deprecations = [...flags.set]
    .filter((name) => hasField(name) && name !== 'seccomp-default')
    .map((name) => `Flag --${name} has been deprecated, ${DEPRECATED}`);
  const config = configOf(flags, effective, eviction.thresholds, io);
  const unsimulated = [...layers.unsimulated, ...gates, ...eviction.unsimulated];
  return { ok: true, config, effective, deprecations, complaints, unsimulated };
}

function configOf(
  flags: ParsedFlags,
  fields: JsonObject,
  thresholds: readonly Threshold[],
  io: Machine,
): KubeletConfig {
  const isOn = (...path: string[]) => at(fields, ...path) === true;
  const ms = (...path: string[]) => durationMs(text(fields, ...path)) ?? 0;
  const textsBy = (field: string) =>
    Object.fromEntries(Object.entries(record(fields, field)).map(([key, value]) => [key, String(value)]));
  const [certificate, key] = [text(fields, 'tlsCertFile'), text(fields, 'tlsPrivateKeyFile')];
  const nodeIps = (flagText(flags, 'node-ip') || io.ip).split(',').map((ip) => ip.trim());
  const hostname = (flagText(flags, 'hostname-override') || io.hostname).trim().toLowerCase();
  // Reserved CPUs take the place of the CPU in the other two reservations.
  const cpus = countCpus(text(fields, 'reservedSystemCPUs'));
  // Parts of it are the defaults that all kubelets share, which a copy of the world must share too.
  return deepFreeze({
    nodeName: hostname,
    hostname,
    nodeIp: nodeIps[0] ?? io.ip,
    nodeIps,
    kubeconfig: flagText(flags, 'kubeconfig'),
    bootstrapKubeconfig: flagText(flags, 'bootstrap-kubeconfig'),
    certDirectory: io.sourceOf(flagText(flags, 'cert-dir')),
    rotatesCertificates: isOn('rotateCertificates'),
    asksForServingCertificate: isOn('serverTLSBootstrap'),
    runtimeEndpoint: text(fields, 'containerRuntimeEndpoint'),
    staticPodPath: text(fields, 'staticPodPath'),
    staticPodUrl: text(fields, 'staticPodURL'),
    fileCheckMs: ms('fileCheckFrequency'),
    clusterDns: texts(fields, 'clusterDNS').filter((ip) => ip !== ''),
    clusterDomain: text(fields, 'clusterDomain'),
    resolvConf: text(fields, 'resolvConf'),
    serializeImagePulls: isOn('serializeImagePulls'),
    maxParallelImagePulls: integer(fields, 'maxParallelImagePulls'),
    maxPods: integer(fields, 'maxPods'),
    podsPerCore: integer(fields, 'podsPerCore'),
    apiQps: integer(fields, 'kubeAPIQPS') || CLIENT_GO_QPS,
    apiBurst: integer(fields, 'kubeAPIBurst'),
    eventQps: integer(fields, 'eventRecordQPS'),
    eventBurst: integer(fields, 'eventBurst'),
    nodeLabels: Object.fromEntries(flagList(flags, 'node-labels').map((pair) => pair.split('=', 2))),
    taints: objects(fields, 'registerWithTaints').map(taintOf),
    isInCloud: flagText(flags, 'cloud-provider') === 'external',
    providerId: text(fields, 'providerID'),
    registerNode: isOn('registerNode'),
    failSwapOn: isOn('failSwapOn'),
    address: text(fields, 'address').replace(/^(0\.0\.0\.0|::)$/, ''),
    port: integer(fields, 'port'),
    readOnlyPort: integer(fields, 'readOnlyPort'),
    hasDebugHandlers: isOn('enableDebuggingHandlers'),
    hasSystemLogs: isOn('enableSystemLogHandler'),
    tlsFiles: certificate + key === '' ? undefined : { certificate, key },
    healthzAddress: text(fields, 'healthzBindAddress'),
    healthzPort: integer(fields, 'healthzPort'),
    clientCaFile: text(fields, 'authentication', 'x509', 'clientCAFile'),
    tokenAuth: isOn('authentication', 'webhook', 'enabled'),
    anonymousAuth: isOn('authentication', 'anonymous', 'enabled'),
    authorizationMode: text(fields, 'authorization', 'mode') === 'AlwaysAllow' ? 'AlwaysAllow' : 'Webhook',
    reviewCacheMs: {
      token: ms('authentication', 'webhook', 'cacheTTL'),
      allowed: ms('authorization', 'webhook', 'cacheAuthorizedTTL'),
      denied: ms('authorization', 'webhook', 'cacheUnauthorizedTTL'),
    },
    statusMaxImages: integer(fields, 'nodeStatusMaxImages'),
    statusUpdateMs: ms('nodeStatusUpdateFrequency'),
    statusReportMs: ms('nodeStatusReportFrequency'),
    leaseSeconds: integer(fields, 'nodeLeaseDurationSeconds'),
    maxContainerRestartMs: ms('crashLoopBackOff', 'maxContainerRestartPeriod'),
    evictionHard: textsBy('evictionHard'),
    thresholds,
    softEvictionGraceSeconds: integer(fields, 'evictionMaxPodGracePeriod'),
    imageCollection: {
      highPercent: integer(fields, 'imageGCHighThresholdPercent'),
      lowPercent: integer(fields, 'imageGCLowThresholdPercent'),
      minAgeMs: ms('imageMinimumGCAge'),
      maxAgeMs: ms('imageMaximumGCAge'),
    },
    pressureTransitionMs: ms('evictionPressureTransitionPeriod'),
    systemReserved: { ...textsBy('systemReserved'), ...(cpus > 0 && { cpu: String(cpus) }) },
    kubeReserved: { ...textsBy('kubeReserved'), ...(cpus > 0 && { cpu: '0' }) },
    seccompDefault: isOn('seccompDefault'),
    allowedUnsafeSysctls: texts(fields, 'allowedUnsafeSysctls'),
    report: { kubeletconfig: fields },
  });
}

const CLIENT_GO_QPS = 5;

function taintOf(taint: JsonObject): Taint {
  const value = text(taint, 'value');
  return { key: text(taint, 'key'), effect: text(taint, 'effect'), ...(value === '' ? {} : { value }) };
}

/** `0-2,5` has four. */
function countCpus(list: string): number {
  const ranges = [...list.matchAll(/(\d+)(?:-(\d+))?/g)];
  return ranges.reduce((sum, [, first, last = first]) => sum + Number(last) - Number(first) + 1, 0);
}
