/** Shows what a program was started with, and its last lines where it does nothing. */

import { filesOfImage } from '../../../../sim/cluster/observe/images.ts';
import { wasKilledForNode } from '../../../../sim/cluster/observe/memory-shortages.ts';
import { runsIn } from '../../../../sim/diagnosis/diagnosis.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { fact, listOf } from '../../core/facts.ts';
import { type Finding, type Investigation, machineOfNode, processesOf } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { logOf } from '../../readers/logs.ts';
import { inPod, kubectl } from '../../readers/places.ts';
import { portsOf } from '../../readers/ports.ts';
import { commandMistakeIn, repeatsProgram } from './command-lines.ts';
import { type Failure, statusOf } from './failures.ts';
import { aboutMemoryLimit } from './resources.ts';

const ERROR = /\b(error|fatal|emerg|panic|exception|invalid|unknown|unrecognized|denied|cannot|failed)\b|Error:/i;
const BAD_COMMAND =
  /exec: .*no such file|not found|unknown|unrecognized|invalid option|illegal option|usage|syntax error/i;
/** A program that rejects its arguments says why, and then how to use it. */
const HELP = /^\s*(usage:|(try|see|run|use) .*(--help|-h)\b)/i;

export function aboutProgram(context: Investigation, failure: Failure): readonly Finding[] {
  const { pod, container, kind, hasEnded, said, log, errors } = failure;
  const logs = kubectl('logs', pod, `-c ${container.name}`);
  const isNew = (line: string) => line.trim() !== '' && !said.error.includes(line.trim().slice(-60));
  if (hasEnded) {
    const isTold = log.some((line) => ERROR.test(line) && !isNew(line) && line.trim() !== '');
    const beforeHelp = log.find((line, i) => HELP.test(log[i + 1] ?? '') && !HELP.test(line) && isNew(line));
    const error = isTold ? undefined : (beforeHelp ?? log.findLast((line) => ERROR.test(line)));
    const logged =
      error === undefined ? [] : [fact(logs, { kind: 'containerLogged', container: container.name, error })];
    return [...logged, ...aboutEnd(context, failure)];
  }
  const isUnready = (kind === 'podNotReady' || kind === 'probeKills') && errors.length <= 1;
  // A server that listens has started, and its last line is about some request.
  const isDeaf = portsOf(context, pod).length === 0 || /failed:\s*$/.test(failure.probe);
  if (kind !== 'staysSilent' && kind !== 'initRuns' && !(isDeaf && (isUnready || kind === 'wrongPort'))) return [];
  const last = log.at(-1);
  return [
    ...(last !== undefined && isNew(last) ? [fact(logs, { kind: 'lastSaid', error: last })] : []),
    ...(container.command !== undefined || kind === 'initRuns' ? aboutCommand(context, failure) : []),
    ...(kind === 'initRuns' ? aboutInitServer(context, failure) : []),
  ];
}

function aboutEnd(context: Investigation, failure: Failure): readonly Finding[] {
  const { pod, container, errors } = failure;
  const { state, lastState } = statusOf(pod, container) ?? {};
  const { reason, exitCode, containerID } = state?.terminated ?? lastState?.terminated ?? {};
  const describe = kubectl('describe', pod);
  const limit = container.resources?.limits?.['memory'];
  if (reason === 'OOMKilled' || /OOM-killed/.test(errors.join()))
    return limit === undefined || wasKilledForNode(context.state.hosts.values(), containerID)
      ? []
      : aboutMemoryLimit(context, pod, container.name, String(limit));
  const hook = container.lifecycle?.postStart;
  if (hook !== undefined && context.lastEvent(pod, 'FailedPostStartHook') !== '')
    return [
      fact(describe, { kind: 'hookRuns', container: container.name, hook: JSON.stringify(hook) }),
      ...aboutWords(failure, hook.exec?.command ?? []),
    ];
  const taken = errors.find((error) => /already in use|EADDRINUSE/i.test(error));
  if (taken !== undefined) return aboutListener(context, failure, taken);
  if (exitCode === 0 && pod.spec.restartPolicy === 'Always')
    return [...aboutCommand(context, failure), fact(describe, { kind: 'restartsAlways' })];
  const isOwn = (container.command ?? container.args) !== undefined;
  const isRejected = BAD_COMMAND.test(errors[0] ?? '') || errors.some((error) => HELP.test(error));
  const hasMistake =
    commandMistakeIn([...(container.command ?? []), ...(container.args ?? [])], errors.join('\n')) !== undefined;
  return isOwn && (errors.length === 0 || isRejected || hasMistake) ? aboutCommand(context, failure) : [];
}

