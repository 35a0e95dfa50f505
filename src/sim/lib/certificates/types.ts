/** What the simulation knows of a certificate, a signing request and a real key. */

export interface DistinguishedName {
  readonly cn: string;
  readonly o: readonly string[];
  /** The whole name as openssl prints it, if it has other parts or another order than O and CN. */
  readonly text?: string;
}

/** An extended key usage. Only a real certificate has others, such as code signing. */
export type KeyUsage = 'client auth' | 'server auth' | 'other';

export interface Certificate {
  readonly subject: DistinguishedName;
  readonly issuer: DistinguishedName;
  /** Epoch milliseconds. */
  readonly notBefore: number;
  readonly notAfter: number;
  /** DNS names and IP addresses, in the order of the certificate. */
  readonly sans: readonly string[];
  /** Hexadecimal. */
  readonly serial: string;
  readonly isCa: boolean;
  readonly usages: readonly KeyUsage[];
  /** The certified public key. */
  readonly keyId: string;
  /** `keyId` of the CA's key. A real certificate does not name it, so it is empty unless that is self-signed. */
  readonly signedBy: string;
  /** Signature over all fields above. */
  readonly signature: string;
  /** Base64 of the whole certificate, if a real tool made it. */
  readonly der?: string;
}

/** The contents of a certificate signing request (CSR). */
export interface SigningRequest {
  readonly subject: DistinguishedName;
  readonly sans: readonly string[];
  /** The requested extended key usages. */
  readonly usages?: readonly KeyUsage[];
  readonly keyId: string;
}

export type EcdsaCurve = 'P-256' | 'P-384' | 'P-521';
export type Curve = EcdsaCurve | 'Ed25519';

export interface RsaPublicKey {
  readonly type: 'RSA';
  readonly modulus: Uint8Array;
  readonly exponent: Uint8Array;
}

export type PublicKey = RsaPublicKey | { readonly type: Curve; readonly point: Uint8Array };

export interface RsaPrivateKey {
  readonly type: 'RSA';
  readonly publicKey: RsaPublicKey;
  /** For each prime: the private exponent, and a number that is 1 modulo this prime and 0 modulo the others. */
  readonly factors: readonly { readonly prime: bigint; readonly exponent: bigint; readonly weight: bigint }[];
}

export type PrivateKey =
  | RsaPrivateKey
  | { readonly type: EcdsaCurve; readonly publicKey: PublicKey; readonly secret: Uint8Array };

/** The types of key that a kubelet makes for a pod. */
export const KEY_TYPES = ['RSA3072', 'RSA4096', 'ECDSAP256', 'ECDSAP384', 'ECDSAP521', 'ED25519'] as const;
export type KeyType = (typeof KEY_TYPES)[number];

export function isKeyType(name: string | undefined): name is KeyType {
  return KEY_TYPES.some((type) => type === name);
}
