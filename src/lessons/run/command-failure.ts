/** Decides which parts of a typed line have had their effect. A command has failed if it ended with an error and changed nothing. */

import type { EndedCommand } from '../../shell/laptop/context/session-memory.ts';
import { INTERRUPTED } from '../../shell/laptop/terminals/ctrl-c.ts';
import { apiRequestOf, isRealChange } from '../../shell/why/changes/changes.ts';
import { isCacheWrite, isChange, type LoggedInput, type World } from '../../sim/cluster/world.ts';
import { changesOfRequest } from './moments/object-changes.ts';

/** These commands only look, or pass on another program's status. Their error is an answer, such as “Forbidden” or “no such file”. */
const LOOKING =
  /(^|[\s'";|(])(cat|cmp|curl|diff|dig|getent|grep|ls|nc|nslookup|ping|test|wget|can-i|describe|events|exec|explain|get|health|is-active|is-enabled|logs|status|top)(\s|$)/;
const NOT_FOUND = 127;

/** For a line that is still running. */
export function hasEffect(world: World, line: string, firstInput: number): boolean {
  return LOOKING.test(line) || hasChanged(world, world.inputsSince(firstInput));
}

/**
 * @param line   the whole line
 * @param parts  its calls of kubectl, ssh and the other programs that are not built into the shell
 * @returns      the parts that have worked; undefined if nothing has failed
 */
export function workingParts(world: World, line: EndedCommand, parts: readonly EndedCommand[]): string[] | undefined {
  const worked = parts.filter((part) => !hasFailed(world, part));
  if (worked.length < parts.length) return worked.map(({ text }) => text);
  return parts.length === 0 && hasFailed(world, line) ? [] : undefined;
}

function hasFailed(world: World, { text, exitCode, isMistyped, firstInput, endInput }: EndedCommand): boolean {
  if (exitCode === 0 || exitCode === INTERRUPTED) return false;
  if (LOOKING.test(text) && !isMistyped && exitCode !== NOT_FOUND) return false;
  return !hasChanged(world, world.inputsSince(firstInput, endInput));
}

/** The input log also has the requests that the API server has refused. */
function hasChanged({ kernel }: World, inputs: readonly LoggedInput[]): boolean {
  return inputs.some((logged) => {
    const { input, refused, revision = 0 } = logged;
    const request = apiRequestOf(input);
    if (request) return isRealChange(logged) && changesOfRequest(kernel.state, revision, request, '').length > 0;
    // Any other request goes to etcd or the cloud, whose refusal is the command's error.
    return input.type !== 'request' && refused !== true && isChange(input) && !isCacheWrite(input);
  });
}
