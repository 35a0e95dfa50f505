import { beforeEach, describe, expect, it } from 'vitest';
import type { EndpointSlice, Service } from '../../../src/sim/k8s/api/types.ts';
import type { ProxyNodeConfig } from '../../../src/sim/k8s/proxy/node-config.ts';
import { JUMPS } from '../../../src/sim/k8s/proxy/restore-text.ts';
import { generateRules } from '../../../src/sim/k8s/proxy/rules.ts';
import { connections } from '../../../src/sim/linux/netfilter/conntrack.ts';
import { appendRule, restoreChains } from '../../../src/sim/linux/netfilter/iptables.ts';
import { iptables } from '../../../src/sim/linux/netfilter/iptables-command.ts';
import { parseRuleText, splitWords } from '../../../src/sim/linux/netfilter/iptables-parse.ts';
import { hopText } from '../../../src/sim/linux/network/hop-text.ts';
import {
  addRoutes,
  BRIDGE_NF_CALL,
  type HostNetwork,
  IP_FORWARD,
  newHostNetwork,
  peerRoute,
  ROUTE_LOCALNET,
} from '../../../src/sim/linux/network/host.ts';
import { type Departure, type RouteOutcome, route } from '../../../src/sim/linux/network/network.ts';
import type { NetView } from '../../../src/sim/linux/network/packet-path.ts';

function linesOf({ trip }: RouteOutcome): string[] {
  return [...trip.there.hops, ...(trip.back?.hops ?? [])].map((hop) => `${hop.host} ${hopText(hop).join(': ')}`);
}

function lastHop({ trip }: RouteOutcome): string {
  return hopText((trip.back ?? trip.there).hops.at(-1)!)[1];
}

const NODES = ['node-1', 'node-2', 'node-3'];
const nodeIp = (node: string) => `192.168.0.1${node.at(-1)}`;
const podIp = (node: string, n: number) => `10.244.${node.at(-1)}.${n}`;

function config(node: string): ProxyNodeConfig {
  return {
    nodeName: node,
    zone: '',
    nodeIP: nodeIp(node),
    localIPs: ['127.0.0.1', nodeIp(node)],
    ipFamily: 'IPv4',
    localDetector: { kind: 'cidr', cidr: '10.244.0.0/16' },
    masqueradeAll: false,
    masqueradeMark: '0x4000',
    randomFully: true,
    nfacct: false,
    localhostNodePorts: true,
    nodePortAddresses: [],
    conntrackTCPBeLiberal: false,
  };
}

function service(spec: Partial<Service['spec']> = {}): Service {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'web', namespace: 'default' },
    spec: {
      type: 'NodePort',
      clusterIP: '10.96.0.50',
      ports: [{ port: 80, protocol: 'TCP', nodePort: 30080 }],
      ...spec,
    },
  };
}

function slice(pods: readonly { readonly node: string; readonly n: number }[]): EndpointSlice {
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    addressType: 'IPv4',
    metadata: { name: 'web-abc', namespace: 'default', labels: { 'kubernetes.io/service-name': 'web' } },
    ports: [{ name: '', port: 8080, protocol: 'TCP' }],
    endpoints: pods.map(({ node, n }) => ({ addresses: [podIp(node, n)], nodeName: node })),
  };
}

class Cluster {
  readonly hosts = new Map<string, HostNetwork>();
  readonly hostByIp = new Map<string, string>();
  readonly pods = new Set<string>();
  readonly kernelLog: string[] = [];
  cut = '';
  hairpin = true;
  nowUs = 1_000_000;
  closed = new Set<string>();
  private draws = 0;

  constructor() {
    for (const node of NODES) this.hosts.set(node, newHostNetwork(node, nodeIp(node), `10.244.${node.at(-1)}.0/24`));
    this.hosts.set('laptop', newHostNetwork('laptop', '192.168.0.9'));
    for (const { name, interfaces } of this.hosts.values()) this.hostByIp.set(interfaces.get('eth0')!, name);
    for (const node of NODES) {
      for (const other of NODES)
        if (other !== node) addRoutes(this.host(node), [peerRoute(`10.244.${other.at(-1)}.0/24`, nodeIp(other))]);
      for (const n of [2, 3, 4]) this.pods.add(podIp(node, n));
    }
  }

