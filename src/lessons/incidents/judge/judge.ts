/** Judges a repair by its effects, in copies of the cluster. It never compares it with the cure, so any fix counts that has the right effects. */

import type { Files } from '../../../platform/files.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { runIn } from '../../start/unseen.ts';
import type { Failure } from '../failure.ts';
import type { Cause, Draft } from '../incident.ts';
import { isApiWritable } from '../visit.ts';
import { copyOf, neutralCopyOf } from './laptop.ts';
import { judgeChanges, judgeMorning } from './morning.ts';
import { awaitService } from './service.ts';

/** The two results of a repair. The incident is solved if it `holds`. */
export interface Verdict {
  /** Service is back: nobody notices a symptom any more. */
  readonly restored: boolean;
  /** Service is back, and stays so until the next morning. */
  readonly holds: boolean;
  readonly failures: readonly Failure[];
}

/**
 * Gives the last change time to take effect, and tries the night if service is back then. The world does not change.
 * @param files  where the snapshot of the healthy system is. Without them, the judge has to boot that system
 */
export async function judge(world: World, draft: Draft, files: Files | undefined): Promise<Verdict> {
  const copy = await neutralCopyOf(world, draft, files);
  const now = await awaitService(copy, draft, files);
  const restored = now.length === 0;
  const later = restored ? await judgeMorning(copy, draft, files) : judgeChanges(copy, draft);
  return { restored, holds: restored && later === undefined, failures: later ? [...now, later] : now };
}

/** Whether the command that shows a cause still does. While the API is down, kubectl shows nothing, so its causes count as present. */
export async function isPresent(world: World, { look, shows }: Cause): Promise<boolean> {
  const copy = await copyOf(world);
  const { stdout, stderr } = await runIn(copy, look);
  return (stdout + stderr).includes(shows) || (look.includes('kubectl') && !(await isApiWritable(copy)));
}

export async function causesLeft(world: World, { causes }: Draft): Promise<Cause[]> {
  const left: Cause[] = [];
  for (const cause of causes) if (await isPresent(world, cause)) left.push(cause);
  return left;
}
