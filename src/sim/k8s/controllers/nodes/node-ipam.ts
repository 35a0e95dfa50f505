/**
 * Node IPAM controller: assigns each node a podCIDR from --cluster-cidr, when --allocate-node-cidrs is set. Models pkg/controller/nodeipam
 * (range allocator).
 */
import { type Cidr, contains, formatCidr, isIpv6, parseCidr, subnetAt } from '../../../lib/address.ts';
import { flagBool, flagText, type ParsedFlags } from '../../../lib/flags/flag-table.ts';
import { referenceTo } from '../../client/event-recorder.ts';
import { defineController, NOTHING_TO_DO, type ReconcileResult, type View } from '../controller.ts';
import { objectPath } from '../resources.ts';

interface Own {
  /** podCIDRs assigned by node, because the cache may not show them yet. */
  readonly assigned: Map<string, readonly string[]>;
  /** For each range in --cluster-cidr, the index of the subnet after the last one assigned. After a restart the search begins at 0. */
  readonly nextCandidates: Map<string, number>;
}

const EXHAUSTED =
  'failed to allocate cidr from cluster cidr at idx:0: CIDR allocation failed; there are no remaining CIDRs left to allocate in the accepted range';

export const nodeIpamController = defineController({
  name: 'node-ipam-controller',
  account: 'node-controller',
  eventSource: 'node-controller',
  watches: ['nodes'],
  workers: 1,
  createOwn: (): Own => ({ assigned: new Map(), nextCandidates: new Map() }),
  flagProblem,
  cacheProblem,
  keysOf({ type, key }, { own }: View<Own>) {
    // The node may be back before its key is reconciled, and must then get a new range.
    if (type === 'deleted') own.assigned.delete(key);
    return [key];
  },
  reconcile,
});

/** @source cmd/kube-controller-manager/app/core.go, pkg/controller/nodeipam/node_ipam_controller.go */
function flagProblem(flags: ParsedFlags): string | undefined {
  if (!flagBool(flags, 'allocate-node-cidrs')) return undefined;
  const ranges = flagText(flags, 'cluster-cidr').split(',');
  const parsed = ranges.map((text) => parseCidr(text));
  const bad = parsed.indexOf(undefined);
  if (bad >= 0) return `invalid CIDR[${bad}]: <nil> (invalid CIDR address: ${ranges[bad]})`;
  const [first, second] = parsed;
  if (second !== undefined && parsed.every((cidr) => cidr?.family === first?.family))
    return `len of ClusterCIDRs==${parsed.length} and they are not configured as dual stack (at least one from each IPFamily`;
  if (parsed.length > 2) return `length of clusterCIDRs is:${parsed.length} more than max allowed of 2`;
  const misused = maskFlagProblem(flags, ranges);
  if (misused !== undefined) return misused;
  const isTooSmall = (range: string) =>
    (parseCidr(range)?.prefix ?? 0) > maskSizeOf((name) => flagText(flags, name), range);
  if (ranges.some(isTooSmall))
    return 'Controller: Invalid --cluster-cidr, mask size of cluster CIDR must be less than or equal to --node-cidr-mask-size configured for CIDR family';
  return undefined;
}

/** The ranges that nodes already have must lie in --cluster-cidr. @source pkg/controller/nodeipam/ipam/range_allocator.go occupyCIDRs */
function cacheProblem(view: View): string | undefined {
  if (view.flag('allocate-node-cidrs') !== 'true') return undefined;
  const ranges = view
    .flag('cluster-cidr')
    .split(',')
    .map((text) => parseCidr(text));
  for (const { metadata, spec } of view.list('nodes'))
    for (const [index, text] of (spec?.podCIDRs ?? []).entries()) {
      const [range, own] = [ranges[index], parseCidr(text)];
      if (range === undefined)
        return `node:${metadata.name} has an allocated cidr: ${text} at index:${index} that does not exist in cluster cidrs configuration`;
      if (own === undefined || contains(range, own) || contains(own, range)) continue;
      const why = `cidr ${text} is out the range of cluster cidr ${formatCidr(range)}`;
      return `failed to mark cidr[${text}] at idx [${index}] as occupied for node: ${metadata.name}: ${why}`;
    }
  return undefined;
}

