/** A learner's computer with its state folder. Its tutors open real projects, without a screen and in the smallest cluster. */
import { nodeFiles } from '../../../../../src/host/nodejs/files.ts';
import { openSharedFolder } from '../../../../../src/host/nodejs/folder/shared-folder.ts';
import { REMOVED_FOLDER, type SharedFolder } from '../../../../../src/platform/shared-folder.ts';
import { WorldProvider } from '../../../../../src/ui/tutor/live-cluster/provider.ts';
import { OpenProject } from '../../../../../src/ui/tutor/modes/project/open-project.ts';
import { emptyProgress } from '../../../../../src/ui/tutor/saving/progress/progress-file.ts';
import { ProgressStore } from '../../../../../src/ui/tutor/saving/progress/progress-store.ts';
import { exportProjects, importProjects } from '../../../../../src/ui/tutor/saving/projects/portable-projects.ts';
import { describeProjectNotices } from '../../../../../src/ui/tutor/saving/projects/project-notices.ts';
import { lessons as allLessons } from '../../../../lessons/all-lessons.ts';
import { folderWith, textsIn } from '../../../../support/folders.ts';

const lessons = allLessons.filter(({ project }) => project);
const lessonOf = (id: string) => lessons.find((lesson) => lesson.id === id);
export const smallestWorld = { ...lessons[0]!.world, cluster: 'single', manifests: [], timeline: [] };
const access = { files: nodeFiles, openFolder: async (path: string) => openSharedFolder(path) };

export const projects = { ids: lessons.map(({ id }) => id), get: (id: string) => lessonOf(id)?.project };

export const manifest = (name: string) => `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}}\n`;

/** What git would see of a folder. */
export const filesIn = (folder: string) =>
  Object.fromEntries(Object.entries(textsIn(folder)).filter(([path]) => !path.startsWith(REMOVED_FOLDER)));

export type OpenedProject = Awaited<ReturnType<Computer['open']>>;

export class Computer {
  readonly directory = folderWith();
  readonly progress = new ProgressStore(nodeFiles, this.directory);

  /** Nothing closes the tutor, so it ends as if it were killed. */
  async open(given?: string | SharedFolder, id = 'my-cafe') {
    const { directory, progress } = this;
    const lesson = { ...lessonOf(id)!, world: smallestWorld };
    const series = { folder: typeof given === 'string' ? openSharedFolder(given) : given, chosenFor: id };
    const project = new OpenProject(id, lesson.project!, {
      ...access,
      directory,
      progress,
      projects,
      series,
      shellOptions: {},
    });
    const run = await project.begin(lesson, lesson.project!);
    const { shell, world: own } = run.prepared;
    const cluster = new WorldProvider({ world: own, openShell: () => shell, speed: 1, earliestUs: own.now });
    const notes = () =>
      project
        .takeNotes('en')
        .map(({ markdown }) => markdown.replaceAll('\\', ''))
        .join('\n');
    return {
      project,
      cluster,
      shell,
      notes,
      run,
      toFirstStage() {
        while (!run.stage) run.next();
      },
      async type(line: string): Promise<string> {
        let output = '';
        cluster.history.typed(line);
        if (line === 'solution use') await project.takeSolution(line);
        else await shell.run(line, (text) => (output += text), new AbortController().signal);
        return output;
      },
      async undo() {
        project.keep();
        const undone = cluster.undo('paused', false);
        if (undone) await project.undoFiles();
        return undone?.line;
      },
    };
  }

  async export() {
    const { notices, progress } = await exportProjects(emptyProgress, access, this.directory, projects);
    const text = JSON.stringify(progress);
    const files: Record<string, string> = JSON.parse(text).projects?.['my-cafe']?.files ?? {};
    return { text, files, said: describeProjectNotices(notices, 'en').join('\n') };
  }

  /** @returns what the import says */
  import(text: string): string {
    const result = importProjects(JSON.parse(text), nodeFiles, this.directory, projects);
    return typeof result === 'string' ? result : describeProjectNotices(result.notices, 'en').join('\n');
  }
}