  host(name: string): HostNetwork {
    return this.hosts.get(name)!;
  }

  proxy(node: string, web: Service, slices: EndpointSlice): void {
    const tables = generateRules([web], [slices], config(node));
    const { netfilter, sysctls } = this.host(node);
    sysctls.set(ROUTE_LOCALNET, 1);
    expect(restoreChains(netfilter, 'filter', { chains: tables.filter })).toBeUndefined();
    expect(restoreChains(netfilter, 'nat', { chains: tables.nat })).toBeUndefined();
    for (const { table, from, rule } of JUMPS) iptables(netfilter, ['-t', table, '-I', from, ...splitWords(rule)]);
  }

  proxyEverywhere(web: Service, slices: EndpointSlice): void {
    for (const node of NODES) this.proxy(node, web, slices);
  }

  view(): NetView {
    return {
      host: (name) => this.hosts.get(name),
      hostByIp: this.hostByIp,
      nowUs: this.nowUs,
      random: () => {
        this.draws = (this.draws * 48271 + 11) % 2147483647;
        return (this.draws % 997) / 997;
      },
      pod: (host, ip) =>
        this.pods.has(ip) && ip.startsWith(`10.244.${host.at(-1)}.`)
          ? { device: 'veth1', bridge: 'cni0', hairpin: this.hairpin, mtu: 1_500, network: 'podnet' }
          : undefined,
      link: (from, to) => (this.cut === `${from}>${to}` ? 'cut' : 'up'),
      listens: (_host, ip, port) => !this.closed.has(`${ip}:${port}`),
      kernelLog: (_host, line) => this.kernelLog.push(line),
    };
  }

  go(departure: Departure): RouteOutcome {
    return route(this.view(), departure, { trace: true });
  }
}

const WEB = { ip: '10.96.0.50', port: 80 };
let cluster: Cluster;

beforeEach(() => {
  cluster = new Cluster();
});

function targets(departure: Departure, times = 40): string[] {
  const seen = new Set<string>();
  for (let i = 0; i < times; i++) {
    const end = cluster.go(departure);
    seen.add(end.outcome === 'delivered' ? `${end.ip}:${end.port}` : `${end.outcome}: ${lastHop(end)}`);
  }
  return [...seen].sort();
}

describe('pods without services', () => {
  it('reach each other on one node and across nodes, with their own source IP', () => {
    for (const destination of [podIp('node-1', 3), podIp('node-2', 2)]) {
      const end = cluster.go({
        host: 'node-1',
        podIp: podIp('node-1', 2),
        destination: { ip: destination, port: 8080 },
      });
      expect(end).toMatchObject({ outcome: 'delivered', ip: destination, source: { ip: podIp('node-1', 2) } });
    }
  });

  it('have no route when their node lacks the route to the other node', () => {
    cluster.host('node-1').routes = cluster
      .host('node-1')
      .routes.filter(({ via, to }) => via === undefined || to === '0.0.0.0/0');
    const end = cluster.go({
      host: 'node-1',
      podIp: podIp('node-1', 2),
      destination: { ip: podIp('node-2', 2), port: 8080 },
    });
    expect(end.outcome).toBe('noRoute');
  });

  it('lose the reply when only the return route is missing', () => {
    cluster.host('node-2').routes = cluster
      .host('node-2')
      .routes.filter(({ via, to }) => via === undefined || to === '0.0.0.0/0');
    const end = cluster.go({
      host: 'node-1',
      podIp: podIp('node-1', 2),
      destination: { ip: podIp('node-2', 2), port: 8080 },
    });
    expect(end).toMatchObject({ outcome: 'dropped', host: 'node-2' });
  });

  it('lose packets on a cut link, and on a node with ip_forward off', () => {
    const departure = {
      host: 'node-1',
      podIp: podIp('node-1', 2),
      destination: { ip: podIp('node-2', 2), port: 8080 },
    };
    cluster.cut = 'node-1>node-2';
    expect(cluster.go(departure)).toMatchObject({ outcome: 'dropped', loss: { kind: 'noAnswer', machine: 'node-2' } });
    cluster.cut = '';
    cluster.host('node-2').sysctls.set(IP_FORWARD, 0);
    expect(cluster.go(departure)).toMatchObject({ outcome: 'dropped', loss: { kind: 'forwardingOff' } });
  });

  it('get "no route" for an unknown IP, and "refused" for a closed port', () => {
    const from = { host: 'node-1', podIp: podIp('node-1', 2) };
    expect(cluster.go({ ...from, destination: { ip: podIp('node-2', 99), port: 80 } }).outcome).toBe('noRoute');
    cluster.closed.add(`${podIp('node-2', 2)}:80`);
    expect(cluster.go({ ...from, destination: { ip: podIp('node-2', 2), port: 80 } }).outcome).toBe('refused');
  });
});

