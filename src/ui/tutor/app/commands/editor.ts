/** The tutor's own editor, which a shell command opens and waits for. */
import type { SaveEdited } from '../../../../platform/edit.ts';
import { afterSaving, openDocument } from '../../prompt/text-editor/document.ts';
import type { Editors } from '../../prompt/text-editor/editors.ts';
import type { Tutor } from '../tutor.ts';

export function editorCommands(tutor: Tutor) {
  let open: { readonly save: SaveEdited; readonly onClosed: (text: string | undefined) => void } | undefined;
  const { editors } = tutor.options;
  if (editors) editors.onSave = () => keepCluster(tutor);
  if (editors) editors.allowed = () => allowedEditors(tutor);
  if (editors && tutor.view.hasEditor)
    editors.inside = (text, path, _asked, save) =>
      new Promise((onClosed) => {
        open = { save, onClosed };
        const document = openDocument(text, path);
        tutor.send({ type: 'document.changed', document: tutor.coach?.adviseOn(document) ?? document });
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

function allowedEditors({ talk }: Tutor): ReturnType<Editors['allowed']> {
  const now = talk?.getSnapshot();
  if (now?.hasTag('offstage')) return 'none';
  return now?.hasTag('acting') ? 'inside' : 'any';
}

/** The edited file is part of the cluster, which is otherwise not saved while a command runs. */
function keepCluster(tutor: Tutor): void {
  const { run } = tutor;
  if (run) tutor.options.lessons.keep();
  else if (tutor.model().screen === 'exam') tutor.options.exams?.keep();
  else if (tutor.model().screen === 'sandbox') tutor.sandbox.save();
  if (run?.saveProblem) tutor.say(tutor.text().save.problem(run.saveProblem));
}
