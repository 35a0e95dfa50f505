title: { en: A PriorityClass, es: Una PriorityClass }
certs: [CKA/pod-placement]
weight: 4
study: [healthy-newcomer, search-pending]
skills: [placement]
draw: { high: 50..99, low: 10..49 }
namespace: <ns>
setup: |
  kubectl create priorityclass <first> --value=<low>000
  kubectl create priorityclass <second> --value=<high>000
  k create deployment <app> --image=nginx:1.27
goals:
  class:
    en: Create the PriorityClass `<class>`. Its value is 100 above the highest class whose name does not begin with `system-`.
    es: Crea la PriorityClass `<class>`. Su valor supera en 100 al de la clase más alta cuyo nombre no empieza por `system-`.
    check: { like: { target: priorityclass/<class>, has: { value: <high>100 } } }
  polite:
    en: Pods of that class never preempt other pods.
    es: Los pods de esa clase nunca deben desalojar a otros.
    check: { like: { target: priorityclass/<class>, has: { preemptionPolicy: Never } } }
  used:
    en: Make the Deployment `<app>` use it.
    es: Haz que el Deployment `<app>` la use.
    check: { like: { target: deployment/<ns>/<app>, ready: true, has: { spec: { template: { spec: { priorityClassName: <class> } } } } } }
solutions:
  - |
    kubectl get priorityclasses
    kubectl create priorityclass <class> --value=<high>100 --preemption-policy=Never
    kubectl -n <ns> patch deployment <app> -p '{"spec":{"template":{"spec":{"priorityClassName":"<class>"}}}}'
alsoWrong: { <high>100: <low>100 }
