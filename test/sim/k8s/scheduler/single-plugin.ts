/** Runs one scheduler plugin alone on a list of objects. */
import type { KubeObject, Pod } from '../../../../src/sim/k8s/api/types.ts';
import { podInfoOf } from '../../../../src/sim/k8s/scheduler/cache/node-info.ts';
import { DEFAULT_GATES, resolveConfiguration } from '../../../../src/sim/k8s/scheduler/configuration.ts';
import { explain, snapshotOf } from '../../../../src/sim/k8s/scheduler/explain.ts';
import { filterNode, runPreFilter } from '../../../../src/sim/k8s/scheduler/filtering.ts';
import type { FeatureGates } from '../../../../src/sim/k8s/scheduler/framework.ts';
import { pluginsOf } from '../../../../src/sim/k8s/scheduler/profile-plugins.ts';
import type { PluginArgs } from '../../../../src/sim/k8s/scheduler/registry.ts';

interface PluginSettings {
  readonly args?: PluginArgs;
  readonly gates?: Partial<FeatureGates>;
}

export function singlePlugin(name: string) {
  return {
    /** The result of PreFilter and Filter for each node, in the order of `objects`: `fits`, or `code: reasons`. */
    filter(pod: Pod, objects: readonly KubeObject[], settings: PluginSettings = {}): string[] {
      const { profiles, gates } = configurationOf(name, settings);
      const plugins = pluginsOf(profiles[0]!);
      const cycle = { cluster: snapshotOf(objects), gates, now: '2026-01-01T09:00:00Z', random: () => 0 };
      const info = podInfoOf(pod);
      const preparation = runPreFilter(plugins, cycle, info);
      return [...cycle.cluster.nodes.values()].map((node) => {
        const status = preparation.rejection ?? filterNode(plugins, cycle, info, node, preparation);
        return status === undefined ? 'fits' : `${status.code}: ${status.reasons.join(', ')}`;
      });
    },
    /** The normalized score of each node, in the order of `objects`; undefined where the plugin did not score. */
    score(pod: Pod, objects: readonly KubeObject[], settings: PluginSettings = {}): (number | undefined)[] {
      const cluster = snapshotOf(objects);
      const { scores } = explain(pod, cluster, configurationOf(name, settings));
      return [...cluster.nodes.keys()].map((node) => scores[node]?.[name]);
    },
  };
}

function configurationOf(name: string, { args, gates }: PluginSettings) {
  const plugins = { multiPoint: { disabled: [{ name: '*' }], enabled: [{ name, weight: 1 }] } };
  const pluginConfig = args === undefined ? [] : [{ name, args }];
  const result = resolveConfiguration({ profiles: [{ plugins, pluginConfig }] }, { ...DEFAULT_GATES, ...gates });
  if (!result.ok) throw new Error(result.error);
  return result.configuration;
}
