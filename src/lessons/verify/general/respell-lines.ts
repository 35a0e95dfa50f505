/** Varies the commands of a step: each line is typed another way with the same effect. `respell.ts` does that for the objects that a line sends. */

import { type Call, EXPANSION, wordsOfCall } from '../../../shell/laptop/canonical/call.ts';
import { canonicalLine, splitLine } from '../../../shell/laptop/canonical/line.ts';
import { quote } from '../../../shell/laptop/text/bash-text.ts';
import { findKind } from '../../../sim/k8s/api/kinds.ts';
import { compareText } from '../../../sim/lib/fields.ts';
import { parseScript } from '../../../sim/sh/parse/parse.ts';

/** Only with `KIND NAME` does `describe` take the beginning of a name, and `taint` knows no `KIND/NAME`. */
const KIND_APART = ['describe', 'taint'];
const APPLY = /\bk apply (?=--)/;

/** @returns the commands of the line one by one, with kubectl's short names, and with its flags in another order */
export function respelledLines(line: string): string[] {
  return (measuresTime(line) ? [line] : splitLine(line)).map(withOtherCalls);
}

/** @param line  one of `respelledLines` @returns undefined if it applies nothing. It has the same effect only if all its objects are new */
export function withCreate(line: string): string | undefined {
  return APPLY.test(line) ? line.replace(APPLY, 'k create ') : undefined;
}

/** A pause between its commands would change what it measures. */
function measuresTime(line: string): boolean {
  return parseScript(line, true).statements.some(({ pipelines }) => pipelines.some(({ timed }) => timed));
}

function withOtherCalls(line: string): string {
  return kubectlTextsIn(line).reduce((respelled, text) => {
    const { calls, text: canonical } = canonicalLine(text);
    const [call] = calls;
    // A call with an expansion stays as it is, because the expansion has no value until the shell runs it.
    return call?.subcommand && !canonical.includes(EXPANSION) ? respelled.replace(text, () => textOf(call)) : respelled;
  }, line);
}

/** @returns each call of kubectl, without its redirections */
function kubectlTextsIn(line: string): string[] {
  const { statements } = parseScript(line, true);
  return statements
    .flatMap(({ pipelines }) => pipelines.flatMap(({ commands }) => commands))
    .flatMap((command) => {
      if (command.type !== 'SimpleCommand' || !command.sourceText?.startsWith('kubectl ')) return [];
      return command.redirections.length > 0 ? command.sourceText.replace(/ [\d&]?[<>].*/s, '') : command.sourceText;
    });
}

/** `kubectl get pods web -n shop -o wide` → `k get --output=wide --namespace=shop po/web` */
function textOf({ flags, inner, operands, subcommand }: Call): string {
  const reordered = flags.toSorted(([a], [b]) => compareText(b, a));
  return [
    ...wordsOfCall({ program: 'k', subcommand, operands: [], flags: reordered }),
    ...shortOperands(subcommand, operands).map(quote),
    ...(inner ? ['--', ...inner.map(quote)] : []),
  ].join(' ');
}

function shortOperands(subcommand: string, operands: readonly string[]): string[] {
  const short = operands.map((word) => (subcommand === 'get' || word.includes('/') ? withShortKind(word) : word));
  const [kind, name] = short[0]?.split('/') ?? [];
  if (kind === undefined || name === undefined || !KIND_APART.includes(subcommand)) return short;
  const isOneKind = subcommand === 'taint' || short.every((word) => word.startsWith(`${kind}/`));
  return isOneKind
    ? [kind, ...short.map((word) => (word.startsWith(`${kind}/`) ? word.slice(kind.length + 1) : word))]
    : short;
}

function withShortKind(operand: string): string {
  return operand.replace(/^[a-z]+(?=\/|$)/, (plural) => {
    const kind = findKind(plural);
    return kind?.plural === plural ? (kind.shortNames[0] ?? kind.singular) : plural;
  });
}
