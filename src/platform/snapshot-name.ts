/** Names the file of a snapshot, which is its text compressed with gzip, whose checksum reveals damage. Only the package uses Brotli. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

declare const K8SD_BUILD: string | undefined;

/** Hash of the whole program, set by the build. */
export const BUILD_ID = typeof K8SD_BUILD === 'string' ? K8SD_BUILD : 'source';

/** Not `.gz`, which some web servers would unpack. */
export const SNAPSHOT_ENDING = '.image';

export function snapshotName(recipe: string): string {
  return `${BUILD_ID}-${bytesToHex(sha256(utf8ToBytes(recipe))).slice(0, 32)}${SNAPSHOT_ENDING}`;
}
