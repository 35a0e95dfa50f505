/** Invariant K16: the client of every successful write was authenticated, authorized by the RBAC objects in etcd, and passed admission. */

import { parseToken } from '../../k8s/api/certificates/service-account-token.ts';
import type { KubeObject, Pod, PolicyRule, RoleRef } from '../../k8s/api/types.ts';
import { serviceAccountUser } from '../../k8s/apiserver/authenticate/authentication.ts';
import { impersonated } from '../../k8s/apiserver/authenticate/impersonation.ts';
import type { Attributes } from '../../k8s/apiserver/memory.ts';
import { attributesOf } from '../../k8s/apiserver/request.ts';
import { currentValue, type Mvcc, visitKeys } from '../../k8s/etcd/store/mvcc.ts';
import { parseCertificates } from '../../lib/certificates/certificate.ts';
import { endOfPrefix } from '../observe/etcd.ts';
import type { OpenRequest } from './requests.ts';

/** Cached RBAC decisions by user and request; cleared when a role or binding changes. */
export type Rights = Map<string, boolean>;

interface Writer {
  readonly name: string;
  readonly groups: readonly string[];
}

interface Binding extends KubeObject {
  readonly roleRef: RoleRef;
  readonly subjects?: readonly { readonly kind: string; readonly name: string; readonly namespace?: string }[];
}

interface Role extends KubeObject {
  readonly rules?: readonly PolicyRule[] | null;
}

/** Keys of RBAC objects. */
export const ROLES_AND_BINDINGS = /^\/registry\/(cluster)?role(binding)?s\//;

/** @returns why a successful write should have been rejected */
export function wrongWriter(
  rights: Rights,
  store: Mvcc,
  { http, certificate, revision }: OpenRequest,
): string | undefined {
  const { impersonate, token } = http;
  const writer = impersonate ? impersonated(impersonate) : writerOf(certificate, token);
  if (writer === undefined) return 'the write has no authenticated user';
  if (writer.groups.includes('system:masters')) return undefined;
  const attributes = attributesOf(http);
  if (writer.groups.includes('system:nodes'))
    return wrongNode(store, revision, writer.name.slice('system:node:'.length), attributes);
  const { verb, group, resource, subresource, namespace, name } = attributes;
  const key = `${writer.name} ${verb} ${group}/${resource}/${subresource} ${namespace}/${name}`;
  let isAllowed = rights.get(key);
  if (isAllowed === undefined) {
    isAllowed = rulesOf(store, writer, namespace).some((rule) => covers(rule, attributes));
    rights.set(key, isAllowed);
  }
  return isAllowed ? undefined : `no role allows ${writer.name} to make this request`;
}

/** Reads a rule as RBAC's documentation defines it. Calling the authorizer instead would hide its bugs. */
function covers(rule: PolicyRule, { verb, group, resource, subresource, name }: Attributes): boolean {
  const lists = (list: readonly string[] | undefined, ...wanted: string[]) =>
    list?.some((item) => item === '*' || wanted.includes(item)) === true;
  const resources = subresource === '' ? [resource] : [`${resource}/${subresource}`, `*/${subresource}`];
  const names = rule.resourceNames ?? [];
  if (names.length > 0 && !names.includes(name)) return false;
  return lists(rule.verbs, verb) && lists(rule.apiGroups, group) && lists(rule.resources, ...resources);
}

function writerOf(certificate: string | undefined, token: string | undefined): Writer | undefined {
  const subject = certificate === undefined ? undefined : parseCertificates(certificate)[0]?.subject;
  if (subject !== undefined) return { name: subject.cn, groups: [...subject.o, 'system:authenticated'] };
  const account = parseToken(token ?? '')?.claims['kubernetes.io'];
  if (account === undefined) return undefined;
  const { namespace, serviceaccount } = account;
  const groups = ['system:serviceaccounts', `system:serviceaccounts:${namespace}`, 'system:authenticated'];
  return { name: serviceAccountUser(namespace, serviceaccount.name), groups };
}

function rulesOf(store: Mvcc, writer: Writer, namespace: string): PolicyRule[] {
  const rules: PolicyRule[] = [];
  const ranges = ['/registry/clusterrolebindings/'];
  if (namespace !== '') ranges.push(`/registry/rolebindings/${namespace}/`);
  for (const range of ranges) {
    visitKeys(store, range, endOfPrefix(range), ({ key }) => {
      const binding = currentValue(store, key)?.value as unknown as Binding | undefined;
      if (binding?.subjects?.some((subject) => isSubject(subject, writer)) !== true) return true;
      const { kind, name } = binding.roleRef;
      const role = kind === 'Role' ? `/registry/roles/${namespace}/${name}` : `/registry/clusterroles/${name}`;
      const found = currentValue(store, role)?.value as unknown as Role | undefined;
      rules.push(...(found?.rules ?? []));
      return true;
    });
  }
  return rules;
}

function isSubject({ kind, name, namespace }: NonNullable<Binding['subjects']>[number], writer: Writer): boolean {
  if (kind === 'Group') return writer.groups.includes(name);
  return writer.name === (kind === 'ServiceAccount' ? serviceAccountUser(namespace ?? '', name) : name);
}

/**
 * A kubelet may only change its own Node and the pods on it.
 * @param revision  etcd's revision when the request arrived
 */
function wrongNode(
  store: Mvcc,
  revision: number,
  node: string,
  { resource, namespace, name }: Attributes,
): string | undefined {
  if (name === '') return undefined;
  if (resource === 'nodes') return name === node ? undefined : `the kubelet of ${node} has changed another node`;
  if (resource !== 'pods') return undefined;
  const history = store.keys.get(`/registry/pods/${namespace}/${name}`)?.revisions ?? [];
  const before = history.findLastIndex(({ modRevision }) => modRevision <= revision);
  // Until the reply, the pod may have been replaced by one of the same name on another node.
  const nodes = history
    .slice(Math.max(0, before))
    .flatMap(({ version, value }) => (version > 0 ? [(value as unknown as Pod).spec.nodeName ?? node] : []));
  return nodes.length === 0 || nodes.includes(node)
    ? undefined
    : `the kubelet of ${node} has changed a pod of ${nodes.at(-1)}`;
}

/** Fields that admission sets on every pod except mirror pods. */
export function notAdmitted({ http, path }: OpenRequest, body: unknown): string | undefined {
  if (http.method !== 'POST' || path.resource !== 'pods' || path.subresource !== '') return undefined;
  const { metadata, spec } = body as Pod;
  if (metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined) return undefined;
  if ((spec.serviceAccountName ?? '') === '') return 'the pod has no service account';
  return spec.priority === undefined ? 'the pod has no priority' : undefined;
}
