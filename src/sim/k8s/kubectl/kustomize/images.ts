/**
 * An entry of `images`.
 * @source sigs.k8s.io/kustomize/api/filters/imagetag, api/internal/image/image.go
 */

import { text } from '../../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { steadyRegex } from '../../../lib/regex/steady-regex.ts';
import { IMAGES } from './builtin-fields.ts';
import { rewritten } from './field-rules.ts';
import { patternOf } from './selectors.ts';

const NAME_AND_VERSION = steadyRegex(/^(.*?)((?::[^:/@]+)?(?:@.*)?)$/);

/** kustomize changes the containers at any depth, and then the fields of its table. So most images get a `tagSuffix` twice. */
export function imageChanger(change: JsonObject): (object: JsonObject) => JsonObject {
  const pattern = patternOf(`^${text(change, 'name')}(:[\\w.{}-]*)?(@sha256:[\\w.{}-]*)?$`);
  const changed = (image: unknown) =>
    typeof image === 'string' && pattern.test(image) ? imageOf(image, change) : image;
  const inValue = (value: unknown, key: string): unknown => {
    if (Array.isArray(value)) return value.map((each) => inValue(each, key));
    if (!isRecord(value)) return value;
    const isContainer = /^(initC|c)ontainers$/.test(key) && 'image' in value;
    return isContainer ? { ...value, image: changed(value['image']) } : inMap(value);
  };
  const inMap = (map: JsonObject) =>
    Object.fromEntries(Object.entries(map).map(([key, value]) => [key, inValue(value, key)]));
  return (object) =>
    object['kind'] === 'CustomResourceDefinition' ? object : rewritten(inMap(object), IMAGES, changed);
}

function imageOf(image: string, change: JsonObject): string {
  const [, name = '', rest = ''] = NAME_AND_VERSION.exec(image) ?? [];
  const [tag, digest, suffix] = [text(change, 'newTag'), text(change, 'digest'), text(change, 'tagSuffix')];
  const version = (tag && `:${tag}`) + (digest && `@${digest}`);
  const kept = suffix === '' ? rest : (rest.replace(/@.*/, '') || ':') + suffix;
  return (text(change, 'newName') || name) + (version || kept);
}
