/** Takes the values of Secrets out of the files that an audience gets. Their keys stay, so that the demo's pods still start. */

import type { SharedFile } from '../../platform/shared-folder.ts';
import { placeholders } from '../../sim/cluster/copy/secrets.ts';
import { bytesToBase64, decodeBase64 } from '../../sim/lib/base64.ts';
import { bytesOf } from '../../sim/lib/bytes.ts';
import { isRecord } from '../../sim/lib/is-record.ts';
import { loadYaml } from '../../sim/lib/yaml/load.ts';
import { yamlOf } from '../../sim/lib/yaml/sorted-yaml.ts';
import { decodedTextOf } from '../format/demo/files-with-notes.ts';
import { type SecretValue, valuesOfSecret } from './secret-values.ts';

type PackedFile = readonly [path: string, file: SharedFile];
type IsSecret = (value: SecretValue) => boolean;

const SEPARATOR = /^(---.*\n?)/m;
const HAS_SECRET = /\bkind["']?\s*:\s*["']?Secret\b/;
/** envsubst or a template fills it in. */
const VARIABLE = /^(?:\$\{\w+\}|\$[A-Z_]+|\{\{.*\}\})$/;
/** Its groups are the line that begins the values, its indentation, and the values. */
const VALUES = /^(( *)(?:data|stringData):.*\n)((?:(?:\2 .*|\{\{.*)?\n)*)/gm;
/** Its groups are all before the value, the name, the sign between them, and the value. */
const FIELD = /((?<![\w.-])([\w.-]+)["']?[ \t]*([=:])[ \t]*["']?)([^\s"',}=]+)(?=["'\s,}]|$)/g;
/** The value of a field with such a name is a password, even if it is a usual word. */
const SECRET_NAME = /^(?!key$|.*name$).*(?:pass|pwd|secret|token|key)/i;
/** An image, a host or an object may have the same name, and the demo needs that. */
const NAME_LIKE = /^(?:.{0,7}|[a-z]+(?:[./:-][a-z\d]+)*)$/;
/** A shorter one is in the demo's text by chance. */
const MIN_SHOWN_LENGTH = 4;
/** Of a longer value, such as a key, only a whole file is replaced. */
const MAX_SEARCHED_LENGTH = 2_000;

/**
 * @param made   the values of the Secrets that the demo makes
 * @param shown  the demo's own text. What it shows is no secret
 * @returns      the same object for each file that has no such value
 */
export function withoutSecrets(
  files: readonly PackedFile[],
  made: readonly SecretValue[],
  shown: string,
): PackedFile[] {
  const isSecret: IsSecret = ({ base64, text }) =>
    base64 !== '' &&
    ![base64, text].some((each) => VARIABLE.test(each) || (each.length >= MIN_SHOWN_LENGTH && shown.includes(each)));
  const values = made.filter(isSecret);
  const takes: IsSecret = (value) => isSecret(value) && values.push(value) > 0;
  const written = files.map(([, file]) => decodedTextOf(file));
  const manifests = written.map((text) =>
    text
      .split(SEPARATOR)
      .map((document) => (HAS_SECRET.test(document) ? withoutValues(document, takes) : document))
      .join(''),
  );
  return files.map((packed, at) => {
    const [path, file] = packed;
    const [base64, trimmed] = [bytesToBase64(bytesOf(file.text)), written[at]?.trim()];
    const whole = values.find((value) => value.base64 === base64 || (value.text !== '' && value.text === trimmed));
    const text = whole ? placeholderOf(whole.key).text : values.reduce(withoutCopies, manifests[at] ?? '');
    return text === written[at] ? packed : [path, { ...file, text }];
  });
}

function placeholderOf(key: string) {
  const base64 = placeholders([key])[key] ?? '';
  return { base64, text: decodeBase64(base64) ?? '' };
}

/** A document with a Secret is written anew, because its comments and annotations may have the values too. */
function withoutValues(document: string, takes: IsSecret): string {
  const yaml = /^(?:.*:| *-)? *\{\{/m.test(document) ? undefined : loadYaml(document);
  if (!yaml?.ok) return withoutWrittenValues(document);
  const value = replaced(yaml.value, takes);
  if (JSON.stringify(value) === JSON.stringify(yaml.value)) return document;
  return document.trimStart().startsWith('{') ? `${JSON.stringify(value, undefined, 2)}\n` : yamlOf(value);
}

/** A Secret may be an item of a list. */
function replaced(node: unknown, takes: IsSecret): unknown {
  if (Array.isArray(node)) return node.map((item) => replaced(item, takes));
  if (!isRecord(node)) return node;
  if (node['kind'] !== 'Secret')
    return Object.fromEntries(Object.entries(node).map(([name, value]) => [name, replaced(value, takes)]));
  const secret = { ...node };
  for (const [field, form] of [['data', 'base64'] as const, ['stringData', 'text'] as const]) {
    const own = node[field];
    const taken = valuesOfSecret({ [field]: own }).filter(takes);
    if (!isRecord(own) || taken.length === 0) continue;
    secret[field] = { ...own, ...Object.fromEntries(taken.map(({ key }) => [key, placeholderOf(key)[form]])) };
    if (isRecord(node['metadata'])) secret['metadata'] = withoutCopiedObject(node['metadata']);
  }
  return secret;
}

/** kubectl keeps the whole object in an annotation. */
function withoutCopiedObject({ annotations, ...metadata }: Readonly<Record<string, unknown>>) {
  const kept = Object.entries(isRecord(annotations) ? annotations : {}).filter(([, text]) => !/\{/.test(String(text)));
  return { ...metadata, ...(kept.length > 0 && { annotations: Object.fromEntries(kept) }) };
}

/** For a template, or for YAML with a mistake. */
function withoutWrittenValues(document: string): string {
  const ended = `${document.replaceAll('\r\n', '\n')}\n`;
  const changed = ended.replace(VALUES, (_, head: string, _indent, lines: string) => {
    const placeholder = placeholderOf('')[head.includes('stringData') ? 'text' : 'base64'];
    const isKept = (line: string) => /\{\{|:(?: +[|>][+-]?)?$/.test(line);
    return head + lines.replace(/^( +(?:[\w.-]+: +)?)\S.*/gm, (line, key) => (isKept(line) ? line : key + placeholder));
  });
  return changed === ended ? document : changed.slice(0, -1);
}

/** Such as a line of an env file, a field of Helm's values, or the password in an address. */
function withoutCopies(text: string, { base64, key, text: value }: SecretValue): string {
  const placeholder = placeholderOf(key);
  const result = base64.length < 8 ? text : text.replaceAll(base64, placeholder.base64);
  if (value === '' || value.length > MAX_SEARCHED_LENGTH || !result.includes(value)) return result;
  if (!NAME_LIKE.test(value)) return result.replaceAll(value, placeholder.text);
  return result
    .replace(FIELD, (field, before: string, name: string, sign: string, own: string) =>
      own === value && (SECRET_NAME.test(name) || (name === key && sign === '=')) ? before + placeholder.text : field,
    )
    .replaceAll(`${key}=${value}\n`, `${key}=${placeholder.text}\n`)
    .replaceAll(`:${value}@`, `:${placeholder.text}@`);
}
