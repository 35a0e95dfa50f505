/** Turns the page's clicks, keys and typed text into commands of the tutor. */

import { followClick } from '../../ink/input/click.ts';
import { changeInputLine, clearFilter, findActions } from '../../ink/input/find.ts';
import { pasteTooLong } from '../../ink/input/input.ts';
import { xrayActions } from '../../ink/input/xray.ts';
import type { CommandId } from '../../tutor/commands/commands.ts';
import type { Demo } from '../../tutor/demo/demo.ts';
import { withInputLine } from '../../tutor/find.ts';
import type { PaneTab } from '../../tutor/input/action.ts';
import { hasViewBeside } from '../../tutor/input/key-context.ts';
import { lineLimit } from '../../tutor/shell/shell-pane.ts';
import { beginning } from '../../tutor/state.ts';
import { paneText } from '../../tutor/text/pane.ts';
import type { Tutor } from '../../tutor/tutor.ts';
import { isAtPrompt } from '../../tutor/view-model.ts';
import type { PageAction } from '../frame/controls.ts';
import { bindingsOn, pageKeymap, screenBindings } from '../frame/keys.ts';
import { asksForTrace } from '../frame/pane.ts';
import type { PageModel } from '../frame/parts.ts';
import type { Link } from '../link.ts';
import { send } from './scope.ts';

/** They choose what the audience sees, so the view that the speaker has opened gives way. */
const staging: readonly CommandId[] = ['beatBack', 'beatForward', 'checkpoint', 'parts', 'previousPart', 'stagePane'];

export function createActions(
  tutor: Tutor,
  look: () => PageModel,
  demo: () => Promise<Demo>,
  open: (link: Link) => void,
): (action: PageAction) => void {
  const find = findActions(tutor, look, (click) => act(click), pageKeymap);

  const command = (id: CommandId, how?: string, argument?: string) => {
    if (staging.includes(id)) tutor.send({ type: 'overlay.closeAll' });
    tutor.give(id, how, argument);
  };

  const give = (bindings: typeof pageKeymap, name: string): boolean => {
    const action = bindings.find(({ keys }) => keys.includes(name))?.action;
    if (action === 'tab') xrayActions(tutor, look).tab(name);
    else if (action === 'palette') find.palette();
    else if (action) command(action, name);
    return action !== undefined;
  };

  const press = (name: string): unknown => {
    const model = look();
    const shell = isAtPrompt(model) ? tutor.shell : undefined;
    if (shell?.isSearching && shell.press(name, '')) return;
    const isBlank = !shell?.terminal.editor.line;
    if (name === 'esc' && isBlank && hasViewBeside(model)) return close();
    if (name === 'enter' && !isBlank) showPresent();
    return give(screenBindings(model), name) || shell?.press(name, '');
  };

  /** A command runs now, so the view beside it leaves the past. */
  const showPresent = () => {
    tutor.cluster.history.look(undefined);
    if (look().overlay === 'trace') tutor.move({ trace: undefined });
  };

  const selectTab = (tab: PaneTab) => {
    // Only the timeline shows the past, and `why` would explain it.
    tutor.cluster.history.look(undefined);
    // The X-ray returns to its last subject.
    if (tab === 'xray' && tutor.state.partId !== '') return tutor.send({ type: 'overlay.open', overlay: 'xray' });
    if (tab !== 'scene') return tutor.give(tab, `“${paneText[tutor.state.language].tabs[tab]}”`);
    const wasOnMap = look().overlay === 'map';
    tutor.move({ closeUp: '' });
    tutor.send({ type: 'overlay.closeAll' });
    if (asksForTrace(look()) && !wasOnMap) tutor.give('map');
  };

  const edit = (text: string, change: () => void) =>
    text.length > lineLimit ? tutor.say(pasteTooLong(text.length, tutor.text())) : change();

  let lastClicked = '';
  /** Neither a presenter's stray click nor a second tap on a command that has not ended runs anything. */
  const run = (line: string) => {
    const isRepeated = line === lastClicked && tutor.shell?.terminal.isBusy;
    lastClicked = line;
    if (isRepeated || !isAtPrompt(look())) return;
    showPresent();
    tutor.shell?.submit(line);
  };

  /** Closes what is on top, with its filter. */
  const close = () => {
    const { overlay, state, window } = look();
    find.cancelFind();
    if (state.find.asking && state.find.asking.kind !== 'filter') return;
    clearFilter(tutor);
    tutor.give(overlay === 'menu' && !window ? 'menuBack' : 'close');
  };

  const act = (action: PageAction): unknown => {
    const { shell, state } = tutor;
    if (state.message !== '') tutor.send({ type: 'say', message: '' });
    if (action.kind === 'field')
      return changeInputLine(tutor, withInputLine(state.find, state.find.asking?.kind ?? 'filter', action.text).asking);
    if (action.kind === 'submit') return find.runMarked();
    if (action.kind === 'close') return close();
    if (state.find.asking?.kind === 'palette') tutor.send({ type: 'window.close' });
    if (state.find.asking) tutor.move({ find: { ...state.find, asking: undefined } });
    switch (action.kind) {
      case 'key':
        return press(action.name);
      case 'command':
        return command(action.command, action.how, action.argument);
      case 'viewKey':
        return give(bindingsOn(look()), action.name);
      case 'paneTab':
        return selectTab(action.tab);
      case 'type':
        return edit(action.text, () =>
          action.text.includes('\n') ? shell?.paste(action.text) : shell?.press('', action.text),
        );
      case 'setLine':
        return edit(action.line, () => shell?.suggest(action.line, action.cursor));
      case 'enter':
        return tutor.send({ type: 'enter' });
      case 'open':
        return open(action.link);
      case 'flip':
        return demo()
          .then((opened) => opened.flip(action.id))
          .then(tutor.view.onChange);
      case 'deletePod':
        return demo()
          .then((opened) => opened.deletePod())
          .then(tutor.view.onChange);
      case 'closeUp':
        tutor.give('map');
        return tutor.move({ closeUp: action.id });
      case 'tab':
        return tutor.move({ xray: { ...state.xray, tab: action.tab, reading: beginning } });
      case 'newest':
        return tutor.move({ trace: undefined });
      case 'lookAt':
        return tutor.cluster.history.look(Math.max(action.atUs, tutor.cluster.clock().earliestUs));
      case 'menuRow':
        tutor.move({ menu: { ...state.menu, row: action.index } });
        return tutor.give('menuChoose');
      case 'whyRow':
        tutor.move({ why: { ...state.why, row: action.index } });
        return tutor.give('toRoot');
      case 'examPage':
        return tutor.exam.turnTo(action.index);
      case 'guess':
        return look().follower?.vote(action.option);
      case 'watch':
        return look().follower?.watch(action.isWatching);
      case 'endTalk':
        return endTalk(tutor);
      case 'line':
        return run(action.line);
      default:
        return followClick(tutor, action);
    }
  };
  return act;
}

/** The next talk then begins at its first beat. */
async function endTalk({ options: { platform, talk }, state }: Tutor): Promise<void> {
  const { forgetTalk } = await import('../../tutor/present/saved-talk.ts');
  if (talk) forgetTalk(platform.files, talk.directory);
  send({ type: 'reopen', link: { view: 'lessons', lang: state.language } });
}
