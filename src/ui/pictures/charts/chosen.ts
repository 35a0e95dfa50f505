/** The pods and the controllers' keys that stand on a chart, and their names. Without entries that name any, they are the user's own. */

import type { Entry } from '../../../lessons/run/picture-entry.ts';
import { lastChangeIn } from '../../../sim/cluster/observe/changes.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { Pod } from '../../../sim/k8s/api/types.ts';
import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { splitPodName } from '../../words/pod-name.ts';
import { namesOfEntries, targetsOfEntries } from '../subject/entries.ts';
import { storedPods } from '../subject/pods.ts';
import {
  childrenOf,
  isOfSystem,
  podsOfEntry,
  workloadKindOf,
  workloadsIn,
  workloadsNamed,
} from '../subject/workloads.ts';

interface Key {
  readonly controller: string;
  readonly key: string;
  readonly name: string;
  readonly short: string;
}

const shortKinds: Readonly<Record<string, string>> = {
  deployment: 'deploy',
  replicaset: 'rs',
  statefulset: 'sts',
  daemonset: 'ds',
  cronjob: 'cj',
  job: 'job',
};
const longestOwner = 12;
const lastPods = memoizeLast<readonly Pod[]>();
const lastKeys = memoizeLast<readonly Key[]>();

export function chosenPods(world: World, entries: readonly Entry[]): readonly Pod[] {
  const stored = storedPods(world.kernel.state);
  return lastPods([stored, ...entries], () => {
    const hosts = namesOfEntries(entries, 'node', 'machine');
    const isPlaced = ({ spec: { nodeName } }: Pod) => nodeName && (hosts.length === 0 || hosts.includes(nodeName));
    const named = targetsOfEntries(entries).filter((target) => /^pods?\//.test(target) || workloadKindOf(target));
    if (named.length > 0) return [...new Set(named.flatMap((target) => podsOfEntry(world, target)))].filter(isPlaced);
    const placed = stored.filter(isPlaced);
    const own = placed.filter(({ metadata }) => !isOfSystem(metadata.namespace));
    return own.length === 0 && hosts.length > 0 ? placed : own;
  });
}

/** Each workload, and the ReplicaSets of a Deployment that have or want pods. */
export function chosenKeys(world: World, entries: readonly Entry[]): readonly Key[] {
  const { state } = world.kernel;
  const changes = Object.keys(shortKinds).map((kind) => lastChangeIn(state, `/registry/${kind}s`));
  return lastKeys([state, ...changes, ...entries], () => {
    const all = workloadsIn(world);
    const own = all.filter(({ metadata }) => !isOfSystem(metadata.namespace));
    const named = workloadsNamed(world, entries);
    return (targetsOfEntries(entries).some(workloadKindOf) ? named : own.length > 0 ? own : all).flatMap((workload) => {
      const sets = childrenOf(world, workload).filter(
        (each) => each.kind === 'ReplicaSet' && (each.spec.replicas || each.status?.replicas),
      );
      return [workload, ...sets].map(({ kind, metadata: { name, namespace } }) => {
        const short = shortKinds[kind.toLowerCase()] ?? kind;
        const end = kind === 'ReplicaSet' ? `-…${name.slice(-3)}` : '';
        return {
          controller: `${kind.toLowerCase()}-controller`,
          key: `${namespace}/${name}`,
          name: `${short}/${shortened(workload.metadata.name)}${end}`,
          short,
        };
      });
    });
  });
}

/** `web-7d4b9c6f5-jw7zc` → `web-…-jw7zc`, and `…jw7zc` for a narrow box. */
export function podNames(whole: string): { readonly name: string; readonly short: string } {
  const { end, gap, owner } = splitPodName(whole);
  const name = `${shortened(owner)}${owner.length <= longestOwner ? gap : ''}${end}`;
  return { name, short: end.length > 5 ? `…${end.slice(1)}` : name };
}

function shortened(name: string): string {
  return name.length <= longestOwner ? name : `${name.slice(0, longestOwner - 1)}…`;
}
