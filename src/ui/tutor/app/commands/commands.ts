/** The effects that the machine emits: they read or change the cluster, the lesson, the shell or files. Each file beside this one has those of one subject. */

import { folderOf } from '../../../../platform/path.ts';
import type { Commands } from '../../core/channel.ts';
import { examCommands } from '../../modes/exam/commands.ts';
import { homeCommands } from '../../modes/home/commands.ts';
import { skillCommands } from '../../modes/home/skills/commands.ts';
import { projectCommands } from '../../modes/project/commands.ts';
import { menuCommands } from '../../modes/sandbox/commands.ts';
import { interruptTalk, leaveTalk, talkCommands } from '../../modes/talk/commands.ts';
import { pagerCommands } from '../../prompt/paging.ts';
import type { DecidedCommand } from '../statechart/decide.ts';
import type { Tutor } from '../tutor.ts';
import { attachCommands } from './attach.ts';
import { clockCommands } from './clock.ts';
import { editorCommands } from './editor.ts';
import { workCommands } from './lesson.ts';
import { quitCommands } from './quit.ts';
import { slowlyCommands } from './slowly.ts';
import { timelineCommands } from './timeline.ts';
import { viewCommands } from './views.ts';
import { whyCommands } from './why.ts';

export function createCommands(tutor: Tutor): Omit<Commands, Exclude<DecidedCommand, 'takeCommand'>> {
  return {
    ...attachCommands(tutor, tutor.folding, folderOf(tutor.options.progressPath), () => tutor.project?.noteAttach()),
    ...clockCommands(tutor, () => tutor.run?.goToGoal()),
    ...editorCommands(tutor),
    ...examCommands(tutor, tutor.exam, tutor.options.exams, tutor.workspaces),
    ...homeCommands(tutor, {
      workspaces: tutor.workspaces,
      website: tutor.website,
      nextIncident: (level) => tutor.options.lessons.nextIncident(level),
      present: (id, minutes) => tutor.present(id, minutes),
    }),
    ...workCommands(tutor),
    ...menuCommands(tutor, tutor.options, {
      sandbox: tutor.sandbox,
      shell: () => tutor.shell,
      isInLesson: () => tutor.run !== undefined,
      enterSandbox: () => tutor.workspaces.enterNewSandbox(),
      speaker: () =>
        tutor.talk && {
          interrupt: () => interruptTalk(tutor.talk),
          openShell: () => tutor.talk?.send({ type: 'shell.opened' }),
        },
    }),
    ...pagerCommands(tutor, () => tutor.shell),
    ...talkCommands(tutor, () => tutor.talk),
    leaveTalk: () => leaveTalk(tutor, tutor.workspaces, tutor.chosenTalk && tutor.talk),
    ...projectCommands(tutor, {
      project: () => tutor.project,
      shell: () => tutor.shell,
      isPlain: tutor.view.echo !== undefined,
    }),
    ...quitCommands(tutor),
    ...skillCommands(tutor, tutor.workspaces, () => tutor.shell !== undefined),
    ...slowlyCommands(tutor),
    ...timelineCommands(tutor, () => tutor.shell?.interrupt()),
    ...viewCommands(tutor, {
      folding: tutor.folding,
      component: () => tutor.run?.component(),
      meaningOf: (term) => tutor.coach?.meaningOf(term),
    }),
    ...whyCommands(tutor, (cause) => tutor.run?.nameCause(cause)),
  };
}
