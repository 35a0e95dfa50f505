/** Explains faults of the network between pods: missing plugins and routes, and tunnels for which the network is too narrow. */

import { isTrue, objectNamed, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { machineRef, type Ref } from '../../../../sim/diagnosis/refs.ts';
import type { Node, Pod } from '../../../../sim/k8s/api/types.ts';
import { BRIDGE_CONFIG, mtuOf } from '../../../../sim/k8s/client/netlink.ts';
import { contains, parseCidr, parseIp } from '../../../../sim/lib/address.ts';
import { sysctlFiles, sysctlSettings } from '../../../../sim/lib/linux/sysctl-files.ts';
import { isWithin } from '../../../../sim/lib/paths.ts';
import { networkOf } from '../../../../sim/linux/network/connection-routing.ts';
import { OVERHEAD } from '../../../../sim/linux/network/encapsulation.ts';
import { IP_FORWARD, UPLINK } from '../../../../sim/linux/network/host.ts';
import { findRoute } from '../../../../sim/linux/network/routes.ts';
import {
  lastChangeToCloud,
  lastChangeToFile,
  lastChangeToNetwork,
  lastChangeToObject,
} from '../../changes/past-inputs.ts';
import { askAddons, POD_NETWORKS } from '../../core/addon-rules.ts';
import {
  type Finding,
  finding,
  type Investigation,
  machineOfNode,
  nodeOfMachine,
  processesOf,
} from '../../core/finding.ts';

function isCniFile(path: string): boolean {
  return (
    /^\/(etc\/cni|etc\/sysctl\.(?:d|conf)|opt\/cni)(\/|$)/.test(path) ||
    POD_NETWORKS.some(({ directory }) => directory !== undefined && isWithin(path, directory))
  );
}

/** The node is not Ready because the container runtime finds no network configuration. */
export function whyNoPlugin(context: Investigation, host: string): Finding | undefined {
  const isEmpty = ![...(context.state.hosts.get(host)?.files.keys() ?? [])].some((path) =>
    /^\/etc\/cni\/net\.d\/[^.]/.test(path),
  );
  const input = lastChangeToFile(context, host, (path) => path.startsWith('/etc/cni/'));
  return (
    input ??
    askAddons(({ podNetwork }) => podNetwork?.whyNotInstalled?.(context)) ??
    (isEmpty ? finding({ kind: 'noPlugin', subject: machineRef(host) }) : undefined)
  );
}

/** The newest change of what CNI plugins read: their files and the host's interfaces. */
export function lastChangeToCni(context: Investigation, host: string): Finding | undefined {
  return latest(lastChangeToFile(context, host, isCniFile), lastChangeToNetwork(context, host));
}

/** The removal of a network plugin's DaemonSet. */
export function lastCniDaemonSetRemoval(context: Investigation): Finding | undefined {
  return latest(
    ...POD_NETWORKS.map(({ daemonSet }) =>
      lastChangeToObject(context, { resource: 'daemonsets', ...daemonSet, isDeletion: true }),
    ),
  );
}

/** The file by which each boot switches forwarding off. The last one that sets it counts. */
function fileAgainstForwarding({ state }: Investigation, host: string): string | undefined {
  const files = state.hosts.get(host)?.files;
  const setting = sysctlFiles(files?.keys() ?? [])
    .flatMap((path) => sysctlSettings(files?.get(path)?.content ?? '').map(([name, value]) => ({ path, name, value })))
    .findLast(({ name }) => name === IP_FORWARD);
  return setting?.value === '0' ? setting.path : undefined;
}

/** Pods of other nodes are unreachable without forwarding, or without a route of their own. */
export function whyRoutes(context: Investigation, host: string): readonly Finding[] {
  const nodes = objectsOf(context.state, 'nodes') as Node[];
  // In a cloud, the machines know only their own pods, and its router knows all.
  const isRouter = context.spec.cloud !== undefined && host === 'cloud';
  const own = nodeOfMachine(context, host);
  if (!isRouter && !nodes.some(({ metadata }) => metadata.name === own)) return [];
  const { routes, sysctls } = networkOf(context.state, host);
  if (sysctls.get(IP_FORWARD) === 0)
    return [
      finding(
        { kind: 'noForwarding', subject: machineRef(host), file: fileAgainstForwarding(context, host) },
        lastChangeToCni(context, host),
      ),
    ];
  const lost = nodes.flatMap((node) => {
    if (context.spec.cloud !== undefined && !isRouter && node.metadata.name !== own) return [];
    const range = node.spec?.podCIDR ?? '';
    const isDefault = range !== '' && findRoute(routes, range.replace(/\/.*/, ''))?.to === '0.0.0.0/0';
    return isDefault && isInUse(context, node, node.metadata.name === own) ? [`${node.metadata.name} (${range})`] : [];
  });
  const input = () =>
    latest(lastChangeToNetwork(context, host, 'ip'), isRouter ? lastChangeToCloud(context, 'routes') : undefined);
  // A plugin that does not run has laid no routes; its pod is explained with its DaemonSet.
  if (lost.length > 0 && input() === undefined && agentsOf(context, own).some((pod) => !isTrue(pod, 'Ready')))
    return [];
  if (lost.length > 0)
    return [
      finding(
        { kind: 'noRoute', subject: machineRef(host), nodes: lost.join(', ') },
        input() ?? lastCniDaemonSetRemoval(context),
      ),
    ];
  return isRouter ? [] : whyStrayPods(context, host);
}

/** The pods that install a network plugin on a node. */
export function agentsOf(context: Investigation, node: string): readonly Pod[] {
  return (objectsOf(context.state, 'pods') as Pod[]).filter(
    ({ spec }) =>
      spec.nodeName === node && spec.volumes?.some(({ hostPath }) => hostPath?.path === '/etc/cni/net.d') === true,
  );
}

/** Old pods lose their route when their bridge is deleted or down. After the node got another range, their addresses may lead to another node. */
function whyStrayPods(context: Investigation, host: string): readonly Finding[] {
  const { routes } = networkOf(context.state, host);
  const strays = addressedPods(context, host).flatMap(({ name, ip }) => {
    const route = findRoute(routes, ip);
    return route?.via === undefined ? [] : [{ name, leadsToNode: !route.to.endsWith('/0') }];
  });
  if (strays.length === 0) return whyOldRange(context, host);
  const input = latest(lastChangeToNetwork(context, host), lastChangeToPodRange(context, host));
  const kind = strays.every(({ leadsToNode }) => leadsToNode) ? 'strayPods' : 'unroutedPods';
  return [finding({ kind, subject: machineRef(host), pods: strays.map(({ name }) => name).join(', ') }, input)];
}

/** After a node got another range, the other machines route only that one to it, unless their routes are fixed. */
function whyOldRange(context: Investigation, host: string): readonly Finding[] {
  const { state } = context;
  const name = nodeOfMachine(context, host);
  const deletion = lastChangeToPodRange(context, name);
  const nodes = deletion === undefined ? [] : (objectsOf(state, 'nodes') as Node[]);
  const range = nodes.find(({ metadata }) => metadata.name === name)?.spec?.podCIDR ?? '';
  const cidr = parseCidr(range);
  if (cidr === undefined || usesOwnPools(context, host)) return [];
  const others = nodes
    .map(({ metadata }) => machineOfNode(context, metadata.name))
    .filter((other) => other !== host && state.hosts.get(other)?.powered === true);
  const isUnrouted = (ip: string) =>
    others.some((other) => findRoute(networkOf(state, other).routes, ip)?.to.endsWith('/0'));
  const pods = addressedPods(context, host).filter(({ ip }) => {
    const address = parseIp(ip);
    return address !== undefined && !contains(cidr, address) && isUnrouted(ip);
  });
  const names = pods.map((pod) => pod.name).join(', ');
  return names === ''
    ? []
    : [finding({ kind: 'podsOfOldRange', subject: machineRef(host), pods: names, range }, deletion)];
}

/** The running pods of a node that have an address of their own. */
function addressedPods({ state }: Investigation, host: string): readonly { name: string; ip: string }[] {
  return (objectsOf(state, 'pods') as Pod[]).flatMap(({ metadata, spec, status }) =>
    spec.nodeName === host && spec.hostNetwork !== true && status?.phase === 'Running' && status.podIP
      ? [{ name: metadata.name, ip: status.podIP }]
      : [],
  );
}

/** A node that was deleted and came back may have another range. */
function lastChangeToPodRange(context: Investigation, name: string): Finding | undefined {
  return lastChangeToObject(context, { resource: 'nodes', namespace: '', name, isDeletion: true });
}

/**
 * The bridge and its configuration disagree. Either the node got another range, or the configuration names a range that is not the node's.
 * @param message  of the plugin bridge
 */
export function whyBridgeDiffers(context: Investigation, node: string, message: string): Finding | undefined {
  const [, bridge, address = ''] = /"([^"]+)" already has an IP address different from ([\d.]+)/.exec(message) ?? [];
  if (bridge === undefined) return undefined;
  const subject = machineRef(node);
  const changeToCni = lastChangeToCni(context, machineOfNode(context, node));
  const range = (objectNamed(context.state, `node/${node}`) as Node | undefined)?.spec?.podCIDR ?? '';
  const [cidr, ip] = [parseCidr(range), parseIp(address)];
  if (cidr !== undefined && ip !== undefined && !contains(cidr, ip))
    return finding({ kind: 'wrongCniRange', subject, range }, changeToCni);
  return finding({ kind: 'oldBridge', subject, bridge }, lastChangeToPodRange(context, node) ?? changeToCni);
}

