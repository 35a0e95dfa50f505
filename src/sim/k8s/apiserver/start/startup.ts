/** Startup of kube-apiserver: flags, files, connection to etcd, loading the watch cache. */

import type { Io } from '../../../kernel/io.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import { SECOND } from '../../../lib/units.ts';
import { prefixRangeEnd, type RangeResponse, type WatchResponse } from '../../api/protocols/etcd.ts';
import { klog, klogValue } from '../../client/klog.ts';
import { programVersion } from '../../client/settings/program-version.ts';
import { reportUnsimulated } from '../../client/settings/unsimulated.ts';
import { isPluginSimulated } from '../admit/admission.ts';
import { readAdmissionConfiguration } from '../admit/admission-configuration.ts';
import { DEFAULT_ON } from '../admit/admission-plugins.ts';
import { VALIDATING_POLICIES } from '../admit/policy-type-checks.ts';
import { API_SERVICES } from '../aggregate/api-services.ts';
import { openAudit } from '../audit/audit-log.ts';
import type { EtcdReply } from '../events.ts';
import { FLOW_SCHEMAS, PRIORITY_LEVELS } from '../fairness/flow-control.ts';
import { scheduleFlowRepair } from '../fairness/flow-defaults.ts';
import type { CacheEvent, ResourceCache, Server } from '../memory.ts';
import { DEFINITIONS, lackingVersions } from '../resources.ts';
import { resumeWaitingRequests } from '../serving.ts';
import { NO_KMS, readEncryptionConfiguration } from '../store/encryption-configuration.ts';
import {
  askEtcd,
  markEtcdReachable,
  markEtcdUnreachable,
  readEtcd,
  retryAtNextEndpoint,
} from '../store/etcd-connection.ts';
import { logUnreadable } from '../store/unreadable.ts';
import { applyEvent, loadCache } from '../watch/watch-cache.ts';
import { closeWatch, expireWatches, fanOut } from '../watch/watchers.ts';
import { concernsRanges } from '../write/service-ranges.ts';
import { configureAuthentication, configureAuthorization } from './access-settings.ts';
import { ensureServingCertificate, kubeletFileProblem, readCredentials, readEtcdTls } from './credentials.ts';
import { parseOptions } from './options.ts';

const PROGRAM = 'kube-apiserver';
const REGISTRY = '/registry/';
const SLICES = '/registry/endpointslices';
/** How long the server waits for etcd before it exits, to be restarted by the kubelet. */
export const ETCD_PATIENCE_MS = 20_000;
const RETRY_US = SECOND;
const ENCRYPTION_POLL_US = 60 * SECOND;

/** Reads flags and files. False: they are invalid, and the process has exited with the real server's message. */
export function configure(server: Server): boolean {
  const { me, io } = server;
  me.startedAt = io.now;
  me.version = programVersion(me.imageTag, io);
  const parsed = parseOptions(me.args, me.ip, me.version);
  if (!parsed.ok) {
    if (parsed.kind === 'validation') return commandFailed(io, parsed.error);
    io.log(`Error: ${parsed.error}`);
    io.exit(1);
    return false;
  }
  for (const warning of parsed.warnings) io.log(warning);
  klog(io, 'I', 'options.go:263', `external host was not specified, using ${parsed.options.advertiseAddress}`);
  klog(io, 'I', 'server.go:150', `"Version: ${me.version}"`);
  me.options = parsed.options;
  const plugins = parsed.options.admissionPlugins.filter(
    (name) => !DEFAULT_ON.includes(name) && !isPluginSimulated(name),
  );
  reportUnsimulated(io, PROGRAM, [
    ...parsed.unsimulated,
    ...plugins.map((name) => `admission plugin ${name}`),
    ...lackingVersions(parsed.options).map((name) => `the API ${name}`),
  ]);
  ensureServingCertificate(io, parsed.options);
  const credentials = readCredentials(server, parsed.options);
  if (typeof credentials === 'string') return commandFailed(io, credentials);
  const problem =
    configureEncryption(server) ??
    configureAuthentication(server) ??
    configureAuthorization(server) ??
    configureAudit(server);
  if (problem !== undefined) return commandFailed(io, problem);
  if (!configureAdmission(server)) return false;
  const unreadable = kubeletFileProblem(server);
  if (unreadable !== undefined) return commandFailed(io, unreadable);
  const etcdTls = readEtcdTls(server, parsed.options);
  if (typeof etcdTls === 'string') return commandFailed(io, etcdTls);
  me.credentials = { ...credentials, etcdTls };
  me.etcd.endpoints = [...parsed.options.etcdServers];
  const { clientCaFile, tlsCertFile, tlsKeyFile, etcdCertFile, etcdKeyFile, proxyCertFile } = parsed.options;
  for (const path of [clientCaFile, tlsCertFile, tlsKeyFile, etcdCertFile, etcdKeyFile, proxyCertFile])
    if (path !== '') io.watchFiles(path);
  return true;
}

