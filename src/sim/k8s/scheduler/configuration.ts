/**
 * KubeSchedulerConfiguration (kubescheduler.config.k8s.io/v1): profiles with the plugins of each extension point, their weights and
 * arguments. Resolved once into plain data.
 * @source pkg/scheduler/apis/config/v1/{defaults,default_plugins}.go, pkg/scheduler/framework/runtime/framework.go
 */

import type { FeatureGates } from './framework.ts';
import { EXTENSION_POINTS, type ExtensionPoint, PLUGINS, type PluginArgs } from './registry.ts';
import { configurationError, fitArgumentsError } from './validation.ts';

export interface PluginRef {
  readonly name: string;
  readonly weight?: number | undefined;
}

export interface PluginSet {
  readonly enabled?: readonly PluginRef[] | undefined;
  readonly disabled?: readonly PluginRef[] | undefined;
}

export interface ProfileConfiguration {
  readonly schedulerName?: string | undefined;
  readonly percentageOfNodesToScore?: number | undefined;
  readonly plugins?: Readonly<Partial<Record<ExtensionPoint | 'multiPoint', PluginSet>>> | undefined;
  readonly pluginConfig?: readonly { readonly name: string; readonly args?: PluginArgs | undefined }[] | undefined;
}

export interface KubeSchedulerConfiguration {
  readonly apiVersion?: string | undefined;
  readonly kind?: string | undefined;
  readonly profiles?: readonly ProfileConfiguration[] | undefined;
  readonly percentageOfNodesToScore?: number | undefined;
  readonly podInitialBackoffSeconds?: number | undefined;
  readonly podMaxBackoffSeconds?: number | undefined;
  readonly clientConnection?:
    | {
        readonly kubeconfig?: string | undefined;
        readonly qps?: number | undefined;
        readonly burst?: number | undefined;
      }
    | undefined;
  readonly leaderElection?:
    | {
        readonly leaderElect?: boolean | undefined;
        readonly leaseDuration?: string | undefined;
        readonly renewDeadline?: string | undefined;
        readonly retryPeriod?: string | undefined;
        readonly resourceLock?: string | undefined;
        readonly resourceName?: string | undefined;
        readonly resourceNamespace?: string | undefined;
      }
    | undefined;
}

/** A scheduler profile: the ordered plugins of each extension point, with all defaults applied. */
export interface Profile {
  readonly schedulerName: string;
  readonly percentageOfNodesToScore: number | undefined;
  readonly points: Readonly<Record<ExtensionPoint, readonly string[]>>;
  readonly weights: Readonly<Record<string, number>>;
  readonly args: Readonly<Record<string, PluginArgs>>;
}

export interface SchedulerConfiguration {
  readonly profiles: readonly Profile[];
  readonly percentageOfNodesToScore: number;
  readonly podInitialBackoffSeconds: number;
  readonly podMaxBackoffSeconds: number;
  readonly gates: FeatureGates;
}

export type ConfigurationResult =
  | { readonly ok: true; readonly configuration: SchedulerConfiguration }
  | { readonly ok: false; readonly error: string };

export const DEFAULT_SCHEDULER_NAME = 'default-scheduler';

export const DEFAULT_GATES: FeatureGates = {
  TaintTolerationComparisonOperators: false,
  StorageCapacityScoring: true,
  VolumeLimitScaling: true,
  DynamicResourceAllocation: true,
};

/** Applies the defaults; returns kube-scheduler's error message if the configuration is invalid. */
export function resolveConfiguration(given: KubeSchedulerConfiguration, gates = DEFAULT_GATES): ConfigurationResult {
  const error = configurationError(given, gates);
  if (error !== undefined) return { ok: false, error };
  const configured = given.profiles?.length ? given.profiles : [{}];
  const profiles: Profile[] = [];
  for (const profile of configured) {
    const schedulerName = profile.schedulerName ?? DEFAULT_SCHEDULER_NAME;
    const resolved = resolveProfile(schedulerName, profile, gates);
    if (typeof resolved === 'string') return { ok: false, error: creationError(schedulerName, resolved) };
    profiles.push(resolved);
  }
  return {
    ok: true,
    configuration: {
      profiles,
      percentageOfNodesToScore: given.percentageOfNodesToScore ?? 0,
      podInitialBackoffSeconds: given.podInitialBackoffSeconds ?? 1,
      podMaxBackoffSeconds: given.podMaxBackoffSeconds ?? 10,
      gates,
    },
  };
}

