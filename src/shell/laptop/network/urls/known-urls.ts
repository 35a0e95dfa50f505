/** Manifests and other files that people get from well-known URLs; they are built in, because the simulation has no Internet access. */

import type { Platform } from '../../../../platform/platform.ts';
import { allAddons } from '../../../../sim/addons/addons.lazy.ts';
import { RELEASE_KEY } from '../../../../sim/cluster/bootstrap/package-repository.ts';
import { textOf } from '../../../../sim/lib/bytes.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { steadyRegex } from '../../../../sim/lib/regex/steady-regex.ts';
import { yamlOf } from '../../../../sim/lib/yaml/sorted-yaml.ts';
import { ownWords } from '../../text/own-words.ts';
import { exampleAddressOf } from './example-address.ts';
import { tutorialExample } from './tutorial-examples.ts';

/** What a download needs of the session's memory. */
export interface Downloader {
  readonly examples: Platform['examples'];
  readonly language: () => Language;
}

/** The file at a URL: an example of kubernetes.io, a manifest, an installer, or the key of the packages of Kubernetes. Undefined if the URL is unknown. */
export function knownUrl(url: string, examples?: Downloader['examples']): string | undefined {
  const example = exampleAddressOf(url);
  if (example !== undefined) {
    const own = typeof examples === 'object' ? examples.read(example.language, example.path) : undefined;
    return own === undefined ? tutorialExample(example.path) : textOf(own);
  }
  const script = allAddons()
    .flatMap(({ scripts = [] }) => scripts)
    .find((each) => each.url.test(url));
  if (script !== undefined) return script.text;
  if (/^https:\/\/pkgs\.k8s\.io\/core:\/stable:\/v1\.\d+\/deb\/Release\.key$/.test(url)) return RELEASE_KEY;
  for (const { urls, newest, objects } of allAddons().flatMap(({ manifests = [] }) => manifests))
    for (const known of urls) {
      const pattern = known
        .replace(/[.]/g, '\\.')
        .replace('VERSION', '(?<version>v\\d+(?:\\.\\d+){1,2}|main|master|release-\\d+\\.\\d+)')
        .replace('VARIANT', '(?<variant>[\\w-]+)');
      const { groups } = steadyRegex(`^${pattern}$`).exec(url) ?? {};
      if (groups === undefined && url !== known) continue;
      const version = groups?.['version']?.startsWith('v') === true ? groups['version'] : newest;
      const found = objects(version, groups?.['variant'] ?? '');
      return found.length === 0 ? undefined : found.map(yamlOf).join('---\n');
    }
  return undefined;
}

const PROGRAMS =
  "downloads of programs. Every node has them in /usr/bin. Before you write a unit for the kubelet, remove kubeadm's /usr/lib/systemd/system/kubelet.service.d";

const PUBLISHERS =
  /^(k8s\.io|kubernetes\.io|(dl|pkgs)\.k8s\.io|github\.com|raw\.githubusercontent\.com|get\.helm\.sh)$/;

/**
 * Some files of these hosts are built in, so "no such host" would be a confusing answer for the others.
 * @returns what is not simulated; undefined for other hosts
 */
export function absentDownload(url: string, { examples, language }: Downloader): string | undefined {
  const example = exampleAddressOf(url);
  if (example !== undefined) {
    const words = ownWords(language()).examples;
    if (examples === undefined) return words.noCheckout(url);
    if (examples === 'browser') return words.inBrowser(url, example.path.split('/').at(-1) ?? '');
    return words.noFile(example.path, examples.folderOf(example.language));
  }
  if (/^https:\/\/dl\.k8s\.io\/.*\/bin\//.test(url)) return PROGRAMS;
  const host = /^https?:\/\/([^/:]+)/.exec(url)?.[1] ?? '';
  return PUBLISHERS.test(host) ? `the Internet. ${url} is not built in; write the file yourself` : undefined;
}
