title: { en: A kernel of its own, es: Un kernel propio }
skills: [pod-security]
study: [one-node-refuses]
hardening: 7
minutes: 3
settle: 6s
setup: |
  ssh node-1 'cat >> /etc/containerd/config.toml; systemctl restart containerd' <<EOF
  [plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runsc]
    runtime_type = "io.containerd.runsc.v1"
  EOF
  sleep 5
  k create deployment <app> --image=busybox:1.37 -- sh -c 'trap exit TERM; sleep infinity & wait'
picture: [deployment/<app>]
text:
  en: The Deployment `<app>` runs code from customers. gVisor would keep it away from the node's kernel, and containerd on `node-1` already has a runtime for it. A RuntimeClass (`node.k8s.io/v1`) names such a runtime as its `handler`.
  es: El Deployment `<app>` ejecuta código de clientes. gVisor lo apartaría del kernel del nodo, y containerd en `node-1` ya tiene un runtime para ello. Una RuntimeClass (`node.k8s.io/v1`) nombra un runtime así en su `handler`.
goals:
  class:
    en: The RuntimeClass `<class>` stands for gVisor.
    es: Una RuntimeClass `<class>` que represente a gVisor.
    check: { like: { target: runtimeclass/<class>, has: { handler: runsc } }, stableFor: 1s }
  sandboxed:
    en: The pod of `<app>` runs with `<class>`, and its `dmesg` shows gVisor.
    es: Que el pod de `<app>` corra con `<class>` y su `dmesg` muestre gVisor.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { template: { spec: { runtimeClassName: <class> } } } } }
      and: [{ succeeds: kubectl exec deployment/<app> -- dmesg | grep -q gVisor }]
      stableFor: 1s
hints:
  - en: The name of the runtime follows `runtimes.` in `/etc/containerd/config.toml` on the node. `runc` is the usual one.
    es: El nombre del runtime sigue a `runtimes.` en `/etc/containerd/config.toml`, en el nodo. `runc` es el habitual.
  - en: A RuntimeClass has no `spec`, so `handler` stands beside `metadata`. A pod chooses the class with `runtimeClassName` in its `spec`.
    es: Una RuntimeClass no tiene `spec`, así que `handler` va junto a `metadata`. Un pod elige la clase con `runtimeClassName` en su `spec`.
solutions:
  - |
    ssh node-1 grep runtimes /etc/containerd/config.toml
    kubectl apply -f - <<EOF
    apiVersion: node.k8s.io/v1
    kind: RuntimeClass
    metadata: { name: <class> }
    handler: runsc
    EOF
    kubectl patch deployment <app> -p 'spec: { template: { spec: { runtimeClassName: <class> } } }'
alsoWrong: { "handler: runsc": "handler: gvisor" }
note:
  en: Ordinary containers share the node's kernel. gVisor answers their system calls itself, so a bug in that kernel is harder to reach.
  es: Los contenedores normales comparten el kernel del nodo. gVisor responde él mismo a sus llamadas al sistema, así que es más difícil alcanzar un fallo de ese kernel.
