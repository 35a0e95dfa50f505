/** Moves progress and saved moments into and out of the browser, in the formats of the terminal. */

import type { Projects } from '../../../lessons/format/lesson/project.ts';
import type { Files } from '../../../platform/files.ts';
import {
  needsBrotli,
  type ReadSession,
  sessionFromText,
  sessionToText,
} from '../../../shell/laptop/sessions/session-text.ts';
import { describeRevealed, needsConsent } from '../../../shell/laptop/sessions/shared-session.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { TutorSettings } from '../../tutor/app/set-up.ts';
import { textFor } from '../../tutor/app/text/text.ts';
import { noCluster } from '../../tutor/live-cluster/static-cluster.ts';
import { type Remote, until } from '../../tutor/modes/workspaces/remote.ts';
import { momentName, sandboxDirectory, saveMoment } from '../../tutor/saving/clusters/sandbox-files.ts';
import { packProgress, unpackProgress } from '../../tutor/saving/progress/portable-progress.ts';
import { progressPath } from '../../tutor/saving/progress/progress-file.ts';
import { ProgressStore, readProgress } from '../../tutor/saving/progress/progress-store.ts';
import { exportProjects, importProjects } from '../../tutor/saving/projects/portable-projects.ts';
import { describeProjectNotices } from '../../tutor/saving/projects/project-notices.ts';
import type { ToPage } from '../frame/messages.ts';
import { pageWords } from '../words/page-words.ts';
import { downloadOf, type OpenProject, takeDropped } from './project-transfer.ts';
import { onMessage, send } from './scope.ts';

export function handleTransfers(
  remote: Remote,
  { platform: { files }, directory }: TutorSettings,
  isInProject: () => boolean,
  projects: Projects,
): void {
  const withProject = async (use: (project: OpenProject) => ToPage | Promise<ToPage>) => {
    if (isInProject()) send(await use({ files, directory, id: remote.run()?.id ?? '' }));
    else send({ type: 'notice', text: pageWords[remote.language()].folder.noProject });
  };
  onMessage('exportProject', () => withProject(downloadOf));
  onMessage('dropped', ({ files: dropped }) =>
    withProject(async (project) => {
      const language = remote.language();
      return {
        type: 'notice',
        text: dropped ? await takeDropped(dropped, project, language) : pageWords[language].folder.refused,
      };
    }),
  );
  const tell = (text: string) => text !== '' && send({ type: 'notice', text });
  /** @param use  gets the sentences that name the learner's files in the whole session */
  const withMoment = async (use: (note: string) => unknown) => {
    // The page may still be opening its first cluster.
    await until(() => remote.cluster() !== noCluster);
    const { revealed } = remote.cluster();
    const language = remote.language();
    if (!needsConsent(revealed)) await use(describeRevealed(revealed, language));
    else tell(describeRevealed({ ...revealed, files: [] }, language) + pageWords[language].folder.askShare);
  };
  onMessage('exportProgress', async () => {
    const own = readProgress(files, directory).progress;
    const { notices, progress } = await exportProjects(own, { files }, directory, projects);
    send({ type: 'download', name: 'k8s-descompuesto-progress.txt', text: `${packProgress(progress)}\n` });
    tell(describeProjectNotices(notices, remote.language()).join(' '));
  });
  onMessage('exportMoment', () =>
    withMoment((note) => {
      send({ type: 'download', name: 'moment.k8sd', text: remote.cluster().save() });
      tell(note);
    }),
  );
  onMessage('shareMoment', () =>
    withMoment(async () => {
      const shared = remote.cluster().shared();
      if (shared === undefined) return;
      const note = describeRevealed(shared.revealed, remote.language());
      send({ type: 'shared', link: { moment: await sessionToText(shared.session, undefined) }, note });
    }),
  );
  onMessage('import', async ({ text }) => send(await importText(text, files, directory, remote.language(), projects)));
}

async function importText(
  text: string,
  files: Files,
  directory: string,
  language: Language,
  projects: Projects,
): Promise<ToPage> {
  const unpacked = unpackProgress(text);
  const imported = typeof unpacked === 'string' ? unpacked : importProjects(unpacked, files, directory, projects);
  if (typeof imported !== 'string') {
    new ProgressStore(files, directory).join(imported.progress);
    return { type: 'reopen', link: { lang: language } };
  }
  const words = pageWords[language];
  if (text.includes('k8sd-progress-')) return { type: 'notice', text: words.badProgress[imported] };
  const read = await readMoment(text);
  if (!read.ok) {
    const notice = read.problem === 'foreign' ? words.notImportable : textFor(language).sandbox.unopened(read);
    return { type: 'notice', text: notice };
  }
  const saved = saveMoment(files, sandboxDirectory(progressPath(directory)), 'imported', JSON.stringify(read.session));
  if (typeof saved !== 'string') return { type: 'notice', text: textFor(language).save.problem(saved) };
  return { type: 'reopen', link: { saved: momentName(saved), lang: language } };
}

/** Texts from the terminal need a Brotli decoder, which is loaded only for them. */
export async function readMoment(text: string): Promise<ReadSession> {
  if (!needsBrotli(text)) return sessionFromText(text, undefined);
  const { unpackBrotli } = await import('../site/unpack-brotli.ts');
  return sessionFromText(text, { unpack: unpackBrotli });
}
