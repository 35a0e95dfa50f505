/** A build runs in one piece and cannot be interrupted, so its work is limited. Bases and components that are used twice double it at each level. */
import { isRecord } from '../../../lib/is-record.ts';
import { limitExceeded } from '../../../lib/limit.ts';
import type { FileSystem } from '../client.ts';
import { RawExit } from '../errors.ts';
import type { Task } from '../task.ts';
import type { BuiltResource } from './resources.ts';

const MAX_BUILD_STEPS = 1_000_000;

/** A step takes about as long as handling one field. */
const STEPS_PER_FILE = 200;
const CHARACTERS_PER_STEP = 16;
const COMPARISONS_PER_STEP = 32;

/** The work of one build. Its methods throw RawExit. */
export class BuildBudget {
  #steps = 0;

  /** @returns the same files, whose reading counts */
  counting(fs: FileSystem): FileSystem {
    return {
      ...fs,
      readFile: (path) => this.#reading(fs.readFile(path)),
      readContent: (path) => this.#reading(fs.readContent?.(path) ?? fs.readFile(path)),
    };
  }

  /** For passes that look only at the objects' names. */
  spendOnNames(items: readonly BuiltResource[], passes = 1): void {
    for (const { earlierIds } of items) this.#spend(passes * (1 + earlierIds.length / COMPARISONS_PER_STEP));
  }

  /** For passes through all levels. A value may contain another one many times. */
  spendOnContent(values: readonly unknown[], passes = 1): void {
    const pending = passes > 0 ? [...values] : [];
    while (pending.length > 0) {
      const value = pending.pop();
      this.#spend(passes * (typeof value === 'string' ? 1 + value.length / CHARACTERS_PER_STEP ** 2 : 1));
      for (const part of Array.isArray(value) ? value : isRecord(value) ? Object.values(value) : []) pending.push(part);
    }
  }

  /** For a search among the earlier names of all objects. */
  spendOnSearch(items: readonly BuiltResource[]): void {
    this.#spend(items.reduce((sum, { earlierIds }) => sum + 1 + earlierIds.length, 0) / COMPARISONS_PER_STEP);
  }

  *#reading(read: Task<string>): Task<string> {
    const content = yield* read;
    this.#spend(STEPS_PER_FILE + content.length / CHARACTERS_PER_STEP);
    return content;
  }

  #spend(steps: number): void {
    this.#steps += steps;
    if (this.#steps > MAX_BUILD_STEPS)
      throw new RawExit(limitExceeded(MAX_BUILD_STEPS, 'steps in a build of kustomize').message, 64);
  }
}
