/** Keeps the footprints of the latest typed lines. The history decides which lines were undone, and which one was the last at a past moment. */

import type { Gateway } from '../../../../shell/laptop/gateway/gateway.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { History } from '../../../cluster/time/history.ts';
import type { TypedCommand } from '../../../cluster/time/history-view.ts';
import type { TutorShell } from '../../../cluster/tutor-shell.ts';
import type { LastCommand, Look } from '../../subject/last-command.ts';
import { Footprint } from './footprint.ts';

const mostKept = 100;

export class Footprints {
  /** Changes whenever a line begins, or its footprint grows. */
  revision = 0;
  readonly #gateway: Gateway;
  readonly #history: Pick<History, 'commands'>;
  /** Oldest first. */
  readonly #kept = new Map<TypedCommand, Footprint>();
  /** Those that were typed while a cause was secret. */
  readonly #inSecret = new WeakSet<Footprint>();
  #latest: Footprint | undefined;

  constructor(gateway: Gateway, history: Pick<History, 'commands'>) {
    this.#gateway = gateway;
    this.#history = history;
  }

  /**
   * Runs the line that the history has got last, and keeps its footprint.
   * @param run  passes on what the line prints
   * @returns    its exit status
   */
  async record(
    shell: Pick<TutorShell, 'place'>,
    run: (print: (text: string) => void) => Promise<number>,
    isSecret = false,
  ): Promise<number> {
    const command = this.#history.commands.at(-1);
    if (!command || isBlank(command)) return run(() => {});
    const footprint = new Footprint(this.#gateway.world, this.#latest);
    if (isSecret) this.#inSecret.add(footprint);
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
    return run((text) => footprint.addOutput(text)).finally(() => {
      stop();
      if (isSecret) footprint.addServers();
      this.revision++;
    });
  }

  /** @param world  the present one, or a past one */
  lastIn({ inputCount, now }: World): LastCommand | undefined {
    const command = this.#history.commands.findLast(
      (each) => each.atUs <= now && each.inputs <= inputCount && !isBlank(each),
    );
    return command && this.#kept.get(command);
  }

  /** What was printed before the cause became secret was about a cluster that still worked. */
  looksIn({ inputCount, now }: World, isSecret: boolean): Look[] {
    const footprints = this.#history.commands
      .slice(-mostKept)
      .flatMap((each) => (each.atUs <= now && each.inputs <= inputCount ? (this.#kept.get(each) ?? []) : []));
    return footprints.slice(footprints.findLastIndex((each) => isSecret && !this.#inSecret.has(each)) + 1);
  }
}

function isBlank({ line }: TypedCommand): boolean {
  return line.trim() === '';
}
