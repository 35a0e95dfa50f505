/** All commands of the shells in containers. */
import { MONGO_TOOLS } from '../databases/mongosh.ts';
import { MYSQL_TOOLS } from '../databases/mysql-tools.ts';
import { POSTGRES_TOOLS } from '../databases/postgres-tools.ts';
import { BACKUP_TOOLS } from '../databases/xtrabackup.ts';
import { zkCli } from '../databases/zk-cli.ts';
import { BASH_BUILTINS, BUILTINS } from '../shell/builtins.ts';
import type { Commands, Tool } from '../shell/tool.ts';
import { awk } from './awk.ts';
import { CALCULATORS } from './calculator.ts';
import { COMPARE_TOOLS } from './compare.ts';
import { DIGEST_TOOLS } from './digest.ts';
import { DUMP_TOOLS } from './dump.ts';
import { ROOT_TOOLS } from './enter-root.ts';
import { FILE_TOOLS } from './file-tools.ts';
import { find } from './find.ts';
import { grep } from './grep.ts';
import { jq } from './jq/jq.ts';
import { LAUNCHERS } from './launchers.ts';
import { ls } from './listing.ts';
import { NETWORK_TOOLS } from './network.ts';
import { PACKAGE_MANAGERS } from './package-managers.ts';
import { PRINT_TOOLS } from './print.ts';
import { PRIVILEGE_TOOLS } from './privileges.ts';
import { sed } from './sed.ts';
import { SHELLS } from './shells.ts';
import { SORT_TOOLS } from './sort.ts';
import { sysctl } from './sysctl.ts';
import { SYSTEM_TOOLS } from './system.ts';
import { TEXT_TOOLS } from './text.ts';
import { xargs } from './xargs.ts';

/** Passed on in `Run`, because many tools run others. */
export const COMMANDS: Commands = {
  builtins: new Map(Object.entries(BUILTINS)),
  bashBuiltins: new Map(Object.entries(BASH_BUILTINS)),
  tools: new Map(
    Object.entries({
      ...TEXT_TOOLS,
      ...SORT_TOOLS,
      ...FILE_TOOLS,
      ...DIGEST_TOOLS,
      ...DUMP_TOOLS,
      ...CALCULATORS,
      ...COMPARE_TOOLS,
      ...SYSTEM_TOOLS,
      ...NETWORK_TOOLS,
      ...PRINT_TOOLS,
      ...PACKAGE_MANAGERS,
      ...ROOT_TOOLS,
      ...PRIVILEGE_TOOLS,
      ...LAUNCHERS,
      ...SHELLS,
      ...BACKUP_TOOLS,
      'zkCli.sh': zkCli as Tool,
      ...MONGO_TOOLS,
      ...MYSQL_TOOLS,
      ...POSTGRES_TOOLS,
      awk,
      egrep: grep,
      fgrep: grep,
      find,
      grep,
      jq,
      ls: { start: ls },
      sed,
      sysctl: { start: sysctl },
      xargs: xargs as Tool,
      ...BUILTINS,
    }),
  ),
};
