import { describe, expect, test } from 'vitest';
import { originsIn, SLOW, told } from './told.ts';

const setPort = (port: number) => `sed -i "s/:644./:${port}/" /etc/kubernetes/kubelet.conf`;
const BROKEN_KUBELET = `ssh node-1 '${setPort(6444)}; systemctl restart kubelet'; sleep 60`;
const SAVE = 'ssh cp-1 etcdctl snapshot save s.db';
const RESTORE = `ssh cp-1 'mkdir m; mv /etc/kubernetes/manifests/* m; sleep 40; rm -r /var/lib/etcd
  etcdutl snapshot restore s.db --data-dir /var/lib/etcd; mv m/* /etc/kubernetes/manifests'`;
/** Asks, runs the first command of the answer, and asks again. */
const follow = (subject: string) =>
  `why ${subject} | tee said; eval "$(sed -n 's/^ *[$] //p' said | head -1)"; sleep 60; why ${subject}`;

describe('why finds a missing restart', { timeout: SLOW }, () => {
  test('of a kubelet that runs a pod from before a restore', async () => {
    const pod = `kubectl run first --image=nginx --overrides='{"spec":{"nodeName":"node-1"}}'`;
    const said = await told('single', `${SAVE}; ${pod}; sleep 30; ${RESTORE}; sleep 120`, follow('node-1/kubelet'));
    expect(said).toMatch(/still runs pod\/first.*restarting node-1\/kubelet fixes it.*No fault found/s);
    expect(originsIn(said)).toEqual([expect.stringContaining('snapshot restore')]);
  });

  test('of kube-proxy after its ConfigMap was corrected', async () => {
    const edit = (port: number) =>
      `kubectl -n kube-system get cm kube-proxy -o yaml | sed s/:644./:${port}/ | kubectl replace -f -`;
    const script = `${edit(6444)}; kubectl -n kube-system rollout restart ds kube-proxy; sleep 40; ${edit(6443)}`;
    const said = await told('single', script, follow(''));
    expect(said).toMatch(/still uses \S+:6444.*restarting daemonset\/kube-proxy fixes it.*No fault found/s);
  });

  test('and does not blame an edit that was corrected', async () => {
    const said = await told('single', `${BROKEN_KUBELET}; ssh node-1 '${setPort(6443)}'`);
    expect(said).toMatch(/not restarted after \S+kubelet.conf changed.*ssh node-1 sudo systemctl restart kubelet/s);
    expect(originsIn(said)).toEqual([]);
  });

  test('but does not advise one if the correction is wrong too', async () => {
    const said = await told('single', `${BROKEN_KUBELET}; ssh node-1 '${setPort(6445)}'`);
    expect(said).toMatch(/now names \S+:6445.*still a fault/s);
    expect(said).not.toContain('fixes it');
  });

  test('but none in a busy cluster with renewed certificates, a new comment and an unused restore', async () => {
    const script = `${SAVE}; ssh cp-1 'etcdutl snapshot restore s.db --data-dir /unused; kubeadm certs renew all
      echo "# a note" >> /var/lib/kubelet/config.yaml'; kubectl create deploy web --image=nginx --replicas=8`;
    const said = await told('single', script, 'why; sleep 40; why');
    expect(said).toContain('No fault found');
    expect(said).not.toMatch(/restart|stale/);
  });
});
