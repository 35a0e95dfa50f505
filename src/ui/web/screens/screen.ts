/** Makes the frame for the state that the tutor's actor is in. */

import type { TutorOptions } from '../../tutor/app/options.ts';
import { headerOf } from '../../tutor/app/views/header.ts';
import { pagerViewOf } from '../../tutor/prompt/pager/pager-view.ts';
import type { ShellPane } from '../../tutor/prompt/shell/shell-pane.ts';
import type { Frame, Home } from '../frame/frame.ts';
import { confirmButton } from './confirmation.ts';
import { figureOf } from './figure.ts';
import { withSlideImages } from './images.ts';
import { screenKeys } from './keys.ts';
import { toolsOf } from './menu.ts';
import { chapterPictures } from './pages/chapter-pictures.ts';
import { examResultSheet, examStartSheet } from './pages/exam.ts';
import { listOf } from './pages/list.ts';
import { skillsSheet } from './pages/skills.ts';
import { clockOf, paneOf, viewBesideShell, viewOf } from './pane/pane.ts';
import type { PageModel } from './parts.ts';
import { previewFrame } from './preview.ts';
import { sheetOf } from './sheets.ts';
import { commandsAndOutputOf, promptOf, remarksOf } from './shell.ts';
import { followedTalkOf, talkOf } from './talk.ts';
import { workOf } from './work.ts';

const noScreen = {
  home: undefined,
  page: undefined,
  talk: undefined,
  work: undefined,
  header: undefined,
  pane: undefined,
  figure: undefined,
  images: undefined,
  output: undefined,
  remarks: undefined,
  prompt: undefined,
};

export function frameOf(
  model: PageModel,
  shell: ShellPane | undefined,
  options: TutorOptions,
  home: () => Home,
): Frame {
  const { language, message, sticky } = model.state;
  const screen = withSlideImages(screenOf(model, shell, options, home), model.lesson?.images);
  const view = (screen.work ?? screen.talk?.speaker) ? screen.view : model.overlay && viewOf(model);
  const pager = model.overlay === 'pager' ? model.terminal?.pager : undefined;
  return {
    language,
    status: (message || sticky).replaceAll('`', ''),
    confirm: screen.page && message !== '' ? confirmButton(model.state) : undefined,
    keys: screenKeys(model),
    tools: toolsOf(model, options),
    ...noScreen,
    ...screen,
    view,
    clock: (screen.pane ?? screen.talk?.speaker ?? view) && clockOf(model),
    pager: pager && pagerViewOf(pager, language),
    sheet: sheetOf(model),
    layers: layersOf(model, (screen.work ?? screen.talk?.speaker) !== undefined),
  };
}

/** @param hasScene  the screen has a scene, which `map` switches without covering anything */
function layersOf({ overlay, state, window }: PageModel, hasScene: boolean): number {
  const { find, menu, overlays, xray } = state;
  const views = overlay === undefined ? [] : overlays.slice(hasScene ? overlays.indexOf('map') + 1 : 0);
  const stepsIn = (view: (typeof views)[number]) =>
    view === 'xray' ? xray.opened.length : view === 'menu' ? menu.path.length : 0;
  const isAsking = find.asking !== undefined && find.asking.kind !== 'filter';
  return views.reduce((sum, view) => sum + 1 + stepsIn(view), Number(isAsking) + Number(window !== undefined));
}

function screenOf(
  model: PageModel,
  shell: ShellPane | undefined,
  options: TutorOptions,
  home: () => Home,
): Partial<Frame> {
  const { policy, screen } = model;
  const { language, preview } = model.state;
  if (preview) return previewFrame(preview, language);
  const followed = followedTalkOf(model);
  if (followed) return followed;
  // The room's invitation is shown while the cluster starts.
  if (screen === 'talk' || (model.isLoading && model.state.bigScreen.cover)) return talkOf(model, shell);
  switch (screen) {
    case 'welcome':
      return { home: home() };
    case 'list':
      return { page: listOf(model, () => chapterPictures(options.platform.files)[language]) };
    case 'skills':
      return { page: skillsSheet(model) };
    case 'examStart':
      return { page: examStartSheet(model) };
    case 'examResult':
      return { page: examResultSheet(model) };
    default: {
      const hasPane =
        policy.hasScene || model.state.isSlowly || (model.overlay !== undefined && policy.words.includes('map'));
      const view = hasPane ? viewBesideShell(model) : undefined;
      return {
        header: headerOf(model),
        work: workOf(model, screen),
        pane: hasPane ? paneOf(model) : undefined,
        view,
        figure: view ? undefined : figureOf(model),
        output: commandsAndOutputOf(model),
        remarks: remarksOf(model),
        prompt: shell && promptOf(shell, model),
      };
    }
  }
}
