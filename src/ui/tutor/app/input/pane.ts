/** Actions of the pane, which shows a view of the cluster beside the shell, and of the dialogs above it. */

import { paneWords } from '../../../pictures/xray/pane-words.ts';
import { inQuotes } from '../../../words/in-quotes.ts';
import { seriesModeOf } from '../../modes/practice/practice-view.ts';
import type { PaneTab } from '../views/action.ts';
import type { AppChannel } from '../views/view-model.ts';
import { cancelInputLine, clearFilter } from './input-line.ts';

export function selectPaneTab(tutor: AppChannel, tab: PaneTab, showsTraceAsScene?: () => boolean): void {
  const { overlay, state } = tutor.model();
  // Only the timeline shows the past, and `why` would explain the past.
  tutor.cluster.history.look(undefined);
  // The X-ray returns to its last subject.
  if (tab === 'xray' && state.partId !== '' && !seriesModeOf(state.lesson)?.areViewsHelp)
    tutor.send({ type: 'overlay.opened', overlay: 'xray', partId: state.partId });
  else if (tab !== 'scene') tutor.give(tab, inQuotes(paneWords[state.language].tabs[tab], state.language));
  else {
    tutor.send({ type: 'overlays.closed' });
    if (showsTraceAsScene?.() && overlay !== 'map') tutor.give('map');
  }
}

/** A command is about to run, so the view beside the shell leaves the past. */
export function showPresent(tutor: AppChannel): void {
  if (!tutor.state.hasViewsBeside) return;
  tutor.cluster.history.look(undefined);
  if (tutor.model().overlay === 'trace') tutor.send({ type: 'trace.scrolled', top: undefined });
}

/** Closes the palette or the question for a name; without one, the view on top with its filter. */
export function closeTopView(tutor: AppChannel): void {
  const { overlay, state, window } = tutor.model();
  cancelInputLine(tutor);
  if (state.find.asking && state.find.asking.kind !== 'filter') return;
  clearFilter(tutor);
  tutor.give(overlay === 'menu' && !window ? 'menuBack' : 'close');
}
