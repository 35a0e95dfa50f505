/** Manifests and other files that people get from well-known URLs; they are built in, because the simulation has no Internet access. */

import { allAddons } from '../../addons/addons.lazy.ts';
import { RELEASE_KEY } from '../../cluster/bootstrap/package-repository.ts';
import { steadyRegex } from '../../lib/regex/steady-regex.ts';
import { yamlOf } from '../../lib/yaml/sorted-yaml.ts';
import { tutorialExample } from './tutorial-examples.ts';

/** The file at a URL: a manifest, an installer, or the key of the packages of Kubernetes. Undefined if the URL is unknown. */
export function knownUrl(url: string): string | undefined {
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
  return tutorialExample(url);
}

const PROGRAMS =
  "downloads of programs. Every node has them in /usr/bin. Before you write a unit for the kubelet, remove kubeadm's /usr/lib/systemd/system/kubelet.service.d";

const PUBLISHERS =
  /^(k8s\.io|kubernetes\.io|(dl|pkgs)\.k8s\.io|github\.com|raw\.githubusercontent\.com|get\.helm\.sh)$/;

/**
 * Some files of these hosts are built in, so "no such host" would be a confusing answer for the others.
 * @returns what is not simulated; undefined for other hosts
 */
export function absentDownload(url: string): string | undefined {
  if (/^https:\/\/dl\.k8s\.io\/.*\/bin\//.test(url)) return PROGRAMS;
  const host = /^https?:\/\/([^/:]+)/.exec(url)?.[1] ?? '';
  return PUBLISHERS.test(host) ? `the Internet. ${url} is not built in; write the file yourself` : undefined;
}