/** The configuration of a kube-scheduler without --config. */
export function defaultConfiguration(gates = DEFAULT_GATES): SchedulerConfiguration {
  const result = resolveConfiguration({}, gates);
  if (!result.ok) throw new Error(result.error);
  return result.configuration;
}

/** Why kube-scheduler rejects a profile although its plugins exist; undefined when it accepts it. */
export function profileError(profile: Profile): string | undefined {
  const name = profile.schedulerName;
  if (profile.points.queueSort.length !== 1) {
    const error = `only one queue sort plugin required for profile with scheduler name "${name}", but got ${profile.points.queueSort.length}`;
    return creationError(name, error);
  }
  if (profile.points.bind.length === 0)
    return creationError(name, `at least one bind plugin is needed for profile with scheduler name "${name}"`);
  return undefined;
}

function creationError(schedulerName: string, error: string): string {
  return `initializing profiles: creating profile for scheduler name ${schedulerName}: ${error}`;
}

function defaultPlugins(gates: FeatureGates): PluginRef[] {
  return [...PLUGINS.values()]
    .filter(({ name }) => name !== 'DynamicResources' || gates.DynamicResourceAllocation)
    .map(({ name, weight }) => ({ name, weight }));
}

function resolveProfile(schedulerName: string, profile: ProfileConfiguration, gates: FeatureGates): Profile | string {
  const multiPoint = mergeSets({ enabled: defaultPlugins(gates) }, profile.plugins?.multiPoint ?? {});
  const points: Record<string, readonly string[]> = {};
  const weights: Record<string, number> = {};
  const args = Object.fromEntries((profile.pluginConfig ?? []).map(({ name, args }) => [name, args ?? {}]));
  const fitError = fitArgumentsError(args['NodeResourcesFit']);
  if (fitError !== undefined) return `initializing plugin "NodeResourcesFit": ${fitError}`;
  for (const { name } of multiPoint) if (!PLUGINS.has(name)) return `PreFilterPlugin "${name}" does not exist`;
  for (const { name, weight } of multiPoint) weights[name] = weight || 1;
  for (const point of EXTENSION_POINTS) {
    const specific = profile.plugins?.[point] ?? {};
    const seen = new Set<string>();
    for (const { name, weight } of specific.enabled ?? []) {
      const entry = PLUGINS.get(name);
      const type = `${point[0]?.toUpperCase()}${point.slice(1)}Plugin`;
      if (entry === undefined) return `${type} "${name}" does not exist`;
      if (!entry.points.includes(point)) return `plugin "${name}" does not extend ${type} plugin`;
      if (seen.has(name)) return `plugin "${name}" already registered as "${type}"`;
      seen.add(name);
      if (point === 'score') weights[name] = weight || 1;
    }
    points[point] = expandPoint(point, multiPoint, specific);
  }
  return {
    schedulerName,
    percentageOfNodesToScore: profile.percentageOfNodesToScore,
    points: points as Record<ExtensionPoint, readonly string[]>,
    weights,
    args,
  };
}

/** Default plugins without the disabled ones; reconfigured ones keep their position, new ones are appended. */
function mergeSets(defaults: PluginSet, custom: PluginSet): PluginRef[] {
  const disabled = new Set((custom.disabled ?? []).map(({ name }) => name));
  const replacements = new Map((custom.enabled ?? []).map((plugin) => [plugin.name, plugin]));
  const merged: PluginRef[] = [];
  const replaced = new Set<string>();
  if (!disabled.has('*')) {
    for (const plugin of defaults.enabled ?? []) {
      if (disabled.has(plugin.name)) continue;
      const replacement = replacements.get(plugin.name);
      if (replacement !== undefined) replaced.add(plugin.name);
      merged.push(replacement ?? plugin);
    }
  }
  for (const plugin of custom.enabled ?? []) if (!replaced.has(plugin.name)) merged.push(plugin);
  return merged;
}

/** Order: plugins of the point that override multiPoint ones, then the rest of multiPoint, then the rest of the point. */
function expandPoint(point: ExtensionPoint, multiPoint: readonly PluginRef[], specific: PluginSet): string[] {
  const enabled = (specific.enabled ?? []).map(({ name }) => name);
  const disabled = new Set((specific.disabled ?? []).map(({ name }) => name));
  if (disabled.has('*')) return enabled;
  const brought = multiPoint
    .map(({ name }) => name)
    .filter((name) => PLUGINS.get(name)?.points.includes(point) && !disabled.has(name));
  const overrides = enabled.filter((name) => brought.includes(name));
  const rest = enabled.filter((name) => !brought.includes(name));
  return [...overrides, ...brought.filter((name) => !overrides.includes(name)), ...rest];
}
