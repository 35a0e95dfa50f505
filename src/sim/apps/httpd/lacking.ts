/** Which of Apache's directives are not simulated, and which requests they would change. Only these requests are refused. */

import { LimitError } from '../../lib/limit.ts';
import type { ApacheDirective } from './config.ts';
import { titleOf } from './directives.ts';
import type { Scopes } from './sections.ts';

const namesIn = (text: string): ReadonlySet<string> => new Set(text.toLowerCase().split(/\s+/));

const SIMULATED = namesIn(
  `<Directory <DirectoryMatch <Files <FilesMatch <Limit <LimitExcept <Location <LocationMatch <Proxy <RequireAll <RequireAny <RequireNone <VirtualHost
AddDefaultCharset AddOutputFilterByType AddType Alias AliasMatch Allow AllowOverride AuthGroupFile AuthName AuthType AuthUserFile CustomLog Deny
DirectoryIndex DocumentRoot ErrorDocument ErrorLog FallbackResource ForceType Header LimitRequestBody Listen LogFormat Options Order ProxyPass
ProxyPassMatch ProxyPassReverse ProxyPreserveHost ProxyTimeout Redirect RedirectMatch RedirectPermanent RedirectTemp RequestHeader Require RewriteBase
RewriteCond RewriteEngine RewriteRule Satisfy ScriptAlias ServerAlias ServerName ServerTokens SetOutputFilter SSLCertificateFile SSLCertificateKeyFile
SSLEngine SSLProxyEngine Timeout TransferLog`,
);

/** These change no answer, or only its looks, or they adjust a directive that is lacking. */
const WITHOUT_ANSWER =
  /^(acceptfilter|accessfilename|add(alt|description|icon|language)\w*|asyncrequest\w+|authbasicprovider|balancermember|browsermatch\w*|bufferedlogs|cgi\w+|contentdigest|coredump\w+|default(icon|language|runtimedir|type)|deflate\w+|enable(mmap|sendfile)|errorlogformat|expires(bytype|default)|extendedstatus|fancyindexing|fileetag|flushmax\w+|graceful\w+|group|h2\w+|hostnamelookups|index\w+|keepalive\w*|languagepriority|limit(internal|xml|request(line|field))\w*|listen\w+|log(io\w+|level)|max\w+|minspare\w+|mutex|namevirtualhost|(pass|set|unset)env\w*|pidfile|protocols\w*|proxy(\w+buffersize|set|status|via)|(read|receive|send)buffersize|remoteip(internal|trusted)\w+|requestreadtimeout|rewritemap|rlimit\w+|scoreboardfile|script(log\w*|sock)|server(admin|limit|root|signature)|ssl(?!require|verifyclient|proxyverify$)\w+|start\w+|thread\w+|traceenable|typesconfig|user)$/;

/** Any other lacking directive would change every request in its section. */
const LACKING_FOR = {
  file: namesIn(`AddCharset AddEncoding AddHandler AddOutputFilter RemoveType XBitHack`),
  success: namesIn('ExpiresActive FilterChain Substitute'),
  directory: namesIn('DirectoryIndexRedirect HeaderName ReadmeName'),
  proxied: namesIn(
    'ProxyErrorOverride ProxyPassReverseCookieDomain ProxyPassReverseCookiePath ProxyRemote SSLProxyVerify',
  ),
  forwarded: namesIn('RemoteIPHeader'),
  otherHost: namesIn('ProxyRequests'),
  handler: namesIn('SetHandler'),
} as const;

/** `off` and `none` are the defaults of all but these. */
const ON_BY_DEFAULT = namesIn('DirectorySlash MergeSlashes ProxyAddHeaders');

export function isLacking({ name, args: [first = ''] }: ApacheDirective): boolean {
  if (SIMULATED.has(name) || WITHOUT_ANSWER.test(name)) return false;
  return !(ON_BY_DEFAULT.has(name) ? /^on$/i : /^(off|none)$/i).test(first);
}

/** @param detail  the part of the directive that is not simulated */
export function limitOf({ name, file, line }: ApacheDirective, detail = ''): LimitError {
  return new LimitError(`${`${titleOf(name)} ${detail}`.trim()} on line ${line} of ${file}`);
}

/**
 * @param matters  whether a directive concerns this request
 * @throws LimitError if a directive that is not simulated applies to this kind of request
 */
export function refuseLacking(
  scopes: Scopes,
  kind: keyof typeof LACKING_FOR | 'any',
  matters?: (found: ApacheDirective) => boolean,
): void {
  const isOfKind = (name: string) =>
    kind === 'any' ? !Object.values(LACKING_FOR).some((names) => names.has(name)) : LACKING_FOR[kind].has(name);
  const all = scopes
    .flat()
    .filter((each) => !SIMULATED.has(each.name) && isOfKind(each.name) && matters?.(each) !== false);
  const found = all.find((each) => isLacking(each) && all.findLast(({ name }) => name === each.name) === each);
  if (found !== undefined) throw limitOf(found);
}
