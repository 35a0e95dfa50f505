/** The statechart of all small servers. It passes each event to the server's method. */
import type { AppResponse } from '../../k8s/api/http.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import { AGNHOST, agnhostCommand } from '../agnhost/agnhost.ts';
import { configReloader } from '../config-reloader/config-reloader.ts';
import { bookinfo } from '../demos/bookinfo.ts';
import { ealenEcho, echoserver, jmallocEcho } from '../demos/echo-servers.ts';
import { httpEcho } from '../demos/http-echo.ts';
import { goHttpbin, httpbin } from '../demos/httpbin.ts';
import { pageServers } from '../demos/page-servers.ts';
import { phpGuestbook } from '../demos/php-guestbook.ts';
import { vote, voteResult, voteWorker } from '../demos/voting-app.ts';
import { whoami } from '../demos/whoami.ts';
import { httpd, phpApache } from '../httpd/httpd.ts';
import { memcached } from '../memcached/memcached.ts';
import { nodeExporter } from '../node-exporter/node-exporter.ts';
import { pause } from '../pause/pause.ts';
import { podcli } from '../podinfo/podcli.ts';
import { podinfo } from '../podinfo/podinfo.ts';
import { copyStandIn } from '../stand-ins/copy-stand-in.ts';
import { stress, stressNg } from '../stress/stress.ts';
import { vishStress } from '../stress/vish-stress.ts';
import { databaseServers } from './databases/servers.ts';
import { memoryOf, type Run, type Server, type ServerMemory } from './server.ts';

type ServerEvent =
  | { type: 'REQUEST'; call: CallId; port: number; fromIp: string; body: unknown }
  | { type: 'REPLY'; tag: unknown; ok: boolean; body: unknown; error: string }
  | { type: 'CONNECTED'; tag: unknown; ok: boolean; error?: string }
  | { type: 'TIMER'; name: string }
  | { type: 'LATE_REPLY'; call: CallId; response: AppResponse }
  | { type: 'EXITED'; process: string; exitCode: number }
  | { type: 'SIGHUP' }
  | { type: 'SIGTERM' };

type Args<E extends ServerEvent['type']> = {
  context: Context<ServerMemory, Io>;
  event: Extract<ServerEvent, { type: E }>;
};

/** Program name → server. */
const SERVERS: Readonly<Record<string, Server>> = {
  ...AGNHOST,
  ...databaseServers,
  ...pageServers,
  ...bookinfo,
  'copy-stand-in': copyStandIn,
  'ealen-echo-server': ealenEcho,
  'go-httpbin': goHttpbin,
  'http-echo': httpEcho,
  'jmalloc-echo-server': jmallocEcho,
  'kubernetes-echoserver': echoserver(8_080),
  'e2e-test-echo': echoserver(80),
  httpbin,
  httpd,
  memcached,
  'node-exporter': nodeExporter,
  'prometheus-config-reloader': configReloader,
  pause,
  'php-apache': phpApache,
  'php-guestbook': phpGuestbook,
  podcli,
  podinfo,
  stress,
  'stress-ng': stressNg,
  'vish-stress': vishStress,
  'example-vote': vote,
  'example-vote-result': voteResult,
  'example-vote-worker': voteWorker,
  whoami,
};

/** Exit status of a Go program that receives SIGTERM as process 1 and does not handle it. */
const GO_STOP_STATUS = 2;

function serverOf({ server }: ServerMemory): Server | undefined {
  return SERVERS[server];
}

function runOf({ me, io }: Context<ServerMemory, Io>): Run {
  return { me, io, state: me.state };
}

export const serverMachine = setup({
  types: {} as { context: Context<ServerMemory, Io>; events: ServerEvent },
}).createMachine({
  id: 'server',
  context: givenByKernel,
  initial: 'Running',
  states: {
    Running: {
      entry: ({ context }) => {
        context.me.startedAt = context.io.now;
        serverOf(context.me)?.start(runOf(context));
      },
      on: {
        REQUEST: { actions: ({ context, event }) => serverOf(context.me)?.asked?.(runOf(context), event) },
        REPLY: { actions: ({ context, event }) => serverOf(context.me)?.replied?.(runOf(context), event) },
        CONNECTED: { actions: ({ context, event }) => serverOf(context.me)?.connected?.(runOf(context), event) },
        TIMER: { actions: ({ context, event }) => serverOf(context.me)?.timer?.(runOf(context), event.name) },
        LATE_REPLY: { actions: ({ context, event }) => context.io.reply(event.call, event.response) },
        EXITED: { actions: ended },
        SIGHUP: { actions: ({ context }) => serverOf(context.me)?.reload?.(runOf(context)) },
        SIGTERM: { actions: stop },
      },
    },
  },
});

function ended({ context, event: { process, exitCode } }: Args<'EXITED'>): void {
  serverOf(context.me)?.ended?.(runOf(context), process, exitCode);
}

function stop({ context }: Args<'SIGTERM'>): void {
  const server = serverOf(context.me);
  if (server?.stop === undefined) context.io.exit(GO_STOP_STATUS);
  else server.stop(runOf(context));
}

/** `agnhost` contains many programs, selected by its first argument. */
const agnhostProgram: Program = {
  name: 'agnhost',
  machine: serverMachine,
  saving: { version: 1, holdsData: true },
  init: (start) => {
    const { server, args } = agnhostCommand(start.args);
    return memoryOf(server, AGNHOST[server]!, { ...start, args });
  },
};

export const serverPrograms: readonly Program[] = [
  agnhostProgram,
  ...Object.entries(SERVERS)
    .filter(([name]) => !Object.hasOwn(AGNHOST, name))
    .map(
      ([name, server]): Program => ({
        name,
        machine: serverMachine,
        saving: { version: 1, holdsData: server.holdsData === true },
        init: (start) => memoryOf(name, server, start),
      }),
    ),
];
