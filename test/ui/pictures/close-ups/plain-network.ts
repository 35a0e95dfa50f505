/** A plain cluster with a pod network: routes, veths, listeners, a Service with its rules, and recorded connections. */
import type { KubeObject } from '../../../../src/sim/k8s/api/types.ts';
import { addDevice } from '../../../../src/sim/k8s/client/netlink.ts';
import { NETNS_DISK } from '../../../../src/sim/k8s/client/pod-interfaces.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { iptablesRestore } from '../../../../src/sim/linux/netfilter/iptables-restore.ts';
import { networkOf } from '../../../../src/sim/linux/network/connection-routing.ts';
import { addRoutes, newHostNetwork, peerRoute } from '../../../../src/sim/linux/network/host.ts';
import { objectOf, type Parts, podOf } from '../../../support/plain-objects.ts';
import { has, plainCluster, sends, together } from './plain-cluster.ts';

export type Network = ReturnType<typeof plainNetwork>;
export type Arrange = (network: Network) => unknown;

export const SERVICE_IP = '10.96.0.80';
const NODES = [1, 2, 3];

/** `node-2` has the pod range 10.244.2.0/24, a route to each other node's range, and a kube-proxy. */
function plainNetwork() {
  const cluster = plainCluster();
  const of = (host: string) => networkOf(cluster.state, host);
  const [rangeOf, ipOf] = [(node: number) => `10.244.${node}.0/24`, (node: number) => `192.168.56.2${node}`];
  cluster.put(
    objectOf('Node', 'cp-1', { metadata: { labels: { 'node-role.kubernetes.io/control-plane': '' } } }),
    objectOf('ServiceCIDR', 'kubernetes', { spec: { cidrs: ['10.96.0.0/12'] } }),
  );
  for (const node of NODES) {
    const name = `node-${node}`;
    cluster.put(objectOf('Node', name, { metadata: { labels: { os: 'linux' } }, spec: { podCIDRs: [rangeOf(node)] } }));
    Object.assign(of(name), newHostNetwork(name, ipOf(node), rangeOf(node)));
    addRoutes(
      of(name),
      NODES.filter((other) => other !== node).map((other) => peerRoute(rangeOf(other), ipOf(other))),
    );
    cluster.host(name).disks.set(NETNS_DISK, { pods: new Map() });
    cluster.run(`${name}/kube-proxy`, { caches: { endpointslices: {}, nodes: {} } }, { state: 'idle' });
  }
  return {
    ...cluster,
    of,
    veths: (host: string) => (cluster.host(host).disks.get(NETNS_DISK) as { pods: Map<string, object> }).pods,
  };
}

export function arranged(...steps: readonly Arrange[]): Network {
  const network = plainNetwork();
  together(...steps)(network);
  return network;
}

export const loses =
  (object: KubeObject): Arrange =>
  (network) =>
    network.remove(object);
export const powers =
  (host: string, powered: boolean): Arrange =>
  (network) =>
    Object.assign(network.host(host), { powered });
export const pings = (host: string, to: string, seconds?: number, fields: object = {}) =>
  sends({ type: 'packet', host, to, port: 0, protocol: 'icmp', ...fields }, seconds);

/** @param end  `2.5` for 10.244.2.5 on node-2 */
const placeOf = (end: string) => ({ host: `node-${end[0]}`, ip: `10.244.${end}` });

/** A pod with a sandbox and a veth, which listens on port 80. @param end  of its address */
export function runs(name: string, end: string, { status, ...parts }: Parts = {}): Arrange {
  return (network) => {
    const { host, ip } = placeOf(end);
    const pod = podOf(name, host, { ...parts, status: { podIP: ip, podIPs: [{ ip }], ...status } });
    network.put(pod);
    network.addSandbox(pod, ip);
    addDevice(network.of(host), `veth-${name}`);
    network.veths(host).set(ip, { device: `veth-${name}`, bridge: 'cni0', hairpin: true, mtu: 1_500 });
    listens(`${host}/${ip}:80`, `${host}/${pod.metadata.namespace}/${name}/app`)(network);
  };
}

export function listens(key: string, id: string): Arrange {
  return ({ state }) => state.listeners.set(key, { process: { id, program: 'nginx' } } as never);
}

export function service(spec: object = {}, name = 'web', metadata: object = {}): KubeObject {
  const { clusterIP = SERVICE_IP } = spec as { clusterIP?: string };
  const ports = [{ port: 80, nodePort: name === 'web' ? 30_080 : undefined, protocol: 'TCP' }];
  return objectOf('Service', name, {
    metadata,
    spec: { type: 'NodePort', clusterIP, clusterIPs: [clusterIP], selector: { app: name }, ports, ...spec },
  });
}

