/** `etcdctl user …`, `role …`, `auth …`. @source etcd:etcdctl/ctlv3/command/user_command.go, role_command.go, auth_command.go */
import { etcdErrors, prefixRangeEnd, type ResponseHeader } from '../../../../sim/k8s/api/protocols/etcd.ts';
import type { Permission, RoleGetResponse } from '../../../../sim/k8s/api/protocols/etcd-auth.ts';
import type { CommandIo } from '../../context/command.ts';
import type { EtcdClient } from './client.ts';
import { BAD_ARGS, EtcdctlError } from './errors.ts';
import { unsupported } from './key-values.ts';
import { type EtcdctlOptions, type FlagSpec, flag } from './options.ts';
import { base64, dense, fieldsHeader, jsonHeader, toJson } from './print.ts';

export const USER_ADD_FLAGS: readonly FlagSpec[] = [
  flag('interactive', 'switch', 'true', 'Read password from stdin instead of interactive terminal'),
  flag('new-user-password', 'text', '', 'Supply password from the command line flag'),
  flag('no-password', 'switch', 'false', 'Create a user without password (CN based auth only)'),
];
export const USER_GET_FLAGS: readonly FlagSpec[] = [
  flag('detail', 'switch', 'false', 'Show permissions of roles granted to the user'),
];
export const USER_PASSWD_FLAGS: readonly FlagSpec[] = [
  flag('interactive', 'switch', 'true', 'If true, read password from stdin instead of interactive terminal'),
];
const permissionFlags = (verb: string): readonly FlagSpec[] => [
  flag(
    'from-key',
    'switch',
    'false',
    `${verb} a permission of keys that are greater than or equal to the given key using byte compare`,
  ),
  flag('prefix', 'switch', 'false', `${verb} a prefix permission`),
];
export const ROLE_GRANT_FLAGS = permissionFlags('grant');
export const ROLE_REVOKE_FLAGS = permissionFlags('revoke');

type AuthCommand = (client: EtcdClient, options: EtcdctlOptions, io: CommandIo) => Promise<number>;

/** Prints the message, or the header in other formats. @param more  additional output for JSON, and lines for `fields` */
function print(
  io: CommandIo,
  options: EtcdctlOptions,
  header: ResponseHeader,
  simple: string,
  more: { readonly json?: Readonly<Record<string, unknown>>; readonly fields?: string } = {},
): number {
  if (options.output === 'simple') io.stdout(simple);
  else if (options.output === 'json')
    io.stdout(`${toJson({ header: jsonHeader(header), ...dense(more.json ?? {}) })}\n`);
  else if (options.output === 'fields') io.stdout(fieldsHeader(header) + (more.fields ?? ''));
  else throw unsupported(options.output);
  return 0;
}

function needs(options: EtcdctlOptions, count: number, message: string): readonly string[] {
  if (options.args.length !== count) throw new EtcdctlError(message, BAD_ARGS);
  return options.args;
}

/** Reads a password from standard input, which is piped or typed. */
function askPassword(io: CommandIo, options: EtcdctlOptions, name: string): string {
  const [first = '', second = first] = io.stdin.split('\n').filter((line) => line !== '');
  if (!options.is('interactive')) return (first.split(/\s/)[0] ?? '').trim();
  io.stdout(`Password of ${name}: \n`);
  if (first === '') throw new EtcdctlError('empty password', BAD_ARGS);
  io.stdout(`Type password of ${name} again for confirmation: \n`);
  if (first !== second) throw new EtcdctlError('given passwords are different', BAD_ARGS);
  return first;
}

export const userAdd: AuthCommand = async (client, options, io) => {
  const [written = ''] = needs(options, 1, 'user add command requires user name as its argument');
  const colon = written.indexOf(':');
  const given = options.text('new-user-password');
  let name = written;
  let password = '';
  const noPassword = options.is('no-password');
  if (!noPassword) {
    if (given !== '') password = given;
    else if (colon < 0) password = askPassword(io, options, written);
    else {
      name = written.slice(0, colon);
      password = written.slice(colon + 1);
      if (name === '') throw new EtcdctlError('empty user name is not allowed', BAD_ARGS);
    }
  }
  const { header } = await client.must('UserAdd', { method: 'UserAdd', name, password, options: { noPassword } });
  return print(io, options, header, `User ${name} created\n`);
};

