id: my-kubelet
track: projects
level: 3
mode: learn
minutes: 60
concepts: [kubelet, Lease, CRI, crictl, Pod]
world:
  cluster: |
    workers: 2
  manifests: [client.yaml, read-status.yaml]
  breaks:
    - { at: 0s, run: ssh node-1 systemctl disable --now kubelet }
    - at: 55s
      run: |
        kubectl run web --image=nginx --port=80 --expose --overrides='{"spec": {"nodeName": "node-1", "tolerations": [{"operator": "Exists"}]}}'
picture: [close-up/kubelet, node/node-1]
project:
  programs: [{ file: kubelet.sh, replaces: kubelet, hosts: [node-1] }]
  functions: |
    # pod NAME CONTAINER [MORE OF ITS SPEC]
    pod() {
      echo "{apiVersion: v1, kind: Pod, metadata: {name: $1, labels: {app: $1}}, spec: {nodeName: node-1,
        containers: [{name: main, $2}], $3}}" | sed '1s/^/---\n/' | kubectl create -f - > /dev/null
    }
    # A pod that answers with its name, and its Service.
    server() {
      pod "$1" "image: 'ghcr.io/stefanprodan/podinfo:6.14.1', env: [{name: PODINFO_UI_MESSAGE, value: I am $1}]"
      kubectl expose pod "$1" --port=80 --target-port=9898 > /dev/null
    }
    # ignores_sigterm NAME GRACE
    ignores_sigterm() { pod "$1" "image: busybox, command: [sh, -c, 'trap true TERM; while true; do sleep 1; done']" "terminationGracePeriodSeconds: $2"; }
    sandboxes() { ssh -n node-1 "crictl pods -q --name '^$1\$'"; }
    running() { for sandbox in $(sandboxes "$1"); do ssh -n node-1 crictl ps -q --pod "$sandbox"; done; }
    address() { ssh -n node-1 "crictl inspectp --state ready --latest --name '^$1\$'" 2> /dev/null | jq -r .status.network.ip | grep .; }
    answers() { kubectl exec client -- curl -s -m 1 "$2" 2> /dev/null | grep -q "I am $1"; }
    serves() { ip=$(address "$1") && answers "$1" "$ip:9898"; }
    crash() { for container in $(running "$1"); do ssh -n node-1 crictl stop "$container" > /dev/null; done; }
    # Leaves a server as a kubelet does that dies between crictl create and crictl start.
    half_restart() {
      crash "$1"
      field "$1" '{metadata: (.metadata | {name, namespace, uid})}' | ssh node-1 'cat > /tmp/half-pod.json'
      field "$1" '.spec.containers[0] | {metadata: {name, attempt: 1}, image: {image}, envs: [.env[] | {key: .name, value}]}' | ssh node-1 'cat > /tmp/half.json'
      ssh -n node-1 crictl create $(sandboxes "$1") /tmp/half.json /tmp/half-pod.json
    }
    field() { kubectl get pod "$1" -o json | jq -r "$2"; }
    is_ready() { kubectl get "$1" -o json | jq -e 'any(.status.conditions[]?; .type == "Ready" and .status == "True")' > /dev/null; }
    is_unready() { ! is_ready "$1"; }
    is_gone() { test -z "$(kubectl get pod "$1" --ignore-not-found -o name)"; }
    # throughout SECONDS COMMAND…
    throughout() { for second in $(seq "$1"); do "${@:2}" || return 1; sleep 1; done; }
    # Prints the condition Ready of node-1 and the age of its Lease in seconds. Fails unless both are good.
    alive() {
      ready=$(kubectl get node node-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')
      renewed=$(kubectl get lease node-1 -n kube-node-lease -o jsonpath='{.spec.renewTime}')
      age=$(($(date +%s) - $(date -d "$renewed" +%s)))
      echo "${ready:--} $age"
      test "$ready" = True && test $age -lt 50
    }
    stays_alive() { throughout "$1" is_ready node/node-1 || { alive; return 1; }; alive; }
    # Prints a pod's name, and the numbers of its sandboxes and its running containers.
    counts() { echo "$1" $(sandboxes "$1" | wc -l) $(running "$1" | wc -l); }
    all_serve() { for name in "$@"; do serves "$name" || { counts "$name"; return 1; }; done; }
    # Prints the condition Ready and the address in a pod's status, and the address of its sandbox.
    reported() {
      field "$1" '.status | ((.conditions[]? | select(.type == "Ready") | .status) // "-"), (.podIP // "-")'
      address "$1" || echo -
    }
    # Prints the running containers of a pod, with ids as short as crictl shows them.
    ids() { echo "[$(running "$1" | cut -c 1-13 | xargs)]"; }
    # still_runs POD IDS
    still_runs() { now=$(ids "$1"); echo "$now"; test "$now" = "$2"; }
  invariant:
    - doing: { en: The API is compared with the runtime, es: Se compara la API con el runtime }
      until: alive
      keep: ready age
      within: 45s
      failure: &silent
        en: node-1 must stay Ready, with a Lease younger than 50 s. It has Ready=<ready>, and its Lease was renewed <age> s ago.
        es: node-1 debe seguir listo, con un Lease de menos de 50 s. Tiene Ready=<ready>, y su Lease se renovó hace <age> s.
    - until: |
        for name in $(kubectl get pods --field-selector spec.nodeName=node-1 -o jsonpath='{.items[*].metadata.name}'); do
          set -- $(counts $name) $(reported $name)
          if [[ $2 -gt 1 || $3 -gt 1 || ( $4 = True && ( $3 = 0 || $5 != "$6" ) ) ]]; then echo "$@"; exit 1; fi
        done
      keep: name sandboxes containers ready reported actual
      within: 30s
      failure:
        en: "A pod may run only once, and its status must be true. <name> has Ready=<ready> and podIP=<reported>. On node-1, sandboxes: <sandboxes>, running containers: <containers>, address: <actual>."
        es: "Un pod solo puede correr una vez, y su status debe ser cierto. <name> tiene Ready=<ready> y podIP=<reported>. En node-1, sandboxes: <sandboxes>, contenedores que corren: <containers>, dirección: <actual>."
    - run: running 'kube-proxy.*' | grep -q .
      failure:
        en: kube-proxy, a pod in kube-system, ran on node-1 before your kubelet started. Now it has no running container.
        es: kube-proxy, un pod de kube-system, corría en node-1 antes de que arrancara tu kubelet. Ahora no corre ningún contenedor suyo.
steps:
  - { id: welcome }

  - id: heartbeat
    stage:
      title: { en: The heartbeat, es: El latido }
      hints: [{ say: loop }]
      trial:
        - &clean { run: "kubectl delete pod,service web --grace-period=0 --force" }
        - &ready
          doing: { en: node-1 comes back, es: node-1 vuelve }
          start: true
          until: alive
          keep: ready age
          within: 30s
          failure:
            en: After 30 s, node-1 has Ready=<ready>, and its Lease was renewed <age> s ago. It needs Ready=True and a Lease younger than 50 s.
            es: Tras 30 s, node-1 tiene Ready=<ready>, y su Lease se renovó hace <age> s. Necesita Ready=True y un Lease de menos de 50 s.
        - doing: { en: A minute passes, es: Pasa un minuto }
          run: stays_alive 60
          keep: ready age
          within: 90s
          failure: *silent
        - doing: { en: Your kubelet hangs for a minute, es: Tu kubelet se cuelga un minuto }
          program: { do: pause }
          wait: 60s
        - program: { do: resume }
          until: alive
          keep: ready age
          within: 45s
          failure:
            en: Your kubelet hung for a minute, and has run again for 45 s. node-1 has Ready=<ready>, and its Lease was renewed <age> s ago.
            es: Tu kubelet se colgó un minuto y lleva 45 s corriendo de nuevo. node-1 tiene Ready=<ready>, y su Lease se renovó hace <age> s.

  - id: start
    stage:
      title: { en: A pod starts, es: Un pod arranca }
      hints: [{ say: function }, { say: list }, { say: once }]
      trial:
        - *clean
        - *ready
        - &arrives
          doing: { en: A pod is bound to node-1, es: Se asigna un pod a node-1 }
          run: server <shop>
          until: sandboxes <shop> | grep -q .
          within: 45s
          failure:
            en: <shop> is bound to node-1, but crictl pods on that node shows no sandbox for it.
            es: <shop> está asignado a node-1, pero crictl pods no muestra ningún sandbox suyo en ese nodo.
        - &serves
          until: all_serve <shop>
          keep: name sandboxes containers
          within: 45s
          failure: &down
            en: "After 45 s, the pod <name> does not answer with its own greeting. Its sandboxes on node-1: <sandboxes>. Its running containers: <containers>."
            es: "Tras 45 s, el pod <name> no responde con su propio saludo. Sus sandboxes en node-1: <sandboxes>. Sus contenedores que corren: <containers>."
        - doing: { en: Two more arrive, es: Llegan dos más }
          run: server <blog>; server <mail>
          until: all_serve <blog> <mail>
          keep: name sandboxes containers
          within: 45s
          failure: *down
        - run: ids <shop>
          keep: container
          wait: 12s
        - &undisturbed
          run: still_runs <shop> '<container>'
          keep: now
          failure: &disturbed
            en: <shop> was running well, but its running containers changed from <container> to <now>.
            es: <shop> funcionaba bien, pero sus contenedores en ejecución pasaron de <container> a <now>.
        - run: count=$(ssh -n node-1 crictl ps -a -q --pod $(sandboxes <shop> | head -n 1) | wc -l); echo $count; test $count = 1
          keep: count
          failure:
            en: <shop> needs one container, but crictl ps -a on node-1 shows <count> in its sandbox.
            es: <shop> necesita un contenedor, pero crictl ps -a en node-1 muestra <count> en su sandbox.

  - id: status
    stage:
      title: { en: A Service finds the pod, es: Un Service encuentra el pod }
      hints: [{ say: runs }, { say: patch }]
      wrong: ["sed -i 's/ready=false/ready=true/' kubelet.sh"]
      trial:
        - *clean
        - *ready
        - *arrives
        - *serves
        - &found
          doing: { en: A client calls its Service, es: Un cliente llama a su Service }
          until: reported <shop>; answers <shop> <shop>
          keep: ready reported actual
          within: 30s
          failure:
            en: <shop> answered at <actual>, but the client gets no answer from its Service. The pod's status has Ready=<ready> and podIP=<reported>.
            es: <shop> respondió en <actual>, pero el cliente no recibe respuesta de su Service. El status del pod tiene Ready=<ready> y podIP=<reported>.
        - doing: { en: A pod names an image that does not exist, es: Un pod pide una imagen que no existe }
          run: |
            pod <blog> 'image: nginx:0.0.404'
            throughout 20 is_unready pod/<blog>
          within: 40s
          failure:
            en: The image of <blog> does not exist, but the pod's status says Ready=True.
            es: La imagen de <blog> no existe, pero el status del pod dice Ready=True.
        # In a list of pods, this name follows that of the pod that cannot start.
        - doing: { en: Another pod arrives, es: Llega otro pod }
          run: server <blog>-2
          until: all_serve <blog>-2
          keep: name sandboxes containers
          within: 45s
          failure: *down
        # The invariant then accepts a new container, or a status that is not Ready.
        - doing: { en: A container is killed, es: Matan un contenedor }
          run: crash <shop>

  - id: restart
    stage:
      title: { en: A container dies, es: Muere un contenedor }
      hints: [{ say: split }, { say: attempt }]
      trial:
        - *clean
        - *ready
        - *arrives
        - *serves
        - *found
        - run: address <shop>
          keep: ip
        - &crashes
          doing: { en: Its container is killed, es: Matan su contenedor }
          run: crash <shop>
          until: all_serve <shop>
          keep: name sandboxes containers
          within: 45s
          failure:
            en: "The container of <shop> was killed 45 s ago, and the pod does not answer. Its sandboxes on node-1: <sandboxes>. Its running containers: <containers>."
            es: "Mataron el contenedor de <shop> hace 45 s y el pod no responde. Sus sandboxes en node-1: <sandboxes>. Sus contenedores que corren: <containers>."
        - *crashes
        - run: now=$(address <shop> || echo -); echo $now; test $now = <ip>
          keep: now
          failure:
            en: <shop> runs again, but its address changed from <ip> to <now>.
            es: <shop> corre de nuevo, pero su dirección pasó de <ip> a <now>.
        - *found
        - until: field <shop> '.status.containerStatuses[0].restartCount // 0' | { read -r count; echo $count; test $count = 2; }
          keep: count
          within: 30s
          failure:
            en: The container of <shop> was killed twice, but kubectl get pods shows <count> RESTARTS.
            es: Mataron dos veces el contenedor de <shop>, pero kubectl get pods muestra <count> RESTARTS.
        - run: ids <shop>
          keep: container
          wait: 12s
        - *undisturbed

  - id: stop
    stage:
      title: { en: A pod ends, es: Un pod termina }
      hints: [{ say: order }, { say: background }]
      wrong:
        - sed -i 's/-t "$grace"//' kubelet.sh
        - sed -i 's/if . -n "$sandbox" .;/if true;/' kubelet.sh
      trial:
        - *clean
        - *ready
        - doing: { en: Two pods start, es: Arrancan dos pods }
          run: |
            client=$(field client .status.podIP)
            pod <shop> "image: busybox, command: [sh, -c, 'bye() { sleep 3; wget -q $client/saved-<shop>; exit; }; trap bye TERM; while true; do sleep 1; done']"
            ignores_sigterm <blog> 70
          until: is_ready pod/<shop> && is_ready pod/<blog>
          within: 60s
          failure:
            en: <shop> and <blog> are bound to node-1, and are not both Ready after a minute.
            es: <shop> y <blog> están asignados a node-1, y después de un minuto no están listos los dos.
        - run: ids <blog>
          keep: container
        - doing: { en: One is deleted, es: Se borra uno }
          run: kubectl delete pod <shop> --wait=false
          until: is_gone <shop>
          within: 50s
          failure:
            en: <shop> was deleted, and has been Terminating for 50 s.
            es: Se borró <shop> y lleva 50 s en Terminating.
        - until: test -z "$(sandboxes <shop>)"
          within: 20s
          failure:
            en: <shop> is gone from the API, but its sandbox is still on node-1; see crictl pods.
            es: <shop> ya no está en la API, pero su sandbox sigue en node-1; mira crictl pods.
        - run: kubectl logs client | grep -q saved-<shop>
          failure:
            en: <shop> needs 3 s after SIGTERM to save its work, and had a grace period of 30 s. It is gone, and has saved nothing.
            es: <shop> necesita 3 s después de SIGTERM para guardar su trabajo, y tenía un periodo de gracia de 30 s. Ya no está, y no guardó nada.
        - doing: { en: A pod is deleted before it starts, es: Se borra un pod antes de que arranque }
          program: { do: pause }
        - run: server <mail>; kubectl delete pod <mail> --wait=false
          program: { do: resume }
          until: is_gone <mail>
          within: 50s
          failure:
            en: <mail> was deleted before it had a sandbox, and has been Terminating for 50 s.
            es: Se borró <mail> antes de que tuviera sandbox, y lleva 50 s en Terminating.
        - run: still_runs <blog> '<container>'
          keep: now
          failure:
            en: Only <shop> and <mail> were deleted, but the running containers of <blog> changed from <container> to <now>.
            es: Solo se borraron <shop> y <mail>, pero los contenedores en ejecución de <blog> pasaron de <container> a <now>.
        - doing: { en: The other ignores SIGTERM, es: El otro ignora SIGTERM }
          run: kubectl delete pod <blog> --wait=false > /dev/null; stays_alive 62
          keep: ready age
          within: 90s
          failure:
            en: <blog> ignores SIGTERM. During its grace period of 70 s, node-1 has Ready=<ready>, and its Lease was renewed <age> s ago.
            es: <blog> ignora SIGTERM. Durante su periodo de gracia de 70 s, node-1 tiene Ready=<ready>, y su Lease se renovó hace <age> s.
        - run: running <blog> | grep -q .
          failure:
            en: <blog> ignores SIGTERM and has a grace period of 70 s, but its container ended earlier.
            es: <blog> ignora SIGTERM y tiene un periodo de gracia de 70 s, pero su contenedor terminó antes.
        - run: "! is_gone <blog> || exit 1"
          failure:
            en: <blog> is gone from the API, but its container still runs on node-1.
            es: <blog> ya no está en la API, pero su contenedor sigue corriendo en node-1.
        - until: counts <blog>; is_gone <blog> && test -z "$(sandboxes <blog>)"
          keep: name sandboxes containers
          within: 40s
          failure:
            en: "The grace period of <blog> is over, but the pod or its sandbox is still there. Its sandboxes on node-1: <sandboxes>. Its running containers: <containers>."
            es: "El periodo de gracia de <blog> terminó, pero el pod o su sandbox siguen ahí. Sus sandboxes en node-1: <sandboxes>. Sus contenedores que corren: <containers>."

  - id: adopt
    stage:
      title: { en: Your kubelet restarts, es: Tu kubelet se reinicia }
      hints: [{ say: compare }, { say: ask }, { say: strays }, { say: errors }]
      wrong:
        - sed -i 's/pods.txt || continue/pods.txt/' kubelet.sh
        - sed -i 's/sandboxes.txt || continue/sandboxes.txt/' kubelet.sh
        - sed -i '/write_configs/s/ || return//' kubelet.sh
      trial:
        - *clean
        - *ready
        - *arrives
        - *serves
        - run: server <blog>; server <mail>; server <wiki>; server <news>
          until: all_serve <blog> <mail> <wiki> <news>
          keep: name sandboxes containers
          within: 45s
          failure: *down
        - run: ids <shop>; sandboxes <wiki>
          keep: container old
        - doing: { en: Your kubelet is killed, es: Matan tu kubelet }
          program: { do: kill }
          wait: 1s
        - run: |
            crash <blog>
            half_restart <news>
            kubectl delete pod,service <mail> <wiki> --grace-period=0 --force 2> /dev/null
            server <wiki>
          until: all_serve <blog>
          keep: name sandboxes containers
          within: 60s
          failure:
            en: "While your kubelet was away, the container of <blog> died. A minute later, the pod does not answer. Its sandboxes on node-1: <sandboxes>. Its running containers: <containers>."
            es: "Mientras tu kubelet no estaba, murió el contenedor de <blog>. Un minuto después, el pod no responde. Sus sandboxes en node-1: <sandboxes>. Sus contenedores que corren: <containers>."
        - until: all_serve <news>
          keep: name sandboxes containers
          within: 45s
          failure:
            en: "When your kubelet came back, <news> had a container that was created but not started. The pod still does not answer. Its running containers: <containers>."
            es: "Cuando tu kubelet volvió, <news> tenía un contenedor creado pero sin arrancar. El pod sigue sin responder. Sus contenedores que corren: <containers>."
        - until: test -z "$(sandboxes <mail>)"
          within: 45s
          failure:
            en: <mail> was deleted by force while your kubelet was away, and its sandbox is still on node-1.
            es: Se borró <mail> a la fuerza mientras tu kubelet no estaba, y su sandbox sigue en node-1.
        - until: test -z "$(sandboxes <wiki> | grep <old>)"
          within: 45s
          failure:
            en: <wiki> was replaced by a new pod of the same name while your kubelet was away. The old pod's sandbox is still on node-1.
            es: Un pod nuevo con el mismo nombre reemplazó a <wiki> mientras tu kubelet no estaba. El sandbox del pod anterior sigue en node-1.
        - until: all_serve <wiki>
          keep: name sandboxes containers
          within: 45s
          failure: *down
        - *undisturbed
        - doing: { en: A sandbox dies, es: Muere un sandbox }
          run: kubectl delete pod <wiki> <news> --grace-period=0 --force; ssh -n node-1 crictl stopp $(sandboxes <blog>)
          until: reported <blog>; serves <blog> && answers <blog> <blog>
          keep: ready reported actual
          within: 60s
          failure:
            en: "The sandbox of <blog> was stopped a minute ago, and its Service does not answer. The pod has Ready=<ready> and podIP=<reported>. Its address in the runtime: <actual>."
            es: "El sandbox de <blog> se detuvo hace un minuto y su Service no responde. El pod tiene Ready=<ready> y podIP=<reported>. Su dirección en el runtime: <actual>."
        - doing: { en: The runtime cannot create sandboxes, es: El runtime no puede crear sandboxes }
          run: |
            ssh node-1 mv /etc/cni/net.d /root/
            ignores_sigterm <mail> 35
            throughout 14 is_unready pod/<mail>
          failure:
            en: node-1 has lost its network configuration, so the new pod <mail> can get no sandbox. Its status says Ready=True.
            es: node-1 perdió su configuración de red, así que el pod nuevo <mail> no puede tener sandbox. Su status dice Ready=True.
        - run: ssh node-1 mv /root/net.d /etc/cni/; kubectl delete pod <blog> --grace-period=0 --force
          until: running <mail> | grep -q .
          within: 45s
          failure:
            en: <mail> arrived while the runtime could create no sandbox. That ended 45 s ago, and the pod has no running container.
            es: <mail> llegó cuando el runtime no podía crear sandboxes. Eso terminó hace 45 s y no corre ningún contenedor del pod.
        - doing: { en: The runtime is away, es: El runtime no está }
          run: kubectl delete pod <mail> --wait=false; sleep 12; ssh node-1 systemctl stop containerd
          wait: 15s
        - run: "! is_gone <mail> || exit 1"
          failure:
            en: containerd was stopped during the grace period of <mail>, which leaves its container running. containerd is not back yet, but the pod is gone from the API.
            es: Se detuvo containerd durante el periodo de gracia de <mail>, lo que deja su contenedor corriendo. containerd aún no ha vuelto, pero el pod ya no está en la API.
        - run: ssh node-1 systemctl start containerd
          until: is_gone <mail>
          within: 70s
          failure:
            en: containerd was stopped during the grace period of <mail>. It has been back for 70 s, and the pod is still Terminating.
            es: Se detuvo containerd durante el periodo de gracia de <mail>. Volvió hace 70 s y el pod sigue en Terminating.
        - doing: { en: Each read fails once, es: Cada lectura falla una vez }
          failReads: 8
          run: kubectl annotate pod <shop> round=<round> --overwrite
          until: still_runs <shop> '<container>'
          keep: now
          within: 15s
          failure: *disturbed
        - doing: { en: The API server is away, es: El API server no está }
          run: |
            ssh cp-1 'mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/; pkill -9 kube-apiserver'
            sleep 25
            still_runs <shop> '<container>'
          keep: now
          failure:
            en: The API server was away for 25 s, and the running containers of <shop> changed from <container> to <now>.
            es: El API server no estuvo durante 25 s, y los contenedores en ejecución de <shop> pasaron de <container> a <now>.
        - run: ssh cp-1 mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/
          until: kubectl get node node-1
          within: 90s
        - until: alive && test $age -lt 25
          keep: ready age
          within: 45s
          failure:
            en: The API server has been back for 45 s. node-1 has Ready=<ready>, and its Lease was renewed <age> s ago.
            es: El API server volvió hace 45 s. node-1 tiene Ready=<ready>, y su Lease se renovó hace <age> s.
        # A kubelet that goes on after a failed read would use the files of this other pod's restart.
        - { run: server <chat>, until: all_serve <chat>, keep: name sandboxes containers, within: 45s, failure: *down }
        - { run: crash <chat>, until: all_serve <chat>, keep: name sandboxes containers, within: 45s, failure: *down }
        - doing: { en: A container dies together with the API server, es: Un contenedor muere a la vez que el API server }
          program: { do: pause, before: Container }
          caught: true
        - run: crash <shop>; ssh cp-1 'mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/; pkill -9 kube-apiserver'
          program: { do: resume }
          wait: 3s
        - run: ssh cp-1 mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/
          until: kubectl get node node-1
          within: 90s
        - until: all_serve <shop>
          keep: name sandboxes containers
          within: 60s
          failure:
            en: "The container of <shop> died while the API server was away. A minute after its return, the pod does not give its own answer. Its running containers: <containers>."
            es: "El contenedor de <shop> murió mientras faltaba el API server. Un minuto después de su vuelta, el pod no da su propia respuesta. Sus contenedores en marcha: <containers>."

  - { id: real, picture: [close-up/kubelet] }
