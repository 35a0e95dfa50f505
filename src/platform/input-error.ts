/** A mistake in a user's file that shows only when it is used. It is reported in one line, and never as a bug of the program. */
export class InputError extends Error {
  /** The exit status of a command that fails with it. */
  readonly status: number;

  constructor(message: string, status = 1) {
    super(message);
    this.status = status;
  }
}
