/** The effects of a project's words. A try runs beside the prompt, so the learner can type meanwhile. */

import type { Channel } from '../../core/channel.ts';
import { nameOf } from '../../core/tutor-words.ts';
import { printCommand } from '../../prompt/shell/scrollback.ts';
import type { ShellPane } from '../../prompt/shell/shell-pane.ts';
import type { ProjectControls } from './project-view.ts';
import { projectWords } from './words.ts';

type Typed = 'exit' | 'look' | 'output' | 'solution' | 'try' | 'useSolution';
type ProjectCommand = 'compareWithSolution' | 'endLook' | 'look' | 'output' | 'stopTry' | 'try' | 'useSolution';

interface Parts {
  readonly project: () => ProjectControls | undefined;
  readonly shell: () => ShellPane | undefined;
  /** The medium only appends lines, as for a screen reader, and has no picture. */
  readonly isPlain: boolean;
}

export function projectCommands(tutor: Channel, parts: Parts): Record<ProjectCommand, () => void> {
  /** The cluster may have changed too, and with it the prompt. */
  const show = () => {
    parts.shell()?.showPrompt();
    tutor.send({ type: 'frame.requested' });
    tutor.onChange();
  };
  /** The answer may be long, so the typed word is printed above it, like a command. */
  const obey = (word: Typed, action: (project: ProjectControls, line: string) => Promise<void> | void) => () => {
    const [project, shell] = [parts.project(), parts.shell()];
    if (!project || !shell) return;
    const { isBusy, prompt, scrollback } = shell.terminal;
    const line = word === 'exit' ? word : nameOf(word, tutor.state.language);
    // A screen reader has just heard the line.
    if (!isBusy && !parts.isPlain) printCommand(scrollback, `${prompt}${line}`);
    tutor.cluster.slowly?.stop();
    Promise.resolve(action(project, line)).then(show, (error) => tutor.fail(error));
    shell.showPrompt();
  };
  /** A command that was given to the old cluster must not go on unseen. */
  const beforeOtherCluster = () => parts.shell()?.interrupt();
  const startTry = obey('try', (project) => {
    if (project.isLooking) beforeOtherCluster();
    const picture = { speed: tutor.cluster.clock().speed, redraw: tutor.onChange };
    return project.try({ onNews: show, picture: parts.isPlain ? undefined : picture });
  });
  return {
    try: () => (parts.project()?.isTrying ? tutor.say(projectWords[tutor.state.language].isTrying) : startTry()),
    stopTry: () => void parts.project()?.stopTry(),
    look: obey('look', (project) => {
      beforeOtherCluster();
      project.look();
    }),
    endLook: obey('exit', (project) => {
      beforeOtherCluster();
      return project.endLook();
    }),
    output: obey('output', (project) => project.showOutput()),
    compareWithSolution: obey('solution', (project) => project.showSolution()),
    useSolution: obey('useSolution', (project, line) => {
      tutor.cluster.history.typed(line);
      return project.takeSolution(line);
    }),
  };
}
