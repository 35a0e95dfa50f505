/** Replays the packets that a command sends: the first through each chain, and the others in one step each. */
import { type SentPacket, sentPacketsOf } from '../../../../sim/cluster/observe/packets/connections.ts';
import { machineAt } from '../../../../sim/cluster/observe/packets/services.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import { text } from '../../../../sim/lib/fields.ts';
import type { Change } from '../../mechanism/change.ts';
import type { Narrator, Still } from '../../mechanism/mechanism.ts';
import { laterPartsOf, type Subject } from '../../subject/subject.ts';
import { isFailure, resultOf } from './branches.ts';
import { choiceOf, type PacketWish, packetsToServices } from './choice.ts';
import type { ActingPart, PacketCloseUp, PacketWay } from './data.ts';
import { skipsRules } from './kept-connection.ts';
import { destinationOf, lostPacket, type Message, moveOf, placeBefore } from './moves.ts';
import { closeUpOfChoice } from './packet.ts';
import { packetWithout } from './without.ts';
import { type PacketWords, packetWords } from './words.ts';

type Step = readonly [part: ActingPart, sentence: string, message: Message];

const shortWaitUs = 1_000_000;
const longWaitUs = 10_000_000;
/** The smallest drawing has room for the last three chains. */
const mostChains = 3;
const mostRequests = 8;

const chainRoles = new Map<string, keyof PacketWords['steps']['chains']>([
  ['KUBE-SERVICES', 'services'],
  ['services', 'services'],
  ['KUBE-NODEPORTS', 'nodePorts'],
  ['KUBE-EXT', 'external'],
  ['external', 'external'],
  ['KUBE-FW', 'firewall'],
  ['firewall', 'firewall'],
  ['KUBE-SVC', 'cluster'],
  ['service', 'cluster'],
  ['KUBE-SVL', 'local'],
  ['local', 'local'],
]);

export function narrateRequests(subject: Subject, wish: PacketWish, change: Change): Narrator<PacketCloseUp> {
  const { language, world } = subject;
  const [{ state }, words, laterParts] = [world.kernel, packetWords[language], laterPartsOf(subject)];
  const earlier = new Set(sentPacketsOf(state).map(({ id }) => id));
  const pods = podsCreatedBy(change);
  const [begun, told] = [new Set<number>(), new Set<number>()];
  let failedLookup: Still<PacketCloseUp> | undefined;
  const isOwn = ({ id, caller, isOfCommand }: SentPacket) =>
    !earlier.has(id) && !told.has(id) && (isOfCommand || (told.size === 0 && pods.includes(caller)));
  // A chain that is not drawn yet is no step either.
  const pictureOf = (sent: SentPacket) =>
    packetWithout(closeUpOfChoice(state, choiceOf({ ...sent, isOfCommand: true }), words), laterParts, language);
  const withEnd = (picture: PacketCloseUp, sent: SentPacket): PacketCloseUp => ({
    ...picture,
    move: picture.way && moveOf(lastMessage(picture.way, sent, words), picture.way, words),
  });

  function stillsOf(sent: SentPacket): Still<PacketCloseUp>[] {
    const isFirst = begun.size === 0;
    const isOver = sent.hasEnded || isFailure(sent);
    begun.add(sent.id);
    if (!isFirst && !isOver) return [];
    const picture = pictureOf(sent);
    const stills = isFirst ? stillsOnTheWay(state, picture, sent, words) : [];
    if (!isOver) return stills;
    told.add(sent.id);
    const number = [...begun].indexOf(sent.id) + 1;
    const { way } = picture;
    const sentence =
      number === 1 || !way
        ? ending(picture, sent, words, !laterParts.includes('conntrack'))
        : words.steps.another(
            number,
            sent.attempt.host,
            sent.target ?? way.end?.text ?? words.noDnat,
            resultOf(sent, words).text,
          );
    return [...stills, { picture: withEnd(picture, sent), sentence }];
  }

  return {
    after() {
      const own = told.size < mostRequests ? sentPacketsOf(state).filter(isOwn) : [];
      const lookup = own.find((sent) => sent.isLookup && isFailure(sent));
      if (lookup) failedLookup ??= { picture: withEnd(pictureOf(lookup), lookup), sentence: words.steps.lookupFails };
      if (own.length === 0) return [];
      const shown = packetsToServices(state, wish.service)
        .map(({ sent }) => sent)
        .filter(isOwn);
      for (const { id } of own) if (!shown.some((sent) => sent.id === id)) earlier.add(id);
      return shown.flatMap(stillsOf);
    },
    patienceUs: () => (begun.size > told.size || (pods.length > 0 && begun.size === 0) ? longWaitUs : shortWaitUs),
    end() {
      const open = sentPacketsOf(state).find(({ id, hasEnded }) => begun.has(id) && !told.has(id) && !hasEnded);
      if (open) return [{ picture: withEnd(pictureOf(open), open), sentence: words.steps.silent }];
      return failedLookup && begun.size === 0 ? [failedLookup] : [];
    },
  };
}

