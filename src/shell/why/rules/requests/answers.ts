/** Explains a call that has reached its server and got an error or no answer. */

import type { Asked, Place, Way } from '../../../../sim/cluster/observe/requests/ways.ts';
import type { Ingress, KubeObject } from '../../../../sim/k8s/api/types.ts';
import { editDistance } from '../../../../sim/lib/edit-distance.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { askAddons } from '../../core/addon-rules.ts';
import { deepest } from '../../core/deepest.ts';
import { type Finding, finding, type Investigation, remark, type Statement } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';
import { coversHost, kubectl, partFor, placeRef, podOf, routeOf, shownBy } from '../../readers/places.ts';
import { whyOverloaded } from '../overload/overload.ts';
import { whyDataNotKept } from '../storage/data-directories.ts';
import { isUntrusted, resultOf } from './hops.ts';
import { isLimitError, isLoginError, whyLoginRefused, whyNoConnection } from './logins.ts';
import { whyOtherProtocol } from './protocols.ts';
import type { Followed } from './send.ts';
import { callerSettings, changeBehind, mentions } from './settings.ts';

/** @param parent  the request for which the caller has made this call */
export function whyBadAnswer(
  context: Investigation,
  { way, state }: Followed,
  server: Place,
  parent: Way | undefined,
): Finding | undefined {
  const { asked, answer } = way;
  const pod = podOf(context, server);
  const chosen = routeOf(context, way);
  if (way.route !== undefined && chosen === undefined && 'path' in asked) return whyNoRoute(context, way, asked);
  if (chosen !== undefined) return context.examine(context, chosen) ?? refusedByRoute(context, way, chosen);
  const route = parent && routeOf(context, parent);
  const misunderstood = whyOtherProtocol(context, way, server, route);
  if (misunderstood !== undefined) return (route && context.examine(context, route)) ?? misunderstood;
  if ('password' in asked && isLimitError(answer?.error ?? '')) return whyNoConnection(context, state, server);
  const login =
    'password' in asked && isLoginError(answer?.error ?? '') ? whyLoginRefused(context, way, asked, server) : undefined;
  const known =
    login ??
    (pod && deepest('password' in asked ? whyDataNotKept(context, pod) : undefined, context.examine(context, pod)));
  if (known !== undefined) return known;
  if (isUntrusted(way))
    return finding(
      { kind: 'rejectsCertificate', subject: placeRef(context, way.from), server: placeRef(context, server) },
      changeBehind(context, [server, way.from], route && lastChangeToOwner(context, route)),
    );
  const overload = pod && answer?.isFromServer !== true ? whyOverloaded(context, pod) : undefined;
  if (overload !== undefined) return overload;
  const lines = state.hosts.get(server.host)?.logs.get(server.log) ?? [];
  const since = lines.filter(({ at }) => at >= way.at && at <= way.at + SECOND * 15);
  const line = since.find(({ text }) => /error|fatal|fail|denied|cannot/i.test(text));
  const logged = line && remark({ kind: 'hasLogged', subject: placeRef(context, server), error: line.text });
  const command = pod && kubectl('logs', pod);
  if (answer?.status === 404 && 'path' in asked)
    return shownBy(command, noSuchPath(context, way, asked.path, server, route, logged));
  const found = finding(
    answer === undefined
      ? { kind: 'staysSilent', subject: placeRef(context, server) }
      : {
          kind: 'answersError',
          subject: placeRef(context, server),
          caller: placeRef(context, way.from),
          ...resultOf(way),
        },
    logged,
    changeBehind(context, [server, way.from], route && lastChangeToOwner(context, route)),
  );
  return shownBy(command, found);
}

function noSuchPath(
  context: Investigation,
  way: Way,
  path: string,
  server: Place,
  route: KubeObject | undefined,
  logged: Finding | undefined,
): Finding {
  const [plain = ''] = path.split('?');
  const setting =
    plain === '/' ? undefined : callerSettings(context, way).find(({ text }) => mentions(text, plain.slice(1)));
  return finding(
    route === undefined
      ? {
          kind: 'noSuchPath',
          subject: placeRef(context, server),
          path: plain,
          caller: placeRef(context, way.from),
          where: setting?.where,
        }
      : { kind: 'passesPath', subject: refTo(context, route), path: plain, server: placeRef(context, server) },
    logged,
    changeBehind(
      context,
      route === undefined ? [server, way.from] : [server],
      route && lastChangeToOwner(context, route),
    ),
  );
}

