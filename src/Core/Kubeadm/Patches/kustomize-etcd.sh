mkdir -p @FOLDER@
cat > @FOLDER@/etcd.yaml <<'PATCH'
apiVersion: v1
kind: Pod
metadata: {name: etcd, namespace: kube-system}
spec:
  containers:
    - name: etcd
      livenessProbe:
        httpGet:
          path: /metrics
PATCH
