/** Explains what the cloud and its controllers do not do: machines, load balancers, nodes and DNS records that are missing. */

import type { ClusterAutoscaler } from '../../addons/cluster-autoscaler/memory.ts';
import { readOptions } from '../../addons/external-dns/options.ts';
import { isBelow } from '../../addons/external-dns/plan.ts';
import { customObjects } from '../../cluster/observe/objects.ts';
import { CLOUD_FILE, readCloud } from '../../k8s/api/protocols/cloud.ts';
import type { Node, Pod, Service } from '../../k8s/api/types.ts';
import type { Process } from '../../kernel/state.ts';
import { type Case, type Finding, finding, processesOf } from '../finding.ts';
import { errorIn, lastLine } from '../log-lines.ts';
import { inputOnCloud, inputOnHost, inputOnObject, inputOnProcess, inputOnUnit, latest } from '../past-inputs.ts';
import { inputOnOwner, lastEvent } from '../workloads/owners.ts';
import { whyDenied } from './denied.ts';

const UNINITIALIZED = 'node.cloudprovider.kubernetes.io/uninitialized';
const CONTROLLER = 'cloud-controller-manager';
const AUTOSCALER = 'cluster-autoscaler';
const HOSTNAME = 'external-dns.alpha.kubernetes.io/hostname';
/** Controllers repeat a failed request at least this often. */
const STILL_TRYING_US = 330_000_000;

/** @returns undefined if the cloud's API works, or if there is no cloud */
export function whyNoCloud(the: Case): Finding | undefined {
  if (the.spec.cloud === undefined || running(the, 'cloud-api') !== undefined) return undefined;
  if (the.state.hosts.get('cloud')?.powered === false)
    return finding((words) => words.hostOff('cloud'), inputOnHost(the, 'cloud'));
  const api = 'cloud/cloud-api';
  return finding((words) => words.partGone(api), inputOnUnit(the, 'cloud', 'cloud-api') ?? inputOnProcess(the, api));
}

function running(the: Case, program: string): Process | undefined {
  return processesOf(the, program)[0];
}

/** The reason for an error that the cloud's API has given to a program. */
export function whyRefusedByCloud(the: Case, error: string): Finding | undefined {
  if (the.spec.cloud === undefined) return undefined;
  const [, quota] = /quota exceeded: \d+ of \d+ ([a-z-]+)/.exec(error) ?? [];
  if (quota !== undefined) return inputOnCloud(the, 'quotas', quota);
  if (!error.includes('unauthorized')) return whyNoCloud(the);
  const secret = { resource: 'secrets', namespace: 'kube-system', name: 'cloud' };
  return latest(inputOnCloud(the, 'tokens'), inputOnObject(the, secret));
}

/** Why a program that uses the cloud does not do its work: it does not run, or its last request has failed. */
function whyIdleProgram(the: Case, program: string): Finding | undefined {
  const process = running(the, program);
  if (process === undefined) return undefined;
  const user = `system:serviceaccount:kube-system:${program}`;
  const line = lastLine(the, process.host, program, isError, the.state.now - STILL_TRYING_US);
  if (line === '') return whyDenied(the, user, 'kube-system');
  const error = errorIn(line);
  return finding(
    (words) => words.partSays(program, error),
    whyRefusedByCloud(the, error) ?? whyDenied(the, user, 'kube-system'),
  );
}

const isError = (text: string) => /^E\d{4} |level=error/.test(text);

function whyNoController(the: Case): Finding | undefined {
  if (running(the, CONTROLLER) !== undefined) return whyIdleProgram(the, CONTROLLER);
  const daemonSet = { resource: 'daemonsets', namespace: 'kube-system', name: CONTROLLER };
  return finding(
    (words) => words.noCloudController,
    latest(inputOnObject(the, { ...daemonSet, isDeletion: true }), inputOnObject(the, daemonSet)),
  );
}

/** The kubelet registers a node of a cloud with a taint, which the cloud controller manager removes. */
export function whyUninitialized(the: Case, { metadata, spec }: Node): Finding | undefined {
  if (spec?.taints?.some(({ key }) => key === UNINITIALIZED) !== true) return undefined;
  return finding((words) => words.uninitialized(metadata.name), whyNoController(the));
}

