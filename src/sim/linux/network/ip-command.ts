/** `ip` and `bridge`: show and change a host's interfaces, addresses and routes. */

import { deleteInterface, isDown, type Route, setDown, setUp, type VxlanTunnel } from '../../k8s/client/netlink.ts';
import { podInterfaces } from '../../k8s/client/pod-interfaces.ts';
import type { Io } from '../../kernel/io.ts';
import { canonicalIp, isIpv6, parseCidr } from '../../lib/address.ts';
import { readFlags } from '../../lib/flags/read-flags.ts';
import type { Support } from '../../lib/flags/support.ts';
import { type CommandResult, notSimulated } from '../netfilter/tool-flags.ts';
import { type HostNetwork, UPLINK } from './host.ts';
import { addressText, type LinkFormat, linkText } from './link-text.ts';
import { type Link, type Namespace, namespaceOf } from './links.ts';
import { findRoute, printRoutes } from './routes.ts';

const SHOWS = /^(s(h(ow?)?)?|l(s|ist)?)$/;

/** The verbs that change something. */
export const IP_CHANGE = /^(add|append|change|del|delete|flush|replace|set)$/;
/** Words of `ip link show` and `ip address show` that are no names of interfaces. */
const OTHER_SELECTORS =
  /^(-?(dynamic|permanent|primary|secondary|tentative|deprecated|dadfailed|temporary)|group|label|nomaster|scope|to|vrf)$/;

const OBJECTS =
  'address addrlabel fou help ila ioam l2tp link macsec maddress monitor mptcp mroute mrule neighbor neighbour netconf netns nexthop ntable route rule sr stats tap tcp_metrics token tunnel tuntap vrf xfrm';

export const IP_FLAGS: Support = {
  works: '-4 -6 -br|-brief -d|-details -o|-oneline -n|-netns:',
  harmless: { 'there are no colours': '-c|-color' },
  notSimulated: `-V|-Version -h|-human|-human-readable -help -iec -s|-stats|-statistics -r|-resolve -j|-json -p|-pretty -f|-family -M -B -0 -l|-loops
    -t|-timestamp -ts|-tshort -b|-batch -force -rc|-rcvbuf -N|-Numeric -a|-all -echo`,
};

/** Shows the namespace of the calling process. Only that of a host can be changed. */
export function ipCommand(network: HostNetwork, args: readonly string[], io: Io, isBusybox = false): CommandResult {
  const read = readFlags(IP_FLAGS, args, { dialect: 'go', stops: true });
  if (read.kind === 'notSimulated') return notSimulated(`ip ${read.flag}`);
  if (read.kind === 'error') return unknown(`Option "-${read.name}"`, '-help', 255);
  const { flags } = read;
  // A node's shell has entered that namespace before, and has removed the option.
  if (flags.has('-netns')) return notSimulated('ip -netns');
  const [object = '', verb = 'show', ...rest] = flags.operands;
  if (!OBJECTS.split(' ').some((name) => name.startsWith(object))) return unknown(`Object "${object}"`, 'help', 1);
  const namespace = namespaceOf(io);
  const line = `ip ${[object, verb, ...rest].join(' ')}`;
  if (namespace.isOfPod && IP_CHANGE.test(verb)) return notSimulated(`${line} in a pod's network`);
  const family = flags.has('-6') ? 6 : flags.has('-4') ? 4 : undefined;
  const format: LinkFormat = {
    ...{ isBusybox, family, all: namespace.links },
    ...{ isBrief: flags.has('-brief'), isDetailed: flags.has('-details'), isOneLine: flags.has('-oneline') },
  };
  const [device, ...more] = rest[0] === 'dev' ? rest.slice(1) : rest;
  if (/^r(o(u(te?)?)?)?$/.test(object)) return ipRoute(network, namespace, verb, rest, format);
  if (/^a(d(d(r(ess)?)?)?)?$/.test(object) && SHOWS.test(verb)) return show(addressText, rest, format, line);
  // The neighbours that a pod has learnt by ARP are not kept.
  const isOfDevice = rest.length === 0 || (rest[0] === 'dev' && more.length === 0);
  if (/^n(e(i(gh(bou?r)?)?)?)?$/.test(object) && SHOWS.test(verb) && isOfDevice && !namespace.isOfPod)
    return neighbours(network, device, family);
  if (/^l(i(nk?)?)?$/.test(object)) {
    if (SHOWS.test(verb)) return show(linkText, rest, format, line);
    if (verb === 'set') return setLink(network, namespace, rest, io);
    if (/^del(ete)?$/.test(verb) && more.length === 0) return deleteLink(network, device, io);
  }
  return notSimulated(line);
}

