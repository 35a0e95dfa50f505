/** The counters and gauges of kube-proxy. @source pkg/proxy/metrics/metrics.go */
import type { Io } from '../../kernel/io.ts';
import { counter, gauge, type MetricFamily, metricsText, OTHER_METRICS, plain } from '../api/protocols/prometheus.ts';
import { hostLinks } from '../client/netlink.ts';
import { categorizeEndpoints, endpointsByPort } from './endpoints.ts';
import { type KubeProxy, ruleSets } from './memory.ts';
import type { RuleSet } from './rules.ts';
import { servicePorts, usesLocalEndpoints } from './service-port.ts';
import { LOCALHOST_NODE_PORT_COUNTER } from './service-rules.ts';

const SYNC = 'kubeproxy_sync_proxy_rules';

export function proxyMetrics(me: KubeProxy, io: Io): string {
  const { counts } = me;
  const sets = ruleSets(me);
  const byFamily = (value: number) => sets.map(({ config }) => ({ labels: { ip_family: config.ipFamily }, value }));
  const checks = (path: string) =>
    counter(
      `kubeproxy_proxy_${path}_total`,
      `Cumulative proxy ${path} HTTP status`,
      ['200', '503'].flatMap((code) => {
        const value = counts.checks.get(`/${path} ${code}`);
        return value === undefined ? [] : { labels: { code }, value };
      }),
    );
  const failures = counts.failures === 0 ? [] : byFamily(counts.failures);
  const localhostPackets = hostLinks(io).netfilter.accounted.get(LOCALHOST_NODE_PORT_COUNTER) ?? 0;
  const families: MetricFamily[] = [
    counter(
      'kubeproxy_iptables_localhost_nodeports_accepted_packets_total',
      'Number of packets accepted on nodeports of loopback interface',
      me.nft === undefined ? plain(localhostPackets) : [],
    ),
    checks('healthz'),
    checks('livez'),
    counter(`${SYNC}_endpoint_changes_total`, 'Cumulative proxy rules Endpoint changes', plain(counts.endpointChanges)),
    me.nft === undefined
      ? counter(`${SYNC}_iptables_restore_failures_total`, 'Cumulative proxy iptables restore failures', failures)
      : counter(`${SYNC}_nftables_sync_failures_total`, 'Cumulative proxy nftables sync failures', failures),
    gauge(
      `${SYNC}_last_queued_timestamp_seconds`,
      'The last time a sync of proxy rules was queued',
      byFamily(counts.lastQueuedMs / 1_000),
    ),
    gauge(
      `${SYNC}_last_timestamp_seconds`,
      'The last time proxy rules were successfully synced',
      byFamily(me.lastUpdatedMs / 1_000),
    ),
    gauge(
      `${SYNC}_no_local_endpoints_total`,
      'Number of services with a Local traffic policy and no endpoints',
      sets.flatMap((rules) =>
        Object.entries(portsWithoutLocalEndpoints(rules)).map(([policy, value]) => ({
          labels: { ip_family: rules.config.ipFamily, traffic_policy: policy },
          value,
        })),
      ),
    ),
    counter(`${SYNC}_service_changes_total`, 'Cumulative proxy rules Service changes', plain(counts.serviceChanges)),
  ];
  return OTHER_METRICS + metricsText(families.map((family) => ({ ...family, help: `[ALPHA] ${family.help}` })));
}

/** Service ports whose traffic this node drops, because all their endpoints are on other nodes. */
function portsWithoutLocalEndpoints({ services, slices, config }: RuleSet): Record<string, number> {
  const counts = { external: 0, internal: 0 };
  for (const [name, service] of services)
    for (const port of servicePorts(service, config.ipFamily).filter(usesLocalEndpoints)) {
      const all = endpointsByPort(name, [...(slices.get(name)?.values() ?? [])], config.ipFamily).get(port.key) ?? [];
      const { any, local } = categorizeEndpoints(all, port, config);
      if (!any || local.length > 0) continue;
      if (port.externalPolicyLocal) counts.external++;
      if (port.internalPolicyLocal) counts.internal++;
    }
  return counts;
}
