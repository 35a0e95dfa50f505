/** The events that change a setting, a selection or a scroll position, and the fields of the context that each of them changes. */

import { castDraft, type Draft } from 'immer';
import type { Language } from '../../../../sim/lib/language.ts';
import type { TabId } from '../../../pictures/xray/inspection.ts';
import type { TraceTop } from '../../live-cluster/trace-scroll.ts';
import type { Arrangement } from '../../modes/course/arrangements.ts';
import type { Band } from '../../modes/lesson/step.ts';
import { createInputLine, type FilterTarget, type InputLine } from '../../prompt/find.ts';
import type { TextDocument } from '../../prompt/text-editor/document.ts';
import type { MenuKind } from '../state.ts';
import { beginning, type TabPosition, type TutorState, type Window, wholeTimeline } from '../state.ts';
import type { WhyLineView } from '../view.ts';

/** An overlay, with what it shows first. */
export type OverlayOpening =
  | { overlay: 'editor' | 'map' | 'pager' | 'timeline' }
  | { overlay: 'menu'; kind: MenuKind }
  | { overlay: 'trace'; top: TraceTop | undefined }
  | { overlay: 'why'; name: string }
  | { overlay: 'xray'; partId: string };

/** The data of each event; `unknown` stands for none. */
interface EventData {
  'terminal.resized': { width: number; height: number };
  'language.chosen': { language: Language };
  'printSize.chosen': { isLarge: boolean };
  'zoom.changed': { isZoomed: boolean };
  'band.changed': { band: Band };
  'mouse.switched': { hasMouse: boolean };

  /** The cluster or the shell has changed, so views read them again. */
  'frame.requested': unknown;
  'message.shown': { message: string };
  'message.dismissed': unknown;
  'confirmation.asked': { command: string };
  'confirmation.dropped': unknown;

  'overlay.opened': OverlayOpening;
  /** `query` filters the window. */
  'window.opened': { window: Window; query?: string };
  'help.expanded': unknown;
  'list.arranged': { arrangement: Arrangement; unfolded: readonly number[]; row: number };
  'row.selected': { list: 'lessons' | 'menu' | 'palette' | 'skills' | 'why'; row: number };
  'window.scrolled': { top: number };
  /** Undefined follows the newest rows. */
  'trace.scrolled': { top: TraceTop | undefined };
  'menu.navigated': { path: readonly string[] };
  'timeline.zoomed': { spanUs: number };
  'comparison.toggled': unknown;
  'why.continued': { line: WhyLineView };
  'why.ended': unknown;
  'document.changed': { document: TextDocument };

  'part.selected': { id: string };
  'tab.chosen': { tab: TabId; id?: string };
  'tab.scrolled': { reading: TabPosition };
  'memory.toggled': unknown;
  'link.followed': { id: string };
  /** The X-ray has gone back to the subject whose link was followed last. */
  'link.left': unknown;

  'inputLine.opened': { kind: InputLine['kind']; proposal?: string };
  'inputLine.edited': { line: InputLine };
  'inputLine.closed': unknown;
  'search.began': { startRow: number };
  'filter.changed': { target: FilterTarget; query: string };
  /** The user has typed in a filter, so the view goes to the first match. */
  'filter.typed': { target: FilterTarget; query: string };
}

type EventType = keyof EventData;
export type ViewEvent<Type extends EventType = EventType> = {
  [Each in Type]: { readonly type: Each } & EventData[Each];
}[Type];

