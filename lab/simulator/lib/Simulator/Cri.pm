# Talking to the simulators for containerd and Docker: what the CRI is for the real kubelet and crictl, and dockershim in kubelet.
package Simulator::Cri;
use strict;
use warnings;
use Exporter 'import';
use Simulator::Client;
use Simulator::Json;
our @EXPORT = qw(cri cri_ok use_runtime with_docker CRI_SOCKET);

use constant CRI_SOCKET => '/run/containerd/containerd.sock';

my $default = CRI_SOCKET;
sub use_runtime { my ($socket) = @_; $default = $socket =~ /dockershim/ ? '/run/docker.sock' : $socket =~ s{^unix://}{}r; return }     # like kubeadm's and kubelet's own setting
sub with_docker { return $default =~ /docker/ }

my %last;       # the last answer to each call, as text and decoded: kubelet asks several times a second, and it is mostly the same
sub cri {       # (answer) or (undef, reason); nobody changes an answer
    my ($call, $args, $socket) = @_;
    $socket //= $default;
    my $c = Simulator::Client->over_unix($socket) or return (undef, "connection error: desc = \"transport: Error while dialing dial unix $socket: connect: \l$!\"");
    my ($code, $body) = $c->request('POST', "/$call", $args // {}, { timeout => 30 });
    return (undef, $body) if $code != 200;
    $last{$call} = [$body, from_json($body)] unless $last{$call} && $last{$call}[0] eq $body;
    return $last{$call}[1];
}
sub cri_ok { my ($answer, $why) = cri(@_); die "$why\n" unless defined $answer; return $answer }

1;
