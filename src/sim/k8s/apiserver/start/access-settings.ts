/**
 * Reads the files that decide who is let in, at the start and whenever a configuration file changes.
 * @source pkg/kubeapiserver/options/authentication.go, pkg/kubeapiserver/authorizer/reload.go
 */
import { goQuote } from '../../../lib/go-quote.ts';
import { semanticEqual } from '../../api/equal.ts';
import { klog } from '../../client/klog.ts';
import { reportUnsimulated } from '../../client/settings/unsimulated.ts';
import { readAuthenticationConfiguration } from '../authenticate/anonymous-access.ts';
import { readTokenFile } from '../authenticate/token-file.ts';
import { readAbacPolicies } from '../authorize/abac.ts';
import type { Server } from '../memory.ts';
import { readAuthorizationConfiguration } from './authorization-configuration.ts';
import { authorityProblem } from './credentials.ts';

const PROGRAM = 'kube-apiserver';

/** @returns an error message if a file cannot be used */
export function configureAuthentication(server: Server): string | undefined {
  const { me, io } = server;
  const { tokenFile, authenticationConfigFile: path, requestHeader } = me.options;
  const wrong = authorityProblem(io, requestHeader.caFile, 'request-header');
  if (wrong !== undefined) return wrong;
  if (tokenFile !== '') {
    const users = readTokenFile(tokenFile, io.readFile(tokenFile));
    if (typeof users === 'string') return users;
    me.staticTokens = users;
  }
  if (path === '') return undefined;
  io.watchFiles(path);
  return loadAuthentication(server, false);
}

/** @returns an error message if a file cannot be used */
export function configureAuthorization(server: Server): string | undefined {
  const { me, io } = server;
  const { authorizationConfigFile: path, abacPolicyFile } = me.options;
  if (path !== '') {
    io.watchFiles(path);
    const wrong = loadAuthorizers(server, false);
    if (wrong !== undefined) return wrong;
  }
  if (!me.options.authorizationModes.includes('ABAC')) return undefined;
  const policies = readAbacPolicies(abacPolicyFile, io.readFile(abacPolicyFile));
  if (typeof policies === 'string') return `invalid authorization config: ${policies}`;
  me.abacPolicies = policies;
  return undefined;
}

/** An invalid file leaves the settings as they are. @returns false if the path is neither of the two configuration files */
export function reloadAccessFile(server: Server, path: string): boolean {
  const { me, io } = server;
  const report = (source: string, what: string, error: string | undefined) => {
    if (error !== undefined) klog(io, 'E', source, `"${what}" err=${goQuote(error)}`);
  };
  if (path === me.options.authenticationConfigFile)
    report('authentication.go:801', 'failed to validate authentication config', loadAuthentication(server, true));
  else if (path === me.options.authorizationConfigFile)
    report('reload.go:269', 'reloading authorization config', loadAuthorizers(server, true));
  else return false;
  return true;
}

function loadAuthentication({ me, io }: Server, isReload: boolean): string | undefined {
  const { authenticationConfigFile: path, hasAnonymousFlag } = me.options;
  const read = readAuthenticationConfiguration(path, io.readFile(path), hasAnonymousFlag);
  if (typeof read === 'string') return read;
  if (isReload && !semanticEqual(read.anonymous, me.anonymousAccess))
    return 'anonymous: Forbidden: changed from initial configuration file';
  if (read.anonymous !== undefined) me.anonymousAccess = read.anonymous;
  me.options = Object.freeze({ ...me.options, oidcIssuers: read.issuers });
  reportUnsimulated(io, PROGRAM, read.unsimulated);
  return undefined;
}

/** These authorizers need what the server prepares only at its start. */
const PREPARED_AT_START = ['Node', 'RBAC', 'ABAC'];

function loadAuthorizers({ me, io }: Server, isReload: boolean): string | undefined {
  const path = me.options.authorizationConfigFile;
  const read = readAuthorizationConfiguration(path, io.readFile(path));
  if (typeof read === 'string') return read;
  const { modes, matchConditions } = read;
  const required = isReload ? (me.requiredAuthorizers ?? []) : modes.filter((mode) => mode !== 'Webhook');
  const missing = required.filter((mode) => !modes.includes(mode));
  if (missing.length > 0) return `missing required types: [${missing.sort().join(' ')}]`;
  const added = modes.find((mode) => PREPARED_AT_START.includes(mode) && !required.includes(mode));
  if (added !== undefined)
    return `authorizer type ${added} is not allowed if it was not enabled at initial server startup`;
  me.requiredAuthorizers = required;
  me.authorizerConditions = matchConditions;
  me.options = Object.freeze({ ...me.options, authorizationModes: modes });
  reportUnsimulated(io, PROGRAM, read.unsimulated);
  return undefined;
}
