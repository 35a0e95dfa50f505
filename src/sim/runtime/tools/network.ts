/** Tools that use the network: wget, nslookup, dig, nc, telnet, ping, ifconfig. */

import { addressAt, formatCidr, parseCidr } from '../../api/address.ts';
import type { AppRequest } from '../../api/http.ts';
import { ipv6OfPod, mtuOfPod } from '../../client/pod-interfaces.ts';
import { hasCapability } from '../capabilities.ts';
import type { ContainerRun, ContainerTool } from '../container-run.ts';
import { CONNECT } from '../shell/connection-file.ts';
import { stat } from '../shell/files.ts';
import { processes, programOf } from '../shell/process-list.ts';
import { write } from '../shell/streams.ts';
import type { Run } from '../shell/task.ts';
import type { Tool } from '../shell/tool.ts';
import { curl } from './curl.ts';
import { dig } from './dig.ts';
import { begin, headersOf, LONGEST_SECONDS, rootsOf, settled } from './fetching.ts';
import { type Fetch, parseUrl } from './http-client.ts';
import { converse, startConversation } from './netcat-client.ts';
import { hasOldNslookup, oldNslookup } from './old-nslookup.ts';
import { opensslTool } from './openssl.ts';
import { fail, notSimulated, readOptions, usage } from './options.ts';
import { httpd, ncListener } from './servers.ts';

/** A tool that sends one request and waits until its `result` is set. */
function fetching(start: (run: Run, args: readonly string[]) => number | Fetch): Tool {
  const tool: Tool<Fetch> = {
    start,
    go(run, fetch) {
      const { result } = fetch;
      if (result === undefined) return { k: 'fetch', fetch };
      return settled(run, fetch, result);
    },
  };
  return tool as Tool;
}

/** Parses a number of seconds as busybox does. @returns milliseconds; undefined after an error message */
function millisecondsOf(run: Run, tool: string, text = ''): number | undefined {
  if (!/^\d+$/.test(text)) {
    fail(run, `${tool}: invalid number '${text}'`);
    return undefined;
  }
  if (Number(text) <= LONGEST_SECONDS) return Number(text) * 1_000;
  fail(run, `${tool}: number ${text} is not in 1..${LONGEST_SECONDS} range`);
  return undefined;
}

const wget = fetching((run, args) => {
  const options = readOptions(run, 'wget', args, {
    letters: 'qcSO:T:t:U:P:Y:n:vp:h:kC:',
    long: {
      quiet: 'q', 'output-document': 'O', timeout: 'T', tries: 't', 'user-agent': 'U', spider: 's', 'post-data': 'p', header: 'h', 'no-check-certificate': 'k', 'ca-certificate': 'C',
      'no-verbose': 'q', 'server-response': 'S', 'directory-prefix': 'P',
    },
  }); // biome-ignore format: a table reads best as running text
  if (typeof options === 'number') return options;
  const [target] = options.rest;
  if (target === undefined) return usage(run, 'wget');
  const timeoutMs = options.has('T') ? millisecondsOf(run, 'wget', options.get('T')) : 130_000;
  if (timeoutMs === undefined) return 1;
  const url = parseUrl(target);
  if (url === undefined)
    return fail(run, /:[^/\d]*$/.test(target) ? "wget: bad port ''" : `wget: bad address '${target}'`);
  const name = url.path.split('?')[0]!.split('/').at(-1)!;
  const output =
    options.get('O') ?? (options.has('P') ? `${options.get('P')}/` : '') + (name === '' ? 'index.html' : name);
  const existing = output !== '-' && !options.has('O') && !options.has('s') && stat(run, output) !== undefined;
  const body = options.get('p');
  const request: AppRequest = {
    method: body === undefined ? 'GET' : 'POST',
    path: url.path,
    headers: { Host: url.host, 'User-Agent': options.get('U') ?? 'Wget', ...headersOf(options.all('h')) },
    body,
  };
  const kind = wgetOf(run);
  const ca = options.has('k') ? undefined : rootsOf(run, options.get('C'));
  return begin(run, 'wget', url, {
    wget: kind,
    tls: { ca, insecureSkipVerify: ca === undefined || kind === 'busybox' },
    quiet: options.has('q'),
    output,
    headersToo: options.has('S'),
    bodyToo: !options.has('s'),
    follows: true,
    // wget only notices this when the answer arrives.
    existing,
    timeoutMs,
    request,
  });
});

