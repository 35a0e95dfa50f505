/** Tells from its state whether a program gets answers from the API server: its Lease, or else its open watches. */

import { memoryOf, runs } from '../../../sim/cluster/observe/processes.ts';
import type { ApiClient } from '../../../sim/k8s/client/api-client.ts';
import type { Election } from '../../../sim/k8s/client/leader-election.ts';
import type { Process } from '../../../sim/kernel/state.ts';
import { isRecord } from '../../../sim/lib/is-record.ts';
import { MILLISECOND, SECOND } from '../../../sim/lib/units.ts';
import { type Investigation, processesOf } from '../core/finding.ts';
import { lastLine } from './log-lines.ts';

const CLIENTS = ['kubelet', 'kube-scheduler', 'kube-controller-manager', 'kube-proxy'] as const;

export function clientOf(process: Process): ApiClient | undefined {
  return CLIENTS.map((program) => memoryOf(process, program)?.client).find(Boolean);
}

/** Programs that elect a leader keep that in a field `election`. */
export function electionOf({ memory }: Process): Election | undefined {
  return isRecord(memory) && isElection(memory['election']) ? memory['election'] : undefined;
}

function isElection(value: unknown): value is Election {
  return isRecord(value) && 'leading' in value;
}

/** Errors of the parts of a client that keep its watches, its Lease, its Node and its first certificate. */
const CLIENT_ERROR =
  /^E\d{4} [\d:. ]+(reflector|leaderelection|controller|kubelet_node_status|certificate_manager)\.go:\d+\]/;
/** A client repeats a failed request at least this often. */
const STILL_TRYING_US = 65 * SECOND;

/** The error that keeps a component from the API server; '' if it gets answers, whatever it has logged. */
export function clientError(context: Investigation, process: Process): string {
  if (getsAnswers(context, process)) return '';
  const since = Math.max(process.startedAt, context.state.now - STILL_TRYING_US);
  return lastLine(context, process.host, process.program, (text) => CLIENT_ERROR.test(text), since);
}

/** A Lease tells more than a watch, which stays open after its credentials have expired. */
function getsAnswers(context: Investigation, process: Process): boolean {
  const { now, calls } = context.state;
  if (runs(process, 'kubelet') && process.memory.config?.registerNode !== false)
    return process.memory.registered && process.memory.leaseFailures === 0;
  const election = electionOf(process);
  if (election !== undefined)
    return election.seen !== undefined && now - election.seenAt < election.renewDeadlineMs * MILLISECOND;
  return processesOf(context, 'kube-apiserver').some(({ memory }) =>
    [...memory.watchers.values()].some(({ call }) => calls.get(call)?.caller === process),
  );
}
