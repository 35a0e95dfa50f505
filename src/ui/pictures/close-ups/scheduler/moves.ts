/** The thing that travels in each step of the scheduler's replay. */
import type { Move, Stop } from '../frame.ts';
import type { SchedulerCloseUp } from './data.ts';
import type { Phase } from './situation.ts';
import type { SchedulerWords } from './words.ts';

const api: Stop = { key: 'api', name: 'API server' };
const scheduler: Stop = { key: 'scheduler', name: 'scheduler' };

const queueOf = ({ labels }: SchedulerWords): Stop => ({ key: 'queue', name: labels.queue });
const nodeOf = (name: string): Stop => ({ key: `node/${name}`, name });

/** Within a decision, or else to where the pod has come in this phase. */
export function moveOf(picture: SchedulerCloseUp, phase: Phase, words: SchedulerWords): Move {
  const { step, groups, choice, pod } = picture;
  const [label, queue, chosen] = [pod?.label ?? '', queueOf(words), choice ? [nodeOf(choice.node)] : []];
  const nodesWith = (order: number | undefined) =>
    groups.flatMap(({ verdict, nodes }) =>
      verdict?.order === order ? nodes.items.map(({ name }) => nodeOf(name)) : [],
    );
  if (step?.at === 'queue') return { label, from: api, to: [queue] };
  if (step?.at === 'filter') return { label, from: queue, to: nodesWith(step.order), isLost: true };
  if (step?.at === 'score')
    return { label: words.labels.points, from: scheduler, to: nodesWith(groups.at(-1)?.verdict?.order) };
  if (step?.at === 'choice') return { label: words.moves.wins, from: scheduler, to: chosen };
  switch (phase) {
    case 'bound':
    case 'forgotten':
    case 'chosen':
      return { label, from: queue, to: chosen };
    case 'volumes':
    case 'bindingFailed':
      return { label, from: queue, to: chosen, isLost: true };
    case 'named':
    case 'unrecorded':
      return { label, from: api, to: chosen };
    case 'preempting':
      return { label: words.moves.evicts, from: scheduler, to: chosen };
    case 'unschedulable':
      return { label, from: scheduler, to: [queue] };
    case 'idle':
    case 'queued':
    case 'gated':
      return { label, from: api, to: [queue] };
    case 'unattended':
    case 'foreign':
      return { label, from: api, to: [scheduler], isLost: true };
  }
}

/** When a scheduler stops or starts, its watch does too. */
export function watchMove(isLost: boolean): Move {
  return { label: 'watch', from: api, to: [scheduler], isLost };
}

export function sumMove(bound: number, waiting: number, words: SchedulerWords): Move {
  return bound > 0
    ? { label: words.moves.bound(bound), from: scheduler, to: [api] }
    : { label: `${waiting} Pending`, from: scheduler, to: [queueOf(words)] };
}
