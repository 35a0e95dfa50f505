/** The X-ray of a component, a node or an object. */
import { markedPart } from '../../../ink/parts/map.ts';
import { glyphs } from '../../../ink/theme.ts';
import type { TabView } from '../../../tutor/xray/inspection.ts';
import { chartBlocks } from '../../chart/blocks.ts';
import { closeUpBlocks } from '../../close-ups/blocks.ts';
import { type DataBlock, dim, line, matching } from '../data-blocks.ts';
import type { Block, Sheet } from '../frame.ts';
import { backButton, filterField, type PageScene } from '../parts.ts';
import { decisionBlocks, iptablesBlocks, raftBlocks, watcherBlocks } from './components.ts';
import { eventBlocks, fieldBlocks, historyBlocks, nodeBlocks, ownerBlocks, yamlBlocks } from './object.ts';
import { cacheBlocks, configBlocks, logBlocks, machineBlocks, queueBlocks } from './process.ts';

export function xraySheet(scene: PageScene): Sheet {
  const { cluster, state, text } = scene;
  const id = markedPart(scene);
  const inspection = cluster.inspect(id, state.xray.tab);
  const head = { title: text.xray.title(id), buttons: state.xray.opened.length > 0 ? [backButton(scene)] : [] };
  if (!inspection) return { ...head, id: `xray ${id}`, blocks: [line(dim(text.xray.none))] };
  const { health, tabs, view } = inspection;
  return {
    ...head,
    id: `xray ${id} ${view.kind}`,
    remark: `${glyphs[health]} ${inspection.state}`,
    ...(view.kind !== 'closeUp' && { field: filterField(scene) }),
    tabs: tabs.map((tab) => ({
      label: text.xray.tabs[tab],
      action: { kind: 'tab', tab },
      isPrimary: tab === view.kind,
    })),
    blocks: closeUpBlocks(view, scene) ?? tabBlocks(view, scene),
    startsAtEnd: view.kind === 'log',
  };
}

function tabBlocks(view: TabView, scene: PageScene): Block[] {
  const query = scene.state.find.filters.xray ?? '';
  const found = matching(dataOf(view, scene), query);
  const charts = view.kind === 'machine' && query === '' ? chartBlocks(view, scene) : [];
  return found.length > 0 ? [...charts, ...found] : [line(dim(scene.text.find.none))];
}

function dataOf(view: TabView, scene: PageScene): DataBlock[] {
  switch (view.kind) {
    case 'caches':
      return cacheBlocks(view, scene);
    case 'config':
      return configBlocks(view, scene);
    case 'decisions':
      return decisionBlocks(view, scene);
    case 'events':
      return eventBlocks(view, scene);
    case 'fields':
      return fieldBlocks(view, scene);
    case 'history':
      return historyBlocks(view, scene);
    case 'iptables':
      return iptablesBlocks(view, scene);
    case 'log':
      return logBlocks(view, scene);
    case 'machine':
      return machineBlocks(view, scene);
    case 'node':
      return nodeBlocks(view, scene);
    case 'owners':
      return ownerBlocks(view, scene);
    case 'queue':
      return queueBlocks(view, scene);
    case 'raft':
      return raftBlocks(view, scene);
    case 'watchers':
      return watcherBlocks(view, scene);
    case 'yaml':
      return yamlBlocks(view, scene);
    default:
      return [];
  }
}
