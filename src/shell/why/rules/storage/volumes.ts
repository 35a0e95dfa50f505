/** Explains pods that wait for a volume: it is attached elsewhere, or its storage driver does not run on the node. */

import { isTrue, objectNamed, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { lastChangeToFile, lastChangeToObject, lastMachineFault, lastUnitStop } from '../../changes/past-inputs.ts';
import { type Finding, finding, type Investigation } from '../../core/finding.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';
import { whyNode } from '../control-plane/components.ts';

const NOT_REGISTERED = /driver name (\S+) not found in the list|does not contain driver (\S+)/;
const NFS_PROBLEM =
  /mount\.nfs: (?:mounting \S+ failed, reason given by server: )?(.+?)(?: for| while mounting|$) ?([^:\s]*)/m;
/** The events of a saved session may have the older wording. */
const IN_USE = /(?:Waiting for detach|Multi-Attach error) .* already used by pod\(s\) (.+)$/;

/** @param message  of the newest Event about the pod's volumes */
export function whyVolume(context: Investigation, pod: Pod, message: string): Finding | undefined {
  const [, driver = NOT_REGISTERED.exec(message)?.[2]] = NOT_REGISTERED.exec(message) ?? [];
  if (driver !== undefined) return whyNoDriver(context, driver, pod.spec.nodeName ?? '');
  const [, names] = IN_USE.exec(message) ?? [];
  return names === undefined ? whyNoShare(context, pod, message) : whyInUse(context, pod, names.split(', '));
}

/** The machine with the NFS server is off, or its server does not run or does not share the directory. */
function whyNoShare(context: Investigation, pod: Pod, message: string): Finding | undefined {
  const [, reason = '', server = ''] = NFS_PROBLEM.exec(message) ?? [];
  const host = context.state.hosts.get(server)?.name ?? context.state.hostByIp.get(server);
  if (reason === '') return undefined;
  const inputs = host === undefined ? [] : [lastMachineFault(context, host), lastUnitStop(context, host, 'nfs-server')];
  const isRefused = /server|No such file/.test(reason);
  if (host !== undefined && isRefused) inputs.push(lastChangeToFile(context, host, (path) => path === '/etc/exports'));
  return finding(
    { kind: 'nfsRefuses', subject: { type: 'address', name: server }, reason },
    latest(...inputs) ?? lastChangeToOwner(context, pod),
  );
}

/** The other pod is on a lost node, or somebody has started a second one. */
function whyInUse(context: Investigation, pod: Pod, names: readonly string[]): Finding | undefined {
  const { namespace } = pod.metadata;
  const others = objectsOf(context.state, 'pods', namespace).filter(({ metadata }) => names.includes(metadata.name));
  const lost = (others as Pod[]).flatMap(({ spec: { nodeName = '' } }) => {
    const node = objectNamed(context.state, `node/${nodeName}`);
    return node !== undefined && isTrue(node, 'Ready') ? [] : [nodeName];
  });
  return (
    lost.map((node) => whyNode(context, node)).find(Boolean) ??
    latest(lastChangeToOwner(context, pod), ...others.map((each) => lastChangeToOwner(context, each)))
  );
}

/** Each driver registers through a sidecar in the pods of a DaemonSet or StatefulSet. */
export function whyNoDriver(context: Investigation, driver: string, node: string): Finding {
  const sets = ['daemonsets', 'statefulsets'].flatMap((resource) =>
    objectsOf(context.state, resource)
      .filter((object) => JSON.stringify(object['spec']).includes('driver-registrar'))
      .map((object) => ({ resource, object })),
  );
  const inputs = sets.map(({ resource, object: { metadata } }) =>
    lastChangeToObject(context, { resource, namespace: metadata.namespace ?? '', name: metadata.name }),
  );
  return finding(
    { kind: 'driverMissing', driver, node },
    latest(...inputs) ?? lastChangeToObject(context, { resource: 'csidrivers', namespace: '', name: driver }),
  );
}
