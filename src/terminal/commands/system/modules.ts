/** `lsmod` and `modprobe` on the nodes. */
import { columns } from '../../../lib/text-columns.ts';
import { fail, type ShellCommand } from '../../command.ts';

const MODULES = [
  ['xt_conntrack', '12288', '4'],
  ['xt_comment', '12288', '60'],
  ['nf_conntrack', '204800', '3 xt_conntrack,nf_nat,xt_MASQUERADE'],
  ['br_netfilter', '32768', '0'],
  ['bridge', '389120', '1 br_netfilter'],
  ['overlay', '217088', '12'],
];

const lsmod: ShellCommand = {
  name: 'lsmod',
  on: 'nodes',
  run(_args, io) {
    io.stdout(columns([['Module', 'Size', 'Used by'], ...MODULES], 2));
    return 0;
  },
};

/** All modules that Kubernetes needs are loaded from the start. */
const modprobe: ShellCommand = {
  name: 'modprobe',
  on: 'nodes',
  run(args, io) {
    const name = args.find((word) => !word.startsWith('-')) ?? '';
    if (MODULES.some(([module]) => module === name.replaceAll('-', '_'))) return 0;
    return fail(io, `modprobe: FATAL: Module ${name} not found in directory /lib/modules/6.12.48+deb13-amd64`);
  },
};

export const moduleCommands: readonly ShellCommand[] = [lsmod, modprobe];
