/** The help and the glossary. */
import { Footer } from '../components/footer.tsx';
import { Header } from '../components/header.tsx';
import { Pane } from '../components/pane.tsx';
import { useTutor } from '../hooks/use-model.ts';
import { scrolled } from '../parts/pane.ts';
import { windowLines } from '../parts/window.ts';

export function WindowScreen() {
  const pane = useTutor((model) => {
    const { state, text, window = 'help' } = model;
    return scrolled(
      { title: text[window].title, width: state.width, height: state.height - 2, lines: windowLines(model) },
      state.windowTop,
    );
  });
  return (
    <>
      <Header title={pane.title} right="" />
      <Pane {...pane} isFocused />
      <Footer />
    </>
  );
}
