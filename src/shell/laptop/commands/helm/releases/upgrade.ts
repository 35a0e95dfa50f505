/**
 * `helm upgrade`
 * @source helm pkg/action/upgrade.go, pkg/cmd/upgrade.go
 */

import { errorMessage } from '../../../../../sim/lib/engine/error-message.ts';
import { goQuote } from '../../../../../sim/lib/go-quote.ts';
import type { Chart } from '../chart.ts';
import { HelmError, NotSimulated } from '../errors.ts';
import type { Values } from '../merge-maps.ts';
import { dryRunOf, hidingProblem, nameProblem, reachable, renderRelease } from '../prepare.ts';
import { givenValues, installableChart } from '../repositories/chart-source.ts';
import { processDependencies } from '../repositories/dependencies.ts';
import type { HelmRun } from '../run.ts';
import { Coalescing, copyOf } from '../values.ts';
import { type Cluster, isSame, owned, type ReleaseObject, UpdateError } from './cluster.ts';
import { install } from './install.ts';
import type { Release } from './release.ts';
import { isOnServer, rollBackTo } from './rollback.ts';
import { adoptable, failureOf, hooksAt, labelsOf, storeFailed, succeed, waitIfRequested } from './steps.ts';
import { Storage } from './storage.ts';

/** @returns the release, and whether it was newly installed */
export async function upgrade(run: HelmRun): Promise<{ readonly release: Release; readonly isNew: boolean }> {
  const { flags } = run;
  const [name = '', reference = ''] = flags.args;
  if (flags.is('install')) {
    const cluster = await reachable(run);
    const [last] = await new Storage(cluster.session, run.namespace).history(name);
    if (last === undefined || last.info.status === 'uninstalled') {
      if (flags.text('output') === 'table') run.out(`Release ${goQuote(name)} does not exist. Installing it now.\n`);
      return { release: await install(run, { name: '', replaces: last !== undefined }), isNew: true };
    }
  }
  const values = await givenValues(run);
  const chart = await installableChart(run, reference);
  try {
    return { release: await upgradeTo(run, name, chart, values), isNew: false };
  } catch (error) {
    if (error instanceof NotSimulated) throw error;
    throw new HelmError(`UPGRADE FAILED: ${errorMessage(error)}`);
  }
}

async function upgradeTo(run: HelmRun, name: string, chart: Chart, given: Values): Promise<Release> {
  const { flags } = run;
  const dryRun = dryRunOf(run);
  const cluster = await reachable(run);
  if (nameProblem(name) !== undefined) throw new HelmError(`release name is invalid: ${name}`);
  if (dryRun === 'none' && flags.is('hide-secret')) throw hidingProblem(run);
  const storage = new Storage(cluster.session, run.namespace);
  const { last, current } = await revisionsToLeave(storage, name);
  const values = reusedValues(run, chart, current, given);
  processDependencies(chart, values, run.warn);
  const filled = await renderRelease(run, {
    chart,
    values,
    release: { name, namespace: current.namespace, revision: last.version + 1, isUpgrade: true },
    capabilities: await cluster.capabilities(),
    cluster: dryRun === 'client' ? undefined : cluster,
  });
  const release = nextRelease(run, last, current, { ...filled, chart, config: values });
  const plan = await planOf(run, cluster, current, release);
  if (dryRun !== 'none') {
    release.info.description = flags.text('description') || 'Dry run complete';
    return release;
  }
  await storage.create(release, flags.number('history-max'));
  await apply(run, cluster, current, release, plan);
  current.info.status = 'superseded';
  await storage.update(current);
  return succeed(run, storage, release, 'Upgrade complete');
}

/** The latest revision, and the deployed one whose objects exist. */
async function revisionsToLeave(storage: Storage, name: string): Promise<{ last: Release; current: Release }> {
  const revisions = await storage.history(name);
  const [last] = revisions;
  if (last?.info.status.startsWith('pending-'))
    throw new HelmError('another operation (install/upgrade/rollback) is in progress');
  const deployed = revisions.find(({ info }) => info.status === 'deployed');
  const current = deployed ?? (['failed', 'superseded'].includes(last?.info.status ?? '') ? last : undefined);
  if (last === undefined || current === undefined) throw new HelmError(`${goQuote(name)} has no deployed releases`);
  return { last, current };
}

