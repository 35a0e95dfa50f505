/** Explains why a node has no range for its pods, or no free address in it. */

import { isOver, objectNamed, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { machineRef } from '../../../../sim/diagnosis/refs.ts';
import type { Node, Pod } from '../../../../sim/k8s/api/types.ts';
import { contains, parseCidr, parseIp } from '../../../../sim/lib/address.ts';
import { parentOf } from '../../../../sim/lib/paths.ts';
import { checkReservations } from '../../../../sim/linux/cni/reservation-files.ts';
import { inputFinding } from '../../changes/input-finding.ts';
import { lastChangeToControlPlaneFile, lastChangeToFile } from '../../changes/past-inputs.ts';
import {
  type Finding,
  finding,
  type Investigation,
  machineOfNode,
  processesOf,
  proven,
  remark,
} from '../../core/finding.ts';
import { whyNoInstance } from './components.ts';
import { whySwitchedOff } from './controllers.ts';

const MANAGER = 'kube-controller-manager';

/** The value of a flag of the running controller manager; `true` if it has none. */
function flagOf(context: Investigation, name: string): string | undefined {
  const arg = processesOf(context, MANAGER)[0]?.args.findLast((each) => each.split('=')[0] === `--${name}`);
  return arg === undefined ? undefined : (arg.split('=')[1] ?? 'true');
}

function maskOf(context: Investigation): string {
  return flagOf(context, 'node-cidr-mask-size') ?? flagOf(context, 'node-cidr-mask-size-ipv4') ?? '24';
}

function lastChangeToControllerManager(context: Investigation): Finding | undefined {
  return lastChangeToControlPlaneFile(context, /\/kube-controller-manager\.(yaml|service)$/);
}

/** Plugins that use the range in the Node end if there is none. */
export function whyNoRange(context: Investigation, name: string): Finding | undefined {
  const nodes = objectsOf(context.state, 'nodes') as Node[];
  const node = nodes.find(({ metadata }) => metadata.name === name);
  if (node === undefined || (node.spec?.podCIDR ?? '') !== '') return undefined;
  const idle = whyNoInstance(context, MANAGER) ?? whySwitchedOff(context, /node-?ipam/);
  if (idle !== undefined) return finding({ kind: 'noRangeYet', subject: machineRef(name) }, idle);
  if (flagOf(context, 'allocate-node-cidrs') !== 'true')
    return finding({ kind: 'noRange' }, lastChangeToControllerManager(context));
  const isRefused = objectsOf(context.state, 'events').some(
    ({ reason, message }) => reason === 'CIDRNotAvailable' && String(message).startsWith(`Node ${name} `),
  );
  if (!isRefused) return finding({ kind: 'noRangeYet', subject: machineRef(name) });
  const served = nodes.filter(({ spec }) => spec?.podCIDR).length;
  const range = flagOf(context, 'cluster-cidr') ?? '';
  return finding(
    { kind: 'rangesUsedUp', subject: machineRef(name), range, mask: maskOf(context), nodes: served },
    lastChangeToControllerManager(context),
  );
}

/** @param message  of the plugin host-local */
export function whyRangeFull(context: Investigation, name: string, message: string): Finding | undefined {
  const [, first] = /no IP addresses available in range set: ([\da-f.:]+)-/.exec(message) ?? [];
  const host = context.state.hosts.get(machineOfNode(context, name));
  if (first === undefined || host === undefined) return undefined;
  const { leaked } = checkReservations(host);
  const [one] = leaked;
  if (one !== undefined)
    return finding(
      { kind: 'leakedAddresses', subject: machineRef(name), count: leaked.length, directory: parentOf(one) },
      lastChangeToFile(context, host.name, (path) => leaked.includes(path)),
    );
  const podCidr = (objectNamed(context.state, `node/${name}`) as Node | undefined)?.spec?.podCIDR ?? '';
  const [range, ip] = [parseCidr(podCidr), parseIp(first)];
  const pods = (objectsOf(context.state, 'pods') as Pod[]).filter(
    (pod) => pod.spec.nodeName === name && !pod.spec.hostNetwork && pod.status?.podIP && !isOver(pod),
  );
  // The plugin's own configuration may narrow the node's range, or name another.
  const onPlugin = lastChangeToFile(context, host.name, (path) => path.startsWith('/etc/cni/'));
  if (onPlugin !== undefined || range === undefined || ip === undefined || !contains(range, ip))
    return finding(
      { kind: 'rangeFull', subject: machineRef(name), range: message.replace(/.*range set: /s, ''), pods: pods.length },
      onPlugin,
    );
  const isSizeFromFlag = maskOf(context) === String(range.prefix);
  return finding(
    { kind: 'rangeFull', subject: machineRef(name), range: podCidr, pods: pods.length },
    isSizeFromFlag
      ? finding({ kind: 'rangeSize', mask: maskOf(context) }, lastChangeToControllerManager(context))
      : undefined,
    remark({ kind: 'rangeStays', subject: machineRef(name) }),
  );
}

/** Pods whose address host-local takes for free, because somebody has removed their files. */
export function whyUnreserved(context: Investigation, name: string): Finding | undefined {
  const host = context.state.hosts.get(name);
  const removal = context.inputs.findLastIndex(
    ({ input }) => input.type === 'remove-file' && input.host === name && input.path.startsWith('/var/lib/cni/'),
  );
  const unreserved = removal < 0 || host?.powered !== true ? [] : checkReservations(host).unreserved;
  if (removal < 0 || unreserved.length === 0) return undefined;
  const cause = proven(
    inputFinding(context, removal, { kind: 'fileRemoved', host: name, path: '/var/lib/cni/networks/…' }),
  );
  return finding(
    { kind: 'unreserved', subject: machineRef(name), addresses: unreserved.slice(0, 3).join(', ') },
    cause,
  );
}

/** The pod has got the address of another one. */
export function whySharedAddress(context: Investigation, { metadata, spec, status }: Pod): Finding | undefined {
  const found = spec.hostNetwork ? undefined : whyUnreserved(context, machineOfNode(context, spec.nodeName));
  const isTwin = (other: Pod) => other.metadata.uid !== metadata.uid && other.status?.podIP === status?.podIP;
  return found && (objectsOf(context.state, 'pods') as Pod[]).some(isTwin) ? found : undefined;
}
