/** Files of a container's image, below those written since. */

import { fitsPattern } from '../../../lib/linux/absent-files.ts';
import { baseName, parentOf } from '../../../lib/paths.ts';
import type { BaseFile } from '../../../sh/host.ts';
import { namespaceLink } from '../../../sh/namespace-files.ts';
import { ShellError } from '../../../sh/task.ts';
import { cgroupFile, cgroupNames, isCgroup } from '../../cgroups/files.ts';
import { type ImageConfig, imageRegistry } from '../../containerd/images.ts';
import type { ContainerContext } from '../container-run.ts';
import { cgroupsAt, notePageCache } from './container-cgroups.ts';
import { imageNameAt, imageOf } from './container-image.ts';
import { descriptorLink } from './descriptor-files.ts';
import { isKernelDirectory, kernelFile, kernelNames, refuseAbsentFile } from './kernel-files.ts';
import { isNodeDirectory, nodeFile, nodeLink, nodeNames, refuseAbsentNodeFile } from './node-files.ts';

const DIRECTORIES: ReadonlySet<string> = new Set([
  '/', '/bin', '/dev', '/dev/pts', '/dev/shm', '/etc', '/home', '/lib', '/mnt', '/opt', '/proc', '/proc/self', '/proc/sys', '/root', '/run', '/sbin',
  '/srv', '/sys', '/sys/fs', '/sys/fs/cgroup', '/tmp', '/usr', '/usr/bin', '/usr/sbin', '/usr/share', '/usr/local', '/usr/local/bin', '/var', '/var/log', '/var/run',
  '/var/lib', '/var/spool', '/var/tmp', '/var/www', '/var/cache',
]); // biome-ignore format: a list of names reads best as running text

/** Directories that distributions have, but busybox's own image lacks. */
const DISTRIBUTION = ['/mnt', '/opt', '/run', '/sbin', '/srv'];

/** Directories of each image (a cache). */
const above = new WeakMap<object, ReadonlySet<string>>();

function directoriesOf({ files, directories: listed = {} }: ImageConfig): ReadonlySet<string> {
  let directories = above.get(files);
  if (directories === undefined) {
    const found = new Set(DIRECTORIES);
    if (files['/etc/os-release'] === undefined) for (const path of DISTRIBUTION) found.delete(path);
    for (const path of [...Object.keys(files), ...Object.keys(listed).map((directory) => `${directory}/`)])
      for (let end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1))
        found.add(path.slice(0, end));
    directories = found;
    above.set(files, directories);
  }
  return directories;
}

/** The root directory that holds a path: the container's own, or that of another process, below `/proc/PID/root`. */
interface RootedPath {
  /** Empty for the container's own. */
  readonly root: string;
  /** The path below the root directory. */
  readonly path: string;
  /** Undefined for the files of the node. */
  readonly image: ImageConfig | undefined;
}

function placeOf(run: ContainerContext, path: string): RootedPath {
  const [root] = /^\/proc\/\d+\/root(?=\/|$)/.exec(path) ?? [];
  if (root === undefined) return { root: '', path, image: imageOf(run) };
  const found = imageRegistry(run.io).lookUp(imageNameAt(run, run.io.sourceOf(root)) ?? '');
  return { root, path: path.slice(root.length) || '/', image: found.ok ? found.image : undefined };
}

export function isImageDirectory(run: ContainerContext, path: string): boolean {
  const cgroups = cgroupsAt(run, path);
  if (cgroups !== undefined) return isCgroup(...cgroups);
  const place = placeOf(run, path);
  if ((place.root === '' && isKernelDirectory(run, path)) || isNodeDirectory(run.io, path)) return true;
  return place.image !== undefined && directoriesOf(place.image).has(place.path) && !isCovered(run, place);
}

export function imageDirectoryAccess(run: ContainerContext, path: string) {
  const place = placeOf(run, path);
  const access = place.image?.directories?.[place.path];
  return access === undefined || isCovered(run, place) ? undefined : access;
}

