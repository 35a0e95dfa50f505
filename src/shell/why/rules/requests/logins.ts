/** Explains a login that a database has refused, by comparing what the client sent with the settings of the server. */

import { connectionsTo } from '../../../../sim/cluster/observe/databases.ts';
import type { Asked, Place, Way } from '../../../../sim/cluster/observe/requests/ways.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import type { KernelState } from '../../../../sim/kernel/state.ts';
import { type Finding, finding, type Investigation, type Statement } from '../../core/finding.ts';
import { lastChangesToPodData, lastChangeToOwner } from '../../readers/owners.ts';
import { kubectl, placeRef, podAt, podOf, shownBy } from '../../readers/places.ts';
import { callerSettings, changeBehind, mentions, type Setting, settingsOf } from './settings.ts';

type Login = Extract<Asked, { readonly password: string }>;
type Field = 'user' | 'password' | 'database';

const WRONG_DATABASE = /database ".*" does not exist|Unknown database|denied for user .* to database/;
const WRONG_LOGIN = /password|Access denied|NOAUTH|WRONGPASS|[Aa]uthentication|role ".*" does not exist/;

export function isLoginError(error: string): boolean {
  return WRONG_DATABASE.test(error) || WRONG_LOGIN.test(error);
}

/** The variables of the official images and of Bitnami's. */
const OF_SERVER: Readonly<Record<Field, RegExp>> = {
  user: /^(POSTGRES|MYSQL|MARIADB|MONGO)\w*_USER(NAME)?$/,
  password: /^(POSTGRES|MYSQL|MARIADB|MONGO|REDIS)\w*_PASSWORD$/,
  database: /^(POSTGRES|MYSQL|MARIADB|MONGO)\w*_(DB|DATABASE)$/,
};
const OF_CLIENT: Readonly<Record<Field, RegExp>> = {
  user: /USER/i,
  password: /PASS|PWD|AUTH/i,
  database: /DB$|DATABASE$|NAME$/i,
};

export function whyLoginRefused(context: Investigation, way: Way, login: Login, server: Place): Finding | undefined {
  const settings = settingsOf(context, server);
  const named = (field: Field) => settings.filter(({ variable = '' }) => OF_SERVER[field].test(variable));
  const compare = (field: Field, own: Setting | undefined) =>
    // redis reads its password at each start.
    own?.wanted === login[field] && login.protocol !== 'redis'
      ? whyOldData(context, server, field, own)
      : mismatch(context, way, server, field, login[field], own);
  if (login.protocol === 'redis') return compare('password', redisPassword(settings));
  if (WRONG_DATABASE.test(way.answer?.error ?? '')) return compare('database', named('database')[0]);
  const user = named('user').find(({ wanted }) => wanted === login.user) ?? named('user')[0];
  const isForAdmin = ({ variable = '' }: Setting) => /ROOT|POSTGRES_POSTGRES/.test(variable);
  const isBuiltIn =
    login.protocol === 'postgres'
      ? login.user === 'postgres' && user?.variable !== 'POSTGRES_USER'
      : login.user === 'root' && !user?.variable?.includes('INITDB');
  if (user?.wanted !== login.user && !isBuiltIn) return compare('user', user);
  const isAdmin = isBuiltIn || (user !== undefined && isForAdmin(user));
  if (login.protocol === 'mongo' && isAdmin && login.userDatabase !== 'admin')
    return finding(
      { kind: 'otherAuthSource', subject: placeRef(context, way.from), user: login.user, database: login.userDatabase },
      changeBehind(context, [way.from]),
    );
  const passwords = named('password');
  return compare('password', passwords.find((each) => isForAdmin(each) === isAdmin) ?? passwords[0]);
}

function redisPassword(settings: readonly Setting[]): Setting | undefined {
  const variable = settings.find(({ variable = '' }) => OF_SERVER.password.test(variable));
  const [given] = settings.flatMap((setting) => {
    const [, text] = /^[^#\n]*?requirepass[ =]+["']?([^\s"'$]+)/m.exec(setting.text) ?? [];
    return text === undefined ? [] : { ...setting, text, wanted: text };
  });
  return given ?? variable;
}

/** @returns undefined if this very container has initialised the data with that value */
function whyOldData(context: Investigation, server: Place, field: Field, own: Setting): Finding | undefined {
  const log = context.state.hosts.get(server.host)?.logs.get(server.log) ?? [];
  if (own.text === own.wanted && log.some(({ text }) => /init process (complete|done)/.test(text))) return undefined;
  const pod = podOf(context, server);
  const found = finding(
    {
      kind: 'initialisedEarlier',
      subject: placeRef(context, server),
      field: { kind: field },
      value: JSON.stringify(own.wanted),
      where: own.where,
    },
    pod && latest(lastChangeToOwner(context, pod), ...lastChangesToPodData(context, pod)),
  );
  return shownBy(pod && kubectl('logs', pod), found);
}

/** @param own  the server's setting; a script or a statement may have set it instead */
function mismatch(
  context: Investigation,
  way: Way,
  server: Place,
  field: Field,
  sent: string,
  own: Setting | undefined,
): Finding {
  const naming = callerSettings(context, way).filter(({ text }) => mentions(text, sent));
  const setting =
    naming.find(({ variable = '' }) => OF_CLIENT[field].test(variable)) ??
    naming.find(({ variable, text }) => variable === undefined || text.includes('://'));
  const theirs: Statement =
    own === undefined
      ? { kind: 'refusesIt', subject: placeRef(context, server) }
      : { kind: 'hasValue', subject: placeRef(context, server), value: JSON.stringify(own.text), where: own.where };
  const found = finding(
    {
      kind: 'loginDiffers',
      subject: placeRef(context, way.from),
      field: { kind: field },
      sent: sent === '' ? '' : JSON.stringify(sent),
      where: setting?.where,
      theirs,
    },
    changeBehind(context, [way.from, server]),
  );
  return shownBy(setting?.command ?? own?.command, found);
}

const NO_CONNECTION = /too many clients|connection slots are reserved|Too many connections|max number of clients/;
const NAMED_CLIENTS = 3;

export function isLimitError(error: string): boolean {
  return NO_CONNECTION.test(error);
}

/** Names the clients with the most connections. */
export function whyNoConnection(context: Investigation, state: KernelState, server: Place): Finding {
  const process = state.processes.get(server.process);
  const counts = [...(process ? connectionsTo(process) : [])].sort(([, a], [, b]) => b - a);
  const total = counts.reduce((sum, [, count]) => sum + count, 0);
  const named = counts.slice(0, NAMED_CLIENTS).map(([ip, count]) => ({ ip, count, pod: podAt(context, ip) }));
  const list = named.map(({ ip, count, pod }) => `${pod?.metadata.name ?? ip} (${count})`).join(', ');
  const pods = [podOf(context, server), ...named.map(({ pod }) => pod)];
  return finding(
    { kind: 'noConnectionLeft', subject: placeRef(context, server), count: total, clients: list },
    latest(...pods.map((pod) => pod && lastChangeToOwner(context, pod))),
  );
}
