/** `why` in one sentence, for the judge of incidents and the result of an exam. */

import type { World } from '../../../sim/cluster/world.ts';
import { areSame, machineRef } from '../../../sim/diagnosis/refs.ts';
import { causesOf, defined, type Finding } from '../core/finding.ts';
import type { Question, Work } from '../core/question.ts';
import { investigationOf } from '../inquiry/investigation.ts';
import { whyObject } from '../inquiry/objects.ts';
import { whyMachines } from '../rules/control-plane/machines.ts';
import { askAbout, askAboutNewest, isUnexplained, lastFailedRequest } from '../rules/requests/requests.ts';
import type { TestRequest } from '../rules/requests/send.ts';
import { beliefBehind } from '../steps/restarts/beliefs.ts';
import { survey } from './verdicts.ts';

export interface Suspects {
  /** The faults of these machines come first, because their pods only show the effects. */
  readonly machines: readonly string[];
  /** Of the laptop's requests that should succeed. */
  readonly paths: readonly string[];
}

/** The state at the root of what is wrong. It names no change, because it tests no origins. */
export function* deepestReason(world: World, { machines, paths }: Suspects): Work<Finding | undefined> {
  const context = investigationOf(world, whyObject);
  const ofMachine = defined(whyMachines(context)).find((each) =>
    machines.some((machine) => areSame(each.subject, machineRef(machine))),
  );
  if (ofMachine) return rootOf(ofMachine);
  const request = lastFailedRequest(
    context,
    ({ asked, from }) => from.host === 'laptop' && 'path' in asked && paths.includes(asked.path),
  );
  if (request && !isUnexplained(request))
    return yield* reasonOf({ world, context, inquiry: request.inquiry }, request.answer);
  const { question, faults } = yield* survey(world, context);
  // What a running program logs may be only an echo, so the end of the request says more.
  const first = faults.find((each) => rootOf(each).kind !== 'keepsSaying') ?? request?.answer ?? faults[0];
  return (
    first && (yield* reasonOf(first === request?.answer ? { ...question, inquiry: request.inquiry } : question, first))
  );
}

function* reasonOf(question: Question, fault: Finding): Work<Finding> {
  return (yield* beliefBehind(question, fault)) ?? rootOf(fault);
}

/** The root of a request's failure; undefined if it works, or if no rule knows why not. */
export function reasonOfRequest(world: World, request: TestRequest): Finding | undefined {
  return rootBelow(askAbout(investigationOf(world, whyObject), request)?.answer);
}

/** The same for the last request that a command has sent since this time. An earlier one may have been meant to fail. */
export function reasonOfLastRequest(world: World, sinceUs: number): Finding | undefined {
  return rootBelow(askAboutNewest(investigationOf(world, whyObject), sinceUs)?.answer);
}

function rootBelow(answer: Finding | undefined): Finding | undefined {
  const root = answer && rootOf(answer);
  return root === answer ? undefined : root;
}

function rootOf(found: Finding): Finding {
  const cause = causesOf(found).find(({ atUs }) => atUs === undefined);
  return cause ? rootOf(cause) : found;
}
