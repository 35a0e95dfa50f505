/** Puts a copy of the cluster through the events that production meets sooner or later, step by step, and reports the first failure. */

import { createGateway } from '../../../shell/laptop/gateway/gateway.ts';
import { isTrue } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { Pod } from '../../../sim/k8s/api/types.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import { podsOwnedBy, viewOf } from '../../goals/cluster-view.ts';
import { letPass, runIn } from '../../start/unseen.ts';
import { nextMoment } from '../../texts/backstory-clock.ts';
import type { LocalizedText } from '../../texts/localized-text.ts';
import { releaseCommand } from '../draft.ts';
import type { Demand, Shortfall } from '../failure.ts';
import type { Draft } from '../incident.ts';
import { releasedIn } from '../successors.ts';
import { failedVisit, hangingDeployment } from '../visit.ts';
import { clusterTrouble, machinesInService, strangerTrouble } from './cluster.ts';
import { copyOf } from './laptop.ts';
import { NightProgress } from './night-progress.ts';
import { lostRecord, writeRecord } from './records.ts';
import { alertFailure, failureOf, isReleaseUnderWay, PATIENCE_SECONDS, serviceFailures } from './service.ts';
import { localized } from './words.ts';

export interface NightWatcher {
  /** Once it is false, the night ends early and its result means nothing. */
  isWanted(): boolean;
  /** @param share  how much of the night is done, 0…1 */
  onProgress(share: number): void;
}

export interface NightOptions extends NightWatcher {
  readonly leftOut: readonly Demand[];
}

export interface FailedNight extends Shortfall {
  /** The copy, at the moment of the failure. */
  readonly world: World;
  /** The machine that had just rebooted. */
  readonly machine: string | undefined;
}

interface Night extends NightOptions {
  readonly world: World;
  readonly draft: Draft;
  readonly beganUs: number;
  /** The values that the judge has sent with the system's form. */
  readonly written: string[];
  /** Lets simulated time pass, and reports the progress. */
  pass(seconds: number): Promise<void>;
}

interface Step {
  readonly demand?: Demand;
  /** The event of this step, as the start of the sentence about a failure. Undefined for a step that only looks. */
  readonly event?: LocalizedText;
  readonly machine?: string;
  /** The simulated time that it usually takes. Only the progress depends on it. */
  readonly usualSeconds?: number;
  run(night: Night): Promise<Shortfall | undefined>;
}

const MORNING = '06:00';
const NIGHT_SECONDS = 600;
/** After the last reboot, so that an outage can return that a restart has only relieved. */
const LEAST_QUIET_SECONDS = 300;
const QUIET_LOOK_SECONDS = 60;
const EVENING_SECONDS = 60;
/** As long as the command `reboot` takes. */
const BOOT_SECONDS = 15;
/** Until the API shows what a step has done. */
const NOTICE_SECONDS = 10;
/** Downtime up to here is no fault. Programs that start before their dependencies need several rounds of back-off. */
const RECOVERY_SECONDS = 240;
const LOOK_SECONDS = 3;

export async function tryNight(real: World, draft: Draft, options: NightOptions): Promise<FailedNight | undefined> {
  const world = await copyOf(real);
  const steps = stepsOf(world, draft).filter(({ demand }) => !demand || !options.leftOut.includes(demand));
  const progress = new NightProgress(steps.map(({ usualSeconds = LOOK_SECONDS }) => usualSeconds));
  const pass = async (seconds: number) => {
    await letPass(world, seconds);
    options.onProgress(progress.advance(seconds));
  };
  const night: Night = { ...options, world, draft, beganUs: world.now, written: [], pass };
  for (const { demand, event, machine, run } of steps) {
    if (!night.isWanted()) return undefined;
    progress.beginStep();
    const time = clockOf(world);
    const found = await run(night);
    if (found === undefined) continue;
    const detail = event ? localized((words) => words.after(time, event, found.detail)) : found.detail;
    return { world, machine, detail, check: found.check, demand: found.demand ?? demand };
  }
  return undefined;
}

