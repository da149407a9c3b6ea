unit=/etc/systemd/system/clusterpanel-floating-ip.service script=/usr/local/lib/clusterpanel/floating-ip
settings=/etc/clusterpanel/floating-ip.conf
wanted_settings() { cat <<'CONF'
ADDRESS=@ADDRESS@
OWN=@OWN@
PEERS='@PEERS@'
PORT=@PORT@
ROUTER_ID=@ROUTER_ID@
PRIORITY=@PRIORITY@
CONF
}
wanted_unit() { cat <<'UNIT'
@UNIT@
UNIT
}
wanted_script() { cat <<'SCRIPT'
. floating-ip.sh
SCRIPT
}
