# shellcheck shell=bash
# Makes container images without a container engine: fill $root, then call "image". $work/images gets the files of "docker save".
# shellcheck disable=SC2154  # make-package sets $work, $root and $bookworm

new_root() {
  rm -rf "$root"
  mkdir -p "$root"/{usr/local/bin,etc,run,var/run}
  mkdir -m 1777 "$root/tmp"
  echo root:x:0:0:root:/root:/sbin/nologin > "$root/etc/passwd"
  # Without it, older Go programs ask the DNS before they read /etc/hosts.
  echo 'hosts: files dns' > "$root/etc/nsswitch.conf"
}

add_shell() { # COMMAND…: sh, and these commands of BusyBox
  local name
  install -D "$bookworm/bin/busybox" "$root/bin/busybox"
  for name in sh "$@"; do ln -s busybox "$root/bin/$name"; done
}

add_from_hosts() { # FILE…: programs or libraries of the lab hosts' disk, with the libraries that they need
  { printf '%s\n' "$@"; chroot "$IMAGE" ldd "$@" | grep -o '/[^ :]*'; } | sort -u |
    chroot "$IMAGE" tar --dereference --hard-dereference -cPf - --transform 's,^/,,' -T - | tar -C "$root" -xf -
}

# conda-forge and Debian link Go programs dynamically.
add_libc() { add_from_hosts /lib/x86_64-linux-gnu/{libpthread.so.0,libdl.so.2,libresolv.so.2}; }

archive() { tar --sort=name --owner=0 --group=0 --numeric-owner --mtime=@1610500000 "$@"; }

by_digest() { # FILE EXTENSION: moves it to the images, and prints its SHA-256
  local digest
  digest=$(openssl dgst -sha256 -r "$1" | cut -c 1-64)
  mv "$1" "$work/images/$digest.$2"
  echo "$digest"
}

image() { # NAME ENTRYPOINT…
  local layer configuration
  archive -C "$root" -cf "$work/layer" .
  layer=$(by_digest "$work/layer" tar)
  jq -nc --arg layer "sha256:$layer" --arg entrypoint "${*:2}" '{
    architecture: "amd64", os: "linux", rootfs: {type: "layers", diff_ids: [$layer]},
    config: {Env: ["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"], Entrypoint: ($entrypoint / " ")}
  }' > "$work/configuration"
  configuration=$(by_digest "$work/configuration" json)
  echo "{\"Config\": \"$configuration.json\", \"RepoTags\": [\"$1\"], \"Layers\": [\"$layer.tar\"]}" >> "$work/manifest"
}

save_images() { # FILE
  jq -sc . "$work/manifest" > "$work/images/manifest.json"
  (cd "$work/images" && archive -cf "$1" -- *)
}
