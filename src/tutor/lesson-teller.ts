/** Prints each note on a lesson once, and takes back those whose cause is gone. */
import { cureNote, isTakenBack, notesOn } from './notes.ts';
import type { Session } from './session.ts';
import type { ShellPane } from './shell/shell-pane.ts';

/** @returns a function to call whenever the lesson has changed */
export function createLessonTeller(session: Session): () => void {
  const saidIn = new WeakMap<ShellPane, Set<string>>();
  return () => {
    const { run, shell } = session;
    const { lesson, screen, text } = session.scene();
    // An audience hears these things from the speaker.
    if (!run || !shell || !lesson || screen === 'talk') return;
    const said = saidIn.get(shell) ?? new Set();
    saidIn.set(shell, said);
    const notes = notesOn(lesson, text);
    const keys = new Set([...notes.map(({ key }) => key), ...(lesson.isSolved ? ['cure'] : [])]);
    for (const key of said) {
      if (keys.has(key) || !isTakenBack(key)) continue;
      shell.takeBack(key);
      said.delete(key);
    }
    for (const note of notes) {
      if (said.has(note.key ?? '')) continue;
      said.add(note.key ?? '');
      shell.tell(note);
    }
    if (!lesson.isSolved || said.has('cure')) return;
    said.add('cure');
    run
      .cure(session.state.language)
      .then((cure) => cure && said.has('cure') && shell.tell(cureNote(cure, text)))
      .catch(session.options.onBug);
  };
}
