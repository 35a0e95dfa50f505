id: my-proxy
track: projects
level: 2
mode: learn
minutes: 45
concepts: [kube-proxy, Service, EndpointSlice, iptables, NodePort]
world:
  cluster: |
    workers: 2
  manifests: [client.yaml]
  breaks:
    # kube-proxy leaves node-1, and root there gets its rights.
    - at: 0s
      run: |
        kubectl -n kube-system patch daemonset kube-proxy -p '{"spec": {"updateStrategy": {"type": "OnDelete"}, "template": {"spec": {"affinity":
          {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [{"matchExpressions":
            [{"key": "kubernetes.io/hostname", "operator": "NotIn", "values": ["node-1"]}]}]}}}}}}}'
        kubectl config view --raw --minify -o json |
          jq --arg token "$(kubectl -n kube-system create token kube-proxy --duration=8760h)" '.users[0].user = {token: $token}' |
          ssh node-1 'mkdir -p /root/.kube; cat > /root/.kube/config'
    - at: 0s
      run: |
        kubectl create deployment web --image=traefik/whoami --replicas=2
        kubectl expose deployment web --port=80
    - { at: 10s, run: "ssh node-1 'iptables-save | grep -v KUBE- | iptables-restore' # the rules of kube-proxy" }
picture: [close-up/packet, pod/client, node/node-1]
project:
  programs: [{ file: proxy.sh, replaces: kube-proxy, hosts: [node-1] }]
  draw:
    port: ["81", "8000", "8080", "9000"]
    nodeport: ["30080", "30443", "31234", "32100"]
  functions: |
    # Removes the demo, and gives node-1 two rules that belong to another program.
    prepare() {
      kubectl delete deployment,service web > /dev/null
      ssh node-1 'for table in nat filter; do iptables -t $table -A OUTPUT -d 192.0.2.1 -j ACCEPT; done'
    }
    rules() { ssh node-1 iptables-save | sed -n '/^-A/p'; }
    duplicates() { rules | awk 'seen[$0]++ { count++ } END { print count + 0 }'; }
    address_of() { kubectl get service "$1" -o jsonpath='{.spec.clusterIP}:{.spec.ports[0].port}'; }
    # Creates a Deployment and its Service, and prints the Service's address:  app NAME REPLICAS [MORE OF ITS PODS' SPEC]
    app() {
      echo "{apiVersion: apps/v1, kind: Deployment, metadata: {name: $1}, spec: {replicas: $2, selector: {matchLabels: {app: $1}},
        template: {metadata: {labels: {app: $1}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: web, image: traefik/whoami}], $3}}}}" |
        sed '1s/^/---\n/' | kubectl create -f - > /dev/null
      kubectl expose deployment "$1" --port=<port> --target-port=80 > /dev/null
      kubectl rollout status deployment "$1" > /dev/null
      address_of "$1"
    }
    # Gives the pods of an app a second Service, and prints its address:  twin APP NAME
    twin() { kubectl expose deployment "$1" --name="$2" --port=80 > /dev/null; address_of "$2"; }
    # The client sends requests. Prints the name of the pod for each one that is answered:  ask ADDRESS COUNT
    ask() {
      kubectl exec client -- sh -c "for n in \$(seq $2); do curl -s -m 0.2 $1; done; true" | sed -n 's/^Hostname: //p'
    }
    # On a failure, curl's own error is the last line of stderr.
    answers() { kubectl exec client -- curl -sS -m 0.2 "$1" | grep -q ^Hostname; }
    refuses() { status=0; kubectl exec client -- curl -sS -m 3 "$1" > /dev/null || status=$?; test $status = 7; }
    # Adds the pod APP-new to a Service. It is not Ready until set_warm APP True:  cold_pod APP
    cold_pod() {
      kubectl run "$1-new" --image=traefik/whoami --labels=app="$1" --overrides='{"spec": {"readinessGates": [{"conditionType": "example.com/warm"}]}}' > /dev/null
      kubectl wait pod "$1-new" --for=condition=ContainersReady > /dev/null
    }
    set_warm() { kubectl patch pod "$1-new" --subresource=status -p '{"status": {"conditions": [{"type": "example.com/warm", "status": "'"$2"'"}]}}'; }
  invariant:
    - doing: { en: The rules of node-1 are checked, es: Se comprueban las reglas de node-1 }
      until: answers <shop>:<port>
      within: 25s
      failure:
        en: The client gets no answer when it calls <shop>:<port> by name. It looks names up at the Service kube-dns, over UDP. <found>
        es: El cliente no recibe respuesta al llamar a <shop>:<port> por su nombre. Resuelve los nombres en el Service kube-dns, por UDP. <found>
    - until: ssh node-1 curl -sS -m 0.2 <address>
      within: 10s
      failure:
        en: The pod client reaches <shop>, but node-1 itself gets no answer from <address>. <found>
        es: El pod client llega a <shop>, pero el propio node-1 no recibe respuesta de <address>. <found>
    - run: count=$(rules | grep -cF 192.0.2.1 || true); echo $count; test $count -ge 2
      keep: count
      failure:
        en: "Another program had 2 rules for 192.0.2.1 on node-1, one in the table nat and one in filter. Rules left: <count>."
        es: "Otro programa tenía 2 reglas para 192.0.2.1 en node-1, una en la tabla nat y otra en filter. Reglas que quedan: <count>."
    - until: |
        before=$(duplicates)
        test $before != 0 || exit 0
        sleep 12
        after=$(duplicates)
        echo $before $after
        test $after -le $before
      keep: before after
      within: 20s
      failure:
        en: No Service changed for 12 s, but the duplicate rules on node-1 grew from <before> to <after>. See ssh node-1 iptables-save.
        es: Ningún Service cambió en 12 s, pero las reglas duplicadas de node-1 pasaron de <before> a <after>. Mira ssh node-1 iptables-save.
