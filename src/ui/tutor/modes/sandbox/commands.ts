/** Commands of the sandbox menus: inject a fault; save, share and reopen a cluster; write a demo. */

import { quotePath } from '../../../../platform/path.ts';
import { keyFolderBeside } from '../../../../shell/laptop/sessions/exact-state.ts';
import { sessionFromText } from '../../../../shell/laptop/sessions/session-text.ts';
import { tryToOpen } from '../../../../shell/laptop/sessions/try-session.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../../sim/cluster/world.ts';
import { formatTime } from '../../../words/format-time.ts';
import type { Tutor } from '../../app/tutor.ts';
import type { MenuKind } from '../../core/screens.ts';
import {
  lastMomentPath,
  momentName,
  sandboxDirectory,
  saveDemo,
  saveMoment,
} from '../../saving/clusters/sandbox-files.ts';
import { keepLastAside } from '../../saving/clusters/unopened-session.ts';
import { interruptTalk } from '../talk/commands.ts';
import { demoLesson, visitFromLaptop } from '../website/website-world.ts';
import { type MenuChoice, menuRows } from './menu.ts';

export function menuCommands(tutor: Tutor) {
  const { brotli, download, files, sharedFolder } = tutor.options.platform;
  const keyFolder = () => keyFolderBeside(files, tutor.options.progressPath);
  const directory = () => sandboxDirectory(tutor.options.progressPath);

  const open = (kind: MenuKind) => {
    if (tutor.run) {
      if (kind !== 'faults' || !tutor.talk) return tutor.say(tutor.text().sandbox.onlyThere);
      // The speaker may inject a fault to answer a question; the talk then continues where it was.
      if (!interruptTalk(tutor)) return;
    }
    tutor.send({ type: 'overlay.opened', overlay: 'menu', kind });
  };
  /** Types the command into the shell, so that the learner sees how to do it by hand. */
  const type = (line: string, isWhole: boolean) => {
    tutor.send({ type: 'overlays.closed' });
    if (!tutor.shell) tutor.begin(undefined);
    tutor.talk?.send({ type: 'shell.opened' });
    tutor.shell?.[isWhole ? 'submit' : 'suggest'](line);
  };
  const chooseWord = (word: string) => {
    const path = [...tutor.state.menu.path, word];
    const { asks, words } = tutor.cluster.faults.next(path);
    const line = `fault inject ${path.join(' ')}`;
    if (asks === '') return type(line, true);
    if (words.length === 0) return type(`${line} `, false);
    tutor.send({ type: 'menu.navigated', path });
  };
  const timeNow = () => formatTime(tutor.cluster.clock().atUs, false).replaceAll(':', '-');
  const makeDemo = async () => {
    const { writeDemo } = await import('../../../../lessons/demo/record/write-demo.ts');
    const { sandbox, save } = tutor.text();
    const recording = tutor.cluster.recording?.();
    const start = tutor.sandbox.isWebsite ? { world: demoLesson.world, script: visitFromLaptop } : undefined;
    const demo = recording && writeDemo(recording, sandbox.inDemo, start);
    // The message stays among the shell's lines, where its command can be copied.
    tutor.send({ type: 'overlays.closed' });
    if (!demo) return tutor.say(sandbox.noCommands);
    const { gaps, markdown } = demo;
    if (download) {
      const name = `${sandbox.demoName}.md`;
      download(name, markdown);
      return tutor.say([...gaps, sandbox.demoDownloaded(name)].join(' '));
    }
    const path = saveDemo(files, sharedFolder?.path ?? '.', sandbox.demoName, markdown);
    tutor.say(typeof path === 'string' ? [...gaps, sandbox.demoSaved(quotePath(path))].join(' ') : save.problem(path));
  };
  const proposedName = () => `${tutor.cluster.cluster().name}-${timeNow()}`;
  /** @returns the path; undefined after showing an error */
  const saveAs = (name: string) => {
    const path = saveMoment(files, directory(), name, tutor.cluster.save(keyFolder()));
    // After an error too: the learner has been told, and must be able to leave this cluster.
    tutor.sandbox.markAsSaved();
    if (typeof path === 'string') return path;
    tutor.say(tutor.text().save.problem(path));
    return undefined;
  };
  /** One Enter in the menu replaces the sandbox's cluster, so a changed cluster is saved first. */
  const replaceCluster = async (openOther: () => Promise<void> | void) => {
    if (!tutor.sandbox.hasUnsavedChanges) return openOther();
    const path = saveAs(proposedName());
    if (path === undefined) return tutor.send({ type: 'overlays.closed' });
    await openOther();
    tutor.say(tutor.text().sandbox.previousKept(momentName(path)));
  };
  const share = () => {
    const path = saveAs(proposedName());
    if (path === undefined) return;
    type('share', true);
    const { shared, sharedInBrowser } = tutor.text().sandbox;
    tutor.say(download ? sharedInBrowser : shared(quotePath(path)));
  };
  const openFile = async (path: string) => {
    const opened = await tryToOpen(await sessionFromText(files.read(path) ?? '', brotli), {
      keyFolder: keyFolder(),
      onShare: (share) =>
        tutor.send({ type: 'loading.progressed', sticky: tutor.text().sandbox.opening(Math.floor(100 * share)) }),
    });
    const { sandbox, save } = tutor.text();
    if (!opened.ok) {
      const aside = path === lastMomentPath(directory()) ? keepLastAside(files, directory(), opened) : undefined;
      return tutor.say(aside ? save.keptAside(aside) : sandbox.unopened(opened));
    }
    const { world, continued, lost } = opened;
    tutor.workspaces.openSandbox(world, true, lost);
    tutor.say(continued ? sandbox.continued(lost, continued.isTooLong) : sandbox.opened(formatTime(world.now, false)));
  };
  const tell = (work: Promise<void>) =>
    tutor.load(
      work.catch((error: unknown) =>
        tutor.say(tutor.text().sandbox.failed(error instanceof Error ? error.message : String(error))),
      ),
    );
  const choose = (choice: MenuChoice) => {
    switch (choice.kind) {
      case 'word':
        return chooseWord(choice.word);
      case 'command':
        return type(choice.line, choice.isWhole);
      case 'cluster':
        return void replaceCluster(() =>
          tutor.workspaces.openSandbox(createWorld(NAMED_CLUSTERS[choice.name], 1), false),
        ).catch((error) => tutor.fail(error));
      case 'website':
        return void tell(replaceCluster(() => tutor.workspaces.openWebsite()));
      case 'open':
        return void tell(replaceCluster(() => openFile(choice.path)));
      case 'demo':
        return void tell(makeDemo());
      case 'save':
        return tutor.send({ type: 'inputLine.opened', kind: 'name', proposal: proposedName() });
      case 'share':
        return share();
    }
  };
  return {
    faults: () => open('faults'),
    sandboxMenu: () => open('sandbox'),
    saveAs(_how: string, typed: string) {
      const path = saveAs(fileName(typed) || proposedName());
      const { saved, savedInBrowser } = tutor.text().sandbox;
      if (path !== undefined) tutor.say(download ? savedInBrowser : saved(path));
    },
    menuChoose() {
      const row = menuRows(tutor.model())[tutor.state.menu.row];
      if (row && !tutor.model().isLoading) choose(row.choice);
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
