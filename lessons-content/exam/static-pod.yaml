title: { en: A static pod, es: Un static pod }
certs: [CKA/pod-placement]
weight: 5
study: [hand-kubelet, static-pod-typo]
skills: [static-pods]
draw: { tag: ["1.26", "1.27", "1.28"] }
host: node-1
settle: 5s
setup: |
  ssh node-1 'mkdir -p /etc/kubernetes/<dir>; sed -i "s#^staticPodPath:.*#staticPodPath: /etc/kubernetes/<dir>#" /var/lib/kubelet/config.yaml; systemctl restart kubelet'
goals:
  path:
    en: Write the directory in which this kubelet looks for static pods to `/opt/answer`.
    es: Escribe en `/opt/answer` el directorio en el que este kubelet busca los static pods.
    check: { answer: { host: node-1, is: /etc/kubernetes/<dir> } }
  pod:
    en: Run the static pod `<app>` here, in the namespace `default`, with the image `nginx:<tag>`.
    es: Ejecuta aquí el static pod `<app>`, en el namespace `default`, con la imagen `nginx:<tag>`.
    check:
      like:
        target: pod/<app>-node-1
        ready: true
        has: { metadata: { annotations: { kubernetes.io/config.source: file }, ownerReferences: [{ kind: Node }] }, spec: { containers: [{ image: "nginx:<tag>" }] } }
    diagnosis: |
      kubectl -n default get pod <app>-node-1 && exit
      seen=$(ssh node-1 grep -rlw <app> /etc/kubernetes/manifests)
      [ -n "$seen" ] && ! ssh node-1 grep -rqw <app> /etc/kubernetes/<dir> &&
        found "The manifest is %s, but this kubelet reads /etc/kubernetes/<dir>." \
          "El manifiesto es %s, pero este kubelet lee /etc/kubernetes/<dir>." "$seen"
solutions:
  - |
    ssh node-1 grep staticPodPath /var/lib/kubelet/config.yaml
    ssh node-1 'echo /etc/kubernetes/<dir> > /opt/answer'
    kubectl run <app> --image=nginx:<tag> --dry-run=client -o yaml > pod.yaml
    scp pod.yaml node-1:/etc/kubernetes/<dir>/
alsoWrong:
  "node-1:/etc/kubernetes/<dir>/": "node-1:/etc/kubernetes/manifests/"
  "<app> --image=nginx:<tag> --dry-run=client": <app>-node-1 --image=nginx:<tag>
