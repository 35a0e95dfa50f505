/** All commands of the shells in containers. */
import { MONGO_TOOLS } from './databases/mongosh.ts';
import { MYSQL_TOOLS } from './databases/mysql-tools.ts';
import { POSTGRES_TOOLS } from './databases/postgres-tools.ts';
import { BACKUP_TOOLS } from './databases/xtrabackup.ts';
import { zkCli } from './databases/zk-cli.ts';
import type { Commands, Tool } from './shell/tool.ts';
import { ROOT_TOOLS } from './tools/enter-root.ts';
import { NETWORK_TOOLS } from './tools/network.ts';
import { apk } from './tools/package-managers.ts';
import { PRIVILEGE_TOOLS } from './tools/privileges.ts';
import { SHARED_COMMANDS } from './tools/tools.ts';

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
