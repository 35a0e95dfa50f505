/** Reads the YAML files of simulated programs, with js-yaml: fast, with the types of YAML 1.2, and without positions. */
import { load, loadAll, YAMLException } from 'js-yaml';
import { goYamlProblem } from './problem.ts';

export type YamlResult<T> = { readonly ok: true; readonly value: T } | YamlFailure;

export interface YamlFailure {
  readonly ok: false;
  /** In the words of Go's parser, without `yaml: `: `line 12: did not find expected key`. */
  readonly error: string;
  /** In js-yaml's words: the reason with its position, then an excerpt on further lines. */
  readonly message: string;
  /** The first line of `message`. */
  readonly summary: string;
}

interface YamlLimits {
  /** Default 100. */
  readonly maxDepth?: number;
  readonly maxAliases?: number;
}

/** The value of a text with exactly one document. */
export function loadYaml(text: string, limits?: YamlLimits): YamlResult<unknown> {
  return attempt(() => load(text, limits));
}

export function loadYamlDocuments(text: string, limits?: YamlLimits): YamlResult<unknown[]> {
  return attempt(() => loadAll(text, limits));
}

function attempt<T>(parse: () => T): YamlResult<T> {
  try {
    return { ok: true, value: parse() };
  } catch (thrown) {
    const message = thrown instanceof Error ? thrown.message : String(thrown);
    const error = thrown instanceof YAMLException ? goYamlProblem(thrown) : String(thrown);
    return { ok: false, error, message, summary: message.split('\n', 1)[0] ?? '' };
  }
}
