/** The timeline: a track with marks, and the cluster at the chosen moment or what has changed since. */

import type { MarkKind, MarkView } from '../../../cluster/time/history-view.ts';
import { paneWords } from '../../../pictures/xray/pane-words.ts';
import { changeOf } from '../../../pictures/xray/tabs/history.ts';
import { shownSpan } from '../../../tutor/app/commands/timeline.ts';
import { capitalized } from '../../../words/capitalized.ts';
import { type DataBlock, definitionList, disclosure, line, subtitle, table } from '../../../words/data-blocks.ts';
import { formatTime } from '../../../words/format-time.ts';
import { clip, neutraliseLine } from '../../../words/line.ts';
import { dim, key, strong } from '../../../words/spans.ts';
import type { Button } from '../../frame/controls.ts';
import type { Pin, Sheet, TrackBlock } from '../../frame/frame.ts';
import { commandButton, type PageModel, widePixels } from '../parts.ts';
import { clusterFigure } from './cluster-sheets.ts';

type PlacedMark = MarkView & Pick<Pin, 'share'>;

const pinned: readonly MarkKind[] = ['goal', 'fault', 'healed', 'command'];
const tickPlaces = 150;
const maxListed = 40;
const maxDifferences = 100;
const secondUs = 1_000_000;

export function timelineSheet(model: PageModel): Sheet {
  const { cluster, state, text } = model;
  const { lookingAtUs, others, travelled } = cluster.history;
  const isPast = lookingAtUs !== undefined;
  const isComparing = isPast && state.timeline.isComparing;
  const time = formatTime(lookingAtUs ?? 0, true);
  const past: Button[] = [
    commandButton('fork', text.keys.fork),
    { ...commandButton('compare', text.keys.compare), isPrimary: isComparing },
    { label: capitalized(text.keys.backToNow), action: { kind: 'lookAt', atUs: Number.MAX_SAFE_INTEGER } },
  ];
  return {
    id: 'timeline',
    title: !isPast ? text.time.asItIs : travelled === undefined ? text.time.asItWas(time) : text.time.goingTo(time),
    buttons: [
      ...(isPast ? past : []),
      ...(others.length > 0 ? [commandButton('otherCourse', text.keys.otherCourse)] : []),
    ],
    blocks: [trackOf(model), ...(isComparing ? differenceBlocks(model) : [clusterFigure(model)]), markList(model)],
  };
}

function trackOf(model: PageModel): TrackBlock {
  const { cluster, pixels, state, text } = model;
  const { lookingAtUs } = cluster.history;
  const words = paneWords[state.language];
  const { fromUs, toUs: endUs } = shownSpan(model);
  // While time runs, the track changes once a second and not with every frame.
  const toUs = Math.max(fromUs + secondUs, Math.ceil(endUs / secondUs) * secondUs);
  const marks = cluster.history
    .marks()
    .filter(({ atUs }) => atUs >= fromUs && atUs <= toUs)
    .map((mark) => ({ ...mark, share: (mark.atUs - fromUs) / (toUs - fromUs) }));
  const ticks = new Map(
    marks.filter(({ kind }) => !pinned.includes(kind)).map(({ kind, share }) => [Math.round(share * tickPlaces), kind]),
  );
  return {
    kind: 'track',
    label: words.moment,
    fromUs,
    toUs,
    atUs: lookingAtUs ?? toUs,
    times: [
      formatTime(fromUs, false),
      lookingAtUs === undefined ? text.time.now : formatTime(lookingAtUs, true),
      formatTime(endUs, false),
    ],
    pins: pinsOf(marks, pixels < widePixels ? 45 / (pixels - 68) : 30 / (0.63 * pixels - 84), model),
    ticks: [...ticks].map(([place, kind]) => ({ kind, share: place / tickPlaces })),
    zoom: [
      commandButton('timelineWider', text.keys.timelineWider),
      commandButton('timelineCloser', text.keys.timelineCloser),
    ],
  };
}

