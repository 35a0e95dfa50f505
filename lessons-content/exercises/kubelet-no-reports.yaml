title: { en: A worker has gone quiet, es: Un worker se ha callado }
skills: [kubelet]
study: [kubelet-exits]
minutes: 3
find: [<wrong>]
draw: { wrong: [Webhok, RBAC, webhooks] }
settle: 55s
breaks: |
  ssh node-1 'sed -i "s/mode: Webhook/mode: <wrong>/" /var/lib/kubelet/config.yaml; systemctl restart kubelet'
picture: [nodes]
text:
  en: "`node-1` has been NotReady since a security review. Find out why on that machine, and repair it."
  es: "`node-1` está NotReady desde una revisión de seguridad. Averigua por qué en esa máquina y arréglalo."
goals:
  ready:
    en: "`node-1` is Ready, and no less secure than `cp-1`."
    es: "`node-1` listo, y no menos seguro que `cp-1`."
    check:
      like: { target: node/node-1, ready: true }
      and:
        - succeeds: >-
            kubectl get --raw /api/v1/nodes/node-1/proxy/configz | jq -e '.kubeletconfig.authorization.mode == "Webhook"'
      stableFor: 1s
hints:
  - { en: "`systemctl status` shows whether the kubelet runs, and `journalctl -u` shows why not.", es: "`systemctl status` muestra si el kubelet corre, y `journalctl -u`, por qué no." }
  - { en: Look at `authorization` in `/var/lib/kubelet/config.yaml`. The file on `cp-1` has the right mode., es: Mira `authorization` en `/var/lib/kubelet/config.yaml`. El archivo de `cp-1` tiene el modo correcto. }
solutions:
  - |
    ssh node-1 journalctl -u kubelet -n 5
    ssh node-1 'sed -i "s/mode: <wrong>/mode: Webhook/" /var/lib/kubelet/config.yaml'
    ssh node-1 systemctl restart kubelet
alsoWrong: { "mode: Webhook": "mode: AlwaysAllow" }
decoys: [ssh node-1 systemctl restart kubelet]
note:
  en: The kubelet does not know the authorization mode `<wrong>`, so it exited at every start. Such an error appears only in the journal of the node.
  es: El kubelet no conoce el modo de autorización `<wrong>`, así que terminaba en cada arranque. Un error así solo aparece en el journal del nodo.
