/** Map actions: move the selection, zoom into a node, enlarge. */

import type { Session } from '../../tutor/session.ts';
import { nodeOf } from '../map/close-up.ts';
import { type Direction, walk } from '../map/walk.ts';
import { markedPart, pictureOf } from '../parts/map.ts';

export function mapActions(session: Session) {
  const { state } = session;
  return {
    closeUp() {
      const node = nodeOf(session.cluster.cluster(), markedPart(session.scene()));
      if (state.closeUp === '' && !node) return session.say(session.text().map.noNode);
      state.closeUp = state.closeUp === '' ? (node?.name ?? '') : '';
    },
    markLeft: () => markTowards(session, 'left'),
    markRight: () => markTowards(session, 'right'),
    large() {
      state.isLarge = !state.isLarge;
    },
  };
}

export function markTowards(session: Session, direction: Direction): void {
  const scene = session.scene();
  session.state.partId = walk(pictureOf(scene).items, markedPart(scene), direction);
}

/** Selects the next item on the map. */
export function markNext(session: Session, step: number): void {
  const scene = session.scene();
  const { items } = pictureOf(scene);
  const at = items.findIndex(({ id }) => id === markedPart(scene));
  session.state.partId = items[(at + step + items.length) % items.length]?.id ?? '';
}
