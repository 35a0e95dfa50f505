/** Explains components that run, but wait for something before they work: a certificate, or the Lease of the leader. */

import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { memoryOf, runs } from '../../../../sim/cluster/observe/processes.ts';
import { componentRef, machineRef, type Ref } from '../../../../sim/diagnosis/refs.ts';
import type { Lease, Pod } from '../../../../sim/k8s/api/types.ts';
import type { Process } from '../../../../sim/kernel/state.ts';
import { has } from '../../../../sim/lib/fields.ts';
import { lastChangeToObject } from '../../changes/past-inputs.ts';
import { type Finding, finding, type Investigation, processOf } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { electionOf } from '../../readers/clients.ts';
import { whySwitchedOff } from './controllers.ts';

/** A kubelet that joins needs somebody to approve and sign its request. */
export function whyNoCertificate(context: Investigation, kubelet: Process | undefined): Finding | undefined {
  if (!runs(kubelet, 'kubelet')) return undefined;
  const { client, bootstrap } = kubelet.memory;
  const request = bootstrap?.request;
  if (client !== undefined || !request) return undefined;
  return finding(
    { kind: 'noCertificate', subject: machineRef(kubelet.host), request },
    whySwitchedOff(context, /certificatesigningrequest/) ??
      lastChangeToObject(context, { resource: 'clusterrolebindings', namespace: '', isDeletion: true }),
  );
}

/** With `serverTLSBootstrap`, no controller approves the request for the certificate with which a kubelet serves. */
export function whyNoServingCertificate(
  context: Investigation,
  host: string,
  change: Finding | undefined,
): Finding | undefined {
  const request = processOf(context, host, 'kubelet')?.memory.renewals?.get('server')?.request;
  if (!request || has(objectNamed(context.state, `certificatesigningrequest/${request}`), 'status', 'certificate'))
    return undefined;
  return {
    ...finding({ kind: 'noCertificate', subject: machineRef(host), request }, change),
    command: 'kubectl get csr',
  };
}

/** The Lease belongs to a program that does other work, or to one that is gone while the Lease does not expire. */
export function whyNoLease(context: Investigation, process: Process, subject?: Ref): Finding | undefined {
  const election = electionOf(process);
  if (election === undefined || election.leading) return undefined;
  const { namespace, name } = election;
  const lease = objectNamed(context.state, `lease/${namespace}/${name}`) as Lease | undefined;
  const { holderIdentity: identity, leaseDurationSeconds: seconds } = lease?.spec ?? {};
  if (!identity) return undefined;
  const waiter = subject ?? componentRef(process.program, process.host);
  const holder = [...context.running.values()].flat().find((each) => electionOf(each)?.identity === identity);
  if (holder !== undefined)
    return standsIn(holder, process)
      ? undefined
      : finding({ kind: 'sharedLease', subject: waiter, lease: `${namespace}/${name}`, holder: holder.id });
  return finding(
    { kind: 'noLease', subject: waiter, lease: name, holder: identity, seconds: seconds ?? 0 },
    lastChangeToObject(context, { resource: 'leases', namespace, name }),
  );
}

export function whyPodHasNoLease(context: Investigation, pod: Pod): Finding | undefined {
  return (pod.status?.containerStatuses ?? [])
    .map(({ name }) =>
      context.state.processes.get(`${pod.spec.nodeName}/${pod.metadata.namespace}/${pod.metadata.name}/${name}`),
    )
    .map((process) => process && whyNoLease(context, process, refTo(context, pod)))
    .find(Boolean);
}

/** Whether the leader does the work of the one that waits, as its replica. A scheduler works only for its own profiles. */
function standsIn(leader: Process, waiter: Process): boolean {
  const profilesOf = (each: Process) =>
    memoryOf(each, 'kube-scheduler')?.settings?.configuration.profiles.map(({ schedulerName }) => schedulerName) ?? [];
  return leader.program === waiter.program && profilesOf(waiter).every((name) => profilesOf(leader).includes(name));
}
