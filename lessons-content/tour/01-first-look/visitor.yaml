# It asks for the website once a second, and logs how that went.
apiVersion: v1
kind: Pod
metadata: { name: visitor }
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: visitor
      image: busybox:1.37
      command:
        - sh
        - -c
        - |
          while true; do
            sleep 1 &
            if wget -q -T 1 -O /dev/null http://web/ 2>/dev/null; then echo ok; else echo failed; fi
            wait
          done
