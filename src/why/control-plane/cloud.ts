/** Explains what the cloud and its controllers do not do: machines, load balancers, nodes and DNS records that are missing. */

import type { ClusterAutoscaler } from '../../addons/cluster-autoscaler/memory.ts';
import { readOptions } from '../../addons/external-dns/options.ts';
import { isBelow } from '../../addons/external-dns/plan.ts';
import { customObjects } from '../../cluster/observe/objects.ts';
import { CLOUD_FILE, readCloud } from '../../k8s/api/protocols/cloud.ts';
import type { Node, Pod, Service } from '../../k8s/api/types.ts';
import type { Process } from '../../kernel/state.ts';
import { type Finding, finding, type Investigation, processesOf } from '../finding.ts';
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
export function whyNoCloud(context: Investigation): Finding | undefined {
  if (context.spec.cloud === undefined || running(context, 'cloud-api') !== undefined) return undefined;
  if (context.state.hosts.get('cloud')?.powered === false)
    return finding((words) => words.hostOff('cloud'), inputOnHost(context, 'cloud'));
  const api = 'cloud/cloud-api';
  return finding(
    (words) => words.partGone(api),
    inputOnUnit(context, 'cloud', 'cloud-api') ?? inputOnProcess(context, api),
  );
}

function running(context: Investigation, program: string): Process | undefined {
  return processesOf(context, program)[0];
}

/** The reason for an error that the cloud's API has given to a program. */
export function whyRefusedByCloud(context: Investigation, error: string): Finding | undefined {
  if (context.spec.cloud === undefined) return undefined;
  const [, quota] = /quota exceeded: \d+ of \d+ ([a-z-]+)/.exec(error) ?? [];
  if (quota !== undefined) return inputOnCloud(context, 'quotas', quota);
  if (!error.includes('unauthorized')) return whyNoCloud(context);
  const secret = { resource: 'secrets', namespace: 'kube-system', name: 'cloud' };
  return latest(inputOnCloud(context, 'tokens'), inputOnObject(context, secret));
}

/** Why a program that uses the cloud does not do its work: it does not run, or its last request has failed. */
function whyIdleProgram(context: Investigation, program: string): Finding | undefined {
  const process = running(context, program);
  if (process === undefined) return undefined;
  const user = `system:serviceaccount:kube-system:${program}`;
  const line = lastLine(context, process.host, program, isError, context.state.now - STILL_TRYING_US);
  if (line === '') return whyDenied(context, user, 'kube-system');
  const error = errorIn(line);
  return finding(
    (words) => words.partSays(program, error),
    whyRefusedByCloud(context, error) ?? whyDenied(context, user, 'kube-system'),
  );
}

const isError = (text: string) => /^E\d{4} |level=error/.test(text);

function whyNoController(context: Investigation): Finding | undefined {
  if (running(context, CONTROLLER) !== undefined) return whyIdleProgram(context, CONTROLLER);
  const daemonSet = { resource: 'daemonsets', namespace: 'kube-system', name: CONTROLLER };
  return finding(
    (words) => words.noCloudController,
    latest(inputOnObject(context, { ...daemonSet, isDeletion: true }), inputOnObject(context, daemonSet)),
  );
}

/** The kubelet registers a node of a cloud with a taint, which the cloud controller manager removes. */
export function whyUninitialized(context: Investigation, { metadata, spec }: Node): Finding | undefined {
  if (spec?.taints?.some(({ key }) => key === UNINITIALIZED) !== true) return undefined;
  return finding((words) => words.uninitialized(metadata.name), whyNoController(context));
}

/** A Service of type LoadBalancer without an address. */
export function whyNoBalancer(context: Investigation, service: Service): Finding | undefined {
  const { metadata, spec, status } = service;
  const isServed = spec.type !== 'LoadBalancer' || (status?.loadBalancer?.ingress?.length ?? 0) > 0;
  if (isServed) return undefined;
  const { loadBalancerClass: other } = spec;
  if (other)
    return finding((words) => words.otherBalancer(`service/${metadata.name}`, other), inputOnOwner(context, service));
  if (context.spec.cloud === undefined) return whyNoMetalLb(context, service);
  const message = lastEvent(context, service, ({ reason }) => reason === 'SyncLoadBalancerFailed');
  const subject = `service/${metadata.name}`;
  return finding(
    (words) => words.noBalancer(subject, message),
    whyRefusedByCloud(context, message) ?? whyNoController(context),
  );
}

