id: my-kubernetes
track: projects
level: 3
mode: learn
minutes: 20
concepts: [Deployment, scheduler, kubelet, kube-proxy, requests, toleration]
world:
  cluster: |
    workers: 2
  manifests: [client.yaml, read-status.yaml]
  breaks:
    # The scheduler, the ReplicaSet controller and kube-proxy go. Root on each worker gets the rights of kube-proxy.
    - at: 0s
      run: |
        ssh cp-1 "mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/
          sed -i 's/tokencleaner/&,-replicaset-controller/' /etc/kubernetes/manifests/kube-controller-manager.yaml"
        token=$(kubectl -n kube-system create token kube-proxy --duration=8760h)
        for node in node-1 node-2; do
          kubectl config view --raw --minify -o json | jq --arg token "$token" '.users[0].user = {token: $token}' |
            ssh $node 'mkdir -p /root/.kube; cat > /root/.kube/config'
        done
        kubectl -n kube-system delete daemonset kube-proxy
    - at: 50s
      run: |
        for node in cp-1 node-1 node-2; do ssh $node 'iptables-save | grep -v KUBE- | iptables-restore'; done
        ssh node-1 systemctl disable --now kubelet
picture: [pod/client, service/cafe]
project:
  programs:
    - &scheduler { file: scheduler.sh, from: my-scheduler, replaces: kube-scheduler }
    - &replicaset { file: replicaset.sh, from: my-controller, replaces: replicaset-controller }
    - { file: proxy.sh, from: my-proxy, replaces: kube-proxy, hosts: [cp-1, node-1, node-2] }
    - &kubelet { file: kubelet.sh, from: my-kubelet, replaces: kubelet, hosts: [node-1] }
  functions: |
    # The café's pods that are not being deleted:  NODE READY
    pods() {
      kubectl get pods -l '!trial' --field-selector metadata.name!=client -o json | jq -r '.items[] | select(.metadata.deletionTimestamp | not)
        | "\(.spec.nodeName // "-") \(any(.status.conditions[]?; .type == "Ready" and .status == "True"))"'
    }
    # Prints how many pods exist, have a node and are Ready. Fails unless each number is the first argument.
    counts() { pods | awk -v want="$1" '{ all++ } $1 != "-" { bound++ } $2 == "true" { ready++ } END { print all + 0, bound + 0, ready + 0; exit all != want || ready != want }'; }
    page() { kubectl exec client -- curl -sS -m 1 "$1"; }
    # The spec of a pod of the trial's own:  idle CPU
    idle() { echo "terminationGracePeriodSeconds: 0, containers: [{name: idle, image: busybox, command: [sleep, infinity], resources: {requests: {cpu: $1}}}]"; }
    # replica NAME OWNER NODE CPU
    replica() {
      echo "---
    {apiVersion: v1, kind: Pod, metadata: {name: $1, labels: {trial: batch}, ownerReferences: [$2]}, spec: {nodeName: '$3', $(idle $4)}}" | kubectl create -f -
    }
  invariant:
    - &ready
      until: counts <want>
      keep: created bound ready
      within: 60s
      failure:
        en: "cafe.yaml wants <want> pods. After a minute, <created> are created (replicaset.sh), <bound> have a node (scheduler.sh), and <ready> are Ready (the node's kubelet)."
        es: "cafe.yaml pide <want> pods. Después de un minuto hay <created> creados (replicaset.sh), <bound> con nodo (scheduler.sh) y <ready> listos (el kubelet del nodo)."
    - &answers
      until: |
        page <address> | grep -q '"message"' && exit
        kubectl get service cafe -o json | jq -r '.spec.ports | map("\(.port):\(.targetPort)") | join(",")'
        kubectl get endpointslices -l kubernetes.io/service-name=cafe -o json | jq '[.items[].endpoints[]? | select(.conditions.ready)] | length'
        false
      keep: ports endpoints
      within: 25s
      failure:
        en: The pods are Ready, but <address>:80 does not show podinfo's page. The Service from cafe.yaml has the ports <ports>, and <endpoints> ready endpoints.
        es: Los pods están listos, pero <address>:80 no muestra la página de podinfo. El Service de cafe.yaml tiene los puertos <ports> y <endpoints> endpoints listos.
