/** Explains the usual errors. Also explains, once each, the states of a pod and the conveniences that a real node lacks. */
import type { Language } from '../../../../sim/lib/language.ts';
import { LAPTOP, targetOf } from '../shell/place.ts';
import { supplying } from './advice.ts';
import { formsIn, hasForm } from './forms.ts';
import type { Explanation, Situation } from './situation.ts';
import { coachWords } from './words.ts';
import type { coachEnglish } from './words-en.ts';

type Patterns<Group extends 'errors' | 'states'> = readonly (readonly [keyof (typeof coachEnglish)[Group], RegExp])[];

/** The first match wins, so the specific errors come before the general ones. */
const errors: Patterns<'errors'> = [
  ['yamlColon', /mapping values are not allowed/],
  ['yamlTab', /cannot start any token|tab character/],
  ['yamlIndentation', /did not find expected (key|'-' indicator|<document start>)/],
  ['yamlNoColon', /could not find expected ':'|invalid object to validate/],
  ['yamlUnclosed', /unexpected end of stream|did not find expected (',' or|node content)/],
  ['yaml', /error converting YAML to JSON/],
  ['unknownField', /unknown field "/],
  ['needsString', /cannot unmarshal (number|bool) into .* of type string/],
  ['needsList', /cannot unmarshal \w+ into .* of type \[\]|cannot restore slice/],
  ['wrongType', /cannot unmarshal/],
  ['quantity', /quantities must match|unable to parse quantity/],
  ['noName', /resource name may not be empty/],
  ['noHeader', /(apiVersion|kind) not set|Object 'Kind' is missing/],
  ['unknownKind', /no matches for kind|no kind "\w+" is registered|precondition failed for: map\[.*\bkind:/],
  ['emptyFile', /no objects passed to/],
  ['missingFile', /the path ".*" does not exist|: No such file or directory$/m],
  ['otherNamespace', /from the provided object .* does not match the namespace/],
  ['podImmutable', /pod updates may not change fields/],
  ['immutable', /is immutable/],
  ['invalidName', /RFC 1123|DNS-1035/],
  ['selectorMismatch', /`selector` does not match template/],
  ['required', /is invalid:[^$]{0,200}Required value/],
  ['schedule', /spec\.schedule: Invalid value/],
  ['invalid', /" is invalid|\(Invalid\)/],
  ['editCancelled', /^Edit cancelled/m],
  ['conflict', /the object has been modified/],
  ['alreadyExists', /\(AlreadyExists\)|" already exists/],
  ['overwrite', /--overwrite is false/],
  ['forbidden', /is forbidden: User "/],
  ['refused', /\(Forbidden\)|is forbidden: |denied the request/],
  ['unauthorized', /You must be logged in|\(Unauthorized\)/],
  ['noServer', /The connection to the server .* was refused|Unable to connect to the server/],
  ['noProgram', /executable file not found/],
  ['whichContainer', /a container name must be specified|is not valid for pod|unable to find container named/],
  ['defaultContainer', /^Defaulted container "/m],
  ['noPreviousLog', /previous terminated container .* not found/],
  ['notRunning', /is waiting to start|container not found \(|does not have a host assigned|in a completed pod/],
  ['containerId', /^FATA.*when try to find container/m],
  ['releaseExists', /cannot re-?use a name/],
  ['noChart', /non-absolute URLs|^Error: (.*: )?path ".*" not found/m],
  ['missingOperand', /: missing (\w+ )*operand/],
  ['unknownFlag', /unknown (shorthand )?flag/],
  ['unknownResource', /doesn't have a resource type/],
  ['notFound', /\(NotFound\)/],
  ['noResources', /^No resources found in/m],
  ['undoAfterApply', /was previously managed with .*\n.* rolled back$/m],
];

/** The most telling state comes first. Those that are also ordinary words count only in a column or a field. */
const states: Patterns<'states'> = [
  ['OOMKilled', /\bOOMKilled\b/],
  ['CrashLoopBackOff', /\bCrashLoopBackOff\b/],
  ['ImagePullBackOff', /\b(ImagePullBackOff|ErrImagePull)\b/],
  ['InvalidImageName', /\bInvalidImageName\b/],
  ['CreateContainerConfigError', /\bCreateContainerConfigError\b/],
  ['StartError', /\b(StartError|RunContainerError)\b/],
  ['Evicted', /\bEvicted\b/],
  ['Error', /\d\/\d+ +Error\b|^ +Reason: +Error$/m],
  ['Init', /\bInit:\d|\bPodInitializing\b/],
  // `describe` also says Pending of a pod whose container waits, and that container's reason tells more.
  ['Pending', /\d\/\d+ +Pending\b|^Status: +Pending$(?![\s\S]*^ +State: +Waiting$)/m],
  ['ContainerCreating', /\bContainerCreating\b/],
  ['Terminating', /\d\/\d+ +Terminating\b/],
  ['Completed', /\d\/\d+ +Completed\b/],
  // A table may catch a pod between two crashes, and the picture shows the next one a moment later.
  ['justRestarted', /\s(\d+)\/(?!\1 )\d+ +Running +[1-9]\d* /],
  ['Running', /\s(\d+)\/(?!\1 )\d+ +Running +0 /],
  ['NotReady', /^\S+ +NotReady\b/m],
  ['endpoints', /^Endpoints: |^NAME .* ENDPOINTS /m],
  ['namespace', /deleted from \S+ namespace$/m],
];

/** What a command may print although it succeeds. */
const REMARKS =
  /^(Edit cancelled|No resources found|Defaulted container|Warning: unknown field|Warning: resource \S+ was previously.*\n).*/;

export function errorIn({ corrections, hasFailed, language, output }: Situation): Explanation | undefined {
  // A log or an event may quote an error, but then the command has not failed.
  const told = hasFailed ? output : (REMARKS.exec(output)?.[0] ?? '');
  const [id] = errors.find(([, pattern]) => pattern.test(told)) ?? [];
  if (!id) return undefined;
  const words = coachWords[language].errors;
  const forms = formsIn(corrections);
  return hasForm(forms, id) ? { id, ...supplying(words[id], forms.ofError[id]) } : { id, markdown: words[id] };
}

export function statesIn(output: string, language: Language): Explanation[] {
  return states.flatMap(([id, pattern]) =>
    pattern.test(output) ? { id, markdown: coachWords[language].states[id] } : [],
  );
}

/** A goal names a state in a sentence, not in a column. */
export function statesInReason(reason: string, language: Language): Explanation[] {
  const asColumns = reason.replace(/\b(Error|Completed|Pending)\b(?! from|:)/g, '0/1 $1');
  return statesIn(asColumns, language);
}

/** @returns the explanation of a state that the learner asks about, in any case */
export function stateNamedIn(line: string, language: Language): string | undefined {
  const words = line
    .toLowerCase()
    .replace('errimagepull', 'imagepullbackoff')
    .replace('crashloop ', 'crashloopbackoff ');
  const isOrdinary = (id: string) =>
    /^(Error|Init|Running|endpoints|namespace)$/.test(id) && words !== id.toLowerCase();
  const [id] = states.find(([each]) => words.includes(each.toLowerCase()) && !isOrdinary(each)) ?? [];
  return id && coachWords[language].states[id];
}

/** Points out a command that works here without the preparation that a real node needs. */
export function conveniencesIn({ cluster, language, line, output, place }: Situation): Explanation[] {
  const words = coachWords[language].conveniences;
  const { command, host = LAPTOP } = targetOf(line, place);
  const hasVariables = host !== LAPTOP && cluster.file(host, '/root/.bashrc')?.includes('ETCDCTL_') === true;
  const isEtcdctl = /\betcdctl /.test(command) && !command.includes('--cacert') && hasVariables;
  // On bare machines nothing is set up yet.
  const isSetUp = () => cluster.machines().some((each) => cluster.file(each, '/etc/kubernetes/admin.conf'));
  return [
    ...(isEtcdctl ? [{ id: 'etcdctl', markdown: words.etcdctl }] : []),
    ...(/^ssh \S/.test(line) && !/^(ssh|usage):/.test(output) && isSetUp() ? [{ id: 'ssh', markdown: words.ssh }] : []),
  ];
}
