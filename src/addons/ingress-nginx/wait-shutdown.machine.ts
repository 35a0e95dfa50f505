/**
 * `/wait-shutdown`, the controller's preStop hook: stops the controller and waits until it serves no more requests.
 * @source kubernetes/ingress-nginx cmd/waitshutdown
 */
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';

type Ctx = Context<object, Io>;
type Args = { context: Ctx; event: KernelEvent };

function controller({ context: { io } }: Args) {
  const main = io.self.replace(/\/exec-\d+$/, '');
  return io.processes().find(({ id }) => id === main);
}

const waitShutdownMachine = setup({
  types: {} as { context: Ctx; events: KernelEvent },
  actions: {
    stopController: (args: Args) => {
      const found = controller(args);
      if (found !== undefined) args.context.io.kill(found.id, 'SIGTERM');
    },
    exit: ({ context: { io } }: Args) => io.exit(0),
  },
  guards: { isStopped: (args: Args) => (controller(args)?.ports.size ?? 0) === 0 },
}).createMachine({
  id: 'wait-shutdown',
  context: givenByKernel,
  initial: 'Stopping',
  states: {
    Stopping: { entry: 'stopController', always: 'Waiting' },
    Waiting: {
      after: {
        1000: [
          { guard: 'isStopped', target: 'Done' },
          { target: 'Waiting', reenter: true },
        ],
      },
    },
    Done: { entry: 'exit' },
  },
});

export const waitShutdownProgram: Program = { name: 'wait-shutdown', machine: waitShutdownMachine, init: () => ({}) };
