/** Edits that set one of the fields that manifests often lack. Each is tried only for the errors that it can explain. */

import { filesOfImage } from '../../../../sim/cluster/observe/images.ts';
import { formatBytes, memoryBytes } from '../../../../sim/k8s/api/quantity.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { at, has, integer, list, objects, text } from '../../../../sim/lib/fields.ts';
import { isWithin, normalPath, parentOf } from '../../../../sim/lib/paths.ts';
import { type Sign, showsAny } from '../evidence/clues.ts';
import { baseName } from '../evidence/volumes.ts';
import { type Change, type Edit, type Field, fieldsOf, type Path, podSpecPath, valueAt } from './edit.ts';
import { keysOf } from './near.ts';
import type { Scope } from './scope.ts';

interface Site extends Field {
  readonly scope: Scope;
  readonly object: KubeObject;
  /** Of the pod's spec; empty if the object has none. */
  readonly pod: Path;
}

/** The fields to set below a place, by their paths with dots. */
type Settings = Readonly<Record<string, unknown>> | false | undefined;

const POD = /^spec(\.jobTemplate\.spec)?(\.template\.spec)?$/;
const CONTAINER = /ontainers\.\*$/;
const MOUNT = /volumeMounts\.\*$/;
const DENIED = /permission denied|not permitted|not writable/i;
const UNWRITABLE = /(\/[\w./-]+)\/[\w.-]+[^/\n]*(read-only file system|permission denied)/i;
const NO_ROOM: readonly Sign[] = ['podUnscheduled', 'surgesFirst', /Waiting for detach|Multi-Attach/];
const SOME_USER = 1000;
const MIN_MEMORY = 256 * 2 ** 20;

const USUAL: readonly (readonly [signs: readonly Sign[], place: RegExp, settings: (site: Site) => Settings])[] = [
  // A group opens a Secret's files to fewer users than a mode does.
  [[DENIED], POD, ({ value }) => has(value, 'volumes') && { 'securityContext.fsGroup': userIn(value) }],
  [[DENIED], /volumes\.\*\.(configMap|secret|projected)$/, () => ({ defaultMode: 0o755 })],
  [[/runAsNonRoot/], POD, () => ({ 'securityContext.runAsUser': SOME_USER })],
  [[/tcp:\/\/\d/], POD, () => ({ enableServiceLinks: false })],
  [[/^/], POD, ({ value }) => at(value, 'hostNetwork') === true && { dnsPolicy: 'ClusterFirstWithHostNet' }],
  [[/directory|no such file|not found/i, 'hiddenByMount', 'directoryHolds'], MOUNT, singleFile],
  [[/lost\+found|not empty|has files in it/], MOUNT, ({ value }) => !has(value, 'subPath') && { subPath: 'data' }],
  [
    ['isRenewed', 'oneMoreFails', 'surgesFirst'],
    /strategy\.rollingUpdate$/,
    ({ scope }) => showsAny(scope, NO_ROOM) && { maxUnavailable: 1 },
  ],
  [
    [/OOM/],
    /limits$/,
    ({ value }) => ({ memory: formatBytes(Math.max(MIN_MEMORY, 4 * memoryBytes(text(value, 'memory')))) }),
  ],
  [
    [/Completed/],
    CONTAINER,
    ({ value }) => !has(value, 'command') && !has(value, 'args') && { stdin: true, tty: true },
  ],
  [['fileFrom', 'lineOfFile'], MOUNT, wantedPlace],
  [
    [/statuscode: 400|HTTP request to an HTTPS|probe failed.*(EOF|malformed HTTP)/],
    /Probe\.httpGet$/,
    () => ({ scheme: 'HTTPS' }),
  ],
  [
    [/malformed HTTP/],
    /Probe$/,
    ({ value }) => has(value, 'httpGet') && { httpGet: undefined, 'tcpSocket.port': at(value, 'httpGet', 'port') },
  ],
  [[/(Liveness|Startup) probe/], /(liveness|startup)Probe$/, () => ({ initialDelaySeconds: 60 })],
  [[/deadline exceeded|timed out/], /Probe$/, () => ({ timeoutSeconds: 10 })],
  [['cannotPreempt'], POD, (site) => withPriority(site, highestOwnClass(site))],
  [['cannotPreempt'], POD, (site) => withPriority(site, 'system-node-critical')],
  [[/missing request for cpu/], CONTAINER, request('cpu', '100m')],
  [[/missing request for memory/], CONTAINER, request('memory', '128Mi')],
  [['hopNoRoute'], /paths\.\*$/, () => ({ pathType: 'Prefix' })],
  [['noIngressClass', 'hopNoRoute'], /^spec$/, (site) => firstClass(site, 'Ingress', 'ingressClassName')],
  [['unbound'], /^spec$/, (site) => firstClass(site, 'PersistentVolumeClaim', 'storageClassName')],
  [['unbound'], /^spec$/, (site) => likeFreeVolume(site, 'storageClassName')],
  [['unbound'], /^spec$/, (site) => likeFreeVolume(site, 'accessModes')],
  [['unbound'], /^spec$/, (site) => likeFreeVolume(site, 'resources.requests.storage', ['capacity', 'storage'])],
  [
    [/access ?mode|Only support/i],
    /^spec$/,
    ({ value }) => has(value, 'accessModes') && { accessModes: ['ReadWriteOnce'] },
  ],
];

