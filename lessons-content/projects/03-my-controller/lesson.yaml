id: my-controller
track: projects
level: 2
mode: learn
minutes: 40
concepts: [controller, ReplicaSet, ownerReferences, status]
world:
  cluster: small
  breaks:
    - { at: 0s, run: "ssh cp-1 \"sed -i 's/tokencleaner/&,-replicaset-controller/' /etc/kubernetes/manifests/kube-controller-manager.yaml\"" }
    - { at: 45s, run: kubectl create deployment web --image=nginx --replicas=2 }
picture: [machines]
project:
  programs: [{ file: replicaset.sh, replaces: replicaset-controller }]
  draw:
    want: 2..3
  functions: |
    # replicaset NAME REPLICAS [GRACE PERIOD] [A FIELD OF THE POD'S SPEC] [TIER]. Its containers ignore SIGTERM.
    replicaset() {
      kubectl create -f - > /dev/null <<END
    apiVersion: apps/v1
    kind: ReplicaSet
    metadata: {name: $1}
    spec:
      replicas: $2
      selector: {matchLabels: {app: $1, tier: ${5:-web}}}
      template:
        metadata: {labels: {app: $1, tier: ${5:-web}}}
        spec:
          terminationGracePeriodSeconds: ${3:-0}
          containers: [{name: main, image: busybox, command: [sleep, "9999"]}]
          $4
    END
    }
    scale() { kubectl scale replicaset "$1" --replicas "$2" > /dev/null; }
    # The pods with this label that are no strangers, are not terminating and have not ended.
    living() {
      kubectl get pods -l "app=$1,tier!=debug,!job-name" --field-selector "status.phase!=Failed,status.phase!=Succeeded${2:+,$2}" --no-headers \
        -o custom-columns=NAME:.metadata.name,DELETED:.metadata.deletionTimestamp | awk '$2 == "<none>" { print $1 }'
    }
    # has NAME -eq 3 [FIELD SELECTOR] prints the number of those pods, and compares it.
    has() { have=$(living "$1" "$4" | wc -l); echo "$have"; test "$have" "$2" "$3"; }
    # kept NAME 3 does the same for those that are listed in /tmp/before.
    kept() { have=$(living "$1" | grep -c -F -x -f /tmp/before || true); echo "$have"; test "$have" = "$2"; }
    # gate NAME True opens the readiness gate of its only pod, and waits for the kubelet.
    gate() {
      kubectl patch pod $(living "$1") --subresource status -p "status: {conditions: [{type: example.com/warm, status: '$2'}]}"
      kubectl wait pod $(living "$1") --for "condition=Ready=$2"
    }
    # The API server's count of created pods. It includes those that were deleted again before anybody looked.
    creations() {
      kubectl get --raw /metrics | grep '^apiserver_request_total{code="201".*,resource="pods".*subresource=""' | awk '{ sum += $NF } END { print sum + 0 }'
    }
    mark() { creations > /tmp/mark; }
    # created 3 prints the number of pods that were created since the mark, and fails if it is higher.
    created() { made=$(($(creations) - $(cat /tmp/mark))); echo "$made"; test "$made" -le "$1"; }
    # Prints the number of pods, of those with an owner, and of the ready ones in the status.
    settled() {
      owners=$(kubectl get pods -l "app=$1" -o jsonpath='{range .items[*]}owner={.metadata.ownerReferences[0].name}{"\n"}{end}')
      ready=$(kubectl get replicaset "$1" -o jsonpath='{.status.readyReplicas}')
      counts="$(echo "$owners" | grep -c . || true) $(echo "$owners" | grep -c "=$1" || true) ${ready:-0}"
      echo "$counts"
      test "$counts" = "$2 $2 $2"
    }
    # rests KINDS prints one of these objects that changes within 8 s, and fails if there is one.
    rests() {
      versions() { kubectl get "$1" -o jsonpath='{range .items[*]}{.kind}/{.metadata.name} {.metadata.resourceVersion}{"\n"}{end}'; }
      versions "$1" > /tmp/versions; sleep 8
      if versions "$1" | grep -v -x -F -f /tmp/versions | awk 'NR == 1 { print $1 }' | grep .; then return 1; fi
    }
    # reports KIND/NAME '2 2 2 2' prints the replicas, the updated, the ready and the available ones in a status, and compares them.
    reports() {
      counts=$(kubectl get "$1" -o json | jq -r '.status | [.replicas, .updatedReplicas, .readyReplicas, .availableReplicas] | map(. // 0) | join(" ")')
      echo "$counts"
      test "$counts" = "$2"
    }
  invariant:
    - until: |
        wrong=$(kubectl get replicasets,pods -l '!job-name' -o json | jq -r '.items | map(select(.metadata.deletionTimestamp | not))
          | map(select(.kind == "Pod" and .status.phase != "Failed" and .status.phase != "Succeeded") | .metadata.labels) as $pods
          | .[] | select(.kind == "ReplicaSet") | .spec.selector.matchLabels as $selector
          | ($pods | map(select(. + $selector == .)) | length) as $have
          | select($have != .spec.replicas) | "\(.metadata.name) \(.spec.replicas) \($have)"')
        echo "$wrong" | head -n 1
        test -z "$wrong"
      keep: name wanted have
      within: 30s
      failure:
        en: "At the end, ReplicaSet <name> has the wrong number of pods: <have> instead of <wanted>."
        es: "Al final, el ReplicaSet <name> tiene un número incorrecto de pods: <have> en vez de <wanted>."
steps:
  - { id: welcome }

  - id: create
    stage:
      title: { en: Create what is missing, es: Crea lo que falta }
      reference: { requests: 29, seconds: 1.1 }
      hints: [{ say: difference }, { say: expect }]
      bashHints: [{ say: manifest }, { say: loop }]
      wrong:
        - sed -i 's/n = have/n = 0/' replicaset.sh
        - sed -i 's/"$selector"/"${selector%,*}"/' replicaset.sh
        - sed -i 's/.spec.template \* /.spec.template | del(.metadata.annotations) * /' tools.sh
      trial:
        - &empty
          run: kubectl delete deployment web; sleep 1
        - &debug
          run: kubectl run debug --image=busybox --labels app=<shop>,tier=debug -- sleep 9999
        - doing: { en: Two ReplicaSets want pods, es: Dos ReplicaSets piden pods }
          start: true
          run: replicaset <shop> <want>
          until: has <shop> -ge <want>
          keep: have
          within: 50s
          failure:
            en: ReplicaSet <shop> wants <want> pods with the labels app=<shop> and tier=web, and has <have>.
            es: El ReplicaSet <shop> pide <want> pods con las etiquetas app=<shop> y tier=web, y tiene <have>.
        - run: replicaset <blog> 1
          until: has <blog> -ge 1
          within: 25s
          failure:
            en: A second ReplicaSet, <blog>, wants a pod with the labels app=<blog> and tier=web, and has none.
            es: Un segundo ReplicaSet, <blog>, pide un pod con las etiquetas app=<blog> y tier=web, y no tiene ninguno.
        - doing: { en: No pod is missing, es: No falta ningún pod }
          run: |
            sleep 2; mark
            kubectl patch replicaset <shop> -p 'spec: {template: {metadata: {labels: {version: new}, annotations: {team: <team>}}}}'
          wait: 10s
        - run: created 0
          keep: made
          failure:
            en: Every ReplicaSet had got its pods, and then your program created <made> more.
            es: Cada ReplicaSet ya había recibido sus pods, y luego tu programa creó <made> más.
        - doing: { en: Somebody deletes a pod, es: Alguien borra un pod }
          run: kubectl delete pod $(living <shop> | head -n 1)
          until: has <shop> -ge <want>
          keep: have
          within: 25s
          failure:
            en: A pod of <shop> was deleted. After 25 s, <shop> has <have> of its <want> pods.
            es: Se borró un pod de <shop>. Después de 25 s, <shop> tiene <have> de sus <want> pods.
        - run: has <shop>,version=new -ge 1
          failure:
            en: The template of <shop> got the label version=new, and later a pod was deleted. No pod of <shop> has that label.
            es: El template de <shop> recibió la etiqueta version=new y luego se borró un pod. Ningún pod de <shop> tiene esa etiqueta.
        - run: |
            kubectl get pods -l version=new -o json | jq -r '.items[0] | "\(.metadata.annotations.team) \(.spec.terminationGracePeriodSeconds)"' | awk '{ print; exit $0 != "<team> 0" }'
          keep: annotation grace
          failure:
            en: "The template of <shop> has the annotation team=<team> and terminationGracePeriodSeconds: 0. Its new pod has <annotation> and <grace>."
            es: "La plantilla de <shop> tiene la anotación team=<team> y terminationGracePeriodSeconds: 0. Su pod nuevo tiene <annotation> y <grace>."

  - id: surplus
    stage:
      title: { en: Delete what is too many, es: Borra lo que sobra }
      reference: { requests: 57, seconds: 2.2 }
      hints: [{ say: sort }, { say: count }]
      bashHints: [{ say: lines }, { say: tail }]
      wrong: ["sed -i 's/state != \"Ready\", //' tools.sh"]
      trial:
        - *empty
        # The oldest and the newest pods run without being Ready, so no order by age or phase keeps the right ones.
        - doing: { en: "The ReplicaSet grows, and some pods never get Ready", es: El ReplicaSet crece y algunos pods nunca están listos }
          start: true
          run: "replicaset <shop> 1 0 'readinessGates: [{conditionType: example.com/warm}]'"
          until: has <shop> -ge 1
          within: 30s
          failure:
            en: ReplicaSet <shop> wants a pod, and has none.
            es: El ReplicaSet <shop> pide un pod y no tiene ninguno.
        - run: |
            sleep 1; kubectl patch replicaset <shop> -p "spec: {replicas: $((<want> + 1)), template: {metadata: {labels: {version: good}}, spec: {readinessGates: null}}}"
          until: has <shop>,version=good -eq <want> status.phase=Running
          keep: have
          failure:
            en: "<shop> had one pod, and was scaled up by <want>, with a new template. Running pods from that template: <have> instead of <want>."
            es: "<shop> tenía un pod y creció en <want>, con una plantilla nueva. Pods en marcha de esa plantilla: <have> en vez de <want>."
        - run: |
            living <shop>,version=good > /tmp/before
            kubectl patch replicaset <shop> -p 'spec: {replicas: 5, template: {spec: {readinessGates: [{conditionType: example.com/warm}]}}}'
          until: has <shop> -ge 5
          keep: have
          within: 40s
          failure:
            en: ReplicaSet <shop> wants 5 pods, and has <have>.
            es: El ReplicaSet <shop> pide 5 pods y tiene <have>.
        - doing: { en: The ReplicaSet is scaled down, es: El ReplicaSet se reduce }
          run: sleep 3; scale <shop> <want>
          until: has <shop> -le <want>
          keep: have
          within: 45s
          failure:
            en: <shop> was scaled from 5 pods to <want>, and still has <have>.
            es: <shop> pasó de 5 pods a <want> y todavía tiene <have>.
        - run: sleep 3; kept <shop> <want>
          keep: have
          failure:
            en: <shop> was scaled from 5 pods to <want>. Only <want> of them were Ready, and you kept <have> of those.
            es: <shop> pasó de 5 pods a <want>. Solo <want> estaban listos, y de esos conservaste <have>.
        - doing: { en: The ReplicaSet is scaled to zero, es: El ReplicaSet se reduce a cero }
          run: scale <shop> 0
          until: has <shop> -eq 0
          keep: have
          within: 40s
          failure:
            en: <shop> was scaled to 0 pods, and still has <have>.
            es: <shop> se redujo a 0 pods y todavía tiene <have>.
        # Both copies have counted before either creates a pod. The image is in that request, whatever its verb.
        - doing: { en: Two copies of your program create the same missing pod, es: Dos copias de tu programa crean el mismo pod que falta }
          program: { do: start }
          wait: 2s
        - program: { do: pause, before: busybox }
        - run: scale <shop> 1
          caught: true
          within: 25s
          failure:
            en: <shop> was scaled from 0 pods to 1, and no copy of your program has tried to create it.
            es: <shop> pasó de 0 pods a 1, y ninguna copia de tu programa ha intentado crearlo.
        - program: { do: resume }
          wait: 2s
          until: has <shop> -eq 1
          keep: have
          within: 40s
          failure:
            en: Two copies of your program ran while <shop> lacked its one pod. After 40 s it has <have>.
            es: Dos copias de tu programa corrían mientras a <shop> le faltaba su único pod. Después de 40 s tiene <have>.

  - id: owners
    stage:
      title: { en: Which pods count, es: Qué pods cuentan }
      reference: { requests: 78, seconds: 0.7 }
      hints: [{ say: filter }, { say: changes }]
      bashHints: [{ say: name }, { say: mine }]
      wrong:
        - sed -i 's/ && $3 != "Ended"//' replicaset.sh
        - sed -i 's/ | select(.metadata.deletionTimestamp | not)//' tools.sh
      trial:
        - *empty
        - *debug
        # The pod's other owner shares only its name with the ReplicaSet.
        - doing: { en: A Job's pod has the same labels, es: El pod de un Job tiene las mismas etiquetas }
          run: |
            kubectl create job backup --image=busybox --dry-run=client -o json -- sleep 9999 |
              jq '.spec.template.metadata.labels = {app: "<shop>", tier: "web"}' | kubectl create -f - > /dev/null
            uid=$(kubectl create configmap <shop> -o jsonpath='{.metadata.uid}')
            sleep 2
            kubectl patch $(kubectl get pods -l job-name=backup -o name) -o name \
              -p "metadata: {ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: <shop>, uid: $uid}]}"
          keep: stranger
        - start: true
          run: replicaset <shop> <want> 600
          until: has <shop> -ge <want>
          keep: have
          within: 40s
          failure:
            en: ReplicaSet <shop> wants <want> pods, and got <have>. <stranger> has the same labels, but its owners are the Job backup and the ConfigMap <shop>.
            es: El ReplicaSet <shop> pide <want> pods y recibió <have>. <stranger> tiene las mismas etiquetas, pero sus dueños son el Job backup y el ConfigMap <shop>.
        - until: |
            uid=$(kubectl get replicaset <shop> -o jsonpath='{.metadata.uid}')
            have=$(kubectl get pods -o json | jq --arg uid "$uid" '[.items[].metadata.ownerReferences[]?
              | select([.apiVersion, .kind, .name, .uid, .controller] == ["apps/v1", "ReplicaSet", "<shop>", $uid, true])] | length')
            echo "$have"; test "$have" -ge <want>
          keep: have
          within: 15s
          failure:
            en: "Pods whose ownerReferences have the apiVersion, kind, name and uid of ReplicaSet <shop>, and controller: true: <have> of <want>."
            es: "Pods cuyas ownerReferences tienen el apiVersion, kind, name y uid del ReplicaSet <shop>, y controller: true: <have> de <want>."
        - doing: { en: A pod takes ten minutes to stop, es: Un pod tarda diez minutos en parar }
          run: sleep 5; living <shop> | head -n 1
          keep: pod
        - run: kubectl delete pod <pod> --wait=false
          until: has <shop> -ge <want>
          within: 25s
          failure:
            en: <pod> was deleted, and may stay Terminating for ten minutes. Nobody has replaced it.
            es: Se borró <pod>, que puede seguir Terminating diez minutos. Nadie lo ha reemplazado.
        - doing: { en: A pod is evicted, es: Un pod es desalojado }
          run: sleep 4; living <shop> | head -n 1
          keep: pod
        - run: |
            kubectl patch pod <pod> --subresource status --type merge -p '{"status": {"phase": "Failed", "reason": "Evicted"}}'
          until: has <shop> -ge <want>
          within: 25s
          failure:
            en: <pod> was evicted. Its phase is Failed, so it will never run again. Nobody has replaced it.
            es: <pod> fue desalojado. Su fase es Failed, así que nunca volverá a correr. Nadie lo ha reemplazado.
        - doing: { en: A pod ends without an error, es: Un pod termina sin error }
          run: sleep 4; living <shop> | head -n 1
          keep: pod
        - run: |
            kubectl patch pod <pod> --subresource status --type merge -p '{"status": {"phase": "Succeeded"}}'
          until: has <shop> -ge <want>
          within: 25s
          failure:
            en: The phase of <pod> is Succeeded, so it will never run again. Nobody has replaced it.
            es: La fase de <pod> es Succeeded, así que nunca volverá a correr. Nadie lo ha reemplazado.
        - doing: { en: Somebody changes a pod's label, es: Alguien cambia una etiqueta de un pod }
          run: sleep 2; living <shop> | head -n 1
          keep: pod
        - run: kubectl label pod <pod> tier=debug --overwrite
          until: has <shop> -ge <want>
          within: 25s
          failure:
            en: <pod> got the label tier=debug, so the selector of <shop> no longer matches it. Nobody has replaced it.
            es: <pod> recibió la etiqueta tier=debug, así que el selector de <shop> ya no lo incluye. Nadie lo ha reemplazado.
        - doing: { en: The ReplicaSet is scaled down, es: El ReplicaSet se reduce }
          run: sleep 2; living <shop> > /tmp/before; scale <shop> 1
          until: kept <shop> 1
          keep: have
          within: 35s
          failure:
            en: <shop> was scaled down to 1 pod. Of its living pods, you kept <have>.
            es: <shop> se redujo a 1 pod. De sus pods vivos, conservaste <have>.
        - doing: { en: "The ReplicaSet is deleted, and a finalizer delays that", es: "Se borra el ReplicaSet, y un finalizer lo retrasa" }
          run: |
            kubectl patch replicaset <shop> -p 'metadata: {finalizers: [example.com/audit]}'
            kubectl delete replicaset <shop> --wait=false
            sleep 2; mark
            kubectl delete pods -l 'tier=web,!job-name' --wait=false
          wait: 10s
        - run: created 0
          keep: made
          failure:
            en: ReplicaSet <shop> has a deletionTimestamp. Its pods were deleted, and your program created <made> more.
            es: El ReplicaSet <shop> tiene deletionTimestamp. Se borraron sus pods, y tu programa creó <made> más.
        - run: |
            untouched() { test "$(kubectl get "$1" --ignore-not-found -o json | jq -r '.metadata | [.deletionTimestamp // "alive", .ownerReferences[]?.kind] | sort | join(" ")')" = "$2" || { echo "$1"; exit 1; }; }
            untouched <stranger> 'ConfigMap Job alive'; untouched pod/debug alive
          keep: pod
          failure:
            en: <pod> was no pod of ReplicaSet <shop>, and it was deleted or its owners were changed.
            es: <pod> no era del ReplicaSet <shop>, y se borró o cambiaron sus dueños.
        - doing: { en: A ReplicaSet is replaced by another of the same name, es: Un ReplicaSet se reemplaza por otro del mismo nombre }
          run: replicaset <blog> 1
          until: has <blog> -ge 1
          within: 25s
          failure:
            en: <shop> is being deleted. A second ReplicaSet, <blog>, wants a pod, and has none.
            es: <shop> se está borrando. Un segundo ReplicaSet, <blog>, pide un pod y no tiene ninguno.
        # The garbage collector is frozen, so the old pod stays.
        - run: sleep 1; ssh cp-1 'pkill -STOP kube-controller'; kubectl delete replicaset <blog>; replicaset <blog> 1 0 '' cache
          until: has <blog>,tier=cache -ge 1
          within: 25s
          failure:
            en: ReplicaSet <blog> was deleted and created again, with a new uid and a new selector. The new one wants a pod, and has none.
            es: El ReplicaSet <blog> se borró y se creó de nuevo, con otro uid y otro selector. El nuevo pide un pod y no tiene ninguno.

  - id: status
    stage:
      title: { en: Say what you see, es: Di lo que ves }
      reference: { requests: 60, seconds: 9.5 }
      hints: [{ say: report }, { say: differs }]
      bashHints: [{ say: ready }, { say: quotes }]
      wrong:
        - sed -i 's/ready=.*/ready=$have/' replicaset.sh
        - sed -i 's/.type == "Ready"/.type == "ContainersReady"/' tools.sh
      trial:
        - *empty
        - doing: { en: A Deployment wants two pods, es: Un Deployment pide dos pods }
          start: true
          run: kubectl create deployment <shop> --image=nginx:1.27 --replicas=2
          until: has <shop> -ge 2 status.phase=Running
          keep: have
          within: 50s
          failure:
            en: "The ReplicaSet of Deployment <shop> wants 2 pods. Running pods: <have>."
            es: "El ReplicaSet del Deployment <shop> pide 2 pods. Pods Running: <have>."
        - until: reports deployment/<shop> '2 2 2 2'
          keep: all updated ready available
          within: 25s
          failure:
            en: "Both pods of Deployment <shop> run. Its status says: replicas <all>, updated <updated>, ready <ready>, available <available>."
            es: "Los dos pods del Deployment <shop> corren. Su status dice: replicas <all>, updated <updated>, ready <ready>, available <available>."
        - doing: { en: Nothing changes, es: Nada cambia }
          until: rests replicasets,pods
          keep: object
          within: 30s
          failure:
            en: Both pods of <shop> run, and nobody touches them. But your program changes <object> again and again.
            es: Los dos pods de <shop> corren y nadie los toca. Pero tu programa cambia <object> una y otra vez.
        - doing: { en: A new version is released, es: Se despliega una versión nueva }
          run: kubectl set image deployment/<shop> nginx=nginx:1.28; sleep 2
          until: reports deployment/<shop> '2 2 2 2'
          keep: all updated ready available
          within: 150s
          failure:
            en: "Deployment <shop> wants 2 new pods, and its release has not ended after 150 s. Its status says: replicas <all>, updated <updated>, ready <ready>, available <available>."
            es: "El Deployment <shop> pide 2 pods nuevos, y su despliegue no terminó en 150 s. Su status dice: replicas <all>, updated <updated>, ready <ready>, available <available>."
        - doing: { en: "A version is released that runs, but never gets ready", es: "Se despliega una versión que corre, pero nunca está lista" }
          run: |
            living <shop> > /tmp/before
            kubectl patch deployment <shop> -p 'spec: {template: {metadata: {labels: {version: broken}}, spec: {containers: [{name: nginx, readinessProbe: {tcpSocket: {port: 81}}}]}}}'
          until: has <shop>,version=broken -ge 1 status.phase=Running
          within: 40s
          failure:
            en: Deployment <shop> has a third version, and no pod of it runs.
            es: El Deployment <shop> tiene una tercera versión, y no corre ningún pod de ella.
        - wait: 10s
          until: kept <shop> 2 || true; reports deployment/<shop> '3 1 2 2'; test $have = 2
          keep: have all updated ready available
          within: 15s
          failure:
            en: "The new version of Deployment <shop> is Running, but fails its readiness probe. Good pods left: <have> of 2. Its status says: replicas <all>, updated <updated>, ready <ready>, available <available>, instead of 3, 1, 2 and 2."
            es: "La versión nueva del Deployment <shop> está Running, pero falla su sonda de readiness. Pods buenos que quedan: <have> de 2. Su status dice: replicas <all>, updated <updated>, ready <ready>, available <available>, en vez de 3, 1, 2 y 2."
        - doing: { en: "A pod stops being Ready, although its container is", es: "Un pod deja de estar listo, aunque su contenedor lo está" }
          run: "replicaset <mail> 1 0 'readinessGates: [{conditionType: example.com/warm}]'"
          until: has <mail> -ge 1 status.phase=Running
          within: 30s
          failure:
            en: ReplicaSet <mail> wants a pod, and none runs.
            es: El ReplicaSet <mail> pide un pod y no corre ninguno.
        - run: gate <mail> True
          until: reports replicaset/<mail> '1 0 1 1'
          keep: all updated ready available
          within: 25s
          failure:
            en: "The only pod of <mail> has the condition Ready=True. The ReplicaSet's status says: replicas <all>, ready <ready>, available <available>."
            es: "El único pod de <mail> tiene la condición Ready=True. El status del ReplicaSet dice: replicas <all>, ready <ready>, available <available>."
        - run: gate <mail> False
          until: reports replicaset/<mail> '1 0 0 0'
          keep: all updated ready available
          within: 25s
          failure:
            en: "The only pod of <mail> now has the condition Ready=False. The ReplicaSet's status says: replicas <all>, ready <ready>, available <available>."
            es: "El único pod de <mail> tiene ahora la condición Ready=False. El status del ReplicaSet dice: replicas <all>, ready <ready>, available <available>."
        - doing: { en: A ready pod takes ten minutes to stop, es: Un pod listo tarda diez minutos en parar }
          run: replicaset <blog> 1 600
          until: reports replicaset/<blog> '1 0 1 1'
          keep: all updated ready available
          within: 45s
          failure:
            en: "ReplicaSet <blog> wants 1 pod. Its status says: replicas <all>, ready <ready>, available <available>."
            es: "El ReplicaSet <blog> pide 1 pod. Su status dice: replicas <all>, ready <ready>, available <available>."
        - run: kubectl cordon node-1 node-2 node-3; kubectl delete pods -l app=<blog> --wait=false
          until: reports replicaset/<blog> '1 0 0 0'
          keep: all updated ready available
          within: 35s
          failure:
            en: "The only pod of <blog> is Terminating, and no node takes a new one. Its status says: replicas <all>, ready <ready>, available <available>, instead of 1, 0 and 0."
            es: "El único pod de <blog> está Terminating y ningún nodo acepta otro. Su status dice: replicas <all>, ready <ready>, available <available>, en vez de 1, 0 y 0."

  - id: crash
    stage:
      title: { en: Killed after each write, es: Muere después de cada escritura }
      reference: { requests: 187, seconds: 39.8 }
      hints: [{ say: cures }, { say: errors }]
      bashHints: [{ say: once }]
      right:
        - |
          cat > replicaset.sh <<'END'
          source ./tools.sh
          sets | while read -r rs want selector; do
            found=$(pods "$selector") || continue
            for pod in $(echo "$found" | awk '$2 == "-" { print $1 }'); do adopt "$pod" "$rs"; done
            mine=$(echo "$found" | grep -E " ($rs|-) (Not)?Ready")
            have=$(echo "$mine" | grep -c .) ready=$(echo "$mine" | grep -c ' Ready')
            kubectl patch rs "$rs" --subresource status -p "status: {replicas: $have, readyReplicas: $ready, availableReplicas: $ready}"
            if [ "$have" -lt "$want" ]; then adopt "$(template "$rs" | kubectl create -f - -o name)" "$rs"; fi
            if [ "$have" -gt "$want" ]; then kubectl delete pod $(echo "$mine" | awk 'END { print $1 }') --wait=false; fi
          done
          END
      wrong:
        - sed -i 's/ || continue//' replicaset.sh
        - sed -i 's/kubectl create -f -/& || break 2/' replicaset.sh
        - sed -i 's/kubectl create -f -/& || continue 2/' replicaset.sh
      trial:
        - *empty
        - start: true
          run: mark; replicaset <shop> 0
        # After the first kill, each round begins at the program's start.
        - doing: { en: Your program is killed after each of its writes in turn, es: Tu programa muere después de cada una de sus escrituras }
          killAfterWrites: 4
          run: scale <shop> <round>
          program: { do: kill }
          wait: 12s
          until: created <round> || true; settled <shop> <round>; test $made = <round>
          keep: made have owned ready
          within: 45s
          failure:
            en: "<shop> was never scaled down, so these numbers must be equal. Pods wanted: <round>. With its labels: <have>. With it as their owner: <owned>. Ready in its status: <ready>. Created in all: <made>."
            es: "<shop> nunca se redujo, así que estos números deben ser iguales. Pods que pide: <round>. Con sus etiquetas: <have>. Con él como dueño: <owned>. Listos según su status: <ready>. Creados en total: <made>."
        - doing: { en: Each of your program's reads fails once, es: Cada lectura de tu programa falla una vez }
          run: kubectl delete replicaset <shop>; sleep 2; mark; replicaset <blog> 1
          until: settled <blog> 1
          keep: have owned ready
          within: 45s
          failure:
            en: "ReplicaSet <blog> is new. Pods wanted: 1. With its labels: <have>. With it as their owner: <owned>. Ready in its status: <ready>."
            es: "El ReplicaSet <blog> es nuevo. Pods que pide: 1. Con sus etiquetas: <have>. Con él como dueño: <owned>. Listos según su status: <ready>."
        - failReads: 6
          run: scale <blog> $((<round> + 1))
          until: wanted=$((<round> + 1)); echo $wanted; created $wanted || true; settled <blog> $wanted; test $made = $wanted
          keep: wanted made have owned ready
          within: 45s
          failure: &equal
            en: "<blog> was never scaled down, so these numbers must be equal. Pods wanted: <wanted>. With its labels: <have>. With it as their owner: <owned>. Ready in its status: <ready>. Created in all: <made>."
            es: "<blog> nunca se redujo, así que estos números deben ser iguales. Pods que pide: <wanted>. Con sus etiquetas: <have>. Con él como dueño: <owned>. Listos según su status: <ready>. Creados en total: <made>."
        # A program with a cache reads only when it starts, which is 10 s after a kill.
        - doing: { en: "Your program restarts, and a read fails", es: Tu programa se reinicia y falla una lectura }
          failReads: 3
          program: { do: kill }
          wait: 10s
          until: &exact echo <wanted>; created <wanted> || true; settled <blog> <wanted>; test $made = <wanted>
          keep: wanted made have owned ready
          within: 15s
          failure: *equal
        # The annotation makes a program look again, before its cache shows the new pod.
        - doing: { en: The watch of the pods is late, es: El watch de los pods llega tarde }
          run: echo $((<wanted> + 1))
          keep: wanted
        - lateWatch: { resource: pods, by: 4s }
          run: scale <blog> <wanted>; sleep 2; kubectl annotate replicaset <blog> example.com/audit=grown > /dev/null; sleep 3; echo <wanted>
          until: *exact
          keep: wanted made have owned ready
          within: 35s
          failure: *equal
        # Nothing else happens meanwhile, so no event wakes a program which does not retry.
        - doing: { en: Each of your program's writes fails once, es: Cada escritura de tu programa falla una vez }
          run: "kubectl delete replicaset <blog>; replicaset <chat> 1 0 'readinessGates: [{conditionType: example.com/warm}]'"
          until: has <chat> -ge 1 status.phase=Running && reports replicaset/<chat> '1 0 0 0'
          within: 45s
          failure:
            en: ReplicaSet <chat> is new, and wants one pod. It has none that runs, or its status does not count that.
            es: El ReplicaSet <chat> es nuevo y pide un pod. No tiene ninguno en marcha, o su status no lo cuenta.
        - failWrites: 1
          run: gate <chat> True
          until: reports replicaset/<chat> '1 0 1 1'
          keep: all updated ready available
          within: 35s
          failure:
            en: "The only pod of <chat> became Ready. The ReplicaSet's status says: replicas <all>, ready <ready>, available <available>."
            es: "El único pod de <chat> pasó a estar listo. El status del ReplicaSet dice: replicas <all>, ready <ready>, available <available>."
        - failWrites: 2
          run: scale <chat> $((<round> + 1))
          until: echo $((<round> + 1)); has <chat> -eq $((<round> + 1))
          keep: wanted have
          within: 35s
          failure: &stuck
            en: "<chat> was scaled, and nothing else has happened since. Pods wanted: <wanted>. Pods that it has: <have>."
            es: "<chat> cambió de tamaño y no ha pasado nada más desde entonces. Pods que pide: <wanted>. Pods que tiene: <have>."
        - until: has <chat> -eq <wanted> status.phase=Running
        - failWrites: 2
          run: sleep 1; scale <chat> $((<wanted> - 1))
          until: wanted=$(kubectl get replicaset <chat> -o jsonpath='{.spec.replicas}'); echo $wanted; has <chat> -eq $wanted
          keep: wanted have
          within: 35s
          failure: *stuck
        - run: kubectl delete replicaset <chat> > /dev/null; replicaset <blog> 2; echo 2
          keep: wanted
        - until: has <blog> -ge 2
          within: 35s
          failure:
            en: ReplicaSet <blog> was deleted and created again. The new one lacks pods.
            es: El ReplicaSet <blog> se borró y se creó de nuevo. Al nuevo le faltan pods.
        # The pod is deleted while the program has no watch open.
        - doing: { en: The API server restarts, es: El API server se reinicia }
          run: ssh cp-1 'systemctl stop kubelet; pkill -9 kube-apiserver'; sleep 2
          program: { do: pause }
        # A watch can resume from the revision at which the API server starts. The write to etcd rules that out, so the program must list again.
        - run: ssh cp-1 'etcdctl put /trial restart; systemctl start kubelet'
          until: kubectl get --raw /readyz > /dev/null
          within: 90s
        - run: kubectl delete pod $(living <blog> | head -n 1)
          program: { do: resume }
          until: settled <blog> <wanted>
          keep: have owned ready
          failure:
            en: "The API server restarted, and a pod of <blog> was deleted. Pods wanted: <wanted>. With its labels: <have>. With it as their owner: <owned>. Ready in its status: <ready>."
            es: "El API server se reinició y se borró un pod de <blog>. Pods que pide: <wanted>. Con sus etiquetas: <have>. Con él como dueño: <owned>. Listos según su status: <ready>."
        # It comes before the other new one, by name and by age.
        - doing: { en: The API server refuses the pods of one ReplicaSet, es: El API server rechaza los pods de un ReplicaSet }
          run: "replicaset a-<mail> 1 0 'serviceAccountName: <mail>'; sleep 1; replicaset <wiki> 1"
          until: settled <wiki> 1
          keep: have owned ready
          failure:
            en: "After the API server restarted, two ReplicaSets were created: a-<mail>, whose pods are refused, and <wiki>, which still waits. Pods wanted: 1. With its labels: <have>. With it as their owner: <owned>. Ready in its status: <ready>."
            es: "Tras reiniciarse el API server, se crearon dos ReplicaSets: a-<mail>, cuyos pods se rechazan, y <wiki>, que sigue esperando. Pods que pide: 1. Con sus etiquetas: <have>. Con él como dueño: <owned>. Listos según su status: <ready>."
        - run: reports replicaset/a-<mail> '0 0 0 0'
          keep: all updated ready available
          failure:
            en: "The API server refuses all pods of a-<mail>, but its status says: replicas <all>, ready <ready>, available <available>."
            es: "El API server rechaza todos los pods de a-<mail>, pero su status dice: replicas <all>, ready <ready>, available <available>."
        - run: sleep 1; kubectl create serviceaccount <mail>
          until: has a-<mail> -ge 1
          failure:
            en: The pods of a-<mail> lacked their ServiceAccount. That has now existed for a minute, and a-<mail> still has no pod.
            es: A los pods de a-<mail> les faltaba su ServiceAccount. Ya existe desde hace un minuto, y a-<mail> sigue sin pods.
        - until: reports replicaset/a-<mail> '1 0 1 1'
          keep: all updated ready available
          within: 45s
          failure:
            en: "a-<mail> has got its pod, but its status says: replicas <all>, ready <ready>, available <available>."
            es: "a-<mail> ya tiene su pod, pero su status dice: replicas <all>, ready <ready>, available <available>."
        - run: kubectl delete serviceaccount <mail>; sleep 1; kubectl delete pods -l app=a-<mail>
          until: reports replicaset/a-<mail> '0 0 0 0'
          keep: all updated ready available
          within: 35s
          failure:
            en: "The only pod of a-<mail> was deleted, and new ones are refused. Its status says: replicas <all>, ready <ready>, available <available>."
            es: "Se borró el único pod de a-<mail>, y los nuevos se rechazan. Su status dice: replicas <all>, ready <ready>, available <available>."
        - run: kubectl delete replicaset a-<mail>

  - { id: real, picture: [close-up/controller] }
