/** Commands of the sandbox menus: inject a fault; save, share and reopen a cluster; write a demo. */

import { fileNameOf, quotePath } from '../../../../platform/path.ts';
import { keyFolderBeside } from '../../../../shell/laptop/sessions/exact-state.ts';
import { sessionFromText } from '../../../../shell/laptop/sessions/session-text.ts';
import { tryToOpen } from '../../../../shell/laptop/sessions/try-session.ts';
import { createWorld, NAMED_CLUSTERS, type World } from '../../../../sim/cluster/world.ts';
import { formatTime } from '../../../words/format-time.ts';
import type { Channel } from '../../core/channel.ts';
import type { EventOf } from '../../core/common-events.ts';
import type { MenuKind } from '../../core/screens.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import type { PromptEvents } from '../../prompt/prompt-state.ts';
import type { ShellPane } from '../../prompt/shell/shell-pane.ts';
import {
  fileName,
  momentName,
  outputPath,
  sandboxDirectory,
  saveDemo,
  saveMoment,
} from '../../saving/clusters/sandbox-files.ts';
import { readOwnSandbox, startOfSaved } from '../../saving/clusters/saved-sandbox.ts';
import { saveWords } from '../../saving/save-words.ts';
import { visitFromLaptop, websiteLesson } from '../website/website-world.ts';
import { clusterNames, type MenuChoice, type MenuEvents, type MenuModel, menuRows } from './menu.ts';
import type { Sandbox, SandboxOptions } from './sandbox.ts';
import { aboutSavedStart, sandboxWords } from './words.ts';

interface MenuParts {
  readonly sandbox: Sandbox;
  readonly shell: () => ShellPane | undefined;
  readonly isInLesson: () => boolean;
  /** Gives the user a new prompt in the sandbox, after its cluster was replaced. */
  readonly enterSandbox: () => void;
  /** Undefined unless a talk is given. `interrupt` returns false while the speaker may not type. */
  readonly speaker: () => { interrupt(): boolean; openShell(): void } | undefined;
}

