/** `id` and `whoami` */
import { write } from '../../streams.ts';
import type { SimpleTool } from '../../tool.ts';
import { hasCoreutils } from '../coreutils.ts';
import { fail, readOptions } from '../options.ts';
import { type AccountFile, accountNamed, groupsOf, nameOf, userName } from './accounts.ts';

export const id: SimpleTool = (run, args) => {
  const options = readOptions(run, 'id', args, {
    letters: hasCoreutils(run) ? 'ugGnrazZ' : 'ugGnr',
    long: { user: 'u', group: 'g', groups: 'G', name: 'n', real: 'r', zero: 'z', context: 'Z' },
  });
  if (typeof options === 'number') return options;
  if (options.has('Z')) return fail(run, 'id: --context (-Z) works only on an SELinux-enabled kernel');
  const [named] = options.rest;
  const account = named === undefined ? run.io.account(run) : accountNamed(run, named);
  if (account === undefined) return fail(run, `id: unknown user ${named}`);
  const groups = groupsOf(run, account);
  const isShort = [...'ugG'].some(options.has);
  if (options.has('z') && !isShort) return fail(run, 'id: option --zero not permitted in default format');
  const [between, end] = options.has('z') ? ['\0', '\0'] : [' ', '\n'];
  const shown = (file: AccountFile) => (number: number) => {
    const name = nameOf(run, number, file);
    if (isShort) return options.has('n') ? (name ?? number) : number;
    return name === undefined ? number : `${number}(${name})`;
  };
  const [user, group] = [shown('/etc/passwd')(account.uid), shown('/etc/group')(account.gid)];
  const all = groups.map(shown('/etc/group'));
  if (isShort) write(run, `${options.has('u') ? user : options.has('g') ? group : all.join(between)}${end}`);
  else write(run, `uid=${user} gid=${group} groups=${all.join()}\n`);
  return 0;
};

export const whoami: SimpleTool = (run) => {
  const { uid } = run.io.account(run);
  const name = userName(run, uid);
  if (name === undefined)
    return fail(run, `whoami: ${hasCoreutils(run) ? 'cannot find name for user ID' : 'unknown uid'} ${uid}`);
  write(run, `${name}\n`);
  return 0;
};
