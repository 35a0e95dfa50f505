/** The loop of a workload's controller: at present, or in a replay with a past round in it. */
import { keyStatus, type Round } from '../../../../sim/cluster/observe/close-ups/control-loop.ts';
import { byAge } from '../../subject/pods.ts';
import type { PodTile } from '../frame.ts';
import { missingTile, tileOf } from '../pieces.ts';
import {
  apiCell,
  type Contents,
  cell,
  comparison,
  duration,
  errorCell,
  haltStatus,
  keyCell,
  namesOf,
  plain,
  restingContents,
  stationsOf,
} from './cells.ts';
import type { Cell, Loop, Part } from './data.ts';
import type { LoopWords } from './loop-words.ts';
import type { Situation } from './situation.ts';

const mostPods = 10;

export function loopOf(situation: Situation, words: LoopWords, lit: Part | undefined): Loop {
  const { round, halt, isPast } = situation;
  const contents = round && isPast ? roundContents(situation, round, words) : presentContents(situation, words);
  return {
    controller: (round ?? situation).controller,
    subject: subjectOf(situation, words),
    status: statusOf(situation, words),
    stations: stationsOf(contents, words, lit),
    api: round?.failure ? errorCell(round.failure) : storedCell(situation, words),
    pods: podsOf(situation, words),
    isHalted: halt !== undefined,
    hasWrite: round !== undefined,
    lit,
  };
}

function subjectOf(situation: Situation, words: LoopWords): Cell {
  const { round, stored } = situation;
  const [onlySet] = stored?.sets.length === 1 && situation.controller === stored.controllers.at(-1) ? stored.sets : [];
  const { kind, name } = round ?? (onlySet?.name ? onlySet : situation);
  if (name === '') return plain();
  const isOld = kind === 'ReplicaSet' && stored?.kind === 'Deployment' && stored.sets[0]?.name !== name;
  const names = namesOf(name);
  const withKind = names.slice(0, 2).map((each) => `${isOld ? words.oldSet : kind} ${each}`);
  return plain(withKind, isOld ? words.oldSet : [], names);
}

function statusOf({ state, halt, isStale, round }: Situation, words: LoopWords): Cell {
  if (halt) return haltStatus(halt, isStale, words);
  if (!round) return isStale ? cell('warning', `▲ ${words.stale}`) : cell('off', words.idle);
  if (round.failure) return cell('broken', `✗ ${words.backsOff}`);
  return round.isOver
    ? cell('off', words.past(duration(state.now - round.atUs)))
    : cell('working', `◐ ${words.working}`);
}

function presentContents(situation: Situation, words: LoopWords): Contents {
  const { halt, cached, stored, isStale, manager, name, unfinished, round } = situation;
  const resting = restingContents(halt, words);
  if (!manager || halt === 'starting') return resting;
  if (!cached)
    return { ...resting, cache: name === '' ? [] : [cell('off', words.without), cell('off', namesOf(name))] };
  const { wanted, found } = cached;
  const marked = (isOld: boolean, text: string) => (isOld ? cell('warning', `${text} ▲`, text) : plain(text));
  return {
    ...resting,
    ...(unfinished && { queue: [keyCell(unfinished.name)] }),
    ...(round && workCells(situation, round, words)),
    ...(isStale && !halt && { watch: [cell('warning', words.late)] }),
    cache: [marked(wanted !== stored?.wanted, words.wants(wanted)), marked(found !== stored?.found, words.pods(found))],
    reconcile: halt === 'switchedOff' ? [] : comparison(wanted, found, words),
  };
}

function roundContents(situation: Situation, round: Round, words: LoopWords): Contents {
  return { watch: triggerCells(round, words), ...findingCells(round, words), ...workCells(situation, round, words) };
}

