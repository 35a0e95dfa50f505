/** User and groups of a container's programs: the pod's securityContext, or the USER of the image. */
import type { ContainerUser, RequestedUser } from '../../k8s/api/protocols/cri.ts';

/** Ids of users that Dockerfiles create. Users not listed get 1000, the first id of regular users. */
const KNOWN: Readonly<Record<string, number>> = {
  root: 0,
  'www-data': 33,
  haproxy: 99,
  app: 100,
  curl_user: 100,
  vault: 100,
  nginx: 101,
  spark: 185,
  mongodb: 999,
  mysql: 999,
  postgres: 999,
  redis: 999,
  solr: 8_983,
  ts3server: 9_987,
  harbor: 10_000,
  mssql: 10_001,
  memcache: 11_211,
  airflow: 50_000,
  nonroot: 65_532,
  nobody: 65_534,
};
const FIRST_USER = 1_000;
/** The users whose group has another name and id than they have. */
const OTHER_GROUPS: Readonly<Record<string, { readonly name: string; readonly gid: number }>> = {
  curl_user: { name: 'curl_group', gid: 101 },
};

/** @param user  as in a Dockerfile's USER: `1001`, `nginx`, `65532:65532`; empty: root */
function idsOf(user: string): { readonly uid: number; readonly gid: number } {
  const [name = '', group = ''] = user.split(':');
  const idOf = (text: string) => (text === '' ? 0 : /^\d+$/.test(text) ? Number(text) : (KNOWN[text] ?? FIRST_USER));
  const uid = idOf(name);
  // A numeric user without a group gets group 0; a named user has a group with its own id.
  if (group !== '') return { uid, gid: idOf(group) };
  return { uid, gid: /^\d*$/.test(name) ? 0 : (OTHER_GROUPS[name]?.gid ?? uid) };
}

/** @param read  reads a file of the image */
export function userOf(
  user: string,
  asked: RequestedUser | undefined,
  read: (path: string) => string | undefined,
): ContainerUser {
  const own = idsOf(user);
  const uid = asked?.uid ?? own.uid;
  const gid = asked?.gid ?? (asked?.uid === undefined ? own.gid : Number(accountOf(uid, read)?.[3] ?? 0));
  // Tools look up the groups of plain root themselves, so that the usual container needs no record of its user.
  const isPlainRoot = uid === 0 && gid === 0 && (asked?.groups.length ?? 0) === 0;
  const more = isPlainRoot || asked?.isStrict === true ? [] : groupsIn(uid, read);
  return { uid, gid, groups: [...new Set([gid, ...(asked?.groups ?? []), ...more])].sort((a, b) => a - b) };
}

const rowsOf = (text = '') => text.split('\n').map((row) => row.split(':'));

/** A user's row of the image's /etc/passwd, which names its primary group. */
function accountOf(uid: number, read: (path: string) => string | undefined): readonly string[] | undefined {
  return rowsOf(read('/etc/passwd')).find((row) => row[2] === String(uid));
}

/** Groups of which the image's /etc/group makes a user a member. */
function groupsIn(uid: number, read: (path: string) => string | undefined): readonly number[] {
  const name = accountOf(uid, read)?.[0];
  if (name === undefined) return [];
  return rowsOf(read('/etc/group')).flatMap(([, , id, members = '']) =>
    members.split(',').includes(name) ? [Number(id)] : [],
  );
}

export function groupNameOf(name: string): string {
  return OTHER_GROUPS[name]?.name ?? name;
}

/** Row of /etc/passwd for the image's user, so that `whoami` and `ls -l` find the name. */
export function passwdRow(user: string): string {
  const [name = ''] = user.split(':');
  const { uid, gid } = idsOf(user);
  return /^\d*$/.test(name) ? '' : `${name}:x:${uid}:${gid}:${name}:/home/${name}:/bin/sh\n`;
}
