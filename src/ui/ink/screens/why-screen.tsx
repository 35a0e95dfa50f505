/** The `why` screen: explains each symptom by its causes. */
import { firstAround, toWidth } from '../../words/line.ts';
import { Footer } from '../components/footer.tsx';
import { Header } from '../components/header.tsx';
import { Pane } from '../components/pane.tsx';
import { useModel } from '../hooks/use-model.ts';
import { inside } from '../pane.ts';
import { whyLines } from '../parts/why.ts';

export function WhyScreen() {
  const model = useModel();
  const { state, text, theme } = model;
  const [width, height] = [state.width, state.height - 2];
  const { name, row, isTrying } = state.why;
  const room = inside(width, height);
  const sentences = whyLines(model, room.width);
  const marked = sentences.slice(0, row).flat().length;
  const all = sentences.flat();
  const status = isTrying ? [theme.paint('dim', toWidth(`  ${text.time.why.trying}`, room.width))] : [];
  const rows = room.height - status.length;
  const first = firstAround(marked, all.length, rows);
  return (
    <>
      <Header title={text.places.why} />
      <Pane
        title={text.time.why.title(name === '' ? text.time.why.all : name)}
        width={width}
        height={height}
        isFocused
        lines={[...all.slice(first, first + rows), ...status]}
      />
      <Footer />
    </>
  );
}
