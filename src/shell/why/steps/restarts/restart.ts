/** Restarts programs in a copy of the world, and watches which faults end. */

import type { Input, World } from '../../../../sim/cluster/world.ts';
import { areAlike, type Ref } from '../../../../sim/diagnosis/refs.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { unitStatus } from '../../../../sim/linux/systemd/systemd-units.ts';
import { canAfford, priceIn, runWithin } from '../../core/budget.ts';
import { defined, type Finding, type Investigation, problemsOf, processOf } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import type { Question, Work } from '../../core/question.ts';
import { hasWorkingRequest, topicOf, topicsOf } from '../../core/topics.ts';
import { investigationOf } from '../../inquiry/investigation.ts';
import { topOwnerOf } from '../../readers/owners.ts';
import { onMachine } from '../../readers/places.ts';
import type { Holder } from '../../rules/beliefs/holders.ts';
import { hasLostApiServer } from '../../rules/control-plane/components.ts';
import { carryOut, counterpartOf, planOf } from '../trials/apply.ts';
import { isRequest, works } from '../trials/cure.ts';

export interface Restart {
  readonly subject: Ref;
  /** Undefined if a pod must be created again. */
  readonly command: string | undefined;
  /** @returns false if it is refused */
  begin(copy: World): Work<boolean>;
  isOver(copy: World, there: Investigation): boolean;
}

/** @returns undefined if nothing would start the program again */
export function restartOf(context: Investigation, { subject, process, place }: Holder): Restart | undefined {
  if (place !== undefined) {
    const object = topOwnerOf(context, place.pod);
    const canRestart = ['Deployment', 'StatefulSet', 'DaemonSet', 'Pod'].includes(object.kind);
    const plan = canRestart ? planOf(context, { object, changes: [], likelihood: 0 }) : undefined;
    return (
      plan && {
        subject: refTo(context, object),
        command: plan.command,
        begin: (copy) => carryOut(context, copy, plan),
        isOver: (copy) => works(counterpartOf(copy, object)),
      }
    );
  }
  const { id, host, program, mounts, startedAt } = process;
  const byInputs = (line: string, ...inputs: readonly Input[]): Restart => ({
    subject,
    command: onMachine(host, line),
    *begin(copy) {
      yield;
      return inputs.every((input) => copy.inject(input).ok);
    },
    isOver: (_copy, there) => (processOf(there, host, program)?.startedAt ?? 0) > startedAt,
  });
  // Deleting the mirror pod of a static pod restarts nothing.
  if (mounts !== undefined)
    return byInputs(`'sudo crictl stop $(sudo crictl ps -q --name ${program})'`, {
      type: 'signal',
      process: id,
      signal: 'SIGKILL',
    });
  const unit = unitStatus(context.kernel, host, program);
  if (unit === undefined) return undefined;
  const line = `sudo systemctl restart ${program}`;
  const restart: Input = { type: 'unit', host, verb: 'restart', unit: program };
  return unit.stale
    ? byInputs(`'sudo systemctl daemon-reload && ${line}'`, { ...restart, verb: 'daemon-reload' }, restart)
    : byInputs(line, restart);
}

/** The seconds after the restart at which the rules are asked. */
const LOOKS = [10, 30, 60, 120, 180];
/** A restart also erases the errors from which a fault is read, so the fault must stay away this long. */
const STAY_SECONDS = 60;
export const WAIT_SECONDS = 120;
/** Copying the world, or asking the rules, takes as long as this many events. */
const EVENTS_PER_LOOK = 800;

/** The faults that have ended for good, each with the seconds that this took at most. */
export type Cures = ReadonlyMap<Finding, number>;

/** @returns undefined if the experiment shows nothing */
export function* tryRestarts(
  question: Question,
  faults: readonly Finding[],
  restarts: readonly Restart[],
): Work<Cures | undefined> {
  const { world, context, inquiry } = question;
  const share = context.budget.trials;
  const price = priceIn(context.state, EVENTS_PER_LOOK);
  if (!canAfford(share, price)) return undefined;
  share.left -= price;
  const copy = world.fork();
  copy.stopKeyframes();
  // Requests go first, because the API server may be among the restarted.
  for (const restart of restarts.toSorted(
    (a, b) => Number(b.subject.type === 'object') - Number(a.subject.type === 'object'),
  ))
    if (!(yield* restart.begin(copy))) return undefined;
  const cures = new Map<Finding, number>();
  for (const seconds of LOOKS) {
    if (!(yield* runWithin(share, copy, world.now + seconds * SECOND))) return undefined;
    share.left -= price;
    const there = investigationOf(copy, context.examine);
    const isBack = restarts.every((each) => each.isOver(copy, there)) && !hasLostApiServer(context, there);
    const answers = isBack ? defined(inquiry(there)) : undefined;
    for (const fault of faults)
      if (answers === undefined || !isGone(fault, answers)) cures.delete(fault);
      else if (seconds <= WAIT_SECONDS && !cures.has(fault)) cures.set(fault, seconds);
    const hasWaited = cures.size === faults.length || seconds >= WAIT_SECONDS;
    if (hasWaited && [...cures.values()].every((since) => seconds >= since + STAY_SECONDS)) break;
  }
  return cures;
}

/** Another fault of the same subject is no cure. Only a stale cache is judged alone, because other stale caches may still harm its holder. */
function isGone(fault: Finding, answers: readonly Finding[]): boolean {
  if (isRequest(fault)) return hasWorkingRequest(answers);
  if (fault.kind === 'oldCache') return !topicsOf(answers).has(topicOf(fault));
  // Programs log an error or two during a restart.
  const isEcho = (each: Finding) => each.kind === 'keepsSaying' && fault.kind !== 'keepsSaying';
  return !answers
    .flatMap(problemsOf)
    .some((each) => !isEcho(each) && (topicOf(each) === topicOf(fault) || areAlike(each.subject, fault.subject)));
}
