/** The pane beside the shell. Its tabs are the tutor's overlays; without an overlay it shows the scene. */

import { paneWords } from '../../../pictures/xray/pane-words.ts';
import { screenContextOf } from '../../../tutor/app/views/key-context.ts';
import type { ViewModel } from '../../../tutor/app/views/view-model.ts';
import { type ClusterOverlay, isClusterOverlay } from '../../../tutor/core/screens.ts';
import type { Clock, Pane, Sheet } from '../../frame/frame.ts';
import { pageWords } from '../../words/page-words.ts';
import { keysIn } from '../keys.ts';
import { commandButton, type PageModel, widePixels } from '../parts.ts';
import { mapSheet, traceSheet, whySheet } from './cluster-sheets.ts';
import { neededTabs, needsClock } from './needed-controls.ts';
import { timelineSheet } from './timeline.ts';
import { xraySheet } from './xray.ts';

const sheets = { map: mapSheet, timeline: timelineSheet, trace: traceSheet, why: whySheet, xray: xraySheet };

export function paneOf(model: PageModel): Pane {
  const { overlay, state } = model;
  const words = paneWords[state.language];
  const shown = shownView(model);
  const tab = shown === undefined || shown === 'map' ? 'scene' : shown;
  return {
    tab,
    tabs: neededTabs(model).map((id) => ({ id, label: words.tabs[id] })),
    keys: isClusterOverlay(overlay) ? keysIn(screenContextOf(model)) : [],
  };
}

/** @returns the view that the learner has opened, else the trace if a step or a presenter asks for it */
function shownView(model: PageModel): ClusterOverlay | undefined {
  return model.state.overlays.findLast(isClusterOverlay) ?? (asksForTrace(model) ? 'trace' : undefined);
}

export function asksForTrace({ lesson, pixels, policy, state }: PageModel): boolean {
  if (state.isSlowly) return false;
  if (policy.isScripted && state.bigScreen.pane === 'trace') return true;
  return pixels >= widePixels && lesson?.show.includes('trace') === true;
}

/** @returns undefined while a pane or the big screen shows the scene, which `map` switches in place */
export function viewBesideShell(model: PageModel): Sheet | undefined {
  return shownView(model) === 'map' ? undefined : viewOf(model);
}

export function viewOf(model: PageModel): Sheet | undefined {
  const overlay = shownView(model);
  if (!overlay) return undefined;
  const isOnTop = overlay === model.overlay && !model.window;
  if (isOnTop) return sheets[overlay](model);
  // Only the view on top can be filtered.
  const { field: _, ...sheet } = sheets[overlay]({ ...model, overlay });
  return sheet;
}

export function clockOf(model: ViewModel): Clock {
  const { cluster, state, text } = model;
  const { isPaused, speed } = cluster.clock();
  const words = pageWords[state.language];
  const button = (command: Exclude<keyof Clock['buttons'], 'pause'>) => commandButton(command, text.keys[command]);
  return {
    label: paneWords[state.language].clock,
    isNeeded: needsClock(model),
    isPaused,
    speed: text.clock.speed(speed),
    buttons: {
      pause: commandButton('pause', isPaused ? words.resume : words.pause),
      oneEvent: button('oneEvent'),
      slower: button('slower'),
      faster: button('faster'),
      rewind: button('rewind'),
      seek: button('seek'),
    },
  };
}
