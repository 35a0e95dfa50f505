import { withFields } from '../../../../lib/map-same.ts';
import { defineKind } from '../../kind.ts';
import { defaultResourceList } from '../../pods/pod-defaults.ts';
import { age, type Cell, columns, findCondition } from '../../table.ts';
import type { Node } from '../../types.ts';
import { validateNode, validateNodeUpdate } from '../../validation/node-validation.ts';

const ROLE_LABEL_PREFIX = 'node-role.kubernetes.io/';

/** @source pkg/registry/core/node/strategy.go */
export const nodes = defineKind<Node>({
  kind: 'Node',
  plural: 'nodes',
  shortNames: ['no'],
  namespaced: false,
  subresources: ['proxy', 'status'],
  storagePrefix: '/registry/minions',
  schema: 'core.Node',
  defaults: defaultNode,
  prepareCreate: (node) => withoutConfigStatus(withoutConfigSource(node)),
  prepareUpdate: (node, old) => withFields(withoutConfigSource(node), { status: old.status }),
  prepareStatusUpdate: withoutConfigStatus,
  validate: validateNode,
  warnings: ({ spec }) =>
    spec?.externalID ? ['spec.externalID: this field is deprecated, and is unused by Kubernetes'] : [],
  validateUpdate: validateNodeUpdate,
  validateStatusUpdate: (node, old) => [...validateNode(node), ...validateNodeUpdate(node, old)],
  columns: columns('Name,Status,Roles,Age,Version|Internal-IP,External-IP,OS-Image,Kernel-Version,Container-Runtime'),
  row: nodeCells,
  fieldLabels: ['spec.unschedulable'],
  selectableFields: (node) => ({ 'spec.unschedulable': String(node.spec?.unschedulable ?? false) }),
});

function defaultNode(given: Node): Node {
  // `podCIDR` is the first of `podCIDRs`, and wins if they differ.
  const { podCIDR, podCIDRs } = given.spec ?? {};
  const ranges = podCIDR ? { podCIDRs: [podCIDR] } : { podCIDR: podCIDRs?.[0] || undefined };
  const node = podCIDR === podCIDRs?.[0] ? given : { ...given, spec: { ...given.spec, ...ranges } };
  const { status } = node;
  if (status === undefined) return node;
  let next = status;
  if (next.capacity !== undefined) next = withFields(next, { capacity: defaultResourceList(next.capacity) });
  if (next.allocatable === undefined && next.capacity !== undefined) next = { ...next, allocatable: next.capacity };
  if (next.allocatable !== undefined) next = withFields(next, { allocatable: defaultResourceList(next.allocatable) });
  return withFields(node, { status: next });
}

/** Dynamic kubelet configuration no longer exists. */
function withoutConfigSource(node: Node): Node {
  if (node.spec?.configSource === undefined) return node;
  const { configSource: _source, ...spec } = node.spec;
  return { ...node, spec };
}

function withoutConfigStatus(node: Node): Node {
  if (node.status?.['config'] === undefined) return node;
  const { config: _config, ...status } = node.status;
  return { ...node, status };
}

function nodeCells(node: Node, nowMs: number): readonly Cell[] {
  const info = node.status?.nodeInfo ?? {};
  const architecture = info['architecture'] ? ` (${info['architecture']})` : '';
  return [
    node.metadata.name,
    nodeStatusWord(node),
    nodeRoles(node).join(',') || '<none>',
    age(node, nowMs),
    info['kubeletVersion'] ?? '',
    addressOf(node, 'InternalIP'),
    addressOf(node, 'ExternalIP'),
    info['osImage'] || '<unknown>',
    (info['kernelVersion'] || '<unknown>') + architecture,
    info['containerRuntimeVersion'] || '<unknown>',
  ];
}

/** `Ready`, `NotReady`, `Unknown`, with `,SchedulingDisabled` when cordoned. */
export function nodeStatusWord(node: Node): string {
  const ready = findCondition(node.status?.conditions, 'Ready');
  const word = ready === undefined ? 'Unknown' : ready.status === 'True' ? 'Ready' : 'NotReady';
  return node.spec?.unschedulable === true ? `${word},SchedulingDisabled` : word;
}

/** The roles in a node's labels, sorted. */
export function nodeRoles(node: Node): readonly string[] {
  const roles = new Set<string>();
  const labels = node.metadata.labels ?? {};
  for (const key of Object.keys(labels)) {
    if (key.startsWith(ROLE_LABEL_PREFIX)) {
      if (key.length > ROLE_LABEL_PREFIX.length) roles.add(key.slice(ROLE_LABEL_PREFIX.length));
    } else if (key === 'kubernetes.io/role' && labels[key] !== '') {
      roles.add(labels[key] ?? '');
    }
  }
  return [...roles].sort();
}

function addressOf(node: Node, type: string): string {
  return node.status?.addresses?.find((address) => address.type === type)?.address ?? '<none>';
}
