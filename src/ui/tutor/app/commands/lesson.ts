/** The effects on a lesson that also need the workspaces, the list or the project: what opens next, and `undo`. */

import { fileList } from '../../../../shell/laptop/text/name-list.ts';
import { GONE } from '../../../../sim/cluster/observe/milestones.ts';
import type { DifferenceView, UndoneCommand } from '../../../cluster/time/history-view.ts';
import { clip } from '../../../words/line.ts';
import { offerAgainFrom } from '../../modes/lesson/commands.ts';
import type { Coach } from '../../modes/lesson/notes/coach.ts';
import type { ProjectControls } from '../../modes/project/project-view.ts';
import { projectWords } from '../../modes/project/words.ts';
import type { LessonList } from '../../modes/workspaces/lesson-list.ts';
import type { Workspaces } from '../../modes/workspaces/workspaces.ts';
import { firstLineOf } from '../../prompt/shell/long-commands.ts';
import type { LongOutput } from '../../prompt/shell/long-output.ts';
import type { ShellPane } from '../../prompt/shell/shell-pane.ts';
import type { Text } from '../text/text.ts';
import type { AppChannel } from '../views/view-model.ts';

/** Enough of a command to recognise it. */
const longestQuote = 60;

interface WorkParts {
  readonly workspaces: Workspaces;
  readonly lessonList: LessonList;
  readonly longOutput: LongOutput;
  readonly shell: () => ShellPane | undefined;
  readonly project: () => ProjectControls | undefined;
  readonly coach: () => Coach | undefined;
  readonly nextStep: () => void;
}

export function workCommands(tutor: AppChannel, parts: WorkParts) {
  const { longOutput, lessonList, nextStep, shell, workspaces } = parts;
  const open = (next: { readonly id: string } | undefined) => (next ? tutor.begin(next.id) : workspaces.leave());

  return {
    tell: (_how: string, markdown: string) => longOutput.reply({ tone: 'info', markdown, isNotice: true }),
    /** Replaces the note before it, so that asking again does not push the output away. */
    tellPause(_how: string, markdown: string) {
      shell()?.takeBack('pause');
      shell()?.tell({ key: 'pause', tone: 'info', markdown, isNotice: true });
    },
    /** After a stage, the route may lead back to the lessons. */
    goOn: () => (tutor.model().following ? open(tutor.model().following) : nextStep()),
    nextLesson: () => open(tutor.model().following),
    /** Passes by the stage of a project that the end of the lesson offers. */
    skipToLesson: () => open(tutor.state.lesson && lessonList.after(tutor.state.lesson, tutor.state)),
    openLesson: (_how: string, id: string) => tutor.begin(id),
    /** Opens the choice with this number, at the end of a page of text. */
    takeChoice(_how: string, number: string) {
      const { text, textPage } = tutor.model();
      const options = textPage?.choices?.options ?? [];
      const choice = options[Number(number) - 1];
      if (choice) open(choice);
      else tutor.say(options.length > 0 ? text.lesson.chooseFrom(options.length) : text.lesson.noQuestion);
    },
    restartLesson: () => workspaces.restart(),
    undo() {
      const project = parts.project();
      shell()?.interrupt();
      if (workspaces.open?.run?.timeline.bringBackExperiment()) return;
      project?.keep();
      const command = tutor.cluster.undo('asBefore', !project);
      if (!command) return tutor.say(tutor.model().text.learning.nothingToUndo);
      // A late remark would be about a cluster that no longer exists.
      parts.coach()?.watchers.dropWork();
      offerAgainFrom(command.line, tutor);
      const { text } = tutor.model();
      if (!project) return tutor.say(describeUndone(command, text));
      const changes = command.changes.filter(({ kind, subject }) => kind !== 'file' || !subject.includes('laptop'));
      tutor.say(describeUndone({ ...command, changes }, text));
      project.undoFiles().then(
        () => tutor.onChange(),
        (error) => tutor.fail(error),
      );
    },
  };
}

/** @returns the undone command and its most important reverted change, if that is short */
function describeUndone({ line, changes, kept }: UndoneCommand, text: Text): string {
  const { language, learning } = text;
  const pathsOf = (isCopy: boolean) => kept.flatMap((each) => (each.isCopy === isCopy ? each.path : []));
  const [copies, staying] = [pathsOf(true), pathsOf(false)];
  if (staying.length > 0 && copies.length === 0 && changes.length === 0)
    return learning.onlyNewFiles(fileList(staying, language));
  const undone = learning.undone(clip(firstLineOf(line), longestQuote));
  if (copies.length > 0) return `${undone} · ${projectWords[language].undoneCopies(fileList(copies, language))}`;
  const change = changes.slice(0, 1).map(describeChange).join();
  return `${undone}${change === '' || change.length > longestQuote ? '' : ` (${change})`}`;
}

/** @returns for example `deployment default/web replicas 0 → 3`, or `namespace bakery −door` for a label that is gone */
function describeChange({ subject, change, fields }: DifferenceView): string {
  const [field] = fields;
  const sign = { added: '+', removed: '−', changed: '' }[change];
  if (!field || sign) return `${sign}${subject}`;
  const { after, before, path } = field;
  // The last name in the path is the one that the learner has typed.
  const name = path.split(/[./]/).findLast((part) => !/^\d+$/.test(part));
  if (before === GONE || after === GONE) return `${subject} ${after === GONE ? '−' : '+'}${name}`;
  return [subject, name, `${before} → ${after}`].filter(Boolean).join(' ');
}
