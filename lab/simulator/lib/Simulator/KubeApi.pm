# The cluster's API, as kubeadm uses it with a kubeconfig.
package Simulator::KubeApi;
use strict;
use warnings;
use Exporter 'import';
use Simulator::Util;
use Simulator::Json;
use Simulator::Client;
use Simulator::Pki;
our @EXPORT = qw(api_with api api_ok put apply_object kubeadm_config wait_until);

sub api_with { my ($file) = @_; my $k = read_kubeconfig($file); my $f = credentials($k); return { server => $k->{server}, files => $f, config => $k } }
sub api {               # (code, object, reason)
    my ($a, $method, $path, $body, $type) = @_;
    my ($code, $text, $why) = https_call({ %{ $a->{files} }, type => $type, timeout => 10 }, $method, "$a->{server}$path", $body);
    return (0, undef, "$method \"$a->{server}$path\": $why") unless $code;
    my $v = eval { from_json($text) } // $text;
    return ($code, $v, ref $v && ($v->{kind} // '') eq 'Status' ? $v->{message} : undef);
}
sub api_ok { my ($code, $v, $why) = api(@_); die(($why // "unexpected answer $code") . "\n") if $code < 200 || $code > 299; return $v }
sub put {               # create or replace
    my ($a, $path, $v) = @_;
    for (1 .. 20) {
        my ($code, $r, $why) = api($a, 'POST', $path =~ s{/[^/]+$}{}r, $v);
        return $r if $code == 201;
        if ($code == 409) { ($code, $r, $why) = api($a, 'PATCH', $path, { map { $_ => $v->{$_} } grep { /^(data|spec|type)$/ } keys %$v }, 'application/merge-patch+json'); return $r if $code == 200 }
        die "$why\n" if $_ == 20 || ($code >= 400 && $code < 500 && $code != 409);
        nap(.4);
    }
}
sub apply_object {
    my ($a, $v) = @_;
    my ($group, $plural) = { ConfigMap => ['/api/v1', 'configmaps'], Service => ['/api/v1', 'services'], Deployment => ['/apis/apps/v1', 'deployments'], DaemonSet => ['/apis/apps/v1', 'daemonsets'] }->{ $v->{kind} }->@*;
    put($a, "$group/namespaces/$v->{metadata}{namespace}/$plural/$v->{metadata}{name}", $v);
    return;
}
sub kubeadm_config { my ($a) = @_; return api_ok($a, 'GET', '/api/v1/namespaces/kube-system/configmaps/kubeadm-config') }
sub wait_until { my ($seconds, $what) = @_; my $end = now() + $seconds; while (now() < $end) { my $r = eval { $what->() }; return $r if $r; nap(.25) } return undef }

1;
