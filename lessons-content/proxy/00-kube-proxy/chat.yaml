apiVersion: v1
kind: Pod
metadata:
  name: chat
spec:
  # The text reads the conntrack table of this node.
  nodeName: node-2
  terminationGracePeriodSeconds: 1
  containers:
    - name: chat
      image: busybox:1.37
      command:
        - sh
        - -c
        - |
          requests() { while printf 'GET /?chat HTTP/1.1\r\nHost: web\r\n\r\n'; do sleep 3; done; }
          # All requests share one connection. A new one is opened only if it breaks.
          while true; do requests | nc -w 10 10.96.0.80 80 > /dev/null; sleep 1; done
