/**
 * The plugin `portmap`: iptables rules that forward the `hostPort`s of a node to its pods.
 * @source containernetworking/plugins plugins/meta/portmap/portmap_iptables.go
 */
import type { Jump, NetfilterChange } from '../../k8s/api/protocols/netfilter.ts';
import type { Io } from '../../kernel/io.ts';
import { containerdDisk, type StoredSandbox } from '../containerd/containerd-state.ts';

const DNAT = 'CNI-HOSTPORT-DNAT';
const SET_MARK = 'CNI-HOSTPORT-SETMARK';
const MASQUERADE = 'CNI-HOSTPORT-MASQ';
const MARK = '0x2000/0x2000';

const JUMPS: readonly Jump[] = [
  { table: 'nat', from: 'PREROUTING', to: DNAT, rule: `-m addrtype --dst-type LOCAL -j ${DNAT}` },
  { table: 'nat', from: 'OUTPUT', to: DNAT, rule: `-m addrtype --dst-type LOCAL -j ${DNAT}` },
  {
    table: 'nat',
    from: 'POSTROUTING',
    to: MASQUERADE,
    rule: `-m comment --comment "CNI portfwd requiring masquerade" -j ${MASQUERADE}`,
  },
];

/** Writes the rules of all pods with host ports, after one of them has got or lost its address. */
export function mapPorts(io: Io, changed: StoredSandbox): void {
  if (changed.ip !== '' && changed.additionalIps?.length) io.meetLimit('not simulated: hostPort for IPv6');
  const mapped = [...containerdDisk(io).sandboxes.values()].filter(({ hasHostPorts, ip }) => hasHostPorts && ip !== '');
  const chains = new Map([
    [DNAT, mapped.map((sandbox) => `-m comment --comment "dnat id: ${sandbox.id}" -j ${chainOf(sandbox)}`)],
    [SET_MARK, [`-m comment --comment "CNI portfwd masquerade mark" -j MARK --set-xmark ${MARK}`]],
    [MASQUERADE, [`-m mark --mark ${MARK} -j MASQUERADE`]],
    ...mapped.map((sandbox): [string, string[]] => [chainOf(sandbox), rulesOf(sandbox)]),
  ]);
  const change: NetfilterChange = {
    tables: { nat: { chains, deletedUnlessGiven: '^CNI-DN-' } },
    jumps: JUMPS,
    sysctls: { 'net.ipv4.conf.all.route_localnet': 1 },
  };
  io.spawn({
    name: `portmap-${changed.ip === '' ? 'del' : 'add'}-${changed.id.slice(0, 12)}`,
    program: 'iptables-restore',
    args: ['--wait', '--noflush'],
    log: 'containerd.service',
    config: Object.freeze({ change }),
  });
}

function chainOf({ id }: StoredSandbox): string {
  return `CNI-DN-${id.slice(0, 21)}`;
}

/** Packets from the pod itself and from localhost are masqueraded, because their answers would not find the way back. */
function rulesOf({ ip, config }: StoredSandbox): string[] {
  return config.portMappings.flatMap(({ hostIp, hostPort, containerPort, protocol }) => {
    const name = protocol.toLowerCase();
    const match = `${/^(0\.0\.0\.0|::|)$/.test(hostIp) ? '' : `-d ${hostIp}/32 `}-p ${name} -m ${name} --dport ${hostPort}`;
    return [
      `-s ${ip}/32 ${match} -j ${SET_MARK}`,
      `-s 127.0.0.1/32 ${match} -j ${SET_MARK}`,
      `${match} -j DNAT --to-destination ${ip}:${containerPort}`,
    ];
  });
}
