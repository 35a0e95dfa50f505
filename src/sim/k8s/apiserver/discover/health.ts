/**
 * Health endpoints: `/livez`, `/readyz`, `/healthz` and their individual checks.
 * @source staging/src/k8s.io/apiserver/pkg/server/healthz/healthz.go
 */

import { goQuote } from '../../../lib/go-quote.ts';
import { healthcheckMetrics } from '../../client/component-metrics.ts';
import type { ApiRequest, ApiServer, Server } from '../memory.ts';
import { answer } from '../request.ts';
import { hasUnsyncedInformer } from '../store/unreadable.ts';

/** Post-start hooks that are simulated; health checks fail until they have finished. */
export const HOOKS = [
  'start-system-namespaces-controller',
  'start-service-ip-repair-controllers',
  'rbac/bootstrap-roles',
  'scheduling/bootstrap-system-priority-classes',
  'bootstrap-controller',
] as const;

/** All post-start hooks in the order of the health report. Those not simulated pass once the watch cache is synced. */
const ALL_HOOKS = [
  'start-apiserver-admission-initializer',
  'generic-apiserver-start-informers',
  'priority-and-fairness-config-consumer',
  'priority-and-fairness-filter',
  'storage-object-count-tracker-hook',
  'start-apiextensions-informers',
  'start-apiextensions-controllers',
  'crd-informer-synced',
  'start-system-namespaces-controller',
  'peer-endpoint-reconciler-controller',
  'start-cluster-authentication-info-controller',
  'start-kube-apiserver-identity-lease-controller',
  'start-kube-apiserver-identity-lease-garbage-collector',
  'storage-readiness',
  'start-legacy-token-tracking-controller',
  'start-service-ip-repair-controllers',
  'rbac/bootstrap-roles',
  'scheduling/bootstrap-system-priority-classes',
  'priority-and-fairness-config-producer',
  'bootstrap-controller',
  'start-kubernetes-service-cidr-controller',
  'aggregator-reload-proxy-client-cert',
  'start-kube-aggregator-informers',
  'apiservice-status-local-available-controller',
  'apiservice-status-remote-available-controller',
  'apiservice-registration-controller',
  'apiservice-wait-for-first-sync',
  'apiservice-discovery-controller',
  'kube-apiserver-autoregistration',
];
const LAST_HOOKS = ['apiservice-openapi-controller', 'apiservice-openapiv3-controller'];

const SIMULATED: ReadonlySet<string> = new Set(HOOKS);

const ENDPOINTS = ['healthz', 'livez', 'readyz'];

interface Check {
  readonly name: string;
  readonly ok: boolean;
}

function checks({ me }: Server, which: string): readonly Check[] {
  const reachable = isReachable(me);
  const hook = (name: string): Check => ({
    name: `poststarthook/${name}`,
    ok: SIMULATED.has(name) ? me.hooks.has(name) : me.cache.synced,
  });
  const isReadiness = which === 'readyz';
  return [
    { name: 'ping', ok: true },
    { name: 'log', ok: true },
    ...(isReadiness ? [] : [{ name: 'loopback-serving-certificate', ok: true }]),
    { name: 'etcd', ok: reachable },
    ...(isReadiness ? [{ name: 'etcd-readiness', ok: reachable }] : []),
    ...(isReadiness ? [{ name: 'informer-sync', ok: me.cache.synced && !hasUnsyncedInformer(me) }] : []),
    ...ALL_HOOKS.map(hook),
    { name: 'autoregister-completion', ok: me.cache.synced },
    ...LAST_HOOKS.map(hook),
    ...(isReadiness ? [{ name: 'shutdown', ok: !me.terminating }] : []),
  ];
}

/** The paths of all checks, as listed at `/`. */
export function healthPaths(server: Server): readonly string[] {
  return ENDPOINTS.flatMap((which) => [`/${which}`, ...checks(server, which).map(({ name }) => `/${which}/${name}`)]);
}

/** `/metrics/slis` */
export function healthMetrics(server: Server): string {
  return healthcheckMetrics(ENDPOINTS.flatMap((type) => checks(server, type).map((check) => ({ ...check, type }))));
}

/** Answers a health request. False when the path is none. */
export function answerHealth(server: Server, request: ApiRequest, path: string): boolean {
  const [, which = '', ...rest] = path.split('/');
  if (!ENDPOINTS.includes(which)) return false;
  if (rest.length === 0) {
    all(server, request, which);
    return true;
  }
  const check = checks(server, which).find(({ name }) => name === rest.join('/'));
  if (check === undefined) return false;
  if (check.ok) answer(request, 200, 'ok');
  else answer(request, 500, 'internal server error: reason withheld\n');
  return true;
}

/** True when every check of every endpoint passes. */
function isHealthy({ me }: Server): boolean {
  return (
    isReachable(me) &&
    me.cache.synced &&
    !hasUnsyncedInformer(me) &&
    !me.terminating &&
    HOOKS.every((name) => me.hooks.has(name))
  );
}

function isReachable({ etcd }: ApiServer): boolean {
  return etcd.error === '' && etcd.watchCall !== 0;
}

function all(server: Server, request: ApiRequest, which: string): undefined {
  const isVerbose = request.http.query?.['verbose'] !== undefined;
  // Fast path: probes come every second and only need `ok`.
  if (!isVerbose && isHealthy(server)) return answer(request, 200, 'ok');
  const list = checks(server, which);
  const excluded = new Set(request.http.query?.['exclude']?.split('\n'));
  const isFailed = list.some(({ name, ok }) => !ok && !excluded.has(name));
  if (!isFailed && !isVerbose) return answer(request, 200, 'ok');
  const lines = list.map(({ name, ok }) => {
    if (excluded.has(name)) return `[+]${name} excluded: ok\n`;
    return ok ? `[+]${name} ok\n` : `[-]${name} failed: reason withheld\n`;
  });
  const unknown = [...excluded].filter((wanted) => !list.some(({ name }) => name === wanted)).sort();
  if (unknown.length > 0)
    lines.push(`warn: some health checks cannot be excluded: no matches for ${unknown.map(goQuote).join(',')}\n`);
  if (isFailed) return answer(request, 500, `${lines.join('')}${which} check failed\n`);
  answer(request, 200, `${lines.join('')}${which} check passed\n`);
}
