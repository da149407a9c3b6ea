# Go's templates, as far as the panel uses them: fields, pipes, range, if, with and else.
package Simulator::Template;
use strict;
use warnings;
no warnings 'experimental';
use Exporter 'import';
our @EXPORT = qw(go_template);

my %FUNCTIONS = (
    or       => sub { return (grep({ $_ } @_), $_[-1])[0] },
    eq       => sub { return $_[0] eq $_[1] },
    printf   => sub { return sprintf shift, @_ },
    println  => sub { return "\n" },
    urlquery => sub { return $_[0] =~ s/([^\w.~-])/sprintf '%%%02X', ord $1/ager },
);

sub go_template { my ($template, $data) = @_; return _run((_parse([split /(\{\{.*?\}\})/, $template]))[0], $data) }

sub _parse {    # consumes parts up to {{else}} or {{end}}: (nodes, that word)
    my ($parts) = @_;
    my @nodes;
    while (defined(my $part = shift @$parts)) {
        return (\@nodes, $1) if $part =~ /^\{\{(else|end)\}\}$/;
        my ($kind, $pipe) = $part =~ /^\{\{(?:(range|if|with) )?(.*)\}\}$/;
        my ($body, $end) = $kind ? _parse($parts) : (undef, '');
        push @nodes, defined $pipe ? [$kind, $pipe, $body, $end eq 'else' ? (_parse($parts))[0] : []] : $part;
    }
    return (\@nodes, '');
}

sub _run {
    my ($nodes, $dot) = @_;
    return join '', map { ref $_ ? _action($dot, @$_) : $_ } @$nodes;
}

sub _action {
    my ($dot, $kind, $pipe, $body, $else) = @_;
    my @piped;
    for my $command (split / \| /, $pipe) {
        my ($first, @words) = $command =~ /"[^"]*"|\S+/g;
        @piped = $FUNCTIONS{$first} ? $FUNCTIONS{$first}->(map({ _value($_, $dot) } @words), @piped) : _value($first, $dot);
    }
    my ($v) = @piped;
    return builtin::is_bool($v) ? ($v ? 'true' : 'false') : $v // '<no value>' unless $kind;
    return _run($else, $dot) unless $v;
    return join '', map { _run($body, $_) } $kind eq 'range' ? @$v : $kind eq 'with' ? $v : $dot;
}

sub _value {
    my ($word, $v) = @_;
    return $word =~ tr/"//dr if $word =~ /^["\d]/;
    die "function \"$word\" not defined\n" if $word !~ /^\./;
    $v = $v && $v->{$_} for $word =~ /\w+/g;
    return $v;
}

1;
