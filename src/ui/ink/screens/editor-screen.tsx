/** The editor, with the task in view. */
import { Line, Lines, Rows } from '../components/lines.tsx';
import { useTutor } from '../hooks/use-model.ts';
import { drawDocument } from '../text-editor/draw-document.ts';
import { editorPanes } from '../work/editor-panes.ts';
import { workHeader } from '../work/header.ts';

export function EditorScreen() {
  const { header, lines, task, text } = useTutor((model) => {
    const { document, language } = model.state;
    const panes = editorPanes(model);
    return {
      ...panes,
      header: workHeader(model),
      lines: document ? drawDocument(document, panes.width, panes.height, model.theme, language) : [],
    };
  });
  return (
    <>
      <Line text={header.text} />
      <Rows rows={text} />
      <Rows rows={task} />
      <Lines lines={lines} />
    </>
  );
}
