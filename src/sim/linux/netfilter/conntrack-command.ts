/** The `conntrack` command. */

import type { Io } from '../../kernel/io.ts';
import type { GivenFlags } from '../../lib/flags/read-flags.ts';
import { type Connection, type Conntrack, connections, forget, listed, mayHaveEnded } from './conntrack.ts';
import { CONNTRACK_FLAGS, type CommandResult, notSimulated, toolFlags } from './tool-flags.ts';

const VERSION = 'v1.4.7 (conntrack-tools)';
const NUMBERS: Readonly<Record<string, number>> = { tcp: 6, udp: 17, sctp: 132, icmp: 1 };
const IDLE_NC =
  'not simulated: the end of a connection of nc. It is listed as ESTABLISHED for 90 s after its last data';

export function conntrackCommand(conntrack: Conntrack, args: readonly string[], io: Io): CommandResult {
  const { now: nowUs } = io;
  const flags = toolFlags('conntrack', CONNTRACK_FLAGS, args, () => failure('unknown option'));
  if ('exitCode' in flags) return flags;
  const [table = 'conntrack'] = flags.operands;
  if (/^(expect|dying|unconfirmed)$/.test(table)) return notSimulated(`conntrack's table ${table}`);
  if (table !== 'conntrack') return failure(`unknown type \`${table}'`);
  const action = ['-L', '-D', '-F', '-C', '-S'].find(flags.has);
  // This brings the entries of idle connections back into the table, so that they can be listed and deleted too.
  if (action !== undefined && action !== '-S') io.networkChanged();
  const living = connections(conntrack).filter((connection) => connection.expiresUs > nowUs);
  const chosen = living.filter((connection) => isChosen(listed(conntrack, connection, nowUs), flags));
  const lines = chosen.map((each) => `${printConnection(listed(conntrack, each, nowUs), nowUs)}\n`).join('');
  switch (action) {
    case '-L':
      if (chosen.some((connection) => mayHaveEnded(connection, nowUs))) io.meetLimit(IDLE_NC);
      return {
        stdout: lines,
        stderr: `conntrack ${VERSION}: ${chosen.length} flow entries have been shown.\n`,
        exitCode: 0,
      };
    case '-D':
      deleteEntries(conntrack, chosen, io);
      if (chosen.length === 0)
        return { stdout: '', stderr: `conntrack ${VERSION}: 0 flow entries have been deleted.\n`, exitCode: 1 };
      return {
        stdout: lines,
        stderr: `conntrack ${VERSION}: ${chosen.length} flow entries have been deleted.\n`,
        exitCode: 0,
      };
    case '-F':
      deleteEntries(conntrack, living, io);
      return { stdout: '', stderr: `conntrack ${VERSION}: connection tracking table has been emptied.\n`, exitCode: 0 };
    case '-C':
      return { stdout: `${living.length}\n`, stderr: '', exitCode: 0 };
    case '-S':
      return {
        stdout: `cpu=0   \tfound=0 invalid=0 insert=0 insert_failed=${conntrack.insertFailed} drop=${conntrack.dropped} early_drop=0 error=0 search_restart=0 (null)=0 (null)=0 \n`,
        stderr: '',
        exitCode: 0,
      };
    default:
      return failure('you need to specify a command');
  }
}

function deleteEntries(conntrack: Conntrack, entries: readonly Connection[], io: Io): void {
  for (const connection of entries) {
    forget(conntrack, connection);
    connection.isDeleted = true;
  }
  io.networkChanged();
}

function isChosen({ protocol, original, reply, tcpState }: Connection, flags: GivenFlags): boolean {
  const is = (flag: string, value: string | number | undefined) =>
    !flags.has(flag) || flags.get(flag) === String(value);
  return (
    (is('--proto', protocol) || is('--proto', NUMBERS[protocol])) &&
    is('--src', original.source) &&
    is('--dst', original.destination) &&
    is('--sport', original.sourcePort) &&
    is('--dport', original.destinationPort) &&
    is('--reply-src', reply.source) &&
    is('--reply-dst', reply.destination) &&
    is('--state', tcpState)
  );
}

function printConnection(connection: Connection, nowUs: number): string {
  const { protocol, original, reply, tcpState, assured, expiresUs } = connection;
  const seconds = Math.ceil((expiresUs - nowUs) / 1_000_000);
  const tuple = (t: Connection['original']) => {
    const echo = `type=${t === original ? 8 : 0} code=0 id=${original.sourcePort}`;
    const ports = `sport=${t.sourcePort} dport=${t.destinationPort}`;
    return `src=${t.source} dst=${t.destination} ${protocol === 'icmp' ? echo : ports}`;
  };
  const state = tcpState === undefined ? '' : `${tcpState} `;
  const isAssured = protocol === 'tcp' ? assured && tcpState !== 'SYN_RECV' : connection.isStream === true;
  const unreplied = assured ? '' : ' [UNREPLIED]';
  return `${protocol.padEnd(8)} ${NUMBERS[protocol] ?? 0} ${seconds} ${state}${tuple(original)}${unreplied} ${tuple(reply)}${isAssured ? ' [ASSURED]' : ''} mark=0 use=1`;
}

function failure(error: string): CommandResult {
  return {
    stdout: '',
    stderr: `conntrack ${VERSION}: ${error}\nTry \`conntrack -h' or 'conntrack --help' for more information.\n`,
    exitCode: 2,
  };
}
