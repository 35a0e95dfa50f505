/**
 * Provides incidents to the tutor: an unfinished one from its file, a prepared one from the cache, and any other as soon as it is set up.
 * The whole proof of such an incident runs while the learner reads.
 */

import type { Lesson } from '../../../../lessons/format/lesson/lesson.ts';
import { previewOfIncident } from '../../../../lessons/incidents/ahead/preview.ts';
import {
  cachedIncident,
  incidentRecipe,
  type ReadyIncident,
  readIncidentSnapshot,
  readyIncident,
} from '../../../../lessons/incidents/ahead/snapshot.ts';
import { TIME_TRAVEL, without } from '../../../../lessons/incidents/aids.ts';
import { openCatalogue } from '../../../../lessons/incidents/catalogue.ts';
import { draftOf } from '../../../../lessons/incidents/draft.ts';
import type { Draft, Incident } from '../../../../lessons/incidents/incident.ts';
import { type IncidentPlan, incidentId } from '../../../../lessons/incidents/plan.ts';
import { IncidentRun, savedIncident } from '../../../../lessons/incidents/play.ts';
import { drawIncident, MAX_DRAWS, setUpIncident } from '../../../../lessons/incidents/prove.ts';
import { lessonOfIncident } from '../../../../lessons/incidents/steps.ts';
import { taskOfDraft } from '../../../../lessons/incidents/task.ts';
import { taughtPlan } from '../../../../lessons/incidents/taught-plan.ts';
import type { LessonPlay } from '../../../../lessons/run/lesson-play.ts';
import type { SavedRun } from '../../../../lessons/run/run-state.ts';
import { enterOnDemand } from '../../../../lessons/start/open-cluster.ts';
import { enter } from '../../../../lessons/start/prepare.ts';
import { setUp } from '../../../../lessons/start/set-up.ts';
import type { OnPreview } from '../../../../lessons/texts/preview.ts';
import type { Files } from '../../../../platform/files.ts';
import type { ShellOptions } from '../../../../shell/laptop/prompt/shell.ts';
import { type OpenedLesson, savedRunOf } from '../../saving/clusters/saved-lesson.ts';

export interface OpenedIncident {
  readonly lesson: Lesson;
  /** This incident replaces the saved incident of the same plan, which has failed its proof. */
  readonly isRedrawn: boolean;
  begin(left?: OpenedLesson): Promise<LessonPlay>;
  /** Whether the proof has rejected this incident, and has found another or none. */
  isRefused(): boolean;
}

/** An incident that may be played. A saved one has its cluster in its file. */
interface Playable {
  readonly incident: Incident;
  readonly world?: ReadyIncident['world'];
  readonly isProved: boolean;
}

/** The whole proof of an incident that was opened without it. */
interface LateProof {
  readonly id: string;
  isBegun: boolean;
  outcome?: { readonly drawn: ReadyIncident } | { readonly error: unknown };
}

export class Incidents {
  readonly #files: Files;
  readonly #progressPath: string;
  readonly #packs: readonly string[];
  readonly #shellOptions: ShellOptions;
  #late: LateProof | undefined;
  /** Without a worker thread, the tutor's own thread sets up one incident ahead. */
  #ahead: { readonly id: string; readonly playable: Promise<Playable> } | undefined;

  constructor(files: Files, progressPath: string, packs: readonly string[], shellOptions: ShellOptions) {
    this.#files = files;
    this.#progressPath = progressPath;
    this.#packs = packs;
    this.#shellOptions = shellOptions;
  }

