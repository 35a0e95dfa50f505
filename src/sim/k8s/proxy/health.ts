/** HTTP endpoints of kube-proxy: its health (10256), its metrics (10249), and the health check node ports of services. */

import type { RequestEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import { splitHostPort } from '../../lib/address.ts';
import type { AppResponse } from '../../lib/network/http.ts';
import { formatTime } from '../../lib/time/time.ts';
import { MILLISECOND } from '../../lib/units.ts';
import { absentPage } from '../client/absent-pages.ts';
import { klog } from '../client/klog.ts';
import { endpointsByPort } from './endpoints.ts';
import { type KubeProxy, nodeOf, ruleSets } from './memory.ts';
import { proxyMetrics } from './metrics.ts';
import { nodePortAddresses } from './node-config.ts';
import { servicePorts } from './service-port.ts';

const FAMILIES = ['IPv4', 'IPv6'] as const;
const JSON_HEADERS = { 'Content-Type': 'application/json', 'X-Content-Type-Options': 'nosniff' };

export function listenForHealth({ configuration }: KubeProxy, io: Io): void {
  for (const address of [configuration?.healthzBindAddress ?? '', configuration?.metricsBindAddress ?? '']) {
    const { host, port } = splitHostPort(address);
    if (port === undefined) continue;
    if (!io.listen(port, { ip: host }))
      klog(
        io,
        'E',
        'server.go:420',
        `"Healthz server failed" err="listen tcp ${address}: bind: address already in use"`,
      );
  }
}

/** Opens and closes health check node ports, on which load balancers ask whether this node has endpoints of a service. */
export function listenForServiceHealth(me: KubeProxy, io: Io): void {
  const wanted = new Map<number, string>();
  for (const [name, service] of me.rules?.services ?? []) {
    if (service.spec.type !== 'LoadBalancer') continue;
    const port = FAMILIES.flatMap((family) => servicePorts(service, family))[0]?.healthCheckNodePort ?? 0;
    if (port !== 0) wanted.set(port, name);
  }
  for (const port of [...me.healthPorts.keys()])
    if (!wanted.has(port)) {
      io.unlisten(port);
      me.healthPorts.delete(port);
    }
  for (const [port, name] of wanted) {
    if (me.healthPorts.has(port) || listenOnNodePort(me, io, port)) me.healthPorts.set(port, name);
    else {
      const error = `err="listen tcp4 0.0.0.0:${port}: bind: address already in use"`;
      const text = `"Failed to start healthcheck" ${error} node="${me.nodeName}" service="${name}" port=${port}`;
      klog(io, 'E', 'service_health.go:163', text);
    }
  }
}

function listenOnNodePort({ rules }: KubeProxy, io: Io, port: number): boolean {
  const addresses = rules === undefined ? 'all' : nodePortAddresses(rules.config);
  return addresses === 'all' ? io.listen(port) : addresses.every((ip) => io.listen(port, { ip }));
}

export function answerHealth(me: KubeProxy, io: Io, { call, port, body }: RequestEvent): void {
  const path = pathOf(body);
  const service = me.healthPorts.get(port);
  if (service !== undefined) io.reply(call, serviceHealth(me, io, service));
  else if (port === splitHostPort(me.configuration?.metricsBindAddress ?? '').port)
    io.reply(call, metrics(me, io, path));
  else io.reply(call, ownHealth(me, io, path));
}

/** Unhealthy when a change has waited longer than twice the sync period. */
function isHealthy(me: KubeProxy, io: Io): boolean {
  const limitUs = 2 * (me.configuration?.syncPeriodMs ?? 0) * MILLISECOND;
  return me.queuedAtUs < 0 || io.now - me.queuedAtUs < limitUs;
}

function ownHealth(me: KubeProxy, io: Io, path: string): AppResponse {
  if (path !== '/healthz' && path !== '/livez') return notFound();
  const node = nodeOf(me);
  const eligible =
    node !== undefined &&
    node.metadata.deletionTimestamp === undefined &&
    !(node.spec?.taints ?? []).some(({ key }) => key === 'ToBeDeletedByClusterAutoscaler');
  const proxyHealthy = isHealthy(me, io);
  const healthy = proxyHealthy && (path === '/livez' || eligible);
  const now = formatTime(io.wallMs());
  const body = {
    lastUpdated: healthy ? now : formatTime(me.lastUpdatedMs),
    currentTime: now,
    ...(path === '/healthz' ? { nodeEligible: eligible } : {}),
    healthy: proxyHealthy,
    ...(me.lastUpdatedMs === 0
      ? {}
      : { status: { IPv4: { lastUpdated: formatTime(me.lastUpdatedMs), healthy: proxyHealthy } } }),
  };
  const status = healthy ? 200 : 503;
  const { checks } = me.counts;
  checks.set(`${path} ${status}`, (checks.get(`${path} ${status}`) ?? 0) + 1);
  return { status, headers: JSON_HEADERS, body: JSON.stringify(body) };
}

function serviceHealth(me: KubeProxy, io: Io, name: string): AppResponse {
  const [namespace = '', service = ''] = name.split('/');
  const slices = ruleSets(me).flatMap((rules) => [...(rules.slices.get(name)?.values() ?? [])]);
  const family = me.rules?.services.get(name)?.spec.ipFamilies?.[0] === 'IPv6' ? 'IPv6' : 'IPv4';
  const local = new Set<string>();
  for (const endpoints of endpointsByPort(name, slices, family).values())
    for (const { ip, ready, nodeName } of endpoints) if (ready && nodeName === me.nodeName) local.add(ip);
  const healthy = isHealthy(me, io);
  const body = { service: { namespace, name: service }, localEndpoints: local.size, serviceProxyHealthy: healthy };
  return {
    status: local.size > 0 && healthy ? 200 : 503,
    headers: { ...JSON_HEADERS, 'X-Load-Balancing-Endpoint-Weight': String(local.size) },
    body: JSON.stringify(body, undefined, '\t'),
  };
}

function metrics(me: KubeProxy, io: Io, path: string): AppResponse {
  switch (path) {
    case '/healthz':
      return { status: 200, body: 'ok' };
    case '/proxyMode':
      return { status: 200, body: me.configuration?.mode || 'iptables' };
    case '/metrics':
      return { status: 200, body: proxyMetrics(me, io) };
    default:
      return absentPage('kube-proxy', path) ?? notFound();
  }
}

function notFound(): AppResponse {
  return { status: 404, body: '404 page not found\n' };
}

function pathOf(body: unknown): string {
  if (typeof body !== 'object' || body === null || !('path' in body)) return '';
  return String(body.path).split('?')[0] ?? '';
}
