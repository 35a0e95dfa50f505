/** Gives the files in the laptop's home to the cluster, and starts the programs among them. */
import { HOME, markAsRead } from '../../shell/laptop/home/real-files.ts';
import { text } from '../../sim/lib/fields.ts';
import type { PlacedText, Project, ProjectFiles } from '../format/lesson/project.ts';
import { excerpt } from '../goals/lack.ts';
import type { Prepared } from '../start/prepare.ts';
import { withinLimit } from '../start/time-limit.ts';
import { type Manifest, nameOf, readManifests } from './manifests.ts';
import { refused } from './places.ts';
import { unfitProgram } from './program-mistakes.ts';
import type { Programs } from './programs.ts';
import { pathOf, standIns, withStandIns } from './sources.ts';
import { said } from './words.ts';

const LIMIT_SECONDS = 120;
/** Other objects need these when they are created, so they are applied first, as Helm does. */
const FIRST_KINDS = [
  'Namespace',
  'CustomResourceDefinition',
  'PriorityClass',
  'StorageClass',
  'IngressClass',
  'ResourceQuota',
  'LimitRange',
  'ServiceAccount',
  'Secret',
  'ConfigMap',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'Service',
];

type ProjectStart = Pick<Project, 'start' | 'programs' | 'sources'>;

/**
 * @param readFiles  returns the project's files, which its `start` script may change
 * @returns what went wrong; undefined if nothing did
 */
export async function startProject(
  prepared: Prepared,
  project: ProjectStart,
  running: Programs,
  readFiles: () => ProjectFiles,
  signal?: AbortSignal,
): Promise<PlacedText | undefined> {
  running.stop();
  const { programs, sources } = project;
  const own = readFiles();
  const ours = standIns(sources, own).map(({ id }) => id);
  for (const program of programs.filter(({ from = '' }) => running.areScripts && !ours.includes(from))) {
    const problem = await unfitProgram(prepared.shell, own, pathOf(program));
    if (problem) return problem;
  }
  const problem = await giveFiles(prepared, project, own, signal);
  if (!problem && !signal?.aborted) running.start(programs, withStandIns(sources, readFiles()));
  return problem;
}

async function giveFiles(
  { gateway, shell }: Prepared,
  { start, programs }: ProjectStart,
  files: ProjectFiles,
  signal?: AbortSignal,
): Promise<PlacedText | undefined> {
  const run = (script: string, stdin = '') =>
    withinLimit(gateway, LIMIT_SECONDS, (limit) => shell.runScript(script, { signal: limit, stdin }), signal);
  if (start !== undefined) {
    const { exitCode, stderr } = await run(start);
    if (exitCode === 0) return undefined;
    const problem = said((words) =>
      words.startFails(excerpt(stderr, 300) || words.scriptFails(excerpt(start), exitCode)),
    );
    return { ...problem, mentions: [{ foreignText: stderr.trim() || start }] };
  }
  const read = readManifests(files, programs.length > 0);
  if (!read.ok) return read.problem;
  for (const manifest of read.manifests.toSorted((a, b) => rankOf(a) - rankOf(b))) {
    markAsRead(gateway, HOME + manifest.file);
    const { exitCode, stderr } = await run('kubectl apply -f -', manifest.text);
    if (exitCode !== 0) return refused(manifest, stderr, manifest.objects.map(nameOf).join(' '));
  }
  return undefined;
}

function rankOf({ objects }: Manifest): number {
  const rank = FIRST_KINDS.indexOf(text(objects[0], 'kind'));
  return rank < 0 ? FIRST_KINDS.length : rank;
}
