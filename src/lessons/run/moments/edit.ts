/** The change that one command has made to one thing, such as an object or a file. Unfinished lessons are saved with their edits. */
import { hashText } from '../../../sim/kernel/hash.ts';

export interface Change {
  /**
   * An `object` or a `file` has its content before and after. A `rename` has the two names, and a `start` is of a program that was not running.
   * An `action` changes something else, such as a route. A `restart` only makes programs read again what was changed before.
   */
  readonly kind: 'action' | 'file' | 'object' | 'rename' | 'restart' | 'start';
  /** The same for all edits of one thing. */
  readonly id: string;
  /** A target that is spelled out, see `target.ts`. */
  readonly at: string;
  /** `Secret cafe-ca`, `config.yaml` or `kubelet`; of an action, its command. */
  readonly name: string;
  /** Undefined if it did not exist. An object is JSON. */
  readonly before?: string | undefined;
  readonly after?: string | undefined;
  /** A file that no program reads, or a pod that the learner has started. It counts only if the task names it. */
  readonly isScratch?: boolean | undefined;
}

export interface Edit extends Change {
  /** The step that sets its task. */
  readonly task: number;
  /** The number of inputs before its command. */
  readonly inputs: number;
  readonly atUs: number;
}

const HIDDEN = '(hidden) ';

/** Stands for a value that is secret or long, and changes when the value does. */
export function hidden(value: string): string {
  return `${HIDDEN}${hashText(value)}`;
}

export function isHidden(value: string): boolean {
  return value.startsWith(HIDDEN);
}

export function action(at: string, command: string): Change {
  return { kind: 'action', id: `${at} ${command}`, at, name: command };
}

export function restart(at: string, command: string): Change {
  return { ...action(at, command), kind: 'restart' };
}
