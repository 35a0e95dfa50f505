/** The views of the whole cluster, of one machine, of the trace and of the causes of a problem. */

import { line, subtitle, table, tree } from '../../tutor/blocks/data-blocks.ts';
import { type Content, dim, key, linked, signed, strong } from '../../tutor/blocks/spans.ts';
import { clusterRemark } from '../../tutor/cluster/cluster-map.ts';
import { stateIn } from '../../tutor/cluster/state-words.ts';
import { traceInSight } from '../../tutor/cluster/trace-scroll.ts';
import { traceWords } from '../../tutor/cluster/trace-words.ts';
import { formatTime } from '../../tutor/format-time.ts';
import { pageText } from '../../tutor/text/page.ts';
import { paneText } from '../../tutor/text/pane.ts';
import { wholeFigureOf } from './figure.ts';
import type { Block, Sheet } from './frame.ts';
import { backButton, filterField, type PageModel, xrayOf } from './parts.ts';

/** The filter finds older rows. */
const maxRows = 200;

export function mapSheet(model: PageModel): Sheet {
  const { cluster, state, text } = model;
  if (state.closeUp !== '') return machineSheet(model);
  return {
    id: 'map',
    title: paneText[state.language].wholeCluster,
    remark: clusterRemark(cluster.cluster(), text),
    blocks: [wholeCluster(model)],
  };
}

export function wholeCluster(model: PageModel): Block {
  return { kind: 'figure', blocks: wholeFigureOf(model) };
}

/** All processes and pods of one machine. */
function machineSheet(model: PageModel): Sheet {
  const { cluster, state, text } = model;
  const node = state.closeUp;
  const { columns } = paneText[state.language];
  const processes = cluster.processes(node);
  const pods = cluster.cluster().pods.filter((pod) => pod.node === node);
  return {
    id: `map ${node}`,
    title: node,
    remark: text.map.processes(processes.length),
    buttons: [backButton(model), { label: paneText[state.language].tabs.xray, action: xrayOf(`node/${node}`) }],
    blocks: [
      tree(
        processes.map((each) => [
          each.depth,
          [linked(strong(each.name), each.id), signed(each.health, stateIn(text, each.state))],
        ]),
      ),
      subtitle(strong(text.cluster.pods(pods.length))),
      table(
        [columns.name, columns.state],
        pods.map(({ health, name, namespace, ready, state: word }) => [
          linked(`${namespace}/${name}`, `pod/${namespace}/${name}`),
          [signed(health, word), ready],
        ]),
      ),
    ],
  };
}

/** Begins at the learner's last change, if there is one. A filter searches all rows. */
export function traceSheet(model: PageModel): Sheet {
  const { cluster, state, text } = model;
  const { columns } = paneText[state.language];
  const top = state.find.filters.trace ? undefined : state.trace;
  const rows = traceInSight(cluster, top, maxRows).rows.map((row) => {
    const { message, receiver, sender, time } = traceWords(row, text);
    return [dim(time), [strong(sender), receiver], message];
  });
  return {
    id: top ? `trace ${top.atUs}` : 'trace',
    title: text.panes.trace,
    field: filterField(model),
    buttons: top ? [{ label: pageText[state.language].newest, action: { kind: 'newest' } }] : [],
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
  return { id: 'why', title: text.time.why.title(why.name || text.time.why.all), blocks: [tree(rows)] };
}
