/** Checks `--node-ip` against the machine's interfaces. @source pkg/kubelet/kubelet_node_status.go validateNodeIP */
import type { Io } from '../../kernel/io.ts';
import { klog } from '../client/klog.ts';
import { hostLinks, interfacesLike } from '../client/netlink.ts';
import type { KubeletConfig } from './config/config.ts';

/** If an address is not the machine's, the kubelet logs that, and the node keeps the machine's own. */
export function withOwnAddresses(io: Io, config: KubeletConfig): KubeletConfig {
  const given = config.nodeIps.map((ip) => (ip === '0.0.0.0' ? io.ip : ip));
  const problems = given.map((ip) => problemOf(io, ip));
  const at = problems.findIndex((problem) => problem !== undefined);
  if (at >= 0) {
    const error = JSON.stringify(`failed to validate ${at === 0 ? 'nodeIP' : 'secondaryNodeIP'}: ${problems[at]}`);
    const text = `"Failed to set some node status fields" err=${error} node="${config.nodeName}"`;
    klog(io, 'E', 'kubelet_node_status.go:723', text);
    io.meetLimit(
      "not simulated: a new node without an address, as this --node-ip would give; it has the machine's own",
    );
  }
  const nodeIps = at < 0 ? given : [io.ip];
  return { ...config, nodeIps, nodeIp: nodeIps[0] ?? io.ip };
}

function problemOf(io: Io, ip: string): string | undefined {
  if (ip === io.ip) return undefined;
  if (ip.startsWith('127.') || ip === '::1') return "nodeIP can't be loopback address";
  const isOwn = [...interfacesLike(hostLinks(io), ip).values()].includes(ip);
  return isOwn ? undefined : `node IP: "${ip}" not found in the host's network interfaces`;
}
