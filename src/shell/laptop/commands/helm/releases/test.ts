/**
 * `helm test`: runs the chart's test hooks.
 * @source helm pkg/action/release_testing.go, pkg/cmd/release_testing.go
 */

import { perform } from '../../../gateway/perform.ts';
import { HelmError } from '../errors.ts';
import { nameProblem, reachable } from '../prepare.ts';
import type { HelmRun } from '../run.ts';
import { byWeight, startHooks } from './hooks.ts';
import { releaseJson } from './release.ts';
import { printAs, releaseText } from './reports.ts';
import { Storage } from './storage.ts';

export async function test(run: HelmRun): Promise<void> {
  const { flags } = run;
  const [name = ''] = flags.args;
  const cluster = await reachable(run);
  if (nameProblem(name) !== undefined) throw new HelmError(`releaseTest: Release name is invalid: ${name}`);
  const storage = new Storage(cluster.session, run.namespace);
  const release = await storage.last(name);
  const filters = flags.list('filter');
  const named = (prefix: RegExp) => filters.filter((each) => prefix.test(each)).map((each) => each.replace(prefix, ''));
  const [included, excluded] = [named(/^name=/), named(/^!\s?name=/)];
  const isSelected = (hook: string) => !excluded.includes(hook) && (included.length === 0 || included.includes(hook));
  const selected = { ...release, hooks: release.hooks.filter((hook) => isSelected(hook.name)) };
  const { problem, cleanUp } = await startHooks(cluster, storage, selected, 'test', {
    timeoutMs: run.timeoutMs,
    onServer: release.apply_method === 'ssa',
    waits: true,
    timestamp: () => run.timestamp(),
  });
  const skipped = release.hooks.filter((hook) => !isSelected(hook.name));
  const whole = { ...release, hooks: [...skipped, ...selected.hooks] };
  await storage.update(whole);
  printAs(run, releaseJson(whole), () => releaseText(run, whole, { hidesNotes: true }));
  if (flags.is('logs')) {
    run.out('\n');
    for (const hook of selected.hooks.filter(({ events }) => events.includes('test')).sort(byWeight)) {
      const logs = await perform(
        cluster.session.request({
          method: 'GET',
          path: `/api/v1/namespaces/${run.namespace}/pods/${hook.name}/log`,
        }),
      );
      run.out(`POD LOGS: ${hook.name}\n${String(logs)}\n`);
    }
  }
  await cleanUp();
  if (problem !== undefined) throw problem;
}