const REWRITE = ['metadata', 'annotations', 'nginx.ingress.kubernetes.io/rewrite-target'];
const LIKELIHOOD = 3;

export function usualEdits(scope: Scope, object: KubeObject): readonly Edit[] {
  const pod = podSpecPath(object) ?? [];
  const fields = fieldsOf(object);
  const found = USUAL.filter(([signs]) => showsAny(scope, signs)).flatMap(([, place, settings]) =>
    fields
      .filter((field) => place.test(field.place) && (place !== POD || field.path.length === pod.length))
      .map((field) =>
        Object.entries(settings({ ...field, scope, object, pod }) || {}).map(
          ([name, value]): Change => ({ path: [...field.path, ...name.split('.')], value }),
        ),
      ),
  );
  const rewrite = object.kind === 'Ingress' && scope.kinds.has('passesPath') ? [{ path: REWRITE, value: '/' }] : [];
  const edits = [...found, rewrite]
    .filter((changes) => changes.length > 0)
    .map((changes) => ({ object, changes, likelihood: LIKELIHOOD + 1 / changes.length }));
  const containers = fields.filter(({ place }) => CONTAINER.test(place));
  return [
    ...edits,
    ...containers.flatMap((field) => writableDirectories({ ...field, scope, object, pod }, scope.error) ?? []),
  ];
}

function userIn(pod: unknown): number {
  const users = [...list(pod, 'containers'), pod].map((each) => integer(each, 'securityContext', 'runAsUser'));
  return users.find(Boolean) ?? SOME_USER;
}

/** A volume is a directory, which takes the place of a file or hides the image's files. */
function singleFile({ scope, object, pod, value }: Site): Settings {
  const volume = objects(valueAt(object, pod), 'volumes').find(({ name }) => name === text(value, 'name'));
  const keys = keysOf(scope, object, volume);
  const mountPath = text(value, 'mountPath').replace(/\/$/, '');
  const key = keys.find((each) => mountPath.endsWith(`/${each}`)) ?? (keys.length === 1 ? keys[0] : undefined);
  if (key === undefined || has(value, 'subPath')) return undefined;
  const isFile = mountPath.endsWith(`/${key}`) || /\.\w{2,}$/.test(mountPath);
  return isFile ? { subPath: key } : { mountPath: `${mountPath}/${key}`, subPath: key };
}

