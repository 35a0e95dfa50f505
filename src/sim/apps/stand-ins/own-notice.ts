/** What the program of an own image says at its start about the command and the ports that the simulator does not know. */

import type { OwnProgram } from '../../k8s/api/protocols/own-image.ts';
import type { Io } from '../../kernel/io.ts';
import { baseName } from '../../lib/paths.ts';
import { imageRegistry } from '../../linux/containerd/images.ts';

/** Leaves room for the rest of the sentence. */
const MAX_COMMAND_LENGTH = 80;

/**
 * @param ports  on which it will listen
 * @returns the sentence, which is expected if the cluster file describes what runs, and in a demo
 */
export function ownNotice(
  io: Io,
  { image, command }: { readonly image: string; readonly command: readonly string[] },
  { isCommand, listens }: OwnProgram & { readonly isCommand: boolean },
  ports: readonly number[],
): { readonly text: string; readonly isExpected: boolean } {
  const found = imageRegistry(io).lookUp(image);
  const isDescribed = found.ok && Object.keys(found.image.own ?? {}).length > 0;
  const isEntrypoint = found.ok && command.join(' ') === baseName(found.image.entrypoint[0] ?? '');
  const what = isEntrypoint ? image : `the command \`${shortened(command)}\` of ${image}`;
  const answers = ports.length === 0 ? 'does nothing' : `answers every path on ${ports.join(', ')}`;
  const does = isDescribed ? 'follows `images` of the cluster' : answers;
  const guess = listens === undefined && ports.length > 0 ? " The image's real ports are not checked." : '';
  return {
    text: `not simulated: ${what}. A stand-in runs in its place, and ${does}.${guess}`,
    isExpected: imageRegistry(io).expectsStandIns === true || (isDescribed && (isEntrypoint || isCommand)),
  };
}

/** Keeps whole arguments, because the value of a Secret is only hidden where it is complete. */
function shortened(command: readonly string[]): string {
  const end = command.findIndex(
    (word, index) => word.includes('\n') || command.slice(0, index + 1).join(' ').length > MAX_COMMAND_LENGTH,
  );
  return (end < 0 ? command : [...command.slice(0, end), '…']).join(' ');
}
