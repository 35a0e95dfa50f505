/** The tutor's items in the page's menu. */
import type { Session } from '../../tutor/session.ts';
import { pageText } from '../../tutor/text/page.ts';
import { type WordCommand, wordsOn } from '../../tutor/words.ts';
import type { Button } from './frame.ts';
import { capitalized, commandButton, type PageScene, wordButton } from './parts.ts';

export type Tool = Button;

/** The header has the first two where there is room. */
const inMenu: readonly WordCommand[] = [
  'map',
  'timeline',
  'xray',
  'trace',
  'faults',
  'sandboxMenu',
  'goal',
  'undo',
  'next',
  'solution',
  'restart',
  'pause',
  'zoom',
  'word',
];

export function toolsOf({ options }: Session, scene: PageScene): Tool[] {
  const { allLessons, lesson, screen, state, text } = scene;
  const { keys } = text;
  const words = pageText[state.language];
  const available = wordsOn(screen).map(({ command }) => command);
  const tools = inMenu.filter((command) => available.includes(command)).map((command) => wordButton(command, scene));
  if (screen === 'talk')
    tools.unshift(
      commandButton('stagePane', keys.stagePane, '4'),
      commandButton('checkpoint', keys.checkpoint),
      commandButton('invite', keys.invite),
    );
  if (available.length === 0) tools.push(wordButton('word', scene));
  if (screen !== 'exam') tools.push({ label: capitalized(keys.search), action: { kind: 'key', name: 'f3' } });
  tools.push(wordButton('help', scene));
  if (options.talk) tools.push({ label: words.endTalk, action: { kind: 'endTalk' } });
  else if (!options.isOnlyLesson && allLessons.some(({ id }) => id === lesson?.id))
    tools.push({ label: words.present, action: { kind: 'open', link: { present: lesson?.id, lang: state.language } } });
  return tools;
}
