/** The help: all keys. They can be filtered, and Enter runs the selected one. */

import { firstAround } from '../../tutor/line.ts';
import { Footer } from '../components/footer.tsx';
import { Header } from '../components/header.tsx';
import { Pane } from '../components/pane.tsx';
import { useScene } from '../hooks/use-scene.ts';
import { helpLines } from '../parts/help.ts';
import { inside } from '../parts/pane.ts';

export function HelpScreen() {
  const scene = useScene();
  const { state, text } = scene;
  const [width, height] = [state.width, state.height - 2];
  const room = inside(width, height);
  const { lines, markedLine } = helpLines(scene, room.width);
  const first = firstAround(markedLine, lines.length, room.height);
  const below = lines.length - first - room.height;
  return (
    <>
      <Header title={text.help.title} right={text.help.how} />
      <Pane
        title={text.help.title}
        remark={below > 0 ? `↓ ${below}` : ''}
        width={width}
        height={height}
        isFocused
        lines={lines.slice(first)}
      />
      <Footer />
    </>
  );
}
