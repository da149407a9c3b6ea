. environment.sh
## From the files, because the container runtime may be dead too. The one before the newest ends with the last crash.
files=$(find -L /var/log/pods/kube-system_@NAME@-@NODE@_*/@NAME@ -type f -name '*.log' -printf '%T@ %p\n' 2>/dev/null | sort -n | tail -n 2)
[ -n "$files" ] || { echo "There is no log of @NAME@ in /var/log/pods. Read that of kubelet." >&2; exit 1; }
## Without what containerd and Docker put around each line.
echo "$files" | cut -d ' ' -f 2- | xargs -n 1 tail -n @LINES@ | tail -n @LINES@ | cut -c 1-4000 |
  sed -E -e 's/^[^ ]+ std(out|err) [FP] //' -e '/^\{"log":"/ { s///; s/(\\n)?","stream":.*//; s/\\(["\\])/\1/g; }'
