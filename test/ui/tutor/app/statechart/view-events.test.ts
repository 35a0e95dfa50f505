import { produce } from 'immer';
import { expect, test } from 'vitest';
import { beginning } from '../../../../../src/ui/pictures/xray/position.ts';
import { createState, type TutorState, wholeTimeline } from '../../../../../src/ui/tutor/app/statechart/state.ts';
import { applyViewEvent, type ViewEvent } from '../../../../../src/ui/tutor/app/statechart/view-events.ts';
import { createInputLine } from '../../../../../src/ui/tutor/prompt/find.ts';

const reading = { top: 3, marked: 1 };
const link = { id: 'before', tab: 'raft', reading: { top: 9, marked: 9 } } as const;
const find = { asking: createInputLine('palette'), filters: { lessons: 'dns', menu: 'cut' }, startRow: 2 };
const before: TutorState = {
  ...createState('en'),
  partId: 'etcd',
  xray: { tab: 'machine', reading, opened: [link] },
  timeline: { spanUs: 5, isComparing: true },
  menu: { kind: 'faults', path: ['cut'], row: 3 },
  homeRow: 4,
  windowTop: 5,
  isHelpFull: true,
  arrangement: 'course',
  find,
};
const reset = { xray: { tab: 'machine', reading: beginning, opened: [] } };
const withFilters = (filters: object, more: object = {}) => ({
  find: { ...find, filters: { ...find.filters, ...filters }, ...more },
});
const arranged = { homeRow: 1, unfolded: [2], ...withFilters({ lessons: '' }, { startRow: undefined }) };
const top = { atUs: 1, skip: 0 };

test.each<[ViewEvent, object]>([
  [{ type: 'zoom.changed', isZoomed: true }, { isZoomed: true }],
  [{ type: 'zoom.changed', isZoomed: false }, { textTurn: 1 }],
  [{ type: 'frame.requested' }, { frame: 1 }],
  [{ type: 'overlay.opened', overlay: 'map' }, reset],
  [{ type: 'overlay.opened', overlay: 'xray', partId: 'etcd' }, reset],
  [
    { type: 'overlay.opened', overlay: 'xray', partId: 'dns' },
    { partId: 'dns', xray: { ...reset.xray, tab: undefined } },
  ],
  [
    { type: 'overlay.opened', overlay: 'trace', top },
    { ...reset, trace: top },
  ],
  [
    { type: 'overlay.opened', overlay: 'timeline' },
    { ...reset, timeline: wholeTimeline },
  ],
  [
    { type: 'overlay.opened', overlay: 'why', name: 'web' },
    { ...reset, why: { name: 'web', lines: [], row: 0, isTrying: true } },
  ],
  [
    { type: 'overlay.opened', overlay: 'menu', kind: 'sandbox' },
    { ...reset, menu: { kind: 'sandbox', path: [], row: 0 }, ...withFilters({ menu: '' }) },
  ],
  [
    { type: 'window.opened', window: 'help' },
    { windowTop: 0, isHelpFull: false, ...withFilters({ help: '' }, { asking: undefined }) },
  ],
  [{ type: 'help.expanded' }, { windowTop: 0 }],
  [{ type: 'list.arranged', arrangement: 'course', row: 1, unfolded: [2] }, arranged],
  [
    { type: 'list.arranged', arrangement: 'CKA', row: 1, unfolded: [2] },
    { ...arranged, arrangement: 'CKA', listBefore: 'course' },
  ],
  [{ type: 'row.selected', list: 'lessons', row: 7 }, { homeRow: 7 }],
  [{ type: 'row.selected', list: 'skills', row: 7 }, { skills: { row: 7 } }],
  [{ type: 'row.selected', list: 'palette', row: 7 }, withFilters({}, { asking: { ...find.asking, row: 7 } })],
  [{ type: 'comparison.toggled' }, { timeline: { spanUs: 5, isComparing: false } }],
  [{ type: 'why.ended' }, {}],
  [{ type: 'memory.toggled' }, { xray: { ...before.xray, showsMemory: true } }],
  [{ type: 'tab.chosen', tab: 'raft' }, { xray: { tab: 'raft', reading: beginning, opened: [link] } }],
  [
    { type: 'link.followed', id: 'dns' },
    { partId: 'dns', xray: { ...reset.xray, opened: [link, { id: 'etcd', tab: 'machine', reading }] } },
  ],
  [{ type: 'link.left' }, { partId: 'before', xray: { tab: 'raft', reading: link.reading, opened: [] } }],
  [{ type: 'filter.changed', target: 'lessons', query: 'dns' }, {}],
  [
    { type: 'filter.changed', target: 'lessons', query: '' },
    { homeRow: 0, ...withFilters({ lessons: '' }) },
  ],
  [{ type: 'filter.changed', target: 'shell', query: 'a' }, withFilters({ shell: 'a' })],
  [
    { type: 'filter.typed', target: 'menu', query: 'cut' },
    { windowTop: 0, menu: { ...before.menu, row: 0 } },
  ],
  [
    { type: 'filter.typed', target: 'lessons', query: 'dns' },
    { windowTop: 0, menu: { ...before.menu, row: 0 }, homeRow: 0 },
  ],
])('%j changes only its own fields', (event, changes) => {
  expect(produce(before, (draft) => applyViewEvent(draft, event))).toEqual({ ...before, ...changes });
});