function aboutListener(context: Investigation, { pod }: Failure, error: string): readonly Finding[] {
  const host = machineOfNode(context, pod.spec.nodeName);
  const address = pod.spec.hostNetwork === true ? pod.status?.podIP : `${host}/${pod.status?.podIP}`;
  return [...error.matchAll(/(?::|port )(\d+)\b/g)].flatMap(([, port = '']) => {
    const holder = context.state.listeners.get(`${address}:${port}`)?.process;
    return holder ? fact(inPod(pod, 'netstat -ltn'), { kind: 'portHeld', port, holder: holder.id }) : [];
  });
}

/** As it is written, because an expanded line may contain the value of a Secret. */
function aboutCommand({ spec }: Investigation, failure: Failure): readonly Finding[] {
  const { pod, container } = failure;
  const { command = [], args = [], name, image } = container;
  const { entrypoint, cmd } = filesOfImage(spec, image ?? '');
  const line = command.length > 0 ? [...command, ...args] : [...entrypoint, ...(args.length > 0 ? args : cmd)];
  const replaced = command.length > 0 && entrypoint.length > 0 ? JSON.stringify(entrypoint) : '';
  const describe = kubectl('describe', pod);
  return [
    fact(describe, { kind: 'runsCommand', container: name, line: JSON.stringify(line), entrypoint: replaced }),
    ...aboutWords(failure, [...command, ...args]),
    ...(command.length === 0 && repeatsProgram(entrypoint, args)
      ? [fact(describe, { kind: 'afterEntrypoint', entrypoint: JSON.stringify(entrypoint) })]
      : []),
  ];
}

/** What is wrong with the words of a container's, a probe's or a hook's command. */
export function aboutWords({ pod, container, errors }: Failure, words: readonly string[]): readonly Finding[] {
  const describe = kubectl('describe', pod);
  const error = errors.join('\n');
  const mistake = commandMistakeIn(words, error);
  if (mistake !== undefined) return [fact(describe, mistake.says)];
  const [program = ''] = words;
  const isMissing = /^\w[\w.-]*$/.test(program) && error.includes(`"${program}": executable file not found`);
  return isMissing ? [fact(describe, { kind: 'lacksProgram', image: container.image ?? '', program })] : [];
}

/** Without a sidecar or the node's network, every open port of the pod belongs to the init container that runs. */
function aboutInitServer(context: Investigation, { pod, container }: Failure): readonly Finding[] {
  const isAlone =
    pod.spec.hostNetwork !== true && !pod.spec.initContainers?.some((each) => each.restartPolicy === 'Always');
  const ports = isAlone ? portsOf(context, pod).join(', ') : '';
  return ports ? [fact(kubectl('describe', pod), { kind: 'initServes', container: container.name, ports })] : [];
}

/** The scheduler that a pod waits for, or else the names of those that run. */
export function aboutScheduler(context: Investigation, { spec }: Pod): readonly Finding[] {
  const schedulers = processesOf(context, 'kube-scheduler');
  const namesOf = ({ memory }: (typeof schedulers)[number]) =>
    memory.settings?.configuration.profiles.map(({ schedulerName }) => schedulerName) ?? [];
  const process = schedulers.find((each) => namesOf(each).includes(spec.schedulerName ?? ''));
  if (process === undefined)
    return [fact('kubectl get pods -A', { kind: 'schedulersRun', names: listOf(schedulers.flatMap(namesOf)) })];
  const pod = context.objects<Pod>('pods').find((each) => runsIn(process, each));
  const last = pod && logOf(context, pod).at(-1);
  if (pod === undefined || last === undefined) return [];
  return [
    fact(kubectl('logs', pod), {
      kind: 'lastLineOf',
      subject: refTo(context, pod),
      error: last.replace(/^.*?\] /, ''),
    }),
  ];
}
