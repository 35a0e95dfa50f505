/** The screen of a lesson, the sandbox and an exam's task. Each part selects its own content, so a typed letter draws only the prompt again. */
import { Box } from 'ink';
import { Band, Output, Prompt, ToDo, WorkHeader } from '../components/work.tsx';
import { useTutor } from '../hooks/use-model.ts';
import { edgeOf } from '../work/output-pane.ts';
import { workLayout } from '../work/work-layout.ts';

export function WorkScreen() {
  const layout = useTutor(workLayout);
  return (
    <Box flexDirection="column" paddingX={1}>
      <WorkHeader isZoomed={layout.isZoomed} />
      {layout.band > 0 && <Band {...layout} />}
      <Output height={layout.output} {...edgeOf(layout)} />
      <ToDo height={layout.toDo} isBrief={layout.isBrief} />
      <Prompt height={layout.prompt} />
    </Box>
  );
}
