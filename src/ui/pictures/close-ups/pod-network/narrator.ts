/** Replays a request hop by hop. After a change to a veth, a sandbox, a route or a machine, it shows the change and then the way of the next packet. */
import type { CloseUpPart } from '../../../../lessons/format/lesson/pictures.ts';
import { lastChangeIn } from '../../../../sim/cluster/observe/changes.ts';
import {
  cableOf,
  linksOf,
  madeCallsOf,
  sandboxAddressOf,
} from '../../../../sim/cluster/observe/close-ups/pod-network.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Change } from '../../mechanism/change.ts';
import type { Narrator, Still } from '../../mechanism/mechanism.ts';
import { callOf, callOfInput, choose, type Wish } from './choice.ts';
import { type Crossing, crossingOf, type Side } from './crossing.ts';
import type { Place, PodNetworkCloseUp } from './data.ts';
import { hopStillsOf, moveOf } from './hop-stills.ts';
import { nameOf } from './names.ts';
import { closeUpOfCrossing } from './pod-network.ts';
import { neededRouteOf, routeText } from './routes.ts';
import type { PodNetworkWords } from './words.ts';

type Stills = Still<PodNetworkCloseUp>[];
type Step = readonly [from: Place, to: Place, label: string, sentence: string, fate?: 'lost'];

/** What one end has. */
interface Wiring {
  readonly name: string;
  readonly host: string;
  readonly isOn: boolean;
  readonly mtu: number | undefined;
  /** Undefined without a sandbox of its own. */
  readonly ip: string | undefined;
  readonly veth: string | undefined;
  /** The machine of the other end, and the range of its pods. */
  readonly peer: string | undefined;
  readonly range: string | undefined;
  /** To that range. */
  readonly route: string | undefined;
}

const SIDES = ['caller', 'target'] as const;
const shortWaitUs = 1_000_000;
/** The kubelet notices a stopped sandbox within a few seconds. */
const sandboxWaitUs = 15_000_000;

/** @param wishNow  it holds pods, which the fork replaces as it runs */
export function narratePodNetwork(
  state: KernelState,
  wishNow: () => Wish,
  change: Change,
  words: PodNetworkWords,
  laterParts: readonly CloseUpPart[],
): Narrator<PodNetworkCloseUp> {
  // A request that was made before the command says nothing about it.
  const chosen = () => choose(state, { ...wishNow(), sinceUs: wishNow().caller === undefined ? 0 : change.atUs });
  const earlier = new Set(madeCallsOf(state).map(({ id }) => id));
  let crossing = chosen();
  let wirings = wiringsOf(state, crossing);
  let sources = sourcesOf(state, crossing);
  let [hasChanged, awaitsSandbox] = [false, false];
  let request: Stills | undefined;
  let lookup: Stills | undefined;

  /** A lookup that is answered only precedes the request. */
  function noteRequests(): void {
    for (const sent of madeCallsOf(state)) {
      if (!sent.isOfCommand || earlier.has(sent.id)) continue;
      earlier.add(sent.id);
      const call = callOf(state, sent);
      if (call?.isLookup) lookup ??= hopStillsOf(state, crossingOf(state, call), words, laterParts);
      else if (call) request ??= hopStillsOf(state, crossingOf(state, call), words, laterParts);
    }
  }

  function changes(): Stills {
    const [before, sourcesBefore] = [wirings, sources];
    sources = sourcesOf(state, crossing);
    if (sources.every((source, at) => source === sourcesBefore[at])) return [];
    crossing = chosen();
    [wirings, sources] = [wiringsOf(state, crossing), sourcesOf(state, crossing)];
    const steps = SIDES.flatMap((side, at) => {
      const [was, is] = [before[at], wirings[at]];
      if (!was || !is || was.name !== is.name || was.host !== is.host) return [];
      if (was.ip !== is.ip && is.isOn) awaitsSandbox = is.ip === undefined;
      return stepsBetween(side, was, is, words);
    });
    if (steps.length === 0) return [];
    hasChanged = true;
    const picture = closeUpOfCrossing(state, crossing, words);
    const { way } = picture;
    // A single machine is the caller's.
    const drawn = (place: Place) => (way?.wire || (place !== 'targetNode' && place !== 'wire') ? place : 'callerNode');
    return steps.flatMap(([from, to, label, sentence, fate]) => {
      if (!way) return [];
      const move = moveOf(way, drawn(from), drawn(to), label, fate === 'lost');
      return { picture: { ...picture, move, way: { ...way, acting: drawn(to === 'wire' ? from : to) } }, sentence };
    });
  }

  return {
    after() {
      if (!request) noteRequests();
      return changes();
    },
    patienceUs: () => (awaitsSandbox ? sandboxWaitUs : shortWaitUs),
    end() {
      const [ping] = change.inputs.flatMap((input) => callOfInput(state, input) ?? []);
      const next = ping ? crossingOf(state, ping) : hasChanged ? chosen() : undefined;
      return request ?? lookup ?? (next ? hopStillsOf(state, next, words, laterParts) : []);
    },
  };
}

