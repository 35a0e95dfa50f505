/** The views of the scene, of the trace and of the causes of a problem. */

import { clusterRemark } from '../../../cluster/cluster-map.ts';
import { describeRow } from '../../../cluster/describe/describe-trace.ts';
import { paneWords } from '../../../pictures/xray/pane-words.ts';
import { traceInSight } from '../../../tutor/live-cluster/trace-scroll.ts';
import { line, table, tree } from '../../../words/data-blocks.ts';
import { formatTime } from '../../../words/format-time.ts';
import { type Content, dim, key, signed, strong } from '../../../words/spans.ts';
import type { Block, Sheet } from '../../frame/frame.ts';
import { pageWords } from '../../words/page-words.ts';
import { sceneBlocks } from '../figure.ts';
import { filterField, type PageModel } from '../parts.ts';

/** The filter finds older rows. */
const maxRows = 200;

/** For the screens that have no pane. */
export function mapSheet(model: PageModel): Sheet {
  const { cluster, state } = model;
  return {
    id: 'map',
    title: paneWords[state.language].tabs.scene,
    remark: clusterRemark(cluster.cluster(), state.language),
    blocks: [clusterFigure(model)],
  };
}

/** The scene inside a view. It shows the machines if the lesson has no scene. */
export function clusterFigure(model: PageModel): Block {
  const { cluster, state } = model;
  const own = cluster.scene(state.language, state.overlays.includes('map'));
  return {
    kind: 'figure',
    blocks: sceneBlocks(model, own.kind === 'empty' ? cluster.scene(state.language, true) : own),
  };
}

/** Begins at the learner's last change, if there is one. A filter searches all rows. */
export function traceSheet(model: PageModel): Sheet {
  const { cluster, state, text } = model;
  const { columns } = paneWords[state.language];
  const top = state.find.filters.trace ? undefined : state.trace;
  const rows = traceInSight(cluster, top, maxRows).rows.map((row) => {
    const { message, receiver, sender, time } = describeRow(row, text.language);
    return [dim(time), [strong(sender), receiver], message];
  });
  return {
    id: top ? `trace ${top.atUs}` : 'trace',
    title: text.panes.trace,
    field: filterField(model),
    buttons: top ? [{ label: pageWords[state.language].newest, action: { kind: 'newest' } }] : [],
    blocks: [rows.length > 0 ? table([columns.time, columns.who, columns.message], rows) : line(dim(text.trace.none))],
    startsAtEnd: !top,
  };
}

/** Each cause stands below what it explains. Its time leads to that moment on the timeline. */
export function whySheet({ state: { why }, text }: PageModel): Sheet {
  const rows = why.lines.map(({ atUs, command, depth, hop, isRoot, text: sentence }, index): [number, Content] => [
    depth,
    [
      hop && (hop.isOk ? { text: '✓', tone: 'good' } : { text: '✗', tone: 'broken' }),
      isRoot ? [strong(sentence), signed('broken', text.why.root)] : sentence,
      atUs !== undefined && { text: formatTime(atUs, false), action: { kind: 'row', list: 'why', index } },
      command && key(`$ ${command}`),
    ],
  ]);
  const { all, title, trying } = text.time.why;
  return {
    id: 'why',
    title: title(why.name || all),
    blocks: [tree(rows), ...(why.isTrying ? [line(dim(trying))] : [])],
  };
}
