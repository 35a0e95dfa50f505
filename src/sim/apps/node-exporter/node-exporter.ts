/** node-exporter: the state of its machine as metrics. @source collector of prometheus/node_exporter */

import { nodeMemory, usedBytes as usedMemory } from '../../k8s/api/protocols/node-memory.ts';
import { counter, gauge, metricsText, OTHER_METRICS, plain } from '../../k8s/api/protocols/prometheus.ts';
import { formatMilliTime } from '../../lib/time/time.ts';
import { SECOND } from '../../lib/units.ts';
import { totalMemoryBytes } from '../../linux/cgroups/usage.ts';
import { serveRoutes } from '../shared/go-http.ts';
import { end, print, type Server, type ServerRun } from '../shared/server.ts';

/** All work counts as the mode `user`. */
const UNUSED_MODES = ['iowait', 'irq', 'nice', 'softirq', 'steal', 'system'];

const PAGE = '<!DOCTYPE html>\n<title>Node Exporter</title>\n<h1>Node Exporter</h1>\n<a href="/metrics">Metrics</a>\n';

const LOAD_MINUTES = [1, 5, 15];

export const nodeExporter: Server = {
  init: () => ({}),
  start(run) {
    const { me, io } = run;
    const given = me.args.map((arg) => /^--web\.listen-address=(.*):(\d+)$/.exec(arg)).find((match) => match !== null);
    const [, host = '', port = '9100'] = given ?? [];
    const line = (source: string, text: string) =>
      print(run, `time=${formatMilliTime(io.wallMs())} level=INFO source=${source} msg=${text}\n`);
    line('node_exporter.go:216', '"Starting node_exporter" version="(version=1.10.2)"');
    const isLocal = host.startsWith('127.') || host === 'localhost';
    if (io.listen(Number(port), isLocal ? { ip: '127.0.0.1' } : undefined)) {
      line('tls_config.go:346', `"Listening on" address=${host || '[::]'}:${port}`);
    } else end(run, 1, `listen tcp ${host}:${port}: bind: address already in use`);
  },
  onRequest: (run, incoming) =>
    serveRoutes(run, incoming, {
      '/': () => ({ headers: { 'Content-Type': 'text/html; charset=UTF-8' }, body: PAGE }),
      '/metrics': () => ({ headers: { 'Content-Type': 'text/plain; version=0.0.4' }, body: machineMetrics(run) }),
    }),
};

function machineMetrics({ io }: ServerRun): string {
  const cores = io.readFile('/proc/cpuinfo')?.match(/^processor/gm)?.length ?? 1;
  const totalBytes = totalMemoryBytes(io.readFile);
  const availableBytes = totalBytes - usedMemory(nodeMemory(io), totalBytes);
  const { sizeBytes, usedBytes } = io.diskSpace('/');
  const disk = { device: '/dev/vda1', fstype: 'ext4', mountpoint: '/' };
  const [upSeconds, busySeconds] = [io.now / SECOND, io.machineCpuTime() / SECOND];
  const cpu = Array.from({ length: cores }, (_, core) => core).flatMap((core) => [
    { labels: { cpu: String(core), mode: 'idle' }, value: Math.max(0, upSeconds - busySeconds / cores) },
    ...UNUSED_MODES.map((mode) => ({ labels: { cpu: String(core), mode }, value: 0 })),
    { labels: { cpu: String(core), mode: 'user' }, value: busySeconds / cores },
  ]);
  const release = '6.12.48+deb13-amd64';
  const uname = { machine: 'x86_64', nodename: io.host, release, sysname: 'Linux' };
  return (
    OTHER_METRICS +
    metricsText([
      counter('node_cpu_seconds_total', 'Seconds the CPUs spent in each mode.', cpu),
      gauge(
        'node_boot_time_seconds',
        'Node boot time, in unixtime.',
        plain(Math.round(io.wallMs() / 1_000 - upSeconds)),
      ),
      gauge(
        'node_exporter_build_info',
        "A metric with a constant '1' value labeled by version, revision, branch, goversion from which node_exporter was built, and the goos and goarch for the build.",
        [{ labels: { goversion: 'go1.25.3', version: '1.10.2' }, value: 1 }],
      ),
      gauge('node_filesystem_avail_bytes', 'Filesystem space available to non-root users in bytes.', [
        { labels: disk, value: sizeBytes - usedBytes },
      ]),
      gauge('node_filesystem_readonly', 'Filesystem read-only status.', [{ labels: disk, value: 0 }]),
      gauge('node_filesystem_size_bytes', 'Filesystem size in bytes.', [{ labels: disk, value: sizeBytes }]),
      ...io
        .loadAverages()
        .map((load, i) =>
          gauge(`node_load${LOAD_MINUTES[i]}`, `${LOAD_MINUTES[i]}m load average.`, plain(Number(load))),
        ),
      gauge('node_memory_MemAvailable_bytes', 'Memory information field MemAvailable_bytes.', plain(availableBytes)),
      gauge('node_memory_MemTotal_bytes', 'Memory information field MemTotal_bytes.', plain(totalBytes)),
      gauge('node_time_seconds', 'System time in seconds since epoch (1970).', plain(io.wallMs() / 1_000)),
      gauge('node_uname_info', 'Labeled system information as provided by the uname system call.', [
        { labels: uname, value: 1 },
      ]),
    ])
  );
}
