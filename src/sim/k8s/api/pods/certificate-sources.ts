/** The sources of a projected volume that hold certificates. */
import type { LabelSelector, Opt, StringMap, Volume } from '../types.ts';

export interface TrustBundleSource {
  readonly name?: Opt<string>;
  readonly signerName?: Opt<string>;
  /** Absent: no bundle of the signer is selected. */
  readonly labelSelector?: Opt<LabelSelector>;
  readonly optional?: Opt<boolean>;
  readonly path: string;
}

export interface PodCertificateSource {
  readonly signerName?: Opt<string>;
  readonly keyType?: Opt<string>;
  readonly maxExpirationSeconds?: Opt<number>;
  readonly credentialBundlePath?: Opt<string>;
  readonly keyPath?: Opt<string>;
  readonly certificateChainPath?: Opt<string>;
  readonly userAnnotations?: Opt<StringMap>;
}

export interface CertificateSources {
  readonly clusterTrustBundle?: Opt<TrustBundleSource>;
  readonly podCertificate?: Opt<PodCertificateSource>;
}

/** One entry for each source of the volume, also for those of other types. */
export function certificateSources(volume: Volume | undefined): readonly CertificateSources[] {
  return volume?.projected?.sources ?? [];
}
