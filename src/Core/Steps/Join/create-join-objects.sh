## Creates what kubeadm's phases upload-config and bootstrap-token create, as far as it is missing. They run as a dry run, because they
## would also overwrite the ConfigMaps, make a token, and open cluster-info to everybody.
. with-folder-function.sh
. phases-except-function.sh
work=$(mktemp -d /run/clusterpanel-join.XXXXXX)
trap 'rm -rf "$work"' EXIT
cd "$work"
repository=$(sed -n 's|^ *image: *"*\(.*\)/kube-apiserver:.*|\1|p' /etc/kubernetes/manifests/kube-apiserver.yaml)
sed "/^patches:/,/directory:/d; s|^imageRepository:.*|imageRepository: ${repository:-registry.k8s.io}|" > kubeadm.yaml <<'KUBEADM'
@CONFIGURATION@
KUBEADM
mkdir etc objects
# Newer dry runs need a kubeconfig, but no server. Older ones fail at their end, when they want that file.
cat > etc/admin.conf <<'KUBECONFIG'
current-context: none
contexts: [{name: none, context: {cluster: none}}]
clusters: [{name: none, cluster: {server: "https://127.0.0.1:1"}}]
KUBECONFIG
others=$(phases_except kubeadm 'upload-config\|bootstrap-token')
with_folder etc /etc/kubernetes unshare -n env KUBEADM_INIT_DRYRUN_DIR=/etc/kubernetes TMPDIR="$work" \
  kubeadm init --dry-run --skip-phases "$others" --config kubeadm.yaml > said 2> errors || :
awk '/^\[/ { file = /Attached object/ ? sprintf("objects/%03d", ++count) : ""; next } file { sub(/^\t/, ""); print > file }' said
grep -qs '^kind: RoleBinding' objects/* || { cat errors >&2; exit 1; }
for object in objects/*; do
  ! grep -qx '  namespace: kube-public' "$object" || continue
  case $(sed -n 's/^kind: //p' "$object") in
    # It adds the rules and subjects that are missing, and keeps those of the owner.
    *Role | *RoleBinding) @KUBECTL@ auth reconcile -f "$object" ;;
    ConfigMap) [ "$(@KUBECTL@ get -f "$object" --ignore-not-found -o name)" ] || @KUBECTL@ create -f "$object" ;;
  esac
done
