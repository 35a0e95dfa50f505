/** Steps that install, upgrade, rollback and uninstall share. */

import { errorMessage } from '../../../../../sim/lib/engine/error-message.ts';
import { HelmError, NotSimulated } from '../errors.ts';
import type { HelmRun } from '../run.ts';
import type { Cluster, ReleaseObject } from './cluster.ts';
import { type HookEvent, runHooks } from './hooks.ts';
import { waitUntil } from './readiness.ts';
import type { Release } from './release.ts';
import { Storage, SYSTEM_LABELS } from './storage.ts';

/** `--labels a=b,c=d` */
export function labelsOf({ flags }: HelmRun): Record<string, string> {
  const labels = Object.fromEntries(
    flags.list('labels').map((pair) => [pair.split('=')[0] ?? '', pair.split('=').slice(1).join('=')]),
  );
  if (Object.keys(labels).some((name) => SYSTEM_LABELS.includes(name)))
    throw new HelmError(
      `user supplied labels contains system reserved label name. System labels: [${SYSTEM_LABELS.join(' ')}]`,
    );
  return labels;
}

/** Whether to wait for objects: `--wait`, or a flag that implies it. */
export function waitsOf({ flags }: HelmRun): boolean {
  return flags.text('wait') !== 'hookOnly' || flags.is('rollback-on-failure') || flags.is('atomic');
}

/** @param prefix  of the error message if a hook fails */
export async function hooksAt(
  run: HelmRun,
  cluster: Cluster,
  release: Release,
  event: HookEvent,
  prefix = '',
  onServer = release.apply_method === 'ssa',
): Promise<void> {
  if (run.flags.is('no-hooks')) return;
  const storage = new Storage(cluster.session, run.namespace);
  const options = { timeoutMs: run.timeoutMs, onServer, waits: waitsOf(run), timestamp: () => run.timestamp() };
  await runHooks(cluster, storage, release, event, options).catch((error: unknown) => {
    throw new HelmError(prefix + errorMessage(error));
  });
}

/** Waits for the applied objects if the flags request it. */
export async function waitIfRequested(run: HelmRun, cluster: Cluster, items: readonly ReleaseObject[]): Promise<void> {
  if (waitsOf(run)) await waitUntil(cluster, items, run.timeoutMs, run.flags.is('wait-for-jobs') ? 'jobs' : 'objects');
}

/** @throws HelmError if some of the objects exist and do not belong to the release */
export async function adoptable(
  run: HelmRun,
  cluster: Cluster,
  items: readonly ReleaseObject[],
  release: Release,
  action: string,
) {
  const owner = run.flags.is('take-ownership') ? undefined : release;
  return cluster.adoptable(items, owner).catch((error: unknown) => {
    throw new HelmError(`unable to continue with ${action}: ${errorMessage(error)}`);
  });
}

export async function succeed(run: HelmRun, storage: Storage, release: Release, description: string): Promise<Release> {
  release.info.status = 'deployed';
  release.info.description = run.flags.text('description') || description;
  await storage.update(release);
  return release;
}

export const failureOf = (run: HelmRun, error: unknown) =>
  run.context.signal?.aborted === true ? 'context canceled' : errorMessage(error);

/** Stores a release that has failed. @throws HelmError if the user has interrupted helm, which then does nothing more */
export async function storeFailed(run: HelmRun, cluster: Cluster, release: Release): Promise<void> {
  const afterInterrupt = await run.sessionAfterInterrupt();
  await new Storage(afterInterrupt ?? cluster.session, run.namespace).update(release).catch(() => undefined);
  if (afterInterrupt === undefined) return;
  run.out(`Release ${release.name} has been cancelled.\n`);
  const undo = ['atomic', 'rollback-on-failure', 'cleanup-on-fail'].find((flag) => run.flags.is(flag));
  throw undo === undefined ? new HelmError('context canceled') : new NotSimulated(`--${undo} after an interrupt`);
}
