/** The versions of a workload's pods, each with one name, one sign and one hue. Versions that run the same images share their sign and hue. */

import { STRIP_SIGNS } from '../../../../lessons/texts/strip-block.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { HISTORY, REVISION } from '../../../../sim/k8s/api/deployment-annotations.ts';
import type { KubeObject, Pod, Service } from '../../../../sim/k8s/api/types.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import { neutraliseLine } from '../../../words/line.ts';
import { all, textsAt } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { templateOf, type WorkloadObject, workloadsIn } from '../../subject/workloads.ts';
import { oldestFirst } from '../ages.ts';
import type { Revision } from '../thing.ts';
import { deletionsWithin } from './deleted.ts';
import type { PodSubject, Version } from './readers.ts';
import { podWords } from './words.ts';

/** The first is the sign of any answer, so that the past stays as it is when a second version comes. */
export const versionSigns: readonly string[] = [STRIP_SIGNS.ok, '◆', '◢', '▼'];
/** The visitor's strip may have answers of a pod for this long after its end. */
const answerSeconds = 45;
/** Only so many workloads and Services of a namespace are compared, so that the cost does not grow with the cluster. */
const mostCompared = 40;
const HASH = 'controller-revision-hash';

export function revisionOfPod(subject: Subject, { metadata }: Pod): Revision | undefined {
  const [owner] = metadata.ownerReferences ?? [];
  if (owner?.kind === 'ReplicaSet') return revisionsIn(subject, metadata.namespace).get(owner.uid);
  return owner && revisionsIn(subject, metadata.namespace).get(keyOfHash(owner.uid, metadata.labels?.[HASH]));
}

/** The revision of a Deployment's ReplicaSet, or the newest one of a StatefulSet or a DaemonSet. */
export function revisionOfOwner(subject: Subject, { kind, metadata }: KubeObject): Revision | undefined {
  const { namespace, uid = '' } = metadata;
  if (kind === 'ReplicaSet') return revisionsIn(subject, namespace).get(uid);
  const [newest] = all(subject.world, 'ControllerRevision', uid).sort((a, b) => b.revision - a.revision);
  return newest && revisionsIn(subject, namespace).get(keyOfHash(uid, newest.metadata.name));
}

/**
 * The workloads behind a Service, oldest first: those that it picks, as in a canary release, and those that wait for their turn, as in a blue/green release.
 * One that waits has the same image in any version, differs in one of several labels, and has no Service of its own.
 */
export function rivalsBehind(world: World, { metadata: { namespace }, spec }: Service): WorkloadObject[] {
  const workloads = spec.type === 'ExternalName' ? [] : servingIn(world, namespace);
  const picked = workloads.filter((workload) => differencesOf(spec.selector, workload) === 0);
  const isWaiting = (workload: WorkloadObject) =>
    Object.keys(spec.selector ?? {}).length > 1 &&
    differencesOf(spec.selector, workload) === 1 &&
    picked.some((each) => repositoryOf(each) === repositoryOf(workload)) &&
    !servicesIn(world, namespace).some((other) => differencesOf(other.spec.selector, workload) === 0);
  return workloads.filter((workload) => picked.includes(workload) || isWaiting(workload)).sort(oldestFirst);
}

function servingIn(world: World, namespace: string | undefined): WorkloadObject[] {
  return workloadsIn(world, namespace)
    .filter(({ kind }) => !kind.endsWith('Job'))
    .slice(0, mostCompared);
}

function servicesIn(world: World, namespace: string | undefined): Service[] {
  return all(world, 'Service', namespace).slice(0, mostCompared);
}

/** @returns the number of labels that have another value than the selector; infinite if one is missing */
function differencesOf(selector: Service['spec']['selector'], workload: WorkloadObject): number {
  const [pairs, labels] = [Object.entries(selector ?? {}), templateOf(workload).metadata?.labels ?? {}];
  const hasAll = pairs.length > 0 && pairs.every(([key]) => Object.hasOwn(labels, key));
  return hasAll ? pairs.filter(([key, value]) => labels[key] !== value).length : Number.POSITIVE_INFINITY;
}

function repositoryOf(workload: WorkloadObject): string {
  return (templateOf(workload).spec.containers[0]?.image ?? '').replace(/(:[^/]*)?(@.*)?$/, '');
}

/** A DaemonSet's pods have only the hash in their label, and a StatefulSet's the whole name of the ControllerRevision. */
function keyOfHash(ownerUid: string, name = ''): string {
  return `${ownerUid}/${name.slice(name.lastIndexOf('-') + 1)}`;
}

const lastRevisions = memoizeLast<Map<string, ReadonlyMap<string, Revision>>>();

/** By the keys of the versions. */
function revisionsIn(subject: PodSubject, namespace = ''): ReadonlyMap<string, Revision> {
  const { focus, language, readers, world } = subject;
  const { state } = world.kernel;
  const known = lastRevisions([state, state.steps, state.now, language, readers, focus?.lesson.mode], () => new Map());
  const read = () => (readers?.familiesIn ?? familiesIn)(subject, namespace);
  const revisions = known.get(namespace) ?? new Map(read().flatMap((versions) => revisionsOf(subject, versions)));
  known.set(namespace, revisions);
  return revisions;
}

