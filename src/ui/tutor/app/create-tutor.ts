/** Puts the tutor together with the commands of all modes, and gives each of them the parts that it uses. */

import { folderOf } from '../../../platform/path.ts';
import type { Commands } from '../core/channel.ts';
import { examCommands } from '../modes/exam/commands.ts';
import { homeCommands } from '../modes/home/commands.ts';
import { skillCommands } from '../modes/home/skills/commands.ts';
import { lessonCommands } from '../modes/lesson/commands.ts';
import { projectCommands } from '../modes/project/commands.ts';
import { menuCommands } from '../modes/sandbox/commands.ts';
import { interruptTalk, leaveTalk, talkCommands } from '../modes/talk/commands.ts';
import { pagerCommands } from '../prompt/paging.ts';
import { startChosenTalk } from './chosen-talk.ts';
import { attachCommands } from './commands/attach.ts';
import { clockCommands } from './commands/clock.ts';
import { editorCommands } from './commands/editor.ts';
import { workCommands } from './commands/lesson.ts';
import { quitCommands } from './commands/quit.ts';
import { timelineCommands } from './commands/timeline.ts';
import { viewCommands } from './commands/views.ts';
import { whyCommands } from './commands/why.ts';
import type { TutorOptions } from './options.ts';
import type { DecidedCommand } from './statechart/decide.ts';
import { Tutor } from './tutor.ts';
import type { ViewPort } from './views/view-port.ts';

export function createTutor(options: TutorOptions, view: ViewPort): Tutor {
  return new Tutor(options, view, createCommands);
}

/** @returns the effects that the statechart emits: they read or change the cluster, the lesson, the shell or files */
export function createCommands(tutor: Tutor): Omit<Commands, Exclude<DecidedCommand, 'takeCommand'>> {
  const { exam, longOutput, lessonList, options, sandbox, view, website, workspaces } = tutor;
  const shell = () => tutor.shell;
  const run = () => tutor.run;
  const project = () => tutor.project;
  const talk = () => tutor.talk;
  const inLesson = lessonCommands(tutor, {
    run,
    shell,
    reply: (note) => tutor.announcer.reply(note),
  });
  return {
    ...attachCommands(tutor, longOutput, folderOf(options.progressPath), () => tutor.project?.noteAttach()),
    ...clockCommands(tutor, () => tutor.run?.goToGoal()),
    ...editorCommands(tutor, {
      options: () => tutor.options,
      sandbox,
      run,
      hasEditor: view.hasEditor === true,
      talk,
      coach: () => tutor.coach,
    }),
    ...examCommands(tutor, exam, options.exams, workspaces),
    ...homeCommands(tutor, {
      workspaces,
      website,
      nextIncident: (level) => tutor.options.lessons.nextIncident(level),
      present: (id, minutes) => void startChosenTalk(tutor, id, minutes).catch((error) => tutor.fail(error)),
    }),
    ...inLesson,
    ...workCommands(tutor, {
      longOutput,
      lessonList,
      project,
      shell,
      workspaces,
      coach: () => tutor.coach,
      nextStep: inLesson.nextStep,
    }),
    ...menuCommands(tutor, options, {
      sandbox,
      shell,
      isInLesson: () => tutor.run !== undefined,
      enterSandbox: () => workspaces.enterNewSandbox(),
      speaker: () =>
        tutor.talk && {
          interrupt: () => interruptTalk(tutor.talk),
          openShell: () => tutor.talk?.send({ type: 'shell.opened' }),
        },
    }),
    ...pagerCommands(tutor, shell),
    ...talkCommands(tutor, talk),
    leaveTalk: () => leaveTalk(tutor, workspaces, tutor.chosenTalk && tutor.talk),
    ...projectCommands(tutor, { project, shell, isPlain: view.echo !== undefined }),
    ...quitCommands(tutor, () => tutor.options, exam, sandbox),
    ...skillCommands(tutor, workspaces, () => tutor.shell !== undefined),
    ...tutor.replays.commands,
    ...timelineCommands(tutor, () => tutor.shell?.interrupt()),
    ...viewCommands(tutor, {
      longOutput,
      component: () => tutor.run?.component(),
      meaningOf: (term) => tutor.coach?.meaningOf(term),
    }),
    ...whyCommands(tutor, (cause) => tutor.run?.nameCause(cause)),
  };
}
