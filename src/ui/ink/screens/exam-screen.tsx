/** The page before a practice exam, and its result. */

import { Box } from 'ink';
import { Framed } from '../components/framed.tsx';
import { Line } from '../components/lines.tsx';
import { Pane } from '../components/pane.tsx';
import { useTutor } from '../hooks/use-model.ts';
import { examPanes } from '../parts/exam/exam.ts';

export function ExamPageScreen() {
  const { title, right, strip, list, page } = useTutor(examPanes);
  return (
    <Framed title={title} right={right}>
      {strip !== undefined && <Line text={strip} />}
      <Box>
        {list && <Pane {...list} />}
        <Pane {...page} isFocused />
      </Box>
    </Framed>
  );
}