function wgetOf(run: Run): Fetch['wget'] {
  if (stat(run, '/etc/alpine-release') !== undefined) return 'alpine';
  return stat(run, '/etc/debian_version') === undefined ? 'busybox' : 'gnu';
}

const newNslookup = fetching((run, args) => {
  const type =
    args
      .map((arg) => /^-(?:type|query|querytype)=(.*)$/i.exec(arg)?.[1]?.toUpperCase())
      .find((one) => one !== undefined) ?? 'A';
  const unknown = args.find((arg) => arg.startsWith('-') && !/^-(type|query|querytype)=/i.test(arg));
  const [host, server] = args.filter((arg) => !arg.startsWith('-'));
  if (unknown !== undefined) return notSimulated(run, `nslookup ${unknown}`);
  if (type !== 'A' && type !== 'AAAA' && type !== 'SRV' && type !== 'PTR' && type !== 'CNAME')
    return notSimulated(run, `nslookup -type=${type.toLowerCase()}`);
  if (host === undefined) return usage(run, 'nslookup');
  return lookUp(run, host, type, server ?? '');
});

const lookUp = (run: Run, host: string, question: Fetch['question'], nameserver: string) =>
  begin(run, 'nslookup', { host, written: host, port: 53, secure: false, path: '' }, { question, nameserver });

/** The image's version of busybox decides which one runs. */
const nslookup: Tool = {
  start: (run, args, name) => (hasOldNslookup(run) ? oldNslookup(lookUp) : newNslookup).start(run, args, name),
  go: (run, state) => ('addresses' in state ? (oldNslookup(lookUp) as Tool) : newNslookup).go!(run, state),
};

type Target = Parameters<typeof startConversation>[1];

/** @returns the exit status, after an error message, if the arguments are invalid */
function ncTarget(run: Run, args: readonly string[]): number | Target {
  const options = readOptions(run, 'nc', args, { letters: 'w:znvuq:i:lp:ke:s:', others: 'ofb' });
  if (typeof options === 'number') return options;
  if (options.has('e')) return notSimulated(run, 'nc -e without -l');
  const timeoutMs = options.has('w') ? millisecondsOf(run, 'nc', options.get('w')) : 130_000;
  if (timeoutMs === undefined) return 1;
  const [host, port] = options.rest;
  if (host === undefined || port === undefined || !/^\d{1,5}$/.test(port))
    return usage(run, 'nc', port === undefined ? '' : `bad port '${port}'`);
  return { isTelnet: false, host, port: Number(port), timeoutMs, verbosity: options.all('v').length };
}

/** Only tests whether it can connect. */
const ncProbe = fetching((run, args) => {
  const target = ncTarget(run, args);
  if (typeof target === 'number') return target;
  const { host, port, timeoutMs, verbosity } = target;
  return begin(run, 'nc', { host, written: host, port, secure: false, path: '/' }, { timeoutMs, verbosity });
});

/** `nc` listens with `-l`. With input, it exchanges data with a server; otherwise it only tests the port. */
const nc: ContainerTool = {
  start(run, args, name) {
    if (args.some((arg) => /^-[a-z]*l/.test(arg))) return ncListener.start(run, args, name);
    const [input] = run.task.files;
    if (input === undefined || input.k === 'device' || args.some((arg) => /^-[a-z]*z/.test(arg)))
      return ncProbe.start(run, args, name);
    const target = ncTarget(run, args);
    return typeof target === 'number' ? target : startConversation(run, target);
  },
  go(run, state) {
    if ('isLasting' in state) return (ncListener as Tool).go!(run, state);
    return ('isTelnet' in state ? telnet : ncProbe).go!(run, state);
  },
};

const telnet: Tool = {
  start(run, [host, port = '23']) {
    if (host === undefined || !/^\d{1,5}$/.test(port)) return usage(run, 'telnet');
    return startConversation(run, { isTelnet: true, host, port: Number(port), timeoutMs: 130_000, verbosity: 0 });
  },
  go: (run, state) =>
    converse(
      run,
      state as ReturnType<typeof startConversation>,
      (own, { isTelnet, host, port, timeoutMs, verbosity }, request) =>
        begin(
          own,
          'nc',
          { host, written: host, port, secure: false, path: '/' },
          {
            timeoutMs,
            verbosity,
            ...(request === undefined ? { opensFor: isTelnet ? 'telnet' : 'nc' } : { request, talks: true }),
          },
        ),
    ),
};

