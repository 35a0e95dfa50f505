/** Creates the tutor's first cluster for `--cluster` and `--state`. */

import { resolve } from 'node:path';
import { bootedWorld, bootUntilReady } from '../../shell/boot/booted-world.ts';
import { createWorld, NAMED_CLUSTERS } from '../../sim/cluster/world.ts';
import type { Language } from '../../sim/lib/language.ts';
import type { TutorOpening } from '../../ui/tutor/app/set-up.ts';
import { sandboxDirectory } from '../../ui/tutor/saving/clusters/sandbox-files.ts';
import { readOwnSandbox, startOfSaved } from '../../ui/tutor/saving/clusters/saved-sandbox.ts';
import { progressPath } from '../../ui/tutor/saving/progress/progress-file.ts';
import { progressDirectory } from '../nodejs/state-folder.ts';
import { clusterFromFlags } from './cluster-flags.ts';
import type { CommandContext } from './command.ts';
import type { Parsed } from './flags.ts';
import { isSharedText, openGivenSession, type Refusal } from './saved-session.ts';
import { idleFlags, madeFromOf } from './state-flags.ts';

const defaultSeed = 1;
const maxWorkersTried = 50;

/** @returns an error message when there is no such cluster */
export async function openNamed(parsed: Parsed, context: CommandContext): Promise<TutorOpening | string> {
  const spec = clusterFromFlags(parsed, context);
  if (typeof spec === 'string') return spec;
  // The boot of a copy never happened in the original, so it is not shown.
  if (spec.copy !== undefined) return { world: await bootedWorld(spec, defaultSeed), isOld: true, isRunning: true };
  // The tutor shows the boot, so a cluster file boots once before, to refuse a bad one with one sentence.
  // For a large one that takes too long, and the map shows what fails.
  const isFile = !Object.values(NAMED_CLUSTERS).includes(spec);
  if (isFile && spec.workers <= maxWorkersTried) await bootUntilReady(createWorld(spec, defaultSeed));
  return { world: createWorld(spec, defaultSeed) };
}

export async function openMoment(
  path: string,
  parsed: Parsed,
  language: Language,
  context: CommandContext,
): Promise<TutorOpening | Refusal | string> {
  const { environment, platform } = context;
  const file = isSharedText(path) ? undefined : resolve(path);
  const own =
    file === undefined
      ? undefined
      : readOwnSandbox(platform.files, sandboxDirectory(progressPath(progressDirectory(environment))), file);
  const opened = await openGivenSession(path, context, language);
  if (!opened.ok) return opened;
  const [contrary] = idleFlags(parsed, opened.world, madeFromOf(opened.session)).contrary;
  if (contrary !== undefined) return `${contrary} does not fit the saved cluster of --state; leave one of them out.`;
  const start = await startOfSaved(platform, opened, file, own);
  return { ...start, folder: platform.sharedFolder ?? start.folder };
}
