/** The scene of no cluster, for the time before the simulator is loaded. */

import type { Language } from '../../../../sim/lib/language.ts';
import { type Component, noPods, unrevealed } from '../../facts/thing.ts';
import { type ByNodeScene, noAttention } from '../cluster-scene.ts';

export function emptyByNode(language: Language): ByNodeScene {
  const own = (key: string, name = key): Component => ({
    key,
    name,
    shape: 'component',
    kind: '',
    details: [],
    copies: [],
    ...unrevealed,
  });
  const plane = {
    machines: [],
    you: own('kubectl'),
    apiServer: own('kube-apiserver', 'API server'),
    etcd: own('etcd'),
    scheduler: own('kube-scheduler', 'scheduler'),
    controllers: own('kube-controller-manager', 'controllers'),
    waiting: noPods,
    missingCount: 0,
  };
  const arranged = {
    language,
    links: [],
    trips: [],
    notes: [],
    attention: noAttention,
    askedDetails: [],
    furtherDetails: [],
  };
  return { kind: 'byNode', ...arranged, visitors: [], entrances: [], nodes: [], plane, isClosed: false, objects: [] };
}
