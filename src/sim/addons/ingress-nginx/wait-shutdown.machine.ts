/**
 * `/wait-shutdown`, the controller's preStop hook: stops the controller and waits until it serves no more requests.
 * @source kubernetes/ingress-nginx cmd/waitshutdown
 */

import type { SystemEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import { mainProcessOf } from '../../linux/container/container-process.ts';
import { type ContextArgs, exitCleanly } from '../shared/program.ts';

type Ctx = Context<object, Io>;
type Args = ContextArgs<object>;

function controller({ context: { io } }: Args) {
  const main = mainProcessOf(io);
  return io.processes().find(({ id }) => id === main);
}

const waitShutdownMachine = setup({
  types: {} as { context: Ctx; events: SystemEvent },
  actions: {
    stopController: (args: Args) => {
      const found = controller(args);
      if (found !== undefined) args.context.io.kill(found.id, 'SIGTERM');
    },
    exitCleanly,
  },
  guards: { isStopped: (args: Args) => (controller(args)?.ports.size ?? 0) === 0 },
}).createMachine({
  id: 'wait-shutdown',
  description: 'Stops the controller of ingress-nginx and waits until it has closed its ports.',
  context: givenByKernel,
  initial: 'Stopping',
  states: {
    Stopping: {
      description: 'Sends SIGTERM to the controller.',
      entry: 'stopController',
      always: 'Waiting',
    },
    Waiting: {
      description: 'Checks every second whether the controller still listens.',
      after: {
        1000: [
          { guard: 'isStopped', target: 'Done' },
          { target: 'Waiting', reenter: true },
        ],
      },
    },
    Done: {
      description: 'Exits, which ends the preStop hook.',
      entry: 'exitCleanly',
    },
  },
});

export const waitShutdownProgram: Program = { name: 'wait-shutdown', machine: waitShutdownMachine, init: () => ({}) };
