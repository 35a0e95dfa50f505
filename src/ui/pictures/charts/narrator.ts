/** Tells the transitions that follow a command. The pictures are made at the end, so that all of them have the same boxes. */
import { SECOND } from '../../../sim/lib/units.ts';
import type { Change } from '../mechanism/change.ts';
import type { Narrator, Still, TracedEvent } from '../mechanism/mechanism.ts';
import type { Subject } from '../subject/subject.ts';
import { accounts } from './causes.ts';
import { type Chart, healthOf, stateOf, type Token } from './chart.ts';
import { chartOf } from './chart-of.ts';
import { completed, waysOut } from './graph.ts';
import { headlineOf, runnerOf } from './headline.ts';
import { reduce } from './reduce.ts';
import { conditionSentence, endlessRounds, moveSentence, supportFor } from './sentences.ts';
import type { Source } from './sources.ts';
import { chartWords } from './words.ts';

interface Step {
  readonly atUs: number;
  readonly tokens: readonly Token[];
  readonly sentence: string;
  readonly actor?: Token;
  /** The state that the actor leaves in this step. */
  readonly from?: string;
}

/** `election` covers a leader's check of its majority, or two timeouts. `slow` covers a boot, a Lease or a grace period. */
const patienceUs = { usual: 2 * SECOND, election: 4.5 * SECOND, slow: 35 * SECOND };
const longestUs = 90 * SECOND;
/** Both are below the limits of a replay, which would otherwise stop without asking for the end. */
const mostSteps = 15;
const mostEvents = 100_000;

export class ChartNarrator implements Narrator<Chart> {
  readonly #source: Source;
  readonly #subject: Subject;
  readonly #change: Change;
  readonly #atStart: ReadonlyMap<string, Token>;
  readonly #steps: Step[] = [];
  /** What has been told is not told again. */
  readonly #topics = new Set<string>();
  readonly #moved = new Set<string>();
  #tokens: Map<string, Token>;
  #latestUs: number;
  #processes = 0;
  #events = 0;

  constructor(source: Source, subject: Subject, change: Change) {
    this.#source = source;
    this.#subject = subject;
    this.#change = change;
    this.#latestUs = change.endUs;
    this.#tokens = byId(source.tokens());
    this.#atStart = new Map(this.#tokens);
  }

