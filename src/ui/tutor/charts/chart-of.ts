/** The statechart of a program, with a token for each of its copies. */
import type { LessonLanguage } from '../../../lessons/lesson.ts';
import { rowsSince } from '../../../sim/cluster/observe/trace.ts';
import type { Process, World } from '../../../sim/cluster/world.ts';
import { chartViewOf, type MachineTab } from '../xray/machine.ts';
import type { Chart, Token } from './chart.ts';
import { type Machine, reduce, stateBetween } from './reduce.ts';

/** A state and the time at which a copy entered it. */
interface Stay {
  readonly state: string;
  readonly atUs: number;
}

const SECOND = 1_000_000;
/** Older transitions are not shown. */
const recentUs = 60 * SECOND;
const longestPath = 8;
const mostTokens = 6;

/**
 * @param stepText  Markdown; it may name the states to show
 * @returns         undefined if there is no such program
 */
export function chartOf(world: World, program: string, language: LessonLanguage, stepText: string): Chart | undefined {
  const found = world.kernel.programs.get(program)?.machine;
  if (!found) return undefined;
  const machine = chartViewOf(found, '');
  const copies = [...world.kernel.state.processes.values()]
    .filter((process) => process.program === program && process.exitCode === undefined)
    .sort((a, b) => (a.host < b.host ? -1 : 1));
  const tokens = staysOf(world, copies, machine.initial)
    .sort((a, b) => (b.stays.at(-1)?.atUs ?? 0) - (a.stays.at(-1)?.atUs ?? 0))
    .map(({ copy, stays }) => tokenOf(copy.host, completed(machine, stays), world.now));
  return { ...reduce(machine, fewTokens(tokens), language, stepText), program };
}

/** The charts of an X-ray's tab. Their token never lags, because the user may be stepping from event to event. */
export function chartsOfTab(
  { charts, recent, atUs, host }: Pick<MachineTab, 'atUs' | 'charts' | 'host' | 'recent'>,
  language: LessonLanguage,
): Chart[] {
  const moves = recent
    .filter((move) => move.from !== move.to && move.atUs >= atUs - recentUs)
    .slice(0, longestPath - 1);
  return charts.map(({ title, ...machine }) => {
    const states = [...moves.map(({ from }) => from).reverse(), machine.current];
    const known = states.filter((state) => machine.states.some(({ name }) => name === state));
    const path = completed(
      machine,
      known.map((state) => ({ state, atUs })),
    ).map(({ state }) => state);
    return reduce(machine, [{ name: host ?? title, path, at: path.length - 1 }], language);
  });
}

/** The states that each copy has lately been in, from the trace. */
function staysOf({ kernel, now }: World, copies: readonly Process[], initial: string) {
  const found = new Map(copies.map((copy) => [copy.id, { copy, stays: [{ state: copy.state, atUs: 0 }] }]));
  for (const { row, before, after } of rowsSince(kernel.trace, now - recentUs)) {
    const own = before === '' || before === after ? undefined : found.get(row.to);
    // A restarted process has the same id as its predecessor.
    if (!own || row.at < own.copy.startedAt || own.stays.length >= longestPath) continue;
    own.stays.splice(0, 1, { state: before, atUs: 0 }, { state: after, atUs: row.at });
  }
  for (const { copy, stays } of found.values()) {
    const [first] = stays;
    if (!first || copy.startedAt < now - recentUs || stays.length >= longestPath) continue;
    first.atUs = copy.startedAt;
    if (first.state !== initial) stays.unshift({ state: initial, atUs: copy.startedAt });
  }
  return [...found.values()];
}

function completed(machine: Machine, stays: readonly Stay[]): Stay[] {
  return stays.flatMap((stay, index) => {
    const before = stays[index - 1];
    const state = before && stateBetween(machine, before.state, stay.state);
    return state === undefined ? [stay] : [{ state, atUs: stay.atUs }, stay];
  });
}

/** The token rests in each state until the clock's next second, at which the screen is drawn anyway. */
function tokenOf(name: string, stays: readonly Stay[], nowUs: number): Token {
  let leavesUs = 0;
  const arrivals = stays.map(({ atUs }) => {
    const arrivesUs = Math.max(atUs, leavesUs);
    leavesUs = (Math.round(arrivesUs / SECOND) + 1) * SECOND;
    return arrivesUs;
  });
  return {
    name,
    path: stays.map(({ state }) => state),
    at: Math.max(
      0,
      arrivals.findLastIndex((us) => us <= nowUs),
    ),
  };
}

/** Counts the copies that have rested longest, by state. */
function fewTokens(tokens: readonly Token[]): readonly Token[] {
  if (tokens.length <= mostTokens) return tokens;
  const others = tokens.slice(mostTokens - 2).map(({ path }) => path.at(-1) ?? '');
  const counted = [...new Set(others)].map((state) => ({
    name: `+${others.filter((each) => each === state).length}`,
    path: [state],
    at: 0,
  }));
  return [...tokens.slice(0, mostTokens - 2), ...counted];
}
