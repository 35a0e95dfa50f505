/** What containerd knows of images, and how it asks the registries for them. `apps/catalogue/registry.ts` answers. */

import type { OwnImage } from '../../k8s/api/protocols/own-image.ts';
import type { Io } from '../../kernel/io.ts';
import { isWithin } from '../../lib/paths.ts';
import { releaseOf } from '../../lib/versions/releases.ts';

/** Content, or content with a file mode for executables and secrets. */
/** With a `target`, it is a symbolic link. */
export type ImageFile = string | { readonly text: string; readonly mode: number; readonly target?: string };

export interface ImageConfig {
  /** `docker.io/library/nginx:1.27` */
  readonly name: string;
  readonly entrypoint: readonly string[];
  readonly cmd: readonly string[];
  readonly env: readonly string[];
  readonly workingDir: string;
  /** As in USER of the Dockerfile; empty: root. */
  readonly user: string;
  /** Name of a file in $PATH → simulated program. */
  readonly binaries: Readonly<Record<string, string>>;
  /** Path → content. Only files that users, scripts or programs read. */
  readonly files: Readonly<Record<string, ImageFile>>;
  /** Files that the real program writes, and that are not simulated; `*` is any text. */
  readonly absentFiles?: readonly string[];
  /** Directories that are empty, or have another mode or owner than usual. */
  readonly directories?: Readonly<Record<string, { readonly mode: number; readonly uid: number }>>;
  /** VOLUME directories: they stay writable when the root file system is read-only. */
  readonly volumes: readonly string[];
  /** Memory that its main program uses when idle. */
  readonly memoryBytes: number;
  /** `isUnlisted`: only the name of the image is known, so a stand-in runs for any command. */
  readonly standIn: { readonly isUnlisted?: true };
  /** Full version of its tag: `1.24` is 1.24.0. */
  readonly version: string;
  /** Its description in the cluster file, if it is the user's own. */
  readonly own?: OwnImage;
}

export interface RegistryImage extends ImageConfig {
  readonly id: string;
  readonly digest: string;
  /** It was asked for by a digest of a real registry, so it may not exist. */
  readonly isDigestUnchecked?: true;
  /** Compressed size, as it is downloaded. */
  readonly sizeBytes: number;
}

export type LookupResult<Image = RegistryImage> =
  | { readonly ok: true; readonly image: Image }
  /** The text of containerd after `rpc error: `. */
  | { readonly ok: false; readonly error: string };

/** The server that containerd asks for an image. */
export interface RegistryServer {
  readonly host: string;
  readonly port: number;
  /** A registry of the Internet whose images are known. */
  readonly isPublic: boolean;
  /** How containerd's error begins if it cannot connect. */
  readonly failedRequest: string;
}

/** All registries that a cluster can reach. Their content never changes. */
export interface ImageRegistry<Image = RegistryImage> {
  /** The user needs no notice when a stand-in runs for an own image. */
  readonly expectsStandIns?: boolean;
  /** Looks up an image by tag or digest. */
  lookUp(image: string): LookupResult<Image>;
  /** Present if a pull finds fewer images than `lookUp`, which also describes those that a node has already. */
  lookUpForPull?(image: string): LookupResult<Image>;
  /** Like `lookUp`, without the user's own images. */
  lookUpPublic(image: string): LookupResult<Image>;
  /** Undefined for an invalid name, and for the user's own images, which every node can pull whatever their registry. */
  serverOf(image: string): RegistryServer | undefined;
}

/** The registries, which the cluster gives to the kernel as `published`. */
export function imageRegistry<Image = RegistryImage>(io: Pick<Io, 'published'>): ImageRegistry<Image> {
  const registry = io.published<ImageRegistry<Image>>();
  if (registry === undefined) throw new Error('this kernel has no image registry');
  return registry;
}

/** Images that every node has from the start, besides those of its static pods, so that a cluster boots without pulling. */
export function prepulledImages(version: string): string[] {
  return ['pause:3.10.2', `kube-proxy:${version}`, `coredns/coredns:${releaseOf(version).coredns}`].map(
    (image) => `registry.k8s.io/${image}`,
  );
}

type MountedFiles = Readonly<Record<string, string>>;

/** Cache of `imageFiles`: files of an image → subPath → result. */
const mountedFiles = new WeakMap<ImageConfig['files'], Map<string, MountedFiles>>();

/** Files of an image volume, by path below the mount; or the reason why it cannot be mounted. */
export function imageFiles(registry: ImageRegistry, image: string, subPath: string): MountedFiles | string {
  const result = registry.lookUp(image);
  if (!result.ok) return `image "${image}": not found`;
  const { files } = result.image;
  let known = mountedFiles.get(files);
  if (known === undefined) {
    known = new Map();
    mountedFiles.set(files, known);
  }
  let shown = known.get(subPath);
  if (shown === undefined) {
    const root = subPath === '' ? '/' : `/${subPath.replace(/\/+$/, '')}`;
    const below = Object.entries(files).filter(([path]) => isWithin(path, root));
    const relative = (path: string) => path.slice(root.length).replace(/^\//, '');
    const texts = below.map(([path, file]) => [relative(path), typeof file === 'string' ? file : file.text]);
    shown = Object.freeze(Object.fromEntries(texts) as Record<string, string>);
    known.set(subPath, shown);
  }
  if (subPath !== '' && Object.keys(shown).length === 0) return `lstat ${subPath}: no such file or directory`;
  return shown;
}
