/** Turns the flags of kube-apiserver into its options. */

import {
  flagBool,
  flagInt,
  flagList,
  flagMs,
  flagText,
  type ParsedFlags,
  parseFlags,
} from '../../../lib/flags/flag-table.ts';
import { unsimulatedFlags } from '../../../lib/flags/settings.ts';
import { checkGates } from '../../client/settings/feature-gates.ts';
import { ALL_PLUGINS, DEFAULT_ON } from '../admit/admission-plugins.ts';
import { APISERVER_FLAGS, flagTable } from './flag-table.ts';
import { parsePortRange, runtimeConfigOf, USUAL_NODE_PORTS } from './flag-values.ts';
import { malformedFlag, validateFlags } from './validate-flags.ts';

/** Frozen. */
export interface ServerOptions {
  readonly advertiseAddress: string;
  readonly bindAddress: string;
  readonly securePort: number;
  /** `host:port`, in the order given. */
  readonly etcdServers: readonly string[];
  /** The first of them has the scheme `http`, so etcd's client uses no TLS, whatever certificates it has. */
  readonly isEtcdPlain?: boolean;
  readonly etcdCaFile: string;
  readonly etcdCertFile: string;
  readonly etcdKeyFile: string;
  readonly compactionIntervalMs: number;
  /** No certificate is given, so the server makes the next two files in --cert-dir. */
  readonly signsItself: boolean;
  readonly tlsCertFile: string;
  readonly tlsKeyFile: string;
  readonly clientCaFile: string;
  /** Never with --authorization-mode=AlwaysAllow, which would let everybody do everything. */
  readonly anonymousAuth: boolean;
  readonly hasAnonymousFlag: boolean;
  /** From --oidc-issuer-url or, once it has been read, from --authentication-config. */
  readonly oidcIssuers: readonly string[];
  readonly hasTokenWebhook: boolean;
  readonly authenticationConfigFile: string;
  readonly bootstrapTokens: boolean;
  readonly tokenFile: string;
  readonly serviceAccountKeyFiles: readonly string[];
  readonly serviceAccountSigningKeyFile: string;
  readonly serviceAccountIssuers: readonly string[];
  readonly apiAudiences: readonly string[];
  readonly extendTokenExpiration: boolean;
  /** 0: no limit. */
  readonly maxTokenSeconds: number;
  /** Empty: at this server. */
  readonly jwksUri: string;
  readonly serviceAccountLookup: boolean;
  /** From --authorization-mode or, once it has been read, from the next file. */
  readonly authorizationModes: readonly string[];
  readonly authorizationConfigFile: string;
  readonly abacPolicyFile: string;
  /** By the key of the taint. */
  readonly tolerationSeconds: Readonly<Record<string, number>>;
  readonly encryptionFile: string;
  readonly reloadsEncryption: boolean;
  /** Of the Service `kubernetes`; 0: it has none. */
  readonly ownNodePort: number;
  /** In execution order. */
  readonly admissionPlugins: readonly string[];
  readonly admissionConfigFile: string;
  readonly allowPrivileged: boolean;
  /** One, or one of each family. */
  readonly serviceClusterIpRanges: readonly string[];
  readonly nodePorts: { readonly from: number; readonly to: number };
  readonly kubeletCaFile: string;
  readonly kubeletCertFile: string;
  readonly kubeletKeyFile: string;
  readonly kubeletAddressTypes: readonly string[];
  readonly requestHeader: {
    readonly caFile: string;
    readonly names: readonly string[];
    readonly prefixes: readonly string[];
    readonly groups: readonly string[];
    readonly users: readonly string[];
  };
  readonly proxyCertFile: string;
  readonly proxyKeyFile: string;
  /** --enable-aggregator-routing: call aggregated APIs at an endpoint instead of the Service's cluster IP. */
  readonly routesToEndpoints: boolean;
  readonly requestTimeoutMs: number;
  readonly minRequestTimeoutSeconds: number;
  /** Concurrency limits: shared by priority levels if `fairness`, otherwise separate for reads and writes. */
  readonly fairness: boolean;
  readonly readsInFlight: number;
  readonly writesInFlight: number;
  readonly shutdownDelayMs: number;
  readonly eventTtlSeconds: number;
  /** `apps/v1`, `api/all` … → `true` or `false`. */
  readonly runtimeConfig: ReadonlyMap<string, string>;
  readonly audit: {
    readonly policyFile: string;
    readonly logPath: string;
    readonly mode: string;
    readonly format: string;
    /** 0 disables rotation. */
    readonly maxMegabytes: number;
    readonly maxBackups: number;
    readonly maxAgeDays: number;
  };
  readonly endpointReconciler: string;
  readonly apiserverCount: number;
}

