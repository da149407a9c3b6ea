docker info 2>/dev/null | sed -n 's/^ *Cgroup Driver: /--cgroup-driver=/p'
