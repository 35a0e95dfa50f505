/** Data types of the X-ray, with one view per tab; `tabs/` turns them into blocks. */

import type { CachesView } from '../../../sim/cluster/observe/caches.ts';
import type { IptablesView } from '../../../sim/cluster/observe/netfilter.ts';
import type { QueuesView } from '../../../sim/cluster/observe/queues.ts';
import type { RaftView } from '../../../sim/cluster/observe/raft.ts';
import type { DecisionsView } from '../../../sim/cluster/observe/scheduler.ts';
import type { WatchersView } from '../../../sim/cluster/observe/watchers.ts';
import type { Health } from '../../words/health.ts';
import type { CloseUpTab } from '../close-ups/close-up.ts';
import type { ConfigTab } from './config.ts';
import type { EventsTab } from './events.ts';
import type { FieldsTab, HistoryTab } from './history.ts';
import type { LogTab } from './log.ts';
import type { MachineTab } from './machine.ts';
import type { NodeTab } from './node.ts';
import type { OwnersTab } from './owners.ts';
import type { YamlTab } from './yaml.ts';

export type TabView =
  | CachesView
  | CloseUpTab
  | ConfigTab
  | DecisionsView
  | EventsTab
  | FieldsTab
  | HistoryTab
  | IptablesView
  | LogTab
  | MachineTab
  | NodeTab
  | OwnersTab
  | QueuesView
  | RaftView
  | WatchersView
  | YamlTab;
export type TabId = TabView['kind'];

export interface Inspection {
  /** `cp-1/etcd`, `node/node-2`, `pod/default/web-…`. */
  readonly id: string;
  readonly health: Health;
  /** The component's state, in the real component's terms. It is not translated. */
  readonly state: string;
  readonly tabs: readonly TabId[];
  readonly view: TabView;
}

/** A tab with a function that computes its content when it is opened. */
export type LazyTab = readonly [TabId, () => TabView | undefined];

export interface Subject extends Pick<Inspection, 'health' | 'state'> {
  /** In the order of the tabs. */
  readonly looks: readonly LazyTab[];
}
