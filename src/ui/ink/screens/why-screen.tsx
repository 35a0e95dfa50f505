/** The `why` screen: explains each symptom by its causes. */

import { firstAround, toWidth } from '../../words/line.ts';
import { Framed, ScreenPane } from '../components/framed.tsx';
import { useModel } from '../hooks/use-model.ts';
import { screenRoom } from '../pane.ts';
import { whyLines } from '../parts/why.ts';

export function WhyScreen() {
  const model = useModel();
  const { state, text, theme } = model;
  const { name, row, isTrying } = state.why;
  const room = screenRoom(state);
  const sentences = whyLines(model, room.width);
  const marked = sentences.slice(0, row).flat().length;
  const all = sentences.flat();
  const status = isTrying ? [theme.paint('dim', toWidth(`  ${text.time.why.trying}`, room.width))] : [];
  const rows = room.height - status.length;
  const first = firstAround(marked, all.length, rows);
  return (
    <Framed title={text.places.why}>
      <ScreenPane
        title={text.time.why.title(name === '' ? text.time.why.all : name)}
        lines={[...all.slice(first, first + rows), ...status]}
      />
    </Framed>
  );
}
