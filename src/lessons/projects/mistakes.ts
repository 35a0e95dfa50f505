/** Shows a mistake in the YAML, or a refusal of the API server, on its line. */
import type { YamlNode } from '../../sim/lib/yaml/nodes.ts';
import { pasteMistakeIn } from '../../sim/lib/yaml/paste-mistakes.ts';
import { readSettings } from '../../sim/lib/yaml/settings.ts';
import { excerpt } from '../goals/findings.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import { lineOfField, onLine, type YamlDocument } from './places.ts';
import type { TrialSentence } from './words.ts';

const MAX_MESSAGE = 300;
/** `image:nginx` or `image nginx`. YAML reads it as the beginning of a text, and complains at a later line. */
const LACKS_COLON = /^\s*[\w./-]+(:\S.*| [^:]*)?$/;

/** @param message  kubectl's error, which often names the line at which the enclosing block begins */
export function unreadable(document: YamlDocument, message: string): LocalizedText {
  if (message.includes('error converting YAML')) return onLine(document, ...syntaxMistake(document.text, message));
  const problem = message.replace(/^.*error validating data: |^error parsing \S+: |; if you choose to.*$/gs, '');
  const lines = document.text.split('\n');
  const field = /(apiVersion|kind) not set/.exec(problem)?.[1] ?? '---';
  const misspelt = lines.findIndex((line) => line.trim().toLowerCase().startsWith(field.toLowerCase()));
  const index = misspelt < 0 ? lineOfField(document, '') : misspelt;
  return onLine(document, index, (words) => words.unreadable(excerpt(problem, MAX_MESSAGE)));
}

function syntaxMistake(text: string, message: string): [number, TrialSentence] {
  const lines = text.split('\n');
  const problem = message.replace(/^.*yaml: (line \d+: )?/s, '');
  const read = readSettings(text);
  const stop = Math.min(read.ok ? Number(/yaml: line (\d+)/.exec(message)?.[1] ?? 1) : read.line, lines.length - 1);
  const pasted = pasteMistakeIn(text, stop);
  if (pasted) {
    const kind = pasted.problem.includes('tab') ? 'tab' : pasted.problem.includes('fence') ? 'fence' : 'noBreakSpace';
    return [pasted.line - 1, (words) => words[kind]];
  }
  const written = [...lines.slice(0, stop).entries()].filter(([, line]) => /^\s*[^\s#]/.test(line));
  const open = written.findLast(([, line]) => isUnclosed(line));
  if (open && (/expected ',' or|end of stream/.test(problem) || (!read.ok && /not closed|quoted/.test(read.problem))))
    return [open[0], (words) => words.unclosed];
  const colonless = written.slice(-2).find(([, line]) => !/^\s*-/.test(line) && LACKS_COLON.test(line));
  if (colonless) return [colonless[0], (words) => words.colon];
  const isIndentation = /expected key|expected '-'/.test(problem) || !/: .*: /.test(lines[stop - 1] ?? '');
  const isLayout = /expected key|expected '-'|not allowed in this context/.test(problem) && isIndentation;
  if (!isLayout) return [stop - 1, (words) => words.unreadable(excerpt(problem, MAX_MESSAGE))];
  // The first line of a block sets its indentation, so a stray space there is noticed only at the next field.
  const odd = written.slice(-2).find(([, line]) => line.search(/\S/) % 2 === 1);
  return [odd?.[0] ?? stop - 1, (words) => words.indentation];
}

function isUnclosed(line: string): boolean {
  const bare = line.replace(/"(?:[^"\\]|\\.)*"|'[^']*'|\s#.*/g, '');
  return /[:[{,-] *["']/.test(bare) || bare.split(/[[{]/).length > bare.split(/[\]}]/).length;
}

/** @param stderr  of `kubectl apply` for this document alone @param object  `deployment/cafe` */
export function refusal(document: YamlDocument, object: string, stderr: string): LocalizedText {
  const lines = stderr.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('Warning:'));
  const problem = lines
    .join(' ')
    .replace(/^.*(cannot be handled as an? \w+|is invalid|from "STDIN"|"STDIN"): +(\* )?/, '')
    .replaceAll(' * ', '; ')
    .replace(/^error: |strict decoding error: | ensure CRDs are installed first/g, '');
  const refused: TrialSentence = (words) => words.refused(object, excerpt(problem, MAX_MESSAGE));
  const index = lineOfRefusal(document, problem);
  if (!/cannot unmarshal (number|bool) .* of type string/.test(problem)) return onLine(document, index, refused);
  return onLine(document, index, refused, (words) => words.needsQuotes);
}

/** Two objects without `---` between them. kubectl would apply only the second, without a word. */
export function missingSeparator(document: YamlDocument): LocalizedText | undefined {
  const keys = document.text.split('\n').map((line) => /^(\w+):/.exec(line)?.[1]);
  if (keys.indexOf('kind') === keys.lastIndexOf('kind')) return undefined;
  const index = keys.findIndex((key, line) => key !== undefined && keys.indexOf(key) < line);
  return onLine(document, index, (words) => words.secondObject);
}

function lineOfRefusal(document: YamlDocument, problem: string): number {
  const [, type, typed] = /cannot unmarshal (\w+).* into Go struct field \w*\.(\S+) of type/.exec(problem) ?? [];
  if (typed !== undefined) return lineOfField(document, typed, (value) => jsonTypeOf(value) === type);
  const named = /(?:unknown|duplicate) field "([^"]+)"|^\[?([a-z][^\s:]*): [A-Z]/.exec(problem);
  const implied = IMPLIED_FIELDS.find(([pattern]) => pattern.test(problem))?.[1];
  return lineOfField(document, named?.[1] ?? named?.[2] ?? implied ?? 'kind');
}

/** Refusals that name no field. */
const IMPLIED_FIELDS = [
  [
    /^no matches for kind "(Deployment|StatefulSet|DaemonSet|ReplicaSet|Ingress|NetworkPolicy|Service|Pod)"/,
    'apiVersion',
  ],
  [/^namespaces ".*" not found/, 'metadata.namespace'],
  [/resource name may not be empty/, 'metadata'],
  [/illegal base64/, 'data'],
  [/quantities must match/, 'spec.template.spec.containers.resources'],
] as const;

/** As Go's JSON decoder names it. */
function jsonTypeOf(value: YamlNode): string {
  if (value.kind !== 'scalar') return value.kind === 'mapping' ? 'object' : 'array';
  if (value.plain && /^(true|false|yes|no|on|off|y|n)$/i.test(value.text)) return 'bool';
  return value.plain && /^[-+]?[\d.]+$/.test(value.text) ? 'number' : 'string';
}
