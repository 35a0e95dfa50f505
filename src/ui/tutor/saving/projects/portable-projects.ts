/** The files of all projects travel in the field `projects` of an exported progress. */

import type { Projects } from '../../../../lessons/format/lesson/project.ts';
import { type FileRule, fileRuleOf, ownFiles } from '../../../../lessons/projects/own-files.ts';
import type { Files } from '../../../../platform/files.ts';
import { isRecord } from '../../../../sim/lib/is-record.ts';
import type { Progress } from '../progress/progress-file.ts';
import { changesBetween } from './changes.ts';
import { joinWork } from './join-work.ts';
import {
  isProjectId,
  type ProjectRecord,
  type ProjectWork,
  projectFrom,
  projectToJson,
  STARTER_MS,
} from './project-file.ts';
import type { ProjectNotice } from './project-notices.ts';
import { type FolderAccess, workOf } from './project-work.ts';
import { RecordFile, recordedProjects } from './record-file.ts';

interface Transfer {
  readonly progress: Progress;
  /** By the project's id. */
  readonly notices: ReadonlyMap<string, readonly ProjectNotice[]>;
}

export async function exportProjects(
  progress: Progress,
  access: FolderAccess,
  directory: string,
  projects: Projects,
): Promise<Transfer> {
  // An earlier release has kept the field when it imported a progress.
  const earlier = recordsIn(progress['projects'] ?? {}, projects);
  const records = new Map<string, ProjectRecord>(typeof earlier === 'string' ? [] : earlier);
  for (const id of recordedProjects(access.files, directory))
    records.set(id, new RecordFile(access.files, directory, id).read());
  const exported: Record<string, object> = {};
  const notices = new Map<string, ProjectNotice[]>();
  for (const [id, record] of records) {
    const { leftOut, problem, unchecked, ...work } = await workOf(record, ruleOf(id, record, projects), access);
    const told: ProjectNotice[] = problem ? [{ kind: 'lostFolder', problem }] : [];
    if (work.files.size > 0) {
      exported[id] = projectToJson(work);
      told.push({ kind: 'exported', paths: [...work.files.keys()] });
    }
    if (unchecked.length > 0) told.push({ kind: 'unchecked', paths: unchecked });
    if (leftOut.length > 0) told.push({ kind: 'notExported', paths: leftOut });
    notices.set(id, told);
  }
  return { progress: records.size === 0 ? progress : { ...progress, projects: exported }, notices };
}

/**
 * Joins the projects of an exported progress with the stored ones. It never changes a folder, and nothing at all if one of them cannot be read.
 * @returns the progress without its projects
 */
export function importProjects(
  { projects: exported = {}, ...progress }: Progress,
  disk: Files,
  directory: string,
  projects: Projects,
): Transfer | 'damaged' | 'newer' {
  const records = recordsIn(exported, projects);
  if (typeof records === 'string') return records;
  return { progress, notices: new Map([...records].map(([id, work]) => [id, importWork(work, disk, directory, id)])) };
}

export function importWork(work: ProjectWork, disk: Files, directory: string, id: string): ProjectNotice[] {
  const notices: ProjectNotice[] = [];
  const problem = new RecordFile(disk, directory, id, (notice) => notices.push(notice)).update((record) => {
    const { copies, removed, ...joined } = joinWork(record, work);
    for (const copy of copies) notices.push({ kind: 'older', ...copy });
    if (removed.length > 0) notices.push({ kind: 'removed', paths: removed });
    if (!record.folder || changesBetween(record.files, joined.files).length === 0) return { ...record, ...joined };
    notices.push({ kind: 'folderStays', path: record.folder.path });
    return { ...record, ...joined, folder: { ...record.folder, toldUntilMs: STARTER_MS } };
  });
  return problem ? [{ kind: 'unsaved', problem }] : notices;
}

/** The path of a folder means nothing on another computer, so only the files are taken. */
function recordsIn(exported: unknown, projects: Projects): Map<string, ProjectWork> | 'damaged' | 'newer' {
  if (!isRecord(exported)) return 'damaged';
  const records = new Map<string, ProjectWork>();
  for (const [id, value] of Object.entries(exported)) {
    const record = isProjectId(id) ? projectFrom(value) : 'damaged';
    if (typeof record === 'string') return record;
    // An export of 1.2.0 has no details, and may hold all files of a real folder.
    const trusted =
      isRecord(value) && 'details' in value ? record.files : ownFiles(ruleOf(id, record, projects), record.files);
    const files = new Map(
      [...record.files].map(([path, file]) => [path, trusted.get(path) ?? { ...file, isPrivate: true }]),
    );
    records.set(id, { files, ancestors: record.ancestors });
  }
  return records;
}

function ruleOf(id: string, { folder }: ProjectRecord, projects: Projects): FileRule {
  const project = projects.get(id);
  return project ? fileRuleOf(project, projects) : { names: folder?.names ?? [], otherProjects: projects.ids };
}