/** On bare machines, only an add-on such as MetalLB provides load balancers. */
function whyNoMetalLb(context: Investigation, service: Service): Finding {
  const { namespace = '', name } = service.metadata;
  const subject = `service/${name}`;
  const isInstalled = running(context, 'metallb-controller') !== undefined;
  const message = lastEvent(context, service, ({ reason }) => reason === 'AllocationFailed');
  return finding(
    (words) => (isInstalled ? words.noBalancer(subject, message) : words.nobodyBalances(subject)),
    isInstalled && customObjects(context.state, 'ipaddresspools').length === 0
      ? finding(
          (words) => words.noPool,
          inputOnObject(context, { resource: 'ipaddresspools', namespace: 'metallb-system' }),
        )
      : inputOnObject(context, { resource: 'services', namespace, name }),
  );
}

/** Why the cluster autoscaler adds no machine for a pod that waits. */
export function whyNoMachine(context: Investigation, pod: Pod): Finding | undefined {
  const process = running(context, AUTOSCALER);
  if (process === undefined) return undefined;
  const message = lastEvent(context, pod, ({ reason }) => reason === 'NotTriggerScaleUp');
  if (message === '') return whyIdleProgram(context, AUTOSCALER);
  const { backoffs } = process.memory as ClusterAutoscaler;
  const error = message.includes('backoff') ? [...backoffs.values()].at(-1)?.error : undefined;
  const isOfPod = error === undefined && !message.includes('max node group size');
  return finding(
    (words) => words.partSays(AUTOSCALER, message),
    error === undefined ? undefined : whyBackoff(context, error),
    isOfPod ? inputOnOwner(context, pod) : undefined,
  );
}

/** The cloud has refused a machine, or its node has never joined. */
function whyBackoff(context: Investigation, error: string): Finding {
  const isAbsent = error.includes('failed to register');
  const cause = isAbsent ? whyNoController(context) : whyRefusedByCloud(context, error);
  return finding((words) => words.partSays(AUTOSCALER, error), cause);
}

/** A name that a Service asks ExternalDNS for, and does not get. */
export function whyNoRecord(context: Investigation, { metadata, spec }: Service): Finding | undefined {
  const name = metadata.annotations?.[HOSTNAME]?.split(',')[0]?.trim() ?? '';
  const process = running(context, 'external-dns');
  const file = context.state.hosts.get('cloud')?.files.get(CLOUD_FILE)?.content;
  if (name === '' || spec.type !== 'LoadBalancer' || process === undefined || file === undefined) return undefined;
  const { records, dnsZone } = readCloud(file);
  const found = records.find((record) => record.name === `A ${name}`);
  const options = readOptions(process.args);
  const own = typeof options === 'string' ? '' : (options.owner ?? '');
  const text = records.find((record) => record.name === `TXT a-${name}`)?.targets[0] ?? '';
  const owner = /external-dns\/owner=([^,"]*)/.exec(text)?.[1] ?? '';
  const subject = `service/${metadata.name}`;
  if (found !== undefined && owner !== own)
    return finding((words) => words.recordOfOther(subject, name, owner), inputOnCloud(context, 'records', `A ${name}`));
  if (found !== undefined) return undefined;
  const input = inputOnObject(context, {
    resource: 'services',
    namespace: metadata.namespace ?? '',
    name: metadata.name,
  });
  if (!isBelow(name.replace(/\.$/, ''), dnsZone))
    return finding((words) => words.outsideZone(subject, name, dnsZone), input);
  const filter = typeof options === 'string' ? [] : options.domains;
  if (filter.length > 0 && !filter.some((domain) => isBelow(name, domain)))
    return finding((words) => words.outsideFilter(subject, name, filter.join(',')), input);
  const line = lastLine(context, process.host, 'external-dns', isError, context.state.now - STILL_TRYING_US);
  if (line === '') return undefined;
  const error = errorIn(line);
  return finding((words) => words.partSays('external-dns', error), whyRefusedByCloud(context, error));
}
