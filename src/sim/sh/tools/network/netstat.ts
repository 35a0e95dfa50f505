/** `netstat` and `ss`: the listening TCP and UDP ports. They say so if they are asked for connections or Unix sockets. */
import { columns } from '../../../lib/text-columns.ts';
import type { ListeningPort } from '../../host.ts';
import { nameOfProcess, type ProcessRow, processes, programOf } from '../../interpreter/process-list.ts';
import { write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { SimpleTool } from '../../tool.ts';
import { inDialect, notSimulated, readOptions, type ToolOptions } from '../options.ts';

const LONG = { all: 'a', listening: 'l', numeric: 'n', tcp: 't', udp: 'u' };

export const netstat: SimpleTool = (run, args) => {
  const gnu = { letters: '46', long: { ...LONG, programs: 'p', wide: 'W' } };
  const options = readOptions(
    run,
    'netstat',
    args,
    inDialect(run, { letters: 'tulnpaW', others: 'CFMZcegirsxw' }, gnu),
  );
  if (typeof options === 'number') return options;
  if (!options.has('a') && !options.has('l')) return notSimulated(run, 'netstat without -l');
  const title = options.has('a') ? 'servers and established' : 'only servers';
  write(
    run,
    `Active Internet connections (${title})\nProto Recv-Q Send-Q Local Address           Foreign Address         State       ${options.has('p') ? 'PID/Program name' : ''}\n`,
  );
  for (const { protocol, address, port, owner } of portsWithOwners(run, options, ['tcp', 'udp'])) {
    const [name, local, any] = address === '*' ? [`${protocol}6`, '::', '::'] : [protocol, address, '0.0.0.0'];
    const addresses = [`${local}:${port}`, `${any}:*`].map((text) => text.padEnd(23)).join(' ');
    const state = (protocol === 'tcp' ? 'LISTEN' : '').padEnd(11);
    write(run, `${name.padEnd(5)}      0      0 ${addresses} ${state} ${options.has('p') ? ownerText(owner) : ''}\n`);
  }
  return sayWhatIsMissing(run, options);
};

/** A program that sets its own title, such as `nginx: master process`, is shown with that. */
function ownerText(owner: ProcessRow | undefined): string {
  if (owner === undefined) return '-';
  return `${owner.pid}/${/^\S+: /.test(owner.command) ? owner.command : programOf(owner.command)}`.slice(0, 19);
}

export const ss: SimpleTool = (run, args) => {
  const long = { ...LONG, processes: 'p', 'no-header': 'H', ipv4: '4', ipv6: '6' };
  const options = readOptions(run, 'ss', args, { letters: 'tulnpa46H', long, others: '0ADEFKMNSdeimorfswx' });
  if (typeof options === 'number') return options;
  if (!options.has('l')) return notSimulated(run, 'ss without -l');
  if (options.rest.length > 0) return notSimulated(run, 'filters of ss; use grep');
  const rows = portsWithOwners(run, options, ['udp', 'tcp']).map(({ protocol, address, port, owner }) => [
    protocol,
    ...(protocol === 'tcp' ? ['LISTEN', '0', '4096'] : ['UNCONN', '0', '0']),
    `${address}:${port}`,
    `${address === '*' ? '*' : '0.0.0.0'}:*`,
    options.has('p') && owner !== undefined ? `users:(("${nameOfProcess(owner)}",pid=${owner.pid},fd=7))` : '',
  ]);
  const header = ['Netid', 'State', 'Recv-Q', 'Send-Q', 'Local Address:Port', 'Peer Address:Port', 'Process'];
  const isOneProtocol = options.has('t') !== options.has('u');
  const table = (options.has('H') ? rows : [header, ...rows]).map((row) => (isOneProtocol ? row.slice(1) : row));
  write(run, columns(table, 1));
  return sayWhatIsMissing(run, options);
};

/** The listed ports are right, and scripts search them, so the command still succeeds. */
function sayWhatIsMissing(run: ShellRun, options: ToolOptions): number {
  const isOfInternet = ['t', 'u', '4', '6'].some((letter) => options.has(letter));
  const missing = [...(options.has('a') ? ['connections'] : []), ...(isOfInternet ? [] : ['Unix sockets'])];
  if (missing.length > 0) write(run, `not simulated: ${missing.join(' and ')}; only listening ports are listed\n`, 2);
  return 0;
}

/** The owner is undefined if its process is not visible. @param order  of the protocols in the list */
function portsWithOwners(
  run: ShellRun,
  options: ToolOptions,
  order: readonly ListeningPort['protocol'][],
): (ListeningPort & { readonly owner: ProcessRow | undefined })[] {
  const visible = processes(run);
  const ports = run.io.listeningPorts();
  return order
    .filter((protocol) => options.has('t') === options.has('u') || options.has('t') === (protocol === 'tcp'))
    .flatMap((wanted) => ports.filter(({ protocol }) => protocol === wanted))
    .filter(({ address }) => options.has('4') === options.has('6') || options.has('6') === /[*:]/.test(address))
    .map((port) => ({ ...port, owner: visible.find(({ process }) => process === port.process) }));
}
