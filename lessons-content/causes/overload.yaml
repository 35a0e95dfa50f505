# A pod of the application serves 100 requests per second with one core. At its peak, each crowd asks for about twice what the pods can do.
area: workloads
causes:
  busiest-day:
    study: [hpa-unknown]
    skills: [autoscaling, deployments]
    weight: 3
    needs: [busyApp]
    subject: Deployment/<namespace>/<app>
    marks: { en: two pods are too few for the crowd, es: dos pods no bastan para tanta gente }
    source: { title: "Chef: Supermarket Intermittent Unresponsiveness", url: "https://www.chef.io/blog/2014/07/10/supermarket-intermittent-unresponsiveness-postmortem/" }
    breaks: k scale deployment <app> --replicas=2
    develops: { visitors: 400, over: 2m, settle: 80s }
    look: k describe deployment <app>
    shows: " 2 desired"
    en: The busiest day of the year brought 400 requests per second. A pod of `<app>` serves 100 with its one core, and there were two, without an autoscaler. The rest waited in their queues.
    es: El día más concurrido del año trajo 400 peticiones por segundo. Un pod de `<app>` atiende 100 con su único núcleo, y había dos, sin autoescalador. Las demás esperaban en sus colas.
    solutions: [[k scale deployment <app> --replicas=8]]
  autoscaler-at-maximum:
    study: [hpa-unknown]
    skills: [autoscaling]
    weight: 3
    needs: [busyApp]
    subject: Deployment/<namespace>/<app>
    marks: { at: horizontalpodautoscaler/<namespace>/<app>, en: autoscaler stops at 3 pods, es: el autoescalador se detiene en 3 pods }
    source: { title: "Better Programming: Kubernetes Lessons in Alerting", url: "https://medium.com/better-programming/kubernetes-lessons-in-alerting-a0b7a455e89d" }
    breaks: |
      k set resources deployment <app> --requests=cpu=400m --limits=cpu=500m
      k autoscale deployment <app> --min=3 --max=3 --cpu=80%
      k patch hpa <app> -p 'spec: {minReplicas: 2}'
    develops: { visitors: 300, over: 2m, settle: 80s }
    shortCuts: { newGuard: refuse }
    look: k get hpa <app> -o yaml
    shows: "maxReplicas: 3\n"
    en: The autoscaler of `<app>` was allowed three pods, which had been plenty when it was written. The crowd needed six or more. It said so in its condition `ScalingLimited`, and nobody had an alert on that.
    es: El autoescalador de `<app>` podía llegar a tres pods, que sobraban cuando se escribió. La multitud necesitaba seis o más. Lo decía en su condición `ScalingLimited`, y nadie tenía una alerta para ella.
    solutions: [["k patch hpa <app> -p 'spec: {maxReplicas: 14}'"]]
  probe-kills-slow-pods:
    study: [impatient-probe]
    skills: [probes, autoscaling]
    weight: 3
    needs: [busyApp]
    subject: Deployment/<namespace>/<app>
    marks: { en: liveness probe kills pods that are only busy, es: la sonda de liveness mata pods solo ocupados }
    source: { title: "danielfm.me: Pain(less) NGINX Ingress", url: "http://danielfm.me/posts/painless-nginx-ingress.html" }
    breaks: |
      k patch deployment <app> -p 'spec: {replicas: 2, template: {spec: {containers: [{name: <app>, livenessProbe: {httpGet: {path: /healthz, port: <appPort>}, initialDelaySeconds: 10, periodSeconds: 5, timeoutSeconds: 1, failureThreshold: 2}}]}}}'
    develops: { visitors: 400, over: 90s, settle: 80s }
    shortCuts: { newGuard: refuse }
    look: k describe deployment <app>
    shows: "timeout=1s period=5s successThreshold=1 failureThreshold=2"
    en: A crowd made the two pods of `<app>` slow, and their liveness probe, which waits in the same queue, gave up after one second. The kubelet killed a pod that was only busy, the other got all requests, and it was killed too.
    es: Una multitud hizo lentos los dos pods de `<app>`, y su sonda de liveness, que espera en la misma cola, se rendía al cabo de un segundo. El kubelet mataba un pod que solo estaba ocupado, el otro recibía todas las peticiones, y moría también.
    solutions:
      - - "k patch deployment <app> -p 'spec: {replicas: 8, template: {spec: {containers: [{name: <app>, livenessProbe: {timeoutSeconds: 10, periodSeconds: 10, failureThreshold: 6}}]}}}'"
  noisy-neighbour:
    study: [exit-137]
    skills: [resources]
    weight: 3
    needs: [busyApp]
    subject: Deployment/analytics/reports
    marks: { en: no CPU limit; takes the nodes' cores, es: sin límite de CPU; acapara los núcleos }
    source: { title: "Universe: Search and Reporting Outage", url: "https://status.universe.com/incidents/115n3vxqwzcf" }
    develops:
      run: |
        nodes=$(kubectl get nodes -l '!node-role.kubernetes.io/control-plane' -o name | wc -l)
        kubectl create namespace analytics
        kubectl -n analytics create -f - <<END
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: reports }
        spec:
          replicas: $nodes
          strategy: { type: Recreate }
          selector: { matchLabels: { app: reports } }
          template:
            metadata: { labels: { app: reports } }
            spec:
              affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: reports } } }] } }
              containers: [{ name: reports, image: '<batchImage>:3.2', resources: { requests: { cpu: $((nodes * 750))m } } }]
        END
      visitors: 100
      over: 2m
      settle: 80s
    keeps: [Deployment/analytics/reports]
    look: kubectl -n analytics get deployment reports -o jsonpath='{..resources}'
    shows: '{"requests"'
    en: The yearly `reports` of another team ran on every node, without a CPU limit. A busy node shares its cores by CPU requests, and `<app>` requested only 100m, far less than it needed at the busy hour.
    es: Los `reports` anuales de otro equipo corrían en todos los nodos, sin límite de CPU. Un nodo saturado reparte sus núcleos según los requests de CPU, y `<app>` pedía solo 100m, mucho menos de lo que necesitaba en la hora punta.
    solutions:
      - - kubectl -n analytics set resources deployment reports --requests=cpu=500m --limits=cpu=2
        - k set resources deployment <app> --requests=cpu=500m
