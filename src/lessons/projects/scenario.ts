/** Plays the parts of one trial in its cluster. */

import { anySignal } from '../../platform/any-signal.ts';
import { InputError } from '../../platform/input-error.ts';
import { createGateway, type Gateway, type Outside } from '../../shell/laptop/gateway/gateway.ts';
import { createShell } from '../../shell/laptop/prompt/shell.lazy.ts';
import { partsOfTarget } from '../../sim/cluster/observe/objects.ts';
import type { Fault, World } from '../../sim/cluster/world.ts';
import { SECOND } from '../../sim/lib/units.ts';
import type {
  LateWatch,
  PlacedText,
  ProgramEffort,
  RequestTimes,
  TrialClient,
  TrialPart,
} from '../format/lesson/project.ts';
import { type Goal, type Predicate, partsOfUrl, predicatesIn } from '../format/task/goal.ts';
import { type Values, withValues } from '../format/task/values.ts';
import { checkByRequest } from '../goals/goals.ts';
import { disclosed, excerpt, resultOf } from '../goals/lack.ts';
import { unmetScript } from '../goals/request-goals.ts';
import type { Prepared } from '../start/prepare.ts';
import { withinLimit } from '../start/time-limit.ts';
import { followedBy, type LocalizedText } from '../texts/localized-text.ts';
import { Client } from './client.ts';
import { Crashes } from './crashes.ts';
import type { OutsideClock, OutsideCommand } from './outside-command.ts';
import { stopReasonOf } from './program-mistakes.ts';
import { Programs } from './programs.ts';
import type { WaitListener } from './start-wait.ts';
import { type Trap, Traps } from './traps.ts';
import { TrialLimits } from './trial-limits.ts';
import { said } from './words.ts';

const FOUND = 'found';
const ROUND = 'round';
/** Of a longer `wait`, a real process lives only through the end, in which it can catch up with what has happened. */
const LONG_WAIT_SECONDS = 10;
const LIVED_SECONDS = 3;

export interface TrialLack {
  readonly found: LocalizedText;
  /** The object that was asked for. */
  readonly subject?: string | undefined;
  /** Says which trap the learner's program had fallen into, if any. */
  readonly cause?: PlacedText | undefined;
  readonly firstLoss?: RequestTimes | undefined;
}

export interface ScenarioSettings {
  readonly drawn: Values;
  readonly functions: string;
  /** The learner's. */
  readonly signal: AbortSignal | undefined;
  readonly command: OutsideCommand | undefined;
  readonly onWait?: WaitListener | undefined;
}

interface ScenarioFrame {
  readonly limits: TrialLimits;
  readonly signal: AbortSignal;
  readonly clock: OutsideClock | undefined;
  end(): void;
}

/** A scenario is a task of its cluster's gateway, so it takes turns with the learner's programs in a fixed order. Call `end` when it is over. */
export function beginScenario(world: World, settings: ScenarioSettings): Promise<Scenario> {
  const limits = new TrialLimits(world);
  const ending = new AbortController();
  const signal = anySignal(limits.signal, ending.signal, settings.signal);
  const clock = settings.command?.join(world, signal, settings.onWait);
  return new Promise((resolve) => {
    const play = (own: Gateway) =>
      new Promise((leave) => {
        ending.signal.addEventListener('abort', leave);
        resolve(new Scenario(own, { limits, signal, clock, end: () => ending.abort() }, settings));
      });
    void createGateway(world, clock ? withClock(limits, clock) : limits).runInTurn(play);
  });
}

function withClock(limits: TrialLimits, clock: OutsideClock): Outside {
  return {
    isDue: () => limits.isDue() || clock.isDue(),
    nextUs: () => clock.nextUs(),
    catchUp: () => (limits.isDue() ? limits : clock).catchUp(),
  };
}

export class Scenario {
  readonly prepared: Prepared;
  readonly programs: Programs;
  readonly limits: TrialLimits;
  /** Aborted by the learner, at a limit, and at the end. */
  readonly signal: AbortSignal;
  readonly end: () => void;
  readonly #settings: ScenarioSettings;
  readonly #kept = new Map<string, string>();
  readonly #client: Client;
  readonly #traps: Traps;
  readonly #crashes: Crashes;
  readonly #clock: OutsideClock | undefined;
  #clientSettings: TrialClient | undefined;
  #waitedUs = 0;

  constructor(gateway: Gateway, { clock, end, limits, signal }: ScenarioFrame, settings: ScenarioSettings) {
    this.prepared = { world: gateway.world, gateway, shell: createShell(gateway) };
    this.programs = new Programs(gateway, clock);
    this.programs.log.onEntry = (entry) => {
      limits.exceed(stopReasonOf(entry));
      this.#traps.notice(entry);
      this.#crashes.notice(entry);
    };
    this.limits = limits;
    this.signal = signal;
    this.end = end;
    this.#settings = settings;
    this.#client = new Client(gateway);
    this.#traps = new Traps(gateway, this.programs, signal);
    this.#crashes = new Crashes(!this.programs.areScripts);
    this.#clock = clock;
  }

