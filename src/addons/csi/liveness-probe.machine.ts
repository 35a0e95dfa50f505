/** livenessprobe: answers the kubelet's HTTP probes with the state of a storage driver. @source kubernetes-csi/livenessprobe:cmd/livenessprobe/main.go */

import { klog } from '../../k8s/client/klog.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import { type FlagTable, flagInt, flagText, type ParsedFlags } from '../../lib/flags/flag-table.ts';
import { readGoFlags } from './go-flags.ts';

interface LivenessProbe {
  readonly args: readonly string[];
  flags: ParsedFlags | undefined;
}

type Args = { context: Context<LivenessProbe, Io>; event: KernelEvent };

const FLAGS: FlagTable = {
  v: { type: 'int', default: '0' },
  'csi-address': { type: 'string', default: '/run/csi/socket' },
  'probe-timeout': { type: 'duration', default: '1s' },
  'health-port': { type: 'int', default: '9808' },
  'http-endpoint': { type: 'string', default: '' },
  'metrics-address': { type: 'string', default: '' },
};

export const livenessProbeProgram: Program = {
  name: 'livenessprobe',
  cpu: { idleMillis: 0, eventUs: 100 },
  machine: setup({
    types: {} as { context: Args['context']; events: KernelEvent },
    actions: { start, probe, pass, stop: ({ context }) => context.io.exit(0) },
  }).createMachine({
    id: 'livenessprobe',
    context: givenByKernel,
    initial: 'Serving',
    states: {
      Serving: {
        entry: 'start',
        on: { REQUEST: { actions: 'probe' }, REPLY: { actions: 'pass' }, SIGTERM: { actions: 'stop' } },
      },
    },
  }),
  init: ({ args }): LivenessProbe => ({ args, flags: undefined }),
};

function start({ context: { me, io } }: Args): void {
  const read = readGoFlags(FLAGS, me.args);
  if (!read.ok) {
    io.log(read.error);
    io.exit(2);
    return;
  }
  me.flags = read.flags;
  const endpoint = flagText(read.flags, 'http-endpoint');
  const port =
    endpoint === '' ? flagInt(read.flags, 'health-port') : Number(endpoint.slice(endpoint.lastIndexOf(':') + 1));
  if (io.listen(port)) {
    klog(io, 'I', 'main.go:211', `"ServeMux listening" address="0.0.0.0:${port}"`);
    return;
  }
  klog(io, 'E', 'main.go:214', `"Failed to start http server" err="listen tcp :${port}: bind: address already in use"`);
  io.exit(1);
}

function probe({ context: { me, io }, event }: Args): void {
  if (me.flags === undefined) return;
  const socket = flagText(me.flags, 'csi-address').replace(/^unix:(\/\/)?/, '');
  io.request(`unix://${socket}`, { method: 'Probe', arguments: {} }, { tag: event['call'], timeoutMs: 3_000 });
}

function pass({ context: { io }, event }: Args): void {
  const call = event['tag'] as CallId;
  if (event['ok'] === true) {
    io.reply(call, { status: 200, body: 'ok' });
    return;
  }
  klog(io, 'E', 'main.go:74', `"Failed to establish connection to CSI driver" err=${JSON.stringify(event['error'])}`);
  io.reply(call, { status: 500, body: String(event['error']) });
}
