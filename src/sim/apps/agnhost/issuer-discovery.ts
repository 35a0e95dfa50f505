/**
 * `agnhost test-service-account-issuer-discovery`: verifies a service-account token as a third party does, with the keys that its issuer publishes.
 * @source test/images/agnhost/openidmetadata/openidmetadata.go, github.com/coreos/go-oidc
 */
import { isSignedBy, parseToken } from '../../k8s/api/certificates/service-account-token.ts';
import { apiRequest, createApiClient, inClusterConfig, readReply } from '../../k8s/client/api-client.ts';
import type { WebKey } from '../../lib/certificates/web-signature.ts';
import { flagTable, flagText } from '../../lib/flags/flag-table.ts';
import { cobraFlags } from '../shared/cobra.ts';
import { goFatal, goLog } from '../shared/go-http.ts';
import type { Server, ServerRun } from '../shared/server.ts';

interface Verification {
  token: string;
  audience: string;
}

/** The fields of both documents. */
interface Published {
  readonly issuer?: string;
  readonly jwks_uri?: string;
  readonly keys?: readonly WebKey[];
}

export const issuerDiscovery: Server<Verification, 'provider' | 'keys'> = {
  init: () => ({ token: '', audience: '' }),
  start(run) {
    const flags = cobraFlags(run, flagTable({ string: 'token-path audience' }));
    if (flags === undefined) return;
    const path = flagText(flags, 'token-path');
    const token = run.io.readFile(path);
    if (token === undefined) return goFatal(run, `open ${path}: no such file or directory`);
    Object.assign(run.state, { token, audience: flagText(flags, 'audience') });
    goLog(run, 'OK: Got token');
    goLog(run, 'validating with in-cluster discovery');
    const issuer = parseToken(token)?.claims.iss;
    if (issuer === undefined) return goFatal(run, 'square/go-jose: compact JWS format must have three parts');
    goLog(run, `OK: got issuer ${issuer}`);
    get(run, `${issuer.replace(/\/$/, '')}/.well-known/openid-configuration`, 'provider');
  },
  onReply(run, event) {
    const reply = readReply<Published>(event);
    const token = parseToken(run.state.token);
    if (token === undefined) return;
    const { iss, aud, exp } = token.claims;
    if (!reply.ok) return failed(run, reply.error);
    const { issuer, jwks_uri: keysUrl = '', keys = [] } = reply.body;
    if (event.tag === 'provider') {
      if (issuer !== iss)
        return failed(
          run,
          `oidc: issuer did not match the issuer returned by provider, expected "${iss}" got "${issuer}"`,
        );
      goLog(run, `OK: Constructed OIDC provider for issuer ${iss}`);
      return get(run, keysUrl, 'keys');
    }
    const { audience } = run.state;
    if (!aud.includes(audience)) return failed(run, `oidc: expected audience "${audience}" got ["${aud.join('" "')}"]`);
    if (exp * 1_000 < run.io.wallMs()) return failed(run, 'oidc: token is expired');
    if (!isSignedBy(token, keys)) return failed(run, 'failed to verify signature: failed to verify id token signature');
    goLog(run, 'OK: Validated signature on JWT');
    goLog(run, 'OK: Got valid claims from token!');
    run.io.exit(0);
  },
};

/** Sends a GET with the pod's own token, and trusts only the cluster's authority. */
function get(run: ServerRun, url: string, tag: 'provider' | 'keys'): void {
  const found = inClusterConfig(run.io, run.me.env, 'agnhost');
  const [, host, port = ':443', path = '/'] = /^https:\/\/([^/:]+)(:\d+)?(\/.*)?$/.exec(url) ?? [];
  if (!found.ok) goFatal(run, found.error);
  else if (host === undefined) failed(run, `Get "${url}": unsupported protocol scheme`);
  else apiRequest(createApiClient({ ...found.config, server: host + port }), run.io, { method: 'GET', path }, tag);
}

/** The real program then tries an issuer on the Internet. */
function failed(run: ServerRun, error: string): void {
  goFatal(run, `failed to validate with in-cluster discovery: ${error}`);
}
