/** Replays what a change does to the rules: the EndpointSlice changes, kube-proxy hears of it, and it rewrites them or does not. */
import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import {
  type Backend,
  deafnessOf,
  type Forwarding,
  forwardingOf,
} from '../../../../sim/cluster/observe/packets/forwarding.ts';
import { isChange, type KernelState } from '../../../../sim/cluster/world.ts';
import { text } from '../../../../sim/lib/fields.ts';
import type { Change } from '../../mechanism/change.ts';
import type { Narrator, Still, TracedEvent } from '../../mechanism/mechanism.ts';
import { valuesAt } from '../../subject/objects.ts';
import { endOfName, storedPods } from '../../subject/pods.ts';
import { tileOf } from '../pieces.ts';
import { isFailure } from './branches.ts';
import { choose, hasPower, type PacketChoice, type PacketWish } from './choice.ts';
import type { ActingPart, PacketCloseUp, PacketWay } from './data.ts';
import { destinationOf, lostPacket, type Message, moveOf } from './moves.ts';
import { closeUpOfChoice } from './packet.ts';
import type { PacketWords } from './words.ts';

interface Observation {
  readonly choice: PacketChoice;
  readonly forwarding: Forwarding | undefined;
  /** The backends that have a rule and do not listen. */
  readonly deaf: readonly Backend[];
}

interface News {
  readonly sentence: string;
  readonly acting?: ActingPart;
  /** What travels. It is missing only if the node has no rules to draw. */
  readonly message?: Message | ((way: PacketWay) => Message);
  /** News of such a kind is told only once. */
  readonly kind?: 'heard' | 'cutOff' | 'deleted' | 'deaf' | 'unready' | 'lost';
}

const shortWaitUs = 1_500_000;
/** Enough for a pod to start, and to pass its readiness probe. */
const longestWaitUs = 30_000_000;
const mostStills = 12;
const serviceObject: Message = ['api', 'proxy', 'Service'];
const slice: Message = ['api', 'proxy', 'EndpointSlice'];

export function narrateRules(
  state: KernelState,
  wish: PacketWish,
  change: Change,
  words: PacketWords,
): Narrator<PacketCloseUp> {
  if (
    change.inputs.length > 0 &&
    !change.inputs.some(({ input }) => isChange(input) && !/\/exec$/.test(text(input, 'body', 'path')))
  )
    return { after: () => [], patienceUs: () => 0 };
  let before = observe(state, choose(state, wish));
  const hadService = before.forwarding?.inApi === 'port';
  // The failures before the replay are unknown, so a count would be too low.
  const wasStale = before.forwarding?.backends.some((each) => each.state === 'stale') === true;
  let count = 0;
  let toldAtUs = change.endUs;
  let busyAtUs = 0;
  const toldKinds = new Set<News['kind']>();
  const oldPods = new Set(storedPods(state).map(({ metadata }) => metadata.uid));
  const startUs = state.now;
  const lostIds = new Set<number>();
  const stillOf = ({ acting, message, sentence }: News): Still<PacketCloseUp> => {
    const picture = closeUpOfChoice(state, before.choice, words);
    const { way } = picture;
    if (!way || !message) return { sentence, picture };
    const [from, to, label, fate] = typeof message === 'function' ? message(way) : message;
    const isUnheard =
      to === 'proxy' && before.forwarding && (isDown(before.forwarding) || before.forwarding.proxy === 'cutOff');
    const move = moveOf([from, to, label, isUnheard ? 'lost' : fate], way, words);
    return { sentence, picture: { ...picture, move, way: acting ? { ...way, acting, request: undefined } : way } };
  };
  return {
    after(event) {
      if (!mayMatter(event, before.choice)) return [];
      const now = observe(state, hadService ? nextChoice(state, wish, before) : choose(state, wish));
      const lost = lostToStaleRule(now);
      if (lost && lost.atUs >= startUs) lostIds.add(lost.id);
      // kube-proxy learns a moment later that its rules are written.
      if (
        now.forwarding?.proxy === 'writing' &&
        now.forwarding.tree !== before.forwarding?.tree &&
        before.forwarding?.proxy === 'writing'
      )
        return [];
      const news = newsOf(before, now, words).find(
        ({ kind }) => !kind || (!toldKinds.has(kind) && (kind !== 'lost' || count > 0)),
      );
      before = now;
      if (!news) return [];
      toldKinds.add(news.kind);
      if (++count > mostStills) return [];
      toldAtUs = Math.max(toldAtUs, state.now);
      return [stillOf(news)];
    },
    patienceUs() {
      const { forwarding } = before;
      if (forwarding && (awaitsPod(state, forwarding, oldPods) || (count > 0 && isBusy(forwarding))))
        busyAtUs = state.now;
      return Math.min(longestWaitUs, Math.max(0, busyAtUs - toldAtUs) + shortWaitUs);
    },
    end: () =>
      count > 0 && before.forwarding ? [stillOf(closing(before, wasStale ? undefined : lostIds.size, words))] : [],
  };
}