/** @returns an error message if the file cannot be used */
function configureAudit(server: Server): string | undefined {
  const audit = openAudit(server, server.me.options);
  if (typeof audit === 'string') return audit;
  server.me.audit = audit;
  return undefined;
}

/** False: the file cannot be used, and the process has exited. */
function configureAdmission({ me, io }: Server): boolean {
  const path = me.options.admissionConfigFile;
  if (path === '') return true;
  const read = readAdmissionConfiguration(path, io);
  if (!read.ok) return read.isFatal ? crash(io, 'config.go:145', read.error) : commandFailed(io, read.error);
  me.podSecurity = read.podSecurity;
  me.lackingChecks = read.lackingChecks;
  const others = read.others.map((plugin) => `the configuration of admission plugin ${plugin}`);
  reportUnsimulated(io, PROGRAM, others);
  return true;
}

/** @returns an error message if the file cannot be used */
function configureEncryption({ me, io }: Server): string | undefined {
  const { encryptionFile: path, reloadsEncryption: reloads } = me.options;
  if (path === '') return undefined;
  const text = io.readFile(path);
  const providers = readEncryptionConfiguration(path, text);
  if (providers === NO_KMS) reportUnsimulated(io, PROGRAM, ['the kms provider'], true);
  if (typeof providers === 'string') return providers;
  me.encryption = { path, text, providers };
  if (reloads) io.setTimer('encryption', ENCRYPTION_POLL_US, { type: 'ENCRYPTION_TICK' });
  return undefined;
}

/** With automatic reload, a changed file takes effect within a minute. An invalid one leaves the providers as they are. */
export function reloadEncryption(server: Server): undefined {
  const { me, io } = server;
  if (me.encryption === undefined) return;
  io.setTimer('encryption', ENCRYPTION_POLL_US, { type: 'ENCRYPTION_TICK' });
  const { path } = me.encryption;
  const text = io.readFile(path);
  if (text === me.encryption.text) return;
  const providers = readEncryptionConfiguration(path, text);
  if (typeof providers === 'string') {
    const error = `error processing encryption config file ${path}: ${providers}`;
    klog(io, 'E', 'controller.go:168', `"Unhandled Error" err=${goQuote(error)}`);
    return;
  }
  me.encryption = { path, text, providers };
  load(server);
}

function commandFailed(io: Io, error: string): false {
  klog(io, 'E', 'run.go:72', `"command failed" err=${klogValue(error)}`);
  io.exit(1);
  return false;
}

function crash(io: Io, source: string, error: string): false {
  klog(io, 'F', source, error);
  io.exit(255);
  return false;
}

/** Reloads certificates and keys after their files changed. False when the new ones are unusable. */
export function rereadCertificates(server: Server): boolean {
  const { me, io } = server;
  const etcdTls = readEtcdTls(server, me.options);
  const { etcdTls: known } = me.credentials;
  // etcd's client reads its certificate at each handshake, but the CA only once.
  if (known !== undefined && typeof etcdTls === 'object' && etcdTls.certificate !== known.certificate)
    me.credentials = { ...me.credentials, etcdTls: { ...etcdTls, ca: known.ca } };
  const credentials = readCredentials(server, me.options);
  if (typeof credentials === 'string') {
    klog(io, 'E', 'dynamic_serving_content.go:141', `key failed with : ${credentials}`);
    return false;
  }
  me.credentials = { ...credentials, etcdTls: me.credentials.etcdTls };
  return true;
}

/** Reloads certificates and serves new connections with them. */
export function reloadCredentials(server: Server): undefined {
  const { me, io } = server;
  if (!rereadCertificates(server)) return;
  klog(io, 'I', 'tlsconfig.go:203', '"Loaded serving cert"');
  io.unlisten(me.options.securePort);
  serve(server);
}

/** Listens on the secure port. */
export function serve({ me, io }: Server): boolean {
  const { securePort, bindAddress } = me.options;
  const { servingCertificate: certificate, servingKey: key, clientCa } = me.credentials;
  const tls = { certificate, key, clientCa, clientAuth: 'request' } as const;
  const ip = bindAddress === '0.0.0.0' || bindAddress === '::' ? undefined : bindAddress;
  if (io.listen(securePort, { tls, ...(ip !== undefined && { ip }) })) return true;
  const address = `${bindAddress}:${securePort}`;
  const error = `failed to listen on ${address}: listen tcp ${address}: bind: address already in use`;
  return commandFailed(io, `failed to create listener: ${error}`);
}

