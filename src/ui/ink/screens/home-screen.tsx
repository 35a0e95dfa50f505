/** The first screen, and the lists of lessons. */
import { Box } from 'ink';
import { Footer } from '../components/footer.tsx';
import { Header } from '../components/header.tsx';
import { Lines } from '../components/lines.tsx';
import { Pane } from '../components/pane.tsx';
import { useTutor } from '../hooks/use-model.ts';
import { homeLayout } from '../parts/home.ts';
import { welcomeLines } from '../parts/welcome.ts';

export function WelcomeScreen() {
  return <Lines lines={useTutor(welcomeLines)} />;
}

export function ListScreen() {
  const { title, language, list, about, isBeside } = useTutor((model) => ({
    ...homeLayout(model),
    title: model.theme.paint('dim', model.text.tagline),
    language: model.state.language.toUpperCase(),
  }));
  return (
    <>
      <Header title={title} right={language} />
      <Box flexDirection={isBeside ? 'row' : 'column'}>
        <Pane {...list} />
        {about && <Pane {...about} />}
      </Box>
      <Footer />
    </>
  );
}
