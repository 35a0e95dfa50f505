/**
 * Why kube-apiserver does not start with its flags. The checks have the real server's order.
 * @source cmd/kube-apiserver/app/options/{completion,validation}.go, pkg/controlplane/apiserver/options, and the options that they embed
 */
import { formatCidr, parseCidr, parseIp, sizeOf } from '../../../lib/address.ts';
import { flagBool, flagInt, flagList, flagMs, flagText, type ParsedFlags } from '../../../lib/flags/flag-table.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import { goUrlProblem } from '../../../lib/go-url.ts';
import { aggregateText } from '../../api/field-error.ts';
import { allKinds } from '../../api/kinds.ts';
import { ALL_PLUGINS } from '../admit/admission-plugins.ts';
import { AUTHORIZERS, LACKING_VERSIONS, parsePortRange, runtimeConfigOf, VERSION_SWITCHES } from './flag-values.ts';

/** pflag's error for an address or a port range. */
export function malformedFlag(flags: ParsedFlags): string | undefined {
  const refusal = (name: string, why: string) =>
    `invalid argument ${goQuote(flagText(flags, name))} for "--${name}" flag: ${why}`;
  for (const name of ['advertise-address', 'bind-address']) {
    const address = flagText(flags, name);
    if (address !== '' && parseIp(address) === undefined)
      return refusal(name, `failed to parse IP: ${goQuote(address)}`);
  }
  const ports = parsePortRange(flagText(flags, 'service-node-port-range'));
  return typeof ports === 'string' ? refusal('service-node-port-range', ports) : undefined;
}

export function validateFlags(flags: ParsedFlags, hostIp: string): string | undefined {
  const first = firstProblem(flags);
  if (first !== undefined) return first;
  const errors = [
    ...limitErrors(flags),
    ...storageErrors(flags),
    ...servingErrors(flags),
    ...authenticationErrors(flags),
    ...authorizationErrors(flags),
    ...auditErrors(flags),
    ...admissionErrors(flags),
    ...runtimeConfigErrors(flags),
    ...signingErrors(flags),
    ...serviceErrors(flags, hostIp),
  ];
  return errors.length > 0 ? aggregateText(errors) : undefined;
}

/** The real server finds these while it completes its options, and stops at the first. */
function firstProblem(flags: ParsedFlags): string | undefined {
  const [first, second] = flagList(flags, 'service-cluster-ip-range');
  const primary = first === undefined ? undefined : parseCidr(first);
  if (first !== undefined && primary === undefined) return 'service-cluster-ip-range[0] is not a valid cidr';
  if (primary !== undefined && sizeOf(primary) < 8)
    return 'error determining service IP ranges for primary service cidr: the service cluster IP range must be at least 8 IP addresses';
  if (second !== undefined && parseCidr(second) === undefined) return 'service-cluster-ip-range[1] is not an ip net';
  const maxSeconds = flagMs(flags, 'service-account-max-token-expiration') / 1_000;
  return maxSeconds !== 0 && (maxSeconds < 3_600 || maxSeconds > 2 ** 32)
    ? 'the service-account-max-token-expiration must be between 1 hour and 2^32 seconds'
    : undefined;
}

function limitErrors(flags: ParsedFlags): string[] {
  const limits = [
    ['max-requests-inflight', flagInt],
    ['max-mutating-requests-inflight', flagInt],
    ['request-timeout', flagMs],
    ['min-request-timeout', flagInt],
    ['shutdown-delay-duration', flagMs],
  ] as const;
  return limits.flatMap(([name, read]) => (read(flags, name) < 0 ? `--${name} can not be negative value` : []));
}

function* storageErrors(flags: ParsedFlags): Generator<string> {
  if (flagText(flags, 'etcd-servers') === '') yield '--etcd-servers must be specified';
  if (!['', 'etcd3'].includes(flagText(flags, 'storage-backend')))
    yield `--storage-backend invalid, allowed values: etcd3. If not specified, it will default to 'etcd3'`;
  const encryption = 'encryption-provider-config';
  if (flagBool(flags, `${encryption}-automatic-reload`) && flagText(flags, encryption) === '')
    yield `--${encryption}-automatic-reload must be set with --${encryption}`;
}

