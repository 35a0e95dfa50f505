/** Uses a system as its visitors and its team do. Each function sends requests, so it needs a world that nobody else uses. */
import { createGateway, type Gateway } from '../../shell/laptop/gateway/gateway.ts';
import { fileOn } from '../../sim/cluster/observe/machines.ts';
import { objectNamed } from '../../sim/cluster/observe/objects.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { Pod } from '../../sim/k8s/api/types.ts';
import { MILLISECOND } from '../../sim/lib/units.ts';
import { selectedPods, viewOf } from '../goals/cluster-view.ts';
import { type FetchResult, fetchUrl } from '../goals/fetch-url.ts';
import { checkByRequest } from '../goals/goals.ts';
import { isRolledOut } from '../goals/object-pattern.ts';
import { letPass } from '../start/unseen.ts';
import { firingAlert, withSender } from './alerts/alerts.ts';
import { crowdIn } from './crowd.ts';
import type { Draft, Fence, Journey, Symptom, System, VisitorsSymptom } from './incident.ts';
import { releasedIn } from './successors.ts';
import { doorOf, doorService, SLOW_MS, urlOf } from './system-world.ts';

const PATIENCE_MS = 4_000;
const CONNECT_MS = 1_000;
/** Enough to meet one bad pod among four nearly always. */
const READS = 12;
const WRITES = 2;
/** Pods that have just started answer at once, until the queue of a crowd has built up. */
const QUEUE_SECONDS = 15;
const BY_STATUS: Readonly<Record<number, VisitorsSymptom>> = {
  404: 'not-found',
  502: 'gateway',
  503: 'gateway',
  504: 'timeout',
};

export function request(
  world: World,
  system: System,
  { path, send }: Pick<Journey, 'path' | 'send'>,
  gateway = createGateway(world),
): Promise<FetchResult> {
  const origin = { host: 'laptop', read: (file: string) => fileOn(world.kernel.state, 'laptop', file) };
  return fetchUrl(gateway, urlOf(system, { path }), origin, PATIENCE_MS, send || undefined);
}

/** All requests begin at the same simulated moment. With a gateway for each, the computer's speed would decide how far they overlap. */
function together<Item, Answer>(
  world: World,
  items: readonly Item[],
  send: (gateway: Gateway, item: Item) => Promise<Answer>,
): Promise<Answer[]> {
  const gateway = createGateway(world);
  return Promise.all(items.map((item) => gateway.runInTurn((own) => send(own, item))));
}

function failureOf(answer: FetchResult, { says, isOldData }: Journey): VisitorsSymptom | undefined {
  if (!answer.ok) return answer.error.includes('refused') ? 'refused' : 'no-answer';
  if (answer.status >= 400) return BY_STATUS[answer.status] ?? 'error';
  return answer.text.includes(says) ? undefined : isOldData ? 'data' : 'wrong-page';
}

export interface FailedVisit extends Symptom {
  readonly journey: Journey;
}

/** Asks one by one, so that the requests do not wait for each other. */
async function isSlow(world: World, system: System, journey: Journey): Promise<boolean> {
  for (let asked = 0; asked < triesOf(journey); asked++) {
    const began = world.now;
    await request(world, system, journey);
    if (world.now - began > SLOW_MS * MILLISECOND) return true;
  }
  return false;
}

const triesOf = ({ send }: Journey) => (send ? WRITES : READS);

/** @returns the first journey that fails, or else the first that is slow; undefined if all visitors are served */
export async function failedVisit(world: World, system: System): Promise<FailedVisit | undefined> {
  const failed = await failedJourney(world, system);
  if (failed !== undefined || crowdIn(world) === undefined) return failed;
  await letPass(world, QUEUE_SECONDS);
  return failedJourney(world, system);
}

