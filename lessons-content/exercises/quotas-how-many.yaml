title: { en: A quota that comes late, es: Una cuota que llega tarde }
skills: [quotas]
study: [must-specify]
draw: { most: [2, 4, 6] }
namespace: <ns>
setup: k create deployment <app> --image=nginx:1.27 --replicas=3
picture: [deployment/<ns>/<app>]
text:
  en: The namespace `<ns>` holds only the 3 pods of the Deployment `<app>`. You give it a ResourceQuota of <most> pods, and then scale the Deployment to 5. How many pods run afterwards?
  es: El namespace `<ns>` solo tiene los 3 pods del Deployment `<app>`. Le pones una ResourceQuota de <most> pods, y después escalas el Deployment a 5. ¿Cuántos pods corren al final?
options:
  two: { en: 2 pods, es: 2 pods, shows: "2/5" }
  three: { en: 3 pods, es: 3 pods, shows: "3/5" }
  four: { en: 4 pods, es: 4 pods, shows: "4/5" }
  five: { en: 5 pods, es: 5 pods, shows: "5/5" }
run:
  - kubectl -n <ns> create quota <quota> --hard=pods=<most>
  - sleep 2; kubectl -n <ns> scale deployment <app> --replicas=5
  - sleep 8; kubectl -n <ns> get deployment <app>
hints:
  - en: A quota is checked at one moment in the life of a pod.
    es: Una cuota se comprueba en un solo momento de la vida de un pod.
note:
  en: A quota refuses each new pod that would exceed it, and never stops one that runs. The scaling itself succeeds; the refusals are events of the ReplicaSet.
  es: Una cuota rechaza cada pod nuevo que la superaría, y nunca detiene uno que ya corre. El escalado en sí se acepta; los rechazos son eventos del ReplicaSet.
