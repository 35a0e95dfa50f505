/** Reads and validates the user's own images: `images` of the cluster file, or of the library's options. */

import { parseImagePattern } from '../../k8s/api/pods/image-reference.ts';
import type { OwnImage, OwnImages } from '../../k8s/api/protocols/own-image.ts';
import { BYTES, CPU_TIME } from '../../k8s/api/protocols/own-setting.ts';
import { parseQuantity, quantityMilliValue } from '../../k8s/api/quantity.ts';
import { complainUnlessMap, custom, givenFields, keyed, list, mapped, type Shape } from '../../lib/schema/shape.ts';
import type { YamlPosition } from '../../lib/schema/yaml-position.ts';
import { ownCalls, ownPool } from './own-calls.ts';
import { anyText, duration, integer, setting, status, trueOrFalse, validText } from './own-values.ts';

/** The cluster would not start without them. */
const COMPONENTS =
  /^registry\.k8s\.io\/(etcd|pause|coredns\/coredns|kube-(apiserver|controller-manager|scheduler|proxy))([:@]|$)/;

/** @returns a copy, so that later changes of the value do not reach the cluster */
export function readOwnImages(images: YamlPosition): OwnImages {
  complainUnlessMap(images);
  const names = new Map<string, string>();
  const entries = Object.keys(images.fields).map((name) => {
    const place = images.entry(name);
    const pattern = parseImagePattern(name);
    if (pattern === undefined)
      place.complain('must be a name such as registry.example/shop:1.2, registry.example/shop or registry.example/*');
    else if (COMPONENTS.test(pattern)) place.complain('is a component of the cluster, which cannot be replaced');
    else if (names.has(pattern)) place.complain(`is the same image as ${names.get(pattern)}; keep one of them`);
    else names.set(pattern, name);
    return [name, image.read(place) as OwnImage] as const;
  });
  return Object.fromEntries(entries);
}

const quantity = (example: string) =>
  validText(`a quantity such as ${example}`, (given) => parseQuantity(given).ok && quantityMilliValue(given) >= 0);
const path = validText('a path that starts with /', (given) => given.startsWith('/'));
const statusAndBody = givenFields('A response', { status, body: anyText });
const response = custom('A status, a body, or both', (place) =>
  (typeof place.value === 'number' ? status : typeof place.value === 'string' ? anyText : statusAndBody).read(place),
);

function listOf<T>(item: Shape<T>): Shape<T[]> {
  const items = list('The items', item);
  return custom('A list, or its only item', (place) =>
    Array.isArray(place.value) ? items.read(place) : [item.read(place)],
  );
}

const PROGRAM = {
  listens: mapped(listOf(integer('a port', 1, 65_535)), (ports) => [...new Set(ports)]),
  readyAfter: duration,
  unhealthyAfter: duration,
  exits: givenFields('When and how it exits', { code: integer('an exit code', 0, 255), after: duration }),
  stopsAfter: duration,
  http: keyed(path, response),
  calls: ownCalls,
  pool: ownPool,
  logs: listOf(anyText),
  needs: listOf(validText('the name of an environment variable', (given) => /^[^=\s]+$/.test(given))),
  writes: keyed(path, anyText),
  cpu: quantity('250m'),
  cpuPerRequest: setting(CPU_TIME),
  memoryGrowth: givenFields('How its memory grows', {
    perSecond: setting(BYTES),
    perRequest: setting(BYTES),
    upTo: setting(BYTES),
  }),
} satisfies Record<string, Shape<unknown>>;

const image = givenFields('An image', {
  ...PROGRAM,
  memory: quantity('64Mi'),
  size: quantity('90M'),
  user: validText('a user such as 1000, 1000:1000 or root', (given) => /^[\w.-]+(:[\w.-]+)?$/.test(given)),
  shell: trueOrFalse,
  commands: keyed(
    validText('one word of a command line', (given) => /^\S+$/.test(given)),
    givenFields('A command', PROGRAM),
  ),
} satisfies Record<keyof OwnImage, Shape<unknown>>);
