/** Wrong commands that need a cluster or files, and rarely used ones, for the real kubectl and ours. Lines starting with `=` only prepare. */
export const FILES: Readonly<Record<string, string>> = {
  'objects.yaml': `apiVersion: v1
kind: Pod
metadata: {name: bare}
spec:
  nodeSelector: {zone: none}
  containers: [{name: c, image: nginx, ports: [{containerPort: 53, protocol: UDP}]}]
---
apiVersion: v1
kind: Service
metadata: {name: manual}
spec: {ports: [{port: 80}]}
---
apiVersion: v1
kind: ReplicationController
metadata: {name: rc}
spec:
  replicas: 0
  template: {metadata: {labels: {a: rc}}, spec: {containers: [{name: c, image: nginx}]}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: ds}
spec:
  updateStrategy: {type: OnDelete}
  selector: {matchLabels: {a: ds}}
  template: {metadata: {labels: {a: ds}}, spec: {nodeSelector: {zone: none}, containers: [{name: c, image: nginx}]}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: sts}
spec:
  selector: {matchLabels: {a: sts}}
  template: {metadata: {labels: {a: sts}}, spec: {nodeSelector: {zone: none}, containers: [{name: c, image: nginx}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: stuck}
spec:
  progressDeadlineSeconds: 1
  selector: {matchLabels: {a: stuck}}
  template: {metadata: {labels: {a: stuck}}, spec: {nodeSelector: {zone: none}, containers: [{name: c, image: nginx}]}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: toys.e.com}
spec:
  group: e.com
  scope: Cluster
  names: {plural: toys, kind: Toy}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
`,
  'pods.yaml':
    'apiVersion: v1\nkind: Pod\nmetadata: {name: box}\n---\napiVersion: v1\nkind: Pod\nmetadata: {name: bare}\n',
  'toy.yaml': 'apiVersion: e.com/v1\nkind: Toy\nmetadata: {name: toy}\n',
  'empty.yaml': '',
  'separator.yaml': 'a: b\n--- x\n',
  'bad.env': '1 a=b\n',
  'texts/a b.txt': 'a',
  'k-empty/kustomization.yaml': '',
  'k-field/kustomization.yaml': 'nope: 1\n',
  'k-missing/kustomization.yaml': 'resources: [nope]\n',
  'k-outside/kustomization.yaml': 'configMapGenerator: [{name: c, files: [../toy.yaml]}]\n',
  'generated.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {generateName: a-}\n',
  'columns.txt': 'NAME PHASE\n.metadata.name .status.phase\n',
  'one-line.txt': 'NAME\n',
  'wrong-list.kubeconfig': 'clusters: [5]\n',
  'wrong-entry.kubeconfig': 'clusters: [{name: c, cluster: 5}]\n',
  'wrong-bytes.kubeconfig': 'clusters: [{name: c, cluster: {certificate-authority-data: abc}}]\n',
  'lost-file.kubeconfig': 'clusters: [{name: c, cluster: {certificate-authority: /nope}}]\n',
  'fixed.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: fixed}\nimmutable: true\ndata: {a: "1"}\n',
  'changed.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: fixed}\nimmutable: true\ndata: {a: "2"}\n',
  'described.yaml': `apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: shown}
spec: {controller: e.com/c, parameters: {apiGroup: e.com, kind: Toy, name: toy}}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttributesClass
metadata: {name: shown}
driverName: e.com
parameters: {a: b}
---
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata: {name: shown}
spec: {drivers: [{name: e.com, nodeID: one, allocatable: {count: 3}, topologyKeys: [a]}]}
---
apiVersion: v1
kind: Endpoints
metadata: {name: shown}
subsets: [{addresses: [{ip: 10.0.0.1}], notReadyAddresses: [{ip: 10.0.0.2}], ports: [{port: 80}]}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: shown}
addressType: IPv4
ports: [{port: 80}]
endpoints: [{addresses: [10.0.0.1], conditions: {ready: true}, zone: a, targetRef: {kind: Pod, name: box}}]
---
apiVersion: v1
kind: Pod
metadata: {name: shown}
spec:
  schedulingGates: [{name: wait}]
  containers:
  - name: c
    image: nginx
    resources: {limits: {memory: 64Mi}}
    env: [{name: A, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}, {name: B, value: "a\\nb"}]
  volumes:
  - {name: a, downwardAPI: {items: [{path: a, fieldRef: {fieldPath: metadata.name}}]}}
  - {name: b, csi: {driver: e.com, volumeAttributes: {a: b}}}
`,
  'f.txt': 'hello',
  'wrong-switch.kubeconfig': 'clusters: [{name: c, cluster: {insecure-skip-tls-verify: [a]}}]\n',
  'wrong-data.kubeconfig': 'clusters: [{name: c, cluster: {certificate-authority-data: true}}]\n',
  'certificate.pem': '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n',
  'k-patch/kustomization.yaml': 'patchesStrategicMerge: [../toy.yaml]\n',
  'k-file/kustomization.yaml': 'resources: [../toy.yaml]\n',
  'switch-label.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, labels: {a: true}}\n',
  'switch-version.yaml': 'apiVersion: true\nkind: ConfigMap\n',
  'invalid.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: fixed}\ndata: {a b: "3"}\n',
  'unstarted.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: {name: paused}
spec:
  paused: true
  selector: {matchLabels: {a: paused}}
  template: {metadata: {labels: {a: paused}}, spec: {containers: [{name: c, image: nginx}]}}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: rs}
