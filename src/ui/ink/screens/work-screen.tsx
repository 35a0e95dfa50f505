/** The screen of a lesson, the sandbox, a talk and an exam's task. */
import { Line, Lines, Rows } from '../components/lines.tsx';
import { useTutor } from '../hooks/use-scene.ts';
import { composeLastSlide } from '../parts/last-slide.ts';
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

/** Covers the lesson in a talk: a black screen, or a slide with a link. */
export function CoverScreen() {
  const lines = useTutor(({ state: { width, height, stage, message, sticky }, text, theme }) =>
    typeof stage.cover === 'object'
      ? [...composeLastSlide(stage.cover, width, height - 1, theme, text), message || sticky]
      : [sticky],
  );
  return <Lines lines={lines} />;
}
