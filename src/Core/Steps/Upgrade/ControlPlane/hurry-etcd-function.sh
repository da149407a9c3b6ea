## "hurry_etcd" shortens the outage of an etcd that no longer listens because its manifest has changed.
listens() { ss -ltn "sport = :$1" | grep -q LISTEN; }
close() { ss -K -tn state established "$1" || :; }
# The old etcd waits for its clients. kubelet starts the new one only after a request to the API server, which waits for etcd.
hurry_etcd() {
  close 'sport = :2379'
  close 'dst @ADDRESS@:@PORT@'
}