const ping = fetching((run, args) => {
  const options = readOptions(run, 'ping', args, { letters: 'c:w:W:i:s:q46nAI:t:' });
  if (typeof options === 'number') return options;
  const [host] = options.rest;
  const count = Number(options.get('c') ?? options.get('w') ?? 0);
  if (host === undefined) return usage(run, 'ping');
  if (!(count > 0)) return notSimulated(run, 'ping without an end from a container; -c COUNT gives it one');
  const { config } = run.me;
  // Outside of the node's network, containerd allows every user to ping.
  if (config?.confinement?.guardsPings === true && !hasCapability(config, 'NET_RAW'))
    return fail(run, 'ping: permission denied (are you root?)');
  return begin(run, 'ping', { host, written: host, port: 0, secure: false, path: '' }, { count, timeoutMs: 1_000 });
});

function hardwareAddress(ip: string): string {
  return ['02', '42', ...ip.split('.').map((part) => Number(part).toString(16).padStart(2, '0'))].join(':');
}

const ifconfig = (run: ContainerRun, args: readonly string[]): number => {
  if (args.length > 1)
    return hasCapability(run.me.config, 'NET_ADMIN')
      ? notSimulated(run, `ifconfig ${args.join(' ')} in a container`)
      : fail(run, 'ifconfig: SIOCSIFADDR: Operation not permitted');
  const { ip } = run.io;
  const eth0 = `eth0      Link encap:Ethernet  HWaddr ${hardwareAddress(ip).toUpperCase()}\n          inet addr:${ip}  Bcast:${ip.replace(/\d+$/, '255')}  Mask:255.255.255.0\n          UP BROADCAST RUNNING MULTICAST  MTU:${mtuOfPod(run.io)}  Metric:1\n\n`;
  const lo =
    'lo        Link encap:Local Loopback\n          inet addr:127.0.0.1  Mask:255.0.0.0\n          UP LOOPBACK RUNNING  MTU:65536  Metric:1\n\n';
  write(run, args[0] === 'lo' ? lo : args[0] === 'eth0' ? eth0 : eth0 + lo);
  return 0;
};

const ipTool = (run: ContainerRun, args: readonly string[]): number => {
  const { ip } = run.io;
  const [what = ''] = args.filter((arg) => !arg.startsWith('-'));
  const gateway = ip.replace(/\d+$/, '1');
  const words = args.filter((arg) => !/^(-[46]|-br|show|list|dev)$/.test(arg));
  const ipv6 = ipv6OfPod(run.io);
  const lasting = '       valid_lft forever preferred_lft forever\n';
  const inet6 = (address: string, scope: string) => `    inet6 ${address} scope ${scope} \n${lasting}`;
  if (/^a/.test(what) && words.length <= 2) {
    const isV4 = !args.includes('-6');
    const loopback = `    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00\n    inet 127.0.0.1/8 scope host lo\n${lasting}`;
    const ethernet = `    link/ether ${hardwareAddress(ip)} brd ff:ff:ff:ff:ff:ff\n    inet ${ip}/24 brd ${ip.replace(/\d+$/, '255')} scope global eth0\n${lasting}`;
    const more = (address: string, scope: string) =>
      ipv6 === undefined || args.includes('-4') ? '' : inet6(address, scope);
    const lo = `1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue qlen 1000\n${isV4 ? loopback : ''}${more('::1/128', 'host')}`;
    const eth0 = `2: eth0@if3: <BROADCAST,MULTICAST,UP,LOWER_UP,M-DOWN> mtu ${mtuOfPod(run.io)} qdisc noqueue \n${isV4 ? ethernet : ''}${more(`${ipv6}/64`, 'global')}`;
    const shown = { lo, eth0 }[words[1] ?? ''] ?? (words[1] === undefined ? lo + eth0 : undefined);
    if (shown === undefined) return fail(run, `ip: can't find device '${words[1]}'`);
    write(run, shown);
    return 0;
  }
  if (/^r/.test(what) && words.length === 1 && args.includes('-6')) {
    const subnet = ipv6 === undefined ? undefined : parseCidr(`${ipv6}/64`);
    if (subnet === undefined) return 0;
    write(
      run,
      `${formatCidr(subnet)} dev eth0  metric 256 \ndefault via ${addressAt(subnet, 1)} dev eth0  metric 1024 \n`,
    );
    return 0;
  }
  if (/^r/.test(what) && words.length === 1) {
    write(run, `default via ${gateway} dev eth0 \n${ip.replace(/\d+$/, '0')}/24 dev eth0 scope link  src ${ip} \n`);
    return 0;
  }
  if (/ (add|del|delete|set|replace|flush) /.test(` ${args.join(' ')} `) && !hasCapability(run.me.config, 'NET_ADMIN'))
    return fail(run, 'ip: RTNETLINK answers: Operation not permitted', 2);
  return notSimulated(run, `ip ${args.join(' ')} in a container`);
};

