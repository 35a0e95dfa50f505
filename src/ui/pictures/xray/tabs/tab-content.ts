/** What each tab of the X-ray says, in all media. Close-ups and statecharts are drawings, which each medium lays out itself. */

import type { TutorState } from '../../../tutor/app/statechart/state.ts';
import type { Text } from '../../../tutor/app/text/text.ts';
import { type Blocks, blocksOf, type DataBlock } from '../../../words/data-blocks.ts';
import type { TabView } from '../inspection.ts';
import { configBlocks } from './config.ts';
import { decisionBlocks } from './decisions.ts';
import { fieldBlocks, historyBlocks } from './history.ts';
import { iptablesBlocks, nodeBlocks } from './node.ts';
import { eventBlocks, ownerBlocks, yamlBlocks } from './object.ts';
import { cacheBlocks, logBlocks, machineBlocks, queueBlocks, watcherBlocks } from './process.ts';
import { raftBlocks } from './raft.ts';

export interface TabContent {
  readonly blocks: readonly DataBlock[];
  /** The tab opens at its last line, and follows new lines. */
  readonly startsAtEnd: boolean;
  /** The terminal cuts long lines instead of wrapping them. */
  readonly keepsColumns: boolean;
}

export function tabContent(view: TabView, text: Text): TabContent {
  return {
    blocks: blocksOf(tabBlocks(view, text)),
    startsAtEnd: view.kind === 'log',
    keepsColumns: view.kind === 'decisions' || view.kind === 'raft',
  };
}

/** The memory's raw fields are open if the user has asked for them, or is searching the tab. */
export function withMemoryAsAsked(view: TabView, { find, xray }: TutorState): TabView {
  return view.kind === 'machine' && (xray.showsMemory || find.filters.xray) ? { ...view, showsMemory: true } : view;
}

function tabBlocks(view: TabView, text: Text): Blocks {
  switch (view.kind) {
    case 'caches':
      return cacheBlocks(view, text);
    case 'closeUp':
      return [];
    case 'config':
      return configBlocks(view, text);
    case 'decisions':
      return decisionBlocks(view, text);
    case 'events':
      return eventBlocks(view, text);
    case 'fields':
      return fieldBlocks(view, text);
    case 'history':
      return historyBlocks(view, text);
    case 'iptables':
      return iptablesBlocks(view, text);
    case 'log':
      return logBlocks(view, text);
    case 'machine':
      return machineBlocks(view, text);
    case 'node':
      return nodeBlocks(view, text);
    case 'owners':
      return ownerBlocks(view, text);
    case 'queue':
      return queueBlocks(view, text);
    case 'raft':
      return raftBlocks(view, text);
    case 'watchers':
      return watcherBlocks(view, text);
    case 'yaml':
      return yamlBlocks(view, text);
  }
}
