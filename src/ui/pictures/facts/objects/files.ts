/** The files on a volume and in a pod's containers, and those that have ended with their container. */
import {
  claimMountsOf,
  type Directory,
  directoryOfClaim,
  type FoundFile,
  filesIn,
  liveContainersOf,
  writtenFilesOf,
} from '../../../../sim/cluster/observe/pod-contents.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { KubeObject, Pod } from '../../../../sim/k8s/api/types.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { textAt } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import type { Detail } from '../thing.ts';
import { endOfPath, firstRows, publicExcerptOf } from './excerpt.ts';
import { claimAt, referencesOfPod, usersOf } from './references.ts';
import { objectWordsIn } from './words.ts';

/** Programs keep their own files here. The pages of a web server are the user's. */
const ofPrograms =
  /^\/(dev|etc\/(passwd|group)|proc|run|sys|usr(?!\/.*\/(html|htdocs)\/)|var\/(cache|lib|log|run))(\/|$)|\/\.|\/lost\+found|\.pid$/;
/** A pod names the files that it has lost for this long. */
export const lostSeconds = 60;
const mostRemembered = 100;
const mostUsers = 3;

interface SeenFile {
  readonly path: string;
  /** The container or the pod with which it ends. */
  readonly holder: string;
  readonly seenUs: number;
}

interface SeenVolume extends Directory {
  readonly isPrivate: boolean;
}

/** The cluster keeps no record of a deleted container's files, nor of where an unmounted volume was. So the picture remembers what it has shown, by UID. */
const seenFiles = new WeakMap<World, Map<string, readonly SeenFile[]>>();
const seenVolumes = new WeakMap<World, Map<string, SeenVolume>>();

function remember<Value>(memory: WeakMap<World, Map<string, Value>>, world: World, uid: string, value: Value): void {
  const known = memory.get(world) ?? new Map<string, Value>();
  known.delete(uid);
  memory.set(world, known.set(uid, value));
  for (const oldest of known.keys()) if (known.size > mostRemembered) known.delete(oldest);
}

/** Whether the picture has shown files in this pod. */
export function hadFiles(world: World, uid: string): boolean {
  return (seenFiles.get(world)?.get(uid)?.length ?? 0) > 0;
}

/** A pod that has a Secret may write its value anywhere, so its files show only their names. */
function hasSecret(pod: Pod): boolean {
  return referencesOfPod(pod).some((target) => target.startsWith('secret/'));
}

function rowsOf(world: World, files: readonly FoundFile[], isPrivate: boolean): Detail[] {
  return files
    .filter(({ path }) => !ofPrograms.test(path))
    .sort((a, b) => b.modifiedMs - a.modifiedMs)
    .map(({ content, path }) => ({
      kind: 'file',
      name: endOfPath(path),
      value: isPrivate || /[^\P{C}\s]/u.test(content.slice(0, 200)) ? '' : publicExcerptOf(world, content),
    }));
}

export function mountDetailsOf({ world }: Subject, pod: Pod): Detail[] {
  if (pod.metadata.deletionTimestamp && liveContainersOf(world.kernel.state, pod).length === 0) return [];
  const mounts = new Map(claimMountsOf(pod).map(({ claim, path }) => [path, claim]));
  return [...mounts].map(([path, claim]) => ({ kind: 'mount', name: endOfPath(path), value: claim }));
}

/** @param pod  may have been deleted a moment ago */
export function fileDetailsOf({ language, world }: Subject, pod: Pod): Detail[] {
  const { state } = world.kernel;
  const words = objectWordsIn[language];
  const uid = pod.metadata.uid ?? '';
  const containers = liveContainersOf(state, pod);
  const written = containers.flatMap((container) => writtenFilesOf(state, container));
  const files = [
    ...new Map(written.filter(({ path }) => !ofPrograms.test(path)).map((file) => [file.path, file])).values(),
  ];
  // An `emptyDir` outlives a container, and ends with its pod.
  const hasEnded = (holder: string) =>
    holder === uid
      ? containers.length === 0 && pod.metadata.deletionTimestamp !== undefined
      : !containers.some(({ id }) => id === holder);
  const lost = (seenFiles.get(world)?.get(uid) ?? []).filter(
    ({ holder, path, seenUs }) =>
      hasEnded(holder) &&
      seenUs <= world.now &&
      world.now - seenUs < lostSeconds * SECOND &&
      !files.some((file) => file.path === path),
  );
  const seen = [...files.map(({ holder, path }) => ({ holder, path, seenUs: world.now })), ...lost];
  if (seen.length > 0 || seenFiles.get(world)?.has(uid)) remember(seenFiles, world, uid, seen.slice(0, mostRemembered));
  // After a restart, the image may have a file of its own at that path.
  const word = containers.length > 0 ? words.changesLost : words.gone;
  const gone = lost.map(
    ({ path }): Detail => ({ kind: 'file', name: endOfPath(path), value: '', word, health: 'off' }),
  );
  return firstRows([...rowsOf(world, files, hasSecret(pod)), ...gone], words);
}

export function filesOfVolume({ language, world }: Subject, volume: KubeObject): Detail[] {
  const uid = volume.metadata.uid ?? '';
  const seen = seenVolumes.get(world)?.get(uid);
  const mounted = mountedDirectoryOf(world, volume);
  const directory = mounted ?? seen ?? localDirectoryOf(volume);
  if (!directory) return [];
  const isPrivate = directory.isPrivate || seen?.isPrivate === true;
  if (mounted) remember(seenVolumes, world, uid, { ...mounted, isPrivate });
  const rows = rowsOf(world, filesIn(world.kernel.state, directory), isPrivate);
  return firstRows(
    rows.map((row) => ({ ...row, name: row.name.replace(/^\//, '') })),
    objectWordsIn[language],
  );
}

function mountedDirectoryOf(world: World, volume: KubeObject): SeenVolume | undefined {
  const { state } = world.kernel;
  if (textAt(volume, 'status.phase') !== 'Bound') return undefined;
  const claim = textAt(volume, 'spec.claimRef.name');
  const users = usersOf(world, claimAt(textAt(volume, 'spec.claimRef.namespace'), claim));
  const containers = users.slice(0, mostUsers).flatMap((pod) => liveContainersOf(state, pod));
  const [directory] = containers.flatMap((container) => directoryOfClaim(state, container, claim) ?? []);
  return directory && { ...directory, isPrivate: users.some(hasSecret) };
}

/** A volume that is a directory of one node. Nothing tells who has written its files, so they show only their names. */
function localDirectoryOf(volume: KubeObject): SeenVolume | undefined {
  const path = textAt(volume, 'spec.hostPath.path') || textAt(volume, 'spec.local.path');
  const host = textAt(volume, 'spec.nodeAffinity.required.nodeSelectorTerms.matchExpressions.values');
  return path && host ? { host, path, isPrivate: true } : undefined;
}
