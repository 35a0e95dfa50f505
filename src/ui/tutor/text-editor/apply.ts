/** Says which files are for `kubectl apply`, and finds the line that each of its errors is about. */
import { fieldOf, messagesOf } from './problems.ts';
import { documentsOf, type Problem, syntaxProblems } from './syntax.ts';
import { type YamlField, yamlFields } from './yaml-lines.ts';

const accepted = /^(\w+)[\w.-]*\/(\S+) (created|configured|unchanged)$/;
/** Errors that name no field, and the field that causes them. */
const causedBy = [
  [/no matches for kind .*/, 'kind'],
  [/namespaces ".*" not found/, 'metadata.namespace'],
  [/resource name may not be empty/, 'metadata.name'],
] as const;

/** An empty YAML file counts, because it is about to become one. Helm, kustomize and the components read their own files. */
export function isManifest(text: string, path: string): boolean {
  if (
    !/\.ya?ml$/.test(path) ||
    /^\/(etc|var)\/|\/(templates\/.*|kustomization|Chart|[^/]*values[^/]*)\.ya?ml$/.test(path)
  )
    return false;
  return (
    text.trim() === '' || (/^(apiVersion|kind):/m.test(text) && !/^kind: *(Config|\w*Configuration) *$/m.test(text))
  );
}

/** @param output  of `kubectl apply -f` for this text. @returns nothing if it was accepted */
export function applyProblems(text: string, output: string): Problem[] {
  const lines = output.split('\n').filter((line) => line !== '' && !line.startsWith('Warning:'));
  const applied = lines.flatMap((line) => accepted.exec(line)?.slice(1, 3).join('/') ?? []);
  const refused = documentsOf(text)
    .map(({ body, start }) => ({ body, start, fields: yamlFields(body) }))
    .filter(({ fields }) => !applied.includes(`${valueAt(fields, 'kind').toLowerCase()}/${nameIn(fields)}`));
  const errors = lines.filter((line) => !accepted.test(line)).join('\n');
  if (errors === '') return [];
  return errors.split(/\n(?=error: |Error from server|The \S+ .*is invalid)/).flatMap((error) => {
    const syntax = /^error: error parsing /.test(error) ? syntaxProblems(text) : [];
    if (syntax.length > 0) return syntax;
    const [, kind, name] = /(\w+)(?:\.[\w.]+)? (?:"([^"]*)" is invalid|in version "[^"]*" cannot)/.exec(error) ?? [];
    const suspects = refused.filter(
      ({ fields }) => (!kind || valueAt(fields, 'kind') === kind) && (!name || nameIn(fields) === name),
    );
    return causesOf(error).map(({ message, path }) => {
      const found = suspects.flatMap(({ body, fields, start }) => {
        const field = fieldOf(path ?? message, fields, body);
        return field ? { depth: field.path.length, at: start + field.at } : [];
      });
      // A document that lacks the field yields only one of its parents.
      return { message, at: found.toSorted((one, other) => other.depth - one.depth)[0]?.at };
    });
  });
}

/** @returns the kind, namespace and name of the object in the text; empty if it has none */
export function objectIn(text: string): string {
  const fields = yamlFields(text);
  return [valueAt(fields, 'kind'), valueAt(fields, 'metadata.namespace'), nameIn(fields)].join(' ').trim();
}

function causesOf(error: string): { readonly message: string; readonly path?: string }[] {
  for (const [pattern, path] of causedBy) {
    const message = pattern.exec(error)?.[0];
    if (message !== undefined) return [{ message, path }];
  }
  const [, causes] = /(?: is invalid| cannot be handled as a \w+):\s+(?:\* )?([\s\S]*)/.exec(error) ?? [];
  if (causes === undefined) return [{ message: error.split('\n').at(-1) ?? '' }];
  const listed = /^\[(.*)\]$/.exec(causes)?.[1]?.split(/, (?=[a-z][\w.[\]/-]*: [A-Z])/) ?? causes.split('\n* ');
  // The shell shows the rest, such as the difference from the running pod.
  const firstLines = listed.map((cause) => cause.replace(/\n[\s\S]*/, '').replace(/^strict decoding error: /, ''));
  return firstLines.flatMap(messagesOf).map((message) => ({ message }));
}

function valueAt(fields: readonly YamlField[], dotted: string): string {
  return fields.find(({ path }) => path.join('.') === dotted)?.value.replace(/^["']|["']$/g, '') ?? '';
}

function nameIn(fields: readonly YamlField[]): string {
  return valueAt(fields, 'metadata.name');
}
