/** One try: the trials of some stages with the files as they were when it began, and how far it has come. */

import type { Project, Stage, StageResult, TryNews } from '../../../../../lessons/format/lesson/project.ts';
import { effortText, remarksOn } from '../../../../../lessons/projects/remarks.ts';
import { longWaitText, type WaitNews } from '../../../../../lessons/projects/start-wait.ts';
import type { SharedFiles } from '../../../../../platform/shared-folder.ts';
import { literal } from '../../../../words/markdown.ts';
import { otherResultsNote, remark, resultNote, successNote, type Telling } from '../notes.ts';

export class Try {
  readonly files: SharedFiles;
  /** In the project's order. The last is tried first. */
  readonly stages: readonly Stage[];
  /** Undefined once it has ended. */
  progress: Extract<TryNews, { kind: 'progress' }> | undefined;
  /** The trial stands still until the command connects. */
  isWaiting = false;
  /** The try stops at its first failure, so that the stage's explanation can follow that verdict. */
  readonly isBrief: boolean;
  readonly #project: Project;
  readonly #hasCommand: boolean;
  readonly #results: StageResult[] = [];
  readonly #stopping = new AbortController();

  constructor(project: Project, files: SharedFiles, stages: readonly Stage[], isBrief: boolean, hasCommand = false) {
    this.#hasCommand = hasCommand;
    this.#project = project;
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

  /** The trial that the picture shows and `look` opens: the first that has failed, or else that of the new stage. */
  get shown(): StageResult | undefined {
    return this.failure ?? this.#results[0];
  }

  get hasVerdict(): boolean {
    return this.#results.length > 0;
  }

  get hasPassed(): boolean {
    return this.#results.length === this.stages.length && !this.failure;
  }

  /** @returns the notes for the learner */
  take(news: TryNews): Telling[] {
    if (news.kind === 'progress') this.progress = news;
    if (news.kind !== 'result') return [];
    const [{ result }, { failure }] = [news, this];
    const isShown = !failure && (!result.ok || !this.hasVerdict);
    const remarks = remarksOn(result, this.#results).map((text) => remark((_, language) => literal(text[language])));
    // The other clusters cannot be looked at, so they are not kept.
    this.#results.push(isShown ? result : { ...result, world: undefined });
    if (failure) return this.#notesAfter(failure);
    const stage = this.stages.find(({ id }) => id === result.id);
    // Without the real component's figures, an earlier stage takes one row, so that all fit below the picture.
    const reference = isShown ? stage?.reference : undefined;
    const effort = stage && effortText(this.#project, { ...stage, reference }, result);
    const success = this.hasPassed ? this.#results[0]?.success : undefined;
    const offersLook = !result.ok && result.world && !this.isBrief;
    return [
      resultNote(this.stages, result, effort),
      ...remarks,
      ...(offersLook ? [remark((words) => (this.#hasCommand ? words.canDebug : words.canLook))] : []),
      ...(success ? [successNote(success)] : []),
    ];
  }

  /** @returns the notes for the learner */
  takeWait(news: WaitNews): Telling[] {
    this.isWaiting = news.kind !== 'ended';
    if (news.kind !== 'long') return [];
    return [remark((_, language) => longWaitText(news.wait)[language].split('\n').map(literal).join('\n'))];
  }

  end(): void {
    this.#stopping.abort();
    this.progress = undefined;
  }

  /** The results after a failure share one note, so that they do not push it off the screen. */
  #notesAfter(failure: StageResult): Telling[] {
    const later = this.#results.slice(this.#results.indexOf(failure) + 1);
    return this.#results.length === this.stages.length ? [otherResultsNote(this.stages, later)] : [];
  }
}
