/** Explains what the cloud and its controllers do not do: nodes that are not initialized, and load balancers that are missing. */

import { latest } from '../../../../sim/diagnosis/finding.ts';
import { componentRef, machineRef } from '../../../../sim/diagnosis/refs.ts';
import { CLOUD_FILE, readCloud } from '../../../../sim/k8s/api/protocols/cloud.ts';
import type { Node, Service } from '../../../../sim/k8s/api/types.ts';
import type { Process } from '../../../../sim/kernel/state.ts';
import {
  lastChangeToCloud,
  lastChangeToObject,
  lastChangeToProcess,
  lastMachineFault,
  lastUnitStop,
} from '../../changes/past-inputs.ts';
import { askAddons } from '../../core/addon-rules.ts';
import { type Finding, finding, type Investigation, processesOf } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { errorIn, lastLine } from '../../readers/log-lines.ts';
import { lastChangeToOwner, lastEvent } from '../../readers/owners.ts';
import { whyDenied } from './denied.ts';
import { isRefused, requestIn } from './rights.ts';

const UNINITIALIZED = 'node.cloudprovider.kubernetes.io/uninitialized';
const CONTROLLER = 'cloud-controller-manager';
/** Controllers repeat a failed request at least this often. */
const STILL_TRYING_US = 330_000_000;

/** @returns undefined if the cloud's API works, or if there is no cloud */
export function whyNoCloud(context: Investigation): Finding | undefined {
  if (context.spec.cloud === undefined || running(context, 'cloud-api') !== undefined) return undefined;
  if (context.state.hosts.get('cloud')?.powered === false)
    return finding({ kind: 'hostOff', subject: machineRef('cloud') }, lastMachineFault(context, 'cloud'));
  const api = 'cloud/cloud-api';
  return finding(
    { kind: 'componentGone', subject: componentRef('cloud-api', 'cloud') },
    lastUnitStop(context, 'cloud', 'cloud-api') ?? lastChangeToProcess(context, api),
  );
}

function running(context: Investigation, program: string): Process | undefined {
  return processesOf(context, program)[0];
}

/** The reason for an error that the cloud's API has given to a program. */
export function whyRefusedByCloud(context: Investigation, error: string): Finding | undefined {
  if (context.spec.cloud === undefined) return undefined;
  const [, quota] = /quota exceeded: \d+ of \d+ ([a-z-]+)/.exec(error) ?? [];
  if (quota !== undefined) return lastChangeToCloud(context, 'quotas', quota);
  if (!error.includes('unauthorized')) return whyNoCloud(context);
  const secret = { resource: 'secrets', namespace: 'kube-system', name: 'cloud' };
  return latest(lastChangeToCloud(context, 'tokens'), lastChangeToObject(context, secret));
}

/** Why a program that uses the cloud does not do its work. @returns undefined if it does not run */
export function whyCloudClientIdle(context: Investigation, program: string): Finding | undefined {
  if (running(context, program) === undefined) return undefined;
  const denied = () => whyDenied(context, `system:serviceaccount:kube-system:${program}`);
  return whyCloudError(context, program, denied) ?? denied();
}

/** The error that a program has logged lately. @param otherCause  for an error that does not come from the cloud */
export function whyCloudError(
  context: Investigation,
  program: string,
  otherCause?: () => Finding | undefined,
): Finding | undefined {
  const { host = '', startedAt = 0 } = running(context, program) ?? {};
  const line = lastLine(context, host, program, isError, Math.max(startedAt, context.state.now - STILL_TRYING_US));
  const request = requestIn(line);
  if (line === '' || (request !== undefined && !isRefused(context, request))) return undefined;
  const error = errorIn(line);
  return finding(
    { kind: 'componentSays', subject: componentRef(program), error },
    whyRefusedByCloud(context, error) ?? otherCause?.(),
  );
}

const isError = (text: string) => /^E\d{4} |level=error/.test(text);

export function whyNoCloudController(context: Investigation): Finding | undefined {
  if (running(context, CONTROLLER) !== undefined) return whyCloudClientIdle(context, CONTROLLER);
  const daemonSet = { resource: 'daemonsets', namespace: 'kube-system', name: CONTROLLER };
  return finding(
    { kind: 'noCloudController' },
    latest(lastChangeToObject(context, { ...daemonSet, isDeletion: true }), lastChangeToObject(context, daemonSet)),
  );
}

/** The kubelet registers a node of a cloud with a taint, which the cloud controller manager removes. */
export function whyUninitialized(context: Investigation, { metadata, spec }: Node): Finding | undefined {
  if (spec?.taints?.some(({ key }) => key === UNINITIALIZED) !== true) return undefined;
  return finding({ kind: 'uninitialized', subject: machineRef(metadata.name) }, whyNoCloudController(context));
}

/** A Service of type LoadBalancer without an address. */
export function whyNoBalancer(context: Investigation, service: Service): Finding | undefined {
  const { spec, status } = service;
  const isServed = spec.type !== 'LoadBalancer' || (status?.loadBalancer?.ingress?.length ?? 0) > 0;
  if (isServed) return undefined;
  const { loadBalancerClass: other } = spec;
  if (other)
    return finding(
      { kind: 'otherBalancer', subject: refTo(context, service), name: other },
      lastChangeToOwner(context, service),
    );
  if (context.spec.cloud === undefined)
    return askAddons(({ whyNoLoadBalancer }) => whyNoLoadBalancer?.(context, service));
  const message = lastEvent(context, service, ({ reason }) => reason === 'SyncLoadBalancerFailed');
  const subject = refTo(context, service);
  return finding(
    { kind: 'noBalancer', subject, error: message },
    whyRefusedByCloud(context, message) ?? whyNoCloudController(context),
  );
}

/** A load balancer's address at which nobody answers. */
export function whyAddressUnanswered(context: Investigation, service: Service): Finding | undefined {
  const ip = service.spec.type === 'LoadBalancer' ? service.status?.loadBalancer?.ingress?.[0]?.ip : undefined;
  if (ip === undefined || ip === null) return undefined;
  const found = askAddons(({ whyUnanswered }) => whyUnanswered?.(context, service, ip));
  const file = context.state.hosts.get('cloud')?.files.get(CLOUD_FILE)?.content;
  const isAnnounced = context.state.network.arp.get(ip)?.some(({ hasEnded }) => !hasEnded) === true;
  if (found !== undefined || file === undefined || isAnnounced) return found;
  if (readCloud(file)['load-balancers'].some((balancer) => balancer.ip === ip)) return undefined;
  const subject = refTo(context, service);
  return finding({ kind: 'balancerGone', subject, ip }, lastChangeToCloud(context, 'load-balancers'));
}
