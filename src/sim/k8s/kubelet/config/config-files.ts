/**
 * Decodes the kubelet's configuration file and its drop-ins.
 * @source cmd/kubelet/app/server.go, pkg/kubelet/kubeletconfig/{configfiles/configfiles.go,util/codec/codec.go}
 */
import type { Io } from '../../../kernel/io.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { memoByText } from '../../../lib/memo.ts';
import { strictDecodingError } from '../../api/encoding/decode.ts';
import { type DecodedDocument, decodeDocument, readDocument, type Scheme } from '../../api/encoding/document.ts';
import { KUBELET_SETTINGS } from './flags.ts';

const SCHEME: Scheme = {
  source: 'pkg/kubelet/apis/config/scheme/scheme.go:33',
  has: (apiVersion, kind) => apiVersion === 'kubelet.config.k8s.io/v1beta1' && kind === 'KubeletConfiguration',
};

/** Cached, because all nodes of a cluster have the same file. */
const decoded = memoByText(200, (content) => ({ file: decodeDocument(content, SCHEME, KUBELET_SETTINGS) }));

/** The kubelet only logs the complaints of strict decoding. @returns an error message if the file cannot be used */
export function readMainFile(path: string, io: Pick<Io, 'readFile'>): DecodedDocument | string {
  const failed = `failed to load kubelet config file, path: ${path}, error: failed to load Kubelet config file ${path}, error`;
  const content = io.readFile(path);
  if (content === undefined)
    return `${failed} failed to read kubelet config file "${path}", error: open ${path}: no such file or directory`;
  if (content === '') return `${failed} kubelet config file "${path}" was empty`;
  const { file } = decoded(content);
  return typeof file === 'string' ? `${failed} failed to decode: ${file}` : file;
}

/** @returns the fields of each file, or an error message */
export function readDropIns(
  directory: string,
  io: Pick<Io, 'readFile' | 'listFiles' | 'isDirectory'>,
): JsonObject[] | string {
  if (directory === '') return [];
  const failed = `failed to walk through kubelet dropin directory "${directory}"`;
  if (!io.isDirectory(directory)) return `${failed}: lstat ${directory}: no such file or directory`;
  const files: JsonObject[] = [];
  for (const path of io.listFiles(directory).filter((each) => each.endsWith('.conf'))) {
    const file = decodeDropIn(path, io.readFile(path) ?? '');
    if (typeof file === 'string') return `${failed}: failed to load kubelet dropin file, path: ${path}, ${file}`;
    files.push(file);
  }
  return files;
}

/** A drop-in is decoded strictly, but without a type: a repeated key is an error, and an unknown field is not noticed. */
function decodeDropIn(path: string, content: string): JsonObject | string {
  if (content === '') return `error: kubelet config file "${path}" was empty`;
  const document = readDocument(content);
  if (typeof document === 'string') return `error: ${document}`;
  const { apiVersion, kind, fields = {} } = document;
  if (kind === '') return `error: Object 'Kind' is missing in '${content}'`;
  const repeated = document.repeated();
  if (repeated.length > 0) return `error: ${strictDecodingError(repeated)}`;
  if (SCHEME.has(apiVersion, kind)) return fields;
  return `unknown apiVersion/kind: ${apiVersion.includes('/') ? '' : '/'}${apiVersion}, Kind=${kind}`;
}
