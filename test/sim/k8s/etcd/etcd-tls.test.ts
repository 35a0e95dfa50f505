import { describe, expect, it } from 'vitest';
import { installEtcdMembers } from '../../../../src/sim/cluster/bootstrap/etcd-members.ts';
import { kubeadmFiles } from '../../../../src/sim/cluster/bootstrap/files.ts';
import { hostsOf } from '../../../../src/sim/cluster/spec/hosts.ts';
import { NAMED_CLUSTERS } from '../../../../src/sim/cluster/spec/named-clusters.ts';
import { etcdProgram } from '../../../../src/sim/k8s/etcd/etcd.machine.ts';
import { grpcProxyProgram } from '../../../../src/sim/k8s/etcd/tools/grpc-proxy.machine.ts';
import { addHost, createKernel, createKernelState, EXTERNAL, type Kernel } from '../../../../src/sim/kernel/kernel.ts';
import { handshake } from '../../../../src/sim/lib/certificates/certificate.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';

const PKI = '/etc/kubernetes/pki';
const CLIENT = [`${PKI}/apiserver-etcd-client.crt`, `${PKI}/apiserver-etcd-client.key`] as const;
const READ = { method: 'Range', key: 'a' };

/** The control-plane hosts of the `ha` cluster with kubeadm's files; only etcd runs, started from its manifest. */
function haEtcd(...flags: string[]) {
  const spec = NAMED_CLUSTERS.ha;
  const state = createKernelState(3);
  const answers = new Map<number, { ok: boolean; body: unknown; error: unknown }>();
  const kernel = createKernel(
    state,
    new Map([
      ['etcd', etcdProgram],
      [grpcProxyProgram.name, grpcProxyProgram],
    ]),
    {
      handshake,
      external: (_process, event) => {
        if (event.type !== 'REPLY') return;
        answers.set(event['call'] as number, { ok: event['ok'] === true, body: event['body'], error: event['error'] });
      },
    },
  );
  for (const { name, ip } of hostsOf(spec)) addHost(state, name, ip);
  for (const [host, files] of kubeadmFiles(spec)) {
    for (const [path, content] of Object.entries(files)) kernel.files.writeHost(host, path, content);
  }
  installEtcdMembers(state, spec);
  const names = ['cp-1', 'cp-2', 'cp-3'];
  for (const name of names) start(kernel, name, flags);
  const ask = (from: string, address: string, body: unknown, certificate?: string, key?: string) => {
    const id = `${from}/curl`;
    if (!state.processes.has(id)) {
      kernel.processes.spawn(from, { name: 'curl', program: EXTERNAL, args: [], log: 'curl' });
    }
    const read = (path: string | undefined) =>
      path === undefined ? undefined : state.hosts.get(from)!.files.get(path)?.content;
    let call = 0;
    kernel.as(state.processes.get(id)!, (io) => {
      const tls = { ca: read(`${PKI}/etcd/ca.crt`), certificate: read(certificate), key: read(key) };
      call = io.request(address, body, { tls, timeoutMs: 4_000 });
    });
    kernel.runUntil(state.now + 5 * SECOND);
    return answers.get(call)!;
  };
  return { kernel, names, ask };
}

function start(kernel: Kernel, name: string, flags: readonly string[] = []): void {
  const manifest = kernel.state.hosts.get(name)!.files.get('/etc/kubernetes/manifests/etcd.yaml')!.content;
  const args = [...manifest.matchAll(/^ +- (--.*)$/gm)].map(([, argument]) => argument!);
  kernel.processes.spawn(name, { name: 'etcd', program: 'etcd', args: [...args, ...flags], log: 'etcd' });
}

const leaders = (kernel: Kernel, names: readonly string[]) =>
  names.filter((name) => kernel.state.processes.get(`${name}/etcd`)?.state === 'leader');

