/**
 * OpenID discovery for service-account tokens: the issuer and the public keys that others verify them with.
 * @source pkg/serviceaccount/openidmetadata.go
 */
import type { Server } from '../memory.ts';

export const ISSUER_PATHS = ['/.well-known/openid-configuration', '/openid/v1/jwks'];

/** @param path  one of `ISSUER_PATHS` */
export function issuerDocument({ me }: Server, path: string): object {
  const { options } = me;
  const keys = me.credentials.publicTokenKeys;
  if (path === ISSUER_PATHS[0])
    return {
      issuer: options.serviceAccountIssuers[0],
      jwks_uri: options.jwksUri || `https://${options.advertiseAddress}:${options.securePort}${ISSUER_PATHS[1]}`,
      response_types_supported: ['id_token'],
      subject_types_supported: ['public'],
      id_token_signing_alg_values_supported: [...new Set(keys.map(({ alg }) => alg))].sort(),
    };
  return { keys };
}
