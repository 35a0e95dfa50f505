/** A `ClusterProvider` in which nothing happens, for the time before the simulator is loaded and for benchmarks. */
import { laptopPlace } from '../../../shell/laptop/terminals/place.ts';
import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { PauseHolders } from '../../cluster/time/pause-holders.ts';
import { emptyByNode } from '../../pictures/scene/by-node/empty.ts';
import type { ByNodeScene } from '../../pictures/scene/cluster-scene.ts';
import { emptyScene, type Scene } from '../../pictures/scene/scene.ts';
import type { ClusterProvider } from './cluster-provider.ts';

function staticCluster(): ClusterProvider {
  const lastStage = memoizeLast<ByNodeScene>();
  const lastScene = memoizeLast<Scene>();
  const clock = { clock: () => ({ atUs: 0, isPaused: true, speed: 1, earliestUs: 0 }), setPaused: () => {} };
  return {
    ...clock,
    pauses: new PauseHolders(clock),
    name: '',
    revision: 0,
    second: 0,
    repro: '',
    revealed: { files: [], unread: [], used: [], isCopy: false },
    shared: () => undefined,
    crashes: [],
    cluster: () => ({ name: '', nodes: [], pods: [], services: 0 }),
    scene: (language) => lastScene([language], () => emptyScene(language)),
    stage: (language) => lastStage([language], () => emptyByNode(language)),
    asksForStage: () => false,
    controls: () => [],
    shownControls: () => [],
    trace: () => [],
    traffic: () => ({ flying: [], progress: 1, arrived: [], busy: new Set<string>() }),
    xray: () => undefined,
    inspect: () => undefined,
    subjects: () => [],
    shell: () => ({
      prompt: () => '',
      place: () => laptopPlace,
      run: async () => 0,
      complete: async () => ({ from: 0, candidates: [] }),
    }),
    pass: () => {},
    setSpeed: () => {},
    step: () => {},
    rewind: () => {},
    moment: () => ({ atUs: 0, inputs: 0 }),
    returnTo: () => {},
    letPass: () => {},
    arrive: () => {},
    undo: () => undefined,
    history: {
      typed: () => {},
      commands: [],
      changeCount: 0,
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
export const noCluster = staticCluster();
