/** The tutor's own editor, which a shell command opens and waits for. */

import type { SaveEdited } from '../../../../platform/edit.ts';
import type { Coach } from '../../modes/lesson/notes/coach.ts';
import type { LessonRun } from '../../modes/lesson/open/open-lesson.ts';
import type { Sandbox } from '../../modes/sandbox/sandbox.ts';
import type { TalkActor } from '../../modes/talk/talk.machine.ts';
import { afterSaving, openDocument } from '../../prompt/text-editor/document.ts';
import type { Editors } from '../../prompt/text-editor/editors.ts';
import type { TutorOptions } from '../options.ts';
import type { AppChannel } from '../views/view-model.ts';

interface EditorParts {
  readonly options: () => TutorOptions;
  readonly sandbox: Sandbox;
  readonly run: () => LessonRun | undefined;
  /** The medium can show the tutor's own editor. */
  readonly hasEditor: boolean;
  readonly talk: () => TalkActor | undefined;
  readonly coach: () => Coach | undefined;
}

export function editorCommands(tutor: AppChannel, parts: EditorParts) {
  const { coach, hasEditor, talk } = parts;
  const { editors } = parts.options();
  let open: { readonly save: SaveEdited; readonly onClosed: (text: string | undefined) => void } | undefined;
  if (editors) editors.onSave = () => keepCluster(tutor, parts);
  if (editors) editors.allowed = () => allowedEditors(talk());
  if (editors && hasEditor)
    editors.inside = (text, path, _asked, save) =>
      new Promise((onClosed) => {
        open = { save, onClosed };
        const document = openDocument(text, path);
        tutor.send({ type: 'document.changed', document: coach()?.adviseOn(document) ?? document });
        tutor.send({ type: 'window.closed' });
        tutor.send({ type: 'overlay.opened', overlay: 'editor' });
      });
  return {
    saveDocument() {
      const { document } = tutor.state;
      if (open && document?.saving)
        tutor.send({ type: 'document.changed', document: afterSaving(document, open.save(document.saving.file)) });
    },
    endEditing: () => open?.onClosed(tutor.state.document?.closed?.text),
  };
}

function allowedEditors(talk: TalkActor | undefined): ReturnType<Editors['allowed']> {
  const now = talk?.getSnapshot();
  if (now?.hasTag('offstage')) return 'none';
  return now?.hasTag('acting') ? 'inside' : 'any';
}

/** The edited file is part of the cluster, which is otherwise not saved while a command runs. */
function keepCluster(tutor: AppChannel, { options, run, sandbox }: EditorParts): void {
  const { screen, text } = tutor.model();
  if (run()) options().lessons.keep();
  else if (screen === 'exam') options().exams?.keep();
  else if (screen === 'sandbox') sandbox.keep();
  const problem = run()?.saveProblem;
  if (problem) tutor.say(text.save.problem(problem));
}
