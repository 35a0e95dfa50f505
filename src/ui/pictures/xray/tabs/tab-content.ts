/** What each tab of the X-ray says, in all media. Close-ups and statecharts are drawings, which each medium lays out itself. */

import type { Language } from '../../../../sim/lib/language.ts';
import { type Blocks, blocksOf, type DataBlock } from '../../../words/data-blocks.ts';
import type { TabView } from '../inspection.ts';
import type { XRayState } from '../position.ts';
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

export function tabContent(view: TabView, language: Language): TabContent {
  return {
    blocks: blocksOf(tabBlocks(view, language)),
    startsAtEnd: view.kind === 'log',
    keepsColumns: view.kind === 'decisions' || view.kind === 'raft',
  };
}

/** The memory's raw fields are open if the user has asked for them, or is searching the tab with `query`. */
export function withMemoryAsAsked(view: TabView, { showsMemory }: XRayState, query: string): TabView {
  return view.kind === 'machine' && (showsMemory || query !== '') ? { ...view, showsMemory: true } : view;
}

function tabBlocks(view: TabView, language: Language): Blocks {
  switch (view.kind) {
    case 'caches':
      return cacheBlocks(view, language);
    case 'closeUp':
      return [];
    case 'config':
      return configBlocks(view, language);
    case 'decisions':
      return decisionBlocks(view, language);
    case 'events':
      return eventBlocks(view, language);
    case 'fields':
      return fieldBlocks(view, language);
    case 'history':
      return historyBlocks(view, language);
    case 'iptables':
      return iptablesBlocks(view, language);
    case 'log':
      return logBlocks(view, language);
    case 'machine':
      return machineBlocks(view, language);
    case 'node':
      return nodeBlocks(view, language);
    case 'owners':
      return ownerBlocks(view, language);
    case 'queue':
      return queueBlocks(view, language);
    case 'raft':
      return raftBlocks(view, language);
    case 'watchers':
      return watcherBlocks(view, language);
    case 'yaml':
      return yamlBlocks(view, language);
  }
}