  after(event: TracedEvent | undefined): [] {
    this.#events++;
    if (!this.#mayMatter(event)) return [];
    const tokens = this.#source.tokens();
    const changed = tokens.filter((token) => (this.#tokens.get(token.id) ?? token).condition !== token.condition);
    for (const token of changed) this.#tellCondition(token, changed);
    for (const token of tokens) this.#tellMoves(token, event);
    this.#tokens = byId(tokens);
    return [];
  }

  patienceUs(): number {
    if (this.#events > mostEvents) return Number.NEGATIVE_INFINITY;
    const isElection = this.#isEtcd && (this.#change.direct !== undefined || this.#steps.length > 0);
    const kind = [...this.#tokens.values()].some((token) => this.#isAwaited(token))
      ? 'slow'
      : isElection
        ? 'election'
        : 'usual';
    return Math.min(longestUs, this.#latestUs - this.#change.endUs + patienceUs[kind]);
  }

  end(): Still<Chart>[] {
    const { focus, language } = this.#subject;
    const { machine } = this.#source;
    // An instance that failed before the command, and still does, has only gone round its own loop.
    const told = this.#steps
      .filter(
        ({ actor, from }) =>
          !(actor && from && isFailing(this.#atStart.get(actor.id)) && isFailing(this.#tokens.get(actor.id))),
      )
      .slice(0, mostSteps);
    const steps = [...told, ...this.#outcome(told.at(-1))];
    const moves = steps.flatMap(({ actor, from }) => (actor && from ? [actor.path] : []));
    const places = steps.flatMap(({ tokens }) => tokens.map(({ path }) => path.slice(-1)));
    const graph = reduce(machine, [...moves.reverse(), ...places], language, focus?.stepText);
    return steps.map(({ actor, atUs, from, sentence, tokens }) => {
      const lit = actor && graph.arrows.find((arrow) => arrow.from === from && arrow.to === stateOf(actor));
      return { atUs, sentence, picture: { ...chartOf(machine, tokens, language), ...graph, actor, lit } };
    });
  }

  get #isEtcd(): boolean {
    return this.#source.program === 'etcd';
  }

  #mayMatter(event: TracedEvent | undefined): boolean {
    const { processes } = this.#subject.world.kernel.state;
    const { isInner, program } = this.#source;
    const hasOtherProcesses = processes.size !== this.#processes;
    this.#processes = processes.size;
    if (!event || hasOtherProcesses || event.row.to === '') return true;
    return (isInner || event.before !== event.after) && processes.get(event.row.to)?.program === program;
  }

  /** Whether the instance is still on its way, may be about to start, or may be replaced by one that stands by. */
  #isAwaited(token: Token): boolean {
    const { machine, isInner } = this.#source;
    if (token.condition === 'running')
      return this.#moved.has(token.id) && accounts[machine.machine]?.resting.includes(stateOf(token) ?? '') === false;
    if (this.#atStart.get(token.id)?.condition === 'running') return !this.#isEtcd && !isInner;
    return (
      token.condition === 'stopped' &&
      (this.#moved.has(token.id) || this.#change.hosts.some((host) => host === (token.host ?? host)))
    );
  }

  #tellCondition(token: Token, changed: readonly Token[]): void {
    const before = this.#tokens.get(token.id);
    if (!before || before.condition === token.condition) return;
    for (const each of changed.filter((other) => runnerOf(other) === runnerOf(token))) this.#place(each);
    const sentence = conditionSentence(before, token, this.#source.program, this.#subject.language);
    this.#tell(`${runnerOf(token)} ${token.condition}`, { actor: token, sentence });
  }

  #tellMoves(token: Token, event: TracedEvent | undefined): void {
    const { machine } = this.#source;
    const { language } = this.#subject;
    const [left, reached] = [this.#tokens.get(token.id)?.path.at(-1), stateOf(token)];
    if (reached === undefined || left === reached) return;
    // A key that appears in a final state has not been seen to move. After a final state, its next reconcile begins anew.
    const isFinal = (state: string) => waysOut(machine, state).length === 0;
    const isNew = left === undefined || isFinal(left);
    if (isNew && isFinal(reached)) return;
    const account = accounts[machine.machine];
    const way = completed(machine, [isNew ? machine.initial : left, reached]);
    for (const [index, to] of way.slice(1).entries()) {
      const from = way[index] ?? '';
      const actor = { ...token, path: [from, to] };
      const topic = `${account?.tellsEach || isFailing(this.#atStart.get(token.id)) ? token.id : ''} ${from} ${to}`;
      const others = this.#isEtcd ? this.#source.tokens().filter(({ id }) => id !== token.id) : [];
      const move = { actor, from, to, others, event: event?.row.event };
      const support = supportFor(move, language);
      if (support) this.#tell(`${topic} support`, support);
      this.#place(actor);
      if (account?.showsOnlyMain && !account.main.split(' ').includes(to)) continue;
      this.#tell(topic, { actor, from, sentence: moveSentence(machine, move, language) });
    }
  }

  #place(token: Token): void {
    this.#tokens.set(token.id, token);
    this.#moved.add(token.id);
    this.#latestUs = Math.max(this.#latestUs, this.#subject.world.now);
  }

  #tell(topic: string, step: Omit<Step, 'atUs' | 'tokens'>): void {
    if (this.#topics.has(topic)) return;
    this.#topics.add(topic);
    this.#steps.push({ ...step, atUs: this.#subject.world.now, tokens: [...this.#tokens.values()] });
  }

  /** How things are left, unless the last step shows it. */
  #outcome(last: Step | undefined): Step[] {
    const { language } = this.#subject;
    if (!last) return [];
    const tokens = this.#source.tokens();
    const rounds = endlessRounds(tokens, language);
    const placesOf = (all: readonly Token[]) =>
      all
        .map((token) => `${token.id} ${stateOf(token)}`)
        .sort()
        .join();
    if (!rounds && placesOf(tokens) === placesOf(last.tokens)) return [];
    return [
      {
        atUs: this.#latestUs,
        tokens,
        sentence: rounds ?? `${chartWords[language].atLast} ${headlineOf(tokens, language).text}`,
      },
    ];
  }
}

function isFailing(token: Token | undefined): boolean {
  return token !== undefined && healthOf(token) === 'broken';
}

function byId(tokens: readonly Token[]): Map<string, Token> {
  return new Map(tokens.map((token) => [token.id, token]));
}