export const userDelete: AuthCommand = async (client, options, io) => {
  const [name = ''] = needs(options, 1, 'user delete command requires user name as its argument');
  const { header } = await client.must('UserDelete', { method: 'UserDelete', name });
  return print(io, options, header, `User ${name} deleted\n`);
};

export const userGet: AuthCommand = async (client, options, io) => {
  const [name = ''] = needs(options, 1, 'user get command requires user name as its argument');
  const { header, roles } = await client.must('UserGet', { method: 'UserGet', name });
  if (!options.is('detail')) {
    const simple = `User: ${name}\nRoles:${roles.map((role) => ` ${role}`).join('')}\n`;
    if (options.output === 'fields') throw unsupported('fields');
    return print(io, options, header, simple, { json: { roles } });
  }
  io.stdout(`User: ${name}\n`);
  for (const role of roles) {
    io.stdout('\n');
    showRole(io, options, role, await client.must('RoleGet', { method: 'RoleGet', role }));
  }
  return 0;
};

export const userList: AuthCommand = async (client, options, io) => {
  needs(options, 0, 'user list command requires no arguments');
  const { header, users } = await client.must('UserList', { method: 'UserList' });
  if (options.output === 'fields') throw unsupported('fields');
  return print(io, options, header, users.map((user) => `${user}\n`).join(''), { json: { users } });
};

export const userPasswd: AuthCommand = async (client, options, io) => {
  const [name = ''] = needs(options, 1, 'user passwd command requires user name as its argument');
  const password = askPassword(io, options, name);
  const { header } = await client.must('UserChangePassword', { method: 'UserChangePassword', name, password });
  return print(io, options, header, 'Password updated\n');
};

export const userGrantRole: AuthCommand = async (client, options, io) => {
  const message = 'user grant command requires user name and role name as its argument';
  const [user = '', role = ''] = needs(options, 2, message);
  const { header } = await client.must('UserGrantRole', { method: 'UserGrantRole', user, role });
  return print(io, options, header, `Role ${role} is granted to user ${user}\n`);
};

export const userRevokeRole: AuthCommand = async (client, options, io) => {
  const message = 'user revoke-role requires user name and role name as its argument';
  const [name = '', role = ''] = needs(options, 2, message);
  const { header } = await client.must('UserRevokeRole', { method: 'UserRevokeRole', name, role });
  return print(io, options, header, `Role ${role} is revoked from user ${name}\n`);
};

export const roleAdd: AuthCommand = async (client, options, io) => {
  const [name = ''] = needs(options, 1, 'role add command requires role name as its argument');
  const { header } = await client.must('RoleAdd', { method: 'RoleAdd', name });
  return print(io, options, header, `Role ${name} created\n`);
};

export const roleDelete: AuthCommand = async (client, options, io) => {
  const [role = ''] = needs(options, 1, 'role delete command requires role name as its argument');
  const { header } = await client.must('RoleDelete', { method: 'RoleDelete', role });
  return print(io, options, header, `Role ${role} deleted\n`);
};

export const roleGet: AuthCommand = async (client, options, io) => {
  const [role = ''] = needs(options, 1, 'role get command requires role name as its argument');
  return showRole(io, options, role, await client.must('RoleGet', { method: 'RoleGet', role }));
};

export const roleList: AuthCommand = async (client, options, io) => {
  needs(options, 0, 'role list command requires no arguments');
  const { header, roles } = await client.must('RoleList', { method: 'RoleList' });
  const fields = `"Roles" :${roles.map((role) => ` ${JSON.stringify(role)}`).join('')}\n`;
  return print(io, options, header, roles.map((role) => `${role}\n`).join(''), { json: { roles }, fields });
};

const PERMISSION_CODES = { READ: 0, WRITE: 1, READWRITE: 2 };

function showRole(io: CommandIo, options: EtcdctlOptions, role: string, { header, perm }: RoleGetResponse): number {
  const allowed = (access: 'READ' | 'WRITE') =>
    perm.filter(({ permType }) => permType === access || permType === 'READWRITE').map(rangeText);
  const simple = `Role ${role}\nKV Read:\n${allowed('READ').join('')}KV Write:\n${allowed('WRITE').join('')}`;
  const json = perm.map(({ permType, key, rangeEnd = '' }) =>
    dense({ permType: PERMISSION_CODES[permType], key: base64(key), range_end: base64(rangeEnd) }),
  );
  const fields = perm.map(
    ({ permType, key, rangeEnd = '' }) =>
      `"PermType" :  ${permType}\n"Key" : ${JSON.stringify(key)}\n"RangeEnd" : ${JSON.stringify(rangeEnd)}\n`,
  );
  return print(io, options, header, simple, { json: { perm: json }, fields: fields.join('') });
}

