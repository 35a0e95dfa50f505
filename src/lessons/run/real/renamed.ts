/** Moves a lesson into another namespace: its files, commands, goals and texts. */

import { isRecord } from '../../../sim/lib/is-record.ts';
import { steadyRegex } from '../../../sim/lib/regex/steady-regex.ts';
import type { WrittenLesson } from '../../format/lesson/lesson.ts';

export function renamed(lesson: WrittenLesson, from: string, to: string): WrittenLesson {
  const old = from.replace(/[^\w-]/g, '');
  // Only where the word means the namespace, because a Deployment may have the same name.
  const inText = steadyRegex(
    `(?<=\\B-n |--namespace[ =]|\\bnamespace"?: ?"?|serviceaccount[:=])${old}(?![\\w-])|(?<=\\.)${old}(?=\\.svc\\b)`,
    'g',
  );
  const inProse = steadyRegex(
    `(?<=\\b(?:namespace\\W{0,3}|in|of|en|de) \`)${old}(?=\`)|(?<=\`)${old}(?=:[\\w-]+\`)`,
    'g',
  );
  const inField = (field: string, value: string): string => {
    if (field === 'namespace') return value === old ? to : value;
    if (field === 'pods') return value.replace(steadyRegex(`^${old}/`), `${to}/`);
    if (!['target', 'from', 'of'].includes(field)) return value.replace(inText, to).replace(inProse, to);
    const [kind, ...rest] = value.split('/');
    const [name, namespace = 'default'] = rest.reverse();
    return name !== undefined && namespace === old ? `${kind}/${to}/${name}` : value;
  };
  return withOwnUsers(mapStrings(lesson, '', inField) as WrittenLesson, to);
}

/** The people whom the goals impersonate are made up, but a real user may have the same name. So `ines` becomes `NAMESPACE:ines`. */
function withOwnUsers(lesson: WrittenLesson, namespace: string): WrittenLesson {
  const users = Object.values(lesson.goals).flatMap(({ predicate }) => ('as' in predicate ? [predicate.as] : []));
  const own = (user: string) => (users.includes(user) && /^[\w-]+$/.test(user) ? `${namespace}:${user}` : user);
  const inField = (field: string, value: string) =>
    field === 'as' ? own(value) : value.replace(/(?<=--(?:as|user)[ =]|kind: User,?\s{1,20}name: )[\w@.:-]+/g, own);
  return mapStrings(lesson, '', inField) as WrittenLesson;
}

function mapStrings(value: unknown, field: string, change: (field: string, value: string) => string): unknown {
  if (typeof value === 'string') return change(field, value);
  if (Array.isArray(value)) return value.map((item) => mapStrings(item, field, change));
  if (!isRecord(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, mapStrings(each, name, change)]));
}