const handlers: { readonly [Type in EventType]: (draft: Draft<TutorState>, event: ViewEvent<Type>) => void } = {
  'terminal.resized'(draft, { width, height }) {
    draft.width = width;
    draft.height = height;
  },
  'language.chosen'(draft, { language }) {
    draft.language = language;
  },
  'printSize.chosen'(draft, { isLarge }) {
    draft.isLarge = isLarge;
  },
  'zoom.changed'(draft, { isZoomed }) {
    draft.isZoomed = isZoomed;
    if (isZoomed) return;
    draft.band = 'step';
    draft.textTurn++;
  },
  'band.changed'(draft, { band }) {
    draft.band = band;
  },
  'mouse.switched'(draft, { hasMouse }) {
    draft.hasMouse = hasMouse;
  },

  'frame.requested'(draft) {
    draft.frame++;
  },
  'message.shown'(draft, { message }) {
    draft.message = message;
  },
  'message.dismissed'(draft) {
    draft.message = '';
  },
  'confirmation.asked'(draft, { command }) {
    draft.asking = command;
  },
  'confirmation.dropped'(draft) {
    draft.asking = undefined;
  },

  'overlay.opened'(draft, opening) {
    resetXRay(draft);
    if (opening.overlay === 'xray') {
      if (opening.partId !== draft.partId) draft.xray.tab = undefined;
      draft.partId = opening.partId;
    } else if (opening.overlay === 'trace') draft.trace = opening.top;
    else if (opening.overlay === 'timeline') draft.timeline = wholeTimeline;
    else if (opening.overlay === 'why') draft.why = { name: opening.name, lines: [], row: 0, isTrying: true };
    else if (opening.overlay === 'menu') {
      draft.menu = { kind: opening.kind, path: [], row: 0 };
      draft.find.filters.menu = '';
    }
  },
  'window.opened'(draft, { window, query = '' }) {
    draft.windowTop = 0;
    draft.isHelpFull = false;
    draft.find.filters[window] = query;
    draft.find.asking = undefined;
  },
  'help.expanded'(draft) {
    draft.windowTop = 0;
    draft.isHelpFull = true;
  },
  'list.arranged'(draft, { arrangement, row, unfolded }) {
    if (arrangement !== draft.arrangement) draft.listBefore = draft.arrangement;
    draft.unfolded = [...unfolded];
    draft.arrangement = arrangement;
    draft.homeRow = row;
    draft.find.filters.lessons = '';
    draft.find.startRow = undefined;
  },
  'row.selected'(draft, { list, row }) {
    if (list === 'lessons') draft.homeRow = row;
    else if (list !== 'palette') draft[list].row = row;
    else if (draft.find.asking) draft.find.asking.row = row;
  },
  'window.scrolled'(draft, { top }) {
    draft.windowTop = top;
  },
  'trace.scrolled'(draft, { top }) {
    draft.trace = top;
  },
  'menu.navigated'({ find, menu }, { path }) {
    menu.path = [...path];
    menu.row = 0;
    find.filters.menu = '';
  },
  'timeline.zoomed'({ timeline }, { spanUs }) {
    timeline.spanUs = spanUs;
  },
  'comparison.toggled'({ timeline }) {
    timeline.isComparing = !timeline.isComparing;
  },
  'why.continued'({ why }, { line }) {
    why.lines.push(line);
  },
  'why.ended'({ why }) {
    why.isTrying = false;
  },
  'document.changed'(draft, { document }) {
    draft.document = castDraft(document);
  },

  'part.selected'(draft, { id }) {
    draft.partId = id;
    resetXRay(draft);
  },
  'tab.chosen'(draft, { id = draft.partId, tab }) {
    draft.partId = id;
    draft.xray.tab = tab;
    draft.xray.reading = beginning;
  },
  'tab.scrolled'({ xray }, { reading }) {
    xray.reading = reading;
  },
  'memory.toggled'({ xray }) {
    xray.showsMemory = !xray.showsMemory;
  },
  'link.followed'(draft, { id }) {
    const { opened, reading, tab } = draft.xray;
    draft.xray = { tab, reading: beginning, opened: [...opened, { id: draft.partId, tab, reading }] };
    draft.partId = id;
  },
  'link.left'(draft) {
    const before = draft.xray.opened.pop();
    if (!before) return;
    draft.partId = before.id;
    draft.xray = { tab: before.tab, reading: before.reading, opened: draft.xray.opened };
  },

  'inputLine.opened'({ find }, { kind, proposal }) {
    find.asking = castDraft(createInputLine(kind, proposal));
  },
  'inputLine.edited'({ find }, { line }) {
    find.asking = castDraft(line);
  },
  'inputLine.closed'({ find }) {
    find.asking = undefined;
  },
  'search.began'({ find }, { startRow }) {
    find.startRow = startRow;
  },
  'filter.changed'(draft, { target, query }) {
    if (target === 'lessons' && query !== (draft.find.filters.lessons ?? '')) draft.homeRow = 0;
    draft.find.filters[target] = query;
  },
  'filter.typed'(draft, { target, query }) {
    draft.find.filters[target] = query;
    draft.windowTop = 0;
    draft.menu.row = 0;
    if (target === 'lessons') draft.homeRow = 0;
  },
};

/** Only the selected tab is kept for the next subject. */
function resetXRay(draft: Draft<TutorState>): void {
  draft.xray = { tab: draft.xray.tab, reading: beginning, opened: [] };
}

export function isViewEvent(event: { readonly type: string }): event is ViewEvent {
  return event.type in handlers;
}

export function applyViewEvent<Type extends EventType>(draft: Draft<TutorState>, event: ViewEvent<Type>): void {
  handlers[event.type](draft, event);
}
