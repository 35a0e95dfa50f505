/** The cloud's API server: keeps what the cloud knows in a file, and creates, stops and deletes machines. */

import {
  CLOUD_DISKS,
  CLOUD_FILE,
  CLOUD_PORT,
  type CloudData,
  HEALTH_CHECKS_FILE,
} from '../../k8s/api/protocols/cloud.ts';
import { hostLinks, setRoute, withdrawRoutes } from '../../k8s/client/netlink.ts';
import type { SystemEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, plainServer } from '../../kernel/statechart.ts';
import type { AppRequest } from '../../lib/network/http.ts';
import { percentDecoded } from '../../lib/network/percent-decode.ts';
import { SECOND } from '../../lib/units.ts';
import { UPLINK } from '../network/host.ts';
import { type Addresses, answerCloudRequest } from './requests.ts';

interface CloudApi {
  data: CloudData | undefined;
  addresses: Addresses;
}

type CreatedEvent = { readonly type: 'CREATED'; readonly machine: string };
type CloudApiEvent = SystemEvent<unknown, AppRequest> | CreatedEvent;
type Args<Type extends CloudApiEvent['type']> = ActionArgs<CloudApi, CloudApiEvent, Type>;

/** The machines that the cloud can create, with their addresses. */
export const ADDRESSES_FILE = '/etc/cloud/addresses.json';
/** Time from the request for a machine until it boots. */
const CREATION_US = 20 * SECOND;

export const cloudApiMachine = plainServer<CloudApi, CloudApiEvent>({
  id: 'cloud-api',
  description: "Serves the cloud's API for machines, disks, routes, load balancers and DNS records.",
  state: 'serving',
  start: ({ context }) => start(context),
  on: { REQUEST: answer, CREATED: created },
});

export const cloudApiProgram: Program = {
  name: 'cloud-api',
  omitsTls: true,
  machine: cloudApiMachine,
  init: (): CloudApi => ({ data: undefined, addresses: [] }),
};

function start({ me, io }: Context<CloudApi, Io>): void {
  const text = io.readFile(CLOUD_FILE);
  if (text === undefined) {
    io.log(`cannot read ${CLOUD_FILE}`);
    io.exit(1);
    return;
  }
  me.data = JSON.parse(text) as CloudData;
  forwardByTable(me.data, io);
  me.addresses = JSON.parse(io.readFile(ADDRESSES_FILE) ?? '[]') as Addresses;
  // The other addresses of this machine are those of load balancers.
  io.listen(CLOUD_PORT, { ip: io.ip });
  for (const { name, state } of me.data.machines) if (state === 'creating') create(name, io);
}

/** The machines send packets to this one if they have no better route. It forwards those to pods by the route table. */
function forwardByTable({ routes, machines }: CloudData, io: Io): void {
  const links = hostLinks(io);
  withdrawRoutes(io, ({ to, protocol }) => protocol === 'static' && !routes.some(({ cidr }) => cidr === to));
  for (const { cidr, machine } of routes) {
    const via = machines.find(({ name }) => name === machine)?.ip;
    if (via !== undefined) setRoute(links, { to: cidr, via, dev: UPLINK, protocol: 'static' });
  }
}

function create(name: string, io: Io): void {
  io.setTimer(`create:${name}`, CREATION_US, { type: 'CREATED', machine: name } satisfies CreatedEvent);
}

/** A new ext4 file system is not empty, which databases notice. */
function format(io: Io, directory: string): void {
  const node = { kind: 'directory', uid: 0, gid: 0, target: '', modifiedMs: io.wallMs() } as const;
  io.writeNode(directory, { ...node, mode: 0o777 });
  io.writeNode(`${directory}/lost+found`, { ...node, mode: 0o700 });
}

function save(me: CloudApi, io: Io, data: CloudData): void {
  const names = (some: CloudData | undefined) => new Set(some?.disks.map(({ name }) => name));
  const [before, now] = [names(me.data), names(data)];
  for (const name of before) if (!now.has(name)) io.removeTree(`${CLOUD_DISKS}/${name}`);
  for (const name of now) if (!before.has(name)) format(io, `${CLOUD_DISKS}/${name}`);
  if (me.data?.routes !== data.routes) forwardByTable(data, io);
  if (me.data?.records !== data.records) {
    const checked = data.records.filter(({ healthCheck }) => healthCheck !== undefined);
    if (checked.length > 0 || io.readFile(HEALTH_CHECKS_FILE) !== undefined)
      io.writeFile(HEALTH_CHECKS_FILE, `${JSON.stringify(checked, null, 2)}\n`);
  }
  me.data = data;
  io.writeFile(CLOUD_FILE, `${JSON.stringify(data, null, 2)}\n`);
}

function created({ context: { me, io }, event }: Args<'CREATED'>): void {
  const name = event.machine;
  const machine = me.data?.machines.find((each) => each.name === name);
  if (me.data === undefined || machine?.state !== 'creating') return;
  const machines = me.data.machines.map((each) => (each === machine ? { ...each, state: 'running' as const } : each));
  save(me, io, { ...me.data, machines });
  io.changeMachine(name, 'create');
  io.log(`machine ${name} is running`);
  io.note(`the cloud has created ${name}`);
}

function answer({ context: { me, io }, event }: Args<'REQUEST'>): void {
  if (me.data === undefined) return;
  const request = event.body;
  const { status, body, data, machine } = answerCloudRequest(me.data, me.addresses, request);
  if (request.method !== 'GET' || status >= 400)
    io.log(`${event.fromIp} ${request.method} ${percentDecoded(request.path)} ${status}`);
  const before = me.data.machines;
  if (data !== undefined) save(me, io, data);
  for (const each of me.data.machines) if (each.state === 'creating' && !before.includes(each)) create(each.name, io);
  if (machine !== undefined) {
    io.changeMachine(machine.name, machine.change);
    io.note(`the cloud has changed ${machine.name}: ${machine.change}`);
  }
  const headers = { 'Content-Type': 'application/json' };
  io.reply(event.call, { status, headers, body: `${JSON.stringify(body)}\n` });
}
