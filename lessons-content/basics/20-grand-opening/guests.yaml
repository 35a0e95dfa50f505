# Each guest opens the website, reads the menu, and books a table.
apiVersion: v1
kind: Pod
metadata:
  name: guests
spec:
  terminationGracePeriodSeconds: 1
  hostAliases:
  - ip: 192.168.56.240
    hostnames: [cafe.example, menu.cafe.example, book.cafe.example]
  containers:
  - name: guests
    image: busybox:1.37
    command:
    - sh
    - -c
    - |
      while true; do
        for host in cafe.example menu.cafe.example book.cafe.example; do
          wget -q -T 1 -O - http://$host/ || echo failed
          sleep 1
        done
      done