  /** Undefined without programs. */
  get effort(): ProgramEffort | undefined {
    const { requests, scripts } = this.programs;
    const seconds = Number((this.#waitedUs / SECOND).toFixed(1));
    return scripts.length > 0 ? { requests: requests.count, seconds } : undefined;
  }

  /** What the learner should know about a pass. */
  get remarks(): LocalizedText[] {
    return [this.#crashes.text ?? [], this.#traps.untested].flat();
  }

  /** Fills the values into all texts of a part, or of a sentence. `<found>` stays. */
  filled<T>(data: T): T {
    const { drawn } = this.#settings;
    const values: Values = (name) => (name === FOUND ? undefined : (this.#kept.get(name) ?? drawn(name)));
    return JSON.parse(JSON.stringify(data), (_key, value) =>
      typeof value === 'string' ? withValues(value, values) : value,
    );
  }

  /** Plays all of a part but its `start`. @returns undefined if all went well */
  async play(part: TrialPart): Promise<TrialLack | undefined> {
    if (!part.lateWatch) return this.#playRounds(part);
    const trap = await this.#delayWatch(part.lateWatch);
    const lack = await this.#playRounds(part);
    const cause = trap.remove();
    return lack && { ...lack, cause: lack.cause ?? cause };
  }

  /** A wrong name would delay nothing, and the trial would seem to have tested it. */
  async #delayWatch(watch: LateWatch): Promise<Trap> {
    const { exitCode, stdout } = await this.prepared.shell.runScript('kubectl api-resources -o name', {
      signal: this.signal,
    });
    if (exitCode === 0 && !stdout.split('\n').some((name) => name.split('.')[0] === watch.resource))
      throw new InputError(
        `lateWatch: the cluster has no resource ${watch.resource}; use its plural, as kubectl api-resources shows it`,
      );
    return this.#traps.delayWatch(watch);
  }

  async #playRounds(part: TrialPart): Promise<TrialLack | undefined> {
    const rounds = part.killAfterWrites ?? part.failReads ?? part.failWrites;
    if (rounds === undefined) return this.#playOnce(part);
    for (let round = 1; round <= rounds && !this.signal.aborted; round++) {
      this.#kept.set(ROUND, String(round));
      const trap = part.killAfterWrites
        ? await this.#traps.killAfterWrites(round)
        : this.#traps.failRequest(part.failReads ? 'read' : 'write', round);
      const lack = await this.#playOnce(part, trap);
      const cause = trap.remove();
      if (lack) return { ...lack, cause };
      // The program has no further write or read.
      if (!cause) break;
    }
    return undefined;
  }

  async #playOnce(part: TrialPart, trap?: Trap): Promise<TrialLack | undefined> {
    const failed = part.run === undefined ? undefined : await this.#run(part.run, part);
    if (failed) return failed;
    const { fault, heal, program, client } = part;
    if (fault) this.#inject(this.filled(fault), false);
    if (heal) this.#inject(this.filled(heal), true);
    if (program && !this.programs.act(this.filled(program)))
      throw new InputError(`no program matches ${JSON.stringify(this.filled(program))}`);
    if (client) {
      this.#clientSettings = this.filled(client);
      const lacking = await this.#client.start(this.#clientSettings);
      if (lacking) return ofRequest(this.#clientSettings, disclosed(lacking, 'compared'));
    }
    const { gateway, world } = this.prepared;
    const { waitSeconds } = part;
    if (waitSeconds > LONG_WAIT_SECONDS) this.#clock?.skipUntil(world.now + (waitSeconds - LIVED_SECONDS) * SECOND);
    await gateway.sleep(waitSeconds * 1_000, this.signal);
    await trap?.settle?.();
    const found = part.caught && (await this.#traps.awaitPause(part.withinSeconds));
    return found ? { found } : this.#check(part);
  }

  async #check(part: TrialPart): Promise<TrialLack | undefined> {
    const { until, expect, withinSeconds, lost } = part;
    const sinceUs = this.prepared.world.now;
    const lack =
      (until === undefined ? undefined : await this.#repeat(until, part)) ??
      (expect && (await this.#await(this.filled(expect), withinSeconds)));
    this.#waitedUs += Math.max(0, this.programs.requests.lastWriteUs - sinceUs);
    return lack ?? (lost === undefined ? undefined : this.#countLost(lost));
  }

  async #repeat(script: string, part: TrialPart): Promise<TrialLack | undefined> {
    const { gateway, world } = this.prepared;
    const endUs = world.now + part.withinSeconds * SECOND;
    for (;;) {
      const failed = await this.#run(script, part);
      if (!failed || world.now >= endUs || this.signal.aborted) return failed;
      await gateway.sleep(1_000, this.signal);
    }
  }

  async #run(written: string, { keep, withinSeconds, failure }: TrialPart): Promise<TrialLack | undefined> {
    const { gateway, shell, world } = this.prepared;
    const [script, functions] = [this.filled(written), this.filled(this.#settings.functions)];
    const endUs = world.now + withinSeconds * SECOND;
    // A notice about a limit of the simulator must not hide the script's own error.
    let limit = '';
    const onLimits = (text: string) => {
      limit = excerpt(text.trim(), 200);
    };
    const run = (signal: AbortSignal) => shell.runScript(`set -e\n${functions}\n${script}`, { signal, onLimits });
    const { exitCode, stdout, stderr } = await withinLimit(gateway, withinSeconds, run, this.signal);
    this.#keep(keep, stdout);
    if (exitCode === 0) return undefined;
    // kubectl exec adds this line to the command's own error.
    const error = stderr.split('\n').findLast((line) => line.trim() !== '' && !line.startsWith('command terminated'));
    const last = `${excerpt(error ?? '', 200)}\n${limit}`.trim();
    const found = said((words) =>
      world.now >= endUs
        ? `${words.stepHangs(withinSeconds)} ${last}`.trim()
        : last || (failure ? '' : words.stepFails(exitCode)),
    );
    return { found };
  }

  #keep(placeholders: readonly string[], output: string): void {
    let rest = output.trim();
    for (const [index, name] of placeholders.entries()) {
      const value = index === placeholders.length - 1 ? rest : (rest.split(/\s/, 1)[0] ?? '');
      this.#kept.set(name, value);
      rest = rest.slice(value.length).trim();
    }
  }

  #inject(fault: Fault, heal: boolean): void {
    const result = this.prepared.gateway.inject({ type: 'fault', fault, heal });
    if (!result.ok) throw new InputError(`the fault ${fault.kind} cannot be injected: ${result.error}`);
  }

  /** A goal that begins to hold in time may go on to prove that it is stable. */
  async #await(goal: Goal, withinSeconds: number): Promise<TrialLack | undefined> {
    const { gateway, world } = this.prepared;
    const endUs = world.now + withinSeconds * SECOND;
    for (let sinceUs: number | undefined; !this.signal.aborted; await gateway.sleep(1_000, this.signal)) {
      const unmet = await this.#firstUnmet(goal);
      if (unmet && world.now >= endUs) return unmet;
      sinceUs = unmet ? undefined : (sinceUs ?? world.now);
      if (sinceUs !== undefined && world.now - sinceUs >= goal.stableForSeconds * SECOND) break;
    }
    return undefined;
  }

  async #firstUnmet(goal: Goal): Promise<TrialLack | undefined> {
    const { gateway } = this.prepared;
    for (const predicate of predicatesIn(goal)) {
      const result =
        predicate.kind === 'succeeds'
          ? resultOf(await unmetScript(gateway, predicate.script, this.signal))
          : await checkByRequest(gateway, predicate);
      if (!result.met) return ofPredicate(predicate, disclosed(result, 'compared'));
    }
    return undefined;
  }

  async #countLost(allowed: number): Promise<TrialLack | undefined> {
    const { sent, losses } = await this.#client.count(this.signal);
    if (losses.length <= allowed || this.#clientSettings === undefined) return undefined;
    const found = said((words) => words.lost(losses.length, sent, allowed, losses[0]?.outcome ?? ''));
    return { found, subject: serviceOf(this.#clientSettings), firstLoss: losses[0] };
  }
}

function ofPredicate(predicate: Predicate, found: LocalizedText): TrialLack {
  if ('to' in predicate) return ofRequest(predicate, found);
  if (predicate.kind === 'podsReady') return { found, subject: predicate.of };
  return { found, subject: 'target' in predicate ? predicate.target : undefined };
}

function ofRequest(request: Pick<TrialClient, 'from' | 'to'>, found: LocalizedText): TrialLack {
  const asked = said((words) => words.request(request.from, request.to));
  return { found: followedBy(asked, found), subject: serviceOf(request) };
}

function serviceOf({ from, to }: Pick<TrialClient, 'from' | 'to'>): string {
  const [name, namespace = partsOfTarget(from).namespace] = partsOfUrl(to)?.name.split('.') ?? [];
  return `service/${namespace}/${name}`;
}

/** The author's sentence, with what was found in the place of `<found>` or below it. */
export function withFound(failure: LocalizedText | undefined, found: LocalizedText): LocalizedText {
  const place = `<${FOUND}>`;
  const join = (sentence: string | undefined, text: string) => {
    if (sentence === undefined) return text;
    return (sentence.includes(place) ? sentence.replace(place, () => text) : `${sentence}\n${text}`).trim();
  };
  return { en: join(failure?.en, found.en), es: join(failure?.es, found.es) };
}
