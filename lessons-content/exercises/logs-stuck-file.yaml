title: { en: One bad file in the queue, es: Un archivo malo en la cola }
skills: [logs]
study: [inside-a-pod]
minutes: 2
find: [<bad>]
setup: |
  k run <app> --image=busybox:1.37 -- sh -c 'mkdir /tmp/queue; while sleep 5; do for file in $(ls /tmp/queue); do grep -q total /tmp/queue/$file || echo "cannot read /tmp/queue/$file"; done; done'
  sleep 2
breaks: |
  k exec <app> -- sh -c 'for name in <first> <second> <third> <fourth> <fifth>; do echo total 12 > /tmp/queue/$name; done; echo 12 > /tmp/queue/<bad>'
settle: 5s
picture: [pod/<app>]
text:
  en: The program in the pod `<app>` keeps orders as files, and complains about one of them again and again. Remove that file. The other orders exist nowhere else.
  es: El programa del pod `<app>` guarda pedidos como archivos, y se queja de uno una y otra vez. Borra ese archivo. Los demás pedidos no existen en ningún otro lugar.
goals:
  removed:
    en: The bad file is gone, and all other orders are still there.
    es: Borrar el archivo defectuoso, y conservar los demás pedidos.
    check:
      succeeds: kubectl exec <app> -- sh -c 'cd /tmp/queue && test ! -e <bad> && cat <first> <second> <third> <fourth> <fifth>'
      stableFor: 1s
hints:
  - en: "`kubectl logs` shows the complaint, with the file's path."
    es: "`kubectl logs` muestra la queja, con la ruta del archivo."
  - en: "`kubectl exec` runs the command after `--` in the container. `rm FILE` removes a file."
    es: "`kubectl exec` ejecuta en el contenedor el comando que sigue a `--`. `rm ARCHIVO` borra un archivo."
solutions:
  - |
    kubectl logs <app>
    kubectl exec <app> -- rm /tmp/queue/<bad>
decoys:
  - kubectl exec <app> -- sh -c 'rm /tmp/queue/*'
note:
  en: The log named the file. A new container would have stopped the complaint too, but it starts without any of the orders.
  es: El log nombraba el archivo. Un contenedor nuevo también habría acabado con la queja, pero arranca sin ninguno de los pedidos.
