/**
 * Selects server, user and namespace from the kubeconfig and the flags, and reports configuration errors.
 * @source staging/src/k8s.io/client-go/tools/clientcmd/client_config.go, validation.go
 */

import { decodeBase64 } from '../../../lib/base64.ts';
import { rootsProblem } from '../../../lib/certificates/pem-problems.ts';
import { at, record, text, texts } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import type { CommandContext, ConnectionTarget } from '../client.ts';
import { KubectlError, RawExit } from '../errors.ts';
import type { Flags } from '../flags.ts';
import { resolvePath } from '../paths.ts';
import type { Task } from '../task.ts';
import { execProblems, providerProblem, tokenOf } from './credentials.ts';
import { inCluster } from './in-cluster.ts';
import { type Kubeconfig, named, withPaths } from './kubeconfig.ts';

export interface KubeconfigChoice {
  readonly target: ConnectionTarget;
  readonly namespace: string;
  readonly contextName: string;
  /** The user's credential plugin; empty if there is none. */
  readonly exec: JsonObject;
  /** `Impersonate-…` headers, from flags and kubeconfig. */
  readonly headers: Readonly<Record<string, string>>;
  /** The configuration error that prevents any request. */
  readonly problem: KubectlError | undefined;
}

export function* choose(context: CommandContext, kubeconfig: Kubeconfig, flags: Flags): Task<KubeconfigChoice> {
  const { config } = kubeconfig;
  const contextName = flags.text('context') || text(config, 'current-context');
  const chosen = named(config, 'contexts', contextName, 'context');
  const clusterName = globalText(flags, 'cluster') || text(chosen, 'cluster');
  const userName = globalText(flags, 'user') || text(chosen, 'user');
  const cluster = withFlags(withPaths(kubeconfig, 'cluster', clusterName), flags, clusterFlags);
  const user = withFlags(withPaths(kubeconfig, 'user', userName), flags, userFlags);
  const wanted = impersonationHeaders(user, flags);
  const missing = new MissingParts(config, flags);
  const problems = [
    ...(contextName !== '' && chosen === undefined ? [new ContextNotFound(contextName)] : []),
    ...(yield* userProblems(context, userName, user)),
    ...execProblems(userName, user).map((problem) => new KubectlError(problem)),
    ...(wanted['Impersonate-User'] === undefined && Object.keys(wanted).length > 0
      ? [new KubectlError(`requesting uid, groups or user-extra for ${userName} without impersonating a user`)]
      : []),
    ...(yield* clusterProblems(
      context,
      clusterName,
      missing.cluster ? {} : { server: 'http://localhost:8080', ...cluster },
    )),
  ];
  const server = text(cluster, 'server') || 'http://localhost:8080';
  const token = yield* tokenOf(context, user);
  const target: ConnectionTarget = {
    server: server.includes('://') ? server : `http://${server}`,
    insecureSkipTlsVerify: at(cluster, 'insecure-skip-tls-verify') === true,
    certificateAuthority: yield* pem(context, cluster, 'certificate-authority'),
    clientCertificate: yield* pem(context, user, 'client-certificate'),
    clientKey: yield* pem(context, user, 'client-key'),
    token: typeof token === 'string' ? token : undefined,
    tlsServerName: text(cluster, 'tls-server-name') || undefined,
  };
  const problem =
    aggregate(problems) ??
    missing.problem(userName) ??
    targetProblem(server, target, flags) ??
    (typeof token === 'object' ? token : providerProblem(user)) ??
    ((flags.text('proxy-url') || text(cluster, 'proxy-url')) === ''
      ? undefined
      : new RawExit('not simulated: proxy-url of a cluster', 64));
  const own = problem === undefined ? yield* inCluster(context) : undefined;
  return {
    // The real client uses the in-cluster configuration only if nothing else is configured, not even a timeout.
    target: own !== undefined && isDefault(target, flags, wanted) ? own.target : target,
    namespace: text(chosen, 'namespace') || (own?.namespace ?? 'default'),
    contextName,
    exec: record(user, 'exec'),
    headers: wanted,
    problem,
  };
}

