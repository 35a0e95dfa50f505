/** The help and the glossary. */
import { Footer } from '../components/footer.tsx';
import { Header } from '../components/header.tsx';
import { Pane } from '../components/pane.tsx';
import { useTutor } from '../hooks/use-model.ts';
import { scrolled } from '../pane.ts';
import { windowPane } from '../parts/window.ts';

export function WindowScreen() {
  const pane = useTutor((model) => scrolled(windowPane(model), model.state.windowTop));
  return (
    <>
      <Header title={pane.title} right="" />
      <Pane {...pane} isFocused />
      <Footer />
    </>
  );
}
