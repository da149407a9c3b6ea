# What is done with a snapshot of the etcd simulator without an etcd: by etcdctl up to 3.5, by etcdutl from 3.5 on.
package Simulator::Snapshot;
use strict;
use warnings;
use Simulator::Util;
use Simulator::Json;
use Exporter 'import';
our @EXPORT = qw(snapshot_command);

sub fail { my ($m) = @_; chomp $m; print STDERR "Error: $m\n"; exit 1 }
sub snapshot_command {      # "snapshot status FILE" or "snapshot restore FILE", its options, how it writes
    my ($command, $o, $out) = @_;
    if ($o->{help}) { print "OPTIONS:\n", map { "      --$_\n" } qw(data-dir initial-advertise-peer-urls initial-cluster initial-cluster-token name skip-hash-check wal-dir) }
    elsif ($command =~ /^snapshot status (\S+)$/) {
        my $text = slurp($1) // fail("stat $1: no such file or directory");
        my $s = eval { from_json($text) };
        fail('snapshot file integrity check failed') unless $s && $s->{standInSnapshot};
        my ($hash) = run({ stdin => $text }, 'cksum') ? (run({ stdin => $text }, 'cksum'))[1] =~ /^(\d+)/ : 0;
        my ($n, $size) = (scalar keys %{ $s->{kv} }, length $text);
        if    ($out eq 'json')  { print to_json({ hash => $hash + 0, revision => $s->{rev}, totalKey => $n, totalSize => $size }), "\n" }
        elsif ($out eq 'table') { print table(['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE'], [sprintf('%x', $hash), $s->{rev}, $n, int($size / 1000) . ' kB']) }
        else                    { printf "%x, %d, %d, %d kB\n", $hash, $s->{rev}, $n, $size / 1000 }
    }
    elsif ($command =~ /^snapshot restore (\S+)$/) {
        my $text = slurp($1) // fail("open $1: no such file or directory");
        my $s = eval { from_json($text) };
        # A copy of a member's database has no hash.
        fail('expected sha256 [...], got [...]') unless $s && $s->{kv} && ($s->{standInSnapshot} || $o->{'skip-hash-check'});
        my $name = $o->{name} // 'default';
        my $dir = $o->{'data-dir'} // "$name.etcd";
        fail("data-dir \"$dir\" exists") if -e $dir && (() = glob "$dir/*");
        my %initial = map { my ($n, $u) = split /=/, $_, 2; ($n => $u) } split /,/, $o->{'initial-cluster'} // "$name=http://localhost:2380";
        fail("couldn't find local name \"$name\" in the initial cluster configuration") unless $initial{$name};
        my $id_of = sub { my $h = (run({ stdin => "$_[0] " . ($o->{'initial-cluster-token'} // 'etcd-cluster') }, 'md5sum'))[1]; return substr($h, 0, 16) =~ s/^0/1/r };
        my %members = map { $id_of->($initial{$_}) => { name => '', peerURLs => [$initial{$_}], clientURLs => [] } } keys %initial;
        spew("$dir/member/snap/db", to_json({ term => 1, index => 1, rev => $s->{rev}, kv => $s->{kv}, members => \%members, removed => {}, cluster => $id_of->(join ',', sort values %initial) }), 0600);
        spew("$dir/member/meta", to_json({ id => $id_of->($initial{$name}), term => 1, vote => '' }), 0600);
        spew("$dir/member/wal/0.wal", '', 0600);
        print STDERR "{\"level\":\"info\",\"msg\":\"restored snapshot\",\"data-dir\":\"$dir\"}\n";
    }
    else { fail("unknown command \"$command\"") }
    return;
}
1;
