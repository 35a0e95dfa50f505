/** Repairs a line of kubectl one mistake at a time, until it fits the grammar and the cluster. Only such a line is proposed. */
import { nearest } from '../../../../../lessons/texts/nearest.ts';
import { baseName } from '../../../../../sim/lib/paths.ts';
import { commandsOf, isComputed, type SimpleCommand, unquoted } from '../../shell/split-line.ts';
import { type Advice, adviceOf, joined, type Remark, supplying } from '../advice.ts';
import { contentOf, type Evidence, pathOf } from '../evidence.ts';
import { aboutMissingFile, similarFile } from '../files.ts';
import { type Call, type Comparison, type Repair, readCall } from './call.ts';
import { bareValue, missingFlag, misspeltFlag, straySpace, wrongValue } from './flags.ts';
import {
  aboutEmptyList,
  createdKind,
  isElsewhere,
  unknownInFile,
  unknownNamespace,
  unknownObject,
  unknownReference,
  wildcard,
} from './objects.ts';
import {
  containerCommand,
  fieldPath,
  fillerWord,
  kindAfterRun,
  kindOperand,
  newName,
  pairOperands,
  permission,
  podOperand,
  splitKind,
  typeOperand,
} from './operands.ts';
import { takenName } from './taken-name.ts';
import { fromDocker, isVerb, nothingToCreate, otherVerb, unknownGenerator, unknownVerb } from './verbs.ts';

