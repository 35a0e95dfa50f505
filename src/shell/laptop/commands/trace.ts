/** `trace` shows what has happened. */

import { messageOf, type TraceRow, traceRowsOf } from '../../../sim/cluster/observe/trace.ts';
import type { Bilingual, Language } from '../../../sim/lib/language.ts';
import { isAddress } from '../../../sim/lib/network/resolver.ts';
import { failureOf } from '../../../sim/linux/network/failure.ts';
import { failureText, hopText } from '../../../sim/linux/network/hop-text.ts';
import { lookingView } from '../../../sim/linux/network/looking.ts';
import { type Departure, route as followPacket } from '../../../sim/linux/network/network.ts';
import { type CommandIo, fail, type ShellCommand } from '../context/command.ts';
import { usageLine } from './shared/own-help.ts';

const DEFAULT_ROWS = 30;
const YOU: Bilingual<string> = { en: 'you', es: 'tú' };

/** Formats a time since the cluster was created as minutes, seconds and milliseconds: `1:05.123`. */
export function moment(us: number): string {
  const seconds = us / 1e6;
  return `${Math.floor(seconds / 60)}:${(seconds % 60).toFixed(3).padStart(6, '0')}`;
}

function rowText(row: TraceRow, language: Language): string {
  const { atUs, from, to } = row;
  const [sender, receiver] = [from, to].map((name) => (name === 'you' ? YOU[language] : name));
  const who = to === '' ? sender : `${sender} → ${receiver}`;
  return `${moment(atUs).padStart(10)}  ${who}  ${messageOf(row, language)}\n`;
}

export const trace: ShellCommand = {
  name: 'trace',
  run(args, io) {
    let count = DEFAULT_ROWS;
    let pattern: string | undefined;
    for (let i = 0; i < args.length; i++) {
      const word = args[i] ?? '';
      const inline = /^-n(\d+)$/.exec(word)?.[1];
      if (inline !== undefined) count = Number(inline);
      else if (word === '-n') {
        count = Number(args[++i]);
        if (!Number.isInteger(count) || count < 1) return fail(io, 'trace: -n takes a number of rows', 2);
      } else if (word === 'packet') return packet(args.slice(i + 1), io);
      else if (word.startsWith('-')) return fail(io, `trace: unknown flag ${word}\n${usageLine('trace')}`, 2);
      else pattern = word;
    }
    const wanted = pattern === undefined ? count : Number.MAX_SAFE_INTEGER;
    const rows = traceRowsOf(io.gateway.world, wanted, Number.MAX_SAFE_INTEGER).filter(
      (row) => pattern === undefined || rowText(row, io.memory.language()).includes(pattern),
    );
    for (const row of rows.slice(-count)) io.stdout(rowText(row, io.memory.language()));
    return 0;
  },
};

/** `trace packet 10.96.0.10 53`: each hop that a packet would take, with the matching rules. */
function packet(args: readonly string[], io: CommandIo): number {
  const [, target = '', written = '80', proto = 'tcp'] =
    /^(?:\[(?=\S*\]))?([\d.]+|[\da-fA-F:]+)\]?(?:[ :](\S+))?(?: (\S+))?/.exec(args.join(' ')) ?? [];
  const port = Number(written);
  if (!isAddress(target) || !Number.isInteger(port)) return fail(io, 'usage: trace packet IP PORT [tcp|udp]', 2);
  const departure: Departure = {
    host: io.host,
    protocol: proto === 'udp' ? 'udp' : 'tcp',
    destination: { ip: target, port },
  };
  const route = followPacket(lookingView(io.gateway.world.kernel.state), departure, { trace: true });
  for (const hop of [...route.trip.there.hops, ...(route.trip.back?.hops ?? [])]) {
    const [place, what] = hopText(hop);
    io.stdout(`${hop.host.padEnd(8)} ${place.padEnd(12)} ${what}\n`);
    for (const rule of hop.rules) io.stdout(`${' '.repeat(22)}${ruleText(rule)}\n`);
  }
  if (route.outcome === 'delivered')
    io.stdout(`delivered to ${route.ip}:${route.port} on ${route.host}, seen as coming from ${route.source.ip}\n`);
  else if (route.outcome === 'refused')
    io.stdout(`refused on ${route.host}: nothing listens on ${route.ip}:${route.port}\n`);
  const failure = failureOf(route.trip);
  if (failure !== undefined) {
    const verdict = failure.cause.kind === 'tooBig' ? 'large packets are dropped' : route.outcome;
    io.stdout(`${verdict} on ${failure.host}: ${failureText(failure)}\n`);
  }
  return 0;
}

function ruleText(rule: object): string {
  return Object.values(rule)
    .filter((value) => typeof value === 'string' || typeof value === 'number')
    .join(' ');
}
