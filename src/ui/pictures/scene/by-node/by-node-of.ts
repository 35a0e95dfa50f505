/** Arranges the chosen things by their nodes. */

import type { Language } from '../../../../sim/lib/language.ts';
import type { ReplayedHop } from '../../../cluster/time/traffic-view.ts';
import { type Component, noPods, unrevealed } from '../../facts/thing.ts';
import type { Subject } from '../../subject/subject.ts';
import { type ByNodeScene, noAttention } from '../cluster-scene.ts';

export function byNodeOf({ language }: Subject): ByNodeScene {
  return emptyByNode(language);
}

export function emptyByNode(language: Language): ByNodeScene {
  const own = (key: string): Component => ({
    key,
    name: key,
    shape: 'component',
    kind: '',
    details: [],
    copies: [],
    ...unrevealed,
  });
  const components = {
    apiServer: own('kube-apiserver'),
    etcd: own('etcd'),
    scheduler: own('kube-scheduler'),
    controllers: own('kube-controller-manager'),
  };
  const plane = { ...components, you: own('kubectl'), machines: [], waiting: noPods, missingCount: 0 };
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

/** While `slowly` plays on the stage, the subject is the components that act, and the object on which they act. */
export function withBeat(scene: ByNodeScene, beat: ReplayedHop): ByNodeScene {
  return { ...scene, closeUp: undefined, beat };
}
