/** Flags of kube-router. It runs without those for other BGP peers, tunnels and load balancing, and says so. */
import { type FlagTable, flagBool, flagMs, flagTable, flagText, parseFlags } from '../../lib/flags/flag-table.ts';

export interface Options {
  readonly runsFirewall: boolean;
  readonly runsRouter: boolean;
  readonly hasIpv6: boolean;
  readonly kubeconfig: string;
  readonly hostname: string;
  readonly syncPeriodMs: number;
  readonly healthPort: number;
  /** The flags that it runs without. */
  readonly ignored: readonly string[];
}

/** Switches without effect. These are on by default, and ask for what happens anyway. */
const USUALLY_ON =
  'advertise-pod-cidr auto-mtu disable-source-dest-check enable-cni enable-ibgp enable-ipv4 enable-overlay enable-pod-egress nodes-full-mesh';
const USUALLY_OFF =
  'advertise-cluster-ip advertise-external-ip advertise-loadbalancer-ip hairpin-mode override-nexthop';
const IGNORED_TEXTS =
  'bgp-holdtime bgp-port cluster-asn metrics-path metrics-port overlay-encap overlay-type peer-router-asns peer-router-ips ' +
  'peer-router-multihop-ttl peer-router-passwords peer-router-ports router-id routes-sync-period';

const FLAGS: FlagTable = {
  ...flagTable({ bool: `${USUALLY_ON} ${USUALLY_OFF} bgp-graceful-restart`, string: IGNORED_TEXTS }),
  'run-firewall': { type: 'bool', default: 'true' },
  'run-router': { type: 'bool', default: 'true' },
  'run-service-proxy': { type: 'bool', default: 'true' },
  'enable-ipv6': { type: 'bool', default: 'false' },
  'netpol-default-deny': { type: 'bool', default: 'false' },
  'use-nftables-for-netpol': { type: 'bool', default: 'false' },
  kubeconfig: { type: 'string', default: '' },
  master: { type: 'string', default: '' },
  'hostname-override': { type: 'string', default: '' },
  'iptables-sync-period': { type: 'duration', default: '5m0s' },
  'health-port': { type: 'int', default: '20244' },
  'service-cluster-ip-range': { type: 'strings', default: '10.96.0.0/12' },
  v: { type: 'int', default: '0' },
};

/** Flags of modes that are not simulated. */
const NOT_SIMULATED = ['run-service-proxy', 'netpol-default-deny', 'use-nftables-for-netpol'];

export function readOptions(
  args: readonly string[],
): { readonly ok: true; readonly options: Options } | { readonly ok: false; readonly error: string; status: 1 | 64 } {
  const parsed = parseFlags(FLAGS, args);
  if (!parsed.ok) return { ...parsed, status: 1 };
  const { flags } = parsed;
  const missing = NOT_SIMULATED.find((name) => flagBool(flags, name));
  if (missing !== undefined) return { ok: false, error: `not simulated: kube-router --${missing}`, status: 64 };
  const options = {
    runsFirewall: flagBool(flags, 'run-firewall'),
    runsRouter: flagBool(flags, 'run-router'),
    hasIpv6: flagBool(flags, 'enable-ipv6'),
    kubeconfig: flagText(flags, 'kubeconfig'),
    hostname: flagText(flags, 'hostname-override'),
    syncPeriodMs: flagMs(flags, 'iptables-sync-period'),
    healthPort: Number(flagText(flags, 'health-port')),
    ignored: [
      ...USUALLY_ON.split(' ').filter((name) => flags.set.has(name) && !flagBool(flags, name)),
      ...USUALLY_OFF.split(' ').filter((name) => flagBool(flags, name)),
      ...IGNORED_TEXTS.split(' ').filter((name) => flags.set.has(name)),
    ].map((name) => `--${name}`),
  };
  return { ok: true, options };
}
