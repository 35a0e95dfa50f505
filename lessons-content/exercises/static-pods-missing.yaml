title: { en: A manifest without a pod, es: Un manifiesto sin pod }
skills: [static-pods]
study: [pod-from-nowhere]
minutes: 3
find: [<wrong>]
draw: { wrong: [/etc/kubernetes/manifest, /etc/kubelet.d, /etc/kubernetes/pods] }
settle: 5s
breaks: |
  ssh node-1 'mkdir -p /etc/kubernetes/manifests; sed -i "s#^staticPodPath:.*#staticPodPath: <wrong>#" /var/lib/kubelet/config.yaml; systemctl restart kubelet'
  k run <app> --image=nginx:1.27 --dry-run=client -o yaml | ssh node-1 'cat > /etc/kubernetes/manifests/<app>.yaml'
picture: [node/node-1]
text:
  en: A colleague wrote `/etc/kubernetes/manifests/<app>.yaml` on `node-1`, but no pod appears, and there is no event. Find out why, and repair it.
  es: Un compañero escribió `/etc/kubernetes/manifests/<app>.yaml` en `node-1`, pero no aparece ningún pod ni hay eventos. Averigua por qué y arréglalo.
goals:
  running:
    en: The static pod `<app>-node-1` is Ready.
    es: El static pod `<app>-node-1` listo.
    check:
      like: { target: pod/<app>-node-1, ready: true, has: { metadata: { annotations: { kubernetes.io/config.source: file } } } }
      stableFor: 1s
hints:
  - { en: The manifest is valid. How does a kubelet know where to look for it?, es: El manifiesto es válido. ¿Cómo sabe un kubelet dónde buscarlo? }
  - { en: Read `staticPodPath` in `/var/lib/kubelet/config.yaml`. A change there needs a restart of the kubelet., es: Lee `staticPodPath` en `/var/lib/kubelet/config.yaml`. Un cambio ahí exige reiniciar el kubelet. }
solutions:
  - |
    ssh node-1 grep staticPodPath /var/lib/kubelet/config.yaml
    ssh node-1 sed -i s#<wrong>#/etc/kubernetes/manifests# /var/lib/kubelet/config.yaml
    ssh node-1 systemctl restart kubelet
decoys: [ssh node-1 systemctl restart kubelet]
note:
  en: This kubelet looked for static pods in `<wrong>`. `/etc/kubernetes/manifests` is only kubeadm's choice; `staticPodPath` decides.
  es: Este kubelet buscaba los static pods en `<wrong>`. `/etc/kubernetes/manifests` es solo la elección de kubeadm; quien decide es `staticPodPath`.