/** `--reuse-values`, `--reset-then-reuse-values`, or no new values: uses the values of the previous revision. */
function reusedValues(run: HelmRun, chart: Chart, current: Release, given: Values): Values {
  const { flags } = run;
  const config = copyOf(current.config ?? {});
  const coalescing = new Coalescing(run.warn);
  if (flags.is('reset-values')) return given;
  if (flags.is('reuse-values')) {
    chart.values = coalescing.chart(current.chart, config);
    return coalescing.tables(given, config);
  }
  if (flags.is('reset-then-reuse-values')) return coalescing.tables(given, config);
  return Object.keys(given).length === 0 ? config : given;
}

type RenderedRelease = Pick<Release, 'chart' | 'config' | 'manifest' | 'hooks'> & { readonly notes: string };

function nextRelease(run: HelmRun, last: Release, current: Release, { notes, ...filled }: RenderedRelease): Release {
  const { first_deployed } = current.info;
  const labels = Object.entries({ ...last.labels, ...labelsOf(run) }).filter(([, value]) => value !== 'null');
  return {
    name: last.name,
    info: {
      ...(first_deployed === undefined ? {} : { first_deployed }),
      last_deployed: run.timestamp(),
      description: 'Preparing upgrade',
      status: 'pending-upgrade',
      ...(notes === '' ? {} : { notes }),
    },
    ...filled,
    version: last.version + 1,
    namespace: current.namespace,
    apply_method: isOnServer(run, last) ? 'ssa' : 'csa',
    labels: Object.fromEntries(labels),
  };
}

interface Plan {
  readonly before: readonly ReleaseObject[];
  readonly after: readonly ReleaseObject[];
}

async function planOf(run: HelmRun, cluster: Cluster, current: Release, release: Release): Promise<Plan> {
  const isChecked = !run.flags.is('disable-openapi-validation');
  const after = owned(await cluster.build(release.manifest, isChecked), release);
  const before = await cluster.build(current.manifest, false).catch((error: unknown) => {
    throw new HelmError(`unable to build kubernetes objects from current release manifest: ${errorMessage(error)}`);
  });
  const fresh = after.filter((item) => !before.some((each) => isSame(each, item)));
  return { before: [...before, ...(await adoptable(run, cluster, fresh, release, 'update'))], after };
}

async function apply(
  run: HelmRun,
  cluster: Cluster,
  current: Release,
  release: Release,
  { before, after }: Plan,
): Promise<void> {
  const onServer = release.apply_method === 'ssa';
  const fromClient = onServer && current.apply_method !== 'ssa';
  let created: readonly ReleaseObject[] = [];
  try {
    await hooksAt(run, cluster, release, 'pre-upgrade', 'pre-upgrade hooks failed: ');
    try {
      const options = { onServer, force: run.flags.is('force-conflicts') };
      created = await cluster.update(before, after, options, fromClient);
      await waitIfRequested(run, cluster, after);
    } catch (error) {
      if (error instanceof UpdateError) created = error.created;
      await new Storage(cluster.session, run.namespace).update(current).catch(() => undefined);
      throw error;
    }
    await hooksAt(run, cluster, release, 'post-upgrade', 'post-upgrade hooks failed: ');
  } catch (error) {
    await failUpgrade(run, cluster, release, created, failureOf(run, error));
  }
}

async function failUpgrade(
  run: HelmRun,
  cluster: Cluster,
  release: Release,
  created: readonly ReleaseObject[],
  problem: string,
): Promise<never> {
  const { flags } = run;
  const { name, info } = release;
  const storage = new Storage(cluster.session, run.namespace);
  run.log('WARN', 'upgrade failed', { name, error: problem });
  info.status = 'failed';
  info.description = `Upgrade ${goQuote(name)} failed: ${problem}`;
  await storeFailed(run, cluster, release);
  if (flags.is('cleanup-on-fail')) await cluster.delete(created, 'Background');
  if (!flags.is('rollback-on-failure') && !flags.is('atomic')) throw new HelmError(problem);
  const revisions = await storage.history(name);
  const good = revisions.find((each) => ['superseded', 'deployed'].includes(each.info.status));
  if (good === undefined)
    throw new HelmError(
      `unable to find a previously successful release when attempting to rollback. original upgrade error: ${problem}`,
    );
  await rollBackTo(run, cluster, name, good.version).catch((error: unknown) => {
    throw new HelmError(
      `an error occurred while rolling back the release. original upgrade error: ${problem}: ${errorMessage(error)}`,
    );
  });
  throw new HelmError(
    `release ${name} failed, and has been rolled back due to rollback-on-failure being set: ${problem}`,
  );
}
