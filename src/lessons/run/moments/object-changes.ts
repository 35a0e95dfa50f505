/** Finds what a request to the API server has done to its object. */
import type { ApiRequest } from '../../../shell/why/changes/changes.ts';
import { objectSince } from '../../../sim/cluster/observe/objects.ts';
import type { KernelState } from '../../../sim/cluster/world.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { isRecord } from '../../../sim/lib/is-record.ts';
import { action, type Change, hidden, restart } from './edit.ts';
import { spelledOut } from './target.ts';

/**
 * @param revision  of etcd, before the command
 * @param command   a few words that name it
 */
export function changesOfRequest(state: KernelState, revision: number, api: ApiRequest, command: string): Change[] {
  const { resource, subresource, request } = api;
  if (resource === 'events' || request.query?.['dryRun'] !== undefined) return [];
  const { before, after, isBeforeLost } = objectSince(state, api, revision);
  const object = after ?? before;
  if (object === undefined) return [];
  const { name, namespace = 'default', ownerReferences = [] } = object.metadata;
  const at = spelledOut(`${object.kind}/${namespace}/${name}`);
  const release = /^sh\.helm\.release\.v1\.(.+)\.v\d+$/.exec(name)?.[1];
  if (release !== undefined) {
    const target = `release/${namespace}/${release}`;
    if (before === undefined && name.endsWith('.v1'))
      return [{ kind: 'object', id: target, at: target, name: `release ${release}`, after: '{}' }];
    // The changed objects tell more about an upgrade than its command does.
    return [(command.startsWith('helm rollback') ? action : restart)(target, command)];
  }
  if (/^(exec|attach|portforward|proxy|ephemeralcontainers)$/.test(subresource))
    return [{ ...restart(at, command), isScratch: true }];
  const isReplaced = after === undefined || isDeleting(after) || after.metadata.uid !== before?.metadata.uid;
  if (resource === 'pods' && ownerReferences.length > 0 && isReplaced) return [restart(at, command)];
  if (command === 'kubectl rollout restart') return [restart(at, command)];
  if (isBeforeLost || subresource === 'approval') return [action(at, command)];
  const [was, is] = [before, remainsOf(before, after)].map((version) => version && writtenPartOf(version));
  const isScratch = resource === 'pods' && before === undefined;
  return was === is
    ? []
    : [{ kind: 'object', id: at, at, name: `${object.kind} ${name}`, before: was, after: is, isScratch }];
}

function isDeleting(object: KubeObject | undefined): boolean {
  return object?.metadata.deletionTimestamp !== undefined;
}

/** An object counts as deleted when it begins to wait for its finalizers. A later command that makes the object disappear has removed those finalizers. */
function remainsOf(before: KubeObject | undefined, after: KubeObject | undefined): KubeObject | undefined {
  if (!before || !isDeleting(before)) return isDeleting(after) ? undefined : after;
  return after ?? { ...before, metadata: { ...before.metadata, finalizers: [] } };
}

/** The annotations, taints and volumes that kubectl, Helm and the control plane add by themselves. */
const bookkeeping =
  /^(kubectl|deployment|pv|volume(\.beta)?|node(\.alpha)?)\.kubernetes\.io\/|^(meta\.)?helm\.sh\/|^deprecated\.daemonset|^kube-api-access-|(^|\/)controller-uid$/;

/** @returns as JSON, the fields that users write, with the values of a Secret hidden */
export function writtenPartOf({ apiVersion: _version, status: _status, metadata, ...fields }: KubeObject): string {
  const { labels = {}, annotations = {}, finalizers = [] } = metadata;
  const { data } = fields;
  const secrets = fields.kind === 'Secret' && isRecord(data) && Object.entries(data);
  const hiddenData = secrets && {
    data: Object.fromEntries(secrets.map(([key, value]) => [key, hidden(String(value))])),
  };
  const isWritten = (item: unknown) => !isRecord(item) || !bookkeeping.test(String(item['name'] ?? item['key']));
  return JSON.stringify({ ...fields, labels, annotations, finalizers, ...hiddenData }, (key, value: unknown) => {
    if (bookkeeping.test(key) || (key === 'nodeName' && fields.kind === 'Pod')) return undefined;
    return Array.isArray(value) ? value.filter(isWritten) : value;
  });
}
