# A node runs out of something. Each fills up again within five minutes of a clean-up, so that a repair that does not hold shows in one night.
area: nodes
causes:
  log-fills-disk:
    study: [pods-sent-away]
    skills: [kubelet]
    weight: 3
    source: { title: "Tarsnap: report on an outage by a log that filled the disk", url: "https://mail.tarsnap.com/tarsnap-announce/msg00035.html" }
    subject: Node/<storeNode>
    marks: { en: "logs of archiver fill the disk of <storeNode>", es: "archiver llena el disco de <storeNode>" }
    breaks: |
      kubectl create namespace archive
      kubectl -n archive create -f - <<'EOF'
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: archiver }
      spec:
        selector: { matchLabels: { app: archiver } }
        template:
          metadata: { labels: { app: archiver } }
          spec:
            terminationGracePeriodSeconds: 1
            nodeSelector: { kubernetes.io/hostname: <storeNode> }
            containers:
              - name: archiver
                image: busybox:1.36
                env: [{ name: KEEP_LOGS, value: '100' }]
                command: [sh, -c]
                args:
                  - |
                    while sleep 15; do
                      echo "upload failed, trying again; details in /logs"
                      fallocate -l 3G /logs/upload-$(date +%s).log
                      ls -r /logs/* | tail -n +$((KEEP_LOGS + 1)) | xargs rm -f
                    done
                volumeMounts: [{ name: logs, mountPath: /logs }]
            volumes: [{ name: logs, hostPath: { path: /var/log/archiver, type: DirectoryOrCreate } }]
      EOF
    develops:
      run: |
        ssh <storeNode> 'mkdir -p /var/log/archiver; cd /var/log/archiver; rm -f *; for n in $(seq 17); do fallocate -l 3G upload-$(($(date +%s) - 15 * n)).log; done'
      settle: 100s
    alert:
      name: NodeFilesystemSpaceFillingUp
      measure: |
        ssh <storeNode> df --output=pcent /
      above: 70
      en: "The disk of <storeNode> is {value} % full."
      es: "El disco de <storeNode> está al {value} %."
    keeps: [Deployment/archive/archiver]
    look: kubectl -n archive set env deployment archiver --list
    shows: KEEP_LOGS=100
    en: "`archiver` logged every failed upload to a `hostPath`, and kept more logs than the disk of `<storeNode>` holds. The kubelet evicted pod after pod, which frees no `hostPath`. `<store>` has its volume on that node, so it could start nowhere else. `DiskPressure` lasts five minutes longer, unless the kubelet restarts."
    es: "`archiver` anotaba cada subida fallida en un `hostPath` y guardaba más logs de los que caben en el disco de `<storeNode>`. El kubelet desalojó un pod tras otro, lo que no libera un `hostPath`. `<store>` tiene su volumen en ese nodo y no podía arrancar en otro. `DiskPressure` dura cinco minutos más, salvo que se reinicie el kubelet."
    solutions:
      - - kubectl -n archive set env deployment archiver KEEP_LOGS=2
        - ssh <storeNode> 'rm /var/log/archiver/*; systemctl restart kubelet'
        - kubectl delete pods -A --field-selector status.phase=Failed
  neighbour-takes-memory:
    study: [exit-137]
    skills: [resources]
    weight: 3
    source: { title: "Blue Matador: Post Mortem: Kubernetes Node OOM", url: "https://www.bluematador.com/blog/post-mortem-kubernetes-node-oom" }
    subject: Deployment/logging/forwarder
    marks: { en: forwarder buffers 7 GiB and has no limit, es: forwarder acumula 7 GiB sin límite }
    # The full buffer leaves about 700Mi free, which is above the kubelet's default threshold.
    breaks: |
      ssh <storeNode> 'echo "evictionHard: { memory.available: 1Gi, nodefs.available: 10% }" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
      kubectl create namespace logging
    develops:
      run: |
        kubectl -n logging create -f - <<'EOF'
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: forwarder }
        spec:
          strategy: { type: Recreate }
          selector: { matchLabels: { app: forwarder } }
          template:
            metadata: { labels: { app: forwarder } }
            spec:
              terminationGracePeriodSeconds: 1
              priorityClassName: system-node-critical
              nodeSelector: { kubernetes.io/hostname: <storeNode> }
              containers:
                - name: forwarder
                  image: busybox:1.36
                  env: [{ name: BUFFER_MB, value: '7168' }]
                  command: [sh, -c]
                  args:
                    - |
                      for mb in $(seq 256 256 $BUFFER_MB); do
                        fallocate -l 256M /buffer/chunk-$mb
                        echo "the log server is behind; $mb MB buffered"
                        sleep 2
                      done
                      echo "the buffer is full; dropping the oldest lines"
                      sleep infinity
                  volumeMounts: [{ name: buffer, mountPath: /buffer }]
              volumes: [{ name: buffer, emptyDir: { medium: Memory } }]
        EOF
      settle: 100s
    alert:
      name: NodeMemoryHighUtilization
      measure: |
        ssh <storeNode> free | awk '/Mem/ { print 100 * ($2 - $7) / $2 }'
      above: 85
      en: "<storeNode> uses {value} % of its memory."
      es: "<storeNode> usa el {value} % de su memoria."
    keeps: [Deployment/logging/forwarder]
    look: kubectl -n logging get deployment forwarder -o jsonpath='{..env[0].value} MB, resources {..resources}'
    shows: 7168 MB, resources {}
    en: "`forwarder` buffered logs in memory, with no limit, until `<storeNode>` had none left. The kubelet never evicts a pod with a critical priority, so it evicted the neighbours. `<store>` has its volume there, and had to wait. `MemoryPressure` lasts five minutes longer, unless the kubelet restarts."
    es: "`forwarder` acumuló logs en memoria, sin límite, hasta que `<storeNode>` se quedó sin ella. El kubelet nunca desaloja un pod de prioridad crítica, así que desalojó a sus vecinos. `<store>` tiene allí su volumen y tuvo que esperar. `MemoryPressure` dura cinco minutos más, salvo que se reinicie el kubelet."
    solutions:
      - - kubectl -n logging set env deployment forwarder BUFFER_MB=512
        - kubectl -n logging set resources deployment forwarder --limits=memory=1Gi
        - sleep 10; ssh <storeNode> systemctl restart kubelet
        - kubectl delete pods -A --field-selector status.phase=Failed
  conntrack-fills:
    study: [after-the-reboot]
    skills: [kube-proxy]
    weight: 3
    source: { title: "loveholidays: Kubernetes Networking Problems Due to the Conntrack", url: "https://deploy.live/blog/kubernetes-networking-problems-due-to-the-conntrack/" }
    subject: Node/<storeNode>
    marks: { en: "conntrack table of <storeNode> is full at 768", es: "conntrack de <storeNode> se llena con 768" }
    # The table is tiny, because every connection costs the simulation an event.
    breaks: |
      kubectl -n kube-system get configmap kube-proxy -o yaml | sed 's/maxPerCore: null/maxPerCore: 0/' | kubectl replace -f -
      ssh <storeNode> 'echo net.netfilter.nf_conntrack_max = 768 > /etc/sysctl.d/60-small-machine.conf; sysctl --system'
      kubectl create namespace search
      kubectl -n search create deployment index --image=nginx:1.27
      kubectl -n search expose deployment index --port=80
    develops:
      run: |
        kubectl -n search create -f - <<'EOF'
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: crawler }
        spec:
          selector: { matchLabels: { app: crawler } }
          template:
            metadata: { labels: { app: crawler } }
            spec:
              terminationGracePeriodSeconds: 1
              nodeSelector: { kubernetes.io/hostname: <storeNode> }
              containers:
                - name: crawler
                  image: busybox:1.36
                  command: [sh, -c, 'while sleep 0.15; do nc -z -w 1 $INDEX_SERVICE_HOST 80; done']
        EOF
      settle: 100s
    keeps: [Deployment/search/crawler]
    look: ssh <storeNode> 'sysctl net.netfilter.nf_conntrack_max; grep -r conntrack /etc/sysctl.d'
    shows: "= 768\n"
    en: "`crawler` opened a new connection for every call, and the kernel remembers each for two minutes. The conntrack table of `<storeNode>` had room for 768. Once it was full, the kernel dropped new connections of every pod there."
    es: "`crawler` abría una conexión nueva en cada llamada, y el kernel recuerda cada una dos minutos. En la tabla conntrack de `<storeNode>` cabían 768. Cuando se llenó, el kernel descartaba las conexiones nuevas de todos sus pods."
    solutions: [["ssh <storeNode> 'sed -i s/768/262144/ /etc/sysctl.d/60-small-machine.conf; sysctl --system'"]]
