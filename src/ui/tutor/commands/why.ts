/** Commands of the `why` overlay, which explains a problem, and the jump to the moment it began. */

import type { Tutor } from '../tutor.ts';

export function whyCommands(tutor: Tutor) {
  return {
    why(key: string) {
      const { cluster, lesson, overlay, state, text } = tutor.model();
      const isOpen = lesson !== undefined && !lesson.isSolved;
      if (isOpen && !tutor.confirms('why', text.time.why.answerAhead(key))) return;
      const id = overlay === 'xray' ? cluster.inspect(state.partId)?.id : undefined;
      const marked = id === undefined ? [] : [id, id.split('/')[0] ?? ''];
      const found = marked.map((name) => ({ name, lines: cluster.why(name, text.why) }));
      const best = found.find(({ lines }) => lines.some(({ isRoot }) => isRoot)) ?? {
        name: '',
        lines: cluster.why(undefined, text.why),
      };
      if (isOpen) tutor.run?.nameCause(best.lines.find(({ isRoot }) => isRoot)?.text ?? '');
      tutor.send({ type: 'overlay.opened', overlay: 'why', name: best.name, lines: best.lines });
    },
    toRoot() {
      const { lines, row } = tutor.state.why;
      // A symptom has no time of its own: use the first cause below it that has one.
      const atUs = lines.slice(row).find((line) => line.atUs !== undefined)?.atUs;
      if (atUs === undefined) return;
      if (atUs < tutor.cluster.clock().earliestUs) return tutor.say(tutor.text().time.why.beforeYou);
      tutor.send({ type: 'overlay.closed' });
      tutor.send({ type: 'overlay.opened', overlay: 'timeline' });
      tutor.cluster.history.look(atUs);
    },
  };
}
