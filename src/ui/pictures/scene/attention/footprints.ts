/** Keeps the footprints of the latest typed lines. The history decides which lines were undone, and which one was the last at a past moment. */

import type { Gateway } from '../../../../shell/laptop/gateway/gateway.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { History } from '../../../cluster/time/history.ts';
import type { TypedCommand } from '../../../cluster/time/history-view.ts';
import type { TutorShell } from '../../../cluster/tutor-shell.ts';
import type { LastCommand } from '../../subject/last-command.ts';
import { Footprint } from './footprint.ts';

const mostKept = 100;

export class Footprints {
  /** Changes whenever a line begins, or its footprint grows. */
  revision = 0;
  readonly #gateway: Gateway;
  readonly #history: Pick<History, 'commands'>;
  /** Oldest first. */
  readonly #kept = new Map<TypedCommand, Footprint>();
  #latest: Footprint | undefined;

  constructor(gateway: Gateway, history: Pick<History, 'commands'>) {
    this.#gateway = gateway;
    this.#history = history;
  }

  /** Runs the line that the history has got last, and keeps its footprint. @returns its exit status */
  async record(shell: Pick<TutorShell, 'place'>, run: () => Promise<number>): Promise<number> {
    const command = this.#history.commands.at(-1);
    if (!command || isBlank(command)) return run();
    const footprint = new Footprint(this.#gateway.world, this.#latest);
    this.#latest = footprint;
    this.#kept.set(command, footprint);
    for (const oldest of this.#kept.keys()) if (this.#kept.size > mostKept) this.#kept.delete(oldest);
    const stop = this.#gateway.onActivity((activity, by) => {
      footprint.add(activity, by);
      this.revision++;
    });
    const place = shell.place();
    if (place.kind === 'machine') footprint.addHost(place.host);
    this.revision++;
    return run().finally(stop);
  }

  /** @param world  the present one, or a past one */
  lastIn({ inputCount, now }: World): LastCommand | undefined {
    const command = this.#history.commands.findLast(
      (each) => each.atUs <= now && each.inputs <= inputCount && !isBlank(each),
    );
    return command && this.#kept.get(command);
  }
}

function isBlank({ line }: TypedCommand): boolean {
  return line.trim() === '';
}
