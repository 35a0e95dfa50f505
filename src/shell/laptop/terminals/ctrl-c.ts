/** A demo's way to write Ctrl-C as a command. */
export const CTRL_C = '^C';

/** Exit status after Ctrl-C. */
export const INTERRUPTED = 130;