/** A Service of type LoadBalancer without an address. */
export function whyNoBalancer(the: Case, service: Service): Finding | undefined {
  const { metadata, spec, status } = service;
  const isServed = spec.type !== 'LoadBalancer' || (status?.loadBalancer?.ingress?.length ?? 0) > 0;
  if (isServed) return undefined;
  const { loadBalancerClass: other } = spec;
  if (other)
    return finding((words) => words.otherBalancer(`service/${metadata.name}`, other), inputOnOwner(the, service));
  if (the.spec.cloud === undefined) return whyNoMetalLb(the, service);
  const message = lastEvent(the, service, ({ reason }) => reason === 'SyncLoadBalancerFailed');
  const subject = `service/${metadata.name}`;
  return finding(
    (words) => words.noBalancer(subject, message),
    whyRefusedByCloud(the, message) ?? whyNoController(the),
  );
}

/** On bare machines, only an add-on such as MetalLB provides load balancers. */
function whyNoMetalLb(the: Case, service: Service): Finding {
  const { namespace = '', name } = service.metadata;
  const subject = `service/${name}`;
  const isInstalled = running(the, 'metallb-controller') !== undefined;
  const message = lastEvent(the, service, ({ reason }) => reason === 'AllocationFailed');
  return finding(
    (words) => (isInstalled ? words.noBalancer(subject, message) : words.nobodyBalances(subject)),
    isInstalled && customObjects(the.state, 'ipaddresspools').length === 0
      ? finding(
          (words) => words.noPool,
          inputOnObject(the, { resource: 'ipaddresspools', namespace: 'metallb-system' }),
        )
      : inputOnObject(the, { resource: 'services', namespace, name }),
  );
}

/** Why the cluster autoscaler adds no machine for a pod that waits. */
export function whyNoMachine(the: Case, pod: Pod): Finding | undefined {
  const process = running(the, AUTOSCALER);
  if (process === undefined) return undefined;
  const message = lastEvent(the, pod, ({ reason }) => reason === 'NotTriggerScaleUp');
  if (message === '') return whyIdleProgram(the, AUTOSCALER);
  const { backoffs } = process.memory as ClusterAutoscaler;
  const error = message.includes('backoff') ? [...backoffs.values()].at(-1)?.error : undefined;
  const isOfPod = error === undefined && !message.includes('max node group size');
  return finding(
    (words) => words.partSays(AUTOSCALER, message),
    error === undefined ? undefined : whyBackoff(the, error),
    isOfPod ? inputOnOwner(the, pod) : undefined,
  );
}

/** The cloud has refused a machine, or its node has never joined. */
function whyBackoff(the: Case, error: string): Finding {
  const isAbsent = error.includes('failed to register');
  const cause = isAbsent ? whyNoController(the) : whyRefusedByCloud(the, error);
  return finding((words) => words.partSays(AUTOSCALER, error), cause);
}

/** A name that a Service asks ExternalDNS for, and does not get. */
export function whyNoRecord(the: Case, { metadata, spec }: Service): Finding | undefined {
  const name = metadata.annotations?.[HOSTNAME]?.split(',')[0]?.trim() ?? '';
  const process = running(the, 'external-dns');
  const file = the.state.hosts.get('cloud')?.files.get(CLOUD_FILE)?.content;
  if (name === '' || spec.type !== 'LoadBalancer' || process === undefined || file === undefined) return undefined;
  const { records, dnsZone } = readCloud(file);
  const found = records.find((record) => record.name === `A ${name}`);
  const options = readOptions(process.args);
  const own = typeof options === 'string' ? '' : (options.owner ?? '');
  const text = records.find((record) => record.name === `TXT a-${name}`)?.targets[0] ?? '';
  const owner = /external-dns\/owner=([^,"]*)/.exec(text)?.[1] ?? '';
  const subject = `service/${metadata.name}`;
  if (found !== undefined && owner !== own)
    return finding((words) => words.recordOfOther(subject, name, owner), inputOnCloud(the, 'records', `A ${name}`));
  if (found !== undefined) return undefined;
  const input = inputOnObject(the, { resource: 'services', namespace: metadata.namespace ?? '', name: metadata.name });
  if (!isBelow(name.replace(/\.$/, ''), dnsZone))
    return finding((words) => words.outsideZone(subject, name, dnsZone), input);
  const filter = typeof options === 'string' ? [] : options.domains;
  if (filter.length > 0 && !filter.some((domain) => isBelow(name, domain)))
    return finding((words) => words.outsideFilter(subject, name, filter.join(',')), input);
  const line = lastLine(the, process.host, 'external-dns', isError, the.state.now - STILL_TRYING_US);
  if (line === '') return undefined;
  const error = errorIn(line);
  return finding((words) => words.partSays('external-dns', error), whyRefusedByCloud(the, error));
}