export function menuCommands(
  tutor: Channel<MenuModel, EventOf<MenuEvents & PromptEvents>>,
  { platform, progressPath }: Pick<SandboxOptions, 'platform' | 'progressPath'>,
  { enterSandbox, isInLesson, sandbox, shell, speaker }: MenuParts,
) {
  const { brotli, download, files, sharedFolder } = platform;
  const directory = sandboxDirectory(progressPath);
  const keyFolder = () => keyFolderBeside(files, progressPath);
  const words = () => sandboxWords[tutor.state.language];
  const aboutSaving = () => saveWords[tutor.state.language];

  const open = (kind: MenuKind) => {
    if (isInLesson()) {
      if (kind !== 'faults' || !speaker()) return tutor.say(words().onlyThere);
      // The speaker may inject a fault to answer a question; the talk then continues where it was.
      if (!speaker()?.interrupt()) return;
    }
    tutor.send({ type: 'overlay.opened', overlay: 'menu', kind });
  };
  /** Types the command into the shell, so that the learner sees how to do it by hand. */
  const type = (line: string, isWhole: boolean) => {
    tutor.send({ type: 'overlays.closed' });
    if (!shell()) tutor.begin(undefined);
    speaker()?.openShell();
    shell()?.[isWhole ? 'submit' : 'suggest'](line);
  };
  const chooseWord = (word: string) => {
    const path = [...tutor.state.menu.path, word];
    const next = tutor.cluster.faults.next(path);
    const line = `fault inject ${path.join(' ')}`;
    if (next.asks === '') return type(line, true);
    if (next.words.length === 0) return type(`${line} `, false);
    tutor.send({ type: 'menu.navigated', path });
  };
  const timeNow = () => formatTime(tutor.cluster.clock().atUs, false).replaceAll(':', '-');
  const makeDemo = async () => {
    const { writeDemo } = await import('../../../../lessons/demo/record/write-demo.ts');
    const recording = tutor.cluster.recording?.();
    const start = sandbox.isWebsite ? { world: websiteLesson.world, script: visitFromLaptop } : undefined;
    const demo = recording && writeDemo(recording, words().inDemo, start);
    // The message stays among the shell's lines, where its command can be copied.
    tutor.send({ type: 'overlays.closed' });
    if (!demo) return tutor.say(words().noCommands);
    const { gaps, markdown } = demo;
    if (download) {
      const name = `${words().demoName}.md`;
      download(name, markdown);
      return tutor.say([...gaps, words().demoDownloaded(name)].join(' '));
    }
    const path = saveDemo(files, sharedFolder?.path ?? '.', words().demoName, markdown);
    tutor.say(
      typeof path === 'string' ? [...gaps, words().demoSaved(quotePath(path))].join(' ') : aboutSaving().problem(path),
    );
  };
  const proposedName = () => `${tutor.cluster.name}-${timeNow()}`;
  const saveAs = async (name: string) => {
    const path = saveMoment(files, directory, name, tutor.cluster.save(keyFolder()));
    if (typeof path !== 'string') return tutor.say(`${aboutSaving().problem(path)} ${words().unsaved}`);
    if (!download) return tutor.say(words().saved(path));
    if (await files.flush?.()) return tutor.say(words().savedInBrowser);
    download(fileNameOf(path), files.read(path) ?? '');
    files.remove(path);
    tutor.say(words().downloaded(fileNameOf(path)));
  };
  /** The cluster that could not be saved when the learner last chose another one. */
  let unsaved: ClusterProvider | undefined;
  /** One Enter in the menu replaces the sandbox's cluster, so a changed cluster is saved first. */
  const replaceCluster = async (openOther: () => Promise<void> | void) => {
    const problem = sandbox.keep();
    const { cluster, isChanged, place } = sandbox;
    if (problem && unsaved !== cluster) {
      unsaved = cluster;
      sandbox.takeNotices();
      tutor.send({ type: 'overlays.closed' });
      return tutor.say([aboutSaving().problem(problem), words().unsaved, words().unsavedBeforeReplacing].join(' '));
    }
    await openOther();
    if (isChanged && !problem && place.path !== undefined && place.path !== sandbox.place.path)
      tutor.say(words().previousKept(momentName(place.path)));
  };
  const share = () => {
    type('share', true);
    const { shared, sharedInBrowser } = words();
    tutor.say(download ? sharedInBrowser : shared);
  };
  const openFile = async (path: string) => {
    const own = readOwnSandbox(files, directory, path);
    const opened = await tryToOpen(await sessionFromText(own?.text ?? files.read(path) ?? '', brotli), {
      keyFolder: keyFolder(),
      onShare: (share) => tutor.send({ type: 'loading.progressed', sticky: words().opening(Math.floor(100 * share)) }),
    });
    if (!opened.ok) return tutor.say(words().unopened(opened));
    const start = await startOfSaved(platform, opened, path, own);
    sandbox.replaceCluster(start);
    enterSandbox();
    tutor.say(aboutSavedStart(start, tutor.state.language));
  };
  const deleteFile = (path: string) => {
    files.remove(path);
    files.remove(outputPath(progressPath, momentName(path)));
    tutor.send({ type: 'menu.navigated', path: [] });
    tutor.say(files.stat(path) ? words().notDeleted(path) : words().deleted(momentName(path)));
  };
  const tell = (work: Promise<void>) =>
    tutor.load(
      work.catch((error: unknown) => tutor.say(words().failed(error instanceof Error ? error.message : String(error)))),
    );
  const choose = (choice: MenuChoice) => {
    switch (choice.kind) {
      case 'word':
        return chooseWord(choice.word);
      case 'command':
        return type(choice.line, choice.isWhole);
      case 'cluster':
        return void replaceCluster(() => {
          sandbox.replaceCluster({ world: worldOfMenu(choice.name), folder: sharedFolder }, choice.name);
          enterSandbox();
        }).catch((error) => tutor.fail(error));
      case 'website':
        return void tell(replaceCluster(() => enterWebsite(tutor, sandbox, enterSandbox)));
      case 'open':
        return void tell(replaceCluster(() => openFile(choice.path)));
      case 'page':
        return tutor.send({ type: 'menu.navigated', path: choice.path });
      case 'delete':
        return deleteFile(choice.path);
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
    saveAs: (_how: string, typed: string) =>
      void saveAs(fileName(typed) || proposedName()).catch((error) => tutor.fail(error)),
    menuChoose() {
      const row = menuRows(tutor.model())[tutor.state.menu.row];
      if (row && !tutor.model().isLoading) choose(row.choice);
    },
  };
}

/** @returns undefined unless the menu offers a new cluster of this name */
export function worldOfMenu(name: string | undefined): World | undefined {
  const known = clusterNames.find((each) => each === name);
  return known && createWorld(NAMED_CLUSTERS[known], 1);
}

/** Replaces the sandbox's cluster with a new copy of the first screen's website, and opens the sandbox. */
export async function enterWebsite(tutor: Channel, sandbox: Sandbox, enterSandbox: () => void): Promise<void> {
  await sandbox.replaceByWebsite();
  enterSandbox();
  tutor.say(sandboxWords[tutor.state.language].invitation);
}
