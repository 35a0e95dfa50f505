/** Finds components and add-ons that look healthy, but keep logging errors. */

import { objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { componentRef } from '../../../../sim/diagnosis/refs.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import type { KernelState, LogLine, Process } from '../../../../sim/kernel/state.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { isKubeletConfigFile, lastChangeToFile } from '../../changes/past-inputs.ts';
import { defined, type Finding, finding, type Investigation, processOfContainer } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { errorIn } from '../../readers/log-lines.ts';
import { lastChangeToDependencies } from '../../readers/owners.ts';
import { whyRefusedByCloud } from '../control-plane/cloud.ts';
import { whyEarlyTokens } from '../control-plane/early-tokens.ts';
import { whyRequestRefused } from '../control-plane/refusals.ts';
import { whyNoAccess } from '../workloads/dependencies.ts';

/** Errors as klog, CoreDNS, logrus, zap and Traefik write them; not those of web servers and databases. */
const ERROR = /^E\d{4} |^\[ERROR\] plugin|level=error|"level":"error"|^\S+ ERR /;
/** Add-ons also ask for custom resources that are optional, such as those of snapshots. */
const NO_SUCH_API = /404 page not found|could not find the requested resource/;
const TOO_EARLY = /service account token is (not valid yet|issued in the future)/;
/** Programs repeat a failed attempt at least this often. */
const REPEAT_US = 65 * SECOND;

/** An error that does not recur is what remains of a fixed fault. */
export function whyRepeatedErrors(context: Investigation): readonly Finding[] {
  const { state } = context;
  const errors = [...state.processes.values()].flatMap((process) => {
    const line = lastError(state, process, state.now - REPEAT_US);
    return line === undefined ? [] : { process, text: line.text };
  });
  const early = errors.some(({ text }) => TOO_EARLY.test(text)) ? whyEarlyTokens(context) : undefined;
  // Only the API server logs why it refuses a token.
  const isExplained = (text: string) => early !== undefined && (TOO_EARLY.test(text) || text.includes('Unauthorized'));
  const others = errors
    .filter(({ text }) => !isExplained(text))
    .map(({ process, text }) => whyLogs(context, process, text));
  return defined([early, ...others]).map((found) => ({ ...found, mustRecur: true }));
}

export function isComponentError(line: string): boolean {
  return ERROR.test(line);
}

function lastError({ hosts }: KernelState, { host, log }: Process, since: number): LogLine | undefined {
  const line = hosts
    .get(host)
    ?.logs.get(log)
    ?.findLast(({ at, text }) => at < since || (isComponentError(text) && !NO_SUCH_API.test(text)));
  return line !== undefined && line.at >= since ? line : undefined;
}

function whyLogs(context: Investigation, process: Process, line: string): Finding {
  const pod = (objectsOf(context.state, 'pods') as Pod[]).find(
    ({ spec, status }) =>
      status?.podIP === process.ip &&
      spec.nodeName &&
      status.containerStatuses?.some((each) => processOfContainer(context, each) === process),
  );
  const subject = pod === undefined ? componentRef(process.program, process.host) : refTo(context, pod);
  const own = () =>
    pod === undefined
      ? lastChangeToFile(context, process.host, isKubeletConfigFile)
      : (whyNoAccess(context, pod, line) ?? lastChangeToDependencies(context, pod));
  return finding(
    { kind: 'keepsSaying', subject, error: errorIn(line) },
    whyRequestRefused(context, line, pod?.metadata.namespace ?? '') ?? whyRefusedByCloud(context, line) ?? own(),
  );
}