export type OptionsResult =
  | {
      readonly ok: true;
      readonly options: ServerOptions;
      readonly unsimulated: readonly string[];
      /** About deprecated flags. */
      readonly warnings: readonly string[];
    }
  /** `usage`: unknown or malformed flags, printed as plain text; `validation`: invalid values, logged. */
  | { readonly ok: false; readonly kind: 'usage' | 'validation'; readonly error: string };

export function parseOptions(args: readonly string[], hostIp: string, version: string): OptionsResult {
  const parsed = parseFlags(flagTable, args);
  if (!parsed.ok) return { ok: false, kind: 'usage', error: parsed.error };
  const { flags, warnings } = parsed;
  const malformed = malformedFlag(flags);
  if (malformed !== undefined) return { ok: false, kind: 'usage', error: malformed };
  const gates = checkGates(flagList(flags, 'feature-gates'), version);
  if (typeof gates === 'string') return { ok: false, kind: 'validation', error: gates };
  const error = validateFlags(flags, hostIp);
  if (error !== undefined) return { ok: false, kind: 'validation', error };
  const unsimulated = [...unsimulatedFlags(APISERVER_FLAGS, flags), ...gates];
  return { ok: true, options: Object.freeze(optionsOf(flags, hostIp)), warnings, unsimulated };
}

/** Placeholder until the flags have been parsed. */
export const NO_OPTIONS: ServerOptions = Object.freeze(optionsOf({ values: new Map(), set: new Set() }, ''));

