/** A storage driver whose command line has only an endpoint and a node, as most do. */

import { type ApiClient, createApiClient, inClusterConfig } from '../../k8s/client/api-client.ts';
import { klog } from '../../k8s/client/klog.ts';
import { reportUnsimulated } from '../../k8s/client/settings/unsimulated.ts';
import type { Program } from '../../kernel/kernel.ts';
import { type ActionArgs, plainServer } from '../../kernel/statechart.ts';
import { type FlagTable, flagText, type ParsedFlags, parseFlags } from '../../lib/flags/flag-table.ts';
import { splitKnownFlags } from '../shared/known-flags.ts';
import { type ContextArgs, exitCleanly } from '../shared/program.ts';
import { type CsiServerEvent, type DriverMemory, driverEvent, type Handlers, newDriver, socketPath } from './driver.ts';

interface DriverProcess {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  flags: ParsedFlags | undefined;
  client: ApiClient | undefined;
  readonly driver: DriverMemory;
}

type Args = ContextArgs<DriverProcess>;

const FLAGS: FlagTable = {
  v: { type: 'int', default: '0' },
  endpoint: { type: 'string', default: 'unix:///tmp/csi.sock' },
  nodeid: { type: 'string', default: '' },
  drivername: { type: 'string', default: '' },
};

export function driverProgram(name: string, handlers: Handlers): Program {
  const start = ({ context: { me, io } }: Args) => {
    const { known, others } = splitKnownFlags(FLAGS, me.args);
    const read = parseFlags(FLAGS, known, 'go');
    if (!read.ok) {
      io.log(read.error);
      io.exit(2);
      return;
    }
    reportUnsimulated(io, name, others);
    me.flags = read.flags;
    const found = inClusterConfig(io, me.env, name);
    if (found.ok) me.client = createApiClient(found.config);
    const endpoint = flagText(read.flags, 'endpoint');
    io.listenAt(socketPath(endpoint));
    klog(io, 'I', 'server.go:117', `Listening for connections on address: ${endpoint}`);
  };
  const work = ({ context: { me, io }, event }: ActionArgs<DriverProcess, CsiServerEvent>) => {
    const node = me.flags === undefined ? '' : flagText(me.flags, 'nodeid');
    if (driverEvent(me.driver, handlers, { io, client: me.client, node }, event) || event.type !== 'REQUEST') return;
    io.reply(event.call, { status: 200, body: 'ok' });
  };
  return {
    name,
    cpu: { idleMillis: 1, eventUs: 300 },
    machine: plainServer<DriverProcess, CsiServerEvent>({
      id: name,
      description: 'Answers the CSI calls of the kubelet and the sidecars on a Unix socket.',
      state: 'Serving',
      start,
      on: { SIGTERM: exitCleanly, '*': work },
    }),
    init: ({ args, env }): DriverProcess => ({ args, env, flags: undefined, client: undefined, driver: newDriver() }),
  };
}