const unknownFile: Comparison = (call, evidence) => {
  const { cluster, corrections, place } = evidence;
  if (place.kind !== 'machine') return undefined;
  const flag = call.flags.find(({ spec, value = '' }) => {
    const isPlain = /^[\w~./][^:='"]*$/.test(value) && !isComputed(value) && value !== corrections.holes.file;
    const isPath = /^(filename|from-file)$/.test(spec?.name ?? '') && isPlain && !/\bcd /.test(evidence.line);
    return isPath && cluster.paths(place.host, pathOf(place, value) ?? '').length === 0;
  });
  if (flag?.value === undefined) return undefined;
  const { value } = flag;
  const similar = similarFile(unquoted(value), evidence);
  if (similar === undefined) return { reason: aboutMissingFile(value, evidence) };
  const at = flag.at + flag.words.length - 1;
  return { words: call.words.with(at, `${call.words[at]?.slice(0, -value.length)}${similar}`) };
};

/** In the order in which a line is read: each may assume that those before it have found nothing. */
const withGrammar: readonly Comparison[] = [
  splitKind,
  unknownVerb,
  unknownGenerator,
  otherVerb,
  straySpace,
  containerCommand,
  misspeltFlag,
  wrongValue,
  podOperand,
  fillerWord,
  kindAfterRun,
  typeOperand,
  bareValue,
  newName,
  kindOperand,
  pairOperands,
  permission,
  fieldPath,
  nothingToCreate,
  missingFlag,
  unknownFile,
];
const withCluster: readonly Comparison[] = [
  unknownNamespace,
  wildcard,
  unknownObject,
  unknownInFile,
  unknownReference,
  takenName,
];
const mostRepairs = 8;
/** Errors after which the objects in etcd say nothing about the line. */
const unanswered = /\(Forbidden\)|Unauthorized|connection to the server|Unable to connect|\(Timeout\)|InternalError/;
/** Errors that an object, or its absence, may explain. `autoscale` does not say that its HPA exists already. */
const aboutObjects =
  /not found|NotFound|already exists|failed to create autoscaling|No resources found|not supported|no .* (for|implemented)/;
/** What kubectl prints when it refuses a line. `-show-labels` is read as a server's address. */
const complaint =
  /^(error|Error from server|The .* is invalid|You must|No resources found|Warning: |Usage:|E\d{4} |Unable to connect|the server doesn't)/m;

/** @returns the remark on the first command of the line that is meant for kubectl and has a mistake */
export function aboutKubectl(evidence: Evidence): Remark | undefined {
  for (const command of commandsOf(evidence.line)) {
    const start = startOf(command.words, evidence);
    const remark = start && (start.words ? corrected(command, start, evidence) : start.reason);
    if (remark) return remark;
  }
  return undefined;
}

/** @returns the words for kubectl, if the command is kubectl or was meant to be */
function startOf([program = '', ...words]: readonly string[], evidence: Evidence): Repair | undefined {
  const { corrections, hasFailed, output, place } = evidence;
  if (place.kind !== 'machine') return undefined;
  if (/^(k|kubectl)$/.test(program)) return complaint.test(output) ? { words } : undefined;
  if (!hasFailed) return undefined;
  if (/^(docker|podman)$/.test(program) && place.host === 'laptop') return fromDocker(words, evidence);
  const isUnknown = output.includes(`${program}: command not found`);
  const [second = ''] = words;
  if (isUnknown && /^(kube|cube)$/i.test(program) && /^(ctl|cli|control)$/.test(second))
    return { words: words.slice(1) };
  if (isUnknown && /^kubectl.{3}/.test(program)) return { words: [program.slice(7).replace(/^-/, ''), ...words] };
  const isProgram =
    nearest(program, ['kubectl']) !== undefined || /^([kc]ube?-?(ctl|cli|control)?|kc|kctl|K)$/i.test(program);
  if (isUnknown && isProgram) return { words };
  const isForKubectl = isUnknown ? words.length > 0 : /^(exec|set)$/.test(program) && words.length > 1;
  if (isVerb(program) && isForKubectl && second !== 'help')
    return { words: [program, ...words], reason: corrections.needsKubectl };
  return undefined;
}

function corrected(command: SimpleCommand, start: Repair, evidence: Evidence): Remark | undefined {
  const { corrections, hasFailed, output } = evidence;
  let call = readCall(start.words ?? []);
  const reasons = start.reason === undefined ? [] : [start.reason];
  let isChanged = !/^(k|kubectl)$/.test(command.words[0] ?? '');
  let firstReason = start.reason ?? (isChanged ? supplying(corrections.didYouMean, 'kubectl') : undefined);
  for (let count = 0; count < mostRepairs; count++) {
    const isBlamed = isChanged || aboutObjects.test(output);
    const seesCluster = isBlamed && !unanswered.test(output) && !isElsewhere(call, evidence);
    const repair = firstRepair([...withGrammar, ...(seesCluster ? withCluster : [])], call, evidence);
    if (repair && !repair.words) return withoutLine(firstReason, repair, evidence);
    if (!repair?.words) {
      if (!isChanged) return !hasFailed && seesCluster ? aboutEmptyList(call, evidence) : undefined;
      if (call.path === '' && call.operands.length > 0) return undefined;
      return withLine(command, call, reasons[0], evidence);
    }
    if (repair.reason !== undefined) reasons.push(repair.reason);
    const next = readCall(repair.words);
    const ofVerb = next.path === call.path ? undefined : supplying(corrections.didYouMean, `kubectl ${next.path}`);
    if (!isChanged) firstReason ??= repair.reason ?? ofVerb;
    call = next;
    isChanged = true;
  }
  return undefined;
}

/** No line does what was asked, unless another command runs first. */
function withoutLine(earlier: Remark | undefined, { first, reason }: Repair, { corrections }: Evidence): Remark {
  const reasons = joined(earlier, reason);
  if (!first) return reasons;
  return {
    ...joined(reasons, supplying(first.sentence, first.line)),
    proposal: { line: first.line, ifFails: () => reasons, ifLoses: joined(reason, corrections.mustStay) },
  };
}

function withLine(command: SimpleCommand, call: Call, reason: Remark | undefined, evidence: Evidence): Advice {
  const { corrections } = evidence;
  const words = ['kubectl', ...call.words];
  const line = `${command.before}${words.join(' ')}${withSafeFile(command.after, call, evidence)}`;
  const changed = words.filter((word) => !command.words.includes(word));
  const brief = reason ?? supplying(corrections.didYouMean, changed.at(-1) ?? `kubectl ${call.path}`);
  const ifFails = (output: string): Remark => {
    // The commands before this one have run already, and may fail the second time.
    if (/(;|&&) *$/.test(command.before)) return withLine({ ...command, before: '' }, call, reason, evidence);
    const failed = { ...evidence, hasFailed: true, line, output };
    return (
      corrected({ ...command, words }, { words: call.words, reason: brief }, failed) ?? {
        ...adviceOf(brief),
        isAnswer: true,
      }
    );
  };
  const hasHole = Object.values(corrections.holes).some((hole) => line.split(/[ =/]/).includes(hole));
  // A copy of the cluster has no editor.
  const canRun = !hasHole && call.path !== 'edit';
  return {
    ...joined(reason, supplying(reason === undefined ? corrections.didYouMean : corrections.tryLine, line)),
    isAnswer: true,
    proposal: canRun ? { line, ifFails, ifLoses: corrections.wouldLose } : undefined,
  };
}

/** @returns the end of the line, with a new file after `>` if the learner's file had objects of another kind */
function withSafeFile(end: string, call: Call, evidence: Evidence): string {
  const { emptied } = evidence.past;
  const kind = createdKind(call);
  if (!emptied || emptied.lost.map((name) => name.split('/')[0]).join() === kind?.singular) return end;
  const stem = kind?.singular ?? 'output';
  const directory = emptied.path.slice(0, -baseName(emptied.path).length);
  let file = `${stem}.yaml`;
  for (let number = 2; contentOf(evidence, `${directory}${file}`) !== undefined; number++)
    file = `${stem}-${number}.yaml`;
  return end.replace(baseName(emptied.path), file);
}

function firstRepair(comparisons: readonly Comparison[], ...compared: Parameters<Comparison>): Repair | undefined {
  return comparisons.reduce<Repair | undefined>((found, comparison) => found ?? comparison(...compared), undefined);
}
