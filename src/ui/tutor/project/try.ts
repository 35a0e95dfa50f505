/** One try: the trials of some stages with the files as they were when it began, and how far it has come. */
import type { Stage, StageResult, TryNews } from '../../../lessons/projects/project.ts';
import type { SharedFiles } from '../../../platform/shared-folder.ts';
import { remark, resultNote, successNote, type Telling } from './notes.ts';

export class Try {
  readonly files: SharedFiles;
  /** In the project's order. The last is tried first. */
  readonly stages: readonly Stage[];
  /** Undefined once it has ended. */
  progress: Extract<TryNews, { kind: 'progress' }> | undefined;
  /** The try stops at its first failure, so that the stage's explanation can follow that verdict. */
  readonly isBrief: boolean;
  readonly #results: StageResult[] = [];
  readonly #stopping = new AbortController();

  constructor(files: SharedFiles, stages: readonly Stage[], isBrief: boolean) {
    this.isBrief = isBrief;
    this.files = files;
    this.stages = stages;
    this.progress = { kind: 'progress', id: stages.at(-1)?.id ?? '', doing: { en: '', es: '' } };
  }

  get signal(): AbortSignal {
    return this.#stopping.signal;
  }

  /** The ids of the stages: the new one, then the earlier ones. */
  get order(): string[] {
    return [...this.stages.slice(-1), ...this.stages.slice(0, -1)].map(({ id }) => id);
  }

  get failure(): StageResult | undefined {
    return this.#results.find(({ ok }) => !ok);
  }

  get hasVerdict(): boolean {
    return this.#results.length > 0;
  }

  get hasPassed(): boolean {
    return this.#results.length === this.stages.length && !this.failure;
  }

  /** @returns the notes for the learner */
  take(news: TryNews): Telling[] {
    if (this.signal.aborted || news.kind === 'cluster') return [];
    if (news.kind === 'progress') {
      this.progress = news;
      return [];
    }
    const { result } = news;
    const isRepeated = this.#results.some(({ detail }) => detail.en === result.detail.en);
    const isFirstFailure = !result.ok && !this.failure;
    // Only the first failure can be looked at, so the other clusters are not kept.
    this.#results.push(isFirstFailure ? result : { ...result, world: undefined });
    const offer = isFirstFailure && result.world && !this.isBrief ? [remark((words) => words.canLook)] : [];
    const success = this.hasPassed ? this.#results[0]?.success : undefined;
    return [resultNote(this.stages, result, isRepeated), ...offer, ...(success ? [successNote(success)] : [])];
  }

  end(): void {
    this.#stopping.abort();
    this.progress = undefined;
  }
}
