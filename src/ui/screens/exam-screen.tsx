/** The screens of the practice exam: the page before it, a task with its shell, and the result. */
import { Box } from 'ink';
import { type ReactNode, useLayoutEffect } from 'react';
import type { GradedTask } from '../../lessons/exam-result.ts';
import { neutralise } from '../../tutor/line.ts';
import type { UiState } from '../../tutor/state.ts';
import { Footer } from '../components/footer.tsx';
import { Header } from '../components/header.tsx';
import { Line } from '../components/lines.tsx';
import { Pane } from '../components/pane.tsx';
import { TerminalPane } from '../components/terminal-pane.tsx';
import { useScene } from '../hooks/use-scene.ts';
import { type ExamRow, examClock, resultRows, rowLines, rowStrip, startLines, taskRows } from '../parts/exam.ts';
import { debriefLines, scoreLines, taskLines } from '../parts/exam-pages.ts';
import { inside, type PaneFrame, type PaneSize } from '../parts/pane.ts';

/** From this width on, the list of tasks is a pane; below, it is one line. */
const wide = 110;
/** The shell's border, its prompt and a few lines of output. */
const fewestShellRows = 6;
/** The border and one line. */
const fewestPaneRows = 3;

export function ExamStartScreen() {
  const { state, text, theme } = useScene();
  const { width, height } = state;
  const lines = startLines(state.exam.plan, { width: inside(width, height).width, theme, text });
  return (
    <>
      <Header title={text.exam.title} right={state.language.toUpperCase()} />
      <Page title={text.exam.title} width={width} height={height - 2} lines={lines} isFocused />
      <Footer />
    </>
  );
}

export function ExamScreen() {
  const { exam, state, text, theme } = useScene();
  const { page, plan } = state.exam;
  const task = exam?.tasks[page];
  if (!exam || !task) return null;
  const { width, focus } = state;
  const listWidth = width >= wide ? 24 : 0;
  const height = roomBelowList(state, listWidth);
  const lines = taskLines(task.lesson, state.language, { width: inside(width - listWidth, 0).width, theme, text });
  const textHeight = textRows(state, height, Math.max(lines.length, listWidth > 0 ? exam.tasks.length : 0) + 2);
  const title = `${text.exam.task(page + 1, exam.tasks.length)}${task.isFlagged ? ` · ${text.exam.state.flagged}` : ''}`;
  const context = exam.contextOf(page);
  const shellTitle = context === undefined ? text.exam.preparing : text.exam.context(page + 1, neutralise(context));
  return (
    <>
      <Header title={text.exam.practiceFor(plan.certificate)} right={examClock(exam.leftMs(), theme, text)} />
      <WithList rows={taskRows(exam.tasks, text)} width={listWidth} height={textHeight}>
        <Page title={title} width={width - listWidth} height={textHeight} lines={lines} isFocused={focus !== 'shell'} />
      </WithList>
      {textHeight < height && (
        <TerminalPane title={shellTitle} width={width} height={height - textHeight} isFocused={focus === 'shell'} />
      )}
      <Footer />
    </>
  );
}

/** The text gives way to long output while the shell is in use, and takes what it needs after Esc. */
function textRows({ focus, terminal }: UiState, height: number, needed: number): number {
  if (focus !== 'shell') return height - needed < fewestPaneRows ? height : needed;
  const besideOutput = height - Math.max(fewestShellRows, terminal.longestOutput + 4);
  const rows = Math.min(needed, Math.max(Math.floor(height * 0.35), besideOutput));
  return rows < fewestPaneRows ? 0 : rows;
}

export function ExamResultScreen() {
  const { exam, state, text, theme } = useScene();
  const result = exam?.result(state.language);
  const listWidth = state.width >= wide ? 42 : 0;
  const size = { width: state.width - listWidth, height: roomBelowList(state, listWidth) };
  const look = { width: inside(size.width, 0).width, theme, text };
  const task = result?.tasks[state.exam.page - 1];
  const name = ({ task: number, title }: GradedTask) => `${text.exam.taskNumber(number)}: ${title}`;
  const lines = result ? (task ? debriefLines(task, look) : scoreLines(result, name, look)) : [text.exam.grading];
  const title = task ? `${Math.round(100 * task.credit)} % · ${name(task)}` : text.exam.score;
  return (
    <>
      <Header title={text.exam.practiceFor(state.exam.plan.certificate)} right={result ? `${result.percent} %` : ''} />
      <WithList rows={resultRows(result?.tasks ?? [], text)} width={listWidth} height={size.height}>
        <Page title={title} {...size} lines={lines} isFocused />
      </WithList>
      <Footer />
    </>
  );
}

/** Rows between header and footer, without the line of the list on a narrow terminal. */
function roomBelowList({ height }: UiState, listWidth: number): number {
  return height - (listWidth > 0 ? 2 : 3);
}

interface ListProps extends PaneSize {
  readonly rows: readonly ExamRow[];
  readonly children: ReactNode;
}

/** The list as a pane beside the page or, if it has no width, as a line above it. */
function WithList({ rows, width, height, children }: ListProps) {
  const { state, text, theme } = useScene();
  const { page } = state.exam;
  const room = inside(width, height);
  return (
    <>
      {width === 0 && <Line text={rowStrip(rows, page, state.width, theme)} />}
      {height > 0 && (
        <Box>
          {width > 0 && (
            <Pane
              title={text.exam.tasks}
              width={width}
              height={height}
              lines={rowLines(rows, page, room.width, room.height, theme)}
            />
          )}
          {children}
        </Box>
      )}
    </>
  );
}

/** A text that scrolls. */
function Page({ lines, ...frame }: PaneFrame & { readonly lines: readonly string[] }) {
  const { exam } = useScene().state;
  const hidden = Math.max(0, lines.length - inside(frame.width, frame.height).height);
  const first = Math.min(exam.top, hidden);
  // The next scroll key continues from the visible position.
  useLayoutEffect(() => {
    exam.top = first;
  });
  const remark = first < hidden ? `${frame.isFocused ? '' : 'Esc '}↓ ${hidden - first}` : '';
  return <Pane {...frame} remark={remark} lines={lines.slice(first)} />;
}
