/** `hexdump -C`, with which people look at a Secret in etcd; containers use the same format. */
import { bytesOf, textOf } from '../../sim/api/bytes.ts';
import { canonicalDump } from '../../sim/runtime/tools/dump.ts';
import { fail, notSimulated, type ShellCommand } from '../command.ts';

export const hexdump: ShellCommand = {
  name: 'hexdump',
  readsStdin: (args) => args.every((arg) => arg.startsWith('-')),
  async run(args, io) {
    const options = args.filter((arg) => arg.startsWith('-')).join(' ');
    if (!/^(-v )?-v?Cv?( -v)?$/.test(options)) return notSimulated(io, 'hexdump with other options than -C and -v');
    let text = io.stdin;
    for (const file of args.filter((arg) => !arg.startsWith('-'))) {
      const bytes = await io.fs.readFileBuffer(io.fs.resolvePath(io.cwd, file)).catch(() => undefined);
      if (bytes === undefined) return fail(io, `hexdump: ${file}: No such file or directory`);
      text += textOf(bytes);
    }
    io.stdout(canonicalDump(bytesOf(text), options.includes('v')));
    return 0;
  },
};
