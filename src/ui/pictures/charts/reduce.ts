/** Reduces a whole statechart to the states and arrows that matter. */
import type { Language } from '../../../sim/lib/language.ts';
import { accounts } from './causes.ts';
import type { Arrow, Chart } from './chart.ts';
import { type Machine, namesOf, transitionOf } from './graph.ts';
import { chartWords } from './words.ts';

type Paths = readonly (readonly string[])[];

/**
 * @param allPaths  of the instances, the most important first
 * @param stepText  Markdown; the states that it names as code replace the main cycle
 */
export function reduce(
  machine: Machine,
  allPaths: Paths,
  language: Language,
  stepText = '',
): Pick<Chart, 'arrows' | 'ranked' | 'states'> {
  const paths = [...new Map(allPaths.map((path) => [path.join(), path])).values()];
  const main = accounts[machine.machine]?.main.split(' ') ?? firstWay(machine);
  const states = statesOf(machine, main, paths, stepText);
  const held = paths.flatMap((path) => path.slice(-1));
  const passed = paths.flatMap((path) => path.toReversed());
  const before = states.slice(0, states.indexOf(held[0] ?? '') + 1).reverse();
  const ranked = [...new Set([...held, ...passed, ...before, ...states])].filter((name) => states.includes(name));
  return { states, ranked, arrows: arrowsOf(machine, main, paths, states, language) };
}

function statesOf(machine: Machine, main: readonly string[], paths: Paths, stepText: string): string[] {
  const all = namesOf(machine);
  const named = all.filter((name) => stepText.includes(`\`${name}\``));
  const places = named.map((name) => main.indexOf(name)).filter((place) => place >= 0);
  const { boxless = [], showsOnlyMain } = accounts[machine.machine] ?? {};
  const passed = paths.flat().filter((name) => (showsOnlyMain ? main.includes(name) : !boxless.includes(name)));
  const before = all.slice(0, all.indexOf(main[0] ?? '')).filter((name) => !main.includes(name));
  // If a copy has turned off the main cycle, what lies beyond that turn does not matter now.
  const aside = passed.filter((name) => !main.includes(name) && !before.includes(name));
  const turn = [...new Set(main)].findLastIndex((from) => aside.some((to) => transitionOf(machine, from, to)));
  const reached = Math.max(turn, ...passed.map((name) => main.indexOf(name)));
  const usualPart = turn < 0 ? main : main.slice(0, reached + 1);
  const between = named.length > 0 ? main.slice(Math.min(...places), Math.max(...places) + 1) : usualPart;
  const shown = new Set([...named, ...between, ...passed]);
  return [...new Set([...before, ...main, ...all])].filter((name) => shown.has(name));
}

function arrowsOf(
  machine: Machine,
  main: readonly string[],
  paths: Paths,
  states: readonly string[],
  language: Language,
): Arrow[] {
  const account = accounts[machine.machine];
  const real = states.flatMap((from) =>
    states.flatMap((to) => (from !== to && transitionOf(machine, from, to) ? { from, to } : [])),
  );
  const ways = [main, ...paths];
  const wanted = new Set(
    real.filter(({ from, to }) => ways.some((way) => way.some((name, at) => name === from && way[at + 1] === to))),
  );
  // A state off the main cycle gets a way in and a way out.
  const usual = real.filter(({ from, to }) => !account || `${from} ${to}` in account.causes);
  for (const state of states.filter((name) => !main.includes(name) || !account))
    for (const end of ['to', 'from'] as const) {
      const arrow = (end === 'to' ? [...usual, ...real] : usual).find((each) => each[end] === state);
      const isStart = end === 'to' && state === machine.initial;
      if (arrow && !isStart && ![...wanted].some((each) => each[end] === state)) wanted.add(arrow);
    }
  return real
    .filter((arrow) => wanted.has(arrow))
    .map(({ from, to }) => ({
      from,
      to,
      label: causeOf(machine, from, to, language),
      brief: account?.brief?.[`${from} ${to}`]?.[language],
    }));
}

/** From the initial state, always on to the first state that is new. */
function firstWay(machine: Machine): string[] {
  const way = [machine.initial];
  for (const from of way) {
    const next = namesOf(machine).find((name) => !way.includes(name) && transitionOf(machine, from, name));
    if (next !== undefined) way.push(next);
  }
  return way;
}

export function causeOf(machine: Machine, from: string, to: string, language: Language): string {
  const written = accounts[machine.machine]?.causes[`${from} ${to}`];
  if (written) return written[language];
  const words = chartWords[language];
  const { label = '', guard = '' } = transitionOf(machine, from, to) ?? {};
  const delay = /^after (.+)/.exec(label)?.[1];
  if (guard !== '') return spaced(guard);
  if (delay !== undefined) return words.after(/^\d+$/.test(delay) ? `${Number(delay) / 1_000} s` : spaced(delay));
  return label === 'always' ? words.atOnce : label === '*' ? words.anyEvent : spaced(label);
}

/** `LEADER_ELECTED` → `leader elected`, `hasCorefile` → `has corefile`. Signals keep their names. */
function spaced(name: string): string {
  return name.startsWith('SIG') ? name : name.replace(/_|(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase();
}