steps:
  - { id: welcome }

  - id: open
    stage:
      title: { en: The café opens, es: El café abre }
      hints: [{ say: draft }, { say: chain }, { say: late }]
      # In a trial, only the client's node needs a proxy.
      programs: &programs
        - *scheduler
        - *replicaset
        - { file: proxy.sh, from: my-proxy, replaces: kube-proxy, hosts: [cp-1] }
        - *kubelet
      wrong: ["sed -i 's/replicas: 2/replicas: 1/' cafe.yaml", "sed -i '/^---/,$d' cafe.yaml"]
      trial:
        - run: kubectl cordon node-2
        - &start
          doing: { en: Four programs open the café, es: Cuatro programas abren el café }
          start: true
          run: |
            kubectl get deployment cafe -o jsonpath='{.spec.replicas} '
            kubectl get service cafe -o jsonpath='{.spec.clusterIP}'
          keep: want address
          failure:
            en: cafe.yaml needs a Deployment and a Service, both named cafe.
            es: cafe.yaml necesita un Deployment y un Service, los dos llamados cafe.
        - &two
          run: test <want> -ge 2
          failure:
            en: "cafe.yaml says replicas: <want>. The café needs at least 2."
            es: "cafe.yaml dice replicas: <want>. El café necesita al menos 2."
        - *ready
        - *answers
        - doing: { en: A release goes out, es: Sale una versión nueva }
          client: { from: pod/client, to: "http://<address>/" }
        - run: |
            kubectl set env deployment/cafe PODINFO_UI_MESSAGE='Try our <greeting>'
          until: |
            kubectl get deployment cafe -o json | jq -r '.metadata.generation as $wanted | .status
              | "\(.replicas // 0) \(.updatedReplicas // 0) \(.availableReplicas // 0) \(.observedGeneration == $wanted)"' |
              awk '{ print $1, $2, $3; exit $0 != "<want> <want> <want> true" }'
          keep: created updated available
          within: 150s
          failure:
            en: A release of the café has not ended after 150 s. The Deployment wants <want> pods. Its status counts <created>, with <updated> updated and <available> available.
            es: Una versión nueva del café no terminó de salir en 150 s. El Deployment pide <want> pods. Su status cuenta <created>, con <updated> actualizados y <available> disponibles.
        - until: page <address> | grep -q 'Try our <greeting>'
          within: 25s
          failure:
            en: The release has ended, but <address> does not show the new greeting.
            es: La versión nueva terminó de salir, pero <address> no muestra el saludo nuevo.
        - lost: 40
          failure:
            en: A client kept asking for the café during the release. <found>
            es: Un cliente siguió pidiendo la página del café mientras salía la versión nueva. <found>

  - id: spread
    stage:
      title: { en: Not all in one basket, es: No todos en la misma cesta }
      hints: [{ say: count }, { say: siblings }, { say: sort }]
      programs: *programs
      wrong:
        - sed -i 's/ -k2,2nr//' my-scheduler/scheduler.sh
        - sed -i 's/siblings.txt || continue/siblings.txt/' my-scheduler/scheduler.sh
      trial:
        # node-2 has more pods of another owner, and less free CPU, so only a count of replicas sends one there.
        - run: |
            owner=$(kubectl create configmap batch -o json | jq -c '{apiVersion, kind} + (.metadata | {name, uid})')
            for number in 1 2 3; do replica batch-$number "$owner" node-2 100m; done
        - *start
        - *two
        - *ready
        - *answers
        - run: pods | cut -d ' ' -f 1 | sort | uniq -c | sort -n | tail -n 1
          keep: count node
        - run: test <count> -lt <want>
          failure:
            en: All <want> pods of the café are on <node>, so one power cut closes it. This stage asks my-scheduler/scheduler.sh to spread the pods of each owner.
            es: Los <want> pods del café están en <node>, así que un solo apagón lo cierra. Esta etapa pide que my-scheduler/scheduler.sh reparta los pods de cada dueño.
        # The learner cannot edit this manifest.
        - doing: { en: Another team starts three replicas, es: Otro equipo arranca tres réplicas }
          program: { do: pause, file: scheduler.sh }
        - run: |
            echo "---
            {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: <shop>}, spec: {replicas: 3, selector: {matchLabels: {app: <shop>}},
              template: {metadata: {labels: {app: <shop>, trial: shop}}, spec: {$(idle 0)}}}}" | kubectl create -f -
          until: count=$(kubectl get pods -l trial=shop -o name | wc -l); echo $count; test $count = 3
          keep: created
          within: 45s
          failure:
            en: The ReplicaSet <shop> wants 3 pods. After 45 s, it has <created>.
            es: El ReplicaSet <shop> pide 3 pods. Después de 45 s tiene <created>.
        - program: { do: resume, file: scheduler.sh }
          until: |
            kubectl get pods -l trial=shop -o jsonpath='{range .items[*]}{.spec.nodeName}{"\n"}{end}' |
              awk '/node-1/ { one++ } /node-2/ { two++ } END { print one + 0, two + 0; exit one + two != 3 }'
          keep: one two
          within: 45s
          failure:
            en: The ReplicaSet <shop> has 3 pods. After 45 s, my-scheduler/scheduler.sh has bound <one> to node-1 and <two> to node-2.
            es: El ReplicaSet <shop> tiene 3 pods. Después de 45 s, my-scheduler/scheduler.sh ha asignado <one> a node-1 y <two> a node-2.
        - run: test <one> -gt 0 -a <two> -gt 0
          failure:
            en: Another team's ReplicaSet has <one> pods on node-1 and <two> on node-2. This stage asks my-scheduler/scheduler.sh to spread the pods of each owner, even without requests.
            es: El ReplicaSet de otro equipo tiene <one> pods en node-1 y <two> en node-2. Esta etapa pide que my-scheduler/scheduler.sh reparta los pods de cada dueño, aun sin requests.
        - run: |
            kubectl get pods --all-namespaces -o json | jq -r '
              def milli: if endswith("m") then .[:-1] | tonumber else tonumber * 1000 end;
              def requested($node): [.items[].spec | select(.nodeName == $node) | .containers[].resources.requests.cpu // "0" | milli] | add;
              "\(requested("node-1")) \(requested("node-2"))"' | awk '{ print; exit ($1 - $2) * (<one> - <two>) > 0 }'
          keep: cpuOne cpuTwo
          failure:
            en: my-scheduler/scheduler.sh bound <one> of 3 replicas to node-1 (<cpuOne>m of CPU requested) and <two> to node-2 (<cpuTwo>m). The fuller node got more.
            es: my-scheduler/scheduler.sh asignó <one> de 3 réplicas a node-1 (<cpuOne>m de CPU pedidos) y <two> a node-2 (<cpuTwo>m). El nodo más lleno recibió más.
        # Only the scheduler goes on, so that its reads are the ones that fail. The trial renews the Lease of the paused kubelet.
        - program: { do: pause }
        - doing: { en: "Replicas arrive, and reads fail", es: Llegan réplicas y fallan lecturas }
          failReads: 6
          run: |
            kubectl patch lease node-1 -n kube-node-lease -p "spec: {renewTime: '$(date -u +%Y-%m-%dT%H:%M:%S).000000Z'}"
            owner=$(kubectl create configmap pair-<round> -o json | jq -c '{apiVersion, kind, controller: true} + (.metadata | {name, uid})')
            replica pair-<round>-a "$owner" node-1 0
            replica pair-<round>-b "$owner" '' 0
          program: { do: resume, file: scheduler.sh }
          until: bound=$(kubectl get pod pair-<round>-b -o jsonpath='{.spec.nodeName}'); echo "${bound:--}"; test "$bound" = node-2
          keep: bound
          within: 25s
          failure:
            en: "pair-<round>-b has the same owner as pair-<round>-a, which is on node-1, so my-scheduler/scheduler.sh must bind it to node-2. Its node: <bound>."
            es: "pair-<round>-b tiene el mismo dueño que pair-<round>-a, que está en node-1, así que my-scheduler/scheduler.sh debe asignarlo a node-2. Su nodo: <bound>."
        - run: kubectl delete pods -l trial=batch --wait=false
          program: { do: resume }
        - doing: { en: <node> loses power, es: <node> se apaga }
          fault: { kind: power, host: <node> }
          until: kubectl exec client -- sh -c 'for n in 1 2 3 4 5; do curl -sS -m 0.2 <address> && exit; done; exit 1'
          within: 10s
          failure:
            en: <node> lost power, and the café has not answered since. <count> of the <want> pods from cafe.yaml ran there.
            es: <node> se apagó y el café no ha respondido desde entonces. Ahí corrían <count> de los <want> pods de cafe.yaml.

  - id: replace
    stage:
      title: { en: Back to full strength, es: De nuevo al completo }
      hints: [{ say: own }, { say: toleration }]
      programs: *programs
      trial:
        - *start
        - *two
        - *ready
        - doing: { en: node-2 loses power, es: node-2 se apaga }
          fault: { kind: power, host: node-2 }
          program: { do: pause, host: laptop }
        # Until the node counts as dead, only the kubelet has work to do. The pause makes the try faster.
        - program: { do: pause, file: proxy.sh }
          wait: 55s
        - program: { do: resume }
        - doing: { en: The café moves to node-1, es: El café se muda a node-1 }
          until: count=$(pods | grep -c 'node-1 true' || true); echo "$count"; test "$count" = <want>
          keep: count
          within: 45s
          failure:
            en: "node-2 lost power 100 s ago. cafe.yaml wants <want> pods. Ready on node-1, the only worker that is left: <count>."
            es: node-2 se apagó hace 100 s. cafe.yaml pide <want> pods y hay <count> listos en node-1, el único worker que queda.

  - { id: yours, picture: [stage, pod/client, service/cafe] }