  /** @throws InputError if no incident can be drawn */
  async open(plan: IncidentPlan, onPreview: OnPreview): Promise<OpenedIncident> {
    const id = incidentId(plan);
    const saved = this.#unfinished(plan);
    const outcome = this.#late?.id === id && !saved?.isProved ? this.#late.outcome : undefined;
    if (outcome && 'error' in outcome) throw outcome.error;
    const playable = outcome ? { ...outcome.drawn, isProved: true } : (saved ?? (await this.#draw(plan, onPreview)));
    const { incident, isProved } = playable;
    if (!isProved && this.#late?.id !== id) this.#late = { id, isBegun: false };
    const late = isProved ? undefined : this.#late;
    const hasPassed = () =>
      !late || (late.outcome && 'drawn' in late.outcome && isSameDraft(late.outcome.drawn.incident, incident));
    onPreview(previewOfIncident(plan, incident));
    return {
      lesson: lessonOfIncident(incident, this.#files),
      isRedrawn: saved !== undefined && !isSameDraft(saved.incident, incident),
      begin: (left) => this.#begin(playable, left, () => hasPassed() === true),
      isRefused: () => late?.outcome !== undefined && !hasPassed(),
    };
  }

  /** Ends the proof of the open incident if it is among these, and prepares the others in their order. Their errors show only when they are opened. */
  async prepare(plans: readonly IncidentPlan[]): Promise<void> {
    const late = this.#late;
    const open = plans.find((plan) => incidentId(plan) === late?.id);
    const proving = late && open && this.#prove(late, open);
    const others = plans.filter((plan) => plan !== open && !this.#unfinished(plan));
    const { prepare } = this.#files.snapshots ?? {};
    const [first] = plans;
    if (prepare) await prepare(others.map((plan) => incidentRecipe(this.#catalogue(), plan)));
    else if (first && others.includes(first)) await this.#draw(first, () => {});
    await proving;
  }

  /** @param done  ids of the solved lessons. @returns this plan, or one with a later seed whose causes they have taught */
  taught(fresh: IncidentPlan, done: readonly string[]): IncidentPlan {
    return taughtPlan(this.#catalogue(), fresh, done);
  }

  /** Packs are read each time, because an author edits them. */
  #catalogue() {
    return openCatalogue(this.#files, this.#packs);
  }

  /** Another version or an edited pack draws other drafts from the same seed. Their proof says nothing about the saved incident, so it stays. */
  #unfinished(plan: IncidentPlan): Playable | undefined {
    const run = savedRunOf(this.#files, this.#progressPath, incidentId(plan));
    const incident = savedIncident(run?.incident)?.incident;
    return incident && { incident, isProved: run?.isUnproved !== true || !this.#canDraw(plan, incident) };
  }

  #canDraw(plan: IncidentPlan, saved: Draft): boolean {
    const catalogue = this.#catalogue();
    for (let attempt = 0; attempt < MAX_DRAWS; attempt++) {
      const draft = draftOf(catalogue, plan, attempt);
      if (draft && isSameDraft(draft, saved)) return true;
    }
    return false;
  }

  #draw(plan: IncidentPlan, onPreview: OnPreview): Promise<Playable> {
    const findOrSetUp = async (): Promise<Playable> => {
      const catalogue = this.#catalogue();
      const cached = await cachedIncident(catalogue, plan, this.#files);
      if (cached) return { ...cached, isProved: true };
      const onProgress = (draft: Draft, share: number) => onPreview(previewOfIncident(plan, draft), share);
      return { ...readyIncident(await setUpIncident(catalogue, plan, this.#files, onProgress)), isProved: false };
    };
    const id = incidentId(plan);
    if (this.#ahead?.id !== id) this.#ahead = { id, playable: findOrSetUp() };
    return this.#ahead.playable.catch((error) => {
      this.#ahead = undefined;
      throw error;
    });
  }

  /** Without a thread, or if that fails, the proof runs here, in pieces between which keys are read. */
  async #prove(late: LateProof, plan: IncidentPlan): Promise<void> {
    if (late.isBegun) return;
    late.isBegun = true;
    const files = this.#files;
    try {
      const catalogue = this.#catalogue();
      const made = readIncidentSnapshot(await files.snapshots?.make?.(incidentRecipe(catalogue, plan)));
      late.outcome = { drawn: made ?? readyIncident(await drawIncident(catalogue, plan, files)) };
    } catch (error) {
      late.outcome = { error };
    }
  }

  async #begin(
    { incident, world }: Playable,
    left: OpenedLesson | undefined,
    isProved: () => boolean,
  ): Promise<LessonPlay> {
    const options = { ...this.#shellOptions, replacements: without(TIME_TRAVEL) };
    class Play extends IncidentRun {
      override keep(): SavedRun {
        return isProved() ? super.keep() : { ...super.keep(), isUnproved: true };
      }
    }
    if (left) {
      const { inputsBefore, run } = left.lesson;
      return new Play(
        incident,
        enter(left.world, { ...options, earlier: { history: run.typed, inputsBefore } }),
        this.#files,
        run,
      );
    }
    return new Play(
      incident,
      enterOnDemand(world?.() ?? (await setUp(taskOfDraft(incident, this.#files), this.#files)).world, options),
      this.#files,
    );
  }
}

function isSameDraft(one: Draft, other: Draft): boolean {
  const textOf = ({ system, causes, changes }: Draft) => JSON.stringify([system, causes, changes]);
  return textOf(one) === textOf(other);
}