function rangeText({ key, rangeEnd = '' }: Permission): string {
  if (rangeEnd === '') return `\t${key}\n`;
  const prefix = key !== '' && prefixRangeEnd(key) === rangeEnd ? ` (prefix ${key})` : '';
  return rangeEnd === '\0' ? `\t[${key}, <open ended>${prefix}\n` : `\t[${key}, ${rangeEnd})${prefix}\n`;
}

/** Key range of a permission; an empty key with --prefix or --from-key means all keys. */
function permissionRange(
  options: EtcdctlOptions,
  [key = '', end]: readonly string[],
): { key: string; rangeEnd: string } {
  const isPrefix = options.is('prefix');
  const isFrom = options.is('from-key');
  if (isPrefix && isFrom && end === undefined) {
    throw new EtcdctlError('--from-key and --prefix flags are mutually exclusive', BAD_ARGS);
  }
  if (key === '') return { key: '\0', rangeEnd: isPrefix || isFrom ? '\0' : '' };
  if (end === undefined) return { key, rangeEnd: isPrefix ? prefixRangeEnd(key) : isFrom ? '\0' : '' };
  if (!isPrefix && !isFrom) return { key, rangeEnd: end };
  throw new EtcdctlError(`unexpected endkey argument with --${isPrefix ? 'prefix' : 'from-key'} flag`, BAD_ARGS);
}

export const roleGrantPermission: AuthCommand = async (client, options, io) => {
  const [name = '', written = '', ...keys] = options.args;
  if (keys.length === 0) {
    const message = 'role grant command requires role name, permission type, and key [endkey] as its argument';
    throw new EtcdctlError(message, BAD_ARGS);
  }
  const permType = written.toUpperCase();
  if (permType !== 'READ' && permType !== 'WRITE' && permType !== 'READWRITE')
    throw new EtcdctlError(`invalid permission type: ${written}`, BAD_ARGS);
  const perm = { permType, ...permissionRange(options, keys) } as const;
  const { header } = await client.must('RoleGrantPermission', { method: 'RoleGrantPermission', name, perm });
  return print(io, options, header, `Role ${name} updated\n`);
};

export const roleRevokePermission: AuthCommand = async (client, options, io) => {
  const [role = '', ...keys] = options.args;
  if (keys.length === 0) {
    const message = 'role revoke-permission command requires role name and key [endkey] as its argument';
    throw new EtcdctlError(message, BAD_ARGS);
  }
  const range = permissionRange(options, keys);
  const request = { method: 'RoleRevokePermission', role, ...range } as const;
  const { header } = await client.must('RoleRevokePermission', request);
  const [key] = keys;
  const { rangeEnd } = range;
  const what =
    rangeEnd === '' ? `key ${key}` : rangeEnd === '\0' ? `range [${key}, <open ended>` : `range [${key}, ${rangeEnd})`;
  return print(io, options, header, `Permission of ${what} is revoked from role ${role}\n`);
};

/** Creates the role `root` first if it is missing. */
export const authEnable: AuthCommand = async (client, options, io) => {
  needs(options, 0, 'auth enable command does not accept any arguments');
  for (;;) {
    const result = await client.call('AuthEnable', { method: 'AuthEnable' });
    if (result.ok) break;
    if (result.error !== etcdErrors.rootRoleNotExist.message) throw new EtcdctlError(result.error);
    await client.must('RoleAdd', { method: 'RoleAdd', name: 'root' });
    await client.must('UserGrantRole', { method: 'UserGrantRole', user: 'root', role: 'root' });
  }
  io.stdout('Authentication Enabled\n');
  return 0;
};

export const authDisable: AuthCommand = async (client, options, io) => {
  needs(options, 0, 'auth disable command does not accept any arguments');
  await client.must('AuthDisable', { method: 'AuthDisable' });
  io.stdout('Authentication Disabled\n');
  return 0;
};

export const authStatus: AuthCommand = async (client, options, io) => {
  needs(options, 0, 'auth status command does not accept any arguments');
  const { header, enabled, authRevision } = await client.must('AuthStatus', { method: 'AuthStatus' });
  if (options.output === 'fields') throw unsupported('fields');
  const simple = `Authentication Status: ${enabled}\nAuthRevision: ${authRevision}\n`;
  return print(io, options, header, simple, { json: { enabled, authRevision } });
};
