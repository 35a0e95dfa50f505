/** The events that change a setting, a selection or a scroll position, and the fields of the context that each of them changes. */

import { castDraft, type Draft } from 'immer';
import type { WhyLineView } from '../../../cluster/why-view.ts';
import type { TabId } from '../../../pictures/xray/inspection.ts';
import { beginning, type TabPosition } from '../../../pictures/xray/position.ts';
import type { CommonViewEvents, EventOf } from '../../core/common-events.ts';
import type { TraceTop } from '../../live-cluster/trace-scroll.ts';
import type { ListEvents } from '../../modes/course/list-state.ts';
import type { MenuEvents } from '../../modes/sandbox/menu.ts';
import { createInputLine } from '../../prompt/find.ts';
import type { PromptEvents } from '../../prompt/prompt-state.ts';
import { type TutorState, wholeTimeline } from './state.ts';

/** The data of each event; `unknown` stands for none. */
interface EventData extends CommonViewEvents, ListEvents, MenuEvents, PromptEvents {
  'help.expanded': unknown;
  'window.scrolled': { top: number };
  /** Undefined follows the newest rows. */
  'trace.scrolled': { top: TraceTop | undefined };
  'timeline.zoomed': { spanUs: number };
  'comparison.toggled': unknown;
  'why.continued': { line: WhyLineView };
  'why.ended': unknown;

  'part.selected': { id: string };
  'tab.chosen': { tab: TabId; id?: string };
  'tab.scrolled': { reading: TabPosition };
  'memory.toggled': unknown;
  'link.followed': { id: string };
  /** The X-ray has gone back to the subject whose link was followed last. */
  'link.left': unknown;
}

type EventType = keyof EventData;
export type ViewEvent<Type extends EventType = EventType> = EventOf<EventData, Type>;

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
    if (!isZoomed) draft.textTurn++;
  },
  'mouse.switched'(draft, { hasMouse }) {
    draft.hasMouse = hasMouse;
  },

  'frame.requested'(draft) {
    draft.frame++;
  },
  'message.shown'(draft, { key, message }) {
    draft.message = message;
    draft.messageKey = key;
  },
  'message.dismissed'(draft) {
    draft.message = '';
    draft.messageKey = undefined;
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
