## The functions "wanted_…" print the files of a floating IP. $script, $settings and $unit are their paths, and $name is the unit's name.
## Sets: $name $script $settings $unit
name=clusterpanel-@NAME@ script=/usr/local/lib/clusterpanel/@NAME@ settings=/etc/clusterpanel/@NAME@.conf
unit=/etc/systemd/system/$name.service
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