/** Cheap to read after every event, and compared by identity. */
function sourcesOf(state: KernelState, crossing: Crossing | undefined): unknown[] {
  const ofEnds = SIDES.flatMap((side) => {
    const { host = '', ip = '', pod } = crossing?.[side] ?? {};
    const links = linksOf(state, host);
    return [links?.routes, links?.mtu, cableOf(state, host, ip), pod && sandboxAddressOf(state, pod)];
  });
  return [lastChangeIn(state, '/registry/pods'), ...ofEnds];
}

function wiringsOf(state: KernelState, crossing: Crossing | undefined): Wiring[] {
  if (!crossing) return [];
  return SIDES.map((side) => {
    const end = crossing[side];
    const { host = '', isOnHost, pod } = end;
    const [links, needed] = [linksOf(state, host), neededRouteOf(state, crossing, side)];
    const ip = pod && !isOnHost ? sandboxAddressOf(state, pod) : undefined;
    return {
      name: nameOf(end, crossing),
      host,
      isOn: links !== undefined,
      mtu: links?.mtu,
      ip,
      veth: cableOf(state, host, ip ?? '')?.device,
      peer: needed?.peer,
      range: needed?.range,
      route: needed?.route && routeText(needed.route, links?.uplink),
    };
  });
}

function stepsBetween(side: Side, was: Wiring, is: Wiring, { steps }: PodNetworkWords): Step[] {
  const [node, veth] = [`${side}Node`, `${side}Veth`] as const;
  const { host, ip, name, range, route } = is;
  if (was.isOn !== is.isOn)
    return [is.isOn ? [node, 'wire', 'on', steps.on(host)] : [node, 'wire', 'off', steps.off(host), 'lost']];
  const found: Step[] = [];
  if (was.ip !== undefined && was.ip !== ip) found.push([node, veth, 'CNI DEL', steps.sandboxGone(name)]);
  if (ip !== undefined && was.ip !== ip) found.push([node, veth, 'CNI ADD', steps.plugged(name, ip)]);
  if (ip === was.ip && was.veth !== undefined && is.veth === undefined)
    found.push([node, veth, 'link delete', steps.unplugged(was.veth, name)]);
  // If the other end has moved to another machine, the route differs although none has changed.
  if (range !== undefined && was.peer === is.peer && was.route !== route)
    found.push(
      route
        ? [node, 'wire', 'route add', steps.routeAdded(host, route)]
        : [node, 'wire', 'route del', steps.routeDeleted(host, range), 'lost'],
    );
  if (is.mtu !== undefined && was.mtu !== is.mtu) found.push([node, 'wire', `MTU ${is.mtu}`, steps.mtu(host, is.mtu)]);
  return found;
}
