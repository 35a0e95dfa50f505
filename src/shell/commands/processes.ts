/** `ss` and `netstat`: the ports of a machine's processes. */

import { notSimulated, type ShellCommand } from '../command.ts';
import { binaryOf, columns, openPorts, pidOf } from '../machine-state.ts';

const ss: ShellCommand = {
  name: 'ss',
  run(args, io) {
    const flags = args.join('');
    if (!flags.includes('l')) return notSimulated(io, 'ss without -l');
    const withProcess = flags.includes('p');
    const rows = openPorts(io).map(({ address, port, process }) => [
      'LISTEN',
      '0',
      '4096',
      `${address}:${port}`,
      `${address === '*' ? '*' : '0.0.0.0'}:*`,
      withProcess ? `users:(("${binaryOf(process.program).slice(0, 15)}",pid=${pidOf(io, process)},fd=7))` : '',
    ]);
    io.stdout(
      columns([['State', 'Recv-Q', 'Send-Q', 'Local Address:Port', 'Peer Address:Port', 'Process'], ...rows], 1),
    );
    return 0;
  },
};

const netstat: ShellCommand = {
  name: 'netstat',
  run(_args, io) {
    const rows = openPorts(io).map(({ address, port, process }) => [
      address === '*' ? 'tcp6' : 'tcp',
      '0',
      '0',
      `${address === '*' ? '::' : address}${address === '*' ? ':' : ':'}${port}`,
      address === '*' ? ':::*' : '0.0.0.0:*',
      'LISTEN',
      `${pidOf(io, process)}/${process.program}`,
    ]);
    io.stdout(
      `Active Internet connections (only servers)\n${columns([['Proto', 'Recv-Q', 'Send-Q', 'Local Address', 'Foreign Address', 'State', 'PID/Program name'], ...rows], 1)}`,
    );
    return 0;
  },
};

export const processCommands: readonly ShellCommand[] = [ss, netstat];
