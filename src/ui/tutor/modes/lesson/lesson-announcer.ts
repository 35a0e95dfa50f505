/** Prints each note on a lesson once, and takes back those whose cause is gone. */

import type { Tutor } from '../../app/tutor.ts';
import { nameOf } from '../../core/tutor-words.ts';
import type { Note } from '../../prompt/shell/scrollback.ts';
import type { ShellPane } from '../../prompt/shell/shell-pane.ts';
import { changesNote, isTakenBack, notesOn, recheckNote } from './notes.ts';
import { termsToExplain } from './step-markdown.ts';

/** The id of the remark on underlined terms, among the things that the learner has been told. */
const underlining = 'underlinedTerms';

export class LessonAnnouncer {
  readonly #tutor: Tutor;
  readonly #announcedIn = new WeakMap<ShellPane, Set<string>>();
  /** The step at which each shell was opened, such as after a reload. */
  readonly #firstStepIn = new WeakMap<ShellPane, number>();
  #hasExplainedUnderlining = false;

  constructor(tutor: Tutor) {
    this.#tutor = tutor;
  }

  /** Call whenever the lesson has changed. @param isNewStep  its text is not read yet, so no note may fold it away */
  announce(isNewStep: boolean): void {
    const tutor = this.#tutor;
    const { run, shell } = tutor;
    const { lesson, policy, text } = tutor.model();
    if (!run || !shell || !lesson || !policy.hasNotes) return;
    const announced = this.#announcedIn.get(shell) ?? new Set();
    this.#announcedIn.set(shell, announced);
    const firstStep = this.#firstStepIn.get(shell) ?? lesson.stepIndex;
    this.#firstStepIn.set(shell, firstStep);
    // The last page has all verdicts, also those that the learner has read in an earlier visit.
    const verdicts = lesson.verdicts.filter(({ shownAt = firstStep }) => shownAt >= firstStep);
    const printsChanges = lesson.changeLog.length > 0 && !tutor.view.hasPageOfChanges;
    const notes = [
      ...(printsChanges ? [changesNote(lesson.changeLog, text.language)] : []),
      ...notesOn({ ...lesson, verdicts }, text),
    ];
    const keys = new Set([...notes.map(({ key }) => key), ...(lesson.isSolved ? ['recheck'] : [])]);
    for (const key of announced) {
      if (keys.has(key) || !isTakenBack(key)) continue;
      shell.takeBack(key);
      announced.delete(key);
    }
    if (isNewStep) this.#explainUnderlining(shell);
    const news = notes.filter(({ key = '' }) => !announced.has(key) && announced.add(key));
    for (const note of news) shell.tell(note);
    if (news.length > 0 && !isNewStep) tutor.folding.makeRoomFor(news);
    const ofProject = run.extension?.takeNotes?.(tutor.state.language) ?? [];
    for (const note of ofProject) if (!note.repeatsText || tutor.folding.hidesText()) shell.tell(note);
    if (ofProject.length > 0 && !isNewStep) tutor.folding.makeRoomForLastCommand();
    if (ofProject.some(({ repeatsText }) => repeatsText)) this.#keepVerdictInSight(shell);
    if (!lesson.isSolved || lesson.mode.policy.grading === 'onTry' || announced.has('recheck')) return;
    announced.add('recheck');
    run
      .recheck(tutor.state.language)
      .then((recheck) => recheck && announced.has('recheck') && shell.tell(recheckNote(recheck, text)))
      .catch(tutor.options.onBug);
  }

  /** Prints a note that the learner has asked for. `announce` does not repeat it. */
  reply(note: Note): void {
    const { folding, shell } = this.#tutor;
    if (shell) this.#announcedIn.get(shell)?.add(note.key ?? '');
    folding.reply(note);
  }

  /** An explanation that would push the beginning of a failure off the screen gives way to one line. */
  #keepVerdictInSight(shell: ShellPane): void {
    const tutor = this.#tutor;
    if (!tutor.view.overflow?.(tutor.model()).above) return;
    shell.takeBack('explanation');
    shell.tell({
      tone: 'hint',
      markdown: tutor.text().project.toExplanation(nameOf('goal', tutor.state.language)),
      repeatsText: true,
    });
    tutor.folding.makeRoomForLastCommand();
  }

  #explainUnderlining(shell: ShellPane): void {
    const { options, state, view } = this.#tutor;
    if (!view.underlinesTerms || this.#hasExplainedUnderlining) return;
    const [term] = termsToExplain(this.#tutor.model());
    if (term === undefined || options.lessons.explained?.().includes(underlining)) return;
    const { glossary } = this.#tutor.text();
    const example = `${nameOf('word', state.language)} ${glossary.nameOf(term)}`;
    shell.tell({ tone: 'info', markdown: glossary.underlined(example) });
    this.#hasExplainedUnderlining = true;
    options.lessons.keepExplained?.(underlining);
  }
}
