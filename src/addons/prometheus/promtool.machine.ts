/** `promtool` in a container: `kubectl exec prometheus -- promtool check config FILE`. */
import type { AppRequest, AppResponse } from '../../k8s/api/http.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import { type Pipe, writePipe } from '../../kernel/pipe.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import { promtool, queryAnswer, type Said, withFiles } from './promtool.ts';

interface Promtool {
  readonly args: readonly string[];
  /** To the client of `kubectl exec`. */
  readonly output: Pipe | undefined;
  server: string;
}

type Ctx = Context<Promtool, Io>;
type Args = { context: Ctx; event: KernelEvent };

const machine = setup({
  types: {} as { context: Ctx; events: KernelEvent },
  actions: { start, answered },
}).createMachine({
  id: 'promtool',
  context: givenByKernel,
  initial: 'running',
  states: { running: { entry: 'start', on: { REPLY: { actions: 'answered' } } } },
});

export const promtoolProgram: Program = {
  name: 'promtool',
  machine,
  init: ({ args, config }): Promtool => ({
    args,
    output: (config as { readonly output?: Pipe } | undefined)?.output,
    server: '',
  }),
};

function start({ context: { me, io } }: Args): void {
  const value = withFiles(io, promtool(me.args));
  if ('status' in value) {
    finish(me, io, value);
    return;
  }
  me.server = value.server;
  const request: AppRequest = { method: 'GET', path: `/api/v1/query?${value.form}` };
  const address = value.server.replace(/^\w+:\/\//, '').replace(/\/.*/, '');
  io.request(/:\d+$/.test(address) ? address : `${address}:80`, request, { timeoutMs: 120_000 });
}

function answered({ context: { me, io }, event }: Args): void {
  if (event['ok'] === true) finish(me, io, queryAnswer((event['body'] as AppResponse).body));
  else finish(me, io, queryAnswer(`Post "${me.server}/api/v1/query": ${String(event['error'])}`));
}

function finish({ output }: Promtool, io: Io, { stdout, stderr, status }: Said): void {
  for (const [stream, text] of [
    ['stdout', stdout],
    ['stderr', stderr],
  ] as const) {
    if (output !== undefined) writePipe(io, output, { stream, text });
    else if (text !== '') for (const line of text.replace(/\n$/, '').split('\n')) io.log(line);
  }
  io.exit(status);
}
