/** The controls of the pod network: a request, and the switches of the two veths, the two routes and the two machines. */

import type { CloseUpPart } from '../../../../lessons/format/lesson/pictures.ts';
import { liveSandboxOf, uidOnNode } from '../../../../sim/cluster/observe/close-ups/node-pods.ts';
import { cableOf, linksOf, type Route } from '../../../../sim/cluster/observe/close-ups/pod-network.ts';
import { commandsOfImage } from '../../../../sim/cluster/observe/images.ts';
import type { KernelState, World } from '../../../../sim/cluster/world.ts';
import { joinHostPort } from '../../../../sim/lib/address.ts';
import { asVerb, type PictureControl, type Press, type Switch } from '../../controls/control.ts';
import { switchOf, switchVerb } from '../../controls/switches.ts';
import { endOfName } from '../../subject/pods.ts';
import { laterPartsOf, type Subject } from '../../subject/subject.ts';
import type { Call, Crossing, Side } from './crossing.ts';
import { nameOf } from './names.ts';
import { type NeededRoute, neededRouteOf } from './routes.ts';
import type { PodNetworkWords } from './words.ts';

type LinkSwitch = Omit<Switch, 'verb'>;

/** As in the table of `crictl pods`. */
const idLength = 13;

export function controlsOfCrossing(subject: Subject, crossing: Crossing, words: PodNetworkWords): PictureControl[] {
  const { language, world } = subject;
  const { state } = world.kernel;
  const { caller, isLocal, target } = crossing;
  // A part that is broken is drawn before the text has introduced it, so it has its switch.
  const of = (part: CloseUpPart, switches: LinkSwitch[]): Switch[] =>
    switches
      .filter(({ isOn }) => !isOn || !laterPartsOf(subject).includes(part))
      .map((each) => ({ ...each, verb: switchVerb('link', each.name, each.isOn, language) }));
  const cableAt = (side: Side) => (isLocal ? [] : of('veth', cableSwitchOf(state, crossing, side, words)));
  const routeAt = (side: Side) => of('routes', routeSwitchOf(state, crossing, side, words));
  const machines = new Set([target.host, caller.host].flatMap((host) => (host && host !== 'laptop' ? host : [])));
  return [
    ...requestOf(world, crossing, words),
    ...cableAt('caller'),
    ...routeAt('caller'),
    ...routeAt('target'),
    ...(target.pod === caller.pod ? [] : cableAt('target')),
    ...[...machines].flatMap((host) => switchOf(state, host, language)),
  ];
}

/** It leaves from the caller itself, so a pod needs a container with a client. */
function requestOf({ kernel, spec }: World, crossing: Crossing, { controls }: PodNetworkWords): Press[] {
  const { call, caller, trip } = crossing;
  const { host = '', pod } = caller;
  if (!trip || call.ip === undefined || !linksOf(kernel.state, host)) return [];
  const clients = clientsOf(call, call.ip);
  const press = (line: string): Press[] => [
    {
      kind: 'send',
      at: 'caller',
      name: controls.send,
      verb: asVerb(controls.send),
      label: controls.sendFrom(nameOf(caller, crossing), call.ip ?? ''),
      line,
    },
  ];
  if (!pod) return clients.slice(0, 1).flatMap(([, line]) => press(host === 'laptop' ? line : `ssh ${host} ${line}`));
  const { name, namespace } = pod.metadata;
  const { containers } = pod.spec;
  for (const container of containers.toSorted(
    (a, b) => Number(b.name === call.container) - Number(a.name === call.container),
  )) {
    const commands = commandsOfImage(spec, container.image ?? '');
    const [, line] = clients.find(([command]) => commands.includes(command)) ?? [];
    const flags = `${namespace === 'default' ? '' : ` -n ${namespace}`}${containers.length > 1 ? ` -c ${container.name}` : ''}`;
    if (line !== undefined) return press(`kubectl exec ${name}${flags} -- ${line}`);
  }
  return [];
}

function clientsOf({ isLookup, port, protocol }: Call, ip: string): (readonly [command: string, line: string])[] {
  if (isLookup) return [['nslookup', `nslookup kubernetes.default.svc.cluster.local ${ip}`]];
  if (protocol === 'icmp') return [['ping', `ping -c 1 -W 2 ${ip}`]];
  const address = joinHostPort(ip, port).replace(/:80$/, '');
  if (protocol !== 'tcp') return [];
  return [
    ['curl', `curl -sSI -m 2 ${address} | head -1`],
    ['wget', `wget -T 2 --spider ${address}`],
  ];
}

/** Only a CNI plugin lays a veth, and only for a new sandbox. */
function cableSwitchOf(
  state: KernelState,
  crossing: Crossing,
  side: Side,
  { controls }: PodNetworkWords,
): LinkSwitch[] {
  const { host = '', ip = '', isOnHost, pod } = crossing[side];
  const sandbox = pod && !isOnHost ? liveSandboxOf(state, host, uidOnNode(pod)) : undefined;
  if (!pod || !sandbox) return [];
  const device = cableOf(state, host, ip)?.device;
  const line = `ssh ${host} ${device ? `ip link delete ${device}` : `crictl stopp ${sandbox.id.slice(0, idLength)}`}`;
  const { name } = pod.metadata;
  const label = (device ? controls.cable : controls.newSandbox)(name);
  return [
    {
      kind: 'switch',
      at: `${side}Veth`,
      name: `veth ${endOfName(name, host)}`,
      label,
      isOn: device !== undefined,
      line,
    },
  ];
}

function routeSwitchOf(
  state: KernelState,
  crossing: Crossing,
  side: Side,
  { controls }: PodNetworkWords,
): LinkSwitch[] {
  const needed = neededRouteOf(state, crossing, side);
  // The laptop is no part of the pod network.
  if (!needed || needed.host === 'laptop') return [];
  const { host, range, route } = needed;
  const line = `ssh ${host} ip route ${route ? `del ${range}` : `add ${range} ${nextHopOf(state, needed)}`}`;
  const name = controls[side === 'caller' ? 'routeThere' : 'routeBack'];
  return [
    { kind: 'switch', at: `${side}Node`, name, label: controls.route(host, range), isOn: route !== undefined, line },
  ];
}

/** Another machine's route into a tunnel shows what the plugin wants. flannel's next hop is the first address of the range. */
function nextHopOf(state: KernelState, { host, peer, range }: NeededRoute): string {
  const isModel = ({ isOnLink, to }: Route) => to === range && isOnLink === true;
  for (const other of state.hosts.keys()) {
    const model = linksOf(state, other)?.routes.find(isModel);
    if (model) return `via ${model.via} dev ${model.dev} onlink`;
  }
  const vxlan = linksOf(state, host)?.vxlan;
  return vxlan ? `via ${range.split('/')[0]} dev ${vxlan} onlink` : `via ${state.hosts.get(peer)?.ip}`;
}
