/** Splits the errors of `kubectl apply` and `kubectl edit` into their causes, and finds the line that each is about. */
import { reachField } from './field-lines.ts';
import { kindIn, review, valueIn } from './review.ts';
import {
  beginningOfLine,
  type DocumentText,
  documentsOf,
  type Problem,
  syntaxErrorAt,
  syntaxProblems,
} from './syntax.ts';

const ACCEPTED = /^(\w+)[\w.-]*\/(\S+) (created|configured|unchanged)$/;
const EDIT_HEADER_END = '# reopened with the relevant failures.\n#\n';
/** Parts of a message that repeat the object or name no field. */
const NOISE =
  /^(patch|<nil>): Invalid value: "(\\.|[^"\\])*": (strict decoding error: )?|^strict decoding error: |^The edited file had a syntax error: (unable to decode "edited-file": )?/;
/** Errors that name no field, and the field that causes them. */
const CAUSED_BY = [
  [/no matches for kind .*|no kind ".*" is registered for version "[^"]*"/, 'kind'],
  [/namespaces ".*" not found/, 'metadata.namespace'],
  [/resource name may not be empty/, 'metadata.name'],
] as const;
/** The API server does not say which field these are about. */
const WRONG_TYPE =
  /^(unrecognized type|cannot (convert|restore)|json: cannot unmarshal|quantities must|unable to parse quantity|illegal base64|error decoding)/;

