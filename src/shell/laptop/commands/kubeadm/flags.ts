/** Reads the flags of a command of kubeadm. */

import { KubectlError } from '../../../../sim/k8s/kubectl/errors.ts';
import { type Flags, parseFlags, parseSpecs } from '../../../../sim/k8s/kubectl/flags.ts';
import { toYaml } from '../../../../sim/k8s/kubectl/output/yaml.ts';
import { type IdleFlags, noticesOfUse, unsimulatedUse } from '../../../../sim/lib/flags/idle-flags.ts';
import type { JsonObject } from '../../../../sim/lib/is-record.ts';
import type { CommandIo } from '../../context/command.ts';
import { notSimulatedError } from './options.ts';

export const GLOBAL_FLAGS = "rootfs='' v v=0 vmodule=''";

export const KUBEADM_IDLE_FLAGS: IdleFlags = {
  '': {
    harmless: {
      'they only add lines to the log': '--v --vmodule',
      'they only matter with another output format': '--allow-missing-template-keys --show-managed-fields',
    },
    notSimulated: '--feature-gates --rootfs',
  },
  'config, version': { ignored: '--feature-gates --rootfs' },
  certs: { notSimulated: '--cert-dir --config --kubeconfig --output' },
  config: {
    harmless: {
      'there is no experimental version': '--allow-experimental-api',
      'these commands need no cluster': '--kubeconfig',
    },
  },
  init: { notSimulated: '--cert-dir --kubeconfig-dir' },
  join: { notSimulated: '--discovery-file --dry-run' },
  kubeconfig: { notSimulated: '--token' },
  reset: { harmless: { 'its only check is for root': '--ignore-preflight-errors' }, notSimulated: '--config' },
  token: { notSimulated: '--config --dry-run' },
  upgrade: {
    harmless: {
      'there is no experimental version': '--allow-experimental-upgrades --allow-release-candidate-upgrades',
    },
    notSimulated: '--config --print-config',
  },
};

/** Subcommands share the table of their group. Each lacks some of its flags. */
const LACKING: Readonly<Record<string, RegExp>> = {
  'certs renew': /^(output|allow-missing-.*|show-managed-fields)$/,
  'config images': /^(component-configs|(new|old)-config|allow-experimental-api)$/,
  'config migrate': /^(component-configs|config|cri-socket|image-repository|kubernetes-version)$/,
  'config print': /^(config|(new|old)-config|cri-socket|image-repository|kubernetes-version)$/,
  'config validate': /^(component-configs|(new|old)-config|cri-socket|image-repository|kubernetes-version)$/,
  'upgrade apply': /^output$/,
  'upgrade node': /^(allow-.*|force|output|print-config|yes)$/,
  'upgrade plan': /^(certificate-renewal|dry-run|force|patches|skip-phases|yes)$/,
};

/**
 * @param group  such as `upgrade`; the words after it name the subcommand
 * @throws KubectlError for a flag that is unknown or not simulated
 */
export function kubeadmFlags(io: CommandIo, group: string, table: string, words: readonly string[]): Flags {
  const flags = parseFlags(parseSpecs(`${table} ${GLOBAL_FLAGS}`), words);
  const subcommand = `${group} ${flags.args[0]}`;
  const lacking = flags.used().find((name) => LACKING[subcommand]?.test(name));
  if (lacking !== undefined) throw new KubectlError(`unknown flag: --${lacking}`);
  // The default directory is often written with a final slash.
  const used = flags.used().filter((name) => name !== 'cert-dir' || flags.text(name) !== '/etc/kubernetes/pki/');
  const absent = unsimulatedUse(KUBEADM_IDLE_FLAGS, group, used);
  if (absent !== undefined) throw notSimulatedError(`kubeadm ${absent}`);
  io.stderr(noticesOfUse(KUBEADM_IDLE_FLAGS, 'kubeadm', group, used));
  // Listing images needs no runtime.
  if (
    flags.args[1] !== 'list' &&
    !/^((unix:\/\/)?(\/var)?\/run\/containerd\/containerd\.sock)?$/.test(flags.text('cri-socket'))
  )
    throw notSimulatedError('another container runtime than containerd at /run/containerd/containerd.sock');
  return flags;
}

/**
 * Prints an object as `--output` asks.
 * @returns undefined for the default format, which is text
 * @source cmd/kubeadm/app/apis/output/v1alpha3
 */
export function structuredOutput(flags: Flags): ((kind: string, fields: JsonObject) => string) | undefined {
  const format = flags.text('output');
  if (format === '' || format === 'text') return undefined;
  if (/^(go-template|jsonpath|template|kyaml)/.test(format)) throw notSimulatedError(`kubeadm --output ${format}`);
  if (format !== 'json' && format !== 'yaml')
    throw new KubectlError(
      `unable to match a printer suitable for the output format "${format}", allowed formats are: json,text,yaml`,
    );
  return (kind, fields) => {
    const object = { kind, apiVersion: 'output.kubeadm.k8s.io/v1alpha3', ...fields };
    return format === 'json' ? `${JSON.stringify(object, null, 4)}\n` : toYaml(object);
  };
}