async function failedJourney(world: World, system: System): Promise<FailedVisit | undefined> {
  let works: Journey | undefined;
  let slow: FailedVisit | undefined;
  for (const journey of system.journeys) {
    const began = world.now;
    const tries = Array.from({ length: triesOf(journey) }, () => journey);
    const answers = await together(world, tries, (gateway) => request(world, system, journey, gateway));
    const failed = answers.filter((answer) => failureOf(answer, journey) !== undefined);
    const [first] = failed;
    const failure = first && failureOf(first, journey);
    if (failure !== undefined) {
      const kind = failed.length < answers.length ? 'sometimes' : journey.send && works ? 'write' : failure;
      const status = first?.ok && first.status >= 400 ? first.status : undefined;
      return { kind, journey, of: namesOf(journey), works: works && namesOf(works), status };
    }
    if (world.now - began <= SLOW_MS * MILLISECOND) works = journey;
    else if (slow === undefined && (await isSlow(world, system, journey)))
      slow = { kind: 'slow', journey, of: namesOf(journey), works: works && namesOf(works) };
  }
  return slow;
}

const namesOf = ({ en, es }: Fence | Journey) => ({ en, es });

export function podsOf(world: World, namespace: string, labels = ''): Pod[] {
  return selectedPods(viewOf(world), namespace, labels);
}

/** @param stranger  the pod that tries to connect; by default one of the door */
export async function openFence(
  world: World,
  system: System,
  stranger = doorPod(world, system),
): Promise<Fence | undefined> {
  const areOpen = await together(world, system.fences, (gateway, fence) => isOpen(gateway, system, fence, stranger));
  return system.fences[areOpen.indexOf(true)];
}

const hasAddress = ({ status }: Pod) => Boolean(status?.podIP);

function doorPod(world: World, system: System): Pod | undefined {
  // The door may share its namespace with the pods that may connect.
  const { namespace, name } = doorOf(system);
  const selector = Object.entries(doorService(world, system)?.spec?.selector ?? { app: name });
  const labels = namespace === system.namespace ? selector.map((label) => label.join('=')).join(',') : '';
  return podsOf(world, namespace, labels).find((pod) => hasAddress(pod) && pod.status?.phase === 'Running');
}

async function isOpen(
  gateway: Gateway,
  system: System,
  { path, pods, port }: Fence,
  stranger: Pod | undefined,
): Promise<boolean> {
  const { world } = gateway;
  if (path !== '') {
    const answer = await request(world, system, { path, send: '' }, gateway);
    return answer.ok && answer.status < 400;
  }
  const target = podsOf(world, system.namespace, pods).find(hasAddress);
  const host = stranger?.spec.nodeName;
  if (!host || !target || !world.kernel.state.hosts.has(host)) return false;
  const from = { host, ip: stranger.status?.podIP, timeoutMs: CONNECT_MS };
  const answer = await gateway.call(`${target.status?.podIP}:${port}`, { method: 'GET', path: '/' }, from);
  // A database ends a connection that speaks HTTP, but only after it has let it in.
  return answer.ok || !/time(d )?out|deadline|refused|unreachable|no route/i.test(answer.error);
}

export async function isApiWritable(world: World): Promise<boolean> {
  return (await checkByRequest(createGateway(world), { kind: 'apiWritable' })).met;
}

/** @returns the first of the released Deployments that does not have all of its pods up to date and Ready */
export function hangingDeployment(world: World, system: System): string | undefined {
  return releasedIn(world, system).find((name) => {
    const deployment = objectNamed(world.kernel.state, `deployment/${system.namespace}/${name}`);
    return deployment === undefined || !isRolledOut(deployment);
  });
}

type SeenSymptom = Symptom & Partial<FailedVisit>;

/** The symptom for which the engineer is called; undefined if no alert fires and nobody notices anything. */
export async function symptomIn(world: World, draft: Draft): Promise<SeenSymptom | undefined> {
  const firing = await firingAlert(world, draft);
  const alert = firing && (await withSender(world, draft.system, firing));
  const complaint = await complaintIn(world, draft.system);
  return alert ? { ...(complaint ?? { kind: 'alert' }), alert } : complaint;
}

/** The symptom that a person would report first. */
async function complaintIn(world: World, system: System): Promise<SeenSymptom | undefined> {
  const failed = await failedVisit(world, system);
  if (failed) return failed;
  if (!(await isApiWritable(world))) return { kind: 'kubectl' };
  if (hangingDeployment(world, system) !== undefined) return { kind: 'release' };
  const fence = await openFence(world, system);
  return fence && { kind: 'open', of: namesOf(fence) };
}
