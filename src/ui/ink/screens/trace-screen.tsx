/** The messages between the components of the cluster, at the current scroll position. */
import { traceInSight } from '../../tutor/live-cluster/trace-scroll.ts';
import { Footer } from '../components/footer.tsx';
import { Header } from '../components/header.tsx';
import { Pane } from '../components/pane.tsx';
import { useModel } from '../hooks/use-model.ts';
import { inside } from '../pane.ts';
import { composeTrace } from '../parts/trace.ts';

export function TraceScreen() {
  const { cluster, state, text, theme } = useModel();
  const size = { width: state.width, height: state.height - 2 };
  const room = inside(size.width, size.height);
  const { rows, below } = traceInSight(cluster, state.trace, room.height);
  const lines = composeTrace(rows, room.width, room.height, theme, text, state.trace !== undefined);
  return (
    <>
      <Header title={text.places.trace} />
      <Pane {...size} title={text.panes.trace} remark={below > 0 ? `↓ ${below}` : ''} isFocused lines={lines} />
      <Footer />
    </>
  );
}
