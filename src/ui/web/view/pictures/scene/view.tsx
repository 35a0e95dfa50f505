/** Draws a scene in the form that fits its room. */
import { useRef } from 'react';
import { placesOf } from '../../../../pictures/scene/scene.ts';
import type { SceneBlock } from '../../../frame/picture-blocks.ts';
import { Control } from '../../parts/controls.tsx';
import { TrialHeading } from '../trial-heading.tsx';
import { MachineCards, PanoramaView } from './machines.tsx';
import { isSentence, Notes, notesApartFrom } from './notes.tsx';
import { PathView } from './path.tsx';
import { useLayout } from './use-layout.ts';
import { Headline } from './visitor.tsx';

export function SceneView({ block }: { readonly block: SceneBlock }) {
  const { description, drawing, heading, link, scene } = block;
  const box = useRef<HTMLDivElement>(null);
  const { form } = useLayout(box, block);
  const apart =
    scene.kind === 'machines' ? scene.notes.filter(isSentence) : notesApartFrom(scene.notes, placesOf(scene));
  return (
    <div ref={box} className="sc-scene" data-kind={scene.kind} role="group" aria-label={description}>
      <TrialHeading heading={heading} />
      {scene.kind === 'path' && (
        <div className="sc-paths">
          {scene.paths.map((path, index) => (
            <PathView key={index} form={form} notes={scene.notes} path={path} showsNodes={scene.showsNodes} />
          ))}
        </div>
      )}
      {scene.kind === 'machines' && scene.visitor && <Headline visitor={scene.visitor} />}
      {scene.kind === 'machines' && drawing && <PanoramaView drawing={drawing} scene={scene} />}
      {scene.kind === 'machines' && <MachineCards scene={scene} />}
      <div className="sc-foot">
        {link && (
          <Control className="sc-link" action={link.action}>
            {link.label}
          </Control>
        )}
        <Notes className="sc-apart" notes={apart} />
      </div>
    </div>
  );
}
