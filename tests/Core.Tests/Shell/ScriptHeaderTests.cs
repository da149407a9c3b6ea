using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Tests.Shell;

/// <summary>The files of a script share all variables, so each file's header lists those that cross its border.</summary>
public sealed partial class ScriptHeaderTests
{
    private const string Greet = "greeting=\"Hello $name\" scratch=1\necho $scratch\n";
    private const string Main = "name=you\n. greet.sh\necho \"$greeting\"\n";
    private const string RightLines = "## Reads: $name\n## Sets: $greeting\n";

    [Fact]
    public void Headers_OfTheProduct_ListTheSharedVariables()
    {
        var scripts = GoldenTexts.Scripts.SelectMany(text => CommandHeading().Split(text));

        var corrections = new ScriptHeaders(ScriptFile.Paths().Select(ScriptFile.Read), scripts).Corrections().ToList();

        Assert.True(corrections.Count == 0, string.Join('\n', corrections));
    }

    [Fact]
    public void Header_Right_NeedsNoCorrection() => Assert.Empty(Corrections("## Greets.\n" + RightLines + Greet, Main));

    [Theory]
    [InlineData("")]
    [InlineData("## Reads: $name\n")]
    [InlineData("## Sets: $greeting\n")]
    [InlineData("## Reads: $gone $name\n## Sets: $greeting\n")]
    [InlineData("## Reads: $name $scratch\n## Sets: $greeting\n")]
    [InlineData("## Reads: $name\n## Sets: $gone $greeting\n")]
    [InlineData("## Reads: $name\n## Sets: $greeting $scratch\n")]
    [InlineData("true\n" + RightLines)]
    public void Header_MissingStaleOrMisplacedName_IsCorrected(string header) =>
        Assert.Equal(["greet.sh needs:\n" + RightLines], Corrections(header + Greet, Main));

    [Fact]
    public void Header_IncluderUsesScratchVariable_MustListIt() =>
        Assert.Equal(
            ["greet.sh needs:\n## Reads: $name\n## Sets: $greeting $scratch\n"],
            Corrections(RightLines + Greet, Main + "echo $scratch\n")
        );

    [Fact]
    public void Header_NothingIsShared_MustListNothing() =>
        Assert.Equal(["greet.sh shares no variables, so its header must list none.\n"], Corrections("## Sets: $a\na=1\n", ". greet.sh\n"));

    [Theory]
    [InlineData("")]
    [InlineData("## Reads: $count\n## Sets: $count\n")]
    public void Header_BothFilesAssignAndUseAVariable_MayListIt(string header) =>
        Assert.Empty(Corrections(header + "count=$((count + 1))\n", "count=0\n. greet.sh\necho $count\n"));

    [Fact]
    public void Header_FilesAreJoinedWithoutInclude_BothListTheVariable() =>
        Assert.Equal(["greet.sh needs:\n## Sets: $a\n", "main.sh needs:\n## Reads: $a\n"], Corrections("a=1\n", "echo $a\n"));

    [Theory]
    [InlineData("a=1 b=\"$c ${d:-$e} ${#f}\"", "c d e f", "a b")]
    [InlineData("for a in $b; do read -r c _ d; done", "b", "a c d")]
    [InlineData("echo $((a + (b * $(date +%s)) - ${c:?is missing}))", "a b c", "")]
    [InlineData("echo \"it's $a\" '$b' \\$c $PATH $1 # $d isn't e=1", "a", "")]
    [InlineData("echo \"$(awk -v a=\"$b\" '{ c=$d }') e=$f\"", "b f", "")]
    [InlineData("case $a in b) c=1 ;; esac", "a", "c")]
    [InlineData("trap 'rm \"$a\"' EXIT", "a", "")]
    [InlineData("cat <<END > $a\nb='$c'\nEND\ncat <<'END'\nd=$e\nEND\n", "a c", "")]
    public void Variables_OfAScript_AreFound(string script, string used, string assigned)
    {
        var variables = new ShellVariables(script);

        Assert.Equal(used, string.Join(' ', variables.Used.Order(StringComparer.Ordinal)));
        Assert.Equal(assigned, string.Join(' ', variables.Assigned.Order(StringComparer.Ordinal)));
    }

    [Fact]
    public void Variables_QuoteStaysOpen_Throws() => Assert.Throws<FormatException>(() => new ShellVariables("echo \"$a"));

    private static IEnumerable<string> Corrections(string greet, string main) =>
        new ScriptHeaders([new("greet.sh", greet), new("main.sh", main)], [greet + main]).Corrections();

    // The text of a step has all its commands, each of which is a script of its own.
    [GeneratedRegex("^#### .*\n", RegexOptions.Multiline)]
    private static partial Regex CommandHeading();
}
