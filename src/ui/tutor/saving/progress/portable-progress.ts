/** Progress as one line of text, to take it to another machine: `k8sd-progress-1.`, then the JSON, compressed with zlib, in base64url. */

import { deflateBest, inflateUpTo } from '../../../../platform/deflate.ts';
import { base64ToBytes, bytesToBase64Url } from '../../../../sim/lib/base64.ts';
import { textOfUtf8 } from '../../../../sim/lib/utf8.ts';
import { type Progress, parseProgress, progressToJson, progressVersion } from './progress-file.ts';

const prefix = 'k8sd-progress-';
/** Size limit after decompression, to reject malicious input. A year of daily practice has less than 1 MiB. */
const MAX_BYTES = 256 * 1024 * 1024;

export function packProgress(progress: Progress): string {
  return `${prefix}${progressVersion}.${bytesToBase64Url(deflateBest(progressToJson(progress)))}`;
}

/** Also accepts the content of a progress file. */
export function unpackProgress(text: string): Progress | 'damaged' | 'newer' {
  const trimmed = text.replace(/\s+/g, '');
  if (trimmed.startsWith('{')) return parseProgress(text);
  const [, version, packed] = /^k8sd-progress-(\d+)\.([\w-]+)$/.exec(trimmed) ?? [];
  if (version === undefined || packed === undefined) return 'damaged';
  if (Number(version) > progressVersion) return 'newer';
  const bytes = inflateUpTo(base64ToBytes(packed) ?? new Uint8Array(), MAX_BYTES);
  const content = bytes && textOfUtf8(bytes);
  return content === undefined ? 'damaged' : parseProgress(content);
}
