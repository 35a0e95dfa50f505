/** An incident in progress: the run of its lesson, which also keeps the learner's trail. */

import { jsonOfIncident, packIncident } from '../../shell/laptop/sessions/check/incident.ts';
import type { Shell } from '../../shell/laptop/shell.ts';
import { isChange, type World } from '../../sim/cluster/world.ts';
import { checkGoal } from '../goals/goal-check.ts';
import { unseen, updatedGoal } from '../goals/goal-state.ts';
import { check } from '../goals/goals.ts';
import type { Lesson, LessonLanguage } from '../lesson.ts';
import type { ClusterAtStart } from '../lesson-play.ts';
import { Run } from '../run.ts';
import type { SavedRun } from '../run-state.ts';
import type { Prepared } from '../start/prepare.ts';
import type { Incident } from './incident.ts';
import { causesLeft } from './judge.ts';
import { resultLine } from './post-mortem.ts';
import { lessonOfIncident, wordsAfter } from './steps.ts';
import { requestsLost } from './system-world.ts';
import { afterCommand, type Trail, withGone } from './trail.ts';

/** `sessions/check/incident.ts` checks its fields, and has the version of its format. */
interface SavedIncident {
  readonly incident: Incident;
  readonly trail: Trail;
}

/** The evidence is near the beginning of an output, and `kubectl logs -f` never ends. */
const MAX_OUTPUT = 1_000_000;

/** @param kept  from a file, whose opening has checked it. @returns undefined if there is none */
export function savedIncident(kept: string | undefined): SavedIncident | undefined {
  return kept === undefined ? undefined : JSON.parse(jsonOfIncident(kept));
}

/** The broken cluster with its unmet goals, for the scene of the post-mortem. */
async function startOf({ causes }: Incident, lesson: Lesson, world: World): Promise<ClusterAtStart> {
  const finding = await checkGoal(lesson, 'served', (predicate) => check(world, predicate));
  return {
    world,
    blamed: causes.map(({ subject }) => subject),
    goals: { served: updatedGoal(unseen, finding, world.now, 0) },
  };
}

export class IncidentRun extends Run {
  readonly #incident: Incident;
  /** The incident's lesson without the words about the trail. */
  readonly #bareLesson: Lesson;
  readonly #broken: () => Promise<World>;
  #trail: Trail;
  /** The last change of the cluster after which the causes were examined. */
  #examined: ReturnType<typeof lastChange>;
  #start: ClusterAtStart | undefined;

  /** @param broken  gives the cluster as it was at the start */
  constructor(incident: Incident, entered: Prepared, broken: () => Promise<World>, kept?: SavedRun) {
    const bareLesson = lessonOfIncident(incident);
    const fresh: Trail = { beganAtUs: entered.world.now, commands: 0, seen: {}, needless: [], gone: [] };
    const trail = savedIncident(kept?.incident)?.trail ?? fresh;
    super({ ...bareLesson, ...wordsAfter(incident, trail) }, entered, undefined, kept);
    this.#incident = incident;
    this.#bareLesson = bareLesson;
    this.#broken = broken;
    this.#trail = trail;
    this.#examined = lastChange(entered.world);
  }

  override async observe(): Promise<boolean> {
    const hasChanged = await super.observe();
    const [before, startBefore] = [this.#trail, this.#start];
    if (this.isSolved()) this.#start ??= await startOf(this.#incident, this.#bareLesson, await this.#broken());
    // The `look` of a cause may show the effect of a change only later.
    if (lastChange(this.prepared.world) !== this.#examined || (this.isSolved() && this.#trail.end === undefined))
      await this.#examine();
    const trail = { ...this.#trail, end: this.isSolved() ? (this.#trail.end ?? this.#endNow()) : undefined };
    this.#trail = trail;
    if (this.#start === startBefore && trail.end === before.end && trail.gone.join() === before.gone.join())
      return hasChanged;
    this.rewrite({ ...this.#bareLesson, ...wordsAfter(this.#incident, trail) });
    return true;
  }

  override keep(): SavedRun {
    const saved: SavedIncident = { incident: this.#incident, trail: this.#trail };
    return { ...super.keep(), incident: packIncident(saved) };
  }

  atStart(): ClusterAtStart | undefined {
    return this.#trail.end && this.#start;
  }

  linksFound(): readonly number[] {
    return Object.keys(this.#trail.seen).map(Number);
  }

  resultLine(language: LessonLanguage): string | undefined {
    return this.#trail.end && resultLine(this.#incident, this.#trail, this.#trail.end, language);
  }

  protected override async runCommand(shell: Shell, ...[line, write, signal]: Parameters<Shell['run']>) {
    const { world } = this.prepared;
    const inputsBefore = world.inputCount;
    let output = '';
    const hear = (piece: string) => {
      if (output.length < MAX_OUTPUT) output += piece;
      write(piece);
    };
    const exitCode = await super.runCommand(shell, line, hear, signal);
    const ran = { line, output, atUs: world.now, inputsBefore, inputs: world.inputsSince(inputsBefore) };
    if (this.#trail.end === undefined && !/^\s*(clear\s*)?$/.test(line))
      this.#trail = afterCommand(this.#trail, this.#incident, ran);
    return exitCode;
  }

  /** An undo brings causes back, and takes back the changes after it. */
  async #examine(): Promise<void> {
    const { world } = this.prepared;
    this.#examined = lastChange(world);
    const left = await causesLeft(world, this.#incident);
    const gone = this.#incident.causes.filter((cause) => !left.includes(cause)).map(({ id }) => id);
    const needless = this.#trail.needless.filter(({ inputs }) => inputs < world.inputCount);
    this.#trail = withGone({ ...this.#trail, needless }, this.#incident, gone, world.now);
  }

  #endNow(): Trail['end'] {
    const { world } = this.prepared;
    const { hints, isSolutionShown, cause } = this.state;
    const help = isSolutionShown || cause !== undefined ? 'solution' : hints.length || 'none';
    return { atUs: world.now, requestsLost: requestsLost(world, this.#trail.beganAtUs), help };
  }
}

function lastChange({ inputs }: World) {
  return inputs.findLast(({ input }) => isChange(input));
}
