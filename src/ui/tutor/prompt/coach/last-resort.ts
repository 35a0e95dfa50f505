/** The remarks that fit any failed line: the meaning of its error, or the usage of its command. */
import type { KubectlFailure } from '../../../../sim/k8s/kubectl/client.ts';
import { integer, nameOf, objects } from '../../../../sim/lib/fields.ts';
import { LAPTOP, targetOf } from '../shell/place.ts';
import { commandsOf } from '../shell/split-line.ts';
import { type Remark, supplying } from './advice.ts';
import { code, type Evidence } from './evidence.ts';
import { formsIn, hasForm } from './forms.ts';
import { callsIn, formOf } from './kubectl/call.ts';

type Failure = keyof Evidence['corrections']['failures'];

/** The errors of the shell and its usual programs. The first match wins. */
const failures: readonly (readonly [Failure, RegExp])[] = [
  [
    'noHost',
    /Could not resolve host|bad address|can't find .*NXDOMAIN|unable to resolve host|Name or service not known/,
  ],
  ['refused', /curl: \(7\)|Connection refused/],
  ['timeout', /curl: \(28\)|timed out|^Error: context deadline exceeded/m],
  ['httpError', /curl: \(22\)|server returned error/],
  ['badUrl', /curl: \([123]\)/],
  ['notExecutable', /^bash: \S+: Permission denied/m],
  ['directory', /: Is a directory/],
  ['noDirectory', /: Not a directory/],
  ['syntax', /syntax error/],
  ['sed', /^sed: .*(unterminated|unknown (command|option to))/m],
  ['base64', /^base64: /m],
  ['helmArguments', /must either provide a name|"helm \w+" requires/],
  ['noRelease', /release: not found|has no deployed releases/],
  ['nameEverywhere', /by name across all namespaces/],
  ['readOnly', /Read-only file system/],
  ['noField', /field ".*" does not exist/],
  ['noRevision', /no rollout history found|unable to find specified revision/],
  ['waiting', /exceeded its progress deadline/],
  ['machineStops', /closed by remote host/],
  ['notSimulated', /^not simulated: /m],
];
/** Their status is an answer, not a failure. */
const answers = /^(diff|cmp|test|\[|false|which|why|pgrep|kubectl diff|systemctl (status|is-))/;

/** @returns the meaning of an error of another program than kubectl */
export function aboutFailure(evidence: Evidence): Remark | undefined {
  const { corrections, line, output } = evidence;
  const [id] = failures.find(([, pattern]) => pattern.test(output)) ?? [];
  if (!id && /\bcurl (.* )?-s\b/.test(line) && /^(command terminated.*\s*)?$/.test(output) && !line.includes('|'))
    return supplying(corrections.silentCurl, '-sS');
  return aboutPodAddress(evidence) ?? aboutService(evidence) ?? (id && meaningOf(id, corrections));
}

function meaningOf(id: Failure, corrections: Evidence['corrections']): Remark {
  const forms = formsIn(corrections);
  return hasForm(forms, id) ? supplying(corrections.failures[id], forms.ofError[id]) : corrections.failures[id];
}

/** The learner is on the laptop, and takes a pod for a machine. */
function aboutPodAddress({ cluster, corrections, isSecret, line, output, place }: Evidence): Remark | undefined {
  if (place.kind !== 'machine' || place.host !== LAPTOP || !/^(curl|wget|ssh|ping) /.test(line)) return undefined;
  const { curlInPod } = formsIn(corrections);
  if (/connect to (localhost|127\.0\.0\.1)/.test(output)) return supplying(corrections.localhost, curlInPod);
  const host = /resolve host(?:name|:) ([\w-]+)/.exec(output)?.[1];
  const isPod = !isSecret && cluster.all('pods').some((pod) => nameOf(pod) === host);
  if (line.startsWith('ssh') && host)
    return supplying(corrections.noSsh, `kubectl exec -it ${isPod ? host : corrections.holes.pod} -- sh`);
  if (isPod) return supplying(corrections.podHasNoName, `kubectl exec ${host} -- curl localhost`);
  const address = /\b10\.\d+\.\d+\.\d+/.exec(line)?.[0];
  return address && /curl: \((7|28)\)|100% packet loss/.test(output)
    ? supplying(corrections.insideAddress, curlInPod)
    : undefined;
}

/** Compares the host and port of a failed request with the Services. What is wrong with one may be for the learner to find. */
function aboutService({ cluster, corrections, line, output, task }: Evidence): Remark | undefined {
  const [, unknown] = /(?:resolve host:|bad address|can't find) '?([\w-]+)/.exec(output) ?? [];
  const asked = output.includes('timed out') ? /[ /]([a-z][\w-]*)[\w.-]*:(\d+)/.exec(line) : undefined;
  const [, closed, port] = /connect to ([\w-]+)\S* port (\d+)/.exec(output) ?? asked ?? [];
  const [service, other] = cluster.all('services').filter((each) => nameOf(each) === (unknown ?? closed));
  if (task.isSearch || !service || other) return undefined;
  const { name, namespace = 'default' } = service.metadata;
  const host = `${name}.${namespace}`;
  if (unknown !== undefined) return line.includes(host) ? undefined : supplying(corrections.serviceName, name, host);
  const ports = objects(service, 'spec', 'ports').map((each) => integer(each, 'port'));
  return ports.includes(Number(port))
    ? corrections.behindService(code(name))
    : corrections.servicePort(code(name), ports.join(', '));
}

export function lastResort({ corrections, kubectlFailure, line, output, place }: Evidence): Remark | undefined {
  const words = commandsOf(line).at(-1)?.words ?? [];
  const [program = ''] = words;
  const call = callsIn([line]).at(-1);
  if (answers.test(words.join(' ')) && !/^(error|usage)|: /i.test(output)) return undefined;
  if (call?.path === 'auth can-i' && /^no\b/m.test(output)) return corrections.answerNo;
  // An earlier command of the line may have printed a table.
  if (/\bgrep$/.test(program) && !/: |error|usage|exit code|No resources/i.test(output)) {
    const ignoresCase = words.some((word) => /^(-\w*i|--ignore-case)/.test(word));
    return ignoresCase ? corrections.noMatch : `${corrections.noMatch} ${corrections.capitalsMatter}`;
  }
  if (output.includes('command terminated with exit code')) return corrections.failedInside;
  if (call?.path === '') return corrections.noVerb;
  if (call && kubectlFailure) return aboutKubectlFailure(kubectlFailure, corrections);
  const isUsage = /usage|invalid option|unrecognized option|unknown (flag|command|option)|--help/i.test(output);
  // ssh only passes on the status of the command that it has run.
  const isOwnFailure = program !== 'ssh' || /^ssh: /m.test(output);
  const [failed = program] = isOwnFailure ? [] : targetOf(words.join(' '), place).command.split(' ');
  return isUsage ? corrections.usage(code(failed), code(`${failed} --help`)) : corrections.failed(code(failed));
}

function aboutKubectlFailure({ path, source }: KubectlFailure, corrections: Evidence['corrections']): Remark {
  if (source === 'line') return supplying(corrections.form, formOf(path), `kubectl ${path} -h`);
  return source === 'cluster' ? corrections.fromServer : corrections.seeMessage;
}
