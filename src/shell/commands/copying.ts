/** `cp -i`, which asks before it overwrites a file. bash's own `cp` does the rest. */
import { type CommandIo, runOriginal, type ShellCommand } from '../command.ts';

const ASK = /^-[a-zA-Z]*i[a-zA-Z]*$|^--interactive$/;

export const cp: ShellCommand = {
  name: 'cp',
  async run(args, io) {
    if (!args.some((word) => ASK.test(word))) return runOriginal(args, io);
    const options = args.flatMap((word) => {
      if (!word.startsWith('-') || word === '--interactive') return [];
      const others = word.startsWith('--') ? word : word.replace('i', '');
      return others === '-' ? [] : [others];
    });
    const operands = args.filter((word) => !word.startsWith('-'));
    const target = operands.pop();
    if (target === undefined || operands.length === 0) return runOriginal([...options, ...operands, target ?? ''], io);
    const chosen: string[] = [];
    for (const source of operands) if (await mayWrite(io, source, target)) chosen.push(source);
    if (chosen.length > 0) return runOriginal([...options, ...chosen, target], io);
    return 1;
  },
};

/** Asks if the file exists. Without an answer, it is kept. */
async function mayWrite(io: CommandIo, source: string, target: string): Promise<boolean> {
  const path = io.fs.resolvePath(io.cwd, target);
  if (!(await io.fs.exists(path))) return true;
  const isDirectory = (await io.fs.stat(path)).isDirectory;
  const name = isDirectory ? `${target.replace(/\/$/, '')}/${source.split('/').at(-1)}` : target;
  if (isDirectory && !(await io.fs.exists(io.fs.resolvePath(io.cwd, name)))) return true;
  io.stderr(`cp: overwrite '${name}'? `);
  return /^y/i.test(await io.readStdin());
}
