/** Commands of the `why` overlay, which explains a problem, and the jump to the moment it began. */

import { nextTurn } from '../../../../platform/next-turn.ts';
import type { WhyAnswer } from '../../../cluster/why-view.ts';
import type { AppChannel } from '../views/view-model.ts';

/** @param nameCause  tells the open lesson that its cause has been revealed */
export function whyCommands(tutor: AppChannel, nameCause: (cause: string) => void) {
  let newest: WhyAnswer | undefined;

  /** Adds each line as it comes, until the overlay is closed or shows another answer. */
  async function show(answer: WhyAnswer): Promise<void> {
    newest = answer;
    for (const line of answer.lines) {
      if (line === undefined) {
        await nextTurn();
        if (newest !== answer || !tutor.state.overlays.includes('why')) return;
        continue;
      }
      if (line.isRoot && !tutor.state.why.lines.some(({ isRoot }) => isRoot)) nameCause(line.text);
      tutor.send({ type: 'why.continued', line });
      tutor.onChange();
    }
    tutor.send({ type: 'why.ended' });
    tutor.onChange();
  }

  return {
    why(key: string) {
      const { cluster, lesson, overlay, policy, state, text } = tutor.model();
      const isOpen = lesson !== undefined && !lesson.isSolved && !policy.isAfterExam;
      if (isOpen && !tutor.confirms('why', text.time.why.answerAhead(key))) return;
      const id = overlay === 'xray' ? cluster.inspect(state.partId)?.id : undefined;
      const marked = id === undefined ? [] : [id, id.split('/')[0] ?? ''];
      const answer = cluster.why(marked, text.why);
      if (isOpen) nameCause('');
      tutor.send({ type: 'overlay.opened', overlay: 'why', name: answer.name });
      show(answer).catch(tutor.onBug);
    },
    toRoot() {
      const { lines, row } = tutor.state.why;
      // A symptom has no time of its own: use the first cause below it that has a time.
      const atUs = lines.slice(row).find((line) => line.atUs !== undefined)?.atUs;
      if (atUs === undefined) return;
      if (atUs < tutor.cluster.clock().earliestUs) return tutor.say(tutor.model().text.time.why.beforeYou);
      tutor.send({ type: 'overlay.closed' });
      tutor.send({ type: 'overlay.opened', overlay: 'timeline' });
      tutor.cluster.history.look(atUs);
    },
  };
}
