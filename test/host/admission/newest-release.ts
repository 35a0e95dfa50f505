/** Decides whether two answers differ only in what Kubernetes has changed in the release that we simulate. */
import { objects, text } from '../../../src/sim/lib/fields.ts';
import { unexplained } from '../serve/api-parity/explanation.ts';
import { type Json, linesOf } from '../serve/api-parity/json.ts';
import { NEWEST_DIFFERENCES, REORDERED } from '../serve/api-parity/newest-differences.ts';
import { netChange } from '../serve/api-parity/simplifications.ts';
import type { Step } from './requests.ts';

interface Compared {
  readonly status: number;
  readonly body: unknown;
  readonly warnings?: readonly string[] | undefined;
  /** The answer as the test compares it. */
  readonly shown: string;
}

const EXPLANATIONS = [...NEWEST_DIFFERENCES, { reason: 'the fields in a diff have moved', blur: netChange }];
const asJson = (value: unknown): Json => JSON.parse(JSON.stringify(value ?? null));

export function isExplainedByRelease(step: Step, real: Compared, ours: Compared): boolean {
  const kind = text(ours.body, 'details', 'kind') || text(real.body, 'details', 'kind') || text(ours.body, 'kind');
  const { method, path, reword } = step;
  const realLines = linesOfAnswer(step, real).map((line) => (reword ? line.replaceAll(...reword) : line));
  const lines = { real: realLines, ours: linesOfAnswer(step, ours) };
  const difference = { kind, method, path, body: asJson(step.body ?? step.changes), changes: [], ...lines };
  if (unexplained(difference, []) !== undefined) return unexplained(difference, EXPLANATIONS) === undefined;
  // The answers have the same lines. Each error now comes once, and some come later.
  return new Set(realLines).size < realLines.length || lines.ours.some((line) => REORDERED.test(`${kind} ${line}`));
}

function linesOfAnswer({ showsCauses }: Step, { status, body, warnings = [], shown }: Compared): readonly string[] {
  const causes = objects(body, 'details', 'causes').map((cause) => {
    const line = `${text(cause, 'reason')} ${text(cause, 'field')}: ${text(cause, 'message')}`;
    return showsCauses ? line.replace(/\n.*/s, '').replace(/(?<=value: )("?[[{].*[\]}]"?|null)(?=: )/, 'null') : line;
  });
  const warned = warnings.filter((each) => !each.includes('not simulated')).map((each) => `warning ${each}`);
  const [, ...rest] = shown.split('\n').filter((line) => !warnings.includes(line));
  const fields = rest.flatMap((line) => (line.startsWith('{') ? linesOf(JSON.parse(line)) : line || []));
  return [`status ${status}`, ...warned, ...(status === 422 && causes.length > 0 ? causes : fields)].map((line) =>
    line.replace(/\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g, 'UID').replace(/kube-api-access-\w{5}/g, 'token'),
  );
}
