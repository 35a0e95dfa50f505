/** The root component of the tutor: provides the scene and shows the current screen. */
import { Box } from 'ink';
import { type ComponentType, useSyncExternalStore } from 'react';
import type { Scene } from '../../tutor/scene.ts';
import { type Overlay, type Screen, smallestScreen } from '../../tutor/state.ts';
import { SceneContext, useScene } from '../hooks/use-scene.ts';
import { ExamResultScreen, ExamScreen, ExamStartScreen } from '../screens/exam-screen.tsx';
import { GlossaryScreen } from '../screens/glossary-screen.tsx';
import { HelpScreen } from '../screens/help-screen.tsx';
import { HomeScreen } from '../screens/home-screen.tsx';
import { LessonScreen } from '../screens/lesson-screen.tsx';
import { MapScreen } from '../screens/map-screen.tsx';
import { MenuScreen } from '../screens/menu-screen.tsx';
import { SettingsScreen } from '../screens/settings-screen.tsx';
import { TimelineScreen } from '../screens/timeline-screen.tsx';
import { WhyScreen } from '../screens/why-screen.tsx';
import { XRayScreen } from '../screens/xray-screen.tsx';
import { Lines } from './lines.tsx';
import { LongMessage } from './long-message.tsx';
import { Palette } from './palette.tsx';

/** Gives `App` a new scene for each frame. */
export interface SceneStore {
  subscribe(onScene: () => void): () => void;
  scene(): Scene;
}

export function App({ store }: { readonly store: SceneStore }) {
  const scene = useSyncExternalStore(store.subscribe, store.scene);
  const { width, height, find, overlay, screen } = scene.state;
  const isTooSmall = width < smallestScreen.width || height < smallestScreen.height;
  const CurrentScreen = isTooSmall ? TooSmall : screens[overlay ?? screen];
  return (
    <SceneContext value={scene}>
      <Box flexDirection="column" width={width} height={height}>
        <CurrentScreen />
        {!isTooSmall && find.asking?.kind === 'palette' && <Palette asking={find.asking} />}
        {!isTooSmall && <LongMessage />}
      </Box>
    </SceneContext>
  );
}

const screens: Readonly<Record<Overlay | Screen, ComponentType>> = {
  exam: ExamScreen,
  examResult: ExamResultScreen,
  examStart: ExamStartScreen,
  glossary: GlossaryScreen,
  help: HelpScreen,
  home: HomeScreen,
  lesson: LessonScreen,
  map: MapScreen,
  menu: MenuScreen,
  settings: SettingsScreen,
  timeline: TimelineScreen,
  why: WhyScreen,
  xray: XRayScreen,
};

function TooSmall() {
  const { state, text } = useScene();
  const { width, height } = smallestScreen;
  const lines = [text.size.tooSmall, text.size.need(width, height), text.size.have(state.width, state.height)];
  return <Lines lines={[...lines, state.message].slice(0, state.height)} />;
}