describe("etcd from kubeadm's manifest", () => {
  it('forms a cluster over mutual TLS and serves the API server', () => {
    const { kernel, names, ask } = haEtcd();
    kernel.runUntil(4 * SECOND);
    expect(leaders(kernel, names)).toHaveLength(1);
    const put = { method: 'Put', key: '/registry/x', value: 'y' };
    expect(ask('cp-1', '127.0.0.1:2379', put, ...CLIENT)).toMatchObject({ ok: true, body: { ok: true } });
    expect(ask('cp-2', '192.168.56.11:2379', put, ...CLIENT)).toMatchObject({ ok: true, body: { ok: true } });
  });

  it('rejects clients without a certificate', () => {
    const { kernel, ask } = haEtcd();
    kernel.runUntil(4 * SECOND);
    const refused = ask('cp-1', '127.0.0.1:2379', { method: 'Range', key: 'a' });
    expect(refused.ok).toBe(false);
    expect(String(refused.error)).toContain('tls');
  });

  it.each([
    [['--client-cert-auth=false'], false],
    [['--client-cert-auth=false', '--trusted-ca-file='], true],
  ])('with %j serves a client without a certificate: %s', (flags, ok) => {
    const { kernel, ask } = haEtcd(...flags);
    kernel.runUntil(2 * SECOND);
    expect(ask('cp-1', '127.0.0.1:2379', READ).ok).toBe(ok);
  });

  it.each([
    [true, { ok: true }, 'CommonName of client'],
    [false, { error: { message: 'etcdserver: user name is empty' } }, 'user name is empty'],
  ])(
    'takes the common name for the user if --client-cert-auth=%s, but never through the JSON gateway',
    (flag, body, atGateway) => {
      const { kernel, ask } = haEtcd(`--client-cert-auth=${flag}`);
      kernel.runUntil(2 * SECOND);
      const send = (request: object) => ask('cp-1', '127.0.0.1:2379', request, ...CLIENT).body;
      for (const name of ['root', 'kube-apiserver-etcd-client']) {
        send({ method: 'UserAdd', name, password: 'a' });
        send({ method: 'UserGrantRole', user: name, role: 'root' });
      }
      send({ method: 'AuthEnable' });
      expect(send(READ)).toMatchObject(body);
      expect(JSON.stringify(send({ ...READ, isGateway: true }))).toContain(atGateway);
    },
  );

  it.each(['server', 'peer'])('keeps its old certificates while %s.crt is missing', (name) => {
    const { kernel, ask } = haEtcd();
    kernel.runUntil(2 * SECOND);
    kernel.files.removeHost('cp-1', `${PKI}/etcd/${name}.crt`);
    kernel.runUntil(3 * SECOND);
    expect(ask('cp-1', '127.0.0.1:2379', READ, ...CLIENT)).toMatchObject({ body: { ok: true } });
  });

  it('serves the clients of whichever CA its --trusted-ca-file holds at the moment', () => {
    const { kernel, ask } = haEtcd(`--trusted-ca-file=${PKI}/front-proxy-ca.crt`);
    kernel.runUntil(2 * SECOND);
    const { files } = kernel.state.hosts.get('cp-1')!;
    const served = ['etcd/ca.crt', 'ca.crt'].map((path) => {
      kernel.files.writeHost('cp-1', `${PKI}/front-proxy-ca.crt`, files.get(`${PKI}/${path}`)!.content);
      kernel.runUntil(kernel.state.now + SECOND);
      return ask('cp-1', '127.0.0.1:2379', READ, ...CLIENT).ok;
    });
    expect(served).toEqual([true, false]);
  });

  it.each([
    [[], true],
    [[`--trusted-ca-file=${PKI}/etcd/ca.crt`], false],
  ])('is reached through a gRPC proxy, which with %j serves a client without a certificate: %s', (flags, ok) => {
    const { kernel, ask } = haEtcd();
    const asClient = [`--cert=${CLIENT[0]}`, `--key=${CLIENT[1]}`, `--cacert=${PKI}/etcd/ca.crt`];
    const asServer = [`--cert-file=${PKI}/etcd/server.crt`, `--key-file=${PKI}/etcd/server.key`];
    const args = ['grpc-proxy', 'start', ...asClient, ...asServer, ...flags];
    kernel.processes.spawn('cp-1', { name: 'proxy', program: 'etcd', args, log: 'proxy' });
    kernel.runUntil(2 * SECOND);
    expect(ask('cp-1', '127.0.0.1:23790', READ).ok).toBe(ok);
    expect(ask('cp-1', '127.0.0.1:23790', READ, ...CLIENT)).toMatchObject({ body: { ok: true } });
  });

  it.each(['peer.key', 'ca.crt'])('connects to its peers again when a wrong %s is replaced', (name) => {
    const { kernel } = haEtcd();
    const path = `${PKI}/etcd/${name}`;
    const { files, logs } = kernel.state.hosts.get('cp-1')!;
    const good = files.get(path)!.content;
    kernel.runUntil(2 * SECOND);
    kernel.processes.signal('cp-1/etcd', 'SIGKILL');
    kernel.files.writeHost('cp-1', path, files.get(name === 'ca.crt' ? `${PKI}/ca.crt` : CLIENT[1])!.content);
    start(kernel, 'cp-1');
    const connections = () => {
      kernel.runUntil(kernel.state.now + 3 * SECOND);
      return logs.get('etcd')?.filter(({ text }) => text.includes('peer became active')).length;
    };
    expect(connections()).toBe(2);
    kernel.files.writeHost('cp-1', path, good);
    expect(connections()).toBe(4);
  });

  it('loses a member with an untrusted peer certificate, and gets it back when the certificate is replaced', () => {
    const { kernel, names } = haEtcd();
    kernel.runUntil(4 * SECOND);
    const victim = names.find((name) => !leaders(kernel, names).includes(name))!;
    const { files } = kernel.state.hosts.get(victim)!;
    const good = files.get(`${PKI}/etcd/peer.crt`)!.content;
    kernel.files.writeHost(victim, `${PKI}/etcd/peer.crt`, files.get(`${PKI}/ca.crt`)!.content);
    kernel.processes.signal(`${victim}/etcd`, 'SIGKILL');
    kernel.runUntil(kernel.state.now + SECOND);
    start(kernel, victim);
    kernel.runUntil(kernel.state.now + 10 * SECOND);
    expect(kernel.state.processes.get(`${victim}/etcd`)?.state).not.toBe('leader');
    const log = () => (kernel.state.hosts.get(victim)!.logs.get('etcd') ?? []).map(({ text }) => text).join('\n');
    expect(log()).toContain('prober detected unhealthy status');
    expect(log().match(/ready to serve client requests/g)).toHaveLength(1);
    kernel.files.writeHost(victim, `${PKI}/etcd/peer.crt`, good);
    kernel.runUntil(kernel.state.now + 10 * SECOND);
    expect(log().match(/ready to serve client requests/g)).toHaveLength(2);
  });
});