describe('a service', () => {
  const everywhere = slice([
    { node: 'node-1', n: 2 },
    { node: 'node-2', n: 2 },
    { node: 'node-3', n: 2 },
  ]);
  const all = [`${podIp('node-1', 2)}:8080`, `${podIp('node-2', 2)}:8080`, `${podIp('node-3', 2)}:8080`];

  it('balances traffic from pods, nodes and outside over its endpoints', () => {
    cluster.proxyEverywhere(service(), everywhere);
    expect(targets({ host: 'node-1', podIp: podIp('node-1', 4), destination: WEB })).toEqual(all);
    expect(targets({ host: 'node-2', destination: WEB })).toEqual(all);
    expect(targets({ host: 'laptop', destination: { ip: nodeIp('node-3'), port: 30080 } })).toEqual(all);
    expect(targets({ host: 'node-1', destination: { ip: '127.0.0.1', port: 30080 } })).toEqual(all);
  });

  it("shows the endpoint the client's IP, or the node's when traffic is masqueraded", () => {
    cluster.proxyEverywhere(service(), slice([{ node: 'node-2', n: 2 }]));
    const inside = cluster.go({ host: 'node-1', podIp: podIp('node-1', 4), destination: WEB });
    expect(inside).toMatchObject({ outcome: 'delivered', source: { ip: podIp('node-1', 4) } });
    const outside = cluster.go({ host: 'laptop', destination: { ip: nodeIp('node-1'), port: 30080 } });
    expect(outside).toMatchObject({ outcome: 'delivered', source: { ip: nodeIp('node-1') } });
  });

  it('lets a pod reach itself only with hairpin mode and masquerading', () => {
    cluster.proxyEverywhere(service(), slice([{ node: 'node-1', n: 2 }]));
    const departure = { host: 'node-1', podIp: podIp('node-1', 2), destination: WEB };
    expect(cluster.go(departure)).toMatchObject({ outcome: 'delivered', source: { ip: '10.244.1.1' } });
    cluster.hairpin = false;
    expect(cluster.go(departure).outcome).toBe('dropped');
    const neighbour = { ...departure, podIp: podIp('node-1', 3) };
    expect(cluster.go(neighbour).outcome).toBe('delivered');
    cluster.hairpin = true;
    iptables(cluster.host('node-1').netfilter, ['-t', 'nat', '-F', 'KUBE-POSTROUTING']);
    expect(cluster.go(departure).outcome).toBe('dropped');
  });

  it('rejects connections without endpoints, and drops them with policy Local and no local endpoint', () => {
    cluster.proxyEverywhere(service(), slice([]));
    expect(cluster.go({ host: 'node-1', podIp: podIp('node-1', 2), destination: WEB })).toMatchObject({
      outcome: 'rejected',
    });
    cluster = new Cluster();
    cluster.proxyEverywhere(service({ externalTrafficPolicy: 'Local' }), slice([{ node: 'node-2', n: 2 }]));
    const knock = (node: string) => cluster.go({ host: 'laptop', destination: { ip: nodeIp(node), port: 30080 } });
    expect(knock('node-1').outcome).toBe('dropped');
    expect(knock('node-2')).toMatchObject({ outcome: 'delivered', source: { ip: '192.168.0.9' } });
  });

  it('is not reachable on a node without kube-proxy', () => {
    expect(cluster.go({ host: 'node-1', podIp: podIp('node-1', 2), destination: WEB }).outcome).toBe('noRoute');
    expect(cluster.go({ host: 'laptop', destination: { ip: nodeIp('node-1'), port: 30080 } }).outcome).toBe(
      'delivered',
    );
  });

  it('keeps open connections and sticky clients on their endpoint when the rules change', () => {
    cluster.proxyEverywhere(service(), slice([{ node: 'node-2', n: 2 }]));
    const known = { host: 'node-1', podIp: podIp('node-1', 4), destination: WEB, sourcePort: 55_555 };
    expect(cluster.go(known)).toMatchObject({ ip: podIp('node-2', 2) });
    cluster.proxyEverywhere(service(), slice([{ node: 'node-3', n: 2 }]));
    expect(cluster.go(known)).toMatchObject({ ip: podIp('node-2', 2) });
    expect(cluster.go({ ...known, sourcePort: 55_556 })).toMatchObject({ ip: podIp('node-3', 2) });

    cluster = new Cluster();
    cluster.proxyEverywhere(service({ sessionAffinity: 'ClientIP' }), everywhere);
    expect(targets({ host: 'node-1', podIp: podIp('node-1', 4), destination: WEB })).toHaveLength(1);
  });

  it('keeps a sticky client of a node port until it has been silent for the timeout', () => {
    const sessionAffinityConfig = { clientIP: { timeoutSeconds: 10 } };
    cluster.proxyEverywhere(service({ sessionAffinity: 'ClientIP', sessionAffinityConfig }), everywhere);
    const reachedEvery = (seconds: number) =>
      new Set(
        Array.from({ length: 20 }, () => {
          cluster.nowUs += seconds * 1_000_000;
          return targets({ host: 'laptop', destination: { ip: nodeIp('node-1'), port: 30080 } }, 1)[0];
        }),
      );
    expect(reachedEvery(9).size).toBe(1);
    expect(reachedEvery(11).size).toBeGreaterThan(1);
  });

  it('forgets the sticky clients when session affinity is turned off', () => {
    const client = { host: 'node-1', podIp: podIp('node-1', 4), destination: WEB };
    const reached = Array.from({ length: 10 }, () => {
      cluster.proxyEverywhere(service(), everywhere);
      cluster.proxyEverywhere(service({ sessionAffinity: 'ClientIP' }), everywhere);
      return targets(client, 3);
    });
    expect(reached.flat()).toHaveLength(10);
    expect(new Set(reached.flat()).size).toBeGreaterThan(1);
  });

  it('drops new connections when the conntrack table is full, with a kernel log message', () => {
    cluster.proxyEverywhere(service(), everywhere);
    cluster.host('node-1').conntrack.max = 3;
    const departure = { host: 'node-1', podIp: podIp('node-1', 4), destination: WEB };
    const outcomes = [1, 2, 3, 4].map(() => cluster.go(departure).outcome);
    expect(outcomes).toEqual(['delivered', 'delivered', 'delivered', 'dropped']);
    expect(cluster.kernelLog).toEqual(['nf_conntrack: nf_conntrack: table full, dropping packet']);
    expect(connections(cluster.host('node-1').conntrack)).toHaveLength(3);
  });

  it('fails between pods of one node when bridged replies bypass netfilter', () => {
    cluster.proxyEverywhere(service(), slice([{ node: 'node-1', n: 2 }]));
    const departure = { host: 'node-1', podIp: podIp('node-1', 3), destination: WEB };
    expect(cluster.go(departure).outcome).toBe('delivered');
    cluster.host('node-1').sysctls.set(BRIDGE_NF_CALL, 0);
    expect(cluster.go(departure)).toMatchObject({
      outcome: 'dropped',
      loss: { kind: 'strangeAnswer' },
    });
  });

  it('is subject to rules added by the user', () => {
    cluster.proxyEverywhere(service(), everywhere);
    const parsed = parseRuleText('-s 10.244.1.4 -p tcp --dport 8080 -j REJECT');
    if (!parsed.ok) throw new Error(parsed.error);
    appendRule(cluster.host('node-1').netfilter, 'filter', 'FORWARD', parsed.rule);
    expect(cluster.go({ host: 'node-1', podIp: podIp('node-1', 4), destination: WEB })).toMatchObject({
      outcome: 'rejected',
      host: 'node-1',
    });
  });

  it('can be traced: every hop with the matched rules', () => {
    cluster.proxyEverywhere(service(), slice([{ node: 'node-2', n: 2 }]));
    const end = cluster.go({ host: 'node-1', podIp: podIp('node-1', 4), destination: WEB, sourcePort: 40_000 });
    expect(linesOf(end)).toEqual([
      'node-1 veth: from the pod through veth1 on cni0',
      'node-1 nat PREROUTING: DNAT to 10.244.2.2:8080',
      'node-1 route: 10.244.2.2 via 192.168.0.12 dev eth0 (10.244.2.0/24)',
      'node-1 filter FORWARD: ACCEPT',
      'node-1 nat POSTROUTING: not translated',
      'node-1 wire: eth0 to node-2',
      'node-2 nat PREROUTING: not translated',
      'node-2 route: 10.244.2.2 dev cni0 (10.244.2.0/24)',
      'node-2 filter FORWARD: ACCEPT',
      'node-2 nat POSTROUTING: not translated',
      'node-2 pod: 10.244.2.2:8080 from 10.244.1.4:40000 through veth1 on cni0',
      'node-2 veth: from the pod through veth1 on cni0',
      'node-2 route: 10.244.1.4 via 192.168.0.11 dev eth0 (10.244.1.0/24)',
      'node-2 filter FORWARD: ACCEPT',
      'node-2 wire: eth0 to node-1',
      'node-1 route: 10.244.1.4 dev cni0 (10.244.1.0/24)',
      'node-1 filter FORWARD: ACCEPT',
      'node-1 pod: 10.244.1.4:40000 from 10.96.0.50:80 through veth1 on cni0',
    ]);
  });
});

