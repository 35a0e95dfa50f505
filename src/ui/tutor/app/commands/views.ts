/** Opens the views that first look something up: the trace, the X-ray and the glossary. Filters and copies what a view shows. */

import { partsInOrder } from '../../../cluster/cluster-map.ts';
import { memoryLink } from '../../../pictures/xray/machine.ts';
import { isAtPrompt } from '../../core/common-state.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import { lastChange } from '../../live-cluster/trace-scroll.ts';
import { findTerms } from '../../prompt/glossary-search.ts';
import type { LongOutput } from '../../prompt/shell/long-output.ts';
import { filterTarget } from '../views/filtered-model.ts';
import type { AppChannel } from '../views/view-model.ts';

interface Lookups {
  readonly longOutput: LongOutput;
  /** @returns the X-ray's id of what the open lesson is about */
  readonly component: () => string | undefined;
  /** @returns Markdown about a word that the glossary lacks, such as a kind or a state */
  readonly meaningOf: (term: string) => string | undefined;
}

export function viewCommands(tutor: AppChannel, { component, longOutput, meaningOf }: Lookups) {
  return {
    /** Opens at the learner's last change, whose effects follow it. */
    trace: () => tutor.send({ type: 'overlay.opened', overlay: 'trace', top: lastChange(tutor.cluster) }),
    /**
     * @param how   empty for a link, to whose source the X-ray can return
     * @param name  an id such as `cp-1/etcd`, or its end; without one, the lesson's component, the last subject or the API server
     */
    xray(how: string, name: string) {
      const { cluster, overlay, state, text } = tutor.model();
      if (name === memoryLink) return tutor.send({ type: 'memory.toggled' });
      const wanted = name || component() || state.partId || 'kube-apiserver';
      const id = subjectNamed(cluster, wanted) ?? (name === '' ? wanted : undefined);
      if (id === undefined) return tutor.say(text.lesson.noSubject(name));
      if (overlay === 'xray' && how === '') tutor.send({ type: 'link.followed', id });
      else tutor.send({ type: 'overlay.opened', overlay: 'xray', partId: id });
    },
    /** @param text  what to look for; without it, the tutor asks */
    filter(_how: string, text: string) {
      const target = filterTarget(tutor.model());
      if (tutor.model().screen === 'welcome' && target === 'lessons') {
        const startRow = tutor.state.homeRow;
        tutor.give('list');
        tutor.send({ type: 'search.began', startRow });
      }
      tutor.send({ type: 'filter.changed', target, query: text });
      if (text === '') tutor.send({ type: 'inputLine.opened', kind: 'filter' });
    },
    /** A view that has a clipboard replaces this. */
    copy: () => tutor.say(tutor.model().text.copy.refused),
    word(_how: string, term: string) {
      const model = tutor.model();
      if (term === '' || !isAtPrompt(model))
        return tutor.send({ type: 'window.opened', window: 'glossary', query: term });
      const [found] = findTerms(model.text.glossary, term);
      const markdown = found ? `**${found.name}:** ${found.about}` : meaningOf(term);
      if (markdown !== undefined) longOutput.reply({ tone: 'info', markdown });
      else tutor.say(model.text.glossary.unknown(term));
    },
  };
}

/** A program without a machine stays so, and its X-ray follows the copy that matters. */
export function subjectNamed(cluster: ClusterProvider, name: string): string | undefined {
  const id = findSubject(cluster.subjects(), name);
  const program = partsInOrder(cluster.cluster()).find((part) => part.id === id)?.name;
  return program?.includes(name.toLowerCase()) && cluster.inspect(program) ? program : id;
}

/** `etcd` finds `cp-1/etcd`, `scheduler` finds `cp-1/kube-scheduler`, and `service/web` or `service web` finds `service/default/web`. */
function findSubject(ids: readonly string[], name: string): string | undefined {
  const parts = name.toLowerCase().split(/[\s/]+/);
  const hasAll = (isSame: (own: string, part: string) => boolean) =>
    ids.find((id) => parts.every((part) => id.split('/').some((own) => isSame(own, part))));
  return (
    ids.find((id) => id === name) ??
    hasAll((own, part) => own === part || own === `kube-${part}`) ??
    hasAll((own, part) => own.includes(part))
  );
}
