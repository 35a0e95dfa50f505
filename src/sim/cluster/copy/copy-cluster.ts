/**
 * Turns the dump of a real cluster into the specification of a copy. The objects are put into etcd before the first boot, because the API
 * server would give them new uids and drop their status.
 */

import { standInKeys } from '../../k8s/api/protocols/copied-node.ts';
import type { OwnImages } from '../../k8s/api/protocols/own-image.ts';
import type { Container, Node, Pod } from '../../k8s/api/types.ts';
import { text } from '../../lib/fields.ts';
import type { Language } from '../../lib/language.ts';
import { WHERE_TO_REPORT } from '../../lib/project-address.ts';
import { KUBERNETES_VERSION, minorOf, releaseOf, versionsOf } from '../../lib/versions/releases.ts';
import { keepTrial } from '../save/boot-snapshot.ts';
import type { ClusterCopy } from '../spec/copy.ts';
import { SMALL } from '../spec/named-clusters.ts';
import type { ClusterSpec } from '../spec/spec.ts';
import { defineCustomResources } from './custom-resources.ts';
import { all, allObjects, containersOf, type Dump, nameOf, note, put } from './dump.ts';
import { writeNotice } from './install.ts';
import { leaveOutControlPlane } from './left-out.ts';
import { addressesInUse, machinesOf } from './machines.ts';
import { addMissingNodes, isApiServer } from './nodes.ts';
import { noticeOf } from './notice.ts';
import { addMissingOwners } from './owners.ts';
import { kubeadmSetting, leaveOutIpv6, serviceRange } from './ranges.ts';
import { createDump, type DumpFolder, readDump } from './read-dump.ts';
import { addMissingReferences } from './references.ts';
import { addCurrentRevisions } from './revisions.ts';
import { leaveOutSecrets } from './secrets.ts';
import { correctAddresses } from './services.ts';
import { chooseStandIns, statusOf } from './stand-ins.ts';
import { storeOf } from './store.ts';
import { runSystemPods, systemAppOf } from './system-pods.ts';
import { bootOnTrial, type Trial } from './trial.ts';
import { standInVolumes } from './volumes.ts';
import { disarmWebhooks } from './webhooks.ts';

export interface CopyOptions {
  /** Keeps the values of Secrets. */
  readonly withSecrets?: boolean | undefined;
  /** Of the notice. Default: English. */
  readonly language?: Language | undefined;
  /** Descriptions of images, which then need no stand-in. */
  readonly images?: OwnImages | undefined;
  /** Wall-clock time of its boot. Default: just after the dump was made. */
  readonly startMs?: number | undefined;
}

export type CopyResult =
  | { readonly ok: true; readonly spec: ClusterSpec; readonly notice: string }
  | { readonly ok: false; readonly errors: readonly string[] };

/** Machines that every cluster has. */
const TAKEN_NAMES = ['laptop', 'lb'];
/** A container that starts only after another one can fail only in a later trial. */
const MAX_TRIALS = 3;

/**
 * Boots the copy on trial: a simulated program that worked in the original may fail here, because its data or the servers it calls are
 * missing. Such containers get a stand-in.
 * @param content  output of `kubectl get … -A -o yaml` or `-o json`
 */
export function copyCluster(content: string | DumpFolder, options: CopyOptions = {}): CopyResult {
  const failed = new Set<string>();
  for (let trial = 1; ; trial++) {
    const result = tryCopy(content, options, failed, trial === MAX_TRIALS);
    if (result !== undefined) return result;
  }
}

/**
 * One trial. Nothing of it outlives this call unless it is the result, because two large clusters would take twice the memory.
 * @returns undefined if it has added containers to `failed`, and another trial is due
 */
function tryCopy(
  content: string | DumpFolder,
  options: CopyOptions,
  failed: Set<string>,
  isLast: boolean,
): CopyResult | undefined {
  const draft = draftOf(content, options, failed);
  if (typeof draft === 'string') return { ok: false, errors: [draft] };
  const tried = bootOnTrial(draft.spec);
  if (tried === undefined)
    return {
      ok: false,
      errors: [
        `the control plane of the copy does not start; please report this ${WHERE_TO_REPORT}, with the kind of your cluster`,
      ],
    };
  const more = tried.failing
    .flatMap(failedKeys)
    .filter((key) => !failed.has(key) && !(key in draft.spec.copy.standIns));
  for (const key of more) failed.add(key);
  return more.length === 0 || isLast ? withNotice(draft, tried, options) : undefined;
}

type CopySpec = ClusterSpec & { readonly copy: ClusterCopy };

/** A copy without its notice, and what that needs of the dump. */
interface Draft extends Pick<Dump, 'notes'> {
  readonly spec: CopySpec;
  readonly counts: Parameters<typeof noticeOf>[0];
}

