/** Prints each note on a lesson once, and takes back those whose cause is gone. */
import { cureNote, isTakenBack, notesOn } from './notes.ts';
import type { ShellPane } from './shell/shell-pane.ts';
import type { Tutor } from './tutor.ts';

/** @returns a function to call whenever the lesson has changed */
export function createLessonAnnouncer(tutor: Tutor): () => void {
  const announcedIn = new WeakMap<ShellPane, Set<string>>();
  return () => {
    const { run, shell } = tutor;
    const { lesson, policy, text } = tutor.model();
    if (!run || !shell || !lesson || !policy.hasNotes) return;
    const announced = announcedIn.get(shell) ?? new Set();
    announcedIn.set(shell, announced);
    const notes = notesOn(lesson, text);
    const keys = new Set([...notes.map(({ key }) => key), ...(lesson.isSolved ? ['cure'] : [])]);
    for (const key of announced) {
      if (keys.has(key) || !isTakenBack(key)) continue;
      shell.takeBack(key);
      announced.delete(key);
    }
    for (const note of notes) {
      if (announced.has(note.key ?? '')) continue;
      announced.add(note.key ?? '');
      shell.tell(note);
    }
    if (!lesson.isSolved || announced.has('cure')) return;
    announced.add('cure');
    run
      .cure(tutor.state.language)
      .then((cure) => cure && announced.has('cure') && shell.tell(cureNote(cure, text)))
      .catch(tutor.options.onBug);
  };
}
