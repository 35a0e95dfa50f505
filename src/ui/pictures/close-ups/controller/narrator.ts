/** Tells the rounds that a command sets off. The first goes through every station, and later ones only through those with something new. */
import {
  type Halt,
  haltOf,
  type Manager,
  type Round,
  roundsOf,
} from '../../../../sim/cluster/observe/close-ups/control-loop.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import type { Change } from '../../mechanism/change.ts';
import type { Narrator, Still, TracedEvent } from '../../mechanism/mechanism.ts';
import type { Move } from '../frame.ts';
import { actingCopy } from '../pieces.ts';
import { workloadCloseUp } from './controller.ts';
import { type ControllerCloseUp, type Part, type Station, stationIds } from './data.ts';
import { lastMove, moveBetween, moveTo } from './moves.ts';
import { isRollout, isSettled, outcomeOf, sentenceAt } from './sentences.ts';
import { isRoutine, outlineOf, type Situation, situationOf, workloadOf } from './situation.ts';
import type { ControllerWords } from './words.ts';

type Step = Still<ControllerCloseUp>;

/** After so many steps no further round is told, which leaves room for the end. */
const mostSteps = 10;
const conflict = 409;

export function concernsManager(state: KernelState, event: TracedEvent | undefined): boolean {
  return event === undefined || state.processes.get(event.row.to)?.program === 'kube-controller-manager';
}

export class WorkloadNarrator implements Narrator<ControllerCloseUp> {
  readonly #state: KernelState;
  readonly #change: Change;
  readonly #words: ControllerWords;
  readonly #before: Situation;
  readonly #told: Round[] = [];
  #id: string | undefined;
  #manager: Manager | undefined;
  #halt: Halt | undefined;
  #lastNumber: number;
  #steps = 0;
  #hasToldFailure = false;
  /** The workload is still busy with an earlier command. */
  #isUnrelated = false;

  /** @param id  of the workload; without one, the first round chooses it */
  constructor(state: KernelState, id: string | undefined, change: Change, words: ControllerWords) {
    this.#state = state;
    this.#id = id;
    this.#change = change;
    this.#words = words;
    this.#before = situationOf(state, id);
    this.#manager = this.#before.manager;
    this.#halt = haltOf(state, this.#manager, []);
    this.#lastNumber = roundsOf(this.#manager).at(-1)?.number ?? 0;
  }

  after(event: TracedEvent | undefined): Step[] {
    if (this.#isUnrelated || !concernsManager(this.#state, event)) return [];
    const steps = this.#followManager();
    for (const round of roundsOf(this.#manager)) {
      if (round.number > this.#lastNumber) steps.push(...this.#tell(round));
      else if (round.failure) steps.push(...this.#tellFailure(round, round.failure.status));
    }
    return steps;
  }

  patienceUs(): number {
    // A manager that returns waits for the kubelet, and then for its predecessor's Lease to expire.
    if (this.#halt) return (this.#change.direct && (this.#before.halt || this.#halt !== 'frozen') ? 25 : 1) * SECOND;
    if (this.#told.length === 0) return 2 * SECOND;
    const { stored, strays, round } = this.#now();
    const isBusy = stored
      ? !isSettled(stored) || stored.ready < stored.found
      : strays.some(({ metadata }) => metadata.deletionTimestamp);
    return (isBusy && !round?.failure ? 15 : 2) * SECOND;
  }

  end(): Step[] {
    const now = this.#now();
    const { stored, halt, isStale } = now;
    const { narration } = this.#words;
    const hasChanged = outlineOf(stored) !== outlineOf(this.#before.stored);
    const isUnheard = hasChanged && (halt !== undefined || isStale) && this.#told.length === 0;
    const hasRecovered = hasChanged && this.#before.round?.failure !== undefined;
    if (this.#steps === 0 && !isUnheard && !hasRecovered && halt === this.#before.halt) return [];
    return [
      ...(isUnheard && stored ? [this.#still(now, narration.stored(stored.wanted, stored.found), 'api')] : []),
      this.#still(now, outcomeOf(now, narration)),
    ];
  }

  /** Tells how a copy of the manager takes over. */
  #followManager(): Step[] {
    const manager = actingCopy(this.#state, 'kube-controller-manager');
    const halt = haltOf(this.#state, manager, []);
    const isNews = halt !== this.#halt && (halt === 'standby' || halt === 'starting');
    if (manager !== this.#manager)
      this.#lastNumber = roundsOf(manager).findLast(({ atUs }) => atUs < this.#state.now)?.number ?? 0;
    this.#manager = manager;
    this.#halt = halt;
    return isNews && this.#change.direct ? [this.#still(this.#now(), this.#words.narration.halts[halt])] : [];
  }

  #tell(round: Round): Step[] {
    this.#lastNumber = round.number;
    if (!isRoutine(round)) this.#id ??= workloadOf(round);
    if (!round.lineage.includes(this.#id ?? '') || this.#steps >= mostSteps) return [];
    const { stored, halt } = this.#before;
    const wasBusy = !halt && stored !== undefined && stored.id === this.#id && !isSettled(stored);
    this.#isUnrelated ||=
      wasBusy && this.#told.length === 0 && round.trigger?.type === 'status' && round.trigger.kind !== round.kind;
    if (this.#isUnrelated) return [];
    const stations = stationsToTell(round, this.#told);
    this.#told.push(round);
    const situation = { ...this.#now(), round };
    const { narration, loop } = this.#words;
    return stations.map((station) =>
      this.#still(situation, sentenceAt(station, round, narration), station, moveTo(station, round, loop)),
    );
  }

  /** A conflict is left out, because the retry mends it within milliseconds. */
  #tellFailure(round: Round, status: number): Step[] {
    if (this.#hasToldFailure || status === conflict || !this.#told.some(({ number }) => number === round.number))
      return [];
    this.#hasToldFailure = true;
    const { narration, loop } = this.#words;
    const move = moveBetween('api', 'write', [status === 0 ? loop.moves.noAnswer : String(status)], loop, true);
    return [this.#still({ ...this.#now(), round }, narration.refused(status), 'api', move)];
  }

  #now(): Situation {
    return situationOf(this.#state, this.#id);
  }

  #still(situation: Situation, sentence: string, lit?: Part, move: Move = lastMove(situation, this.#words.loop)): Step {
    this.#steps++;
    return { picture: { ...workloadCloseUp(situation, this.#words, lit), move }, sentence };
  }
}

function stationsToTell(round: Round, earlier: readonly Round[]): readonly Station['id'][] {
  const { controller, finding, action, trigger } = round;
  if (earlier.length === 0) {
    if (finding.of === 'pods') return stationIds;
    return trigger?.type === 'listed' ? ['watch', 'cache', 'reconcile', 'write'] : ['watch', 'reconcile', 'write'];
  }
  if (earlier.some(isRollout)) {
    const last = earlier.findLast((each) => each.controller === controller);
    return finding.of === 'replicas' && !last?.failure ? ['write'] : [];
  }
  const alike = earlier.filter((each) => each.controller === controller && each.action.kind === action.kind);
  if (alike.length === 0 && trigger?.type !== 'listed') return ['watch', 'reconcile', 'write'];
  return finding.of === 'deletedOwner' && alike.length > 0 ? [] : ['reconcile', 'write'];
}
