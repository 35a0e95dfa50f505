/** The first screen, and the lists of lessons. */
import { Box } from 'ink';
import { Footer } from '../components/footer.tsx';
import { Header } from '../components/header.tsx';
import { Lines } from '../components/lines.tsx';
import { Pane } from '../components/pane.tsx';
import { useTutor } from '../hooks/use-scene.ts';
import { homeLayout, welcomeLines } from '../parts/home.ts';
import { withOutlook } from '../parts/lesson-list.ts';

export function WelcomeScreen() {
  return <Lines lines={useTutor(welcomeLines)} />;
}

export function ListScreen() {
  const { title, language, list, about, isBeside } = useTutor((scene) => {
    const layout = homeLayout(scene);
    return {
      ...layout,
      list: withOutlook(layout.list, scene),
      title: scene.theme.paint('dim', scene.text.tagline),
      language: scene.state.language.toUpperCase(),
    };
  });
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
