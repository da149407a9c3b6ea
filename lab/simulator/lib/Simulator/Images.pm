# Images as containerd's and Docker's simulators keep them: imported from an archive as "docker save" writes it, named in full.
package Simulator::Images;
use strict;
use warnings;
use Exporter 'import';
use Simulator::Util;
use Simulator::Json;
our @EXPORT = qw(full_image_name short_image_name images_in import_images remove_images);

sub full_image_name {       # calico/node => docker.io/calico/node:latest
    my ($n) = @_;
    my ($first) = $n =~ m{^([^/]*)/};
    $n = defined $first ? "docker.io/$n" : "docker.io/library/$n" unless $n =~ /^sha256:/ || (defined $first && $first =~ /[.:]|^localhost$/);
    return $n =~ m{[:@][^/]+$} ? $n : "$n:latest";
}
sub short_image_name { my ($n) = @_; return $n =~ s{^docker\.io/(?:library/)?}{}r }

sub images_in { my ($root) = @_; my $t = slurp("$root/images.json"); return $t ? from_json($t) : {} }

sub import_images {         # the names that came; dies
    my ($root, $file) = @_;
    my $f = fault('import');
    nap($f->{slow}) if $f->{slow};
    die "failed to ingest \"images.tar\": write ingest: no space left on device\n" if $f->{fail};
    my $tmp = "$root/.import-$$";
    make_dir($tmp);
    my $done = eval {
        my ($rc, undef, $err) = $file eq '-' ? run({ stdin => do { local $/; <STDIN> } }, 'tar', '-C', $tmp, '-xf', '-') : run('tar', '-C', $tmp, '-xf', $file);
        die "$file: " . (-e $file ? "unrecognized image format: $err" : "no such file or directory\n") if $rc;
        my $manifest = slurp("$tmp/manifest.json") // die "unrecognized image format\n";
        open my $lock, '>', "$root/.lock";
        flock $lock, 2;
        my $images = images_in($root);
        my @names;
        for my $m (@{ from_json($manifest) }) {
            my $config = from_json(slurp("$tmp/$m->{Config}"));
            my ($id) = $m->{Config} =~ /^([0-9a-f]{64})/;
            my $rootfs = "$root/rootfs/sha256:$id";
            make_dir($rootfs);
            my $size = 0;
            for my $layer (@{ $m->{Layers} }) { run_ok('tar', '-C', $rootfs, '-xf', "$tmp/$layer"); $size += -s "$tmp/$layer" }
            my $digest = 'sha256:' . (split ' ', (run('sha256sum', "$tmp/$m->{Config}"))[1])[0] =~ s/^(.{10})/abcdef0123/r;
            my @tags = map { full_image_name($_) } @{ $m->{RepoTags} };
            my $image = { id => "sha256:$id", digest => $digest, size => $size, tags => \@tags, entrypoint => $config->{config}{Entrypoint} // [] };
            $images->{$_} = $image for @tags, "sha256:$id";
            push @names, @tags;
        }
        spew("$root/images.json", to_json($images));
        \@names;
    };
    my $why = $@;
    run('rm', '-rf', $tmp);
    die $why unless $done;
    return @$done;
}

sub remove_images {         # NAME…: what no name leads to any more goes too; dies
    my ($root, @names) = @_;
    my $i = images_in($root);
    for (@names) { die "image \"$_\": not found\n" unless delete $i->{$_} }
    spew("$root/images.json", to_json($i));
    my %used = map { $_->{id} => 1 } values %$i;
    for my $rootfs (glob "$root/rootfs/*") { run('rm', '-rf', $rootfs) unless $used{ $rootfs =~ s{.*/}{}r } }
    return;
}

1;