spec:
  replicas: 0
  selector: {matchLabels: {a: rs}}
  template: {metadata: {labels: {a: rs}}, spec: {containers: [{name: c, image: nginx}]}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: claim}
spec: {accessModes: [ReadWriteOnce], storageClassName: none, resources: {requests: {storage: 1Gi}}}
`,
  'switch.yaml': 'true\n',
  'orphan.yaml': `apiVersion: v1
kind: Node
metadata: {name: ghost}
---
apiVersion: v1
kind: Pod
metadata:
  name: foreign
  labels: {a: orphan}
  ownerReferences: [{apiVersion: e.com/v9, kind: DaemonSet, name: lost, uid: a, controller: true}]
spec: {nodeName: ghost, containers: [{name: c, image: nginx}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: orphan
  labels: {a: orphan}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: lost, uid: b, controller: true}]
spec: {nodeName: ghost, containers: [{name: c, image: nginx}]}
`,
};

export const COMMANDS: readonly string[] = `
= apply -f objects.yaml
= run box --image=busybox:1.36 --restart=Never -- sleep 100000
= run done --image=busybox:1.36 --restart=Never -- true
= create deploy web --image=nginx:1.27 --replicas=2
= create cm cm --from-literal=a=1
= wait --for=condition=Ready pod/box
= rollout status deploy web
= wait --for=jsonpath={.status.phase}=Succeeded pod/done
= create -f toy.yaml
config use-context a b
config set-credentials u --exec-command=x --exec-env=a
config rename-context a
config set a
= config set-credentials plug --exec-command=echo --exec-api-version=client.authentication.k8s.io/v1beta1 --exec-arg='a: ['
get --raw /healthz --user=plug
= config set-credentials plug --exec-arg=word
get --raw /healthz --user=plug
= config set-credentials plug --exec-arg='kind: ExecCredential'
get --raw /healthz --user=plug
= config set-credentials plug --exec-arg='apiVersion: client.authentication.k8s.io/v1beta1'
get --raw /healthz --user=plug
= config set-credentials plug --exec-arg='apiVersion: client.authentication.k8s.io/v1'
get --raw /healthz --user=plug
= config set-credentials plug --exec-arg={a}
get --raw /healthz --user=plug
= config set-credentials plug --exec-arg=-e --exec-arg='apiVersion: client.authentication.k8s.io/v1beta1\\nstatus: {clientKeyData: a}'
get --raw /healthz --user=plug
apply view-last-applied svc manual -o name
label pods box bare --resource-version=1 c=d
patch -f empty.yaml -p {}
patch toy toy -p {}
replace -f empty.yaml
rollout history rc rc
rollout history svc manual
rollout history ds ds --revision=9
rollout undo ds ds --to-revision=9
rollout undo rc rc
rollout undo svc manual
rollout pause ds ds
rollout resume ds ds
rollout status ds ds
rollout status deploy stuck
scale deploy web stuck --replicas=1 --resource-version=1
scale deploy -l a=nope --replicas=1
scale deploy web --replicas=1 --resource-version=1
scale sts sts --replicas=2 --timeout=1500ms
autoscale deploy web --max=2 --memory=0
set env deploy/web =a
set env deploy/web --from=svc/manual
set image svc/manual a=b
set selector deploy web a=b
set subject deploy web --user=a
taint pod box a=b:NoSchedule
taint nodes --all -l a=b a=b:NoSchedule
taint nodes a=b:NoSchedule
create cm c --from-file=a=texts
create cm c --from-file=texts
create cm c --from-env-file=bad.env
create job j --from=deploy/web
create -f empty.yaml
expose deploy web --port=80 --session-affinity=nope
expose pod bare --port=80
expose svc manual --name=x
expose deploy web --port=80 -l a
expose deploy web --port=80 -l =a
kustomize k-empty
kustomize k-field
kustomize k-missing
kustomize k-outside
create -f texts
create -f separator.yaml
get pods -o custom-columns=
get pods -o custom-columns=A
get pods -o 'custom-columns=A:{a}{b}'
api-resources --sort-by=nope
explain pods --api-version=apps/v1
explain nope
get pods,svc -w
get pods box bare -w
get pods --sort-by=.metadata
get pods --sort-by=.metadata -o name
get pods --sort-by='{a}{b}'
get pods --sort-by='.a['
get pods --sort-by='.a[' -o name
logs -l app=web -f --max-log-requests=1
logs box b -c c
logs box --since=1s --since-time=2020-01-01T00:00:00Z
logs box --all-containers -c c
logs box --since=-1s
logs box --limit-bytes=-1
logs box --tail=-2
wait pods -l a=nope --for=condition=Ready
wait pod/box --for=jsonpath={.status.conditions[*].type}=a
wait pod/box --for=jsonpath={.status}=a
get pod a -A
get pods --subresource=status
attach done
exec done -- date
port-forward bare 80
port-forward bare 53
port-forward box 80:0
port-forward box x:80
port-forward box 99999
port-forward box 0:80 --address=x
exec -f pods.yaml -- date
= create -f described.yaml
= config set-context a
config rename-context a a
config view --flatten --kubeconfig=lost-file.kubeconfig
config view --kubeconfig=wrong-list.kubeconfig
config view --kubeconfig=wrong-entry.kubeconfig
config view --kubeconfig=wrong-bytes.kubeconfig
apply -f generated.yaml
apply -f fixed.yaml --prune -l a=b --prune-allowlist=core/v1/Nope
= apply -f fixed.yaml
apply -f changed.yaml --force
apply set-last-applied -f fixed.yaml
apply set-last-applied -f fixed.yaml
apply set-last-applied -f pods.yaml
set env deploy/stuck -c nope A=1
set resources deploy/stuck -c nope --limits=cpu=1
taint node node-1 nope-
explain pods.nope --output=plaintext-openapiv2
explain pods --api-version=nope/v1
logs rc/rc --pod-running-timeout=1s
exec rc/rc --pod-running-timeout=1s -- date
wait pod/bare --for=condition=Ready --timeout=0
auth can-i fly /healthz
rollout status deploy -l a=nope
get pod nope --ignore-not-found
get pod nope --ignore-not-found -o name
get pod nope --ignore-not-found -w
wait pod/nope --for=delete
logs -l a=nope
describe pods -l a=nope
get pod box -o custom-columns-file=columns.txt
get pod box -o custom-columns-file=one-line.txt
get -f pods.yaml -w -o name
replace -f empty.yaml --force
cordon node-1 --as=system:kube-scheduler
api-resources --api-group=apps --sort-by=kind --verbs=list --categories=all
api-resources --api-group=batch -o json
describe ingressclass,volumeattributesclass,csinode,endpoints,endpointslice shown
describe pod shown
describe pc system-node-critical
describe ipaddress 10.96.0.1
debug box --profile=general --attach
debug --profile=general --image=busybox
debug box --profile=general --image=busybox --replace
debug box --profile=general --set-image=a=b
debug deploy/web --profile=general --image=busybox
config set-credentials u --token=a --username=b
config view --kubeconfig=wrong-switch.kubeconfig
config view --kubeconfig=wrong-data.kubeconfig
= config set-credentials twice --client-certificate=f.txt --client-key=f.txt
= config set users.twice.client-certificate-data a --set-raw-bytes
= config set users.twice.client-key-data a --set-raw-bytes
get --raw /healthz --user=twice
config unset users.twice.client-key
= config set-credentials keyless --client-certificate=certificate.pem --client-key=f.txt --embed-certs
get --raw /healthz --user=keyless
= config set-credentials plug --exec-arg=true
get --raw /healthz --user=plug
label pod box a=b a-
rollout undo deploy web --to-revision=-1
= rollout pause deploy stuck
rollout restart deploy stuck
autoscale ds ds --max=2
set env deploy/stuck A=1
set env deploy/stuck A=2 --overwrite=false
set subject clusterrolebinding cluster-admin
set resources deploy/stuck --limits=cpu=1 --requests=cpu=2
taint node node-1 a=b
taint node node-1 nope:NoSchedule-
patch cm cm --dry-run=client --type=json -p '[{"op":"remove","path":"/nope"}]'
patch cm cm --dry-run=client --type=json -p '[{"op":"test","path":"/data/a","value":"2"}]'
patch cm cm --dry-run=client --type=json -p '[{"op":"add","path":"/a/b","value":1}]'
patch cm cm --dry-run=client --type=json -p '[{"op":"test","path":"/a/b","value":1}]'
patch cm cm --dry-run=client --type=json -p '[{"op":"remove","path":"/data"},{"op":"replace","path":"/data/a","value":1}]'
patch pod box --dry-run=client --type=json -p '[{"op":"replace","path":"/spec/containers/5","value":1}]'
patch pod box --dry-run=client --type=json -p '[{"op":"remove","path":"/spec/containers/5"}]'
patch cm cm --dry-run=client --type=json -p '{"a":'
patch toy toy --dry-run=client -p {}
patch deploy web --dry-run=client -p '{"spec":{"template":{"spec":{"containers":[{"image":"a"}]}}}}'
create pdb a --selector=a=b --min-available=x
create pdb a --selector='a>1' --min-available=1
expose ds ds --port=80
expose cm cm --port=80
kustomize k-patch
kustomize k-file
create -f switch-label.yaml
create -f switch-version.yaml
create -f switch.yaml
get pods -o go-template-file=nope
get pods -o 'custom-columns=A:.spec.containers[5]'
get pod/box svc/manual -w
logs pod/box svc/manual
logs -l a=sts --ignore-errors -c nope
cp box: f.txt
attach box --as=nobody
exec box --as=system:kube-scheduler -- date
delete cm -l a=nope
run late --image=nginx --attach --pod-running-timeout=1s --overrides='{"spec":{"schedulingGates":[{"name":"a"}]}}'
= create -f orphan.yaml
drain ghost --dry-run=client --pod-selector=a=orphan
drain ghost --dry-run=client --pod-selector=a=orphan --force
= delete node ghost
explain pods.nope
logs pods/
= create -f unstarted.yaml
rollout history deploy paused
= create ingress in --rule=a/=manual:80
= create clusterrole reader --verb=get --resource=ns,nodes,pvc,svc,ingresses,rc,rs,sts,ds,deploy,cm
= create clusterrolebinding reader --clusterrole=reader --user=reader
describe ns default --as=reader
describe pvc/claim rc/rc sts/sts ds/ds rs/rs --as=reader
describe deploy/paused svc/manual ingress/in --as=reader
cluster-info --as=reader
get cm cm -w -o name --as=reader
get --raw '/api/v1/pods?watch=true' --as=reader
apply -f invalid.yaml --force
get cm fixed -o jsonpath={.data}
apply -f invalid.yaml -f invalid.yaml
delete cm -l a=nope -i
delete -f nope.yaml -i
logs ''
logs box,done
`
  .trim()
  .split('\n');
