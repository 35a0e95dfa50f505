/** An incident in progress: the run of its lesson, which also keeps the learner's trail. */

import type { Files } from '../../platform/files.ts';
import type { Shell } from '../../shell/laptop/prompt/shell.ts';
import { jsonOfIncident, packIncident } from '../../shell/laptop/sessions/check/incident.ts';
import type { Language } from '../../sim/lib/language.ts';
import type { Lesson } from '../format/lesson/lesson.ts';
import { lastTask } from '../format/lesson/tasks.ts';
import { viewOf } from '../goals/cluster-view.ts';
import { lastChange } from '../goals/last-change.ts';
import type { Problem } from '../run/moments/moment.ts';
import { momentsOf } from '../run/moments/moments-of.ts';
import { spelledOut } from '../run/moments/target.ts';
import { Run } from '../run/run.ts';
import type { SavedRun } from '../run/run-state.ts';
import type { Prepared } from '../start/prepare.ts';
import { hasNextHint, isRequestHintNext, nextHint } from './hints/next-hint.ts';
import { type WorkaroundWatch, watchWorkarounds } from './hints/workaround-watch.ts';
import { hopNow } from './hop.ts';
import type { Cause, Hop, Incident } from './incident.ts';
import { causesLeft } from './judge/judge.ts';
import { morningLack } from './judge/live-goals.ts';
import { endOf } from './post-mortem/end.ts';
import { resultLine } from './post-mortem/post-mortem.ts';
import { lessonOfIncident, wordsAfter } from './steps.ts';
import { afterCommand, harmlessCauses, type Trail, type TrailEnd, withGone } from './trail.ts';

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

export class IncidentRun extends Run {
  readonly #incident: Incident;
  readonly #files: Files | undefined;
  /** The incident's lesson without the words about the trail. */
  readonly #bareLesson: Lesson;
  #trail: Trail;
  /** The last change of the cluster after which the causes were examined. */
  #examined: ReturnType<typeof lastChange>;
  /** Where the trouble showed at that time. */
  #hop: Hop | undefined;
  readonly #workarounds: WorkaroundWatch;
  #inputsAtHint = 0;

  constructor(incident: Incident, entered: Prepared, files: Files | undefined, kept?: SavedRun) {
    const bareLesson = lessonOfIncident(incident, files);
    const fresh: Trail = { beganAtUs: entered.world.now, commands: 0, seen: {}, gone: [] };
    const trail = savedIncident(kept?.incident)?.trail ?? fresh;
    super({ ...bareLesson, ...wordsAfter(incident, trail) }, entered, undefined, kept);
    this.#incident = incident;
    this.#files = files;
    this.#bareLesson = bareLesson;
    this.#trail = trail;
    this.#workarounds = watchWorkarounds(entered.world, incident, files, (ids) => this.#noteWorkarounds(ids));
  }

