/** Ends the tutor after an error, with what is needed to report it. */

import { InputError } from '../../../../platform/input-error.ts';
import type { Program } from '../../../../platform/platform.ts';
import { WHERE_TO_REPORT } from '../../../../sim/lib/project-address.ts';
import { plainText } from '../../../../sim/lib/schema/plain-text.ts';

/** Exit status after a bug of the tutor itself. */
export const bugStatus = 70;

/**
 * @param repro  returns what is needed to reproduce the bug, once the tutor runs
 * @returns a function that reports a bug, or a mistake in a user's file, and exits
 */
export function bugReporter(program: Program, repro: () => string | undefined): (error: unknown) => void {
  return (error) => {
    if (error instanceof InputError) {
      program.complain(`k8s-descompuesto: ${plainText(error.message)}\n`);
      return program.exit(error.status);
    }
    const message = error instanceof Error ? (error.stack ?? error.message) : String(error);
    program.complain(
      `k8s-descompuesto: this is our bug, sorry: ${plainText(message)}\nPlease report it ${WHERE_TO_REPORT} with what makes it happen again: ${repro() ?? 'the start'}\nYour progress is saved.\n`,
    );
    program.exit(bugStatus);
  };
}
