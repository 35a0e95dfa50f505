/** `ssh-copy-id`: adds a public key to the authorized keys of another machine. */

import { resolvePath } from '../../../../sim/lib/paths.ts';
import { fail, notSimulated, type ShellCommand } from '../../context/command.ts';
import { quote } from '../../text/bash-text.ts';

const DEFAULT_KEYS = ['ed25519', 'ecdsa', 'rsa'].map((type) => `/root/.ssh/id_${type}.pub`);

export const sshCopyId: ShellCommand = {
  name: 'ssh-copy-id',
  async run(args, io) {
    const [identity, target, ...others] = args[0] === '-i' ? args.slice(1) : [undefined, ...args];
    if (target === undefined) return fail(io, 'Usage: ssh-copy-id [-i identity_file] [user@]hostname');
    if (target.startsWith('-') || others.length > 0) return notSimulated(io, 'options of ssh-copy-id other than -i');
    const paths = identity === undefined ? DEFAULT_KEYS : [resolvePath(io.cwd, identity.replace(/(\.pub)?$/, '.pub'))];
    for (const path of paths) {
      if (!(await io.fs.exists(path))) continue;
      const append = quote('mkdir -p .ssh; cat >> .ssh/authorized_keys');
      const status = await io.runInPlace(`ssh ${quote(target)} ${append} < ${quote(path)}`);
      if (status === 0) io.stdout('\nNumber of key(s) added: 1\n\n');
      return status;
    }
    return fail(io, '/usr/bin/ssh-copy-id: ERROR: No identities found');
  },
};
