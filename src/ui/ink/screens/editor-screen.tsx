/** The editor, with the task in view. */
import { Box } from 'ink';
import { Lines, Rows } from '../components/lines.tsx';
import { WorkHeader } from '../components/work.tsx';
import { useTutor } from '../hooks/use-model.ts';
import { drawDocument } from '../text-editor/draw-document.ts';
import { editorPanes } from '../work/editor-panes.ts';

export function EditorScreen() {
  const { lines, words } = useTutor((model) => {
    const { document, language } = model.state;
    const panes = editorPanes(model);
    return {
      ...panes,
      lines: document ? drawDocument(document, panes.width, panes.height, model.theme, language) : [],
    };
  });
  return (
    <>
      <Box flexDirection="column" paddingX={1}>
        <WorkHeader />
        <Rows rows={words} />
      </Box>
      <Lines lines={lines} />
    </>
  );
}
