# What kubeadm knows: its configuration, the manifests it writes, the certificates it wants.
package Simulator::Kubeadm;
use strict;
use warnings;
use Exporter 'import';
use POSIX ();
use Simulator::Util;
use Simulator::Release;
use Simulator::Json;
use Simulator::Yaml;
use Simulator::Pki;
use Simulator::Client;
use Simulator::Cri;
use Simulator::KubeApi;
our @EXPORT = qw(load_config read_cluster cluster_yaml status_yaml endpoints_of own_endpoint upload_kubelet_config allow_admins allow_kubelet_access master_labels master_taints judge need_images verify_system
    cluster_settings images_of write_manifests write_etcd_manifest make_certificates renew_certificates make_kubeconfigs use_own_server write_kubelet_files write_kubelet_config kube_proxy_objects coredns_objects K8S leaf_certificates etcd_call in_parallel);

use constant K8S => '/etc/kubernetes';
my $VERSION = 'v1.20.2';

sub load_config {       # documents by kind
    my ($file) = @_;
    my $text = slurp($file) // die "unable to read config from \"$file\" : open $file: no such file or directory\n";
    my %d;
    for my $doc (from_yaml($text)) {
        die "unable to decode config: no kind or apiVersion\n" unless ref $doc eq 'HASH' && $doc->{kind} && $doc->{apiVersion};
        $d{ $doc->{kind} } = $doc->{apiVersion} =~ /^kubeadm/ ? with_maps($doc) : $doc;
    }
    return \%d;
}

