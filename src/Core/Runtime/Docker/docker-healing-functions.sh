## What heal-runtime.sh needs to know about Docker. $setting_files lists the paths of its settings.
## Sets: $setting_files
setting_files='/etc/docker/daemon.json /etc/systemd/system/docker.service'
# A restart can end the owner's containers.
needs_restart() { ! systemctl is-enabled -q docker; }
runs_container() { ! docker image inspect "$1" > /dev/null 2>&1 || timeout 120 docker run --rm --network none --entrypoint /pause "$1" -v; }
remove_images() { for image; do docker rmi "$image" > /dev/null 2>&1 || :; done; }
