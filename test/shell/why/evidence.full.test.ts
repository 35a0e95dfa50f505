/** Everyday mistakes in manifests, each in a namespace of its own, and the facts that `why` shows about them. */
import { beforeAll, describe, expect, test } from 'vitest';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { defined } from '../../../src/shell/why/core/finding.ts';
import { investigationOf } from '../../../src/shell/why/inquiry/investigation.ts';
import { whyObject } from '../../../src/shell/why/inquiry/objects.ts';
import { linesOf } from '../../../src/shell/why/print/lines.ts';
import { withEvidence } from '../../../src/shell/why/steps/evidence/evidence.ts';
import { subjectCalled } from '../../../src/shell/why/steps/subjects/named-subject.ts';
import { whyEnglish } from '../../../src/shell/why/words/words-en.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';
import { originsIn, SLOW, told } from './told.ts';

const create = (yaml: string) => `kubectl create -f - <<'END'\n${yaml}\nEND\n`;
const pod = (container: string, spec = '') =>
  create(`{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, ${container}}], ${spec}}}`);
const map = (data: string) => create(`{apiVersion: v1, kind: ConfigMap, metadata: {name: conf}, data: {${data}}}`);
const mount = (path: string, rest = '') => `volumeMounts: [{name: v, mountPath: ${path}, ${rest}}]`;
const sh = (script: string) => `image: busybox, command: [sh, -c, '${script}']`;
const nginx = (probe: string, kind = 'readiness') => pod(`image: nginx, ${kind}Probe: {periodSeconds: 3, ${probe}}`);
const OF_MAP = 'volumes: [{name: v, configMap: {name: conf}}]';
const onNode = (path: string) =>
  `nodeName: node-1, volumes: [{name: v, hostPath: {path: ${path}, type: DirectoryOrCreate}}]`;
const SCRIPT = map('test.sh: "#!/bin/sh\\necho hi"');
const SECOND_SCHEDULER = `kubectl create clusterrolebinding second --clusterrole=cluster-admin --serviceaccount=lease:default
${map('c.yaml: "--- {apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration, profiles: [{schedulerName: second}], leaderElection: {leaderElect: true}}"')}
${pod(`image: "registry.k8s.io/kube-scheduler:v1.35.0", command: [kube-scheduler, --config=/etc/s/c.yaml], ${mount('/etc/s')}`, OF_MAP).replace('name: p}', 'name: second}')}`;

