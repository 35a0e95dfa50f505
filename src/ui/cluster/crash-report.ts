/** Reports a crash in the code of a simulated process: a bug of ours that does not stop the cluster. */

import { joinPath, quotePath } from '../../platform/path.ts';
import type { Platform } from '../../platform/platform.ts';
import { isFolderCopy } from '../../shell/laptop/home/real-files.ts';
import {
  describeRevealed,
  needsConsent,
  revealedBy,
  sharedSession,
} from '../../shell/laptop/sessions/shared-session.ts';
import { fileList } from '../../shell/laptop/text/name-list.ts';
import type { World } from '../../sim/cluster/world.ts';
import { crashText } from './crash-text.ts';

/** A crash leaves no time to ask, so inputs that may hold the text of a private file or of a real cluster are left out. */
export function reproOf(world: World): string {
  const { spec, seed, now, inputs } = world;
  const { files, isCopy, used } = revealedBy(world);
  const moment = `cluster ${spec.name}, seed ${seed}, at ${now} µs`;
  if (used.length > 0) return `${moment}; the inputs are left out, because they may quote ${fileList(used, 'en')}`;
  if (isCopy) return `${moment}; the inputs are left out, because they may quote your real cluster`;
  const last = JSON.stringify(inputs.filter((logged) => !isFolderCopy(logged)).slice(-20));
  return `${moment}, inputs ${last}${files.length > 0 ? `; they may quote your files ${fileList(files, 'en')}` : ''}`;
}

/**
 * Saves what `share` would print beside the progress file, because the user is asked to send it. Where `share` would ask, nothing is saved.
 * @returns the message for stderr; empty if nothing crashed
 */
export function reportCrashes(world: World, directory: string, { files, program }: Platform): string {
  const [first] = world.crashes;
  if (first === undefined) return '';
  if (needsConsent(revealedBy(world))) return crashText(first, reproOf(world));
  const { revealed, session } = sharedSession(world);
  const file = joinPath(directory, `crash-${program.id}.json`);
  const seed = `seed ${world.seed}`;
  if (files.save(file, `${JSON.stringify(session)}\n`, true) !== undefined) return crashText(first, seed);
  const repro = `${seed}, with the input log in ${file} (k8s-descompuesto replay ${quotePath(file)})`;
  return crashText(first, repro) + describeRevealed({ ...revealed, unread: [] }, 'en');
}
