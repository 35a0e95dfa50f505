/**
 * Gives real clients access to the tutor's world, whose clock the learner controls. For a response, the world advances as far as it does for a
 * command in the shell.
 */

import type { Gateway } from '../../shell/laptop/gateway/gateway.ts';
import type { AnswerEvent } from '../../sim/cluster/world.ts';
import type { CallId } from '../../sim/kernel/io.ts';
import type { ClientRequest, LiveWorld } from './live-world.ts';
import { reportOpenedStreams } from './streams/opened-streams.ts';

const LOOK_MS = 50;
const MOMENT_US = 200_000;

export function shareWorld({ world, wait }: Gateway, isShown: () => boolean): LiveWorld {
  const open = new Set<CallId>();
  const awaited = new Set<CallId>();
  const opening = new Map<CallId, () => void>();
  const moveListeners: ((isElsewhere: boolean) => void)[] = [];
  let { kernel } = world;

  /** After a rewind, open calls no longer exist and their IDs are reused: forget them. */
  function look(): void {
    const isElsewhere = kernel !== world.kernel;
    ({ kernel } = world);
    if (isElsewhere) for (const calls of [open, awaited, opening]) calls.clear();
    reportOpenedStreams(world, opening, awaited);
    for (const listener of moveListeners) listener(isElsewhere);
  }

  const looking = setInterval(look, LOOK_MS);
  return {
    world,
    isShown,
    ask<Body, Item>(clientRequest: ClientRequest, listener: (event: AnswerEvent<Body, Item>) => void) {
      look();
      const result = world.inject(clientRequest);
      if (!result.ok || result.call === undefined) return result.ok ? 'no call was opened' : result.error;
      const { call } = result;
      open.add(call);
      awaited.add(call);
      const stop = world.onAnswer<Body, Item>(call, (event) => {
        awaited.delete(call);
        if (event.type === 'REPLY') {
          open.delete(call);
          stop();
        }
        listener(event);
      });
      void wait(() => !awaited.has(call));
      return call;
    },
    feed(call, item) {
      look();
      if (!open.has(call)) return;
      world.inject({ type: 'feed', call, item });
      // Run briefly until there is a response, so that typed text is echoed at once.
      awaited.add(call);
      const until = world.now + MOMENT_US;
      void wait(() => !awaited.has(call) || world.now >= until);
    },
    whenOpen(call, tell) {
      opening.set(call, tell);
    },
    closeConnections(call) {
      look();
      awaited.delete(call);
      if (open.delete(call)) world.inject({ type: 'cancel', call });
    },
    onMove: (listener) => moveListeners.push(listener),
    stop: () => clearInterval(looking),
  };
}
