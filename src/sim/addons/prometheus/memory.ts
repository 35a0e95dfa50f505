/** The memory of a Prometheus process. */
import type { ApiClient } from '../../k8s/client/api-client.ts';
import type { InformerSet } from '../../k8s/client/informer.ts';
import type { Config } from './config.ts';
import type { Options } from './options.ts';
import type { Evaluation } from './promql/evaluate.ts';
import type { Labels } from './promql/values.ts';
import type { Alert, RuleGroup } from './rules.ts';
import { type Source, samplesOf } from './samples.ts';
import type { Target } from './scrape/targets.ts';

export interface Prometheus {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly uid: number;
  readonly groups: readonly number[];
  options: Options | undefined;
  config: Config | undefined;
  configText: string;
  client: ApiClient | undefined;
  /** Informers by path, started for what the configuration needs. */
  readonly caches: InformerSet<string>;
  /** The caches have changed, and the targets are not updated yet. */
  isStale: boolean;
  targets: Map<string, Target>;
  dropped: { readonly job: string; readonly labels: Labels }[];
  /** Samples of targets that have disappeared. */
  ended: Source[];
  groupsOfRules: readonly RuleGroup[];
  /** Alerts that have ended and are still to be reported. */
  resolved: Alert[];
  startedMs: number;
  /** An earlier process has used the data directory, from which a real one would load its samples. */
  hasLostSamples?: true;
  /** Why the last reload failed; '' if it succeeded. */
  reloadError: string;
}

export function evaluationAt(me: Prometheus, nowMs: number): Evaluation {
  const sources = [...me.targets.values(), ...me.groupsOfRules].map(({ source }) => source);
  return { samples: samplesOf([...sources, ...me.ended]), nowMs, stepMs: me.config?.evaluationIntervalMs ?? 60_000 };
}
