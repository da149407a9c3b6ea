#!/bin/sh
# Keeps ClusterPanel's lines in /etc/hosts. Part of ClusterPanel; do not edit.
set -eu
. environment.sh
. merge-hosts-lines.sh
