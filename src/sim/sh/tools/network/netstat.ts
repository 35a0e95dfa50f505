/** `netstat` and `ss`: the listening TCP ports. Open connections are not listed. */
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
  if (options.has('u') && !options.has('t')) return notSimulated(run, 'the list of UDP sockets');
  const title = options.has('a') ? 'servers and established' : options.has('l') ? 'only servers' : 'w/o servers';
  write(
    run,
    `Active Internet connections (${title})\nProto Recv-Q Send-Q Local Address           Foreign Address         State       ${options.has('p') ? 'PID/Program name' : ''}\n`,
  );
  if (!options.has('a') && !options.has('l')) return 0;
  for (const { address, port, owner } of portsWithOwners(run, options)) {
    const [protocol, local, any] = address === '*' ? ['tcp6', '::', '::'] : ['tcp', address, '0.0.0.0'];
    const addresses = [`${local}:${port}`, `${any}:*`].map((text) => text.padEnd(23)).join(' ');
    write(
      run,
      `${protocol.padEnd(5)}      0      0 ${addresses} LISTEN      ${options.has('p') ? ownerText(owner) : ''}\n`,
    );
  }
  return 0;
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
  if (options.has('u') && !options.has('t')) return notSimulated(run, 'the list of UDP sockets');
  if (options.rest.length > 0) return notSimulated(run, 'filters of ss; use grep');
  const rows = portsWithOwners(run, options).map(({ address, port, owner }) => [
    'LISTEN',
    '0',
    '4096',
    `${address}:${port}`,
    `${address === '*' ? '*' : '0.0.0.0'}:*`,
    options.has('p') && owner !== undefined ? `users:(("${nameOfProcess(owner)}",pid=${owner.pid},fd=7))` : '',
  ]);
  const header = ['State', 'Recv-Q', 'Send-Q', 'Local Address:Port', 'Peer Address:Port', 'Process'];
  write(run, columns(options.has('H') ? rows : [header, ...rows], 1));
  return 0;
};

/** The owner is undefined if its process is not visible. */
function portsWithOwners(
  run: ShellRun,
  options: ToolOptions,
): (ListeningPort & { readonly owner: ProcessRow | undefined })[] {
  const visible = processes(run);
  return run.io
    .listeningPorts()
    .filter(({ address }) => options.has('4') === options.has('6') || options.has('6') === /[*:]/.test(address))
    .map((port) => ({ ...port, owner: visible.find(({ process }) => process === port.process) }));
}
