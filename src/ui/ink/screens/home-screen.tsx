/** The first screen, and the lists behind it. */
import { Footer } from '../components/footer.tsx';
import { Lines, textsOf } from '../components/lines.tsx';
import { useTutor } from '../hooks/use-model.ts';
import { listScreenRows } from '../parts/list.ts';
import { welcomeLines } from '../parts/welcome.ts';

export function WelcomeScreen() {
  return <Lines lines={useTutor(welcomeLines)} />;
}

export function ListScreen() {
  return (
    <>
      <Lines lines={useTutor((model) => textsOf(listScreenRows(model)))} />
      <Footer />
    </>
  );
}