/** A Service that is deleted is followed until its rules are gone. */
function nextChoice(state: KernelState, wish: PacketWish, { choice, forwarding }: Observation): PacketChoice {
  const isDeleted = choice.service !== undefined && !objectNamed(state, `service/${choice.service}`);
  return forwarding && isDeleted ? choice : choose(state, wish);
}

/** Whether a new pod of the Service, or of kube-proxy, is still starting. */
function awaitsPod(state: KernelState, { service }: Forwarding, oldUids: ReadonlySet<string | undefined>): boolean {
  const selector = Object.entries(valuesAt(objectNamed(state, `service/${service}`), 'spec.selector')[0] ?? {});
  return storedPods(state).some((pod) => {
    const { labels = {}, uid } = pod.metadata;
    if (oldUids.has(uid) || tileOf(pod).health !== 'working') return false;
    return (
      labels['k8s-app'] === 'kube-proxy' ||
      (selector.length > 0 && selector.every(([key, value]) => labels[key] === value))
    );
  });
}

function isBusy({ backends, proxy }: Forwarding): boolean {
  return proxy === 'due' || proxy === 'starting' || backends.some(({ listed }) => listed === 'terminating');
}

function observe(state: KernelState, choice: PacketChoice): Observation {
  const { attempt } = choice;
  const forwarding = attempt && hasPower(state, attempt.host) ? forwardingOf(state, attempt) : undefined;
  return {
    choice,
    forwarding,
    deaf: forwarding?.backends.filter((each) => each.rule && deafnessOf(state, each)) ?? [],
  };
}

function mayMatter(event: TracedEvent | undefined, { host }: PacketChoice): boolean {
  if (!event) return true;
  const { to, event: happened } = event.row;
  if (to.includes('/kube-proxy')) return to.startsWith(`${host}/`);
  if (
    happened.type === 'EXITED' ||
    happened.type.startsWith('SIG') ||
    (happened.type === 'REPLY' && text(happened, 'error') !== '')
  )
    return true;
  return event.notes.some(
    (note) => typeof note === 'string' && /\/registry\/(endpointslices|services|pods)\//.test(note),
  );
}

/** The most important first. */
function newsOf(before: Observation, after: Observation, words: PacketWords): News[] {
  const { changes } = words;
  const [old, now] = [before.forwarding, after.forwarding];
  if (!now) return old ? [{ sentence: `${words.off(old.attempt.host)}.` }] : [];
  if (
    !old ||
    old.attempt.ip !== now.attempt.ip ||
    old.attempt.port !== now.attempt.port ||
    old.attempt.host !== now.attempt.host
  ) {
    const isNew = now.inApi === 'port' && !after.choice.sent && now.tree.choices.length === 0 && !now.tree.verdict;
    if (isNew) return [{ acting: 'api', sentence: changes.created(now.attempt.ip), message: serviceObject }];
    return before.choice.service !== after.choice.service && isOutdated(now)
      ? [{ acting: 'api', sentence: changes.differs, message: slice }]
      : [];
  }
  const [deaf] = added(before.deaf, after.deaf);
  const lost = lostToStaleRule(after);
  const news: (News | false | undefined)[] = [
    newsOfRules(old, now, words),
    newsOfApi(old, now, words),
    newsOfProxy(old, now, words),
    deaf && { kind: 'deaf', acting: 'api', sentence: changes.deaf(nameOf(deaf)), message: lostAt(deaf.target) },
    lost && { kind: 'lost', sentence: changes.lost, message: lostAt(lost.target) },
  ];
  return news.flatMap((each) => each || []);
}

function lostAt(target: string | undefined) {
  return (way: PacketWay) => lostPacket(way, target);
}

/** A pod's state goes to the EndpointSlice. If the pod has left the drawing, the slice goes on to kube-proxy. */
function stateOf({ target }: Backend, label: string) {
  return ({ branches, unreached }: PacketWay): Message =>
    [...branches.items, ...unreached.items].some((each) => each.target === target && !each.pod.isMissing)
      ? [{ pod: target }, 'api', label]
      : slice;
}

function newsOfRules(old: Forwarding, now: Forwarding, { changes, messages }: PacketWords): News | undefined {
  if (old.attempt.fromHost !== now.attempt.fromHost) return undefined;
  if (old.tree === now.tree || JSON.stringify(old.tree) === JSON.stringify(now.tree)) return undefined;
  const isByProxy = now.written !== old.written && now.written?.isByHand === false;
  const acting = 'rules';
  if (!isByProxy)
    return { acting, sentence: changes.edited(now.attempt.host), message: ['kernel', 'rules', messages.edit] };
  const { choices, verdict } = now.tree;
  const written = choices.length > 0 ? messages.rules(choices.length) : (verdict ?? messages.noRules);
  return { acting, sentence: whatProxyWrote(now, changes), message: ['proxy', 'rules', written] };
}

