/** The network tools of every host, each in the dialect of its system. */

import { stat } from '../../files.ts';
import { CONNECT } from '../../interpreter/connection-file.ts';
import type { ShellRun } from '../../task.ts';
import type { Tool } from '../../tool.ts';
import { hasCoreutils } from '../coreutils.ts';
import { openssl } from '../openssl/openssl.ts';
import { htpasswd } from '../openssl/passwords.ts';
import { curl } from './curl.ts';
import { bindNslookup, dig, host } from './dig.ts';
import { getent } from './getent.ts';
import { gnuWget } from './gnu-wget.ts';
import { bashConnection, ncClient, telnet } from './netcat-client.ts';
import { netstat, ss } from './netstat.ts';
import { busyboxNslookup } from './nslookup.ts';
import { hasOldNslookup, oldNslookup } from './old-nslookup.ts';
import { ping } from './ping.ts';
import { busyboxWget } from './wget.ts';

/** Selects one of several implementations. A waiting one is recognised by its state, because an older release may have started a different one. */
function byDialect(toStart: (run: ShellRun) => Tool, toContinue: (state: object) => Tool): Tool {
  return {
    start: (run, args, name) => toStart(run).start(run, args, name),
    go: (run, state) => toContinue(state).go?.(run, state) ?? 0,
  };
}

export const NETWORK_CLIENTS: Readonly<Record<string, Tool>> = {
  [CONNECT]: bashConnection,
  curl,
  dig,
  getent,
  host,
  htpasswd: { start: htpasswd },
  nc: ncClient,
  netstat: { start: netstat },
  nslookup: byDialect(
    (run) =>
      hasCoreutils(run) || stat(run, '/usr/bin/dig') !== undefined
        ? bindNslookup
        : hasOldNslookup(run)
          ? oldNslookup
          : busyboxNslookup,
    (state) => ('args' in state ? bindNslookup : 'addresses' in state ? oldNslookup : busyboxNslookup),
  ),
  openssl,
  ping,
  ping6: ping,
  ss: { start: ss },
  telnet,
  wget: byDialect(
    (run) => (hasCoreutils(run) ? gnuWget : busyboxWget),
    (state) => ('downloads' in state ? gnuWget : busyboxWget),
  ),
};
