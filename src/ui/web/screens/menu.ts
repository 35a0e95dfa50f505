/** The tutor's items in the page's menu. */

import { paneWords } from '../../pictures/xray/pane-words.ts';
import type { TutorOptions } from '../../tutor/app/options.ts';
import { type WordCommand, wordsOf } from '../../tutor/core/tutor-words.ts';
import { capitalized } from '../../words/capitalized.ts';
import type { Button, MenuGroup, Tool } from '../frame/controls.ts';
import { pageWords } from '../words/page-words.ts';
import { commandButton, type PageModel, wordButton } from './parts.ts';

const inMenu: readonly (readonly [MenuGroup, readonly WordCommand[]])[] = [
  ['task', ['try', 'look', 'goal', 'undo', 'next', 'solution']],
  ['cluster', ['map', 'timeline', 'xray', 'trace', 'slowly', 'pause', 'faults', 'sandboxMenu']],
  ['more', ['zoom', 'restart']],
];

export function toolsOf(model: PageModel, options: TutorOptions): Tool[] {
  const { allLessons, lesson, policy, state, text } = model;
  const { keys } = text;
  const words = pageWords[state.language];
  const tools: Tool[] = [];
  const add = (group: MenuGroup, name: string, button: Button) => tools.push({ ...button, group, name });
  const available = wordsOf(policy).map(({ command }) => command);
  for (const [group, commands] of inMenu)
    for (const command of commands.filter((each) => available.includes(each)))
      add(policy.texts === 'sandbox' && group === 'task' ? 'cluster' : group, command, wordButton(command, model));
  if (policy.hasScene && !policy.isScripted && available.includes('xray'))
    add('cluster', 'help', { label: paneWords[state.language].tabs.why, action: { kind: 'paneTab', tab: 'why' } });
  if (policy.isScripted) {
    add('task', 'map', commandButton('bigScreenPane', keys.bigScreenPane, '4'));
    add('task', 'next', commandButton('checkpoint', keys.checkpoint));
    add('task', 'invite', commandButton('invite', keys.invite));
  }
  if (policy.grading === 'atEnd') {
    add('task', 'goal', flagButton(model));
    add('task', 'end', examEndButton(model));
  }
  if (policy.canNavigate) {
    add('site', 'search', { label: capitalized(keys.search), action: { kind: 'key', name: 'f3' } });
    if (!options.talk && !options.isOnlyLesson)
      add('site', 'skills', {
        label: text.skills.title,
        action: { kind: 'open', link: { view: 'skills', lang: state.language } },
      });
    add('site', 'word', wordButton('word', model));
  }
  add('site', 'help', wordButton('help', model));
  if (options.talk) add('task', 'end', { label: words.endTalk, action: { kind: 'endTalk' } });
  else if (!options.isOnlyLesson && allLessons.some(({ id }) => id === lesson?.id)) {
    const link = { present: lesson?.id, lang: state.language };
    add('more', 'present', { label: words.present, action: { kind: 'open', link } });
  }
  return tools;
}

export function flagButton({ exam, state, text }: PageModel): Button {
  return commandButton('examFlag', exam?.tasks[state.exam.page]?.isFlagged ? text.exam.unflag : text.keys.examFlag);
}

/** Pressing it again does not confirm, so the tutor's question does not name it. */
export function examEndButton({ text }: PageModel): Button {
  return commandButton('examEnd', text.keys.examEnd, '');
}