/** The key of a round, and its write. */
function workCells({ state, manager }: Situation, round: Round, words: LoopWords): Contents {
  const { controller, key, name, failure, otherKeys, action } = round;
  const retry = failure && manager && keyStatus(state, manager, controller, key);
  const waiting = retry?.dueInUs === undefined ? [] : [cell('warning', words.retryIn(duration(retry.dueInUs)))];
  return {
    queue: [keyCell(name), ...(otherKeys > 0 && !retry ? [cell('off', words.others(otherKeys))] : waiting)],
    write: [
      plain(words.action(action)),
      retry ? cell('broken', words.failed(retry.failures)) : resultCell(round, words),
    ],
  };
}

function triggerCells({ trigger }: Round, words: LoopWords): Cell[] {
  if (!trigger) return [cell('off', words.quiet)];
  const { type, kind, name } = trigger;
  if (type === 'listed') return words.listed.map((text) => plain(text));
  const what = kind === 'Pod' ? namesOf(name).map((each) => `pod ${each}`) : [kind, ...namesOf(name)];
  return [plain(what), plain(words.triggers[type])];
}

function findingCells({ finding, trigger }: Round, words: LoopWords): Contents {
  if (finding.of !== 'pods' && finding.of !== 'replicas') {
    const { cache, reconcile } = words[finding.of];
    return { cache: cache.map((text) => plain(text)), reconcile: reconcile.map((text) => cell('warning', text)) };
  }
  const { wanted, found } = finding;
  const wants = plain(words.wants(wanted));
  const reconcile = comparison(wanted, found, words);
  if (finding.of === 'replicas')
    return finding.old > 0
      ? {
          cache: [wants, plain(words.newTemplate)],
          reconcile: words.newAndOld(found, finding.old).map((text) => plain(text)),
        }
      : { cache: [wants, plain(`ReplicaSet ${found}`, `rs ${found}`)], reconcile };
  const pods = words.pods(finding.owned);
  return {
    cache: [wants, plain(trigger?.podsGained ? `${finding.owned - trigger.podsGained} → ${pods}` : [], pods)],
    reconcile,
  };
}

function resultCell({ isOver, written, writtenName, action }: Round, words: LoopWords): Cell {
  if (written < action.count)
    return isOver ? cell('off', words.doneOf(written, action.count)) : cell('working', `◐ ${words.sending}`);
  return cell(
    'good',
    (written === 1 ? namesOf(writtenName) : [words.done]).map((text) => `✓ ${text}`),
  );
}

function storedCell({ state, stored, strays, name }: Situation, words: LoopWords): Cell {
  if (!stored) {
    const facts = name === '' ? [words.noWorkload] : namesOf(name).map((each) => words.absent(each, strays.length));
    return apiCell(state, 'unrevealed', facts, words);
  }
  const { wanted, found, ready, sets, end } = stored;
  const old = sets.reduce((sum, set) => sum + (set.isOld ? set.found : 0), 0);
  const counts = words.has(wanted, found);
  const remarks = [
    end,
    old > 0 && words.old(old),
    ready < found && words.unready(found - ready),
    strays.length > 0 && words.strays(strays.length),
  ].filter(Boolean);
  const facts = remarks.map((_, at) => [counts, ...remarks.slice(0, remarks.length - at)].join(' · '));
  return apiCell(state, wanted === found ? 'unrevealed' : 'warning', [...facts, counts], words);
}

function podsOf({ stored, strays }: Situation, words: LoopWords): Loop['pods'] {
  const { active = [], wanted = 0, found = 0 } = stored ?? {};
  const missing = Math.max(0, wanted - found);
  const items = [
    ...active.slice(0, mostPods).sort(byAge).map(tileOf),
    ...Array.from({ length: Math.min(mostPods, missing) }, () => missingTile('', 'warning')),
    ...strays
      .slice(0, mostPods)
      .map(
        (pod): PodTile =>
          pod.metadata.ownerReferences?.length ? tileOf(pod) : { ...tileOf(pod), health: 'off', state: words.stray },
      ),
  ].slice(0, mostPods);
  return { items, more: active.length + missing + strays.length - items.length };
}
