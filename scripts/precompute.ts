/** Data that the build computes once to make every start faster: parsed lessons, the first cluster, snapshots of clusters, the chapters' pictures, the field descriptions. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, brotliDecompressSync, constants } from 'node:zlib';
import { readStarters, STARTERS_ASSET } from '../src/host/cli/try/starter-files.ts';
import { attempt } from '../src/host/nodejs/attempt.ts';
import { nodeFiles } from '../src/host/nodejs/files.ts';
import { takeChapterPictures } from '../src/host/serve/page/preview/chapter-pictures.ts';
import { EXAM_FOLDER } from '../src/lessons/exam/library.ts';
import { OPENERS } from '../src/lessons/format/lesson/course.ts';
import type { Lesson } from '../src/lessons/format/lesson/lesson.ts';
import { worldOfStage } from '../src/lessons/format/lesson/project.ts';
import { lessonAssets, SEARCH_ASSET } from '../src/lessons/format/load/build-output.ts';
import { loadLessons } from '../src/lessons/format/load/load.ts';
import { taskFiles } from '../src/lessons/format/load/task-file.ts';
import { indexLessons } from '../src/lessons/format/search/search-index.ts';
import { CATALOGUE_ASSET, loadCatalogue } from '../src/lessons/incidents/catalogue.ts';
import { healthyWorld } from '../src/lessons/incidents/system-world.ts';
import { EXERCISE_FOLDER, exerciseFiles } from '../src/lessons/skills/exercise-yaml.ts';
import { SKILLS_ASSET } from '../src/lessons/skills/load-skills.ts';
import { readSkills } from '../src/lessons/skills/read-skills.ts';
import { makeSnapshot } from '../src/lessons/start/make-snapshot.ts';
import { lessonRecipe } from '../src/lessons/start/recipe.ts';
import { InputError } from '../src/platform/input-error.ts';
import { snapshotName } from '../src/platform/snapshot-name.ts';
import { DEFAULT_SNAPSHOT, PACKAGED_CLUSTERS } from '../src/shell/boot/booted-world.ts';
import { kubeadmFiles } from '../src/sim/cluster/bootstrap/files.ts';
import { NAMED_CLUSTERS } from '../src/sim/cluster/world.ts';
import { formatSchemaError } from '../src/sim/lib/schema/yaml-position.ts';
import { recordWebsite } from '../src/ui/tutor/modes/website/recording.ts';
import { STILL_WEBSITE_ASSET } from '../src/ui/tutor/modes/website/still-website.ts';
import { openWelcomeWebsite } from '../src/ui/tutor/modes/website/website.ts';
import { WEBSITE_ASSET, websiteLesson } from '../src/ui/tutor/modes/website/website-world.ts';
import { CHAPTERS_ASSET } from '../src/ui/web/screens/pages/chapter-pictures.ts';
import { kubernetesDescriptions } from './descriptions.ts';

/** File contents by name. */
type Data = Record<string, string | Uint8Array>;

/** They open at once from a fresh installation. Each takes 0.2 to 0.4 MB of the package. */
const PACKAGED_LESSONS = ['first-look', 'first-pod', 'descomponiendo', ...OPENERS];

/** `npm run dev` computes only the parts that it needs and whose sources have changed. */
const PARTS = {
  lessons: lessonData,
  descriptions: (root: string) => ({ descriptions: kubernetesDescriptions(root) }),
  clusters: clusterData,
  snapshots: lessonSnapshots,
  pictures: chapterData,
} satisfies Record<string, (root: string, outdir: string) => Data | Promise<Data>>;

type Part = keyof typeof PARTS;

/** @returns the names of the written files. @throws InputError if a lesson has errors */
export async function precompute(root: string, outdir: string, part: Part): Promise<string[]> {
  const data: Data = await PARTS[part](root, outdir);
  for (const [name, content] of Object.entries(data)) writeFileSync(join(outdir, name), content);
  return Object.keys(data);
}

let library: ReturnType<typeof loadLessons> | undefined;