const route = (run: ContainerRun, args: readonly string[]): number => {
  if (args.some((arg) => !/^-[ne]+$/.test(arg)))
    return hasCapability(run.me.config, 'NET_ADMIN')
      ? notSimulated(run, `route ${args.join(' ')} in a container`)
      : fail(run, 'route: SIOCADDRT: Operation not permitted');
  const { ip } = run.io;
  const gateway = ip.replace(/\d+$/, '1');
  const row = (...cells: readonly string[]) =>
    `${cells
      .slice(0, 3)
      .map((cell) => cell.padEnd(16))
      .join('')}${cells[3]!.padEnd(6)}0      0        0 eth0\n`;
  write(
    run,
    `Kernel IP routing table\nDestination     Gateway         Genmask         Flags Metric Ref    Use Iface\n${row('0.0.0.0', gateway, '0.0.0.0', 'UG')}${row(ip.replace(/\d+$/, '0'), '0.0.0.0', '255.255.255.0', 'U')}`,
  );
  return 0;
};

const netstat = (run: ContainerRun, args: readonly string[]): number => {
  const options = readOptions(run, 'netstat', args, { letters: 'tulnpaW', others: 'erixw' });
  if (typeof options === 'number') return options;
  const isAll = options.has('a');
  write(
    run,
    `Active Internet connections (${isAll ? 'servers and established' : options.has('l') ? 'only servers' : 'w/o servers'})\nProto Recv-Q Send-Q Local Address           Foreign Address         State       ${options.has('p') ? 'PID/Program name' : ''}\n`,
  );
  if (!isAll && !options.has('l')) return 0;
  const seen = processes(run);
  for (const { id, ports, ip } of run.io.processes()) {
    if (ip !== run.io.ip) continue;
    const row = seen.find(({ process }) => process === (id === run.io.self ? undefined : id));
    const owner =
      row === undefined
        ? '-'
        : `${row.pid}/${/^\S+: /.test(row.command) ? row.command : programOf(row.command)}`.slice(0, 19);
    const numbers = [...ports].map((key) => Number(key.slice(key.lastIndexOf(':') + 1)));
    for (const port of [...new Set(numbers)].sort((a, b) => a - b)) {
      const isLocal = [...ports].every((key) => !key.endsWith(`:${port}`) || key.endsWith(`@127.0.0.1:${port}`));
      write(
        run,
        `tcp        0      0 ${`${isLocal ? '127.0.0.1' : '0.0.0.0'}:${port}`.padEnd(23)} ${'0.0.0.0:*'.padEnd(23)} LISTEN      ${options.has('p') ? owner : ''}\n`,
      );
    }
  }
  return 0;
};

const missing = (what: string): Tool => ({ start: (run) => notSimulated(run, what) });

export const NETWORK_TOOLS: Readonly<Record<string, Tool>> = {
  [CONNECT]: nc,
  curl: curl as Tool,
  dig: dig(lookUp) as Tool,
  httpd: httpd as Tool,
  ifconfig: { start: ifconfig },
  ip: { start: ipTool },
  nc,
  netstat: { start: netstat },
  openssl: opensslTool((run, host, port, serverName) => {
    const tls = { insecureSkipVerify: true, serverName };
    return begin(run, 'openssl', { host, written: host, port, secure: true, path: '' }, { timeoutMs: 60_000, tls });
  }) as Tool,
  nslookup,
  ping,
  ping6: ping,
  route: { start: route },
  telnet,
  traceroute: missing('traceroute in a container'),
  wget,
};