function stepsOf(world: World, draft: Draft): Step[] {
  const released = localized((words) => words.released);
  return [
    { run: async (night) => (await recovery(night)) ?? inspection(night) },
    { demand: 'hours', event: localized((words) => words.wentHome), run: evening },
    { run: sleepUntilMorning },
    { event: released, usualSeconds: 20, run: release },
    { demand: 'pods', event: localized((words) => words.podsReplaced), usualSeconds: 40, run: replacePods },
    ...machinesInService(world, draft).map(
      (machine): Step => ({
        demand: 'reboots',
        event: localized((words) => words.rebooted(machine)),
        machine,
        usualSeconds: 50,
        run: (night) => reboot(night, machine),
      }),
    ),
    { demand: 'hours', usualSeconds: LEAST_QUIET_SECONDS, run: quietTime },
    { demand: 'hours', event: localized((words) => words.dayBegan), run: morningInspection },
    { demand: 'hours', event: released, usualSeconds: 20, run: release },
  ];
}

const clockOf = (world: World) => new Date(createGateway(world).now('laptop')).toISOString().slice(11, 16);

/** An outage that was only relieved may return at once, and the release or a reboot could end it by chance. */
async function evening(night: Night): Promise<Shortfall | undefined> {
  if (!night.draft.causes.some(({ develops }) => develops)) return undefined;
  await night.pass(EVENING_SECONDS);
  return recovery(night);
}

/** The machines are suspended meanwhile, which costs nothing. */
async function sleepUntilMorning({ world, leftOut }: Night): Promise<undefined> {
  const gateway = createGateway(world);
  const nowMs = gateway.now('laptop');
  const ms = nextMoment(MORNING, nowMs) - nowMs;
  if (ms > 0 && !leftOut.includes('hours')) gateway.inject({ type: 'sleep', ms });
}

/** @returns false if the cluster refuses it */
export async function startRelease(world: World, { system }: Draft): Promise<boolean> {
  const command = releaseCommand({ ...system, released: releasedIn(world, system) });
  // kubectl refuses a second restart within a second.
  return (await runIn(world, `sleep 1; ${command}`)).exitCode === 0;
}

async function release(night: Night): Promise<Shortfall | undefined> {
  const { world, draft } = night;
  const failure = (detail: LocalizedText): Shortfall => ({ check: 'release', detail });
  if (!(await startRelease(world, draft))) return failure(localized((words) => words.releaseRefused));
  const sinceUs = world.now;
  for (;;) {
    await night.pass(LOOK_SECONDS);
    const hanging = hangingDeployment(world, draft.system);
    if (hanging === undefined) break;
    const mayFinish =
      world.now < sinceUs + PATIENCE_SECONDS * SECOND || isReleaseUnderWay(world, draft.system, sinceUs);
    if (!mayFinish || !night.isWanted()) return failure(localized((words) => words.hangs(hanging)));
  }
  const found = await recovery(night);
  return found && { ...found, check: 'release' };
}

async function replacePods(night: Night): Promise<Shortfall | undefined> {
  await runIn(night.world, 'kubectl delete pods --all --all-namespaces --wait=false');
  await night.pass(NOTICE_SECONDS);
  return recovery(night);
}

async function reboot(night: Night, host: string): Promise<Shortfall | undefined> {
  const { world } = night;
  // Nobody switches on a machine that has no power.
  if (world.kernel.state.hosts.get(host)?.powered !== true) return undefined;
  const fault = { kind: 'power', host } as const;
  world.inject({ type: 'fault', fault, heal: false });
  await night.pass(BOOT_SECONDS);
  world.inject({ type: 'fault', fault, heal: true });
  await night.pass(NOTICE_SECONDS);
  return recovery(night);
}