/**
 * Whether pods get their addresses from the range in the Node. Without a plugin no pod has an address.
 * @param isOwn  the node itself has a route to its pods only once there is one
 */
function isInUse(context: Investigation, { metadata, spec, status }: Node, isOwn: boolean): boolean {
  const range = parseCidr(spec?.podCIDR ?? '');
  if (range === undefined) return false;
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  if (
    ready?.message?.includes('NetworkPluginNotReady') === true ||
    usesOwnPools(context, machineOfNode(context, metadata.name))
  )
    return false;
  const own = (objectsOf(context.state, 'pods') as Pod[]).flatMap((pod) => {
    const ip = pod.spec.hostNetwork === true ? undefined : parseIp(pod.status?.podIP ?? '');
    return pod.spec.nodeName === metadata.name && ip !== undefined ? [ip] : [];
  });
  if (own.length > 0) return own.some((ip) => contains(range, ip));
  // A machine that was created with a pod network keeps its range when its Node gets another.
  const fixed = context.state.hosts.get(machineOfNode(context, metadata.name))?.files.get(BRIDGE_CONFIG)?.content;
  return !isOwn && (fixed === undefined || fixed.includes(`"${spec?.podCIDR}"`));
}

/** Whether the machine's network plugin takes pods' addresses from pools of its own. */
function usesOwnPools({ state }: Investigation, host: string): boolean {
  const protocols = POD_NETWORKS.flatMap(({ pools }) => pools?.routeProtocol ?? []);
  return (
    state.hosts.get(host)?.powered === true &&
    networkOf(state, host).routes.some(({ protocol = '' }) => protocols.includes(protocol))
  );
}

