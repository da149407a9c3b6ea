# "kubeadm upgrade": which versions it accepts, one static pod after the other with a way back, and what it changes in the cluster.
package Simulator::Upgrade;
use strict;
use warnings;
use Exporter 'import';
use POSIX ();
use Simulator::Util;
use Simulator::Release;
use Simulator::Json;
use Simulator::Yaml;
use Simulator::Pki;
use Simulator::KubeApi;
use Simulator::Kubeadm;
our @EXPORT = qw(upgrade_plan upgrade_apply upgrade_node);

use constant { WAIT_JOB => 30, WAIT_HASH => 45, WAIT_ETCD => 60 };
my @CONTROL_PLANE = qw(kube-apiserver kube-controller-manager kube-scheduler);

# The faults "upgrade: fail-after=PHASE" and "die-after=PHASE"
sub passed {
    my ($phase) = @_;
    my $f = fault('upgrade');
    die "made to fail by /etc/simulator/faults\n" if ($f->{'fail-after'} // '') eq $phase;
    if (($f->{'die-after'} // '') eq $phase) { kill 'KILL', $$ }
    return;
}
sub minor_of { my ($v) = @_; return $v =~ /^v?1\.(\d+)/ ? $1 : die "couldn't parse version \"$v\"\n" }
sub patch_of { my ($v) = @_; return $v =~ /^v?1\.\d+\.(\d+)/ ? $1 : 0 }

# ---------------------------------------------------------------- this node in the cluster
sub read_settings {
    my ($a, $o, $version) = @_;
    my $tag = $version ? 'upgrade/config' : 'upgrade';
    print "[$tag] Reading configuration from the cluster...\n[$tag] FYI: You can look at this config file with 'kubectl -n kube-system get cm kubeadm-config -o yaml'\n";
    my $cluster = read_cluster(kubeadm_config($a));
    $cluster->{imageRepository} = default_repository() if MINOR() >= 25 && ($cluster->{imageRepository} // '') eq 'k8s.gcr.io';
    my $before = $cluster->{kubernetesVersion};
    my $kubelet = cert_facts('/var/lib/kubelet/pki/kubelet-client-current.pem');
    my ($name) = (($kubelet // {})->{cn} // '') =~ /^system:node:(.+)/;
    my $docker = (slurp('/var/lib/kubelet/kubeadm-flags.env') // '') =~ /--network-plugin=cni/;
    my $s = cluster_settings($cluster, own_endpoint(), { name => $name, $docker ? (criSocket => '/var/run/dockershim.sock') : () }, $o);      # refuses versions that are too far away
    if ($version) { $cluster->{kubernetesVersion} = $s->{version} = $version }
    $s->{before} = $before;
    return $s;
}
sub nodes { my ($a) = @_; return @{ api_ok($a, 'GET', '/api/v1/nodes')->{items} } }
sub is_master { my ($n) = @_; return scalar grep { exists $n->{metadata}{labels}{"node-role.kubernetes.io/$_"} } qw(master control-plane) }
sub root_only { return $> ? ['IsPrivilegedUser', 'user is not running as root'] : () }

# ---------------------------------------------------------------- before anything changes
sub check_health {
    my ($a, $s) = @_;
    print "[upgrade] Running cluster health checks\n";
    my @e;
    push @e, ['CreateJob', 'Job "upgrade-health-check" in the namespace "kube-system" did not complete in 15s: no condition of type Complete'] unless job_completes($a, $s);
    my @late = map { $_->{metadata}{name} } grep { !grep { $_->{type} eq 'Ready' && $_->{status} eq 'True' } @{ $_->{status}{conditions} // [] } } grep { is_master($_) } nodes($a);
    push @e, ['ControlPlaneNodesReady', "there are NotReady control-planes in the cluster: [@late]"] if @late;
    my @missing = grep { !-e K8S . "/manifests/$_.yaml" } @CONTROL_PLANE;
    push @e, ['StaticPodManifest', "The control plane isn't self-hosted, but the node doesn't have static pod manifests: [@missing]"] if @missing;
    judge($s, @e);
    return;
}
sub job_completes {     # a pod of the new pause image that ends at once
    my ($a, $s) = @_;
    my $jobs = '/apis/batch/v1/namespaces/kube-system/jobs';
    my $name = 'upgrade-health-check-' . random_name(5);
    my @tolerations = map { { key => "node-role.kubernetes.io/$_", effect => 'NoSchedule' } } qw(master control-plane);
    api_ok($a, 'POST', $jobs, { metadata => { name => $name, namespace => 'kube-system' }, spec => { backoffLimit => 0, template => { metadata => { labels => { 'job-name' => $name } }, spec => { restartPolicy => 'Never', tolerations => \@tolerations, containers => [{ name => 'pause', image => images_of($s)->{pause}, args => ['-v'] }] } } } });
    my $done = wait_until(WAIT_JOB, sub { my $j = api_ok($a, 'GET', "$jobs/$name"); return scalar grep { $_->{type} eq 'Complete' && $_->{status} eq 'True' } @{ $j->{status}{conditions} // [] } });
    api($a, 'DELETE', "$jobs/$name");
    return $done;
}

sub check_versions {
    my ($a, $s, $o) = @_;
    my $own = VERSION_INFO->{gitVersion};
    my ($version, $before) = @$s{qw(version before)};
    my ($new, $old) = (minor_of($version), minor_of($before));
    print "[upgrade/version] You have chosen to change the cluster version to \"$version\"\n[upgrade/versions] Cluster version: $before\n[upgrade/versions] kubeadm version: $own\n";
    my (@fatal, @skippable);
    push @fatal, "Specified version to upgrade to \"$version\" is too high; kubeadm can upgrade only 1 minor version at a time" if $new > $old + 1;
    push @fatal, "Specified version to downgrade to \"$version\" is too low; kubeadm can downgrade only 1 minor version at a time" if $new < $old - 1;
    push @fatal, "Kubeadm version $own can only be used to upgrade to Kubernetes version 1." . MINOR() if $new < MINOR();
    if ($new > MINOR()) { push @fatal, "Specified version to upgrade to \"$version\" is higher than the kubeadm version \"$own\". Upgrade kubeadm first using the tool you used to install kubeadm" }
    elsif ($new == MINOR() && patch_of($version) > patch_of($own)) { push @skippable, "Specified version to upgrade to \"$version\" is higher than the kubeadm version \"$own\". Upgrade kubeadm first using the tool you used to install kubeadm" }
    my %late = map { $_ => 1 } grep { minor_of($_) < $new - (MINOR() < 28 ? 1 : 3) } grep { defined } map { $_->{status}{nodeInfo}{kubeletVersion} } nodes($a);
    push @skippable, 'There are kubelets in this cluster that are too old that have these versions [' . join(' ', sort keys %late) . ']' if %late;
    return if !@fatal && (!@skippable || ($o->{force} // '') eq 'true');
    my $list = join '', map { "\t- $_\n" } @fatal ? @fatal : @skippable;
    die '[upgrade/version] FATAL: the --version argument is invalid due to these ' . (@fatal ? "fatal errors:\n\n$list\nPlease fix the misalignments highlighted above and try upgrading again\n" : "errors:\n\n$list\nCan be bypassed if you pass the --force flag\n");
}

# ---------------------------------------------------------------- static pods
sub hash_of { my ($a, $s, $name) = @_; my ($code, $pod) = api($a, 'GET', "/api/v1/namespaces/kube-system/pods/$name-$s->{node}"); return $code == 200 ? $pod->{metadata}{annotations}{'kubernetes.io/config.hash'} : undef }
sub etcd_tag { my ($file) = @_; my ($tag) = (slurp($file) // '') =~ m{image: \S+/etcd:(\S+)}; return $tag // '' }
sub is_newer {          # of two tags such as 3.5.10-0
    my ($new, $old) = map { [split /[.-]/] } @_;
    for my $i (0 .. $#$new) { my $d = $new->[$i] <=> ($old->[$i] // 0); return $d > 0 if $d }
    return 0;
}

sub upgrade_static_pods {
    my ($a, $s, $o) = @_;
    my $renews = ($o->{'certificate-renewal'} // 'true') ne 'false';
    my $now = POSIX::strftime('%Y-%m-%d-%H-%M-%S', gmtime);
    my ($new, $kept, $data) = map { K8S . "/tmp/kubeadm-$_" } 'upgraded-manifests' . random_hex(4), "backup-manifests-$now", "backup-etcd-$now/etcd";
    make_dir($_, 0700) for $new, $kept;
    {
        local $s->{manifests} = $new;
        write_manifests($s);
        write_etcd_manifest($s, "$s->{node}=https://$s->{ip}:2380", 'new');
    }
    print "[upgrade/staticpods] Writing new Static Pod manifests to \"$new\"\n";
    my $run = { a => $a, s => $s, new => $new, kept => $kept, done => [] };
    my ($tag, $current) = (etcd_tag("$new/etcd.yaml"), etcd_tag(K8S . '/manifests/etcd.yaml'));
    if (($o->{'etcd-upgrade'} // 'true') ne 'false' && is_newer($tag, $current)) {
        make_dir($data, 0700);
        my ($rc, undef, $err) = run('cp', '-a', "$s->{etcd_dir}/.", $data);
        die "failed to back up etcd data: $err" if $rc;
        upgrade_component($run, 'etcd', sub { my $r = etcd_call($s->{pki}, "https://$s->{ip}:2379", '/v3/maintenance/status', {}, 4); return !@{ $r->{errors} } && etcd_call($s->{pki}, "https://$s->{ip}:2379", '/v3/kv/range', { key => 'health' }, 5) });
    }
    renew_certificates($s, 'all') if $renews;
    upgrade_component($run, $_) for @CONTROL_PLANE;
    run('rm', '-rf', $new);
    return;
}

sub upgrade_component {
    my ($run, $name, $works) = @_;
    my ($a, $s) = @$run{qw(a s)};
    my ($file, $new, $kept) = (K8S . "/manifests/$name.yaml", "$run->{new}/$name.yaml", "$run->{kept}/$name.yaml");
    print "[upgrade/staticpods] Preparing for \"$name\" upgrade\n";
    if ((slurp($file) // '') eq slurp($new)) { print "[upgrade/staticpods] Current and new manifests of $name are equal, skipping upgrade\n"; return }
    my $before = wait_until(WAIT_HASH, sub { hash_of($a, $s, $name) }) or die "failed to obtain static Pod hash for component $name on Node $s->{node}\n";
    my $f = fault('upgrade');
    nap($f->{slow}) if $f->{slow};
    rename $file, $kept or die "rename $file: $!\n";
    passed("$name-kept");
    push @{ $run->{done} }, $name;
    rename $new, $file or die "rename $new: $!\n";
    print "[upgrade/staticpods] Moved new manifest to \"$file\" and backed up old manifest to \"$kept\"\n[upgrade/staticpods] Waiting for the kubelet to restart the component\n[upgrade/staticpods] This might take a minute or longer depending on the component/version gap (timeout 5m0s)\n";
    my $changed = !reported_late($f, $name) && wait_until(WAIT_HASH, sub { my $now = hash_of($a, $s, $name); return defined $now && $now ne $before });
    return go_back($run, $name, "static Pod hash for component $name on Node $s->{node} did not change after 5m0s") unless $changed;
    return go_back($run, $name, 'timeout waiting for etcd cluster to be available') if $works && !wait_until(WAIT_ETCD, $works);
    # Like the real one, it only looks for a pod, not whether its container works.
    print "[apiclient] Found 1 Pods for label selector component=$name\n[upgrade/staticpods] Component \"$name\" upgraded successfully!\n";
    passed($name);
    return;
}
sub reported_late {     # the fault "upgrade: unchanged=COMPONENT", once per boot
    my ($f, $name) = @_;
    my $marker = RUN . "/unchanged-$name";
    return 0 if ($f->{unchanged} // '') ne $name || -e $marker;
    spew($marker, '');
    return 1;
}
sub go_back {           # all that have changed, but etcd only when etcd itself fails
    my ($run, $name, $why) = @_;
    for my $n (grep { $_ ne 'etcd' || $name eq 'etcd' } @{ $run->{done} }) { rename "$run->{kept}/$n.yaml", K8S . "/manifests/$n.yaml" }
    die "couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state. Errors faced: $why\n";
}

# 1.29 gives the rights of admin.conf to a group of the cluster, and keeps the former ones in super-admin.conf.
sub split_admins {
    my ($a, $s) = @_;
    return if MINOR() != 29 || -e K8S . '/super-admin.conf';
    allow_admins($a);
    rename K8S . '/admin.conf', K8S . '/tmp/admin.conf';
    make_kubeconfigs($s, 'admin.conf', 'super-admin.conf');
    return;
}

# ---------------------------------------------------------------- what belongs to the cluster
sub upgrade_addons {    # from 1.28 on, only after the last API server
    my ($a, $s) = @_;
    my @old = map { $_->{spec}{nodeName} } grep { $_->{spec}{containers}[0]{image} !~ /:\Q$s->{version}\E$/ } @{ api_ok($a, 'GET', '/api/v1/namespaces/kube-system/pods?labelSelector=component%3Dkube-apiserver')->{items} };
    if (MINOR() >= 28 && @old) { print "[upgrade/addons] Skipping upgrade of addons because control plane instances [@old] have not been upgraded\n"; return }
    my $kube_system = '/api/v1/namespaces/kube-system';
    my ($proxy) = from_yaml(api_ok($a, 'GET', "$kube_system/configmaps/kube-proxy")->{data}{'config.conf'});
    apply_object($a, $_) for kube_proxy_objects($s, $proxy);
    print "[addons] Applied essential addon: kube-proxy\n";
    my $replicas = api_ok($a, 'GET', '/apis/apps/v1/namespaces/kube-system/deployments/coredns')->{spec}{replicas};
    for my $v (grep { $_->{kind} eq 'Deployment' } coredns_objects($s)) { $v->{spec}{replicas} = $replicas; apply_object($a, $v) }
    print "[addons] Applied essential addon: CoreDNS\n";
    return;
}

sub mark_masters {      # with the names of this version
    my ($a) = @_;
    my %label = map { $_ => 1 } master_labels();
    my %taint = map { $_ => 1 } master_taints();
    for my $name (map { $_->{metadata}{name} } grep { is_master($_) } nodes($a)) {
        for (1 .. 10) {
            my $n = api_ok($a, 'GET', "/api/v1/nodes/$name");
            my $was = to_json($n);
            my ($labels, @taints) = ($n->{metadata}{labels}, @{ $n->{spec}{taints} // [] });
            $labels->{$_} = '' for keys %label;
            delete $labels->{'node-role.kubernetes.io/master'} unless $label{'node-role.kubernetes.io/master'};
            if (grep { $_->{key} eq 'node-role.kubernetes.io/master' } @taints) {       # else somebody has removed them
                for my $k (keys %taint) { push @taints, { key => $k, effect => 'NoSchedule' } unless grep { $_->{key} eq $k } @taints }
                @taints = grep { $_->{key} ne 'node-role.kubernetes.io/master' || $taint{ $_->{key} } } @taints;
            }
            $n->{spec}{taints} = \@taints if @taints || $n->{spec}{taints};
            last if to_json($n) eq $was || (api($a, 'PUT', "/api/v1/nodes/$name", $n))[0] == 200;
        }
    }
    return;
}

sub upgrade_kubeconfig {
    my ($s) = @_;
    run('systemctl', 'restart', 'kubelet') if use_own_server($s);
    return;
}

sub configure_kubelet {
    my ($a, $s, $minor) = @_;
    my $map = kubelet_map($minor);
    my ($given) = from_yaml(api_ok($a, 'GET', "/api/v1/namespaces/kube-system/configmaps/$map")->{data}{kubelet});
    write_kubelet_config($s, $given);
    return;
}

# ---------------------------------------------------------------- verbs
sub upgrade_apply {
    my ($a, $o, $version) = @_;
    $version = "v$version" unless $version =~ /^v/;
    print "[upgrade/config] Making sure the configuration is correct:\n";
    my $s = read_settings($a, $o, $version);
    print "[preflight] Running pre-flight checks.\n";
    judge($s, root_only(), verify_system());
    check_health($a, $s);
    check_versions($a, $s, $o);
    if (($o->{yes} // $o->{force} // '') ne 'true') {
        print '[upgrade/confirm] Are you sure you want to proceed with the upgrade? [y/N]: ';
        die "won't proceed; the user didn't answer (Y|y) in order to continue\n" unless (<STDIN> // '') =~ /^y/i;
    }
    print "[upgrade/prepull] Pulling images required for setting up a Kubernetes cluster\n";
    judge($s, need_images($s, @CONTROL_PLANE, 'etcd'));
    passed('preflight');
    if (($o->{'dry-run'} // '') eq 'true') { print "[dryrun] Finished dryrunning successfully!\n"; return }
    print "[upgrade/apply] Upgrading your Static Pod-hosted control plane to version \"$version\"...\n";
    eval { upgrade_static_pods($a, $s, $o); 1 } or die "[upgrade/apply] FATAL: $@";
    print "[upload-config] Storing the configuration used in ConfigMap \"kubeadm-config\" in the \"kube-system\" Namespace\n";
    api_ok($a, 'PATCH', '/api/v1/namespaces/kube-system/configmaps/kubeadm-config', { data => { ClusterConfiguration => cluster_yaml($s), MINOR() < 22 ? () : (ClusterStatus => undef) } }, 'application/merge-patch+json');
    passed('upload-config');
    upgrade_kubeconfig($s);
    configure_kubelet($a, $s, minor_of($s->{before}));
    upload_kubelet_config($a, slurp('/var/lib/kubelet/config.yaml'));
    allow_kubelet_access($a);
    passed('kubelet-config');
    split_admins($a, $s);
    mark_masters($a);
    upgrade_addons($a, $s);
    passed('addon');
    print "\n[upgrade/successful] SUCCESS! Your cluster was upgraded to \"$version\". Enjoy!\n\n[upgrade/kubelet] Now that your control plane is upgraded, please proceed with upgrading your kubelets if you haven't already done so.\n";
    return;
}

sub upgrade_node {
    my ($a, $o, $only) = @_;
    my $s = read_settings($a, $o);
    my $is_master = -e K8S . '/manifests/kube-apiserver.yaml';
    my %skip = map { $_ => 1 } map { split /,/ } @{ $o->{'skip-phases@'} // [] };
    my @phases = (
        [preflight => sub { print "[preflight] Running pre-flight checks\n"; judge($s, root_only(), verify_system(), $is_master ? need_images($s, @CONTROL_PLANE, 'etcd') : ()) }],
        ['control-plane' => sub {
            if (!$is_master) { print "[upgrade] Skipping phase. Not a control plane node.\n"; return }
            print "[upgrade] Upgrading your Static Pod-hosted control plane instance to version \"$s->{version}\"...\n";
            upgrade_static_pods($a, $s, $o);
            split_admins($a, $s);
            print "[upgrade] The control plane instance for this node was successfully updated!\n";
        }],
        MINOR() < 33 ? () : [kubeconfig => sub { upgrade_kubeconfig($s) if $is_master }],
        ['kubelet-config' => sub { configure_kubelet($a, $s); print "[upgrade] The configuration for this node was successfully updated!\n[upgrade] Now you should go ahead and upgrade the kubelet package using your package manager.\n" }],
        MINOR() < 28 ? () : [addon => sub { upgrade_addons($a, $s) if $is_master }],
    );
    die "unknown command \"$only\" for \"kubeadm upgrade node phase\"\n" if defined $only && !grep { $_->[0] eq $only } @phases;
    for (grep { defined $only ? $_->[0] eq $only : !$skip{ $_->[0] } } @phases) {
        my ($name, $run) = @$_;
        eval { $run->(); passed($name); 1 } or die "error execution phase $name: $@";
    }
    return;
}

sub upgrade_plan {
    my ($a, $o, $version) = @_;
    $version //= VERSION_INFO->{gitVersion};
    my $json = ($o->{output} // '') eq 'json';
    my $s;
    {
        local *STDOUT = *STDERR;
        $s = read_settings($a, $o, $version);
        check_versions($a, $s, $o);
    }
    my $current = etcd_tag(K8S . '/manifests/etcd.yaml');
    my ($tag) = images_of($s)->{etcd} =~ /:([^:]+)$/;
    my @parts = ((map { [$_, $s->{before}, $version] } @CONTROL_PLANE, 'kube-proxy'), ['etcd', $current, is_newer($tag, $current) ? $tag : $current]);
    if ($json) { print to_json({ kind => 'UpgradePlan', apiVersion => 'output.kubeadm.k8s.io/v1alpha1', components => [map { { name => $_->[0], currentVersion => $_->[1], newVersion => $_->[2] } } @parts] }), "\n"; return }
    printf "%-26s%-12s%s\n", @$_ for ['COMPONENT', 'CURRENT', 'TARGET'], @parts;
    print "\nYou can now apply the upgrade by executing the following command:\n\n\tkubeadm upgrade apply $version\n";
    return;
}

1;
