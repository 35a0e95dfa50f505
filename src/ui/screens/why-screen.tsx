/** The `why` screen: explains each symptom by its causes. */

import { formatTime } from '../../tutor/format-time.ts';
import { firstAround, toWidth, wrap } from '../../tutor/line.ts';
import type { WhyLineView } from '../../tutor/view.ts';
import { Footer } from '../components/footer.tsx';
import { Header } from '../components/header.tsx';
import { Pane } from '../components/pane.tsx';
import { useScene } from '../hooks/use-scene.ts';
import { inside } from '../parts/pane.ts';
import type { Scene } from '../scene.ts';

export function WhyScreen() {
  const scene = useScene();
  const { state, text } = scene;
  const [width, height] = [state.width, state.height - 2];
  const { name, lines, row } = state.why;
  const room = inside(width, height);
  const sentences = lines.map((line, index) => sentenceLines(line, index === row, room.width, scene));
  const marked = sentences.slice(0, row).flat().length;
  const all = lines.length === 0 ? [text.why.allWell] : sentences.flat();
  return (
    <>
      <Header title={text.places.why} />
      <Pane
        title={text.time.why.title(name === '' ? text.time.why.all : name)}
        width={width}
        height={height}
        isFocused
        lines={all.slice(firstAround(marked, all.length, room.height))}
      />
      <Footer />
    </>
  );
}

function sentenceLines(line: WhyLineView, isMarked: boolean, width: number, { theme, text }: Scene): string[] {
  const { depth, atUs, isRoot } = line;
  const before = `${isMarked ? '❯' : ' '} ${'  '.repeat(depth)}${depth === 0 ? '' : '← '}`;
  const time = atUs === undefined ? '' : `${formatTime(atUs, false)} `;
  const end = isRoot ? `  (${text.why.root})` : '';
  const rows = wrap(`${time}${line.text}${end}`, Math.max(20, width - before.length));
  const style = isRoot ? 'accent' : depth === 0 ? 'bold' : undefined;
  return rows.map((row, index) => {
    const painted = style === undefined ? row : theme.paint(style, row);
    return toWidth(`${index === 0 ? before : ' '.repeat(before.length)}${painted}`, width);
  });
}
