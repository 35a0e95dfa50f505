/** A `ClusterProvider` in which nothing happens, for the time before the simulator is loaded and for benchmarks. */
import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import type { ClusterView } from '../../cluster/parts-view.ts';
import { panoramaOfView } from '../../pictures/panorama/machines.ts';
import type { Panorama } from '../../pictures/panorama/panorama.ts';
import { emptyScene, type Scene } from '../../pictures/scene/scene.ts';
import type { ClusterProvider } from './cluster-provider.ts';

export function staticCluster(view: () => ClusterView): ClusterProvider {
  const lastPanorama = memoizeLast<Panorama>();
  const lastScene = memoizeLast<Scene>();
  return {
    revision: 0,
    repro: '',
    crashes: [],
    cluster: view,
    panorama: (language) => lastPanorama([view(), language], () => panoramaOfView(view(), language)),
    scene: (language) => lastScene([language], () => emptyScene(language)),
    controls: () => [],
    trace: () => [],
    traffic: () => ({ flying: [], progress: 1, arrived: [], busy: new Set<string>() }),
    clock: () => ({ atUs: 0, isPaused: true, speed: 1, earliestUs: 0 }),
    xray: () => undefined,
    inspect: () => undefined,
    subjects: () => [],
    shell: () => ({ prompt: () => '', run: async () => 0, complete: async () => ({ from: 0, candidates: [] }) }),
    pass: () => {},
    setPaused: () => {},
    setSpeed: () => {},
    step: () => {},
    rewind: () => {},
    moment: () => ({ atUs: 0, inputs: 0 }),
    returnTo: () => {},
    letPass: () => {},
    arrive: () => {},
    undo: () => undefined,
    history: {
      marks: () => [],
      nowUs: 0,
      lookingAtUs: undefined,
      look: () => {},
      differences: () => [],
      fork: () => {},
      others: [],
      takeOther: () => {},
      note: () => {},
    },
    seek: () => {},
    why: () => ({ name: '', lines: [] }),
    faults: { broken: () => [], next: () => ({ asks: 'KIND', words: [] }), about: () => '' },
    save: () => '{}',
    attach: async () => 'nothing to attach to',
  };
}

/** Stands in until the page's website or the linked lesson is open, so that no unseen cluster boots meanwhile. */
export const noCluster = staticCluster(() => ({ name: '', nodes: [], pods: [], services: 0 }));
