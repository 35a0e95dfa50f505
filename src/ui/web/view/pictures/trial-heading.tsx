/** The line above a picture that says that it shows a trial. */
import type { SceneBlock } from '../../frame/picture-blocks.ts';

export function TrialHeading({ heading }: Pick<SceneBlock, 'heading'>) {
  if (!heading) return null;
  return (
    <strong className="sc-trial" data-state={heading.state}>
      {heading.text}
    </strong>
  );
}
