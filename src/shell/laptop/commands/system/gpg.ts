/** `gpg --dearmor`, which guides for installing packages use to save the key of a repository. */

import { decodeBase64 } from '../../../../sim/lib/base64.ts';
import { resolvePath } from '../../../../sim/lib/paths.ts';
import { fail, notSimulated, type ShellCommand } from '../../context/command.ts';

export const gpg: ShellCommand = {
  name: 'gpg',
  readsStdin: (args) => operandsOf(args).length === 0,
  async run(args, io) {
    const isOther = (word: string) =>
      /^-/.test(word) && !/^(--(dearmor|output|yes|batch|no-tty|quiet)|-[oq])$/.test(word);
    if (!args.includes('--dearmor') || args.some(isOther)) return notSimulated(io, `gpg ${args.join(' ')}`.trim());
    const [file] = operandsOf(args);
    const path = file === undefined ? undefined : resolvePath(io.cwd, file);
    if (path !== undefined && !(await io.fs.exists(path)))
      return fail(
        io,
        `gpg: can't open '${file}': No such file or directory\ngpg: dearmoring failed: No such file or directory`,
        2,
      );
    const text = path === undefined ? io.stdin : await io.fs.readFile(path);
    const armored = /^-----BEGIN PGP [^\n]*-----\n(?:[\w-]+:[^\n]*\n)*\n(.*?)\n-----END/s.exec(text)?.[1];
    const key = decodeBase64(armored ?? '-');
    if (key === undefined) return fail(io, 'gpg: no valid OpenPGP data found.\ngpg: dearmoring failed: End of file', 2);
    const output = outputOf(args);
    if (output === undefined) {
      io.stdout(key);
      return 0;
    }
    const target = resolvePath(io.cwd, output);
    if ((await io.fs.exists(target)) && !args.includes('--yes')) {
      io.stderr(`File '${output}' exists. Overwrite? (y/N) `);
      if (!/^y/i.test(await io.readStdin())) return fail(io, 'gpg: dearmoring failed: File exists', 2);
    }
    try {
      await io.fs.writeFile(target, key);
    } catch {
      return fail(
        io,
        `gpg: can't create '${output}': No such file or directory\ngpg: dearmoring failed: No such file or directory`,
        2,
      );
    }
    return 0;
  },
};

function outputOf(args: readonly string[]): string | undefined {
  const at = args.findIndex((word) => word === '-o' || word === '--output');
  return at < 0 ? undefined : args[at + 1];
}

function operandsOf(args: readonly string[]): string[] {
  return args.filter((word, i) => !word.startsWith('-') && args[i - 1] !== '-o' && args[i - 1] !== '--output');
}