function optionsOf(flags: ParsedFlags, hostIp: string): ServerOptions {
  const advertise = flagText(flags, 'advertise-address');
  const signsItself = flagText(flags, 'tls-cert-file') + flagText(flags, 'tls-private-key-file') === '';
  const issuers = flagList(flags, 'service-account-issuer');
  const audiences = flagList(flags, 'api-audiences');
  const modes = (flagText(flags, 'authorization-mode') || 'AlwaysAllow').split(',');
  const allowsAll = modes.includes('AlwaysAllow') && flagText(flags, 'authorization-config') === '';
  const nodePorts = parsePortRange(flagText(flags, 'service-node-port-range'));
  return {
    advertiseAddress: advertise === '' ? hostIp : advertise,
    bindAddress: flagText(flags, 'bind-address'),
    securePort: flagInt(flags, 'secure-port'),
    isEtcdPlain: flagList(flags, 'etcd-servers')[0]?.startsWith('http://') === true,
    etcdServers: flagList(flags, 'etcd-servers').map((url) => url.replace(/^https?:\/\/|\/$/g, '')),
    etcdCaFile: flagText(flags, 'etcd-cafile'),
    etcdCertFile: flagText(flags, 'etcd-certfile'),
    etcdKeyFile: flagText(flags, 'etcd-keyfile'),
    compactionIntervalMs: flagMs(flags, 'etcd-compaction-interval'),
    signsItself,
    tlsCertFile: signsItself ? `${flagText(flags, 'cert-dir')}/apiserver.crt` : flagText(flags, 'tls-cert-file'),
    tlsKeyFile: signsItself ? `${flagText(flags, 'cert-dir')}/apiserver.key` : flagText(flags, 'tls-private-key-file'),
    clientCaFile: flagText(flags, 'client-ca-file'),
    anonymousAuth: flagBool(flags, 'anonymous-auth') && !allowsAll,
    hasAnonymousFlag: flags.set.has('anonymous-auth'),
    oidcIssuers: flagList(flags, 'oidc-issuer-url'),
    hasTokenWebhook: flagText(flags, 'authentication-token-webhook-config-file') !== '',
    authenticationConfigFile: flagText(flags, 'authentication-config'),
    bootstrapTokens: flagBool(flags, 'enable-bootstrap-token-auth'),
    serviceAccountKeyFiles: flagList(flags, 'service-account-key-file'),
    serviceAccountSigningKeyFile: flagText(flags, 'service-account-signing-key-file'),
    serviceAccountIssuers: issuers,
    apiAudiences: audiences.length > 0 ? audiences : issuers,
    extendTokenExpiration: flagBool(flags, 'service-account-extend-token-expiration'),
    serviceAccountLookup: flagBool(flags, 'service-account-lookup'),
    authorizationModes: modes,
    authorizationConfigFile: flagText(flags, 'authorization-config'),
    abacPolicyFile: flagText(flags, 'authorization-policy-file'),
    tokenFile: flagText(flags, 'token-auth-file'),
    maxTokenSeconds: Math.floor(flagMs(flags, 'service-account-max-token-expiration') / 1_000),
    jwksUri: flagText(flags, 'service-account-jwks-uri'),
    tolerationSeconds: {
      'node.kubernetes.io/not-ready': flagInt(flags, 'default-not-ready-toleration-seconds'),
      'node.kubernetes.io/unreachable': flagInt(flags, 'default-unreachable-toleration-seconds'),
    },
    encryptionFile: flagText(flags, 'encryption-provider-config'),
    reloadsEncryption: flagBool(flags, 'encryption-provider-config-automatic-reload'),
    ownNodePort: flagInt(flags, 'kubernetes-service-node-port'),
    admissionPlugins: pluginsOf(flags),
    allowPrivileged: flagBool(flags, 'allow-privileged'),
    serviceClusterIpRanges: (flagText(flags, 'service-cluster-ip-range') || '10.0.0.0/24').split(','),
    nodePorts: typeof nodePorts === 'string' ? USUAL_NODE_PORTS : nodePorts,
    kubeletCaFile: flagText(flags, 'kubelet-certificate-authority'),
    kubeletCertFile: flagText(flags, 'kubelet-client-certificate'),
    kubeletKeyFile: flagText(flags, 'kubelet-client-key'),
    kubeletAddressTypes: flagList(flags, 'kubelet-preferred-address-types'),
    requestHeader: {
      caFile: flagText(flags, 'requestheader-client-ca-file'),
      names: flagList(flags, 'requestheader-allowed-names'),
      prefixes: flagList(flags, 'requestheader-extra-headers-prefix'),
      groups: flagList(flags, 'requestheader-group-headers'),
      users: flagList(flags, 'requestheader-username-headers'),
    },
    proxyCertFile: flagText(flags, 'proxy-client-cert-file'),
    proxyKeyFile: flagText(flags, 'proxy-client-key-file'),
    routesToEndpoints: flagBool(flags, 'enable-aggregator-routing'),
    requestTimeoutMs: flagMs(flags, 'request-timeout'),
    fairness: flagBool(flags, 'enable-priority-and-fairness'),
    readsInFlight: flagInt(flags, 'max-requests-inflight'),
    writesInFlight: flagInt(flags, 'max-mutating-requests-inflight'),
    minRequestTimeoutSeconds: flagInt(flags, 'min-request-timeout'),
    shutdownDelayMs: flagMs(flags, 'shutdown-delay-duration'),
    eventTtlSeconds: Math.round(flagMs(flags, 'event-ttl') / 1_000),
    runtimeConfig: runtimeConfigOf(flagText(flags, 'runtime-config')),
    admissionConfigFile: flagText(flags, 'admission-control-config-file'),
    audit: {
      policyFile: flagText(flags, 'audit-policy-file'),
      logPath: flagText(flags, 'audit-log-path'),
      mode: flagText(flags, 'audit-log-mode'),
      format: flagText(flags, 'audit-log-format'),
      maxMegabytes: flagInt(flags, 'audit-log-maxsize'),
      maxBackups: flagInt(flags, 'audit-log-maxbackup'),
      maxAgeDays: flagInt(flags, 'audit-log-maxage'),
    },
    endpointReconciler: flagText(flags, 'endpoint-reconciler-type'),
    apiserverCount: flagInt(flags, 'apiserver-count'),
  };
}

function pluginsOf(flags: ParsedFlags): string[] {
  const only = flagList(flags, 'admission-control');
  if (only.length > 0) return ALL_PLUGINS.filter((name) => only.includes(name));
  const on = new Set([...DEFAULT_ON, ...flagList(flags, 'enable-admission-plugins')]);
  for (const name of flagList(flags, 'disable-admission-plugins')) on.delete(name);
  return ALL_PLUGINS.filter((name) => on.has(name));
}
