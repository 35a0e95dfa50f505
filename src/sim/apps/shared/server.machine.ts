/** The statechart of all small servers. It passes each event to the server's method. */

import type { SystemEvent } from '../../kernel/events.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { plainServer } from '../../kernel/statechart.ts';
import type { AppResponse } from '../../lib/network/http.ts';
import { freeMemoryOf } from '../../linux/container/container-process.ts';
import { memoryOf, type Server, type ServerMemory, type ServerRun } from './server.ts';

type ServerEvent =
  | SystemEvent
  | { readonly type: 'TIMER'; readonly name: string }
  | { readonly type: 'LATE_REPLY'; readonly call: CallId; readonly response: AppResponse };

/** Exit status of a Go program that receives SIGTERM as process 1 and does not handle it. */
const GO_STOP_STATUS = 2;

function runOf({ me, io }: Context<ServerMemory, Io>): ServerRun {
  return { me, io, state: me.state };
}

function defineMachine(servers: ReadonlyMap<string, Server>) {
  const serverOf = ({ me }: Context<ServerMemory, Io>) => servers.get(me.server);
  return plainServer<ServerMemory, ServerEvent>({
    id: 'server',
    description: 'A small server in a container, such as httpd or PostgreSQL, answers requests until it is stopped.',
    start: ({ context }) => {
      context.me.startedAt = context.io.now;
      serverOf(context)?.start(runOf(context));
    },
    on: {
      REQUEST: ({ context, event }) => serverOf(context)?.onRequest?.(runOf(context), event),
      REPLY: ({ context, event }) => serverOf(context)?.onReply?.(runOf(context), event),
      CONNECTED: ({ context, event }) => serverOf(context)?.onConnected?.(runOf(context), event),
      TIMER: ({ context, event }) => serverOf(context)?.onTimer?.(runOf(context), event.name),
      LATE_REPLY: ({ context, event }) => context.io.reply(event.call, event.response),
      EXITED: ({ context, event }) => {
        freeMemoryOf(context.io, context.me.config, event.process);
        serverOf(context)?.onChildExit?.(runOf(context), event.process, event.exitCode);
      },
      SIGHUP: ({ context }) => serverOf(context)?.reload?.(runOf(context)),
      SIGTERM: ({ context }) => {
        const server = serverOf(context);
        if (server?.stop === undefined) context.io.exit(GO_STOP_STATUS);
        else server.stop(runOf(context));
      },
    },
  });
}

/** A program for each server, except subcommands such as `agnhost netexec`, which the program `agnhost` runs. */
export function serverPrograms(servers: ReadonlyMap<string, Server>): Program[] {
  const machine = defineMachine(servers);
  return [...servers]
    .filter(([name]) => !name.includes(' '))
    .map(([name, server]) => ({
      name,
      machine,
      saving: { version: 1, holdsData: server.holdsData === true },
      ...(server.omitsTls && { omitsTls: true }),
      ...(server.parts && { parts: server.parts }),
      init: (start) => {
        const args = server.withoutRootFlags?.(start.args) ?? start.args;
        const subcommand = `${name} ${args[0]}`;
        const selected = servers.get(subcommand);
        if (selected === undefined) return memoryOf(name, server, { ...start, args });
        return memoryOf(subcommand, selected, { ...start, args: args.slice(1) });
      },
    }));
}