function* servingErrors(flags: ParsedFlags): Generator<string> {
  const config = runtimeConfigOf(flagText(flags, 'runtime-config'));
  const key = ['flowcontrol.apiserver.k8s.io/v1', 'api/ga', 'api/all'].find((each) => config.has(each)) ?? '';
  if (config.get(key) === 'false' && flagBool(flags, 'enable-priority-and-fairness'))
    yield `--runtime-config=${key}=false conflicts with --enable-priority-and-fairness=true`;
  const port = flagInt(flags, 'secure-port');
  if (port < 1 || port > 65_535)
    yield `--secure-port ${port} must be between 1 and 65535, inclusive. It cannot be turned off with 0`;
}

function* authenticationErrors(flags: ParsedFlags): Generator<string> {
  const issuers = flagList(flags, 'service-account-issuer');
  for (const [i, issuer] of issuers.entries()) {
    const problem = issuer.includes(':') ? goUrlProblem(issuer) : undefined;
    const named = `service-account-issuer ${goQuote(issuer)}`;
    if (problem !== undefined) yield `${named} contained a ':' but was not a valid URL: ${problem}`;
    else if (issuers.indexOf(issuer) < i) yield `${named} is already specified`;
  }
  if (issuers.length === 0) yield 'service-account-issuer is a required flag';
  if (flagText(flags, 'service-account-key-file') === '')
    yield 'either `--service-account-key-file` or `--service-account-signing-endpoint` must be set';
  const keys = flagText(flags, 'service-account-jwks-uri');
  if (keys !== '' && !keys.startsWith('https:'))
    yield `service-account-jwks-uri requires https scheme, parsed as: ${keys}`;
}

function* authorizationErrors(flags: ParsedFlags): Generator<string> {
  if (flagText(flags, 'authorization-config') !== '') {
    if ([...flags.set].some((name) => /^authorization-(mode|webhook-)/.test(name)))
      yield '--authorization-config can not be specified when --authorization-mode or --authorization-webhook-* flags are defined';
    return;
  }
  const modes = flagList(flags, 'authorization-mode');
  const hasPolicies = flagText(flags, 'authorization-policy-file') !== '';
  const hasWebhook = flagText(flags, 'authorization-webhook-config-file') !== '';
  for (const mode of modes) {
    if (!AUTHORIZERS.includes(mode)) yield `authorization-mode ${goQuote(mode)} is not a valid mode`;
    if (mode === 'ABAC' && !hasPolicies) yield "authorization-mode ABAC's authorization policy file not passed";
    if (mode === 'Webhook' && !hasWebhook) yield "authorization-mode Webhook's authorization config file not passed";
  }
  if (hasPolicies && !modes.includes('ABAC')) yield 'cannot specify --authorization-policy-file without mode ABAC';
  if (hasWebhook && !modes.includes('Webhook'))
    yield 'cannot specify --authorization-webhook-config-file without mode Webhook';
  if (new Set(modes).size < modes.length)
    yield `authorization-mode [${modes.map(goQuote).join(' ')}] has mode specified more than once`;
}

function* auditErrors(flags: ParsedFlags): Generator<string> {
  if (flagText(flags, 'audit-log-path') === '') return;
  const mode = flagText(flags, 'audit-log-mode');
  if (!['batch', 'blocking', 'blocking-strict'].includes(mode))
    yield `invalid audit log mode ${mode}, allowed modes are "batch,blocking,blocking-strict"`;
  const format = flagText(flags, 'audit-log-format');
  if (format !== 'legacy' && format !== 'json')
    yield `invalid audit log format ${format}, allowed formats are "legacy,json"`;
  for (const name of ['audit-log-maxage', 'audit-log-maxbackup', 'audit-log-maxsize'])
    if (flagInt(flags, name) < 0) yield `--${name} ${flagInt(flags, name)} can't be a negative number`;
}

