/** The tabs of a running program: its transitions and memory, log, caches, work queues, and the clients that watch it. */

import { describeRetired } from '../../../../shell/why/retired/then-and-now.ts';
import { whyWords } from '../../../../shell/why/words/words.ts';
import type { CachesView, CacheView } from '../../../../sim/cluster/observe/caches.ts';
import type { QueueItem, QueuesView } from '../../../../sim/cluster/observe/queues.ts';
import type { TraceRow } from '../../../../sim/cluster/observe/trace.ts';
import type { TakenTransition } from '../../../../sim/cluster/observe/transitions.ts';
import type { WatchersView } from '../../../../sim/cluster/observe/watchers.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { stateWords } from '../../../cluster/describe/state-words.ts';
import { capitalized } from '../../../words/capitalized.ts';
import {
  type Blocks,
  blank,
  code,
  type DataBlock,
  definitionList,
  disclosure,
  line,
  pinned,
  row,
  table,
} from '../../../words/data-blocks.ts';
import { formatDuration, formatMoment } from '../../../words/format-time.ts';
import type { Health } from '../../../words/health.ts';
import {
  apart,
  arrow,
  type Content,
  clipped,
  dim,
  key,
  linked,
  padded,
  rightAligned,
  type Span,
  signed,
  strong,
  toned,
  xrayAction,
} from '../../../words/spans.ts';
import type { LogTab } from '../log.ts';
import { type MachineTab, memoryLink } from '../machine.ts';
import { paneWords } from '../pane-words.ts';
import { xrayWords } from '../words.ts';

/** The blocks below the statecharts. */
export function machineBlocks(
  { charts, host, memory, recent, showsMemory = false }: MachineTab,
  language: Language,
): Blocks {
  const rows = memory.map((field) => [key(field.key), apart(field.value)]);
  const fields = definitionList(rows, { maxColumnShare: 1 / 3 });
  const toggle = xrayAction(memoryLink);
  return [
    memory.length > 0 && [
      disclosure(strong(`${xrayWords[language].memory} (${memory.length})`), [fields], { isOpen: showsMemory, toggle }),
      blank,
    ],
    // The trace has no transitions of a pod's nested machines.
    (host !== undefined || charts.length <= 1) &&
      disclosure(strong(xrayWords[language].recent), [transitionTable(recent, language)]),
  ];
}

/** `0:42.000 candidate → leader  VOTE ← etcd@cp-2`, with the causes below. */
function transitionTable(transitions: readonly TakenTransition[], language: Language): DataBlock {
  if (transitions.length === 0) return line(dim(xrayWords[language].noMoves));
  const { columns } = paneWords[language];
  const rows = transitions.map(({ atUs, causes, event, from, sender, to }, index) => {
    const states = from === to ? dim(to) : [from, arrow, strong(to)];
    const trigger = key(sender === '' ? event : `${event} ← ${sender}`);
    // Several transitions may have the same cause, which is shown once.
    const isRepeated = isSameCause(causes[0], transitions[index + 1]?.causes[0]);
    return row([dim(formatMoment(atUs)), states, apart(trigger)], isRepeated ? [] : causes.map(causeOf));
  });
  return table([columns.time, columns.state, columns.event], rows, { isRagged: true, detailIndent: 5 });
}

function isSameCause(cause: TraceRow | undefined, other: TraceRow | undefined): boolean {
  return cause !== undefined && cause.atUs === other?.atUs && cause.what === other.what;
}

function causeOf({ atUs, from, to, what }: TraceRow): Span {
  const who = to === '' || to === from ? from : `${from} → ${to}`;
  return dim(`╰ ${who}: ${what}  (${formatMoment(atUs)})`);
}

const severityTones = { plain: undefined, dim: 'dim', warn: 'warning', bad: 'broken' } as const;

