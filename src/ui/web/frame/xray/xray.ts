/** The X-ray of a component, a node or an object. */

import { type DataBlock, dim, line, matching } from '../../../tutor/blocks/data-blocks.ts';
import { markedPart } from '../../../tutor/cluster/marked-part.ts';
import { glyphs } from '../../../tutor/health.ts';
import type { TabView } from '../../../tutor/xray/inspection.ts';
import { chartBlocks } from '../../chart/blocks.ts';
import { closeUpBlocks } from '../../close-ups/blocks.ts';
import type { Block, Sheet } from '../frame.ts';
import { backButton, filterField, type PageModel } from '../parts.ts';
import { decisionBlocks, iptablesBlocks, raftBlocks, watcherBlocks } from './components.ts';
import { eventBlocks, fieldBlocks, historyBlocks, nodeBlocks, ownerBlocks, yamlBlocks } from './object.ts';
import { cacheBlocks, configBlocks, logBlocks, machineBlocks, queueBlocks } from './process.ts';

export function xraySheet(model: PageModel): Sheet {
  const { cluster, state, text } = model;
  const id = markedPart(model);
  const inspection = cluster.inspect(id, state.xray.tab);
  const head = { title: text.xray.title(id), buttons: state.xray.opened.length > 0 ? [backButton(model)] : [] };
  if (!inspection) return { ...head, id: `xray ${id}`, blocks: [line(dim(text.xray.none))] };
  const { health, tabs, view } = inspection;
  return {
    ...head,
    id: `xray ${id} ${view.kind}`,
    remark: `${glyphs[health]} ${inspection.state}`,
    ...(view.kind !== 'closeUp' && { field: filterField(model) }),
    tabs: tabs.map((tab) => ({
      label: text.xray.tabs[tab],
      action: { kind: 'tab', tab },
      isPrimary: tab === view.kind,
    })),
    blocks: closeUpBlocks(view, model) ?? tabBlocks(view, model),
    startsAtEnd: view.kind === 'log',
  };
}

function tabBlocks(view: TabView, model: PageModel): Block[] {
  const query = model.state.find.filters.xray ?? '';
  const found = matching(dataOf(view, model), query);
  const charts = view.kind === 'machine' && query === '' ? chartBlocks(view, model) : [];
  return found.length > 0 ? [...charts, ...found] : [line(dim(model.text.find.none))];
}

function dataOf(view: TabView, model: PageModel): DataBlock[] {
  switch (view.kind) {
    case 'caches':
      return cacheBlocks(view, model);
    case 'config':
      return configBlocks(view, model);
    case 'decisions':
      return decisionBlocks(view, model);
    case 'events':
      return eventBlocks(view, model);
    case 'fields':
      return fieldBlocks(view, model);
    case 'history':
      return historyBlocks(view, model);
    case 'iptables':
      return iptablesBlocks(view, model);
    case 'log':
      return logBlocks(view, model);
    case 'machine':
      return machineBlocks(view, model);
    case 'node':
      return nodeBlocks(view, model);
    case 'owners':
      return ownerBlocks(view, model);
    case 'queue':
      return queueBlocks(view, model);
    case 'raft':
      return raftBlocks(view, model);
    case 'watchers':
      return watcherBlocks(view, model);
    case 'yaml':
      return yamlBlocks(view, model);
    default:
      return [];
  }
}
