/** The shell of the laptop. */

import { isShellListening, placeOf, type Scene } from '../../tutor/scene.ts';
import { useScene } from '../hooks/use-scene.ts';
import { shownKey } from '../input/keymap.ts';
import { inside, type PaneFrame } from '../parts/pane.ts';
import { composeTerminal, type Keyboard } from '../parts/terminal.ts';
import { Pane } from './pane.tsx';

export function TerminalPane(frame: PaneFrame) {
  const scene = useScene();
  const { state, text, theme } = scene;
  const { terminal, find } = state;
  const room = inside(frame.width, frame.height);
  const { shell } = find.filters;
  const lines = composeTerminal(terminal, keyboardOf(scene), room.width, room.height, theme, text, shell);
  // Drawing the lines finds out whether some are cut.
  const remark = terminal.scrollback.cutCells > 0 ? shownKey('sideways', 'shell') : '';
  return <Pane {...frame} remark={remark} lines={lines} />;
}

function keyboardOf(scene: Scene): Keyboard {
  const place = placeOf(scene);
  return isShellListening(place) ? 'shell' : place === 'presented' ? 'presenter' : 'tutor';
}