function* admissionErrors(flags: ParsedFlags): Generator<string> {
  const names = ['admission-control', 'enable-admission-plugins', 'disable-admission-plugins'];
  const [only = [], enabled = [], disabled = []] = names.map((name) => flagList(flags, name));
  if (only.length > 0 && enabled.length + disabled.length > 0)
    yield 'admission-control and enable-admission-plugins/disable-admission-plugins flags are mutually exclusive';
  for (const name of names)
    for (const plugin of flagList(flags, name))
      if (!ALL_PLUGINS.includes(plugin)) yield `${name} plugin ${goQuote(plugin)} is unknown`;
  const both = [...new Set(enabled)].filter((name) => disabled.includes(name)).sort();
  if (both.length > 0) yield `[${both.join(' ')}] in enable-admission-plugins and disable-admission-plugins overlapped`;
}

function runtimeConfigErrors(flags: ParsedFlags): string[] {
  const config = runtimeConfigOf(flagText(flags, 'runtime-config'));
  if (config.get('api/all') === 'false' && config.size === 1) return ['invalid runtime-config with only api/all=false'];
  const names = [...config.keys()].filter((name) => !Object.hasOwn(VERSION_SWITCHES, name));
  const malformed = names.find((name) => ![2, 3].includes(name.split('/').length));
  if (malformed !== undefined) return [`runtime-config invalid key ${malformed}`];
  const unknown = names
    .map((name) => name.split('/', 2))
    .filter(([group]) => !allKinds.some((kind) => kind.group === group))
    .filter(([group]) => !LACKING_VERSIONS.some((name) => name.startsWith(`${group}/`)))
    .map((parts) => parts.join('/'));
  return unknown.length > 0 ? [`unknown api groups ${[...new Set(unknown)].sort().join(',')}`] : [];
}

function signingErrors(flags: ParsedFlags): string[] {
  const [key, issuer, audiences] = ['service-account-signing-key-file', 'service-account-issuer', 'api-audiences'].map(
    (name) => flagText(flags, name) !== '',
  );
  if (key && issuer) return [];
  return key || issuer || audiences
    ? ['--service-account-signing-key-file, --service-account-issuer, and --api-audiences should be specified together']
    : ['--service-account-signing-key-file and --service-account-issuer are required flags'];
}

function* serviceErrors(flags: ParsedFlags, hostIp: string): Generator<string> {
  const [first, second, ...more] = flagList(flags, 'service-cluster-ip-range').map((range) => parseCidr(range));
  if (more.length > 0) yield '--service-cluster-ip-range must not contain more than two entries';
  if (second !== undefined && second.family === first?.family)
    yield '--service-cluster-ip-range[0] and --service-cluster-ip-range[1] must be of different IP family';
  const port = flagInt(flags, 'kubernetes-service-node-port');
  if (port < 0 || port > 65_535)
    yield `--kubernetes-service-node-port ${port} must be between 0 and 65535, inclusive. If 0, the Kubernetes master service will be of type ClusterIP`;
  const range = parsePortRange(flagText(flags, 'service-node-port-range'));
  if (port > 0 && typeof range !== 'string' && (port < range.from || port > range.to))
    yield `kubernetes service node port range ${range.from}-${range.to} doesn't contain ${port}`;
  const address = flagText(flags, 'advertise-address') || hostIp;
  const family = parseIp(address)?.family;
  if (first && family && first.family !== family && flagText(flags, 'endpoint-reconciler-type') !== 'none')
    yield `service IP family "${formatCidr(first)}" must match public address family "${address}"`;
  const count = flagInt(flags, 'apiserver-count');
  if (count <= 0) yield `--apiserver-count should be a positive number, but value '${count}' provided`;
}