/** Reads everything below /registry/ from etcd. */
export function load(server: Server): undefined {
  const request = { method: 'Range', key: REGISTRY, rangeEnd: prefixRangeEnd(REGISTRY) } as const;
  askEtcd(server, request, { kind: 'load', what: '', tries: 0 }, ETCD_PATIENCE_MS);
}

/** Fills the watch cache with etcd's answer; after a failure, tries the next endpoint or waits a second. */
export function receiveObjects(server: Server, event: EtcdReply): undefined {
  const { me, io } = server;
  const reply = readEtcd(server, event);
  if (!reply.ok) {
    retryAtNextEndpoint(server, reply, { kind: 'load', what: '', tries: 0 });
    io.setTimer('etcd', RETRY_US, { type: 'LOAD' });
    return;
  }
  const { kvs, header } = reply.body as RangeResponse;
  const again = me.cache.synced;
  loadCache(me, kvs, header.revision, io.now);
  me.flow.schemas = undefined;
  if (again) expireWatches(server);
  logUnreadable(server);
  openEtcdWatch(server);
  resumeWaitingRequests(server);
  io.raise({ type: 'LOADED' });
}

/** Opens the single etcd watch that keeps the cache up to date, starting after the cache's revision. */
export function openEtcdWatch(server: Server): undefined {
  const { me, io } = server;
  if (me.etcd.watchCall !== 0) io.cancel(me.etcd.watchCall);
  const startRevision = me.cache.revision + 1;
  const request = {
    method: 'Watch',
    key: REGISTRY,
    rangeEnd: prefixRangeEnd(REGISTRY),
    startRevision,
    progressNotify: true,
    requireLeader: true,
  } as const;
  me.etcd.watchCall = askEtcd(server, request, { kind: 'watch', what: '', tries: 0 }, 0);
}

/** Applies a response of the etcd watch to the cache, and notifies watchers. */
export function applyWatchResponse(server: Server, response: WatchResponse): undefined {
  const { me, io } = server;
  if (response.canceled) {
    me.etcd.watchCall = 0;
    if (response.compactRevision !== 0) {
      klog(io, 'W', 'watcher.go:338', 'watch chan error: etcdserver: mvcc: required revision has been compacted');
      load(server);
      return;
    }
    etcdWatchFailed(server, response.cancelReason ?? 'etcdserver: watch canceled');
    return;
  }
  if (response.created) markEtcdReachable(server);
  const changes: { resource: ResourceCache; event: CacheEvent }[] = [];
  const mastersBefore = me.cache.masters.size;
  const unreadableBefore = me.cache.unreadable?.size ?? 0;
  for (const event of response.events) {
    const change = applyEvent(me, event, io.now);
    if (change !== undefined) changes.push(change);
  }
  // With events, the header's revision may be ahead of them; only the events, or a response without events, tell which revision the cache has reached.
  const last = response.events[response.events.length - 1];
  const revision = last === undefined ? (response.created ? 0 : response.header.revision) : last.kv.modRevision;
  if (revision > me.cache.revision) me.cache.revision = revision;
  if (changes.length > 0) fanOut(server, changes);
  if ((me.cache.unreadable?.size ?? 0) > unreadableBefore) {
    for (const { call, prefix } of [...me.watchers.values()])
      if (me.cache.unreadable?.has(prefix) === true) closeWatch(server, call, true);
    logUnreadable(server);
  }
  const changed = (prefix: string): boolean => changes.some(({ resource }) => resource.prefix === prefix);
  if (changed(FLOW_SCHEMAS) || changed(PRIORITY_LEVELS)) {
    me.flow.schemas = undefined;
    io.raise({ type: 'FLOW_SCHEMAS' });
    scheduleFlowRepair(server);
  }
  if (changed(DEFINITIONS)) io.raise({ type: 'DEFINITIONS' });
  if (changed(VALIDATING_POLICIES)) io.raise({ type: 'POLICIES' });
  if (concernsRanges(server, changed)) io.raise({ type: 'SERVICE_RANGES' });
  const servicesMatter = me.aggregated.size > 0 && (changed('/registry/services/specs') || changed(SLICES));
  if (servicesMatter || changed(DEFINITIONS) || changed(API_SERVICES)) io.raise({ type: 'API_SERVICES' });
  if (me.cache.masters.size !== mastersBefore) io.raise({ type: 'MASTERS_CHANGED' });
  resumeWaitingRequests(server);
}

/** The etcd watch failed: reopen it in a second, at the next endpoint. */
export function etcdWatchFailed(server: Server, error: string): undefined {
  const { me, io } = server;
  me.etcd.watchCall = 0;
  if (me.etcd.error === '') klog(io, 'E', 'reflector.go:200', `"Failed to watch" err="${error}"`);
  markEtcdUnreachable(server, error);
  me.etcd.current = (me.etcd.current + 1) % me.etcd.endpoints.length;
  io.setTimer('etcd', RETRY_US, { type: 'REWATCH' });
}
