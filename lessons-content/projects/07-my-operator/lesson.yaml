id: my-operator
track: projects
level: 2
mode: learn
minutes: 45
concepts: [operator, CustomResourceDefinition, ownerReferences, finalizer, RBAC]
world:
  cluster: small
picture: [website/hello, deployment/hello]
project:
  programs: [{ file: operator.sh }]
  draw:
    want: 2..3
  functions: |
    # website NAME REPLICAS TEXT
    website() {
      printf 'apiVersion: example.com/v1\nkind: Website\nmetadata: {name: %s}\nspec: {replicas: %s, text: "%s"}\n' "$@" | kubectl apply -f - > /dev/null
    }
    # Prints the answer of the Service's port 80, and compares it.
    says() {
      address=$(kubectl get service "$1" --ignore-not-found -o jsonpath='{.spec.clusterIP}')
      answer=$(test -n "$address" && ssh node-1 curl -s -m 1 "$address" || true)
      echo "$answer" | head -n 1
      test "$answer" = "$2"
    }
    # is KIND NAME FIELD VALUE prints a number of an object, and compares it. A missing one is 0.
    is() {
      value=$(kubectl get "$1" "$2" --ignore-not-found -o "jsonpath={$3}")
      echo "${value:-0}"
      test "${value:-0}" = "$4"
    }
    exists() { kubectl get "$1" "$2" --ignore-not-found -o name | grep .; }
    record() { kubectl get configmap records -n dns -o "jsonpath={.data.$1}"; }
    registered() { test "$(record "$1")" = "$1.default.svc"; }
    forgotten() { test -z "$(record "$1")"; }
    # Prints what is left of a deleted Website, and fails if anything is.
    cleaned() {
      left=$(exists website "$1" || true; forgotten "$1" || echo "data.$1 (ConfigMap records)")
      echo $left
      test -z "$left"
    }
    # The same for some Websites. It prints the name of the first that has left something.
    all_cleaned() { for name in "$@"; do left=$(cleaned $name) || { echo $name $left; return 1; }; done; }
    finalizers() { kubectl get website "$1" --ignore-not-found -o jsonpath='{.metadata.finalizers[*]}'; }
    uids() { kubectl get deployment,service "$1" --ignore-not-found -o jsonpath='{.items[*].metadata.uid}'; }
    # Prints an object that changes within 10 s, and fails if there is one.
    rests() {
      versions() {
        for what in websites,deployments,services 'configmaps -n dns'; do
          kubectl get $what -o jsonpath='{range .items[*]}{.kind}/{.metadata.name} {.metadata.resourceVersion}{"\n"}{end}'
        done
      }
      versions > /tmp/versions; sleep 10
      if versions | grep -v -x -F -f /tmp/versions | awk 'NR == 1 { print $1 }' | grep .; then return 1; fi
    }
    gone() { if exists "$1" "$2"; then return 1; fi; }
    # Repeats a check for 45 s. If it never holds, the error is what the operator's pod was last refused.
    soon() {
      for look in $(seq 15); do
        sleep 3
        if "$@" > /dev/null; then return 0; fi
      done
      kubectl logs deployment/operator --tail 40 | grep -o 'cannot [a-z]* resource.*' | tail -n 1 >&2
      return 1
    }
  invariant:
    - until: |
        wrong=$(kubectl get websites,deployments,services -o json | jq -r '.items as $all
          | $all[] | select(.kind == "Website" and .metadata.deletionTimestamp == null) | .metadata as $site | ("Deployment", "Service") as $kind
          | select(any($all[]; .kind == $kind and .metadata.name == $site.name and any(.metadata.ownerReferences[]?; .uid == $site.uid)) | not)
          | "\($site.name) \($kind)"')
        echo "$wrong" | head -n 1
        test -z "$wrong"
      keep: name kind
      within: 25s
      failure:
        en: At the end, there is no <kind> <name> with the uid of Website <name> in its ownerReferences.
        es: Al final no hay ningún <kind> <name> con el uid del Website <name> en sus ownerReferences.
    - run: record mail; test "$(record mail)" = mail.example.com
      keep: value
      failure:
        en: Another team's DNS record, mail, was "mail.example.com", and is now "<value>".
        es: El registro DNS mail, de otro equipo, era "mail.example.com" y ahora es "<value>".
steps:
  - { id: welcome }

  - id: objects
    stage:
      title: { en: A Website gets its objects, es: Un Website recibe sus objetos }
      hints: [{ say: create }, { say: owner }]
      bashHints: [{ say: second }, { say: service }]
      trial:
        - &empty
          run: rm -f hello.yaml
        - doing: { en: Somebody creates a Website, es: Alguien crea un Website }
          start: true
          run: website <shop> <want> "Fresh <word>"
          until: exists deployment <shop>
          within: 25s
          failure:
            en: Website <shop> is stored, and there is no Deployment <shop>.
            es: El Website <shop> está guardado y no hay ningún Deployment <shop>.
        - until: exists service <shop>
          within: 25s
          failure:
            en: Website <shop> has its Deployment, but there is no Service <shop>.
            es: El Website <shop> tiene su Deployment, pero no hay ningún Service <shop>.
        - &serves
          until: says <shop> "Fresh <word>"
          keep: answer
          within: 40s
          failure:
            en: Port 80 of Service <shop> should answer "Fresh <word>", and answers "<answer>".
            es: El puerto 80 del Service <shop> debería responder "Fresh <word>" y responde "<answer>".
        - run: is deployment <shop> .spec.replicas <want>
          keep: have
          failure:
            en: Website <shop> wants <want> replicas, and its Deployment has <have>.
            es: El Website <shop> pide <want> réplicas y su Deployment tiene <have>.
        - doing: { en: A second Website wants no pods yet, es: Un segundo Website aún no pide pods }
          run: website <blog> 0 Closed
          until: exists deployment <blog> && exists service <blog>
          within: 25s
          failure:
            en: A second Website, <blog>, wants 0 replicas. It lacks its Deployment or its Service.
            es: Un segundo Website, <blog>, pide 0 réplicas. Le falta su Deployment o su Service.
        - run: is deployment <blog> .spec.replicas 0
          keep: have
          failure:
            en: Website <blog> wants 0 replicas, and its Deployment has <have>.
            es: El Website <blog> pide 0 réplicas y su Deployment tiene <have>.
        - run: sleep 2; says <blog> ''
          keep: answer
          failure:
            en: Website <blog> wants no pods, but its Service answers "<answer>".
            es: El Website <blog> no pide pods, pero su Service responde "<answer>".
        - doing: { en: The first Website is deleted, es: Se borra el primer Website }
          run: kubectl delete website <shop> --wait=false
          until: gone website <shop> && gone deployment <shop> && gone service <shop>
          keep: left
          within: 70s
          failure:
            en: Website <shop> was deleted, and <left> is still there.
            es: Se borró el Website <shop> y <left> sigue ahí.
        # The invariant checks its objects.
        - doing: { en: A new Website takes its name, es: Un Website nuevo toma su nombre }
          run: website <shop> 0 Closed

  - id: heal
    stage:
      title: { en: It heals them, es: Los repara }
      hints: [{ say: declare }, { say: rest }]
      bashHints: [{ say: apply }]
      wrong:
        - sed -i 's/kubectl apply -f -/& || break/' operator.sh
        - sed -i 's/kubectl apply -f -/&; kubectl annotate website "$name" seen=$SECONDS --overwrite/' operator.sh
      trial:
        - *empty
        - start: true
          run: website <shop> 1 "Fresh <word>"
        - *serves
        - doing: { en: Somebody scales its Deployment to zero, es: Alguien reduce su Deployment a cero }
          run: uids <shop> > /tmp/uids; kubectl scale deployment <shop> --replicas 0
          until: is deployment <shop> .spec.replicas 1
          keep: have
          within: 25s
          failure:
            en: Somebody scaled Deployment <shop> to 0 by hand. Website <shop> still wants 1 replica, and the Deployment has <have>.
            es: Alguien redujo a mano el Deployment <shop> a 0. El Website <shop> sigue pidiendo 1 réplica y el Deployment tiene <have>.
        # A cache that selects by a label no longer shows it.
        - doing: { en: Somebody removes its labels and scales it up, es: Alguien quita sus etiquetas y lo amplía }
          run: |
            kubectl patch deployment <shop> --type merge -p '{"metadata": {"labels": null}, "spec": {"replicas": 2}}'
          until: is deployment <shop> .spec.replicas 1
          keep: have
          within: 25s
          failure:
            en: Somebody removed the labels of Deployment <shop>, and scaled it to 2. Website <shop> still wants 1 replica, and the Deployment has <have>.
            es: Alguien quitó las etiquetas del Deployment <shop> y lo amplió a 2. El Website <shop> sigue pidiendo 1 réplica y el Deployment tiene <have>.
        - doing: { en: Somebody changes its image, es: Alguien cambia su imagen }
          run: kubectl get deployment <shop> -o jsonpath='{.spec.template.spec.containers[0].image}'
          keep: image
        - run: kubectl set image deployment/<shop> '*=ngimx'
          until: is deployment <shop> '.spec.template.spec.containers[0].image' <image>
          keep: have
          within: 25s
          failure:
            en: Somebody changed the image of Deployment <shop>. It is <have> instead of <image>.
            es: Alguien cambió la imagen del Deployment <shop>. Es <have> en vez de <image>.
        - *serves
        - doing: { en: Somebody changes its Service, es: Alguien cambia su Service }
          run: |
            kubectl patch service <shop> --type json -p '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": 9}]'
          until: if is service <shop> '.spec.ports[0].targetPort' 9; then exit 1; fi
          within: 25s
          failure:
            en: Somebody changed the targetPort of Service <shop> to 9, and it is still 9.
            es: Alguien cambió el targetPort del Service <shop> a 9, y sigue siendo 9.
        - doing: { en: "The API server restarts, and the Website gets a new text", es: El API server se reinicia y el Website recibe un texto nuevo }
          run: ssh cp-1 'pkill -9 kube-apiserver'; sleep 1
          until: kubectl get --raw /readyz > /dev/null && exists website <shop>
          within: 90s
        - run: website <shop> 1 "No more <word>"
          until: says <shop> "No more <word>"
          keep: answer
          within: 75s
          failure:
            en: The API server restarted, and then the text of Website <shop> became "No more <word>". Its Service answers "<answer>".
            es: El API server se reinició, y luego el texto del Website <shop> pasó a ser "No more <word>". Su Service responde "<answer>".
        - doing: { en: Nothing is wrong, es: Todo está bien }
          run: kubectl get deployment <shop> -o jsonpath='{.spec}' > /tmp/spec; kubectl rollout status deployment <shop> --timeout 20s || true
        # The first seconds may still bring a status that the release has made necessary.
        - until: rests
          keep: object
          within: 35s
          failure:
            en: Nothing was wrong with <shop>, and your program changes <object> again and again.
            es: A <shop> no le pasaba nada, y tu programa cambia <object> una y otra vez.
        - &same
          run: test "$(uids <shop>)" = "$(cat /tmp/uids)"
          failure:
            en: "Your program deleted the Deployment or the Service of <shop>: its uid is no longer the same."
            es: "Tu programa borró el Deployment o el Service de <shop>: su uid ya no es el mismo."
        - run: test "$(kubectl get deployment <shop> -o jsonpath='{.spec}')" = "$(cat /tmp/spec)"
          failure:
            en: Nothing was wrong with <shop>, and your program changed the spec of its Deployment.
            es: A <shop> no le pasaba nada, y tu programa cambió el spec de su Deployment.
        - doing: { en: "Somebody deletes its Service, and then its Deployment", es: Alguien borra su Service y luego su Deployment }
          run: kubectl delete service <shop>
          until: exists service <shop>
          within: 25s
          failure:
            en: Service <shop> was deleted, and nobody has created it again.
            es: Se borró el Service <shop> y nadie lo ha vuelto a crear.
        - run: kubectl delete deployment <shop>
          until: exists deployment <shop>
          within: 25s
          failure:
            en: Deployment <shop> was deleted, and nobody has created it again.
            es: Se borró el Deployment <shop> y nadie lo ha vuelto a crear.
        # No other event follows that could wake a program which does not retry.
        - until: says <shop> "No more <word>"
          keep: answer
          within: 40s
          failure:
            en: The Service and the Deployment of <shop> were created again. The Service should answer "No more <word>", and answers "<answer>".
            es: El Service y el Deployment de <shop> se crearon de nuevo. El Service debería responder "No more <word>" y responde "<answer>".
        - doing: { en: "Its Service is deleted again, and a write fails", es: Se vuelve a borrar su Service y falla una escritura }
          failWrites: 4
          run: sleep 1; kubectl delete service <shop>
          until: exists service <shop>
          within: 35s
          failure:
            en: Service <shop> was deleted, and nobody has created it again.
            es: Se borró el Service <shop> y nadie lo ha vuelto a crear.
        # It is first in every list.
        - doing: { en: The API server refuses the Service of another Website, es: El API server rechaza el Service de otro Website }
          run: website a.<blog> 0 Closed; sleep 1; website <shop> 0 Closed
          until: is deployment <shop> .spec.replicas 0
          keep: have
          within: 25s
          failure:
            en: Somebody created Website a.<blog>, a name that no Service may have. Then Website <shop> was scaled to 0, and its Deployment still wants <have>.
            es: Alguien creó el Website a.<blog>, un nombre que ningún Service puede tener. Luego el Website <shop> se redujo a 0, y su Deployment sigue pidiendo <have>.
        - run: kubectl delete website a.<blog> --wait=false

  - id: status
    stage:
      title: { en: The Website answers back, es: El Website responde }
      hints: [{ say: report }, { say: observed }]
      bashHints: [{ say: ready }, { say: patch }]
      wrong: ["sed -i 's/${ready:-0}/$replicas/' operator.sh"]
      trial:
        - *empty
        - doing: { en: A pipeline waits for a Website, es: Un pipeline espera a un Website }
          start: true
          run: website <shop> 1 "Fresh <word>"
        - *serves
        - until: is website <shop> .status.readyReplicas 1
          keep: have
          within: 25s
          failure:
            en: Website <shop> serves its visitors, but its status.readyReplicas is <have> instead of 1.
            es: El Website <shop> atiende a sus visitantes, pero su status.readyReplicas es <have> en vez de 1.
        # The annotation makes the Deployment's generation differ from the Website's.
        - doing: { en: "The Website grows, but no node takes pods", es: "El Website crece, pero ningún nodo acepta pods" }
          run: kubectl annotate deployment <shop> example.com/audit=0; kubectl cordon node-1 node-2 node-3; website <shop> <want> "Fresh <word>"
          until: is website <shop> .status.observedGeneration 2
          keep: have
          within: 30s
          failure: &generation
            en: The spec of Website <shop> has changed once, so its generation is 2. Its status.observedGeneration is <have>.
            es: El spec del Website <shop> cambió una vez, así que su generation es 2. Su status.observedGeneration es <have>.
        - run: sleep 5; is website <shop> .status.observedGeneration 2
          keep: have
          failure: *generation
        - run: is website <shop> .status.readyReplicas 1
          keep: have
          failure:
            en: Website <shop> grew from 1 replica to <want>, and no node takes the new pods. Its status.readyReplicas is <have>.
            es: El Website <shop> creció de 1 réplica a <want> y ningún nodo acepta los pods nuevos. Su status.readyReplicas es <have>.
        # A status that was wrong for a moment leaves a new resourceVersion.
        - doing: { en: Each of your program's reads fails once, es: Cada lectura de tu programa falla una vez }
          run: uids <shop> > /tmp/uids; kubectl get website <shop> -o jsonpath='{.metadata.resourceVersion}'
          keep: version
        - failReads: 10
          run: kubectl annotate deployment <shop> example.com/audit=<round> --overwrite
          until: is website <shop> .metadata.resourceVersion <version>
          keep: have
          within: 2s
          failure: &changed
            en: "Website <shop> rightly reported 1 ready replica, and your program changed it: its resourceVersion went from <version> to <have>."
            es: "El Website <shop> informaba bien de 1 réplica lista, y tu programa lo cambió: su resourceVersion pasó de <version> a <have>."
        # A program with a cache reads only when it starts, which is 10 s after a kill.
        - doing: { en: "Your program restarts, and a read fails", es: Tu programa se reinicia y falla una lectura }
          failReads: 3
          program: { do: kill }
          wait: 10s
          until: is website <shop> .metadata.resourceVersion <version>
          keep: have
          within: 2s
          failure: *changed
        - *same
        - doing: { en: Its only running pod is lost, es: Se pierde su único pod en marcha }
          run: kubectl delete pods --field-selector status.phase=Running --wait=false
          until: is website <shop> .status.readyReplicas 0
          keep: have
          within: 25s
          failure:
            en: The only running pod of Website <shop> was deleted, and no node takes new ones. Its status.readyReplicas is <have>.
            es: Se borró el único pod en marcha del Website <shop> y ningún nodo acepta otros. Su status.readyReplicas es <have>.
        - run: website <shop> 1 "Fresh <word>"
          until: is website <shop> .status.observedGeneration 3
          keep: have
          within: 25s
          failure:
            en: The spec of Website <shop> has changed twice, so its generation is 3. Its status.observedGeneration is <have>.
            es: El spec del Website <shop> cambió dos veces, así que su generation es 3. Su status.observedGeneration es <have>.
        # When the pod gets ready, its Deployment changes for the last time, so no event wakes a program which does not retry.
        - doing: { en: "Its pod comes and goes, and a write fails", es: "Su pod va y viene, y falla una escritura" }
          failWrites: 3
          run: |
            if [ <round> = 2 ]; then kubectl cordon node-1; kubectl delete pods --all --wait=false; else kubectl uncordon node-1; fi
            for look in $(seq 20); do if is deployment <shop> .status.readyReplicas $((<round> % 2)); then break; fi; sleep 1; done
          until: echo $((<round> % 2)); is website <shop> .status.readyReplicas $((<round> % 2))
          keep: ready have
          within: 35s
          failure:
            en: The readyReplicas of Deployment <shop> became <ready>. The Website's status.readyReplicas is still <have>.
            es: El readyReplicas del Deployment <shop> pasó a <ready>. El status.readyReplicas del Website sigue siendo <have>.
        # The program may finish its work on the first change, and stands still before it writes the Deployment's args again.
        - doing: { en: The Website changes again while your program works on it, es: El Website vuelve a cambiar mientras tu programa trabaja en él }
          program: { do: pause, before: Last <word> }
        - run: website <shop> 1 "Last <word>"
          caught: true
          within: 25s
          failure:
            en: Website <shop> got a new text. <found>
            es: El Website <shop> recibió un texto nuevo. <found>
        - run: website <shop> 0 Closed; sleep 1
          program: { do: resume, before: -text }
          wait: 2s
        - run: "! is website <shop> .status.observedGeneration 5 || is deployment <shop> .spec.replicas 0"
          failure:
            en: Generation 5 of Website <shop> wants 0 replicas, and its Deployment still has 1. But its status.observedGeneration is already 5.
            es: La generation 5 del Website <shop> pide 0 réplicas y su Deployment aún tiene 1. Pero su status.observedGeneration ya es 5.
        - program: { do: resume }

  - id: finalizer
    stage:
      title: { en: Leave nothing behind, es: No dejes nada atrás }
      hints: [{ say: sequence }, { say: others }]
      bashHints: [{ say: branch }, { say: order }]
      wrong:
        - sed -i 's/unregister "$name" && release "$name"/release "$name"; unregister "$name"/' operator.sh
        - sed -i 's/ && release/; release/' operator.sh
        - sed -i 's/hold "$name" || continue/hold "$name"/' operator.sh
        - sed -i '/^ *register/d; s/hold "$name" || continue/kubectl get website "$name" -o json | grep -q example.com.dns || { &; register "$name"; }/' operator.sh
      trial:
        - *empty
        - start: true
          run: website <shop> 0 Closed
          until: record <shop>; registered <shop>
          keep: value
          within: 25s
          failure:
            en: In the ConfigMap records of the namespace dns, data.<shop> is "<value>" instead of "<shop>.default.svc".
            es: En el ConfigMap records del namespace dns, data.<shop> es "<value>" en vez de "<shop>.default.svc".
        - doing: { en: A Website is deleted while your program is down, es: Se borra un Website mientras tu programa está caído }
          run: sleep 2
          program: { do: stop }
        - run: kubectl delete website <shop> --wait=false; sleep 3; exists website <shop>
          failure:
            en: Website <shop> was deleted while your program was down. It is gone, and its DNS record stays.
            es: El Website <shop> se borró mientras tu programa estaba caído. Desapareció, y su registro DNS sigue ahí.
        - program: { do: start }
          until: cleaned <shop>
          keep: left
          within: 25s
          failure:
            en: "Website <shop> was deleted. Still there: <left>."
            es: "Se borró el Website <shop>. Todavía queda: <left>."
        - doing: { en: Another team writes just before you do, es: Otro equipo escribe justo antes que tú }
          program: { do: pause, before: finalizers }
        - run: website <blog> 0 Closed
          caught: true
          within: 25s
          failure:
            en: Website <blog> is new, and your program has not tried to give it a finalizer.
            es: El Website <blog> es nuevo, y tu programa no ha intentado ponerle un finalizer.
        - run: forgotten <blog>
          failure:
            en: Website <blog> has a DNS record, and no finalizer yet. If it were deleted now, the record would stay.
            es: El Website <blog> tiene registro DNS y aún no tiene finalizer. Si se borrara ahora, el registro se quedaría.
        - run: |
            kubectl patch website <blog> --type merge -p 'metadata: {finalizers: [example.com/backup]}'
          program: { do: resume, before: <blog>.default.svc }
          caught: true
          within: 35s
          failure:
            en: Another team gave Website <blog> a finalizer just before you did. Since then, your program has not tried to write its DNS record.
            es: Otro equipo le puso un finalizer al Website <blog> justo antes que tú. Desde entonces, tu programa no ha intentado escribir su registro DNS.
        - run: finalizers <blog>; finalizers <blog> | grep ' ' | grep -q example.com/backup
          keep: list
          failure:
            en: Another team added the finalizer example.com/backup just before you added yours. Website <blog> needs both as you write its DNS record, and has [<list>].
            es: Otro equipo añadió el finalizer example.com/backup justo antes que tú el tuyo. El Website <blog> necesita ambos cuando escribes su registro DNS, y tiene [<list>].
        - run: |
            kubectl patch configmap records -n dns -p 'data: {chat: chat.example.com}'
            kubectl delete website <blog> --wait=false
          program: { do: resume }
          until: finalizers <blog>; test "$(finalizers <blog>)" = example.com/backup
          keep: list
          within: 35s
          failure:
            en: "Website <blog> was deleted. Only the other team's finalizer, example.com/backup, should be left. Finalizers: [<list>]."
            es: "Se borró el Website <blog>. Solo debería quedar el finalizer del otro equipo, example.com/backup. Finalizers: [<list>]."
        - run: sleep 5; forgotten <blog>
          failure:
            en: Your finalizer is off the deleted Website <blog>, and its DNS record is there.
            es: Tu finalizer ya no está en el Website borrado <blog>, y su registro DNS existe.
        - run: test "$(record chat)" = chat.example.com
          failure:
            en: Another team added the DNS record chat just before you wrote yours, and it is lost.
            es: Otro equipo añadió el registro DNS chat justo antes de que escribieras el tuyo, y se perdió.
        - run: |
            kubectl patch website <blog> --type merge -p 'metadata: {finalizers: null}'
        # The newest Website is first in every list, so the writes that are counted are for that.
        - doing: { en: Your program is killed while it sets a Website up, es: Tu programa muere mientras prepara un Website }
          killAfterWrites: 4
          run: website <mail>-$((9 - <round>)) 0 Closed
          wait: 3s
          until: |
            name=<mail>-$((9 - <round>))
            echo $name $(record $name | grep . || echo -) $(kubectl get website,deployment,service $name --ignore-not-found -o jsonpath='{.items[*].kind}')
            registered $name && test "$(uids $name | wc -w)" = 2
          keep: name value kinds
          within: 35s
          failure:
            en: "Website <name> is new. Its DNS record: <value>. Objects of that name: <kinds>."
            es: "El Website <name> es nuevo. Su registro DNS: <value>. Objetos con ese nombre: <kinds>."
        - run: kubectl delete websites --all --wait=false
          until: all_cleaned <mail>-{5,6,7,8}
          keep: name left
          within: 45s
          failure: &uncleaned
            en: "Website <name> was deleted. Still there: <left>."
            es: "Se borró el Website <name>. Todavía queda: <left>."
        # A cache of the ConfigMap does not show the record yet when the Website is deleted.
        - doing: { en: "A watch is late, and a new Website is deleted at once", es: Un watch llega tarde y un Website nuevo se borra enseguida }
          lateWatch: &late { resource: configmaps, by: 5s }
          run: website <chat> 0 Closed
          until: echo <chat>; registered <chat>
          keep: name
          within: 35s
          failure: &unregistered
            en: Website <name> lacks its DNS record.
            es: Al Website <name> le falta su registro DNS.
        - lateWatch: *late
          run: kubectl delete website <chat> --wait=false
          until: all_cleaned <chat>
          keep: name left
          within: 35s
          failure: *uncleaned
        - doing: { en: Your program is killed while it cleans up, es: Tu programa muere mientras limpia }
          run: for number in 1 2 3 4; do website <shop>-$number 0 Closed; done
          until: for name in <shop>-{1,2,3,4}; do registered $name || { echo $name; exit 1; }; done
          keep: name
          within: 45s
          failure: *unregistered
        # After the first kill, each round begins at the program's start.
        - wait: 2s
        - killAfterWrites: 2
          run: kubectl delete website <shop>-<round> --wait=false
          program: { do: kill }
          wait: 12s
          until: cleaned <shop>-<round>
          keep: left
          within: 40s
          failure:
            en: "Website <shop>-<round> was deleted. Still there: <left>."
            es: "Se borró el Website <shop>-<round>. Todavía queda: <left>."
        - doing: { en: A write fails while your program cleans up, es: Una escritura falla mientras tu programa limpia }
          failWrites: 2
          run: kubectl delete website <shop>-$((<round> + 2)) --wait=false
          until: all_cleaned <shop>-$((<round> + 2))
          keep: name left
          within: 40s
          failure: *uncleaned
        - doing: { en: A read fails while your program cleans up, es: Una lectura falla mientras tu programa limpia }
          run: for number in 1 2 3 4 5; do website <wiki>-$number 0 Closed; done
          until: for name in <wiki>-{1,2,3,4,5}; do registered $name || { echo $name; exit 1; }; done
          keep: name
          within: 45s
          failure: *unregistered
        - wait: 2s
        - failReads: 3
          run: kubectl delete website <wiki>-<round> --wait=false
          until: cleaned <wiki>-<round>
          keep: left
          within: 40s
          failure:
            en: "Website <wiki>-<round> was deleted. Still there: <left>."
            es: "Se borró el Website <wiki>-<round>. Todavía queda: <left>."
        # A program with a cache reads only when it starts.
        - program: { do: stop }
        - failReads: 1
          run: kubectl delete website <wiki>-5 --wait=false
          program: { do: start }
          until: all_cleaned <wiki>-5
          keep: name left
          within: 40s
          failure: *uncleaned
        - doing: { en: The DNS provider refuses all changes for a while, es: El proveedor de DNS rechaza todos los cambios un rato }
          run: |
            kubectl patch configmap records -n dns -p 'immutable: true'
            kubectl delete website <wiki>-4 --wait=false
          wait: 10s
        # Only a new ConfigMap is mutable again. The program must not find it missing.
        - program: { do: pause }
        - run: kubectl get configmap records -n dns -o json | jq 'del(.immutable)' | kubectl replace --force -f -
          program: { do: resume }
          until: cleaned <wiki>-4
          keep: left
          within: 40s
          failure:
            en: "Website <wiki>-4 was deleted while the ConfigMap records refused all changes for 10 s. Still there: <left>."
            es: "El Website <wiki>-4 se borró mientras el ConfigMap records rechazaba todo cambio durante 10 s. Todavía queda: <left>."

  - id: rights
    stage:
      title: { en: "In a pod, with the least rights", es: "En un pod, con los permisos mínimos" }
      programs: []
      hints: [{ say: logs }, { say: verbs }, { say: rules }]
      wrong: ["sed -i 's/resourceNames: .records., //' rights.yaml"]
      trial:
        - *empty
        - doing: { en: Your operator moves into a pod, es: Tu operador se muda a un pod }
          start: true
          run: bash deploy.sh; kubectl rollout status deployment operator --timeout 100s
          within: 120s
          failure:
            en: bash deploy.sh has not brought up the Deployment operator.
            es: bash deploy.sh no ha puesto en marcha el Deployment operator.
        - doing: { en: Somebody creates a Website, es: Alguien crea un Website }
          run: website <shop> 1 "Fresh <word>"; soon says <shop> "Fresh <word>"
          within: 90s
          failure:
            en: Your operator runs in its pod, but Website <shop> does not answer. See kubectl logs deployment/operator.
            es: Tu operador corre en su pod, pero el Website <shop> no responde. Mira kubectl logs deployment/operator.
        - run: soon is website <shop> .status.readyReplicas 1
          failure:
            en: Website <shop> answers, but its status does not say that a replica is ready.
            es: El Website <shop> responde, pero su status no dice que una réplica esté lista.
        - run: soon registered <shop>
          failure:
            en: Website <shop> answers, but it has no DNS record.
            es: El Website <shop> responde, pero no tiene registro DNS.
        - doing: { en: Its objects are changed by hand, es: Sus objetos se cambian a mano }
          run: |
            kubectl scale deployment <shop> --replicas 2
            kubectl patch service <shop> --type json -p '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": 9}]'
            healed() { is deployment <shop> .spec.replicas 1 && says <shop> "Fresh <word>"; }
            sleep 2; soon healed
          within: 90s
          failure:
            en: Somebody changed the Deployment and the Service of <shop>, and your operator has not put both back.
            es: Alguien cambió el Deployment y el Service de <shop>, y tu operador no ha restaurado los dos.
        - doing: { en: The Website is deleted, es: Se borra el Website }
          run: kubectl delete website <shop> --wait=false; soon gone website <shop>; soon forgotten <shop>
          within: 120s
          failure:
            en: Website <shop> was deleted, and it or its DNS record is still there.
            es: Se borró el Website <shop>, y él o su registro DNS siguen ahí.
        - doing: { en: What else may its account do?, es: ¿Qué más puede hacer su cuenta? }
          run: |
            account=system:serviceaccount:default:$(kubectl get deployment operator -o jsonpath='{.spec.template.spec.serviceAccountName}')
            for right in 'get secrets' 'create pods' 'patch configmaps/operator' 'create rolebindings' 'create websites' 'delete websites' \
              'delete deployments' 'patch daemonsets' 'create deployments -n kube-system' 'get secrets -n dns' 'patch configmaps/billing -n dns' 'delete configmaps/records -n dns'; do
              if kubectl auth can-i $right --as "$account" --quiet; then echo "$right"; exit 1; fi
            done
          keep: right
          failure:
            en: "Your operator works, but its account may also do this, which it never needs: <right>. So may whoever breaks into its pod."
            es: "Tu operador funciona, pero su cuenta también puede hacer esto, que nunca necesita: <right>. Lo mismo puede quien se cuele en su pod."

  - { id: real, picture: [close-up/controller, deployment/hello] }
