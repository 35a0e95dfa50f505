/** Splits what kubectl has printed, in one command or several, into YAML or JSON documents. */
import { loadAll } from 'js-yaml';
import { errorMessage } from '../../lib/engine/error-message.ts';
import { pasteMistakeIn } from '../../lib/yaml/paste-mistakes.ts';

/** CustomResourceDefinitions nest deeply. */
const MAX_DEPTH = 200;
/** kubectl writes no aliases. The limit keeps a small file from expanding to a huge one. */
const MAX_ALIASES = 100;
/** `kubectl cluster-info dump` prints the logs of each container between its lists. */
const LOGS = /^==== START logs for [\s\S]*?(?:==== END logs for .*|$(?![\s\S]))/gm;
/** Lines of kubectl's stderr, which `2>&1` puts into the file, and the fences around a dump from a ticket. */
const MESSAGES =
  /^(?:```|Warning: |Error from server|error: |No resources found|Cluster info dumped|[EIW]\d{4} \d\d:).*/gm;
/** A separator, or the start of an object: kubectl sorts its fields, and few come before `apiVersion`. */
const YAML_STARTS = /^---|^(?:a[dgl]\w+:.*\r?\n(?:(?: |- ).*\r?\n)*)*apiVersion:/gm;
/** After a closing bracket in the first column, or after a document on one line. The lookahead comes first, because long lines are slow to look back on. */
const JSON_STARTS = /(?=[{[])(?:(?<=^[}\]]\s*)|^(?<=^\{.*\}\s*))/m;

/** The content is not YAML or JSON. */
export class DumpSyntaxError extends Error {}

/** @throws DumpSyntaxError */
export function documentsIn(output: string): readonly unknown[] {
  // The lines stay, so that errors have the right line number.
  const content = output.replace(LOGS, (logs) => logs.replace(/.+/g, '')).replace(MESSAGES, '');
  if (!/^\s*[{[]\s*["{]/.test(content)) return yamlDocumentsIn(content);
  const parts = content.split(JSON_STARTS);
  return parts.map((part, index): unknown => {
    try {
      return JSON.parse(part);
    } catch {
      // The parser counts from the start of the part. Tabs are valid in JSON.
      const line = parts.slice(0, index).join('').split('\n').length;
      throw new DumpSyntaxError(
        pasteProblem(content.replaceAll('\t', ' ')) ?? `the document from line ${line} on is broken or cut off`,
      );
    }
  });
}

function yamlDocumentsIn(content: string): unknown[] {
  try {
    return loadAll(separated(content), { maxDepth: MAX_DEPTH, maxAliases: MAX_ALIASES });
  } catch (error) {
    throw new DumpSyntaxError(pasteProblem(content) ?? errorMessage(error).split('\n', 1)[0]);
  }
}

function pasteProblem(content: string): string | undefined {
  const mistake = pasteMistakeIn(content);
  return mistake && `line ${mistake.line} has ${mistake.problem}`;
}

/** `kubectl get … >> dump.yaml` appends an object without a separator. */
function separated(yaml: string): string {
  let hasObject = false;
  return yaml.replace(YAML_STARTS, (start) => {
    const isAppended = hasObject && start !== '---';
    hasObject = start !== '---';
    return isAppended ? `---\n${start}` : start;
  });
}