/** `ip link show` and `ip address show`, with `[dev] NAME`, `type TYPE`, `master BRIDGE` and `up`. */
function show(textOf: typeof linkText, selectors: readonly string[], format: LinkFormat, line: string): CommandResult {
  const { all, isBusybox } = format;
  const words = [...selectors];
  let links = all;
  let device: string | undefined;
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (OTHER_SELECTORS.test(word)) return notSimulated(line);
    const hasValue = word === 'dev' || (!isBusybox && (word === 'type' || word === 'master'));
    const value = hasValue ? words.shift() : word;
    if (value === undefined) return failure('Command line is not complete. Try option "help"', 255);
    if (word === 'up') links = links.filter(({ state }) => state !== 'down');
    else if (hasValue && word === 'type') links = links.filter((link) => isOfType(link, value));
    else if (hasValue && word === 'master') {
      if (!all.some(({ name }) => name === value))
        return failure(`Error: argument "${value}" is wrong: Device does not exist\n`, 255);
      links = links.filter(({ master }) => master?.name === value);
    } else if (device === undefined) device = value;
    else if (isBusybox) return failure(`ip: either "dev" is duplicate, or "${value}" is garbage`, 2);
    else return failure(`Error: either "dev" is duplicate, or "${value}" is a garbage.`, 255);
  }
  if (device !== undefined && !all.some(({ name }) => name === device))
    return isBusybox
      ? failure(`ip: can't find device '${device}'`, textOf === linkText ? 2 : 1)
      : failure(`Device "${device}" does not exist.`, 1);
  return success(links.map((link) => ((device ?? link.name) === link.name ? textOf(link, format) : '')).join(''));
}

function isOfType({ kind, master }: Link, type: string): boolean {
  return type === 'bridge_slave' ? master !== undefined : kind === type && kind !== 'loopback' && kind !== 'ethernet';
}

function unknown(what: string, help: string, exitCode: number): CommandResult {
  return { stdout: '', stderr: `${what} is unknown, try "ip ${help}".\n`, exitCode };
}

/** `bridge fdb`, with the entries of VXLAN interfaces. */
export function bridgeCommand(network: HostNetwork, args: readonly string[]): CommandResult {
  const [object, verb = 'show', ...rest] = args;
  if (object !== 'fdb' || !SHOWS.test(verb) || !/^(dev \S+)?$/.test(rest.join(' ')))
    return notSimulated(`bridge ${args.join(' ')}`);
  const wanted = rest.findLast((word) => word !== 'dev');
  return vxlanTable(network, wanted, 'the MAC addresses that a bridge learns', (device, { fdb }) =>
    [...fdb].map(([mac, ip]) => `${mac} dev ${device} dst ${ip} self permanent\n`),
  );
}

/**
 * Lists the permanent entries of the VXLAN interfaces.
 * @param learnt  the entries of other interfaces, which are not kept
 */
function vxlanTable(
  { devices, tunnels }: HostNetwork,
  wanted: string | undefined,
  learnt: string,
  linesOf: (device: string, tunnel: VxlanTunnel) => readonly string[],
): CommandResult {
  if (wanted !== undefined && !devices.has(wanted)) return noDevice(wanted);
  const lines = [...tunnels].flatMap(([device, tunnel]) =>
    tunnel.kind === 'vxlan' && (wanted ?? device) === device ? linesOf(device, tunnel) : [],
  );
  const isWhole = wanted !== undefined && tunnels.has(wanted);
  const stderr = isWhole ? '' : `not simulated: ${learnt}; only permanent entries are listed\n`;
  return { ...success(lines.join('')), stderr };
}

