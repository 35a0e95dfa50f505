/** Simulated registries: they turn the data of an image and a tag into the image that containerd pulls, or into its error. */
import { sha256 } from '@noble/hashes/sha2.js';
import { formatImageReference, type ImageReference, parseImageReference } from '../../k8s/api/pods/image-reference.ts';
import type { OwnImages } from '../../k8s/api/protocols/own-image.ts';
import { utf8Bytes } from '../../lib/utf8.ts';
import { groupNameOf, passwdRow } from '../../linux/container/image-user.ts';
import type {
  ImageFile,
  ImageRegistry,
  LookupResult,
  RegistryImage,
  RegistryServer,
} from '../../linux/containerd/images.ts';
import { filesOf, PROCESS_TOOLS, toolsOf } from './base-systems.ts';
import type { Catalogue } from './catalogue.ts';
import type { Base, ImageData, StandIn } from './image-data.ts';
import { describedBy, hasOwnImagesIn, ownImageData } from './own-images.ts';
import { forTag, hasTag, namedTags, versionOf } from './tags.ts';

export interface CatalogueImage extends RegistryImage {
  /** Behaviour of its programs that are not simulated. */
  readonly standIn: StandIn;
}

type Lookup = LookupResult<CatalogueImage>;

const MEGABYTE = 1_000_000;
const PATH = 'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** Public registries, with their subdomains. A node looks for any other registry in its own network. */
const REGISTRIES = [
  'docker.io', 'registry.k8s.io', 'quay.io', 'ghcr.io', 'gcr.io', 'pkg.dev', 'k8s.gcr.io', 'mcr.microsoft.com', 'public.ecr.aws',
  'docker.elastic.co', 'nvcr.io', 'registry.gitlab.com', 'registry.access.redhat.com', 'registry.redhat.io', 'lscr.io', 'cr.l5d.io',
  'cr.fluentbit.io', 'cgr.dev', 'container-registry.oracle.com', 'registry.opensource.zalan.do', 'docker.redpanda.com', 'cr.weaviate.io',
  'crossplane.io', 'cr.jaegertracing.io', 'cr.kgateway.dev', 'docker.dragonflydb.io', 'docker.getoutline.com', 'docker.gitea.com', 'docker.l5d.io', 'docker.n8n.io',
  'registry.istio.io', 'codeberg.org', 'registry.rocket.chat', 'upbound.io', 'registry.example.org',
]; // biome-ignore format: a list of names reads best as running text

const MAX_CACHED_LOOKUPS = 2_000;

/** @returns the registries as a cluster sees them, given the images that its cluster file describes */
export function createRegistries(catalogue: Catalogue): (own?: OwnImages) => ImageRegistry<CatalogueImage> {
  const lookUpPublic = cached((image) => lookUp(catalogue, image));
  const byOwnImages = new WeakMap<OwnImages, ImageRegistry<CatalogueImage>>();
  return (own) => {
    if (own === undefined) return { lookUp: lookUpPublic, lookUpPublic, serverOf };
    const registry = byOwnImages.get(own) ?? withOwnImages(lookUpPublic, own);
    byOwnImages.set(own, registry);
    return registry;
  };
}

function withOwnImages(lookUpPublic: (image: string) => Lookup, own: OwnImages): ImageRegistry<CatalogueImage> {
  const lookUp = cached((image) => lookUpWithOwn(image, lookUpPublic(image), own));
  const isDescribed = (image: string) => {
    const [found, parsed] = [lookUp(image), parseImageReference(image)];
    return found.ok ? found.image.own !== undefined : parsed.ok && isOwnRepository(own, parsed.reference);
  };
  return { lookUp, lookUpPublic, serverOf: (image) => (isDescribed(image) ? undefined : serverOf(image)) };
}

function serverOf(image: string): RegistryServer | undefined {
  const parsed = parseImageReference(image);
  if (!parsed.ok) return undefined;
  const { registry, repository, digest, tag } = parsed.reference;
  const authority = registry === 'docker.io' ? 'registry-1.docker.io' : registry;
  const [, host = authority, port = '443'] = /^(.*):(\d+)$/.exec(authority) ?? [];
  const url = `https://${authority}/v2/${repository}/manifests/${digest || tag}`;
  const failedRequest = `${pullFailed(formatImageReference(parsed.reference))}: failed to do request: Head "${url}"`;
  return { host, port: Number(port), isPublic: isPublic(registry), failedRequest };
}

function cached(compute: (image: string) => Lookup): (image: string) => Lookup {
  const results = new Map<string, Lookup>();
  return (image) => {
    let result = results.get(image);
    if (result === undefined) {
      result = compute(image);
      if (results.size > MAX_CACHED_LOOKUPS) results.clear();
      results.set(image, result);
    }
    return result;
  };
}