/** Nothing is done to the cluster, so nothing may fail even for a moment. */
async function quietTime(night: Night): Promise<Shortfall | undefined> {
  const { world, draft } = night;
  const endUs = Math.max(night.beganUs + NIGHT_SECONDS * SECOND, world.now + LEAST_QUIET_SECONDS * SECOND);
  const before = ownPods(night).filter((pod) => isTrue(pod, 'Ready'));
  while (world.now < endUs && night.isWanted()) {
    await night.pass(Math.min(QUIET_LOOK_SECONDS, Math.ceil((endUs - world.now) / SECOND)));
    const visit = await failedVisit(world, draft.system);
    const found = visit ? failureOf(visit).detail : endedPod(before, ownPods(night));
    if (found) return { check: 'morning', detail: localized((words) => words.later(clockOf(world), found)) };
  }
  return undefined;
}

/** The pods of the system's own workloads, without those that a learner has started to look around. */
function ownPods({ world, draft: { system } }: Night): Pod[] {
  const names = [...releasedIn(world, system), ...(system.roles['store'] ?? [])];
  return names.flatMap((name) =>
    ['deployment', 'statefulset'].flatMap((kind) => podsOwnedBy(viewOf(world), `${kind}/${system.namespace}/${name}`)),
  );
}

function endedPod(before: readonly Pod[], now: readonly Pod[]): LocalizedText | undefined {
  const restartsOf = ({ status }: Pod) => status?.containerStatuses?.map((each) => each.restartCount).join();
  const ended = now.find((pod) =>
    before.some(
      (old) =>
        old.metadata.uid === pod.metadata.uid &&
        (pod.status?.phase === 'Failed' || restartsOf(old) !== restartsOf(pod)),
    ),
  );
  return ended && localized((words) => words.podEnded(ended.metadata.name));
}

/** Waits until everything works again, and then reads the stored data. */
async function recovery(night: Night): Promise<Shortfall | undefined> {
  const { world, draft, leftOut } = night;
  const sinceUs = world.now;
  for (let pauseSeconds = LOOK_SECONDS; ; await night.pass(pauseSeconds)) {
    const isLate = world.now > sinceUs + RECOVERY_SECONDS * SECOND && !isReleaseUnderWay(world, draft.system, sinceUs);
    const below = leftOut.includes('cluster') ? undefined : clusterTrouble(world, draft);
    const isLast = isLate || !night.isWanted();
    const lacking = hangingDeployment(world, draft.system);
    if (!isLast && (below || lacking !== undefined)) continue;
    const [failure] = await serviceFailures(world, draft.system);
    if (failure === undefined) return below ?? lostRecords(night);
    if (isLast) {
      if (failure.check === 'data' || failure.check === 'fences') return failure;
      if (failure.check === 'visitors' || lacking === undefined) return { ...failure, check: 'morning' };
      return below ?? { check: 'morning', detail: localized((words) => words.lacksPods(lacking)) };
    }
    pauseSeconds = Math.min(pauseSeconds + LOOK_SECONDS, QUIET_LOOK_SECONDS);
  }
}

/** The checks that leave something behind, at the beginning and at the end. */
async function inspection(night: Night): Promise<Shortfall | undefined> {
  const { world, draft, leftOut, written } = night;
  const value = await writeRecord(world, draft.system);
  if (value !== undefined) written.push(value);
  return (
    (await lostRecords(night)) ?? (leftOut.includes('strangers') ? undefined : strangerTrouble(world, draft.system))
  );
}

async function morningInspection(night: Night): Promise<Shortfall | undefined> {
  const alert = await alertFailure(night.world, night.draft);
  return alert ? { ...alert, check: 'morning' } : ((await recovery(night)) ?? inspection(night));
}

async function lostRecords({ world, draft, leftOut, written }: Night): Promise<Shortfall | undefined> {
  return leftOut.includes('records') ? undefined : lostRecord(world, draft.system, written);
}