export function logBlocks({ command, lines, retired = [] }: LogTab, language: Language): Blocks {
  return [
    pinned(line(dim(`$ ${command}`))),
    lines.length === 0
      ? line(dim(xrayWords[language].noLog))
      : code(lines.map((entry) => toned(severityTones[entry.severity], entry.text))),
    retired.map((each) => line(signed('warning', describeRetired(each, whyWords[language])))),
  ];
}

const differencesShown = 12;

/** A row per cache: its size, its revision and its differences from the store. */
export function cacheBlocks({ caches, revision }: CachesView, language: Language): Blocks {
  const words = xrayWords[language].caches;
  const { columns } = paneWords[language];
  const rows = caches.map((cache) => {
    const state = [apart(freshnessOf(cache, revision, language)), apart(toned('broken', cache.error))];
    const count = rightAligned(`${cache.count}`, words.objects.length);
    return row([clipped({ text: cache.resource }, 30), count, state], differenceLines(cache, language));
  });
  return table([columns.resource, capitalized(words.objects), columns.state], rows, {
    labels: [[], [dim(words.objects)]],
    caption: [dim(words.store(revision))],
  });
}

function freshnessOf({ differences, revision, state }: CacheView, storeRevision: number, language: Language): Span {
  const words = xrayWords[language].caches;
  if (revision === 0) return signed('working', words.empty);
  if (differences.length > 0) return signed('warning', words.stale(storeRevision - revision, differences.length));
  return state === 'watching'
    ? signed('good', words.current(revision))
    : signed('warning', words.notWatching(revision));
}

function differenceLines({ differences, kind }: CacheView, language: Language): Content[] {
  const words = xrayWords[language].caches;
  const lines = differences.slice(0, differencesShown).map(({ key: name, seen, stored }) => {
    const how = seen === 0 ? words.unseen(stored) : stored === 0 ? words.gone(seen) : words.older(seen, stored);
    return [toned('warning', '╰'), linked(name, kind === '' ? '' : `${kind}/${name}`), apart(toned('warning', how))];
  });
  const more = differences.length - lines.length;
  return [...lines, more > 0 && dim(`  ${stateWords[language].more(more)}`)];
}

const queueHealth: Readonly<Record<QueueItem['state'], Health>> = {
  retrying: 'broken',
  unschedulable: 'broken',
  blocked: 'warning',
  working: 'working',
  waiting: 'working',
  again: 'off',
};

export function queueBlocks({ atUs, idle, items }: QueuesView, language: Language): Blocks {
  const words = xrayWords[language].queue;
  const { columns } = paneWords[language];
  const rows = items.map(({ dueUs, error, failures, key: name, opens, queue, state }) => {
    const status = padded(signed(queueHealth[state], words.states[state]), 2 + words.stateWidth);
    const item = [
      linked(name, opens),
      dueUs !== undefined && dim(words.due(formatDuration(Math.max(0, dueUs - atUs)))),
      failures > 0 && dim(`· ${words.failures(failures)}`),
    ];
    return row([status, clipped(dim(queue), 24), item], [toned('broken', error)]);
  });
  const idleNames = idle.map((name) => name.replace(/-controller$/, '')).join(', ');
  return [
    rows.length > 0
      ? table([columns.state, columns.queue, columns.name], rows, { detailIndent: 5 })
      : line(signed('good', words.empty)),
    idle.length > 0 && [blank, line(dim(words.idle(idleNames)))],
  ];
}

/** The clients of an API server, each with its watches. */
export function watcherBlocks({ clients, revision }: WatchersView, language: Language): Blocks {
  const words = xrayWords[language].watchers;
  const rows = clients.map(({ name, opens, watches }) => {
    const client = [linked(strong(name), opens), apart(dim(words.watches(watches.length)))];
    const watched = watches.map(({ sentRevision, what }, index) => [
      index > 0 && dim('·'),
      what,
      dim(`${sentRevision}`),
    ]);
    return row([client], [watched]);
  });
  return [pinned(line(dim(words.head(revision)))), rows.length > 0 ? definitionList(rows) : line(dim(words.none))];
}