/** The request of `kubectl run … -- wget` is the user's too. */
function podsCreatedBy({ inputs }: Change): string[] {
  return inputs.flatMap(({ input }) => {
    const namespace = /\/namespaces\/([^/]+)\/pods$/.exec(text(input, 'body', 'path'))?.[1];
    const name = text(input, 'body', 'body', 'metadata', 'name');
    return namespace && name ? `pod/${namespace}/${name}` : [];
  });
}

function stillsOnTheWay(
  state: KernelState,
  picture: PacketCloseUp,
  sent: SentPacket,
  words: PacketWords,
): Still<PacketCloseUp>[] {
  const { way } = picture;
  if (!way) return [];
  const { attempt, packet } = sent;
  const calls = machineAt(state, attempt) ? words.steps.callsMachine : words.steps.calls;
  const address = destinationOf(way);
  const first: Step = ['caller', calls(way.caller, address), ['caller', 'kernel', address]];
  const hasArrived =
    way.request && (sent.target !== undefined || attempt.fromHost === attempt.host || packet.host === attempt.host);
  // The mark of a packet that has already failed would tell its end too early.
  const items = way.branches.items.map((each) =>
    each.isLit && isFailure(sent) ? { ...each, visits: each.visits.slice(0, -1) } : each,
  );
  const underWay: PacketWay = {
    ...way,
    branches: { ...way.branches, items },
    request: { ...way.request, id: sent.id, health: 'working', text: '' },
  };
  return [first, ...(hasArrived ? stepsThrough(way, sent, words) : [])].map(([acting, sentence, message]) => ({
    picture: { ...picture, notes: [], move: moveOf(message, way, words), way: { ...underWay, acting } },
    sentence,
  }));
}

function stepsThrough(way: PacketWay, sent: SentPacket, { steps }: PacketWords): Step[] {
  const { packet } = sent;
  const { branches, chains, end } = way;
  const address = destinationOf(way);
  const taken = branches.items.find(({ isLit }) => isLit);
  if (taken && skipsRules(sent))
    return [['target', steps.tracked(taken.target), ['kernel', { pod: taken.target }, taken.target]]];
  const isStopped = end !== undefined && packet.filters.some(({ passes }) => !passes);
  const passed = chains
    .map(({ kind }, at): Step => {
      const isLast = end !== undefined && at === chains.length - 1;
      const role = isLast ? (isStopped ? 'filter' : 'noMatch') : (chainRoles.get(kind) ?? 'other');
      return [at, steps.chains[role](kind), [placeBefore(at), at, address]];
    })
    .slice(-mostChains);
  if (!taken) return passed;
  const choice = packet.isSticky
    ? steps.sticky
    : branches.items.length === 1
      ? steps.onlyRule
      : steps.picks(taken.target);
  const { target } = taken;
  return [
    ...passed,
    ['chance', choice, [placeBefore(chains.length), { rule: target }, address]],
    ['target', steps.dnat(target), [{ rule: target }, { pod: target }, target]],
  ];
}

/** The answer, or the packet that gets none. */
function lastMessage(way: PacketWay, sent: SentPacket, words: PacketWords): Message {
  const { answer, hasEnded, packet, target } = sent;
  if (!hasEnded || packet.outcome !== 'delivered' || answer?.isFromServer === false) return lostPacket(way, target);
  return [target === undefined ? 'end' : { pod: target }, 'caller', resultOf(sent, words).text];
}

function ending(
  { headline, way }: PacketCloseUp,
  sent: SentPacket,
  words: PacketWords,
  namesConntrack: boolean,
): string {
  const { steps } = words;
  const { answer, attempt, packet, target } = sent;
  if (!way) return `${headline.text}.`;
  const result = resultOf(sent, words).text;
  if (packet.outcome === 'delivered') {
    if (answer?.isFromServer === false) return steps.silent;
    return target ? steps[namesConntrack ? 'answers' : 'returns'](result) : steps.answersItself(packet.host, result);
  }
  if (packet.outcome === 'refused') return steps.refused(target ?? destinationOf(way));
  if (way.end && way.request && [packet.host, attempt.fromHost].includes(attempt.host))
    return steps.ends(way.end.text, way.finding.text);
  const stop = packet.filters.find(({ passes }) => !passes);
  if (stop) return steps.filtered(stop.host);
  return way.branches.items.some(({ isLit, pod }) => isLit && pod.isMissing) ? steps.nobody : steps.lost(packet.host);
}