function libraryAt(root: string) {
  library ??= loadLessons(nodeFiles, [join(root, 'lessons-content')]);
  return library;
}

function lessonData(root: string): Data {
  const folder = join(root, 'lessons-content');
  const complaints = [...libraryAt(root).complaints];
  const catalogue = loadCatalogue({ ...nodeFiles, lessonSources: folder }, [], []);
  const skills = readSkills({ ...nodeFiles, lessonSources: folder }, libraryAt(root).lessons, complaints);
  if (complaints.length > 0) throw new InputError(complaints.map(formatSchemaError).join('\n'), 1);
  return {
    ...lessonAssets(libraryAt(root).lessons),
    [SEARCH_ASSET]: JSON.stringify(indexLessons(libraryAt(root).lessons)),
    [EXAM_FOLDER.asset]: JSON.stringify(taskFiles({ ...nodeFiles, lessonSources: folder }, EXAM_FOLDER)),
    [CATALOGUE_ASSET]: JSON.stringify(catalogue),
    [STARTERS_ASSET]: JSON.stringify(readStarters(nodeFiles, folder)),
    [SKILLS_ASSET]: JSON.stringify(skills),
    [EXERCISE_FOLDER.asset]: JSON.stringify(exerciseFiles({ ...nodeFiles, lessonSources: folder })),
  };
}

async function clusterData(): Promise<Data> {
  const website = await openWelcomeWebsite();
  const stages = { en: website.cluster.stage('en'), es: website.cluster.stage('es') };
  return {
    [DEFAULT_SNAPSHOT.file]: await makeSnapshot(DEFAULT_SNAPSHOT.recipe),
    [WEBSITE_ASSET]: JSON.stringify(recordWebsite(website)),
    // The files of kubeadm, because signing their certificates takes a while.
    'small-cluster.json': JSON.stringify(Object.fromEntries(kubeadmFiles(NAMED_CLUSTERS.small))),
    // Shown while the simulator is loading.
    [STILL_WEBSITE_ASSET]: JSON.stringify(stages),
  };
}

async function lessonSnapshots(root: string): Promise<Data> {
  const library = libraryAt(root).lessons;
  const packaged = library.filter(({ id }) => PACKAGED_LESSONS.includes(id));
  // The first verdict of a `try` must not wait for a boot.
  const trials = library.flatMap(
    ({ world, project }) => project?.stages.map((stage) => ({ world: worldOfStage(world, stage) })) ?? [],
  );
  const { systems } = loadCatalogue({ ...nodeFiles, lessonSources: join(root, 'lessons-content') }, [], []);
  const healthy = systems.map((system) => ({ world: healthyWorld(system) }));
  const lessons: readonly Pick<Lesson, 'world'>[] = [websiteLesson, ...packaged, ...trials, ...healthy];
  const snapshots: Promise<[string, Uint8Array]>[] = [];
  // Another thread compresses each snapshot while this one makes the next.
  for (const recipe of new Set([...lessons.map((lesson) => lessonRecipe(lesson)), ...PACKAGED_CLUSTERS])) {
    const text = Buffer.from(await makeSnapshot(recipe));
    snapshots.push(compress(text).then((bytes) => [snapshotName(recipe), bytes]));
  }
  return Object.fromEntries(await Promise.all(snapshots));
}

/** It opens the lessons from the snapshots that the build has written. */
async function chapterData(root: string, outdir: string): Promise<Data> {
  const read = async (recipe: string) =>
    attempt(() => brotliDecompressSync(readFileSync(join(outdir, snapshotName(recipe)))).toString());
  const files = { ...nodeFiles, snapshots: { read } };
  return { [CHAPTERS_ASSET]: JSON.stringify(await takeChapterPictures(libraryAt(root).lessons, files)) };
}

/** The highest quality, 11, saves 2 % more and takes three times as long. */
function compress(content: Uint8Array): Promise<Uint8Array> {
  return promisify(brotliCompress)(content, { params: { [constants.BROTLI_PARAM_QUALITY]: 10 } });
}
