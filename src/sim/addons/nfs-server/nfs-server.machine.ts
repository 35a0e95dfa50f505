/**
 * NFS servers: one in a container, which exports one directory as its root, as the images nfs-server-alpine and volume-nfs do; and that of a machine,
 * which exports the directories in /etc/exports.
 *
 * A server answers only the request to mount, with the host and path of the directory; the kernel does the reading and writing.
 */

import { NFS_PORT, type NfsReply, type NfsRequest } from '../../k8s/client/nfs.ts';
import type { SystemEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import { type ActionArgs, plainServer } from '../../kernel/statechart.ts';
import { sameValue } from '../../lib/fields.ts';
import { hostsEntry } from '../../lib/network/resolver.ts';
import { type ContextArgs, exitCleanly } from '../shared/program.ts';
import { clientOf, EXPORTS, type Export, exportOf, parseExports } from './exports.ts';

export interface NfsServer {
  /** Directory that clients mount as `/`; of a machine: `/`. */
  readonly root: string;
  readonly isReadOnly: boolean;
  /** Of a machine. */
  exports: readonly Export[] | undefined;
  /** The mounts that it has allowed, by address and directory. */
  readonly granted: Map<string, { readonly wanted: string; readonly ip: string; readonly reply: NfsReply }>;
}

type NfsEvent = SystemEvent<unknown, Partial<NfsRequest>>;
type Args = ContextArgs<NfsServer>;

function serverProgram(name: string, init: Program['init']): Program {
  return {
    name,
    cpu: { idleMillis: 1, eventUs: 200 },
    machine: plainServer<NfsServer, NfsEvent>({
      id: name,
      description: 'Lets clients mount its exported directories.',
      state: 'Serving',
      start,
      on: { REQUEST: answer, SIGHUP: readExports, SIGTERM: exitCleanly },
    }),
    init,
  };
}

export const nfsServerProgram = serverProgram(
  'nfs-server',
  ({ args, env }): NfsServer => ({
    root: env['SHARED_DIRECTORY'] ?? args.find((argument) => argument.startsWith('/')) ?? '',
    isReadOnly: env['READ_ONLY'] !== undefined,
    exports: undefined,
    granted: new Map(),
  }),
);

export const machineNfsProgram = serverProgram(
  'rpc.nfsd',
  (): NfsServer => ({ root: '/', isReadOnly: false, exports: [], granted: new Map() }),
);

function start(args: Args): void {
  const { me, io } = args.context;
  if (me.root === '') {
    io.log('The SHARED_DIRECTORY environment variable is unset or null, exiting...');
    io.exit(1);
    return;
  }
  readExports(args);
  if (me.exports === undefined) io.log('Writing SHARED_DIRECTORY to /etc/exports file');
  io.listen(111);
  if (!io.listen(NFS_PORT)) {
    io.log('rpc.nfsd: unable to bind AF_INET TCP socket: errno 98 (Address already in use)');
    io.exit(1);
  } else if (me.exports === undefined) io.log('Startup successful.');
}

function readExports({ context: { me, io } }: Args): void {
  if (me.exports === undefined) return;
  me.exports = parseExports(io.readFile(EXPORTS) ?? '');
  if ([...me.granted.values()].some(({ wanted, ip, reply }) => !sameValue(reply, share(me, io, wanted, ip))))
    io.meetLimit('not simulated: changing the export of a directory that is mounted; only new mounts follow it');
}

function answer({ context: { me, io }, event }: ActionArgs<NfsServer, NfsEvent, 'REQUEST'>): void {
  const { export: wanted } = event.body;
  const call = event.call;
  if (wanted === undefined) {
    io.cancel(call, 'connection reset by peer');
    return;
  }
  const ip = event.fromIp;
  const reply = share(me, io, wanted, ip);
  if (!('refusal' in reply)) me.granted.set(`${ip} ${wanted}`, { wanted, ip, reply });
  io.reply(call, reply);
}

function share(me: NfsServer, io: Io, wanted: string, ip: string): NfsReply {
  const path = `${me.root.replace(/\/$/, '')}${wanted}`.replace(/(.)\/$/, '$1');
  if (wanted !== '/' && !io.isDirectory(path)) return { refusal: 'No such file or directory' };
  const location = { host: io.host, path: io.sourceOf(path) };
  if (me.exports === undefined) return { ...location, ...(me.isReadOnly && { readOnly: true }) };
  const found = exportOf(me.exports, path);
  if (found === undefined) return { refusal: 'No such file or directory' };
  const client = clientOf(found, ip, (name) => hostsEntry(io.readFile, name));
  if (client === undefined) return { refusal: 'access denied by server' };
  const has = (option: string) => client.options.includes(option);
  return { ...location, ...(!has('rw') && { readOnly: true }), ...(!has('no_root_squash') && { squashesRoot: true }) };
}
