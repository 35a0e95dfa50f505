/** The state of a running script, and the errors that end it. */
import type { Fields, Value } from './values.ts';

/** Thrown to exit the process. */
export class Exit extends Error {
  readonly status: number;
  constructor(status: number) {
    super();
    this.status = status;
  }
}

/** An exception thrown by the script. */
export class Thrown extends Error {
  readonly value: Value;
  readonly line: number;
  constructor(value: Value, line: number) {
    super();
    this.value = value;
    this.line = line;
  }
}

export class NotSimulated extends Error {
  readonly line: number;
  constructor(line: number) {
    super();
    this.line = line;
  }
}

/** Thrown when the script exceeds its number of steps, as in an endless loop. */
export class Busy extends Error {}

export interface Evaluation {
  /** Global variables. */
  readonly globals: Fields;
  callNative(name: string, self: Value, args: readonly Value[]): Value;
  /** Computes members that are not stored in an object, such as the collections of `db`. */
  memberOf?(of: Fields, name: string): Value;
  /** Creates objects for `new ObjectId()` and the like. @returns undefined for an unknown class */
  construct?(name: string, args: readonly Value[]): Value;
  steps: number;
  /** Value of the last expression statement. */
  last: Value;
  /** Nested calls, now and at most. */
  depth: number;
  deepest: number;
  line: number;
}