/** @param gap  the width of a pin, as a share of the track */
function pinsOf(marks: readonly PlacedMark[], gap: number, { state, text }: PageModel): Pin[] {
  let groups = groupsOf(marks, gap);
  for (let reach = 2 * gap; (groups.length - 1) * gap > 1 && reach < 2; reach *= 2) groups = groupsOf(marks, reach);
  let place = -gap;
  return groups.map(([first, ...rest], index) => {
    const lines = [first, ...rest.slice(0, 2)].map(
      (mark) => `${formatTime(mark.atUs, false)} ${text.time.marks[mark.kind]}: ${clip(wordsOf(mark), 90)}`,
    );
    if (rest.length > 2) lines.push(paneWords[state.language].andMore(rest.length - 2));
    // A pin keeps its distance from the previous pin, and leaves room for the later pins.
    place = Math.min(Math.max(first.share, place + gap), 1 - (groups.length - 1 - index) * gap);
    return {
      kind: first.kind,
      atUs: first.atUs,
      share: first.share,
      place,
      label: lines.join('\n'),
      count: 1 + rest.length,
    };
  });
}

/** @returns the pinned marks in order, each with the later ones of its kind that are within reach */
function groupsOf(marks: readonly PlacedMark[], reach: number): [PlacedMark, ...PlacedMark[]][] {
  const groups: [PlacedMark, ...PlacedMark[]][] = [];
  for (const mark of marks.filter(({ kind }) => pinned.includes(kind))) {
    const last = groups.findLast(([first]) => first.kind === mark.kind);
    if (last && mark.share - last[0].share < reach) last.push(mark);
    else groups.push([mark]);
  }
  return groups;
}

function wordsOf({ subject, what }: MarkView): string {
  return neutraliseLine(`${subject} ${what}`.trim());
}

/** The marks around the chosen moment. */
function markList({ cluster: { history }, state, text }: PageModel): DataBlock {
  const { allMarks, columns } = paneWords[state.language];
  const marks = history.marks();
  if (marks.length === 0) return line(dim(text.time.noMarks));
  const last = marks.findLastIndex(({ atUs }) => atUs <= (history.lookingAtUs ?? history.nowUs));
  const first = Math.max(0, Math.min(last - maxListed / 2, marks.length - maxListed));
  const rows = marks
    .slice(first, first + maxListed)
    .map((mark, index) => [
      { text: formatTime(mark.atUs, true), action: { kind: 'lookAt', atUs: mark.atUs } } as const,
      (pinned.includes(mark.kind) ? key : dim)(text.time.marks[mark.kind]),
      first + index === last ? strong(`❯ ${wordsOf(mark)}`) : wordsOf(mark),
    ]);
  return disclosure(strong(allMarks(marks.length)), [table([columns.time, columns.event, columns.message], rows)]);
}

function differenceBlocks(model: PageModel): DataBlock[] {
  const { history } = model.cluster;
  const words = model.text.time;
  const all = history.differences();
  if (all.length === 0) return history.travelled === undefined ? [line(dim(words.noDifferences))] : [];
  const signs = { added: ['+', 'good'], changed: ['~', 'warning'], removed: ['−', 'broken'] } as const;
  return [
    line(dim(words.differences(formatTime(history.lookingAtUs ?? 0, true)))),
    ...all
      .slice(0, maxDifferences)
      .flatMap(({ change, fields, subject }) => [
        subtitle({ text: `${signs[change][0]} ${words.change[change]}`, tone: signs[change][1] }, strong(subject)),
        ...(fields.length > 0
          ? [definitionList(fields.map((field) => [key(field.path), changeOf(field, model.state.language)]))]
          : []),
      ]),
    ...(all.length > maxDifferences ? [line(dim(words.more(all.length - maxDifferences)))] : []),
  ];
}