function ipRoute(
  network: HostNetwork,
  namespace: Namespace,
  verb: string,
  words: readonly string[],
  format: LinkFormat,
): CommandResult {
  const { family = 4, isBusybox } = format;
  const print = (routes: readonly Route[]) => success(printRoutes(routes, family, isBusybox));
  const option = (name: string) => {
    const at = words.indexOf(name);
    return at < 0 ? undefined : words[at + 1];
  };
  // A destination, then pairs of a keyword and its value.
  const isOnLink = /^(add|replace)$/.test(verb) && words.at(-1) === 'onlink' && words.includes('dev');
  const others = words
    .slice(0, isOnLink ? -1 : undefined)
    .filter((each, at) => !/^(dev|via)$/.test(each) && !/^(dev|via)$/.test(words[at - 1] ?? ''));
  const [word = ''] = others;
  if (others.length > 1 || (verb === 'get' && words.length > 1))
    return notSimulated(`ip route ${verb} ${words.join(' ')}`);
  if (verb === 'get') return routeTo(namespace, word, format);
  const device = option('dev');
  if (device !== undefined && !namespace.links.some(({ name }) => name === device))
    return isBusybox ? failure(`ip: can't find device '${device}'`, 1) : noDevice(device);
  const isSelected = (route: Route) =>
    (option('dev') ?? route.dev) === route.dev && (option('via') ?? route.via) === route.via;
  if (SHOWS.test(verb) && word === '') return print(namespace.routes.filter(isSelected));
  if (!SHOWS.test(verb) && !/^(add|replace|del(ete)?)$/.test(verb)) return notSimulated(`ip route ${verb}`);
  const everything = family === 6 || isIpv6(option('via') ?? '') ? '::/0' : '0.0.0.0/0';
  const to = word === 'default' ? everything : word;
  const cidr = to.includes('/') ? to : `${to}/${isIpv6(to) ? 128 : 32}`;
  if (parseCidr(cidr) === undefined) return invalid('any valid prefix', word);
  if (SHOWS.test(verb)) return print(namespace.routes.filter((route) => route.to === cidr && isSelected(route)));
  const via = option('via');
  if (via !== undefined && canonicalIp(via) === undefined) return invalid('inet address', via);
  const known = network.routes.some((route) => route.to === cidr);
  if (verb === 'add' || verb === 'replace') {
    if (via === undefined && device === undefined)
      return { stdout: '', stderr: 'RTNETLINK answers: No such device\n', exitCode: 2 };
    if (via !== undefined && !isOnLink && !isIpv6(via) && !isNeighbour(namespace, via))
      return failure(
        isBusybox ? 'ip: RTNETLINK answers: Network is unreachable' : 'Error: Nexthop has invalid gateway.',
        2,
      );
    if (device !== undefined && isDown(network, device)) return failure('Error: Device for nexthop is not up.', 2);
    if (known && verb === 'add') return { stdout: '', stderr: 'RTNETLINK answers: File exists\n', exitCode: 2 };
    const route = { to: cidr, via, dev: option('dev') ?? UPLINK, ...(isOnLink && { isOnLink }) };
    network.routes = Object.freeze([...network.routes.filter((other) => other.to !== cidr), route]);
    return success('');
  }
  if (!network.routes.some((route) => route.to === cidr && isSelected(route)))
    return { stdout: '', stderr: 'RTNETLINK answers: No such process\n', exitCode: 2 };
  network.routes = Object.freeze(network.routes.filter((other) => other.to !== cidr));
  return success('');
}

/** A gateway must be reachable without another gateway. */
function isNeighbour({ routes }: Namespace, ip: string): boolean {
  const direct = routes.filter(({ via }) => via === undefined);
  return findRoute(direct, ip) !== undefined;
}

function invalid(expected: string, word: string): CommandResult {
  return { stdout: '', stderr: `Error: ${expected} is expected rather than "${word}".\n`, exitCode: 1 };
}

