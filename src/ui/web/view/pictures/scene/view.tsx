/** A scene's drawing, laid out for the room that the style sheets give it. */
import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { ClusterScene } from '../../../../pictures/scene/cluster-scene.ts';
import { drawByNode } from '../../../drawing/by-node/draw-by-node.ts';
import { drawByOwner } from '../../../drawing/by-owner/draw-by-owner.ts';
import type { Size } from '../../../frame/drawing.ts';
import type { SceneBlock } from '../../../frame/picture-blocks.ts';
import { Control } from '../../parts/controls.tsx';
import { DrawingView } from '../drawing.tsx';
import { TrialHeading } from '../trial-heading.tsx';
import { Notes } from './notes.tsx';

/** The light of a pod and the button on its corner reach beyond their shapes. */
const margin = 6;

export function SceneView({ block }: { readonly block: SceneBlock }) {
  const { heading, link, scene } = block;
  if (scene.kind === 'empty') return <Notes notes={scene.notes} />;
  return (
    <div className="sc-scene">
      <TrialHeading heading={heading} />
      <FittedScene block={block} scene={scene} />
      {link && (
        <Control className="sc-link" action={link.action}>
          {link.label}
        </Control>
      )}
    </div>
  );
}

function FittedScene({ block, scene }: { readonly block: SceneBlock; readonly scene: ClusterScene }) {
  const box = useRef<HTMLDivElement>(null);
  const [size, setSize] = useState<Size>();
  useLayoutEffect(() => {
    const element = box.current;
    if (!element) return;
    // The outer size does not change when a scroll bar appears.
    const measure = () =>
      setSize({ width: element.offsetWidth - 2 * margin, height: element.offsetHeight - 2 * margin });
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element, { box: 'border-box' });
    return () => observer.disconnect();
  }, []);
  const drawing = useMemo(() => {
    if (!size || size.width <= 0) return undefined;
    const room = { ...block.room, ...size };
    const drawn = scene.kind === 'byOwner' ? drawByOwner(scene, room) : drawByNode(scene, room);
    return { ...drawn, description: block.description };
  }, [block, scene, size]);
  return (
    <div ref={box} className="sc-room">
      {drawing && <DrawingView drawing={drawing} />}
    </div>
  );
}