function lookUpWithOwn(image: string, published: Lookup, images: OwnImages): Lookup {
  const parsed = parseImageReference(image);
  if (!parsed.ok) return published;
  const { reference } = parsed;
  const { named, wildcard } = describedBy(images, reference);
  const own = named ?? (published.ok ? undefined : wildcard);
  if (own !== undefined) {
    const repository = `${reference.registry}/${reference.repository}`;
    const { tag, digest } = reference;
    return { ok: true, image: { ...imageOf(repository, ownImageData(repository, own), tag, tag, digest), own } };
  }
  return published.ok || !isOwnRepository(images, reference) ? published : notFound(formatImageReference(reference));
}

/** Whether the user's images show that this repository exists, or this private registry. */
function isOwnRepository(images: OwnImages, { registry, repository }: ImageReference): boolean {
  return hasOwnImagesIn(images, registry, isPublic(registry) ? repository : undefined);
}

function isPublic(registry: string): boolean {
  return REGISTRIES.some((known) => registry === known || registry.endsWith(`.${known}`));
}

function pullFailed(name: string): string {
  return `failed to pull and unpack image "${name}": failed to resolve reference "${name}"`;
}

function notFound(name: string): Lookup {
  return { ok: false, error: `code = NotFound desc = ${pullFailed(name)}: ${name}: not found` };
}

function lookUp(catalogue: Catalogue, image: string): Lookup {
  const parsed = parseImageReference(image);
  if (!parsed.ok)
    return {
      ok: false,
      error: `code = InvalidArgument desc = failed to parse image reference "${image}": ${parsed.error}`,
    };
  const { reference } = parsed;
  const name = formatImageReference(reference);
  const failed = pullFailed(name);
  const { registry } = reference;
  if (!isPublic(registry)) return { ok: false, error: `code = Unknown desc = ${failed}: unknown registry` };
  const repository = `${registry}/${reference.repository}`;
  const data = catalogue.find(repository);
  if (data === undefined) return { ok: false, error: unknownRepository(catalogue, repository, name, failed) };
  const described = describe(repository, data, reference);
  if (described === undefined) return notFound(name);
  if (data.os === 'windows') {
    const error = `failed to pull and unpack image "${name}": no match for platform in manifest: not found`;
    return { ok: false, error: `code = NotFound desc = ${error}` };
  }
  return { ok: true, image: described };
}

/**
 * Error for an unknown repository. All official images of Docker Hub are listed, and a name that differs by one edit from a listed one is taken for a
 * typo: both get the registry's error. Whether any other name exists is unknown, so the error says that it is not simulated.
 */
function unknownRepository(catalogue: Catalogue, repository: string, name: string, failed: string): string {
  if (!repository.startsWith('docker.io/library/') && !catalogue.isTypo(repository))
    return `code = Unknown desc = not simulated: image ${name}. \`k8s-descompuesto images\` lists those that can be pulled; describe your own under \`images\` in the cluster file`;
  switch (repository.split('/')[0]) {
    case 'docker.io':
      return `code = Unknown desc = ${failed}: pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed`;
    case 'ghcr.io':
      return `code = Unknown desc = ${failed}: failed to authorize: failed to fetch anonymous token: unexpected status from GET request to https://ghcr.io/token: 403 Forbidden`;
    case 'quay.io':
      return `code = Unknown desc = ${failed}: unexpected status from HEAD request to https://quay.io/v2/${name.slice(8).split(':')[0]}/manifests/${name.split(':')[1]}: 401 UNAUTHORIZED`;
    default:
      return `code = NotFound desc = ${failed}: ${name}: not found`;
  }
}

function describe(repository: string, data: ImageData, { tag, digest }: ImageReference): CatalogueImage | undefined {
  if (digest === '') return hasTag(data, tag) ? imageOf(repository, data, tag, tag, '') : undefined;
  const named = namedTags(data);
  const known = named.find((candidate) => hexDigest(`manifest ${repository}:${candidate}`) === digest);
  if (known !== undefined) return imageOf(repository, data, tag, known, '');
  // Digests in real registries are unknown, so any digest is accepted.
  return { ...imageOf(repository, data, tag, tag || named[0] || '', digest), isDigestUnchecked: true };
}

/**
 * @param named  tag that was requested
 * @param tag  tag whose content the image has
 * @param foreignDigest  digest of a real registry, which the simulation cannot compute
 */