/** Each trial reads the dump again, so that its objects take no memory during the boot. @returns an error message if it cannot be copied */
function draftOf(content: string | DumpFolder, options: CopyOptions, failed: ReadonlySet<string>): Draft | string {
  const read = readDump(content);
  if (typeof read === 'string') return read;
  const dump = createDump(read);
  const spec = specOf(dump, options, failed);
  const taken = spec.copy.machines.find(({ name }) => TAKEN_NAMES.includes(name));
  if (taken !== undefined) return `the simulation has its own machine "${taken.name}"; rename that node in the dump`;
  const counts = { nodes: all(dump, 'Node').length, pods: all(dump, 'Pod').length, objects: allObjects(dump).length };
  return { spec: { ...spec, startMs: options.startMs ?? dump.takenMs + 1_000 }, counts, notes: dump.notes };
}

/** The spec has the notice with all names, and the result the short one. */
function withNotice(draft: Draft, { failing, booted }: Trial, { language = 'en' }: CopyOptions): CopyResult {
  for (const pod of failing) note(draft, 'failing', nameOf(pod));
  const notice = (isShort: boolean) => noticeOf(draft.counts, draft.notes, language, isShort);
  const spec = { ...draft.spec, copy: { ...draft.spec.copy, notice: notice(false) } };
  if (booted !== undefined) {
    // No boot reads the notice, so with it the trial is what this spec would boot to.
    writeNotice(booted.state, spec.copy);
    keepTrial(spec, booted);
  }
  return { ok: true, spec, notice: notice(true) };
}

function specOf(dump: Dump, { withSecrets = false, images = {} }: CopyOptions, failed: ReadonlySet<string>): CopySpec {
  const dumped = new Set(dump.objects.keys());
  leaveOutSecrets(dump, withSecrets);
  const base = clusterOf(dump);
  const mirrors = leaveOutControlPlane(dump, base.copy.machines);
  defineCustomResources(dump);
  addMissingOwners(dump);
  const { addons, dnsIp } = runSystemPods(dump, base, failed);
  addCurrentRevisions(dump);
  const volumes = standInVolumes(dump);
  addMissingReferences(dump, dumped);
  const { standIns, images: unknown } = chooseStandIns(dump, failed, images);
  disarmWebhooks(dump, standIns, withSecrets);
  for (const mirror of mirrors) put(dump, mirror);
  return {
    ...base,
    addons,
    flags: { ...base.flags, kubelet: { 'cluster-dns': dnsIp } },
    images: { ...Object.fromEntries(unknown.map((name) => [name, {}])), ...images },
    copy: { ...base.copy, ...volumes, standIns, store: storeOf(dump, base.cidrs.services) },
  };
}

/** The machines, networks and version of the copy, without its objects. */
function clusterOf(dump: Dump): CopySpec {
  leaveOutIpv6(dump);
  addMissingNodes(dump);
  const inUse = addressesInUse(dump);
  const services = serviceRange(dump, inUse);
  correctAddresses(dump, services);
  const { machines, podRange } = machinesOf(dump, services, new Set(inUse));
  const controlPlanes = machines.filter(({ role }) => role === 'controlPlane').length;
  return {
    ...SMALL,
    name: 'copy',
    controlPlanes,
    workers: machines.length - controlPlanes,
    cidrs: { ...SMALL.cidrs, pods: podRange, services },
    domain: kubeadmSetting(dump, 'dnsDomain') ?? SMALL.domain,
    kubernetesVersion: versionOf(dump),
    flags: {
      // A control plane that is no node has no kube-proxy, and so cannot reach cluster IPs.
      ...(machines[0]?.isHidden && { 'kube-apiserver': { 'enable-aggregator-routing': 'true' } }),
    },
    copy: { machines, store: {}, standIns: {}, claims: [], hostPaths: [], notice: '' },
  };
}

/** The version of the API server, else of the kubelets, if it is simulated; else the nearest one. */
function versionOf(dump: Dump): string {
  const server = all<Pod>(dump, 'Pod').find(isApiServer)?.spec.containers[0]?.image;
  const kubelets = all<Node>(dump, 'Node').map((node) => text(node, 'status', 'nodeInfo', 'kubeletVersion'));
  const [given] = /v1\.\d+\.\d+/.exec([server, ...kubelets].join()) ?? [];
  if (given === undefined) return KUBERNETES_VERSION;
  const version = versionsOf(minorOf(given)).includes(given) ? given : releaseOf(given).version;
  if (version !== given) note(dump, 'version', `${given} → ${version}`);
  return version;
}

/** The pod's system app, or the keys of its containers that are not ready. */
function failedKeys(pod: Pod): string[] {
  const { namespace = '' } = pod.metadata;
  const app = systemAppOf({ namespace, metadata: pod.metadata });
  if (app !== undefined) return [app];
  const unready = containersOf(pod.spec).filter(({ name }) => statusOf(pod, name)?.ready !== true);
  const hasStarted = ({ name }: Container) => statusOf(pod, name)?.state?.waiting?.reason !== 'PodInitializing';
  return unready.filter(hasStarted).map((container) => standInKeys(namespace, container)[0]);
}
