/** The network tools that only containers have: ifconfig, ip, route, and servers. */

import { isIpv6 } from '../../../lib/address.ts';
import { hasCapability } from '../../../lib/linux/capabilities.ts';
import { write } from '../../../sh/streams.ts';
import type { Tool } from '../../../sh/tool.ts';
import { ncClient } from '../../../sh/tools/network/netcat-client.ts';
import { fail, notSimulated } from '../../../sh/tools/options.ts';
import { networkOfProcess } from '../../network/connection-routing.ts';
import { IP_CHANGE, ipCommand } from '../../network/ip-command.ts';
import { broadcastOf, type Link, namespaceOf, netmaskOf } from '../../network/links.ts';
import type { ContainerRun, ContainerTool } from '../container-run.ts';
import { httpd, ncListener } from './servers.ts';

/** `nc` listens with `-l`. */
const nc: ContainerTool = {
  start: (run, args, name) =>
    (args.some((arg) => /^-[a-z]*l/.test(arg)) ? ncListener : ncClient).start(run, args, name),
  go(run, state) {
    const tool: ContainerTool = 'isLasting' in state ? ncListener : ncClient;
    return tool.go?.(run, state) ?? 0;
  },
};

const ifconfig = (run: ContainerRun, args: readonly string[]): number => {
  if (args.length > 1)
    return hasCapability(run.me.config, 'NET_ADMIN')
      ? notSimulated(run, `ifconfig ${args.join(' ')} in a container`)
      : fail(run, 'ifconfig: SIOCSIFADDR: Operation not permitted');
  const [wanted] = args;
  if (wanted?.startsWith('-') === true && wanted !== '-a') return notSimulated(run, `ifconfig ${wanted}`);
  const links = namespaceOf(run.io).links.filter(({ name, state }) =>
    wanted === undefined ? state !== 'down' : wanted === '-a' || wanted === name,
  );
  if (links.length === 0)
    return fail(run, `ifconfig: ${wanted}: error fetching interface information: Device not found`);
  write(
    run,
    links
      .sort((one, other) => (one.name < other.name ? -1 : 1))
      .map(ifconfigText)
      .join(''),
  );
  return 0;
};

function ifconfigText({ name, kind, state, mac, mtu, addresses }: Link): string {
  const [up, running] = [state === 'down' ? '' : 'UP ', state === 'up' ? 'RUNNING ' : ''];
  const [hardware, flags] =
    kind === 'loopback'
      ? ['Local Loopback', 'UP LOOPBACK RUNNING']
      : kind === 'ipip'
        ? ['UNSPEC', `${up}${running}NOARP`]
        : [`Ethernet  HWaddr ${mac.toUpperCase()}`, `${up}BROADCAST ${running}MULTICAST`];
  const lines = addresses.map((address) => {
    const { ip, prefix } = address;
    if (isIpv6(ip)) return `inet6 addr: ${ip}/${prefix} Scope:${kind === 'loopback' ? 'Host' : 'Global'}`;
    const broadcast = flags.includes('BROADCAST') ? `  Bcast:${broadcastOf(address) ?? '0.0.0.0'}` : '';
    return `inet addr:${ip}${broadcast}  Mask:${netmaskOf(prefix)}`;
  });
  const details = [...lines, `${flags}  MTU:${mtu}  Metric:1`].map((line) => `          ${line}\n`);
  return `${name.padEnd(9)} Link encap:${hardware}\n${details.join('')}\n`;
}

const BUSYBOX_USAGE = 'Usage: ip [OPTIONS] address|route|link|tunnel|neigh|rule [ARGS]';

const ipTool = (run: ContainerRun, args: readonly string[]): number => {
  // The package iproute2 brings both `ip` and `ss`; busybox has no `ss`.
  const isBusybox = !run.io.isGnu(run) && run.io.whereIs(run, 'ss') === undefined;
  if (isBusybox && args.some((arg) => /^(--?(br|brief|c|color|d|details|j|json|n|netns|s)|netns)$/.test(arg)))
    return fail(run, BUSYBOX_USAGE);
  if (args.some((arg) => IP_CHANGE.test(arg)))
    return hasCapability(run.me.config, 'NET_ADMIN')
      ? notSimulated(run, `ip ${args.join(' ')} in a container`)
      : fail(run, `${isBusybox ? 'ip: ' : ''}RTNETLINK answers: Operation not permitted`, 2);
  const { stdout, stderr, exitCode } = ipCommand(networkOfProcess(run.io), args, run.io, isBusybox);
  if (exitCode === 64) return notSimulated(run, `ip ${args.join(' ')} in a container`);
  write(run, stdout);
  write(run, stderr, 2);
  return exitCode;
};

const route = (run: ContainerRun, args: readonly string[]): number => {
  if (args.some((arg) => !/^-[ne]+$/.test(arg)))
    return hasCapability(run.me.config, 'NET_ADMIN')
      ? notSimulated(run, `route ${args.join(' ')} in a container`)
      : fail(run, 'route: SIOCADDRT: Operation not permitted');
  const rows = namespaceOf(run.io).routes.flatMap(({ to, via, dev }) => {
    if (isIpv6(to)) return [];
    const [destination = '', prefix] = to.split('/');
    const addresses = [destination, via ?? '0.0.0.0', netmaskOf(Number(prefix))].map((cell) => cell.padEnd(16));
    const flags = `U${via === undefined ? '' : 'G'}${prefix === '32' ? 'H' : ''}`;
    return `${addresses.join('')}${flags.padEnd(6)}0      0        0 ${dev || '*'}\n`;
  });
  write(
    run,
    `Kernel IP routing table\nDestination     Gateway         Genmask         Flags Metric Ref    Use Iface\n${rows.join('')}`,
  );
  return 0;
};

export const NETWORK_TOOLS: Readonly<Record<string, Tool>> = {
  httpd,
  ifconfig: { start: ifconfig },
  ip: { start: ipTool },
  nc,
  route: { start: route },
  traceroute: { start: (run) => notSimulated(run, 'traceroute in a container') },
};
