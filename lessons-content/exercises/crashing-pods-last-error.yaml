title: { en: "What stopped it?", es: "¿Qué lo detuvo?" }
skills: [crashing-pods]
study: [last-words]
minutes: 1
find: [<bad>]
draw: { bad good next: 1000..9999 }
setup: |
  k create secret generic <app> --from-literal=main.sh='if [ -f /work/tried ]; then echo order <next> done; sleep infinity; fi
  touch /work/tried; echo order <good> done; echo fatal: cannot read order <bad>; exit 1'
  k create -f - <<EOF
  apiVersion: v1
  kind: Pod
  metadata: { name: <app> }
  spec:
    volumes: [{ name: app, secret: { secretName: <app> } }, { name: work, emptyDir: {} }]
    containers:
      - name: main
        image: busybox:1.37
        command: [sh, /app/main.sh]
        volumeMounts: [{ name: app, mountPath: /app }, { name: work, mountPath: /work }]
  EOF
settle: 20s
picture: [pod/<app>]
text:
  en: The pod `<app>` processes orders. It crashed once, and has run well since. The developers want the number of the order that made it crash.
  es: El pod `<app>` procesa pedidos. Falló una vez, y desde entonces funciona bien. Los desarrolladores quieren el número del pedido que lo hizo fallar.
goals:
  written:
    en: The file `answer.txt` holds the number of that order, and nothing else.
    es: El número de ese pedido, y nada más, en el archivo `answer.txt`.
    check: { answer: { path: /root/answer.txt, is: "<bad>" }, stableFor: 0s }
hints:
  - en: After a restart, `kubectl logs` shows only the log of the new container.
    es: Tras un reinicio, `kubectl logs` solo muestra el log del contenedor nuevo.
  - en: "`--previous` asks for the one before. `echo TEXT > FILE` writes a file."
    es: "`--previous` pide el del anterior. `echo TEXTO > ARCHIVO` escribe un archivo."
solutions:
  - |
    kubectl logs <app> --previous
    echo <bad> > answer.txt
note:
  en: Each container has its own log. `--previous` goes back by one, and only while the pod exists, so read it before you delete the pod.
  es: Cada contenedor tiene su propio log. `--previous` retrocede uno, y solo mientras existe el pod, así que léelo antes de borrarlo.
