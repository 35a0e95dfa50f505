/** A room's site has no speaker notes. The speaker's browser gets the lessons with their notes from a path that has the room's key. */

/** @returns the path, below the site's root, of a JSON object whose fields take the place of the files with their names */
export function speakerFilesPath(key: string): string {
  return `speaker/${encodeURIComponent(key)}.json`;
}
