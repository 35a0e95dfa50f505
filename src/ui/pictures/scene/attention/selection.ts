/** What a label selector has picked, for as long as that is true. */

import { objectsOf, untilChanged } from '../../../../sim/cluster/observe/objects.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import { findKind } from '../../../../sim/k8s/api/kinds.ts';
import { formatSelector, matchesSelector } from '../../../../sim/k8s/api/selector.ts';
import { justDeletedPods } from '../../facts/pods/deleted.ts';
import type { Thing } from '../../facts/thing.ts';
import type { LastCommand, Selection } from '../../subject/last-command.ts';
import { targetOf } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import type { Attention } from '../cluster-scene.ts';
import { attentionWords } from './words.ts';

type Picked = Pick<Attention, 'caption' | 'picked'>;

const nothing: Picked = { caption: '', picked: [] };

/** It fits one row of 80 columns. */
const longestCaption = 76;

const counters = new WeakMap<Selection, (state: KernelState) => { readonly found: number; readonly total: number }>();

export function pickedBy(command: LastCommand | undefined, things: readonly Thing[], subject: Subject): Picked {
  const { language, world } = subject;
  const selection = command?.selection;
  const kind = selection && findKind(selection.kind);
  if (!selection || !kind || selection.atUs > world.now) return nothing;
  const ofKind = things.filter(({ key }) => key.startsWith(`${kind.singular}/`));
  // The pods that the command has deleted count for as long as their places are drawn.
  const deleted = justDeletedPods(subject).filter(
    (pod) => kind.singular === 'pod' && command.changed.has(targetOf(pod)),
  ).length;
  const present = counterOf(selection)(world.kernel.state);
  const [found, total] = [present.found + deleted, present.total + deleted];
  if (ofKind.length === 0 || found !== selection.found) return nothing;
  const words = attentionWords[language];
  const parts = selection.selector.requirements.map((requirement) => ({ requirements: [requirement], nothing: false }));
  const isPicked = (name: string, value: string) =>
    parts.some((part) => part.requirements[0]?.key === name && matchesSelector(part, { [name]: value }));
  const labels = ofKind
    .flatMap(({ details }) => details)
    .flatMap(({ kind, name, value }) => (kind === 'label' && isPicked(name, value) ? `${name}=${value}` : []));
  // A total that includes things which are not drawn would contradict the picture.
  const hasTotal = total <= ofKind.length;
  const noun = (hasTotal ? total : found) === 1 ? kind.singular : kind.plural;
  const count = words.picked(
    formatSelector(selection.selector),
    hasTotal ? words.shareOf(found, total) : `${found}`,
    noun,
  );
  // The light on a picked thing is a colour, so the caption names it too. The end of a generated name would say nothing.
  const names = ofKind
    .filter(({ key, name }) => key.endsWith(`/${name}`) && (command.read.has(key) || command.changed.has(key)))
    .map(({ name }) => name);
  const named = `${count}: ${names.join(', ')}`;
  return {
    caption: found > 0 && names.length === found && named.length <= longestCaption ? named : count,
    picked: kind.singular === 'pod' ? [...new Set(labels)] : [],
  };
}

/** It counts again only after an object of the kind has changed. */
function counterOf(selection: Selection) {
  const { kind, namespace, selector } = selection;
  const counter =
    counters.get(selection) ??
    untilChanged([kind], (state) => {
      const objects = objectsOf(state, kind, namespace || undefined);
      const found = objects.filter(({ metadata }) => matchesSelector(selector, metadata.labels)).length;
      return { found, total: objects.length };
    });
  counters.set(selection, counter);
  return counter;
}
