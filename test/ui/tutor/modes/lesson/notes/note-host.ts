/** The parts of a stub of the tutor that the coach and the automatic play use. */
import type { Tutor } from '../../../../../../src/ui/tutor/app/tutor.ts';
import type { NoteHost } from '../../../../../../src/ui/tutor/modes/lesson/notes/note-host.ts';

export const noteHostOf = (tutor: Tutor): NoteHost => ({
  shell: () => tutor.shell,
  run: () => tutor.run,
  longOutput: tutor.longOutput,
  progress: () => Object.assign({ explained: () => [], keepExplained() {} }, tutor.options.lessons),
});
