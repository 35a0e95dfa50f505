/** All commands of the shells in containers. */
import { MONGO_TOOLS } from '../../apps/mongo/mongosh.ts';
import { MYSQL_TOOLS } from '../../apps/mysql/tools.ts';
import { BACKUP_TOOLS } from '../../apps/mysql/xtrabackup.ts';
import { POSTGRES_TOOLS } from '../../apps/postgres/tools.ts';
import { zkCli } from '../../apps/zookeeper/zk-cli.ts';
import type { Commands, Tool } from '../../sh/tool.ts';
import { SHARED_COMMANDS } from '../../sh/tools/tools.ts';
import { ROOT_TOOLS } from './tools/enter-root.ts';
import { NETWORK_TOOLS } from './tools/network.ts';
import { apk } from './tools/package-managers.ts';
import { PRIVILEGE_TOOLS } from './tools/privileges.ts';

const OWN_TOOLS: Readonly<Record<string, Tool>> = {
  ...NETWORK_TOOLS,
  apk,
  ...ROOT_TOOLS,
  ...PRIVILEGE_TOOLS,
  ...BACKUP_TOOLS,
  'zkCli.sh': zkCli,
  ...MONGO_TOOLS,
  ...MYSQL_TOOLS,
  ...POSTGRES_TOOLS,
};

export const COMMANDS: Commands = {
  ...SHARED_COMMANDS,
  tools: new Map([...SHARED_COMMANDS.tools, ...Object.entries(OWN_TOOLS)]),
};
