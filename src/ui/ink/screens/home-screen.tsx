/** The first screen, and the lists behind it. */
import { Footer } from '../components/framed.tsx';
import { Lines, Rows } from '../components/lines.tsx';
import { useModel, useTutor } from '../hooks/use-model.ts';
import { listScreenRows } from '../parts/list.ts';
import { welcomeLines } from '../parts/welcome.ts';

export function WelcomeScreen() {
  return <Lines lines={useTutor(welcomeLines)} />;
}

/** The rows are laid out for a frame and not for each event, so that keys which arrive together cause one search. */
export function ListScreen() {
  return (
    <>
      <Rows rows={listScreenRows(useModel())} />
      <Footer />
    </>
  );
}