/** The versions of each workload. @param seconds  a version is live for this long after its last pod */
export function versionsIn(world: World, namespace: string, seconds = answerSeconds): Map<WorkloadObject, Version[]> {
  const lately = new Set(deletionsWithin(world, seconds).map(({ object }) => object.owners[0]?.uid));
  return new Map(servingIn(world, namespace).map((workload) => [workload, versionsOf(world, workload, lately)]));
}

/** The lists of versions that have to be told apart: those of a workload, and those of all workloads behind one Service. */
function familiesIn({ world }: Subject, namespace: string): Version[][] {
  const versions = versionsIn(world, namespace);
  return [
    ...versions.values(),
    ...servicesIn(world, namespace)
      .map((service) => rivalsBehind(world, service))
      .filter(({ length }) => length > 1)
      .map((rivals) =>
        rivals
          .flatMap((workload) =>
            (versions.get(workload) ?? []).map((version) => ({ ...version, rival: workload.metadata.name })),
          )
          .sort(oldestFirst)
          .map((version, place) => ({ ...version, place })),
      ),
  ];
}

/** @param lately  the uids of the owners that have lost a pod a moment ago. @returns oldest first */
function versionsOf(world: World, { kind, metadata }: WorkloadObject, lately: ReadonlySet<unknown>): Version[] {
  const { uid = '-' } = metadata;
  if (kind === 'Deployment')
    return all(world, 'ReplicaSet', uid)
      .sort(oldestFirst)
      .map(({ metadata, metadata: { annotations, uid: key = '-' }, spec }) => ({
        key,
        metadata,
        number: Number(annotations?.[REVISION]) || 1,
        place: Math.max(1, Number.parseInt(annotations?.[HISTORY] ?? annotations?.[REVISION] ?? '', 10) || 1) - 1,
        ...imagesOf(uid, textsAt(spec, 'template.spec.containers.image')),
        isLive: (spec.replicas ?? 0) > 0 || lately.has(key) || all(world, 'Pod', key).length > 0,
      }));
  const used = new Set(all(world, 'Pod', uid).map((pod) => keyOfHash(uid, pod.metadata.labels?.[HASH])));
  const stored = all(world, 'ControllerRevision', uid).sort(oldestFirst);
  const newest = Math.max(...stored.map(({ revision }) => revision));
  return stored.map(({ data, metadata, metadata: { name }, revision }, place) => ({
    key: keyOfHash(uid, name),
    metadata,
    place,
    number: revision,
    ...imagesOf(uid, textsAt(data, 'spec.template.spec.containers.image')),
    isLive: revision === newest || used.has(keyOfHash(uid, name)),
  }));
}

function imagesOf(workloadUid: string, images: readonly string[]): Pick<Version, 'build' | 'images'> {
  return { images, build: [workloadUid, ...images].join(' ') };
}

function revisionsOf(subject: Subject, versions: readonly Version[]): [string, Revision][] {
  const { length } = versionSigns;
  const builds = [...new Set(versions.toSorted((a, b) => a.place - b.place).map(({ build }) => build))];
  // The oldest versions leave the history, which must not change the signs of the others.
  const forgotten = builds.length > 1 ? Math.min(...versions.map(({ place }) => place)) : 0;
  const usualLookOf = (build: string) => (forgotten + builds.indexOf(build)) % length;
  // The signs repeat, so a version takes the next one if an older version still uses its own.
  const looks = new Map<string, number>();
  for (const build of builds.filter((each) => versions.some((version) => version.isLive && version.build === each))) {
    const wanted = versionSigns.map((_, step) => (usualLookOf(build) + step) % length);
    looks.set(build, wanted.find((look) => ![...looks.values()].includes(look)) ?? usualLookOf(build));
  }
  const imageOf = imageAmong(versions);
  const nameOf = (version: Version) => {
    const { place, rival } = version;
    const hasOlder = versions.some((other) => other.rival === rival && other.place < place);
    const name = podWords[subject.language].version(place + 1);
    return rival === undefined ? name : hasOlder ? `${rival} ${name}` : rival;
  };
  return versions.map((version) => {
    const look = looks.get(version.build) ?? usualLookOf(version.build);
    const image = imageOf(version);
    const hue = looks.has(version.build) && looks.size > 1 ? look : undefined;
    return [version.key, { name: tagOf(image) || nameOf(version), image, sign: versionSigns[look] ?? '', hue }];
  });
}

/**
 * The image of a version's first container whose tag is its own, without the registry and the digest; empty if it has none.
 * Of two versions of one workload the older keeps the tag, so that no rollout renames it.
 */
function imageAmong(versions: readonly Version[]): (version: Version) => string {
  const shortImagesOf = ({ images }: Version) =>
    images.map((image) => neutraliseLine(image.replace(/@.*/, '').replace(/.*\//, '')));
  return (version) => {
    const others = versions.filter(({ place, rival }) => place < version.place || rival !== version.rival);
    const tags = others.map((other) => shortImagesOf(other).map(tagOf));
    return shortImagesOf(version).find((image, index) => tags.every((taken) => taken[index] !== tagOf(image))) ?? '';
  };
}

/** An image without a tag goes by its own name. */
function tagOf(image: string): string {
  return image.slice(image.indexOf(':') + 1);
}
