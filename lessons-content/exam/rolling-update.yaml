title: { en: A rolling update without a gap, es: Un rolling update sin cortes }
certs: [CKA/rollouts, CKAD/rolling-updates]
weight: 5
study: [rolling-update, first-rollout]
skills: [rollouts]
draw: { count: 3..4, surge: 1..2, tag: ["1.27", "1.28"], ticket: 100..999 }
namespace: <ns>
setup: k create deployment <app> --image=nginx:1.26 --replicas=<count>
text:
  en: Change the Deployment `<app>`, without deleting it.
  es: Modifica el Deployment `<app>`, sin borrarlo.
goals:
  strategy:
    en: In an update, no pod may be unavailable, and the maximum surge is <surge> (a number, not a percentage).
    es: En una actualización no puede faltar ningún pod, y el surge máximo es <surge> (un número, no un porcentaje).
    check:
      like: { target: deployment/<ns>/<app>, has: { spec: { strategy: { rollingUpdate: { maxSurge: <surge>, maxUnavailable: { $any: [0, 0%] } } } } } }
  image:
    en: Roll out the image `nginx:<tag>`.
    es: Despliega la imagen `nginx:<tag>`.
    check:
      like: { target: deployment/<ns>/<app>, ready: true, has: { spec: { replicas: <count>, template: { spec: { containers: [{ image: "nginx:<tag>" }] } } } } }
  cause:
    en: The rollout history shows `ticket <ticket>` as the cause of the newest revision.
    es: El historial de rollouts debe mostrar `ticket <ticket>` como causa de la última revisión.
    check:
      succeeds: |
        seen=$(kubectl -n <ns> rollout history deployment <app> | grep . | tail -n 1)
        echo "$seen" | grep -q 'ticket <ticket>' ||
          found "The rollout history ends with %s, without ticket <ticket>." \
            "El historial del rollout termina con %s, sin ticket <ticket>." "$seen"
    diagnosis: |
      seen=$(kubectl -n <ns> get deployment <app> -o json | jq -r '.metadata.annotations | to_entries[] | select(.value == "ticket <ticket>").key')
      [ -n "$seen" ] && [[ $seen != *kubernetes.io/change-cause* ]] &&
        found "The ticket is in the annotation %s, but the history shows kubernetes.io/change-cause." \
          "El ticket está en la anotación %s, pero el historial muestra kubernetes.io/change-cause." "$seen"
solutions:
  - |
    kubectl -n <ns> patch deployment <app> -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":<surge>,"maxUnavailable":0}}}}'
    kubectl -n <ns> set image deployment/<app> nginx=nginx:<tag>
    kubectl -n <ns> annotate deployment <app> kubernetes.io/change-cause='ticket <ticket>'
alsoWrong: { kubernetes.io/change-cause: cause }
shortCuts: { recreate: refuse }
