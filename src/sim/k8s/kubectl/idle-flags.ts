/** The flags of kubectl that have no effect here. */
import type { IdleFlags } from '../../lib/flags/idle-flags.ts';

export const KUBECTL_IDLE_FLAGS: IdleFlags = {
  '': {
    harmless: {
      'they only change how data travels or is cached': '--cache-dir --disable-compression --log-flush-frequency',
      'it only matters with a profile': '--profile-output',
    },
    ignored: '--kuberc --match-server-version --profile --vmodule',
  },
  'create, edit': { ignored: '--windows-line-endings' },
  'drain, events': { harmless: { 'they only change how data travels or is cached': '--chunk-size' } },
  apply: {
    harmless: { 'the patch is the same either way': '--openapi-patch' },
  },
  'attach, run': { notSimulated: '--detach-keys' },
  'cluster-info dump': { harmless: { 'the real command does not use them either': '--pod-running-timeout' } },
  cp: { ignored: '--no-preserve --retries' },
  debug: { works: '--profile' },
  diff: {
    harmless: { 'they only change how data travels or is cached': '--concurrency' },
  },
  kustomize: {
    notSimulated: `--as-current-user --enable-alpha-plugins --enable-helm --env --helm-api-versions --helm-command --helm-debug --helm-kube-version
      --load-restrictor --mount --network --network-name`,
  },
  logs: { ignored: '--insecure-skip-tls-verify-backend' },
  proxy: {
    harmless: { 'they only change how data travels or is cached': '--keepalive' },
    ignored: '--append-server-path --www-prefix',
    notSimulated: '--unix-socket --www',
  },
  replace: { harmless: { 'a forced replacement always waits': '--wait' } },
  run: {
    harmless: {
      'the real command does not use them either':
        '--cascade --filename --force --grace-period --recursive --timeout --wait',
    },
  },
  top: {
    harmless: { 'they only change how data travels or is cached': '--use-protocol-buffers' },
    ignored: '--show-swap',
  },
};
