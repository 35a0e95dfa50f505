/** The messages between the components of the cluster, at the current scroll position. */
import { useLayoutEffect } from 'react';
import { traceInSight } from '../../tutor/cluster/trace-scroll.ts';
import { useScene } from '../hooks/use-scene.ts';
import { inside, type PaneFrame } from '../parts/pane.ts';
import { composeTrace } from '../parts/trace.ts';
import { Pane } from './pane.tsx';

export function TracePane(frame: PaneFrame) {
  const { cluster, state, text, theme } = useScene();
  const { scroll } = state;
  const room = inside(frame.width, frame.height);
  const { rows, below } = traceInSight(cluster, scroll.trace, room.height);
  // Scroll keys need the number of visible rows.
  useLayoutEffect(() => {
    scroll.drawn.traceRows = room.height;
  });
  const lines = composeTrace(rows, room.width, room.height, theme, text);
  return <Pane {...frame} remark={below > 0 ? `↓ ${below}` : ''} lines={lines} />;
}