/** The EndpointSlice of the Service web. @param endpoints  `1.2` is ready, and `1.2 unready` and `1.2 terminating` are not */
export function lists(...endpoints: string[]): Arrange {
  return has(
    objectOf('EndpointSlice', 'web', {
      metadata: { labels: { 'kubernetes.io/service-name': 'web' } },
      addressType: 'IPv4',
      ports: [{ port: 80, protocol: 'TCP' }],
      endpoints: endpoints.map((endpoint) => {
        const [end = '', state] = endpoint.split(' ');
        const conditions = { ready: !state, serving: state !== 'unready', terminating: state === 'terminating' };
        return { addresses: [placeOf(end).ip], nodeName: placeOf(end).host, conditions };
      }),
    }),
  );
}

interface Rules {
  readonly host?: string;
  readonly isByHand?: boolean;
  readonly chances?: readonly number[];
  /** Further rules of the table filter. */
  readonly filter?: readonly string[];
}

/** Writes the rules of the Service web, by default on node-1. @param ends  of the endpoints' addresses; undefined removes the rules */
export function writes(
  ends: readonly string[] | undefined,
  { host = 'node-1', isByHand = false, chances, filter = [] }: Rules = {},
): Arrange {
  const chain = (kind: string, at = 0) => `KUBE-${kind}-${String(at + 2).repeat(16)}`;
  const web = '-p tcp -m comment --comment default/web -m tcp';
  const toWeb = `-A KUBE-SERVICES -d ${SERVICE_IP}/32 ${web} --dport 80`;
  const declared = (...chains: string[]) => chains.map((name) => `:${name} - [0:0]`);
  const dnat = ends?.length
    ? [
        ...declared('KUBE-NODEPORTS', chain('EXT'), chain('SVC'), ...ends.map((_, at) => chain('SEP', at))),
        `${toWeb} -j ${chain('SVC')}`,
        '-A KUBE-SERVICES -m addrtype --dst-type LOCAL -j KUBE-NODEPORTS',
        `-A KUBE-NODEPORTS ${web} --dport 30080 -j ${chain('EXT')}`,
        `-A ${chain('EXT')} -j ${chain('SVC')}`,
        ...ends.flatMap((end, at) => {
          const chance = chances?.[at] ?? 1 / (ends.length - at);
          return [
            `-A ${chain('SVC')} ${chance < 1 ? `-m statistic --mode random --probability ${chance} ` : ''}-j ${chain('SEP', at)}`,
            `-A ${chain('SEP', at)} -p tcp -m tcp -j DNAT --to-destination ${placeOf(end).ip}:80`,
          ];
        }),
      ]
    : [];
  const table = (name: string, hook: string, rules: readonly string[]) =>
    [
      `*${name}`,
      ...declared('KUBE-SERVICES'),
      ...rules,
      `-A ${hook} -j KUBE-SERVICES`,
      '-A OUTPUT -j KUBE-SERVICES',
      'COMMIT\n',
    ].join('\n');
  const text =
    table('nat', 'PREROUTING', dnat) +
    table('filter', 'FORWARD', [...filter, ...(ends?.length === 0 ? [`${toWeb} -j REJECT`] : [])]);
  return ({ of }) => {
    const { exitCode, ...output } = iptablesRestore(of(host).netfilter, [], text);
    if (exitCode !== 0) throw new Error(JSON.stringify(output));
    Object.assign(of(host), { rulesWritten: { atUs: 96 * SECOND, isByHand } });
  };
}

interface Call {
  /** A machine, or a pod with the end of its address: `client 1.9`. */
  readonly from?: string;
  /** It does not come from a command. */
  readonly isSteady?: boolean;
  readonly seconds?: number;
  /** The end of the address to which a rule has sent it. */
  readonly to?: string;
  readonly ip?: string;
  readonly port?: number;
  readonly outcome?: string;
  readonly packet?: object;
  readonly call?: object;
}

/** Records a connection. By default, a command on node-1 has called the Service web a second ago, and has got an answer. */
export function calls(given: Call = {}): Arrange {
  const {
    from = 'node-1',
    isSteady = false,
    seconds = 99,
    to,
    ip = SERVICE_IP,
    port = 80,
    outcome = 'delivered',
  } = given;
  const [name = '', end] = from.split(' ');
  const place = end ? placeOf(end) : { host: name };
  const caller = {
    ...place,
    ownNetwork: Boolean(end),
    program: isSteady ? 'wget' : 'external',
    process: end ? `${place.host}/default/${name}/app` : '',
  };
  return ({ state }) => {
    const host = state.hostByIp.get(ip) ?? place.host;
    const translation = to && { host, chain: 'KUBE-SEP', ip: placeOf(to).ip, port: 80 };
    const packets = [{ ip, port, outcome, host, translation, filters: [], ...given.packet }];
    const ending = outcome === 'delivered' ? { body: { status: 200 } } : { error: outcome };
    const { roots } = state.recording;
    const known = { id: roots.length + 1, at: seconds * SECOND, address: `${ip}:${port}`, protocol: 'tcp', calls: [] };
    roots.push({ ...known, caller, packets, end: ending, ...given.call } as never);
  };
}

export const LOOKUP = { ip: '10.96.0.10', port: 53, call: { body: { name: 'web' }, protocol: 'udp' } };
