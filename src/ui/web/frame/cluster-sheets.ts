/** The dialogs that show the cluster: map, X-ray, trace and timeline. */

import { hopWords, programsOnce } from '../../ink/map/message-list.ts';
import { composeClock } from '../../ink/parts/clock.ts';
import { legendLine, markedPart } from '../../ink/parts/map.ts';
import { composeDifferences, markLine } from '../../ink/parts/timeline.ts';
import { composeTrace } from '../../ink/parts/trace.ts';
import { openTab } from '../../ink/parts/xray/open-tab.ts';
import { glyphs } from '../../ink/theme.ts';
import { clusterRemark } from '../../tutor/cluster/cluster-map.ts';
import { stateIn } from '../../tutor/cluster/state-words.ts';
import { shownSpan } from '../../tutor/commands/timeline.ts';
import { formatMoment, formatTime } from '../../tutor/format-time.ts';
import { neutralise, withoutColours } from '../../tutor/line.ts';
import { pageText } from '../../tutor/text/page.ts';
import { chartBlocks } from '../chart/blocks.ts';
import { closeUpBlocks } from '../close-ups/blocks.ts';
import { drawMap } from '../drawing/map.ts';
import type { Block, Button, Line, Sheet } from './frame.ts';
import { commandButton, filterField, linesBlock, type PageScene, sheetPixels, widePixels, xrayOf } from './parts.ts';

/** The filter finds older rows. */
const maxRows = 500;
const maxMarks = 40;
const maxMessages = 5;

export function mapSheet(scene: PageScene): Sheet {
  const { cluster, state, text } = scene;
  if (state.closeUp !== '') return closeUpSheet(scene);
  const view = cluster.cluster();
  const once = programsOnce(view);
  const arrived = cluster.traffic().arrived.slice(-maxMessages).toReversed();
  const messages = arrived.map((hop) => `${formatMoment(hop.atUs)} ${hopWords([hop], text, once)}`);
  return {
    ...withClock(scene, clusterRemark(view, text)),
    id: 'map',
    title: text.places.map,
    blocks: [
      mapBlock(scene),
      linesBlock([legendLine(scene).trim(), '', ...(messages.length > 0 ? messages : [text.map.quiet])]),
    ],
  };
}

/** All processes and pods of one machine. */
function closeUpSheet(scene: PageScene): Sheet {
  const { cluster, state, text, theme } = scene;
  const node = state.closeUp;
  const processes = cluster.processes(node).map(
    ({ depth, health, id, name, state: word }): Line => ({
      text: `${'  '.repeat(depth)}${neutralise(name)}  ${theme.state(health, stateIn(text, word))}`,
      action: xrayOf(id),
    }),
  );
  const pods = cluster.cluster().pods.filter((pod) => pod.node === node);
  const cards = pods.map(({ health, name, namespace, ready, state: word }) => ({
    label: name,
    about: `${glyphs[health]} ${word} ${ready}`,
    remark: namespace,
    action: xrayOf(`pod/${namespace}/${name}`),
  }));
  return {
    ...withClock(scene, text.map.processes(processes.length)),
    id: `map ${node}`,
    title: node,
    tabs: [{ label: text.xray.title(node), action: xrayOf(`node/${node}`) }],
    blocks: [
      { kind: 'lines', lines: processes },
      { kind: 'cards', title: text.cluster.pods(pods.length), cards },
    ],
  };
}

export function xraySheet(scene: PageScene): Sheet {
  const { text } = scene;
  const id = markedPart(scene);
  const open = openTab(scene);
  const head = { id: `xray ${id}`, title: text.xray.title(id) };
  if (!open) return { ...head, blocks: [{ kind: 'text', text: [text.xray.none] }] };
  const { health, state, tabs, view } = open.inspection;
  const { head: top = [], lines, links, start } = open.tab;
  const linked = lines.map((line, row): Line => {
    const target = links?.get(row);
    return { text: line, action: target === undefined ? undefined : xrayOf(target) };
  });
  return {
    ...withClock(scene, `${glyphs[health]} ${state}`),
    ...head,
    tabs: tabs.map((tab) => ({
      label: text.xray.tabs[tab],
      action: { kind: 'tab', tab },
      isPrimary: tab === view.kind,
    })),
    blocks: closeUpBlocks(view, scene) ?? [
      ...(view.kind === 'machine' ? chartBlocks(view, scene) : []),
      ...(top.length > 0 ? [linesBlock(top)] : []),
      { kind: 'lines', lines: start === 'end' ? linked.slice(-maxRows) : linked, startsAtEnd: start === 'end' },
    ],
  };
}