/** A password, a limit or a list of clients that the route asks for. */
function refusedByRoute(context: Investigation, way: Way, route: KubeObject): Finding {
  const names = Object.keys(route.metadata.annotations ?? {}).filter((name) => /^(nginx|traefik)\./.test(name));
  const annotations = names.map((name) => name.slice(name.indexOf('/') + 1)).join(', ');
  const found = finding(
    { kind: 'routeAnswers', subject: refTo(context, route), ...resultOf(way), annotations },
    lastChangeToOwner(context, route),
  );
  return shownBy(kubectl('describe', route), found);
}

interface Rule {
  readonly object: KubeObject;
  /** '' for any. */
  readonly host: string;
  readonly path: string;
  readonly isExact: boolean;
}

interface HttpRouteSpec {
  readonly hostnames?: readonly string[];
  readonly rules?: readonly { readonly matches?: readonly { readonly path?: { type?: string; value?: string } }[] }[];
}

function rulesOf(context: Investigation): readonly Rule[] {
  const ofIngresses = context.objects<Ingress>('ingresses').flatMap((object) =>
    (object.spec.rules ?? []).flatMap(({ host, http }) =>
      (http?.paths ?? []).map(({ path, pathType }) => ({
        object,
        host: host ?? '',
        path: path ?? '/',
        isExact: pathType === 'Exact',
      })),
    ),
  );
  const ofRoutes = context
    .customObjects<KubeObject & { spec?: HttpRouteSpec }>('httproutes')
    .flatMap((object) =>
      (object.spec?.hostnames ?? ['']).flatMap((host) =>
        (object.spec?.rules ?? []).flatMap(({ matches = [{}] }) =>
          matches.map(({ path }) => ({ object, host, path: path?.value ?? '/', isExact: path?.type === 'Exact' })),
        ),
      ),
    );
  return [...ofIngresses, ...ofRoutes];
}

/** The rule that comes nearest to a request which no route has taken, and how it differs. */
function whyNoRoute(context: Investigation, way: Way, asked: Extract<Asked, { readonly path: string }>): Finding {
  const [host, [path = '']] = [asked.host.replace(/:\d+$/, ''), asked.path.split('?')];
  const hasHost = (rule: Rule) => coversHost(rule.host, asked.host);
  const hasPath = (rule: Rule) =>
    rule.isExact ? path === rule.path : `${path}/`.startsWith(`${rule.path.replace(/\/$/, '')}/`);
  const distance = (rule: Rule) =>
    (hasHost(rule) ? 0 : 1_000 + editDistance(host, rule.host)) +
    (hasPath(rule) ? 0 : 1 + editDistance(path, rule.path) / 100);
  const [nearest] = rulesOf(context).toSorted((a, b) => distance(a) - distance(b) || b.path.length - a.path.length);
  const ofProxy = (route?: KubeObject) =>
    askAddons(({ routeController }) => routeController?.whyNoRouter?.(context, way, route));
  if (nearest === undefined)
    return ofProxy() ?? shownBy('kubectl get ingresses -A', finding({ kind: 'noRoutes', target: `${host}${path}` }));
  const { object } = nearest;
  const unserved = hasHost(nearest) ? context.examine(context, partFor(object, asked, nearest.path)) : undefined;
  if (unserved !== undefined && hasPath(nearest)) return unserved;
  // An add-on's own kind of route may have the host.
  const known = hasHost(nearest) ? hasPath(nearest) && ofProxy(object) : ofProxy();
  if (known) return known;
  const subject = refTo(context, object);
  const ofPath: Statement = hasPath(nearest)
    ? { kind: 'routeNotUsed', subject }
    : { kind: 'otherPath', subject, own: nearest.path, isExact: nearest.isExact, asked: path };
  const found = finding(
    hasHost(nearest) ? ofPath : { kind: 'otherHost', subject, own: nearest.host, asked: host },
    lastChangeToOwner(context, object),
  );
  return shownBy(kubectl('describe', object), found);
}
