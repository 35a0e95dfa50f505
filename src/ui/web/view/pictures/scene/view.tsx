/** A scene's drawing, with what stands around it. */
import type { SceneBlock } from '../../../frame/picture-blocks.ts';
import { Control } from '../../parts/controls.tsx';
import { DrawingView } from '../drawing.tsx';
import { TrialHeading } from '../trial-heading.tsx';
import { Notes } from './notes.tsx';

export function SceneView({ block }: { readonly block: SceneBlock }) {
  const { description, drawing, heading, link, notes } = block;
  return (
    <div className="sc-scene" role="group" aria-label={description}>
      <TrialHeading heading={heading} />
      {drawing && <DrawingView drawing={drawing} />}
      <div className="sc-foot">
        {link && (
          <Control className="sc-link" action={link.action}>
            {link.label}
          </Control>
        )}
        <Notes className="sc-apart" notes={notes} />
      </div>
    </div>
  );
}
