/** Commands of the sandbox menus: inject a fault; save, share and reopen a cluster. */

import { quotePath } from '../../../platform/path.ts';
import { keyFolderBeside } from '../../../shell/laptop/sessions/exact-state.ts';
import { sessionFromText } from '../../../shell/laptop/sessions/session-text.ts';
import { tryToOpen } from '../../../shell/laptop/sessions/try-session.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../sim/cluster/world.ts';
import { withFilter, withInputLine } from '../find.ts';
import { formatTime } from '../format-time.ts';
import { type MenuChoice, type MenuKind, type MenuState, menuRows } from '../menu.ts';
import { lastMomentPath, sandboxDirectory, saveLesson, saveMoment } from '../saving/sandbox-files.ts';
import { keepLastAside } from '../saving/unopened-session.ts';
import type { Session } from '../session.ts';

export function menuCommands(session: Session) {
  const { brotli, download, files } = session.options.platform;
  const keyFolder = () => keyFolderBeside(files, session.options.progressPath);
  const directory = () => sandboxDirectory(session.options.progressPath);
  const unfiltered = (menu: MenuState) => ({ menu, find: withFilter(session.state.find, 'menu', '') });
  const open = (kind: MenuKind) => {
    if (session.run) {
      if (kind !== 'faults' || !session.presenter) return session.say(session.text().sandbox.onlyThere);
      // A presenter may inject a fault to answer a question; the presentation then continues where it was.
      if (!session.presenter.interrupt()) return;
    }
    session.send({ type: 'overlay.open', overlay: 'menu', to: unfiltered({ kind, path: [], row: 0 }) });
  };
  /** Types the command into the shell, so that the learner sees how to do it by hand. */
  const type = (line: string, isWhole: boolean) => {
    session.send({ type: 'overlay.closeAll' });
    if (!session.shell) session.begin(undefined);
    session.send({ type: 'talk.improvise' });
    session.shell?.[isWhole ? 'submit' : 'suggest'](line);
  };
  const chooseWord = (word: string) => {
    const path = [...session.state.menu.path, word];
    const { asks, words } = session.cluster.faults.next(path);
    const line = `fault inject ${path.join(' ')}`;
    if (asks === '') return type(line, true);
    if (words.length === 0) return type(`${line} `, false);
    session.move(unfiltered({ ...session.state.menu, path, row: 0 }));
  };
  const timeNow = () => formatTime(session.cluster.clock().atUs, false).replaceAll(':', '-');
  const makeLesson = async () => {
    const { sandbox, save } = session.text();
    const id = `my-lesson-${timeNow()}`;
    const lesson = await session.cluster.lesson(id);
    if (download) {
      for (const [name, text] of Object.entries(lesson)) download(name, text);
      return session.say(sandbox.lessonDownloaded(id));
    }
    const folder = saveLesson(files, directory(), id, lesson);
    session.say(typeof folder === 'string' ? sandbox.lessonMade(id, quotePath(folder)) : save.problem(folder));
  };
  const proposedName = () => `${session.cluster.cluster().name}-${timeNow()}`;
  /** @returns the path; undefined after showing an error */
  const saveAs = (name: string) => {
    const path = saveMoment(files, directory(), name, session.cluster.save(keyFolder()));
    if (typeof path === 'string') return path;
    session.say(session.text().save.problem(path));
    return undefined;
  };
  const share = () => {
    const path = saveAs(proposedName());
    if (path === undefined) return;
    type('share', true);
    const { shared, sharedInBrowser } = session.text().sandbox;
    session.say(download ? sharedInBrowser : shared(quotePath(path)));
  };
  const openFile = async (path: string) => {
    const opened = await tryToOpen(await sessionFromText(files.read(path) ?? '', brotli), {
      keyFolder: keyFolder(),
      onShare: (share) =>
        session.send({ type: 'loading.progress', sticky: session.text().sandbox.opening(Math.floor(100 * share)) }),
    });
    const { sandbox, save } = session.text();
    if (!opened.ok) {
      const aside = path === lastMomentPath(directory()) ? keepLastAside(files, directory(), opened) : undefined;
      return session.say(aside ? save.keptAside(aside) : sandbox.unopened(opened));
    }
    const { world, continued, lost } = opened;
    session.openSandbox(world, true, lost);
    session.say(
      continued ? sandbox.continued(lost, continued.isTooLong) : sandbox.opened(formatTime(world.now, false)),
    );
  };
  const tell = (work: Promise<void>) =>
    session.load(
      work.catch((error: unknown) =>
        session.say(session.text().sandbox.failed(error instanceof Error ? error.message : String(error))),
      ),
    );
  const choose = (choice: MenuChoice) => {
    switch (choice.kind) {
      case 'word':
        return chooseWord(choice.word);
      case 'command':
        return type(choice.line, choice.isWhole);
      case 'cluster':
        return session.openSandbox(createWorld(NAMED_CLUSTERS[choice.name as keyof typeof NAMED_CLUSTERS], 1), false);
      case 'open':
        return void tell(openFile(choice.path));
      case 'lesson':
        return void tell(makeLesson());
      case 'save':
        return session.move({ find: withInputLine(session.state.find, 'name', proposedName()) });
      case 'share':
        return share();
    }
  };
  return {
    faults: () => open('faults'),
    sandboxMenu: () => open('sandbox'),
    saveAs(_how: string, typed: string) {
      const path = saveAs(fileName(typed) || proposedName());
      const { saved, savedInBrowser } = session.text().sandbox;
      if (path !== undefined) session.say(download ? savedInBrowser : saved(path));
    },
    menuChoose() {
      const row = menuRows(session.scene())[session.state.menu.row];
      if (row) choose(row.choice);
    },
  };
}

/** @returns the typed name as a valid file name */
function fileName(typed: string): string {
  return typed
    .replace(/[\s/\\:*?"<>|]+/g, '-')
    .replace(/^[.-]+/, '')
    .slice(0, 100);
}
