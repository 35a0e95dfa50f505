/** Metrics of CoreDNS's plugin `prometheus`. @source plugin/metrics/vars/vars.go of coredns/coredns */
import { counter, gauge, metricsText, OTHER_METRICS } from '../../k8s/api/protocols/prometheus.ts';

export interface DnsCounts {
  /** By type: `A`. */
  readonly questions: Map<string, number>;
  /** By code: `NXDOMAIN`. */
  readonly answers: Map<string, number>;
}

export function createDnsCounts(): DnsCounts {
  return { questions: new Map(), answers: new Map() };
}

export function countQuestion({ questions }: DnsCounts, type: string): void {
  questions.set(type, (questions.get(type) ?? 0) + 1);
}

export function countAnswer({ answers }: DnsCounts, code: string): void {
  answers.set(code, (answers.get(code) ?? 0) + 1);
}

export function dnsMetrics({ questions, answers }: DnsCounts, version: string): string {
  const server = 'dns://:53';
  const zone = { view: '', zone: '.' };
  return (
    OTHER_METRICS +
    metricsText([
      gauge(
        'coredns_build_info',
        "A metric with a constant '1' value labeled by version, revision, and goversion from which CoreDNS was built.",
        [{ labels: { goversion: 'go1.26.1', version }, value: 1 }],
      ),
      counter(
        'coredns_dns_requests_total',
        'Counter of DNS requests made per zone, protocol and family.',
        [...questions].map(([type, value]) => ({
          labels: { family: '1', proto: 'udp', server, type, ...zone },
          value,
        })),
      ),
      counter(
        'coredns_dns_responses_total',
        'Counter of response status codes.',
        [...answers].map(([rcode, value]) => ({ labels: { rcode, server, ...zone }, value })),
      ),
    ])
  );
}
