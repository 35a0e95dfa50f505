/** The functions of `random` and `json`, and the everyday methods of strings and dicts. */
import { bounded, MAX_DEPTH, notSimulated, raise, textOf, typeOf, type Value } from './values.ts';

/** What a script gets from its process. */
export interface Outside {
  print(text: string, isError: boolean): void;
  flush?(): void;
  random(): number;
  wallMs(): number;
}

/** @param name  `random.choice`, or `str.upper` for a method, whose object is the first argument */
export function callLibrary(name: string, args: readonly Value[], outside: Outside): Value {
  const [first = null, second = null, third = null] = args;
  const between = () => Number(first) + outside.random() * (Number(second) - Number(first));
  switch (name) {
    case 'random.random':
      return outside.random();
    case 'random.uniform':
      return between();
    case 'random.randint':
      return Number(first) + Math.floor(outside.random() * (Number(second) - Number(first) + 1));
    case 'random.choice': {
      if (typeof first !== 'string' && !Array.isArray(first))
        return raise(`TypeError: object of type '${typeOf(first)}' has no len()`);
      if (first.length === 0) return raise('IndexError: Cannot choose from an empty sequence');
      return first[Math.floor(outside.random() * first.length)] ?? null;
    }
    case 'time.time':
      return outside.wallMs() / 1_000;
    case 'json.dumps':
      return toJson(first, 0);
    case 'json.loads':
      return fromJson(textOf(first));
    case 'format':
      return formatted(first, textOf(second));
    case 'round':
      return Number(Number(first).toFixed(Math.min(Math.max(Number(second), 0), 20)));
    case 'sys.stdout.flush':
      outside.flush?.();
      return null;
    case 'sys.stderr.flush':
      return null;
    case 'str.upper':
      return textOf(first).toUpperCase();
    case 'str.lower':
      return textOf(first).toLowerCase();
    case 'str.startswith':
      return textOf(first).startsWith(textOf(second));
    case 'str.split':
      return second === null ? (textOf(first).match(/\S+/g) ?? []).slice() : textOf(first).split(textOf(second));
    case 'dict.get':
      return first instanceof Map && first.has(second) ? (first.get(second) ?? null) : third;
    default:
      return notSimulated(`${name}()`);
  }
}

/** @param spec  as in `f"{x:.2f}"` and `f"{n:03d}"` */
function formatted(value: Value, spec: string): string {
  const [, side, zero, width = '0', digits, type] =
    /^([<>])?(0)?(\d{1,3})?(?:\.(\d{1,2}))?([dfs])?$/.exec(spec) ?? notSimulated(`the format ${spec}`);
  const isNumber = typeof value === 'number';
  if (!isNumber && (type === 'f' || type === 'd'))
    return raise(`ValueError: Unknown format code '${type}' for object of type '${typeOf(value)}'`);
  if (digits !== undefined && type !== 'f') return notSimulated(`the format ${spec}`);
  const text = isNumber && type === 'f' ? value.toFixed(Number(digits ?? 6)) : textOf(value);
  return (side ?? (isNumber ? '>' : '<')) === '>'
    ? text.padStart(Number(width), zero ?? ' ')
    : text.padEnd(Number(width));
}

function toJson(value: Value, depth: number): string {
  if (depth > MAX_DEPTH) return raise('ValueError: Circular reference detected');
  if (Array.isArray(value)) return bounded(`[${value.map((item) => toJson(item, depth + 1)).join(', ')}]`);
  if (value instanceof Map) {
    const fields = [...value].map(([key, item]) => `${toJson(textOf(key), 0)}: ${toJson(item, depth + 1)}`);
    return bounded(`{${fields.join(', ')}}`);
  }
  const escaped = (sign: string) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return JSON.stringify(value).replace(/[^ -\x7f]/g, escaped);
}

function fromJson(text: string): Value {
  const isDict = (value: unknown): value is object =>
    typeof value === 'object' && value !== null && !Array.isArray(value);
  try {
    return JSON.parse(text, (_key, value) => (isDict(value) ? new Map(Object.entries(value)) : value));
  } catch {
    return raise('json.decoder.JSONDecodeError: Expecting value: line 1 column 1 (char 0)');
  }
}