/** `ip route get` */
function routeTo({ links, routes }: Namespace, text: string, { isBusybox, isOneLine }: LinkFormat): CommandResult {
  const ip = canonicalIp(text);
  if (ip === undefined) return invalid('any valid prefix', text);
  const addressOn = (device: string) =>
    links.find(({ name }) => name === device)?.addresses.find((own) => isIpv6(own.ip) === isIpv6(ip))?.ip;
  const isOwn = links.some(({ name }) => addressOn(name) === ip);
  const way: Omit<Route, 'to'> | undefined = isOwn ? { dev: 'lo', src: ip } : findRoute(routes, ip);
  if (way === undefined || way.dev === '')
    return failure(
      `${isBusybox ? 'ip: ' : ''}RTNETLINK answers: ${way ? 'Invalid argument' : 'Network is unreachable'}`,
      2,
    );
  const via = way.via === undefined ? '' : ` via ${way.via}`;
  const source = way.src ?? addressOn(way.dev) ?? addressOn(UPLINK) ?? '';
  const start = `${isOwn ? 'local ' : ''}${ip}${via} dev ${way.dev}`;
  if (isBusybox) return success(`${start}  src ${source} \n`);
  if (isIpv6(ip)) {
    const metric = way.protocol === 'kernel' ? 256 : 1024;
    return success(`${ip} from ::${via} dev ${way.dev} src ${source} metric ${isOwn ? 0 : metric} pref medium \n`);
  }
  return success(`${start} src ${source} uid 0 ${isOneLine ? '\\' : '\n'}    cache \n`);
}

function neighbours(network: HostNetwork, wanted: string | undefined, family: 4 | 6 | undefined): CommandResult {
  return vxlanTable(network, wanted, 'the neighbours that a machine learns by ARP', (device, tunnel) =>
    [...tunnel.neighbours]
      .filter(([ip]) => family === undefined || isIpv6(ip) === (family === 6))
      .map(([ip, mac]) => `${ip} dev ${device} lladdr ${mac} PERMANENT \n`),
  );
}

/** `ip link set [dev] NAME` with `mtu BYTES`, `up` or `down` */
function setLink(network: HostNetwork, { links }: Namespace, words: readonly string[], io: Io): CommandResult {
  const [name = '', setting, value, ...rest] = words[0] === 'dev' ? words.slice(1) : words;
  const refusal = notSimulated(`ip link set ${words.join(' ')}`);
  const isSwitch = (setting === 'up' || setting === 'down') && value === undefined;
  if (!isSwitch && (setting !== 'mtu' || rest.length > 0)) return refusal;
  const link = links.find((each) => each.name === name);
  if (link === undefined) return noDevice(name);
  if (setting === 'mtu') return link.peer === undefined ? setMtu(network, name, value ?? '') : refusal;
  if (setting === 'up') setUp(network, name);
  else if (link.kind === 'bridge' || link.tunnel !== undefined) setDown(network, name);
  else return refusal;
  io.networkChanged();
  return success('');
}

function setMtu(network: HostNetwork, name: string, value: string): CommandResult {
  if (!/^\d+$/.test(value))
    return { stdout: '', stderr: `Error: argument "${value}" is wrong: Invalid "mtu" value\n\n`, exitCode: 255 };
  const mtu = Number(value);
  if (mtu < 68 || mtu > 65_535)
    return {
      stdout: '',
      stderr: `Error: mtu ${mtu < 68 ? 'less than device minimum' : 'greater than device maximum'}.\n`,
      exitCode: 2,
    };
  network.mtus.set(name, mtu);
  return success('');
}

/** Deleting a veth removes the pod's end too. Pods that were connected to a deleted bridge keep their veth, but have no network. */
function deleteLink(network: HostNetwork, name: string | undefined, io: Io): CommandResult {
  if (name === undefined) return failure('Not enough information: "dev" argument is required.', 255);
  if (!network.devices.has(name)) return noDevice(name);
  if (name === 'lo' || name === UPLINK) return failure('RTNETLINK answers: Operation not supported', 2);
  const pods = podInterfaces(io);
  const own = [...pods].filter(([, { device, bridge }]) => device === name || bridge === name);
  deleteInterface(network, name);
  for (const [ip, pod] of own) pods.set(ip, Object.freeze({ ...pod, bridge: undefined, isDetached: true }));
  if (own.length > 0) io.networkChanged();
  return success('');
}

function noDevice(name: string): CommandResult {
  return failure(`Cannot find device "${name}"`, 1);
}

function failure(message: string, exitCode: number): CommandResult {
  return { stdout: '', stderr: `${message}\n`, exitCode };
}

function success(stdout: string): CommandResult {
  return { stdout, stderr: '', exitCode: 0 };
}