/** Begins at the learner's last change, if there is one. A filter searches all rows. */
export function traceSheet(scene: PageScene): Sheet {
  const { cluster, state, text, theme } = scene;
  const top = state.find.filters.trace ? undefined : state.trace;
  const rows = top
    ? cluster
        .trace(4 * maxRows)
        .filter(({ atUs }) => atUs >= top.atUs)
        .slice(0, maxRows)
    : cluster.trace(maxRows);
  const lines = composeTrace(rows, Math.max(80, state.width - 4), 3 * maxRows, theme, text);
  const tabs: Button[] = top ? [{ label: pageText[state.language].newest, action: { kind: 'newest' } }] : [];
  return { ...withClock(scene, ''), id: 'trace', title: text.panes.trace, tabs, blocks: [linesBlock(lines, !top)] };
}

export function timelineSheet(scene: PageScene): Sheet {
  const { cluster, state, text, theme } = scene;
  const { history } = cluster;
  const { lookingAtUs, nowUs, others, travelled } = history;
  const atUs = lookingAtUs ?? nowUs;
  const time = formatTime(atUs, true);
  const marks = history.marks();
  const last = marks.findLastIndex((mark) => mark.atUs <= atUs);
  const first = Math.max(0, last - maxMarks / 2);
  const lines = marks.slice(first, first + maxMarks).map(
    (mark, index): Line => ({
      text: `${first + index === last ? '❯' : ' '} ${markLine(mark, theme, text)}`,
      action: { kind: 'lookAt', atUs: mark.atUs },
    }),
  );
  const differences = () =>
    lookingAtUs === undefined
      ? [text.time.pickMoment]
      : composeDifferences(history.differences(), 160, maxRows, theme, text);
  const commands = [
    'fork',
    'compare',
    ...(others.length > 0 ? (['otherCourse'] as const) : []),
    'timelineCloser',
    'timelineWider',
    'why',
  ] as const;
  return {
    id: 'timeline',
    title: text.time.title,
    remark:
      lookingAtUs === undefined
        ? text.time.asItIs
        : travelled === undefined
          ? text.time.asItWas(time)
          : text.time.goingTo(time),
    buttons: commands.map((command) => commandButton(command, text.keys[command])),
    blocks: [
      { kind: 'slider', label: time, ...shownSpan(scene), atUs },
      state.timeline.isComparing ? linesBlock(differences()) : mapBlock(scene),
      lines.length > 0 ? { kind: 'lines', lines } : linesBlock([text.time.noMarks]),
    ],
  };
}

function mapBlock(scene: PageScene): Block {
  return {
    kind: 'drawing',
    drawing: drawMap(scene, Math.min(sheetPixels(scene.pixels), 960), scene.pixels < widePixels),
  };
}

function withClock(scene: PageScene, remark: string): Pick<Sheet, 'buttons' | 'field' | 'remark'> {
  const { cluster, state, text, theme } = scene;
  const words = pageText[state.language];
  const clock = cluster.clock();
  const commands = ['slower', 'faster', 'oneEvent', 'seek', 'rewind', 'timeline', 'why'] as const;
  return {
    remark: [remark, withoutColours(composeClock(clock, theme, text))].filter(Boolean).join(' · '),
    field: filterField(scene),
    buttons: [
      commandButton('pause', clock.isPaused ? words.resume : words.pause),
      ...commands.map((command) => commandButton(command, text.keys[command])),
    ],
  };
}