function imageOf(
  repository: string,
  general: ImageData,
  named: string,
  tag: string,
  foreignDigest: string,
): CatalogueImage {
  const content = foreignDigest === '' ? `${repository}:${tag}` : `${repository}@${foreignDigest}`;
  const digest = foreignDigest || hexDigest(`manifest ${content}`);
  const data = forTag(general, tag);
  const version = versionOf(data, tag);
  const base = tag.includes('alpine') ? 'alpine' : (data.base ?? 'none');
  // In `1.27-alpine3.20`, the release of the base system follows the version of the program.
  const release = repository.endsWith(`/${base}`) ? tag : tag.replace(/^v?\d[\d.]*-?/, '');
  return {
    // Later lookups by this name must find the image again, so it keeps the digest if the tag is unknown.
    name: `${repository}${named === '' ? '' : `:${named}`}${named === '' || foreignDigest !== '' ? `@${digest}` : ''}`,
    id: hexDigest(`config ${content}`),
    digest,
    sizeBytes: Math.round(data.megabytes * MEGABYTE) + (Number.parseInt(digest.slice(7, 11), 16) % 90_000),
    entrypoint: data.entrypoint ?? [],
    cmd: data.cmd ?? [],
    env: [PATH, ...(data.env ?? []).map((pair) => pair.replaceAll('{version}', version))],
    workingDir: data.workingDir ?? '/',
    user: data.user ?? '',
    binaries: {
      ...standIns(data),
      ...(hasOwnTools(data, base) && CLIENTS),
      ...toolsOf[base],
      ...(data.standIn?.tools?.split(' ').includes('dig') === true && { dig: 'busybox' }),
      ...(data.standIn?.tools?.split(' ').includes('host') === true && { host: 'busybox' }),
      ...(data.standIn?.tools?.split(' ').includes('jq') === true && { jq: 'busybox' }),
      ...opensslOf(base, data),
      ...data.programs,
    },
    files: withUser({ ...filesOf(base, release), ...executables(data), ...data.files }, data.user ?? serverUser(data)),
    ...(data.absentFiles && { absentFiles: data.absentFiles }),
    ...(data.directories && { directories: data.directories }),
    volumes: data.volumes ?? [],
    memoryBytes: Math.round(data.memoryMegabytes * MEGABYTE),
    standIn: data.standIn ?? {},
    version,
  };
}

/** Most images that are not simulated contain bash and curl, which probes and scripts use. */
const CLIENTS = { bash: 'busybox', curl: 'busybox', ...PROCESS_TOOLS };

function hasOwnTools({ standIn, programs }: ImageData, base: Base): boolean {
  return standIn !== undefined && programs === undefined && base !== 'none' && base !== 'distroless';
}

/** Images of Debian and Ubuntu have openssl if they have curl, and images of Red Hat always. */
function opensslOf(base: string, { programs = {} }: ImageData): Readonly<Record<string, string>> {
  const hasCertificates = Object.hasOwn(programs, 'curl') && (base === 'debian' || base === 'ubuntu');
  return hasCertificates || base === 'redhat' ? { openssl: 'busybox' } : {};
}

/** Program of a server that starts as root → the user to which it switches. */
const SERVER_USERS: Readonly<Record<string, string>> = {
  httpd: 'www-data',
  mongod: 'mongodb',
  mysqld: 'mysql',
  nginx: 'nginx',
  postgres: 'postgres',
  'redis-server': 'redis',
};

function serverUser({ programs = {} }: ImageData): string {
  return Object.entries(SERVER_USERS).find(([program]) => Object.values(programs).includes(program))?.[1] ?? '';
}

/** Adds the image's user to /etc/passwd and its group to /etc/group, unless they are there. */
function withUser(files: Readonly<Record<string, ImageFile>>, user: string): Readonly<Record<string, ImageFile>> {
  const [known, groups] = [files['/etc/passwd'], files['/etc/group']];
  const row = passwdRow(user);
  const [name = '', , , gid] = row.split(':');
  const isListed = typeof known !== 'string' || row === '' || known.includes(`\n${name}:`);
  if (isListed) return files;
  const isGrouped = typeof groups !== 'string' || groups.includes(`\n${groupNameOf(name)}:`);
  return {
    ...files,
    '/etc/passwd': known + row,
    ...(!isGrouped && { '/etc/group': `${groups}${groupNameOf(name)}:x:${gid}:\n` }),
  };
}

const CONFIG_FILE = /\.(ya?ml|conf|cfg|json)$/;

/** Programs of the image that are not simulated, known from its data. */
function standIns({ entrypoint = [], cmd = [], standIn = {} }: ImageData): Record<string, string> {
  const commands = [...Object.keys(standIn.checks ?? {}), ...Object.keys(standIn.answers ?? {})];
  const names = [
    entrypoint[0],
    entrypoint.length === 0 ? cmd[0] : undefined,
    ...entrypoint.slice(1),
    ...cmd,
    ...(standIn.tools ?? '').split(' '),
    ...commands.map((command) => command.split(' ')[0]),
  ];
  const isProgram = (name: string | undefined) =>
    name !== undefined && /^[\w./][\w./+-]*$/.test(name) && !CONFIG_FILE.test(name);
  return Object.fromEntries(
    names.filter(isProgram).map((name) => [name!.slice(name!.lastIndexOf('/') + 1), 'stand-in']),
  );
}

/** Executables that the Dockerfile names by path, so that `cp` finds them: init containers copy them to a volume. */
function executables({ entrypoint = [], cmd = [] }: ImageData): Record<string, ImageFile> {
  const paths = [...entrypoint, ...cmd].filter((word) => /^\/[\w./+-]*\w$/.test(word) && !CONFIG_FILE.test(word));
  return Object.fromEntries(paths.map((path) => [path, { text: '', mode: 0o755 }]));
}

const digests = new Map<string, string>();

function hexDigest(text: string): string {
  let digest = digests.get(text);
  if (digest === undefined) {
    digest = 'sha256:';
    for (const byte of sha256(utf8Bytes(text))) digest += byte.toString(16).padStart(2, '0');
    digests.set(text, digest);
  }
  return digest;
}