/** A file that the volume has belongs where the error looks for it, or where the image has a file of that name. */
function wantedPlace({ scope, object, pod, path, value }: Site): Settings {
  const volume = objects(valueAt(object, pod), 'volumes').find(({ name }) => name === text(value, 'name'));
  const keys = has(value, 'subPath') ? [text(value, 'subPath')] : keysOf(scope, object, volume);
  const { paths } = filesOfImage(scope.context.spec, text(valueAt(object, path.slice(0, -2)), 'image'));
  const own = text(value, 'mountPath');
  const isWanted = (file: string) =>
    keys.includes(baseName(file)) && file !== own && parentOf(file) !== normalPath(own);
  const file = [...(scope.error.match(/(?<=^|[\s"'])\/[\w./-]*\w/g) ?? []), ...paths].find(isWanted);
  if (file === undefined) return undefined;
  return keys.length === 1 ? { mountPath: file, subPath: keys[0] } : { mountPath: parentOf(file) };
}

function withPriority({ object }: Site, priorityClassName: string | undefined): Settings {
  return object.kind === 'DaemonSet' && priorityClassName !== undefined && { priorityClassName };
}

function highestOwnClass({ scope }: Site): string | undefined {
  const own = scope.context.objects('priorityclasses').filter(({ metadata }) => !metadata.name.startsWith('system-'));
  return own.toSorted((a, b) => integer(b, 'value') - integer(a, 'value'))[0]?.metadata.name;
}

/** @param amount  for a container that has neither a request nor a limit */
function request(resource: string, amount: string): (site: Site) => Settings {
  return ({ value }) =>
    !['requests', 'limits'].some((field) => has(value, 'resources', field, resource)) && {
      [`resources.requests.${resource}`]: amount,
    };
}

/** Mounts an emptyDir at the directory that the error names. @param earlier  directories that earlier errors have named */
function writableDirectories(site: Site, error: string, earlier: readonly string[] = []): Edit | undefined {
  const { object, pod, path, value } = site;
  const [, directory] = UNWRITABLE.exec(error) ?? [];
  if (directory === undefined || earlier.includes(directory) || !mayCover(site, directory)) return undefined;
  const directories = [...earlier, directory];
  const volumes = objects(valueAt(object, pod), 'volumes');
  const isNameTaken = volumes.some(({ name }) => name === 'scratch');
  const changes = directories.flatMap((mountPath, index): Change[] => {
    const name = index === 0 && !isNameTaken ? 'scratch' : `scratch-${volumes.length + index + 1}`;
    return [
      { path: [...pod, 'volumes', `${volumes.length + index}`], value: { name, emptyDir: {} } },
      { path: [...path, 'volumeMounts', `${list(value, 'volumeMounts').length + index}`], value: { name, mountPath } },
    ];
  });
  const extend = (log: string) => writableDirectories(site, log, directories);
  return { object, changes, likelihood: LIKELIHOOD + 1 / changes.length, extend };
}

/** Never in place of a volume. A file of the image that is denied needs another user, and must not be hidden. */
function mayCover({ scope, value }: Site, directory: string): boolean {
  const isMounted = objects(value, 'volumeMounts').some((each) => isWithin(directory, text(each, 'mountPath')));
  const { paths } = filesOfImage(scope.context.spec, text(value, 'image'));
  const isLocked = at(value, 'securityContext', 'readOnlyRootFilesystem') === true;
  return !isMounted && (isLocked || !paths.some((path) => isWithin(path, directory)));
}

function firstClass({ scope, object, value }: Site, kind: string, field: string): Settings {
  const [first] = scope.context.objects(field.replace('Name', ''));
  return object.kind === kind && !has(value, field) && first !== undefined && { [field]: first.metadata.name };
}

function likeFreeVolume({ scope, object }: Site, field: string, ofVolume: Path = [field]): Settings {
  const free = scope.context.objects('persistentvolumes').find((each) => text(each, 'status', 'phase') === 'Available');
  return object.kind === 'PersistentVolumeClaim' && free && { [field]: at(free, 'spec', ...ofVolume) ?? '' };
}
