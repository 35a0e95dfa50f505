/** The signature of the ConfigMap cluster-info: the bootstrap signer writes it, and `kubeadm join` checks it. */

import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToBase64Url } from '../../../lib/base64.ts';
import { utf8Bytes } from '../../../lib/utf8.ts';

/** A JSON Web Signature with detached payload: the payload is the kubeconfig stored next to it. */
export function detachedSignature(content: string, id: string, secret: string): string {
  const header = bytesToBase64Url(utf8Bytes(JSON.stringify({ alg: 'HS256', kid: id })));
  const payload = bytesToBase64Url(utf8Bytes(content));
  const signature = hmac(sha256, utf8Bytes(`${id}.${secret}`), utf8Bytes(`${header}.${payload}`));
  return `${header}..${bytesToBase64Url(signature)}`;
}
