title: { en: How many members are enough?, es: ¿Cuántos miembros bastan? }
skills: [etcd]
study: [etcd]
cluster: ha
draw: { off: [cp-2, cp-3, cp-2 cp-3, cp-3 cp-2] }
settle: 0s
setup: ssh cp-1 etcdctl put /<key> red
picture: [close-up/etcd]
text:
  en: "etcd has three members, and all have the key `/<key>`. These machines lose power: `<off>`. Ten seconds later, you read that key on `cp-1`, and then write it. What works?"
  es: "etcd tiene tres miembros, y todos tienen la clave `/<key>`. Estas máquinas se quedan sin corriente: `<off>`. Diez segundos después lees esa clave en `cp-1` y luego la escribes. ¿Qué funciona?"
options:
  both: { en: The read and the write, es: La lectura y la escritura, shows: "read=0 write=0" }
  read: { en: Only the read, es: Solo la lectura, shows: "read=0 write=1" }
  neither: { en: Neither of them, es: Ninguna de las dos, shows: "read=1 write=1" }
run:
  - for machine in <off>; do fault inject power $machine; done; sleep 10
  - ssh cp-1 'etcdctl get /<key> &> /dev/null; read=$?; etcdctl put /<key> blue &> /dev/null; echo exit codes, read=$read write=$?'
hints:
  - { en: "Count the members that are left. Can `cp-1` know that its copy is the newest?", es: "Cuenta los miembros que quedan. ¿Puede saber `cp-1` que su copia es la más reciente?" }
note:
  en: Two of three members are a majority, and serve reads and writes. One member alone refuses both, because the others might be writing without it.
  es: Dos de tres miembros son mayoría, y atienden lecturas y escrituras. Un miembro solo rechaza ambas, porque los otros podrían estar escribiendo sin él.
