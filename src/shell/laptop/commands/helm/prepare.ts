/**
 * Preparation of an installation: names, values, and the rendered chart.
 * @source helm pkg/action/install.go, pkg/cmd/install.go
 */

import { errorMessage } from '../../../../sim/lib/engine/error-message.ts';
import { goQuote } from '../../../../sim/lib/go-quote.ts';
import { baseName } from '../../../../sim/lib/paths.ts';
import { type Chart, definitionsOf } from './chart.ts';
import { HelmError } from './errors.ts';
import type { Values } from './merge-maps.ts';
import { Cluster, type ReleaseObject } from './releases/cluster.ts';
import { waitUntil } from './releases/readiness.ts';
import type { Hook } from './releases/release.ts';
import { Storage } from './releases/storage.ts';
import { givenValues, installableChart } from './repositories/chart-source.ts';
import { processDependencies } from './repositories/dependencies.ts';
import { renderChart } from './resources-of-chart.ts';
import type { HelmRun } from './run.ts';
import { checkSchemas } from './schema.ts';
import { type Capabilities, defaultCapabilities } from './templates/template-data.ts';
import { Coalescing } from './values.ts';

export type DryRun = 'none' | 'client' | 'server';

/** Reads the spellings of `--dry-run`. */
export function dryRunOf(run: HelmRun, isTemplate = false): DryRun {
  const value = run.flags.is('validate') ? 'server' : run.flags.text('dry-run');
  const bad = (valid: string) => new HelmError(`invalid dry-run value (${goQuote(value)}). Must be ${valid}`);
  if (value === 'unset') {
    run.log('WARN', "--dry-run is deprecated and should be replaced with '--dry-run=client'");
    return 'client';
  }
  if (value === 'client' || value === 'server') return value;
  const isFalse = /^(0|f|F|false|FALSE|False)$/.test(value);
  if (isTemplate && (isFalse || value === 'none')) throw bad('"server" or "client"');
  if (value === 'none') return value;
  if (!isFalse && !/^(1|t|T|true|TRUE|True)$/.test(value)) throw bad('"none", "server", or "client"');
  const strategy = isFalse ? 'none' : 'client';
  run.log('WARN', `boolean '--dry-run=${value}' flag is deprecated and must be replaced with '--dry-run=${strategy}'`);
  return strategy;
}

const NAME = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;

/** @returns why a release name is invalid; undefined if it is valid */
export function nameProblem(name: string): string | undefined {
  if (name === '') return 'no name provided';
  if (name.length <= 53 && NAME.test(name)) return undefined;
  return `invalid release name, must match regex ${NAME.source} and the length must not be longer than 53`;
}

/** Name of the release and of the chart, from arguments and flags. */
function nameAndChart({ flags, context }: HelmRun, fallback: string): [name: string, chart: string] {
  const [first = '', second, ...rest] = flags.args;
  if (rest.length > 0) throw new HelmError(`expected at most two arguments, unexpected arguments: ${rest.join(', ')}`);
  if (second !== undefined) {
    if (flags.is('generate-name')) throw new HelmError('cannot set --generate-name and also specify a name');
    return [first, second];
  }
  if (fallback !== '') return [fallback, first];
  if (!flags.is('generate-name')) throw new HelmError('must either provide a name or specify --generate-name');
  const base = baseName(first).replace(/\..*$/, '') || 'chart';
  return [`${base}-${Math.floor(context.now() / 1_000)}`, first];
}

/** A rendered chart and its destination. */
export interface Prepared {
  readonly name: string;
  readonly chart: Chart;
  readonly values: Values;
  readonly hooks: readonly Hook[];
  readonly manifest: string;
  readonly notes: string;
  /** Undefined if the cluster is not contacted. */
  readonly cluster: Cluster | undefined;
  readonly dryRun: DryRun;
}

export interface InstallPurpose {
  /** Default name of the release. */
  readonly name: string;
  readonly isTemplate?: boolean;
  /** Whether the name of an earlier release may be reused. */
  readonly replaces?: boolean;
}