/** @param output  of `kubectl apply -f` for this text. @returns nothing if it was accepted */
export function applyProblems(text: string, output: string): Problem[] {
  const lines = output.split('\n').filter((line) => line !== '' && !line.startsWith('Warning:'));
  const applied = lines.flatMap((line) => ACCEPTED.exec(line)?.slice(1, 3).join('/') ?? []);
  const errors = lines.filter((line) => !ACCEPTED.test(line)).join('\n');
  if (errors === '') return [];
  const refused = documentsOf(text)
    .map((each) => ({ ...each, kind: valueIn([each.body], 'kind'), name: valueIn([each.body], 'metadata', 'name') }))
    .filter(({ kind, name }) => !applied.includes(`${kind.toLowerCase()}/${name}`));
  return errors.split(/\n(?=error: |Error from server|The \S+ .*is invalid)/).flatMap((error) => {
    const syntax = /^(error: )?error parsing /.test(error) ? syntaxProblems(text) : [];
    if (syntax.length > 0) return syntax;
    const mergeKey = /does not contain declared merge key: (\w+)/.exec(error)?.[1];
    if (mergeKey) return withoutMergeKey(mergeKey, refused);
    const [, kind, name] = /(\w+)(?:\.[\w.]+|")? (?:"([^"]*)" is invalid|in version ")/.exec(error) ?? [];
    const suspects = refused.filter((each) => (!kind || each.kind === kind) && (!name || each.name === name));
    return causesOf(error).map((message) => ({ message, at: placeOf(message, suspects) }));
  });
}

/** @param text  with the comment that `kubectl edit` writes above a refused object */
export function editProblems(text: string): Problem[] {
  const start = text.search(/^(?!#)/m);
  const reasons = text.slice(0, start).split(EDIT_HEADER_END)[1]?.replace(/^# ?/gm, '').trim() ?? '';
  if (reasons === '') return [];
  const document = { body: text.slice(start), start };
  return reasons.split(/\n\n(?=\S+ ".*" was not valid)/).flatMap((reason) => problemsOfReason(reason, document));
}

/** @param reason  why one object was refused */
function problemsOfReason(reason: string, document: DocumentText): Problem[] {
  const [head = '', ...causes] = reason.split('\n* ');
  const items = listItemsNamed(/"(.*)" was not valid/.exec(head)?.[1], document);
  const place = (message: string) =>
    items.length > 0 ? placeOf(message, items, unindented) : placeOf(message, [document]);
  return [...new Set((causes.length > 0 ? causes : [head]).flatMap(messagesOf))].map((message) => {
    const syntax = syntaxErrorAt(document.body, message);
    const at = syntax === undefined ? place(message) : document.start + syntax;
    // The parser does not count the comment, so its line number would contradict the number in the editor's margin.
    return { message: message.replace(/^.*yaml: line \d+/, 'YAML'), at, isSyntax: syntax !== undefined };
  });
}

/** @returns nothing unless the document is a List, as `kubectl edit` writes it */
function listItemsNamed(name: string | undefined, { body, start }: DocumentText): DocumentText[] {
  if (!/^kind: List$/m.test(body)) return [];
  return [...body.matchAll(/^- .*\n(?:(?: .*)?\n)*/gm)]
    .map((item) => ({ body: item[0], start: start + item.index }))
    .filter((item) => valueIn([unindented(item.body)], 'metadata', 'name') === name);
}

function unindented(item: string): string {
  return item.replace(/^[- ] /gm, '');
}

/** kubectl cannot compute its patch for an item without this key, and names no list. The validation of a new object does. */
function withoutMergeKey(key: string, documents: readonly DocumentText[]): Problem[] {
  const found = documents.flatMap((document) => {
    const rows = document.body.split('\n');
    const missing = review(rows, kindIn(rows)).errors?.filter(({ field }) => field.endsWith(`].${key}`)) ?? [];
    return missing.map(({ field }) => ({ message: `${field}: Required value`, at: placeOf(field, [document]) }));
  });
  return found.length > 0 ? found : [{ message: `an item of a list has no value for ${key}`, at: undefined }];
}

function causesOf(error: string): string[] {
  // For an object that exists, a misspelt kind shows only as a patch that would change the kind.
  const misspelt = /precondition failed for: map\[.*?\bkind:(\w+)/.exec(error)?.[1];
  if (misspelt !== undefined) return [`no matches for kind "${misspelt}"`];
  const known = CAUSED_BY.flatMap(([pattern]) => pattern.exec(error)?.[0] ?? []);
  if (known.length > 0) return known;
  const [, causes] = /(?: is invalid| cannot be handled as a \w+):\s+(?:\* )?([\s\S]*)/.exec(error) ?? [];
  if (causes === undefined) return [error.split('\n').at(-1) ?? ''];
  const listed = /^\[(.*)\]$/.exec(causes)?.[1]?.split(/, (?=[a-z][\w.[\]/-]*: [A-Z])/) ?? causes.split('\n* ');
  // The shell shows the rest, such as the difference from the running pod.
  return listed.flatMap((cause) => messagesOf(cause.replace(/\n[\s\S]*/, '')));
}

function messagesOf(cause: string): string[] {
  return cause.replace(NOISE, '').split(/, (?=unknown field)/);
}

/**
 * @param objectIn  turns a document's text into that of its object, line for line
 * @returns the index in the file at which the line's text begins
 */
function placeOf(
  message: string,
  documents: readonly DocumentText[],
  objectIn = (body: string) => body,
): number | undefined {
  const found = documents.map((document) => ({ ...document, ...fieldOf(message, objectIn(document.body)) }));
  // A document that lacks the field yields only one of its parents.
  const [best] = found.filter(({ depth }) => depth > 0).sort((one, other) => other.depth - one.depth);
  return best && best.start + beginningOfLine(best.body, best.index + 1);
}

function fieldOf(message: string, body: string): ReturnType<typeof reachField> {
  if (WRONG_TYPE.test(message)) {
    const rows = body.split('\n');
    const flaw = review(rows, kindIn(rows)).flaws.find(({ kind }) => kind === 'shape' || kind === 'value');
    return flaw ? { index: flaw.line - 1, depth: 1 } : { index: 0, depth: 0 };
  }
  const implied = CAUSED_BY.find(([pattern]) => pattern.test(message))?.[1];
  const path = implied ?? /^unknown field "(.*)"/.exec(message)?.[1] ?? message.split(': ', 1)[0] ?? '';
  return reachField(body, path, /^\S+ Invalid value: "(.+?)":/.exec(message)?.[1]);
}
