/**
 * Members of the etcd cluster that runs on the control planes.
 * @source cmd/kubeadm/app/phases/etcd/local.go, app/util/etcd/etcd.go
 */

import { PKI } from '../../../../sim/cluster/bootstrap/pki.ts';
import { peerUrl } from '../../../../sim/cluster/bootstrap/static-pods.ts';
import type { EtcdMember } from '../../../../sim/k8s/api/protocols/etcd-maintenance.ts';
import { KubectlError } from '../../../../sim/k8s/kubectl/errors.ts';
import { objects, record, text } from '../../../../sim/lib/fields.ts';
import type { CommandIo } from '../../context/command.ts';
import { type EtcdClient, openClient } from '../etcdctl/client.ts';
import { EtcdctlError } from '../etcdctl/errors.ts';
import { parseOptions } from '../etcdctl/options.ts';
import type { ClusterClient } from './cluster-client.ts';
import { until } from './until.ts';

const ADVERTISED = 'kubeadm.kubernetes.io/etcd.advertise-client-urls';
const TIMEOUT_MS = 120_000;
const RETRY_MS = 500;

/** Connects to the members whose pods the API lists. @throws KubectlError if there are none */
export async function etcdOf(io: CommandIo, client: ClusterClient): Promise<EtcdClient> {
  const pods = await client.request({
    method: 'GET',
    path: '/api/v1/namespaces/kube-system/pods',
    query: { labelSelector: 'component=etcd,tier=control-plane' },
  });
  const urls = objects(pods, 'items').map((pod) => text(record(pod, 'metadata', 'annotations'), ADVERTISED));
  const endpoints = urls.filter((url) => url !== '');
  if (endpoints.length === 0) throw new KubectlError('could not retrieve the list of etcd endpoints');
  const words = [
    `--endpoints=${endpoints.join(',')}`,
    `--cacert=${PKI}/etcd/ca.crt`,
    `--cert=${PKI}/etcd/healthcheck-client.crt`,
    `--key=${PKI}/etcd/healthcheck-client.key`,
  ];
  return openClient(io, parseOptions([], words, io));
}

/** Announces a member that will start soon. It does not vote until it has all data. @returns all members, with its name */
export async function addLearner(
  io: CommandIo,
  etcd: EtcdClient,
  name: string,
  ip: string,
): Promise<readonly EtcdMember[]> {
  const peerUrls = [peerUrl(ip)];
  const known = await retrying(io, () => etcd.must('MemberList', { method: 'MemberList' }));
  const members = known.members.some((member) => member.peerUrls.includes(peerUrl(ip)))
    ? known.members
    : (await retrying(io, () => etcd.must('MemberAdd', { method: 'MemberAdd', peerUrls, isLearner: true }))).members;
  return members.map((member) => (member.peerUrls.includes(peerUrl(ip)) ? { ...member, name } : member));
}

/** Lets the new member vote, as soon as it has caught up with the leader. */
export async function promote(io: CommandIo, etcd: EtcdClient, ip: string): Promise<void> {
  await retrying(io, async () => {
    const { members } = await etcd.must('MemberList', { method: 'MemberList' });
    const member = members.find(({ peerUrls }) => peerUrls.includes(peerUrl(ip)));
    if (member?.isLearner === true) await etcd.must('MemberPromote', { method: 'MemberPromote', id: member.id });
  });
}

/** Removes the member of a machine, unless it is the last one. */
export async function removeMember(io: CommandIo, etcd: EtcdClient, ip: string): Promise<void> {
  const { members } = await retrying(io, () => etcd.must('MemberList', { method: 'MemberList' }));
  const member = members.find(({ peerUrls }) => peerUrls.includes(peerUrl(ip)));
  if (member === undefined || members.length === 1) return;
  await retrying(io, () => etcd.must('MemberRemove', { method: 'MemberRemove', id: member.id }));
}

async function retrying<Result>(io: CommandIo, attempt: () => Promise<Result>): Promise<Result> {
  let result: { readonly value: Result } | undefined;
  let problem = '';
  await until(io, TIMEOUT_MS, RETRY_MS, async () => {
    try {
      result = { value: await attempt() };
      return true;
    } catch (error) {
      if (!(error instanceof EtcdctlError)) throw error;
      problem = error.message;
      return false;
    }
  });
  if (result === undefined) throw new KubectlError(problem);
  return result.value;
}
