apiVersion: v1
kind: Pod
metadata:
  name: visitor
spec:
  # The text reads the links and routes of this node.
  nodeName: node-1
  tolerations: [{ operator: Exists }]
  terminationGracePeriodSeconds: 1
  volumes: [{ name: state, emptyDir: {} }]
  containers:
    - name: visitor
      image: busybox:1.37
      volumeMounts: [{ name: state, mountPath: /state }]
      command:
        - sh
        - -c
        - |
          ok=0; failed=0
          look_up() {
            address=$(nslookup web.default.svc.cluster.local 2>/dev/null | grep -o '10\.244\.[0-9.]*')
            [ -n "$address" ] && echo "http://$address/" > /state/url
          }
          # Only the first start waits for the website.
          until [ -e /state/url ] || look_up; do sleep 1; done
          while true; do
            sleep 1 & second=$!
            url=$(cat /state/url)
            if wget -q -T 1 -O /dev/null $url 2>/dev/null; then ok=$((ok + 1)); result=ok; else failed=$((failed + 1)); result=failed; fi
            echo "$result $url ✓ $ok ✗ $failed"
            # Visits go to an address. The name is looked up again only if they fail, because web may have a new one.
            if [ $result = failed ] && [ $((failed % 5)) = 0 ]; then look_up & fi
            wait $second
          done
