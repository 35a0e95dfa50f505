/** The messages between the components of the cluster, at the current scroll position. */

import { traceInSight } from '../../tutor/live-cluster/trace-scroll.ts';
import { Framed, ScreenPane } from '../components/framed.tsx';
import { useModel } from '../hooks/use-model.ts';
import { screenRoom } from '../pane.ts';
import { composeTrace } from '../parts/trace.ts';

export function TraceScreen() {
  const model = useModel();
  const { cluster, state, text } = model;
  const room = screenRoom(state);
  const { rows, below } = traceInSight(cluster, state.trace, room.height);
  const lines = composeTrace(rows, room, model, state.trace !== undefined);
  return (
    <Framed title={text.places.trace}>
      <ScreenPane title={text.panes.trace} remark={below > 0 ? `↓ ${below}` : ''} lines={lines} />
    </Framed>
  );
}
