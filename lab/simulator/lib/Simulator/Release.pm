# What differs between the versions of Kubernetes that the simulator can be. make-package writes the package's version into VERSION_INFO.
package Simulator::Release;
use strict;
use warnings;
use Exporter 'import';
use Simulator::Util;
our @EXPORT = qw(MINOR check_start refuses_cgroup_v1 refused_kernel host_commands omits_organization kubeadm_api knows_kubeadm_api kubelet_map default_repository);

use constant MINOR => VERSION_INFO->{minor} + 0;

# Flags with which a component does not start, and the first of these versions.
my %REMOVED = (
    'kubelet'                 => { 'network-plugin' => 24, 'cni-bin-dir' => 24, 'cni-conf-dir' => 24, 'docker-endpoint' => 24, 'container-runtime' => 27, 'pod-infra-container-image' => 35 },
    'kube-apiserver'          => { 'insecure-port' => 24, 'insecure-bind-address' => 24 },
    'kube-controller-manager' => { 'port' => 24, 'address' => 24, 'experimental-cluster-signing-duration' => 25, 'pod-eviction-timeout' => 27 },
    'kube-scheduler'          => { 'port' => 24, 'address' => 24 },
);

sub check_start {       # ends a component that would not start with its flags, or that the fault "NAME: exit=VERSION" ends
    my ($name) = @_;
    for my $flag (map { /^--([^=]+)/ ? $1 : () } @ARGV) {
        next if MINOR() < ($REMOVED{$name}{$flag} // 1000);
        print STDERR $name eq 'kubelet' ? 'Error: failed to parse kubelet flag: ' : 'Error: ', "unknown flag: --$flag\n";
        exit 1;
    }
    return if (fault($name)->{exit} // '') ne VERSION_INFO->{gitVersion};
    print STDERR 'F', klog_time(), "       1 simulator.go:1] made to exit by /etc/simulator/faults\n";
    exit 1;
}

sub refuses_cgroup_v1 { return MINOR() >= 35 && (run('stat', '-fc', '%t', '/sys/fs/cgroup'))[1] !~ /^63677270$/ }     # the number of cgroup v2

# 1.32 and 1.33 refuse a host with a Linux before 4.19, but not when it is upgraded.
sub refused_kernel {
    my ($release) = (run('uname', '-r'))[1] =~ /(\S+)/;
    return (MINOR() == 32 || MINOR() == 33) && $release !~ /^(?:4\.(?:19|[2-9]\d)|(?:[5-9]|[1-9]\d+)\.\d+\.\d)/ ? $release : undef;
}

# Commands without which kubeadm refuses a host: the first of these versions, and the first one that does without.
my %COMMANDS = (conntrack => [18, 32], cp => [33, 1000], crictl => [0, 31], ip => [0, 33], iptables => [0, 33], losetup => [33, 1000], mount => [0, 1000], nsenter => [0, 33]);
sub host_commands { return grep { MINOR() >= $COMMANDS{$_}[0] && MINOR() < $COMMANDS{$_}[1] } sort keys %COMMANDS }

# The first patches whose API servers have a certificate for kubelets without an organization. They need a binding in the cluster.
my %PATCHES = (33 => 12, 34 => 8, 35 => 5, 36 => 1);
sub omits_organization {
    my ($patch) = VERSION_INFO->{gitVersion} =~ /^v1\.\d+\.(\d+)/;
    return MINOR() > 36 || $patch >= ($PATCHES{ MINOR() } // 1000);
}

# kubeadm's configuration: the version that it writes, and those that it reads.
sub kubeadm_api { return 'kubeadm.k8s.io/v1beta' . (MINOR() < 22 ? 2 : MINOR() < 31 ? 3 : 4) }
sub knows_kubeadm_api {
    my ($api) = @_;
    my ($n) = $api =~ m{^kubeadm\.k8s\.io/v1beta(\d)$} or return 0;
    return $n >= (MINOR() < 22 ? 1 : MINOR() < 27 ? 2 : MINOR() < 37 ? 3 : 4) && $n <= (MINOR() < 22 ? 2 : MINOR() < 31 ? 3 : 4);
}
sub kubelet_map { my ($minor) = @_; $minor //= MINOR(); return $minor < 24 ? "kubelet-config-1.$minor" : 'kubelet-config' }      # the ConfigMap for kubelets
sub default_repository { return MINOR() < 25 ? 'k8s.gcr.io' : 'registry.k8s.io' }

1;