# Arguments are a map up to v1beta3, and a list from v1beta4 on. In this program, they are always a map.
sub _arguments { my ($doc) = @_; return grep { ref $_->[0] eq 'HASH' && defined $_->[0]{ $_->[1] } } (map { [$doc->{$_}, 'extraArgs'] } qw(apiServer controllerManager scheduler)), [dig($doc, 'etcd', 'local'), 'extraArgs'], [$doc->{nodeRegistration}, 'kubeletExtraArgs'] }
sub with_maps {
    my ($doc) = @_;
    die "your configuration file uses an unknown API version: \"$doc->{apiVersion}\"\n" unless knows_kubeadm_api($doc->{apiVersion});
    my $kind = $doc->{apiVersion} =~ /v1beta4$/ ? 'ARRAY' : 'HASH';
    for my $place (_arguments($doc)) {
        my ($in, $field) = @$place;
        my $value = $in->{$field};
        die "error unmarshaling JSON: json: cannot unmarshal " . (ref $value eq 'ARRAY' ? 'array' : 'object') . " into Go struct field .$field\n" if ref $value ne $kind;
        if ($kind eq 'ARRAY') { my %map = map { ($_->{name} => $_->{value}) } @$value; $in->{$field} = \%map }
    }
    return $doc;
}
sub _text { my ($v) = @_; return defined $v ? to_json($v) =~ s/^"|"$//gr : '' }

# ---------------------------------------------------------------- ConfigMaps and nodes
sub read_cluster { my ($cm) = @_; my ($doc) = from_yaml($cm->{data}{ClusterConfiguration}); return with_maps($doc) }
sub _go_hours { my ($d) = @_; return $d =~ s/^(\d+)h$/$1h0m0s/r }
sub cluster_yaml {      # in the newest version of the API, as kubeadm stores it
    my ($s) = @_;
    my %c = (apiServer => { timeoutForControlPlane => '4m0s' }, certificatesDir => $s->{pki}, clusterName => 'kubernetes', controllerManager => {}, dns => { type => 'CoreDNS' }, etcd => { local => { dataDir => $s->{etcd_dir} } }, imageRepository => $s->{repository}, scheduler => {}, kind => 'ClusterConfiguration',
        %{ clone($s->{cluster}) }, apiVersion => kubeadm_api(), networking => { dnsDomain => $s->{domain}, serviceSubnet => $s->{services}, $s->{pods} ? (podSubnet => $s->{pods}) : () });
    delete $c{dns}{type} if MINOR() >= 22;
    return to_yaml(\%c) if MINOR() < 31;
    delete $c{apiServer}{timeoutForControlPlane};
    $c{certificateValidityPeriod} = _go_hours($c{certificateValidityPeriod} // '8760h');
    $c{caCertificateValidityPeriod} = _go_hours($c{caCertificateValidityPeriod} // '87600h');
    for my $place (_arguments(\%c)) { my ($in, $field) = @$place; my $map = $in->{$field}; $in->{$field} = [map { { name => $_, value => _text($map->{$_}) } } sort keys %$map] }
    return to_yaml(\%c);
}
sub status_yaml { my ($ends) = @_; return to_yaml({ apiEndpoints => $ends, apiVersion => kubeadm_api(), kind => 'ClusterStatus' }) }
sub endpoints_of { my ($cm) = @_; my ($d) = from_yaml($cm->{data}{ClusterStatus} // ''); return $d ? $d->{apiEndpoints} // {} : {} }
sub own_endpoint {      # of this master's API server, from its manifest
    my $text = slurp(K8S . '/manifests/kube-apiserver.yaml');
    return {} unless defined $text;
    my ($pod) = from_yaml($text);
    my @command = @{ $pod->{spec}{containers}[0]{command} };
    return { advertiseAddress => arg_value('advertise-address', undef, @command), bindPort => arg_value('secure-port', 6443, @command) + 0 };
}
sub upload_kubelet_config {
    my ($a, $text) = @_;
    my $map = kubelet_map();
    print "[kubelet] Creating a ConfigMap \"$map\" in namespace kube-system with the configuration for the kubelets in the cluster\n";
    put($a, "/api/v1/namespaces/kube-system/configmaps/$map", { metadata => { name => $map, namespace => 'kube-system' }, data => { kubelet => $text } });
    return;
}
sub allow_admins {      # from 1.29 on, the rights of admin.conf are in the cluster
    my ($a) = @_;
    my $name = 'kubeadm:cluster-admins';
    put($a, "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/$name", { metadata => { name => $name }, roleRef => { apiGroup => 'rbac.authorization.k8s.io', kind => 'ClusterRole', name => 'cluster-admin' }, subjects => [{ apiGroup => 'rbac.authorization.k8s.io', kind => 'Group', name => $name }] });
    return;
}
sub allow_kubelet_access {      # to API servers whose certificate has no organization
    my ($a) = @_;
    return unless omits_organization();
    my $name = 'kubeadm:apiserver-kubelet-client';
    put($a, "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/$name", { metadata => { name => $name }, roleRef => { apiGroup => 'rbac.authorization.k8s.io', kind => 'ClusterRole', name => 'system:kubelet-api-admin' }, subjects => [{ apiGroup => 'rbac.authorization.k8s.io', kind => 'User', name => 'kube-apiserver-kubelet-client' }] });
    return;
}
sub master_labels { return map { "node-role.kubernetes.io/$_" } MINOR() < 24 ? 'master' : (), MINOR() < 20 ? () : 'control-plane' }
sub master_taints { return map { "node-role.kubernetes.io/$_" } MINOR() < 25 ? 'master' : (), MINOR() < 24 ? () : 'control-plane' }

# ---------------------------------------------------------------- preflight
sub judge {
    my ($s, @e) = @_;
    my @fatal = grep { !$s->{ignore}{all} && !$s->{ignore}{ lc $_->[0] } } @e;
    print STDERR "\t[WARNING $_->[0]]: $_->[1]\n" for grep { my $x = $_; !grep { $_ == $x } @fatal } @e;
    die "[preflight] Some fatal errors occurred:\n" . join('', map { "\t[ERROR $_->[0]]: $_->[1]\n" } @fatal) . "[preflight] If you know what you are doing, you can make a check non-fatal with `--ignore-preflight-errors=...`\n" if @fatal;
    return;
}
sub need_images { my ($s, @names) = @_; my $have = cri('images', { namespace => 'k8s.io' }) // {}; my $i = images_of($s); return map { ['ImagePull', "failed to pull image $i->{$_}: output: time=\"" . rfc3339() . "\" level=fatal msg=\"pulling image: rpc error: code = Unknown desc = failed to pull and unpack image \\\"$i->{$_}\\\": dial tcp: i/o timeout\"\n, error: exit status 1"] } grep { !$have->{ $i->{$_} } } @names }
sub verify_system { return refuses_cgroup_v1() ? ['SystemVerification', 'cgroups v1 support is deprecated and will be removed in a future release. Please migrate to cgroups v2. To explicitly enable cgroups v1 support for kubelet v1.35 or newer, you must set the kubelet configuration option \'FailCgroupV1\' to \'false\'. You must also explicitly skip this validation'] : () }

sub cluster_settings {  # everything later steps need, from the ClusterConfiguration and this node's own part
    my ($cluster, $local, $registration, $flags) = @_;
    my %s = (cluster => $cluster);
    $s{node} = lc($flags->{'node-name'} // $registration->{name} // hostname_lc());
    $s{ip} = $flags->{'apiserver-advertise-address'} // $local->{advertiseAddress} // own_address();
    $s{port} = $local->{bindPort} // 6443;
    my $e = $cluster->{controlPlaneEndpoint};
    $s{endpoint} = $e ? ($e =~ /:\d+$/ ? $e : "$e:$s{port}") : "$s{ip}:$s{port}";
    $s{stable} = defined $e && length $e;
    $s{pods} = dig($cluster, 'networking', 'podSubnet') // '';
    $s{services} = dig($cluster, 'networking', 'serviceSubnet') // '10.96.0.0/12';
    $s{domain} = dig($cluster, 'networking', 'dnsDomain') // 'cluster.local';
    $s{pki} = $cluster->{certificatesDir} // K8S . '/pki';
    $s{repository} = $cluster->{imageRepository} // default_repository();
    $s{etcd_dir} = dig($cluster, 'etcd', 'local', 'dataDir') // '/var/lib/etcd';
    $s{cri} = $flags->{'cri-socket'} // $registration->{criSocket} // (MINOR() < 24 ? '' : 'unix://') . '/run/containerd/containerd.sock';
    use_runtime($s{cri});
    $s{taints} = $registration->{taints};
    $s{days} = duration_days($cluster->{certificateValidityPeriod});
    $s{ca_days} = duration_days($cluster->{caCertificateValidityPeriod} // '87600h');
    $s{kubelet_args} = $registration->{kubeletExtraArgs} // {};
    $s{ignore} = { map { lc $_ => 1 } map { split /,/ } @{ $registration->{ignorePreflightErrors} // [] }, @{ $flags->{'ignore-preflight-errors@'} // [] } };
    my $v = $cluster->{kubernetesVersion} // $VERSION;
    $v = "v$v" unless $v =~ /^v|stable|latest/;
    my $minor = MINOR();
    die 'this version of kubeadm only supports deploying clusters with the control plane version >= 1.' . ($minor - 1) . ".0. Current version: $v\n" if $v =~ /^v1\.(\d+)/ && $1 < $minor - 1;
    die "the requested kubernetes version ($v) is higher than this kubeadm's version ($VERSION)\n" if $v =~ /^v1\.(\d+)/ && $1 > $minor;
    $s{version} = $v =~ /^v1/ ? $v : $VERSION;
    return \%s;
}

sub images_of {
    my ($s) = @_;
    return { (map { $_ => "$s->{repository}/$_:$s->{version}" } qw(kube-apiserver kube-controller-manager kube-scheduler kube-proxy)), pause => "$s->{repository}/pause:3.2", etcd => "$s->{repository}/etcd:" . (dig($s->{cluster}, 'etcd', 'local', 'imageTag') // '3.4.13-0'), coredns => "$s->{repository}/" . (MINOR() >= 21 && $s->{repository} eq default_repository() ? 'coredns/' : '') . 'coredns:' . (dig($s->{cluster}, 'dns', 'imageTag') // '1.7.0') };
}

sub in_parallel {       # subs in processes of their own, two at a time; dies with the first complaint
    my @jobs = @_;
    my ($running, @why) = (0);
    my %dir;
    my $reap = sub { my $pid = wait; $running--; if ($?) { my $t = slurp("/tmp/.simulator-job-$pid") // "job failed\n"; push @why, $t } unlink "/tmp/.simulator-job-$pid" };
    for my $job (@jobs) {
        $reap->() if $running >= 3;
        my $pid = fork // die "fork: $!\n";
        if (!$pid) { my $ok = eval { $job->(); 1 }; spew("/tmp/.simulator-job-$$", $@, 0600) unless $ok; POSIX::_exit($ok ? 0 : 1) }
        $running++;
    }
    $reap->() while $running;
    die $why[0] if @why;
    return;
}

# ---------------------------------------------------------------- certificates
sub _san { my ($s, @names) = @_; my %seen; return [map { /^\d+(\.\d+){3}$/ ? "IP:$_" : /:/ ? "IP:$_" : "DNS:$_" } grep { length && !$seen{$_}++ } @names] }
sub leaf_certificates { # base name => [CA, details] of what a control-plane node has
    my ($s) = @_;
    my ($host) = $s->{endpoint} =~ /^(.*):\d+$/;
    my @api = ($s->{node}, 'kubernetes', 'kubernetes.default', 'kubernetes.default.svc', "kubernetes.default.svc.$s->{domain}", cidr_ip($s->{services}, 1), $s->{ip}, $host, @{ dig($s->{cluster}, 'apiServer', 'certSANs') // [] });
    my @etcd = ('localhost', $s->{node}, $s->{ip}, '127.0.0.1', '::1');
    my %l = (
        'apiserver'                => ['ca', { cn => 'kube-apiserver', usage => 'serverAuth', san => _san($s, @api) }],
        'apiserver-kubelet-client' => ['ca', { cn => 'kube-apiserver-kubelet-client', o => [omits_organization() ? () : 'system:masters'], usage => 'clientAuth' }],
        'front-proxy-client'       => ['front-proxy-ca', { cn => 'front-proxy-client', usage => 'clientAuth' }],
        'etcd/server'              => ['etcd/ca', { cn => $s->{node}, usage => 'serverAuth,clientAuth', san => _san($s, @etcd, @{ dig($s->{cluster}, 'etcd', 'local', 'serverCertSANs') // [] }) }],
        'etcd/peer'                => ['etcd/ca', { cn => $s->{node}, usage => 'serverAuth,clientAuth', san => _san($s, @etcd, @{ dig($s->{cluster}, 'etcd', 'local', 'peerCertSANs') // [] }) }],
        'etcd/healthcheck-client'  => ['etcd/ca', { cn => 'kube-etcd-healthcheck-client', o => ['system:masters'], usage => 'clientAuth' }],
        'apiserver-etcd-client'    => ['etcd/ca', { cn => 'kube-apiserver-etcd-client', o => ['system:masters'], usage => 'clientAuth' }],
    );
    $_->[1]{days} = $s->{days} for values %l;
    return \%l;
}

sub make_certificates {     # ($settings, 1: CAs too); keeps what is there and valid, as kubeadm does
    my ($s, $with_cas) = @_;
    my $pki = $s->{pki};
    print "[certs] Using certificateDir folder \"$pki\"\n";
    my @jobs;
    if ($with_cas) {
        for my $ca (['ca', 'kubernetes'], ['front-proxy-ca', 'front-proxy-ca'], ['etcd/ca', 'etcd-ca']) {
            my ($base, $cn) = @$ca;
            if (-e "$pki/$base.crt") {
                my $f = cert_facts("$pki/$base.crt") or die "failure loading $base certificate: couldn't load the certificate file $pki/$base.crt\n";
                die "failure loading $base certificate: the certificate has expired\n" if $f->{seconds} < 0;
                print "[certs] Using existing $base ", -e "$pki/$base.key" ? "certificate authority\n" : "keyless CA certificate\n";
                next;
            }
            print "[certs] Generating \"$base\" certificate and key\n";
            push @jobs, sub { make_ca("$pki/$base", $cn, $s->{ca_days}) };
        }
        if (-e "$pki/sa.key") { print "[certs] Using the existing \"sa\" key\n" }
        else { print "[certs] Generating \"sa\" key and public key\n"; push @jobs, sub { make_dir($pki); make_sa("$pki/sa") } }
        make_dir("$pki/etcd");
        in_parallel(@jobs);
        @jobs = ();
    }
    my $leaves = leaf_certificates($s);
    for my $base (qw(apiserver apiserver-kubelet-client front-proxy-client etcd/server etcd/peer etcd/healthcheck-client apiserver-etcd-client)) {
        my ($ca, $l) = @{ $leaves->{$base} };
        if (-e "$pki/$base.crt" && -e "$pki/$base.key") {
            my $f = cert_facts("$pki/$base.crt") or die "failure loading $base certificate: couldn't load the certificate file $pki/$base.crt\n";
            die "failure loading $base certificate: the certificate has expired\n" if $f->{seconds} < 0;
            die "[certs] certificate $base not signed by CA certificate $ca: crypto/rsa: verification error\n" unless signed_by("$pki/$base.crt", "$pki/$ca.crt");
            for my $want (@{ $l->{san} // [] }) {
                next if $want eq 'IP:::1' || $f->{san}{$want} || grep { lc $_ eq lc $want } keys %{ $f->{san} };
                die "certificate $base is invalid: x509: certificate is valid for " . join(', ', map { s/^\w+://r } sort keys %{ $f->{san} }) . ', not ' . ($want =~ s/^\w+://r) . "\n";
            }
            print "[certs] Using existing $base certificate and key on disk\n";
            next;
        }
        die "failure loading $ca certificate: couldn't load the private key file $pki/$ca.key: open $pki/$ca.key: no such file or directory\n" unless -e "$pki/$ca.key";
        print "[certs] Generating \"$base\" certificate and key\n";
        print "[certs] $base serving cert is signed for DNS names [", join(' ', map { s/DNS://r } grep { /^DNS/ } @{ $l->{san} }), '] and IPs [', join(' ', map { s/IP://r } grep { /^IP/ } @{ $l->{san} }), "]\n" if $l->{san};
        push @jobs, sub { make_leaf("$pki/$base", "$pki/$ca", $l) };
    }
    in_parallel(@jobs);
    return;
}

sub renew_certificates {        # ($settings, a name or "all"): their number
    my ($s, $which) = @_;
    my ($pki, $all, $done) = ($s->{pki}, leaf_certificates($s), 0);
    for my $base (sort keys %$all) {
        next unless $which eq 'all' || $which eq $base =~ s{/}{-}r;
        my ($ca, $l) = @{ $all->{$base} };
        my $old = cert_facts("$pki/$base.crt");
        if ($l->{san} && $old) { $l->{san} = [map { s/^IP:0:0:0:0:0:0:0:1$/IP:::1/r } sort keys %{ $old->{san} }] }
        make_leaf("$pki/$base", "$pki/$ca", $l);
        print "certificate ", $base =~ s{/}{-}r, " renewed\n";
        $done++;
    }
    for my $c (grep { -e K8S . "/$_" } qw(admin.conf super-admin.conf controller-manager.conf scheduler.conf)) { next unless $which eq 'all' || $which eq $c; my $file = K8S . "/$c"; rename $file, "$file.old"; local *STDOUT; open STDOUT, '>', '/dev/null'; make_kubeconfigs($s, $c); unlink "$file.old"; $done++ }
    return $done;
}

sub make_kubeconfigs {
    my ($s, @names) = @_;
    print '[kubeconfig] Using kubeconfig folder "' . K8S . "\"\n";
    my $own = "https://$s->{ip}:$s->{port}";
    my %what = ('admin.conf' => ["https://$s->{endpoint}", 'kubernetes-admin', 'kubernetes-admin', MINOR() < 29 ? 'system:masters' : 'kubeadm:cluster-admins'], 'super-admin.conf' => ["https://$s->{endpoint}", 'kubernetes-super-admin', 'kubernetes-super-admin', 'system:masters'], 'kubelet.conf' => [MINOR() < 33 ? "https://$s->{endpoint}" : $own, "system:node:$s->{node}", "system:node:$s->{node}", 'system:nodes'],
        'controller-manager.conf' => [$own, 'system:kube-controller-manager', 'system:kube-controller-manager'], 'scheduler.conf' => [$own, 'system:kube-scheduler', 'system:kube-scheduler']);
    my @jobs;
    for my $n (@names) {
        my ($server, $user, $cn, @o) = @{ $what{$n} };
        my $file = K8S . "/$n";
        if (-e $file) {
            my $k = eval { read_kubeconfig($file) } or die "failed to load kubeconfig file $file that already exists on disk: $@";
            die "a kubeconfig file \"$file\" exists already but has got the wrong CA cert\n" if ($k->{ca} // '') =~ s/\s//gr ne slurp("$s->{pki}/ca.crt") =~ s/\s//gr;
            print STDERR 'W', klog_time(), " kubeconfig.go:232] a kubeconfig file \"$file\" exists already but has an unexpected API Server URL: expected: $server, got: $k->{server}\n" if $k->{server} ne $server;
            print "[kubeconfig] Using existing kubeconfig file: \"$file\"\n";
            next;
        }
        print "[kubeconfig] Writing \"$n\" kubeconfig file\n";
        push @jobs, sub {
            my $tmp = K8S . "/.$n-$$";
            make_leaf($tmp, "$s->{pki}/ca", { cn => $cn, o => \@o, usage => 'clientAuth', days => $s->{days} });
            write_kubeconfig($file, $server, "$s->{pki}/ca.crt", $user, $tmp);
            unlink "$tmp.crt", "$tmp.key";
        };
    }
    in_parallel(@jobs);
    return;
}

sub use_own_server {    # from 1.33 on, the kubelet of a master uses the API server beside it; true if this is new
    my ($s) = @_;
    my ($file, $server) = (K8S . '/kubelet.conf', "https://$s->{ip}:$s->{port}");
    return 0 if MINOR() < 33 || read_kubeconfig($file)->{server} eq $server;
    spew($file, slurp($file) =~ s{^(\s*server: ).*}{$1$server}mr, 0600);
    return 1;
}

# ---------------------------------------------------------------- manifests
sub _pod {
    my ($name, $image, $command, $annotations, $health) = @_;
    return { apiVersion => 'v1', kind => 'Pod', metadata => { %$annotations ? (annotations => $annotations) : (), creationTimestamp => undef, labels => { component => $name, tier => 'control-plane' }, name => $name, namespace => 'kube-system' },
        spec => { containers => [{ command => $command, image => $image, imagePullPolicy => 'IfNotPresent', name => $name,
            livenessProbe => { failureThreshold => 8, httpGet => $health, initialDelaySeconds => 10, periodSeconds => 10, timeoutSeconds => 15 }, resources => { requests => { cpu => '100m' } },
            volumeMounts => [$name eq 'etcd' ? ({ mountPath => '/var/lib/etcd', name => 'etcd-data' }) : (), { mountPath => '/etc/kubernetes/pki', name => 'k8s-certs', readOnly => true }] }],
            hostNetwork => true, priorityClassName => 'system-node-critical', volumes => [$name eq 'etcd' ? ({ hostPath => { path => '/var/lib/etcd', type => 'DirectoryOrCreate' }, name => 'etcd-data' }) : (), { hostPath => { path => '/etc/kubernetes/pki', type => 'DirectoryOrCreate' }, name => 'k8s-certs' }] }, status => {} };
}
sub _args { my ($defaults, $extra) = @_; my %a = (%$defaults, %{ $extra // {} }); return map { "--$_=" . (ref $a{$_} ? to_json($a{$_}) : !defined $a{$_} ? '' : to_json($a{$_}) =~ s/^"|"$//gr) } sort keys %a }
sub _write { my ($s, $name, $pod) = @_; spew(($s->{manifests} // K8S . '/manifests') . "/$name.yaml", to_yaml($pod), 0600); return }

sub write_manifests {
    my ($s) = @_;
    my ($c, $pki, $i) = ($s->{cluster}, $s->{pki}, images_of($s));
    print '[control-plane] Using manifest folder "' . K8S . "/manifests\"\n";
    print "[control-plane] Creating static Pod manifest for \"kube-apiserver\"\n";
    _write($s, 'kube-apiserver', _pod('kube-apiserver', $i->{'kube-apiserver'}, ['kube-apiserver', _args({ 'advertise-address' => $s->{ip}, 'allow-privileged' => 'true', 'authorization-mode' => 'Node,RBAC', 'client-ca-file' => "$pki/ca.crt", 'enable-admission-plugins' => 'NodeRestriction',
        'enable-bootstrap-token-auth' => 'true', 'etcd-cafile' => "$pki/etcd/ca.crt", 'etcd-certfile' => "$pki/apiserver-etcd-client.crt", 'etcd-keyfile' => "$pki/apiserver-etcd-client.key", 'etcd-servers' => 'https://127.0.0.1:2379', MINOR() < 24 ? ('insecure-port' => '0') : (),
        'kubelet-client-certificate' => "$pki/apiserver-kubelet-client.crt", 'kubelet-client-key' => "$pki/apiserver-kubelet-client.key", 'kubelet-preferred-address-types' => 'InternalIP,ExternalIP,Hostname', 'proxy-client-cert-file' => "$pki/front-proxy-client.crt",
        'proxy-client-key-file' => "$pki/front-proxy-client.key", 'requestheader-client-ca-file' => "$pki/front-proxy-ca.crt", 'secure-port' => $s->{port}, 'service-account-issuer' => 'https://kubernetes.default.svc.cluster.local', 'service-account-key-file' => "$pki/sa.pub",
        'service-account-signing-key-file' => "$pki/sa.key", 'service-cluster-ip-range' => $s->{services}, 'tls-cert-file' => "$pki/apiserver.crt", 'tls-private-key-file' => "$pki/apiserver.key" }, dig($c, 'apiServer', 'extraArgs'))],
        { 'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint' => "$s->{ip}:$s->{port}" }, { host => $s->{ip}, path => '/livez', port => $s->{port} + 0, scheme => 'HTTPS' }));
    print "[control-plane] Creating static Pod manifest for \"kube-controller-manager\"\n";
    my $conf = K8S . '/controller-manager.conf';
    _write($s, 'kube-controller-manager', _pod('kube-controller-manager', $i->{'kube-controller-manager'}, ['kube-controller-manager', _args({ $s->{pods} ? ('allocate-node-cidrs' => 'true', 'cluster-cidr' => $s->{pods}, 'service-cluster-ip-range' => $s->{services}) : (),
        'authentication-kubeconfig' => $conf, 'authorization-kubeconfig' => $conf, 'bind-address' => '127.0.0.1', 'client-ca-file' => "$pki/ca.crt", 'cluster-name' => 'kubernetes', 'cluster-signing-cert-file' => "$pki/ca.crt", 'cluster-signing-key-file' => "$pki/ca.key",
        'controllers' => '*,bootstrapsigner,tokencleaner', 'kubeconfig' => $conf, 'leader-elect' => 'true', MINOR() < 24 ? ('port' => '0') : (), 'requestheader-client-ca-file' => "$pki/front-proxy-ca.crt", 'root-ca-file' => "$pki/ca.crt", 'service-account-private-key-file' => "$pki/sa.key",
        'use-service-account-credentials' => 'true' }, dig($c, 'controllerManager', 'extraArgs'))], {}, { host => '127.0.0.1', path => '/healthz', port => 10257, scheme => 'HTTPS' }));
    print "[control-plane] Creating static Pod manifest for \"kube-scheduler\"\n";
    $conf = K8S . '/scheduler.conf';
    _write($s, 'kube-scheduler', _pod('kube-scheduler', $i->{'kube-scheduler'}, ['kube-scheduler', _args({ 'authentication-kubeconfig' => $conf, 'authorization-kubeconfig' => $conf, 'bind-address' => '127.0.0.1', 'kubeconfig' => $conf, 'leader-elect' => 'true', MINOR() < 24 ? ('port' => '0') : () }, dig($c, 'scheduler', 'extraArgs'))],
        {}, { host => '127.0.0.1', path => '/healthz', port => 10259, scheme => 'HTTPS' }));
    return;
}

sub write_etcd_manifest {
    my ($s, $initial, $state) = @_;     # "h1=https://…:2380,…", new | existing
    my $pki = $s->{pki};
    my %a = ('advertise-client-urls' => "https://$s->{ip}:2379", 'cert-file' => "$pki/etcd/server.crt", 'client-cert-auth' => 'true', 'data-dir' => $s->{etcd_dir}, 'initial-advertise-peer-urls' => "https://$s->{ip}:2380", 'initial-cluster' => $initial, 'key-file' => "$pki/etcd/server.key",
        'listen-client-urls' => "https://127.0.0.1:2379,https://$s->{ip}:2379", 'listen-metrics-urls' => 'http://127.0.0.1:2381', 'listen-peer-urls' => "https://$s->{ip}:2380", 'name' => $s->{node}, 'peer-cert-file' => "$pki/etcd/peer.crt", 'peer-client-cert-auth' => 'true',
        'peer-key-file' => "$pki/etcd/peer.key", 'peer-trusted-ca-file' => "$pki/etcd/ca.crt", 'snapshot-count' => '10000', 'trusted-ca-file' => "$pki/etcd/ca.crt", $state eq 'existing' ? ('initial-cluster-state' => 'existing') : ());
    my $p = _pod('etcd', images_of($s)->{etcd}, ['etcd', _args(\%a, dig($s->{cluster}, 'etcd', 'local', 'extraArgs'))], { 'kubeadm.kubernetes.io/etcd.advertise-client-urls' => "https://$s->{ip}:2379" }, { host => '127.0.0.1', path => '/health', port => 2381, scheme => 'HTTP' });
    $_->{mountPath} = $s->{etcd_dir} for grep { $_->{name} eq 'etcd-data' } @{ $p->{spec}{containers}[0]{volumeMounts} };
    $_->{hostPath}{path} = $s->{etcd_dir} for grep { $_->{name} eq 'etcd-data' } @{ $p->{spec}{volumes} };
    make_dir($s->{etcd_dir}, 0700);
    _write($s, 'etcd', $p);
    return;
}

# ---------------------------------------------------------------- kubelet files
sub write_kubelet_files {       # ($settings, KubeletConfiguration, taints with which the node registers)
    my ($s, $given, @taints) = @_;
    print "[kubelet-start] Writing kubelet environment file with flags to file \"/var/lib/kubelet/kubeadm-flags.env\"\n";
    my %args = (MINOR() < 35 ? ('pod-infra-container-image' => images_of($s)->{pause}) : (), @taints ? ('register-with-taints' => join ',', map { $_->{key} . (length($_->{value} // '') ? "=$_->{value}" : '') . ":$_->{effect}" } @taints) : (), %{ $s->{kubelet_args} });
    if ($s->{cri} =~ /dockershim/) { my $docker = cri('version'); $args{'network-plugin'} //= 'cni'; $args{'cgroup-driver'} = $docker->{cgroupDriver} if $docker }
    else { $args{'container-runtime'} = 'remote' if MINOR() < 27; $args{'container-runtime-endpoint'} = $s->{cri} if MINOR() < 34 }
    $args{'hostname-override'} //= $s->{node} if $s->{node} ne hostname_lc();
    spew('/var/lib/kubelet/kubeadm-flags.env', 'KUBELET_KUBEADM_ARGS="' . join(' ', map { "--$_=$args{$_}" } sort keys %args) . "\"\n");
    spew('/var/lib/kubelet/instance-config.yaml', to_yaml({ apiVersion => 'kubelet.config.k8s.io/v1beta1', kind => 'KubeletConfiguration', containerRuntimeEndpoint => $s->{cri} })) if MINOR() >= 34;
    return write_kubelet_config($s, $given);
}
sub write_kubelet_config {
    my ($s, $given) = @_;
    my %d = (apiVersion => 'kubelet.config.k8s.io/v1beta1', kind => 'KubeletConfiguration', authentication => { anonymous => { enabled => false }, webhook => { cacheTTL => '0s', enabled => true }, x509 => { clientCAFile => "$s->{pki}/ca.crt" } },
        authorization => { mode => 'Webhook', webhook => { cacheAuthorizedTTL => '0s', cacheUnauthorizedTTL => '0s' } }, clusterDNS => [cidr_ip($s->{services}, 10)], clusterDomain => $s->{domain}, healthzBindAddress => '127.0.0.1', healthzPort => 10248, rotateCertificates => true, staticPodPath => K8S . '/manifests',
        # On a host with systemd-resolved. The first master's path reaches all nodes.
        ((run('systemctl', 'is-active', '-q', 'systemd-resolved'))[0] ? () : (resolvConf => '/run/systemd/resolve/resolv.conf')), %{ $given // {} });
    print "[kubelet-start] Writing kubelet configuration to file \"/var/lib/kubelet/config.yaml\"\n";
    spew('/var/lib/kubelet/config.yaml', to_yaml(\%d));
    return \%d;
}

# ---------------------------------------------------------------- addons
sub coredns_objects {
    my ($s) = @_;
    my %l = ('k8s-app' => 'kube-dns');
    return ({ apiVersion => 'v1', kind => 'ConfigMap', metadata => { name => 'coredns', namespace => 'kube-system' }, data => { Corefile => ".:53 {\n    errors\n    health\n    ready\n    kubernetes $s->{domain} in-addr.arpa ip6.arpa\n    forward . /etc/resolv.conf\n    cache 30\n}\n" } },
        { apiVersion => 'apps/v1', kind => 'Deployment', metadata => { name => 'coredns', namespace => 'kube-system', labels => \%l }, spec => { replicas => 2, selector => { matchLabels => \%l }, strategy => { type => 'RollingUpdate', rollingUpdate => { maxUnavailable => 1 } }, template => { metadata => { labels => \%l },
            spec => { priorityClassName => 'system-cluster-critical', serviceAccountName => 'coredns', tolerations => [{ key => 'CriticalAddonsOnly', operator => 'Exists' }, { key => 'node-role.kubernetes.io/master', effect => 'NoSchedule' }, { key => 'node-role.kubernetes.io/control-plane', effect => 'NoSchedule' }],
                nodeSelector => { 'kubernetes.io/os' => 'linux' }, dnsPolicy => 'Default', containers => [{ name => 'coredns', image => images_of($s)->{coredns}, imagePullPolicy => 'IfNotPresent', args => ['-conf', '/etc/coredns/Corefile'] }] } } } },
        { apiVersion => 'v1', kind => 'Service', metadata => { name => 'kube-dns', namespace => 'kube-system', labels => { %l, 'kubernetes.io/cluster-service' => 'true', 'kubernetes.io/name' => 'KubeDNS' } }, spec => { clusterIP => cidr_ip($s->{services}, 10), selector => \%l, ports => [{ name => 'dns', port => 53, protocol => 'UDP', targetPort => 53 }, { name => 'dns-tcp', port => 53, protocol => 'TCP', targetPort => 53 }, { name => 'metrics', port => 9153, protocol => 'TCP', targetPort => 9153 }] } });
}
sub kube_proxy_objects {
    my ($s, $given) = @_;
    my %l = ('k8s-app' => 'kube-proxy');
    my %c = (apiVersion => 'kubeproxy.config.k8s.io/v1alpha1', kind => 'KubeProxyConfiguration', bindAddress => '0.0.0.0', clientConnection => { kubeconfig => '/var/lib/kube-proxy/kubeconfig.conf' }, clusterCIDR => $s->{pods}, mode => '', %{ $given // {} });
    return ({ apiVersion => 'v1', kind => 'ConfigMap', metadata => { name => 'kube-proxy', namespace => 'kube-system', labels => { app => 'kube-proxy' } }, data => { 'config.conf' => to_yaml(\%c),
            'kubeconfig.conf' => to_yaml({ apiVersion => 'v1', kind => 'Config', clusters => [{ name => 'default', cluster => { 'certificate-authority' => '/var/run/secrets/kubernetes.io/serviceaccount/ca.crt', server => "https://$s->{endpoint}" } }], contexts => [{ name => 'default', context => { cluster => 'default', namespace => 'default', user => 'default' } }], 'current-context' => 'default', users => [{ name => 'default', user => { tokenFile => '/var/run/secrets/kubernetes.io/serviceaccount/token' } }] }) } },
        { apiVersion => 'apps/v1', kind => 'DaemonSet', metadata => { name => 'kube-proxy', namespace => 'kube-system', labels => \%l }, spec => { selector => { matchLabels => \%l }, updateStrategy => { type => 'RollingUpdate' }, template => { metadata => { labels => \%l }, spec => { priorityClassName => 'system-node-critical', hostNetwork => true, serviceAccountName => 'kube-proxy', nodeSelector => { 'kubernetes.io/os' => 'linux' },
            tolerations => [{ key => 'CriticalAddonsOnly', operator => 'Exists' }, { operator => 'Exists' }], containers => [{ name => 'kube-proxy', image => images_of($s)->{'kube-proxy'}, imagePullPolicy => 'IfNotPresent', command => ['/usr/local/bin/kube-proxy', '--config=/var/lib/kube-proxy/config.conf', '--hostname-override=$(NODE_NAME)'], env => [{ name => 'NODE_NAME', valueFrom => { fieldRef => { fieldPath => 'spec.nodeName' } } }] }] } } } });
}

# ---------------------------------------------------------------- etcd
sub etcd_call {         # (answer) or dies
    my ($pki, $url, $path, $q, $timeout) = @_;
    my ($code, $text, $why) = https_call({ ca => "$pki/etcd/ca.crt", cert => "$pki/etcd/healthcheck-client.crt", key => "$pki/etcd/healthcheck-client.key", timeout => $timeout // 8, connect_timeout => 2 }, 'POST', "$url$path", $q // {});
    die "failed to dial endpoint $url with maintenance client: context deadline exceeded ($why)\n" unless $code;
    my $r = from_json($text);
    die "$r->{error}\n" if $r->{error};
    return $r;
}

1;
