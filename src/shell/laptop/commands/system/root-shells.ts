/** `sudo`, `su` and an interactive `bash`. Everybody is root already, so they differ only in what the new shell inherits. */

import { type CommandIo, fail, notSimulated, type ShellCommand } from '../../context/command.ts';
import { startEnvironment } from '../../machine/bashrc.ts';
import { asksForPrompt, quote } from '../../text/bash-text.ts';

interface ShellKind {
  readonly user: string;
  /** A login shell says `logout` when it ends. */
  readonly isLogin: boolean;
  readonly keepsDirectory: boolean;
  readonly keepsEnvironment: boolean;
}

const ROOT_LOGIN: ShellKind = { user: 'root', isLogin: true, keepsDirectory: false, keepsEnvironment: false };
/** Options of sudo that change nothing for root. `-u` is followed by a name. */
const SUDO_OPTION =
  /^-(?:[EHnSisvkK]*u?|-(?:preserve-env(?:=.*)?|non-interactive|login|shell|set-home|stdin|validate|user|))$/;

/** Opens a shell inside the current one, until `exit`. Without a terminal, that shell reads a script from its input. */
export function openShell(io: CommandIo, { user, isLogin, keepsDirectory, keepsEnvironment }: ShellKind) {
  const { enter } = io.memory;
  const cwd = keepsDirectory ? io.cwd : '/root';
  if (io.isPiped) return io.runInPlace(`cd ${quote(cwd)} && bash`);
  if (!io.isInteractive || enter === undefined) return 0;
  const { podIp, env, functions } = io;
  const nested = { isLogin, cwd, podIp, ...(keepsEnvironment && { env, functions }) };
  return io.gateway.waitOutside(enter({ kind: 'host', host: io.host, user, nested }));
}

const bashKind = (args: readonly string[], user: string): ShellKind => ({
  user,
  isLogin: args.some((arg) => /^(-i*l|--login)/.test(arg)),
  keepsDirectory: true,
  keepsEnvironment: true,
});

/** For a `bash` whose input is the terminal; the interpreter runs all others. */
export const interactiveBash: ShellCommand = {
  name: 'bash',
  run: (args, io) => openShell(io, bashKind(args, io.user)),
};

function runSu(args: readonly string[], io: CommandIo, keepsEnvironment: boolean) {
  const words = [...args];
  const at = words.findIndex((word) => word === '-c' || word === '--command');
  const [, command] = at === -1 ? [] : words.splice(at, 2);
  if (at !== -1 && command === undefined) return fail(io, "su: option requires an argument -- 'c'");
  const isLogin = words.some((word) => /^(-l?|--login)$/.test(word));
  const other = words.find((word) => !/^(-l?|--login|root)$/.test(word));
  if (other !== undefined)
    return notSimulated(io, other.startsWith('-') ? `su ${other}` : 'su to another user than root');
  if (command !== undefined) return io.runInPlace(isLogin ? `cd /root\n${command}` : command);
  return openShell(io, isLogin ? ROOT_LOGIN : { ...bashKind([], 'root'), keepsEnvironment });
}

export const su: ShellCommand = { name: 'su', run: (args, io) => runSu(args, io, true) };

/** sudo passes on the locale, and the variables that every shell of the machine begins with. @returns the command that removes the others */
function resetOfEnvironment({ env, gateway, host, user }: CommandIo, options: readonly string[]): string {
  const usual = startEnvironment(gateway, host, user);
  const named = options.flatMap((option) => /^--preserve-env=(.*)/.exec(option)?.[1]?.split(',') ?? []);
  const others = [...env.keys()].filter(
    (name) => !usual.has(name) && !named.includes(name) && /^(?!LC_|SHLVL$|OLDPWD$|_$)\w+$/.test(name),
  );
  return others.length === 0 ? '' : `unset ${others.join(' ')}; `;
}

export const sudo: ShellCommand = {
  name: 'sudo',
  run(args, io) {
    const words = [...args];
    const options: string[] = [];
    while (words[0]?.startsWith('-') === true && options.at(-1) !== '--') {
      const option = words.shift() ?? '';
      if (!SUDO_OPTION.test(option)) return notSimulated(io, `sudo ${option}`);
      const user = /^(-\w*u|--user)$/.test(option) ? words.shift() : 'root';
      if (user !== 'root' && user !== io.user) return notSimulated(io, 'sudo as another user than root');
      options.push(option);
    }
    const has = (letters: string, long: string) =>
      options.some(
        (option) => option === long || (/^-\w/.test(option) && [...letters].some((letter) => option.includes(letter))),
      );
    const [isLogin, keepsEnvironment] = [has('i', '--login'), has('E', '--preserve-env')];
    const [program, ...rest] = words;
    if (program === 'su') return runSu(rest, io, keepsEnvironment);
    const isShell =
      program === undefined
        ? isLogin || has('s', '--shell')
        : /^((\/usr)?\/bin\/)?(ba)?sh$/.test(program) && asksForPrompt(rest);
    if (isShell) return openShell(io, isLogin ? ROOT_LOGIN : { ...bashKind(rest, 'root'), keepsEnvironment });
    const reset = keepsEnvironment ? '' : resetOfEnvironment(io, options);
    if (program !== undefined)
      return io.runInPlace(`${reset}${isLogin ? 'cd /root && ' : ''}${words.map(quote).join(' ')}`);
    return has('vkK', '--validate') ? 0 : fail(io, 'usage: sudo command');
  },
};
