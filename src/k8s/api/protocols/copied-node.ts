/** The file by which a node in the copy of a real cluster knows what it must stand in for. Real nodes have no such file. */
import type { Container, StringMap } from '../types.ts';

export const COPIED_NODE_FILE = '/var/lib/kubelet/copy.json';
/** The program that every image has in a copy: `stand-in serve 8080 9090`, `stand-in exit 1`. */
export const STAND_IN_COMMAND = '/.copy/stand-in';

export interface CopiedNode {
  /** Uids of the pods that the original node had admitted. */
  readonly pods: readonly string[];
  /** By `revisionKey`, or by one of `standInKeys`. */
  readonly standIns: Readonly<Record<string, ContainerStandIn>>;
  /** Claims whose volumes are empty directories, as `namespace/name`. */
  readonly claims: readonly string[];
  /** Paths of hostPath volumes that the original nodes had. */
  readonly hostPaths: readonly string[];
}

/** What a container did in the original cluster. */
export interface ContainerStandIn {
  /** Ports that the container or its Services declare. */
  readonly ports: readonly number[];
  /** It ran, but was not ready. */
  readonly isUnready?: true;
  /** It failed again and again with this exit code. */
  readonly exitCode?: number;
}

/** The key of this container with exactly this image, and the key for any other tag of the image. */
export function standInKeys(namespace: string, { name, image = '' }: Container): readonly [string, string] {
  return [`${namespace}/${name} ${image}`, `${namespace}/${name} ${repositoryOf(image)}:*`];
}

/** The key of a container in one revision of its workload. @param key  the first of its `standInKeys` */
export function revisionKey(key: string, podLabels: StringMap = {}): string {
  return `${key} ${podLabels['pod-template-hash'] ?? podLabels['controller-revision-hash'] ?? ''}`;
}

/** The name of an image without tag and digest. */
export function repositoryOf(image: string): string {
  return image.replace(/@.*/, '').replace(/:[^/:]*$/, '');
}
