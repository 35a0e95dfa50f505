/** The pieces of a loop that workloads and namespaces share. */
import { type Halt, isRunning, type Round } from '../../../../sim/cluster/observe/close-ups/control-loop.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Health } from '../../../words/health.ts';
import { type Cell, type Part, type Station, stationIds } from './data.ts';
import type { LoopWords } from './loop-words.ts';

export type Contents = Partial<Record<Station['id'], readonly Cell[]>>;

const mostDots = 8;

export function cell(health: Health, ...texts: (string | readonly string[])[]): Cell {
  return { health, texts: texts.flat() };
}

export function plain(...texts: (string | readonly string[])[]): Cell {
  return cell('unrevealed', ...texts);
}

/** A name, and shorter forms that show their gap: `web-…jw7zc`. */
export function namesOf(name: string): string[] {
  return [
    name,
    ...[10, 6].filter((width) => width < name.length).map((width) => `${name.slice(0, width - 6)}…${name.slice(-5)}`),
  ];
}

export function keyCell(name: string): Cell {
  return plain(namesOf(name).map((each) => `[${each}]`));
}

/** Wanted above found, with dots if they are few. The two lines are equally long, so both have dots or neither has. */
export function comparison(wanted: number, found: number, words: LoopWords): Cell[] {
  const most = Math.max(wanted, found);
  const texts = (label: string, count: number, filler: string) => {
    const text = `${label.padEnd(words.wanted.length)} ${count}`;
    return most > mostDots ? [text, String(count)] : [`${text} ${'●'.repeat(count).padEnd(most, filler)}`, text];
  };
  return [
    plain(texts(words.wanted, wanted, ' ')),
    cell(found === wanted ? 'unrevealed' : 'warning', texts(words.found, found, '◌')),
  ];
}

/** @param lit  the stations after it are still empty */
export function stationsOf(contents: Contents, words: LoopWords, lit?: Part): Station[] {
  const reached = lit === undefined || lit === 'api' ? stationIds.length : stationIds.indexOf(lit);
  return stationIds.map((id, at) => ({ id, ...words.stations[id], lines: at > reached ? [] : (contents[id] ?? []) }));
}

/** A loop with no key in it. */
export function restingContents(halt: Halt | undefined, words: LoopWords): Contents {
  const watch =
    halt === 'starting' ? cell('working', words.listing) : halt ? cell('broken', words.deaf) : cell('off', words.quiet);
  return {
    watch: [watch],
    cache: [cell('off', words.empty)],
    queue: [cell('off', '[ ]')],
    write: [cell('off', words.nothing)],
  };
}

export function haltStatus(halt: Halt, isStale: boolean, words: LoopWords): Cell {
  const isWaiting = halt === 'standby' || halt === 'starting';
  const text = `${isWaiting ? '◐' : '✗'} ${words.halts[halt]}`;
  return cell(isWaiting ? 'working' : 'broken', isStale ? [`${text}: ${words.stale}`, text] : text);
}

/** What is stored, in the name of the API server if it runs and etcd has a leader. */
export function apiCell(state: KernelState, health: Health, facts: readonly string[], words: LoopWords): Cell {
  const outage = !isRunning(state, 'kube-apiserver')
    ? words.apiDown
    : !isRunning(state, 'etcd', 'leader') && words.etcdDown;
  return cell(
    outage ? 'broken' : health,
    facts.map((fact) => `${outage || words.apiNow}: ${fact}`),
  );
}

/** The error without the name of the object, and then without more and more of its last words. */
export function errorCell({ status, message }: NonNullable<Round['failure']>): Cell {
  const reason = message.replace(/^\S+ "[^"]*"( is \w+)?: /, '');
  const start = status === 0 ? '✗' : `API server: ✗ ${status}`;
  const beginnings = [...reason.slice(0, 120).matchAll(/[,:]? /g)].map(({ index }) => `${reason.slice(0, index)} …`);
  return cell(
    'broken',
    [reason, ...beginnings.reverse()].map((text) => `${start} ${text}`),
  );
}

export function duration(us: number): string {
  const seconds = Math.ceil(us / 1_000_000);
  return seconds < 120 ? `${seconds} s` : `${Math.floor(seconds / 60)} min`;
}
