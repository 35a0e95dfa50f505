/** Prints each note on a lesson once, and takes back those whose cause is gone. */

import type { Channel } from '../../../core/channel.ts';
import { nameOf } from '../../../core/tutor-words.ts';
import { glossaryWords } from '../../../prompt/glossary-words.ts';
import { markStep, type Note } from '../../../prompt/shell/scrollback.ts';
import type { ShellPane } from '../../../prompt/shell/shell-pane.ts';
import type { LessonModel } from '../step.ts';
import { termsToExplain } from '../step-markdown.ts';
import type { NoteHost } from './note-host.ts';
import { changesNote, type LessonNote, notesOn } from './notes.ts';

/** The id of the remark on underlined terms, among the things that the learner has been told. */
const underlining = 'underlinedTerms';

/** Whether the medium shows the recent changes as a page of the text, and underlines new terms. */
interface Medium {
  readonly hasPageOfChanges?: boolean;
  readonly underlinesTerms?: boolean;
}

export class LessonAnnouncer {
  readonly #tutor: Channel<LessonModel>;
  readonly #host: NoteHost;
  readonly #medium: Medium;
  /** The notes that each shell has printed, by their keys. */
  readonly #announcedIn = new WeakMap<ShellPane, Map<string, Pick<LessonNote, 'isTakenBack'>>>();
  /** The step at which each shell was opened, such as after a reload. */
  readonly #firstStepIn = new WeakMap<ShellPane, number>();
  #hasExplainedUnderlining = false;

  constructor(tutor: Channel<LessonModel>, host: NoteHost, medium: Medium) {
    this.#tutor = tutor;
    this.#host = host;
    this.#medium = medium;
  }

  /** Call whenever the lesson has changed. @param isNewStep  its text is not read yet, so no note may put its picture away */
  announce(isNewStep: boolean): void {
    const [run, shell, { longOutput }] = [this.#host.run(), this.#host.shell(), this.#host];
    const { lesson, policy, state } = this.#tutor.model();
    const { language } = state;
    if (shell && isNewStep) markStep(shell.terminal.scrollback);
    if (!run || !shell || !lesson || !policy.hasNotes) return;
    const announced = this.#announcedIn.get(shell) ?? new Map<string, Pick<LessonNote, 'isTakenBack'>>();
    this.#announcedIn.set(shell, announced);
    const firstStep = this.#firstStepIn.get(shell) ?? lesson.stepIndex;
    this.#firstStepIn.set(shell, firstStep);
    // The last page has all verdicts, also those that the learner has read in an earlier visit.
    const verdicts = lesson.verdicts.filter(({ shownAt = firstStep }) => shownAt >= firstStep);
    const printsChanges = lesson.changeLog.length > 0 && !this.#medium.hasPageOfChanges;
    const notes = [
      ...(printsChanges ? [changesNote(lesson.changeLog, language)] : []),
      ...notesOn({ ...lesson, verdicts }, language),
    ];
    const keys = new Set(notes.map(({ key }) => key));
    for (const [key, { isTakenBack }] of announced) {
      if (keys.has(key) || !isTakenBack) continue;
      shell.takeBack(key);
      announced.delete(key);
    }
    const news = notes.filter((note) => !announced.has(note.key) && announced.set(note.key, note));
    shell.tell(...news);
    const ofMode = run.extension?.takeNotes?.(language) ?? [];
    // A project's report on a line grows while its trials run.
    for (const note of ofMode) shell.tell({ ...note, continues: true });
    if (isNewStep && news.length + ofMode.length === 0) this.#explainUnderlining(shell);
    const hasSpoken = news.length + ofMode.length > 0 && !isNewStep;
    // The picture is the reward for a task that has just been done.
    if (hasSpoken && lesson.kind === 'do' && lesson.isStepDone) longOutput.showPicture();
    else if (hasSpoken) longOutput.makeRoom();
  }

  /** Prints a note that the learner has asked for. `announce` does not repeat it. */
  reply(note: Note): void {
    const shell = this.#host.shell();
    if (shell) this.#announcedIn.get(shell)?.set(note.key ?? '', {});
    this.#host.longOutput.reply(note);
  }

  #explainUnderlining(shell: ShellPane): void {
    const [{ language }, progress] = [this.#tutor.state, this.#host.progress()];
    if (!this.#medium.underlinesTerms || this.#hasExplainedUnderlining) return;
    const [term] = termsToExplain(this.#tutor.model());
    if (term === undefined || progress.explained().includes(underlining)) return;
    const glossary = glossaryWords[language];
    const example = `${nameOf('word', language)} ${glossary.nameOf(term)}`;
    shell.tell({ tone: 'info', markdown: glossary.underlined(example) });
    this.#hasExplainedUnderlining = true;
    progress.keepExplained(underlining);
  }
}
