/** The root component of the tutor: shows the view that is on top. */

import { Box } from 'ink';
import type { ComponentType } from 'react';
import { smallestScreen } from '../../tutor/app/statechart/state.ts';
import type { Overlay, Screen } from '../../tutor/core/screens.ts';
import { Lines } from '../components/lines.tsx';
import { LongMessage } from '../components/long-message.tsx';
import { Palette } from '../components/palette.tsx';
import { AppContext, useTutor } from '../hooks/use-model.ts';
import type { TerminalApp } from '../terminal-app.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { EditorScreen } from './editor-screen.tsx';
import { ExamPageScreen } from './exam-screen.tsx';
import { ListScreen, WelcomeScreen } from './home-screen.tsx';
import { MenuScreen } from './menu-screen.tsx';
import { PagerScreen } from './pager-screen.tsx';
import { PreviewScreen } from './preview-screen.tsx';
import { SkillsScreen } from './skills-screen.tsx';
import { TalkScreen } from './talk-screen.tsx';
import { TimelineScreen } from './timeline-screen.tsx';
import { TraceScreen } from './trace-screen.tsx';
import { WhyScreen } from './why-screen.tsx';
import { WindowScreen } from './window-screen.tsx';
import { WorkScreen } from './work-screen.tsx';
import { XRayScreen } from './xray-screen.tsx';

export function App({ app }: { readonly app: Pick<TerminalApp, 'model' | 'tutor'> }) {
  return (
    <AppContext value={app}>
      <TopView />
    </AppContext>
  );
}

const views: Readonly<Record<Exclude<Overlay, 'map'> | Screen | 'preview' | 'tooSmall' | 'window', ComponentType>> = {
  welcome: WelcomeScreen,
  list: ListScreen,
  skills: SkillsScreen,
  lesson: WorkScreen,
  textPage: WorkScreen,
  sandbox: WorkScreen,
  talk: TalkScreen,
  examStart: ExamPageScreen,
  exam: WorkScreen,
  examResult: ExamPageScreen,
  editor: EditorScreen,
  menu: MenuScreen,
  pager: PagerScreen,
  timeline: TimelineScreen,
  trace: TraceScreen,
  why: WhyScreen,
  xray: XRayScreen,
  window: WindowScreen,
  preview: PreviewScreen,
  tooSmall: TooSmall,
};

function viewOf({ isLoading, overlay, screen, state, window }: TerminalModel): keyof typeof views {
  if (state.width < smallestScreen.width || state.height < smallestScreen.height) return 'tooSmall';
  const isCovered = isLoading && state.bigScreen.cover !== undefined;
  if (state.preview) return 'preview';
  if (window) return 'window';
  if (overlay && overlay !== 'map') return overlay;
  return isCovered ? 'talk' : screen;
}

function TopView() {
  const { view, width, height } = useTutor((model) => ({
    view: viewOf(model),
    width: model.state.width,
    height: model.state.height,
  }));
  const View = views[view];
  return (
    <Box flexDirection="column" width={width} height={height}>
      <View />
      {view !== 'tooSmall' && <Palette />}
      {view !== 'tooSmall' && <LongMessage />}
    </Box>
  );
}

function TooSmall() {
  const lines = useTutor(({ state, text: { size } }) =>
    [
      size.tooSmall,
      size.need(smallestScreen.width, smallestScreen.height),
      size.have(state.width, state.height),
      state.message,
    ].slice(0, state.height),
  );
  return <Lines lines={lines} />;
}
