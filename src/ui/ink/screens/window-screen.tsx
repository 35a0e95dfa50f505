/** The help and the glossary. */
import { Framed, ScreenPane } from '../components/framed.tsx';
import { useTutor } from '../hooks/use-model.ts';
import { scrolled } from '../pane.ts';
import { windowPane } from '../parts/window.ts';

export function WindowScreen() {
  const pane = useTutor((model) => scrolled(windowPane(model), model.state.windowTop));
  return (
    <Framed title={pane.title} right="">
      <ScreenPane {...pane} />
    </Framed>
  );
}