function whatProxyWrote(
  { backends, inApi, tree: { choices, verdict } }: Forwarding,
  changes: PacketWords['changes'],
): string {
  if (choices.length === 0) return verdict && inApi === 'port' ? changes.writesVerdict(verdict) : changes.removes;
  const isFallback = backends.every(
    ({ listed, rule, state }) => !rule || (listed === 'terminating' && state === 'current'),
  );
  return isFallback ? changes.fallsBack : changes.writes(choices.length);
}

function newsOfApi(old: Forwarding, now: Forwarding, { changes, messages }: PacketWords): News | undefined {
  const acting = 'api';
  if (old.inApi !== now.inApi)
    return {
      acting,
      sentence: now.inApi === 'port' ? changes.created(now.attempt.ip) : changes.deleted,
      message: serviceObject,
    };
  if (old.isLocal !== now.isLocal && old.attempt.fromHost === now.attempt.fromHost)
    return { acting, sentence: now.isLocal ? changes.local : changes.cluster, message: serviceObject };
  const newly = (holds: (backend: Backend) => boolean, from = old, to = now) =>
    added(from.backends.filter(holds), to.backends.filter(holds));
  const isReady = ({ listed }: Backend) => listed === 'ready';
  const names = (backends: readonly Backend[]) =>
    backends.length > 2 ? `${backends.length} endpoints` : backends.map(nameOf).join(', ');
  const [come, gone] = [newly(isReady), newly(isReady, now, old)];
  if (come[0]) return { acting, sentence: changes.listed(names(come)), message: stateOf(come[0], messages.ready) };
  if (gone[0]) return { acting, sentence: changes.unlisted(names(gone)), message: stateOf(gone[0], messages.unready) };
  const [deleted] = newly(({ pod, rule }) => rule !== undefined && pod?.metadata.deletionTimestamp !== undefined);
  if (deleted) {
    const message: Message = ['api', { pod: deleted.target }, messages.deletion];
    return { kind: 'deleted', acting, sentence: changes.terminating(nameOf(deleted)), message };
  }
  const [unready] = newly(({ listed, rule }) => listed === 'unready' && !rule);
  return (
    unready && {
      kind: 'unready',
      acting,
      sentence: changes.unready(nameOf(unready)),
      message: stateOf(unready, messages.unready),
    }
  );
}

function newsOfProxy(old: Forwarding, now: Forwarding, { changes }: PacketWords): News | undefined {
  const news = { acting: 'proxy', message: slice } as const;
  if (old.proxy === now.proxy || now.proxy === 'absent') return undefined;
  if (isDown(now)) return { ...news, sentence: changes.stops };
  if (isDown(old)) return { ...news, sentence: changes.returns };
  if (now.proxy === 'cutOff') return { ...news, kind: 'cutOff', sentence: changes.cutOff };
  return now.proxy === 'due' && isOutdated(now) ? { ...news, kind: 'heard', sentence: changes.hears } : undefined;
}

/** @param lost  the requests that stale rules have lost; undefined if that is not known */
function closing({ forwarding, deaf }: Observation, lost: number | undefined, { changes }: PacketWords): News {
  if (forwarding && isOutdated(forwarding))
    return { sentence: isDown(forwarding) ? changes.nobodyWrites : changes.notYet, message: slice };
  if (deaf[0]) return { sentence: changes.stillListed(nameOf(deaf[0])), message: lostAt(deaf[0].target) };
  if (forwarding?.tree.choices.every(({ verdict }) => verdict))
    return { sentence: changes.noWay, message: lostAt(forwarding.tree.choices[0]?.target) };
  const message = (way: PacketWay): Message => ['caller', 'kernel', destinationOf(way)];
  if (forwarding && isDown(forwarding)) return { sentence: changes.untilChange, message };
  if (lost === undefined) return { sentence: changes.inStepAgain, message };
  return { sentence: lost > 0 ? changes.inStepAfterLoss(lost) : changes.inStep, message };
}

function lostToStaleRule({ choice: { sent }, forwarding }: Observation): PacketChoice['sent'] {
  const isStale = forwarding?.backends.some(({ state, target }) => state === 'stale' && target === sent?.target);
  return sent && isStale && isFailure(sent) ? sent : undefined;
}

function added(before: readonly Backend[], after: readonly Backend[]): Backend[] {
  const known = new Set(before.map(({ target }) => target));
  return after.filter(({ target }) => !known.has(target));
}

function nameOf({ pod, target }: Backend): string {
  return pod ? endOfName(pod.metadata.name, pod.spec.nodeName) : target;
}

function isDown({ proxy }: Forwarding): boolean {
  return proxy === 'stopped' || proxy === 'frozen';
}

function isOutdated({ backends }: Forwarding): boolean {
  return backends.some(({ state }) => state === 'stale' || state === 'missing');
}
