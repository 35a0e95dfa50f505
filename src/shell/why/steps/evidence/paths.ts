/** Follows a path in an error to its mount and volume: the files there, their mode and owner, and the user who wants them. */

import { filesOfImage } from '../../../../sim/cluster/observe/images.ts';
import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { machineRef } from '../../../../sim/diagnosis/refs.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { record, texts } from '../../../../sim/lib/fields.ts';
import { isWithin, parentOf, resolvePath } from '../../../../sim/lib/paths.ts';
import { fact, isNear, listOf, nearestFirst } from '../../core/facts.ts';
import { type Finding, type Investigation, machineOfNode, machinesOf, type Statement } from '../../core/finding.ts';
import { allContainers } from '../../readers/containers.ts';
import { kubectl, onMachine } from '../../readers/places.ts';
import { commandLineOf, type Failure, type PodContainer } from './failures.ts';
import { baseName, type Entry, entryAt, type Mounted, mountsOf } from './volumes.ts';

const DENIED = /permission denied|not permitted|EACCES|EPERM|permissions|ownership|not writable|unprotected/i;
const READ_ONLY = /read-only|EROFS/i;
const MISSING =
  /no such file|not found|ENOENT|not exist|can(no|')t (open|find|load|stat|access)|could not (open|load|find)|is forbidden|(is|not) a directory|not empty/i;
/** The path of a request: after its method, after a word such as URL, or alone on a line, as the field of a finding is. */
const REQUEST_PATH = /\b(GET|HEAD|POST|PUT|PATCH|DELETE|UR[LI]|ur[li]|route)[\s:="']+\/\S*|^\/\S*$/gm;
const MAX_PATHS = 2;

export function aboutPaths(context: Investigation, failure: Failure): readonly Finding[] {
  const mounts = mountsOf(context, failure);
  const { pod, container, errors } = failure;
  const setsKernel = errors
    .slice(0, 2)
    .some((error) => READ_ONLY.test(error) && /^sysctl:|[ '"](\/proc)?\/sys\//.test(error));
  if (
    setsKernel &&
    container.securityContext?.['privileged'] !== true &&
    !mounts.some(({ path }) => /^\/(proc|sys)\b/.test(path))
  )
    return [fact(kubectl('get', pod, '-o yaml'), { kind: 'notPrivileged', container: container.name })];
  const { directory } = filesOfImage(context.spec, failure.container.image ?? '');
  for (const error of failure.errors) {
    // Some programs do not say which path is a directory.
    const named = /read error: Is a directory|EISDIR/.test(error) ? `${error} ${commandLineOf(failure)}` : error;
    const facts = pathsIn(named.replace(REQUEST_PATH, ''), failure.container.workingDir || directory || '/')
      .map((path) => aboutPath(context, failure, mounts, path, error))
      .filter((each) => each.length > 0);
    if (facts.length > 0) return facts.slice(0, MAX_PATHS).flat();
  }
  const isDenied = failure.errors.slice(0, 2).some((error) => DENIED.test(error));
  return [...(isDenied ? aboutUser(failure) : []), ...emptySubPaths(context, failure)];
}

/** Absolute paths, and the names of files. Not the script that reports the error, nor the path of a request. */
function pathsIn(error: string, directory: string): readonly string[] {
  const words = error
    .replace(
      /\w+:\/\/\S+|\/var\/lib\/kubelet\/\S+|\/(proc\/self|run\/containerd)\/\S+|"(GET|HEAD|POST|PUT) [^"]*"|\S* … \S*|^\/\S+: (line )?\d+: |^\/bin\/\w*sh:/g,
      '',
    )
    // `in FILE:LINE` is the place of the error, and so exists.
    .replace(MISSING.test(error) || DENIED.test(error) ? / in \S+:\d+/g : /$^/g, '')
    .split(/[^\w./+@-]+/)
    .map((word) => word.replace(/\.$/, ''));
  const isPath = (word: string) =>
    /^\.?\/[\w.]|^[\w-]+(\/[\w.-]+)*\.(sh|py|js|conf|json|ya?ml|txt|sql|jar)$/.test(word);
  return [...new Set(words.filter(isPath).map((word) => resolvePath(directory, word)))];
}

function aboutPath(
  context: Investigation,
  failure: Failure,
  mounts: readonly Mounted[],
  path: string,
  error: string,
): readonly Finding[] {
  const mount = mounts.find((each) => isWithin(path, each.path));
  if (mount === undefined) return outsideVolumes(context, failure, mounts, path, error);
  const { pod, container } = failure;
  const { volume, source } = mount;
  const describe = kubectl('describe', pod);
  const nearest = nearestEntry(context, mount, path);
  if (READ_ONLY.test(error) && mount.isReadOnly)
    return [fact(describe, { kind: 'readOnlyMount', path: mount.path, source, isAlways: mount.hasKeys })];
  if (DENIED.test(error)) return aboutAccess(failure, mount, nearest, error);
  const { content, names } = nearest.entry;
  if (content !== undefined && nearest.path === path) {
    const [first] = (MISSING.test(error) && volume.secret === undefined && /^#![^\n]{1,60}/.exec(content)) || [];
    const says: Statement =
      first === undefined
        ? (lineNamedIn(error, mount, path, content) ?? { kind: 'fileFrom', path, source })
        : { kind: 'scriptBegins', path, source, line: JSON.stringify(first) };
    return [
      fact(mount.command, says),
      ...(first?.endsWith('\r') ? [fact(mount.command, { kind: 'windowsLines' })] : []),
    ];
  }
  if (!MISSING.test(error)) return [];
  // A server that is asked for a directory looks for its index.
  const wanted = [path, `${path}/index.html`].filter((each) => entryAt(context, mount, each) === undefined);
  const hidden = filesOfImage(context.spec, container.image ?? '').paths.find((each) => wanted.includes(each));
  const isFilledByOthers = volume.emptyDir === undefined || inOtherContainers(failure, mount).length > 0;
  if (hidden === path || (hidden !== undefined && !isFilledByOthers))
    return [
      fact(describe, {
        kind: 'hiddenByMount',
        container: container.name,
        volume: volume.name,
        mountPath: mount.path,
        file: hidden,
      }),
    ];
  const empty = emptySubPaths(context, failure, [mount]);
  if (empty.length > 0) return empty;
  if (content !== undefined) return [fact(mount.command, { kind: 'fileFrom', path: nearest.path, source })];
  const list = listOf(nearestFirst(baseName(path), names));
  const node = mount.hasKeys || volume.emptyDir ? '' : mount.host;
  return [
    fact(mount.command, { kind: 'directoryHolds', path: nearest.path, source, node, names: list }),
    ...onOtherNodes(context, mount, path, names),
    ...(volume.emptyDir ? inOtherContainers(failure, mount) : []),
    ...(nearest.path === path
      ? []
      : inOtherVolumes(
          context,
          mounts.filter((each) => each !== mount),
          path,
        )),
  ];
}

/** The line at which the error points. Only a ConfigMap is safe to quote. */
function lineNamedIn(error: string, { volume, source }: Mounted, path: string, content: string): Statement | undefined {
  const [before = '', after = ''] = error.split(path);
  const number = Number((/^"?(?::|,? line )(\d+)/.exec(after) ?? /line (\d+) of $/.exec(before))?.[1]);
  const line = content.split('\n')[number - 1]?.trim();
  if (!line || volume.configMap === undefined || /pass(word)?\b|token|secret/i.test(line.replace('_pass ', '')))
    return undefined;
  return { kind: 'lineOfFile', source, path, number, line };
}

/** The path, or the innermost of its directories that exists. */
function nearestEntry(context: Investigation, mount: Mounted, path: string): Nearest {
  const entry = entryAt(context, mount, path);
  if (entry !== undefined) return { path, entry };
  return nearestEntry(context, mount, parentOf(path));
}

interface Nearest {
  readonly path: string;
  readonly entry: Entry;
}

function aboutAccess(failure: Failure, mount: Mounted, { path, entry }: Nearest, error: string): readonly Finding[] {
  const { mode, owner, content } = entry;
  const volumes = kubectl('get', failure.pod, "-o jsonpath='{.spec.volumes}'");
  const command = mount.hasKeys ? volumes : mount.command;
  // Not even root may run a file that has no x bit.
  if (content !== undefined && !/[1357]/.test(mode.slice(1)) && /\bexec\b|sh: (?!can)/.test(error))
    return [fact(command, { kind: 'notRunnable', path, source: mount.source, mode, hasKeys: mount.hasKeys })];
  const ignoresGroup =
    mount.isOfNode && failure.pod.spec.securityContext?.['fsGroup'] !== undefined && owner.endsWith(':0');
  return [
    fact(command, { kind: 'modeAndOwner', path, source: mount.source, mode, owner }),
    ...aboutUser(failure),
    ...(ignoresGroup ? [fact(command, { kind: 'groupIgnored', subject: machineRef(mount.host) })] : []),
  ];
}

/** Who the container's process is, and what it may not do. */
function aboutUser({ pod, container, stored, errors }: Failure): readonly Finding[] {
  const { uid = 0, groups = [] } = stored?.user ?? {};
  const command = kubectl('get', pod, '-o yaml');
  if (uid === 0) {
    const listed = (field: string) => listOf(texts(container.securityContext, 'capabilities', field));
    const [dropped, added] = [listed('drop'), listed('add')];
    const isLimited =
      /ALL|CHOWN|SET[UG]ID|DAC_|FOWNER/i.test(dropped) && container.securityContext?.['privileged'] !== true;
    return isLimited ? [fact(command, { kind: 'dropsCapabilities', container: container.name, dropped, added })] : [];
  }
  const chowns = errors.slice(0, 2).some((error) => /chown.*not permitted/i.test(error));
  const isAsked = { ...pod.spec.securityContext, ...container.securityContext }['runAsUser'] !== undefined;
  return [
    fact(command, { kind: 'runsAs', container: container.name, user: uid, groups: groups.join(', '), isAsked }),
    ...(chowns ? [fact(command, { kind: 'onlyRootChowns' })] : []),
  ];
}

function outsideVolumes(
  context: Investigation,
  failure: Failure,
  mounts: readonly Mounted[],
  path: string,
  error: string,
): readonly Finding[] {
  const { pod, container } = failure;
  const user = DENIED.test(error) ? aboutUser(failure) : [];
  if (user.length === 0 && !MISSING.test(error)) return [];
  const elsewhere = user.length > 0 ? [] : inOtherVolumes(context, mounts, path);
  const own = listOf(mounts.filter(({ volume }) => !volume.name.startsWith('kube-api-')).map((each) => each.path));
  const isUsed = ({ name }: { readonly name: string }) => container.volumeMounts?.some((each) => each.name === name);
  const unused = listOf((pod.spec.volumes ?? []).filter((each) => !isUsed(each)).map(({ name }) => name));
  // Sockets, devices and programs rarely come from volumes, so a list of mounts would not help.
  if (/^\/(dev|proc|sys|(usr\/)?s?bin)\/|\.s\.PGSQL/.test(path)) return [...elsewhere, ...user];
  // The path of a probe or a route that the server lacks has nothing to do with volumes.
  const isRequested = failure.kind === 'passesPath' || failure.probe.includes('statuscode: 404');
  if (isRequested && own === '' && unused === '') return [];
  const outside = fact(kubectl('describe', pod), {
    kind: 'inNoVolume',
    path,
    container: container.name,
    mounts: own,
    unused,
  });
  return [outside, ...elsewhere, ...user];
}

/** Files of the same or a similar name. */
function inOtherVolumes(context: Investigation, mounts: readonly Mounted[], path: string): readonly Finding[] {
  return mounts.flatMap((mount) => {
    const { content, names = [] } = entryAt(context, mount, mount.path) ?? {};
    const files = content === undefined ? names.map((name) => `${mount.path}/${name}`) : [mount.path];
    const file = files.find((each) => isNear(baseName(path), baseName(each)));
    return file === undefined ? [] : fact(mount.command, { kind: 'fileFrom', path: file, source: mount.source });
  });
}

function inOtherContainers({ pod, container }: PodContainer, { volume, path }: Mounted): readonly Finding[] {
  const describe = kubectl('describe', pod);
  const others = allContainers(pod).filter(({ name }) => name !== container.name);
  return others.flatMap(({ name, volumeMounts, command = [], args = [] }) => {
    const mount = volumeMounts?.find((each) => each.name === volume.name);
    if (mount !== undefined) return fact(describe, { kind: 'alsoMounts', container: name, path: mount.mountPath });
    const usesPath = pathsIn([...command, ...args].join(' '), '/').some((each) => isWithin(each, path));
    return usesPath ? fact(describe, { kind: 'notShared', container: name, volume: volume.name, path }) : [];
  });
}

/** A directory of the node that the kubelet cannot mount. */
export function aboutNodePath(context: Investigation, { spec }: Pod, error: string): readonly Finding[] {
  const [, checked, local] = /check failed: (\/\S+) is not|path "(\/[^"\s]+)" does not exist/.exec(error) ?? [];
  const path = checked ?? local;
  if (path === undefined) return [];
  const node = machineOfNode(context, spec.nodeName);
  const has = (host: string) => entryAt(context, { host, path: '/', hostPath: '/' }, path) !== undefined;
  const others = listOf(
    machinesOf(context)
      .map(({ name }) => name)
      .filter((host) => host !== 'laptop' && has(host)),
  );
  return [fact(onMachine(node, `ls -ld ${path}`), { kind: 'nodesWith', path, node, others })];
}

/** @param names  those on the pod's own node */
function onOtherNodes(context: Investigation, mount: Mounted, path: string, names: readonly string[]): Finding[] {
  const others = mount.isOfNode ? machinesOf(context).filter(({ name }) => name !== mount.host) : [];
  for (const { name: host } of others) {
    const entry = entryAt(context, { ...mount, host }, path);
    const more = entry?.content === undefined ? (entry?.names ?? []) : [baseName(path)];
    if (more.every((name) => names.includes(name))) continue;
    const command = onMachine(host, `sudo ls -lan ${mount.hostPath}`);
    return [
      fact(command, { kind: 'otherNodeHas', subject: machineRef(host), path: mount.hostPath, names: listOf(more) }),
    ];
  }
  return [];
}

/** For a subPath that is no key of its ConfigMap or Secret, the kubelet mounts an empty directory. */
export function emptySubPaths(context: Investigation, own: PodContainer, mounts = mountsOf(context, own)): Finding[] {
  return mounts.flatMap((mount) => {
    const entry = mount.hasKeys && mount.subPath !== '' ? entryAt(context, mount, mount.path) : undefined;
    if (entry === undefined || entry.content !== undefined || entry.names.length > 0) return [];
    const { configMap, secret } = mount.volume;
    const object = objectNamed(context.state, mount.source.replace('/', `/${own.pod.metadata.namespace}/`));
    const keys = (configMap ?? secret)?.items?.map(({ path }) => path) ?? Object.keys(record(object, 'data'));
    return fact(mount.command, {
      kind: 'emptySubPath',
      path: mount.path,
      subPath: mount.subPath,
      source: mount.source,
      keys: listOf(keys),
    });
  });
}
