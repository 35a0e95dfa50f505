apiVersion: v1
kind: Pod
metadata:
  name: visitor
spec:
  nodeName: node-1
  containers:
    - name: visitor
      image: busybox:1.37
      command:
        - sh
        - -c
        - |
          url=http://10.96.0.80/; ok=0; failed=0
          ask() { wget -q -T 1 -O /dev/null $url 2>/dev/null; }
          until ask; do sleep 1; done
          while true; do
            if ask; then ok=$((ok + 1)); result=ok; else failed=$((failed + 1)); result=failed; fi
            echo "$result $url ✓ $ok ✗ $failed"
            sleep 1
          done
