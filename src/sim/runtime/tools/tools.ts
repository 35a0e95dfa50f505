/** The commands that every host has. */

import { BASH_BUILTINS, BUILTINS } from '../shell/builtins.ts';
import type { Commands } from '../shell/tool.ts';
import { awk } from './awk.ts';
import { bc } from './bc.ts';
import { COMPARE_TOOLS } from './compare.ts';
import { DIGEST_TOOLS } from './digest.ts';
import { DUMP_TOOLS } from './dump.ts';
import { factor } from './factor.ts';
import { FILE_TOOLS } from './file-tools.ts';
import { find } from './find.ts';
import { grep } from './grep.ts';
import { jq } from './jq/jq.ts';
import { LAUNCHERS } from './launchers.ts';
import { NETWORK_CLIENTS } from './network-clients.ts';
import { PRINT_TOOLS } from './print.ts';
import { sed } from './sed.ts';
import { SHELLS } from './shells.ts';
import { SORT_TOOLS } from './sort.ts';
import { sysctl } from './sysctl.ts';
import { SYSTEM_TOOLS } from './system.ts';
import { TEXT_TOOLS } from './text.ts';
import { TIMERS } from './timers.ts';
import { xargs } from './xargs.ts';

/** Passed on in `Run`, because many tools run others. */
export const SHARED_COMMANDS: Commands = {
  builtins: new Map(Object.entries(BUILTINS)),
  bashBuiltins: new Map(Object.entries(BASH_BUILTINS)),
  tools: new Map(
    Object.entries({
      ...TEXT_TOOLS,
      ...SORT_TOOLS,
      ...FILE_TOOLS,
      ...DIGEST_TOOLS,
      ...DUMP_TOOLS,
      ...COMPARE_TOOLS,
      ...SYSTEM_TOOLS,
      ...NETWORK_CLIENTS,
      ...PRINT_TOOLS,
      ...LAUNCHERS,
      ...TIMERS,
      ...SHELLS,
      awk,
      bc,
      egrep: grep,
      factor,
      fgrep: grep,
      find,
      grep,
      jq,
      sed,
      sysctl: { start: sysctl },
      xargs,
      ...BUILTINS,
    }),
  ),
};
