# JSON. Text is bytes (UTF-8 as it comes). Objects are written with sorted keys, so that equal
# values are equal texts. Numbers and booleans keep their kind (Perl 5.36 knows them apart).
package Simulator::Json;
use strict;
use warnings;
no warnings 'experimental';
use Exporter 'import';
our @EXPORT = qw(to_json from_json pretty_json true false);

sub true  { return !!1 }
sub false { return !!0 }

# Debian 11's Perl only knows how a value has been used. That is enough for what a worker writes.
if ($] < 5.036) {
    require B;
    my $has = sub { my ($v, $flags) = @_; return (B::svref_2object(\$v)->FLAGS & $flags) == $flags };
    *builtin::is_bool = sub { $has->($_[0], B::SVf_IOK() | B::SVf_NOK() | B::SVf_POK()) && $_[0] =~ /^1?\z/ };
    *builtin::created_as_number = sub { $has->($_[0], B::SVf_IOK()) || $has->($_[0], B::SVf_NOK()) };
}

# The hosts of an older lab have only the slow module that comes with Perl.
my $CLASS = eval { require JSON::XS } ? 'JSON::XS' : do { require JSON::PP; 'JSON::PP' };
my $JSON = $CLASS->new->latin1->allow_nonref->boolean_values(false, true);

# JSON::XS would write a number as a string once it has been part of a text, so it gets only the strings.
sub _string { return $JSON->encode("$_[0]") }

sub to_json {
    my ($v) = @_;
    return 'null' unless defined $v;
    my $kind = ref $v;
    if ($kind eq 'HASH')  { return '{' . join(',', map { $JSON->encode($_) . ':' . to_json($v->{$_}) } sort keys %$v) . '}' }
    if ($kind eq 'ARRAY') { return '[' . join(',', map { to_json($_) } @$v) . ']' }
    if ($kind eq 'Simulator::Raw') { return $$v }
    if (builtin::is_bool($v)) { return $v ? 'true' : 'false' }
    if (builtin::created_as_number($v)) { return "$v" }
    return _string($v);
}

sub pretty_json {
    my ($v, $step, $in) = @_;
    $step //= '    '; $in //= '';
    my $kind = ref $v;
    if ($kind eq 'HASH') {
        return '{}' unless %$v;
        return "{\n" . join(",\n", map { "$in$step" . _string($_) . ': ' . pretty_json($v->{$_}, $step, "$in$step") } sort keys %$v) . "\n$in}";
    }
    if ($kind eq 'ARRAY') {
        return '[]' unless @$v;
        return "[\n" . join(",\n", map { "$in$step" . pretty_json($_, $step, "$in$step") } @$v) . "\n$in]";
    }
    return to_json($v);
}

sub from_json {
    my ($text) = @_;
    die "empty JSON text\n" unless defined $text && $text =~ /\S/;
    $text =~ s/\\\\|((?:\\u(?!00[0-7])[0-9a-fA-F]{4})+)/defined $1 ? _bytes($1) : $&/ge if index($text, '\\u') >= 0;
    return $JSON->decode($text);
}

sub _bytes { my $text = $JSON->decode(qq("$_[0]")); utf8::encode($text); return $text }      # of escaped characters beyond ASCII

1;
