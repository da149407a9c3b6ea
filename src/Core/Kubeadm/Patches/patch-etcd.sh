mkdir -p @FOLDER@
cat > @FOLDER@/etcd.yaml <<'PATCH'
spec:
  containers:
    - name: etcd
      livenessProbe:
        httpGet:
          path: /metrics
      startupProbe:
        httpGet:
          path: /metrics
      resources:
        requests:
          ephemeral-storage: null
PATCH
