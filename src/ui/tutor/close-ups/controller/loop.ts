/** The loop of a workload's controller: with a round in it, or at rest. */
import { keyStatus, type Round } from '../../../../sim/cluster/observe/close-ups/control-loop.ts';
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
  const { round, halt } = situation;
  return {
    controller: (round ?? situation).controller,
    subject: subjectOf(situation, words),
    status: statusOf(situation, words),
    stations: stationsOf(round ? roundContents(situation, round, words) : restContents(situation, words), words, lit),
    ...(round?.failure ? { api: errorCell(round.failure), pods: [] } : storedSide(situation, words)),
    isHalted: halt !== undefined,
    lit,
  };
}

function subjectOf(situation: Situation, words: LoopWords): Cell {
  const { round, stored } = situation;
  const { kind, name } = round ?? situation;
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

function restContents(
  { halt, cached, stored, isStale, manager, name, unfinished }: Situation,
  words: LoopWords,
): Contents {
  const resting = restingContents(halt, words);
  if (!manager || halt === 'starting') return resting;
  if (!cached)
    return { ...resting, cache: name === '' ? [] : [cell('off', words.without), cell('off', namesOf(name))] };
  const { wanted, found } = cached;
  const marked = (isOld: boolean, text: string) => (isOld ? cell('warning', `${text} ▲`, text) : plain(text));
  return {
    ...resting,
    ...(unfinished && { queue: [keyCell(unfinished.name)] }),
    ...(isStale && !halt && { watch: [cell('warning', words.late)] }),
    cache: [marked(wanted !== stored?.wanted, words.wants(wanted)), marked(found !== stored?.found, words.pods(found))],
    reconcile: halt === 'switchedOff' ? [] : comparison(wanted, found, words),
  };
}

function roundContents({ state, manager }: Situation, round: Round, words: LoopWords): Contents {
  const { controller, key, name, failure, otherKeys, action } = round;
  const retry = failure && manager && keyStatus(state, manager, controller, key);
  const waiting = retry?.dueInUs === undefined ? [] : [cell('warning', words.retryIn(duration(retry.dueInUs)))];
  return {
    watch: triggerCells(round, words),
    queue: [keyCell(name), ...(otherKeys > 0 && !retry ? [cell('off', words.others(otherKeys))] : waiting)],
    ...findingCells(round, words),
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

function storedSide({ state, stored, strays, name }: Situation, words: LoopWords): Pick<Loop, 'api' | 'pods'> {
  if (!stored) {
    const facts = name === '' ? [words.noWorkload] : namesOf(name).map((each) => words.absent(each, strays.length));
    return {
      api: apiCell(state, 'unrevealed', facts, words),
      pods: strays.length > mostPods ? [] : strays.map(tileOf),
    };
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
  const tiles = () => [
    ...stored.active.map(tileOf),
    ...Array.from({ length: wanted - found }, () => missingTile('', 'warning')),
  ];
  return {
    api: apiCell(state, wanted === found ? 'unrevealed' : 'warning', [...facts, counts], words),
    pods: Math.max(wanted, found) > mostPods || strays.length > 0 ? [] : tiles(),
  };
}
