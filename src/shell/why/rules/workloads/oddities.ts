/**
 * Mistakes that a rule sees in a pod without any symptom. In a pod that works they are the finding. In one that fails they are the cause only
 * if its error shows their trace.
 */

import { latest } from '../../../../sim/diagnosis/finding.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { lastChangeToObject } from '../../changes/past-inputs.ts';
import { defined, type Finding, finding, type Investigation, problemsOf, proven, remark } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { groupOf } from '../../core/topics.ts';
import { allContainers } from '../../readers/containers.ts';
import { linesOf } from '../../readers/logs.ts';
import { lastChangesToPodData } from '../../readers/owners.ts';
import { variablesOf } from '../../readers/variables.ts';
import { whyPodHasNoLease } from '../control-plane/waiting.ts';
import { whyDataNotKept } from '../storage/data-directories.ts';

/** @param said  if given, the rule answers only if this error shows the trace of the mistake */
type Rule = (context: Investigation, pod: Pod, said?: string) => Finding | undefined;

const RELOAD = /reload|Restart failed/i;

const RULES: readonly Rule[] = [
  withTrace(whyPodHasNoLease, /\b(leader|lease)\b/i),
  withTrace(whyNotReloaded, RELOAD),
  whyLineBreak,
  withTrace(whyDataNotKept, /\b(relation|table) \S+ does(n't| not) exist/i),
];

/** @param said  what a failing pod and its probes have written */
export function odditiesOf(context: Investigation, pod: Pod, said?: string): readonly Finding[] {
  return defined(RULES.map((rule) => rule(context, pod, said)));
}

/** Mentions the oddities of a failing pod that are not among its causes. */
export function withOddities(context: Investigation, pod: Pod, failure: Finding): Finding {
  if (groupOf(failure) !== 'fails') return failure;
  const told = new Set(problemsOf(failure).map(({ kind }) => kind));
  const others = odditiesOf(context, pod).filter(({ kind }) => !told.has(kind));
  const remarks = others.map((oddity) => remark({ kind: 'alsoFound', oddity }));
  return { ...failure, because: [...failure.because, ...remarks] };
}

function withTrace(rule: Rule, trace: RegExp): Rule {
  return (context, pod, said) => (said === undefined || trace.test(said) ? rule(context, pod) : undefined);
}

/** Any line of a log ends with a line break, so only one that is escaped or within a message counts. */
const WRITTEN_BREAKS = ['\n"', "\n'", '\n:', '\n)', '\\n', '%0A'];

/** `echo PASSWORD | base64` also encodes the end of the line. */
function whyLineBreak(context: Investigation, pod: Pod, said?: string): Finding | undefined {
  const isQuoted = (value: string) => {
    const lastWord = value
      .slice(0, -1)
      .split(/\b(?=\w)/)
      .at(-1);
    return said === undefined || WRITTEN_BREAKS.some((written) => said.includes(`${lastWord}${written}`));
  };
  const { name = '', from } =
    allContainers(pod)
      .flatMap((container) => variablesOf(context, pod, container))
      .find((each) => each.from?.object.kind === 'Secret' && /^[^\n]+\n$/.test(each.value) && isQuoted(each.value)) ??
    {};
  if (from === undefined) return undefined;
  const secret = { resource: 'secrets', namespace: pod.metadata.namespace ?? '', name: from.object.metadata.name };
  return finding(
    { kind: 'endsInNewline', subject: refTo(context, pod), variable: name, secret: refTo(context, from.object) },
    proven(lastChangeToObject(context, { ...secret, field: from.key }) ?? lastChangeToObject(context, secret)),
  );
}

/** A server that cannot read its changed configuration keeps the old one, until its pod restarts. */
function whyNotReloaded(context: Investigation, pod: Pod): Finding | undefined {
  const input = latest(...lastChangesToPodData(context, pod));
  const lines = input === undefined ? [] : linesOf(context, pod).filter(({ at }) => at > (input.atUs ?? 0));
  const line = lines.findLast(({ text }) => RELOAD.test(text))?.text ?? '';
  if (!/error|fail/i.test(line)) return undefined;
  return finding({ kind: 'configIgnored', subject: refTo(context, pod), error: line }, input);
}