function isDefault(target: ConnectionTarget, flags: Flags, wanted: Readonly<Record<string, string>>): boolean {
  const { server, insecureSkipTlsVerify, ...rest } = target;
  return (
    server === 'http://localhost:8080' &&
    insecureSkipTlsVerify !== true &&
    Object.values(rest).every((each) => each === undefined) &&
    Object.keys(wanted).length === 0 &&
    /^0?$/.test(flags.text('request-timeout'))
  );
}

/** @source staging/src/k8s.io/client-go/transport/round_trippers.go */
function impersonationHeaders(user: JsonObject, flags: Flags): Record<string, string> {
  const headers: Record<string, string> = {};
  const name = globalText(flags, 'as') || text(user, 'as');
  const uid = globalText(flags, 'as-uid') || text(user, 'as-uid');
  const given = (flag: string) => (flags.find(flag) === undefined ? [] : flags.list(flag));
  const groups = given('as-group').length > 0 ? given('as-group') : texts(user, 'as-groups');
  const pairs = given('as-user-extra').flatMap((pair) => {
    const equals = pair.indexOf('=');
    return equals < 0 ? [] : [[pair.slice(0, equals), pair.slice(equals + 1)] as const];
  });
  const known = Object.keys(record(user, 'as-user-extra'));
  const extras =
    pairs.length > 0
      ? pairs
      : known.flatMap((key) => texts(user, 'as-user-extra', key).map((value) => [key, value] as const));
  if (name !== '') headers['Impersonate-User'] = name;
  if (uid !== '') headers['Impersonate-Uid'] = uid;
  if (groups.length > 0) headers['Impersonate-Group'] = groups.join(', ');
  for (const [key, value] of extras) {
    const header = `Impersonate-Extra-${key.replace(/[^\w!#$&'*+.^`|~-]/g, escaped)}`;
    headers[header] = headers[header] === undefined ? value : `${headers[header]}, ${value}`;
  }
  return headers;
}

const escaped = (char: string): string => encodeURIComponent(char);

/** Error: `context was not found for specified context: x`. */
class ContextNotFound extends KubectlError {
  constructor(name: string) {
    super(`context was not found for specified context: ${name}`);
  }
}

function aggregate(problems: readonly KubectlError[]): KubectlError | undefined {
  const [first] = problems;
  if (problems.length > 1)
    return new RawExit(`Error in configuration: \n${problems.map((each) => `* ${each.message}`).join('\n')}`);
  return first instanceof ContextNotFound ? new RawExit(`Error in configuration: ${first.message}`) : first;
}

/** Clusters and users that a flag names but the file does not contain. */
class MissingParts {
  readonly cluster: boolean;
  private readonly user: boolean;
  constructor(config: JsonObject, flags: Flags) {
    const isMissing = (flag: string, list: string): boolean => {
      const name = globalText(flags, flag);
      return name !== '' && named(config, list, name, flag) === undefined;
    };
    this.cluster = isMissing('cluster', 'clusters');
    this.user = isMissing('user', 'users');
  }
  problem(userName: string): KubectlError | undefined {
    return this.user ? new KubectlError(`auth info "${userName}" does not exist`) : undefined;
  }
}

const clusterFlags = ['server', 'certificate-authority', 'insecure-skip-tls-verify', 'tls-server-name'];
const userFlags = ['client-certificate', 'client-key', 'token', 'username', 'password'];

/** Flags override the kubeconfig. A file named by a flag overrides embedded data. */
function withFlags(entry: JsonObject | undefined, flags: Flags, names: readonly string[]): JsonObject {
  const merged: JsonObject = { ...entry };
  for (const name of names) {
    const given = globalText(flags, name);
    if (flags.find(name)?.kind === 'switch' ? !flags.changed(name) : given === '') continue;
    merged[name] = flags.find(name)?.kind === 'switch' ? flags.is(name) : given;
    delete merged[`${name}-data`];
    if (name === 'insecure-skip-tls-verify') {
      delete merged['certificate-authority'];
      delete merged['certificate-authority-data'];
    }
    if (name === 'certificate-authority') delete merged['insecure-skip-tls-verify'];
  }
  return merged;
}

/** A global flag, unless the command has its own flag of the same name (`--user` of rolebindings). */
function globalText(flags: Flags, name: string): string {
  return flags.find(name)?.kind === 'text' ? flags.text(name) : '';
}

function* userProblems(context: CommandContext, name: string, user: JsonObject): Task<KubectlError[]> {
  const [certificate, certificateData] = [text(user, 'client-certificate'), text(user, 'client-certificate-data')];
  const [key, keyData] = [text(user, 'client-key'), text(user, 'client-key-data')];
  if (certificate === '' && certificateData === '') return [];
  const problems: string[] = [];
  if (certificate !== '' && certificateData !== '')
    problems.push(`client-cert-data and client-cert are both specified for ${name}. client-cert-data will override.`);
  if (key !== '' && keyData !== '')
    problems.push(`client-key-data and client-key are both specified for ${name}; client-key-data will override`);
  if (key === '' && keyData === '') {
    problems.push(
      `client-key-data or client-key must be specified for ${name} to use the clientCert authentication method.`,
    );
  }
  problems.push(...(yield* unreadable(context, 'client-cert', certificate, name)));
  problems.push(...(yield* unreadable(context, 'client-key', key, name)));
  return problems.map((problem) => new KubectlError(problem));
}

function* clusterProblems(context: CommandContext, name: string, cluster: JsonObject): Task<KubectlError[]> {
  const problems: string[] = [];
  const authority = text(cluster, 'certificate-authority');
  if (text(cluster, 'server') === '') problems.push(`no server found for cluster "${name}"`);
  if (authority !== '' && text(cluster, 'certificate-authority-data') !== '') {
    problems.push(
      `certificate-authority-data and certificate-authority are both specified for ${name}. certificate-authority-data will override.`,
    );
  }
  problems.push(...(yield* unreadable(context, 'certificate-authority', authority, name)));
  return problems.map((problem) => new KubectlError(problem));
}

function* unreadable(context: CommandContext, what: string, path: string, name: string): Task<string[]> {
  if (path === '' || (yield* context.fs.exists(resolvePath(context, path)))) return [];
  return [`unable to read ${what} ${path} for ${name} due to open ${path}: no such file or directory`];
}

/** Errors that the real client finds only when it connects. */
function targetProblem(server: string, target: ConnectionTarget, flags: Flags): KubectlError | undefined {
  const timeout = flags.text('request-timeout') || '0';
  if (!/^\d+$|^(\d+(\.\d+)?(ns|us|µs|ms|s|m|h))+$/.test(timeout)) {
    return new KubectlError(
      'Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a corresponding time unit (e.g. 1s | 2m | 3h)',
    );
  }
  const scheme = /^(\w+):\/\//.exec(server)?.[1] ?? 'http';
  if (/^\w+:\/\/$/.test(server)) return new KubectlError(`host must be a URL or a host:port pair: "${server}"`);
  if (scheme !== 'http' && scheme !== 'https')
    return new RawExit(`Unable to connect to the server: unsupported protocol scheme "${scheme}"`);
  if (scheme === 'http') return undefined;
  const isPem = (part: string | undefined): boolean => part === undefined || part.includes('-----BEGIN ');
  if (target.certificateAuthority !== undefined && target.insecureSkipTlsVerify === true)
    return new KubectlError('specifying a root certificates file with the insecure flag is not allowed');
  const untrusted = rootsProblem(target.certificateAuthority ?? '');
  if (untrusted !== undefined) return new KubectlError(untrusted);
  if (!isPem(target.clientCertificate))
    return new KubectlError('tls: failed to find any PEM data in certificate input');
  return isPem(target.clientKey) ? undefined : new KubectlError('tls: failed to find any PEM data in key input');
}

function* pem(context: CommandContext, owner: JsonObject, field: string): Task<string | undefined> {
  const data = text(owner, `${field}-data`);
  if (data !== '') return decodeBase64(data);
  const path = text(owner, field);
  if (path === '') return undefined;
  const resolved = resolvePath(context, path);
  return (yield* context.fs.exists(resolved)) ? yield* context.fs.readFile(resolved) : undefined;
}