function maskFlagProblem({ set }: ParsedFlags, [range = '', second]: readonly string[]): string | undefined {
  const isGeneral = set.has('node-cidr-mask-size');
  if (second !== undefined)
    return isGeneral ? 'usage of --node-cidr-mask-size is not allowed with dual-stack clusters' : undefined;
  if (isGeneral && (set.has('node-cidr-mask-size-ipv4') || set.has('node-cidr-mask-size-ipv6')))
    return 'usage of --node-cidr-mask-size-ipv4 and --node-cidr-mask-size-ipv6 is not allowed if --node-cidr-mask-size is set. For dual-stack clusters please unset it and use IPFamily specific flags';
  const [family, wrong] = isIpv6(range) ? ['IPv6', 'node-cidr-mask-size-ipv4'] : ['IPv4', 'node-cidr-mask-size-ipv6'];
  return set.has(wrong) ? `usage of --${wrong} is not allowed for a single-stack ${family} cluster` : undefined;
}

/** Size of a node's range: the flag for its family, or for a single IPv4 range the general one. */
function maskSizeOf(flag: (name: string) => string, range: string): number {
  if (isIpv6(range)) return Number(flag('node-cidr-mask-size-ipv6'));
  const [general, ipv4] = [flag('node-cidr-mask-size'), flag('node-cidr-mask-size-ipv4')];
  return Number(general === '24' ? ipv4 : general);
}

function reconcile(name: string, view: View<Own>): ReconcileResult {
  const { assigned } = view.own;
  const node = view.get('nodes', name);
  if (node === undefined || view.flag('allocate-node-cidrs') !== 'true') return NOTHING_TO_DO;
  const held = node.spec?.podCIDR;
  if (held !== undefined && held !== '') {
    assigned.set(name, node.spec?.podCIDRs ?? [held]);
    return NOTHING_TO_DO;
  }
  const podCIDRs = assigned.get(name) ?? allocateCidrs(view);
  if (podCIDRs === undefined) {
    const message = `Node ${name} status is now: CIDRNotAvailable`;
    return {
      writes: [],
      events: [{ about: referenceTo(node), type: 'Normal', reason: 'CIDRNotAvailable', message }],
      error: {
        source: 'range_allocator.go:257',
        text: `"Error processing node work item" err="error syncing '${name}': ${EXHAUSTED}, requeuing"`,
      },
      requeueAfterMs: 10_000,
    };
  }
  assigned.set(name, podCIDRs);
  const body = { spec: { podCIDR: podCIDRs[0], podCIDRs } };
  return {
    writes: [
      {
        request: {
          method: 'PATCH',
          path: objectPath('nodes', node),
          body,
          contentType: 'application/strategic-merge-patch+json',
        },
      },
    ],
  };
}

/** The next free subnet of each range in --cluster-cidr; undefined when one of them is exhausted. */
function allocateCidrs(view: View<Own>): readonly string[] | undefined {
  const { assigned, nextCandidates } = view.own;
  const taken = new Set([...view.flag('service-cluster-ip-range').split(','), ...[...assigned.values()].flat()]);
  for (const object of view.list('nodes')) for (const cidr of object.spec?.podCIDRs ?? []) taken.add(cidr);
  const found: string[] = [];
  for (const text of view.flag('cluster-cidr').split(',')) {
    const range = parseCidr(text);
    const maskSize = maskSizeOf((name) => view.flag(name), text);
    const index = range && freeIndex(range, maskSize, taken, nextCandidates.get(text) ?? 0);
    if (range === undefined || index === undefined) return undefined;
    nextCandidates.set(text, index + 1);
    found.push(formatCidr(subnetAt(range, maskSize, index)));
  }
  return found;
}

/**
 * Searches from `start` and wraps round, so the subnet of a deleted node is not reused at once.
 * @source pkg/controller/nodeipam/ipam/cidrset/cidr_set.go AllocateNext
 */
function freeIndex(range: Cidr, maskSize: number, taken: ReadonlySet<string>, start: number): number | undefined {
  const count = 2 ** (maskSize - range.prefix);
  // The range of Services has another size, and so have those of older nodes after --node-cidr-mask-size has changed.
  const others = [...taken].flatMap((text) => (text.endsWith(`/${maskSize}`) ? [] : (parseCidr(text) ?? [])));
  for (let step = 0; step < count; step++) {
    const index = (start + step) % count;
    const subnet = subnetAt(range, maskSize, index);
    const overlaps = others.some((other) => contains(other, subnet) || contains(subnet, other));
    if (!overlaps && !taken.has(formatCidr(subnet))) return index;
  }
  return undefined;
}
