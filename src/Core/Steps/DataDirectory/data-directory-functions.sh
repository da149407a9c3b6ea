## "unit" and "script" print the two files that mount each of $folders from the data directory at every boot.
## Sets: $folders
unit() {
  printf '[Unit]\nDescription=Folders of Kubernetes on the disk of @DIRECTORY@\n'
  # A disk with "nofail" can come after all others. RequiresMountsFor would wait for a device that hosts without udev never report.
  parent=$(readlink -f @DIRECTORY@)
  while [ "$parent" ]; do printf 'After=%s.mount\n' "$(systemd-escape -p "$parent")"; parent=${parent%/*}; done
  cat <<'UNIT'
Before=kubelet.service @RUNTIMES@

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh /usr/local/lib/clusterpanel/mount-data

[Install]
RequiredBy=kubelet.service @RUNTIMES@
UNIT
}
script() {
  cat <<'SCRIPT'
set -e
data=@DIRECTORY@/clusterpanel
[ -d "$data/kubelet" ] || { echo "$data is missing: mount its disk" >&2; exit 1; }
for folder in @FOLDERS@; do
  if [ "$folder" -ef "$data/${folder##*/}" ]; then continue; fi
  mkdir -p "$folder"
  mount --bind "$data/${folder##*/}" "$folder"
  # Otherwise the volumes of pods would also appear below $data, and kubelet would not detach a volume with two mounts.
  mount --make-private "$folder"
  mount --make-shared "$folder"
done
SCRIPT
}
folders='@FOLDERS@'