steps:
  - { id: welcome }

  - id: dnat
    stage:
      title: { en: An address that nobody has, es: Una dirección que nadie tiene }
      hints: [{ say: rule }, { say: listing }]
      wrong: ["sed -i 's/\"$protocol\"/tcp/' proxy.sh"]
      trial:
        - run: prepare
        - &appears
          doing: { en: A Service appears, es: Aparece un Service }
          start: true
          run: app <shop> 1
          keep: address
        - &reaches
          until: answers <address>
          within: 25s
          failure:
            en: The Service <shop> has a Ready pod, but after 25 s the client gets no answer from <address>. See ssh node-1 iptables-save.
            es: El Service <shop> tiene un pod listo, pero tras 25 s el cliente no recibe respuesta de <address>. Mira ssh node-1 iptables-save.
        - doing: { en: Its pod is replaced, es: Se reemplaza su pod }
          run: kubectl delete pod -l app=<shop>
          until: answers <address>
          within: 25s
          failure:
            en: The pod of <shop> was replaced, and 25 s later the client gets no answer from <address>. See ssh node-1 iptables-save.
            es: Se reemplazó el pod de <shop>, y 25 s después el cliente no recibe respuesta de <address>. Mira ssh node-1 iptables-save.
        - doing: { en: A second Service has the same port, es: Otro Service tiene el mismo puerto }
          run: app <blog> 1
          keep: other
        - until: |
            first=$(ask <address> 1); second=$(ask <other> 1)
            echo "[$first] [$second]"
            [[ $first = <shop>-* && $second = <blog>-* ]]
          keep: first second
          within: 25s
          failure:
            en: "Each Service must lead to its own pod. Pods that answered: <first> for <shop> at <address>, and <second> for <blog> at <other>."
            es: "Cada Service debe llevar a su propio pod. Pods que respondieron: <first> por <shop> en <address>, y <second> por <blog> en <other>."
        - run: closed=$(echo <address> | sed 's/:.*/:7/'); echo $closed; test -z "$(ask $closed 2)"
          keep: closed
          failure:
            en: The Service <shop> has only the port <port>, but a pod answers the client at <closed> too.
            es: El Service <shop> solo tiene el puerto <port>, pero un pod también responde al cliente en <closed>.
        - doing: { en: That Service is deleted, es: Se borra ese Service }
          run: kubectl delete service <blog>
          until: test -z "$(ask <other> 3)"
          within: 25s
          failure:
            en: The Service <blog> was deleted 25 s ago, but a pod still answers the client at <other>.
            es: El Service <blog> se borró hace 25 s, pero un pod todavía responde al cliente en <other>.

  - id: shares
    stage:
      title: { en: Equal shares, es: A partes iguales }
      hints: [{ say: chance }, { say: countdown }]
      right: ["sed -i 's/--mode random --probability \"$(one_in \"$left\")\"/--mode nth --every \"$left\" --packet 0/' proxy.sh"]
      wrong: ["sed -i 's/$(one_in \"$left\")/$([ $left = 1 ] \\&\\& echo 1 || echo 0.5)/' proxy.sh"]
      trial:
        - doing: { en: Four pods get 200 requests, es: Cuatro pods reciben 200 peticiones }
          run: prepare; app <shop> 4
          keep: address
        - start: true
        - *reaches
        - run: |
            sleep 1
            ask <address> 200 > /tmp/answers
            counts=$(for pod in $(kubectl get pods -l app=<shop> -o name); do grep -c "${pod#*/}" /tmp/answers || true; done | sort -n -r)
            echo $((200 - $(wc -l < /tmp/answers))) $counts
          within: 120s
          keep: lost most second third least
        - run: test <lost> -le 30
          failure:
            en: <lost> of 200 requests to <address> got no answer.
            es: <lost> de 200 peticiones a <address> no tuvieron respuesta.
        - run: test <most> -le 72 && test <least> -ge 27
          failure:
            en: The four pods of <shop> answered <most>, <second>, <third> and <least> of 200 requests. Each should get about 50.
            es: Los cuatro pods de <shop> respondieron <most>, <second>, <third> y <least> de 200 peticiones. A cada uno le tocan unas 50.

  - id: ready
    stage:
      title: { en: Only pods that are Ready, es: Solo los pods que están listos }
      hints: [{ say: filter }, { say: column }]
      trial:
        - run: prepare
        - *appears
        - *reaches
        # Once a later Service works, the proxy has seen the new pod, however slow its loop is.
        - doing: { en: A new pod is not Ready yet, es: Un pod nuevo aún no está listo }
          run: cold_pod <shop>; sleep 1; twin <shop> <blog>
          keep: other
        - until: answers <other>
          within: 25s
          failure:
            en: The new Service <blog> has one pod that is Ready and one that is not. After 25 s, the client gets no answer from <other>.
            es: El nuevo Service <blog> tiene un pod que está listo y otro que no. Tras 25 s, el cliente no recibe respuesta de <other>.
        - run: |
            ask <address> 40 > /tmp/answers
            count=$(grep -c <shop>-new /tmp/answers || true)
            echo $count $((40 - $(wc -l < /tmp/answers)))
            test $count = 0
          keep: count lost
          failure:
            en: The pod <shop>-new is not Ready, and yet it got <count> of 40 requests to <address>.
            es: El pod <shop>-new no está listo y aun así recibió <count> de 40 peticiones a <address>.
        - run: test <lost> -le 10
          failure:
            en: <shop> has one pod that is Ready and one that is not. <lost> of 40 requests to <address> got no answer.
            es: <shop> tiene un pod que está listo y otro que no. <lost> de 40 peticiones a <address> no tuvieron respuesta.
        - doing: { en: It becomes Ready, es: Pasa a estar listo }
          run: set_warm <shop> True
          until: ask <address> 3 | grep -q <shop>-new
          within: 30s
          failure:
            en: The pod <shop>-new is Ready now, but it gets none of the requests to <address>.
            es: El pod <shop>-new ya está listo, pero no recibe ninguna de las peticiones a <address>.
        - doing: { en: It stops being Ready, es: Deja de estar listo }
          run: set_warm <shop> False
          wait: 3s
          until: test -z "$(ask <address> 15 | grep <shop>-new)"
          within: 30s
          failure:
            en: The pod <shop>-new is no longer Ready, but it still gets requests to <address>.
            es: El pod <shop>-new ya no está listo, pero sigue recibiendo peticiones a <address>.

  - id: atomic
    stage:
      title: { en: All rules at once, es: Todas las reglas de una vez }
      hints: [{ say: whole }, { say: print }, { say: restore }]
      wrong: ["sed -i 's/fetch || continue/fetch/' proxy.sh"]
      trial:
        - run: prepare
        - *appears
        - *reaches
        - client: { from: pod/client, to: "http://<address>/", every: 0.25s }
        - doing: { en: Your proxy is killed while it changes rules, es: Tu proxy muere mientras cambia reglas }
          killAfterWrites: 3
          run: twin <shop> <blog>-<round>; sleep 3
          until: answers "$(address_of <blog>-<round>)"
          within: 30s
          lost: 0
          failure:
            en: "The Service <blog>-<round> was added, and had to work within 30 s. <shop> did not change, and had to answer all the time. <found>"
            es: "Se añadió el Service <blog>-<round>, que debía funcionar en 30 s. <shop> no cambió y debía responder todo el tiempo. <found>"
        # A proxy that has just started has no earlier answer to fall back on.
        - doing: { en: It restarts and a read fails, es: Se reinicia y falla una lectura }
          failReads: 4
          program: { do: kill }
          wait: 10s
          within: 15s
          lost: 0
          failure:
            en: Your proxy was restarted. <shop> did not change, and had to answer all the time. <found>
            es: Se reinició tu proxy. <shop> no cambió y debía responder todo el tiempo. <found>
        - run: twin <shop> <mail>
          until: answers "$(address_of <mail>)"
          within: 30s
          failure:
            en: The Service <mail> was added after the failed reads, and 30 s later the client gets no answer from it.
            es: Se añadió el Service <mail> tras las lecturas fallidas, y 30 s después el cliente no recibe respuesta de él.

  - id: reject
    stage:
      title: { en: Nobody is there, es: No hay nadie }
      hints: [{ say: table }, { say: grep }]
      wrong: ["sed -i 's/-j REJECT/-j DROP/' proxy.sh"]
      trial:
        - run: prepare
        - *appears
        - *reaches
        - doing: { en: The Service loses its last pod, es: El Service pierde su último pod }
          run: kubectl scale deployment <shop> --replicas=0; sleep 3
          until: refuses <address>
          within: 20s
          failure:
            en: <shop> has no pod, but the client's connection to <address> is not refused. <found>
            es: <shop> no tiene pods, pero la conexión del cliente a <address> no se rechaza. <found>
        - until: ssh node-1 curl -sS -m 3 <address> && exit 1; test $? = 7
          within: 10s
          failure:
            en: The pod client is refused at <address>, but a connection from node-1 itself is not. <found>
            es: Al pod client se lo rechaza en <address>, pero a una conexión del propio node-1 no. <found>
        - doing: { en: A pod comes back, es: Vuelve un pod }
          run: cold_pod <shop>; sleep 1; twin <shop> <blog>
          keep: other
        - until: refuses <other> && refuses <address>
          within: 25s
          failure:
            en: The Services <shop> and <blog> share one pod, which is not Ready. The client must be refused at <address> and <other>, and at one of them it is not. <found>
            es: Los Services <shop> y <blog> comparten un pod, que no está listo. Al cliente se lo debe rechazar en <address> y en <other>, y en una de ellas no ocurre. <found>
        # A Service without pods stays, on the port of the other's pod.
        - run: kubectl create service clusterip <mail> --tcp=80; set_warm <shop> True
        - *reaches

  - id: nodeport
    stage:
      title: { en: A door from outside, es: Una puerta desde fuera }
      hints: [{ say: masquerade }, { say: second }, { say: source }]
      wrong: ["sed -i 's/-m addrtype --dst-type LOCAL//' proxy.sh"]
      trial:
        - run: prepare
        - start: true
          run: 'app <shop> 1 "nodeName: node-1"'
          keep: address
        - *reaches
        - doing: { en: The Service gets a NodePort, es: El Service recibe un NodePort }
          run: |
            kubectl patch service <shop> -p '{"spec": {"type": "NodePort", "ports": [{"port": <port>, "nodePort": <nodeport>}]}}'
          until: curl -sS -m 1 node-1:<nodeport> | grep -q <shop>-
          within: 25s
          failure:
            en: <shop> has the NodePort <nodeport>, but its pod does not answer the laptop at node-1:<nodeport>. <found>
            es: <shop> tiene el NodePort <nodeport>, pero su pod no responde a la laptop en node-1:<nodeport>. <found>
        - doing: { en: Two pods on node-2 replace its pod, es: Dos pods en node-2 reemplazan su pod }
          run: |
            kubectl patch deployment <shop> -p '{"spec": {"replicas": 2, "template": {"spec": {"nodeName": "node-2"}}}}'
            kubectl rollout status deployment <shop>
            sleep 3
          until: curl -sS -m 1 node-1:<nodeport> | grep -q <shop>-
          within: 20s
          failure:
            en: "node-1:<nodeport> answered the laptop while its pod ran on node-1. Now its pods run on node-2, and no answer arrives. <found>"
            es: "node-1:<nodeport> respondía a la laptop mientras su pod corría en node-1. Ahora sus pods corren en node-2 y no llega respuesta. <found>"
        - until: |
            count=$(for n in $(seq 6); do curl -s -m 1 node-1:<nodeport>; done | grep ^Hostname | sort -u | wc -l)
            echo $count
            test $count -ge 2
          keep: count
          within: 20s
          failure:
            en: <shop> has 2 Ready pods, but 6 requests to node-1:<nodeport> reached <count> of them.
            es: <shop> tiene 2 pods listos, pero 6 peticiones a node-1:<nodeport> llegaron a <count> de ellos.
        - run: |
            pod=$(kubectl get pods -l app=<shop> --field-selector spec.nodeName=node-2 -o jsonpath='{.items[0].status.podIP}')
            echo "$pod"
            test -z "$(ask "$pod:<nodeport>" 2)"
          keep: pod
          failure:
            en: <pod> is a pod on node-2 that listens only on port 80, and yet the client gets an answer from <pod>:<nodeport>.
            es: <pod> es un pod de node-2 que solo escucha en el puerto 80, y aun así el cliente recibe respuesta de <pod>:<nodeport>.
        - run: test -z "$(curl -s -m 1 node-1:30007)"
          failure:
            en: No Service has the NodePort 30007, but the laptop gets an answer from node-1:30007.
            es: Ningún Service tiene el NodePort 30007, pero la laptop recibe respuesta de node-1:30007.
        - run: |
            own=$(kubectl get pod client -o jsonpath='{.status.podIP}')
            seen=$(kubectl exec client -- curl -sS -m 1 <pod> | awk -F '[ :]+' '$1 == "RemoteAddr" { print $2 }')
            echo $own ${seen:--}
            test "$seen" = $own
          keep: own seen
          failure:
            en: "The client at <own> called the pod at <pod> directly, without a Service. The sender that the pod saw: <seen>."
            es: "El cliente, en <own>, llamó directo al pod en <pod>, sin un Service. El remitente que vio el pod: <seen>."

  - { id: real, picture: [pod/client, service/web, close-up/packet] }
