/** Splits a text into YAML documents as Kubernetes' tools do. @source staging/src/k8s.io/apimachinery/pkg/util/yaml/decoder.go YAMLReader */

/**
 * Splits at `---` lines before parsing, so line numbers in errors are counted per document.
 * @returns the documents up to the first wrong separator, and the error about that one
 */
export function splitYamlDocuments(content: string): {
  readonly documents: readonly string[];
  readonly error?: string;
} {
  const documents: string[] = [];
  let lines: string[] = [];
  const endDocument = () => {
    if (lines.some((line) => line !== '')) documents.push(`${lines.join('\n')}\n`);
    lines = [];
  };
  for (const line of content.split(/\r?\n/)) {
    if (!line.startsWith('---')) {
      lines.push(line);
      continue;
    }
    const rest = line.slice(3).trim();
    if (rest !== '' && !rest.startsWith('#')) return { documents, error: `invalid Yaml document separator: ${rest}` };
    // A separator that ends no document is the first line of the next one.
    if (lines.length === 0) lines.push('---');
    else endDocument();
  }
  if (lines.at(-1) === '') lines.pop();
  endDocument();
  return { documents };
}
