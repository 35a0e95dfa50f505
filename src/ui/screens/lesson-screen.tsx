/** The lesson screen: text, cluster, trace and shell together, or one at a time on a small terminal. */
import { Box } from 'ink';
import { cells } from '../../tutor/line.ts';
import type { Scene } from '../../tutor/scene.ts';
import type { PaneId, UiState } from '../../tutor/state.ts';
import { Footer } from '../components/footer.tsx';
import { Header } from '../components/header.tsx';
import { LessonPane } from '../components/lesson-pane.tsx';
import { Line, Lines } from '../components/lines.tsx';
import { MapPane } from '../components/map-pane.tsx';
import { TerminalPane } from '../components/terminal-pane.tsx';
import { TracePane } from '../components/trace-pane.tsx';
import { useScene } from '../hooks/use-scene.ts';
import {
  hasOnePane,
  isReading,
  lessonTextWidth,
  lowerPane,
  openPanes,
  paneInUse,
  paneTitle,
  shellRows,
  widestStack,
} from '../lesson-layout.ts';
import { composeLastSlide } from '../parts/last-slide.ts';
import type { PaneSize } from '../parts/pane.ts';

/** Maximum line length for comfortable reading; above it, another pane is shown beside the text. */
const maxReadingWidth = 100;
const phoneWidth = 60;

export function LessonScreen() {
  const scene = useScene();
  const { lesson, state } = scene;
  if (lesson && state.isPresented && state.stage.cover) return <Cover />;
  const Panes = layoutFor(state);
  return (
    <>
      <Header title={titleOf(scene)} />
      <Panes width={state.width} height={state.height - 2} />
      <Footer />
    </>
  );
}

function titleOf({ lesson, state, text, theme }: Scene): string {
  if (!lesson) return text.home.sandbox;
  const { stepIndex, stepCount, title } = lesson;
  // On a phone the end of the title is cut off, so the step comes first.
  if (state.width < phoneWidth) return `${theme.paint('dim', `${stepIndex + 1}/${stepCount}`)} ${title}`;
  return `${title} ${theme.paint('dim', text.lesson.step(stepIndex + 1, stepCount))}`;
}

function layoutFor(state: UiState) {
  if (hasOnePane(state)) return OnePane;
  if (state.isLarge) return LargePanes;
  return state.width >= widestStack ? ColumnOfText : StackOfPanes;
}

/** Covers the lesson in a presentation: a black screen, or the last slide. */
function Cover() {
  const { state, text, theme } = useScene();
  const { width, height, stage, message } = state;
  if (!stage.cover || stage.cover === 'black') return null;
  return <Lines lines={[...composeLastSlide(stage.cover, width, height - 1, theme, text), message]} />;
}

/** The pane in use below a row with the names of all. */
function OnePane({ width, height }: PaneSize) {
  const scene = useScene();
  const { state, text, theme } = scene;
  const used = paneInUse(state);
  const names = openPanes(scene).map((id, index) =>
    theme.paint(id === used ? 'selected' : 'dim', ` ${index + 1} ${paneTitle(id, scene, true)} `),
  );
  const row = ` ${names.join(' ')}`;
  const hint = `  Tab ${text.keys.focusNext}`;
  const hasHint = used !== 'shell' && !state.isPresented && cells(row) + cells(hint) <= width;
  return (
    <>
      <Line text={hasHint ? row + theme.paint('dim', hint) : row} />
      <NamedPane id={used} width={width} height={height - 1} />
    </>
  );
}

/** In large print, shows at most two panes: the text alone, or the cluster above the shell. */
function LargePanes({ width, height }: PaneSize) {
  const used = paneInUse(useScene().state);
  if (used !== 'shell' && used !== 'cluster') return <NamedPane id={used} width={width} height={height} />;
  const shellHeight = Math.max(7, Math.floor(height * 0.4));
  return (
    <>
      <NamedPane id="cluster" width={width} height={height - shellHeight} />
      <NamedPane id="shell" width={width} height={shellHeight} />
    </>
  );
}

/** For wide terminals: the text at full height beside the other panes. */
function ColumnOfText({ width, height }: PaneSize) {
  const { lesson, state } = useScene();
  const textWidth = lesson ? lessonTextWidth(state) : 0;
  const shellHeight = Math.max(12, Math.floor(height * 0.42));
  return (
    <Box>
      {lesson && <NamedPane id="lesson" width={textWidth} height={height} />}
      <Box flexDirection="column">
        <ClusterAndTrace width={width - textWidth} height={height - shellHeight} />
        <NamedPane id="shell" width={width - textWidth} height={shellHeight} />
      </Box>
    </Box>
  );
}

/** The text and the cluster side by side, above the shell or the trace. */
function StackOfPanes({ width, height }: PaneSize) {
  const scene = useScene();
  const { lesson } = scene;
  const lower = lowerPane(scene);
  const lowerHeight = shellRows(scene, height);
  const topHeight = height - lowerHeight;
  if (lowerHeight === 0 && isReading(scene, 'debrief') && width < maxReadingWidth)
    return <NamedPane id="lesson" width={width} height={height} />;
  const textWidth = lesson ? lessonTextWidth(scene.state) : 0;
  const side = { width: width - textWidth, height: topHeight };
  return (
    <>
      <Box>
        {lesson && <NamedPane id="lesson" width={textWidth} height={topHeight} />}
        {topHeight >= 18 && lower === 'shell' ? <ClusterAndTrace {...side} /> : <NamedPane id="cluster" {...side} />}
      </Box>
      {lowerHeight > 0 && <NamedPane id={lower} width={width} height={lowerHeight} />}
    </>
  );
}

function ClusterAndTrace({ width, height }: PaneSize) {
  const traceHeight = Math.max(6, Math.floor(height * 0.4));
  return (
    <Box flexDirection="column">
      <NamedPane id="cluster" width={width} height={height - traceHeight} />
      <NamedPane id="trace" width={width} height={traceHeight} />
    </Box>
  );
}

function NamedPane({ id, width, height }: PaneSize & { readonly id: PaneId }) {
  const scene = useScene();
  const frame = { title: paneTitle(id, scene, width < 50), width, height, isFocused: paneInUse(scene.state) === id };
  switch (id) {
    case 'lesson':
      return scene.lesson ? <LessonPane {...frame} lesson={scene.lesson} /> : null;
    case 'cluster':
      return <MapPane {...frame} />;
    case 'trace':
      return <TracePane {...frame} />;
    case 'shell':
      return <TerminalPane {...frame} />;
  }
}