// biome-ignore format: a table
const CASES: readonly (readonly [name: string, script: string, expected: RegExp, subject?: string])[] = [
  ['mode', SCRIPT + pod(`image: busybox, command: [/script/test.sh], ${mount('/script')}`, OF_MAP), /test.sh from configmap\/conf has the mode 0644, so nobody may run it/],
  ['mode-in-shell', SCRIPT + pod(`${sh('/script/test.sh')}, ${mount('/script')}`, OF_MAP), /has the mode 0644, so nobody/],
  ['other-key', SCRIPT + pod(`image: busybox, command: [sh, /script/run.sh], ${mount('/script')}`, OF_MAP), /\/script is a directory from configmap\/conf; it holds test.sh/],
  ['other-path', SCRIPT + pod(`${sh('cat /etc/app/test.sh')}, ${mount('/script')}`, OF_MAP), /in no volume; container c mounts \/script.*\/script\/test.sh is a file/s],
  ['url-path', pod(sh('echo GET /spark failed, /etc/app.conf not found; exit 1')), /^(?!.*\/spark is in no).*app.conf is in no volume/s],
  ['no-sub-path', SCRIPT + pod(`${sh('cat /etc/test.sh')}, ${mount('/etc/test.sh')}`, OF_MAP), /\/etc\/test.sh is a directory from configmap\/conf/],
  ['sub-path', SCRIPT + pod(`${sh('cat /etc/a.sh')}, ${mount('/etc/a.sh', 'subPath: a.sh')}`, OF_MAP), /its subPath a.sh was not in the volume of configmap\/conf, which has test.sh/],
  ['read-only', SCRIPT + pod(`${sh('touch /script/x')}, ${mount('/script')}`, OF_MAP), /mounted read-only from configmap\/conf/],
  ['owner', pod(`${sh('touch /data/x')}, ${mount('/data')}`, `securityContext: {runAsUser: 1000, fsGroup: 2000}, ${onNode('/owned')}`), /mode 0755 and the owner 0:0.*user 1000 \(runAsUser\).*fsGroup has not/s],
  ['user', pod('image: nginx', 'securityContext: {runAsUser: 1000}'), /\/var\/cache\/nginx\S* is in no volume.*user 1000/s],
  ['node', `ssh node-2 'sudo mkdir /site; echo hi | sudo tee /site/index.html'\n${pod(`image: nginx, readinessProbe: {httpGet: {port: 80}}, ${mount('/usr/share/nginx/html')}`, onNode('/site'))}`, /on node-1 it is empty.*that of node-2 has index.html/s],
  ['link', `kubectl create service clusterip redis --tcp=6379; sleep 1\n${pod('image: redis, command: [sh, -c, \'redis-cli -h redis -p $REDIS_PORT ping\']')}`, /The kubelet sets REDIS_PORT=tcp:\S+ for service\/redis/],
  ['misspelt', pod('image: "postgres:16", env: [{name: POSTGRES_PASWORD, value: hunter2}]'), /gets no variable .*POSTGRES_PASSWORD.*; it gets POSTGRES_PASWORD/],
  ['order', pod(`${sh('echo "bad url $URL"; exit 1')}, env: [{name: URL, value: "http://$(HOST)"}, {name: HOST, value: db}]`), /\$\(HOST\) in URL stays as it is/],
  ['no-shell', pod('image: busybox, command: [sleep, $TIME], env: [{name: TIME, value: "99"}]'), /\$TIME in command\/args stays/],
  ['value', map('MODE: turbo') + pod(`${sh('echo "bad mode $MODE"; exit 1')}, envFrom: [{configMapRef: {name: conf}}]`), /MODE="turbo" comes from configmap\/conf/],
  ['secret', `kubectl create secret generic s --from-literal=API_KEY=hunter2\n${pod(`${sh('echo API_KEY is invalid; exit 1')}, envFrom: [{secretRef: {name: s}}]`)}`, /API_KEY comes from secret\/s\./],
  ['key', map('db_host: x') + pod('image: nginx, env: [{name: A, valueFrom: {configMapKeyRef: {name: conf, key: db-host}}}]'), /has no key db-host, but db_host/],
  ['name', map('a: x') + pod('image: nginx, envFrom: [{configMapRef: {name: config}}]'), /no configmap\/config .*, only conf\./],
  ['kind', map('a: x') + pod(`image: nginx, ${mount('/x')}`, 'volumes: [{name: v, secret: {secretName: conf}}]'), /there is only configmap\/conf\./],
  ['optional', pod('image: nginx, envFrom: [{configMapRef: {name: none, optional: true}}]'), /No fault found.*no configmap\/none \(configMapRef, optional\)/s],
  ['probe-host', nginx('httpGet: {host: localhost, port: 80}'), /has host: localhost, so the kubelet calls that from node-/],
  ['probe-port', nginx('httpGet: {port: 8080}'), /calls port 8080; the pod listens only on 80\./],
  ['probe-name', nginx('httpGet: {port: http}'), /port named http; the container names no port/],
  ['probe-path', nginx('httpGet: {port: 80, path: /healthz}', 'liveness'), /tries GET \/healthz/],
  ['probe-exec', nginx('exec: {command: [test, -f, /tmp/ready]}'), /runs: test -f \/tmp\/ready/],
  ['slow', pod(`${sh('echo loading; sleep 99')}, livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 3}`, 'terminationGracePeriodSeconds: 1'), /within about 9 s/],
  ['ends', pod('image: ubuntu'), /runs \["\S*bash"\].*restartPolicy: Always/s],
  ['one-word', pod('image: busybox, command: ["sleep 99"]'), /runs \["sleep 99"\]/],
  ['memory', pod('image: "mysql:8.4", env: [{name: MYSQL_ROOT_PASSWORD, value: x}], resources: {limits: {memory: 20Mi}}'), /memory limit of 20Mi/],
  ['hook', pod('image: nginx, lifecycle: {postStart: {exec: {command: [cp, /a, /b]}}}'), /postStart hook of container c has failed: .*"cp"/],
  ['twice', pod('image: nginx}, {name: d, image: nginx'), /twice\/p\/[cd] listens on port 80 already/],
  ['absent', pod(`image: nginx, ${mount('/x')}`, 'nodeName: node-1, volumes: [{name: v, hostPath: {path: /site/index.html, type: File}}]'), /on node-1; \S+ exists on node-2/],
  ['interpreter', map('a.sh: "#!/bin/bash\\necho"') + pod(`image: alpine, command: [/s/a.sh], ${mount('/s')}`, OF_MAP.replace('conf}', 'conf, defaultMode: 493}')), /names the interpreter: "#!\/bin\/bash"/],
  ['idle', `kubectl run p --image=busybox --command -- sh -c 'echo waiting; sleep 999'; kubectl expose pod p --port=80`, /Last log line: waiting/, 'service/p'],
  ['label', `kubectl label node node-1 disk=ssd\n${pod('image: nginx', 'nodeSelector: {disk: SSD}')}`, /node-1 comes nearest: it does not match disk=SSD, and has disk=ssd/],
  ['together', `kubectl create deploy a --image=nginx; sleep 5; kubectl create deploy z --image=nginx; kubectl create service clusterip s --tcp=80`, /pod\/z-\S+ comes nearest/, 'service/s'],
  ['taint', pod('image: nginx', 'nodeSelector: {kubernetes.io/hostname: cp-1}, tolerations: [{key: master, operator: Exists}]'), /cp-1 has the taint \S+control-plane:NoSchedule; the pod tolerates master/],
  ['room', pod('image: nginx, resources: {requests: {cpu: 100}}'), /requests 100000m of cpu; node\/\S+ has the most left: \d+m of \d+m/],
  ['affinity', pod('image: nginx', 'affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]}}'), /pods with app=db; no node has one/],
  ['scheduler', pod('image: nginx', 'schedulerName: mine'), /schedulers that run: default-scheduler/],
  ['selector', 'kubectl run web --image=nginx -l app=web,tier=front; kubectl create service clusterip s --tcp=80; kubectl set selector service s app=web,tier=frontend', /does not match tier=frontend, and has tier=front/, 'service/s'],
  ['account', create('{apiVersion: batch/v1, kind: Job, metadata: {name: j}, spec: {template: {spec: {serviceAccountName: robot, restartPolicy: Never, containers: [{name: c, image: busybox}]}}}}'), /no serviceaccount\/robot .*, only default/, 'job/j'],
  ['binding', 'kubectl create rolebinding b --role=view --user=ana', /No verdict on rolebinding\/b.*there is only clusterrole\/view/s, 'rolebinding/b'],
  ['lease', SECOND_SCHEDULER + pod('image: nginx', 'schedulerName: second'), /pod\/second .*Lease kube-system\/kube-scheduler/],
  ['split-script', pod('image: busybox, command: [sh, -c], args: [sleep, "99"]'), /the shell runs only “sleep”/],
  ['probe-word', nginx('exec: {command: ["ls /"]}'), /“ls \/” is passed as one word/],
  ['probe-variable', nginx('exec: {command: [ls, $HOME]}'), /\$HOME in the readinessProbe does not get its value/],
  ['probe-program', nginx('exec: {command: [healthcheck]}'), /has no healthcheck in its PATH/],
  ['line', map('a.conf: "\\nevents {}"') + pod(`image: nginx, ${mount('/etc/nginx/conf.d')}`, OF_MAP), /Line 2 of \S+a.conf, from configmap\/conf: events/],
  ['dropped', pod('image: "postgres:16", env: [{name: POSTGRES_PASSWORD, value: hunter2}], securityContext: {capabilities: {drop: [ALL]}}'), /drops the capabilities ALL/],
  ['sysctl', pod(sh('sysctl -w vm.max_map_count=262144')), /is not privileged/],
  ['init-server', pod('image: nginx', 'initContainers: [{name: i, image: redis}]'), /i listens on 6379, but must exit/],
  ['default-limit', create('{apiVersion: v1, kind: LimitRange, metadata: {name: l}, spec: {limits: [{type: Container, default: {memory: 512m}}]}}') + pod('image: nginx'), /limitrange\/l gives it 512m.*thousandths of a byte/s],
  ['surge', 'kubectl create deployment d --image=nginx; sleep 1; kubectl create quota q --hard=pods=1; sleep 1; kubectl set env deployment/d A=b', /adds a pod before it removes one/, 'deployment/d'],
  ['daemon', `${create('{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: d}, spec: {updateStrategy: {type: OnDelete}, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: nginx}]}}}}')}sleep 1; kubectl set env daemonset/d A=b`, /OnDelete, so \d pods keep.*no pod on cp-1.*has the taint/s, 'daemonset/d'],
  ['schedule', 'kubectl create cronjob j --image=busybox --schedule="0 3 * * *"', /not run on schedule yet.*UTC/, 'cronjob/j'],
  ['env-file', map('app.env: POSTGRES_PASSWORD=hunter2') + pod('image: "postgres:16", envFrom: [{configMapRef: {name: conf}}]'), /POSTGRES_PASSWORD is only a line in the key app.env/],
  ['unshared', pod(`${sh('cat /d/x')}, ${mount('/d')}`, `volumes: [{name: v, emptyDir: {}}], initContainers: [{name: i, ${sh('mkdir /d; touch /d/x')}}]`), /i uses \/d too, but does not mount the volume v/],
  ['entrypoint', pod('image: bitnami/kubectl, args: [kubectl, version]'), /appended to the image's entrypoint/],
  ['unused', map('a: x'), /No verdict on configmap\/conf.*Its keys: a.*No workload/s, 'configmap/conf'],
];

describe('evidence', () => {
  const world = createWorld(NAMED_CLUSTERS.small, 1);
  beforeAll(async () => {
    world.advance(60_000_000);
    const { shell } = enter(world);
    for (const [name, script] of CASES)
      await shell.runScript(
        `kubectl create ns ${name}; sleep 0.2; kubectl config set-context --current --namespace=${name}\n${script}`,
      );
    await shell.runScript('sleep 70');
  }, SLOW);

  const rows = CASES.map(([name, , expected, target = 'pod/p']) => ({ name, expected, target }));

  test.each(rows)('$name', ({ name, expected, target }) => {
    const context = investigationOf(world, whyObject);
    const subject = subjectCalled(context, target.replace('/', ` ${name}/`))!;
    const [found] = defined(subject.inquiry(context));
    const lines = linesOf(
      found ? withEvidence({ ...subject, world, context }, found) : subject.healthy(),
      whyEnglish,
      0,
    );
    const said = lines.map(({ text }) => text).join('\n');
    expect(said).toMatch(expected);
    expect(said).not.toContain('hunter2');
  });
});

describe('faults that no status shows', { timeout: SLOW }, () => {
  test('a request for a certificate that is approved, but never issued', async () => {
    const script = `ssh cp-1 sudo sed -i /--cluster-signing-/d /etc/kubernetes/manifests/kube-controller-manager.yaml; sleep 40
      openssl genrsa -out k.pem 2048; openssl req -new -key k.pem -subj /CN=ana -out r.pem
      echo "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: ana}, spec: {request: $(base64 -w0 r.pem), signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}}" | kubectl create -f -
      kubectl certificate approve ana; sleep 10`;
    const said = await told('single', script);
    expect(said).toMatch(/ana is approved, but \S+ has issued no certificate/);
    expect(originsIn(said)).toEqual([expect.stringContaining('cluster-signing')]);
  });

  test('a file that has changed since the server read it, until it reloads', async () => {
    const conf = (text: string) => `default.conf: "server { listen 80; return 200 ${text}; }"`;
    const script = `${map(conf('old'))}${pod(`image: nginx, ${mount('/etc/nginx/conf.d')}`, OF_MAP)}sleep 20
      kubectl create configmap conf --from-literal=${conf('new').replace(': ', '=')} --dry-run=client -o yaml | kubectl replace -f -; sleep 120`;
    const said = await told('single', script, 'why; kubectl exec p -- nginx -s reload; sleep 2; why');
    expect(said).toMatch(
      /^pod\/p was not restarted after \S+default.conf \(configmap\/conf\) changed.*began\n.*No fault found/s,
    );
  });

  test('a kubelet whose serving certificate nobody approves (kubernetes/kubeadm#591)', async () => {
    const script = `ssh cp-1 'echo serverTLSBootstrap: true | sudo tee -a /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet'; sleep 20`;
    expect(await told('single', script)).toMatch(/nobody has approved and signed csr.*serverTLSBootstrap: true” +←/s);
  });

  test.each([
    [8443, /names service\/\S*p, which has no port 443/],
    [443, /configmaps” fails: .*HTTP response to HTTPS client/],
  ])('a webhook for ConfigMaps whose Service has plain HTTP on port %i', async (port, cause) => {
    const hook = create(
      '{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: h}, webhooks: [{name: h.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {name: p, namespace: default}}, rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]}]}',
    );
    const script = `kubectl run p --image=nginx; kubectl expose pod p --port=${port} --target-port=80; sleep 20; ${hook}sleep 1; ${map('a: b')}`;
    const question = 'why; kubectl delete validatingwebhookconfiguration h; sleep 1; why';
    const [before, after] = (await told('single', script, question)).split('"h" deleted');
    expect(before).toMatch(cause);
    expect(after).toContain('No fault found');
  });

  test('a client that rejects the certificate of its server', async () => {
    const script = `openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=p -keyout k -out c
      kubectl create configmap conf --from-file=k --from-file=c --from-literal=default.conf='server { listen 443 ssl; ssl_certificate /etc/nginx/conf.d/c; ssl_certificate_key /etc/nginx/conf.d/k; return 200; }'
      ${pod(`image: nginx, ${mount('/etc/nginx/conf.d')}`, OF_MAP)}kubectl label pod p a=b; kubectl expose pod p --port=443; sleep 20`;
    const said = await told('single', script, 'kubectl exec p -- curl https://p; why');
    expect(said).toMatch(/handshake with .*x509.*pod\/p rejects the certificate/s);
  });

  test('a call of a pod that is refused', async () => {
    const client = `${sh('while true; do wget -qO- http://$NODE:10249/metrics; sleep 5; done')}, env: [{name: NODE, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}]`;
    expect(await told('single', `${pod(client)}sleep 40`)).toMatch(
      /pod\/p calls \S+:10249, and is refused.*only at 127.0.0.1/s,
    );
  });
});

test("a running script's error is quoted", { timeout: SLOW }, async () => {
  const script = `kubectl run loop --image=busybox -- sh -c 'while sleep 5; do /etc/passwd; done'; sleep 30`;
  expect(await told('single', script)).toContain('/etc/passwd: Permission denied');
});

test('the nearest rule of a policy is the one that matches no namespace', { timeout: SLOW }, async () => {
  const script = `kubectl create ns dev; kubectl -n dev run app --image=nginx --port=80 --expose; kubectl run client --image=nginx
    echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: allow}, spec: {podSelector: {}, ingress: [{from: [{podSelector: {}}, {namespaceSelector: {matchLabels: {name: default}}}]}]}}' | kubectl -n dev apply -f -
    sleep 30`;
  expect(await told('lab', script, 'why --from pod/client http://app.dev')).toMatch(/nearest rule.*name=default/);
});
