/** How the newest requests of each caller have ended. It reaches further back than the recorded calls, which keep only ten of a kind. */

import { isRecord } from '../lib/is-record.ts';
import { isDnsAnswer, isDnsQuestion } from '../lib/network/dns.ts';
import { MILLISECOND, type Us } from '../lib/units.ts';
import { type CallEnd, HUNG_UP, isCommand, type Party, type RecordedCall, type SentRequest } from './recorded-calls.ts';

const MAX_CALLERS = 16;
const MAX_OF_CALLER = 400;
/** A call that begins so soon after a look-up continues it. */
const LOOKUP_GAP_US: Us = 50 * MILLISECOND;

/** @param sent  by caller; the one that has been silent for longest comes first */
export function keepRequest(sent: Map<string, SentRequest[]>, call: RecordedCall, end: CallEnd): void {
  if (call.protocol === 'icmp') return;
  const key = keyOf(call.caller);
  const requests = sent.get(key) ?? [];
  const last = requests.at(-1);
  const lookup = last?.isLookup && call.at - last.endedAt < LOOKUP_GAP_US ? requests.pop() : undefined;
  const isLookup = isDnsQuestion(call.body);
  // A resolver asks for several types of address, and one is enough.
  const isResolved = isLookup && lookup?.isFailure === false;
  const isFailure = !isResolved && hasFailed(call, end);
  const { answered = 0, lost = 0, firstAnswer } = requests.findLast((each) => isCountedWith(each, call))?.totals ?? {};
  requests.push(
    Object.freeze({
      at: lookup?.at ?? call.at,
      endedAt: end.at,
      caller: Object.freeze({ ...call.caller }),
      address: call.address,
      server: backendOf(call),
      isLookup,
      isFailure,
      totals: Object.freeze({
        answered: answered + Number(!isFailure),
        lost: lost + Number(isFailure),
        firstAnswer: firstAnswer ?? (isFailure ? undefined : Object.freeze({ at: end.at, lost })),
      }),
    }),
  );
  if (requests.length > MAX_OF_CALLER) requests.shift();
  sent.delete(key);
  sent.set(key, requests);
  if (sent.size > MAX_CALLERS) sent.delete(sent.keys().next().value ?? '');
}

function isCountedWith(earlier: SentRequest, { address, caller }: RecordedCall): boolean {
  return isCommand(caller) ? isCommand(earlier.caller) && earlier.address === address : !isCommand(earlier.caller);
}

/** The proxy of an Ingress passes a request on, and so does a program outside the pods, such as `kubectl port-forward`. */
function backendOf({ calls, route, server }: RecordedCall): string | undefined {
  const next = calls.at(-1);
  if (route) return next && backendOf(next);
  return next && server && keyOf(server) === server.host ? backendOf(next) : server?.process;
}

/** The processes of containers have the ids `HOST/NAMESPACE/POD/CONTAINER…`. */
function keyOf({ host, process }: Party): string {
  const [, namespace, pod, container] = process.split('/');
  return container === undefined ? host : `pod/${namespace}/${pod}`;
}

function hasFailed({ body: asked, server }: RecordedCall, { body, error }: CallEnd): boolean {
  // A client that has its answer closes an open connection.
  if (error !== undefined) return error !== HUNG_UP || server === undefined || (isRecord(asked) && 'path' in asked);
  if (isDnsAnswer(body)) return body.answers.length === 0;
  return isRecord(body) && typeof body['status'] === 'number' && body['status'] >= 400;
}
