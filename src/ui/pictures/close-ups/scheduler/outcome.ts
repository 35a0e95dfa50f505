/** Puts a pod's situation into words. */
import type { Health } from '../../../words/health.ts';
import { endOfName } from '../../subject/pods.ts';
import type { Statement } from '../frame.ts';
import { some } from '../pieces.ts';
import type { Choice, SchedulerCloseUp } from './data.ts';
import { scheduledCondition, shortName } from './pods.ts';
import { listOf } from './rows.ts';
import { meritOf, victoryOf } from './scores.ts';
import type { Phase, Situation } from './situation.ts';
import type { SchedulerWords } from './words.ts';

const healthOf: Readonly<Record<Phase, Health>> = {
  idle: 'good',
  queued: 'working',
  unattended: 'broken',
  gated: 'warning',
  foreign: 'warning',
  unschedulable: 'broken',
  preempting: 'warning',
  chosen: 'working',
  volumes: 'working',
  bindingFailed: 'broken',
  bound: 'good',
  named: 'good',
  forgotten: 'good',
  unrecorded: 'good',
};

type Outcome = Pick<SchedulerCloseUp, 'headline' | 'status' | 'explanation' | 'choice' | 'notes'>;

export function outcomeOf(situation: Situation, nodes: number, words: SchedulerWords): Outcome {
  const { phase, pod, trouble } = situation;
  const health = healthOf[phase];
  const why = trouble && words.troubles[trouble][1];
  const isPending = pod && !pod.spec.nodeName;
  return {
    headline:
      why && phase !== 'gated' && phase !== 'foreign'
        ? { health: 'broken', text: isPending ? words.waits(shortName(pod), why) : words.nobody(why) }
        : { health, text: summaryOf(situation, nodes, words) },
    status: { health: health === 'good' || phase === 'chosen' ? 'off' : health, text: words.status[phase] },
    explanation: explanationOf(situation, words),
    choice: choiceOf(situation, words),
    notes: notesOn(situation, nodes, words),
  };
}

function summaryOf(situation: Situation, nodes: number, words: SchedulerWords): string {
  const { phase, pod, node } = situation;
  if (!pod) return words.idle;
  const name = shortName(pod);
  if (phase === 'gated') return words.gated(name);
  if (phase === 'foreign') return words.foreign(name);
  if (phase === 'unschedulable') return words.fitsNowhere(name, nodes);
  if (phase === 'preempting' || phase === 'volumes' || phase === 'bindingFailed') return words[phase](name, node);
  if (phase === 'chosen') return words.chosen(name, node);
  return node ? words.placed(name, node) : words.undecided(name);
}

function explanationOf({ phase, pod, decision }: Situation, words: SchedulerWords): string {
  if (!pod || pod.spec.nodeName) return '';
  if (phase === 'gated') return `schedulingGates: ${pod.spec.schedulingGates?.map(({ name }) => name).join(', ')}`;
  if (phase === 'foreign') return `schedulerName: ${pod.spec.schedulerName}`;
  if (decision && decision.feasible.length + decision.rejected.size > 0) return '';
  const [message = ''] = (decision ?? scheduledCondition(pod))?.message?.split('. ') ?? [];
  return decision ? message : message && words.lastReport(message);
}

function choiceOf(situation: Situation, words: SchedulerWords): Choice | undefined {
  const { phase, node, pod } = situation;
  if (node === '') return undefined;
  const isBound = Boolean(pod?.spec.nodeName);
  const text = words.marks[isBound ? 'bound' : phase === 'preempting' ? 'nominated' : 'chosen'];
  return { node, isBound, health: healthOf[phase], text, because: becauseOf(situation, words) };
}

function becauseOf(situation: Situation, words: SchedulerWords): string {
  const victory = victoryOf(situation);
  if (victory) return victory.by === 'points' ? meritOf(victory.plugin, situation, words) : words.because[victory.by];
  const victims = situation.decision?.victims.map((key) => endOfName(key.replace(/.*\//, ''))) ?? [];
  return victims.length > 0 ? words.evicts(listOf(some(victims, 1))) : '';
}

function notesOn(situation: Situation, nodes: number, words: SchedulerWords): Statement[] {
  const { decision, phase, pod, node } = situation;
  if (!decision || !pod) return [];
  const victory = victoryOf(situation);
  const seen = decision.feasible.length + decision.rejected.size;
  const { reason, message } = scheduledCondition(pod) ?? {};
  const notes: Statement[] = [];
  if (reason === 'SchedulerError' && message) notes.push({ health: 'broken', text: message });
  if (victory?.by === 'points')
    notes.push({ health: 'off', text: words.decisive(victory.plugin, victory.lead, victory.second) });
  if (decision.feasible.length >= 100 && seen < nodes) notes.push({ health: 'off', text: words.sampled(seen, nodes) });
  if (phase === 'preempting')
    notes.push({ health: 'warning', text: words.preempts(node, listOf(some(decision.victims, 2))) });
  return notes;
}
