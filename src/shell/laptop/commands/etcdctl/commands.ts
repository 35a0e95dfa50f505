/** All commands of etcdctl, with their usage lines as in cobra. @source etcd:etcdctl/ctlv3/command */
import type { CommandIo } from '../../context/command.ts';
import {
  authDisable,
  authEnable,
  authStatus,
  ROLE_GRANT_FLAGS,
  ROLE_REVOKE_FLAGS,
  roleAdd,
  roleDelete,
  roleGet,
  roleGrantPermission,
  roleList,
  roleRevokePermission,
  USER_ADD_FLAGS,
  USER_GET_FLAGS,
  USER_PASSWD_FLAGS,
  userAdd,
  userDelete,
  userGet,
  userGrantRole,
  userList,
  userPasswd,
  userRevokeRole,
} from './auth.ts';
import { checkDatascale, checkPerf, DATASCALE_FLAGS, PERF_FLAGS } from './check.ts';
import type { EtcdClient } from './client.ts';
import { downgrade } from './downgrade.ts';
import { defrag, ENDPOINT_FLAGS, HASHKV_FLAGS, hashKv, health, moveLeader, status } from './endpoints.ts';
import { COMPACTION_FLAGS, compaction, DEL_FLAGS, del, GET_FLAGS, get, PUT_FLAGS, put } from './key-values.ts';
import { grant, KEEPALIVE_FLAGS, keepAlive, list, revoke, TIMETOLIVE_FLAGS, timeToLive } from './leases.ts';
import {
  alarmDisarm,
  alarmList,
  MEMBER_ADD_FLAGS,
  MEMBER_LIST_FLAGS,
  MEMBER_UPDATE_FLAGS,
  memberAdd,
  memberList,
  memberPromote,
  memberRemove,
  memberUpdate,
  snapshotSave,
} from './members.ts';
import { MIRROR_FLAGS, makeMirror } from './mirror.ts';
import type { EtcdctlOptions, FlagSpec } from './options.ts';
import { ELECT_FLAGS, elect, LOCK_FLAGS, lock } from './sessions.ts';
import { TXN_FLAGS, txn } from './transaction.ts';
import { WATCH_FLAGS, watch } from './watch.ts';

export interface EtcdCommand {
  readonly usage: string;
  readonly about: string;
  readonly flags: readonly FlagSpec[];
  run?(client: EtcdClient, options: EtcdctlOptions, io: CommandIo): Promise<number>;
}

const command = (usage: string, about: string, flags: readonly FlagSpec[], run?: EtcdCommand['run']): EtcdCommand => ({
  usage,
  about,
  flags,
  ...(run === undefined ? {} : { run }),
});