export async function prepareInstall(run: HelmRun, purpose: InstallPurpose): Promise<Prepared> {
  const { flags } = run;
  const { name: fallback, isTemplate = false, replaces = flags.is('replace') } = purpose;
  const dryRun = dryRunOf(run, isTemplate);
  const [name, reference] = nameAndChart(run, fallback);
  const values = await givenValues(run);
  const chart = await installableChart(run, reference);
  const cluster = dryRun === 'client' ? undefined : await reachable(run);
  if (dryRun === 'none' && flags.is('hide-secret')) throw hidingProblem(run);
  await checkName(run, name, dryRun === 'none' ? cluster : undefined, replaces);
  try {
    processDependencies(chart, values, run.warn);
  } catch (error) {
    run.log('ERROR', 'chart dependencies processing failed', { error: errorMessage(error) });
    throw new HelmError(`chart dependencies processing failed: ${errorMessage(error)}`);
  }
  if (cluster !== undefined && !flags.is('skip-crds')) await installDefinitions(run, cluster, chart, dryRun);
  const capabilities = await (cluster?.capabilities() ?? givenCapabilities(run));
  const release = { name, namespace: run.namespace, revision: 1, isUpgrade: flags.is('is-upgrade') };
  const rendered = await renderRelease(run, { chart, values, release, capabilities, cluster });
  return { ...rendered, name, chart, values, cluster, dryRun };
}

/** Checks that the name is valid and, if there is a cluster, not in use. */
async function checkName(run: HelmRun, name: string, cluster: Cluster | undefined, replaces: boolean): Promise<void> {
  const fail = (problem: string) => {
    run.log('ERROR', 'release name check failed', { error: problem });
    return new HelmError(`release name check failed: ${problem}`);
  };
  const problem = nameProblem(name);
  if (problem !== undefined) throw fail(`release name ${goQuote(name)}: ${problem}`);
  if (cluster === undefined) return;
  const [last] = await new Storage(cluster.session, run.namespace).history(name).catch(() => []);
  const isFree = replaces && ['uninstalled', 'failed'].includes(last?.info.status ?? '');
  if (last !== undefined && !isFree) throw fail('cannot reuse a name that is still in use');
}

/** Capabilities from flags and defaults, without contacting the cluster. */
function givenCapabilities({ flags }: HelmRun): Capabilities {
  const capabilities = defaultCapabilities(flags.text('kube-version'), flags.list('api-versions'));
  if (typeof capabilities === 'string') throw new HelmError(capabilities);
  return capabilities;
}

export function hidingProblem(run: HelmRun): HelmError {
  const problem = 'hiding Kubernetes secrets requires a dry-run mode';
  if (run.command !== 'upgrade') run.log('ERROR', problem);
  return new HelmError(problem);
}

interface RenderInput {
  readonly chart: Chart;
  readonly values: Values;
  readonly release: { name: string; namespace: string; revision: number; isUpgrade: boolean };
  readonly capabilities: Capabilities;
  readonly cluster: Cluster | undefined;
}

export function renderRelease(run: HelmRun, { chart, values, release, capabilities, cluster }: RenderInput) {
  const computed = new Coalescing(run.warn).chart(chart, values);
  if (!run.flags.is('skip-schema-validation')) checkSchemas(chart, computed);
  const lookup = cluster === undefined ? undefined : cluster.lookUp.bind(cluster);
  return renderChart(run, { chart, values: computed, release, capabilities, lookup });
}

export async function reachable(run: HelmRun): Promise<Cluster> {
  try {
    return new Cluster(await run.session(), run.namespace);
  } catch (error) {
    if (run.command !== 'install' && run.command !== 'template') throw error;
    run.log('ERROR', `cluster reachability check failed: ${errorMessage(error)}`);
    throw new HelmError(`cluster reachability check failed: ${errorMessage(error)}`);
  }
}

/** Installs CRDs before the other objects, which may use them. */
async function installDefinitions(run: HelmRun, cluster: Cluster, chart: Chart, dryRun: DryRun): Promise<void> {
  const definitions = definitionsOf(chart);
  if (definitions.length === 0) return;
  if (dryRun !== 'none') {
    run.log('WARN', 'This chart or one of its subcharts contains CRDs. Rendering may fail or contain inaccuracies.');
    return;
  }
  const made: ReleaseObject[] = [];
  for (const { name, data } of definitions) {
    try {
      const items = await cluster.build(data, false);
      await cluster.create(items, { onServer: run.flags.is('server-side') });
      made.push(...items);
    } catch (error) {
      if (!/already exists/.test(errorMessage(error)))
        throw new HelmError(`failed to install CRD ${name.replace(/^[^/]*\//, '')}: ${errorMessage(error)}`);
    }
  }
  await waitUntil(cluster, made, 60_000, 'objects');
}
