id: my-scheduler
track: projects
level: 2
mode: learn
minutes: 45
concepts: [scheduler, Binding, taint, nodeSelector, requests]
world:
  cluster: small
  breaks:
    - { at: 0s, run: ssh cp-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/ }
    - { at: 25s, run: kubectl run web --image=nginx }
picture: [machines]
project:
  programs: [{ file: scheduler.sh, replaces: kube-scheduler }]
  draw:
    first second third: [node-1, node-2, node-3]
  functions: |
    # pod NAME "CPU OF EACH CONTAINER" [MORE OF ITS SPEC] [WHAT ITS CONTAINERS RUN]. A CPU of - is no request.
    pod() {
      local containers= index=0 cpu resources
      for cpu in $2; do
        resources="requests: {cpu: $cpu}, limits: {cpu: 4}"
        if [ $cpu = - ]; then resources=; fi
        index=$((index + 1))
        containers+="{name: part-$index, image: busybox, command: [${4:-sleep, infinity}], resources: {$resources}},"
      done
      echo ---
      echo "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {terminationGracePeriodSeconds: 0, containers: [$containers], $3}}"
    }
    create() { pod "$@" | kubectl create -f - > /dev/null; }
    # A pod that stays in the API after an eviction, so that the trial can read its node.
    lasting() { pod "$@" | sed 's,metadata: {,&finalizers: [example.com/trial]\, ,' | kubectl create -f - > /dev/null; }
    # load NAME CPUS NODE [COMMAND]: a pod that the trial places itself. The invariant knows it by its restartPolicy.
    load() { create "$1" "$2" "nodeName: $3, restartPolicy: Never" "$4"; }
    remove() { kubectl delete pod "$@" > /dev/null; }
    node_of() { kubectl get pod "$1" -o jsonpath='{.spec.nodeName}'; }
    # Runs a jq filter that has the pods of the namespace default as its input, and $nodes with their free CPU.
    ask() {
      kubectl get nodes,pods --all-namespaces -o json | jq -r '
        def milli: if endswith("m") then .[:-1] | tonumber else tonumber * 1000 end;
        def cpu: [.spec.containers[].resources.requests.cpu // "0" | milli] | add;
        def named($name): .[] | select(.metadata.name == $name);
        def fits($pod): .free >= ($pod | cpu) and all(.spec.taints[]?; .effect == "PreferNoSchedule")
          and .metadata.labels + $pod.spec.nodeSelector == .metadata.labels;
        [.items[] | select(.kind == "Pod")] as $pods
        | [.items[] | select(.kind == "Node") | .metadata.name as $name | .free = (.status.allocatable.cpu | milli)
          - ([$pods[] | select(.spec.nodeName == $name and .status.phase != "Succeeded" and .status.phase != "Failed") | cpu] | add // 0)] as $nodes
        | $pods | map(select(.metadata.namespace == "default")) | '"$1"
    }
    # Prints the first line of its input, and fails if there is one.
    none() { awk 'NR == 1 { print } END { exit NR > 0 }'; }
    # What the filters see of a node
    traits() {
      kubectl get nodes -o json | jq -r --arg name "$1" '[.items[] | select(.metadata.name == $name)
        | (.status.conditions[] | select(.type == "Ready") | "Ready=\(.status)"), (select(.spec.unschedulable) | "unschedulable"),
          (.spec.taints[]? | "taint \(.key):\(.effect)"),
          (.metadata.labels | to_entries[] | select(.key | contains("/") | not) | "\(.key)=\(.value)")] | if . == [] then "NotFound" else join(", ") end'
    }
    # POD NODE: the pod's CPU, what the node has free without it, and the pod's status once the kubelet has answered
    room() {
      sleep 3
      ask 'named("'$1'") | (if .spec.nodeName == "'$2'" and .status.phase != "Failed" then cpu else 0 end) as $own
        | "\(cpu)m \((($nodes | named("'$2'").free + $own) // 0))m \(.status.reason // .status.phase)"'
    }
    # POD [NODE]: fails if the pod is on another node, and prints that with the figures of room
    only_on() {
      node=$(node_of $1)
      if [ -z "$node" ] || [ "$node" = "$2" ]; then return 0; fi
      echo $1 $node $(room $1 $node)
      return 1
    }
  invariant:
    - until: |
        ask '.[] | select(.spec.nodeName | not) | . as $pod | $nodes[] | select(fits($pod))
          | "\($pod.metadata.name) \($pod | cpu)m \(.metadata.name) \(.free)m"' | none
      keep: pod cpu node free
      within: 25s
      failure:
        en: Pod <pod> requests <cpu> of CPU, and still has no node. <node> passes its filters and has <free> free.
        es: El pod <pod> pide <cpu> de CPU y sigue sin nodo. <node> pasa sus filtros y tiene <free> libres.
    - until: |
        kubectl get pods -o json | jq -r '.items[] | select(.spec.nodeName and .spec.restartPolicy == "Always" and .status.phase != "Running")
          | "\(.metadata.name) \(.spec.nodeName) \(.status.reason // .status.phase)"' | none
      keep: pod node status
      within: 20s
      failure:
        en: You bound <pod> to <node>, and it does not run there. Its status is <status>.
        es: Asignaste <pod> a <node> y no corre ahí. Su estado es <status>.
# The right node is the fullest wherever a filter is tested, so that a score cannot find it by luck.
steps:
  - { id: welcome }

  - id: bind
    stage:
      title: { en: One pod finds a node, es: Un pod encuentra nodo }
      reference: { requests: 40, seconds: 0.2 }
      hints: [{ say: write }, { say: queue }]
      bashHints: [{ say: here }]
      right:
        - |
          cat > scheduler.sh <<'END'
          kubectl get pods --watch --field-selector spec.nodeName= -o name | while read -r pod; do
            echo "{\"apiVersion\": \"v1\", \"kind\": \"Binding\", \"metadata\": {\"name\": \"${pod#*/}\"}, \"target\": {\"name\": \"node-3\"}}" | kubectl create -f -
          done
          END
      wrong: ["sed -i s/node-1/node-9/ scheduler.sh"]
      trial:
        - run: remove web; create <shop> 100m; echo <shop>
          keep: pod
        - doing: { en: A pod waits, es: Un pod espera }
          start: true
        - &found
          until: node_of <pod> | grep .
          keep: node
          within: 25s
          failure:
            en: Pod <pod> still has no node after 25 s. No Binding has given it one.
            es: El pod <pod> sigue sin nodo después de 25 s. Ningún Binding le ha asignado uno.
        - run: kubectl get node <node> &> /dev/null
          failure:
            en: You bound <pod> to <node>, and the cluster has no node of that name.
            es: Asignaste <pod> a <node>, y el clúster no tiene ningún nodo con ese nombre.
        - doing: { en: Another pod arrives, es: Llega otro pod }
          run: create <blog> 100m; echo <blog>
          keep: pod
        - *found

  - id: filter
    stage:
      title: { en: Not every node will do, es: No vale cualquier nodo }
      reference: { requests: 44, seconds: 0 }
      hints: [{ say: keep }, { say: sync }]
      bashHints: [{ say: skip }]
      # A controller soon gives a taint to a node that is cordoned or not Ready.
      right: ["sed -i '/= true/d; /= false/d' scheduler.sh"]
      wrong: ["sed -i '/\"$taints\"/d' scheduler.sh"]
      trial:
        - doing: { en: Two nodes are closed for repairs, es: Dos nodos cierran por mantenimiento }
          run: |
            remove web
            kubectl cordon <first>
            kubectl taint node <second> repair:NoExecute
            kubectl taint node <third> old:PreferNoSchedule
            load cache 500m <third>
          wait: 2s
        - start: true
          run: lasting <shop> 100m; echo <shop> <third> $(traits <third>)
          keep: pod best offer
        - &taken
          until: node_of <pod> | grep .
          keep: node
          within: 25s
          failure:
            en: Pod <pod> still has no node after 25 s, although <best> (<offer>) can take it.
            es: El pod <pod> sigue sin nodo después de 25 s, aunque <best> (<offer>) puede aceptarlo.
        - &allowed
          run: test <node> = <best> || { traits <node>; false; }
          keep: traits
          failure:
            en: You bound <pod> to <node> (<traits>). Only <best> takes new pods.
            es: Asignaste <pod> a <node> (<traits>). Solo <best> acepta pods nuevos.
        - doing: { en: A node is reserved for a team, es: Se reserva un nodo para un equipo }
          run: |
            kubectl uncordon <first>
            kubectl taint node <third> slow:PreferNoSchedule team=<team>:NoSchedule
            load queue 1 <first>
          wait: 2s
        - run: lasting <blog> 100m; echo <blog> <first> $(traits <first>)
          keep: pod best offer
        - *taken
        - *allowed
        - doing: { en: A node loses power, es: Un nodo se apaga }
          run: |
            kubectl patch pod <blog> -p 'metadata: {finalizers: null}'
            remove <blog>; kubectl taint node <second> repair-; load store 1500m <second>
          fault: { kind: power, host: <first> }
          wait: 62s
        - run: create <mail> 100m; echo <mail> <second> $(traits <second>)
          keep: pod best offer
        - *taken
        - *allowed

  - id: selector
    stage:
      title: { en: The pod may choose, es: El pod puede elegir }
      reference: { requests: 46, seconds: 0.1 }
      hints: [{ say: subset }, { say: wake }]
      bashHints: [{ say: labels }]
      trial:
        - doing: { en: Pods ask for labels, es: Unos pods piden etiquetas }
          run: |
            remove web
            kubectl label node <first> disk=ssd room=<east>
            kubectl label node <second> disk=ssd room=<west>
            kubectl label node <third> disk=slow room=<west>
            kubectl label node cp-1 disk=tape
            load cache 1 <second>
        - start: true
          run: 'create report 100m "nodeSelector: {disk: ssd, room: <west>}"; echo report disk=ssd,room=<west> <second> $(traits <second>)'
          keep: pod selector best offer
        - *taken
        - &selected
          run: test <node> = <best> || { sleep 3; traits <node>; false; }
          keep: traits
          failure:
            en: <pod> has the nodeSelector <selector>. You bound it to <node> (<traits>). Only <best> matches.
            es: <pod> tiene el nodeSelector <selector>. Lo asignaste a <node> (<traits>). Solo <best> coincide.
        - doing: { en: Two of three pods fit nowhere, es: A dos de tres pods no les sirve ningún nodo }
          run: |
            create archive 100m "nodeSelector: {disk: tape}"
            create backup 100m "nodeSelector: {gpu: ''}"
            create search 100m "nodeSelector: {disk: slow}"
            echo search disk=slow <third>
          keep: pod selector best
        - &behind
          until: node_of search | grep . || { echo $(kubectl get pods --field-selector spec.nodeName= -o jsonpath='{.items[*].metadata.name}') | sed 's/ /, /g'; false; }
          keep: node
          within: 25s
          failure:
            en: "Pod search fits on <best>, and still has no node after 25 s. These pods wait: <node>."
            es: "El pod search cabe en <best> y sigue sin nodo después de 25 s. Esperan estos pods: <node>."
        - *selected
        - run: |
            sleep 1
            for asked in "archive disk=tape" "backup gpu="; do
              node=$(node_of ${asked% *})
              if [ -n "$node" ]; then echo $asked $node $(traits $node); exit 1; fi
            done
          keep: pod selector node traits
          failure:
            en: <pod> has the nodeSelector <selector>, and no node that takes pods has that label. You bound it to <node> (<traits>).
            es: <pod> tiene el nodeSelector <selector>, y ningún nodo que acepte pods tiene esa etiqueta. Lo asignaste a <node> (<traits>).
        - doing: { en: A node gets the missing label, es: Un nodo recibe la etiqueta que faltaba }
          run: kubectl label node <first> gpu= > /dev/null; echo backup gpu= <first> $(traits <first>)
          keep: pod selector best offer
        - *taken
        - *selected

  - id: room
    stage:
      title: { en: Room for the pod, es: Sitio para el pod }
      reference: { requests: 48, seconds: 0 }
      hints: [{ say: sum }, { say: freed }]
      bashHints: [{ say: awk }]
      wrong:
        - sed -i 's/complain .*/true/' scheduler.sh
        - sed -i 's/complain .*/&; break/' scheduler.sh
        - sed -i 's/ --all-namespaces//' tools.sh
        - sed -i 's/allocatable/capacity/' tools.sh
      trial:
        # A program that overlooks one of these pods finds room on <first> or <second>, and one that counts an ended pod finds none on <third>.
        # cp-1 is smaller than the workers, and <first> keeps a part of its capacity for the system.
        - doing: { en: The cluster fills up, es: El clúster se llena }
          run: |
            remove web
            kubectl taint node cp-1 node-role.kubernetes.io/control-plane-
            ssh <first> 'echo "systemReserved: {cpu: 500m}" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
            kubectl wait node <first> --for=jsonpath='{.status.allocatable.cpu}'=3500m
            pod guest 1 "nodeName: <first>" | kubectl create -n kube-public -f -
            load leaving 1 <first>
            load pair "700m - 700m" <second>
            pod starting 700m "nodeName: <second>, restartPolicy: Never" | sed s/busybox/busybox:missing/ | kubectl create -f -
            load batch 2 <third>
            load done 500m <third> '"true"'
            load crashed 500m <third> '"false"'
          until: test "$(kubectl get pod leaving batch done crashed -o jsonpath='{.items[*].status.phase}')" = "Running Running Succeeded Failed"
        - run: remove leaving --grace-period=3600 --wait=false
        - doing: { en: A large pod arrives, es: Llega un pod grande }
          start: true
          run: create report 2; echo report <third>
          keep: pod best
        - &placed
          until: |
            node_of <pod> | grep -q . || { ask '"\(named("<pod>") | cpu)m \($nodes | named("<best>").free)m"'; false; }
          keep: cpu free
          within: 25s
          failure:
            en: <pod> requests <cpu> of CPU, and still has no node after 25 s. The pods that have not ended leave <free> free on <best>.
            es: <pod> pide <cpu> de CPU y sigue sin nodo después de 25 s. Los pods que no han terminado dejan <free> libres en <best>.
        - &fitted
          run: only_on <pod> <best>
          keep: pod node cpu free status
          failure: &full
            en: <pod> requests <cpu> of CPU. You bound it to <node>, where the other pods that have not ended leave <free> of its allocatable CPU. Its status is <status>.
            es: <pod> pide <cpu> de CPU. Lo asignaste a <node>, donde los demás pods sin terminar dejan libres <free> de su CPU asignable. Su estado es <status>.
        - doing: { en: No node has room for the next, es: Ningún nodo tiene sitio para el siguiente }
          run: sleep 1; create backup "1 1"
          until: node_of backup | grep -q . || kubectl get events --field-selector involvedObject.name=backup,reason=FailedScheduling -o name | grep -q .
          within: 25s
          failure:
            en: backup fits on no node. After 25 s, it has no Event with the reason FailedScheduling.
            es: backup no cabe en ningún nodo. Después de 25 s, no tiene ningún Event con el motivo FailedScheduling.
        - { run: only_on backup, keep: pod node cpu free status, failure: *full }
        - doing: { en: A pod without requests arrives, es: Llega un pod sin requests }
          run: create search -; echo <second>
          keep: best
        - *behind
        - doing: { en: A pod is deleted, es: Se borra un pod }
          run: remove guest -n kube-public; echo backup <first>
          keep: pod best
        - *placed
        - *fitted
        - doing: { en: A pod ends, es: Un pod termina }
          run: |
            sleep 1
            create upload 2
            kubectl patch pod batch -p '{"spec": {"activeDeadlineSeconds": 1}}' > /dev/null
            kubectl wait pod batch --for=jsonpath='{.status.phase}'=Failed > /dev/null
            echo upload <third>
          keep: pod best
        - *placed
        - *fitted

  - id: score
    stage:
      title: { en: The emptiest node, es: El nodo más vacío }
      reference: { requests: 42, seconds: 0 }
      hints: [{ say: most }, { say: compare }]
      bashHints: [{ say: sort }]
      wrong: ["sed -i 's/sort -n -r/sort -r/' scheduler.sh"]
      trial:
        - doing: { en: Every node has room, es: Todos los nodos tienen sitio }
          run: |
            remove web
            load <shop> 3100m <first>
            load <blog> 100m <second>
            load <mail> 100m <second>
            load <chat> 1 <third>
        - start: true
          run: create report 100m; echo report <second>
          keep: pod best
        - *placed
        - &emptiest
          run: only_on <pod> <best> || { ask '$nodes | "\(named("<best>").free)m"'; false; }
          keep: pod node cpu free status most
          failure:
            en: You bound <pod> to <node>, which had <free> of CPU free. <best> has <most>.
            es: Asignaste <pod> a <node>, que tenía <free> de CPU libres. <best> tiene <most>.
        - run: create search 100m; echo search <second>
          keep: pod best
        - *placed
        - *emptiest
        # The least CPU is now requested on cp-1, but that node is small.
        - doing: { en: The load changes, es: La carga cambia }
          run: load <wiki> 1400m <second>; kubectl taint node cp-1 node-role.kubernetes.io/control-plane-
          wait: 2s
        - run: create backup 100m; echo backup <third>
          keep: pod best
        - *placed
        - *emptiest

  - id: burst
    stage:
      title: { en: Ten at once, es: Diez a la vez }
      reference: { requests: 69, seconds: 4.1 }
      hints: [{ say: assume }, { say: late }]
      bashHints: [{ say: append }]
      trial:
        - run: remove web; load cache 2500m <first>
        - { start: true, wait: 2s }
        - doing: { en: Ten pods arrive in the same second, es: Llegan diez pods en el mismo segundo }
          program: { do: pause }
        - run: for number in $(seq 10); do pod <shop>-$number 900m; done | kubectl create -f -
          program: { do: resume }
          lateWatch: &late { resource: pods, by: 2s }
          until: count=$(kubectl get pods --field-selector spec.nodeName= -o name | wc -l); echo $count; test $count -le 1
          keep: count
          within: 100s
          failure:
            en: Ten pods arrived, and the nodes had room for nine. After 100 s, <count> of them have no node.
            es: Llegaron diez pods y los nodos tenían sitio para nueve. Después de 100 s, <count> siguen sin nodo.
        - run: |
            sleep 2
            ask 'map(select(.spec.nodeName and .metadata.name != "cache")) | group_by(.spec.nodeName)[] | map(.status.reason // empty) as $refused
              | select($refused != []) | "\(length) \(.[0].spec.nodeName) \($refused | length) \($refused[0])"' | none
          keep: count node refused status
          failure:
            en: "Ten pods arrived at once, each with a request of 900m. You bound <count> of them to <node>, and its kubelet refused <refused>: <status>."
            es: "Llegaron a la vez diez pods que piden 900m cada uno. Asignaste <count> a <node> y su kubelet rechazó <refused>: <status>."
        - doing: { en: A pod is replaced by one of the same name, es: Un pod se reemplaza por otro del mismo nombre }
          run: |
            remove --field-selector spec.nodeName=
            ask 'map(select(.metadata.name != "cache"))[0] | "\(.metadata.name) \(.spec.nodeName)"'
          keep: pod best
          program: { do: pause, before: /binding }
        - run: remove <pod>; create <pod> 900m
          caught: true
          within: 25s
          failure:
            en: <pod> was deleted from <best> and created again. <found>
            es: <pod> se borró de <best> y se creó de nuevo. <found>
        - doing: { en: It is deleted just before its Binding, es: Se borra justo antes de su Binding }
          run: remove <pod>; create report 900m; echo report
          keep: pod
          program: { do: resume }
        - *placed
        - *fitted
        - doing: { en: Three pods arrive in an empty cluster, es: Llegan tres pods a un clúster vacío }
          run: remove --all
          wait: 2s
        - program: { do: pause }
        - run: for number in 1 2 3; do pod <blog>-$number 1; done | kubectl create -f -
          program: { do: resume }
          lateWatch: *late
          until: kubectl get pods --field-selector spec.nodeName= -o name | cut -d / -f 2 | none
          keep: pod
          within: 35s
          failure:
            en: All earlier pods were deleted, and three new ones arrived. After 35 s, <pod> has no node.
            es: Se borraron todos los pods anteriores y llegaron tres nuevos. Después de 35 s, <pod> sigue sin nodo.
        - run: |
            nodes=$(kubectl get pods -o jsonpath='{.items[*].spec.nodeName}')
            echo "${nodes// /, }"
            test $(printf '%s\n' $nodes | sort -u | wc -l) = 3
          keep: nodes
          failure:
            en: "Three equal pods arrived at once, and three workers were empty. They did not get one each: <nodes>."
            es: "Llegaron a la vez tres pods iguales y había tres workers vacíos. No recibieron uno cada uno: <nodes>."

  - id: outage
    stage:
      title: { en: The API server restarts, es: El API server se reinicia }
      reference: { requests: 269, seconds: 1.7 }
      hints: [{ say: empty }, { say: retry }]
      bashHints: [{ say: status }]
      right: ["sed -i 's/sleep 1/sleep 10/' scheduler.sh"]
      wrong:
        - sed -i 's/placed.txt || continue/placed.txt/; s/sleep 1/sleep 5/' scheduler.sh
        - sed -i 's/placed.txt || continue/placed.txt/' scheduler.sh; sed -i 's/ --all-namespaces//' tools.sh
      trial:
        - doing: { en: A pod waits for room, es: Un pod espera a que haya sitio }
          run: |
            remove web
            for node in node-1 node-2 node-3; do load on-$node 3 $node; done
            create report 2
        - start: true
        # A program with a cache reads only when it starts, which is 10 s after a kill.
        - doing: { en: "Your program restarts, and a read fails", es: Tu programa se reinicia y falla una lectura }
          failReads: 5
          program: { do: kill }
          wait: 10s
          until: only_on report
          keep: pod node cpu free status
          within: 5s
          failure: *full
        - doing: { en: "Small pods arrive, and reads fail", es: Llegan pods pequeños y fallan lecturas }
          failReads: 10
          run: create search-<round> 10m
          until: node_of search-<round> | grep -q .
          within: 25s
          failure:
            en: search-<round> requests only 10m of CPU, and still has no node after 25 s.
            es: search-<round> solo pide 10m de CPU y sigue sin nodo después de 25 s.
        - &waits { run: only_on report, keep: pod node cpu free status, failure: *full }
        # Once the other pods run, no event comes that could wake a program which does not retry.
        - doing: { en: A write fails while nothing else happens, es: Falla una escritura mientras no pasa nada más }
          until: kubectl get pods --field-selector spec.nodeName!=,status.phase=Pending -o name | none
        - failWrites: 2
          run: sleep 2; create mail-<round> 10m
          until: node_of mail-<round> | grep -q .
          within: 35s
          failure:
            en: mail-<round> requests only 10m of CPU, and still has no node after 35 s. Nothing else has changed in that time.
            es: mail-<round> solo pide 10m de CPU y sigue sin nodo después de 35 s. Nada más cambió en ese tiempo.
        # A webhook without a server makes each Binding fail with status 500.
        - doing: { en: "Bindings fail for a while, and the nodes change", es: "Los Bindings fallan un rato, y los nodos cambian" }
          run: |
            kubectl label node <second> lane=open
            kubectl create -f - <<END
            {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: audit}, webhooks: [{
              name: audit.example.com, admissionReviewVersions: [v1], sideEffects: None, clientConfig: {service: {namespace: default, name: audit}},
              rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [bindings, pods/binding]}]}]}
            END
          program: { do: pause, before: /binding }
          wait: 1s
        - run: 'create chat 10m "nodeSelector: {lane: open}"'
          caught: true
          within: 25s
          failure:
            en: Pod chat arrived, with the nodeSelector lane=open, which <second> matches. <found>
            es: Llegó el pod chat, con el nodeSelector lane=open, que <second> cumple. <found>
        - { program: { do: resume }, wait: 1s }
        - run: kubectl label node <second> lane-; kubectl label node <third> lane=open; sleep 2; kubectl delete validatingwebhookconfiguration audit
          until: node_of chat | grep .
          keep: node
          within: 35s
          failure:
            en: The Bindings of chat failed for 3 s. It fits on <third>, and still has no node 35 s later.
            es: Los Bindings de chat fallaron durante 3 s. Cabe en <third>, y 35 s después sigue sin nodo.
        - run: test <node> = <third>
          failure:
            en: While the Bindings of chat failed, the label lane=open that it needs moved to <third>. You bound it to <node>.
            es: Mientras fallaban los Bindings de chat, la etiqueta lane=open que necesita pasó a <third>. Lo asignaste a <node>.
        - program: { do: pause, before: /binding }
        - run: create upload 100m
          caught: true
          within: 25s
          failure:
            en: Pod upload arrived, with a request of 100m. <found>
            es: Llegó el pod upload, que pide 100m. <found>
        - doing: { en: The API server restarts during a Binding, es: El API server se reinicia durante un Binding }
          run: ssh cp-1 'systemctl stop kubelet; pkill -9 kube-apiserver'
          program: { do: resume }
          wait: 1s
        # The pod is deleted before the program can list or watch again.
        - program: { do: pause }
        # A watch can resume from the revision at which the API server starts. The write to etcd rules that out, so the program must list again.
        - run: ssh cp-1 'etcdctl put /trial restart; systemctl start kubelet'
          until: kubectl get --raw /readyz > /dev/null
          within: 90s
        - *waits
        - doing: { en: A node has room again, es: Un nodo vuelve a tener sitio }
          run: remove on-<first>
          # The kubelet has lost its watch too, and must learn of the room first.
          until: test -z "$(ssh <first> crictl ps --quiet --label io.kubernetes.pod.name=on-<first>)"
          within: 90s
        - program: { do: resume }
          until: |
            ask '.[] | select(.spec.nodeName | not) | "\(.metadata.name) \(cpu)m \($nodes | named("<first>").free)m"' | none
          keep: pod cpu free
          within: 45s
          failure:
            en: The API server restarted during the Binding of upload. Then a pod was deleted from <first>, which has <free> of CPU free. 45 s later, <pod> (<cpu>) has no node.
            es: El API server se reinició durante el Binding de upload. Luego se borró un pod de <first>, que tiene <free> de CPU libres. 45 s después, <pod> (<cpu>) sigue sin nodo.
        - { run: only_on report <first>, keep: pod node cpu free status, failure: *full }
        - doing: { en: A node gets a label, es: Un nodo recibe una etiqueta }
          run: |
            kubectl label node <second> disk=ssd > /dev/null
            create backup 100m "nodeSelector: {disk: ssd}"
            echo backup <second> $(traits <second>)
          keep: pod best offer
        - *taken

  - { id: real, picture: [close-up/scheduler] }