export const commands: Readonly<Record<string, EtcdCommand>> = {
  'alarm disarm': command('alarm disarm', 'Disarms all alarms', [], alarmDisarm),
  'alarm list': command('alarm list', 'Lists all alarms', [], alarmList),
  'auth disable': command('auth disable', 'Disables authentication', [], authDisable),
  'auth enable': command('auth enable', 'Enables authentication', [], authEnable),
  'auth status': command('auth status', 'Returns authentication status', [], authStatus),
  'check datascale': command(
    'check datascale [options]',
    'Check the memory usage of holding data for different workloads on a given server endpoint.',
    DATASCALE_FLAGS,
    checkDatascale,
  ),
  'check perf': command('check perf [options]', 'Check the performance of the etcd cluster', PERF_FLAGS, checkPerf),
  compaction: command(
    'compaction [options] <revision>',
    'Compacts the event history in etcd',
    COMPACTION_FLAGS,
    compaction,
  ),
  defrag: command('defrag', 'Defragments the storage of the etcd members with given endpoints', ENDPOINT_FLAGS, defrag),
  del: command(
    'del [options] <key> [range_end]',
    'Removes the specified key or range of keys [key, range_end)',
    DEL_FLAGS,
    del,
  ),
  'downgrade cancel': command(
    'downgrade cancel',
    'Cancel the ongoing downgrade action to cluster',
    [],
    downgrade('CANCEL'),
  ),
  'downgrade enable': command(
    'downgrade enable <TARGET_VERSION>',
    'Start a downgrade action to cluster',
    [],
    downgrade('ENABLE'),
  ),
  'downgrade validate': command(
    'downgrade validate <TARGET_VERSION>',
    'Validate downgrade capability before starting downgrade',
    [],
    downgrade('VALIDATE'),
  ),
  elect: command(
    'elect <election-name> [proposal]',
    'Observes and participates in leader election',
    ELECT_FLAGS,
    elect,
  ),
  'endpoint hashkv': command(
    'endpoint hashkv',
    'Prints the KV history hash for each endpoint in --endpoints',
    HASHKV_FLAGS,
    hashKv,
  ),
  'endpoint health': command(
    'endpoint health',
    'Checks the healthiness of endpoints specified in `--endpoints` flag',
    ENDPOINT_FLAGS,
    health,
  ),
  'endpoint status': command(
    'endpoint status',
    'Prints out the status of endpoints specified in `--endpoints` flag',
    ENDPOINT_FLAGS,
    status,
  ),
  get: command('get [options] <key> [range_end]', 'Gets the key or a range of keys', GET_FLAGS, get),
  'lease grant': command('lease grant <ttl>', 'Creates leases', [], grant),
  'lease keep-alive': command(
    'lease keep-alive [options] <leaseID>',
    'Keeps leases alive (renew)',
    KEEPALIVE_FLAGS,
    keepAlive,
  ),
  'lease list': command('lease list', 'List all active leases', [], list),
  'lease revoke': command('lease revoke <leaseID>', 'Revokes leases', [], revoke),
  'lease timetolive': command(
    'lease timetolive <leaseID> [options]',
    'Get lease information',
    TIMETOLIVE_FLAGS,
    timeToLive,
  ),
  lock: command('lock <lockname> [exec-command arg1 arg2 ...]', 'Acquires a named lock', LOCK_FLAGS, lock),
  'make-mirror': command(
    'make-mirror [options] <destination>',
    'Makes a mirror at the destination etcd cluster',
    MIRROR_FLAGS,
    makeMirror,
  ),
  'member add': command(
    'member add <memberName> [options]',
    'Adds a member into the cluster',
    MEMBER_ADD_FLAGS,
    memberAdd,
  ),
  'member list': command('member list', 'Lists all members in the cluster', MEMBER_LIST_FLAGS, memberList),
  'member promote': command(
    'member promote <memberID>',
    'Promotes a non-voting member in the cluster',
    [],
    memberPromote,
  ),
  'member remove': command('member remove <memberID>', 'Removes a member from the cluster', [], memberRemove),
  'member update': command(
    'member update <memberID> [options]',
    'Updates a member in the cluster',
    MEMBER_UPDATE_FLAGS,
    memberUpdate,
  ),
  'move-leader': command(
    'move-leader <transferee-member-id>',
    'Transfers leadership to another etcd cluster member.',
    [],
    moveLeader,
  ),
  put: command(
    'put [options] <key> <value> (<value> can also be given from stdin)',
    'Puts the given key into the store',
    PUT_FLAGS,
    put,
  ),
  'role add': command('role add <role name>', 'Adds a new role', [], roleAdd),
  'role delete': command('role delete <role name>', 'Deletes a role', [], roleDelete),
  'role get': command('role get <role name>', 'Gets detailed information of a role', [], roleGet),
  'role grant-permission': command(
    'role grant-permission [options] <role name> <permission type> <key> [endkey]',
    'Grants a key to a role',
    ROLE_GRANT_FLAGS,
    roleGrantPermission,
  ),
  'role list': command('role list', 'Lists all roles', [], roleList),
  'role revoke-permission': command(
    'role revoke-permission <role name> <key> [endkey]',
    'Revokes a key from a role',
    ROLE_REVOKE_FLAGS,
    roleRevokePermission,
  ),
  'snapshot save': command(
    'snapshot save <filename>',
    'Stores an etcd node backend snapshot to a given file',
    [],
    snapshotSave,
  ),
  txn: command('txn [options]', 'Txn processes all the requests in one transaction', TXN_FLAGS, txn),
  'user add': command('user add <user name or user:password> [options]', 'Adds a new user', USER_ADD_FLAGS, userAdd),
  'user delete': command('user delete <user name>', 'Deletes a user', [], userDelete),
  'user get': command('user get <user name> [options]', 'Gets detailed information of a user', USER_GET_FLAGS, userGet),
  'user grant-role': command('user grant-role <user name> <role name>', 'Grants a role to a user', [], userGrantRole),
  'user list': command('user list', 'Lists all users', [], userList),
  'user passwd': command(
    'user passwd <user name> [options]',
    'Changes password of user',
    USER_PASSWD_FLAGS,
    userPasswd,
  ),
  'user revoke-role': command(
    'user revoke-role <user name> <role name>',
    'Revokes a role from a user',
    [],
    userRevokeRole,
  ),
  options: { usage: 'options', about: 'Show the global command-line flags', flags: [] },
  version: command('version', 'Prints the version of etcdctl', []),
  watch: command(
    'watch [options] [key or prefix] [range_end] [--] [exec-command arg1 arg2 ...]',
    'Watches events stream on keys or prefixes',
    WATCH_FLAGS,
    watch,
  ),
};

/** Commands that only have subcommands, with their descriptions. */
export const GROUPS: Readonly<Record<string, string>> = {
  alarm: 'Alarm related commands',
  auth: 'Enable or disable authentication',
  check: 'commands for checking properties of the etcd cluster',
  downgrade: 'Downgrade related commands',
  endpoint: 'Endpoint related commands',
  lease: 'Lease related commands',
  member: 'Membership related commands',
  role: 'Role related commands',
  snapshot: 'Manages etcd node snapshots',
  user: 'User related commands',
};
