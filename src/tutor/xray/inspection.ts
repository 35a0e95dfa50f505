/** Data types of the X-ray, with one view per tab; `parts/xray` draws them. */
import type { Health } from '../view.ts';
import type { CachesTab } from './caches.ts';
import type { ConfigTab } from './config.ts';
import type { DecisionsTab } from './decisions.ts';
import type { EventsTab } from './events.ts';
import type { FieldsTab, HistoryTab } from './history.ts';
import type { YamlTab } from './inspect-object.ts';
import type { IptablesTab } from './iptables.ts';
import type { LogTab } from './log.ts';
import type { MachineTab } from './machine.ts';
import type { NodeTab } from './node.ts';
import type { OwnersTab } from './owners.ts';
import type { QueueTab } from './queue.ts';
import type { RaftTab } from './raft.ts';
import type { WatchersTab } from './watchers.ts';

export type TabView =
  | CachesTab
  | ConfigTab
  | DecisionsTab
  | EventsTab
  | FieldsTab
  | HistoryTab
  | IptablesTab
  | LogTab
  | MachineTab
  | NodeTab
  | OwnersTab
  | QueueTab
  | RaftTab
  | WatchersTab
  | YamlTab;
export type TabId = TabView['tab'];

export interface Inspection {
  /** `cp-1/etcd`, `node/node-2`, `pod/default/web-…`. */
  readonly id: string;
  readonly health: Health;
  /** Its state, in the real component's terms. */
  readonly state: string;
  readonly tabs: readonly TabId[];
  readonly view: TabView;
}

/** A tab with a function that computes its content when it is opened. */
export type Look = readonly [TabId, () => TabView | undefined];

export interface Subject extends Pick<Inspection, 'health' | 'state'> {
  /** In the order of the tabs. */
  readonly looks: readonly Look[];
}
