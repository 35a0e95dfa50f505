/** The commands of crictl and their flags. @source sigs.k8s.io/cri-tools cmd/crictl */
import type { Support } from '../../../../sim/lib/flags/support.ts';

export const CRICTL_FLAGS: Support = {
  works: '-c|--config: -r|--runtime-endpoint: -i|--image-endpoint: -v|--version -h|--help',
  harmless: { 'containerd answers at once or never': '-t|--timeout:' },
  ignored:
    '-D|--debug --enable-tracing --tracing-sampling-rate-per-million:int --tracing-endpoint: --profile-cpu: --profile-mem:',
};

const FILTERS = '--name: --namespace: -s|--state: --label: -l|--latest -n|--last:int';
const CONTAINER_FILTERS = `${FILTERS} -p|--pod: --image: -a|--all`;
const LIST = '-q|--quiet -o|--output: --no-trunc';
const STATUS = '-o|--output: --template:';
const NO_DETAILS = { 'there are no further details to leave out': '-q|--quiet' };

const table = (works: string, others: Omit<Support, 'works'> = {}): Support => ({
  works: `${works} -h|--help`,
  ...others,
});

export const COMMAND_FLAGS = {
  create: table('--no-pull --with-pull', {
    ignored: '--creds: --auth: -u|--username: --pt|--pull-timeout: -T|--cancel-timeout:',
  }),
  exec: table(
    '-i|--interactive -t|--tty --name: -p|--pod: --image: --state: --label: -l|--latest -n|--last:int -q|--quiet -e|--ignore-errors',
    {
      ignored:
        '-s|--sync --timeout:int -r|--transport: -x|--parallel --tls-sni|--tls-server-name: --tls-ca: --tls-cert: --tls-key:',
    },
  ),
  images: table(`${LIST} -f|--filter: --digests --pinned -v|--verbose`),
  info: table(STATUS, { harmless: NO_DETAILS }),
  inspect: table(`${STATUS} -q|--quiet ${CONTAINER_FILTERS}`),
  inspecti: table(`${STATUS} --name: -f|--filter:`, { harmless: NO_DETAILS }),
  inspectp: table(`${STATUS} -q|--quiet ${FILTERS}`),
  logs: table('-f|--follow -p|--previous --tail:int --limit-bytes:int --since: -t|--timestamps', {
    ignored: '-r|--reopen',
    notSimulated: '-s|--stream',
  }),
  pods: table(`${LIST} -v|--verbose --id: ${FILTERS}`),
  ps: table(`${LIST} -v|--verbose -r|--resolve-image-path --id: ${CONTAINER_FILTERS}`),
  pull: table('', {
    ignored: '--creds: --auth: -u|--username: --pod-config: -a|--annotation: --pt|--pull-timeout: -T|--cancel-timeout:',
  }),
  rm: table('-f|--force -a|--all', { ignored: '-k|--keep-logs' }),
  rmi: table('-a|--all -q|--prune'),
  rmp: table('-f|--force -a|--all'),
  runp: table('-r|--runtime:', { ignored: '-T|--cancel-timeout:' }),
  start: table(''),
  stats: table('--id: -p|--pod: --label: -s|--seconds:int -a|--all -o|--output: -w|--watch'),
  stop: table('-t|--timeout:int -a|--all'),
  stopp: table(''),
  version: table(''),
} satisfies Record<string, Support>;

export const OTHER_COMMANDS =
  'attach checkpoint completion config event events imagefsinfo metricdescs metricsp port-forward run runtime-config statsp update update-runtime-config';
