import type { HttpRequest } from '../../k8s/api/http.ts';
import { memoByText } from '../../lib/memo.ts';
import type { Input } from '../inputs.ts';

/**
 * A frozen deep copy without undefined fields, as a saved session would return it. The API server keeps parts of requests and compares them
 * by reference, so an input must not share objects with the world it is sent to.
 */
export function asSaved<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return Object.freeze(value.map((item) => asSaved(item ?? null))) as T;
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  return Object.freeze(Object.fromEntries(fields.map(([name, field]) => [name, asSaved(field)]))) as T;
}

const questions = new WeakMap<Input, Input>();

/** The copy of an input that goes into the log. Clients repeat the same GET for hours, so repeated GETs share one copy. */
export function savedInput(input: Input): Input {
  const isQuestion = input.type === 'request' && (input.body as Partial<HttpRequest> | undefined)?.method === 'GET';
  if (!isQuestion) return asSaved(withSharedTls(input));
  const known = questions.get(input) ?? asSaved(withSharedTls(input));
  questions.set(input, known);
  return known;
}

const sharedText = memoByText(100, (text) => ({ text }));

/** A command decodes its certificates again for each request. They are most of its size, so the log holds them once. */
function withSharedTls(input: Input): Input {
  if (input.type !== 'request' || input.tls === undefined) return input;
  const texts = Object.entries(input.tls).flatMap(([name, value]) =>
    typeof value === 'string' ? [[name, sharedText(value).text]] : [],
  );
  return { ...input, tls: { ...input.tls, ...Object.fromEntries(texts) } };
}
