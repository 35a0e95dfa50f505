/** This file is lazy, because a direct import would move helm's code into the tutor's file of the bundle. */
import { type Release, unpackRelease } from '../../../../shell/laptop/commands/helm/releases/release.ts';

/** @param packed  the value that Helm has stored in a revision's Secret */
export function storedReleaseOf(packed: string): Release | undefined {
  return unpackRelease(packed, {});
}
