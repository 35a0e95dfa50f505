/** Prints interfaces as `ip link` and `ip address` do, those of iproute2 and those of busybox. */

import { isIpv6 } from '../../lib/address.ts';
import { UPLINK } from './host.ts';
import { broadcastOf, type Link, type LinkAddress } from './links.ts';

export interface LinkFormat {
  readonly isBusybox: boolean;
  readonly isBrief: boolean;
  readonly isDetailed: boolean;
  readonly isOneLine: boolean;
  /** Undefined: both. */
  readonly family: 4 | 6 | undefined;
  /** All interfaces of the namespace. */
  readonly all: readonly Link[];
}

export function linkText(link: Link, format: LinkFormat): string {
  if (format.isBrief) {
    const address = link.kind === 'ipip' ? '0.0.0.0' : link.mac;
    return `${briefHead(link, format)}${address} <${flagsOf(link, format)}> \n`;
  }
  return joined([headOf(link, format, 'mode DEFAULT '), ...hardwareOf(link, format)], format);
}

/** With a family, only the interfaces that have an address of it are listed. */
export function addressText(link: Link, format: LinkFormat): string {
  const { family, isBrief, isOneLine, isDetailed } = format;
  const addresses = link.addresses.filter(({ ip }) => family === undefined || isIpv6(ip) === (family === 6));
  if (family !== undefined && addresses.length === 0) return '';
  if (isBrief) return `${briefHead(link, format)}${addresses.map(({ ip, prefix }) => `${ip}/${prefix} `).join('')}\n`;
  const lines = addresses.map((address) => addressLines(link, address));
  if (isOneLine) return lines.map((own) => `${link.index}: ${link.name}${joined(own, format)}`).join('');
  const hardware = family === undefined || isDetailed ? hardwareOf(link, format) : [];
  return joined([headOf(link, format, ''), ...hardware, ...lines.flat()], format);
}

function joined(lines: readonly string[], { isOneLine }: LinkFormat): string {
  return `${lines.join(isOneLine ? '\\' : '\n')}\n`;
}

function addressLines({ name, kind }: Link, address: LinkAddress): string[] {
  const { ip, prefix } = address;
  const scope = `scope ${kind === 'loopback' ? 'host' : 'global'}`;
  const broadcast = broadcastOf(address);
  return [
    isIpv6(ip)
      ? `    inet6 ${ip}/${prefix} ${scope} `
      : `    inet ${ip}/${prefix} ${broadcast === undefined ? '' : `brd ${broadcast} `}${scope} ${name}`,
    '       valid_lft forever preferred_lft forever',
  ];
}

function briefHead(link: Link, format: LinkFormat): string {
  return `${fullName(link, format).padEnd(16)} ${stateOf(link).padEnd(14)} `;
}

function headOf(link: Link, format: LinkFormat, mode: string): string {
  const master = link.master === undefined ? '' : `master ${link.master.name} `;
  const group = format.family === 6 && mode === '' ? '' : 'group default ';
  const state = format.isBusybox ? '' : `state ${stateOf(link)} ${mode}${group}`;
  const queue = `qdisc ${link.state === 'down' ? 'noop' : 'noqueue'} ${master}`;
  const start = `${link.index}: ${fullName(link, format)}: <${flagsOf(link, format)}> mtu ${link.mtu} `;
  return `${start}${group === '' ? '' : queue}${state}${link.kind === 'veth' ? '' : 'qlen 1000'}`;
}

/** busybox looks for the other end of a veth in its own namespace, where that index is missing or belongs to another interface. */
function mistakenPeer({ peer }: Link, { all, isBusybox }: LinkFormat): Link | undefined {
  return isBusybox ? all.find(({ index }) => index === peer?.index) : undefined;
}

function fullName(link: Link, format: LinkFormat): string {
  if (link.peer !== undefined) return `${link.name}@${mistakenPeer(link, format)?.name ?? `if${link.peer.index}`}`;
  return link.kind === 'ipip' ? `${link.name}@NONE` : link.name;
}

function flagsOf(link: Link, format: LinkFormat): string {
  const kind = link.kind === 'loopback' ? 'LOOPBACK' : link.kind === 'ipip' ? 'NOARP' : 'BROADCAST,MULTICAST';
  if (link.state !== 'up') return link.state === 'down' ? kind : `NO-CARRIER,${kind},UP`;
  const isPeerDown =
    format.isBusybox && link.peer !== undefined && (mistakenPeer(link, format)?.state ?? 'down') === 'down';
  return `${kind},UP,LOWER_UP${isPeerDown ? ',M-DOWN' : ''}`;
}

function stateOf({ state, kind, tunnel }: Link): string {
  if (state !== 'up') return 'DOWN';
  return kind === 'loopback' || tunnel !== undefined ? 'UNKNOWN' : 'UP';
}

function hardwareOf(link: Link, { isBusybox, isDetailed }: LinkFormat): string[] {
  const { kind, mac, peer } = link;
  if (kind === 'loopback') return [`    link/loopback ${mac} brd ${mac}`];
  const netns = peer?.netns === undefined ? `link-netnsid ${peer?.netnsId}` : `link-netns ${peer.netns}`;
  const ethernet = `link/ether ${mac} brd ff:ff:ff:ff:ff:ff${peer === undefined || isBusybox ? '' : ` ${netns}`}`;
  const lines = [kind === 'ipip' ? 'link/ipip 0.0.0.0 brd 0.0.0.0' : ethernet, ...(isDetailed ? detailsOf(link) : [])];
  return lines.map((line) => `    ${line}`);
}

/** The real lines go on with timers and offload settings. */
function detailsOf({ kind, tunnel, master }: Link): string[] {
  if (tunnel?.kind === 'ipip') return ['ipip any remote any local any ttl inherit nopmtudisc'];
  if (tunnel !== undefined)
    return [
      `vxlan id ${tunnel.id} local ${tunnel.local} dev ${UPLINK} srcport 0 0 dstport ${tunnel.port} nolearning ttl auto ageing 300`,
    ];
  if (kind === 'bridge') return ['bridge forward_delay 1500 hello_time 200 max_age 2000 ageing_time 30000 stp_state 0'];
  if (kind !== 'veth') return [];
  if (master === undefined) return ['veth '];
  return ['veth ', `bridge_slave state forwarding priority 32 cost 2 hairpin ${master.hairpin ? 'on' : 'off'}`];
}
