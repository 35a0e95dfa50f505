/** The screen of a lesson, the sandbox and an exam's task. */
import { Line, Rows } from '../components/lines.tsx';
import { useTutor } from '../hooks/use-model.ts';
import { workPanes } from '../work/panes.ts';

export function WorkScreen() {
  const { header, text, picture, output, pinned, prompt, footer } = useTutor(workPanes);
  return (
    <>
      <Line text={header.text} />
      <Rows rows={text} />
      <Rows rows={picture} />
      <Rows rows={output} />
      <Rows rows={pinned} />
      <Rows rows={prompt} />
      <Line text={footer.text} />
    </>
  );
}