/**
 * Packets as large as an interface allows do not fit into the network once the tunnel has added its headers.
 * @param among  the machines to examine, in this order; by default all
 */
export function whyTunnels(context: Investigation, among = [...context.state.hosts.keys()]): readonly Finding[] {
  const { state } = context;
  const hosts = among.filter((name) => state.hosts.get(name)?.powered && networkOf(state, name).tunnels.size > 0);
  for (const host of hosts) {
    const network = networkOf(context.state, host);
    for (const [device, { kind }] of network.tunnels) {
      const mtu = mtuOf(network, device);
      const roomOn = (name: string) => mtuOf(networkOf(context.state, name), UPLINK);
      // With IP-in-IP, senders learn of a narrow network on their own machine, and send smaller packets.
      const narrow = hosts.find((name) => roomOn(name) < mtu + OVERHEAD[kind] && (kind === 'vxlan' || name !== host));
      if (narrow === undefined) continue;
      const input = latest(
        ...hosts.map((name) => lastChangeToNetwork(context, name, 'mtu')),
        ...inputsOnSettings(context),
      );
      return [
        finding(
          {
            kind: 'tunnelTooWide',
            subject: machineRef(host),
            device,
            mtu,
            headers: OVERHEAD[kind],
            narrow,
            room: roomOn(narrow),
          },
          input,
        ),
      ];
    }
  }
  return [];
}

/** The changes of the ConfigMaps in which people set the MTU of tunnels. */
function inputsOnSettings(context: Investigation): readonly (Finding | undefined)[] {
  return POD_NETWORKS.map(({ daemonSet: { namespace }, configMap: name }) =>
    name === undefined ? undefined : lastChangeToObject(context, { resource: 'configmaps', namespace, name }),
  );
}

/** A NetworkPolicy has an effect only on nodes where a program enforces it. */
export function enforcingNodes(context: Investigation): ReadonlySet<string> {
  const enforcers = POD_NETWORKS.flatMap(({ policies }) =>
    policies === undefined ? [] : processesOf(context, policies.program),
  );
  return new Set(enforcers.map(({ host }) => nodeOfMachine(context, host)));
}

export function whyNotEnforced(context: Investigation, subject: Ref): Finding | undefined {
  const guarded = enforcingNodes(context);
  const open = objectsOf(context.state, 'nodes').flatMap(({ metadata: { name } }) => (guarded.has(name) ? [] : [name]));
  return open.length === 0 ? undefined : finding({ kind: 'notEnforced', subject, nodes: open.join(', ') });
}