  override async observe(): Promise<boolean> {
    const { state } = this;
    await super.observe();
    // The `look` of a cause may show the effect of a change only later.
    if (lastChange(this.prepared.world) !== this.#examined || (this.isSolved() && this.#trail.end === undefined)) {
      await this.#examine();
      // Only several causes are counted on the screen.
      if (this.#incident.causes.length > 1) this.#lookForWorkarounds();
    }
    const since = this.state.goals['served']?.since;
    const backAtUs = since === undefined ? undefined : Math.min(since, this.#trail.backAtUs ?? since);
    this.#trail = { ...this.#trail, backAtUs };
    const before = this.#trail;
    const morning = morningLack(this.state.goals['holds']) ?? before.morning;
    const end = this.isSolved() ? (before.end ?? this.#endNow()) : undefined;
    this.#trail = { ...before, morning, end };
    if (end !== before.end) this.#rewrite();
    return this.state !== state;
  }

  override async prepareHint(): Promise<void> {
    const given = this.#givenHints();
    await this.#examine();
    this.#inputsAtHint = this.prepared.world.inputCount;
    this.#lookForWorkarounds();
    const situation = () => ({
      incident: this.#incident,
      files: this.#files,
      world: this.prepared.world,
      clockMs: this.prepared.gateway.now('laptop'),
      given,
      left: this.#left(),
      hop: this.#hop,
      morning: morningLack(this.state.goals['holds']),
    });
    if (!isRequestHintNext(situation())) await this.#workarounds.finished();
    const hint = await nextHint(situation());
    this.#trail = { ...this.#trail, hints: [...this.#givenHints(), hint] };
    this.#rewrite();
  }

  override keep(): SavedRun {
    const saved: SavedIncident = { incident: this.#incident, trail: this.#trail };
    return { ...super.keep(), incident: packIncident(saved) };
  }

  linksFound(): readonly number[] {
    return Object.keys(this.#trail.seen).map(Number);
  }

  resultLine(language: Language): string | undefined {
    return this.#trail.end && resultLine(this.#incident, this.#trail, this.#trail.end, language);
  }

  protected override hasComingHint(): boolean {
    const isPrepared = this.#givenHints().length < (this.#trail.hints?.length ?? 0);
    return isPrepared || hasNextHint({ given: this.#givenHints(), left: this.#left(), world: this.prepared.world });
  }

  /** The `look` of a cause tells whether it is gone. A repair elsewhere may get around it, which shows when the incident is solved. */
  protected override problems(): readonly Problem[] {
    const task = lastTask(this.#bareLesson).step;
    return this.#incident.causes.flatMap(({ id, cure, marks, subject }) => {
      const unsolvedState = this.#trail.gone.includes(id) ? 'fading' : 'present';
      const state = this.isSolved() ? 'solved' : unsolvedState;
      return (marks ?? [undefined]).map((mark, index) => ({
        key: `${id} ${index}`,
        task,
        at: spelledOut(mark?.at ?? subject),
        words: mark && { en: mark.en, es: mark.es },
        state,
        cure: cure.join('\n'),
        wanted: '',
      }));
    });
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
    const ran = { line, output, atUs: world.now, inputs: world.inputsSince(inputsBefore), cluster: viewOf(world) };
    if (this.#trail.end === undefined && !/^\s*(clear\s*)?$/.test(line))
      this.#trail = afterCommand(this.#trail, this.#incident, ran, this.#hop);
    return exitCode;
  }

  /** An undo brings causes back. */
  async #examine(): Promise<void> {
    const { world } = this.prepared;
    this.#examined = lastChange(world);
    const left = await causesLeft(world, this.#incident);
    const gone = this.#incident.causes.filter((cause) => !left.includes(cause)).map(({ id }) => id);
    this.#hop = await hopNow(world, this.#incident, this.#files);
    const hasNews = gone.join() !== this.#trail.gone.join();
    this.#trail = withGone(this.#trail, this.#incident, gone, world.now);
    if (hasNews) this.#rewrite();
  }

  #lookForWorkarounds(): void {
    const { gone, workedAround: known = [] } = this.#trail;
    this.#workarounds.notice({
      // Scratch work is frequent and seldom repairs anything, so only a hint takes it into account.
      edits: this.edits().filter(({ inputs, isScratch }) => !isScratch || inputs < this.#inputsAtHint),
      problems: this.problems(),
      present: this.hasOwnChange() && !this.isSolved() ? this.#causesWithout(gone) : [],
      known,
      isServiceBack: this.#hop === undefined,
    });
  }

  #noteWorkarounds(workedAround: readonly string[]): void {
    if (this.isSolved() || workedAround.join() === (this.#trail.workedAround ?? []).join()) return;
    this.#trail = { ...this.#trail, workedAround };
    this.#rewrite();
  }

  #rewrite(): void {
    this.rewrite({ ...this.#bareLesson, ...wordsAfter(this.#incident, this.#trail) });
    this.moments();
  }

  /** The causes to which hints lead. If the repair does not hold, the way around a cause may be the reason. */
  #left(): Cause[] {
    const harmful = this.#causesWithout(harmlessCauses(this.#trail));
    const isRefused = morningLack(this.state.goals['holds']) !== undefined;
    return harmful.length === 0 && isRefused ? this.#causesWithout(this.#trail.gone) : harmful;
  }

  #causesWithout(ids: readonly string[]): Cause[] {
    return this.#incident.causes.filter(({ id }) => !ids.includes(id));
  }

  #givenHints() {
    return (this.#trail.hints ?? []).filter(({ key }) => this.state.hints.includes(key));
  }

  #endNow(): TrailEnd {
    const { inputCount: inputs, now: atUs } = this.prepared.world;
    const [problems, edits] = [this.problems(), this.edits()];
    // The moments of the scene lack the edits of a command that is still running.
    const moments = momentsOf(problems, edits, new Map(problems.map(({ key }) => [key, { inputs, atUs }])));
    const repairs = problems.map(({ key }, index) => ({
      id: key.split(' ')[0] ?? '',
      repair: moments[index]?.repair,
    }));
    return endOf(this.prepared.world, this.#trail, this.state, { edits, repairs });
  }
}
