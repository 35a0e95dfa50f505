/** What a chart says in words: its title, its point, and which instances do not run. */
import type { Language } from '../../../sim/lib/language.ts';
import type { Statement } from '../close-ups/frame.ts';
import { type Chart, healthOf, stateOf, type Token } from './chart.ts';
import type { Machine } from './graph.ts';
import { chartWords } from './words.ts';

const longestHeadline = 64;

export function titleOf({ machine }: Machine, tokens: readonly Token[], language: Language): string {
  const term = Math.max(0, ...tokens.map(({ ballot }) => ballot?.term ?? 0));
  return term > 0
    ? `${machine} · ${chartWords[language].term} ${term}`
    : (chartWords[language].titles[machine] ?? machine);
}

export function headlineOf(tokens: readonly Token[], language: Language): Statement {
  const words = chartWords[language];
  const election = electionHeadline(tokens, language);
  if (election) return election;
  const parts = [
    ...outages(tokens, language),
    ...whereabouts(
      tokens.filter(({ condition }) => condition === 'running'),
      language,
    ),
  ];
  if (parts.length === 0) return { health: 'off', text: words.none };
  parts.sort((a, b) => Number(a.health === 'good') - Number(b.health === 'good'));
  const forms = parts.map(
    (_, last) =>
      `${parts
        .slice(0, last + 1)
        .map(({ text }) => text)
        .join('; ')}.`,
  );
  return {
    health: parts[0]?.health ?? 'good',
    text: forms.findLast(({ length }) => length <= longestHeadline) ?? words.instances(tokens.length),
  };
}

function electionHeadline(tokens: readonly Token[], language: Language): Statement | undefined {
  const words = chartWords[language].election;
  const members = tokens
    .filter(({ ballot, condition }) => ballot && condition === 'running')
    .sort((a, b) => (b.ballot?.term ?? 0) - (a.ballot?.term ?? 0));
  const leader = members.find((token) => stateOf(token) === 'leader');
  const ballot = (leader ?? members[0])?.ballot;
  if (!ballot) return undefined;
  if (!leader) return { health: 'broken', text: words.leaderless(ballot) };
  const count = Math.min(
    ballot.voters,
    members.filter(
      (each) => each.ballot?.lead === ballot.id || (each.ballot?.vote === ballot.id && stateOf(each) === 'follower'),
    ).length,
  );
  return { health: count < ballot.voters ? 'warning' : 'good', text: words.leads(leader.name, count, ballot) };
}

/** The instances that do not run, and those whose state is not among the drawn ones. */
export function asidesOf({ language, tokens }: Chart, drawn: readonly string[]): Statement[] {
  if (tokens.length === 0) return [headlineOf(tokens, language)];
  return [
    ...outages(tokens, language),
    ...whereabouts(
      tokens.filter((token) => !drawn.includes(stateOf(token) ?? '')),
      language,
    ),
  ];
}

/** `cp-1 powered off`, for each way of not running. */
export function outages(tokens: readonly Token[], language: Language): Statement[] {
  return (['off', 'stopped', 'frozen'] as const).flatMap((condition): Statement[] => {
    const names = [...new Set(tokens.filter((token) => token.condition === condition).map(runnerOf))];
    if (names.length === 0) return [];
    return [
      {
        health: condition === 'frozen' ? 'warning' : 'broken',
        text: `${listed(names)} ${chartWords[language].conditions[condition](names.length)}`,
      },
    ];
  });
}

/** The name of what has the token's condition. */
export function runnerOf({ condition, host, name, runner }: Token): string {
  return (condition === 'off' ? host : runner) ?? name;
}

/** `cp-2, cp-3 in standby`, for each state. */
export function whereabouts(tokens: readonly Token[], language: Language): Statement[] {
  return [...new Set(tokens.map(stateOf))].flatMap((state) => {
    const here = tokens.filter((token) => stateOf(token) === state);
    return state && here[0]
      ? { health: healthOf(here[0]), text: chartWords[language].inState(listed(here.map(({ name }) => name)), state) }
      : [];
  });
}

function listed(names: readonly string[]): string {
  const all = names.toSorted().join(', ');
  return names.length === 1 || all.length <= 28 ? all : `${names[0]} +${names.length - 1}`;
}
