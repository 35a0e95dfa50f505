/** The timeline: a track with marks, and the cluster at the chosen moment or what has changed since. */

import { type Span, shownSpan } from '../../tutor/commands/timeline.ts';
import { formatTime } from '../../tutor/format-time.ts';
import { clip, neutralise } from '../../tutor/line.ts';
import { paneText } from '../../tutor/text/pane.ts';
import type { MarkKind, MarkView } from '../../tutor/view.ts';
import { wholeCluster } from './cluster-sheets.ts';
import { type DataBlock, definitionList, dim, disclosure, key, line, strong, subtitle, table } from './data-blocks.ts';
import type { Button, Sheet } from './frame.ts';
import { capitalized, commandButton, type PageScene, widePixels } from './parts.ts';
import { changeOf } from './xray/object.ts';

export interface TrackBlock extends Span {
  readonly kind: 'track';
  readonly label: string;
  readonly atUs: number;
  /** The beginning, the chosen moment and the end, as text. */
  readonly times: readonly [from: string, at: string, to: string];
  readonly pins: readonly Pin[];
  /** What the cluster did by itself. */
  readonly ticks: readonly Pick<Pin, 'kind' | 'share'>[];
  readonly zoom: readonly [wider: Button, closer: Button];
}

/** A command, a fault or a goal, with those that are too near for a pin of their own. */
export interface Pin {
  readonly kind: MarkKind;
  readonly atUs: number;
  /** Its place on the track, 0…1. */
  readonly share: number;
  readonly label: string;
  readonly count: number;
}

/** The first of these is shown where several are near. */
const pinned: readonly MarkKind[] = ['goal', 'fault', 'healed', 'command'];
const tickPlaces = 150;
const maxListed = 40;
const maxDifferences = 100;
const secondUs = 1_000_000;

export function timelineSheet(scene: PageScene): Sheet {
  const { cluster, state, text } = scene;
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
    blocks: [trackOf(scene), ...(isComparing ? differenceBlocks(scene) : [wholeCluster(scene)]), markList(scene)],
  };
}

function trackOf(scene: PageScene): TrackBlock {
  const { cluster, pixels, state, text } = scene;
  const { lookingAtUs } = cluster.history;
  const words = paneText[state.language];
  const { fromUs, toUs: endUs } = shownSpan(scene);
  // While time runs, the track changes once a second and not with every frame.
  const toUs = Math.max(fromUs + secondUs, Math.ceil(endUs / secondUs) * secondUs);
  const marks = cluster.history
    .marks()
    .filter(({ atUs }) => atUs >= fromUs && atUs <= toUs)
    .map((mark) => ({ ...mark, share: (mark.atUs - fromUs) / (toUs - fromUs) }));
  const nearest = pixels < widePixels ? 46 / (pixels - 72) : 0.05;
  const groups: (typeof marks)[] = [];
  for (const mark of pinned.flatMap((kind) => marks.filter((each) => each.kind === kind))) {
    const near = groups.find(([first = mark]) => Math.abs(first.share - mark.share) < nearest);
    if (near) near.push(mark);
    else groups.push([mark]);
  }
  const pins = groups.flatMap(([first, ...rest]): Pin[] => {
    if (!first) return [];
    const named = [first, ...rest.slice(0, 2)].sort((a, b) => a.atUs - b.atUs);
    const lines = named.map(
      (mark) => `${formatTime(mark.atUs, false)} ${text.time.marks[mark.kind]}: ${clip(wordsOf(mark), 90)}`,
    );
    const label = [...lines, ...(rest.length > 2 ? [words.andMore(rest.length - 2)] : [])].join('\n');
    return [{ kind: first.kind, atUs: first.atUs, share: first.share, label, count: 1 + rest.length }];
  });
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
    pins: pins.sort((a, b) => a.atUs - b.atUs),
    ticks: [...ticks].map(([place, kind]) => ({ kind, share: place / tickPlaces })),
    zoom: [
      commandButton('timelineWider', text.keys.timelineWider),
      commandButton('timelineCloser', text.keys.timelineCloser),
    ],
  };
}

function wordsOf({ subject, what }: MarkView): string {
  return neutralise(`${subject} ${what}`.trim()).replaceAll('\n', ' ');
}

/** The marks around the chosen moment. */
function markList({ cluster: { history }, state, text }: PageScene): DataBlock {
  const { allMarks, columns } = paneText[state.language];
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

function differenceBlocks(scene: PageScene): DataBlock[] {
  const { history } = scene.cluster;
  const words = scene.text.time;
  const all = history.differences();
  if (all.length === 0) return history.travelled === undefined ? [line(dim(words.noDifferences))] : [];
  const signs = { added: ['+', 'good'], changed: ['~', 'warning'], removed: ['−', 'broken'] } as const;
  return [
    line(dim(words.differences(formatTime(history.lookingAtUs ?? 0, true)))),
    ...all
      .slice(0, maxDifferences)
      .flatMap(({ change, fields, subject }) => [
        subtitle({ text: `${signs[change][0]} ${words.change[change]}`, style: signs[change][1] }, strong(subject)),
        ...(fields.length > 0
          ? [definitionList(fields.map((field) => [key(field.path), changeOf(field, scene)]))]
          : []),
      ]),
    ...(all.length > maxDifferences ? [line(dim(words.more(all.length - maxDifferences)))] : []),
  ];
}
