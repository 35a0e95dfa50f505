/**
 * `helm install`
 * @source helm pkg/action/install.go, pkg/cmd/install.go
 */

import { errorMessage } from '../../../../../sim/lib/engine/error-message.ts';
import { goQuote } from '../../../../../sim/lib/go-quote.ts';
import { HelmError } from '../errors.ts';
import { type InstallPurpose, type Prepared, prepareInstall } from '../prepare.ts';
import type { HelmRun } from '../run.ts';
import { type Cluster, owned, type ReleaseObject } from './cluster.ts';
import type { Release } from './release.ts';
import { adoptable, failureOf, hooksAt, labelsOf, storeFailed, succeed, waitIfRequested } from './steps.ts';
import { NOT_FOUND, Storage } from './storage.ts';
import { uninstallRelease } from './uninstall.ts';

/** @returns the release with its status */
export async function install(run: HelmRun, purpose: InstallPurpose = { name: '' }): Promise<Release> {
  const { flags } = run;
  const prepared = await prepareInstall(run, purpose);
  const { cluster, dryRun } = prepared;
  const release = firstRelease(run, prepared);
  const plan = cluster === undefined ? undefined : await planOf(run, cluster, release);
  if (cluster === undefined || plan === undefined || dryRun !== 'none') {
    release.info.description = 'Dry run complete';
    return release;
  }
  if (flags.is('create-namespace')) await createNamespace(cluster, run.namespace, release.apply_method === 'ssa');
  const storage = new Storage(cluster.session, run.namespace);
  if (purpose.replaces ?? flags.is('replace')) await replaceLast(storage, release);
  await storage.create(release);
  await apply(run, cluster, release, plan).catch((error: unknown) =>
    failInstall(run, cluster, release, failureOf(run, error)),
  );
  return succeed(run, storage, release, 'Install complete');
}

function firstRelease(run: HelmRun, { name, notes, chart, values, manifest, hooks }: Prepared): Release {
  const at = run.timestamp();
  return {
    name,
    info: {
      first_deployed: at,
      last_deployed: at,
      description: 'Initial install underway',
      status: 'pending-install',
      ...(notes === '' ? {} : { notes }),
    },
    chart,
    config: values,
    manifest,
    hooks,
    version: 1,
    namespace: run.namespace,
    apply_method: run.flags.text('server-side') === 'false' ? 'csa' : 'ssa',
    labels: labelsOf(run),
  };
}

interface Plan {
  readonly items: readonly ReleaseObject[];
  /** Existing objects that the release adopts. */
  readonly adopted: readonly ReleaseObject[];
}

async function planOf(run: HelmRun, cluster: Cluster, release: Release): Promise<Plan> {
  const isChecked = !run.flags.is('disable-openapi-validation');
  const built = await cluster.build(release.manifest, isChecked).catch((error: unknown) => {
    throw new HelmError(`unable to build kubernetes objects from release manifest: ${errorMessage(error)}`);
  });
  const items = owned(built, release);
  return { items, adopted: await adoptable(run, cluster, items, release, 'install') };
}

async function apply(run: HelmRun, cluster: Cluster, release: Release, { items, adopted }: Plan): Promise<void> {
  const onServer = release.apply_method === 'ssa';
  await hooksAt(run, cluster, release, 'pre-install', 'failed pre-install: ');
  if (adopted.length === 0) await cluster.create(items, { onServer });
  else await cluster.update(adopted, items, { onServer, force: run.flags.is('force-conflicts') }, true);
  await waitIfRequested(run, cluster, items);
  await hooksAt(run, cluster, release, 'post-install', 'failed post-install: ');
}

async function failInstall(run: HelmRun, cluster: Cluster, release: Release, problem: string): Promise<never> {
  const { name, info } = release;
  info.status = 'failed';
  info.description = `Release ${goQuote(name)} failed: ${problem}`;
  await storeFailed(run, cluster, release);
  if (run.flags.is('rollback-on-failure') || run.flags.is('atomic')) {
    await uninstallRelease(run, cluster, name, { keepsHistory: false });
    throw new HelmError(
      `release ${name} failed, and has been uninstalled due to rollback-on-failure being set: ${problem}`,
    );
  }
  throw new HelmError(problem);
}

async function createNamespace(cluster: Cluster, name: string, onServer: boolean): Promise<void> {
  const manifest = JSON.stringify({ apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels: { name } } });
  await cluster.create(await cluster.build(manifest, true), { onServer }).catch((error: unknown) => {
    if (!/already exists/.test(errorMessage(error))) throw error;
  });
}

/** With a reused name, the release continues with the next revision. */
async function replaceLast(storage: Storage, release: Release): Promise<void> {
  const last = await storage.last(release.name).catch((error: unknown) => {
    if (errorMessage(error) === NOT_FOUND) return undefined;
    throw error;
  });
  if (last === undefined) return;
  release.version = last.version + 1;
  if (last.info.status === 'failed') return;
  last.info.status = 'superseded';
  last.info.description = 'superseded by new release';
  await storage.update(last);
}
