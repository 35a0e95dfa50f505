/** Explains tokens that an API server has issued while its clock was ahead. They are refused until the time of their issue comes. */

import { machineRef } from '../../../../sim/diagnosis/refs.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { lastClockFault } from '../../changes/past-inputs.ts';
import { type Finding, finding, type Investigation, processOf, remark, type Statement } from '../../core/finding.ts';

/** A longer wait is a fault, although it ends. */
const PATIENCE_SECONDS = 1_000;

/** @returns a remark if the tokens become valid soon; undefined if no clock was ahead, or one is still wrong */
export function whyEarlyTokens(context: Investigation): Finding | undefined {
  const { inputs, state } = context;
  const isIssuer = (host: string) => processOf(context, host, 'kube-apiserver') !== undefined;
  if ([...state.hosts.values()].some(({ name, clockSkewMs }) => clockSkewMs !== 0 && isIssuer(name))) return undefined;
  const skewsUs = new Map<string, number>();
  let furthest = { host: '', shownUs: 0 };
  for (const { at, input, refused } of inputs) {
    if (refused === true || input.type !== 'fault' || input.fault.kind !== 'clock-skew') continue;
    const { host, seconds } = input.fault;
    const shownUs = at + (skewsUs.get(host) ?? 0);
    if (isIssuer(host) && shownUs > Math.max(at, furthest.shownUs)) furthest = { host, shownUs };
    skewsUs.set(host, input.heal ? 0 : seconds * SECOND);
  }
  if (furthest.host === '') return undefined;
  const seconds = Math.max(1, Math.ceil((furthest.shownUs - state.now) / SECOND));
  const statement = { kind: 'earlyTokens', subject: machineRef(furthest.host), seconds } satisfies Statement;
  return seconds > PATIENCE_SECONDS ? finding(statement, lastClockFault(context, furthest.host)) : remark(statement);
}
