/** The screen that the learner reads while a cluster is set up. */
import { Lines } from '../components/lines.tsx';
import { useTutor } from '../hooks/use-model.ts';
import { previewLines } from '../work/preview.ts';

export function PreviewScreen() {
  return (
    <Lines lines={useTutor(({ state, theme }) => (state.preview ? previewLines(state.preview, state, theme) : []))} />
  );
}
