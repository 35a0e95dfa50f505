/** `check`: tells which manifests the API server would refuse. */

import { readyWorld } from '../../../shell/boot/booted-world.ts';
import { isDnsLabel } from '../../../sim/k8s/api/names.ts';
import { reportCrashes } from '../../../ui/cluster/crash-report.ts';
import { check } from '../../check/check.ts';
import { objectsIn } from '../../check/documents.ts';
import { reportJunit, reportText } from '../../check/report-text.ts';
import type { Report } from '../../check/verdict.ts';
import { progressDirectory } from '../../nodejs/state-folder.ts';
import { clusterFromFlags } from '../cluster-flags.ts';
import { type CommandRun, complain, exitStatus } from '../command.ts';
import { readManifestFiles } from '../manifest-files.ts';

export const runCheck: CommandRun = async (parsed, context) => {
  const { lists, values, switches } = parsed;
  const misuse = (sentence: string) => complain(context, sentence, exitStatus.usage);
  const paths = lists.get('file') ?? [];
  if (paths.length === 0) return misuse('check needs manifests: check -f policies/ -f manifests/');
  const namespace = values.get('namespace');
  if (namespace !== undefined && isDnsLabel(namespace).length > 0)
    return misuse(`--namespace takes lower-case letters, digits and dashes, not ${JSON.stringify(namespace)}.`);
  const skips = [...new Set(lists.get('skip')?.flatMap((list) => list.split(',').map((skip) => skip.trim())))];
  if (skips.includes('')) return misuse('--skip takes a path or a kind, such as --skip charts --skip ServiceMonitor.');
  const spec = clusterFromFlags(parsed, context);
  if (typeof spec === 'string') return misuse(spec);
  if (spec.machines === 'bare') return misuse('bare machines have no API server to ask; name another cluster.');
  if (paths.includes('-') && context.stdin.isTTY)
    return misuse('-f - reads manifests from a pipe, but standard input is a terminal.');
  const files = await readManifestFiles(paths, skips);
  if (typeof files === 'string') return misuse(files);
  const found = files.flatMap(objectsIn);
  // An empty pipe or a wrong folder must not pass in CI.
  if (found.every((each) => 'verdict' in each && each.verdict === 'skipped')) {
    const reason = found.find((each) => 'verdict' in each);
    const why = reason === undefined ? '' : ` (${reason.file}: ${reason.warnings[0]})`;
    return misuse(
      `there is no Kubernetes object in ${paths.map((path) => (path === '-' ? 'standard input' : path)).join(', ')}${why}.`,
    );
  }
  const world = await readyWorld(spec, 1, context.platform.files, context.platform.program.onExit);
  const report = await check(world, found, namespace, {
    skips,
    ignoresUnknownKinds: switches.has('ignore-unknown-kinds'),
  });
  context.stdout.write(printed(report, values.get('output')));
  if (world.crashes.length === 0) return report.ok ? exitStatus.good : exitStatus.failed;
  context.stderr.write(reportCrashes(world, progressDirectory(context.environment), context.platform));
  return exitStatus.bug;
};

function printed(report: Report, format: string | undefined): string {
  if (format === 'json') return `${JSON.stringify(report, undefined, 2)}\n`;
  return format === 'junit' ? reportJunit(report) : reportText(report);
}
