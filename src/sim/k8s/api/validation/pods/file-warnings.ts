/**
 * Warnings about the files of a volume that hide each other.
 * @source pkg/api/pod/warnings.go warningsForOverlappingVirtualPaths
 */

import { record } from '../../../../lib/fields.ts';
import { goQuote } from '../../../../lib/go-quote.ts';
import type { CertificateSources } from '../../pods/certificate-sources.ts';
import type { Volume } from '../../types.ts';
import type { Fields } from '../fields.ts';
import { itemsIn, textIn } from '../fields.ts';

interface File {
  readonly path: string;
  /** Empty unless the volume has several sources. */
  readonly source: string;
}

export function fileWarnings({ name, configMap, secret, downwardAPI, projected }: Volume): readonly string[] {
  const about = (type: string) => `volume ${goQuote(name)} (${type})`;
  const overlaps = (type: string, files: readonly File[]) =>
    overlapsOf(files).map((pair) => `${about(type)}: overlapping paths: ${pair}`);
  if (configMap?.items) return overlaps(`ConfigMap ${goQuote(configMap.name ?? '')}`, filesOf(configMap));
  if (secret?.items) return overlaps(`Secret ${goQuote(secret.secretName ?? '')}`, filesOf(secret));
  if (downwardAPI) return overlaps('DownwardAPI', filesOf(downwardAPI));
  const sources = projected?.sources ?? [];
  const isEmpty = sources.some((source) => Object.keys(source).length === 0);
  return [
    ...(isEmpty ? [`${about('Projected')} has no sources provided`] : []),
    ...overlaps(
      'Projected',
      sources.flatMap((source) => [...projectedFiles(source), ...certificateFiles(source)]),
    ),
  ];
}

const filesOf = (given: unknown, source = ''): File[] =>
  itemsIn(record(given)['items']).map(({ path }) => ({ path: textIn(path), source }));

function projectedFiles({ configMap, secret, downwardAPI, serviceAccountToken }: Fields): File[] {
  if (serviceAccountToken)
    return [{ path: textIn(record(serviceAccountToken)['path']), source: 'ServiceAccountToken' }];
  if (downwardAPI) return filesOf(downwardAPI, 'DownwardAPI');
  const given = configMap ?? secret;
  return filesOf(given, `${configMap ? 'ConfigMap' : 'Secret'} ${goQuote(textIn(record(given)['name']))}`);
}

function certificateFiles({ clusterTrustBundle: bundle, podCertificate }: CertificateSources): File[] {
  if (bundle)
    return [{ path: bundle.path, source: `ClusterTrustBundle ${goQuote(bundle.name ?? bundle.signerName ?? '')}` }];
  const { certificateChainPath = '', keyPath = '', credentialBundlePath = '' } = podCertificate ?? {};
  return [
    { path: certificateChainPath, source: 'PodCertificate chain' },
    { path: keyPath, source: 'PodCertificate key' },
    { path: credentialBundlePath, source: 'PodCertificate credential bundle' },
  ].filter(({ path }) => path !== '');
}

function overlapsOf(files: readonly File[]): string[] {
  const shown = ({ path, source }: File) => (source === '' ? goQuote(path) : `${goQuote(path)} (${source})`);
  const contains = (outer: File, inner: File) => `${inner.path}/`.startsWith(`${outer.path}/`);
  return files.flatMap((file, i) =>
    files
      .slice(0, i)
      .filter((other) => contains(file, other) || contains(other, file))
      .map((other) => `${shown(file)} with ${shown(other)}`),
  );
}
