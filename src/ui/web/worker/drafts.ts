/** Keeps what was typed into the editor and not saved, so that it survives a reload and a visit to another lesson. */
import type { Files } from '../../../platform/files.ts';
import { joinPath } from '../../../platform/path.ts';
import { listOf, text, tuple } from '../../../shell/laptop/sessions/json-shape.ts';
import { readJson } from '../../tutor/saving/read-json.ts';

export interface Drafts {
  get(key: string): string | undefined;
  /** Undefined removes the draft. */
  set(key: string, draft: string | undefined): void;
}

type Entries = readonly (readonly [key: string, draft: string])[];

const shape = listOf(tuple(text, text));
const areEntries = (value: unknown): value is Entries => shape(value) === undefined;

export function draftsIn(files: Files, directory: string): Drafts {
  const path = joinPath(directory, 'drafts.json');
  // Another tab may have written the file.
  const read = () => {
    const kept = readJson(files, path);
    return new Map(areEntries(kept) ? kept : []);
  };
  return {
    get: (key) => read().get(key),
    set(key, draft) {
      const drafts = read();
      if (drafts.get(key) === draft) return;
      if (draft === undefined) drafts.delete(key);
      else drafts.set(key, draft);
      files.save(path, JSON.stringify([...drafts]));
    },
  };
}
