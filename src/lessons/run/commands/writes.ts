/**
 * Decides what the learner has changed, as far as the text of a lesson can depend on it. Looking changes nothing, and neither do the learner's own
 * files. An input whose effect is unknown counts as a change.
 */

import { isLaptopsOwn } from '../../../platform/shared-folder.ts';
import { HOME } from '../../../shell/laptop/home/real-files.ts';
import { apiRequestOf } from '../../../shell/why/changes/changes.ts';
import { objectSince } from '../../../sim/cluster/observe/objects.ts';
import type { Input, KernelState, LoggedInput } from '../../../sim/cluster/world.ts';
import { at } from '../../../sim/lib/fields.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import type { Lesson } from '../../format/lesson/lesson.ts';
import { stepsBetween } from '../../format/lesson/tasks.ts';
import { isUndoable } from '../rewinds.ts';
import { commandsAt } from '../script/demonstration.ts';
import { onlyLooks } from './looking.ts';
import { requestsIn } from './requests.ts';

/** A longer wait that the step has not asked for counts as a change. */
export const LONGEST_WAIT_US = 60 * SECOND;

/** A lesson, and the index of the step that the learner has reached. */
export interface PlaceInLesson {
  readonly lesson: Lesson;
  readonly step: number;
}

/**
 * @param state  the cluster after these inputs
 * @returns      texts that are equal for all spellings of a change
 */
export function writesIn(place: PlaceInLesson, state: KernelState, inputs: readonly LoggedInput[]): Set<string> {
  const changing = inputs.filter((logged) => isUndoable(logged) && !isOwnFile(place, logged.input));
  return new Set(changing.flatMap((logged) => writesOf(state, logged)));
}

function writesOf(state: KernelState, logged: LoggedInput): readonly string[] {
  const { command, input, revision = 0 } = logged;
  const inContainer = containerLineOf(input);
  if (inContainer !== undefined) return onlyLooks(inContainer) ? [] : ['a command in a container'];
  const api = apiRequestOf(input);
  const isPassingPod = api?.resource === 'pods' && /^kubectl .*\brun .*--rm\b/.test(command?.line ?? '');
  const listsAlarms = input.type === 'request' && at(input.body, 'action') === 'GET';
  if (isPassingPod || listsAlarms) return [];
  const { changes } = requestsIn(state, [logged]);
  if (changes.length > 0 || !api || api.subresource === 'attach' || api.request.query?.['dryRun']) return changes;
  // A controller may have reverted the change, or replaced the deleted object.
  const { before, after } = objectSince(state, api, revision);
  const isTouched =
    before?.metadata.uid !== after?.metadata.uid || before?.metadata.generation !== after?.metadata.generation;
  return isTouched ? [`touched ${api.resource}/${api.namespace}/${api.name}`] : [];
}

/** @returns the command that `exec` starts, or the keys that are sent to it; undefined for any other input */
function containerLineOf(input: Input): string | undefined {
  if (input.type === 'feed') return String(at(input.item, 'stdin') ?? '');
  if (input.type !== 'request') return undefined;
  const words = at(input.body, 'command') ?? at(at(input.body, 'body'), 'command');
  if (!Array.isArray(words)) return undefined;
  return words[1] === '-c' && /sh$/.test(words[0]) ? words[2] : words.join(' ');
}

/** A file on the laptop is the lesson's if the lesson brings it, or if one of its commands so far names it or its folder. */
function isOwnFile({ lesson, step }: PlaceInLesson, input: Input): boolean {
  if (!('path' in input) || input.host !== 'laptop') return false;
  const isOwn = (path: string) => {
    const inHome = path.startsWith(HOME) ? path.slice(HOME.length) : undefined;
    if (inHome === undefined ? !path.startsWith('/tmp/') : isLaptopsOwn(inHome)) return false;
    const given = [...Object.keys(lesson.world.files), ...lesson.world.manifests.map(({ name }) => name)];
    const commands = stepsBetween(-1, step + 1).flatMap((index) => commandsAt(lesson, index, 'en'));
    const names = [...given, ...commands].flatMap((text) => text.split(/[^\w.-]+/));
    return !names.includes((inHome ?? path.slice('/tmp/'.length)).split('/')[0] ?? '');
  };
  return isOwn(input.path) && (!('to' in input) || isOwn(input.to));
}