describe('with 1,000 services', () => {
  it('routes a connection to a cluster IP in less than 100 µs', () => {
    const services: Service[] = [];
    const slices: EndpointSlice[] = [];
    for (let i = 0; i < 1000; i++) {
      const name = `svc-${i}`;
      services.push({
        ...service({ clusterIP: `10.96.${i >> 8}.${i & 255}`, type: 'ClusterIP' }),
        metadata: { name, namespace: 'default' },
      });
      slices.push({
        ...slice([
          { node: 'node-1', n: 2 },
          { node: 'node-2', n: 2 },
        ]),
        metadata: { name, namespace: 'default', labels: { 'kubernetes.io/service-name': name } },
      });
    }
    const tables = generateRules(services, slices, config('node-1'));
    const { netfilter, conntrack } = cluster.host('node-1');
    restoreChains(netfilter, 'filter', { chains: tables.filter });
    restoreChains(netfilter, 'nat', { chains: tables.nat });
    for (const { table, from, rule } of JUMPS) iptables(netfilter, ['-t', table, '-I', from, ...splitWords(rule)]);
    conntrack.max = 10_000_000;
    const view = cluster.view();
    const departure = { host: 'node-1', podIp: podIp('node-1', 4), destination: { ip: '10.96.3.200', port: 80 } };
    for (let i = 0; i < 5000; i++) route(view, departure, { close: true });
    let delivered = 0;
    // Measures the fastest of many short batches, because other load on the machine does not slow down all of them.
    let quickestMs = Number.POSITIVE_INFINITY;
    for (let batch = 0; batch < 200; batch++) {
      const start = performance.now();
      for (let i = 0; i < 100; i++) if (route(view, departure, { close: true }).outcome === 'delivered') delivered++;
      quickestMs = Math.min(quickestMs, performance.now() - start);
    }
    expect(delivered).toBe(20_000);
    expect(quickestMs * 10).toBeLessThan(100);
  });
});