/** A volume hides the image's files below its mount point. */
function isCovered({ io }: ContainerContext, { root, path }: RootedPath): boolean {
  return !io.sourceOf(root + path).startsWith(io.sourceOf(root || '/').replace(/\/$/, ''));
}

export function imageFile(run: ContainerContext, path: string): BaseFile | undefined {
  const cgroups = cgroupsAt(run, path);
  const own = cgroups === undefined ? (kernelFile(run, path) ?? nodeFile(run, path)) : cgroupFile(...cgroups);
  if (cgroups !== undefined) notePageCache(run, path);
  if (own !== undefined) return { text: own, mode: 0o444 };
  if (cgroups !== undefined) return undefined;
  const place = placeOf(run, path);
  if (place.root === '') {
    const link = namespaceLink(run, path) ?? descriptorLink(run, path);
    if (link !== undefined) return link;
    if (path === '/etc/hostname') return { text: `${run.task.vars.get('HOSTNAME') ?? run.io.host}\n`, mode: 0o644 };
  }
  const { files = {}, binaries = {} } = place.image ?? {};
  if (Object.hasOwn(files, place.path) && !isCovered(run, place)) {
    const file = files[place.path]!;
    return typeof file === 'string' ? { text: file, mode: 0o644 } : file;
  }
  if (place.image?.absentFiles?.some((pattern) => fitsPattern(pattern, place.path)))
    throw new ShellError(`not simulated: ${place.path}`, 64);
  if (place.root === '') refuseAbsentFile(run, path);
  // After chroot, /proc shows the container's processes.
  if (place.root !== '' || !path.startsWith('/proc/')) refuseAbsentNodeFile(run, path);
  const isBinary = holdsPrograms(files, parentOf(place.path)) && Object.hasOwn(binaries, baseName(place.path));
  return isBinary ? { text: '', mode: 0o755 } : undefined;
}

/** Only logs are links, in the simulated images and on the node. */
export function imageLink(run: ContainerContext, path: string): string | undefined {
  const ofNode = nodeLink(run, path);
  if (ofNode !== undefined || !path.startsWith('/var/log/')) return ofNode;
  const place = placeOf(run, path);
  const file = place.image?.files[place.path];
  return typeof file === 'object' && !isCovered(run, place) ? file.target : undefined;
}

/** In a distribution, an image's programs are also in /usr/bin. */
function holdsPrograms(files: ImageConfig['files'], directory: string): boolean {
  return directory === '/bin' || (directory === '/usr/bin' && files['/etc/os-release'] !== undefined);
}

export function imageNames(run: ContainerContext, directory: string): string[] {
  const cgroups = cgroupsAt(run, directory);
  if (cgroups !== undefined) return cgroupNames(...cgroups);
  const place = placeOf(run, directory);
  if (!directory.startsWith('/proc/') && run.io.listNames(directory).length === 0) refuseAbsentNodeFile(run, directory);
  const { image, path: at } = place;
  if (image === undefined) return [...new Set(nodeNames(run.io, directory))].sort();
  const names = new Set(holdsPrograms(image.files, at) ? Object.keys(image.binaries) : []);
  const below = at === '/' ? '/' : `${at}/`;
  const brought = isCovered(run, place) ? [] : [...directoriesOf(image), ...Object.keys(image.files)];
  for (const path of [...brought, '/etc/hostname', ...DEVICES])
    if (path.length > below.length && path.startsWith(below) && !path.includes('/', below.length))
      names.add(path.slice(below.length));
  if (place.root === '') for (const name of [...kernelNames(run, at), ...nodeNames(run.io, at)]) names.add(name);
  return [...names].sort();
}

const DEVICES = ['full', 'null', 'random', 'stderr', 'stdin', 'stdout', 'tty', 'urandom', 'zero'].map(
  (name) => `/dev/${name}`,
);
