/** Finds duplicate fields in JSON: the last value counts, and strict validation reports them. */
import type { HttpRequest } from '../http.ts';

interface JsonContainer {
  /** Undefined inside an array. */
  readonly keys: Set<string> | undefined;
  key: string;
  index: number;
}

/**
 * @param json  well-formed
 * @returns messages of the API server, such as `duplicate field "spec.containers[0].name"`; nothing if there are no duplicates
 * @source sigs.k8s.io/json, decode
 */
export function repeatedFields(json: string): Pick<HttpRequest, 'complaints' | 'fieldsBefore'> {
  const found = new Map<string, number>();
  let count = 0;
  visitFields(json, (places, isRepeated) => {
    const complaint = isRepeated ? `duplicate field "${pathTo(places)}"` : '';
    if (!isRepeated) count++;
    else if (!found.has(complaint)) found.set(complaint, count);
  });
  return found.size === 0 ? {} : { complaints: [...found.keys()], fieldsBefore: [...found.values()] };
}

function visitFields(json: string, visit: (places: readonly JsonContainer[], isRepeated: boolean) => void): void {
  const places: JsonContainer[] = [];
  let text = '';
  for (let i = 0; i < json.length; i++) {
    switch (json[i]) {
      case '{':
        places.push({ keys: new Set(), key: '', index: 0 });
        break;
      case '[':
        places.push({ keys: undefined, key: '', index: 0 });
        break;
      case '}':
      case ']':
        places.pop();
        break;
      case ',':
        places.at(-1)!.index++;
        break;
      case '"': {
        const end = endOfString(json, i);
        text = json.slice(i, end + 1);
        i = end;
        break;
      }
      case ':': {
        const place = places.at(-1)!;
        place.key = JSON.parse(text) as string;
        visit(places, place.keys?.has(place.key) === true);
        place.keys?.add(place.key);
      }
    }
  }
}

function endOfString(json: string, start: number): number {
  let end = start + 1;
  while (end < json.length && json[end] !== '"') end += json[end] === '\\' ? 2 : 1;
  return end;
}

function pathTo(places: readonly JsonContainer[]): string {
  const names = places.map(({ keys, key, index }) => (keys === undefined ? `[${index}]` : `.${key}`));
  return names.join('').replace(/^\./, '');
}
