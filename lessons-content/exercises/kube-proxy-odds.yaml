title: { en: The odds of a rule, es: La probabilidad de una regla }
skills: [kube-proxy]
study: [kube-proxy]
draw: { replicas: 3..4, rule: 1..2 }
settle: 10s
setup: |
  k create deployment <app> --image=nginx:1.27 --replicas=<replicas>
  k expose deployment <app> --port=80
picture: [close-up/packet, service/<app>]
text:
  en: The Service `<app>` has <replicas> Ready pods, and its chain `KUBE-SVC-…` has one rule for each. Which probability has kube-proxy written into rule number <rule> of these?
  es: El Service `<app>` tiene <replicas> pods listos, y su cadena `KUBE-SVC-…` tiene una regla para cada uno. ¿Qué probabilidad ha escrito kube-proxy en la número <rule> de esas reglas?
options:
  quarter: { en: a quarter, es: un cuarto, shows: probability 0.25 }
  third: { en: a third, es: un tercio, shows: probability 0.33 }
  half: { en: a half, es: un medio, shows: probability 0.50 }
run:
  - ssh node-1 iptables-save | grep '/<app> ->' | grep -o 'probability [0-9.]*' | sed -n <rule>p
hints:
  - { en: A rule sees only the connections that no earlier rule has taken., es: Una regla solo ve las conexiones que no tomó ninguna regla anterior. }
note:
  en: The kernel tries the rules in order. Each has a probability of one divided by the number of pods that are left, so all pods get the same share.
  es: El kernel prueba las reglas en orden. La probabilidad de cada una es uno entre el número de pods que quedan, así que todos reciben la misma parte.
