/** `chown` and `chgrp`. On the laptop, every file belongs to its user. */
import { type CommandIo, fail, notSimulated, type ShellCommand } from '../command.ts';
import { idOfName, setFileStatus } from '../file-owners.ts';

interface Owner {
  readonly uid: number | undefined;
  readonly gid: number | undefined;
}

function ownerCommand(name: 'chown' | 'chgrp'): ShellCommand {
  const help = `Try '${name} --help' for more information.`;
  return {
    name,
    async run(args, io) {
      const [given, ...files] = args.filter((word) => !word.startsWith('-'));
      if (given === undefined) return fail(io, `${name}: missing operand\n${help}`);
      if (files.length === 0) return fail(io, `${name}: missing operand after '${given}'\n${help}`);
      const [user = '', group] = name === 'chgrp' ? ['', given] : given.split(/[:.]/);
      const isLaptop = io.host === 'laptop';
      if (isLaptop && ![user, group ?? ''].every((word) => [io.user, '1000', ''].includes(word)))
        return notSimulated(io, 'files of other users on the laptop');
      const uid = idOfName('user', user);
      // `chown USER:` also gives the file the user's own group.
      const gid = group === '' ? uid : idOfName('group', group ?? '');
      if (!isLaptop && user !== '' && uid === undefined) return fail(io, `${name}: invalid user: '${given}'`);
      if (!isLaptop && group && gid === undefined) return fail(io, `${name}: invalid group: '${given}'`);
      const isRecursive = args.some((word) => /^-[a-z]*R|^--recursive$/.test(word));
      let exitCode = 0;
      for (const file of files) {
        const path = io.fs.resolvePath(io.cwd, file);
        if (!(await io.fs.exists(path)))
          exitCode = fail(io, `${name}: cannot access '${file}': No such file or directory`);
        else if (!isLaptop) await setOwner(io, await io.fs.realpath(path), { uid, gid }, isRecursive);
      }
      return exitCode;
    },
  };
}

async function setOwner(io: CommandIo, path: string, wanted: Owner, isRecursive: boolean): Promise<void> {
  const { owner, mode, isDirectory, isSymbolicLink } = await io.fs.lstat(path);
  if (owner === undefined || isSymbolicLink) return;
  const { uid = owner.uid, gid = owner.gid } = wanted;
  if (uid !== owner.uid || gid !== owner.gid) setFileStatus(io.gateway, io.host, path, isDirectory, { mode, uid, gid });
  if (!isDirectory || !isRecursive) return;
  for (const name of await io.fs.readdir(path)) await setOwner(io, io.fs.resolvePath(path, name), wanted, true);
}

export const ownerCommands: readonly ShellCommand[] = [ownerCommand('chown'), ownerCommand('chgrp')];
